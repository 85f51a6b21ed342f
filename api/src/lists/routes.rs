//! Answers with a list: the first lines to look at, or a file that is sent while it is made.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::EventRecord;
use futures::stream::unfold;
use http::header;
use serde::Serialize;
use serde_json::Value;
use spreadsheets::Writer;
use utoipa::ToSchema;

use super::access::{events_to_read, note};
use super::columns::{Column, json};
use super::query::ListQuery;
use super::reader::{Kind, Reader};
use crate::auth::{AuditContext, Caller};
use crate::extract::{PathText, Query};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::format::LocalTime;

/// Longer answers in JSON stand in the audit log.
const UNNOTED_MAX: usize = 100;
/// Lines of a workbook, without that of the columns' names and some sums.
const WORKBOOK_LINES_MAX: u64 = 1_048_000;
/// While too many calculations wait, a list waits as well, so long at most.
const TRIES_MAX: u32 = 100;
const PAUSE: Duration = Duration::from_millis(200);

#[derive(Serialize, ToSchema)]
pub struct ListView {
    columns: Vec<Column>,
    /// A cell for each column: a number for `number`, and a text otherwise. Cells without content are empty texts.
    #[schema(value_type = Vec<Vec<Value>>)]
    lines: Vec<Vec<Value>>,
    /// The same for all lines, also for those that are not in the answer; one for each currency.
    #[schema(value_type = Vec<Vec<Value>>)]
    sums: Vec<Vec<Value>>,
    /// Number of all lines.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    count: u64,
}

