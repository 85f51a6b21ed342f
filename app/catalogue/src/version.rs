//! The cluster version decides which commands may be written to the log (ADR 0015).
//!
//! During a rolling upgrade two releases apply the same log. A replica of the older release would stop at a
//! command that it cannot decode. The catalogue therefore rejects new commands until an operator has raised
//! the cluster version, which requires that every node supports it. Until then every node can be downgraded;
//! afterwards none can. CockroachDB's cluster version works the same way.
//!
//! The new commands of each version:
//!
//! - Version 1 (since 0.1): all commands that are not listed below.
//! - Version 2 (since 0.2): raising the version; keys of the HTTP API; the audit log.
//! - Version 3 (since 0.2): deleting and cancelling events; limits for all events of an organizer and of the cluster;
//!   the people's store; payments that wait for their buyer; refunds of single tickets; hall plans, descriptions of
//!   events, ticket types, mails about orders.
//! - Version 4 (since 0.3): name, place and time of an event before they were changed, when it ends and when its sale
//!   does; refunds that fail or are made later; money that people return at the payment provider; payments for an
//!   expected price; networks that ask for codes, and longer codes; owners of hall plans and pictures, and longer names
//!   in plans; passkeys; where the best seats of a section are; scans of tickets, new codes for them, and rules of
//!   doors; events at which no single seat is left; drafts of events; questions to holders of tickets; corrected prices
//!   and seats; vouchers; the counter, its notes, reminders and closings; letters; houses; numbers, tax and company
//!   addresses of invoices; standby lists; other seats and holders for tickets; credit; split orders.
//! - Version 5 (since 0.4): resets of clocks; another buyer for an order; tickets that are accepted together; keyed
//!   codes; scanners of members; shares of houses; idempotency keys; the end of returns; questions per order;
//!   productions; added and retired ticket types; passkey sessions; customers of orders; seller and tax of houses;
//!   documents as files; webhooks; the archive; shard nodes and added shards; session tokens with HMAC; claimed homes
//!   and transactions across shards; replaced and moved nodes.
//! - Version 6 (since 0.5): comparisons of replicas; repairs of lost shards; losses that follow exchanges; earlier
//!   logos of houses, and the shop's name on receipts; shares of houses in the people's store; exclusive doors;
//!   renewed, shortened and handed over reservations; facts about corrections; encrypted URLs and admins of webhooks;
//!   erasure of single customers; queues of sign-in codes, and one sender of all emails; tours and sale phases; named
//!   blocks of seats; cashiers.
//! - Version 7 (since 0.6): suspended payments; the provider's ids of refunds; reversed bank transfers; stored
//!   webhooks; column mappings of bank statements; erasure of groups of bank records; reasons for postponements;
//!   reported settings and recorded payment accounts; lost payments that wait for an operator; marks of rollbacks, and
//!   lost draws.
//!
//! Shards decide by the version as well: [`ledger::version`] lists which decisions changed.

