//! The cluster versions from which new ledger rules apply (ADR 0015).
//!
//! During a rolling upgrade, replicas of two releases apply the same log and must reach the same state. A new release
//! therefore keeps the old rules until its shard applies [`Command::SetVersion`](crate::Command::SetVersion). That
//! command is proposed to each shard after an operator has raised the cluster version. Until then, both releases also
//! produce the same state digest and the same snapshot.

/// The oldest cluster version. A ledger has this version until it applies its first `SetVersion` command.
pub const OLDEST: u16 = 1;
/// The newest cluster version of the previous release. Older data is raised to it before a node serves, so only the
/// state machines and the readers of stored data meet a lower one.
pub const PREVIOUS: u16 = 7;
/// The highest cluster version whose ledger rules this release implements.
pub const NEWEST: u16 = 8;

/// From this cluster version on, the ledger remembers orders that were refused because their seats were taken. A late
/// repetition of the request gets the same refusal.
pub const REFUSALS_REMEMBERED: u16 = 3;
/// From this cluster version on, the idempotency keys of calls to the payment provider contain the time at which the
/// order was opened. Two orders that have the same id at different times therefore get different keys. Also, a payment
/// that matches no recorded payment attempt is cancelled or refunded.
pub const PAYMENTS_TOLD_APART: u16 = 3;
/// From this cluster version on, a full refund that was made in the provider's dashboard voids the order's tickets.
pub const REFUNDS_FOLLOWED: u16 = 3;
/// From this cluster version on, the ledger records which emails about orders are due.
pub const ORDERS_MAILED: u16 = 3;
/// From this cluster version on, repeated unpaid holds lead to a cooldown.
pub const UNPAID_ORDERS_LIMITED: u16 = 3;
/// From this cluster version on, two rules apply to a buyer's shopping session, which is the time for reserving seats
/// after admission from the waiting room:
///
/// - The session ends when the buyer gets a cooldown for repeated unpaid holds.
/// - An ended session can start again if no buyer is left in the waiting room.
pub const SESSIONS_BEGIN_AGAIN: u16 = 3;
/// From this cluster version on, a payment instrument can pay for a limited number of seats.
pub const INSTRUMENTS_LIMITED: u16 = 3;
/// From this cluster version on, repeating `CloseOrder` for a closed order is accepted only if the order was closed for
/// the same reason.
pub const CLOSED_FOR_ONE_REASON: u16 = 3;

/// From this cluster version on, Usher pauses between its calls to the payment provider about a refund, once the
/// provider has answered. An accepted refund is polled for its result, and a refused refund is retried. The pauses grow
/// with each call.
pub const REFUNDS_PAUSE: u16 = 4;
/// From this cluster version on, a refund that an organizer makes directly in the payment provider's dashboard reduces
/// the amount that Usher can still refund for the order.
pub const FOREIGN_REFUNDS_COUNTED: u16 = 4;
/// From this cluster version on, when only some tickets of an order are refunded, the refund's idempotency key
/// identifies those tickets.
pub const REFUNDS_NAME_TICKETS: u16 = 4;
/// From this cluster version on, a payment can state the price that the buyer expects, and is refused at any other
/// price.
pub const PRICE_EXPECTED: u16 = 4;
/// From this cluster version on, a payment that the buyer never confirms counts towards the cooldown for unpaid holds.
/// Time spent waiting for the payment provider does not count.
pub const UNCONFIRMED_PAYMENTS_COUNTED: u16 = 4;
/// From this cluster version on, the emails about an order are numbered. Also, if a paid order needs a second email
/// while the first is still unsent, the two emails are merged into one.
pub const MAILS_NUMBERED: u16 = 4;
/// From this cluster version on, a waiting room's admission rate takes into account how many admitted buyers open an
/// order, and how long they take.
pub const FIRST_ORDERS_COUNTED: u16 = 4;
/// From this cluster version on, the best seats are compared across sections of the same price zone.
pub const SECTIONS_COMPARED: u16 = 4;
/// From this cluster version on, a buyer who holds the maximum number of seats and lets the hold expire gets a second
/// try. Below this version, the first such expiry already starts the cooldown for unpaid holds.
pub const FULL_HOLD_REPEATED: u16 = 4;
/// From this cluster version on, paid orders have invoices with numbers.
pub const INVOICES_NUMBERED: u16 = 4;
/// From this cluster version on, prices, blocked seats and the number of standing places of a published event can be
/// corrected.
pub const SECTIONS_CORRECTED: u16 = 4;
/// From this cluster version on, the box office opens orders outside of the sale.
pub const OFFICE_ORDERS: u16 = 4;
/// From this cluster version on, available seats of some sections are reserved for an event's waiting list.
pub const STANDBY_LISTS: u16 = 4;
/// From this cluster version on, vouchers change what an order costs and which seats it can have.
pub const VOUCHERS: u16 = 4;

