//! The exchange of [`base::incidents`] between nodes, and the watch for failed members (ADR 0158).
//!
//! A front exchanges with a core node, and a member with the leader of the system group, so every node has all reports
//! after three rounds.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use base::SaleContext;
use base::incidents::Report;
use bytes::Bytes;
use ledger::Timestamp;
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use raft_node::Node;
use raft_node::health::LinkProblem;

use crate::background_task::BackgroundTask;

pub(crate) const INTERVAL: Duration = Duration::from_secs(3);

/// A member has failed when it has been down in this many rounds.
const DOWN_ROUNDS: u32 = 2;

/// The task of a member.
pub(crate) fn spawn(context: SaleContext, node: Arc<Node>) -> BackgroundTask {
    let mut watch = FailureWatch::default();
    spawn_with(context.clone(), move |query| {
        let members = node.health().connectivity().members.clone().into_values();
        let members = members.map(|it| (it.node, matches!(it.problem, Some(LinkProblem::Down(_)))));
        if watch.has_new_failure(members) {
            context.incidents.record_node_failure(context.backend.now());
        }
        let client = node.client();
        async move {
            let group = cluster::SYSTEM_GROUP;
            client.query_leader(group, query, INTERVAL).await
        }
    })
}

/// Sends a query through `ask` in every round.
pub(crate) fn spawn_with<Answer: Future<Output = Result<Bytes, String>> + Send>(
    context: SaleContext,
    mut ask: impl FnMut(Bytes) -> Answer + Send + 'static,
) -> BackgroundTask {
    let process = u64::from_be_bytes(context.random_bytes());
    context.incidents.set_process(process);
    BackgroundTask::spawn(async move {
        loop {
            tokio::time::sleep(INTERVAL).await;
            let kind = Some(Kind::Incidents(known(&context)));
            let answer = ask(v1::FrontQuery { kind }.encode_to_vec().into()).await;
            let decode = |it: Bytes| v1::IncidentReports::decode(it).map_err(|it| it.to_string());
            match answer.and_then(decode) {
                Ok(reports) => merge(&context, reports),
                // The leader of the system group has no node to ask.
                Err(error) => tracing::trace!(error, "incidents are exchanged later"),
            }
        }
    })
}

/// The core node's part.
pub(crate) fn answer(context: &SaleContext, reports: v1::IncidentReports) -> v1::IncidentReports {
    merge(context, reports);
    known(context)
}

fn known(context: &SaleContext) -> v1::IncidentReports {
    let reports = context.incidents.reports(context.backend.now()).into_iter();
    let reports = reports.map(|it| v1::IncidentReport {
        process: it.process,
        at_ms: it.at.0,
        refusals: it.refusals,
        node_failed_at_ms: it.node_failed_at.map(|at| at.0),
        postponed_codes: it.postponed_codes,
    });
    v1::IncidentReports {
        reports: reports.collect(),
    }
}

fn merge(context: &SaleContext, reports: v1::IncidentReports) {
    let reports = reports.reports.into_iter().map(|it| Report {
        process: it.process,
        at: Timestamp(it.at_ms),
        refusals: it.refusals,
        node_failed_at: it.node_failed_at_ms.map(Timestamp),
        postponed_codes: it.postponed_codes,
    });
    context.incidents.merge(reports, context.backend.now());
}

/// For each member that has been up, the rounds for which it is down. One that has not yet started has not failed.
#[derive(Default)]
struct FailureWatch(BTreeMap<u64, u32>);

impl FailureWatch {
    /// `members` has each member's id, and whether it is down.
    fn has_new_failure(&mut self, members: impl Iterator<Item = (u64, bool)>) -> bool {
        let rounds = members.filter_map(|(node, is_down)| {
            let rounds = if is_down { self.0.get(&node)? + 1 } else { 0 };
            Some((node, rounds))
        });
        self.0 = rounds.collect();
        self.0.values().any(|rounds| *rounds == DOWN_ROUNDS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_fails_once_when_it_was_up_and_stays_down() {
        let mut watch = FailureWatch::default();
        let round = |state| watch.has_new_failure([(2, state == '-')].into_iter());
        let failures = "---+-+----+--".chars().map(round);
        let failures: String = failures.map(|it| if it { '!' } else { '.' }).collect();
        assert_eq!(failures, ".......!....!");
    }
}
