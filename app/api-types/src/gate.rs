//! Requests and responses for scanners, scans, attendance and imported tickets.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::events::{AreaKind, Day, DoorRules};
use crate::imports::ListPreview;
use crate::schema::{IntoParams, ToSchema};
use crate::tickets::{Instead, PublishedKey};

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Attendance {
    /// At an event with days, this, `tickets` and `missing` are those of the current day. No count includes extras.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people_in: u32,
    /// Valid tickets, those that another system has sold included.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
    /// Valid tickets that have not been scanned yet.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub missing: u64,
    pub doors: Vec<DoorCount>,
    /// Entries by minute.
    pub arrivals: Vec<Arrivals>,
    /// Tickets that were used for more entries than they allow.
    pub clashes: Vec<Clash>,
    /// Absent if no ticket has days.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub days: Vec<DayAttendance>,
}

/// A scan between two days counts for the closer one.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DayAttendance {
    pub name: String,
    pub starts_at: String,
    pub ends_at: String,
    /// Valid tickets for this day. One without days counts on the day of its first entry, and until then on all.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
    /// Those of them that have not been scanned on this day.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub missing: u64,
    /// Entries minus exits of this day.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people_in: u32,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Arrivals {
    pub at: String,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people: u32,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Clash {
    pub ticket_id: String,
    /// Null if another system has sold the ticket.
    pub order_id: Option<String>,
    #[serde(flatten)]
    pub holder: Holder,
    /// All entries with this ticket, oldest first.
    pub entries: Vec<Entry>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Entry {
    pub at: String,
    pub door: String,
    /// Whether the ticket was not valid for this entry.
    pub is_clash: bool,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct AttendeesQuery {
    /// `json`, `xlsx`, or CSV for spreadsheet programs in English (`en`) or German (`de`).
    #[param(pattern = "^(json|xlsx|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// The name of a day: only the tickets that admit on it, with their entry on that day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Attendees {
    /// One for each valid ticket, by last name. Extras are left out.
    pub attendees: Vec<Attendee>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Attendee {
    pub ticket_id: String,
    /// Null if another system has sold the ticket.
    pub order_id: Option<String>,
    /// The email address if the buyer has given no name.
    pub name: Option<String>,
    /// The seat's label, for example `F 12`. Null in a standing section.
    pub seat: Option<String>,
    /// The part of the hall.
    pub section: Option<String>,
    pub ticket_type: Option<String>,
    /// The last characters of the code, for comparison with a printed ticket. For an imported ticket, it is empty
    /// unless the caller may import.
    pub code_end: String,
    /// When the ticket was first used.
    pub came_at: Option<String>,
    pub door: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ChangesQuery {
    pub after: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChangesAnswer {
    /// The value of `after` for the next request.
    pub cursor: String,
    /// Whether there are more changes already.
    pub more: bool,
    /// If it differs from `version` of `GET /api/v1/gate/event`, load the event again.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub event_version: u64,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people_in: u32,
    pub doors: Vec<DoorCount>,
    /// Hash of a ticket, its new state, and for used ones the door and the time in seconds since 1970. The fifth value
    /// of a sold one is its link, if it has one, the sixth the number of its section, if that belongs to an area, and
    /// the seventh its ticket type, if it has one.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub changes: Vec<Value>,
    /// Hashes of all tickets that are `unpaid` now. It replaces the earlier list. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unpaid: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DoorCount {
    pub name: String,
    /// Scans that admitted a person.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub entered: u32,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub left: u32,
    /// Entries with a used or invalid ticket while the door was offline.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub clashes: u32,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeviceRequest {
    #[schema(max_length = 1000)]
    pub setup_code: String,
    /// 32 random bytes that the scanner has chosen, in hexadecimal. The request can be repeated with the same value.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    pub device: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DeviceAnswer {
    /// The scanner's key, to be sent as a bearer token.
    pub token: String,
    pub event_id: String,
    pub door: String,
    pub until: String,
}

/// Phones leave both out: their key belongs to one door of one event.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct DoorQuery {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GateEvent {
    pub event_id: String,
    /// Every change of the event adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    pub name: String,
    pub starts_at: Option<String>,
    /// When doors without a time of their own open: at the event's door time, or else 24 hours before its start.
    pub doors_at: Option<String>,
    pub ends_at: Option<String>,
    pub time_zone: Option<String>,
    /// The server's time, because the scanner's clock can be wrong.
    pub now: String,
    /// When the caller's key expires.
    pub until: String,
    /// The caller's door.
    pub door: String,
    /// Which sections each door serves, and when.
    pub doors: Vec<DoorRules>,
    /// Names of the doors that also refuse the sections that no rule names. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub exclusive_doors: Vec<String>,
    /// Whether re-entry with the same ticket is allowed.
    pub re_entry: bool,
    /// Names of the sections, by their number in codes.
    pub sections: Vec<String>,
    /// Keys that verify codes without a connection.
    pub keys: Vec<PublishedKey>,
    /// For changing codes: the key of their digit suffix.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code_key: Option<String>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub places: u64,
    pub shop: String,
    /// Names of all ticket types but the ordinary one, such as reduced prices. Scanners highlight them.
    #[serde(default)]
    pub special_ticket_types: Vec<String>,
    /// Whether stewards have to compare the name on each ticket with an ID, because the event is protected against
    /// resale.
    #[serde(default)]
    pub checks_id: bool,
    /// Whether tickets were imported from another system. They can have barcodes other than QR codes.
    #[serde(default)]
    pub has_imported_tickets: bool,
    /// The organizer's events that are closest in time, so that an offline scanner can name the date of their tickets.
    #[serde(default)]
    pub other_dates: Vec<OtherEventDate>,
    /// Absent if no ticket has days.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub days: Vec<Day>,
    /// Absent if the event has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub areas: Vec<GateArea>,
}

/// The terms on which the tickets of an area admit.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GateArea {
    /// A door's rule with this name serves all its sections.
    pub name: String,
    /// An extra is accepted only at doors whose rule names it.
    pub kind: AreaKind,
    /// Names of the sections that are its price tiers.
    pub sections: Vec<String>,
    /// Names of the days on each of which it admits once. Empty: it admits once, at any time.
    pub days: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OtherEventDate {
    /// The first 16 hexadecimal digits of the event's id, as in ticket codes.
    pub id_prefix: String,
    pub starts_at: String,
    pub time_zone: Option<String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Holder {
    /// The seat's label, for example `F 12`. Absent in a standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The part of the hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// The door of the hall that is nearest to the seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entrance: Option<String>,
    /// The attendee's name if it was asked for, or else the buyer's name. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
}

/// All tickets of an event. `docs/integrators/scanners.md` describes how a scanned code decrypts its details.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketsDocument {
    /// For `GET /api/v1/gate/changes`.
    pub cursor: String,
    pub nonce: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub count: u64,
    pub hashes: String,
    /// 8 bytes for each row, by which tokens and earlier QR codes find it; zeros if it has none.
    pub links: String,
    pub details: String,
    /// For an event with areas, 2 bytes for each row: the number of its section, big-endian, or 65535 if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sections: Option<String>,
    /// Row, state of the ticket, and for used ones the door and the time in seconds since 1970. A row has one for each
    /// day of its use.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub states: Vec<Value>,
    /// Hashes of the tickets whose scan has the result `unpaid`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unpaid: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ScannerList {
    /// Oldest first. Expired ones are left out.
    pub scanners: Vec<ScannerView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ScannerView {
    /// The public part of the scanner's key.
    pub scanner_id: String,
    pub door: String,
    /// `active` or `revoked`.
    pub status: Cow<'static, str>,
    /// Name or email address of the member who has set it up. Null if it is not known.
    pub set_up_by: Option<String>,
    pub created_at: String,
    /// Time of its latest request, up to about a minute too early. Null if none is recorded.
    pub last_contact_at: Option<String>,
    /// Null for a key that does not expire.
    pub until: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScansRequest {
    /// Only for callers whose key does not belong to an event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// Only for callers whose key does not belong to a door.
    #[schema(max_length = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    /// In the order in which they happened.
    #[schema(min_items = 1, max_items = 500)]
    pub scans: Vec<ScanRequest>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScanRequest {
    /// A random UUID. A repeated scan counts once and gets the same answer.
    #[schema(pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")]
    pub scan_id: String,
    #[serde(default)]
    pub kind: ScanKind,
    /// The complete scanned or typed code.
    #[schema(max_length = 2000)]
    pub code: String,
    /// When it was scanned, RFC 3339.
    #[schema(format = "date-time")]
    pub at: String,
    /// Whether the scanner decided offline to let the person in or out. Such a scan is always recorded.
    #[serde(default)]
    pub offline: bool,
    /// For the kind `undo`: the scan that no longer counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undoes: Option<String>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ScanKind {
    #[default]
    Entry,
    Exit,
    Undo,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ScansAnswer {
    /// In the order of the request.
    pub results: Vec<ScanView>,
    /// Total over all doors.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub people_in: u32,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct ScanView {
    pub scan_id: String,
    /// `admitted`, `left`, `undone`, `already_in`, `clash`, `copied`, `wrong_door`, `too_early`, `too_late`, `void`,
    /// `renewed`, `other_event`, `unknown`, `not_inside`, `wrong_day`, `no_admission` or `unpaid`. `copied`: a changing
    /// code is older than two minutes. `no_admission`: an extra at a door whose rule does not name it. `unpaid`:
    /// chargebacks or refunds in the provider's dashboard have left no money for the ticket, which stays unused.
    pub result: Cow<'static, str>,
    /// The name of the extra that the code belongs to. It does not admit a person to the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub extra: Option<String>,
    /// The door at which the ticket was first used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_door: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_at: Option<String>,
    #[serde(flatten)]
    pub instead: Instead,
    /// The event for which the ticket is valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<String>,
    /// When that event starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_starts_at: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_time_zone: Option<String>,
    #[serde(flatten)]
    pub holder: Holder,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct SearchQuery {
    #[param(min_length = 2)]
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FoundTickets {
    /// By last name.
    pub tickets: Vec<FoundTicket>,
    /// Whether there are more.
    pub more: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FoundTicket {
    pub name: Option<String>,
    /// The buyer's name, if the ticket has another one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub buyer: Option<String>,
    pub seat: Option<String>,
    pub section: Option<String>,
    pub ticket_type: Option<String>,
    /// A handle to send as `code` in a scan of this ticket. It is not the ticket's code, and admits only at the scanner
    /// that has searched.
    pub code: String,
    /// When the ticket was first used; for one with days, on the current day.
    pub first_at: Option<String>,
    pub first_door: Option<String>,
    /// Whether the holder has gone out since.
    pub has_left: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetupRequest {
    /// For example `Door 2`. Rules for doors (`about.doors` of the event) apply to the door with the same name.
    #[schema(max_length = 64)]
    pub door: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SetupAnswer {
    pub door: String,
    /// For one phone.
    pub setup_code: String,
    /// URL of the scanner page, with the code. Null if the shop's URL is not configured.
    pub url: Option<String>,
    /// A QR code of the URL, or of the code alone, as an SVG image.
    pub qr_svg: String,
    /// When the code and the scanner's key expire.
    pub until: String,
}

/// The details of an imported ticket.
// Without `Debug`, so that it does not get into logs.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ImportedTicketDetails)]
pub struct Details {
    /// The text of the ticket's QR code or barcode.
    pub code: String,
    /// The seat's label, for example `F 12`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The part of the hall.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    /// Whether the question about the ticket's seat or section is still open.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub lacks_place: bool,
    /// The section in which the ticket occupies a seat or place: its position among the event's sections, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub section_index: Option<u16>,
    /// The position of the ticket's seat in that section, row by row from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 65535)]
    pub seat_index: Option<u16>,
}

/// A ticket of another system's list.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PreviewTicket {
    pub details: Details,
    pub is_void: bool,
}

/// The result of reading a ticket list.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ImportAnswer {
    /// Tickets that admit their holders.
    #[schema(minimum = 0, maximum = 200000)]
    pub valid: u64,
    /// Tickets that were cancelled or not paid, which the doors refuse.
    #[schema(minimum = 0, maximum = 200000)]
    pub void: u64,
    /// Tickets that are left out until a question is answered. Those that were imported before stay as they are.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 200000)]
    pub doubtful: u64,
    /// The first ticket of the list.
    pub first: Details,
    /// Assumptions and omissions, as English sentences.
    pub notes: Vec<String>,
    /// The first five valid tickets, and the first five void ones.
    pub examples: Vec<PreviewTicket>,
    pub preview: ListPreview,
}
