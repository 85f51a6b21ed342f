//! Requests and responses for tickets, their codes and their history.

use std::borrow::Cow;

use catalogue::seat_ids::parse_seat_id;
use serde::{Deserialize, Serialize};

use crate::events::{AreaKind, Day};
use crate::halls::PlaceView;
use crate::orders::Price;
use crate::schema::{IntoParams, ToSchema};

/// Orders whose tickets are in one file.
pub const ORDERS_PER_FILE_MAX: usize = 24;

// Unknown parameters are ignored: programs may rely on that.
#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
pub struct TicketsFileQuery {
    /// For staff: up to 23 further orders of the same house, separated by commas. Their tickets follow in the same
    /// file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
}

impl TicketsFileQuery {
    pub fn further_orders(&self) -> impl Iterator<Item = &str> {
        let ids = self.with.as_deref().unwrap_or_default().split(',');
        ids.filter(|id| !id.is_empty())
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PublishedKey {
    /// The value of `k` in tokens.
    pub key_id: String,
    /// `Ed25519`.
    pub alg: String,
    /// The 32 bytes, base64url.
    pub public_key: String,
}

/// The document at `/.well-known/usher-ticket-keys.json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TicketKeySet {
    /// All keys that have signed a ticket still in use.
    pub keys: Vec<PublishedKey>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PrintRequest {
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RenewRequest {
    /// The ticket's `revision`. Nothing happens if it has got a new code since.
    #[schema(minimum = 0, maximum = 65535)]
    pub revision: u16,
}

/// The doors and times at which the holder of a valid ticket can enter instead.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Instead {
    /// Doors that serve the seat. For `too_early` and `too_late`, only those that are open now.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub doors: Vec<String>,
    /// When this door opens, for `too_early`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
    /// When this door has closed, for `too_late`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_at: Option<String>,
    /// Names of the days on which the ticket admits, if it is refused because this is none of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub days: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketView {
    pub ticket_id: String,
    pub order_id: String,
    pub event_id: String,
    /// Null in a standing section.
    pub seat_id: Option<String>,
    pub section: String,
    /// Null in a standing section.
    pub place: Option<PlaceView>,
    /// The name of its area, of which `section` is a price tier. Absent in other sections, as is `kind`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub area: Option<String>,
    /// An extra is no admission to the event. A donation has no codes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<AreaKind>,
    /// The days on each of which it admits once. Absent if it admits once, at any time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub days: Vec<Day>,
    /// Null if the event has no ticket types.
    pub ticket_type: Option<String>,
    /// Whether the whole price of the ordinary `ticket_type` is waived. Show "Complimentary" instead of its name.
    /// Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub complimentary: bool,
    /// `valid`, `used` after the first entry, `void`, or `passed_on` for a buyer who has transferred it.
    pub status: Cow<'static, str>,
    /// When the ticket was used; null before, and for a buyer who has transferred it.
    pub used_at: Option<String>,
    /// The content of the QR code, which can be verified offline. Like `short_code` and `token`, it is visible only to
    /// the holder, and empty for a buyer who has transferred the ticket.
    pub code: String,
    /// The code to type if the QR code cannot be read.
    pub short_code: String,
    /// When the holder gets the code, shortly before the event. Until then `code`, `short_code` and `token` are empty.
    /// Absent if the holder has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delivered_at: Option<String>,
    /// For a changing code: the parameters of the digits that follow it after a slash. Typed codes end with the same
    /// digits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changing_code: Option<ChangingCode>,
    /// Whether only the ticket printed by the box office is valid. The codes are empty then.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub printed: bool,
    /// How often the ticket got a new code. Codes with a lower revision are invalid. 0 for a buyer who has transferred
    /// it.
    #[schema(minimum = 0, maximum = 65535)]
    pub revision: u16,
    /// A longer form of the code: signed JSON, which doors accept too. It is invalid once the ticket has a revision
    /// above 0.
    pub token: String,
    /// The key that signed the token and the code.
    pub key_id: String,
    /// The pending transfer. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offer: Option<MadeOffer>,
    /// The refund if the holder returns the ticket now. Absent if that is not possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund: Option<Price>,
    /// The credit that the order's buyer gets for a return. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund_credit: Option<Price>,
    /// The box office has taken money for the order, and pays out that part of `refund` or `resale_refund` itself.
    /// Absent otherwise, and without both.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub paid_at_box_office: bool,
    /// The ticket is listed for resale, and valid until it is sold. Absent if it is not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resale: Option<Resale>,
    /// The refund if the holder resells the ticket, paid once it is sold. Absent if resale is not possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resale_refund: Option<Price>,
    /// The credit that is restored to the buyer after a resale, because it has paid for the ticket. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resale_credit: Option<Price>,
}

impl TicketView {
    pub fn state(&self) -> TicketState {
        TicketState::of(&self.status)
    }

    /// A key that sorts tickets by section, row and seat. Standing places come first.
    pub fn seat_order(&self) -> Option<(&str, u16, u16)> {
        parse_seat_id(self.seat_id.as_deref()?)
    }

    pub fn is_void(&self) -> bool {
        self.status == "void"
    }

    pub fn revision(&self) -> u16 {
        self.revision
    }

    pub fn is_on_sale(&self) -> bool {
        self.resale.is_some()
    }

    /// In minor units.
    pub fn resale_refund(&self) -> Option<u64> {
        self.resale_refund.as_ref().map(|refund| refund.amount)
    }

    pub fn is_donation(&self) -> bool {
        self.kind == Some(AreaKind::Donation)
    }

    pub fn is_used(&self) -> bool {
        self.status == "used"
    }

    /// The ticket for somebody who may not have its code, or not yet.
    pub fn without_code(self) -> Self {
        Self {
            code: String::new(),
            short_code: String::new(),
            changing_code: None,
            printed: false,
            token: String::new(),
            ..self
        }
    }
}

/// Time-based one-time passwords (RFC 6238, with SHA-1).
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ChangingCode {
    /// In hexadecimal digits. It changes with the ticket's revision.
    pub secret: String,
    #[schema(minimum = 30, maximum = 30)]
    pub period_seconds: u64,
    #[schema(minimum = 6, maximum = 6)]
    pub digits: usize,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MadeOffer {
    /// Null if the person has deleted their account.
    pub email: Option<String>,
    /// End of the offer.
    pub until: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Resale {
    /// When the listing ends if the ticket is not sold.
    pub until: String,
    /// A buyer holds the seat until this time, and the listing cannot be removed before. Absent if the seat is
    /// available, and in a standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reserved_until: Option<String>,
}

/// Fields that do not apply to the kind are left out.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct TicketHistoryEntry {
    pub at: String,
    /// `bought`, `passed_on` for a transfer, `renewed` for a new code, `moved` for another seat, `entered`, `left`,
    /// `used_again`, `returned` or `resold`. There can be others later.
    #[serde(rename = "type")]
    pub kind: Cow<'static, str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    /// The label of the new seat, for example `F 12`, or the standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier_place: Option<String>,
    /// Name or email address of the sender of a transfer. Only for members with the right `customers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The same for the recipient.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketHistory {
    /// Oldest first.
    pub history: Vec<TicketHistoryEntry>,
    /// `false` while this node cannot tell when the ticket changed hands, got a new code or was returned.
    pub complete: bool,
}

/// The values of `status` of a ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TicketState {
    Valid,
    Used,
    Void,
    PassedOn,
}

impl TicketState {
    /// Reads the API's name of a value. A name from a later release counts as `void`.
    pub fn of(name: &str) -> Self {
        match name {
            "valid" => Self::Valid,
            "used" => Self::Used,
            "passed_on" => Self::PassedOn,
            _ => Self::Void,
        }
    }
}
