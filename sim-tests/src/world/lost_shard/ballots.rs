//! Ballots that close around the loss of a shard, in that shard or in another one.
//!
//! No entrant reads two results, on the status page or in emails, unless the organizer has ordered a new draw. A ballot
//! whose closing is lost waits for that order, or for the fingerprint and round that were published. These are accepted
//! only for the same roster.

use std::time::Duration;

use catalogue::text;
use futures::future::{join, join_all, try_join_all};
use ledger::Timestamp;
use serde_json::{Value, json};

use super::callers::{Loss, text_of, wait_until, wall_clock};
use super::tour::{Fan, Phase, Tour, position_everywhere};
use super::{Case, VIEWS_WITHIN, eventually};
use crate::platform::{elapsed, world_now_ms};
use crate::world::drills::within;

/// Phases take turns among the shards of a tour, so the lost shard has at least one ballot of each pair.
const KINDS: [Kind; 4] = [Kind::Complete, Kind::Complete, Kind::Late, Kind::Late];
const WINNERS: u64 = 1;
/// How long before the loss the entrants read their results.
const READ_BEFORE: Duration = Duration::from_millis(250);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// It closes soon after the lag has begun, and all entries survive.
    Complete,
    /// It closes at any time around the loss, and the last fan tries to enter just before that.
    Late,
}

pub(super) struct Ballot {
    phase: Phase,
    kind: Kind,
    /// Fans by their number, with their queue tokens.
    entrants: Vec<(usize, String)>,
    closes_at: Duration,
    /// The same by the wall clock.
    closing_time: String,
    /// The inputs of the draw, as the public queue document has shown them before the loss.
    published: Option<Value>,
    /// The positions that fans have read before the loss.
    told: Vec<(usize, u64)>,
}

/// Creates the ballots. All fans but the last one enter each.
pub(super) async fn create(tour: &Tour) -> Result<Vec<Ballot>, String> {
    let in_hours = |hours: u64| wall_clock(elapsed() + Duration::from_secs(hours * 3_600));
    let mut ballots = Vec::new();
    for (number, kind) in KINDS.into_iter().enumerate() {
        let request = json!({
            "name": format!("Ballot {number}"), "opens_at": in_hours(2), "ballot": {"closes_at": in_hours(1), "winners": WINNERS},
        });
        let phase = tour.add_phase(request).await?;
        let enter = async |number: usize| {
            let (fan, path) = (&tour.fans[number].caller, phase.join_path());
            let answer = fan.require("POST", &path, &Value::Null).await?;
            text_of(&answer, "queue_token").map(|token| (number, token))
        };
        let entrants = try_join_all((0..tour.fans.len() - 1).map(enter)).await?;
        ballots.push(Ballot {
            phase,
            kind,
            entrants,
            closes_at: Duration::MAX,
            closing_time: String::new(),
            published: None,
            told: Vec::new(),
        });
    }
    Ok(ballots)
}

impl Ballot {
    /// Moves the closing to the time of the loss, and lets the entrants read their results just before that.
    pub async fn close_during(&mut self, tour: &Tour, loss: &Loss) -> Result<(), String> {
        let (random, ms) = (tour.organizer.client.random(), Duration::from_millis);
        let span_ms = (loss.lost_at - loss.lags_at).as_millis() as u64;
        self.closes_at = match self.kind {
            Kind::Complete => loss.lags_at + ms(random.between(100, 500)),
            Kind::Late => loss.lags_at - ms(500) + ms(random.between(0, span_ms + 1_000)),
        };
        self.closing_time = wall_clock(self.closes_at);
        let change = json!({"closes_at": self.closing_time});
        tour.organizer.require("PATCH", &self.phase.path, &change).await?;
        let (late, (published, told)) = join(self.enter_late(tour, loss), self.read(tour, loss)).await;
        self.entrants.extend(late);
        (self.published, self.told) = (published, told);
        Ok(())
    }

