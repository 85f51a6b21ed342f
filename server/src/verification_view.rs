//! One replica's orders and sold seats, as the verifier compares them between replicas and with clients'
//! records.

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::EventRecord;
use catalogue::seat_ids::seat_id;
use ledger::events::EventPlan;
use ledger::journal::{Account, PostingKind, Totals, unsigned};
use ledger::limits::DAYS_PER_EVENT_MAX;
use ledger::orders::Order;
use ledger::seats::{Section, Shape, Ticket, TicketState};
use ledger::{EventId, Ledger, Money, SectionKey, SectionNo};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// Response of `GET /admin/audit?group=N`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct VerificationView {
    /// Index of the last entry applied.
    pub applied: u64,
    /// The ledger's clock, in ms since the epoch: it decides when holds end.
    #[serde(default)]
    pub now_ms: u64,
    /// SHA-256 of the state, hex.
    pub digest: String,
    /// Orders whose home is this shard, except unpaid ones that have ended and were removed.
    pub orders: Vec<OrderView>,
    pub sections: Vec<SectionView>,
    /// Number of shards with undelivered messages, plus 1 if payments are pending. 0: nothing is in progress.
    #[serde(default)]
    pub owed: usize,
    /// The first violated invariant of the ledger.
    #[serde(default)]
    pub broken: Option<String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct OrderView {
    pub order_id: Uuid,
    /// Keyed hash of the buyer, hex.
    pub buyer: String,
    pub event_id: Uuid,
    pub phase: String,
    /// In minor units of the currency.
    pub amount: u64,
    /// The part of that which the box office has taken, or an exchange has carried over.
    #[serde(default)]
    pub taken_at_office: u64,
    /// What stays with the payment provider for returned tickets: the organizer's part, and money that became credit or
    /// was paid out in another way.
    #[serde(default)]
    pub kept: u64,
    /// Balance of the account `provider` in its postings, in minor units; `None` if it was never paid.
    #[serde(default)]
    pub at_provider: Option<i64>,
    /// The part of that which the provider has to refund, and may have refunded already.
    #[serde(default)]
    pub pending_refunds: u64,
    /// ISO 4217.
    #[serde(default)]
    pub currency: String,
    /// Empty until the order is sold.
    pub tickets: Vec<Uuid>,
    /// Numbers of its invoice and of those for better seats; empty if it has none.
    #[serde(default)]
    pub invoice: Vec<u32>,
    /// Numbers of the corrections of its invoice.
    #[serde(default)]
    pub invoice_corrections: Vec<u32>,
}

/// A section, with the number of its seats in each state.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SectionView {
    pub event_id: Uuid,
    pub section: String,
    pub available: u32,
    pub held: u32,
    pub pinned: u32,
    pub sold: u32,
    pub blocked: u32,
    /// Valid tickets that their holders sell on. Their seats are not among those that are `sold`.
    #[serde(default)]
    pub on_sale: u32,
    pub sold_seats: Vec<SoldView>,
    /// Of a price tier: its own capacity, and those of its area and its days.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub limits: Vec<LimitView>,
}

/// A maximum for the taken places of all sections of an event that state it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LimitView {
    /// Unique within the event, as in `day 2` or `section 5`.
    pub name: String,
    pub capacity: u32,
    /// Whether the event was changed since its creation, which may have lowered the capacity below the taken places.
    pub may_be_lowered: bool,
}

