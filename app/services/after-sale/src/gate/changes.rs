//! The feed of ticket changes that scanners follow.

use std::collections::BTreeSet;

use api_types::gate::{ChangesAnswer, ChangesQuery, Details, DoorCount, DoorQuery, Holder};
use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::Caller;
use base::keys::code::ShortCode;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::EventRecord;
use catalogue::feed::FeedLine;
use ledger::change::Change;
use ledger::events::AreaKind;
use ledger::scan::DoorNo;
use ledger::seats::ticket_id;
use ledger::{EventId, SectionNo, ShardId, TicketId, shard_generation};
use sale::tickets::forms::{CodeForms, code_forms};
use sale::tickets::scans::change_by;
use serde_json::{Value, json};

use super::door::{Door, Passed};
use super::holder::{mark_if_test, shown_type};
use super::imported_details::open_details;
use super::known_tickets::{KnownTicket, catch_up_for_types};
use super::list::{cursor_ending, cursor_text, parse_cursor, split_untyped};
use super::terms::Terms;
use crate::history::feed::ShardPage;

/// Lines of a shard's feed that one request reads. Sales are among them.
const LINES_MAX: usize = 1_000;

/// Changes of the event's tickets.
pub async fn list(context: &Context, caller: Caller, asked: ChangesQuery) -> Result<ChangesAnswer, Problem> {
    let door = DoorQuery {
        event_id: asked.event_id,
        door: asked.door,
    };
    let event = Door::of(context, &caller, &door)?.event;
    let ending = cursor_ending(context, &event)?;
    let (after, mut untyped) = split_untyped(context, &event, &asked.after)?;
    let mut cursor = parse_cursor(after, &ending)?;
    let (known, has_days) = (super::door::shards(&event), !Terms::of(&event).days.is_empty());
    let (mut changes, mut more) = (Vec::new(), false);
    for (shard, next) in &mut cursor {
        let (of, from) = (*shard, *next);
        if !known.contains(&of) {
            return Err(Problem::field("after", "a cursor of another event"));
        }
        let page = ShardPage::read(context, of, from, LINES_MAX).await?;
        if page.kept.start > from {
            let detail = "these changes are not kept any more; load the list again";
            return Err(Problem::new(Code::FEED_GONE, detail));
        }
        if let Some(last) = page.lines.last() {
            *next = last.number + 1;
            more |= *next < page.kept.end;
        }
        let mut homes = BTreeSet::new();
        for change in page.lines.iter().filter_map(FeedLine::change) {
            if let Change::SeatsSold(seats) = change
                && change.event() == event.plan.event
            {
                homes.insert(seats.leg.order.home());
            }
        }
        homes.remove(&of);
        catch_up_for_types(context, &event, homes).await;
        for change in page.lines.iter().filter_map(FeedLine::change) {
            add(context, &event, has_days, of, change, &mut changes, &mut untyped)?;
        }
    }
    let passed = Passed::read(context, &event)?;
    Ok(ChangesAnswer {
        cursor: cursor_text(&cursor, &ending, untyped),
        more,
        event_version: event.plan.version,
        people_in: passed.people_in,
        doors: counts(&passed),
        changes,
        unpaid: super::unpaid::hashes(context, &event)?,
    })
}

pub(super) fn counts(passed: &Passed) -> Vec<DoorCount> {
    let count = |(name, door): (&String, &ledger::gate::Door)| DoorCount {
        name: name.clone(),
        entered: door.entered,
        left: door.left,
        clashes: door.clashes,
    };
    passed.doors.iter().map(count).collect()
}

