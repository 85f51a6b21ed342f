//! Division of a guest list into orders.

use api_types::batches::GuestRequest;
use back_office::office::guest_list::groups;

#[test]
fn printed_tickets_are_in_orders_of_up_to_sixteen() {
    let guest = |email: Option<&str>| GuestRequest {
        name: "Noor".to_owned(),
        email: email.map(str::to_owned),
        quantity: None,
    };
    let mut guests = vec![guest(None); 18];
    guests.insert(1, guest(Some("a@example.org")));
    guests.push(guest(Some("b@example.org")));
    guests.push(guest(Some("c@example.org")));
    assert_eq!(groups(&guests), [0..1, 1..2, 2..18, 18..19, 19..20, 20..21]);
    guests[17].quantity = Some(2);
    assert_eq!(groups(&guests)[2..4], [2..17, 17..19]);
}
