//! Record of a move: the seats of an order that have replaced earlier ones.

/// Tickets that got other seats together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Move {
    /// Earlier places of the tickets.
    pub from: Vec<u8>,
    /// The place of the first new seat. The others follow it.
    pub to: u8,
}

impl Move {
    /// The earlier and the new place of each ticket.
    pub fn pairs(&self) -> impl Iterator<Item = (u8, u8)> + '_ {
        self.from.iter().copied().zip(self.to..)
    }
}
