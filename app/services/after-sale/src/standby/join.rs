//! Joining and leaving the waiting list of a sold-out event or area.
//!
//! People are known by their address, whichever way they have signed in. Two requests of the same person are therefore
//! one entry, also from two phones.

use api_types::problem::{Code, Problem};
use api_types::standby::{StandbyEntries, StandbyEntryView, StandbyRequest, StandbyView};
use base::Context;
use base::context::replicas::CURRENT_MS_MAX;
use base::events::parse_event_id;
use base::halls::Places;
use base::identity::Caller;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::{BuyerId, EventId, SectionNo, version};
use people::{PeopleCommand, StandbyEntry, StandbyList, StandbyRules, StandbyWish};

use super::fitting::{accepts, has_wheelchair_space, public_sections};
use super::{kept, sold_out, terms};

/// Whether an event has a waiting list that people can join.
pub async fn show(context: &Context, event_id: &str) -> Result<StandbyView, Problem> {
    let record = context.event(parse_event_id(event_id)?)?;
    let rules = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(record.plan.event);
        list.map(|list| list.rules).unwrap_or_default()
    });
    let mut sections = sold_out::sections(context, &record)?;
    let open = !sections.is_empty() && check_open(context, &record).is_ok();
    if !open {
        sections = public_sections(&record).collect();
    }
    Ok(StandbyView {
        open,
        closes_at: terms::closes_at(&record, rules).map(text::time),
        max: tickets_max(context, &record),
        accessible: has_wheelchair_space(&record, sections.iter().copied()),
        categories: Places::of(context, &record)?.categories(sections),
    })
}

/// Puts the caller on the waiting list for sold-out tickets.
pub async fn join(
    context: &Context,
    caller: Caller,
    event_id: &str,
    request: StandbyRequest,
) -> Result<StandbyEntryView, Problem> {
    let person = caller.require_buyer()?;
    let event = parse_event_id(event_id)?;
    let record = context.event_on_sale(event)?;
    let wish = read_wish(context, &request, &Places::of(context, &record)?)?;
    let known = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(event)?;
        list.entry(person).cloned()
    });
    if known.is_none() {
        check_open(context, &record)?;
    }
    // Without areas, an entry was made when all tickets were sold out, so it could have requested any.
    if known.is_none() || record.plan.has_areas() {
        check_sold_out(context, &record, &wish, known.as_ref().map(|it| &it.wish))?;
    }
    let plan = &record.plan;
    if context.link_mailbox(plan, &caller, plan.first_shard()).await?.is_some() {
        context.catch_up_event(plan).await?;
    }
    let has_offer = known.is_some_and(|known| known.offer.is_some());
    let limit = record.plan.rules.buyer_seats_max;
    let has = context.tickets_of(&record.plan, person)?;
    if !has_offer && has.saturating_add(wish.count.into()) > limit.into() {
        let detail = format!("a person can have {limit} tickets for this event, and you have {has}");
        return Err(Problem::new(Code::ALLOWANCE_EXCEEDED, detail));
    }
    let command = PeopleCommand::JoinStandby { event, person, wish };
    if is_behind_own_mailbox(context, &record, person)? {
        return Err(mailbox_joined());
    }
    context.store_for(event, None, command).await?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    // Simultaneous joins of one mailbox can each pass the first check. Only the first of them stays.
    if plan.rules.counts_mailboxes {
        context.catch_up_event(plan).await?;
    }
    if is_behind_own_mailbox(context, &record, person)? {
        leave(context, caller, event_id).await?;
        return Err(mailbox_joined());
    }
    // The leader does the same a second later.
    if let Err(problem) = kept::keep_seats(context, &record).await {
        tracing::debug!(?problem, "free seats are not kept yet");
    }
    let entry = standby_of(context, person)?.into_iter();
    let mut entry = entry.filter(|entry| entry.event_id == text::id(event.0));
    let entry = entry.next().ok_or_else(|| {
        let detail = "the entry was removed at the same time";
        Problem::new(Code::VERSION_CONFLICT, detail)
    })?;
    Ok(entry)
}

/// Takes the caller off the list, and gives back the seats that are held for them.
pub async fn leave(context: &Context, caller: Caller, event_id: &str) -> Result<(), Problem> {
    let persons = vec![caller.require_buyer()?];
    let event = parse_event_id(event_id)?;
    context.event(event)?;
    let command = PeopleCommand::LeaveStandby { event, persons };
    context.propose_people(command).await?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(())
}

/// The waiting lists on which the caller is.
pub async fn own(context: &Context, caller: Caller) -> Result<StandbyEntries, Problem> {
    let person = caller.require_buyer()?;
    let age_ms = read_people(&*context.backend, |_, freshness| freshness.age_ms);
    if age_ms > CURRENT_MS_MAX {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
    }
    let mut entries = standby_of(context, person)?;
    entries.retain(|entry| context.require_shown(caller.house, &entry.event_id).is_ok());
    Ok(StandbyEntries { entries })
}

fn read_wish(context: &Context, request: &StandbyRequest, places: &Places<'_>) -> Result<StandbyWish, Problem> {
    let max = tickets_max(context, places.record());
    if !(1..=max).contains(&request.count) {
        return Err(Problem::field("count", format!("1 to {max}")));
    }
    let sections = places.sections_called(&request.categories).map_err(|at| {
        let detail = "no such category, or named twice";
        Problem::field(format!("categories[{at}]"), detail)
    })?;
    let all: Vec<SectionNo> = public_sections(places.record()).collect();
    // A removed tier is closed, while its area is on sale.
    let is_public = |section: &SectionNo| {
        let area = places.record().details.area_of(*section);
        area.is_none_or(|area| area.sections().any(|it| all.contains(&it)))
    };
    if !sections.iter().all(is_public) {
        return Err(Problem::field("categories", "only tickets on public sale"));
    }
    let wanted = if sections.is_empty() { &all } else { &sections }.iter().copied();
    if request.accessible && !has_wheelchair_space(places.record(), wanted) {
        let detail = "there are no wheelchair spaces";
        return Err(Problem::field("accessible", detail));
    }
    let is_all = sections == all;
    Ok(StandbyWish {
        count: request.count,
        // One seat is always beside itself.
        is_together: request.together && request.count > 1,
        is_accessible: request.accessible,
        sections: if is_all { Vec::new() } else { sections },
    })
}

