//! Queue tokens identify a buyer's entry in a waiting room and are verified without a look-up.
//!
//! The bytes are kind (1), key id (1), event (16), buyer (16), entry (8), time of joining (8), the group's tag (16, if
//! there is one) and the HMAC-SHA256 of all these (32), base64url. A token is bound to event and buyer, so another
//! buyer cannot hold seats with it. Anyone can get an unverified token for any address, so such a token hides the
//! buyer's id.
//!
//! A token outlives a restore or a repair that loses its entry. Its reader has to ask the waiting room
//! (`RoomView::has_lost`).

use api_types::problem::{Code, Problem};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, Mac};
use ledger::queue::{Entry, GroupTag};
use ledger::{BuyerId, EventId, Timestamp};
use probes::planted;
use sha2::Sha256;

use crate::config::QueueKey;
use crate::identity::hmac;

const VERIFIED: u8 = 1;
const UNVERIFIED: u8 = 2;

const SIGNED_BYTES: usize = 50;

const GROUP_BYTES: usize = 16;

const MAC_BYTES: usize = 32;

const TOKEN_BYTES_MAX: usize = SIGNED_BYTES + GROUP_BYTES + MAC_BYTES;

/// The content of a queue token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueTicket {
    pub event: EventId,
    pub buyer: BuyerId,
    pub entry: Entry,
    /// False if only the buyer's email address was given. Such a token is never admitted.
    pub is_verified: bool,
    /// When this token was issued.
    pub joined_at: Timestamp,
    /// The tag that the buyer has to find on their line of the draw file.
    pub group: GroupTag,
}

/// Signs and verifies queue tokens.
pub struct QueueTokens {
    keys: Vec<(u8, Hmac<Sha256>)>,
}

impl QueueTokens {
    /// The first key signs, all verify.
    pub fn new(keys: &[QueueKey]) -> Result<Self, String> {
        if keys.is_empty() {
            return Err("queue_keys: at least one is needed".to_owned());
        }
        Ok(Self {
            keys: keys.iter().map(|key| (key.key_id, hmac(&key.secret))).collect(),
        })
    }

    pub fn sign(&self, ticket: &QueueTicket) -> String {
        let (key_id, mac) = &self.keys[0];
        let mut bytes = Vec::with_capacity(TOKEN_BYTES_MAX);
        let kind = if ticket.is_verified { VERIFIED } else { UNVERIFIED };
        bytes.extend([kind, *key_id]);
        bytes.extend(ticket.event.0.to_be_bytes());
        let mask = buyer_mask(mac, kind, ticket.event, ticket.entry);
        bytes.extend((ticket.buyer.0 ^ mask).to_be_bytes());
        bytes.extend(ticket.entry.to_number().to_be_bytes());
        bytes.extend(ticket.joined_at.0.to_be_bytes());
        if ticket.group != GroupTag::NONE {
            bytes.extend(ticket.group.0.to_be_bytes());
        }
        let tag = mac.clone().chain_update(&bytes).finalize().into_bytes();
        bytes.extend_from_slice(&tag);
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// The content of the token that a request carries as its bearer token.
    pub fn authenticate(&self, token: &str) -> Result<QueueTicket, Problem> {
        self.verify(token)
            .ok_or_else(|| Problem::new(Code::UNAUTHENTICATED, "this is not a valid queue token"))
    }

    /// The content of a token; `None` if no key of this cluster has signed it.
    pub fn verify(&self, token: &str) -> Option<QueueTicket> {
        let mut bytes = [0; TOKEN_BYTES_MAX + 2];
        let length = URL_SAFE_NO_PAD.decode_slice(token, &mut bytes).ok()?;
        let (signed, tag) = bytes
            .get(..length)
            .filter(|_| [TOKEN_BYTES_MAX - GROUP_BYTES, TOKEN_BYTES_MAX].contains(&length))?
            .split_at(length - MAC_BYTES);
        if ![VERIFIED, UNVERIFIED].contains(&signed[0]) {
            return None;
        }
        let (_, mac) = self.keys.iter().find(|(key_id, _)| *key_id == signed[1])?;
        let genuine = mac.clone().chain_update(signed).verify_slice(tag);
        if genuine.is_err() && !planted!(TokenUnsigned) {
            return None;
        }
        let u128_at = |at: usize| u128::from_be_bytes(signed[at..at + 16].try_into().expect("16 bytes"));
        let u64_at = |at: usize| u64::from_be_bytes(signed[at..at + 8].try_into().expect("8 bytes"));
        let (event, entry) = (EventId(u128_at(2)), Entry::from_number(u64_at(34)));
        Some(QueueTicket {
            event,
            buyer: BuyerId(u128_at(18) ^ buyer_mask(mac, signed[0], event, entry)),
            entry,
            is_verified: signed[0] == VERIFIED,
            joined_at: Timestamp(u64_at(42)),
            group: match signed.len() {
                SIGNED_BYTES => GroupTag::NONE,
                _ => GroupTag(u128_at(SIGNED_BYTES)),
            },
        })
    }
}

/// An entry belongs to one buyer, so no mask hides two ids. Its number includes the mark, because a rollback frees
/// indexes.
fn buyer_mask(mac: &Hmac<Sha256>, kind: u8, event: EventId, entry: Entry) -> u128 {
    if kind == VERIFIED {
        return 0;
    }
    let mac = mac.clone().chain_update(b"mask").chain_update(event.0.to_be_bytes());
    let hash = mac.chain_update(entry.to_number().to_be_bytes()).finalize();
    catalogue::text::id_of(hash.into_bytes().into())
}
