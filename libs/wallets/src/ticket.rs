//! Content of a ticket's wallet pass.

/// A ticket, in its holder's language.
#[derive(Clone, Debug)]
pub struct Ticket {
    /// Unique in the shop: letters, digits and hyphens.
    pub id: String,
    pub event: Event,
    pub order: Order,
    pub place: Place,
    /// Name of the ticket's type, if the event has several.
    pub kind: Option<String>,
    /// Names of the days on which it admits, if it has some.
    pub days: Option<String>,
    pub holder: String,
    /// The content of the QR code.
    pub code: String,
    /// What can be typed at the door.
    pub short_code: String,
    /// What changes behind the code. Apple Wallet cannot show such codes.
    pub changing: Option<ChangingDigits>,
    /// Whether the ticket admits nobody any more. Its code is then left out.
    pub is_void: bool,
}

/// One-time passwords by time (RFC 6238, with SHA-1), behind a slash.
#[derive(Clone, Debug)]
pub struct ChangingDigits {
    /// In hexadecimal digits.
    pub secret: String,
    pub period_ms: u64,
    /// Number of digits.
    pub length: usize,
}

#[derive(Clone, Debug)]
pub struct Event {
    /// Like the ticket's.
    pub id: String,
    pub name: String,
    /// Who sells the tickets.
    pub seller: String,
    /// Name of the house; may be empty, like the next one.
    pub venue: String,
    /// In one line.
    pub address: String,
    /// RFC 3339 with the offset of the place, as in `2026-12-31T19:30:00+01:00`; so are the next two.
    pub starts_at: Option<String>,
    pub doors_at: Option<String>,
    pub ends_at: Option<String>,
    /// Only for a ticket that spans more than 24 hours: the start and end of each period in which it is valid, none
    /// longer than 24 hours. Empty if there are too many to list.
    pub intervals: Option<Vec<[String; 2]>>,
    /// When tickets can be returned, and other conditions; may be empty.
    pub terms: String,
    /// Where all terms can be read, for a wallet that has room for their beginning only.
    pub terms_continued: String,
    /// Whom to ask; may be empty.
    pub contact: String,
    pub colours: Colours,
}

#[derive(Clone, Debug)]
pub struct Order {
    /// The order's name for people.
    pub name: String,
    /// Address of the order's page, if the shop has a public address.
    pub page: Option<String>,
}

/// Where the holder sits or stands.
#[derive(Clone, Debug, Default)]
pub struct Place {
    /// The door at which the ticket admits.
    pub door: Option<String>,
    /// Empty for a ticket without a place in a hall.
    pub section: String,
    /// `None` in a standing section, like the next one.
    pub row: Option<String>,
    pub seat: Option<String>,
    /// Row and seat as people say them, as in `F 12`.
    pub label: Option<String>,
}

/// Red, green and blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colours {
    pub ground: [u8; 3],
    /// Has to be readable on the ground.
    pub text: [u8; 3],
}
