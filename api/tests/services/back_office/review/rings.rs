//! Detection of rings of accounts.
//!
//! Goal: with the default rules, each kind of ring is one entry, and no household is listed.
//! Method: all of them buy at one event with a limit of four tickets, among ordinary buyers. Rings take their time, and
//! households pay at once and within seconds, so that no case is decided by its speed.

use std::collections::BTreeMap;

use back_office::parts::{PaidOrder, PaidOrders, defaults, scored};
use base::mail_domains::MailDomains;
use ledger::{BuyerId, Instrument, Timestamp};
use sale::orders::contact::Contact;

use super::fixtures::{NOW, events, order, people};

const NAMES: [&str; 12] = [
    "amira", "bruno", "carla", "deniz", "edith", "farid", "greta", "hamid", "irene", "jonas", "karin", "luigi",
];
const PROVIDERS: [&str; 6] = [
    "gmail.com",
    "gmx.de",
    "web.de",
    "yahoo.co.uk",
    "outlook.com",
    "icloud.com",
];

#[derive(Default)]
struct Sale {
    orders: Vec<PaidOrder>,
    /// With the name of the case.
    contacts: BTreeMap<BuyerId, (&'static str, String, Option<String>)>,
}

impl Sale {
    /// Accounts that buy two tickets each, two minutes apart, with cards of their own. Returns their orders.
    fn slow(&mut self, case: &'static str, count: usize, email: impl Fn(usize) -> String) -> &mut [PaidOrder] {
        let first = self.orders.len();
        for at in 0..count {
            let id = (first + at) as u128;
            let opened_at = NOW + 120_000 * id as u64;
            self.contacts.insert(BuyerId(id), (case, email(at), None));
            self.orders.push(PaidOrder {
                opened_at: Timestamp(opened_at),
                paid_at: Some(Timestamp(opened_at + 90_000)),
                card: Some(Instrument(id as u64)),
                ..order(id, id)
            });
        }
        &mut self.orders[first..]
    }

    fn hasty(&mut self, case: &'static str, count: usize, email: impl Fn(usize) -> String) -> &mut [PaidOrder] {
        let orders = self.slow(case, count, email);
        let at = orders[0].opened_at;
        for order in orders.iter_mut() {
            (order.opened_at, order.paid_at) = (at, Some(at.plus_ms(3_000)));
        }
        orders
    }

    /// Gives the latest buyer an order for each of four other coming events. `recipients` gets the number of each of
    /// the five.
    fn season(&mut self, seats: u16, recipients: impl Fn(u128) -> Vec<BuyerId>) {
        let latest = self.orders.pop().expect("an order");
        for (number, event) in (0..).zip([0, 4, 5, 6, 7]) {
            self.orders.push(PaidOrder {
                event,
                seats,
                recipients: recipients(number),
                ..latest.clone()
            });
        }
    }

