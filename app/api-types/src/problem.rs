//! Refusals as RFC 9457 problem documents with a stable `error` code.
//!
//! A handler returns a [`Problem`]. Its response has a status and no body yet: the middleware around the
//! route (`api::guard`) writes the document with [`Problem::render`], because only the middleware has the
//! request's id.

use std::borrow::Cow;
use std::fmt;

use axum::response::{IntoResponse, Response};
use catalogue::backend::{BackendError, NoReplica};
use catalogue::blobs::BlobError;
use http::{HeaderValue, StatusCode, header};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::schema::ToSchema;

/// The beginning of the member `type`.
const TYPE_PREFIX: &str = "https://usher.invalid/problems/";

/// Enough for most documents, including a refused reservation with its alternatives.
const USUAL_BYTES: usize = 512;

/// A kind of refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Code {
    pub status: StatusCode,
    /// The member `error`, for programs. Clients depend on it: it never changes.
    pub error: &'static str,
    /// The same for people.
    pub title: &'static str,
}

impl Code {
    /// The code of the public API with this `error`.
    pub fn named(error: &str) -> Option<Self> {
        let mut codes = Self::ALL.iter().map(|(code, _)| *code);
        codes.find(|code| code.error == error)
    }

    pub const fn new(status: StatusCode, error: &'static str, title: &'static str) -> Self {
        Self { status, error, title }
    }

    /// Whether the same request may succeed soon: the node is overloaded, or the outcome is not known yet.
    pub fn is_temporary(self) -> bool {
        match self {
            Self::ORDER_NOT_HELD_YET => true,
            Self::SHOP_CLOSED => false,
            Self::TOO_MANY_UNPAID | Self::TOO_MANY_INVITATIONS | Self::VOUCHER_TRIES_MAX => false,
            _ => is_temporary_status(self.status.as_u16()),
        }
    }

    /// Whether the request has certainly not been carried out, and repeating it soon would not help. `INTERNAL` is
    /// neither final nor temporary.
    pub fn is_final(self) -> bool {
        !self.is_temporary() && !self.status.is_server_error()
    }
}

/// The default of [`Code::is_temporary`], which also applies to unknown codes.
pub(crate) fn is_temporary_status(status: u16) -> bool {
    matches!(status, 429 | 503 | 504)
}

