//! Reservations that the box office makes for a customer.

use std::borrow::Cow;

use api_types::problem::{Code, Problem};
use api_types::reserve::{BestAvailable, ReserveRequest, StandingWant};
use base::auth::AuditContext;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use cluster::route::registrar;
use ledger::command::{OfficeOrder, VoucherCode};
use ledger::limits::LEGS_PER_ORDER_MAX;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::{BuyerId, OrderId, Rejection};
use people::PeopleCommand;
use tokio::time::Instant;

use super::attempts::Attempts;
use super::tiers::tier_instead_of;
use super::{Seed, plan, replace};
use crate::orders::find::with_event;
use crate::orders::reservation::{is_by_clerk, require_replaceable};
use crate::orders::{FoundOrder, unknown_order};

pub struct OfficeWish {
    pub buyer: BuyerId,
    /// The customer's name and email address as the clerk has entered them, encrypted.
    pub customer: Option<Bytes>,
    /// The idempotency key, which is the same for a repeated request.
    pub key: String,
    pub seat_ids: Vec<String>,
    pub general_admission: Vec<StandingWant>,
    pub best_available: Option<BestAvailable>,
    /// Id of an unpaid box office order that this one replaces. If the request names no seats, it takes over that
    /// order's seats.
    pub replaces: Option<String>,
    pub office: OfficeOrder,
}

/// Opens a box office reservation with all of the requested seats, or fails and holds none.
pub async fn reserve_at_office(
    context: &Context,
    audit: &AuditContext,
    record: &EventRecord,
    wish: OfficeWish,
) -> Result<OrderId, Problem> {
    let event = record.plan.event;
    let mut seed = seed(context, record, wish.buyer, &wish.key).await?;
    if let Some(known) = seed.find_order(context).await? {
        return Ok(known.id);
    }
    context.require_known_seats(record)?;
    let record = &*with_standby_seats(record);
    let earlier = match &wish.replaces {
        Some(id) => {
            let found = replaced(context, record, id).await;
            Some(found.map_err(|problem| problem.at("replaces"))?)
        }
        None => None,
    };
    let lines = earlier.as_deref().map_or(Vec::new(), Order::lines);
    let own = Vec::from_iter(lines.iter().map(|line| line.section));
    let mut general_admission = wish.general_admission;
    for want in general_admission.iter_mut().take(LEGS_PER_ORDER_MAX) {
        if let Some(named) = record.section_no(&want.section) {
            let tier = tier_instead_of(context, record, named, want.count.into(), &own)?;
            record.section_name(tier).clone_into(&mut want.section);
        }
    }
    let names_seats = !wish.seat_ids.is_empty() || !general_admission.is_empty() || wish.best_available.is_some();
    let request = ReserveRequest {
        event_id: text::id(event.0),
        seat_ids: wish.seat_ids,
        general_admission,
        best_available: wish.best_available,
        ticket_types: None,
        queue_token: None,
        replaces: None,
        voucher: None,
        source: None,
    };
    let plan_for = |seed: &Seed| match &earlier {
        Some(earlier) if !names_seats => Ok(replace::same_seats(earlier)),
        _ => plan::for_office(context, record, &request, seed),
    };
    let mut plan = plan_for(&seed)?;
    // In the home of the earlier order, one command can decide about both.
    let home = earlier.as_ref().map(|it| it.id.home()).or(plan.first_shard());
    if seed
        .claim_home(context, &record.plan, Claimant::Person(wish.buyer), home)
        .await?
    {
        plan = plan_for(&seed)?;
    }
    let mut unused = Vec::new();
    if let Some(profile) = wish.customer {
        // Stored first, because an order without it would show the buyer's own profile to the house.
        for number in 0..plan.attempts.len() {
            let command = PeopleCommand::SetCustomer {
                person: wish.buyer,
                order: seed.order_id(number),
                profile: profile.clone(),
            };
            context.store_for(event, None, command).await?;
            unused.push(seed.order_id(number));
        }
        context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    }
    let mut attempts = Attempts {
        context,
        record,
        seed: &seed,
        buyer: wish.buyer,
        pass: None,
        plan: &plan,
        instead_of: None,
        voucher: earlier.as_deref().and_then(|it| kept_code(context, it, wish.buyer)),
        office: Some(wish.office),
        audit: Some((context, audit)),
        source: earlier.as_ref().map(|it| it.source).unwrap_or_default(),
        deadline: Instant::now() + context.config.limits.deadline,
    };
    if let Some(earlier) = &earlier {
        if is_one_command(&attempts, earlier) {
            attempts.instead_of = Some(earlier.id);
        } else if names_seats {
            // A refusal of the other seats would leave the customer without any.
            let detail = "change the customer first, and then the seats";
            return Err(Problem::new(Code::ORDER_NOT_REPLACEABLE, detail));
        } else {
            release_first(&attempts, earlier).await?;
        }
    }
    let opened = attempts.run().await;
    let order = opened.map_err(|refused| refused.problem)?.id;
    unused.retain(|id| *id != order);
    context.forget_orders(wish.buyer, unused).await;
    if let Some(earlier) = earlier.filter(|earlier| earlier.id != order) {
        context.forget_orders(earlier.buyer, vec![earlier.id]).await;
    }
    Ok(order)
}

