//! Code ids: the keyed ids by which codes name their tickets (ADR 0078).
//!
//! A ticket's typed code and its entry in the scanners' list follow from the id in its QR code. Ticket ids are no
//! secrets, so the QR code contains the ticket's id and revision in encrypted form (P11). Scanners treat it as an id
//! and need no key.
//!
//! The cipher is a Feistel network over the 110 free bits of the UUID. The shard stays readable, and the UUID's version
//! tells a code id (4) from a ticket id (8).

use catalogue::Restore;
use ledger::{ShardId, TicketId, shard_generation};
use sha2::{Digest, Sha256};

const HIGH_MASK: u64 = u64::MAX >> 16;

const LOW_MASK: u64 = u64::MAX >> 2;

const VERSION_MASK: u128 = 0xf << 76;

const TICKET_VERSION: u128 = 8 << 76;

const CODE_VERSION: u128 = 4 << 76;

const ROUNDS: u8 = 4;

/// For each series of a shard's codes, the mark of the latest restore before it; 0 without one.
///
/// Two clusters that are restored from the same backup issue the same revisions. Their marks differ, so neither accepts
/// the new codes and wallet tokens of the other.
#[derive(Clone, Copy)]
pub struct CodeMarks([u16; shard_generation::MAX as usize + 1]);

impl CodeMarks {
    /// `restores` are oldest first.
    pub fn new(restores: &[Restore], shard: ShardId) -> Self {
        let mut marks = [0; shard_generation::MAX as usize + 1];
        let index = usize::from(shard.0).checked_sub(1);
        for restore in restores {
            if let Some(last) = index.and_then(|it| restore.code_series.get(it)) {
                let later = marks.iter_mut().skip(*last as usize + 1);
                later.for_each(|mark| *mark = restore.mark as u16);
            }
        }
        Self(marks)
    }

    /// Mixes the mark of a revision into the free bits of a ticket's id. A second call removes it.
    pub fn mix(self, ticket: TicketId, revision: u16) -> TicketId {
        let mark = self.0[usize::from(shard_generation::series(revision))];
        TicketId(ticket.0 ^ (u128::from(mark) << 16))
    }
}

/// The key of all code ids. Without `Debug`, so that it does not get into logs.
#[derive(Clone, Copy)]
pub struct CodeIds(pub [u8; 32]);

impl CodeIds {
    /// The code id of one revision of a ticket.
    pub fn of(self, ticket: TicketId, revision: u16, marks: CodeMarks) -> TicketId {
        let plain = marks.mix(ticket, revision).0 ^ u128::from(revision);
        TicketId(self.permute(plain, 0..ROUNDS) & !VERSION_MASK | CODE_VERSION)
    }

    /// The ticket that a code with this id and revision names. Earlier codes and tokens contain the ticket's own id.
    pub fn ticket(self, id: TicketId, revision: u16, marks: CodeMarks) -> TicketId {
        if !is_code_id(id) {
            return id;
        }
        let plain = self.permute(id.0, (0..ROUNDS).rev()) & !VERSION_MASK | TICKET_VERSION;
        marks.mix(TicketId(plain ^ u128::from(revision)), revision)
    }

    /// Each round is its own inverse.
    fn permute(self, id: u128, rounds: impl Iterator<Item = u8>) -> u128 {
        rounds.fold(id, |id, round| match round % 2 {
            0 => id ^ u128::from(self.mask(round, (id >> 80) as u64) & LOW_MASK),
            _ => id ^ (u128::from(self.mask(round, id as u64) & HIGH_MASK) << 80),
        })
    }

    /// The input has a fixed length and the hash is truncated, so the key needs no HMAC.
    fn mask(self, round: u8, half: u64) -> u64 {
        let hash = Sha256::new().chain_update(self.0).chain_update([round]);
        let hash = hash.chain_update(half.to_be_bytes()).finalize();
        u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
    }
}

pub fn is_code_id(id: TicketId) -> bool {
    id.0 & VERSION_MASK == CODE_VERSION
}