/// From this cluster version on, a late report about a failed payment has no effect on an order that has since been
/// completed without a payment.
pub const FAILED_PAYMENTS_DETACHED: u16 = 5;
/// From this cluster version on, a return of tickets is first tried on a copy of the order (a dry run). If the order
/// has reached its maximum number of refunds, the return is refused without any change.
pub const RETURNS_REHEARSED: u16 = 5;
/// From this cluster version on, a buyer cannot remove a promo code from an order if the order's seats could only be
/// reserved with that code.
pub const NEEDED_VOUCHERS_KEPT: u16 = 5;
/// From this cluster version on, the recipient of a transfer can accept several tickets in one command.
pub const TICKETS_ACCEPTED_TOGETHER: u16 = 5;
/// From this cluster version on, a held order can get another buyer.
pub const BUYERS_CHANGED: u16 = 5;
/// From this cluster version on, the box office can replace one of its unpaid orders with an order for a different
/// customer.
pub const OFFICE_ORDERS_REPLACED: u16 = 5;

/// From this cluster version on, ticket codes cannot be calculated without a secret key. A shard records which tickets
/// had codes before this version.
pub const CODES_KEYED: u16 = 5;
/// From this cluster version on, an operator can set the clock back after a jump.
pub const CLOCK_RESET: u16 = 5;
/// From this cluster version on, a correction can add ticket types.
pub const TICKET_TYPES_ADDED: u16 = 5;
/// From this cluster version on, the ledger does the following:
///
/// - It stores the postings of the journal, and corrections of invoices state the posted amounts.
/// - It records a refund of money that was paid at a till as a debt, which a clerk pays out.
/// - It records disputes.
/// - It keeps for each order the return terms that applied at its purchase.
pub const JOURNAL: u16 = 5;
/// From this cluster version on, the feed also reports changes of paid orders and of credit, failed refunds, offers to
/// transfer tickets, new holders, and scans that were undone before they arrived.
pub const BOOKINGS: u16 = 5;
/// From this cluster version on, reservations of the box office can have more than 16 seats of a section, and can be
/// changed and extended.
pub const RESERVATIONS: u16 = 5;
/// From this cluster version on, sold tickets can be exchanged for another event or another ticket type.
pub const EXCHANGES: u16 = 5;
/// From this cluster version on, finished events can be archived: they can be sealed against changes, removed from the
/// shard, and restored.
pub const ARCHIVE: u16 = 5;
/// From this cluster version on, a command can have steps in other shards. Buyers and cards can be assigned a home
/// shard, and purchase limits count the orders of all shards.
pub const TRANSACTIONS: u16 = 5;

/// From this cluster version on, a correction of an invoice with an amount of 0 gets no number, and so is not issued as
/// a document.
pub const EMPTY_CORRECTIONS_UNNUMBERED: u16 = 6;
/// From this cluster version on, expired reservations are kept and can be renewed. The deadline of a reservation can be
/// moved to an earlier time. A reservation can be replaced by only one other order.
pub const RESERVATIONS_RENEWED: u16 = 6;
/// From this cluster version on, the feed reports when an order's personal data is corrected, such as names, addresses
/// or the buyer's answers to the organizer's questions.
pub const CORRECTIONS_REPORTED: u16 = 6;
/// From this cluster version on, a shard can be repaired from a copy of its state that lacks the newest log entries.
pub const REPAIRS: u16 = 6;
/// From this cluster version on, the journal records a dispute with the amount that the payment provider has actually
/// taken or given back. The same applies to a refund that was made in the provider's dashboard.
pub const PROVIDER_AMOUNTS: u16 = 6;
/// From this cluster version on, money lost on an order also affects the orders for which its tickets were exchanged,
/// because they were paid with the same money. Such a loss is a dispute, or a refund made in the payment provider's
/// dashboard.
pub const LOSSES_CARRIED: u16 = 6;
/// From this cluster version on, two rules apply when a sold ticket is moved to another seat:
///
/// - The ticket's new price does not depend on its earlier moves.
/// - A ticket that keeps its standing place does not count as buying a place, so no ticket that is listed for resale
///   becomes void.
pub const PRICES_WITHOUT_HISTORY: u16 = 6;
/// From this cluster version on, withdrawing a buyer's store credit no longer offsets refunds that a clerk made in
/// Usher. It only offsets refunds made in the payment provider's dashboard.
///
/// Background: an amount that was refunded without a return of tickets is deducted from later refunds of tickets,
/// unless it has been offset.
///
/// Example: a buyer was refunded €30 in the dashboard and €20 by a clerk. Then €50 of the buyer's credit is withdrawn.
/// The €30 now count as a payout of that credit. The clerk's €20 are still deducted from later refunds of tickets.
pub const GOODWILL_KEPT: u16 = 6;
/// From this cluster version on, an order that has reached its maximum number of payment records is refused further
/// refunds with the final rejection `RefundsMax`, instead of `Overloaded`. Each partial refund, surcharge and exchange
/// adds one payment record. An exchange of only some of an order's tickets must leave room for a few more records.
pub const REFUNDS_LIMITED: u16 = 6;
/// From this cluster version on, people can join a waiting room with an unverified email address.
pub const UNVERIFIED_JOINS: u16 = 6;
/// From this cluster version on, events can be nights and sale phases of tours.
pub const TOURS: u16 = 6;
/// From this cluster version on, standing sections can be areas, which have their own terms of sale and can share
/// capacity pools. A correction of an event can add areas. A scan can apply to a single day of an event.
pub const AREAS: u16 = 6;
/// From this cluster version on, these rules apply to payments:
///
/// - A payment records which account at the provider it uses.
/// - The provider's id of a payment can be recorded later.
/// - If one attempt results in two payments, the second payment is returned.
/// - A captured payment also counts as authorized.
/// - Refunds in the provider's dashboard can be reported individually.
pub const PAYMENT_ACCOUNTS: u16 = 6;

