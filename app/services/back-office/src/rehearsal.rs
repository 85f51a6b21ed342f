//! The two reads of `usher rehearse` in the real shop: the event that it copies, and the queues beside which it must
//! not run (ADR 0161).
//!
//! [`Original`] is all that a rehearsal learns. It is built from the requests that create events and phases, so it has
//! no place for a buyer, a code, a list, a member or a key.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::events::CreateRequest;
use api_types::houses::Face;
use api_types::phases::{GENERATED_CODES_MAX, PhaseRequest};
use api_types::problem::{Code, Problem};
use api_types::tours::{Access, BallotTerms};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::{DocumentId, EventRecord, PhaseAccess, text};
use ledger::Timestamp;
use ledger::events::Phase;
use ledger::queue::WaitingRoomState;
use locale::format::known;
use people::HouseId;
use sale::events::browse::public_tour_id;
use sale::events::tour::Members;
use serde::{Deserialize, Serialize};

use crate::events::copy::request_like;
use crate::events::payment_rate;
use crate::events::ticket_types::without_retired;

const DAY_MS: u64 = 86_400_000;
/// A copy's nights begin after this time at the earliest, so that their sale does not end during a rehearsal.
const LEAD_MS: u64 = 2 * DAY_MS;
/// People who have joined a waiting room are expected to be there from this time before its opening on.
const LOBBY_MS: u64 = 3_600_000;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Original {
    /// The event that was named, or a tour's first night.
    pub event_id: String,
    pub shop_name: String,
    pub shop_url: Option<String>,
    pub shards: u16,
    /// Name, logo and colour.
    pub brand: Face,
    /// The event, or the nights of its tour that are not over, closed or cancelled.
    /// They keep their dates unless the sale has begun or they are near.
    pub nights: Vec<CreateRequest>,
    /// Those that have not ended, in their order. A shared code is left out, and a list has become as many generated
    /// codes.
    pub phases: Vec<PhaseRequest>,
    /// The hall plans and pictures that these name, in hexadecimal, by id.
    pub documents: BTreeMap<String, String>,
    pub mail_connections: Option<usize>,
    pub emails_per_minute: Option<u32>,
    /// The limit of the house's payment accounts.
    pub orders_per_minute: Option<u32>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BusyQueue {
    /// Of the event or the phase.
    pub name: String,
    pub waiting: u64,
}

/// `name` is the slug or id of an event, or the id of a tour.
pub async fn original(context: &Context, name: &str) -> Result<Original, Problem> {
    let (named, now) = (find(context, name)?, context.backend.now());
    let members = Members::of(context, &named);
    let is_current = |it: &&Arc<EventRecord>| it.details.is_changeable(now) && !it.plan.rules.sale.is_over();
    let mut nights = Vec::from_iter(members.nights.iter().filter(is_current));
    if nights.is_empty() {
        nights.extend(&members.nights);
    }
    // The first night of a tour decides its shards, and the others need at least as many sections.
    nights.sort_by_key(|it| it.plan.event != members.tour);
    let phases = members.terms();
    let phases = Vec::from_iter(phases.filter(|(it, _)| !it.plan.rules.has_phase_ended(now)));

    let house = context.backend.house(HouseId(named.organizer));
    let logo = house.as_ref().and_then(|it| it.logo);
    let shown = nights.iter().map(|it| &it.details);
    let shown = shown.flat_map(|it| [it.chart, it.picture]).chain([logo]);
    let documents = read_documents(context, shown.flatten().collect()).await?;

    let delay_ms = delay_ms(&nights, now);
    let copies = nights.iter().map(|it| night(context, it, delay_ms));
    let (shop, mail) = (&context.config.shop, context.config.mail_limits.as_ref());
    Ok(Original {
        event_id: text::id(named.plan.event.0),
        shop_name: shop.name.clone(),
        shop_url: shop.public_url.clone(),
        shards: context.router()?.count(),
        brand: Face {
            name: house.as_ref().and_then(|it| known(&it.name)),
            colour: house.as_ref().and_then(|it| known(&it.colour)),
            logo: logo.map(|it| text::id(it.0)),
            ..Face::default()
        },
        nights: copies.collect::<Result<_, _>>()?,
        phases: phases.iter().map(|(it, terms)| phase(it, terms)).collect(),
        documents,
        mail_connections: mail.map(|it| it.connections),
        emails_per_minute: mail.and_then(|it| it.per_minute),
        orders_per_minute: payment_rate::served(context, named.organizer),
    })
}

/// The waiting rooms in which people wait for a sale that runs, is paused or is about to open.
pub fn busy_queues(context: &Context) -> Result<Vec<BusyQueue>, Problem> {
    let now = context.backend.now();
    let records: Vec<_> = read_catalogue(&*context.backend, |it| it.events().cloned().collect());
    let mut busy = Vec::new();
    for record in records {
        let rules = &record.plan.rules;
        let is_over = if record.plan.is_phase() {
            rules.has_phase_ended(now)
        } else {
            !record.details.is_changeable(now)
        };
        if rules.queue.is_none() || is_over {
            continue;
        }
        let status = context.read(rules.waiting_room_shard, |ledger, _| {
            Some(ledger.waiting_room(record.plan.event)?.status(rules))
        })?;
        let waiting = status.map_or(0, |status| match status.state {
            WaitingRoomState::SoldOut | WaitingRoomState::Closed => 0,
            WaitingRoomState::Lobby if rules.opens_at > now.plus_ms(LOBBY_MS) => 0,
            WaitingRoomState::Lobby | WaitingRoomState::Drawing => status.joined,
            WaitingRoomState::Open | WaitingRoomState::Paused => status.waiting,
        });
        if waiting > 0 {
            let name = record.name.clone();
            busy.push(BusyQueue { name, waiting });
        }
    }
    Ok(busy)
}

fn find(context: &Context, name: &str) -> Result<Arc<EventRecord>, Problem> {
    let found = read_catalogue(&*context.backend, |catalogue| {
        let id = text::parse_event(name).or_else(|| catalogue.event_of_slug(&name.to_lowercase()));
        let mut nights = catalogue.events().filter(|it| !it.plan.is_phase());
        let is_named = |it: &&Arc<EventRecord>| {
            let tour = it.plan.tour_id();
            Some(it.plan.event) == id || Some(tour) == id || public_tour_id(tour) == name
        };
        let exact = id.and_then(|id| catalogue.event(id));
        let exact = exact.filter(|it| !it.plan.is_phase());
        exact.or_else(|| nights.find(is_named)).cloned()
    });
    found.ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event or tour"))
}

async fn read_documents(context: &Context, ids: Vec<DocumentId>) -> Result<BTreeMap<String, String>, Problem> {
    let mut documents = BTreeMap::new();
    for id in ids {
        if let Some(document) = context.load_document(id).await? {
            documents.insert(text::id(id.0), text::hex(&document.bytes()));
        }
    }
    Ok(documents)
}

/// The whole days by which all nights move, so that no sale has opened, no price tier has ended, and no night is near.
fn delay_ms(nights: &[&Arc<EventRecord>], now: Timestamp) -> u64 {
    let late_ms = |night: &&Arc<EventRecord>| {
        let start = night.details.starts_at;
        let near_ms = start.map_or(0, |it| (now.0 + LEAD_MS).saturating_sub(it.0));
        near_ms.max(now.0.saturating_sub(night.plan.rules.opens_at.0))
    };
    let longest = nights.iter().map(late_ms).max().unwrap_or(0);
    longest.next_multiple_of(DAY_MS)
}

fn night(context: &Context, record: &EventRecord, delay_ms: u64) -> Result<CreateRequest, Problem> {
    let start = record.details.starts_at;
    let moved = start.unwrap_or(record.plan.rules.opens_at);
    let mut request = request_like(context, &without_retired(record), moved.plus_ms(delay_ms))?;
    if let Some(about) = &mut request.about {
        about.starts_at.take_if(|_| start.is_none());
    }
    // An area that opens later would be missing from a sale of minutes.
    for area in &mut request.areas {
        area.opens_at = None;
    }
    Ok(request)
}

fn phase(record: &EventRecord, terms: &Phase) -> PhaseRequest {
    let (rules, queue) = (&record.plan.rules, record.plan.rules.queue.as_ref());
    let (access, codes) = match &record.details.access {
        None => (Access::Everybody, None),
        Some(PhaseAccess::SharedCode(_)) => (Access::SharedCode, None),
        Some(PhaseAccess::GeneratedCodes { count, .. }) => (Access::GeneratedCodes, Some(*count)),
        Some(list @ PhaseAccess::List { .. }) => {
            let entries: u32 = list.files().iter().map(|it| it.entries).sum();
            // A list that is still to be uploaded excludes none of the crowd.
            let codes = Some(entries).filter(|it| (1..GENERATED_CODES_MAX).contains(it));
            let codes = codes.unwrap_or(GENERATED_CODES_MAX);
            (Access::GeneratedCodes, Some(codes))
        }
    };
    PhaseRequest {
        name: record.name.clone(),
        opens_at: text::time(rules.opens_at),
        ends_at: sale::events::tour::time_unless_never(terms.ends_at),
        share_percent: terms.share_percent,
        admit_per_minute: queue.map_or(0, |it| it.admit_per_minute),
        verify_at_turn: queue.is_some_and(|it| it.verify_at_turn),
        access,
        code: None,
        codes,
        ballot: terms.ballot.map(|ballot| BallotTerms {
            closes_at: text::time(ballot.closes_at),
            winners: ballot.winners,
        }),
    }
}
