//! Every limit of the ledger. Reaching one leads to a named rejection, never to a panic.

pub const SEATS_PER_LEG_MAX: usize = 16;
pub const LEGS_PER_ORDER_MAX: usize = 8;
/// Maximum number of seats in one order, over all its legs.
pub const SEATS_PER_ORDER_MAX: u16 = 64;
pub const SECTIONS_PER_EVENT_MAX: usize = 2_000;
/// Maximum number of numbered seats in one section. A seat number has 16 bits.
pub const SEATS_PER_SECTION_MAX: u32 = 60_000;
pub const STANDING_CAPACITY_MAX: u32 = 1_000_000;
/// Maximum number of an event's sections that are areas. Each price tier counts as one.
pub const AREAS_PER_EVENT_MAX: usize = 200;
pub const DAYS_PER_EVENT_MAX: usize = 31;
/// Maximum number of capacity pools that limit one area: a pool for each day of the event, and a pool for the product
/// itself.
pub const POOLS_PER_AREA_MAX: usize = DAYS_PER_EVENT_MAX + 1;
/// Maximum number of numbered seats of one event. Every node needs about 14 bytes of memory per seat before the sale.
pub const SEATS_PER_EVENT_MAX: u64 = 1_000_000;
/// Maximum number of numbered seats of all events of one organizer.
pub const SEATS_PER_ORGANIZER_MAX: u64 = 10_000_000;
/// Maximum number of numbered seats of all events of a cluster.
pub const SEATS_PER_CLUSTER_MAX: u64 = 20_000_000;
/// Maximum number of sections of all events of a cluster. Every shard stores the plan of every section.
pub const SECTIONS_PER_CLUSTER_MAX: usize = 200_000;
/// Maximum number of ticket types of an event, for example full and reduced price.
pub const TICKET_TYPES_MAX: usize = 8;
/// Maximum number of events installed in one shard.
pub const EVENTS_MAX: usize = 10_000;
pub const HOLD_MS_MAX: u64 = 24 * 3_600_000;
/// Upper limit for an event's `release_window_ms`: the longest delay before the seats of an ended, unpaid order are on
/// sale again.
pub const RELEASE_WINDOW_MS_MAX: u32 = 600_000;
/// The number of unpaid orders for one event after which a buyer gets a cooldown, during which they cannot reserve. If
/// the event allows more seats per buyer than this number, the event's seat limit is used as the number of orders
/// instead.
pub const UNPAID_ORDERS_MAX: u16 = 10;
/// A buyer gets a cooldown when their unpaid holds add up to this many full holds. A full hold is the seat limit per
/// buyer times the duration of a hold. Example: with a limit of 4 seats and holds of 10 minutes, a full hold is 40
/// seat-minutes.
///
/// Below cluster version [`FULL_HOLD_REPEATED`](crate::version::FULL_HOLD_REPEATED), one full hold starts the cooldown.
pub const UNPAID_FULL_HOLDS_MAX: u64 = 2;
/// The seat limit per card (or other payment instrument) at an event, as a multiple of the seat limit per buyer. It is
/// more than 1 because families share a card.
pub const BUYERS_PER_INSTRUMENT_MAX: u32 = 2;
/// Shortest duration of a hold. Tests of expiry use short holds; buyers usually get 10 minutes.
pub const HOLD_MS_MIN: u64 = 1_000;
/// How long an order's home shard waits for the API server to report that the legs of a new order are held. After this
/// time, the home shard requests the legs from their shards itself.
pub const OPENING_GRACE_MS: u64 = 3_000;
/// How long after an order's deadline a shard keeps holding a leg of that order if no message arrives from the order's
/// home shard.
///
/// Normally the home shard ends the hold with a `Release` message, so this timeout matters only if the home shard is
/// lost. It is long enough to cover holds that were extended after an outage, and large differences between the shards'
/// clocks.
pub const LEG_EXPIRY_MARGIN_MS: u64 = HOLD_EXTENSION_MS_MAX;
/// How long an order's home shard waits for other shards to pin the order's seats for a payment. After this time, it
/// gives up the payment attempt.
pub const PINNING_TIMEOUT_MS: u64 = 15_000;
/// Maximum number of payment attempts per order. The buyer starts each of them.
pub const PAYMENT_ATTEMPTS_MAX: u8 = 3;
/// How long the outcome of an authorization may stay unknown before it is cancelled.
pub const PAYMENT_UNKNOWN_TIMEOUT_MS: u64 = 600_000;
/// How long a buyer has to confirm a payment with their bank. The hold's deadline may pass during this time: the seats
/// are pinned, so the buyer does not lose them.
pub const BUYER_ACTION_TIMEOUT_MS: u64 = 600_000;
/// How long a provider that has accepted an authorization may take to report its outcome.
pub const PAYMENT_ACCEPTED_TIMEOUT_MS: u64 = 900_000;
/// Shortest pause before a refund that the provider has refused is tried again. Later pauses are longer.
pub const REFUND_FAILED_PAUSE_MS: u64 = 60_000;
/// Shortest pause before Usher asks the payment provider about a refund that the provider has accepted but not
/// completed. The provider usually reports the result without being asked.
pub const REFUND_ACCEPTED_PAUSE_MS: u64 = 600_000;
/// Longest pause before an unfinished refund is tried again, or the provider is asked about it.
pub const REFUND_PAUSE_MS_MAX: u64 = 86_400_000;
/// A shard retries paused refunds only while it has fewer than this many calls to the payment provider under way.
pub const REFUNDS_CONTINUED_MAX: usize = 64;
/// How long a pending call to the payment provider is counted among the calls in progress. An older call is assumed to
/// be stuck with an unknown outcome, and is no longer counted.
pub const PAYMENT_CALL_MS_MAX: u64 = 600_000;
/// Maximum length of the stored reason for a failed refund. Longer ones are cut.
pub const REFUND_REASON_BYTES_MAX: usize = 64;
/// Maximum length of an [`ActionUrl`](crate::payments::ActionUrl), at which a buyer confirms a payment.
pub const PAYMENT_ACTION_BYTES_MAX: usize = 2_048;
pub const PAYMENT_METHOD_BYTES_MAX: usize = 128;
pub const PROVIDER_REFERENCE_BYTES_MAX: usize = 128;
/// Maximum number of buyers in one waiting room.
pub const WAITING_ROOM_BUYERS_MAX: u64 = 10_000_000;
/// A buyer with an unverified email address can join a waiting room only while it has fewer entries than this. The
/// remaining capacity is reserved for buyers with verified addresses.
pub const UNVERIFIED_JOINS_BELOW: u64 = 8_000_000;
pub const NIGHTS_PER_TOUR_MAX: usize = 100;
pub const PHASES_PER_TOUR_MAX: u8 = 8;
pub const JOINS_PER_COMMAND_MAX: usize = 10_000;
/// Maximum number of deadlines that one `Tick` handles, so that no entry blocks a shard for long.
pub const DEADLINES_PER_TICK_MAX: usize = 1_000;
/// Maximum number of unacknowledged messages to one shard. Above it, new orders with legs in that shard are rejected.
pub const OUTBOX_MESSAGES_MAX: usize = 200_000;
pub const MESSAGES_PER_DELIVERY_MAX: usize = 1_000;
/// Maximum number of closed orders that a shard keeps to answer repeated requests.
pub const CLOSED_ORDERS_MAX: usize = 1_000_000;
pub const CLOSED_ORDER_RETENTION_MS: u64 = 3_600_000;
/// Maximum number of orders, refused because their seats were taken, that a shard keeps to answer repeated requests.
pub const REFUSED_ORDERS_MAX: usize = 500_000;
pub const REFUSED_ORDER_RETENTION_MS: u64 = 600_000;
/// While holds exist, a shard's clock advances at least this often, so that a larger gap indicates an outage.
pub const CLOCK_INTERVAL_MS_MAX: u64 = 400;
/// A gap in the clock above this length counts as an outage and extends holds by its length.
pub const OUTAGE_MS_MIN: u64 = 800;
/// Longest extension of a hold after one outage.
pub const HOLD_EXTENSION_MS_MAX: u64 = 600_000;
/// How long a queue pass is valid, counted from the buyer's admission from the waiting room.
pub const PASS_DURATION_MS: u64 = 30 * 60_000;
/// How long a waiting room delays further admissions for a buyer who was asked to verify their email address. If the
/// event's holds are shorter than this, the duration of a hold is used instead.
pub const CALL_GRACE_MS: u64 = 90_000;
/// A waiting room skips a buyer whose email address is not verified when their turn comes. This is how long the skipped
/// buyer can still verify the address.
pub const LATE_VERIFICATION_MS: u64 = 30 * 60_000;
/// Time between two steps of an open waiting room's admission cursor.
pub const ADMISSION_INTERVAL_MS: u64 = 250;
/// Shortest time between two messages in which a shard reports an event's remaining seats to the event's waiting room.
pub const STOCK_REPORT_INTERVAL_MS: u64 = 1_000;
/// Maximum length of the public random value (such as lottery numbers) that is mixed with the operator's secret to draw
/// the positions in a queue.
pub const PUBLIC_VALUE_BYTES_MAX: usize = 1_024;
/// Maximum number of ended legs that a shard remembers, so that a late `HoldLeg` cannot hold seats for an ended order.
pub const ENDED_LEGS_MAX: usize = 200_000;
/// How long a shard still remembers an ended leg after the time at which its hold would have expired. This margin
/// allows for small differences between the shards' clocks.
pub const ENDED_LEG_MARGIN_MS: u64 = 60_000;
/// Maximum number of ticket scans in one command.
pub const SCANS_PER_COMMAND_MAX: usize = 500;
/// Maximum number of recorded scans of a ticket. Beyond it, the first scan and the latest ones are kept.
pub const SCANS_PER_TICKET_MAX: usize = 200;
pub const DOORS_PER_EVENT_MAX: usize = 250;
pub const DOOR_NAME_BYTES_MAX: usize = 64;
/// Maximum number of an event's imported tickets, which other systems have sold.
pub const IMPORTED_PER_EVENT_MAX: usize = 200_000;
pub const IMPORTS_PER_COMMAND_MAX: usize = 200;
/// Maximum length of an imported ticket's encrypted [`details`](crate::gate::ImportedTicket::details).
pub const IMPORTED_DETAILS_BYTES_MAX: usize = 8_192;

