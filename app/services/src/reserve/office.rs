//! Reservations that the box office makes for a customer.

use std::borrow::Cow;

use api_types::problem::Problem;
use api_types::reserve::{BestAvailable, ReserveRequest, StandingWant};
use bytes::Bytes;
use catalogue::backend::SYSTEM;
use catalogue::{EventRecord, text};
use cluster::route::registrar;
use ledger::command::OfficeOrder;
use ledger::quota::Claimant;
use ledger::{BuyerId, OrderId};
use people::PeopleCommand;
use tokio::time::Instant;

use super::attempts::Attempts;
use super::{Seed, plan};
use crate::Context;

pub struct OfficeWish {
    pub buyer: BuyerId,
    /// Name and address as the clerk has entered them, encrypted.
    pub customer: Option<Bytes>,
    /// A repeated request has the same one.
    pub key: String,
    pub seat_ids: Vec<String>,
    pub general_admission: Vec<StandingWant>,
    pub best_available: Option<BestAvailable>,
    pub office: OfficeOrder,
}

/// Reserves all of the seats, or none.
pub(crate) async fn reserve_at_office(
    context: &Context,
    record: &EventRecord,
    wish: OfficeWish,
) -> Result<OrderId, Problem> {
    let event = record.plan.event;
    let mut seed = seed(context, record, wish.buyer, &wish.key).await?;
    if let Some(known) = seed.find_order(context).await? {
        return Ok(known.id);
    }
    let request = ReserveRequest {
        event_id: text::id(event.0),
        seat_ids: wish.seat_ids,
        general_admission: wish.general_admission,
        best_available: wish.best_available,
        queue_token: None,
        replaces: None,
        voucher: None,
    };
    let record = &*with_standby_seats(record);
    let mut plan = plan::plan(context, record, &request, &seed)?;
    if seed
        .claim_home(context, &record.plan, Claimant::Person(wish.buyer), &plan)
        .await?
    {
        plan = plan::plan(context, record, &request, &seed)?;
    }
    if let Some(profile) = wish.customer {
        // Stored first, because an order without it would show the buyer's own profile to the house.
        for number in 0..plan.attempts.len() {
            let command = PeopleCommand::SetCustomer {
                person: wish.buyer,
                order: seed.order_id(number),
                profile: profile.clone(),
            };
            context.propose_people(command).await?;
        }
        context
            .backend
            .catch_up(SYSTEM, context.config.limits.deadline)
            .await?;
    }
    let attempts = Attempts {
        context,
        record,
        seed: &seed,
        buyer: wish.buyer,
        pass: None,
        plan: &plan,
        instead_of: None,
        voucher: None,
        office: Some(wish.office),
        deadline: Instant::now() + context.config.limits.deadline,
    };
    let opened = attempts.run().await;
    opened
        .map(|opened| opened.id)
        .map_err(|refused| refused.problem)
}

/// The event as the box office sees it, which can sell free seats that are for the people on the standby list.
fn with_standby_seats(record: &EventRecord) -> Cow<'_, EventRecord> {
    if record.plan.rules.standby_sections.is_empty() {
        return Cow::Borrowed(record);
    }
    let mut record = record.clone();
    record.plan.rules.standby_sections.clear();
    Cow::Owned(record)
}

/// Whether a request with this key has opened an order that still exists.
pub(crate) async fn has_order(
    context: &Context,
    record: &EventRecord,
    buyer: BuyerId,
    key: &str,
) -> Result<bool, Problem> {
    let seed = seed(context, record, buyer, key).await?;
    Ok(seed.find_order(context).await?.is_some())
}

async fn seed(
    context: &Context,
    record: &EventRecord,
    buyer: BuyerId,
    key: &str,
) -> Result<Seed, Problem> {
    let (plan, person) = (&record.plan, Claimant::Person(buyer));
    let home = context.current_home(plan, person).await?;
    let home = home.unwrap_or_else(|| registrar(plan, person));
    Ok(Seed::new(
        &*context.backend,
        plan.event,
        buyer,
        home,
        Some(key),
    ))
}
