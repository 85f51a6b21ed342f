//! History of an order's seat changes (*moves*): which new seats have replaced which old seats.

/// One change of seats, which moved one or more tickets of an order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Move {
    /// The places that the tickets had before the move. A place is the index of a seat in its order.
    pub from: Vec<u8>,
    /// The place (index in the order) that the first moved ticket has after the move. The other moved tickets get the
    /// places that follow it. Example: if `from` is `[0, 2]` and `to` is 4, the tickets move from place 0 to place 4,
    /// and from place 2 to place 5.
    pub to: u8,
}

impl Move {
    /// For each ticket that was moved to another seat, its old index and its new index in the order.
    pub fn pairs(&self) -> impl Iterator<Item = (u8, u8)> + '_ {
        self.from.iter().copied().zip(self.to..)
    }
}
