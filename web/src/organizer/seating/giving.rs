//! Free tickets for guests: an order for each one who has an address, and orders of several tickets to print for all others.

use serde::de::IgnoredAny;
use serde_json::{Value, json};

use super::guest_list::Guest;
use crate::organizer::counter;
use crate::shop::Shop;
use crate::shop::answers::{Event, Order};
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::texts::Language;

/// Tickets that are printed together: as many as one section can have in an order.
const PRINTED_MAX: usize = 16;
/// Then the page answers, before a proxy gives up. The rest follows with the next press.
const GIVING_MS_MAX: u64 = 20_000;

/// Where the guests sit.
pub enum Places {
    /// As many seats as guests.
    Seats(Vec<String>),
    /// The best ones of a price, by its number in the form.
    Best(String),
}

/// Guests who are in one order.
pub struct Group {
    pub guests: Vec<Guest>,
    /// Number of the first of them in the list.
    first: usize,
}

pub struct Given {
    pub guests: Vec<Guest>,
    pub order: Order,
}

pub struct NotGiven {
    pub guests: Vec<Guest>,
    /// `None` if there was no time for them.
    pub why: Option<Refusal>,
}

/// What a form asks for.
pub struct Gift<'a> {
    pub event: &'a Event,
    pub language: Language,
    pub places: Places,
    /// So that a second press finds the orders of the first one.
    pub key: &'a str,
}

/// Guests without an address who follow each other have their tickets in one order.
pub fn groups(guests: &[Guest]) -> Vec<Group> {
    let is_together = |one: &Guest, next: &Guest| one.email.is_empty() && next.email.is_empty();
    let mut groups = Vec::new();
    let mut first = 0;
    for run in guests.chunk_by(is_together) {
        for guests in run.chunks(PRINTED_MAX) {
            groups.push(Group {
                guests: guests.to_vec(),
                first,
            });
            first += guests.len();
        }
    }
    groups
}

impl Gift<'_> {
    /// Gives the tickets away one group after the other, so that the best seats are beside each other.
    pub async fn give(
        &self,
        shop: &Shop,
        caller: &Caller,
        groups: Vec<Group>,
    ) -> (Vec<Given>, Vec<NotGiven>) {
        let begin = shop.now();
        let (mut given, mut not_given) = (Vec::new(), Vec::new());
        for group in groups {
            if shop.now().since_ms(begin) > GIVING_MS_MAX {
                let guests = group.guests;
                not_given.push(NotGiven { guests, why: None });
                continue;
            }
            let order = self.order(shop, caller, &group).await;
            let guests = group.guests;
            match order {
                Ok(order) => given.push(Given { guests, order }),
                Err(why) => {
                    let why = Some(why);
                    not_given.push(NotGiven { guests, why });
                }
            }
        }
        (given, not_given)
    }

    async fn order(&self, shop: &Shop, caller: &Caller, group: &Group) -> Result<Order, Refusal> {
        let path = "/api/v1/organizer/orders";
        let key = format!("{}-{}", self.key, group.first);
        let request = self.request(group);
        let order: Order = shop.api.post(caller, path, &key, &request).await?;
        let path = format!("{path}/{}/pay", order.order_id);
        let free = json!({ "method": "free" });
        let given = shop.api.post::<IgnoredAny>(caller, &path, &key, &free);
        given.await.map(|_| order)
    }

    fn request(&self, group: &Group) -> Value {
        let count = group.guests.len();
        let mut request = match &self.places {
            Places::Seats(seats) => {
                let seats: Vec<&String> = seats.iter().skip(group.first).take(count).collect();
                json!({ "seat_ids": seats })
            }
            // The API says what is wrong with a price that has no places left.
            Places::Best(zone) => counter::seats(self.event, zone, count as u8)
                .unwrap_or_else(|| json!({ "best_available": { "count": count } })),
        };
        request["event_id"] = json!(self.event.event_id);
        request["language"] = json!(self.language.code());
        let names = group.guests.iter().map(|guest| &guest.name);
        request["names"] = json!(names.collect::<Vec<_>>());
        if let [guest] = &group.guests[..]
            && !guest.email.is_empty()
        {
            request["email"] = json!(guest.email);
            request["name"] = json!(guest.name);
        }
        request
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn printed_tickets_are_in_orders_of_up_to_sixteen() {
        let guest = |email: &str| Guest {
            name: "Noor".to_owned(),
            email: email.to_owned(),
        };
        let mut guests = vec![guest(""); 18];
        guests.insert(1, guest("a@example.org"));
        guests.push(guest("b@example.org"));
        guests.push(guest("c@example.org"));
        let groups = groups(&guests);
        let sizes: Vec<(usize, usize)> = groups
            .iter()
            .map(|group| (group.first, group.guests.len()))
            .collect();
        assert_eq!(sizes, [(0, 1), (1, 1), (2, 16), (18, 1), (19, 1), (20, 1)]);
    }
}
