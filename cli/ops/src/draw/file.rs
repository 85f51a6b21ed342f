//! Verifies a whole draw from its file.

use std::io::BufRead;

use catalogue::text;
use ledger::EventId;
use ledger::queue::draw::format;
use ledger::queue::merkle::{Merkle, leaf};
use ledger::queue::order::QueueOrder;
use sale::queue::published::DrawFileHead;

use super::groups::Groups;
use super::{Flaw, Published};

/// The lines before the first person.
const HEAD_LINES: usize = 1;

/// Length of a pseudonym or a tag.
pub(super) const DIGITS: usize = 32;

/// A draw that was repeated from its file, and is correct.
pub struct DrawFile {
    pub event: EventId,
    pub draw: Published,
    roster: Vec<u128>,
    order: QueueOrder,
}

/// A person in a draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entrant {
    /// In the order of joining, from 0.
    pub index: u64,
    /// In the queue, from 0.
    pub position: u64,
}

impl DrawFile {
    /// Repeats the draw.
    ///
    /// # Errors
    /// What shows that the file is no correct draw, or was changed.
    pub fn verify(mut file: impl BufRead) -> Result<Self, Flaw> {
        let mut line = Vec::new();
        read_line(&mut file, &mut line)?;
        let head: DrawFileHead =
            serde_json::from_slice(&line).map_err(|error| Flaw::Head(shown(&error.to_string())))?;
        let has_groups = head.format == format(true);
        if head.format != format(has_groups) {
            return Err(Flaw::Format(shown(&head.format)));
        }
        let event = text::parse_event(&head.event_id).ok_or(Flaw::Field("event_id"))?;
        let draw = Published::check(&head.draw)?;
        let mut groups = has_groups.then(|| Groups::new(&head)).transpose()?;
        let mut roster = Vec::new();
        let mut tree = Merkle::default();
        let mut number = HEAD_LINES;
        while read_line(&mut file, &mut line)? {
            number += 1;
            let line = line.trim_ascii_end();
            if line.is_empty() {
                continue;
            }
            let invalid = || Flaw::Line(number);
            let (pseudonym, rest) = line.split_at_checked(DIGITS).ok_or_else(invalid)?;
            let pseudonym = parse(pseudonym).ok_or_else(invalid)?;
            let tag = match &mut groups {
                Some(groups) => Some(groups.add(roster.len() as u32, rest).ok_or_else(invalid)?),
                None if rest.is_empty() => None,
                None => return Err(invalid()),
            };
            roster.push(pseudonym);
            tree.push(leaf(pseudonym, tag));
        }
        // A downloaded file takes more memory than all that follows.
        drop(file);
        if tree.count() != draw.people {
            return Err(Flaw::People {
                expected: draw.people,
                found: tree.count(),
            });
        }
        let root = groups.as_ref().map_or(tree.root(), |it| it.root(&tree));
        if root != draw.root {
            return Err(Flaw::Root {
                expected: text::hex(&draw.root),
                found: text::hex(&root),
            });
        }
        check_that_all_differ(&roster)?;
        let limited = groups.iter().flat_map(|it| it.limited(&roster));
        Ok(Self {
            event,
            order: QueueOrder::draw(&draw.seed(has_groups), draw.people, limited),
            draw,
            roster,
        })
    }

    /// Number of entries that follow all others, because their group has more than it keeps.
    pub fn moved(&self) -> u64 {
        self.draw.people - self.order.kept()
    }

    /// The person with this pseudonym (32 hexadecimal digits); `None` if nobody in the roster has it.
    pub fn person(&self, pseudonym: &str) -> Option<Entrant> {
        let pseudonym = parse(pseudonym.as_bytes())?;
        let index = self.roster.iter().position(|one| *one == pseudonym)? as u64;
        let position = self.order.position(index)?;
        Some(Entrant { index, position })
    }

    /// The pseudonyms in the drawn order.
    pub fn queue(&self) -> impl Iterator<Item = u128> {
        let indexes = (0..self.draw.people).filter_map(|position| self.order.index(position));
        indexes.map(|index| self.roster[index as usize])
    }
}

/// Replaces `line` with the next one. `false` at the end of the file.
fn read_line(file: &mut impl BufRead, line: &mut Vec<u8>) -> Result<bool, Flaw> {
    line.clear();
    let read = file.read_until(b'\n', line);
    Ok(read.map_err(|error| Flaw::Unreadable(error.to_string()))? > 0)
}

/// Foreign text as it can be printed: a terminal would obey control characters in it.
fn shown(text: &str) -> String {
    text.escape_debug().take(200).collect()
}

/// Whoever is in the roster twice would have two chances.
fn check_that_all_differ(roster: &[u128]) -> Result<(), Flaw> {
    let mut sorted = roster.to_vec();
    sorted.sort_unstable();
    let Some(pair) = sorted.windows(2).find(|pair| pair[0] == pair[1]) else {
        return Ok(());
    };
    let lines = (HEAD_LINES + 1..).zip(roster);
    let mut lines = lines.filter_map(|(line, pseudonym)| (*pseudonym == pair[0]).then_some(line));
    let mut next = || lines.next().expect("the roster has it twice");
    let (first, line) = (next(), next());
    Err(Flaw::Twice { first, line })
}

/// Reads a pseudonym or a tag.
pub(super) fn parse(digits: &[u8]) -> Option<u128> {
    let text = std::str::from_utf8(digits).ok()?;
    let is_hex = text.len() == DIGITS && text.bytes().all(|digit| digit.is_ascii_hexdigit());
    is_hex.then(|| u128::from_str_radix(text, 16).ok()).flatten()
}
