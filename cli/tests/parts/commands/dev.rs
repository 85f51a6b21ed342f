//! Order of the events that `usher dev` creates.

use back_office::events::create::event_of_key;
use base::config::OWN_ISSUER;
use base::identity::person_id;
use cli::dev::key_in_half;
use workload::client::open_event;

/// The purchase in the first release's README met the event with a waiting room in half of all cases.
#[test]
fn the_event_on_sale_is_the_first_of_the_list() {
    let organizer = person_id(OWN_ISSUER, open_event::ORGANIZER);
    let id = |is_upper| event_of_key(organizer.0, &key_in_half(is_upper));
    for _ in 0..100 {
        assert!(id(false) < id(true));
    }
}