/// The oldest cluster version that this release supports.
pub const OLDEST: u16 = 1;
/// The version that introduced keys of the HTTP API and the audit log.
pub const AUDIT_LOG: u16 = 2;
/// The version that introduced the deletion of events, and limits over all events.
pub const EVENTS_DELETED: u16 = 3;
/// The version that introduced cancelled events.
pub const EVENTS_CANCELLED: u16 = 3;
/// The version that introduced hall plans and what people read about events.
pub const EVENT_DETAILS: u16 = 3;
/// The version that keeps what applied to an event before its name, place or time was changed.
pub const PREVIOUS_DETAILS: u16 = 4;
/// The version that keeps when events and their sales end.
pub const EVENTS_END: u16 = 4;
/// The version that keeps when the holders of an event's tickets can no longer return them.
pub const RETURNS_END: u16 = 5;
/// The version that keeps which doors serve which sections, and whether people may come in again.
pub const DOOR_RULES: u16 = 4;
/// The version from which on a door refuses all sections that its rule does not name.
pub const EXCLUSIVE_DOORS: u16 = 6;
/// The version that keeps where the best seats of a section are.
pub const BEST_ROWS: u16 = 4;
/// The version that keeps whether buyers may leave single free seats.
pub const SINGLE_SEATS: u16 = 4;
/// The version that keeps whether the codes of tickets change.
pub const CHANGING_CODES: u16 = 4;
/// The version that introduced questions to holders of tickets.
pub const QUESTIONS: u16 = 4;
/// The version that introduced questions per order.
pub const ORDER_QUESTIONS: u16 = 5;
/// The version that introduced questions for some ticket types.
pub const TYPE_QUESTIONS: u16 = 7;
/// The version that introduced productions, and ticket types that are added or retired after publishing.
pub const PRODUCTIONS: u16 = ledger::version::TICKET_TYPES_ADDED;
/// The version from which on the catalogue rejects a date that a production has already.
pub const DATES_UNIQUE: u16 = 6;
/// The version from which on prices, blocked seats and rules of a published event can be corrected.
pub const CORRECTIONS: u16 = ledger::version::SECTIONS_CORRECTED;
/// The version that introduced vouchers.
pub const VOUCHERS: u16 = ledger::version::VOUCHERS;
/// The version that introduced standby lists.
pub const STANDBY: u16 = people::STANDBY_VERSION;
/// The version that keeps what stands on invoices.
pub const INVOICES: u16 = 4;
/// The version that keeps the logo, the shop's name and the email addresses that issued documents state (ADR 0055).
pub const DOCUMENTS_FIXED: u16 = people::PROFILE_HISTORY_VERSION;
/// The version that introduced drafts of events.
pub const DRAFTS: u16 = 4;
/// The version that introduced houses with several members, and what they say about themselves.
pub const HOUSES: u16 = 4;
/// The version that introduced closings of tills.
pub const TILLS_CLOSED: u16 = 4;
/// The version from which on an expired key makes room for a new one, like a revoked one.
pub const EXPIRED_KEYS_FORGOTTEN: u16 = 4;
/// The version from which on scanners have limits of their own, stay revoked, name the member who has set them up, and
/// record their last contact.
pub const SCANNERS: u16 = 5;
/// The version from which on codes of tickets are keyed, and a house can refuse the earlier typed codes.
pub const CODES_KEYED: u16 = ledger::version::CODES_KEYED;
/// The version from which on a house can use only its share of the catalogue's stores (ADR 0126).
pub const HOUSE_SHARES: u16 = 5;
/// The version from which on every house that uploads a document owns it, and deletes only its own claim.
pub const DOCUMENTS_SHARED: u16 = 5;
/// The version from which on hall plans and pictures are files, not part of the state (ADR 0096).
pub const DOCUMENT_FILES: u16 = 5;
/// The version from which on the later of two concurrent corrections of an event is rejected.
pub const CORRECTIONS_CONFLICT: u16 = 5;
/// The version that binds idempotency keys to their requests (ADR 0085).
pub const IDEMPOTENCY_KEYS: u16 = 5;
/// The version from which on a house has a seller and a tax rate.
pub const HOUSE_TAX: u16 = 5;
/// The version from which on a house has a text for emails, and the measured colour of its logo.
pub const BRANDS: u16 = 6;
/// The version that introduced the people's store: sign-ins, sessions, staff and outgoing mail.
pub const PEOPLE: u16 = people::PEOPLE_VERSION;
/// The version from which on documents have a new series of numbers after a restore, and the wait for its
/// reconciliation is stored.
pub const RESTORES: u16 = 5;
/// The version from which on the state records that lost payments wait for an operator. Below it, only the audit log
/// does.
pub const RETURNS_HELD: u16 = 7;
/// The version that introduced outgoing webhooks.
pub const WEBHOOKS: u16 = 5;
/// The version from which on the URLs of webhooks are encrypted, and a webhook names the admin who has set it up.
pub const WEBHOOK_ADMINS: u16 = 6;
/// The version from which on admins get an email about a disabled webhook.
pub const WEBHOOKS_REPORTED: u16 = 6;
/// The version that introduced the archive.
pub const ARCHIVE: u16 = ledger::version::ARCHIVE;
/// The version that introduced shard nodes and added shards, and from which on an event is installed only in its own
/// shards.
pub const ROLES: u16 = 5;

/// The version from which on a node can be replaced on its own address, or move to another one.
pub const NODES_REPLACED: u16 = 5;
/// The version from which on a buyer's first order chooses their home shard, and every feature works across shards.
pub const TRANSACTIONS: u16 = ledger::version::TRANSACTIONS;
/// The version from which on a shard that has lost its voters can be repaired.
pub const REPAIRS: u16 = ledger::version::REPAIRS;
/// The version from which on running replicas are compared. Earlier releases do not know checkpoints.
pub const REPLICA_CHECKS: u16 = 6;
/// The version that keeps translations of organizers' texts.
pub const TRANSLATIONS: u16 = 6;
/// The version that introduced slugs and unlisted events.
pub const SLUGS: u16 = 6;

