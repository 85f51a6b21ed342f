//! Creation of an event, or a dry run of it. Its sections are assigned to shards, which never changes afterwards.

use std::sync::Arc;

use api_types::events::{CreateRequest, CreatedAnswer, EventView, TicketTypeRequest};
use api_types::problem::{Code, FieldCause, Problem};
use base::auth::{AuditContext, ChosenHouse, Task};
use base::caches::halls::LoadedHall;
use base::events::wait_until_installed;
use base::halls::load_hall;
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::read_catalogue;
use catalogue::{CatalogueCommand, DocumentId, EventDetails, EventRecord, TicketType, text};
use cluster::sharding::{alternate_leaders, assign_sections, default_shard_count, least_loaded};
use ledger::events::{DrawRules, EventPlan, EventRules, Sale, SectionPlan};
use ledger::queue::beacon::Beacon;
use ledger::queue::draw::commitment;
use ledger::{EventId, ShardId};
use sale::events::browse::EventSnapshot;
use sha2::{Digest, Sha256};

use super::about::apply_about;
use super::areas::{self, AreaChange};
use super::request::{ValidSection, validate_event};
use super::ticket_types::Conditions;
use super::{night, payment_rate, resale_laws};
use crate::tax::{check_rates, house_tax};

/// The result of [`create`].
pub enum Creation {
    Created(CreatedAnswer),
    /// A dry run: the event as it would be.
    Valid(Box<EventView>),
}

/// Creates an event in the chosen house. A repeated request with the same `key` returns the same event.
pub async fn create(
    context: &Context,
    caller: &Caller,
    chosen: ChosenHouse,
    audit: &AuditContext,
    key: Option<&str>,
    request: CreateRequest,
    is_dry_run: bool,
) -> Result<Creation, Problem> {
    caller.require_all_events()?;
    let house = context.rights(caller).house(chosen, Task::Sale)?;
    let mut random = [0; 48];
    context.backend.entropy(&mut random);
    let (secret, id) = random.split_at(32);
    let request_hash = Some(request_hash(&request));
    let (mut details, hall) = described(context, &request).await?;
    check_rates(&details)?;
    let event = match key {
        Some(key) => event_of_key(house.0, key),
        None => EventId(u128::from_be_bytes(id.try_into().expect("16 bytes"))),
    };
    if let Some(known) = context.any_record(event).await?
        && known.request_hash == request_hash
        && !is_dry_run
    {
        // A repeated request needs no log entry.
        if context.backend.event(event).is_some() {
            wait_until_installed(context, event, known.plan.version).await;
        }
        return Ok(Creation::Created(created_answer(&known)));
    }
    if request.about.as_ref().is_none_or(|about| about.tax.is_none()) {
        details.tax = house_tax(context, house).await?;
    }
    let (mut waiting_room_shard, mut shards) = choose_shards(context, event)?;
    let draw = public_draw(context, secret.try_into().expect("32 bytes"));
    let valid = validate_event(&request, Some(draw), hall.as_ref().map(|loaded| &loaded.hall))?;
    check_end(&details, &valid.rules)?;
    let night = night::joinable(context, caller, house, &request, valid.sections.len().max(1)).await?;
    let mut spread = request.spread;
    if let Some(night) = &night {
        shards = Vec::from_iter(night.plan.shards());
        (waiting_room_shard, spread) = (shards[event.0 as usize % shards.len()], Some(u16::MAX));
    }
    let (names, mut sections) = in_shards(context, &shards, spread, valid.sections);
    let hall = hall.as_ref().map(|loaded| &loaded.hall);
    let conditions = request.ticket_types.iter().map(Conditions::requested);
    for (at, conditions) in conditions.enumerate() {
        conditions.apply(at, at, (&names, hall), &mut details)?;
    }
    let change = AreaChange {
        days: Some(&request.days),
        areas: &request.areas,
        names: &names,
        sections: &sections,
        hall,
    };
    areas::describe(&change, &mut details)?;
    let first_shard = sections.first().map_or(shards[0], |it| it.shard);
    areas::plan_sections(&request.areas, &details, first_shard, &mut sections)?;
    let section_names = details.section_names(&names, sections.len()).unwrap_or(names);
    let mut rules = EventRules {
        waiting_room_shard,
        after_sale: details.after_sale,
        claimed_homes: sections.iter().any(|it| it.shard != sections[0].shard),
        counts_mailboxes: context.backend.version() >= ledger::version::MAILBOXES,
        ..valid.rules
    };
    if let Some(night) = &night {
        rules.tour = Some(night::tour_of(night));
        rules.claimed_homes = night.plan.rules.claimed_homes;
        rules.counts_mailboxes = night.plan.rules.counts_mailboxes;
        rules.buyer_seats_max = night.plan.rules.buyer_seats_max;
        if night::is_tour_paused(context, night) {
            rules.sale = Sale::Paused;
        }
    }
    super::sale::check_verification_at_turn(context, &rules, "queue.verify_at_turn")?;
    payment_rate::fit(context, event, house.0, &mut rules, "queue.admit_per_minute")?;
    let mut record = EventRecord {
        plan: EventPlan {
            event,
            version: 1,
            rules,
            sections,
        },
        name: request.name,
        venue: request.venue,
        section_names,
        organizer: house.0,
        created_at: context.backend.now(),
        details,
        request_hash,
    };
    crate::translations::check_names(&record.name, &record.section_names, &record.details)?;
    record.details.shop_name = context.seller_of_house(house.0);
    if let Some(original) = &request.date_of {
        super::production::inherit(context, caller, original, &mut record).await?;
    }
    super::slug::assign(context, request.slug.as_deref(), &mut record)?;
    let is_slug_chosen = request.slug.is_some_and(|slug| !slug.is_empty());
    super::resale_protection::check_date(&record.details)?;
    resale_laws::check(&record.details)?;
    if let Some(night) = night.filter(|_| !is_dry_run) {
        night::begin_tour(context, audit, &night).await?;
    }
    Ok(if is_dry_run {
        Creation::Valid(Box::new(EventSnapshot::planned(context, &record)?.view()))
    } else {
        Creation::Created(store(context, audit, record, is_slug_chosen).await?)
    })
}

