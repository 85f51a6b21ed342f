//! The tickets of an event with their holders, encrypted for doors.
//!
//! Each ticket is named by a hash of its short code, and its details can be decrypted only with the short code: a lost
//! phone tells nothing about people whom it has not scanned. The list is made once for all doors that ask at the same
//! time.

use std::collections::HashMap;
use std::sync::Arc;

use api_types::gate::{DoorQuery, Holder, TicketsDocument};
use api_types::problem::{Code, Problem};
use base::Context;
use base::gzip::gzip_fast;
use base::halls::Places;
use base::identity::Caller;
use base::keys::code::ShortCode;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use catalogue::{EventRecord, text};
use ledger::{ShardId, TicketId};
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use serde_json::{Value, json};

use super::door::{Door, DoorNames, shards};
use super::holder::mark_if_test;
use super::known_tickets::{EventCopy, KnownTicket, Opener, catch_up_for_types, shared_list};
use super::list_cache::{TicketList, TicketLists};
use super::terms::{NO_SECTION, Terms, is_donation};
use crate::feed::ClusterMark;

/// Details end at this length, which one byte states. The tag belongs to it.
const DETAILS_MAX: usize = 255;

const TAG: usize = 16;

/// Follows the numbers in the cursor of a list whose tickets may have had old typed codes.
const KEYED: &str = ".keyed";

/// In the cursors of a restored cluster, it precedes that cluster's mark.
const RESTORED: &str = ".restored";

/// Follows the ending of a cursor whose scanner has got tickets without their type. One of these follows in turn.
/// It begins like [`KEYED`], so that a node of 0.6.0 answers `FEED_GONE`. No other refusal makes a relay load the list.
const UNTYPED: &str = ".keyed-untyped";

impl TicketList {
    /// The ticket of a typed code, with the revision that the code has.
    pub fn find(&self, short: ShortCode) -> Option<(TicketId, u16)> {
        self.by_hash.get(&short.hash()).copied()
    }
}

/// The [`TicketsDocument`] of a scanner's event, as compressed JSON.
pub async fn gzipped_document(
    context: &Context,
    lists: &TicketLists,
    caller: &Caller,
    query: &DoorQuery,
) -> Result<Bytes, Problem> {
    let door = Door::of(context, caller, query)?;
    let (event, now) = (door.event.plan.event, context.backend.now());
    if !door.event.details.ticket_types.is_empty() && !lists.tickets.is_fresh(event, now).await {
        let homes = context.router()?.shards().collect();
        catch_up_for_types(context, &door.event, homes).await;
    }
    Ok(tickets(context, lists, &door.event).await?.gzipped.clone())
}

/// The list of an event, at most a few seconds old.
pub(super) async fn tickets(
    context: &Context,
    lists: &TicketLists,
    event: &EventRecord,
) -> Result<Arc<TicketList>, Problem> {
    shared_list(&lists.tickets, context, event, make).await
}

/// The rows of a list while it is made.
#[derive(Default)]
struct Rows {
    hashes: Vec<u8>,
    links: Vec<u8>,
    details: Vec<u8>,
    sections: Vec<u8>,
    states: Vec<Value>,
    by_hash: HashMap<[u8; 8], (TicketId, u16)>,
}

impl Rows {
    /// Adds a code of a ticket's revision, and returns the number of its row.
    fn add(
        &mut self,
        short: ShortCode,
        known: &KnownTicket,
        revision: u16,
        link: Option<ShortCode>,
        sealed: &[u8],
    ) -> usize {
        let (hash, row) = (short.hash(), self.count());
        self.by_hash.insert(hash, (known.id, revision));
        let section = known.section_number().map_or(NO_SECTION, |it| it.0);
        self.sections.extend(section.to_be_bytes());
        self.hashes.extend(hash);
        self.links.extend(link.map_or([0; 8], ShortCode::link));
        self.details.push(sealed.len() as u8);
        self.details.extend(sealed);
        row
    }

