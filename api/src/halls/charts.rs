//! `POST /api/v1/charts`, the list of hall plans, and their deletion.

use std::collections::BTreeSet;

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use catalogue::backend::SYSTEM;
use catalogue::version;
use catalogue::{CatalogueCommand, DocumentId};
use charts::formats::{Draft, Format, Options, Side};
use charts::{Chart, Faults, Hall, Section};
use http::{StatusCode, header};
use people::HouseId;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::upload;
use crate::auth::{AuditContext, Caller, ChosenHouse, Role, Task};
use crate::clients::Client;
use crate::extract::{self, FILE_BYTES_MAX, PathText, Query};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UploadQuery {
    format: Option<String>,
    name: Option<String>,
    stage: Option<String>,
    #[serde(default)]
    check: bool,
    #[serde(default)]
    plan: bool,
}

#[derive(Serialize, ToSchema)]
pub struct ChartCategory {
    /// Prices of an event refer to it.
    pub key: String,
    pub name: String,
    /// Chairs and standing places.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub places: u64,
}

/// What was understood of a hall plan.
#[derive(Serialize, ToSchema)]
pub struct ChartAnswer {
    /// Null if the plan was only checked.
    pub chart_id: Option<String>,
    pub name: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub places: u64,
    /// The best one first.
    pub categories: Vec<ChartCategory>,
    /// The sections of an event in this hall.
    pub sections: Vec<String>,
    /// What was guessed or left out, as sentences for people who know the hall.
    pub notes: Vec<String>,
    /// With `plan=true`: the plan in Usher's own format.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub plan: Option<Value>,
}

impl ChartAnswer {
    fn of(hall: &Hall, notes: Vec<String>, chart_id: Option<String>) -> Self {
        let places = |sections: &mut dyn Iterator<Item = &Section>| {
            sections.map(|section| u64::from(section.capacity())).sum()
        };
        let category = |(number, category): (usize, &charts::Category)| {
            let has_it = |section: &&Section| usize::from(section.category) == number;
            ChartCategory {
                key: category.key.clone(),
                name: category.name.clone(),
                places: places(&mut hall.sections.iter().filter(has_it)),
            }
        };
        Self {
            chart_id,
            name: hall.name.clone(),
            places: places(&mut hall.sections.iter()),
            categories: hall.categories.iter().enumerate().map(category).collect(),
            sections: hall
                .sections
                .iter()
                .map(|section| section.name.clone())
                .collect(),
            notes,
            plan: None,
        }
    }
}

fn written(chart: &Chart) -> Value {
    serde_json::to_value(chart).unwrap_or_default()
}

/// A refusal that lists every fault with block, row and seat.
fn refusal(faults: &Faults) -> Problem {
    let first = faults
        .listed
        .first()
        .map_or(String::new(), ToString::to_string);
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

/// Stores a hall plan. The body is our own format, a seating plan of pretix, a table (CSV, XLSX) or a drawing (SVG). The refusal of a
/// plan with faults lists them in `faults`, and with `plan=true` has the plan as it was understood in `plan`.
#[utoipa::path(post, path = "/api/v1/charts", tag = "halls",
    params(("format" = Option<String>, Query, pattern = "^(usher|pretix|csv|svg)$", description = "recognised from the body by default"),
        ("name" = Option<String>, Query, description = "for a plan that does not contain one"),
        ("stage" = Option<String>, Query, pattern = "^(top|bottom|left|right)$", description = "the side of the drawing at which the stage is; found in the plan by default"),
        ("check" = Option<bool>, Query, description = "only checks the plan"),
        ("plan" = Option<bool>, Query, description = "answers with the plan in Usher's own format as well"),
        ("Usher-House" = Option<String>, Header, description = "the house to which it belongs; by default the caller's first one")),
    request_body(content = String, content_type = "application/json"),
    responses((status = 201, body = ChartAnswer), (status = 200, description = "The plan is valid", body = ChartAnswer),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    Query(query): Query<UploadQuery>,
    request: Request,
) -> Result<Response, Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::Sale)?;
    let (parts, body) = request.into_parts();
    let file = extract::file(&parts.headers, body, FILE_BYTES_MAX).await?;
    let format = query.format.as_deref().map(|name| {
        let unknown =
            || Problem::new(Code::QUERY_INVALID, "usher, pretix, csv or svg").at("format");
        Format::parse(name).ok_or_else(unknown)
    });
    let format = format.transpose()?;
    let stage = query.stage.as_deref().map(Side::parse).transpose();
    let stage =
        stage.map_err(|fault| Problem::new(Code::QUERY_INVALID, fault.detail).at("stage"))?;
    let name = query.name.unwrap_or_else(|| "Hall".to_owned());
    let read = move || {
        let options = Options {
            format,
            name: &name,
            stage,
        };
        let draft = Draft::read(&file, &options).map_err(|faults| refusal(&faults))?;
        let understood = query.plan.then(|| written(&draft.chart));
        draft.check().map_err(|faults| match understood {
            Some(plan) => refusal(&faults).with("plan", plan),
            None => refusal(&faults),
        })
    };
    let mut imported = state.imports.run(client, read).await??;
    let notes = std::mem::take(&mut imported.notes);
    let hall = &imported.hall;
    let plan = query.plan.then(|| written(&imported.chart));
    if query.check {
        let answer = ChartAnswer::of(hall, notes, None);
        return Ok(axum::Json(ChartAnswer { plan, ..answer }).into_response());
    }
    if !imported.opens_in_earlier_releases() && state.backend.version() < version::HALL_NAMES {
        let detail = "nodes of the earlier release cannot open this plan; finish the upgrade first (`usher cluster upgrade --finish`), \
                      or use names of at most 48 and labels of at most 8 letters, and 8 categories";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let document = serde_json::to_vec(&imported.chart)
        .map_err(|_| Problem::new(Code::INTERNAL, "the plan could not be written"))?;
    let audit_entry = audit.entry(&state, "chart.create", format!("{:?}", hall.name));
    let stored = upload::store(&state, document.into(), house, audit_entry);
    let id = text::id(stored.await?.0);
    let location = [(header::LOCATION, format!("/api/v1/charts/{id}"))];
    let answer = ChartAnswer::of(hall, notes, Some(id));
    let answer = axum::Json(ChartAnswer { plan, ..answer });
    Ok((StatusCode::CREATED, location, answer).into_response())
}