/// The name of each constant is the text of its `error`.
macro_rules! codes {
    ($($(#[doc = $doc:literal])* $name:ident = $status:ident, $title:literal;)*) => {
        impl Code {
            $($(#[doc = $doc])* pub const $name: Self = Self::new(StatusCode::$status, stringify!($name), $title);)*

            /// All codes of the public API, with their documentation.
            pub const ALL: &[(Self, &str)] = &[$((Self::$name, concat!($($doc),*))),*];
        }
    };
}

codes! {
    /// The body is not JSON, or has a missing, unknown or wrongly typed field.
    BODY_INVALID = BAD_REQUEST, "The request body could not be read";
    /// The limit is 64 KiB for most routes, 4 MiB for a new event and 32 MiB for files.
    BODY_TOO_LARGE = PAYLOAD_TOO_LARGE, "The request body is too large";
    /// A body has 10 seconds to arrive, and a file 120.
    BODY_TOO_SLOW = REQUEST_TIMEOUT, "The request body did not arrive in time";
    MEDIA_TYPE_UNSUPPORTED = UNSUPPORTED_MEDIA_TYPE, "Send application/json";
    /// A value is outside its range. The member `field` names it.
    FIELD_INVALID = UNPROCESSABLE_ENTITY, "A field has an invalid value";
    /// A query parameter is missing, unknown or malformed.
    QUERY_INVALID = BAD_REQUEST, "The query could not be read";
    /// A key has 1 to 255 printable ASCII characters. The refund of an amount or of credit requires one.
    IDEMPOTENCY_KEY_INVALID = BAD_REQUEST, "The Idempotency-Key is missing or malformed";
    /// The key was used with another body or query. Use a new key for each operation.
    IDEMPOTENCY_KEY_REUSED = UNPROCESSABLE_ENTITY, "This Idempotency-Key belongs to another request";
    /// The token or API key is missing, invalid, expired or revoked.
    UNAUTHENTICATED = UNAUTHORIZED, "A valid bearer token is needed";
    /// The caller's role may not call the route, or the resource belongs to another house.
    FORBIDDEN = FORBIDDEN, "Not allowed";
    /// The node has received more than 20 invalid API keys in a second. Valid keys are not affected.
    TOO_MANY_WRONG_KEYS = TOO_MANY_REQUESTS, "Too many wrong keys";
    /// The caller's member role lacks the right for this request. At the operators' API: the role of the certificate or
    /// key does.
    ROLE_MISSING = FORBIDDEN, "The role does not allow this";
    /// The path has no route.
    NOT_FOUND = NOT_FOUND, "No such resource";
    METHOD_NOT_ALLOWED = METHOD_NOT_ALLOWED, "Method not allowed";
    EVENT_UNKNOWN = NOT_FOUND, "No such event";
    /// The order does not exist, or the caller may not see it.
    ORDER_UNKNOWN = NOT_FOUND, "No such order";
    /// The ticket does not exist, or the caller may not see it.
    TICKET_UNKNOWN = NOT_FOUND, "No such ticket";
    /// The hall plan or picture does not exist.
    DOCUMENT_UNKNOWN = NOT_FOUND, "No such document";
    /// The member `faults` lists what is wrong, with block, row and seat, and `more_faults` counts what is not listed.
    CHART_INVALID = UNPROCESSABLE_ENTITY, "The hall plan has faults";
    /// The uploaded list of another system's tickets cannot be imported.
    TICKET_LIST_INVALID = UNPROCESSABLE_ENTITY, "The list of tickets cannot be used";
    /// The uploaded file cannot be added to the access list of a phase. The member `preview` has the faults and their
    /// lines.
    ACCESS_LIST_INVALID = UNPROCESSABLE_ENTITY, "The access list cannot be used";
    /// The bank statement cannot be read, or is of another account. Nothing was imported. The member `reason` is
    /// `too_large`, `damaged`, `not_camt`, `no_header`, `unconfirmed`, `mapping`, `no_currency`, `other_account` or
    /// `value`. For a table, the member `table` shows its columns with a proposal.
    STATEMENT_INVALID = UNPROCESSABLE_ENTITY, "The bank statement cannot be used";
    BANK_ACCOUNT_MISSING = CONFLICT, "The house has no bank account";
    /// The entry or the payout file is no longer in the list, or belongs to another house.
    BANK_ENTRY_UNKNOWN = NOT_FOUND, "No such bank entry";
    /// Another import or clerk has changed the same entries. Repeating the request is safe.
    BANK_ENTRY_CHANGED = CONFLICT, "The bank entry was changed at the same time";
    /// The cluster was restored, so the bank may have payout files that it does not know. Import the statements since
    /// the backup, and then dismiss the notice `restored`.
    BANK_CHECK_NEEDED = CONFLICT, "Payout files may be missing after a restore";
    /// The entry is less than the member `price`. Send `accept_shortfall` to book it anyway.
    PAYMENT_SHORT = CONFLICT, "The payment is less than the price";
    PICTURE_INVALID = UNPROCESSABLE_ENTITY, "The picture cannot be used";
    /// The cluster, or the house's share of it, has too many hall plans and pictures.
    DOCUMENTS_MAX = CONFLICT, "The cluster has reached its limit of documents";
    /// An event uses the hall plan or the picture.
    DOCUMENT_IN_USE = CONFLICT, "The document is in use";
    /// The caller is not a member of the house that the header `Usher-House` names.
    HOUSE_UNKNOWN = NOT_FOUND, "No such house";
    /// Another request has changed the house since it was read. Read it again.
    HOUSE_CHANGED = CONFLICT, "The house was changed at the same time";
    /// The profiles of all houses take too much space, or the organizer has founded too many houses.
    HOUSES_MAX = CONFLICT, "The cluster has no room for more texts";
    /// Invitations contain the name of the house.
    HOUSE_NAMELESS = CONFLICT, "Give the house a name first";
    MEMBER_KNOWN = CONFLICT, "This person is a member already";
    MEMBER_UNKNOWN = NOT_FOUND, "No such member";
    /// Another request has changed the member's role since it was read.
    MEMBER_CHANGED = CONFLICT, "The member was changed at the same time";
    /// A house needs a member with the role `everything`.
    LAST_MEMBER = CONFLICT, "Nobody else may do everything";
    MEMBERS_MAX = CONFLICT, "The house has too many members";
    /// The draft was published or deleted, or belongs to another organizer.
    DRAFT_UNKNOWN = NOT_FOUND, "No such draft";
    /// Another request has saved the draft since it was read.
    DRAFT_CHANGED = CONFLICT, "The draft was changed at the same time";
    DRAFTS_MAX = CONFLICT, "Too many drafts";
    /// The webhook was deleted, or belongs to another house.
    WEBHOOK_UNKNOWN = NOT_FOUND, "No such webhook";
    WEBHOOK_CHANGED = CONFLICT, "The webhook was changed at the same time";
    WEBHOOKS_MAX = CONFLICT, "Too many webhooks";
    /// Test messages and repeated deliveries have not been attempted yet.
    WEBHOOK_MESSAGES_MAX = CONFLICT, "Too many messages of the webhook wait to be sent";
    SECTION_UNKNOWN = UNPROCESSABLE_ENTITY, "No such section";
    SEAT_UNKNOWN = UNPROCESSABLE_ENTITY, "No such seat";
    ORDER_INVALID = UNPROCESSABLE_ENTITY, "These seats cannot be one order";
    /// The member `max` is the event's limit per order.
    TOO_MANY_SEATS = UNPROCESSABLE_ENTITY, "Too many seats in one order";
    /// A requested seat is held or sold. The member `available_alternatives` has seats nearby. Try again with a new
    /// `Idempotency-Key`.
    SEAT_TAKEN = CONFLICT, "A seat is taken";
    /// The member `left` says how many are available. Try again with a new `Idempotency-Key`.
    NOT_ENOUGH_SEATS = CONFLICT, "Not enough seats are left";
    /// The buyer would exceed the event's `max_per_buyer`. The member `left` says how many seats remain.
    ALLOWANCE_EXCEEDED = FORBIDDEN, "More seats than one person may have";
    /// The event forbids leaving a single seat empty. The member `seat_id` names it, and `available_alternatives` are
    /// seats that leave none.
    SINGLE_SEAT_LEFT = CONFLICT, "A single free seat would be left";
    /// The new order needs the seats or the allowance of the one that it replaces, and released seats are not available
    /// at once. Or only the box office can change the reservation.
    ORDER_NOT_REPLACEABLE = CONFLICT, "Give the reserved seats back first";
    /// The buyer may have sent the money, so price, seats and buyer stay. The buyer can cancel the order, and the box
    /// office can change it.
    ORDER_AWAITS_TRANSFER = CONFLICT, "The order waits for a bank transfer";
    /// The member `reason` is `off`, `no_account` (of the house), `too_late`, `people_wait` (in a waiting room),
    /// `limit` (of unpaid tickets) or `order`: it costs nothing, has resale tickets or is a reservation, its buyer has
    /// had a cooldown, or the sale is paused or over.
    BANK_TRANSFER_UNAVAILABLE = CONFLICT, "Bank transfer is not available";
    /// Cooldown after repeated unpaid holds. The member `until` says when the buyer may reserve again.
    TOO_MANY_UNPAID = TOO_MANY_REQUESTS, "Too many reservations were not paid";
    /// Orders of all people who pay with the same card count together.
    CARD_LIMIT_EXCEEDED = FORBIDDEN, "This card has paid for as many seats as it may";
    /// The event has a waiting room or sells in phases, and the request has no queue token.
    PASS_REQUIRED = FORBIDDEN, "Join the waiting room first";
    /// The queue token is forged, or for another event or buyer, or a restore or a repair has lost its position.
    QUEUE_TOKEN_INVALID = FORBIDDEN, "The queue token is not valid here";
    /// Poll `GET /api/v1/queue/status` until the status is `admitted`.
    NOT_ADMITTED_YET = FORBIDDEN, "Your position in the queue has not been admitted yet";
    /// The buyer's turn has ended. The buyer can reserve again when the queue is empty.
    PASS_EXPIRED = FORBIDDEN, "The pass has expired";
    PASS_SPENT = FORBIDDEN, "The pass was used before";
    SALE_NOT_OPEN = CONFLICT, "The sale has not opened yet";
    SALE_PAUSED = CONFLICT, "The sale is paused";
    SALE_CLOSED = CONFLICT, "The sale is closed";
    /// The action is not possible in the sale's present state.
    TRANSITION_ILLEGAL = CONFLICT, "The sale cannot change to that state now";
    /// The cluster has no mail server (`[mail]` in its settings).
    SIGN_IN_UNAVAILABLE = NOT_FOUND, "Codes cannot be sent";
    /// The cluster has no mail server (`[mail]` in its settings).
    MAIL_UNAVAILABLE = CONFLICT, "Mails cannot be sent";
    /// The operator has not set up this wallet, or its certificate has expired.
    WALLET_UNAVAILABLE = NOT_FOUND, "Tickets cannot be added to this wallet";
    /// The announcement has no recipients.
    NO_RECIPIENTS = UNPROCESSABLE_ENTITY, "Nobody would get this letter";
    /// The event has reached its limit of announcements.
    LETTERS_MAX = CONFLICT, "Too many letters about an event";
    TOO_MANY_CODES = TOO_MANY_REQUESTS, "Too many codes were requested for this address";
    TOO_MANY_INVITATIONS = TOO_MANY_REQUESTS, "This address was invited too often";
    /// The sign-in code is wrong. The member `attempts_left` counts the remaining tries.
    CODE_WRONG = UNPROCESSABLE_ENTITY, "The code is wrong";
    /// The sign-in code has expired, was used, or was entered wrongly too often.
    CODE_EXPIRED = CONFLICT, "The code is not valid any more";
    /// The person has a passkey, and a sign-in code is not enough for this role or change.
    PASSKEY_REQUIRED = FORBIDDEN, "Sign in with a passkey";
    PASSKEY_INVALID = FORBIDDEN, "The passkey was not accepted";
    PASSKEYS_MAX = CONFLICT, "Too many passkeys";
    /// The code is not from this shop, or incomplete.
    SETUP_CODE_INVALID = UNPROCESSABLE_ENTITY, "This is no setup code for a door";
    SETUP_CODE_EXPIRED = CONFLICT, "The setup code has expired";
    /// Each setup code is for one phone.
    SETUP_CODE_USED = CONFLICT, "The setup code was used";
    /// The member who created the code no longer has the right `doors`, or the API key that created it was revoked or
    /// has expired.
    SETUP_CODE_REVOKED = CONFLICT, "The setup code was revoked";
    SCANNER_UNKNOWN = NOT_FOUND, "No such scanner";
    SCANNERS_MAX = CONFLICT, "Too many scanners";
    NEW_CODES_MAX = CONFLICT, "The ticket has had too many new codes";
    /// The changes after the cursor are no longer kept. Scanners load the list of tickets again. Readers of the feed
    /// load the present state again, and continue from the member `cursor`.
    FEED_GONE = GONE, "These changes are not kept any more";
    /// The cluster was restored from a backup, so facts that were read may have been undone. Load the present state
    /// again, and continue from the member `cursor`.
    FEED_REWOUND = GONE, "The feed was rewound by a restore";
    /// The cursor is malformed, or lies behind the end of the feed. Send `next` of a page unchanged.
    CURSOR_INVALID = BAD_REQUEST, "The cursor could not be read";
    /// The cursor was issued by another cluster, such as a test system.
    CURSOR_FOREIGN = BAD_REQUEST, "The cursor belongs to another cluster";
    /// An event has at most 250 doors.
    DOORS_MAX = CONFLICT, "The event has too many doors";
    IMPORTED_TICKETS_MAX = CONFLICT, "The event has too many tickets of other systems";
    /// The session cannot be renewed. Sign in again.
    SESSION_OVER = UNAUTHORIZED, "The session has ended";
    /// The caller has not signed in at this cluster, or was erased.
    PERSON_UNKNOWN = NOT_FOUND, "No such person";
    /// The request has an outdated `expected_version`, or concurrent changes made every attempt fail.
    VERSION_CONFLICT = CONFLICT, "The event was changed at the same time";
    QUEUE_NONE = CONFLICT, "This event has no waiting room";
    /// The event is sold out, or its sale has ended.
    QUEUE_CLOSED = CONFLICT, "The waiting room is closed";
    /// The phase is not for everybody. Join again with `code`.
    PHASE_CODE_REQUIRED = FORBIDDEN, "This phase needs a code";
    PHASE_CODE_UNKNOWN = FORBIDDEN, "This code is not valid";
    /// Another person has joined with this single code or member number.
    PHASE_CODE_USED = CONFLICT, "This code has already been used";
    /// Another spelling of the address, such as one with a +tag, has joined this waiting room or waiting list.
    MAILBOX_JOINED = CONFLICT, "This mailbox has already joined";
    /// The roster is closed for the draw, so exemptions of domains cannot change.
    ROSTER_CLOSED = CONFLICT, "The list for the draw is closed";
    EXEMPTIONS_MAX = CONFLICT, "Too many domains are exempt";
    /// The members `phase_id` and `phase` name the phase of the same tour that the code belongs to.
    PHASE_CODE_OF_OTHER_PHASE = FORBIDDEN, "This code is for another phase";
    /// The list of the phase lacks the email address with which the caller has signed in.
    NOT_ON_LIST = FORBIDDEN, "Your email address is not on the list";
    /// The phase has sold its share of this section. Other sections, other nights or a later phase may have seats.
    PHASE_SHARE_SOLD = CONFLICT, "No more seats of this section are sold in this phase";
    /// The area or tier is outside its sale period, closed, for the box office, or needs a promo code that names it.
    /// The member `section` has its name.
    AREA_NOT_ON_SALE = CONFLICT, "This ticket is not on sale";
    /// The extra in the member `area` is sold only with a ticket, or to its holder.
    EXTRA_NEEDS_TICKET = CONFLICT, "This extra needs a ticket";
    /// The holder would keep extras that need a ticket, but no ticket. Return the extras too.
    EXTRAS_REMAIN = CONFLICT, "Return your extras too";
    /// A ticket of the type in the member `ticket_type` would have no adult's ticket for each of its days.
    ADULT_NEEDED = CONFLICT, "This ticket type needs an adult's ticket";
    /// The caller has registered for the ballot, and their position is not among the winners.
    NOT_SELECTED = FORBIDDEN, "You were not selected in the ballot";
    /// Many people are joining or requesting sign-in codes. Solve the member `challenge`, and send the solution in the
    /// header `altcha`.
    CHALLENGE_REQUIRED = PRECONDITION_REQUIRED, "Solve the challenge and repeat the request";
    /// The solution is wrong, expired, or for another person or event. The member `challenge` is a new challenge.
    CHALLENGE_INVALID = FORBIDDEN, "The solution of the challenge does not count";
    /// The waiting room has 10,000,000 people, or 8,000,000 for an unverified join.
    QUEUE_FULL = CONFLICT, "The waiting room is full";
    NOT_DRAWN_YET = CONFLICT, "The draw has not taken place yet";
    /// The value belongs to another round or was not published by the beacon.
    BEACON_VALUE_WRONG = UNPROCESSABLE_ENTITY, "This value does not decide the draw";
    /// No restore or repair has lost the draw of this ballot, or it was already decided otherwise.
    DRAW_NOT_LOST = CONFLICT, "The ballot does not wait for a decision";
    /// The fingerprint is not that of the registrations that have survived, or the round is not the one that follows
    /// from their end.
    DRAW_DIFFERS = CONFLICT, "This draw cannot be repeated";
    /// The order has ended. The member `reason` says why.
    ORDER_OVER = CONFLICT, "The order is over";
    /// The order was not paid in time, and its seats were released.
    HOLD_EXPIRED = CONFLICT, "The hold has expired";
    /// A payment is running or complete.
    ORDER_IN_PAYMENT = CONFLICT, "The order is being paid";
    /// Not all seats of the order are held yet.
    ORDER_NOT_HELD_YET = CONFLICT, "The order's seats are still being held";
    /// The seats stay held while the member `attempts_left` is above 0.
    PAYMENT_DECLINED = PAYMENT_REQUIRED, "The payment was declined";
    /// No payment method can charge the order's price. The member `minimum` is the lowest amount that can be paid, in
    /// minor units; it is absent if the amount or its currency is not supported at all.
    AMOUNT_NOT_PAYABLE = UNPROCESSABLE_ENTITY, "This price cannot be paid online";
    /// No payment has begun. The member `account` names the account to pay with; a token of another account is not
    /// valid there.
    PAYMENT_ACCOUNT_UNAVAILABLE = CONFLICT, "This payment account cannot be used now";
    /// The event asks for names or answers before the payment. See `GET /api/v1/orders/{id}/answers`.
    ANSWERS_MISSING = UNPROCESSABLE_ENTITY, "Questions are not answered yet";
    /// The promo code is unknown, or belongs to another event.
    VOUCHER_UNKNOWN = NOT_FOUND, "No such voucher";
    VOUCHER_OVER = CONFLICT, "The voucher is not valid now";
    /// The member `left` says for how many tickets the promo code is still valid.
    VOUCHER_USED_UP = CONFLICT, "The voucher has been used";
    VOUCHER_NOT_FOR_SEATS = CONFLICT, "The voucher is not for these seats";
    /// The seats are held for the voucher, or were reserved with it before the sale opened.
    VOUCHER_NEEDED = CONFLICT, "The seats need the voucher with which they were reserved";
    /// The ticket has been scanned at a door.
    TICKET_USED = CONFLICT, "The ticket was used";
    /// The ticket was transferred to another holder.
    TICKET_PASSED_ON = CONFLICT, "The ticket belongs to somebody else now";
    /// The event is protected against resale, so only the box office can change a name after the purchase.
    NAME_LOCKED = CONFLICT, "Only the box office can change the name";
    /// An account cannot be erased while it has valid tickets for an event that is protected against resale. See the
    /// member `order_id`.
    NAME_IN_USE = CONFLICT, "Personal tickets still need this name";
    /// Delivery is delayed. The member `delivered_at` says until when.
    TICKETS_LATER = CONFLICT, "The tickets come shortly before the event";
    TICKET_PRINTED = CONFLICT, "Only the printed ticket admits";
    /// The event does not allow transfers.
    TICKET_PERSONAL = CONFLICT, "Tickets of this event cannot be passed on";
    /// A transfer of the ticket is pending.
    TICKET_OFFERED = CONFLICT, "The ticket is offered to somebody else";
    /// The transfer was cancelled, has expired, or is for another person.
    OFFER_ENDED = CONFLICT, "The offer has ended";
    RETURNS_ENDED = CONFLICT, "Tickets cannot be returned, or not any more";
    /// The ticket is listed for resale, and another buyer has reserved its seat.
    TICKET_BEING_BOUGHT = CONFLICT, "Somebody is buying the seat";
    NOTES_MAX = CONFLICT, "The order has too many notes";
    /// A payment or refund was recorded since the takings were read, or the till was closed meanwhile.
    TAKINGS_CHANGED = CONFLICT, "What was taken has changed";
    CLOSINGS_MAX = CONFLICT, "The house has too many closings";
    VOUCHERS_MAX = CONFLICT, "The event has too many vouchers";
    /// The waiting list is not open, because tickets are available or the sale has not begun.
    NOT_SOLD_OUT = CONFLICT, "The event is not sold out";
    STANDBY_CLOSED = CONFLICT, "The standby list is closed";
    STANDBY_MAX = CONFLICT, "The standby list is full";
    /// An entry on the waiting list cannot be changed while it has an offer.
    STANDBY_OFFERED = CONFLICT, "Seats are reserved for you already";
    /// Nothing was charged. The member `price` is the order's current price.
    PRICE_CHANGED = CONFLICT, "The order has another price";
    /// The money is being returned, or has been.
    REFUND_NOT_FAILED = CONFLICT, "No refund of this order has failed";
    /// The member `max` is the highest amount that is possible, in minor units.
    AMOUNT_TOO_HIGH = UNPROCESSABLE_ENTITY, "The amount is too high";
    /// The buyer has the money from a chargeback, or the payment has failed. No amount can be refunded. With the member
    /// `hold`, the buyer may have it, and a payout needs `despite_dispute`.
    PAYMENT_DISPUTED = CONFLICT, "The buyer's bank has taken the payment back";
    /// The provider is repeating a failed capture or refund, or a debit on the bank statement waits for a clerk.
    /// Tickets stay valid.
    PAYMENT_SUSPENDED = CONFLICT, "The payment is being checked";
    /// The order has no debt, or another clerk has paid it out.
    NOTHING_OWED = CONFLICT, "Nothing is owed for this order";
    /// The provider's answer belongs to an attempt that is over.
    PAYMENT_STALE = CONFLICT, "The payment answer is stale";
    NOT_PAID = CONFLICT, "The order has not been paid";
    /// The deadline has passed, the order has no invoice, or its invoice cannot be replaced any more.
    INVOICE_ADDRESS_CLOSED = CONFLICT, "The address of this invoice cannot be changed";
    /// Too many events, or too many seats or sections in all events together.
    EVENTS_MAX = CONFLICT, "The cluster has reached its limit of events";
    /// The request needs a live event. Restore it first.
    EVENT_ARCHIVED = CONFLICT, "The event is archived";
    /// The event has orders, its sale is not closed, or it cannot be archived yet.
    EVENT_IN_USE = CONFLICT, "The event is in use";
    /// The restored shop stays closed. The member `reason` is `old_shop_answers` with the member `address`,
    /// `old_shop_sells`, `provider_unreachable` or `list_changed`.
    RESUME_REFUSED = CONFLICT, "The shop cannot be resumed";
    /// The webhook is forged, too old or malformed.
    WEBHOOK_INVALID = BAD_REQUEST, "The webhook was not accepted";
    /// One IP address has too many connections, event streams or running requests.
    CLIENT_LIMIT_EXCEEDED = TOO_MANY_REQUESTS, "Too many connections from this address";
    /// The caller has tried too many wrong promo codes. Valid ones are refused as well for a while.
    VOUCHER_TRIES_MAX = TOO_MANY_REQUESTS, "Too many wrong promo codes";
    /// Retry after `Retry-After`.
    RATE_LIMITED = TOO_MANY_REQUESTS, "Too many requests in a short time";
    /// The node is shedding load. Retry after `Retry-After`.
    OVERLOADED = SERVICE_UNAVAILABLE, "Too many requests at the moment";
    /// The disk of a leader is almost full.
    DISK_FULL = SERVICE_UNAVAILABLE, "The cluster has no disk space for new orders";
    /// The shop was restored from a backup, and an operator has not resumed it yet. Nothing was changed.
    SHOP_CLOSED = SERVICE_UNAVAILABLE, "The shop is closed after a restore";
    /// No leader was found in time. Nothing was changed.
    NO_LEADER = SERVICE_UNAVAILABLE, "The cluster is electing a leader";
    /// This node has no replica of the shard; another node has.
    NO_REPLICA = SERVICE_UNAVAILABLE, "Ask another node";
    /// The node is stopping, or not part of a cluster yet.
    NOT_READY = SERVICE_UNAVAILABLE, "The node is not serving";
    /// Usher reads a payment at its provider before it pays anything out, and could not. Nothing was paid.
    PAYMENT_PROVIDER_UNAVAILABLE = SERVICE_UNAVAILABLE, "The payment provider does not answer";
    /// The change may or may not have been applied. Repeat the request with the same `Idempotency-Key`.
    OUTCOME_UNKNOWN = GATEWAY_TIMEOUT, "The outcome is not known";
    /// A defect in Usher. The change may or may not have been applied.
    INTERNAL = INTERNAL_SERVER_ERROR, "Internal error";
}

/// The member `cause`: what is wrong with the field, for clients that show their own text. It is displayed as the
/// problem's `detail`. Clients depend on the names of variants and fields, so they never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "code", rename_all = "snake_case")]
pub enum FieldCause {
    Missing { name: String },
    TextInvalid { max: usize },
    OutOfRange { min: u64, max: u64 },
    TimeInPast,
    DateExists,
    SlugInvalid { max: usize },
    SlugTaken,
    SlugsUsedUp { max: usize },
    EndsBeforeStart,
    DoorsAfterStart,
    SaleEndsBeforeOpening,
    ChartUnknown,
    PictureUnknown,
    CategoryUnknown { known: Vec<String> },
    PriceMissing { category: String },
    AdmissionRateTooHigh { max: u64, served: u32 },
    SharesAboveCapacity { left_percent: u8 },
    PhaseAfterEvent,
    RegistrationClosesAfterOpening,
    TimeHasPassed,
    CodeOfOtherPhase { phase: String },
    NightOfOtherHouse,
    NightInOtherCurrency { currency: String },
    TooFewSections { min: usize },
    NameTaken,
    CannotChange,
    NotForThisKind,
    CapacityMissing { area: String },
    CapacityBelowSold { sold: u32 },
    TierNeverEnds,
    TierEndsTooEarly,
    LastTierEnds,
    TierIsCheaper,
    DayUnknown { name: String },
    DayInUse { name: String, area: String },
    DayEndsBeforeStart,
    DaysOverlap,
    DaysSold,
}

impl fmt::Display for FieldCause {
    #[rustfmt::skip] // one cause a line
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing { name } => write!(f, "missing field `{name}`"),
            Self::TextInvalid { max } => write!(f, "1 to {max} printable characters"),
            Self::OutOfRange { min, max } => write!(f, "{min} to {max}"),
            Self::SharesAboveCapacity { left_percent } => write!(f, "the shares of all phases would exceed the capacity; {left_percent} % is left"),
            Self::PhaseAfterEvent => write!(f, "the phase must open before the sale of the last night ends"),
            Self::RegistrationClosesAfterOpening => write!(f, "the registration must close before the phase opens"),
            Self::TimeHasPassed => write!(f, "this time has passed and cannot be changed"),
            Self::CodeOfOtherPhase { phase } => write!(f, "the phase {phase:?} has this code"),
            Self::NightOfOtherHouse => write!(f, "no event of the same house that is not archived"),
            Self::NightInOtherCurrency { currency } => write!(f, "all nights of the tour must be in {currency}"),
            Self::TooFewSections { min } => write!(f, "each night of this tour needs at least {min} sections, one for each of its shards"),
            Self::NameTaken => write!(f, "this name is taken"),
            Self::CannotChange => write!(f, "cannot be changed"),
            Self::NotForThisKind => write!(f, "not possible for this kind of area"),
            Self::CapacityMissing { area } => write!(f, "the area {area:?} needs a capacity, or a day that has one"),
            Self::CapacityBelowSold { sold } => write!(f, "{sold} places are already sold or reserved"),
            Self::TierNeverEnds => write!(f, "the tier would overlap the next one; give it a quantity or an end"),
            Self::TierEndsTooEarly => write!(f, "the tier must end after the earlier tiers, and after the area's sale opens"),
            Self::LastTierEnds => write!(f, "no price would follow; the last tier has neither a quantity nor an end"),
            Self::TierIsCheaper => write!(f, "a tier must not cost less than an earlier one; add an area with a later sale period instead"),
            Self::DayUnknown { name } => write!(f, "the event has no day {name:?}"),
            Self::DayInUse { name, area } => write!(f, "the area {area:?} includes the day {name:?}"),
            Self::DayEndsBeforeStart => write!(f, "the day must end after it begins"),
            Self::DaysOverlap => write!(f, "the day must not begin before the earlier one ends"),
            Self::DaysSold => write!(f, "tickets for the present days are sold or reserved; close this area and add another one"),
            Self::TimeInPast => write!(f, "a time in the future"),
            Self::DateExists => write!(f, "the production has a date at this time in this hall already"),
            Self::SlugInvalid { max } => write!(f, "up to {max} characters: a to z and 0 to 9, with single hyphens between them, and not an id"),
            Self::SlugTaken => write!(f, "another event has or had this slug"),
            Self::SlugsUsedUp { max } => write!(f, "an event can have had {max} slugs; choose one of its former ones"),
            Self::EndsBeforeStart => write!(f, "the event must end after it begins"),
            Self::DoorsAfterStart => write!(f, "the doors must open before the event begins"),
            Self::SaleEndsBeforeOpening => write!(f, "the sale must end after it opens"),
            Self::ChartUnknown => write!(f, "no such hall plan; upload it to /api/v1/charts first"),
            Self::PictureUnknown => write!(f, "no such picture; upload it to /api/v1/pictures first"),
            Self::CategoryUnknown { known } => write!(f, "the hall has no such category; it has {}", known.join(", ")),
            Self::PriceMissing { category } => write!(f, "{category} has no price"),
            Self::AdmissionRateTooHigh { max, served } => write!(
                f,
                "at most {max}, which is lowered to the {served} orders a minute that the payment account serves. Events that open \
                 within the same hour share them"
            ),
        }
    }
}

/// The problem document of a refused request (RFC 9457).
///
/// Some refusals of a field have the member `cause`, such as `{"code": "out_of_range", "min": 1, "max": 2000}`. These
/// are its codes, with their values:
///
/// - `missing` (`name`): a required field is absent, on any route with a JSON body.
/// - `text_invalid` (`max`): a name in an event needs 1 to `max` printable characters.
/// - `out_of_range` (`min`, `max`): a number in an event, or the length of a list, is outside this range.
/// - `time_in_past`: the event's start or the sale's end has passed.
/// - `date_exists`: the production has another date at this time in this hall.
/// - `slug_invalid` (`max`): a slug needs 1 to `max` letters from a to z and digits, with single hyphens between them.
/// - `slug_taken`: another event has or had this slug.
/// - `slugs_used_up` (`max`): the event has had `max` slugs; choose one of them.
/// - `ends_before_start`, `doors_after_start`, `sale_ends_before_opening`: two times of the event are in the wrong
///   order.
/// - `chart_unknown`, `picture_unknown`: the hall plan or picture does not exist.
/// - `category_unknown` (`known`): a price names a category that the hall does not have.
/// - `price_missing` (`category`): a category of the hall has no price.
/// - `admission_rate_too_high` (`max`, `served`): the waiting room may admit at most `max` people a minute, because the
///   payment account serves `served` orders a minute.
/// - `night_of_other_house`, `night_in_other_currency` (`currency`): `night_of` names no live event of this house, or
///   one in this other currency.
/// - `too_few_sections` (`min`): a night of this tour needs so many sections.
/// - `shares_above_capacity` (`left_percent`): the other phases leave only this share.
/// - `phase_after_event`: the phase opens after the sale of every night has ended.
/// - `registration_closes_after_opening`: a ballot's registration has to close before its phase opens.
/// - `time_has_passed`: this time of a phase has passed, and cannot be changed.
/// - `code_of_other_phase` (`phase`): the phase with this name has the same shared code.
#[derive(Serialize, ToSchema)]
pub struct ProblemBody {
    /// A URI that names the kind of problem.
    #[serde(rename = "type")]
    kind: String,
    /// A short, human-readable summary of the kind of problem.
    title: &'static str,
    /// The HTTP status.
    #[schema(minimum = 400, maximum = 599)]
    status: u16,
    /// What is wrong with this request.
    #[schema(value_type = String)]
    detail: Cow<'static, str>,
    /// The stable, machine-readable error code.
    error: &'static str,
    /// The offending field.
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    /// Seconds to wait before retrying.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 86400)]
    retry_after: Option<u32>,
    /// The request's id.
    instance: String,
    #[serde(flatten)]
    #[schema(ignore)]
    extensions: Map<String, Value>,
}

/// A refusal. It is boxed because the hot path returns it in every `Result`.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem(Box<Parts>);

impl Problem {
    /// `detail` tells people what is wrong with this request. A problem with status 503 asks the client to
    /// retry after 1 s unless [`Self::retry_after_s`] says otherwise.
    pub fn new(code: Code, detail: impl Into<Cow<'static, str>>) -> Self {
        let retry_after_s = (code.status == StatusCode::SERVICE_UNAVAILABLE).then_some(1);
        Self(Box::new(Parts {
            code,
            detail: detail.into(),
            field: None,
            retry_after_s,
            extensions: Map::new(),
        }))
    }

    /// [`Code::FIELD_INVALID`] for the field named `field`.
    pub fn field(field: impl Into<String>, detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(Code::FIELD_INVALID, detail).at(field)
    }

    /// [`Self::field`] with the member `cause`, whose text is the detail.
    pub fn invalid(field: impl Into<String>, cause: FieldCause) -> Self {
        Self::field(field, cause.to_string()).because(cause)
    }

    /// Adds the member `cause`.
    #[must_use]
    pub fn because(self, cause: FieldCause) -> Self {
        self.with("cause", serde_json::json!(cause))
    }

    /// Names the offending field, for example `sections[3].name`.
    #[must_use]
    pub fn at(mut self, field: impl Into<String>) -> Self {
        self.0.field = Some(field.into());
        self
    }

    #[must_use]
    pub fn retry_after_s(mut self, seconds: u32) -> Self {
        self.0.retry_after_s = Some(seconds);
        self
    }

    /// Adds an extension member (RFC 9457 §3.2).
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Value>) -> Self {
        self.0.extensions.insert(name.to_owned(), value.into());
        self
    }

    /// The same reason with another code.
    #[must_use]
    pub fn coded(mut self, code: Code) -> Self {
        self.0.code = code;
        self
    }

    /// The same extension members with another reason.
    #[must_use]
    pub fn restated(mut self, code: Code, detail: &'static str) -> Self {
        self.0.code = code;
        self.0.detail = detail.into();
        self
    }

    pub fn code(&self) -> Code {
        self.0.code
    }

    pub fn detail(&self) -> &str {
        &self.0.detail
    }

    pub(crate) fn cause(&self) -> Option<&Value> {
        self.0.extensions.get("cause")
    }

    pub(crate) fn field_and_detail(&self) -> (Option<&str>, &str) {
        (self.0.field.as_deref(), &self.0.detail)
    }

    /// Takes the problem that a handler returned out of its response. A middleware calls this and answers
    /// with [`Self::render`].
    pub fn take_from(response: &mut Response) -> Option<Self> {
        response.extensions_mut().remove()
    }

    /// The complete response to the request with the id `instance`.
    pub fn render(self, instance: &str) -> Response {
        let parts = *self.0;
        let Code { status, error, title } = parts.code;
        let mut kind = String::with_capacity(TYPE_PREFIX.len() + error.len());
        kind.push_str(TYPE_PREFIX);
        kind.extend(error.chars().map(|letter| match letter {
            '_' => '-',
            letter => letter.to_ascii_lowercase(),
        }));
        let body = ProblemBody {
            kind,
            title,
            status: status.as_u16(),
            detail: parts.detail,
            error,
            field: parts.field,
            retry_after: parts.retry_after_s,
            instance: instance.to_owned(),
            extensions: parts.extensions,
        };
        let mut json = Vec::with_capacity(USUAL_BYTES);
        serde_json::to_writer(&mut json, &body).expect("all keys are strings");
        let mut response = Response::new(json.into());
        *response.status_mut() = status;
        let headers = response.headers_mut();
        let content_type = const { HeaderValue::from_static("application/problem+json") };
        headers.insert(header::CONTENT_TYPE, content_type);
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = parts.retry_after_s {
            headers.insert(header::RETRY_AFTER, seconds.into());
        }
        if status == StatusCode::UNAUTHORIZED {
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        response
    }
}

/// The response has no body yet, see the module's documentation.
impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = self.0.code.status.into_response();
        response.extensions_mut().insert(self);
        response
    }
}

