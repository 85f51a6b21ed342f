//! Division of a loss between an order and the orders for which its tickets were exchanged.

/// The money that one exchange has moved to its new order, split by how that order uses it now. Amounts are in minor units.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Share {
    pub(crate) owed: u64,
    /// The money that pays for valid tickets.
    pub(crate) held: u64,
    pub(crate) credited: u64,
    /// The money that was retained as a fee, or paid out.
    pub(crate) rest: u64,
}

impl Share {
    /// Splits this share into the part that a dispute of `amount` covers (debts first, then the money of tickets) and the remainder.
    pub(crate) fn split(self, amount: u64) -> (Self, Self) {
        let ([owed, held, _], _) = Self::divide(amount, [self.owed, self.held, 0], &[]);
        let covered = Self {
            owed,
            held,
            credited: 0,
            rest: 0,
        };
        let left = Self {
            owed: self.owed - owed,
            held: self.held - held,
            ..self
        };
        (covered, left)
    }

    /// Divides a loss of `amount` between an order and the `shares` of its exchanges. The loss is taken from money owed to the buyer,
    /// then from money that pays for tickets, then from money that became credit, and last from the rest. `own` has the order's amounts
    /// of the first three kinds; within each kind, the order comes before the shares. Returns the amount taken from each entry of
    /// `own`, and the total taken from each share.
    ///
    /// Example: the order owes 10 and has 20 for tickets; one share owes 5 and has 50 for tickets. A loss of 70 takes 10, 5, 20 and 35
    /// in this sequence, and returns `([10, 20, 0], [40])`.
    pub(crate) fn divide(mut amount: u64, own: [u64; 3], shares: &[Self]) -> ([u64; 3], Vec<u64>) {
        let mut take = |available: u64| {
            let taken = available.min(amount);
            amount -= taken;
            taken
        };
        let mut of_shares = vec![0; shares.len()];
        let of_own = std::array::from_fn(|turn| {
            let taken = take(own[turn]);
            for (share, sum) in shares.iter().zip(&mut of_shares) {
                *sum += take([share.owed, share.held, share.credited][turn]);
            }
            taken
        });
        for (share, sum) in shares.iter().zip(&mut of_shares) {
            *sum += take(share.rest);
        }
        (of_own, of_shares)
    }
}
