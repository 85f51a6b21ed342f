//! The draw file: a downloadable list of all people who take part in a waiting room's draw. It is available once the
//! roster is closed.
//!
//! The first line is a JSON object ([`DrawFileHead`]). Each further line has the pseudonym of one person and their
//! group's tag, in the order of the roster. A file for two million people has 132 MB, so it is streamed in parts.

use api_types::problem::{Code, Problem};
use api_types::queue::DrawView;
use base::{Context, events};
use bytes::{BufMut, Bytes, BytesMut};
use catalogue::backend::{Backend, read};
use catalogue::text;
use ledger::queue::{EntryDetails, GroupTag, draw, pseudonym};
use ledger::{BuyerId, EventId, ShardId};

use super::published::{DrawFileHead, UNVERIFIED};

/// Most people whose lines are read at once while the draw file is streamed.
const PART_PEOPLE: u64 = 4_096;

/// Usual length of a line of the draw file: a pseudonym and a tag of 32 hexadecimal digits each, a space and a line
/// break.
const LINE_BYTES: usize = 66;

/// The state of one download of the draw file, which lists the pseudonyms of all people in a waiting room's draw. The
/// file is streamed in parts.
pub struct DrawFile {
    pub head: DrawFileHead,
    event: EventId,
    shard: ShardId,
    pseudonym_key: [u8; 32],
    /// Index in the roster at which the next part begins.
    next: u64,
}

impl DrawFile {
    /// Prepares the download of the draw file, which lists the participants in the waiting room draw of an event or a
    /// sale phase.
    ///
    /// # Errors
    /// `NOT_DRAWN_YET` until the roster is closed.
    pub fn open(context: &Context, event_id: &str) -> Result<Self, Problem> {
        let event = events::parse_event_id(event_id)?;
        let record = context.event_or_phase(event)?;
        let rules = &record.plan.rules;
        if rules.queue.is_none() {
            let detail = "this event has no waiting room";
            return Err(Problem::new(Code::QUEUE_NONE, detail));
        }
        let Some((_, &key)) = rules.public_draw() else {
            let detail = "events that were created before the cluster was upgraded have no draw file";
            return Err(Problem::new(Code::NOT_FOUND, detail));
        };
        let shard = rules.waiting_room_shard;
        let draw = context.read_current(shard, |ledger, _| {
            let room = ledger.waiting_room(event)?;
            let exempt = room.exemptions().iter().map(|it| hex(it.group.0));
            Some((DrawView::of(room.view(), rules)?, exempt.collect()))
        })?;
        let (draw, exempt) = draw.ok_or_else(|| {
            let detail = "the roster is closed when the sale opens";
            Problem::new(Code::NOT_DRAWN_YET, detail).retry_after_s(5)
        })?;
        let head = DrawFileHead {
            format: draw::format(rules.has_groups()).to_owned(),
            event_id: text::id(event.0),
            draw,
            exempt: rules.has_groups().then_some(exempt),
        };
        Ok(Self {
            head,
            event,
            shard,
            pseudonym_key: key,
            next: 0,
        })
    }

    /// Whether the draw has taken place. The file never changes afterwards.
    pub fn is_final(&self) -> bool {
        self.head.draw.signature.is_some()
    }

    pub fn first_line(&self) -> Bytes {
        let mut line = serde_json::to_vec(&self.head).expect("plain data becomes JSON");
        line.push(b'\n');
        line.into()
    }

    /// Reads the next part of the draw file, with one person per line; `None` after the last part.
    ///
    /// # Errors
    /// The event was removed, or its shard cannot be read. The connection has to be aborted, so that an incomplete file
    /// is not taken for the whole one.
    pub fn next_part(&mut self, backend: &dyn Backend) -> Result<Option<Bytes>, std::io::Error> {
        let (from, people) = (self.next, self.head.draw.n);
        if from >= people {
            return Ok(None);
        }
        self.next = (from + PART_PEOPLE).min(people);
        let found = read(backend, self.shard, |ledger, _| {
            let room = ledger.waiting_room(self.event)?;
            let people = room.roster().get(from as usize..self.next as usize)?;
            Some((people.to_vec(), room.details_in(from..self.next)))
        })
        .map_err(std::io::Error::other)?;
        let (people, details) = found.ok_or_else(|| std::io::Error::other("the event was removed"))?;
        let details = self.head.exempt.is_some().then_some(&details[..]);
        Ok(Some(lines(&self.pseudonym_key, from, &people, details)))
    }
}

/// The lines of the roster entries from the index `first` on. `details` is `None` in a draw without groups.
pub fn lines(key: &[u8; 32], first: u64, people: &[BuyerId], details: Option<&[EntryDetails]>) -> Bytes {
    let mut lines = BytesMut::with_capacity(people.len() * LINE_BYTES);
    let mut details = details.map(|all| all.iter().peekable());
    for (index, person) in (first..).zip(people) {
        lines.put_slice(hex(pseudonym(key, *person)).as_bytes());
        if let Some(details) = &mut details {
            let own = details.next_if(|it| u64::from(it.index) == index);
            lines.put_u8(b' ');
            lines.put_slice(hex(own.map_or(GroupTag::NONE, |it| it.group).0).as_bytes());
            if own.is_some_and(|it| it.was_unverified) {
                lines.put_u8(b' ');
                lines.put_slice(UNVERIFIED.as_bytes());
            }
        }
        lines.put_u8(b'\n');
    }
    lines.freeze()
}

pub(super) fn hex(id: u128) -> String {
    text::hex(&id.to_be_bytes())
}
