//! The tickets and the refund that the email about an order's latest ticket return reports.
//!
//! An order does not record which returns have already been reported by email. One email may have to cover several
//! returns, for example when two of the order's tickets are resold at once. All returns within ten minutes before the
//! latest return are therefore reported together with it.

use ledger::journal::{Account, Posting, PostingKind, Totals, unsigned};
use ledger::orders::Order;
use ledger::{Money, PlaceMask, Timestamp};

/// The time window, in seconds, within which several ticket returns of an order are reported in one email. The window
/// ends at the order's latest return.
const TOGETHER_S: u32 = 600;

pub struct LatestReturn {
    /// The tickets that were given back in the order's latest return and are now void. The set is empty if money was
    /// refunded without any tickets being given back.
    seats: PlaceMask,
    since: Timestamp,
}

/// The money that a buyer gets back for their latest return of tickets. For example, if €30 go back to a card and €20
/// are due in cash, `online` is €30 and `office` is €20.
#[derive(Default)]
pub struct LatestRefund {
    /// The amount that the payment provider refunds. It excludes failed refunds, which have become debts.
    pub online: Money,
    /// The amount that the box office refunds, whether it is still owed or already paid out.
    pub office: Money,
    /// Whether the refund replaces store credit that was granted earlier: a buyer who got €40 as credit now gets €40 in
    /// money instead.
    pub replaces_credit: bool,
}

impl LatestRefund {
    pub fn total(&self) -> Money {
        self.online.saturating_add(self.office)
    }
}

impl LatestReturn {
    pub fn of(order: &Order) -> Self {
        let void = order.void_places();
        // Refunds correct the invoice. Free tickets have no correction, and so no time.
        let mut corrections = order.invoice().map_or(Vec::new(), |invoice| invoice.corrections);
        corrections.retain(|it| !it.exact.is_some_and(|it| it.is_reversal));
        corrections.retain(|it| it.seats.is_empty() || it.seats.overlaps(void));
        let latest_s = corrections.iter().map(|it| it.issued.at_s).max();
        let since_s = latest_s.unwrap_or(0).saturating_sub(TOGETHER_S);
        let earlier = corrections.iter().filter(|it| it.issued.at_s < since_s);
        Self {
            seats: earlier.fold(void, |seats, it| seats.without(it.seats)),
            since: Timestamp(u64::from(since_s) * 1_000),
        }
    }

    /// The zero-based indexes, within their order, of the tickets that were returned. The numbering is the same as in
    /// [`ledger::after_sale::Move`].
    pub fn places(&self) -> Vec<u8> {
        self.seats.places().collect()
    }

    /// Adds up the money that is refunded for an order's most recent return of tickets. `postings` are all journal
    /// postings of the order.
    pub fn refund(&self, postings: &[Posting]) -> LatestRefund {
        use PostingKind::{CreditGranted, Debt, Fee, Payout, ProviderRefund, Refund};
        // Among a clerk's refunds without tickets, only the last one counts: nothing in the email would explain their
        // sum.
        let is_return = |it: &&Posting| matches!(it.kind, Refund | Fee | CreditGranted);
        let request = postings.iter().rfind(is_return).map_or(0, |it| it.request);
        let is_latest = |it: &&Posting| match it.seats {
            PlaceMask::NONE if it.kind == ProviderRefund || it.at < self.since => false,
            PlaceMask::NONE => it.request == 0 || it.request == request,
            seats => seats.overlaps(self.seats),
        };
        let totals = Totals::of(postings.iter().filter(is_latest));
        let office = totals.sum(|flow| flow.kind == Refund && flow.credit == Account::Owed);
        // The payment of an earlier order has refunded this debt.
        let office = office
            - totals
                .sum(|flow| flow.kind == Payout && flow.credit == Account::Exchanges)
                .min(office);
        let exchanged = totals.money().exchanged.signed();
        let online = totals.net(Refund) + totals.net(ProviderRefund) - totals.net(Debt) - office - exchanged;
        LatestRefund {
            online: unsigned(online),
            office: unsigned(office),
            replaces_credit: postings
                .iter()
                .any(|it| it.kind == CreditGranted && it.is_reversal && request != 0 && it.request == request),
        }
    }
}
