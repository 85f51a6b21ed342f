//! Listing and deletion of hall plans, and their summaries and faults in responses.

use std::collections::BTreeSet;

use api_types::halls::{ChartAnswer, ChartCategory, ChartList, ChartSummary, ListQuery};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::clients::Client;
use base::collation::Collation;
use base::identity::{Caller, Role};
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::{CatalogueCommand, DocumentFormat, DocumentId, text};
use charts::{Cause, Faults, Hall, Section};
use people::HouseId;
use serde_json::Value;

use super::files::plan_name;

pub use charts::Chart;

pub(crate) fn chart_answer(hall: &Hall, notes: Vec<Cause>, chart_id: Option<String>) -> ChartAnswer {
    let places =
        |sections: &mut dyn Iterator<Item = &Section>| sections.map(|section| u64::from(section.capacity())).sum();
    let category = |(number, category): (usize, &charts::Category)| {
        let has_it = |section: &&Section| usize::from(section.category) == number;
        ChartCategory {
            key: category.key.clone(),
            name: category.name.clone(),
            places: places(&mut hall.sections.iter().filter(has_it)),
        }
    };
    ChartAnswer {
        chart_id,
        name: hall.name.clone(),
        places: places(&mut hall.sections.iter()),
        categories: hall.categories.iter().enumerate().map(category).collect(),
        sections: hall.sections.iter().map(|section| section.name.clone()).collect(),
        notes: notes.iter().map(Cause::to_string).collect(),
        note_causes: notes,
        plan: None,
    }
}

pub fn written(chart: &Chart) -> Value {
    serde_json::to_value(chart).unwrap_or_default()
}

/// A refusal that lists every fault with block, row and seat.
pub fn refusal(faults: &Faults) -> Problem {
    let first = faults.listed.first().map_or(String::new(), ToString::to_string);
    let count = faults.listed.len() + faults.more;
    let detail = match count {
        1 => first,
        _ => format!("{first} (and {} more faults)", count - 1),
    };
    let listed = serde_json::to_value(&faults.listed).unwrap_or_default();
    Problem::new(Code::CHART_INVALID, detail)
        .with("faults", listed)
        .with("more_faults", faults.more)
}

/// The hall plans of the caller's houses, and those of events that the shop lists.
pub async fn list(
    context: &Context,
    caller: Caller,
    Client(client): Client,
    query: ListQuery,
) -> Result<ChartList, Problem> {
    let reader = context.clone();
    let read = move || visible_charts(&reader, &caller, query.own);
    let charts = context.calculations.run(client, read).await?;
    Ok(ChartList { charts })
}

fn visible_charts(context: &Context, caller: &Caller, only_own: bool) -> Vec<ChartSummary> {
    let rights = context.rights(caller);
    let events = context.backend.events().into_iter();
    let events = events.filter(|event| (!only_own && event.details.is_listed()) || rights.may(Task::Figures, event));
    let used: BTreeSet<DocumentId> = events.filter_map(|event| event.details.chart).collect();
    let task = if only_own { Task::Sale } else { Task::Figures };
    let is_listed = |id: &DocumentId| {
        let owners = owners_of(context, *id);
        let is_member = owners.iter().any(|owner| rights.may_in(task, HouseId(*owner)));
        // Releases before 0.3 did not store owners.
        let is_common = owners.is_empty() && !only_own;
        // The archive does not record whether an event was listed.
        let is_archived = read_catalogue(&*context.backend, |catalogue| {
            let is_own = |house| rights.may_in(Task::Figures, HouseId(house));
            catalogue.archive().users_of(*id).any(is_own)
        });
        used.contains(id) || is_archived || is_common || is_member
    };
    let (files, in_state): (Vec<_>, Vec<_>) = read_catalogue(&*context.backend, |catalogue| {
        let files = catalogue.documents().files();
        let plans = files.filter(|(_, file)| file.format == DocumentFormat::HallPlan);
        let in_state = catalogue.documents().iter();
        (
            plans.map(|(id, file)| (id, file.name.clone())).collect(),
            in_state.map(|(id, bytes)| (id, bytes.clone())).collect(),
        )
    });
    let in_state = in_state.into_iter().filter(|(id, _)| is_listed(id));
    let in_state = in_state.filter_map(|(id, bytes)| Some((id, plan_name(&bytes)?)));
    let files = files.into_iter().filter(|(id, _)| is_listed(id));
    let charts = files.chain(in_state).map(|(id, name)| ChartSummary {
        chart_id: text::id(id.0),
        name,
    });
    let mut charts: Vec<ChartSummary> = charts.collect();
    let collation = Collation::default();
    charts.sort_by_cached_key(|chart| collation.key(&chart.name));
    charts
}

/// The houses that own a document; none if they are not known.
fn owners_of(context: &Context, document: DocumentId) -> Vec<u128> {
    read_catalogue(&*context.backend, |catalogue| {
        catalogue.documents().owners(document).collect()
    })
}

/// Deletes a hall plan or a picture.
pub async fn delete(context: &Context, caller: Caller, audit: AuditContext, id: &str) -> Result<(), Problem> {
    caller.require_all_events()?;
    let document = base::halls::find::parse_document(id)?;
    let deadline = context.config.limits.deadline;
    // It may have been uploaded through another node a moment ago.
    context.backend.catch_up(SYSTEM, deadline).await?;
    let rights = context.rights(&caller);
    let owners = owners_of(context, document);
    let own = owners.iter().copied().map(HouseId);
    let own: Vec<HouseId> = own.filter(|house| rights.may_in(Task::Sale, *house)).collect();
    if own.is_empty() && !(owners.is_empty() && rights.may_somewhere(Task::Sale)) {
        let detail = "another organizer has uploaded this document; an operator can delete it";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    let release = |house| CatalogueCommand::ReleaseDocument { document, house };
    let commands = if caller.role != Role::Operator && !own.is_empty() {
        own.into_iter().map(release).collect()
    } else {
        vec![CatalogueCommand::DeleteDocument { document }]
    };
    let entry = audit.entry(context, "document.delete", text::id(document.0));
    for command in commands {
        let committed = context.backend.propose_catalogue(entry.clone(), command, deadline);
        committed.await?.outcome.map_err(rejections::catalogue)?;
    }
    Ok(())
}
