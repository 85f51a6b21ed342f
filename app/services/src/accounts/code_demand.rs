//! What a request for a code has to bring: nothing on an ordinary evening, and the solution of a challenge when many codes are
//! requested.
//!
//! A refusal would let one person use up what another needs: the codes of an address, or those of a network that many share.

/// Codes that one client requests within ten minutes without a challenge: a school class.
pub const FREE_PER_CLIENT: u32 = 40;

/// Mails with codes that wait on an ordinary evening. A mail server accepts some dozens per second.
pub const FREE_WAITING: usize = 300;

/// A solution counts if this many further codes were sent to the address meanwhile.
pub const SENT_MEANWHILE_MAX: usize = 3;
