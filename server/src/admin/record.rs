//! `/admin/record`: the rows that `usher export postgres` writes. See `services::record`.

use std::sync::Arc;

use api_types::problem::Problem;
use api_types::record::{Bucket, ChangesView};
use axum::Router;
use axum::extract::{Query, State};
use axum::http::{Method, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use back_office::record;
use base::Context;
use catalogue::text;
use ledger::ShardId;
use serde::{Deserialize, Serialize};

use super::Admin;
use super::access::{self, Route, read, write};

pub struct Record {
    admin: Arc<Admin>,
    /// Random; distinguishes this process from those of other nodes and of earlier starts.
    process: u128,
    reader: record::Reader,
}

/// Names and email addresses need the permission to write, as a backup does.
pub(super) const ROUTES: &[Route<Arc<Record>>] = &[
    read("/admin/record", || get(start)),
    read("/admin/record/copy", || get(copy)),
    read("/admin/record/changes", || get(changes)),
    read("/admin/record/sections", || get(sections)),
    write(Method::GET, "/admin/record/people", || get(buckets)),
    write(Method::GET, "/admin/record/people/rows", || get(people)),
];

pub(super) fn router(admin: Arc<Admin>) -> Router {
    access::router(ROUTES, &admin.api).with_state(Arc::new(Record {
        process: admin.api.random_id(),
        reader: record::Reader::new(admin.context.clone()),
        admin,
    }))
}

/// `cursor` identifies the cluster from which the record was made. Each route uses some of the other fields.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct RecordQuery {
    cursor: String,
    position: String,
    event: String,
    /// Of sections or buckets, separated by commas.
    numbers: String,
}

impl RecordQuery {
    fn numbers(&self) -> Result<Vec<u16>, Problem> {
        let numbers = self.numbers.split(',').map(str::parse);
        let numbers: Result<Vec<u16>, _> = numbers.collect();
        numbers.map_err(|_| Problem::field("numbers", "must be numbers, separated by commas"))
    }
}

impl Record {
    /// The context, after it has caught up with the cluster from which the record was made.
    async fn context_for(&self, query: &RecordQuery) -> Result<&Context, Problem> {
        let context: &Context = &self.admin.context;
        record::catch_up(context).await?;
        record::own_cursor(context, &query.cursor)?;
        Ok(context)
    }

    async fn respond<T: Serialize + Send + 'static>(&self, view: T) -> Result<Response, Problem> {
        let write = move |_: &record::Reader| Ok(serde_json::to_vec(&view).expect("rows are plain data"));
        let body = self.reader.run(write).await?;
        Ok(([(header::CONTENT_TYPE, "application/json")], body).into_response())
    }

    /// See [`record::part`].
    fn layout_of(&self, shard: ShardId) -> u128 {
        let replica = self.admin.replicas.ledgers.get(shard);
        let replaced = replica.map_or(0, |replica| replica.times_replaced());
        self.process.wrapping_add(replaced.into())
    }
}

async fn start(State(state): State<Arc<Record>>) -> Result<Response, Problem> {
    record::catch_up(&state.admin.context).await?;
    let start = state.reader.run(|reader| record::start(&reader.context));
    state.respond(start.await?).await
}

async fn copy(State(state): State<Arc<Record>>, Query(query): Query<RecordQuery>) -> Result<Response, Problem> {
    state.context_for(&query).await?;
    let shared = state.clone();
    let layout_of = move |shard| shared.layout_of(shard);
    let part = record::part(&state.reader, &query.position, layout_of).await?;
    state.respond(part).await
}

async fn changes(State(state): State<Arc<Record>>, Query(query): Query<RecordQuery>) -> Result<Response, Problem> {
    let context = state.context_for(&query).await?;
    let cursor = record::own_cursor(context, &query.cursor)?;
    let changes = record::changes(context, &cursor).await?;
    let view = ChangesView {
        page: changes.keys.page(&state.reader).await?,
        cursor: changes.cursor.to_string(),
        behind: changes.behind,
    };
    state.respond(view).await
}

async fn sections(State(state): State<Arc<Record>>, Query(query): Query<RecordQuery>) -> Result<Response, Problem> {
    state.context_for(&query).await?;
    let event = text::parse_event(&query.event);
    let event = event.ok_or_else(|| Problem::field("event", "must be the id of an event"))?;
    let numbers = query.numbers()?;
    let page = record::sections(&state.reader, event, &numbers).await?;
    state.respond(page).await
}

async fn buckets(State(state): State<Arc<Record>>, Query(query): Query<RecordQuery>) -> Result<Response, Problem> {
    state.context_for(&query).await?;
    let buckets = back_office::record::people::buckets(&state.reader).await?;
    state.respond(buckets).await
}

async fn people(State(state): State<Arc<Record>>, Query(query): Query<RecordQuery>) -> Result<Response, Problem> {
    state.context_for(&query).await?;
    let numbers = query.numbers()?;
    let (most, count) = (Bucket::REQUESTED_MAX, Bucket::COUNT);
    if numbers.len() > most || numbers.iter().any(|number| *number >= count) {
        let detail = format!("must be at most {most} numbers below {count}");
        return Err(Problem::field("numbers", detail));
    }
    let rows = back_office::record::people::rows(&state.reader, numbers).await?;
    state.respond(rows).await
}
