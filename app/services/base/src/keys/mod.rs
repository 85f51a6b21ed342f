//! Codes and tokens that a node signs, and that are verified without a replica: of tickets, queue entries and wallet
//! passes.

pub mod code;
pub mod code_id;
pub mod code_reader;
pub mod one_time;
mod pass_token;
pub mod queue_token;
pub mod tickets;

pub use pass_token::PassTokens;
pub use queue_token::QueueTokens;
pub use tickets::{TicketFacts, TicketKeys, TicketPayload};
