//! A buyer's orders and tickets, and the changes of one of them, from the node's read model.

mod archived;
pub mod feed;
pub mod lists;
pub mod lookup;