/// Looks up the unpaid box office reservation that a new reservation replaces. The clerk needs only the right to cancel
/// the old reservation, because the new reservation takes over nothing but its seats.
async fn replaced(context: &Context, record: &EventRecord, id: &str) -> Result<Box<Order>, Problem> {
    let (found, _) = with_event(context, id, true).await?;
    if found.event() != record.plan.event {
        return Err(unknown_order());
    }
    match found {
        FoundOrder::Closed(_) => Err(Problem::new(Code::ORDER_OVER, "the order is over")),
        FoundOrder::Open(order) if !is_by_clerk(context, &order) => {
            let detail = "only reservations of the box office";
            Err(Problem::new(Code::FORBIDDEN, detail))
        }
        FoundOrder::Open(order) if order.phase() == OrderPhase::Held => {
            require_replaceable(context, &order).map(|()| order)
        }
        FoundOrder::Open(_) => Err(rejections::problem(Rejection::OrderInPayment)),
    }
}

/// The promo code that a new box office order inherits from the order `earlier`, which it replaces. The code is
/// inherited if both orders have the same buyer. An anonymous customer gets a new buyer id for each order, so the ids
/// cannot be compared; the code is therefore always inherited if `earlier` has no customer details.
fn kept_code(context: &Context, earlier: &Order, buyer: BuyerId) -> Option<VoucherCode> {
    let code = earlier.voucher()?.code;
    let is_anonymous = read_people(&*context.backend, |people, _| {
        people.customer(earlier.buyer, earlier.id).is_none()
    });
    (earlier.buyer == buyer || is_anonymous).then_some(code)
}

/// Whether one log entry can both open the new order and end the order `earlier`. Both orders must have the same home
/// shard.
fn is_one_command(attempts: &Attempts<'_>, earlier: &Order) -> bool {
    attempts.seed.home == earlier.id.home()
}

/// Cancels the order `earlier` and waits until its seats are available, so that the order that replaces it can hold
/// them. Another buyer can take the seats before the new order does.
async fn release_first(attempts: &Attempts<'_>, earlier: &Order) -> Result<(), Problem> {
    if attempts.record.plan.rules.release_window_ms > 0 {
        let detail = "in this sale, released seats are available to others first";
        return Err(Problem::new(Code::ORDER_NOT_REPLACEABLE, detail));
    }
    attempts.record_sale(0).await?;
    replace::end(attempts, earlier).await?;
    replace::wait_until_free(attempts, earlier).await;
    Ok(())
}

/// Returns the event's record without the rule that reserves sections for the waiting list. The box office uses this
/// record, because it may also sell the seats of those sections.
fn with_standby_seats(record: &EventRecord) -> Cow<'_, EventRecord> {
    if record.plan.rules.standby_sections.is_empty() {
        return Cow::Borrowed(record);
    }
    let mut record = record.clone();
    record.plan.rules.standby_sections.clear();
    Cow::Owned(record)
}

/// Whether a box office request with the idempotency key `key` has opened an order that still exists.
pub async fn has_order(context: &Context, record: &EventRecord, buyer: BuyerId, key: &str) -> Result<bool, Problem> {
    let seed = seed(context, record, buyer, key).await?;
    Ok(seed.find_order(context).await?.is_some())
}

pub(super) async fn seed(context: &Context, record: &EventRecord, buyer: BuyerId, key: &str) -> Result<Seed, Problem> {
    let (plan, person) = (&record.plan, Claimant::Person(buyer));
    let home = context.current_home(plan, person).await?;
    let home = home.unwrap_or_else(|| registrar(plan, person));
    Ok(Seed::new(&*context.backend, plan.event, buyer, home, Some(key)))
}