/// Longest time for which the box office can hold seats for a customer. An order stores the duration in 32 bits.
pub const OFFICE_HOLD_MS_MAX: u64 = 45 * 86_400_000;
/// Maximum number of expired reservations that a shard keeps for one event. Above this number, the oldest are
/// forgotten.
pub const EXPIRED_RESERVATIONS_PER_EVENT_MAX: usize = 10_000;
pub const VOUCHERS_PER_EVENT_MAX: usize = 200;
/// Maximum number of individual codes of one voucher.
pub const SINGLE_CODES_MAX: u32 = 100_000;
/// Maximum number of seats that all vouchers of an event together reserve for their holders.
pub const VOUCHER_SEATS_MAX: usize = 5_000;
/// Maximum length of a voucher's name, and of a shared code.
pub const VOUCHER_TEXT_BYTES_MAX: usize = 128;

const _: () = assert!(SEATS_PER_LEG_MAX <= u8::MAX as usize);
const _: () = assert!(LEGS_PER_ORDER_MAX <= u8::MAX as usize);
const _: () = assert!(CLOCK_INTERVAL_MS_MAX < OUTAGE_MS_MIN);
const _: () = assert!(SEATS_PER_SECTION_MAX <= u16::MAX as u32);

/// Maximum number of chargebacks and failed payments that are recorded for one order.
pub const DISPUTES_PER_ORDER_MAX: usize = 8;
/// Maximum number of stored reports per order about refunds that were made in the payment provider's dashboard. A
/// report states one such refund or its failure.
pub const REFUND_REPORTS_PER_ORDER_MAX: usize = 128;
/// Maximum number of suspensions of one order's payment, the ended ones included.
pub const SUSPENSIONS_PER_ORDER_MAX: usize = 256;
/// Maximum number of the payment provider's refund ids that are stored for one order. Each try of a refund has its own
/// id, so a refund that fails and is retried needs several ids.
pub const REFUND_CALLS_PER_ORDER_MAX: usize = 1_024;
/// Stored refunds of one payment, failed ones included.
pub const REFUNDS_PER_ORDER_MAX: usize = 1_024;
/// The highest amount of a reported refund, which keeps sums of refunds from overflowing.
pub const REFUND_AMOUNT_MAX: crate::Money = crate::Money(1 << 52);
/// Maximum number of times that the recipient of an order's invoices can be changed.
pub const INVOICE_RECIPIENTS_MAX: u8 = 5;
/// Maximum number of earlier versions of an event's return terms that are stored. If the version under which an order
/// was bought is no longer stored, the oldest stored version applies to that order.
pub const EARLIER_TERMS_MAX: usize = 256;
/// Maximum number of an event's traffic sources whose visits are counted by name, not including tracking links. It
/// applies separately to the sources with orders and to those without.
pub const SOURCES_MAX: usize = 100;
/// Maximum number of an event's tracking links whose visits are counted separately. Deleted links count towards this
/// limit.
pub const LINK_SOURCES_MAX: usize = 500;
pub const SOURCE_NAME_BYTES_MAX: usize = 128;

/// How long a command waits for other shards before it is aborted.
pub const TRANSACTION_TIMEOUT_MS: u64 = 10_000;
/// How long the outcome of a command across shards can be read after its decision.
pub const TRANSACTION_RETENTION_MS: u64 = 60_000;
/// Maximum number of one shard's commands that wait for other shards at the same time.
pub const TRANSACTIONS_MAX: usize = 20_000;
pub const CLAIMS_PER_COMMAND_MAX: usize = 1_000;

/// A group in a waiting room keeps at least this many entries in the ordinary order, so that a family with its own
/// domain loses none.
pub const GROUP_KEPT_MIN: u64 = 6;
/// Exempt groups per waiting room.
pub const EXEMPTIONS_MAX: usize = 100;
/// Length of a domain name (RFC 1035 §2.3.4).
pub const DOMAIN_BYTES_MAX: usize = 253;
/// Accounts with a +tag that can reserve for one mailbox at an event.
pub const ACCOUNTS_PER_MAILBOX_MAX: usize = 16;
