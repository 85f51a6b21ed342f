//! `GET /api/v1/events/{id}/queue/draw`: the whole roster as a text file, from the moment it is closed.
//!
//! The first line is a JSON object ([`DrawFileHead`]). Each further line is the pseudonym of one person, in the order of
//! the roster. A file for two million people has 66 MB, so it is sent in parts that are read when the client is ready.

use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::{BufMut, Bytes, BytesMut};
use futures::stream::try_unfold;
use http::header;
use ledger::queue::pseudonym;
use ledger::{BuyerId, EventId, ShardId};

use super::published::{DRAW_FILE_FORMAT, DrawFileHead, DrawView};
use crate::extract::PathText;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

/// People in one part of the file.
const PART_PEOPLE: u64 = 4_096;
/// A pseudonym and the end of its line.
const LINE_BYTES: usize = 33;

/// The draw file: all people who take part, under pseudonyms that nobody else can recognise, and what decides the draw.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = String, content_type = "text/plain"), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn download(State(state): State<AppState>, path: PathText) -> Result<Response, Problem> {
    let event = crate::events::event_in_path(&path)?;
    let record = state.event(event)?;
    let rules = &record.plan.rules;
    if rules.queue.is_none() {
        let detail = "this event has no waiting room";
        return Err(Problem::new(Code::QUEUE_NONE, detail));
    }
    let Some((_, &key)) = rules.public_draw() else {
        let detail = "events that were created before the cluster was upgraded have no draw file";
        return Err(Problem::new(Code::NOT_FOUND, detail));
    };
    let shard = rules.waiting_room_shard;
    let draw = state.read_current(shard, |ledger, _| {
        DrawView::of(ledger.waiting_room(event)?, rules)
    })?;
    let draw = draw.ok_or_else(|| {
        let detail = "the roster is closed when the sale opens";
        Problem::new(Code::NOT_DRAWN_YET, detail).retry_after_s(5)
    })?;
    let (people, is_drawn) = (draw.n, draw.signature.is_some());
    let head = DrawFileHead {
        format: DRAW_FILE_FORMAT.to_owned(),
        event_id: text::id(event.0),
        draw,
    };
    let mut head = serde_json::to_vec(&head).expect("plain data becomes JSON");
    head.push(b'\n');
    let parts = try_unfold(Some((Bytes::from(head), 0)), move |next| {
        let state = state.clone();
        async move {
            let Some((part, from)) = next else {
                return Ok(None);
            };
            let to = (from + PART_PEOPLE).min(people);
            let next = match from < people {
                true => Some((lines(&state, shard, event, &key, from..to)?, to)),
                false => None,
            };
            Ok::<_, std::io::Error>(Some((part, next)))
        }
    });
    let name = format!("attachment; filename=\"draw-{}.txt\"", text::id(event.0));
    // After the draw the file never changes, so proxies can serve it.
    let caching = match is_drawn {
        true => "public, max-age=86400",
        false => "public, max-age=1",
    };
    let headers = [
        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
        (header::CACHE_CONTROL, caching),
        (header::CONTENT_DISPOSITION, &name),
    ];
    Ok((headers, Body::from_stream(parts)).into_response())
}

/// The lines of some people of the roster. An error ends the connection, so that an incomplete file is not taken for the
/// whole one.
fn lines(
    state: &AppState,
    shard: ShardId,
    event: EventId,
    key: &[u8; 32],
    people: std::ops::Range<u64>,
) -> Result<Bytes, std::io::Error> {
    let range = people.start as usize..people.end as usize;
    let buyers: Option<Vec<BuyerId>> = state
        .read(shard, |ledger, _| {
            let room = ledger.waiting_room(event)?;
            room.roster().get(range).map(<[_]>::to_vec)
        })
        .ok()
        .flatten();
    let buyers = buyers.ok_or_else(|| std::io::Error::other("the event was removed"))?;
    let mut lines = BytesMut::with_capacity(buyers.len() * LINE_BYTES);
    for buyer in buyers {
        let pseudonym = pseudonym(key, buyer);
        lines.put_slice(text::hex(&pseudonym.to_be_bytes()).as_bytes());
        lines.put_u8(b'\n');
    }
    Ok(lines.freeze())
}
