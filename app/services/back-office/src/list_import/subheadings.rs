//! Skipped lines that divide a list into groups of rows. Each applies until the next of its kind.

use std::collections::BTreeSet;

use api_types::imports::{ColumnMeaning, FindingCode};
use charts::formats::words;
use spreadsheets::{Row, Sheet};

use super::columns::Columns;
use super::content::{is_digits, tidy};
use super::dates::{has_date, is_fixture};
use super::doubts::Doubt;
use super::layout::{Layout, is_total_row};
use super::status_words::suggests_void;
use super::titles::names_audience;

/// A date and a time, or a title and a count.
const SUBHEADING_CELLS_MAX: usize = 2;
/// The value that answers for all groups.
const FAMILY: &str = "subheadings";

/// The first line below each subheading, in order.
type Starts = Vec<(u64, Doubt)>;

#[derive(Default)]
pub struct Subheadings {
    /// Those with dates or matches, if there are several.
    events: Starts,
    /// All from the first that suggests void rows, because the later ones may be parts of it.
    voids: Starts,
    /// Any others, if they divide the list. Those whose meaning is known have no doubt.
    groups: Vec<(u64, Option<Doubt>)>,
}

/// A line between the rows.
struct Candidate {
    text: String,
    /// It was a row until the caller called it void.
    is_declined: bool,
    is_above_header: bool,
}

impl Subheadings {
    /// `declined` are the lines of rows that the caller has called void because they are titles. All lines are in
    /// order.
    pub fn find(sheet: &Sheet, layout: &Layout<'_>, columns: &Columns, declined: &[u64], keyless: &[Row<'_>]) -> Self {
        let (key, mut found) = (columns.key().unwrap_or(0), Self::default());
        let (mut event, mut void, mut group) = (None::<String>, None::<String>, None::<Candidate>);
        let (mut groups, mut titles) = (Vec::new(), BTreeSet::new());
        let mut records = layout.rows.iter().peekable();
        let is_header = |row: Row<'_>| {
            let heading = layout.header.map_or("", |it| it.text(key));
            !heading.is_empty() && heading == row.text(key)
        };
        for row in sheet.rows() {
            let is_record = records.next_if(|record| record.line == row.line).is_some();
            let is_declined = declined.binary_search(&row.line).is_ok();
            if is_record && !is_declined {
                let start = |text: String| (row.line, subheading(key, &text));
                found.events.extend(event.take().map(start));
                found.voids.extend(void.take().map(start));
                groups.extend(group.take().map(|group| (row, group)));
            } else if is_header(row) {
                group.iter_mut().for_each(|it| it.is_above_header = true);
            } else if row.filled().len() <= SUBHEADING_CELLS_MAX {
                let text = tidy(&row.filled().collect::<Vec<_>>().join(", "));
                let is_in_void = !found.voids.is_empty() && !void.as_deref().is_some_and(suggests_void);
                if !is_declined && (has_date(&text) || is_fixture(&text)) {
                    event = Some(text.clone());
                }
                if !is_declined && (suggests_void(&text) || is_in_void) {
                    void = Some(text.clone());
                }
                // Printed reports repeat their titles on each page.
                let is_title = layout.header.is_some_and(|header| row.line < header.line);
                let is_repeated = titles.contains(&text) && groups.first().is_none_or(|(_, first)| first.text != text);
                titles.extend(is_title.then(|| text.clone()));
                let is_keyless = keyless.binary_search_by_key(&row.line, |it| it.line).is_ok();
                if !(is_repeated || is_keyless || is_page_number(&text) || is_total_row(&row)) {
                    group = Some(Candidate {
                        text,
                        is_declined,
                        is_above_header: false,
                    });
                }
            }
        }
        if found.events.windows(2).all(|pair| pair[0].1.value == pair[1].1.value) {
            found.events.clear();
        }
        if found.events.is_empty() {
            found.add_groups(groups, layout, columns);
        }
        found
    }

    fn add_groups(&mut self, mut groups: Vec<(Row<'_>, Candidate)>, layout: &Layout<'_>, columns: &Columns) {
        let end = self.voids.first().map_or(u64::MAX, |(line, _)| *line);
        groups.retain(|(row, _)| row.line < end);
        // The list's title is a subheading only if each table on the sheet has one.
        if !groups.iter().skip(1).any(|(_, it)| it.is_above_header) {
            groups.retain(|(_, it)| !it.is_above_header);
        }
        let texts: BTreeSet<&str> = groups.iter().map(|(_, it)| &*it.text).collect();
        let rows_above = |(first, it): &(Row<'_>, Candidate)| {
            layout.rows.partition_point(|row| row.line < first.line) > usize::from(it.is_declined)
        };
        if texts.len() < 2 && !groups.first().is_some_and(rows_above) {
            return;
        }
        let key = columns.key().unwrap_or(0);
        let described = [ColumnMeaning::Section, ColumnMeaning::TicketType].map(|it| columns.position(it));
        for (row, Candidate { text, is_declined, .. }) in &groups {
            let is_in_row = |at: &usize| words(row.text(*at)) == words(text);
            let is_known = names_audience(text) || described.iter().flatten().any(is_in_row);
            let mut doubt = subheading(key, text).blocking_if(false).among(texts.len(), FAMILY);
            if *is_declined {
                doubt.prefix("below");
            }
            self.groups.push((row.line, (!is_known).then_some(doubt)));
        }
        self.groups.push((end, None));
    }

    pub fn blocking(&self, row: Row<'_>) -> Vec<Doubt> {
        let mut doubts: Vec<Doubt> = [&self.events, &self.voids]
            .into_iter()
            .filter_map(|starts| above(starts, row).cloned())
            .collect();
        doubts.dedup_by(|one, other| one.value == other.value);
        doubts
    }

    pub fn event(&self, row: Row<'_>) -> Option<&Doubt> {
        above(&self.events, row)
    }

    pub fn group(&self, row: Row<'_>) -> Option<&Doubt> {
        above(&self.groups, row)?.as_ref()
    }
}

fn subheading(key: usize, text: &str) -> Doubt {
    Doubt::new(FindingCode::SubheadingUnclear, key, text)
}

fn above<'a, T>(starts: &'a [(u64, T)], row: Row<'_>) -> Option<&'a T> {
    let count = starts.partition_point(|(line, _)| *line <= row.line);
    starts[..count].last().map(|(_, it)| it)
}

/// As in `Page 2 of 5` and `Seite 2/5`.
fn is_page_number(text: &str) -> bool {
    match &words(text)[..] {
        [_, page, .., last] => is_digits(page) && is_digits(last) && text.split(' ').count() <= 4,
        _ => false,
    }
}
