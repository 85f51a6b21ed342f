//! A new event as a further night of a tour (ADR 0136).

use std::sync::Arc;

use api_types::events::CreateRequest;
use api_types::problem::{FieldCause, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use catalogue::{CatalogueCommand, EventRecord, text};
use ledger::events::{EventRules, Sale, Tour};
use ledger::limits::NIGHTS_PER_TOUR_MAX;
use people::HouseId;
use sale::events::tour::Members;

use super::change::save;
use super::production::catch_up;

/// The night that `night_of` names, if the requested event with this number of sections can join its tour.
pub(super) async fn joinable(
    context: &Context,
    caller: &Caller,
    house: HouseId,
    request: &CreateRequest,
    sections: usize,
) -> Result<Option<Arc<EventRecord>>, Problem> {
    let Some(id) = &request.night_of else {
        return Ok(None);
    };
    catch_up(context).await?;
    let night = text::parse_event(id).and_then(|event| context.event(event).ok());
    let night = night.filter(|it| it.organizer == house.0);
    let night = night.ok_or_else(|| Problem::invalid("night_of", FieldCause::NightOfOtherHouse))?;
    context.require(caller, Task::Sale, &night)?;
    let currency = api_types::orders::currency(&night);
    if request.currency != currency {
        return Err(Problem::invalid(
            "currency",
            FieldCause::NightInOtherCurrency { currency },
        ));
    }
    let min = night.plan.shards().len();
    if sections < min {
        return Err(Problem::invalid("night_of", FieldCause::TooFewSections { min }));
    }
    if Members::of(context, &night).nights.len() >= NIGHTS_PER_TOUR_MAX {
        let detail = format!("a tour has at most {NIGHTS_PER_TOUR_MAX} nights; archive past ones");
        return Err(Problem::field("night_of", detail));
    }
    Ok(Some(night))
}

/// Whether the tour of a night has a phase that has not ended, and all of its nights on sale are paused. A further
/// night must not end that pause.
pub(super) fn is_tour_paused(context: &Context, night: &EventRecord) -> bool {
    let (members, now) = (Members::of(context, night), context.backend.now());
    let nights = members.nights.iter().map(|it| &it.plan.rules);
    let mut on_sale = nights.filter(|it| !it.has_night_ended(now)).peekable();
    let mut phases = members.phases.iter();
    phases.any(|it| !it.plan.rules.has_phase_ended(now))
        && on_sale.peek().is_some()
        && on_sale.all(|it| it.sale == Sale::Paused)
}

/// The tour of a night, or the one that it would begin.
pub(crate) fn tour_of(night: &EventRecord) -> Tour {
    let known = night.plan.rules.tour.clone();
    known.unwrap_or_else(|| Tour::beginning_with(&night.plan))
}

/// Makes an event the first night of a tour, unless it is in one. By itself, that changes nothing for its buyers.
pub(crate) async fn begin_tour(context: &Context, audit: &AuditContext, night: &EventRecord) -> Result<(), Problem> {
    let event = night.plan.event;
    let entry = audit.entry(context, "tour.create", text::id(event.0));
    let begin = |record: &EventRecord| {
        let (plan, tour) = (&record.plan, Some(Tour::beginning_with(&record.plan)));
        Ok(plan.rules.tour.is_none().then(|| CatalogueCommand::ChangeRules {
            event,
            expected: plan.version,
            rules: Box::new(EventRules {
                tour,
                ..plan.rules.clone()
            }),
        }))
    };
    save(context, event, &entry, begin).await.map(drop)
}
