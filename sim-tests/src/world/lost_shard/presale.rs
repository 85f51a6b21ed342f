//! A presale with single-use codes during the loss of its waiting room.
//!
//! Afterwards each position and each code has one valid token. A fan whose entry has survived keeps their position, and
//! the token of a lost entry is refused. Its code is available again, to the fan or to a rival.

use std::time::Duration;

use catalogue::text;
use futures::future::{join_all, try_join_all};
use ledger::Timestamp;
use serde_json::{Value, json};

use super::callers::{Caller, Loss, text_of, wait_until};
use super::tour::{Phase, SECTIONS, Tour, position_everywhere};
use super::{Case, VIEWS_WITHIN};
use crate::client::Reply;
use crate::platform::world_now_ms;
use crate::world::drills::within;

/// The other fans join while entries can be lost.
const EARLY_FANS: usize = 2;

pub(super) struct Presale {
    pub phase: Phase,
}

/// The answer to a join. The fan with this number has the code with this number.
pub(super) struct Joined {
    number: usize,
    token: String,
    position: Option<u64>,
}

impl Joined {
    fn of(number: usize, answer: &Value) -> Result<Self, String> {
        Ok(Self {
            number,
            token: text_of(answer, "queue_token")?,
            position: answer["queue_position"].as_u64(),
        })
    }
}

fn code(number: usize) -> String {
    format!("FANCLUB-CODE-{number}")
}

impl Presale {
    /// It is open before the first join, so positions are given in the order of joining.
    pub async fn create(tour: &Tour) -> Result<Self, String> {
        let opens_at = text::time(Timestamp(world_now_ms()));
        let request = json!({"name": "Presale", "opens_at": opens_at, "access": "listed_codes"});
        let phase = tour.add_phase(request).await?;
        let codes = Vec::from_iter((0..tour.fans.len()).map(code)).join("\n");
        let (path, file) = (format!("{}/lists", phase.path), json!(format!("code\n{codes}\n")));
        tour.organizer.require("POST", &path, &file).await?;
        Ok(Self { phase })
    }

    pub async fn join_early(&self, tour: &Tour) -> Result<Vec<Joined>, String> {
        let join = async |number: usize| {
            let (fan, path) = (&tour.fans[number].caller, self.join_path(number));
            Joined::of(number, &fan.require("POST", &path, &Value::Null).await?)
        };
        try_join_all((0..EARLY_FANS).map(join)).await
    }

    /// Half of these fans also reserve, in either shard.
    pub async fn join_during(&self, tour: &Tour, loss: &Loss) -> Vec<Joined> {
        let join = async |number: usize| {
            let (fan, path) = (&tour.fans[number].caller, self.join_path(number));
            let span_ms = (loss.lost_at - loss.lags_at).as_millis() as u64;
            let after = Duration::from_millis(fan.client.random().between(0, span_ms * 3 / 4));
            wait_until(loss.lags_at + after).await;
            let answer = fan.try_during(loss, "POST", &path, &Value::Null).await?;
            let joined = Joined::of(number, &answer).ok()?;
            if fan.client.random().percent(50) {
                fan.client.pause(300, 1_200).await;
                let wanted = wanted(tour, fan, &joined.token);
                fan.try_during(loss, "POST", "/seats/reserve", &wanted).await;
            }
            Some(joined)
        };
        let joined = join_all((EARLY_FANS..tour.fans.len()).map(join)).await;
        joined.into_iter().flatten().collect()
    }

    fn join_path(&self, number: usize) -> String {
        format!("{}&code={}", self.phase.join_path(), code(number))
    }

    /// `joined`: all answers before the repair.
    pub async fn check(&self, case: &Case, joined: Vec<Joined>) -> Result<(), String> {
        let tour = &case.tour;
        let (kept, lost): (Vec<_>, Vec<_>) = joined
            .into_iter()
            .partition(|it| tour.has_entry(&self.phase, &tour.fans[it.number]));
        if kept.iter().filter(|it| it.number < EARLY_FANS).count() < EARLY_FANS {
            return Err("an entry from before the lag is lost".to_owned());
        }
        let rival = async |number: usize| case.sign_in(&format!("rival{number}"), "buyer").await;
        let mut valid = Vec::new();
        for joined in &kept {
            let (rival, path) = (rival(joined.number).await, self.join_path(joined.number));
            let reply = rival.ask("POST", &path, &Value::Null).await;
            if reply.code() != "PHASE_CODE_USED" {
                return Err(format!("a second join with a code gets {reply:?}"));
            }
            let fan = &tour.fans[joined.number].caller;
            valid.push(position_of_valid(case, fan, joined).await?);
        }
        for joined in &lost {
            case.world.count("lost shard: an entry of a presale is lost");
            let (fan, rival) = (&tour.fans[joined.number].caller, rival(joined.number).await);
            let is_rival = fan.client.random().percent(70);
            let next = if is_rival { &rival } else { fan };
            let path = self.join_path(joined.number);
            let answer = next.require("POST", &path, &Value::Null).await?;
            let again = Joined::of(joined.number, &answer)?;
            valid.push(position_of_valid(case, next, &again).await?);
            is_refused(case, fan, joined).await?;
            reserve(case, next, &again).await?;
        }
        valid.sort_unstable();
        if valid.windows(2).any(|pair| pair[0] == pair[1]) {
            Err(format!("two people have one of the positions {valid:?}"))
        } else {
            Ok(())
        }
    }
}

fn wanted(tour: &Tour, buyer: &Caller, token: &str) -> Value {
    let section = SECTIONS[buyer.client.random().below(2) as usize];
    json!({"event_id": tour.night, "queue_token": token, "general_admission": [{"section": section, "count": 1}]})
}

/// The position of a token that has to be valid, and to show what its join has shown.
async fn position_of_valid(case: &Case, owner: &Caller, joined: &Joined) -> Result<u64, String> {
    within(VIEWS_WITHIN, async || {
        match position_everywhere(&case.world, owner, &joined.token).await? {
            Some(now) if joined.position.is_none_or(|told| told == now) => Ok(now),
            now => Err(format!(
                "{} has an entry and had the position {:?}, and now has {now:?}",
                owner.name(),
                joined.position
            )),
        }
    })
    .await
}

async fn is_refused(case: &Case, owner: &Caller, lost: &Joined) -> Result<(), String> {
    let name = owner.name();
    within(VIEWS_WITHIN, async || {
        let shown = position_everywhere(&case.world, owner, &lost.token).await?;
        shown.map_or(Ok(()), |position| {
            Err(format!("the token of {name}'s lost entry has the position {position}"))
        })
    })
    .await?;
    let wanted = wanted(&case.tour, owner, &lost.token);
    match owner.ask("POST", "/seats/reserve", &wanted).await {
        reply if reply.code() == "QUEUE_TOKEN_INVALID" => Ok(()),
        reply => Err(format!(
            "{name} reserves with the token of a lost entry, and gets {reply:?}"
        )),
    }
}

/// The new entry has the index of a lost one, whose pass a surviving shard may have recorded.
async fn reserve(case: &Case, owner: &Caller, joined: &Joined) -> Result<(), String> {
    let wanted = wanted(&case.tour, owner, &joined.token);
    super::eventually(async || match owner.ask("POST", "/seats/reserve", &wanted).await {
        Reply::Answered(201, _) => Ok(()),
        reply => Err(format!("{} cannot reserve: {reply:?}", owner.name())),
    })
    .await
}