impl From<BlobError> for Problem {
    fn from(error: BlobError) -> Self {
        match error {
            BlobError::DiskFull => disk_full(),
            // The text has paths of the node, and is in its log.
            BlobError::Disk(_) => Problem::new(Code::NOT_READY, "the disk of this node has failed"),
            BlobError::Unavailable | BlobError::TooFewCopies { .. } => Problem::new(Code::NOT_READY, error.to_string()),
        }
    }
}

impl From<NoReplica> for Problem {
    fn from(error: NoReplica) -> Self {
        Problem::new(Code::NO_REPLICA, error.to_string())
    }
}

impl From<BackendError> for Problem {
    fn from(error: BackendError) -> Self {
        let code = match error {
            BackendError::NoLeader { .. } => Code::NO_LEADER,
            BackendError::Overloaded { .. } => Code::OVERLOADED,
            BackendError::OutcomeUnknown => Code::OUTCOME_UNKNOWN,
            BackendError::TooLarge => Code::BODY_TOO_LARGE,
            BackendError::Stopping | BackendError::Halted { .. } => Code::NOT_READY,
            BackendError::Restoring => Code::NOT_READY,
            BackendError::NoRoomToRestore => Code::EVENTS_MAX,
            BackendError::NoReplica(_) => Code::NO_REPLICA,
            BackendError::DiskFull { .. } => return disk_full(),
        };
        Problem::new(code, error.to_string())
    }
}

#[derive(Clone, Debug, PartialEq)]
struct Parts {
    code: Code,
    detail: Cow<'static, str>,
    field: Option<String>,
    retry_after_s: Option<u32>,
    extensions: Map<String, Value>,
}

/// Nothing was changed. Requests succeed again after an operator has freed disk space.
pub fn disk_full() -> Problem {
    let detail = "the disks are full: new orders are refused; sold and held seats are safe";
    Problem::new(Code::DISK_FULL, detail).retry_after_s(10)
}
