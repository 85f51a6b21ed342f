//! A tour whose presale has its waiting room in the shard that is lost. Its seats are in that shard, or also in another
//! one.

use std::sync::Arc;

use catalogue::text;
use futures::future::try_join_all;
use ledger::queue::WaitingRoom;
use ledger::{BuyerId, EventId, ShardId};
use serde_json::{Value, json};

use super::callers::{Caller, event_of, text_of};
use crate::client::Reply;
use crate::history::History;
use crate::workload::EventOnSale;
use crate::world::accounts::Person;
use crate::world::{RunningNode, World};

pub(super) const SECTIONS: [&str; 2] = ["Field", "Terrace"];
const FANS: usize = 4;

pub(super) struct Tour {
    pub organizer: Caller,
    /// The id of its only night, and the same as text.
    pub event: EventId,
    pub night: String,
    pub fans: Vec<Fan>,
    /// A core node that survives.
    core: RunningNode,
}

/// A person with an account, who gets emails.
pub(super) struct Fan {
    pub caller: Caller,
    pub id: BuyerId,
    pub email: String,
}

pub(super) struct Phase {
    pub id: String,
    /// Of its organizer's routes.
    pub path: String,
    /// The shard with its waiting room.
    pub shard: ShardId,
    event: EventId,
}

impl Tour {
    /// `spread`: the number of its shards.
    pub async fn create(
        world: &Arc<World>,
        history: &Arc<History>,
        main: &EventOnSale,
        core: &RunningNode,
        spread: u64,
    ) -> Result<Self, String> {
        let organizer = Caller::sign_in(world, history, "promoter", "organizer").await;
        let night = json!({
            "name": "The Last Night", "venue": "The Stadium", "currency": "EUR", "opens_at": "2998-01-01T00:00:00Z", "queue": null,
            "hold_seconds": 60, "max_per_order": 2, "max_per_buyer": 2, "release_window_seconds": 0, "spread": spread,
            "sections": SECTIONS.map(|name| json!({"name": name, "capacity": 20, "price": 500})),
        });
        let created = organizer.require("POST", "/events", &night).await?;
        let fans = (0..FANS).map(|number| Fan::sign_in(world, history, main, number));
        Ok(Self {
            event: event_of(&created, "event_id")?,
            night: text_of(&created, "event_id")?,
            fans: try_join_all(fans).await?,
            core: core.clone(),
            organizer,
        })
    }

    pub async fn add_phase(&self, mut request: Value) -> Result<Phase, String> {
        request["admit_per_minute"] = json!(600);
        let phases = format!("/events/{}/phases", self.night);
        let created = self.organizer.require("POST", &phases, &request).await?;
        let id = text_of(&created, "phase_id")?;
        let event = event_of(&created, "phase_id")?;
        let record = super::record_of(&self.core, event).await?;
        Ok(Phase {
            path: format!("{phases}/{}", created["number"]),
            shard: record.plan.rules.waiting_room_shard,
            id,
            event,
        })
    }

    /// Reads the surviving core node's copy of a waiting room.
    pub fn read_room<R>(&self, phase: &Phase, read: impl FnOnce(&WaitingRoom) -> R) -> Option<R> {
        let replica = self.core.replicas.ledgers.get(phase.shard)?;
        replica.read(|ledger, _, _| ledger.waiting_room(phase.event).map(read))
    }

    /// Whether the roster has an entry of this fan.
    pub fn has_entry(&self, phase: &Phase, fan: &Fan) -> bool {
        self.read_room(phase, |room| room.roster().contains(&fan.id)) == Some(true)
    }

    /// The repair may have paused the sale. Otherwise this request has no effect, or is refused.
    pub async fn resume(&self) {
        let (path, change) = (format!("/events/{}/sale", self.night), json!({"action": "resume"}));
        self.organizer.ask("PATCH", &path, &change).await;
    }
}

impl Phase {
    pub fn join_path(&self) -> String {
        format!("/queue/join?event_id={}", self.id)
    }
}

impl Fan {
    async fn sign_in(
        world: &Arc<World>,
        history: &Arc<History>,
        main: &EventOnSale,
        number: usize,
    ) -> Result<Self, String> {
        let person = Person::new(world, history, main, &format!("last-fan{number}"));
        let token = person.session().await.ok_or("a fan cannot sign in")?;
        let caller = Caller {
            client: person.with_token(&token),
        };
        let me = caller.require("GET", "/me", &Value::Null).await?;
        let id = text::parse_id(&text_of(&me, "person_id")?).ok_or("the id of a fan is invalid")?;
        Ok(Self {
            email: text_of(&me, "email")?,
            id: BuyerId(id),
            caller,
        })
    }
}

/// The position that all core nodes and one random node or front show for a queue token. `None` if all refuse the
/// token.
///
/// # Errors
/// They differ, or one has no answer or no position.
pub(super) async fn position_everywhere(world: &World, owner: &Caller, token: &str) -> Result<Option<u64>, String> {
    let (holder, members) = (owner.with_token(token), world.members().into_iter());
    let running = (0..).zip(members).filter(|(_, node)| !world.is_down(*node));
    let mut shown = Vec::new();
    for at in running.map(|it| it.0).chain([holder.client.random().next()]) {
        let reply = holder.ask_at(at, "GET", "/queue/status", &Value::Null).await;
        shown.push(match &reply {
            Reply::Answered(200, status) if status["queue_position"].is_u64() => status["queue_position"].as_u64(),
            _ if reply.code() == "QUEUE_TOKEN_INVALID" => None,
            _ => return Err(format!("{} reads the status {reply:?}", owner.name())),
        });
    }
    shown.dedup();
    match shown[..] {
        [position] => Ok(position),
        _ => Err(format!("{} reads the positions {shown:?}", owner.name())),
    }
}
