//! Distinction of box office reservations from other orders.

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::backend::read_people;
use ledger::command::VoucherCode;
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::orders::Order;
use ledger::outcome::HeldLeg;
use ledger::{OrderId, Rejection};
use people::People;

/// Whether a clerk has opened the order. Unlike `Order::is_by_office`, this excludes offers to people on the waiting
/// list.
pub fn is_by_clerk(context: &Context, order: &Order) -> bool {
    order.is_by_office() && !read_people(&*context.backend, |people, _| is_offer(people, order))
}

/// Whether the order is the offer that its buyer has on the waiting list.
pub fn is_offer(people: &People, order: &Order) -> bool {
    let list = people.standby_list(order.event);
    let offer = list.and_then(|list| list.entry(order.buyer)?.offer);
    offer.is_some_and(|offer| offer.order == order.id)
}

/// Whether an order is a reservation, which clerks can extend, change and cancel. That is an order that a clerk has
/// opened, or one that its buyer pays by bank transfer.
pub fn is_reservation(context: &Context, order: &Order) -> bool {
    order.is_by_bank_transfer() || is_by_clerk(context, order)
}

/// Reads an expired reservation that can still be renewed (ADR 0113) from the local replica. Returns `None` for any
/// other order.
///
/// The ledger also keeps expired waiting list offers and abandoned counter sales. These are not reservations, so the
/// result for them is `None` too.
pub fn expired(context: &Context, id: OrderId) -> Result<Option<Order>, Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.expired_reservation(id).cloned())?;
    Ok(order.filter(|order| {
        read_people(&*context.backend, |people, _| {
            let is_walk_in = people.person(order.buyer).is_none();
            let has_names = people.answers(order.buyer, id).is_some();
            order.is_by_bank_transfer()
                || people.customer(order.buyer, id).is_some()
                || is_walk_in && (has_names || is_long(order))
        })
    }))
}

/// Whether an order's seats were held for at least 15 minutes. For a box office order without customer details, this
/// distinguishes a reservation from an abandoned sale at the counter.
pub fn is_long(order: &Order) -> bool {
    const RESERVED_MS_MIN: u64 = 15 * 60_000;
    order.until.since_ms(order.opened_at()) >= RESERVED_MS_MIN
}

/// Checks that a new hold may replace this held order.
///
/// # Errors
/// `ORDER_NOT_REPLACEABLE` if that would discard group terms, such as complimentary tickets or a pro forma invoice (ADR
/// 0113). `ORDER_AWAITS_TRANSFER` if the order is paid by bank transfer.
pub(crate) fn require_replaceable(context: &Context, order: &Order) -> Result<(), Problem> {
    if order.is_by_bank_transfer() {
        return Err(rejections::problem(Rejection::OrderAwaitsTransfer).at("replaces"));
    }
    if order.is_by_office() && has_group_terms(context, order) {
        let detail = "the box office changes this order through its `reservation` route";
        return Err(Problem::new(Code::ORDER_NOT_REPLACEABLE, detail).at("replaces"));
    }
    Ok(())
}

fn has_group_terms(context: &Context, order: &Order) -> bool {
    let legs = order.held_legs();
    let seats_in_section = |leg: &HeldLeg| -> usize {
        let same = legs.iter().filter(|it| it.section == leg.section);
        same.map(|it| usize::from(it.seats.count())).sum()
    };
    let is_invoiced = read_people(&*context.backend, |people, _| {
        let file = people.order_file(order.buyer, order.id);
        file.is_some_and(|file| !file.pro_formas.is_empty())
    });
    // A sale at the counter and an offer of the waiting list can be as large, and are changed by replacing them.
    let is_group = is_long(order)
        && is_by_clerk(context, order)
        && legs.iter().any(|leg| seats_in_section(leg) > SEATS_PER_LEG_MAX);
    is_invoiced || has_complimentary(order) || is_group
}

/// Whether the box office has waived the price of some or all tickets.
pub(crate) fn has_complimentary(order: &Order) -> bool {
    order.voucher().map(|used| used.code) == Some(VoucherCode::COMPLIMENTARY)
}
