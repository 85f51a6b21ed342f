//! Makes the views of events for a front: what has changed since those that it has. A core node keeps nothing about
//! fronts.

use std::collections::BTreeSet;

use catalogue::backend::{self, Freshness, SYSTEM, read_catalogue};
use catalogue::{Catalogue, DocumentId, EventRecord};
use cluster::route::own_shards;
use ledger::{EventId, Ledger, ShardId, shard_generation};
use people::HouseId;
use prost::Message;
use proto::v1;
use proto::wire::Wire;

use super::CoreParts;
use crate::front::wire;

/// No further event is added to an answer of this size. One event adds at most 6 MiB, and a message may have 16.
const ANSWER_BYTES: usize = 4 << 20;

/// Why an answer lacks an event.
enum Absent {
    /// The front has to forward its requests.
    NoView,
    /// The front keeps the view that it has.
    Older,
}

impl CoreParts {
    pub(super) async fn views(&self, query: v1::ViewsQuery) -> Result<v1::Views, String> {
        let system_index = self.backend.freshness(SYSTEM).index;
        if system_index < query.system_index {
            return Err("its catalogue is older than this front's".to_owned());
        }
        let invalid = |error: proto::DecodeError| error.to_string();
        let plans: Vec<DocumentId> = Wire::decode(query.plans, "plans").map_err(invalid)?;
        let mut plans: BTreeSet<DocumentId> = plans.into_iter().collect();
        let (mut views, mut bytes) = (v1::Views::default(), 0);
        for known in query.events {
            if bytes > ANSWER_BYTES {
                break;
            }
            let event: EventId = Wire::decode(known.event, "event").map_err(invalid)?;
            match self.view(event, &known, &mut plans).await {
                Ok(view) => {
                    bytes += view.encoded_len();
                    views.events.push(view);
                }
                Err(Absent::NoView) => views.without_view.push(event.encode()),
                Err(Absent::Older) => {}
            }
        }
        // The excerpts may be newer than the index at the beginning.
        views.system_index = self.backend.freshness(SYSTEM).index;
        Ok(views)
    }

    async fn view(
        &self,
        event: EventId,
        known: &v1::KnownView,
        plans: &mut BTreeSet<DocumentId>,
    ) -> Result<v1::EventView, Absent> {
        let found = read_catalogue(&*self.backend, |catalogue| {
            let record = catalogue.event(event)?.clone();
            let is_known =
                (record.plan.version, house_revision(catalogue, &record)) == (known.version, known.house_revision);
            let excerpt = (!is_known).then(|| catalogue.event_excerpt(event));
            Some((record, excerpt.flatten()))
        });
        let (record, mut excerpt) = found.ok_or(Absent::NoView)?;
        let mut shards = Vec::new();
        for shard in own_shards(&record.plan) {
            let known = Known {
                view: known,
                is_replaced: excerpt.is_some(),
                sections: record.plan.sections.len(),
            };
            let look = |ledger: &Ledger, age| shard_view(ledger, age, shard, event, known);
            shards.push(backend::read(&*self.backend, shard, look).map_err(|_| Absent::Older)??);
        }
        if let (Some(excerpt), Some(chart)) = (&mut excerpt, record.details.chart)
            && !plans.contains(&chart)
        {
            let plan = self.context.load_document(chart).await;
            let plan = plan.ok().flatten().ok_or(Absent::NoView)?;
            excerpt.add_plan(chart, &plan.bytes());
            plans.insert(chart);
        }
        Ok(v1::EventView {
            event: event.encode(),
            excerpt: excerpt.as_ref().map_or(Vec::new(), wire::encode_excerpt),
            shards,
        })
    }
}

/// 0 if the event's house has no profile.
pub(in crate::front) fn house_revision(catalogue: &Catalogue, record: &EventRecord) -> u64 {
    let house = catalogue.house(HouseId(record.organizer));
    house.map_or(0, |house| house.revision)
}

#[derive(Clone, Copy)]
struct Known<'a> {
    view: &'a v1::KnownView,
    /// Whether the answer has to be complete.
    is_replaced: bool,
    /// Number of the event's sections in the catalogue, from which the front makes its copy of the seats.
    sections: usize,
}

fn shard_view(
    ledger: &Ledger,
    Freshness { index, age_ms }: Freshness,
    shard: ShardId,
    event: EventId,
    Known {
        view,
        is_replaced,
        sections,
    }: Known<'_>,
) -> Result<v1::ShardView, Absent> {
    let number = u32::from(shard.0);
    let known = view.shards.iter().find(|known| known.shard == number);
    let known_index = known.map_or(0, |known| known.index);
    if index < known_index {
        return Err(Absent::Older);
    }
    let installed = ledger.event(event).ok_or(Absent::NoView)?;
    // For a moment after an area was added, only the catalogue or only the shard has its sections.
    if installed.plan.sections.len() != sections {
        return Err(Absent::Older);
    }
    let unchanged = v1::ShardView {
        shard: number,
        age: Some(v1::ReplicaAge { index, age_ms }),
        is_unchanged: true,
        ..v1::ShardView::default()
    };
    if index == known_index && !is_replaced {
        return Ok(unchanged);
    }
    let seats = ledger.seats_view(event);
    let changed = seats.sections().filter(|section| {
        let known = view.revisions.get(usize::from(section.key().section.0));
        is_replaced || known != Some(&section.revision())
    });
    // After a repair, the front's cursor marks can be those of lost admissions.
    let is_repaired = shard_generation::of(index) != shard_generation::of(known_index);
    let (cursor, has_draw) = if is_replaced || is_repaired {
        (0, false)
    } else {
        (view.cursor, view.has_draw)
    };
    let room = ledger.waiting_room(event);
    let room = room.map(|it| it.view().image(cursor, has_draw));
    let standby_sections = seats.standby_sections().iter();
    Ok(v1::ShardView {
        sections: changed
            .map(|section| wire::encode_section(&seats.image(section)))
            .collect(),
        standby_sections: standby_sections.map(|it| it.0.into()).collect(),
        joined: room.as_ref().map_or(0, |room| room.joined),
        room: room.as_ref().map(|room| room.saved.encode()),
        moved: room.map(|room| room.moved).unwrap_or_default(),
        is_unchanged: false,
        ..unchanged
    })
}
