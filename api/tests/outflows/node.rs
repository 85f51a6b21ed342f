//! A node without replication, and an operator's actions on it.
//!
//! Only this file calls Usher's services directly. It stands for the crate `server`, whose leader tasks need Raft: it
//! has to start what they start for payments.

use std::sync::Arc;
use std::time::Duration;

use ::after_sale::restore::{BankRecords, ReportWait, follow_up, reconcile};
use ::sale::payment_notices::{DoubtWorker, InboxWorker, end_expired_suspensions};
use back_office::bank_statements::Comparison;
use catalogue::Catalogue;
use catalogue::backend::read_catalogue;
use ledger::outcome::OrderPhase;
use ledger::{Command, ShardId};
use payments::NamedAccount;
use test_server::server::SHARDS;
use test_server::{Backup, LocalBackend, TestServer};
use tokio::time::{advance, sleep};

use super::provider::{ACCOUNT, Provider};

/// Long enough for messages between shards, and shorter than the pause before a call is repeated.
const MOMENT: Duration = Duration::from_millis(6);
const DEADLINE: Duration = Duration::from_secs(10);

pub struct Node {
    pub server: TestServer,
    inbox: InboxWorker,
    doubts: DoubtWorker,
    reports: ReportWait,
}

impl Node {
    pub async fn start(backend: Arc<LocalBackend>, provider: &dyn Provider) -> Self {
        let account = NamedAccount {
            name: ACCOUNT.to_owned(),
            gateway: provider.connect(),
            fallback: None,
            houses: vec![None],
        };
        let server = TestServer::with_accounts(backend, None, vec![account], |config| {
            config.limits.pay_wait = MOMENT;
        });
        Self {
            server: server.await,
            inbox: InboxWorker::default(),
            doubts: DoubtWorker::default(),
            reports: ReportWait::default(),
        }
    }

    /// Ends all tasks, and starts again with the same state or with that of a backup.
    pub async fn restart(&mut self, backup: Option<&Backup>, provider: &dyn Provider) {
        let backend = self.server.backend.clone();
        self.server.stop();
        if let Some(backup) = backup {
            advance(Duration::from_mins(2)).await;
            backend.restore_backup(backup);
        }
        *self = Self::start(backend, provider).await;
        if backup.is_some() {
            let compared = Comparison(self.server.context.clone()).compare().await;
            compared.expect("all groups answer");
        }
    }

    /// One round of the leader tasks, and a moment for the payment worker.
    pub async fn work(&mut self) {
        let context = &self.server.context;
        if self.is_reconciling() {
            // The next round repeats it while a report is missing, or the provider is down.
            let (Ok(_) | Err(_)) = Box::pin(reconcile(context, &mut self.reports)).await;
        }
        Box::pin(follow_up(context)).await.expect("all groups answer");
        Box::pin(self.inbox.apply_stored(context)).await;
        Box::pin(end_expired_suspensions(context)).await;
        Box::pin(self.doubts.decide_due(context)).await;
        for shard in (1..=SHARDS).map(ShardId).filter(|_| !self.is_closed()) {
            let cancelled = self.server.backend.read_ledger(shard, |ledger| {
                Vec::from_iter(ledger.orders_to_end().flat_map(|(_, orders)| orders))
            });
            for (order, ..) in cancelled.into_iter().filter(|it| it.2 == OrderPhase::Paid) {
                let suspended = sale::cancelled_exchange::suspend(context, order).await;
                suspended.expect("the shard has a leader");
                // The next round finds the order again if the ledger rejects this.
                let refund = Command::StartRefund { order };
                let proposed = context.backend.propose(shard, refund, DEADLINE).await;
                proposed.expect("the shard has a leader");
            }
            let backend = &self.server.backend;
            for order in backend.read_ledger(shard, sale::cancelled_exchange::waiting) {
                let refunded = sale::cancelled_exchange::refund(context, order).await;
                refunded.expect("all shards have leaders");
            }
        }
        sleep(MOMENT).await;
    }

    pub fn is_closed(&self) -> bool {
        read_catalogue(&*self.server.context.backend, Catalogue::is_closed)
    }

    pub fn is_reconciling(&self) -> bool {
        read_catalogue(&*self.server.context.backend, Catalogue::awaits_reconciliation)
    }
}