    fn count(&self) -> usize {
        self.hashes.len() / 8
    }
}

fn make(context: &Context, places: &Places<'_>, mut copy: EventCopy) -> Result<TicketList, Problem> {
    let record = places.record();
    let ending = cursor_ending(context, record)?;
    let mut opener = Opener::new(context, places);
    let nonce: [u8; 12] = context.random_bytes();
    let mut rows = Rows::default();
    let terms = Terms::of(record);
    let mut untyped = None;
    for known in copy.tickets() {
        if known.is_untyped(record) {
            untyped = Some(known.id);
        }
        if terms.area(known.section(record)).is_some_and(is_donation) {
            continue;
        }
        let Some(mut opened) = opener.open(&known)? else {
            continue;
        };
        mark_if_test(context, known.order(), &mut opened.holder);
        let forms = opened.forms;
        // The codes of other systems can be running numbers, also long ones, and each guess would decrypt a name.
        opened.holder.name = opened.holder.name.filter(|_| forms.is_some());
        let refused = |revision| forms.into_iter().flat_map(move |forms| forms.refused(revision));
        let seal = |short| seal(short, nonce, &opened.holder, known.section(record));
        for revision in ledger::shard_generation::revisions_before(known.revision) {
            for short in refused(revision) {
                let row = rows.add(short, &known, revision, None, &[]);
                rows.states.push(json!([row, "renewed"]));
            }
        }
        if forms.is_some_and(|forms| forms.is_void) {
            for short in refused(known.revision) {
                // A form that can be calculated must not open the holder's name.
                let sealed = if short == ShortCode::of(known.id, known.revision) {
                    Vec::new()
                } else {
                    seal(short)
                };
                let row = rows.add(short, &known, known.revision, None, &sealed);
                rows.states.push(json!([row, "void"]));
            }
            continue;
        }
        let link = forms.and_then(|forms| forms.signed_only(known.revision));
        let row = rows.add(
            opened.short_code,
            &known,
            known.revision,
            link,
            &seal(opened.short_code),
        );
        rows.states.extend(states_of(row, &known, &copy.doors, &terms));
    }
    let document = TicketsDocument {
        cursor: cursor_text(&copy.cursor, &ending, untyped),
        nonce: URL_SAFE_NO_PAD.encode(nonce),
        count: rows.count() as u64,
        hashes: URL_SAFE_NO_PAD.encode(rows.hashes),
        links: URL_SAFE_NO_PAD.encode(rows.links),
        details: URL_SAFE_NO_PAD.encode(rows.details),
        sections: record.plan.has_areas().then(|| URL_SAFE_NO_PAD.encode(rows.sections)),
        states: rows.states,
        unpaid: super::unpaid::hashes(context, record)?,
    };
    let document = serde_json::to_vec(&document).expect("texts and numbers are JSON");
    Ok(TicketList {
        gzipped: gzip_fast(&document),
        by_hash: rows.by_hash,
    })
}

/// None for a ticket that was not used.
fn states_of(row: usize, known: &KnownTicket, doors: &DoorNames, terms: &Terms) -> Vec<Value> {
    if known.is_void {
        return vec![json!([row, "void"])];
    }
    let uses = terms
        .uses(&known.scans)
        .map(|(state, first)| json!([row, state, doors.get(known.id.shard(), first.door), first.at_s]));
    uses.collect()
}

