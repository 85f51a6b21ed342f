//! Record of a move: the seats of an order that have replaced earlier ones.

/// Tickets that got other seats together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Move {
    /// The places that the tickets had before the move. A place is the index of a seat in its order.
    pub from: Vec<u8>,
    /// The place of the first ticket after the move. The other tickets have the next places, in the sequence of `from`.
    pub to: u8,
}

impl Move {
    /// The earlier and the new place of each ticket.
    pub fn pairs(&self) -> impl Iterator<Item = (u8, u8)> + '_ {
        self.from.iter().copied().zip(self.to..)
    }
}
