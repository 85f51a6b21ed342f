//! Handlers: lists.

use std::sync::{Arc, Mutex, PoisonError};

use api_types::lists::{ListQuery, ListView};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::EventRecord;
use futures::stream::unfold;
use http::header;
use services::auth::{AuditContext, Caller};
use services::lists::access::{events_to_read, note};
use services::lists::columns::{column_in_file, json};
use services::lists::query::check_list_query;
use services::lists::reader::{Kind, Reader};
use services::lists::routes::{Export, UNNOTED_MAX, check_length, in_turn, names};
use spreadsheets::Writer;

use crate::AppState;
use crate::extract::{PathText, Query};

/// A list of your events: `attendees`, `orders`, `sales` (by day, category and ticket type), `journal` (receipts by rate of tax;
/// only `from` and `to` choose among them) or `answers` to questions, to look at in JSON, or as a file for spreadsheets.
#[utoipa::path(get, path = "/api/v1/organizer/lists/{id}", tag = "lists",
    params(("id" = String, Path, pattern = "^(attendees|orders|sales|journal|answers)$"), ListQuery),
    responses((status = 200, body = ListView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn lists(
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
    let asked = check_list_query(query)?;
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

async fn file(
    state: &AppState,
    reader: Reader,
    (kind, format): (Kind, spreadsheets::Kind),
    records: &[Arc<EventRecord>],
) -> Result<Response, Problem> {
    let (title, name) = names(kind, records);
    let columns = reader.columns();
    let columns: Vec<_> = columns.iter().map(column_in_file).collect();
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
