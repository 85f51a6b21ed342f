//! The entries of claims, reports and transactions (ADR 0105, ADR 0106) and of sale phases, as steps at which a leader
//! can be killed.
//!
//! Ordinary runs kill leaders there too, at each phase of each kind of step (setting `transaction_crash_percent`).

use std::collections::BTreeMap;

use ledger::messages::Message;
use ledger::{Command, ShardId};

use super::step::Step;

#[derive(Default)]
pub struct MessageSteps {
    /// The kinds of steps, by coordinator, transaction and the shard that was asked.
    kinds: BTreeMap<(ShardId, u64, ShardId), BTreeMap<u32, &'static str>>,
    /// The number of the latest such message, by sender and receiver.
    latest: BTreeMap<(ShardId, ShardId), u64>,
}

impl MessageSteps {
    /// The steps in a command of `shard`, each with the shard on its other side.
    pub fn steps_of(&mut self, shard: ShardId, command: &Command, is_deferred: bool) -> Vec<(Step, ShardId)> {
        match command {
            _ if is_deferred => vec![(Step::Message("Transaction", "Begin"), shard)],
            Command::ClaimHomes { claims, .. } => claims
                .iter()
                .map(|(_, home)| (Step::Message("Home", "Claim"), *home))
                .collect(),
            Command::JoinWithCodes { .. } => vec![(Step::Message("Code", "Bind"), shard)],
            Command::RecordBallotMails { .. } => vec![(Step::Message("Ballot", "Mails"), shard)],
            Command::Acknowledge { to, through } => {
                let has_any = self.latest.get(&(shard, *to)).is_some_and(|latest| latest >= through);
                Vec::from_iter(has_any.then_some((Step::Message("Transaction", "Acknowledge"), *to)))
            }
            Command::Deliver { from, first, messages } => {
                let mut steps = Vec::new();
                for (number, message) in (*first..).zip(messages) {
                    for step in self.delivered(*from, shard, message) {
                        self.latest.insert((*from, shard), number);
                        steps.push((step, *from));
                    }
                }
                steps
            }
            _ => Vec::new(),
        }
    }

    fn delivered(&mut self, from: ShardId, to: ShardId, message: &Message) -> Vec<Step> {
        let (key, phase) = match message {
            Message::Prepare {
                transaction,
                index,
                step,
            } => {
                self.kinds
                    .entry((from, *transaction, to))
                    .or_default()
                    .insert(*index, step.kind());
                return vec![Step::Message(step.kind(), "Prepare")];
            }
            Message::Prepared { transaction, .. } => ((to, *transaction, from), "Decide"),
            Message::Finish { transaction, .. } => ((from, *transaction, to), "Finish"),
            Message::Count { .. } => return vec![Step::Message("Count", "Report")],
            Message::ReportStock { .. } => return vec![Step::Message("Stock", "Request")],
            Message::LegListed { .. } => return vec![Step::Message("Listing", "Report")],
            Message::EndListing { .. } => return vec![Step::Message("Listing", "End")],
            _ => return Vec::new(),
        };
        let kinds = self.kinds.get(&key).into_iter().flat_map(BTreeMap::values);
        kinds.map(|kind| Step::Message(kind, phase)).collect()
    }
}
