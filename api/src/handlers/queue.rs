//! Handlers: queue.

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::queue::{
    BeaconProof, BeaconValue, DrawView, JoinAnswer, JoinQuery, ProofAnswer, ProofDocument,
    QueueDocument, QueueStatusAnswer, SecretProof,
};
use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::text;
use futures::stream::try_unfold;
use http::{HeaderMap, header};
use ledger::queue::beacon::Beacon;
use ledger::queue::pseudonym;
use serde_json::json;
use services::auth::Caller;
use services::clients::Client;
use services::events;
use services::events::sale::check_end;
use services::queue::document::{render, shown_state};
use services::queue::draw_file::{PART_PEOPLE, lines};
use services::queue::human_check::{HEADER, HumanCheck, attempt};
use services::queue::join::join_in_batch;
use services::queue::position::Position;
use services::queue::published::{DRAW_FILE_FORMAT, DrawFileHead};
use services::queue::status::{answer, before_draw, within_session};
use services::queue::token::QueueTicket;
use services::queue::{Subject, submit_value};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, auth};

/// The public state of a waiting room.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = QueueDocument), (status = "4XX", body = ProblemBody)))]
pub async fn queue_document(
    State(state): State<AppState>,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let event = events::parse_event_id(&event_id)?;
    let record = state.event(event)?;
    let body = state
        .queue_documents
        .get(event, state.backend.now(), || render(&state, &record))?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, body).into_response())
}

