//! Rotating digits behind the ticket codes of some events. They change every 30 seconds, so a screenshot soon becomes
//! invalid.
//!
//! They are one-time passwords by time (RFC 6238). On paper there are those of RFC 4226 for the number 0, which no
//! clock shows any more. The secret of a ticket follows from the key of its event and from its short code, and so
//! changes with every new code. Servers, relays and the phones of stewards have the key, so they need no list to check
//! the digits. `docs/integrators/ticket-codes.md` describes all of it.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::Timestamp;
use ring::hmac;

use super::code::{CHARS, ShortCode};

pub const DIGITS: usize = 6;

pub const PERIOD_S: u64 = 30;

/// By how much the clock of a phone may differ from that of a door.
const TOLERANCE_S: u64 = 120;

/// Letters of a typed code.
const TYPED: usize = 16;

/// The key of an event. Without `Debug`, as the next one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct CodeKey(pub [u8; 32]);

/// The secret from which the holder's phone derives one-time digits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct CodeSecret(pub [u8; 20]);

impl CodeKey {
    /// As scanners get it.
    pub fn text(self) -> String {
        URL_SAFE_NO_PAD.encode(self.0)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        bytes.try_into().ok().map(Self)
    }

    pub fn secret(self, short: ShortCode) -> CodeSecret {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &self.0);
        let message = [&b"usher changing code 1"[..], &short.0].concat();
        let hash = hmac::sign(&key, &message);
        CodeSecret(std::array::from_fn(|at| hash.as_ref()[at]))
    }
}

impl CodeSecret {
    /// The one-time digits that a phone shows at this time.
    pub fn digits(self, at: Timestamp) -> String {
        self.numbered(period(at))
    }

    /// The digits on a printed ticket.
    pub fn printed(self) -> String {
        self.numbered(0)
    }

    /// Whether a phone has shown these digits a moment ago, or will, or they are those of a printed ticket.
    pub fn accepts(self, digits: &str, at: Timestamp) -> bool {
        let (now, tolerance) = (period(at), TOLERANCE_S / PERIOD_S);
        let mut near = now.saturating_sub(tolerance)..=now + tolerance;
        digits == self.printed() || near.any(|period| digits == self.numbered(period))
    }

    /// HOTP (RFC 4226, 5.3).
    fn numbered(self, number: u64) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.0);
        let hash = hmac::sign(&key, &number.to_be_bytes());
        let hash = hash.as_ref();
        let from = usize::from(hash[19] & 15);
        let bytes = std::array::from_fn(|at| hash[from + at]);
        let value = u32::from_be_bytes(bytes) & 0x7fff_ffff;
        format!("{:06}", value % 1_000_000)
    }
}

fn period(at: Timestamp) -> u64 {
    at.0 / 1_000 / PERIOD_S
}

fn is_digits(text: &str) -> bool {
    text.len() == DIGITS && text.bytes().all(|digit| digit.is_ascii_digit())
}

/// The digits behind a signed code, as in `HTTPS://TICKETS.EXAMPLE/T/CODE/123456`.
pub fn digits_behind(text: &str) -> Option<&str> {
    let mut parts = text.trim().split('/').skip_while(|part| part.len() != CHARS);
    parts.nth(1).filter(|part| is_digits(part))
}

/// A typed code with its digits, as in `K7QM-2PXR-9TAB-CDEF-123456`.
pub fn typed_with_digits(text: &str) -> Option<(ShortCode, String)> {
    let letters = text.chars();
    let letters: String = letters
        .filter(|letter| !letter.is_whitespace() && *letter != '-')
        .collect();
    let (code, digits) = letters.split_at_checked(TYPED)?;
    let code = ShortCode::parse(code).filter(|_| is_digits(digits))?;
    Some((code, digits.to_owned()))
}