/// The version from which on the summary of an archived event has its production and its number of tickets.
pub const ARCHIVE_OVERVIEW: u16 = 6;

/// The version that introduced tours and sale phases.
pub const TOURS: u16 = ledger::version::TOURS;
/// The version that introduced areas, days, conditions of ticket types and questions for a date.
pub const AREAS: u16 = ledger::version::AREAS;
/// The version that introduced named blocks of seats.
pub const NAMED_BLOCKS: u16 = 6;
/// The version that introduced the inbox of payment webhooks.
pub const PAYMENT_INBOX: u16 = 7;
/// The version from which on nodes report their shared settings, and the log records the payment accounts (ADR 0138).
pub const SHARED_SETTINGS: u16 = 7;
/// The version that introduced postponements with a reason.
pub const POSTPONEMENTS: u16 = 7;
/// The version that introduced drafts with further dates.
pub const FURTHER_DATES: u16 = 7;
/// The version that introduced API keys for an existing house.
pub const HOUSE_KEYS: u16 = 7;
/// The version from which on refunds are stored as facts, and a restored shop is closed.
pub const REFUND_FACTS: u16 = ledger::version::REFUND_FACTS;
/// The version from which on a slug that an event has lost stays with its house.
pub const SLUGS_RETIRED: u16 = 8;
/// The version from which on webhooks and scanners name the API key that has set them up, and a key can take them over.
pub const KEY_SETUPS: u16 = 8;
/// The version from which on the log records whether a payment account has test keys.
pub const TEST_PAYMENTS: u16 = ledger::version::TEST_PAYMENTS;
/// The version from which on a house can record that it sells without tax.
pub const TAX_DECLINED: u16 = 8;
/// The version from which on the general sale waits for the planned end of a phase that was closed early.
pub const PHASE_ENDS_KEPT: u16 = 8;
/// The version from which on a list can bind each member number to an email address, a surname or a postcode.
pub const MEMBERS_CHECKED: u16 = 8;
/// The version from which on a full backup has the audit records that are older than those in its snapshot.
pub const AUDIT_BACKUPS: u16 = 8;
/// The version from which on a repair also pauses events whose sale has ended, and records every event that it pauses.
pub const REPAIR_PAUSES: u16 = 8;
/// The version from which on an event records the seats and places of its imported tickets.
pub const IMPORTED_PLACES: u16 = ledger::version::IMPORTED_PLACES;
/// The version from which on nodes report their problems, and the admins get emails about them.
pub const ALARMS: u16 = 8;
/// The version from which on the crowd that is expected at a sale is stored.
pub const EXPECTATIONS: u16 = 8;
/// The version from which on the house that owns the shop is stored apart from the audit log.
pub const OWNER: u16 = 8;
/// A cancellation can have a reason.
pub const CANCEL_REASONS: u16 = 8;
/// The version from which on a change of a waiting list's rules can name the rules that it replaces.
pub const STANDBY_COMPARED: u16 = people::STANDBY_COMPARED_VERSION;
/// The version from which on an event keeps the name, place and times that each announced change has replaced.
pub const EARLIER_FACTS: u16 = 8;
/// The version that introduced the reminder on the day before an event.
pub const EVENT_REMINDERS: u16 = 8;
/// The version that introduced the protection against resale.
pub const RESALE_PROTECTION: u16 = 8;
/// The version that introduced the organizer's message to a waiting room.
pub const ROOM_MESSAGES: u16 = 8;
/// The version from which on the fraud review runs by itself, and admins get emails about resellers.
pub const RESALE_WATCH: u16 = 8;
/// The version from which on the settlement of an event can be emailed every morning.
pub const SETTLEMENT_MAILS: u16 = 8;
/// The version from which on a reset of the clock also applies to the histories of events.
pub const HISTORIES_REWOUND: u16 = 8;
/// The oldest cluster version at which this release serves: the newest one of the previous release.
pub const PREVIOUS: u16 = ledger::version::PREVIOUS;
/// The newest cluster version that this release supports.
pub const NEWEST: u16 = ledger::version::NEWEST;