    async fn enter_late(&self, tour: &Tour, loss: &Loss) -> Option<(usize, String)> {
        (self.kind == Kind::Late).then_some(())?;
        wait_until(self.closes_at - Duration::from_millis(300)).await;
        let number = tour.fans.len() - 1;
        let (fan, path) = (&tour.fans[number].caller, self.phase.join_path());
        let answer = fan.try_during(loss, "POST", &path, &Value::Null).await?;
        Some((number, text_of(&answer, "queue_token").ok()?))
    }

    async fn read(&self, tour: &Tour, loss: &Loss) -> (Option<Value>, Vec<(usize, u64)>) {
        wait_until(loss.lost_at - READ_BEFORE).await;
        let read = async |(number, token): &(usize, String)| {
            let holder = tour.fans[*number].caller.with_token(token);
            let status = holder.try_during(loss, "GET", "/queue/status", &Value::Null);
            Some((*number, status.await?["queue_position"].as_u64()?))
        };
        let told = join_all(self.entrants.iter().map(read)).await;
        let path = self.document_path();
        let document = tour.organizer.try_during(loss, "GET", &path, &Value::Null);
        let published = document.await.map(|mut it| it["draw"].take());
        (
            published.filter(|draw| !draw.is_null()),
            told.into_iter().flatten().collect(),
        )
    }

    fn document_path(&self) -> String {
        format!("/events/{}/queue", self.phase.id)
    }

    /// The first queue document that is `wanted`.
    async fn await_document(&self, tour: &Tour, wanted: impl Fn(&Value) -> bool) -> Result<Value, String> {
        let path = self.document_path();
        eventually(async || {
            let document = tour.organizer.require("GET", &path, &Value::Null).await?;
            if wanted(&document) {
                Ok(document)
            } else {
                Err(format!("it is not drawn: {document}"))
            }
        })
        .await
    }

    pub async fn check(&self, case: &Case) -> Result<(), String> {
        let checked = self.decide_and_compare(case).await;
        checked.map_err(|found| format!("ballot {}: {found}", self.phase.id))
    }

    async fn decide_and_compare(&self, case: &Case) -> Result<(), String> {
        let tour = &case.tour;
        let is_drawn = |document: &Value| document["draw"]["signature"].is_string();
        let waits = |document: &Value| document["lost_draw"] == "undecided";
        let first = self.await_document(tour, |it| is_drawn(it) || waits(it));
        let (first, decided_at) = (first.await?, Timestamp(world_now_ms()));
        let decision = if !waits(&first) {
            None
        } else if self.phase.shard != case.shard {
            return Err("it waits, although its shard has lost nothing".to_owned());
        } else {
            Some(self.decide(case).await?)
        };
        let last = self.await_document(tour, is_drawn).await?;
        // A ballot of the repaired shard says `possible` if its closing was still to come.
        let state = last["lost_draw"].as_str();
        let is_noted = state == Some("possible") && self.phase.shard == case.shard;
        if state.filter(|_| !is_noted) != decision {
            return Err(format!("after the decision {decision:?}, it shows {last}"));
        }
        let (is_new, draw) = (decision == Some("redrawn"), &last["draw"]);
        let value_at = draw["decided_at"].as_str().and_then(text::parse_time);
        if is_new && value_at.is_none_or(|it| it <= decided_at) {
            return Err(format!("the value of the new draw was known: {draw}"));
        }
        let differs = |old: &&Value| ["root", "round"].iter().any(|it| old[it] != draw[it]);
        if let Some(old) = self.published.as_ref().filter(|it| !is_new && differs(it)) {
            return Err(format!("it had published {old}, and now has {draw}"));
        }
        let new_round = draw["round"].as_u64().filter(|_| is_new);
        self.compare_results(case, new_round).await
    }

