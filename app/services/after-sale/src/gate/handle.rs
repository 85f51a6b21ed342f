//! Search handles, which the search at doors returns in place of ticket codes.
//!
//! A handle admits only at the scanner that has searched, so a steward cannot turn search results into tickets. Its
//! text is `found:HASH:SECTION:CLAIMS:TAG`. Phones and relays read the first two values: the ticket's hash in their
//! list, and the number of its section, which can be empty for an imported ticket. The claims are the ticket, its
//! revision and the scanner. The tag signs all of it.

use base::Context;
use base::identity::Caller;
use base::keys::code::ShortCode;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use catalogue::text;
use ledger::{EventId, TicketId};
use ring::hmac;

use super::list_cache::Expected;

const PREFIX: &str = "found:";

/// Issues and verifies the handles of one scanner at one event.
pub(super) struct Handles {
    key: hmac::Key,
    scanner: String,
}

impl Handles {
    pub fn of(context: &Context, caller: &Caller, event: EventId) -> Self {
        let key = context.pass_tokens.handle_key(event);
        Self {
            key: hmac::Key::new(hmac::HMAC_SHA256, &key),
            scanner: match caller.key {
                Some(key) => key.to_string(),
                None => text::id(caller.person.0),
            },
        }
    }

    pub fn issue(&self, found: &Expected) -> String {
        let hash = BASE64.encode(ShortCode::read(&found.code).hash());
        let section = found.section_number.map(|it| it.0.to_string());
        let (section, ticket) = (section.unwrap_or_default(), text::id(found.ticket.0));
        let (revision, scanner) = (found.revision, &self.scanner);
        let signed = format!("{PREFIX}{hash}:{section}:{ticket}.{revision}.{scanner}");
        let tag = BASE64.encode(hmac::sign(&self.key, signed.as_bytes()));
        format!("{signed}:{tag}")
    }

    /// The ticket and the revision that a handle stands for. A scan that reports an entry (`is_offline`) can have the
    /// handle of another scanner, because a phone that is set up again delivers its waiting scans with a new key.
    pub fn verify(&self, handle: &str, is_offline: bool) -> Option<(TicketId, u16)> {
        let (signed, tag) = handle.rsplit_once(':')?;
        let claims = signed.strip_prefix(PREFIX)?.splitn(3, ':').nth(2)?;
        hmac::verify(&self.key, signed.as_bytes(), &BASE64.decode(tag).ok()?).ok()?;
        let (ticket, rest) = claims.split_once('.')?;
        let (revision, scanner) = rest.split_once('.')?;
        let found = (TicketId(text::parse_id(ticket)?), revision.parse().ok()?);
        (is_offline || scanner == self.scanner).then_some(found)
    }
}

/// The hash and the section number in a handle, without its verification. `None` for any other text.
pub fn row_of(handle: &str) -> Option<([u8; 8], Option<u16>)> {
    let mut values = handle.strip_prefix(PREFIX)?.split(':');
    let hash = BASE64.decode(values.next()?).ok()?.try_into().ok()?;
    Some((hash, values.next()?.parse().ok()))
}
