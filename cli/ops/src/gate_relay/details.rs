//! The encrypted details of tickets, as `GET /api/v1/gate/tickets` has them. A scanned code opens those of its ticket.

use base::keys::code::ShortCode;
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};

/// What a steward sees; parts that are not known are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    pub seat: String,
    pub name: String,
    pub ticket_type: String,
    pub section: String,
    /// The event's section, if the hall plan calls this part of it otherwise.
    pub event_section: String,
}

impl Details {
    /// The names by which rules of doors can mean the ticket's part of the hall. `section` is the one that the code
    /// names.
    pub fn parts(&self, section: Option<&str>) -> Vec<String> {
        let known = [&*self.section, &*self.event_section].into_iter();
        let known = known.chain(section).filter(|name| !name.is_empty());
        known.map(str::to_owned).collect()
    }
}

/// `None` if the details belong to another ticket, or to none.
pub fn open(sealed: &[u8], nonce: &[u8], short: ShortCode) -> Option<Details> {
    let key = UnboundKey::new(&AES_128_GCM, &short.key()).ok()?;
    let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
    let mut text = sealed.to_vec();
    let plain = LessSafeKey::new(key).open_in_place(nonce, Aad::empty(), &mut text);
    let plain = String::from_utf8(plain.ok()?.to_vec()).ok()?;
    let mut parts = plain.split('\n').map(str::to_owned);
    let mut part = || parts.next().unwrap_or_default();
    Some(Details {
        seat: part(),
        name: part(),
        ticket_type: part(),
        section: part(),
        event_section: part(),
    })
}
