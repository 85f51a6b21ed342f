//! Authentication tokens in Apple Wallet passes, with which a device proves that it has a ticket.
//!
//! The token belongs to a revision of the ticket's code. When the ticket gets another code, because the old one was
//! copied, phones with the old token learn that, and never the new code.

use api_types::problem::{Code, Problem};
use catalogue::text;
use hmac::{Hmac, Mac};
use ledger::{EventId, TicketId};
use people::WalletDeviceId;
use sha2::Sha256;

use super::code_id::{CodeIds, CodeMarks};
use super::one_time::CodeKey;
use crate::identity::hmac;

/// Makes and verifies the tokens of all tickets.
pub struct PassTokens(Hmac<Sha256>);

impl PassTokens {
    pub fn new(key: &[u8]) -> Self {
        Self(hmac(key))
    }

    /// The token of a ticket: revision, `-`, and 32 digits.
    pub fn token(&self, ticket: TicketId, revision: u16, marks: CodeMarks) -> String {
        let mac = self.mac(marks.mix(ticket, revision), revision).finalize().into_bytes();
        format!("{revision}-{}", text::hex(&mac[..16]))
    }

    /// The revision of a ticket to which the token of a request belongs.
    pub fn verify(&self, ticket: TicketId, authorization: Option<&str>, marks: CodeMarks) -> Result<u16, Problem> {
        let token = authorization.and_then(|value| value.strip_prefix("ApplePass "));
        let read = |token: &str| {
            let (revision, digits) = token.split_once('-')?;
            let revision: u16 = revision.parse().ok()?;
            let digits = text::parse_hex(digits).filter(|bytes| bytes.len() == 16)?;
            let mac = self.mac(marks.mix(ticket, revision), revision);
            mac.verify_truncated_left(&digits).ok()?;
            Some(revision)
        };
        token.and_then(read).ok_or_else(|| {
            let detail = "this is not the token of that ticket";
            Problem::new(Code::UNAUTHENTICATED, detail)
        })
    }

    /// From which the digits behind the codes of an event follow.
    pub fn code_key(&self, event: EventId) -> CodeKey {
        let mac = self.0.clone().chain_update(b"event");
        let mac = mac.chain_update(event.0.to_be_bytes());
        CodeKey(mac.finalize().into_bytes().into())
    }

    /// The key of the handles that the search at an event's doors returns.
    pub fn handle_key(&self, event: EventId) -> [u8; 32] {
        let mac = self.0.clone().chain_update(b"search handles");
        let mac = mac.chain_update(event.0.to_be_bytes());
        mac.finalize().into_bytes().into()
    }

    /// The key of the ids in the codes of tickets.
    pub(crate) fn code_ids(&self) -> CodeIds {
        let mac = self.0.clone().chain_update(b"code ids");
        CodeIds(mac.finalize().into_bytes().into())
    }

    /// A phone under the id that Apple Wallet has chosen for it.
    pub fn device(&self, id: &str) -> WalletDeviceId {
        let mac = self.0.clone().chain_update(b"device").chain_update(id);
        let hash = mac.finalize().into_bytes();
        WalletDeviceId(u128::from_be_bytes(std::array::from_fn(|at| hash[at])))
    }

    fn mac(&self, ticket: TicketId, revision: u16) -> Hmac<Sha256> {
        let mac = self.0.clone().chain_update(b"ticket");
        let mac = mac.chain_update(ticket.0.to_be_bytes());
        mac.chain_update(revision.to_be_bytes())
    }
}