async fn store(
    context: &Context,
    audit: &AuditContext,
    mut record: EventRecord,
    is_slug_chosen: bool,
) -> Result<CreatedAnswer, Problem> {
    let event = record.plan.event;
    let about = format!("{} {:?}", text::id(event.0), record.name);
    let audit_entry = audit.entry(context, "event.create", about);
    let propose = |record: EventRecord| {
        let command = CatalogueCommand::CreateEvent(Box::new(record));
        let deadline = context.config.limits.deadline;
        (context.backend).propose_catalogue(audit_entry.clone(), command, deadline)
    };
    let mut outcome = propose(record.clone()).await?.outcome;
    if outcome == Err(catalogue::CatalogueRejection::SlugTaken) && !is_slug_chosen {
        // A concurrent request has taken the default.
        record.details.slugs = super::slug::unique_default(&record);
        outcome = propose(record).await?.outcome;
    }
    outcome.map_err(rejections::catalogue)?;
    wait_until_installed(context, event, 1).await;
    let record = context.event(event).map_err(|_| {
        Problem::new(
            Code::OUTCOME_UNKNOWN,
            "the event was created; this node has not applied that yet",
        )
        .with("event_id", text::id(event.0))
    })?;
    Ok(created_answer(&record))
}

pub(crate) fn created_answer(record: &EventRecord) -> CreatedAnswer {
    let secret = record.plan.rules.draw_secret();
    CreatedAnswer {
        event_id: text::id(record.plan.event.0),
        draw_commitment: secret.map(|secret| text::hex(&commitment(secret))),
    }
}

