//! Parser for ticket codes in every form: the compact one, that of earlier releases, and typed ones.

use api_types::tickets::TicketKeySet;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use ed25519_dalek::VerifyingKey;
use ledger::TicketId;

use super::code::{self, ShortCode, event_half};
use super::tickets::verify;

/// The decoded content of a ticket code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    Signed {
        /// The id in the code: a code id, or the ticket's own.
        ticket: TicketId,
        revision: u16,
        /// First half of the event's id.
        event: u64,
        /// Number of the event's section. Codes of earlier releases have none.
        section: Option<usize>,
    },
    /// Not signed: typed, made up, or printed by another system. Its validity is looked up in a list of tickets.
    Short(ShortCode),
}

/// Keys with which codes were signed.
#[derive(Clone, Debug)]
pub struct CodeReader {
    keys: Vec<(String, VerifyingKey)>,
    set: TicketKeySet,
}

impl CodeReader {
    /// Keys of other kinds than Ed25519 are left out.
    pub fn new(set: TicketKeySet) -> Self {
        let key = |text: &str| {
            let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
            VerifyingKey::from_bytes(&bytes.try_into().ok()?).ok()
        };
        let known = set.keys.iter().filter(|known| known.alg == "Ed25519");
        let keys = known.filter_map(|known| Some((known.key_id.clone(), key(&known.public_key)?)));
        Self {
            keys: keys.collect(),
            set,
        }
    }

    /// `text` is everything that a scanner has read.
    pub fn read(&self, text: &str) -> Code {
        self.signed(text.trim())
            .unwrap_or_else(|| Code::Short(ShortCode::read(text)))
    }

    pub fn signed(&self, text: &str) -> Option<Code> {
        if let Some(facts) = code::verify(text, &self.keys) {
            return Some(Code::Signed {
                ticket: facts.ticket,
                revision: facts.revision,
                event: facts.event,
                section: Some(facts.section.0.into()),
            });
        }
        let payload = verify(text, &self.set)?;
        Some(Code::Signed {
            ticket: text::parse_ticket(&payload.t)?,
            // Releases with this form had no revisions.
            revision: 0,
            event: event_half(text::parse_event(&payload.e)?),
            section: None,
        })
    }
}
