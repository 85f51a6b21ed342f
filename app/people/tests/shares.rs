//! Goal: one house neither fills a table of the store nor delays the emails of others.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, EventId, OrderId, TicketId, Timestamp};
use people::codec::{restore, save};
use people::limits::Limits;
use people::shares::{Usage, in_turns};
use people::{
    HouseId, InvoiceAddress, LetterId, LetterPart, People, PeopleCommand, PeopleOutcome, Reminder, StandbyWish,
    WalletDeviceId, WalletPass,
};

use crate::common::{NOW, cap};

const LATER: Timestamp = Timestamp(9_000);
const TEXT: Bytes = Bytes::from_static(b"text");
const SIZE: usize = 16;

fn for_house(people: &mut People, house: u128, command: PeopleCommand) -> PeopleOutcome {
    let (house, command) = (HouseId(house), Box::new(command));
    people.apply(NOW, NEWEST, &PeopleCommand::ForHouse { house, command })
}

/// A command that adds one to the table of this cap, about the person and the order `id`.
fn add(cap: &str, id: u128) -> PeopleCommand {
    let (person, order, until) = (BuyerId(id), OrderId(id), LATER);
    match cap {
        "customers" => PeopleCommand::SetCustomer {
            person,
            order,
            profile: TEXT,
        },
        "answers" => PeopleCommand::SetAnswers {
            person,
            order,
            answers: TEXT,
            until,
            expected: None,
        },
        "invoice_addresses" => PeopleCommand::SetInvoiceAddress {
            person,
            order,
            address: InvoiceAddress {
                content: TEXT,
                until,
                is_invoiced: false,
            },
            expected: None,
        },
        "order_files" => PeopleCommand::SetMailTo {
            person,
            order,
            address: TEXT,
            until,
        },
        "bank_records" => PeopleCommand::SaveBankRecords {
            records: vec![people::BankRecord {
                house: HouseId(1),
                id: order.0,
                revision: 1,
                content: TEXT,
                party: TEXT,
                person: Some(person),
                order: Some(order),
                until: None,
            }],
        },
        "order_reviews" => PeopleCommand::ReviewOrder {
            person,
            order,
            delivery: None,
            until,
        },
        "reminders" => PeopleCommand::Remind(Reminder {
            at: until,
            person,
            order,
        }),
        "wallet_passes" => PeopleCommand::AddWalletPass {
            device: WalletDeviceId(id),
            ticket: TicketId(id),
            pass: WalletPass {
                person,
                push_token: TEXT,
                shown: 0,
                until,
            },
        },
        "emails" => PeopleCommand::SendMail {
            person,
            mail: TEXT,
            until,
        },
        "announcements" | "announcement_emails" => PeopleCommand::WriteLetter(LetterPart {
            letter: LetterId(id),
            events: Vec::new(),
            content: TEXT,
            persons: vec![person],
            is_last: true,
            until,
        }),
        "waiting_list_entries" => PeopleCommand::JoinStandby {
            event: EventId(id / 100),
            person,
            wish: StandbyWish {
                count: 1,
                is_together: false,
                is_accessible: false,
                sections: Vec::new(),
            },
        },
        _ => panic!("no such cap: {cap}"),
    }
}

#[test]
fn a_house_leaves_room_in_every_table() {
    type Size = fn(&mut Limits) -> &mut usize;
    let tables: [(&str, Size); 12] = [
        ("customers", |it| &mut it.customers),
        ("answers", |it| &mut it.answered_orders),
        ("invoice_addresses", |it| &mut it.invoice_addresses),
        ("order_files", |it| &mut it.order_files),
        ("order_reviews", |it| &mut it.order_reviews),
        ("bank_records", |it| &mut it.bank_records),
        ("reminders", |it| &mut it.reminders),
        ("wallet_passes", |it| &mut it.wallet_passes),
        ("emails", |it| &mut it.mails),
        ("announcements", |it| &mut it.letters),
        ("announcement_emails", |it| &mut it.letters_waiting),
        ("waiting_list_entries", |it| &mut it.standby),
    ];
    for (name, size) in tables {
        let mut limits = Limits::default();
        *size(&mut limits) = SIZE;
        let mut people = People::default().with_limits(limits);
        let stored = (0..20).filter(|id| for_house(&mut people, 1, add(name, *id)).is_ok());
        assert_eq!(stored.count(), 14, "{name}");
        let share = cap(&people, &format!("house_{name}"));
        assert_eq!((share.used, share.max), (14, 14), "{name}");
        assert!(for_house(&mut people, 2, add(name, 100)).is_ok(), "{name}");
        let restored = restore(&save(&people)).map(|it| it.with_limits(limits));
        assert_eq!(restored, Ok(people), "{name}");
    }
}

#[test]
fn a_forgotten_order_counts_for_no_house() {
    let names = ["customers", "answers", "invoice_addresses", "reminders"];
    let mut people = People::default();
    for (name, id) in names.into_iter().flat_map(|name| [(name, 1), (name, 2)]) {
        for_house(&mut people, 1, add(name, id)).expect("there is room");
    }
    // A change keeps the record's house.
    let changed = people.apply(NOW, NEWEST, &add("answers", 2));
    changed.expect("it is stored");
    let forget = PeopleCommand::ForgetOrders {
        person: BuyerId(1),
        orders: vec![OrderId(1), OrderId(2)],
    };
    people.apply(NOW, NEWEST, &forget).expect("no rejection");
    for name in names {
        let of_house = cap(&people, &format!("house_{name}"));
        assert_eq!((cap(&people, name).used, of_house.used), (1, 1), "{name}");
    }
    assert_eq!(people.check_invariants(), Ok(()));
}

#[test]
fn each_house_has_its_own_queues() {
    let mut people = People::default();
    for name in ["emails", "announcements", "reminders"] {
        people.apply(NOW, NEWEST, &add(name, 9)).expect("no house");
        for (house, id) in [(1, 1), (1, 2), (2, 3)] {
            for_house(&mut people, house, add(name, id)).expect("there is room");
        }
    }
    let mails: Vec<Vec<u64>> = people.mail_queues().map(Iterator::collect).collect();
    assert_eq!(mails, [vec![0], vec![2, 1], vec![3]], "the newest first");
    let expected = [vec![9], vec![1, 2], vec![3]];
    let letters = people.letter_queues(|_| true);
    let letters = letters.map(|queue| queue.map(|(_, to)| to.0).collect::<Vec<_>>());
    assert_eq!(letters.collect::<Vec<_>>(), expected);
    let reminders = people.reminder_queues(LATER);
    let reminders = reminders.map(|queue| queue.map(|it| it.person.0).collect::<Vec<_>>());
    assert_eq!(reminders.collect::<Vec<_>>(), expected);
    assert_eq!(people.reminder_queues(NOW).flatten().count(), 0);
}

#[test]
fn a_long_queue_does_not_delay_a_short_one() {
    let order = |start| in_turns([0..4, 9..9, 10..12], start).collect::<Vec<_>>();
    assert_eq!(order(0), [0, 10, 1, 11, 2, 3]);
    assert_eq!(order(5), [10, 0, 11, 1, 2, 3]);
    assert_eq!(in_turns([0..1; 0], 7).next(), None);
}

#[test]
fn a_store_can_be_sized_for_a_share() {
    for own in (0..100).chain([20_000]) {
        assert_eq!(Usage::share(Usage::size_for(own), 0), own);
    }
}
