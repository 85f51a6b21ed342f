//! Seats and guests that a list has more than once.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use api_types::imports::ColumnMeaning::*;
use api_types::imports::{ColumnMeaning, FindingCode};
use spreadsheets::Row;

use super::columns::Columns;
use super::content::{has_digit, tidy};
use super::doubts::{Doubt, Inquiry};
use super::findings::Fault;
use super::guest_line::Line;
use super::outline::Outline;
use super::shape::few_groups;
use super::subheadings::Subheadings;
use super::validity::{Record, Verdict, valid_rows};

/// The value that answers for all repeated rows.
const FAMILY: &str = "repeated";
/// With this many tickets for each label, the labels are those of tables or boxes.
const SHARED_LABEL_ROWS: usize = 3;
/// Fewer repeated seats can differ in any column by chance.
const SYSTEMATIC_PAIRS: usize = 5;

/// The valid rows with a seat.
struct Seats<'a> {
    rows: usize,
    /// Rows with the same seat and different codes.
    pairs: Vec<(Row<'a>, Row<'a>)>,
}

impl<'a> Seats<'a> {
    /// Rows that differ in `group` do not share a seat.
    fn find<G: Hash>(
        columns: &Columns,
        outline: &Outline<'_>,
        records: &[Record<'a>],
        group: impl Fn(Row<'a>) -> G,
    ) -> Self {
        let [code, section, row_at, seat] = [Code, Section, Row, Seat].map(|it| columns.position(it));
        let text = |row: Row<'a>, at: Option<usize>| at.map_or("", |at| row.text(at));
        let events = columns.iter().filter(|(_, it)| it.meaning == Status && it.divides());
        let events: Vec<usize> = events.map(|(at, _)| at).collect();
        let mut seats = Vec::new();
        for (index, &(row, verdict)) in records.iter().enumerate() {
            let label = text(row, seat);
            let is_letter = label.len() == 1 && label != "-" && has_digit(text(row, row_at));
            if verdict != Verdict::Valid || !is_letter && !label.contains(|it| ('1'..='9').contains(&it)) {
                continue;
            }
            let mut hasher = DefaultHasher::new();
            let section_label = section.map_or("", |at| outline.section_row(row).text(at));
            for label in [section_label, text(row, row_at), label] {
                label
                    .trim_start_matches('0')
                    .replace([' ', '-'], "")
                    .to_lowercase()
                    .hash(&mut hasher);
            }
            events.iter().for_each(|at| row.text(*at).hash(&mut hasher));
            group(row).hash(&mut hasher);
            seats.push((hasher.finish(), index));
        }
        seats.sort_unstable();
        let same = seats.windows(2).filter(|pair| pair[0].0 == pair[1].0);
        let pairs = same.map(|pair| (records[pair[0].1].0, records[pair[1].1].0));
        let pairs = pairs.filter(|(one, other)| text(*one, code) != text(*other, code));
        Self {
            rows: seats.len(),
            pairs: pairs.collect(),
        }
    }

    fn count_differing<G: PartialEq>(&self, group: impl Fn(Row<'a>) -> G) -> usize {
        let pairs = self.pairs.iter();
        pairs.filter(|(one, other)| group(*one) != group(*other)).count()
    }

    /// The column that tells most of the rows with the same seat apart.
    fn separator(&self, columns: &Columns, records: &[Record<'a>]) -> Option<usize> {
        let candidates = columns.iter().filter(|(_, it)| {
            let is_systematic = self.pairs.len() >= SYSTEMATIC_PAIRS;
            matches!(it.meaning, Ignore | TicketType)
                && !it.is_chosen
                && (is_systematic || it.meaning == Ignore && it.is_unexplained())
        });
        let rated = candidates.filter_map(|(at, it)| {
            let count = self.count_differing(|row| row.text(at));
            let groups = (count * 2 > self.pairs.len()).then(|| few_groups(valid_rows(records), at))??;
            Some((self.pairs.len() - count, !it.is_unexplained(), groups.len(), at))
        });
        rated.min().map(|(.., at)| at)
    }
}

/// Asks first about the subheadings or the column that tell repeated seats apart, and then about the rows that still
/// share one.
pub fn ask_about_seats(
    inquiry: &mut Inquiry<'_>,
    columns: &Columns,
    outline: &Outline<'_>,
    subheadings: &Subheadings,
    records: &mut [Record<'_>],
) -> Result<(), Fault> {
    let event = |row: Row<'_>| subheadings.event(row).map(|it| &it.value);
    let group = |row: Row<'_>| subheadings.group(row).map(|it| &it.value);
    let mut seats = Seats::find(columns, outline, records, event);
    let are_apart = seats.count_differing(group) > 0;
    inquiry.ask(records, |(row, _)| {
        let doubt = subheadings.group(row)?.clone();
        Some(if are_apart { doubt.on_its_own() } else { doubt })
    })?;
    if seats.pairs.is_empty() {
        return Ok(());
    }
    seats = Seats::find(columns, outline, records, |row| (event(row), group(row)));
    if let Some(at) = seats.separator(columns, records) {
        inquiry.ask(records, |(row, _)| {
            Some(Doubt::new(FindingCode::SeatsInGroups, at, &tidy(row.text(at))))
        })?;
        seats = Seats::find(columns, outline, records, |row| (event(row), group(row), row.text(at)));
    }
    let lines = seats.pairs.iter().flat_map(|(one, other)| [one.line, other.line]);
    let lines: BTreeSet<u64> = lines.collect();
    let is_shared = seats.rows >= (seats.rows - seats.pairs.len()) * SHARED_LABEL_ROWS;
    let count = if is_shared { usize::MAX } else { lines.len() };
    let (key, seat) = (columns.key().unwrap_or(0), [Section, Row, Seat]);
    inquiry.ask(records, |(row, _)| {
        lines.contains(&row.line).then(|| {
            let text = format!("{} ({})", tidy(row.text(key)), joined(columns, row, &seat));
            let doubt = Doubt::of_line(FindingCode::SeatRepeated, key, row, &text);
            doubt.among(count, FAMILY).blocking_if(!is_shared)
        })
    })
}

/// A guest who has replied twice is on two lines, possibly with different quantities.
pub fn ask_about_guests(inquiry: &mut Inquiry<'_>, columns: &Columns, records: &mut [Record<'_>]) -> Result<(), Fault> {
    let person = |row: Row<'_>| joined(columns, row, &[FirstName, MiddleName, LastName, Name, Email]);
    let mut lines = BTreeMap::<_, Vec<u64>>::new();
    for row in valid_rows(records) {
        let text = person(row).to_lowercase();
        let line = Line::parse(&text);
        lines
            .entry((line.name, line.emails.concat()))
            .or_default()
            .push(row.line);
    }
    let repeated = lines.into_values().filter(|lines| lines.len() > 1);
    let lines: BTreeSet<u64> = repeated.flatten().collect();
    let key = columns.key().unwrap_or(0);
    inquiry.ask(records, |(row, _)| {
        lines.contains(&row.line).then(|| {
            let doubt = Doubt::of_line(FindingCode::GuestRepeated, key, row, &person(row));
            doubt.among(lines.len(), FAMILY).blocking_if(false)
        })
    })
}

fn joined(columns: &Columns, row: Row<'_>, meanings: &[ColumnMeaning]) -> String {
    let cells = meanings.iter().filter_map(|it| Some(row.text(columns.position(*it)?)));
    tidy(&cells.collect::<Vec<_>>().join(" "))
}