    /// Returns what the queue document has to say about the draw.
    async fn decide(&self, case: &Case) -> Result<&'static str, String> {
        let (organizer, path) = (&case.tour.organizer, format!("{}/lost-draw", self.phase.path));
        let repeat = async |draw: &Value, later_rounds: u64| {
            let round = draw["round"].as_u64().map(|it| it + later_rounds);
            let request = json!({"decision": "repeat", "root": draw["root"], "round": round});
            organizer.ask("POST", &path, &request).await.code()
        };
        if let Some(draw) = &self.published {
            let answer = repeat(draw, 1).await;
            if answer != "DRAW_DIFFERS" {
                return Err(format!("another round than that of {draw} gets {answer}"));
            }
            let joined = case.tour.read_room(&self.phase, |room| room.joined());
            let has_same_roster = joined == draw["n"].as_u64();
            // Only a closing on time has a round that follows from the rules.
            let is_on_time = draw["closed_at"] == self.closing_time.as_str();
            match &*repeat(draw, 0).await {
                "204" if has_same_roster => {
                    case.world.count("lost shard: a ballot's draw is repeated");
                    return Ok("repeated");
                }
                "DRAW_DIFFERS" if !has_same_roster || !is_on_time => {
                    case.world.count("lost shard: a published draw differs");
                }
                answer => {
                    return Err(format!("with {joined:?} entries, the published {draw} gets {answer}"));
                }
            }
        }
        let request = json!({"decision": "redraw"});
        organizer.require("POST", &path, &request).await?;
        case.world.count("lost shard: a ballot gets a new draw");
        Ok("redrawn")
    }

    /// `new_round`: that of a new draw which the organizer has ordered.
    async fn compare_results(&self, case: &Case, new_round: Option<u64>) -> Result<(), String> {
        let (is_new, mut positions) = (new_round.is_some(), Vec::new());
        for (number, token) in &self.entrants {
            let fan = &case.tour.fans[*number];
            let has_entry = case.tour.has_entry(&self.phase, fan);
            let position = within(VIEWS_WITHIN, async || {
                match position_everywhere(&case.world, &fan.caller, token).await? {
                    position if position.is_some() == has_entry => Ok(position),
                    None => Err(format!("the token of {}'s entry is refused", fan.email)),
                    Some(_) => Err(format!("the token of {}'s lost entry is valid", fan.email)),
                }
            })
            .await?;
            let told = self.told.iter().find(|it| it.0 == *number);
            if let Some((_, told)) = told.filter(|it| !is_new && position != Some(it.1)) {
                return Err(format!(
                    "{} has read the position {told}, and then {position:?}",
                    fan.email
                ));
            }
            match position {
                Some(position) => self.compare_emails(case, fan, position, new_round).await?,
                None => case.world.count("lost shard: an entry of a ballot is lost"),
            }
            positions.extend(position);
        }
        positions.sort_unstable();
        if positions.windows(2).any(|pair| pair[0] == pair[1]) {
            Err(format!("two fans have one of the positions {positions:?}"))
        } else {
            Ok(())
        }
    }

    async fn compare_emails(
        &self,
        case: &Case,
        fan: &Fan,
        position: u64,
        new_round: Option<u64>,
    ) -> Result<(), String> {
        let (result, opposite) = if position <= WINNERS {
            ("won", "lost")
        } else {
            ("lost", "won")
        };
        let round = new_round.map_or(String::new(), |it| format!("{it}."));
        let expected = format!("{result}.{}.{round}", position - 1);
        let has_email = |ending: &str| {
            let name = format!("ballot.{}.{ending}", self.phase.id);
            case.world.mailbox.has_mail(&fan.email, &name)
        };
        eventually(async || {
            let lacks = || format!("{} lacks the email {expected}", fan.email);
            has_email(&expected).then_some(()).ok_or_else(lacks)
        })
        .await?;
        if has_email(opposite) && new_round.is_none() {
            Err(format!("{} has emails with both results", fan.email))
        } else {
            Ok(())
        }
    }
}