    /// For each entry of the list, the case of its first order and the number of its orders.
    fn listed(self) -> Vec<(&'static str, usize)> {
        let contact = |buyer: BuyerId| {
            let (_, email, name) = self.contacts.get(&buyer)?.clone();
            Some(Contact { name, email })
        };
        let all = PaidOrders::new(events(), self.orders.clone());
        let scored = scored(&all, &MailDomains::default(), contact, &defaults());
        let entries = scored.iter();
        let mut listed: Vec<_> = entries
            .map(|it| (self.contacts[&it.orders[0].buyer].0, it.orders.len()))
            .collect();
        listed.sort_unstable();
        listed
    }
}

/// Addresses that have nothing in common. `case` makes them differ from those of other cases.
fn strangers(case: &'static str) -> impl Fn(usize) -> String {
    move |at| {
        let (first, last) = (NAMES[at % 12], NAMES[at / 12 % 12]);
        format!("{first}.{case}{last}@{}", PROVIDERS[at % 6])
    }
}

fn at_domain(domain: &'static str) -> impl Fn(usize) -> String {
    move |at| format!("{}.{}@{domain}", NAMES[at % 12], NAMES[at / 12 % 12])
}

/// Lets each `per_card` orders share a card.
fn share_cards(orders: &mut [PaidOrder], per_card: usize) -> &mut [PaidOrder] {
    for sharing in orders.chunks_mut(per_card) {
        let card = sharing[0].card;
        sharing.iter_mut().for_each(|order| order.card = card);
    }
    orders
}

fn take(orders: &mut [PaidOrder], seats: &[u16]) {
    for (order, seats) in orders.iter_mut().zip(seats.iter().cycle()) {
        order.seats = *seats;
    }
}

fn crowd() -> Sale {
    let mut sale = Sale::default();
    take(sale.slow("crowd", 144, strangers("c")), &[2, 1, 4, 2, 3]);
    sale
}

#[test]
fn each_kind_of_ring_is_one_entry() {
    let mut sale = crowd();
    let letter = |at: usize| char::from(b'a' + at as u8);
    sale.slow("numbered", 12, |at| format!("k.brandl{:02}@gmail.com", at + 1));
    sale.slow("numbered in front", 12, |at| format!("{at}ticketfan@gmx.de"));
    sale.slow("short and padded", 12, |at| format!("tk{at:03}@web.de"));
    sale.slow("numbered as years", 12, |at| format!("konzert{}@web.de", 2001 + at));
    sale.slow("random numbers", 12, |at| {
        format!("jmeyer{}@{}", 3_137 + 409 * at, PROVIDERS[at % 6])
    });
    sale.slow("lettered", 12, |at| format!("buyer.{}@outlook.com", letter(at)));
    sale.slow("lettered at providers", 12, |at| {
        format!("westra.{}@{}", letter(at), PROVIDERS[at % 3])
    });
    take(share_cards(sale.slow("full card", 4, strangers("ful")), 4), &[4]);
    sale.slow("tags", 12, |at| format!("ben+{}@gmx.de", NAMES[at]));
    sale.slow("private domain", 12, at_domain("brandl-trade.test"));
    sale.slow("subdomains", 12, |at| format!("{0}@{0}.catchall.test", NAMES[at]));
    sale.slow("like a university", 12, at_domain("students.fanpost.test"));
    sale.slow("like a provider", 12, at_domain("gmail.xyz"));
    take(sale.slow("large domain", 40, at_domain("fifty.test")), &[4]);
    take(sale.hasty("small domain", 8, at_domain("eight.test")), &[4]);
    share_cards(sale.slow("one card", 12, strangers("one")), 12);
    share_cards(sale.slow("pairs", 12, |at| format!("pairwise{at}@gmx.de")), 2);
    share_cards(sale.hasty("five on a card", 5, |at| format!("m.kranz0{at}@web.de")), 5);
    for order in sale.slow("collector", 12, strangers("col")) {
        order.recipients = people(9_000, 1);
    }
    let named = sale.slow("one name", 12, strangers("nam")).to_vec();
    for order in named {
        sale.contacts.get_mut(&order.buyer).expect("a buyer").2 = Some("Karl Brandl".to_owned());
    }
    sale.slow("single reseller", 1, strangers("res"));
    sale.season(4, |event| people(10_000 + 4 * event, 4));

    let size = |case: &str| match case {
        "large domain" => 40,
        "small domain" => 8,
        "five on a card" => 5,
        "full card" => 4,
        "single reseller" => 1,
        _ => 12,
    };
    let cases = sale.contacts.values().map(|(case, ..)| (*case, size(case)));
    let mut expected: Vec<_> = cases.filter(|(case, _)| *case != "crowd").collect();
    expected.sort_unstable();
    expected.dedup();
    assert_eq!(expected.len(), 21);
    assert_eq!(sale.listed(), expected);
}

#[test]
fn no_household_is_listed() {
    let mut sale = crowd();
    take(share_cards(sale.hasty("couple", 2, strangers("cpl")), 2), &[4]);
    share_cards(sale.hasty("family on a card", 5, strangers("fam")), 5);
    share_cards(sale.hasty("family domain", 5, at_domain("olsen.test")), 5);
    take(sale.hasty("large family", 6, at_domain("bauer.test")), &[4]);
    share_cards(
        sale.hasty("numbered siblings", 3, |at| format!("mueller{at}@web.de")),
        3,
    );
    share_cards(sale.hasty("tags", 4, |at| format!("home+{}@gmx.de", NAMES[at])), 4);
    sale.hasty("small office", 8, at_domain("studio.test"));
    take(sale.hasty("company", 20, at_domain("works.test")), &[1, 2, 2, 3]);
    sale.hasty("students", 30, |at| format!("s{}@uni-bonn.de", 4_000 + at));
    sale.hasty("one provider", 30, at_domain("t-online.de"));
    sale.hasty("years of birth", 8, |at| format!("katharina{}@gmail.com", 1_984 + at));
    sale.hasty("common name", 4, |at| format!("thomas{}@gmx.de", 7 + 11 * at));
    sale.hasty("shops", 12, |at| format!("info@{}.test", NAMES[at]));
    let unlucky = &mut sale.hasty("declined", 1, strangers("dec"))[0];
    (unlucky.refused, unlucky.seats) = (5, 4);
    let teacher = &mut sale.hasty("teacher", 1, strangers("tea"))[0];
    (teacher.seats, teacher.recipients) = (30, people(9_000, 29));
    for order in sale.hasty("friends of a host", 3, strangers("hos")) {
        order.recipients = people(9_100, 2);
    }
    sale.hasty("subscriber with friends", 1, strangers("sub"));
    sale.season(4, |_| people(9_200, 3));
    assert_eq!(sale.listed(), []);
}

#[test]
fn what_a_large_sale_repeats_by_chance_is_no_ring() {
    let mut sale = Sale::default();
    // A provider that is not known by name has a tenth of the buyers, all first names are common, and all orders reach
    // the limit.
    let email = |at: usize| match at % 10 {
        0 => format!("{}.{}@regional.test", NAMES[at / 10 % 12], NAMES[at / 120]),
        _ => format!("{}{}@{}", NAMES[at % 12], 100 + at, PROVIDERS[at % 5]),
    };
    take(sale.slow("crowd", 600, email), &[4]);
    take(sale.slow("ring", 40, at_domain("burst.test")), &[4]);
    assert_eq!(sale.listed(), [("ring", 40)]);
}
