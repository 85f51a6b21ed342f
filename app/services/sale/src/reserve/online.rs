//! The workflow in which a buyer holds seats online.
//!
//! The futures of rarely used steps are boxed. Otherwise they would enlarge the future that every request allocates and
//! copies.

use std::time::Duration;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::reserve::{ReserveAnswer, ReserveRequest};
use base::halls::Places;
use base::identity::Caller;
use base::sources::SourceName;
use base::{SaleContext, idempotency};
use catalogue::{EventRecord, text};
use cluster::route::registrar;
use ledger::command::VoucherCode;
use ledger::events::ALL_PERCENT;
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::quotas::Claimant;
use ledger::{BuyerId, EventId, Money, OrderId, SeatNo, SectionNo, SourceId};
use probes::planted;
use tokio::time::Instant;

use super::attempts::{Attempts, Opened};
use super::open_order::{HeldOrder, close_refused, outcome_unknown};
use super::plan::{self, Plan, named_seat};
use super::{Seed, extras, orphan_seats, replace, ticket_types, tiers, with_voucher};
use crate::events::sale_state::check_end;
use crate::orders::seat_view::{held_seat_views, order_seat_views};
use crate::orders::{FoundOrder, keep_answers, wait_until_held};
use crate::queue::{self, Admitted};

/// The longest time for which a hold waits for the people's store.
const ANSWERS_KEPT_WITHIN: Duration = Duration::from_secs(2);

/// Holds all requested seats for the caller, or none. A repeated request with the same `key` returns the same order.
///
/// # Errors
/// After `OUTCOME_UNKNOWN` the order may exist.
pub async fn reserve(
    context: &SaleContext,
    caller: &Caller,
    key: Option<&str>,
    request: &ReserveRequest,
) -> Result<ReserveAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    if let Some(earlier) = &request.replaces {
        return Box::pin(reserve_instead(context, caller, key, request, earlier)).await;
    }
    if request.ticket_types.is_some() {
        return Box::pin(ticket_types::reserve(context, caller, key, request)).await;
    }
    hold_seats(context, caller, buyer, key, request).await
}

/// Holds seats instead of the order `earlier`, and gives its names and answers to the new order. The hold succeeds even
/// if that fails, because the buyer can answer again.
async fn reserve_instead(
    sale: &SaleContext,
    caller: &Caller,
    key: Option<&str>,
    request: &ReserveRequest,
    earlier: &str,
) -> Result<ReserveAnswer, Problem> {
    let (buyer, event) = (caller.require_buyer()?, requested_event(request)?);
    let record = sale.event_on_sale(event)?;
    // The ledger does not keep the tickets of a replaced order, so they are read first.
    let asked = if record.details.questions.is_empty() {
        None
    } else {
        replace::replaced(&sale.core()?, event, buyer, earlier).await?
    };
    let answer = match request.ticket_types {
        Some(_) => Box::pin(ticket_types::reserve(sale, caller, key, request)).await?,
        None => hold_seats(sale, caller, buyer, key, request).await?,
    };
    if let Some(earlier) = asked
        && let Some(new) = text::parse_order(&answer.order_id).filter(|new| *new != earlier.id)
    {
        let context = sale.core()?;
        let kept = keep_answers(&context, &record, &earlier, new);
        let kept = tokio::time::timeout(ANSWERS_KEPT_WITHIN, kept).await;
        if !matches!(kept, Ok(Ok(()))) {
            tracing::warn!(order = %new, outcome = ?kept, "the answers of a replaced order may not be copied");
        }
    }
    Ok(answer)
}

pub(super) fn requested_event(request: &ReserveRequest) -> Result<EventId, Problem> {
    text::parse_event(&request.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))
}