/// `section` is the event's section, which is the last line if the holder's part of the hall has another name.
fn seal(short: ShortCode, nonce: [u8; 12], holder: &Holder, section: Option<&str>) -> Vec<u8> {
    let texts = [&holder.seat, &holder.name, &holder.ticket_type, &holder.section];
    let texts = texts.map(|text| text.as_deref().unwrap_or_default());
    let other = section.filter(|section| holder.section.as_deref() != Some(section));
    let lines = texts.into_iter().chain(other);
    let lines: Vec<String> = lines.map(|text| text.replace('\n', " ")).collect();
    let mut plain = lines.join("\n");
    let mut end = plain.len().min(DETAILS_MAX - TAG);
    while !plain.is_char_boundary(end) {
        end -= 1;
    }
    plain.truncate(end);
    let key = UnboundKey::new(&AES_128_GCM, &short.key()).expect("the key has 16 bytes");
    let mut sealed = plain.into_bytes();
    // Each key encrypts one text in a list, and each list has a nonce of its own.
    let nonce = Nonce::assume_unique_for_key(nonce);
    LessSafeKey::new(key)
        .seal_in_place_append_tag(nonce, Aad::empty(), &mut sealed)
        .expect("the text is short");
    sealed
}

/// The end of an event's cursors. It makes scanners load the list again if theirs has old typed codes, which releases
/// up to 0.6.0 listed, and after a restore, which gives the numbers of lost changes to others.
pub(super) fn cursor_ending(context: &Context, event: &EventRecord) -> Result<String, Problem> {
    let mut has_old_codes = false;
    for shard in shards(event) {
        has_old_codes |= context.read(shard, |ledger, _| ledger.has_old_codes())?;
    }
    let keyed = if has_old_codes { KEYED } else { "" };
    let mark = ClusterMark::of(context);
    Ok(if mark.is_restored() {
        format!("{keyed}{RESTORED}{:08x}", mark.present)
    } else {
        keyed.to_owned()
    })
}

/// As in `1-345.2-88`: shard and number of its next change. The [`cursor_ending`] follows.
pub(super) fn cursor_text(cursor: &[(ShardId, u64)], ending: &str, untyped: Option<TicketId>) -> String {
    let parts = cursor.iter().map(|(shard, next)| format!("{shard}-{next}"));
    let untyped = untyped.map(|it| format!("{UNTYPED}{}", text::id(it.0)));
    let parts = parts.collect::<Vec<_>>().join(".");
    format!("{parts}{ending}{}", untyped.unwrap_or_default())
}

/// Splits a cursor into the text for [`parse_cursor`], and the ticket that its scanner has got without a type.
///
/// # Errors
/// `FEED_GONE` as soon as that type is known, so that the scanner loads the list again.
pub(super) fn split_untyped<'a>(
    context: &Context,
    event: &EventRecord,
    cursor: &'a str,
) -> Result<(&'a str, Option<TicketId>), Problem> {
    let Some((rest, ticket)) = cursor.split_once(UNTYPED) else {
        return Ok((cursor, None));
    };
    let ticket = text::parse_ticket(ticket).filter(|it| shards(event).contains(&it.shard()));
    let ticket = ticket.ok_or_else(|| Problem::field("after", "the cursor of an earlier answer"))?;
    if KnownTicket::find(context, event, ticket)?.is_some_and(|it| !it.is_untyped(event)) {
        let detail = "the types of some tickets were missing; load the list again";
        return Err(Problem::new(Code::FEED_GONE, detail));
    }
    Ok((rest, Some(ticket)))
}

/// # Errors
/// [`cursor_text`] has not made the text, or `FEED_GONE` if it has another ending.
pub(super) fn parse_cursor(text: &str, ending: &str) -> Result<Vec<(ShardId, u64)>, Problem> {
    let part = |part: &str| {
        let (shard, next) = part.split_once('-')?;
        Some((ShardId(shard.parse().ok()?), next.parse().ok()?))
    };
    let ending_at = text.find(KEYED).or_else(|| text.find(RESTORED));
    let (numbers, own_ending) = text.split_at(ending_at.unwrap_or(text.len()));
    let parts: Option<Vec<(ShardId, u64)>> = numbers.split('.').map(part).collect();
    let parts = parts.ok_or_else(|| Problem::field("after", "the cursor of an earlier answer"))?;
    if own_ending != ending {
        let detail = "the shop was upgraded, or a backup was restored; load the list again";
        return Err(Problem::new(Code::FEED_GONE, detail));
    }
    Ok(parts)
}
