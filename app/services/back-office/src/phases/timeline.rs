//! The phases of a tour with their settings, figures and warnings.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::phases::{ListFile, PhaseDetails, PhaseList, PhaseWarning};
use api_types::problem::Problem;
use api_types::tours::{NightCount, PhaseView};
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use catalogue::{EventRecord, PhaseAccess, text};
use ledger::events::{ALL_PERCENT, Phase};
use ledger::reports::Takings;
use ledger::{EventId, Timestamp};
use sale::events::tour::Members;

use super::tour::Tour;

/// Valid tickets without extras, by night and number of the phase.
type Sold = BTreeMap<(EventId, u8), u64>;

pub async fn list(context: &Context, caller: Caller, event_id: &str) -> Result<PhaseList, Problem> {
    let Tour { night, members } = Tour::authorized(context, &caller, Task::Figures, event_id).await?;
    let rights = context.rights(&caller);
    let shows_code = rights.may(Task::Sale, &night);
    let context = context.live();
    let view = members.view(&context, &night)?;
    let sold = sold(&context, &members.nights)?;
    let phases = members.terms().zip(view.phases).map(|((record, terms), view)| {
        let mut details = details(&context, &members, record, terms, view, &sold)?;
        details.code.take_if(|_| !shows_code);
        Ok(details)
    });
    Ok(PhaseList {
        tour_id: members.id_for(&rights, &night),
        max_per_buyer: view.max_per_buyer,
        nights: view.nights,
        phases: phases.collect::<Result<_, Problem>>()?,
    })
}

fn sold(context: &Context, nights: &[Arc<EventRecord>]) -> Result<Sold, Problem> {
    let mut sold = Sold::new();
    for night in nights {
        let event = night.plan.event;
        for shard in night.plan.shards() {
            context.read(shard, |ledger, _| {
                let takings = ledger.takings(event).into_iter();
                for (origin, section, tickets) in takings.flat_map(Takings::by_origin) {
                    if !night.plan.is_extra(section) {
                        *sold.entry((event, origin.phase)).or_default() += u64::from(tickets);
                    }
                }
            })?;
        }
    }
    Ok(sold)
}

fn details(
    context: &Context,
    members: &Members,
    record: &EventRecord,
    terms: &Phase,
    phase: PhaseView,
    sold: &Sold,
) -> Result<PhaseDetails, Problem> {
    let (rules, now) = (&record.plan.rules, context.backend.now());
    let room = context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event)?;
        let due = [true, false]
            .into_iter()
            .flat_map(|has_won| room.ballot_mails_due(rules, has_won, now));
        let status = room.status(rules);
        let waiting = if rules.has_phase_ended(now) { 0 } else { status.waiting };
        Some((
            status.joined,
            waiting,
            status.admitted,
            due.map(|it| it.len() as u64).sum(),
            room.lost_draw(),
        ))
    })?;
    let (registered, waiting, admitted, emails_due, lost_draw) = room.unwrap_or_default();
    let access = record.details.access.as_ref();
    let files = access.map_or(&[][..], PhaseAccess::files);
    let sold_at = |event: EventId| NightCount {
        event_id: text::id(event.0),
        seats: sold.get(&(event, terms.number)).copied().unwrap_or(0),
    };
    let (code, entries) = match access {
        None => (None, None),
        Some(PhaseAccess::SharedCode(code)) => (Some(code.clone()), None),
        Some(PhaseAccess::GeneratedCodes { count, .. }) => (None, Some(*count)),
        Some(PhaseAccess::List { .. }) => (None, Some(files.iter().map(|it| it.entries).sum())),
    };
    let files = files.iter().map(|file| ListFile {
        file_id: text::id(file.document.0),
        entries: file.entries,
        uploaded_at: text::time(file.uploaded_at),
    });
    Ok(PhaseDetails {
        version: record.plan.version,
        warnings: warnings(members, record, terms, &phase, now),
        delays_general_sale: record.details.delays_general_sale && now < terms.ends_at,
        phase,
        share_percent: terms.share_percent,
        admit_per_minute: rules.queue.as_ref().map_or(0, |it| it.admit_per_minute),
        code,
        entries,
        files: files.collect(),
        registered,
        waiting,
        admitted,
        sold: members.nights.iter().map(|it| sold_at(it.plan.event)).collect(),
        emails_due,
        lost_draw: lost_draw.map(Into::into),
    })
}

fn warnings(
    members: &Members,
    record: &EventRecord,
    terms: &Phase,
    view: &PhaseView,
    now: Timestamp,
) -> Vec<PhaseWarning> {
    let rules = &record.plan.rules;
    if rules.has_phase_ended(now) {
        return Vec::new();
    }
    let others = || {
        let others = members.terms().filter(|(_, it)| it.number != terms.number);
        others.filter(|(it, _)| !it.plan.rules.has_phase_ended(now))
    };
    let overlapping =
        others().filter(|(other, it)| other.plan.rules.opens_at < terms.ends_at && rules.opens_at < it.ends_at);
    let mut warnings: Vec<_> = overlapping
        .map(|(_, it)| PhaseWarning::Overlaps { number: it.number })
        .collect();
    let is_preceded_by_all =
        others().any(|(other, it)| other.plan.rules.opens_at < rules.opens_at && it.ceiling_percent == ALL_PERCENT);
    if is_preceded_by_all || view.available.iter().all(|night| night.seats == 0) {
        warnings.push(PhaseWarning::NoSeats);
    }
    if matches!(&record.details.access, Some(PhaseAccess::List { files, .. }) if files.is_empty()) {
        warnings.push(PhaseWarning::NoList);
    }
    let is_public = |record: &EventRecord| record.details.access.is_none() && record.plan.rules.ballot().is_none();
    let is_last =
        others().all(|(other, it)| it.ends_at < terms.ends_at || it.ends_at == terms.ends_at && !is_public(other));
    let mut nights = members.nights.iter();
    if is_last && !is_public(record) && nights.any(|it| it.plan.rules.opens_at < terms.ends_at) {
        warnings.push(PhaseWarning::DelaysGeneralSale);
    }
    warnings
}
