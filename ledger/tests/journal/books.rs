//! The books of an honest provider about one payment, in cents.

#[derive(Debug, Default)]
pub struct Books {
    pub charged: u64,
    pub refunded: u64,
    /// Taken back by the buyer's bank.
    pub disputed: u64,
    pub is_bounced: bool,
}

impl Books {
    pub fn balance(&self) -> i128 {
        i128::from(self.charged) - i128::from(self.refunded) - i128::from(self.disputed)
    }

    pub fn refundable(&self) -> u64 {
        self.charged - self.refunded
    }
}