#[derive(Serialize, ToSchema)]
pub struct ChartSummary {
    pub chart_id: String,
    pub name: String,
}

#[derive(Serialize, ToSchema)]
pub struct ChartList {
    pub charts: Vec<ChartSummary>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    #[serde(default)]
    own: bool,
}

/// The hall plans of the caller's houses, and those of published events. Operators see all.
#[utoipa::path(get, path = "/api/v1/charts", tag = "halls",
    params(("own" = Option<bool>, Query, description = "only those that the caller has uploaded, or uses for an event")),
    responses((status = 200, body = ChartList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    Client(client): Client,
    Query(query): Query<ListQuery>,
) -> Result<axum::Json<ChartList>, Problem> {
    let reader = state.clone();
    let read = move || visible_charts(&reader, &caller, query.own);
    let charts = state.calculations.run(client, read).await?;
    Ok(axum::Json(ChartList { charts }))
}

fn visible_charts(state: &AppState, caller: &Caller, only_own: bool) -> Vec<ChartSummary> {
    /// Other documents have no name.
    #[derive(Deserialize)]
    struct Named {
        name: String,
    }
    let rights = state.rights(caller);
    let events = state.backend.events().into_iter();
    let events = events.filter(|event| !only_own || rights.may(Task::Figures, event));
    let used: BTreeSet<DocumentId> = events.filter_map(|event| event.details.chart).collect();
    let task = if only_own { Task::Sale } else { Task::Figures };
    let is_listed = |id: &DocumentId| {
        let owners = state.backend.document_owners(*id);
        let is_member = owners
            .iter()
            .any(|owner| rights.may_in(task, HouseId(*owner)));
        // Releases before 0.3 did not store owners.
        let is_common = owners.is_empty() && !only_own;
        used.contains(id) || is_common || is_member && caller.event.is_none()
    };
    let documents = state.backend.documents().into_iter();
    let charts = documents
        .filter(|(id, _)| is_listed(id))
        .filter_map(|(id, document)| {
            let named: Named = serde_json::from_slice(&document).ok()?;
            Some(ChartSummary {
                chart_id: text::id(id.0),
                name: named.name,
            })
        });
    let mut charts: Vec<ChartSummary> = charts.collect();
    charts.sort_by(|a, b| a.name.cmp(&b.name));
    charts
}

/// Deletes a hall plan or a picture. Organizers delete their own ones that their house does not use; other houses that have uploaded
/// or used the same document keep it. Operators delete any that no event uses.
#[utoipa::path(delete, path = "/api/v1/charts/{id}", tag = "halls", params(("id" = String, Path)),
    responses((status = 204, description = "The document is deleted"),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    caller.require_all_events()?;
    let document = super::find::parse_document(&id)?;
    let deadline = state.config.limits.deadline;
    // It may have been uploaded through another node a moment ago.
    state.backend.catch_up(SYSTEM, deadline).await?;
    let rights = state.rights(&caller);
    let owners = state.backend.document_owners(document);
    let own = owners.iter().copied().map(HouseId);
    let own: Vec<HouseId> = own
        .filter(|house| rights.may_in(Task::Sale, *house))
        .collect();
    if own.is_empty() && !(owners.is_empty() && rights.may_somewhere(Task::Sale)) {
        let detail = "another organizer has uploaded this document; an operator can delete it";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    let can_release = state.backend.version() >= version::DOCUMENTS_SHARED;
    let release = |house| CatalogueCommand::ReleaseDocument { document, house };
    let commands = match can_release && caller.role != Role::Operator && !own.is_empty() {
        true => own.into_iter().map(release).collect(),
        false => vec![CatalogueCommand::DeleteDocument { document }],
    };
    let entry = audit.entry(&state, "document.delete", text::id(document.0));
    for command in commands {
        let committed = state
            .backend
            .propose_catalogue(entry.clone(), command, deadline);
        committed.await?.outcome.map_err(rejections::catalogue)?;
    }
    Ok(StatusCode::NO_CONTENT)
}