/// The description of the event, and its hall.
async fn described(
    context: &Context,
    request: &CreateRequest,
) -> Result<(EventDetails, Option<Arc<LoadedHall>>), Problem> {
    let cluster_version = read_catalogue(&*context.backend, |it| it.version());
    let mut details = EventDetails {
        returns_end_with_doors: true,
        has_reminder: cluster_version >= catalogue::version::EVENT_REMINDERS,
        ..EventDetails::default()
    };
    if let Some(about) = &request.about {
        apply_about(about, context, &mut details)?;
    }
    let ticket_type = |requested: &TicketTypeRequest| TicketType {
        name: requested.name.clone(),
        is_companion: requested.companion,
        ..TicketType::default()
    };
    details.ticket_types = request.ticket_types.iter().map(ticket_type).collect();
    let Some(chart) = &request.chart else {
        return Ok((details, None));
    };
    let unknown = || Problem::invalid("chart", FieldCause::ChartUnknown);
    let id = text::parse_id(chart).map(DocumentId).ok_or_else(unknown)?;
    details.chart = Some(id);
    let hall = load_hall(context, None, chart).await;
    let hall = hall.map_err(|problem| {
        if problem.code() == Code::DOCUMENT_UNKNOWN {
            unknown()
        } else {
            problem
        }
    })?;
    Ok((details, Some(hall)))
}

/// # Errors
/// The sale would end before it opens.
pub(super) fn check_end(details: &EventDetails, rules: &EventRules) -> Result<(), Problem> {
    match details.sale_ends_at {
        Some(end) if end <= rules.opens_at => Err(Problem::invalid(
            "about.sale_ends_at",
            FieldCause::SaleEndsBeforeOpening,
        )),
        _ => Ok(()),
    }
}

/// The shard of a new event's waiting room, and all shards in the order in which its sections use them.
fn choose_shards(context: &Context, event: EventId) -> Result<(ShardId, Vec<ShardId>), Problem> {
    let (router, offset) = (context.router()?, event.0 as u64);
    let now = context.backend.now();
    let load = read_catalogue(&*context.backend, |it| it.places_on_sale(now));
    let mut shards = least_loaded(router, &load, offset);
    read_catalogue(&*context.backend, |it| {
        alternate_leaders(&mut shards, it.registry().placement())
    });
    Ok((shards[0], shards))
}

/// Names and plans of the sections, which are assigned to the first of `shards` for ever.
fn in_shards(
    context: &Context,
    shards: &[ShardId],
    spread: Option<u16>,
    sections: Vec<(String, ValidSection)>,
) -> (Vec<String>, Vec<SectionPlan>) {
    let (names, sections): (Vec<String>, Vec<ValidSection>) = sections.into_iter().unzip();
    let zone = |it: &ValidSection| ((it.tier, it.price), it.layout.capacity());
    let capacities: Vec<_> = sections.iter().map(zone).collect();
    let capacity = capacities.iter().map(|(_, it)| u64::from(*it)).sum();
    let nodes = read_catalogue(&*context.backend, |it| it.registry().placement().shard_voters().len());
    let spread = spread.unwrap_or_else(|| default_shard_count(capacity, nodes));
    let used = &shards[..usize::from(spread).clamp(1, shards.len())];
    let shards = assign_sections(used, &capacities);
    let plan = |(section, shard): (ValidSection, ShardId)| SectionPlan {
        shard,
        layout: section.layout,
        price: section.price,
        tier: section.tier,
        type_prices: section.type_prices,
        area: None,
    };
    let plans = sections.into_iter().zip(shards).map(plan).collect();
    (names, plans)
}

pub(crate) fn public_draw(context: &Context, pseudonym_key: [u8; 32]) -> DrawRules {
    let beacon = if context.config.dev {
        Beacon::Test
    } else {
        Beacon::Quicknet
    };
    DrawRules::Public { beacon, pseudonym_key }
}

/// Tells a repeated request from a different one with the same `Idempotency-Key`. The event's rules cannot be
/// compared instead: they may have been changed since (found by simulator seeds 15 and 60).
fn request_hash(request: &CreateRequest) -> u128 {
    let mut hash = Sha256::new();
    hash.update(b"usher create 1");
    hash.update(serde_json::to_vec(request).expect("plain data becomes JSON"));
    text::id_of(hash.finalize().into())
}

/// The id of the event that a house creates with this `Idempotency-Key`.
pub fn event_of_key(organizer: u128, key: &str) -> EventId {
    EventId(id_of_key("usher event 1", organizer, key))
}