/// From this cluster version on, a buyer can turn a hold into a reservation that is paid by bank transfer.
pub const BANK_TRANSFERS: u16 = 6;

/// From this cluster version on, orders have a source, and visits are counted by source.
pub const SOURCES: u16 = 6;

/// From this cluster version on, these rules apply:
///
/// - An order's payouts can be suspended while it is unknown whether a movement of its money has succeeded.
/// - A refund that was left for a clerk to pay out can be sent to the payment provider again. The delays between its
///   retries are then measured from that new attempt.
pub const SUSPENSIONS: u16 = 7;
/// From this cluster version on, the provider's ids of refunds are stored, and the paid amount if it is less than the
/// refund.
pub const REFUND_CALLS: u16 = 7;
/// From this cluster version on, a payment by bank transfer can be charged back.
pub const TRANSFERS_REVERSED: u16 = 7;
/// From this cluster version on, store credit is withheld from a ticket refund to cover a chargeback that exceeds the
/// money left in the order.
///
/// Example: a chargeback exceeds the order's remaining money by €30. The buyer returns a ticket that was paid with €50
/// of store credit, and gets back only €20 of credit.
pub const CREDIT_WITHHELD: u16 = 7;
/// From this cluster version on, two limits on unpaid bank transfers apply to all of a buyer's orders at an event or
/// tour together. They limit the number of extras that are reserved but not paid, and the time for which the buyer can
/// keep reservations without paying.
pub const TRANSFER_BUDGETS: u16 = 7;
/// From this cluster version on, each line of an order records whether it is complimentary. When the box office
/// replaces an order with a new order for the same tickets, the tickets keep their prices and ticket types.
pub const LINE_TERMS: u16 = 7;
/// From this cluster version on, seats count against the queue pass with which they were reserved, even after the order
/// has been given to another buyer.
pub const PASSES_COUNTED: u16 = 7;
/// From this cluster version on, tickets that are listed for resale count towards the percentage of a section that a
/// sale phase may fill.
pub const LISTINGS_COUNTED: u16 = 7;
/// From this cluster version on, the end of a resale listing can be changed, also while another order holds its seat.
pub const LISTINGS_RESCHEDULED: u16 = 7;
/// From this cluster version on, these rules apply to rollbacks (restores from a backup, and repairs of a shard):
///
/// - A restore begins a new range of ticket code revisions, so that no code is issued twice.
/// - A repair records the last change in the feed that was not lost.
/// - Waiting rooms record each rollback.
/// - A ballot's draw uses the round of the public randomness beacon that is determined by the end of registration.
pub const ROLLBACKS: u16 = 7;
/// From this cluster version on, a leg in its order's home shard gets the order's extended deadline at once.
pub const HOME_LEGS: u16 = 7;
/// From this cluster version on, a freed seat that is not for sale is blocked before the next message of the same
/// delivery can ask for it.
pub const MESSAGES_SETTLED: u16 = 7;

/// From this cluster version on, the provider's refunds are stored by their ids, and claims, credit and tickets follow
/// from them (ADR 0152).
pub const REFUND_FACTS: u16 = 8;
/// From this cluster version on, the sources of orders have rows of their own, which visits cannot use up.
pub const ORDER_SOURCES: u16 = 8;
/// From this cluster version on, payments with a provider's test keys are marked, and their invoices have a series of
/// their own.
pub const TEST_PAYMENTS: u16 = 8;
/// From this cluster version on, a standing section can have no places, because imported tickets occupy all of them.
pub const IMPORTED_PLACES: u16 = 8;
/// From this cluster version on, a buyer's order can have more than 16 seats of a section, up to the event's limit.
pub const LARGE_ORDERS: u16 = 8;
/// From this cluster version on, the email about a change of seats has a reason of its own, and so repeats no change of
/// the event.
pub const MOVES_MAILED: u16 = 8;
/// From this cluster version on, new events count mailboxes instead of accounts, and their draws limit groups (ADR
/// 0156).
pub const MAILBOXES: u16 = 8;
/// From this cluster version on, a pause of the sale stops the clock of every turn in its waiting room (ADR 0157).
pub const PAUSES_STOP_TURNS: u16 = 8;
/// From this cluster version on, a pay request that is repeated after its decline begins no further attempt.
pub const PAY_REQUESTS: u16 = 8;
/// From this cluster version on, the time is stored at which tickets become void without a posting or a document.
pub const VOID_TIMES: u16 = 8;
/// From this cluster version on, the payout of a transfer that was never sent can be cancelled.
pub const PAYOUTS_CANCELLED: u16 = 8;