/// A list of your events: `attendees`, `orders`, `sales` (by day, category and ticket type), `journal` (receipts by rate of tax;
/// only `from` and `to` choose among them) or `answers` to questions, to look at in JSON, or as a file for spreadsheets.
#[utoipa::path(get, path = "/api/v1/organizer/lists/{id}", tag = "lists",
    params(("id" = String, Path, pattern = "^(attendees|orders|sales|journal|answers)$"), ListQuery),
    responses((status = 200, body = ListView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(query): Query<ListQuery>,
) -> Result<Response, Problem> {
    let unknown = || {
        Problem::new(
            Code::NOT_FOUND,
            "attendees, orders, sales, journal or answers",
        )
    };
    let kind = Kind::parse(&id).ok_or_else(unknown)?;
    let asked = query.check()?;
    let records = events_to_read(&state, &caller, &asked.events).await?;
    for shard in state.router()?.shards() {
        state.ensure_current(shard).await?;
    }
    if asked.kind == Some(spreadsheets::Kind::Xlsx) {
        check_length(&state, &records)?;
    }
    let mut reader = Reader::new(&state, kind, asked.filter, records.clone());
    if asked.is_by_name && kind == Kind::Attendees {
        let sort = move || reader.sort_by_name().map(|()| reader);
        reader = state.calculations.run(None, sort).await??;
    }
    if asked.kind.is_some() || asked.limit > UNNOTED_MAX {
        let form = asked.kind.map_or("json", spreadsheets::Kind::extension);
        let what = format!("{} {form}", kind.name());
        note(&state, &audit, ("list.export", &what), &records).await?;
    }
    match asked.kind {
        None => look(&state, reader, asked.limit).await,
        Some(format) => file(&state, reader, (kind, format), &records).await,
    }
}

/// # Errors
/// A workbook could have too few lines.
fn check_length(state: &AppState, records: &[Arc<EventRecord>]) -> Result<(), Problem> {
    let mut lines = 0;
    for shard in state.router()?.shards() {
        state.read(shard, |ledger, _| {
            let sold = records
                .iter()
                .map(|record| ledger.seats().counts(record.plan.event).sold);
            lines += sold.map(u64::from).sum::<u64>();
        })?;
    }
    match lines > WORKBOOK_LINES_MAX {
        false => Ok(()),
        true => {
            let detail = format!(
                "{lines} tickets are more than a workbook has lines; choose CSV, or fewer events"
            );
            Err(Problem::field("format", detail))
        }
    }
}

/// Runs `step` when it is its turn among the long calculations of the node, so that a running sale does not wait for it.
async fn in_turn<W: Send + 'static, T: Send + 'static>(
    state: &AppState,
    work: &Arc<Mutex<W>>,
    step: fn(&mut W) -> Result<T, Problem>,
) -> Result<T, Problem> {
    let mut tries = 0;
    loop {
        let shared = work.clone();
        let run = move || step(&mut shared.lock().unwrap_or_else(PoisonError::into_inner));
        match state.calculations.run(None, run).await.flatten() {
            Err(problem) if problem.code() == Code::OVERLOADED && tries < TRIES_MAX => {
                tries += 1;
                tokio::time::sleep(PAUSE).await;
            }
            done => return done,
        }
    }
}

async fn look(state: &AppState, reader: Reader, limit: usize) -> Result<Response, Problem> {
    let columns = reader.columns();
    let reader = Arc::new(Mutex::new(reader));
    let (mut lines, mut count) = (Vec::new(), 0);
    while let Some(next) = in_turn(state, &reader, Reader::next).await? {
        count += next.len() as u64;
        let left = limit - lines.len();
        lines.extend(
            next.iter()
                .take(left)
                .map(|line| line.iter().map(json).collect()),
        );
        if lines.len() == limit {
            reader
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .only_count();
        }
    }
    let sums = reader.lock().unwrap_or_else(PoisonError::into_inner).sums();
    let view = ListView {
        columns,
        lines,
        sums: sums
            .iter()
            .map(|line| line.iter().map(json).collect())
            .collect(),
        count,
    };
    Ok((
        [(header::CACHE_CONTROL, "private, no-store")],
        axum::Json(view),
    )
        .into_response())
}

/// A file that is being written.
struct Export {
    reader: Reader,
    /// `None` after the end.
    writer: Option<Writer>,
}

impl Export {
    /// The next part of the file; `None` after the last one.
    fn next(&mut self) -> Result<Option<Vec<u8>>, Problem> {
        let unwritten = |error: spreadsheets::WorkbookError| {
            tracing::error!(%error, "a list cannot be written");
            Problem::new(Code::INTERNAL, error.to_string())
        };
        let Some(mut writer) = self.writer.take() else {
            return Ok(None);
        };
        let Some(lines) = self.reader.next()? else {
            for sum in self.reader.sums() {
                writer.sum(&sum).map_err(unwritten)?;
            }
            return writer.finish().map(Some).map_err(unwritten);
        };
        for line in lines {
            writer.line(&line).map_err(unwritten)?;
        }
        let part = writer.take();
        self.writer = Some(writer);
        Ok(Some(part))
    }
}

async fn file(
    state: &AppState,
    reader: Reader,
    (kind, format): (Kind, spreadsheets::Kind),
    records: &[Arc<EventRecord>],
) -> Result<Response, Problem> {
    let (title, name) = names(kind, records);
    let columns = reader.columns();
    let columns: Vec<_> = columns.iter().map(Column::in_file).collect();
    let writer = Writer::new(format, &title, &columns);
    let writer = writer.map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))?;
    let export = Export {
        reader,
        writer: Some(writer),
    };
    let export = Arc::new(Mutex::new(export));
    // A list that cannot be read is refused before anything was sent.
    let first = in_turn(state, &export, Export::next).await?;
    let state = state.clone();
    let rest = unfold(first, move |ready| {
        let (state, export) = (state.clone(), export.clone());
        async move {
            let part = Bytes::from(ready?);
            match in_turn(&state, &export, Export::next).await {
                Ok(next) => Some((Ok(part), next)),
                // The connection ends, so that nobody takes the part for the whole.
                Err(problem) => Some((Err(std::io::Error::other(format!("{problem:?}"))), None)),
            }
        }
    });
    let headers = [
        (header::CONTENT_TYPE, format.content_type().to_owned()),
        (
            header::CONTENT_DISPOSITION,
            format!("attachment; filename=\"{name}.{}\"", format.extension()),
        ),
        (header::CACHE_CONTROL, "private, no-store".to_owned()),
    ];
    Ok((headers, Body::from_stream(rest)).into_response())
}

/// What stands on each page of the list, and the name of its file.
fn names(kind: Kind, records: &[Arc<EventRecord>]) -> (String, String) {
    let name = kind.name();
    let ([record], Some(starts_at)) = (records, records[0].details.starts_at) else {
        return (records[0].name.clone(), name.to_owned());
    };
    let date = LocalTime::new(starts_at, &record.details.time_zone).civil_date();
    (format!("{}, {date}", record.name), format!("{name}-{date}"))
}