fn tickets_max(context: &Context, record: &EventRecord) -> u8 {
    let rules = &record.plan.rules;
    let max = rules.order_seats_max.min(rules.buyer_seats_max);
    let max = u8::try_from(max).unwrap_or(u8::MAX);
    // During an upgrade, the leader may run a release whose offers have one leg for each section.
    if context.backend.version() >= version::LARGE_ORDERS {
        max
    } else {
        max.min(SEATS_PER_LEG_MAX as u8)
    }
}

/// Checks that the waiting list of an event accepts new entries, whichever tickets they request.
fn check_open(context: &Context, record: &EventRecord) -> Result<(), Problem> {
    let rules = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(record.plan.event);
        list.map(|list| list.rules).unwrap_or_default()
    });
    if !terms::is_payable(context, record) {
        let detail = "offers are paid online, and the shop has no payment provider";
        return Err(Problem::new(Code::STANDBY_CLOSED, detail));
    }
    if !terms::is_open(record, rules, context.backend.now()) {
        let detail = "nobody gets an offer any more";
        return Err(Problem::new(Code::STANDBY_CLOSED, detail));
    }
    Ok(())
}

/// Checks that the requested tickets are sold out, apart from those for which the person already waits with `earlier`.
fn check_sold_out(
    context: &Context,
    record: &EventRecord,
    wish: &StandbyWish,
    earlier: Option<&StandbyWish>,
) -> Result<(), Problem> {
    let sold_out = sold_out::sections(context, record)?;
    let is_allowed =
        |section: SectionNo| sold_out.contains(&section) || earlier.is_some_and(|it| accepts(record, it, section));
    let mut wanted = public_sections(record).filter(|it| accepts(record, wish, *it));
    if sold_out.is_empty() && earlier.is_none() || !wanted.all(is_allowed) {
        let detail = "buyers can wait only for tickets that are sold out";
        return Err(Problem::new(Code::NOT_SOLD_OUT, detail));
    }
    Ok(())
}

/// A person's entry on the waiting list, unless they have left it.
pub(crate) fn standby_of(context: &Context, person: BuyerId) -> Result<Vec<StandbyEntryView>, Problem> {
    struct OwnEntry {
        event: EventId,
        entry: StandbyEntry,
        places: Option<(u32, u32)>,
        rules: StandbyRules,
    }
    let found: Vec<OwnEntry> = read_people(&*context.backend, |people, _| {
        let entries = people.standby_of(person);
        let entries = entries.filter(|(.., entry)| !entry.is_leaving);
        let copy = |(event, list, entry): (EventId, &StandbyList, &StandbyEntry)| OwnEntry {
            event,
            entry: entry.clone(),
            places: list.places(person),
            rules: list.rules,
        };
        entries.map(copy).collect()
    });
    let now = context.backend.now();
    let view = |found: OwnEntry| -> Result<Option<StandbyEntryView>, Problem> {
        let OwnEntry {
            event,
            entry,
            places,
            rules,
        } = found;
        let Some(known) = context.any_event(event) else {
            return Ok(None);
        };
        let record = context.backend.event(event);
        let is_open =
            (record.as_ref()).is_some_and(|it| terms::is_open(it, rules, now) && terms::is_payable(context, it));
        let offer = entry.offer.filter(|offer| offer.is_announced);
        let places = places.filter(|_| offer.is_none());
        let sections = entry.wish.sections.iter().copied();
        Ok(Some(StandbyEntryView {
            event_id: text::id(event.0),
            name: known.name().to_owned(),
            count: entry.wish.count,
            together: entry.wish.is_together,
            accessible: entry.wish.is_accessible,
            // Their names are in the file of an archived event.
            categories: match &record {
                Some(record) => Places::of(context, record)?.categories(sections),
                None => Vec::new(),
            },
            joined_at: text::time(entry.joined_at),
            status: match offer {
                Some(_) => "offered".into(),
                None if is_open => "waiting".into(),
                None => "closed".into(),
            },
            place_from: places.map(|(from, _)| from),
            place_to: places.map(|(_, to)| to),
            order_id: offer.map(|offer| text::id(offer.order.0)),
            until: offer.map(|offer| text::time(offer.until)),
        }))
    };
    found.into_iter().map(view).filter_map(Result::transpose).collect()
}

/// Whether another account of the person's mailbox is on the waiting list, and ahead of them if they are on it.
fn is_behind_own_mailbox(context: &Context, record: &EventRecord, person: BuyerId) -> Result<bool, Problem> {
    let others = context.other_accounts(&record.plan, person)?;
    Ok(read_people(&*context.backend, |people, _| {
        people.standby_list(record.plan.event).is_some_and(|list| {
            let own = list.entry(person).map_or(u64::MAX, |it| it.number);
            let mut others = others.iter().filter_map(|it| list.entry(*it));
            others.any(|it| !it.is_leaving && it.number < own)
        })
    }))
}

fn mailbox_joined() -> Problem {
    let detail = "another spelling of this address is on this waiting list";
    Problem::new(Code::MAILBOX_JOINED, detail)
}
