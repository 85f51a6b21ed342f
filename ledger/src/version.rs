//! The cluster version as an input of decisions (ADR 0015, ADR 0023).
//!
//! During a rolling upgrade, replicas of two releases apply the same log. Where a release decides differently than
//! the one before, it therefore does so only after [`Command::SetVersion`](crate::Command::SetVersion), which is
//! proposed to each shard after an operator has raised the cluster version. Below that version it decides as the
//! earlier release did, and its state has the same digest and the same snapshot.

/// The version of a ledger that has applied no `SetVersion`.
pub const OLDEST: u16 = 1;
/// The oldest version that is sent to shards. Ledgers decide alike at all versions below it, and releases that support no newer
/// one cannot decode [`Command::SetVersion`](crate::Command::SetVersion).
pub const FIRST_SET: u16 = 3;
/// The newest version whose decisions this release supports.
pub const NEWEST: u16 = 7;

/// Orders that are refused because their seats are taken are remembered, so that a late repetition gets the same
/// answer.
pub const REFUSALS_REMEMBERED: u16 = 3;
/// The keys of payment calls contain the time at which the order was opened, and a payment that no attempt
/// accounts for is cancelled or refunded.
pub const PAYMENTS_TOLD_APART: u16 = 3;
/// A payment can wait for its buyer or for a later report of the provider.
pub const PAYMENTS_WAIT: u16 = 3;
/// Single tickets of an order can be refunded.
pub const TICKETS_REFUNDED: u16 = 3;
/// A full refund that was made in the provider's dashboard voids the order's tickets.
pub const REFUNDS_FOLLOWED: u16 = 3;
/// The ledger records which emails about orders are due.
pub const ORDERS_MAILED: u16 = 3;
/// Seats of an order can have different ticket types.
pub const TICKET_TYPES: u16 = 3;
/// Draws are decided by the value of a public beacon.
pub const DRAW_BY_BEACON: u16 = 3;
/// Repeated unpaid holds lead to a cooldown.
pub const UNPAID_ORDERS_LIMITED: u16 = 3;
/// A cooldown ends a buyer's session, and a session that has ended begins again if the waiting room is empty.
pub const SESSIONS_BEGIN_AGAIN: u16 = 3;
/// A payment instrument can pay for a limited number of seats.
pub const INSTRUMENTS_LIMITED: u16 = 3;
/// `CloseOrder` of a closed order is accepted only if the order was closed for the same reason.
pub const CLOSED_FOR_ONE_REASON: u16 = 3;

/// A refund that the provider has accepted or refused is no pending call. It is asked about, or begun again, after growing
/// pauses.
pub const REFUNDS_PAUSE: u16 = 4;
/// Refunds in the provider's dashboard are deducted from the order's payment.
pub const FOREIGN_REFUNDS_COUNTED: u16 = 4;
/// The idempotency keys of refunds of single tickets name the tickets.
pub const REFUNDS_NAME_TICKETS: u16 = 4;
/// A payment can state the price that the buyer expects, and is refused at any other price.
pub const PRICE_EXPECTED: u16 = 4;
/// Payments that their buyer does not confirm count towards the cooldown, and time spent waiting for the provider does not.
pub const UNCONFIRMED_PAYMENTS_COUNTED: u16 = 4;
/// Emails about an order are numbered, and a new reason for one does not replace an earlier reason that the buyer must learn.
pub const MAILS_NUMBERED: u16 = 4;
/// A waiting room's admission rate takes into account how many admitted buyers open an order, and how long they take.
pub const FIRST_ORDERS_COUNTED: u16 = 4;
/// An order can take the place of an earlier one in one log entry.
pub const ORDERS_EXCHANGED: u16 = 4;
/// The best seats are compared across sections of the same price zone.
pub const SECTIONS_COMPARED: u16 = 4;
/// A buyer who has once held the maximum number of seats can hold them again.
pub const FULL_HOLD_REPEATED: u16 = 4;
/// Paid orders have invoices with numbers.
pub const INVOICES_NUMBERED: u16 = 4;
/// Scans of tickets are recorded, and tickets can get new codes.
pub const TICKETS_SCANNED: u16 = 4;
/// Prices, blocked seats and the number of standing places of a published event can be corrected.
pub const SECTIONS_CORRECTED: u16 = 4;
/// The box office opens orders outside of the sale.
pub const OFFICE_ORDERS: u16 = 4;
/// Tickets can get other seats and other holders, and buyers can return them on their own.
pub const AFTER_SALE: u16 = 4;
/// Available seats of some sections are reserved for an event's waiting list.
pub const STANDBY_LISTS: u16 = 4;
/// Vouchers change what an order costs and which seats it can have.
pub const VOUCHERS: u16 = 4;

