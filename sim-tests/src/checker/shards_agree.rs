//! P2, P7: all claims of a buyer or a card get the same home. At the end no transaction is open, orders and seats name each other, and
//! each limit's keeper knows what the other shards count ([`ledger::agreement`]).

use std::collections::BTreeMap;

use ledger::{Command, Receipt};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let (mut first, mut wrong) = (BTreeMap::new(), record.shard_disagreements.clone());
    for applied in record.entries.iter().flat_map(|entry| &entry.commands) {
        if let (Command::ClaimHomes { event, claims }, Ok(Receipt::HomesClaimed { homes })) =
            (&applied.command, &applied.outcome)
        {
            for ((claimant, _), home) in claims.iter().zip(homes) {
                let known = *first.entry((event, claimant)).or_insert(home);
                if known != home {
                    wrong.push(format!("{claimant:?} has the homes {known} and {home}"));
                }
            }
        }
    }
    wrong
}
