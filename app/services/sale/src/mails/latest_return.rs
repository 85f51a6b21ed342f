//! The tickets and the refund of an order's latest return, for its email.
//!
//! An order does not record which returns were already reported, and one email can cover several, for example when a buyer takes two
//! resale seats. So the latest return and those of the ten minutes before it count as one.

use ledger::Timestamp;
use ledger::journal::{Account, Posting, PostingKind, Totals, unsigned};
use ledger::orders::Order;

/// Returns up to this many seconds before the latest one are reported in the same email.
const TOGETHER_S: u32 = 600;

pub struct LatestReturn {
    /// Bit mask of the order's tickets that the return has made void; 0 for a refund without tickets.
    seats: u64,
    since: Timestamp,
}

/// The refund of a return, in minor units. If €30 go back to a card and €20 are due in cash, `online` is 3000 and `office` 2000.
#[derive(Default)]
pub struct LatestRefund {
    /// The amount that the payment provider refunds. It excludes failed refunds, which have become debts.
    pub online: u64,
    /// The amount that the box office refunds, whether it is still owed or already paid out.
    pub office: u64,
    /// Whether the refund replaces store credit that was granted earlier.
    pub replaces_credit: bool,
}

impl LatestRefund {
    pub fn total(&self) -> u64 {
        self.online.saturating_add(self.office)
    }
}

impl LatestReturn {
    pub fn of(order: &Order) -> Self {
        let void = order.void_places();
        // Refunds correct the invoice. Free tickets have no correction, and so no time.
        let mut corrections = order
            .invoice()
            .map_or(Vec::new(), |invoice| invoice.corrections);
        corrections.retain(|it| it.seats == 0 || it.seats & void > 0);
        let latest_s = corrections.iter().map(|it| it.issued.at_s).max();
        let since_s = latest_s.unwrap_or(0).saturating_sub(TOGETHER_S);
        let earlier = corrections.iter().filter(|it| it.issued.at_s < since_s);
        Self {
            seats: earlier.fold(void, |seats, it| seats & !it.seats),
            since: Timestamp(u64::from(since_s) * 1_000),
        }
    }

    /// The positions of the returned tickets in the order, numbered as in [`ledger::after_sale::Move`].
    pub fn places(&self) -> Vec<u8> {
        let places = 0..u64::BITS as u8;
        places.filter(|at| self.seats >> at & 1 == 1).collect()
    }

    /// Adds up the refund of this return. `postings` are all journal postings of the order.
    pub fn refund(&self, postings: &[Posting]) -> LatestRefund {
        use PostingKind::{CreditGranted, Debt, Fee, ProviderRefund, Refund};
        // Among a clerk's refunds without tickets, only the last one counts: nothing in the email would explain their sum.
        let is_return = |it: &&Posting| matches!(it.kind, Refund | Fee | CreditGranted);
        let request = postings.iter().rfind(is_return).map_or(0, |it| it.request);
        let is_latest = |it: &&Posting| match it.seats {
            0 if it.kind == ProviderRefund || it.at < self.since => false,
            0 => it.request == 0 || it.request == request,
            seats => seats & self.seats > 0,
        };
        let totals = Totals::of(postings.iter().filter(is_latest));
        let office = totals.sum(|flow| flow.kind == Refund && flow.credit == Account::Owed);
        let exchanged = i128::from(totals.money().exchanged);
        let online =
            totals.net(Refund) + totals.net(ProviderRefund) - totals.net(Debt) - office - exchanged;
        LatestRefund {
            online: unsigned(online),
            office: unsigned(office),
            replaces_credit: postings.iter().any(|it| {
                it.kind == CreditGranted && it.is_reversal && request != 0 && it.request == request
            }),
        }
    }
}
