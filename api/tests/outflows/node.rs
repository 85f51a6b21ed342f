//! A node without replication, and an operator's actions on it.
//!
//! Only this file calls Usher's services directly. It stands for the crate `server`, whose leader tasks need Raft: it has to start what
//! they start for payments. That crate also makes refunds wait during a reconciliation, so no request is sent before that has ended.

use std::sync::Arc;
use std::time::Duration;

use ::after_sale::restore::{BankRecords, ReportWait, find_lost_payments, reconcile};
use ::sale::payment_notices::{DoubtWorker, InboxWorker, end_expired_suspensions};
use back_office::bank_statements::Comparison;
use base::Context;
use catalogue::CatalogueCommand;
use catalogue::backend::Backend;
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
const RECONCILIATION_ROUNDS_MAX: usize = 10;

pub struct Node {
    pub server: TestServer,
    inbox: InboxWorker,
    doubts: DoubtWorker,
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
            Box::pin(reconcile_restored(&self.server.context, provider)).await;
        }
    }

    /// One round of the leader tasks, and a moment for the payment worker.
    pub async fn work(&mut self) {
        let context = &self.server.context;
        Box::pin(self.inbox.apply_stored(context)).await;
        Box::pin(end_expired_suspensions(context)).await;
        Box::pin(self.doubts.decide_due(context)).await;
        for shard in (1..=SHARDS).map(ShardId) {
            let cancelled = self.server.backend.read_ledger(shard, |ledger| {
                Vec::from_iter(ledger.orders_to_end().flat_map(|(_, orders)| orders))
            });
            for (order, ..) in cancelled.into_iter().filter(|it| it.2 == OrderPhase::Paid) {
                // The next round finds the order again if the ledger rejects this.
                let refund = Command::StartRefund { order };
                let proposed = context.backend.propose(shard, refund, DEADLINE).await;
                proposed.expect("the shard has a leader");
            }
        }
        sleep(MOMENT).await;
    }

    /// `usher backup reconcile --admin HOST:PORT --apply`.
    pub async fn resume(&self) {
        let context = &self.server.context;
        let lost = Box::pin(find_lost_payments(context)).await;
        for payment in &lost.expect("the provider answers").payments {
            let begun = Box::pin(payment.begin_return(context)).await;
            begun.expect("the shard has a leader");
        }
        let release = CatalogueCommand::HoldReturns { are_held: false };
        let released = self.server.backend.propose_own_change(release, DEADLINE);
        let outcome = released.await.expect("the group has a leader").outcome;
        outcome.expect("the cluster version holds returns");
    }
}

async fn reconcile_restored(context: &Context, provider: &dyn Provider) {
    let compared = Comparison(context.clone()).compare().await;
    compared.expect("all groups answer");
    let (mut reports, mut last) = (ReportWait::default(), Ok(None));
    for _ in 0..RECONCILIATION_ROUNDS_MAX {
        last = Box::pin(reconcile(context, &mut reports)).await;
        let pause = match &last {
            Ok(None) => return,
            Ok(Some(pause)) => *pause,
            Err(_) => Duration::from_secs(30),
        };
        advance(pause).await;
        sleep(MOMENT).await;
        provider.close_report();
    }
    panic!("the reconciliation does not end: {last:?}");
}
