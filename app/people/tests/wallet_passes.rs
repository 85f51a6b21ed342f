//! Registration of wallet passes on devices, their expiry and the limit per buyer.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{BuyerId, TicketId, Timestamp};
use people::codec::{restore, save};
use people::limits::WALLET_PASSES_PER_PERSON_MAX;
use people::{PassNotice, People, PeopleAcceptance, PeopleCommand, PeopleRejection, WalletDeviceId, WalletPass};

use crate::common::{ANN, NOW, indexed_records};

fn add(device: u128, ticket: u128, person: BuyerId, until: u64) -> PeopleCommand {
    PeopleCommand::AddWalletPass {
        device: WalletDeviceId(device),
        ticket: TicketId(ticket),
        pass: WalletPass {
            person,
            push_token: Bytes::from_static(b"token"),
            shown: 5,
            until: Timestamp(until),
        },
    }
}

fn known(people: &People) -> Vec<(u128, u128, u64)> {
    let all = people.wallet_passes_after(None);
    all.map(|(device, ticket, pass)| (device.0, ticket.0, pass.shown))
        .collect()
}

#[test]
fn a_phone_is_known_until_it_removes_the_ticket_or_its_buyer_or_the_event_is_gone() {
    let mut people = People::default();
    let apply = |people: &mut People, at: u64, command: &PeopleCommand| {
        let saved = people.apply(Timestamp(at), NEWEST, command);
        assert_eq!(saved, Ok(PeopleAcceptance::WalletPassesSaved));
    };
    for command in [
        add(1, 7, ANN, 9_000),
        add(1, 7, ANN, 9_000),
        add(1, 8, ANN, 2_000),
        add(2, 7, ANN, 9_000),
        add(2, 9, BuyerId(2), 9_000),
        add(3, 9, BuyerId(2), 500),
    ] {
        apply(&mut people, NOW.0, &command);
    }
    assert_eq!(known(&people), [(1, 7, 5), (1, 8, 5), (2, 7, 5), (2, 9, 5)]);
    assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
    let on_first: Vec<_> = people.wallet_passes_on(WalletDeviceId(1)).collect();
    assert_eq!(on_first, [TicketId(7), TicketId(8)]);
    let last = Some((WalletDeviceId(1), TicketId(8)));
    assert_eq!(people.wallet_passes_after(last).count(), 2);

    let notice = |device, ticket, is_gone| PassNotice {
        device: WalletDeviceId(device),
        ticket: TicketId(ticket),
        shown: 6,
        is_gone,
    };
    let notices = vec![notice(1, 7, false), notice(2, 7, true), notice(4, 7, false)];
    apply(&mut people, 2_000, &PeopleCommand::RecordPassNotices { notices });
    assert_eq!(known(&people), [(1, 7, 6), (2, 9, 5)]);
    let remove = PeopleCommand::RemoveWalletPass {
        device: WalletDeviceId(2),
        ticket: TicketId(9),
    };
    apply(&mut people, 2_000, &remove);
    assert_eq!(people.wallet_passes_of(ANN).count(), 1);
    let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
    assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
    assert_eq!(known(&people), []);
    assert_eq!(indexed_records(&people, "wallet_passes"), 0);
}

#[test]
fn one_buyer_cannot_fill_the_store() {
    let mut people = People::default();
    for device in 0..WALLET_PASSES_PER_PERSON_MAX as u128 {
        let added = people.apply(NOW, NEWEST, &add(device, 1, ANN, 9_000));
        assert_eq!(added, Ok(PeopleAcceptance::WalletPassesSaved));
    }
    let other = people.apply(NOW, NEWEST, &add(u128::MAX, 1, ANN, 9_000));
    assert_eq!(other, Err(PeopleRejection::Full));
    let known = people.apply(NOW, NEWEST, &add(0, 1, ANN, 9_000));
    assert_eq!(known, Ok(PeopleAcceptance::WalletPassesSaved));
}
