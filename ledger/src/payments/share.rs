//! Division of a loss between an order and the orders for which its tickets were exchanged.

/// The money that one exchange has carried away, by what has become of it. Minor units.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Share {
    pub(crate) owed: u64,
    /// Pays for tickets.
    pub(crate) held: u64,
    pub(crate) credited: u64,
    /// Retained as a fee, or paid out.
    pub(crate) rest: u64,
}

impl Share {
    /// The debts and the money of tickets that a dispute of `amount` covers, and what is left.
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

    /// Takes `amount` from debts, then from the money of tickets, then from credit, and last from the rest. In the first three turns the
    /// order's `own` money comes first. Returns what is taken of that in each turn, and of each share altogether.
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