/// Holds the seats that a request asks for. The request's field `ticket_types` is ignored, because ticket types are set
/// by a separate command after the hold.
pub(super) async fn hold_seats(
    context: &SaleContext,
    caller: &Caller,
    buyer: BuyerId,
    key: Option<&str>,
    request: &ReserveRequest,
) -> Result<ReserveAnswer, Problem> {
    let event = requested_event(request)?;
    let record = context.event_on_sale(event)?;
    let is_over = check_end(&record, context.backend.now());
    let person = home_owner(buyer, key);
    let home = match context.known_home(&record.plan, person) {
        // These requests look for an earlier order before they propose one.
        None if key.is_some() && (is_over.is_err() || depends_on_state(&record, request)) => {
            Box::pin(context.current_home(&record.plan, person)).await?
        }
        known => known,
    };
    let shard = home.unwrap_or_else(|| registrar(&record.plan, person));
    let seed = Seed::new(&*context.backend, event, buyer, shard, key);
    // A repeated request gets its order also after the sale has ended.
    if let Err(over) = is_over
        && Box::pin(seed.find_order(context)).await?.is_none()
    {
        return Err(over);
    }
    if depends_on_state(&record, request) {
        // A front node has to find out before it proposes anything that it must forward this request.
        context.read(seed.home, |_, _| ())?;
    }
    let replaced = match &request.replaces {
        Some(id) => Box::pin(replace::replaced(&context.core()?, event, buyer, id)).await?,
        None => None,
    };
    let mut hold = HoldRequest {
        context,
        record: &record,
        request,
        seed,
        buyer,
        replaced: replaced.as_deref(),
        voucher: with_voucher::find(context, caller, &record, request, replaced.as_deref())?,
    };
    let places = Places::of(context, &record)?;
    if depends_on_state(&record, request)
        && let Some(order) = Box::pin(hold.find_repeated()).await?
    {
        return Ok(answer_at_order_prices(&places, &order));
    }
    let pass = hold.pass();
    let ceiling_percent = match &pass {
        Ok(Some(admitted)) => admitted.ceiling_percent,
        _ => ALL_PERCENT,
    };
    let mut plan = hold.plan(ceiling_percent)?;
    let has_areas = !record.details.areas.is_empty();
    let pass = if has_areas && !record.plan.needs_pass(plan.first_legs()) && !plan.best_available {
        None
    } else {
        pass?
    };
    if has_areas && let Some(order) = Box::pin(hold.check_extras()).await? {
        return Ok(answer_at_order_prices(&places, &order));
    }
    let wanted = plan.first_shard();
    let linked = context.link_mailbox(&record.plan, caller, wanted.unwrap_or(shard));
    let wanted = linked.await?.or(wanted);
    if home.is_none() {
        let claim = hold.seed.claim_home(context, &record.plan, person, wanted);
        if Box::pin(claim).await? && plan.best_available {
            plan = hold.plan(ceiling_percent)?;
        }
    }
    let opened = hold.hold(&plan, pass).await?;
    if has_areas && extras::are_alone(&record, request) {
        Box::pin(hold.confirm_extras(opened.id)).await?;
    }
    if (hold.voucher.is_some() || has_areas && hold.replaced.is_some())
        && let FoundOrder::Open(order) = Box::pin(wait_until_held(&context.core()?, opened.id, buyer)).await?
    {
        return Ok(answer_at_order_prices(&places, &order));
    }
    Ok(answer_at_section_prices(&places, opened.id, &opened.held))
}

/// Whether the command for a hold request depends on state that can change, such as the available seats or the buyer's
/// existing order. If so, a retry of the request could produce a different command. The retry therefore has to check
/// first whether the original request has already opened an order.
fn depends_on_state(record: &EventRecord, request: &ReserveRequest) -> bool {
    request.has_exceptions()
        || request.replaces.is_some()
        || request.voucher.is_some()
        || !record.plan.rules.standby_sections.is_empty()
        || !record.details.areas.is_empty()
            && match request.best_available {
                Some(_) => record.details.areas.iter().any(|it| !it.is_extra()),
                None => extras::are_alone(record, request),
            }
}

/// The value from which a buyer's home shard is chosen. It depends only on the buyer, so that all of the buyer's orders
/// have the same home shard, which can then enforce the buyer's purchase limit.
fn home_owner(mut buyer: BuyerId, key: Option<&str>) -> Claimant {
    planted!(HomeByRequest => buyer.0 ^= key.iter().flat_map(|key| key.bytes()).map(u128::from).sum::<u128>());
    Claimant::Person(buyer)
}

/// A request to hold seats, together with its event, its promo code and the order that it replaces.
struct HoldRequest<'a> {
    context: &'a SaleContext,
    record: &'a EventRecord,
    request: &'a ReserveRequest,
    seed: Seed,
    buyer: BuyerId,
    /// The buyer's unpaid order that the new order replaces; `None` if the request replaces none.
    replaced: Option<&'a Order>,
    voucher: Option<VoucherCode>,
}

