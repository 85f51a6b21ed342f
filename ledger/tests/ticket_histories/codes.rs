//! Property: at any moment a seat has at most one code that admits, and it is the one that its holder got last.
//!
//! A door scans every code that was ever handed out. It does so at the ledger that the crash discards, so the scans do
//! not become part of the history.

use ledger::scan::{Scan, ScanResult};
use ledger::*;
use test_ledger::commands::{at_door, entry_scan};

use super::records::Records;
use super::setting::{SEATS, STANDING_PLACES, event_of};

pub fn check(mut ledger: Ledger, records: &Records) {
    let (shard, at) = (ledger.shard(), ledger.now());
    let tickets = records.tickets.iter();
    let tickets = tickets.filter(|ticket| ticket.id.shard() == shard);
    let codes = tickets.flat_map(|ticket| (0..=ticket.code).map(move |code| (ticket, code)));
    // The scans of a history have small ids.
    let scans = codes.clone();
    let scans = scans.map(|(ticket, code)| entry_scan(u64::MAX - u64::from(code), ticket.id, code, at));
    let scans: Vec<Scan> = scans.collect();
    if scans.is_empty() {
        return;
    }
    let entropy = [0; 32];
    let outcome = ledger.apply(Stamp { at, entropy }, &at_door(event_of(shard), scans));
    let Ok(Acceptance::ScansRecorded { results }) = outcome else {
        panic!("the door got no answer: {outcome:?}");
    };
    let (mut seats, mut standing) = ([0; SEATS], 0);
    for ((ticket, code), result) in codes.zip(results) {
        // `AlreadyIn` is the answer to a valid code whose holder is inside.
        let admits = matches!(result, ScanResult::Admitted | ScanResult::AlreadyIn(_));
        assert_eq!(
            admits,
            ticket.is_valid && code == ticket.code,
            "only the latest code of a valid ticket admits: code {code} is {result:?} for {ticket:?}"
        );
        match ticket.seat {
            Some(seat) => seats[usize::from(seat.0)] += usize::from(admits),
            None => standing += usize::from(admits),
        }
    }
    assert!(
        seats.iter().all(|codes| *codes <= 1) && standing <= STANDING_PLACES,
        "too many codes admit: {seats:?} for the seats, {standing} for the standing places"
    );
}
