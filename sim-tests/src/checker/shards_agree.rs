//! P2, P7: all claims of a buyer or a card get the same home. At the end no transaction is open, orders and seats name
//! each other, and each limit's keeper knows what the other shards count ([`ledger::agreement`]).
//!
//! Mechanism: commands across shards use two-phase commit (ADR 0105). The first claim at the registrar is final, and
//! shards report every change of a count.

use std::collections::BTreeMap;

use ledger::{Acceptance, Command};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let (mut first, mut wrong) = (BTreeMap::new(), record.shard_disagreements.clone());
    for applied in record.entries.iter().flat_map(|entry| &entry.commands) {
        if let (Command::ClaimHomes { event, claims }, Ok(Acceptance::HomesClaimed { homes })) =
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

#[cfg(test)]
mod tests {
    use ledger::quotas::Claimant;
    use ledger::{BuyerId, EventId, ShardId};

    use super::*;
    use crate::checker::example::{entry, with};

    /// Two claims of one person, which get these homes.
    fn claimed(homes: [u16; 2]) -> RunRecord {
        let claim = |(index, home)| {
            let mut entry = entry(1, index, 10, Vec::new());
            let claims = vec![(Claimant::Person(BuyerId(1)), ShardId(home))];
            let (event, homes) = (EventId(1), vec![ShardId(home)]);
            entry.commands[0].command = Command::ClaimHomes { event, claims };
            entry.commands[0].outcome = Ok(Acceptance::HomesClaimed { homes });
            entry
        };
        with((1..).zip(homes).map(claim).collect())
    }

    #[test]
    fn a_second_home_and_a_disagreement_at_the_end_are_violations() {
        assert_eq!(check(&claimed([2, 3])).len(), 1);
        let mut record = claimed([2, 2]);
        assert!(check(&record).is_empty());
        record.shard_disagreements.push("a step is open".to_owned());
        assert_eq!(check(&record), ["a step is open"]);
    }
}
