//! Comparison of a ticket list with the event and its earlier imports, which gives the changes of an import.

use std::collections::BTreeMap;

use after_sale::gate::imported::shard;
use after_sale::gate::imported_details::{open_details, ticket_id};
use api_types::gate::PreviewTicket;
use api_types::imports::{FindingCode, ImportQuery, ListPreview};
use api_types::problem::Problem;
use base::Context;
use base::keys::code::ShortCode;
use catalogue::EventRecord;
use ledger::TicketId;
use ledger::command::ImportedTicket;

use super::occupied::Occupied;
use super::places::{Placement, Update};
use super::seat_labels::Place;
use crate::list_import::findings::listing;
use crate::list_import::tickets::ListedTicket;

pub(super) struct Changes {
    /// The tickets that become void because the list lacks them.
    pub missing: Vec<PreviewTicket>,
    pub placement: Placement,
}

/// Adds its questions and notes to `preview`. It takes too long for a thread that serves requests.
pub(super) fn compare(
    context: &Context,
    record: &EventRecord,
    query: &ImportQuery,
    listed: Vec<ListedTicket>,
    preview: &mut ListPreview,
) -> Result<Changes, Problem> {
    let (event, shard) = (record.plan.event, shard(record));
    let mut stored: BTreeMap<TicketId, ImportedTicket> = context.read(shard, |ledger, _| {
        let known = ledger.imported().of_event(event);
        known.map(|it| (it.ticket.id, it.ticket.clone())).collect()
    })?;
    let id = |code: &str| ticket_id(event, shard, ShortCode::read(code));
    let open = |ticket: &ImportedTicket| open_details(context, &ticket.details);
    let mut updates: Vec<Update> = Vec::new();
    let mut others = Vec::new();
    let mut listed_ids = Vec::with_capacity(listed.len());
    for mut ticket in listed {
        // A retail barcode gets the leading zeros with which it was imported before.
        let code = &mut ticket.details.code;
        let mut spellings = std::iter::once(code.clone()).chain(ShortCode::other_spellings(code));
        if let Some(known) = spellings.find(|it| stored.contains_key(&id(it))) {
            *code = known;
        }
        let own = id(code);
        listed_ids.push(own);
        let before = stored.get(&own).filter(|it| !it.is_void).and_then(open);
        if ticket.is_doubtful {
            others.extend(before.as_ref().and_then(Place::of));
        } else {
            let (mut details, is_void) = (ticket.details, ticket.is_void);
            // A line that names no place leaves the ticket where it is.
            if let (None, None, Some(before)) = (&details.section, &details.seat, &before) {
                (details.section, details.seat) = (before.section.clone(), before.seat.clone());
            }
            updates.push((PreviewTicket { details, is_void }, before));
        }
    }
    for id in listed_ids {
        stored.remove(&id);
    }
    let lacking = stored.values().filter(|it| !it.is_void).filter_map(open);
    let is_void = true;
    let mut missing = Vec::from_iter(lacking.map(|details| PreviewTicket { details, is_void }));
    let codes = missing.iter().map(|it| &it.details.code);
    let finding = listing(FindingCode::TicketsMissing, codes);
    match query.void_missing {
        Some(_) => preview.notes.extend(finding),
        None => preview.questions.extend(finding),
    }
    if query.void_missing != Some(true) {
        others.extend(missing.drain(..).filter_map(|it| Place::of(&it.details)));
    }
    let mut occupied = Occupied::default();
    others.into_iter().for_each(|it| occupied.add(it));
    let placement = Placement::plan(context, record, query, (updates, occupied), preview)?;
    Ok(Changes { missing, placement })
}
