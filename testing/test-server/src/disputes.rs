//! Disputes that are proposed to the ledger without a webhook.

use std::time::Duration;

use catalogue::backend::Shards;
use catalogue::text;
use ledger::payments::DisputeStatus;
use ledger::{Command, Money, OrderId};
use payments::Dispute;

use super::TestServer;

/// The first report of a dispute about the order's first payment. `amount` is in minor units.
pub fn first_report(order: OrderId, status: DisputeStatus, amount: u64) -> Command {
    let dispute = Dispute {
        id: "dp_1".to_owned(),
        status,
        amount: Money(amount),
        reason: "general".to_owned(),
    };
    dispute.command(order, 1, None, 0, Vec::new())
}

impl TestServer {
    /// Records a chargeback that has not reached the orders of exchanges yet.
    pub async fn charge_back(&self, order: &str, amount: u64) {
        let order = text::parse_order(order).expect("an id");
        let report = first_report(order, DisputeStatus::ChargedBack, amount);
        let proposed = self.backend.propose(order.home(), report, Duration::from_secs(5));
        proposed.await.expect("a leader").outcome.expect("accepted");
    }

    /// Records that the organizer has won the dispute of [`Self::charge_back`].
    pub async fn win_dispute(&self, order: &str) {
        let order = text::parse_order(order).expect("an id");
        let mut report = first_report(order, DisputeStatus::Won, 0);
        if let Command::RecordDispute(report) = &mut report {
            report.earlier_reports = 1;
        }
        let proposed = self.backend.propose(order.home(), report, Duration::from_secs(5));
        proposed.await.expect("a leader").outcome.expect("accepted");
    }
}