impl HoldRequest<'_> {
    /// Finds the open order that an earlier hold request with the same `Idempotency-Key` has created; `None` if there
    /// is no such order.
    async fn find_repeated(&self) -> Result<Option<Box<Order>>, Problem> {
        let Some(id) = self.seed.find_order(self.context).await?.map(|order| order.id) else {
            return Ok(None);
        };
        // Other shards may still hold their seats for it.
        let found = wait_until_held(&self.context.core()?, id, self.buyer).await;
        let FoundOrder::Open(order) = found.map_err(|_| outcome_unknown(id))? else {
            return Ok(None);
        };
        // The ledger does not see this request, so it cannot compare it with the first one.
        if order.phase() == OrderPhase::Held && !can_result_in(self.request, self.record, &order) {
            return Err(idempotency::reused());
        }
        Ok(Some(order))
    }

    /// Checks that the requested extras are within their quantity limits. Returns `None` if they are, and the hold can
    /// proceed. If a limit was lowered after an earlier try of the same request had opened an order, returns that order
    /// instead of an error.
    async fn check_extras(&self) -> Result<Option<Box<Order>>, Problem> {
        if let Err(problem) = extras::check_max(self.record, self.request) {
            return self.find_repeated().await?.map(Some).ok_or(problem);
        }
        if extras::are_alone(self.record, self.request) {
            let (context, replaced) = (self.context.core()?, self.replaced.map(|it| it.id));
            extras::check_alone(&context, self.record, self.request, self.buyer, replaced).await?;
        }
        Ok(None)
    }

    /// Checks the quantity limits again after an order of extras was opened, and closes the order if a limit is
    /// exceeded. Concurrent requests can each pass the first check, [`Self::check_extras`], and still exceed a limit
    /// together.
    async fn confirm_extras(&self, order: OrderId) -> Result<(), Problem> {
        let context = self.context.core()?;
        match extras::check_alone(&context, self.record, self.request, self.buyer, Some(order)).await {
            Err(problem) if problem.code().status.is_client_error() => {
                close_refused(self.context, order, self.buyer).await;
                Err(problem)
            }
            checked => checked.map_err(|_| outcome_unknown(order)),
        }
    }

    /// Plans the attempts to hold seats for a buyer's request: for each attempt, which seats to request from which
    /// shard. If the event forbids orphan seats (single available seats between taken ones), the plan is also checked
    /// against that rule.
    fn plan(&self, ceiling_percent: u8) -> Result<Plan, Problem> {
        let Self {
            context,
            record,
            request,
            ref seed,
            ..
        } = *self;
        let plan = match with_voucher::kept_plan(context, record, request, self.voucher, seed)? {
            Some(plan) => plan,
            None => plan::plan(context, record, request, seed, ceiling_percent)?,
        };
        if record.details.no_single_seats {
            orphan_seats::check(context, record, &plan, self.replaced)?;
        }
        Ok(plan)
    }

    /// Checks the buyer's queue pass from the waiting room. `None` if none is needed: there is no waiting room, or a
    /// presale code applies.
    fn pass(&self) -> Result<Option<Admitted>, Problem> {
        if with_voucher::opens_early(self.record, self.voucher, self.context.backend.now()) {
            return Ok(None);
        }
        let token = self.request.queue_token.as_deref();
        queue::check_pass(self.context, self.record, self.buyer, token)
    }

    /// The tracking source of the new order: the replaced order's if it has one, or else the request's.
    fn source(&self) -> SourceId {
        let named = self.request.source.as_deref().and_then(SourceName::parse);
        let named = named.map(|name| self.context.source_of_order(self.record, &name));
        let earlier = self.replaced.map(|it| it.source).unwrap_or_default();
        earlier.or(named.unwrap_or_default())
    }

    /// Opens the order and holds its seats.
    async fn hold(&self, plan: &Plan, admitted: Option<Admitted>) -> Result<Opened, Problem> {
        let attempts = Attempts {
            context: self.context,
            record: self.record,
            seed: &self.seed,
            buyer: self.buyer,
            pass: admitted.map(|it| it.pass),
            plan,
            instead_of: None,
            voucher: self.voucher,
            office: None,
            audit: None,
            source: self.source(),
            deadline: Instant::now() + self.context.config.limits.deadline,
        };
        let opened = match self.replaced {
            Some(replaced) => Box::pin(replace::open_instead(&attempts, replaced)).await,
            None => attempts.run().await.map_err(|refused| refused.problem),
        };
        opened.map_err(|problem| {
            let percent = admitted.map_or(ALL_PERCENT, |it| it.ceiling_percent);
            let named = if plan.best_available { &[] } else { plan.first_legs() };
            tiers::explain(self.context, self.record, problem, named, self.replaced, percent)
        })
    }
}

/// Whether a held order matches this request: the order has the requested number of seats, and includes every seat that
/// the request names.
fn can_result_in(request: &ReserveRequest, record: &EventRecord, order: &Order) -> bool {
    let best = request.best_available.iter().map(|best| best.count);
    let counts = best.chain(request.general_admission.iter().map(|want| want.count));
    let count = counts.map(usize::from).sum::<usize>() + request.seat_ids.len();
    let legs = order.held_legs();
    let is_held = |(section, seat): (SectionNo, SeatNo)| {
        legs.iter().any(|leg| {
            leg.section == section
                && matches!(&leg.seats, LegSeats::Numbered(seats) if seats.as_slice().contains(&seat))
        })
    };
    let mut named = request.seat_ids.iter().map(|id| named_seat(record, id));
    count == usize::from(order.seat_count()) && named.all(|seat| seat.is_some_and(is_held))
}

/// The response to a hold, with the prices from the order instead of the list prices of its sections. With a promo code
/// of 10 %, a seat of €50 is shown at €45.
pub(super) fn answer_at_order_prices(places: &Places<'_>, order: &Order) -> ReserveAnswer {
    ReserveAnswer {
        order_id: text::id(order.id.0),
        held_until: text::time(order.until),
        seats: order_seat_views(places, order),
        price: Price::of(places.record(), order.amount().0),
    }
}

fn answer_at_section_prices(places: &Places<'_>, order: OrderId, held: &HeldOrder) -> ReserveAnswer {
    let prices = held.legs.iter().map(|leg| leg.price_each.times(leg.seats.count()));
    let amount: Money = prices.sum();
    ReserveAnswer {
        order_id: text::id(order.0),
        held_until: text::time(held.until),
        seats: held_seat_views(places, &held.legs),
        price: Price::of(places.record(), amount.0),
    }
}
