//! The books of an honest provider about one payment, in cents.

use ledger::payments::ReportedRefund;

#[derive(Debug, Default)]
pub struct Books {
    pub charged: u64,
    /// Oldest first.
    pub refunds: Vec<ReportedRefund>,
    /// Taken back by the buyer's bank.
    pub disputed: u64,
    pub is_bounced: bool,
}

impl Books {
    pub fn balance(&self) -> i128 {
        i128::from(self.charged) - i128::from(self.refunded()) - i128::from(self.disputed)
    }

    pub fn refundable(&self) -> u64 {
        self.charged - self.refunded()
    }

    pub fn refunded(&self) -> u64 {
        let live = self.refunds.iter().filter(|it| it.status.is_live());
        live.map(|it| it.amount.0).sum()
    }

    pub fn next_id(&self) -> String {
        self.refunds.len().to_string()
    }
}
