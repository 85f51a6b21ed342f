//! Consent to news that is given with a purchase.
//!
//! The people's store has it as pending before the payment begins. A job of the system group's leader puts it into
//! force when the order is sold, and drops it when the order ends unpaid. Each step can be repeated, so no crash loses
//! the consent of a paid order.
//!
//! The paid order's page cannot store it, because buyers who pay by transfer or close the tab never see that page. A
//! payment waits up to two seconds for the pending consent, and then goes ahead.

use std::time::Duration;

use api_types::news::OrderConsentRequest;
use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use catalogue::backend::read_people;
use futures::future::{BoxFuture, join_all};
use ledger::{BuyerId, OrderId};
use people::{HouseId, PENDING_CONSENTS_VERSION, PendingConsent, PeopleCommand};

use crate::accounts::news::consent::{self, Checked};
use crate::orders::{FoundOrder, find};

const PASS_INTERVAL: Duration = Duration::from_millis(500);
const CONCURRENT_MAX: usize = 256;

/// Replaces or removes the consent that waits for the payment of the caller's order.
///
/// # Errors
/// As [`consent::give`].
pub async fn set(context: &Context, caller: Caller, id: &str, request: OrderConsentRequest) -> Result<(), Problem> {
    let person = caller.require_buyer()?;
    let found = find::find_own(context, id, person).await?;
    let house = HouseId(context.event(found.event())?.organizer);
    consent::require_current(context, &caller).await?;
    let Some(request) = request.consent else {
        return match pending(context, person, found.id()) {
            Some(pending) => remove(context, pending).await,
            None => Ok(()),
        };
    };
    if context.backend.version() < PENDING_CONSENTS_VERSION {
        let event = catalogue::text::id(found.event().0);
        return consent::give(context, caller, &event, request).await;
    }
    let Checked::New { revoked_at } = consent::check(context, (house, person), &request)? else {
        return Ok(());
    };
    let command = PeopleCommand::SetPendingConsent(PendingConsent {
        person,
        order: found.id(),
        house,
        wording: request.wording,
        revoked_at,
    });
    context.propose_people(command).await.map(drop)
}

/// Settles pending consents until it is dropped.
pub fn run(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        loop {
            settle_all(&context).await;
            tokio::time::sleep(PASS_INTERVAL).await;
        }
    })
}

/// One pass. The next one repeats what has failed.
pub fn settle_all(context: &Context) -> BoxFuture<'_, ()> {
    Box::pin(async move {
        let all: Vec<_> = read_people(&*context.backend, |people, _| {
            let all = people.pending_consents();
            all.map(|it| (it.person, it.order)).collect()
        });
        for chunk in all.chunks(CONCURRENT_MAX) {
            let mut running = Vec::new();
            for &(person, order) in chunk {
                running.push(settle(context, person, order));
            }
            for problem in join_all(running).await.into_iter().filter_map(Result::err) {
                tracing::debug!(why = problem.detail(), "a consent to news stays pending");
            }
        }
    })
}

async fn settle(context: &Context, person: BuyerId, order: OrderId) -> Result<(), Problem> {
    let (mut found, _) = find::read_local(context, order)?;
    if found.is_none() {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(order.home(), deadline).await?;
        (found, _) = find::read_local(context, order)?;
    }
    let is_sold = match found {
        Some(FoundOrder::Open(order)) if !order.is_sold() => return Ok(()),
        Some(FoundOrder::Open(_)) => true,
        Some(FoundOrder::Closed(_)) | None => false,
    };
    let Some(pending) = pending(context, person, order) else {
        return Ok(());
    };
    if is_sold {
        let (key, wording) = ((pending.house, person), pending.wording.clone());
        // A rejection is final: the person has revoked or was erased since, or the house's share is full.
        if let Err(why) = consent::store(context, key, wording, pending.revoked_at).await? {
            tracing::info!(%order, ?why, "the consent to news of a paid order was refused");
        }
    }
    remove(context, pending).await
}

fn pending(context: &Context, person: BuyerId, order: OrderId) -> Option<PendingConsent> {
    read_people(&*context.backend, |people, _| {
        people.pending_consent(person, order).cloned()
    })
}

async fn remove(context: &Context, mut pending: PendingConsent) -> Result<(), Problem> {
    pending.wording.clear();
    let command = PeopleCommand::SetPendingConsent(pending);
    context.propose_people(command).await.map(drop)
}