/// Adds what a change of `event` means for its tickets. Sets `untyped` to a ticket whose type is missing.
fn add(
    context: &Context,
    event: &EventRecord,
    has_days: bool,
    shard: ShardId,
    change: &Change,
    changes: &mut Vec<Value>,
    untyped: &mut Option<TicketId>,
) -> Result<(), Problem> {
    let id = event.plan.event;
    if change.event() != id {
        return Ok(());
    }
    let forms = |ticket: TicketId| code_forms(context, ticket);
    let area = |ticket: TicketId| area_of(context, event, ticket);
    let mut kind = |ticket: TicketId| type_of(context, event, ticket, untyped);
    match change {
        Change::SeatsSold(seats) => {
            for ordinal in 0..seats.seats.count() as u8 {
                let ticket = ticket_id(shard, seats.leg, ordinal);
                let forms = forms(ticket)?;
                add_sold(forms, forms.revision, area(ticket)?, kind(ticket)?, changes);
            }
        }
        Change::SaleRevoked(seats) => {
            for ordinal in 0..seats.seats.count() as u8 {
                let forms = forms(ticket_id(shard, seats.leg, ordinal))?;
                add_refused(forms, forms.revision, "void", changes);
            }
        }
        Change::SeatReturned { seat, ordinal } | Change::TicketResold { seat, ordinal } => {
            let forms = forms(ticket_id(shard, seat.leg, *ordinal))?;
            add_refused(forms, forms.revision, "void", changes);
        }
        Change::TicketScanned { ticket, scan, .. } => {
            let forms = forms(*ticket)?;
            // An undone entry would make a void ticket valid on phones.
            let own = || (!forms.is_void).then(|| forms.short(forms.revision));
            let imported = imported_details(context, id, *ticket)?;
            let short = imported.map(|it| ShortCode::read(&it.code)).or_else(own);
            let door = door_name(context, id, shard, scan.door)?;
            changes.extend(short.and_then(|short| change_by(short.hash(), scan, has_days, || door)));
        }
        Change::TicketRenewed { ticket, revision, .. } | Change::TicketPassedOn { ticket, revision, .. } => {
            let forms = forms(*ticket)?;
            for earlier in shard_generation::predecessors(*revision) {
                add_refused(forms, earlier, "renewed", changes);
            }
            add_sold(forms, *revision, area(*ticket)?, kind(*ticket)?, changes);
        }
        Change::TicketImported { ticket, is_void, .. } => {
            changes.extend(imported_details(context, id, *ticket)?.map(|details| {
                let hash = URL_SAFE_NO_PAD.encode(ShortCode::read(&details.code).hash());
                if *is_void {
                    return json!([hash, "void"]);
                }
                let section = details.section_index.filter(|_| event.plan.has_areas());
                sold(&hash, None, section, details.ticket_type)
            }));
        }
        _ => {}
    }
    Ok(())
}

/// The section of a ticket and its kind, if it is an area.
fn area_of(context: &Context, event: &EventRecord, ticket: TicketId) -> Result<Option<(SectionNo, AreaKind)>, Problem> {
    if !event.plan.has_areas() {
        return Ok(None);
    }
    context.read(ticket.shard(), |ledger, _| {
        let section = ledger.tickets().get(ticket)?.section.section;
        Some((section, event.plan.area(section)?.kind))
    })
}

/// The ticket type as the list and the result of a scan have it.
fn type_of(
    context: &Context,
    event: &EventRecord,
    ticket: TicketId,
    untyped: &mut Option<TicketId>,
) -> Result<Option<String>, Problem> {
    let Some(known) = KnownTicket::find(context, event, ticket)? else {
        return Ok(None);
    };
    if known.is_untyped(event) {
        *untyped = Some(ticket);
    }
    let own = known.sold_here();
    let mut holder = Holder {
        ticket_type: own.and_then(|(ticket, kind)| shown_type(event, ticket, kind)),
        ..Holder::default()
    };
    mark_if_test(context, known.order(), &mut holder);
    Ok(holder.ticket_type)
}

fn add_sold(
    forms: CodeForms,
    revision: u16,
    area: Option<(SectionNo, AreaKind)>,
    ticket_type: Option<String>,
    changes: &mut Vec<Value>,
) {
    if forms.is_void {
        return add_refused(forms, revision, "void", changes);
    }
    let hash = URL_SAFE_NO_PAD.encode(forms.short(revision).hash());
    let link = forms.signed_only(revision).map(|it| URL_SAFE_NO_PAD.encode(it.link()));
    if !matches!(area, Some((_, AreaKind::Donation))) {
        let section = area.map(|(section, _)| section.0);
        changes.push(sold(&hash, link, section, ticket_type));
    }
}

/// The change `sold`, which ends with its last value that is not null.
fn sold(hash: &str, link: Option<String>, section: Option<u16>, ticket_type: Option<String>) -> Value {
    // Scanners read the third and fourth value as door and time.
    match (link, section, ticket_type) {
        (link, section, Some(name)) => json!([hash, "sold", null, null, link, section, name]),
        (link, Some(section), None) => json!([hash, "sold", null, null, link, section]),
        (Some(link), None, None) => json!([hash, "sold", null, null, link]),
        (None, None, None) => json!([hash, "sold"]),
    }
}

fn add_refused(forms: CodeForms, revision: u16, why: &str, changes: &mut Vec<Value>) {
    let change = |short: ShortCode| json!([URL_SAFE_NO_PAD.encode(short.hash()), why]);
    changes.extend(forms.refused(revision).map(change));
}

/// `None` unless another system has sold the ticket.
fn imported_details(context: &Context, event: EventId, ticket: TicketId) -> Result<Option<Details>, Problem> {
    let details = context.read(ticket.shard(), |ledger, _| {
        let record = ledger.imported().get(event, ticket)?;
        Some(record.ticket.details.clone())
    })?;
    Ok(details.and_then(|sealed| open_details(context, &sealed)))
}

fn door_name(context: &Context, event: EventId, shard: ShardId, door: DoorNo) -> Result<Option<String>, Problem> {
    context.read(shard, |ledger, _| {
        let door = ledger.doors().of(event)?.door(door)?;
        Some(door.name.as_str().to_owned())
    })
}