/// A late report about a failed payment has no effect on an order that was then paid without money.
pub const FAILED_PAYMENTS_DETACHED: u16 = 5;
/// A return of tickets is refused before anything changes if its order has no payment numbers left.
pub const RETURNS_REHEARSED: u16 = 5;
/// An order keeps the voucher without which it could not have its seats.
pub const NEEDED_VOUCHERS_KEPT: u16 = 5;
/// Several tickets are accepted in one command.
pub const TICKETS_ACCEPTED_TOGETHER: u16 = 5;
/// A held order can get another buyer.
pub const BUYERS_CHANGED: u16 = 5;
/// An order of the box office can take the place of one that it has opened for another customer.
pub const OFFICE_ORDERS_REPLACED: u16 = 5;

/// Codes of tickets cannot be calculated without a key. A shard records which codes it has issued before.
pub const CODES_KEYED: u16 = 5;
/// An operator can set the clock back after a jump.
pub const CLOCK_RESET: u16 = 5;
/// A correction can add ticket types.
pub const TICKET_TYPES_ADDED: u16 = 5;
/// Postings are stored, and corrections of invoices state what was posted. Refunds of money that a till has taken are debts. Disputes
/// are recorded, and orders keep the return terms of their purchase.
pub const JOURNAL: u16 = 5;
/// The feed reports bookings of paid orders, credit, failed refunds, offers of tickets, their new holders, and precluded scans.
pub const BOOKINGS: u16 = 5;
/// Reservations of the box office can have more than 16 seats of a section, and can be changed and extended.
pub const RESERVATIONS: u16 = 5;
/// Sold tickets can be exchanged for another event or another ticket type.
pub const EXCHANGES: u16 = 5;
/// Finished events can be sealed, dropped and restored.
pub const ARCHIVE: u16 = 5;
/// Commands can have steps in other shards. Homes can be claimed, and limits count all shards.
pub const TRANSACTIONS: u16 = 5;

/// A correction that takes back nothing gets no number, and so is no document.
pub const EMPTY_CORRECTIONS_UNNUMBERED: u16 = 6;
/// Expired reservations are kept and can be renewed. A reservation can be shortened, and is handed over to one other order only.
pub const RESERVATIONS_RENEWED: u16 = 6;
/// The feed reports corrections of names, answers and addresses.
pub const CORRECTIONS_REPORTED: u16 = 6;
/// A shard can be repaired from a copy that lags.
pub const REPAIRS: u16 = 6;
/// Disputes and refunds in the provider's dashboard are posted with the amounts that the provider has moved.
pub const PROVIDER_AMOUNTS: u16 = 6;
/// Disputes and dashboard refunds are passed on to the orders to which exchanges have carried the money.
pub const LOSSES_CARRIED: u16 = 6;
/// The price after a move does not depend on earlier moves, and a ticket that keeps its standing place buys none.
pub const PRICES_WITHOUT_HISTORY: u16 = 6;
/// When credit is withdrawn, its money pays for the order's tickets again, but only as far as money was refunded in the
/// provider's dashboard.
pub const GOODWILL_KEPT: u16 = 6;
/// An order without a free payment number is refused for good, and exchanges leave some for its last tickets.
pub const REFUNDS_LIMITED: u16 = 6;
/// People can join a waiting room with an unverified email address.
pub const UNVERIFIED_JOINS: u16 = 6;
/// Events can be nights and sale phases of tours.
pub const TOURS: u16 = 6;
/// Standing sections can be areas with terms of sale and pools, a correction can add some, and scans can count for one day.
pub const AREAS: u16 = 6;
/// Payments name their account, and can get their id late. A second payment of one attempt is returned, a capture implies its
/// authorization, and refunds in the dashboard can be reported one by one.
pub const PAYMENT_ACCOUNTS: u16 = 6;

/// A buyer can turn a hold into a reservation that is paid by bank transfer.
pub const BANK_TRANSFERS: u16 = 6;

/// Orders have a source, and visits are counted by source.
pub const SOURCES: u16 = 6;

/// An order's payment can be suspended. A debt that is refunded again at the provider counts its pauses from then.
pub const SUSPENSIONS: u16 = 7;
/// The provider's ids of refunds are stored.
pub const REFUND_CALLS: u16 = 7;
/// A payment by bank transfer can be charged back.
pub const TRANSFERS_REVERSED: u16 = 7;
/// Credit that was spent on tickets does not go back while their order has a dispute that no money covers.
pub const CREDIT_WITHHELD: u16 = 7;
/// A buyer has one budget for unpaid bank transfers at an event or a tour.
pub const TRANSFER_BUDGETS: u16 = 7;
/// A line of an order records whether it is complimentary, and the counter's replacement of an order keeps the lines of its tickets.
pub const LINE_TERMS: u16 = 7;
/// Seats count against the pass with which they were reserved, also after a change of the order's buyer.
pub const PASSES_COUNTED: u16 = 7;
/// Tickets that are listed for resale count towards the shares of sale phases.
pub const LISTINGS_COUNTED: u16 = 7;
