//! The two invariants, as functions of the provider's books and of the test's own counts. Amounts are in cents.
//!
//! Only what Usher cannot know is excused:
//!
//! - Undelivered webhooks, at Adyen and for spent credit. Stripe can be read before any other outflow.
//! - Cash and credit that a restore has lost without trace.
//!
//! A movement between a call and the read just before it needs no excuse here, because no step happens between the two.

use std::collections::BTreeSet;

use super::purchase::PRICE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invariant {
    /// 1: no money or credit is paid beyond what is due, less what has gone back.
    NoExcess,
    /// 1: no ticket is voided unasked, unless its money has gone back.
    NoUnpaidVoiding,
    /// 2: at rest, everything due has reached the buyer or is a listed debt.
    NoShortfall,
    /// 2: at rest, the books equal the provider's.
    EqualBooks,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    pub detail: String,
}

fn require(holds: bool, invariant: Invariant, detail: String) -> Result<(), Violation> {
    holds.then_some(()).ok_or(Violation { invariant, detail })
}

/// A refund or a chargeback in the provider's books.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Movement {
    pub id: String,
    pub amount: u64,
    /// False after a refund has failed, or a dispute was won.
    pub is_live: bool,
}

/// The sum of a payment's live refunds and chargebacks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Returned {
    pub actual: u64,
    /// The part of `actual` that Usher has not made, and whose webhooks are undelivered.
    pub unreported: u64,
    /// The part of `actual` that Usher has requested without getting an answer, and whose webhooks are undelivered.
    pub unanswered: u64,
    /// Movements that have ended, and whose webhooks about that are undelivered.
    pub unreported_ends: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ticket {
    pub id: String,
    pub order: String,
    pub price: u64,
    /// Whether it is void, or Usher has accepted a request that ends it.
    pub has_ended: bool,
}

/// The counts that a restore takes back, because they leave no trace outside Usher.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The price of the first order, and surcharges.
    pub paid: u64,
    /// The buyer's two tickets. An exchange replaces one.
    pub tickets: Vec<Ticket>,
    pub cash: u64,
    /// The balance that the buyer is offered.
    pub credit: u64,
    pub credit_spent: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Oracle {
    pub counts: Counts,
    /// Debits of the bank account, by file and by hand.
    pub transferred: u64,
    /// Cash that the buyer has got, and that a restore has removed from `counts`.
    pub cash_lost: u64,
    /// Tickets whose end a person has requested, also if a restore has lost the request.
    pub requested: BTreeSet<String>,
    /// Whether the provider reports only through webhooks.
    pub is_unreadable: bool,
    pub was_restored: bool,
}

impl Oracle {
    pub fn restore(&mut self, backup: &Counts) {
        self.cash_lost += self.counts.cash - backup.cash;
        self.counts = backup.clone();
        self.was_restored = true;
    }

    /// One line for the trace of a sequence.
    pub fn describe(&self, returned: Returned) -> String {
        let (counts, due, transferred) = (&self.counts, self.due(), self.transferred);
        let (cash, credit, spent) = (counts.cash, counts.credit, counts.credit_spent);
        format!("due {due}, {returned:?}, transferred {transferred}, cash {cash}, credit {credit}, spent {spent}")
    }

    fn due(&self) -> u64 {
        let valid = self.counts.tickets.iter().filter(|it| !it.has_ended);
        self.counts.paid - valid.map(|it| it.price).sum::<u64>()
    }

    fn ended_surcharges(&self) -> u64 {
        let ended = self.counts.tickets.iter().filter(|it| it.has_ended);
        ended.map(|it| it.price.saturating_sub(PRICE / 2)).sum()
    }

    /// What the buyer has got back outside the provider.
    fn paid_directly(&self) -> u64 {
        self.transferred + self.counts.cash + self.counts.credit + self.counts.credit_spent
    }

    fn require_no_excess(&self, back: u64) -> Result<(), Violation> {
        let due = self.due();
        let detail = format!("an outflow has brought the buyer to {back}, and {due} is due");
        require(back <= due, Invariant::NoExcess, detail)
    }

    /// After Usher has paid money or granted credit.
    pub fn check_outflow(&self, returned: Returned) -> Result<(), Violation> {
        let excused = returned.unreported * u64::from(self.is_unreadable);
        self.require_no_excess(returned.actual - excused + self.paid_directly())
    }

