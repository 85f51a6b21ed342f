//! The list of the events that the caller runs.

use api_types::events::{EventList, ListQuery};
use api_types::problem::Problem;
use base::Context;
use base::auth::{ChosenHouse, Task};
use base::clients::Client;
use base::identity::Caller;
use sale::events::browse;
use sale::events::filter::Filter;

/// The caller's own events: those of an organizer's houses, or of the one in `Usher-House`; the only one of a key for
/// one event; and all for operators.
pub async fn list(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    query: ListQuery,
) -> Result<EventList, Problem> {
    let filter = Filter::parse(query)?;
    let rights = context.rights(&caller);
    let reader = context.clone();
    let page = move || {
        let mut events = reader.backend.events();
        events.retain(|record| rights.may(Task::Figures, record) && chosen.has(record));
        browse::page(&reader, &filter, events)
    };
    context.calculations.run(client, page).await?
}