/// The limits of a price tier; none for another section. They are numbered, because the catalogue with their names can
/// lag.
pub fn limits(plan: &EventPlan, section: SectionNo) -> Vec<LimitView> {
    let (Some(planned), Some(area)) = (plan.section(section), plan.area(section)) else {
        return Vec::new();
    };
    let limit = |kind: &str, index: usize, capacity| LimitView {
        name: format!("{kind} {}", index + 1),
        capacity,
        may_be_lowered: plan.version > 1,
    };
    let pools = area.pools.iter().map(|pool| {
        let number = usize::from(pool.number);
        match number.checked_sub(DAYS_PER_EVENT_MAX) {
            Some(area) => limit("area", area, pool.capacity),
            None => limit("day", number, pool.capacity),
        }
    });
    let own = limit("section", section.0.into(), planned.layout.capacity());
    pools.chain([own]).collect()
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SoldView {
    /// Id of the seat; the section's name for a standing place.
    pub seat: String,
    pub order_id: Uuid,
    pub ticket_id: Uuid,
}

/// `record` looks an event up in the catalogue, for the names of sections.
pub fn view(ledger: &Ledger, applied: u64, record: &dyn Fn(EventId) -> Option<Arc<EventRecord>>) -> VerificationView {
    let orders = ledger.orders().into_iter().map(|order| order_view(ledger, order));
    let mut sold: BTreeMap<SectionKey, Vec<Ticket>> = BTreeMap::new();
    for ticket in ledger.tickets().sorted() {
        if ticket.state == TicketState::Valid {
            sold.entry(ticket.section).or_default().push(ticket);
        }
    }
    let mut sections = Vec::new();
    for event in ledger.seats().event_ids() {
        let record = record(event);
        for section in ledger.seats().sections(event) {
            let tickets = sold.remove(&section.key()).unwrap_or_default();
            let mut view = section_view(section, &tickets, record.as_deref());
            view.on_sale = ledger.seats().tickets_on_sale(section.key()).count() as u32;
            if let Some(state) = ledger.event(event) {
                view.limits = limits(&state.plan, section.key().section);
            }
            sections.push(view);
        }
    }
    let outboxes = ledger.outboxes();
    let undelivered = outboxes.filter(|(_, outbox)| !outbox.is_empty()).count();
    let digest = ledger.digest().iter().map(|byte| format!("{byte:02x}")).collect();
    VerificationView {
        applied,
        now_ms: ledger.now().0,
        digest,
        orders: orders.collect(),
        sections,
        owed: undelivered + ledger.payments_due_count().min(1),
        broken: ledger
            .check_invariants()
            .err()
            .map(|violation| format!("{violation:?}")),
    }
}

fn order_view(ledger: &Ledger, order: &Order) -> OrderView {
    let totals = Totals::of(&*ledger.postings(order));
    let (at_provider, pending) = (totals.balance(Account::Provider), totals.money().pending);
    let price = if order.is_paid() { order.amount() } else { Money::ZERO };
    let at_tills = totals.sum(|flow| flow.kind == PostingKind::Payment && flow.debit != Account::Provider)
        - totals.sum(|flow| flow.kind == PostingKind::Refund && flow.credit == Account::Owed);
    let taken_at_office = unsigned(at_tills).min(price);
    let invoice = order.invoice();
    OrderView {
        order_id: Uuid::from_u128(order.id.0),
        buyer: format!("{:032x}", order.buyer.0),
        event_id: Uuid::from_u128(order.event.0),
        phase: format!("{:?}", order.phase()).to_lowercase(),
        amount: order.amount().0,
        taken_at_office: taken_at_office.0,
        kept: unsigned(at_provider - pending.signed() - (price - taken_at_office).signed()).0,
        at_provider: i64::try_from(at_provider).ok().filter(|_| order.was_paid()),
        pending_refunds: pending.0,
        currency: ledger.event(order.event).map_or_else(String::new, |event| {
            let letters = event.plan.rules.currency;
            letters.into_iter().map(char::from).collect()
        }),
        tickets: order.tickets().map(|ticket| Uuid::from_u128(ticket.0)).collect(),
        invoice: invoice
            .iter()
            .flat_map(|invoice| invoice.invoice_numbers())
            .map(|issued| issued.number)
            .collect(),
        invoice_corrections: invoice
            .iter()
            .flat_map(|invoice| invoice.correction_numbers())
            .map(|issued| issued.number)
            .collect(),
    }
}

fn section_view(section: &Section, tickets: &[Ticket], record: Option<&EventRecord>) -> SectionView {
    let (key, counts) = (section.key(), section.counts());
    let name = record.map_or_else(
        || format!("#{}", key.section.0),
        |record| record.section_name(key.section).to_owned(),
    );
    let sold = tickets.iter().map(|ticket| SoldView {
        seat: match (ticket.seat, section.shape()) {
            (Some(seat), Shape::Seated { seats_per_row, .. }) => seat_id(&name, seats_per_row, seat),
            _ => name.clone(),
        },
        order_id: Uuid::from_u128(ticket.order.0),
        ticket_id: Uuid::from_u128(ticket.id.0),
    });
    SectionView {
        event_id: Uuid::from_u128(key.event.0),
        sold_seats: sold.collect(),
        section: name,
        available: counts.available,
        held: counts.held,
        pinned: counts.pinned,
        sold: counts.sold,
        blocked: counts.blocked,
        on_sale: 0,
        limits: Vec::new(),
    }
}