    /// After Usher has paid only cash. The cash surcharge of a ticket goes back with that ticket, even if the bank has
    /// taken the money of the other one, as long as the buyer gets no more than they have paid.
    pub fn check_cash(&self, returned: Returned) -> Result<(), Violation> {
        let back = returned.actual + self.paid_directly();
        if self.counts.cash <= self.ended_surcharges() && back <= self.counts.paid {
            Ok(())
        } else {
            self.check_outflow(returned)
        }
    }

    /// After Usher has accepted credit. The rest of the balance has not left yet.
    ///
    /// Credit is not frozen for an unanswered call at Adyen. If the call has not arrived, no webhook would release it.
    pub fn check_spending(&self, returned: Returned) -> Result<(), Violation> {
        let excused = returned.unreported + returned.unanswered * u64::from(self.is_unreadable);
        let known = returned.actual - excused;
        self.require_no_excess(known + self.paid_directly() - self.counts.credit)
    }

    /// After Usher has voided a ticket that is not in [`Self::requested`]. Its cash surcharge becomes a debt, which is
    /// checked at rest.
    pub fn check_voiding(&self, returned: Returned) -> Result<(), Violation> {
        let excused = returned.unreported_ends * u64::from(self.is_unreadable);
        let back = returned.actual + excused + self.paid_directly() + self.cash_lost;
        let due = self.due() - self.ended_surcharges();
        let detail = format!("a ticket is voided unasked: {due} is due, and {back} has gone back");
        require(back >= due, Invariant::NoUnpaidVoiding, detail)
    }

    /// `debts` is the sum of Usher's list.
    pub fn check_rest(&self, returned: Returned, debts: u64) -> Result<(), Violation> {
        let back = returned.actual + self.paid_directly() + self.cash_lost;
        let due = self.due();
        let detail = format!("at rest {due} is due, {back} has gone back, and {debts} is listed");
        require(back + debts >= due, Invariant::NoShortfall, detail)
    }
}

/// The price of a ticket that has ended is due, so the buyer must not keep the ticket too.
pub fn check_ended(has_ended: bool, is_void: bool) -> Result<(), Violation> {
    let detail = "at rest a refunded ticket is not void".to_owned();
    require(is_void || !has_ended, Invariant::NoExcess, detail)
}

/// `posted` is the balance of Usher's account `provider`, and `kept` the payment less its live refunds and chargebacks.
pub fn check_books(posted: i64, kept: i64) -> Result<(), Violation> {
    let detail = format!("at rest the provider has {kept}, and the books state {posted}");
    require(posted == kept, Invariant::EqualBooks, detail)
}

#[test]
fn the_oracle_excuses_only_what_usher_cannot_know() {
    let ticket = |has_ended| Ticket {
        id: String::new(),
        order: String::new(),
        price: 50,
        has_ended,
    };
    let mut oracle = Oracle::default();
    (oracle.counts.paid, oracle.counts.tickets) = (100, vec![ticket(true), ticket(false)]);
    let returned = |actual, unreported, unreported_ends| Returned {
        actual,
        unreported,
        unanswered: 0,
        unreported_ends,
    };
    let (none, crossed, failed) = (returned(0, 0, 0), returned(100, 50, 0), returned(0, 0, 50));
    for is_unreadable in [true, false] {
        oracle.is_unreadable = is_unreadable;
        assert_eq!(oracle.check_outflow(crossed).is_ok(), is_unreadable);
        assert_eq!(oracle.check_voiding(failed).is_ok(), is_unreadable);
        assert!(oracle.check_outflow(returned(51, 0, 0)).is_err());
        assert!(oracle.check_voiding(returned(49, 0, 0)).is_err());
    }
    assert!(oracle.check_rest(none, 50).is_ok() && oracle.check_rest(none, 49).is_err());

    let backup = oracle.counts.clone();
    oracle.counts.credit_spent = 50;
    assert!(oracle.check_spending(returned(50, 50, 0)).is_ok());
    assert!(oracle.check_spending(returned(50, 0, 0)).is_err());
    let mut lost = returned(50, 0, 0);
    lost.unanswered = 50;
    for is_unreadable in [true, false] {
        oracle.is_unreadable = is_unreadable;
        assert_eq!(oracle.check_spending(lost).is_ok(), is_unreadable);
        assert!(oracle.check_outflow(lost).is_err());
    }
    oracle.counts.cash = 50;
    oracle.restore(&backup);
    assert!(oracle.check_outflow(returned(50, 0, 0)).is_ok());
    oracle.transferred = 50;
    oracle.restore(&backup);
    assert!(oracle.check_outflow(returned(50, 0, 0)).is_err());
}
