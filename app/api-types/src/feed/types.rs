//! The types of facts. Filters accept these names, and the manual's reference is generated from the table.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FactType {
    /// The member `type`. It never changes.
    pub name: &'static str,
    /// A sentence for the manual.
    pub description: &'static str,
    /// The members that it can have in addition to those of all facts.
    pub fields: &'static [&'static str],
}

impl FactType {
    pub fn named(name: &str) -> Option<&'static Self> {
        FACT_TYPES.iter().find(|known| known.name == name)
    }
}

const fn row(name: &'static str, fields: &'static [&'static str], description: &'static str) -> FactType {
    FactType {
        name,
        description,
        fields,
    }
}

const ORDER: &[&str] = &["order_id", "buyer"];
const UNTIL: &[&str] = &["order_id", "buyer", "until"];
const ATTEMPT: &[&str] = &["order_id", "buyer", "attempt"];
const AMOUNT: &[&str] = &["order_id", "buyer", "amount", "currency"];
const SEATS: &[&str] = &["order_id", "buyer", "section", "seats", "places"];
#[rustfmt::skip] // one list a line
const TICKETS: &[&str] = &["order_id", "buyer", "section", "seats", "places", "ticket_ids"];
const SCAN: &[&str] = &["ticket_ids", "scanned_at"];

#[rustfmt::skip] // one type a line
pub const FACT_TYPES: &[FactType] = &[
    row("event_created", &["event"], "An event was published."),
    row("event_changed", &["event"], "Staff have changed the event's details, prices, promo codes, blocked seats or the state of its sale."),
    row("event_deleted", &["event"], "The event was deleted."),
    row("phase_created", &["event"], "A sale phase was added to a tour. Its id takes the place of the event's, also in the facts of its waiting room."),
    row("phase_changed", &["event"], "Staff have changed a sale phase or its lists."),
    row("phase_deleted", &["event"], "The sale phase was deleted."),
    row("queue_joined", &["value"], "People have joined the waiting room. The value counts all who have joined."),
    row("queue_drawn", &["value"], "The queue was drawn. The value counts the people in the draw."),
    row("queue_admitted", &["value"], "People were admitted from the waiting room. The value counts all who were admitted."),
    row("order_opened", ORDER, "A reservation has begun."),
    row("order_held", UNTIL, "All seats of the order are held."),
    row("order_extended", UNTIL, "The hold was extended after an outage or by the box office, or shortened because its event ends earlier."),
    row("payment_started", &["order_id", "buyer", "attempt", "amount", "currency"], "A payment attempt has begun."),
    row("payment_declined", ATTEMPT, "The payment was declined."),
    row("payment_in_doubt", ATTEMPT, "The outcome of the payment is not known yet."),
    row("buyer_must_act", UNTIL, "The buyer has to confirm the payment, for example with their bank."),
    row("order_committed", ORDER, "The sale is decided, and the payment is being captured."),
    row("order_paid", AMOUNT, "The payment is captured, and the tickets are issued."),
    row("order_booked", &["order_id", "buyer", "booking"], "An order was paid, or its tickets, payments, postings or invoices have changed."),
    row("order_corrected", ORDER, "Names on tickets, answers, the address for emails or a reservation's billing address were changed. Read the order again."),
    row("order_closed", &["order_id", "buyer", "why"], "The order has ended unpaid: it was cancelled, has expired or has failed."),
    row("refund_started", ORDER, "The refund of a whole order has begun."),
    row("order_refunded", ORDER, "The whole order is refunded."),
    row("tickets_refunded", AMOUNT, "Some tickets of the order are being refunded."),
    row("refund_failed", AMOUNT, "The payment provider has not carried out a refund."),
    row("credit_added", AMOUNT, "The buyer's credit has increased by the amount."),
    row("credit_deducted", AMOUNT, "Credit was spent, paid out or withdrawn."),
    row("tickets_moved", AMOUNT, "Tickets got other seats. The amount is the order's new price."),
    row("seats_held", SEATS, "Seats were held."),
    row("seats_pinned", SEATS, "Held seats stop expiring during a payment."),
    row("seats_unpinned", SEATS, "Held seats expire again after a payment that did not succeed."),
    row("seats_freed", SEATS, "Held seats were released."),
    row("seats_sold", TICKETS, "Seats were sold, and their tickets issued."),
    row("sale_revoked", TICKETS, "Sold seats are available again, and their tickets are void."),
    row("seat_returned", TICKETS, "One sold seat is available again, and its ticket is void."),
    row("ticket_on_sale", TICKETS, "A ticket was listed for resale."),
    row("ticket_off_sale", TICKETS, "A resale listing was removed."),
    row("ticket_resold", TICKETS, "A listed ticket was resold, and is void."),
    row("ticket_offered", &["ticket_ids", "recipient", "until"], "The holder has begun a transfer."),
    row("ticket_offer_cancelled", &["ticket_ids"], "A transfer was cancelled."),
    row("ticket_passed_on", &["ticket_ids", "recipient", "value"], "A ticket was transferred. The value is the revision of its new code."),
    row("ticket_renewed", &["ticket_ids", "value"], "A ticket got a new code. The value is its revision."),
    row("ticket_used", SCAN, "The holder has entered."),
    row("ticket_left", SCAN, "The holder has left."),
    row("ticket_used_again", SCAN, "A ticket was admitted although it had been scanned already."),
    row("scan_undone", SCAN, "A scan was undone. The scan itself may never have arrived."),
    row("ticket_imported", &["ticket_ids"], "A ticket of another system was imported."),
    row("imported_ticket_void", &["ticket_ids"], "An imported ticket was voided."),
];
