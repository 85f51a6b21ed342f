//! Sales that a restore pauses: those of events that were cancelled after the backup, and all while the lost payments
//! are unknown.
//!
//! They are ordinary pauses, which an organizer can end. Their audit records give the reason.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use catalogue::{CatalogueCommand, EventRecord, text};
use ledger::EventId;
use ledger::events::Sale;
use ledger::payments::Purpose;
use sale::events::sale_state;

use super::{change_catalogue, cut_of, own_entry, scan_shards};

const PAUSE_ACTION: &str = "sale.pause";
const RESUME_ACTION: &str = "sale.resume";
const CANCELLED: &str = "it was cancelled after the backup";
const UNREAD: &str = "the payments after the backup have not been read";

/// The events with a refund for their cancellation that was recorded after the cut, although the catalogue has no
/// cancellation.
pub(super) async fn cancelled_events(context: &Context) -> Result<BTreeSet<EventId>, Problem> {
    let found = scan_shards(context, |context, ledger| {
        let cut = cut_of(context, ledger.shard());
        let mut parts = ledger.attempts_after(None, usize::MAX);
        parts.retain(|(_, part)| {
            let purpose = part.rare.refund().map(|it| it.claim.purpose);
            purpose == Some(Purpose::Cancellation) && part.since > cut
        });
        let orders = parts.iter().filter_map(|(key, _)| ledger.order(key.order));
        orders.map(|it| it.event).collect()
    });
    let mut events = BTreeSet::from_iter(found.await?);
    events.retain(|event| {
        let record = context.backend.event(*event);
        record.is_some_and(|it| it.plan.rules.sale != Sale::Cancelled)
    });
    Ok(events)
}

/// Pauses the [`cancelled_events`], once each, so that the organizer can cancel them again or go on.
pub(super) async fn pause_cancelled(context: &Context) -> Result<(), Problem> {
    let events = cancelled_events(context).await?.into_iter();
    for record in events.filter_map(|it| context.backend.event(it)) {
        let about = about(context, &record, CANCELLED);
        if record.plan.rules.sale != Sale::Closed && context.backend.audit_records(&about).is_empty() {
            set_sale(context, &record, Sale::Paused, about).await?;
        }
    }
    Ok(())
}

/// Pauses every sale that has begun, because lost orders may have its seats.
pub(super) async fn pause_unread(context: &Context) -> Result<(), Problem> {
    let now = context.backend.now();
    for record in context.backend.events() {
        let rules = &record.plan.rules;
        if sale_state::state(rules, now) == "open" || rules.sale == Sale::Scheduled && now < rules.phases_until() {
            set_sale(context, &record, Sale::Paused, about(context, &record, UNREAD)).await?;
        }
    }
    Ok(())
}

/// Ends the pauses of [`pause_unread`], except where the sale was changed since.
pub(super) async fn end_unread(context: &Context) -> Result<(), Problem> {
    let now = context.backend.now();
    for record in context.backend.events() {
        let (rules, id) = (&record.plan.rules, text::id(record.plan.event.0));
        if rules.sale != Sale::Paused {
            continue;
        }
        let records = context.backend.audit_records(&id);
        let last = records.iter().rfind(|it| it.entry.action.starts_with("sale."));
        if last.is_some_and(|it| it.entry.about == about(context, &record, UNREAD)) {
            set_sale(context, &record, rules.unpaused_sale(now), id).await?;
        }
    }
    Ok(())
}

fn about(context: &Context, record: &EventRecord, reason: &str) -> String {
    let (event, restores) = (text::id(record.plan.event.0), context.backend.restores());
    format!("{event}, after restore {}: {reason}", restores.len())
}

/// A concurrent change of the event is an error, after which the caller repeats its step.
async fn set_sale(context: &Context, record: &EventRecord, sale: Sale, about: String) -> Result<(), Problem> {
    let (event, expected) = (record.plan.event, record.plan.version);
    let mut rules = Box::new(record.plan.rules.clone());
    rules.set_sale(sale, context.backend.now());
    let action = match sale {
        Sale::Paused => PAUSE_ACTION,
        _ => RESUME_ACTION,
    };
    let command = CatalogueCommand::ChangeRules { event, expected, rules };
    change_catalogue(context, own_entry(context, action, about), command).await?;
    base::events::wait_until_installed(context, event, expected + 1).await;
    Ok(())
}
