//! Division of a loss between an order and the orders for which its tickets were exchanged.

use crate::Money;

/// The money of an order's own payment, split into three amounts. A loss, such as a chargeback, is deducted first from
/// `owed`, then from `held`, and last from `other`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OwnMoney {
    /// The money that is due to the buyer and has not been refunded.
    pub(crate) owed: Money,
    /// The money that pays for valid tickets.
    pub(crate) held: Money,
    /// The rest of the order's money, such as retained fees and money that has become store credit. A loss such as a
    /// chargeback is deducted from this amount only after `owed` and `held` are used up.
    pub(crate) other: Money,
}

impl OwnMoney {
    pub(crate) fn total(self) -> Money {
        self.owed + self.held + self.other
    }
}

/// The money that a ticket exchange has moved from the old order to the new order. It is split into five amounts: owed
/// to the buyer, paying for valid tickets, turned into store credit, withdrawn again, and the rest.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Share {
    /// The money that is due to the buyer and has not been refunded.
    pub(crate) owed: Money,
    /// The part of the money moved by an exchange that pays for the new order's valid tickets.
    pub(crate) held: Money,
    /// The part of the money moved by an exchange that the buyer has since received as store credit.
    pub(crate) credited: Money,
    /// The store credit that was withdrawn for reversals, and so has covered them already.
    pub(crate) withdrawn: Money,
    /// The part of the new order's money that the organizer has kept as a fee, or that was already paid out to the
    /// buyer.
    pub(crate) rest: Money,
}

impl Share {
    /// Splits the money that an exchange has moved to a new order into the part that a dispute of `amount` takes, and
    /// the remainder. The dispute takes all withdrawn credit, then money that is owed to the buyer, and then money that
    /// pays for tickets. Example: 10 are owed and 50 pay for tickets. A dispute of 30 takes the 10 and 20 of the 50, so
    /// 30 remain.
    pub(crate) fn split(self, amount: Money) -> (Self, Self) {
        let amount = amount.saturating_sub(self.withdrawn);
        let owed = self.owed.min(amount);
        let held = self.held.min(amount - owed);
        let covered = Self {
            owed,
            held,
            withdrawn: self.withdrawn,
            ..Self::default()
        };
        let left = Self {
            owed: self.owed - owed,
            held: self.held - held,
            withdrawn: Money::ZERO,
            ..self
        };
        (covered, left)
    }

    /// Divides a loss of `amount`, such as a chargeback, between an order's `own` money and the `shares` that exchanges
    /// have moved to new orders. Returns the amounts taken from `own`, and the total taken from each share.
    ///
    /// Beyond the shares' withdrawn credit, the loss is taken in four steps, and in each from `own` before the shares:
    ///
    /// 1. money that is owed to the buyer;
    /// 2. money that pays for tickets;
    /// 3. `own.other`, and money of the shares that has become store credit;
    /// 4. the order's refunds in progress (`refunding`), and the rest of the shares.
    ///
    /// Example: the order owes 10 and has 20 for tickets; one share owes 5 and has 50 for tickets. A loss of 70 takes
    /// 10, 5, 20 and 35 in this sequence, so the order bears 30 and the share 40.
    pub(crate) fn divide(
        mut amount: Money,
        own: OwnMoney,
        refunding: Money,
        shares: &[Self],
    ) -> (OwnMoney, Vec<Money>) {
        let mut take = |available: Money| {
            let taken = available.min(amount);
            amount -= taken;
            taken
        };
        let mut of_shares = vec![Money::ZERO; shares.len()];
        let mut step = |own: Money, of_share: fn(&Self) -> Money| {
            let taken = take(own);
            for (share, sum) in shares.iter().zip(&mut of_shares) {
                *sum += take(of_share(share));
            }
            taken
        };
        step(Money::ZERO, |share| share.withdrawn);
        let owed = step(own.owed, |share| share.owed);
        let held = step(own.held, |share| share.held);
        let other = step(own.other, |share| share.credited);
        step(refunding, |share| share.rest);
        (OwnMoney { owed, held, other }, of_shares)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loss_takes_a_refund_in_progress_after_credit_and_before_the_rest() {
        let share = Share {
            credited: Money(30),
            rest: Money(20),
            ..Share::default()
        };
        for (loss, carried) in [(20, 20), (80, 30), (90, 40)] {
            let (_, taken) = Share::divide(Money(loss), OwnMoney::default(), Money(50), &[share]);
            assert_eq!(taken, [Money(carried)], "{loss}");
        }
    }
}
