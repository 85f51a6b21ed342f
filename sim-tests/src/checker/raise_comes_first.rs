//! Nothing is sold, and no job proposes anything, below the cluster version of the previous release.
//!
//! The log of every group begins at version 1. Until its raise, it may contain only the commands that form the cluster.
//! The other checkers rely on this: they know only the rules from that version on.
//!
//! Mechanism: nodes serve and start their jobs only after the raise (`server/src/version/raise.rs`).

use std::collections::BTreeSet;

use catalogue::CatalogueCommand;
use catalogue::codec::SystemCommand;
use ledger::Command;
use ledger::version::PREVIOUS;

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (index, command) in &record.system_commands {
        match command {
            SystemCommand::Catalogue(CatalogueCommand::RaiseVersion { to }) if *to >= PREVIOUS => {
                break;
            }
            SystemCommand::Catalogue(command) if forms_the_cluster(command) => {}
            _ => wrong.push(format!(
                "entry {index} of the system group precedes the raise: {command:?}"
            )),
        }
    }
    let mut raised = BTreeSet::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            match &applied.command {
                _ if raised.contains(&entry.shard) => {}
                Command::SetVersion { version } if *version >= PREVIOUS => {
                    raised.insert(entry.shard);
                }
                // Consensus proposes these by itself. They change nothing in an empty ledger.
                Command::Tick | Command::ExtendHolds => {}
                command => wrong.push(format!(
                    "shard {} entry {} precedes the raise: {command:?}",
                    entry.shard, entry.index
                )),
            }
        }
    }
    wrong
}

fn forms_the_cluster(command: &CatalogueCommand) -> bool {
    matches!(
        command,
        CatalogueCommand::FixShards { .. }
            | CatalogueCommand::AddNode { .. }
            | CatalogueCommand::SetPlacement { .. }
            | CatalogueCommand::AddAuditEntry
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{caused, entry, opening, order, with};
    use crate::checker::run_record::Entry;

    #[test]
    fn each_shard_is_raised_before_its_first_order() {
        let violations = |(shard, version)| {
            let log = |shard, index, command| Entry {
                commands: vec![command],
                ..entry(shard, index, index, Vec::new())
            };
            let raise = caused(Command::SetVersion { version }, Vec::new());
            let entries = vec![
                log(1, 1, caused(Command::ExtendHolds, Vec::new())),
                log(shard, 2, raise),
                log(1, 3, opening(order(1, 1), 0, 1)),
            ];
            check(&with(entries)).len()
        };
        let raises = [(1, PREVIOUS), (2, PREVIOUS), (1, PREVIOUS - 1)];
        assert_eq!(raises.map(violations), [0, 1, 2]);
    }

    #[test]
    fn the_catalogue_is_raised_before_the_first_command_of_a_job() {
        let violations = |commands: [&CatalogueCommand; 3]| {
            let commands = commands.map(|it| SystemCommand::Catalogue(it.clone()));
            let record = RunRecord {
                system_commands: (1..).zip(commands).collect(),
                ..RunRecord::default()
            };
            check(&record).len()
        };
        let init = CatalogueCommand::FixShards { shards: 1 };
        let raise = CatalogueCommand::RaiseVersion { to: PREVIOUS };
        let job = CatalogueCommand::EndReconciliation;
        assert_eq!(violations([&init, &raise, &job]), 0);
        assert_eq!(violations([&init, &job, &raise]), 1);
    }
}