/// The draw file: all people who take part, under pseudonyms that nobody else can recognise, and what decides the draw.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = String, content_type = "text/plain"), (status = "4XX", body = ProblemBody)))]
pub async fn queue_draw(
    State(state): State<AppState>,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let event = events::parse_event_id(&event_id)?;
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

/// Lets a person pass whom the service has recognized. `refusal` is what everyone else gets.
pub(crate) async fn verify(
    service: &dyn HumanCheck,
    subject: &Subject,
    headers: &HeaderMap,
    refusal: Problem,
) -> Result<(), Problem> {
    let refusal = refusal.with("human_check", json!(service.widget()));
    let answer = headers.get(HEADER).and_then(|value| value.to_str().ok());
    let Some(answer) = answer.filter(|answer| !answer.is_empty()) else {
        return Err(refusal);
    };
    match service.verify(answer, attempt(subject, answer)).await {
        Ok(true) => Ok(()),
        Ok(false) => {
            let detail = "the service has not recognized a person by this answer";
            Err(refusal.restated(Code::CHALLENGE_INVALID, detail))
        }
        Err(why) => {
            tracing::warn!(why, "the service that recognizes people has not answered");
            let detail = "the service that recognizes people does not answer; try again, or wait";
            Err(refusal.restated(Code::CHALLENGE_REQUIRED, detail))
        }
    }
}

/// Joins an event's waiting room. Joining again gives the same position.
///
/// While many people join at once, it takes proof of work: the answer is `CHALLENGE_REQUIRED` with a `challenge` (ALTCHA's
/// protocol v2), and the request is repeated with the solution in the header `altcha`. Instead of computing, a client can send
/// the challenge without a solution from `wait_until` on. If the answer has the member `human_check`, the solution does not
/// count, and the answer of the service's widget is sent in the header `human-check`.
#[utoipa::path(post, path = "/api/v1/queue/join", tag = "queue",
    params(("event_id" = String, Query), ("altcha" = Option<String>, Header), ("human-check" = Option<String>, Header)),
    responses((status = 200, body = JoinAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn queue_join(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
    Query(query): Query<JoinQuery>,
) -> Result<axum::Json<JoinAnswer>, Problem> {
    let buyer = caller.require_buyer()?;
    let event = text::parse_event(&query.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = state.event(event)?;
    check_end(&state, &record)?;
    if record.plan.rules.queue.is_none() {
        return Err(Problem::new(
            Code::QUEUE_NONE,
            "this event has no waiting room",
        ));
    }
    let room_shard = record.plan.rules.waiting_room_shard;
    // The index of a buyer never changes, so only the first join needs a log entry.
    let known = state.read(room_shard, |ledger, _| {
        ledger.waiting_room(event)?.index_of(buyer)
    });
    let index = match known.ok().flatten() {
        Some(index) => index,
        None => {
            let mut entropy = [0; 36];
            state.backend.entropy(&mut entropy);
            let solution = headers.get(services::queue::challenge::HEADER);
            let solution = solution.map(|value| value.to_str().unwrap_or_default());
            let now = state.backend.now();
            let challenges = &state.challenges;
            let refused = challenges.check((event, buyer), solution, &entropy, now);
            if let Err(refusal) = refused {
                let Some(service) = &state.config.human_check else {
                    return Err(refusal);
                };
                let subject = Subject::joining(event, buyer);
                verify(&**service, &subject, &headers, refusal).await?;
            }
            join_in_batch(&state, &record, buyer).await?
        }
    };
    let position = state.read(room_shard, |ledger, _| {
        let room = ledger.waiting_room(event)?;
        Some(Position::of(room, &record.plan.rules, index))
    });
    let position = position.ok().flatten();
    let joined_at = state.backend.now();
    let queue_token = state.queue_tokens.sign(&QueueTicket {
        event,
        buyer,
        index,
        joined_at,
    });
    Ok(axum::Json(JoinAnswer {
        queue_token,
        queue_position: position
            .and_then(|position| position.number)
            .map(|number| number + 1),
        estimated_wait_minutes: position.and_then(|position| position.wait_minutes()),
    }))
}

/// Proves the caller's position in the draw. The bearer token is the queue token. `usher verify-draw` checks the answer.
#[utoipa::path(get, path = "/api/v1/queue/proof", tag = "queue",
    responses((status = 200, body = ProofDocument), (status = "4XX", body = ProblemBody)))]
pub async fn queue_proof(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<axum::Json<ProofDocument>, Problem> {
    let ticket = state.queue_tokens.authenticate(auth::bearer(&headers)?)?;
    let record = state.event(ticket.event)?;
    let rules = &record.plan.rules;
    let found = state.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(ticket.event)?;
        let drawn = room.draw()?;
        let head = (drawn.people, drawn.root, drawn.seed);
        Some((head, DrawView::of(room, rules), room.proof(ticket.index)))
    })?;
    let ((people, root, seed), draw, proof) = found.ok_or_else(|| {
        Problem::new(
            Code::NOT_DRAWN_YET,
            "the draw takes place when the sale opens",
        )
        .retry_after_s(5)
    })?;
    let proof = proof.ok_or_else(|| {
        Problem::new(
            Code::NOT_DRAWN_YET,
            "this person joined after the roster was closed: the position is the index",
        )
    })?;
    let event_id = text::id(ticket.event.0);
    let path = proof.path.iter().map(|hash| text::hex(hash)).collect();
    let seed = text::hex(&seed);
    let (index, position) = (proof.index, proof.position);
    Ok(axum::Json(match (rules.public_draw(), draw) {
        (Some((_, key)), Some(draw)) => {
            let pseudonym = text::hex(&pseudonym(key, ticket.buyer).to_be_bytes());
            ProofDocument::Beacon(BeaconProof {
                buyer: pseudonym.clone(),
                seed,
                proof: ProofAnswer {
                    event_id,
                    draw,
                    pseudonym,
                    index,
                    path,
                    position,
                },
            })
        }
        _ => ProofDocument::Secret(SecretProof {
            event_id,
            buyer: text::hex(&ticket.buyer.0.to_be_bytes()),
            index,
            n: people,
            root: text::hex(&root),
            path,
            seed,
            position,
        }),
    }))
}

/// The caller's position in the waiting room. The bearer token is the queue token.
#[utoipa::path(get, path = "/api/v1/queue/status", tag = "queue",
    responses((status = 200, body = QueueStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn queue_status(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<axum::Json<QueueStatusAnswer>, Problem> {
    let ticket = state.queue_tokens.authenticate(auth::bearer(&headers)?)?;
    let record = state.event(ticket.event)?;
    let rules = &record.plan.rules;
    let position = state.read_current(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(ticket.event)?;
        Some(Position::of(room, rules, ticket.index))
    })?;
    let position = position.map(|position| Position {
        state: shown_state(&record, position.state),
        ..within_session(&state, &record, &ticket, position)
    });
    let now = state.backend.now();
    let beacon = rules
        .public_draw()
        .map_or(Beacon::Test, |(beacon, _)| beacon);
    Ok(axum::Json(position.map_or_else(before_draw, |position| {
        answer(&position, beacon, ticket.index, now)
    })))
}

/// Submits the beacon's value that decides the draw. Repeating it has no effect.
#[utoipa::path(post, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    request_body = BeaconValue,
    responses((status = 200, body = DrawView), (status = "4XX", body = ProblemBody)))]
pub async fn queue_draw_submit(
    State(state): State<AppState>,
    client: Client,
    PathText(event_id): PathText,
    Json(value): Json<BeaconValue>,
) -> Result<axum::Json<DrawView>, Problem> {
    submit_value::submit(&state, client, &event_id, value)
        .await
        .map(axum::Json)
}
