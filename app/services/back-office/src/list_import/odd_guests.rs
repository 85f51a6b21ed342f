//! Lines of a guest list that are unlike their neighbours, and may be titles, totals or remarks.

use std::collections::BTreeMap;

use api_types::imports::{ColumnMeaning, FindingCode};
use charts::formats::words;
use spreadsheets::Row;

use super::columns::Columns;
use super::content::{count, has_digit, is_listed, tidy};
use super::dates::{has_date, has_time, is_date};
use super::doubts::Doubt;
use super::guest_line::{Line, without_bullet};
use super::layout::{Layout, is_lone};
use super::parties::may_be_party;
use super::shape::most;
use super::titles::{TITLE_WORDS, names_audience, names_group};

/// A longer text may be a remark.
const NAME_WORDS_MAX: usize = 5;
/// Shorter words in lower case are parts of names, as `van der` and `della` are.
const PARTICLE_CHARS_MAX: usize = 5;
/// An organization can be a guest, or the title above its guests.
const ORGANIZATION_WORDS: &str = "club council society association committee foundation company choir orchestra school university \
    team group ltd inc gmbh verein stiftung chor orchester schule gruppe";

/// A row's cell in the column of the names.
struct Entry<'a> {
    row: Row<'a>,
    text: String,
    /// Without email addresses and quantities.
    name: String,
    has_email: bool,
    has_count: bool,
}

impl<'a> Entry<'a> {
    fn of(row: Row<'a>, key: usize) -> Self {
        let lone = row.filled().next().filter(|_| is_lone(row));
        let text = tidy(lone.unwrap_or(row.text(key)));
        let Line { name, tickets, .. } = Line::parse(&text);
        let has_email = row.filled().any(|cell| cell.contains('@'));
        Self {
            row,
            text,
            name,
            has_email,
            has_count: tickets.is_some(),
        }
    }

    /// In `Ada Quill (press)`, the word in brackets describes a guest.
    fn bare_name(&self) -> &str {
        self.name.split(['(', ',']).next().unwrap_or_default().trim()
    }

    fn has_words(&self) -> bool {
        self.name.contains(' ')
    }

    /// Scripts without capitals often have no space in a full name.
    fn is_one_word(&self) -> bool {
        !self.has_words() && self.name.contains(|it: char| it.is_uppercase() || it.is_lowercase())
    }

    /// The text before a number or a letter, as in `Table 4`, `Table IV` and `Table D`.
    fn stem(&self) -> Option<&str> {
        let is_label = |word: &str| word.len() == 1 || word.chars().all(|it| "IVX".contains(it));
        let before_label = self.name.rfind(' ').filter(|at| is_label(&self.name[at + 1..]));
        let end = self.name.find(|it: char| it.is_ascii_digit()).or(before_label)?;
        Some(&self.name[..end]).filter(|stem| !stem.is_empty())
    }

    /// Whether a word that is no particle of a name is in lower case.
    fn is_phrase(&self) -> bool {
        let name = self.bare_name().split(" - ").next().unwrap_or_default();
        let mut words = name.split_whitespace().rev().enumerate();
        words.any(|(from_end, word)| {
            word.chars().all(char::is_lowercase) && (from_end == 0 || word.chars().count() > PARTICLE_CHARS_MAX)
        })
    }

    /// As in `Ben Orr (maybe)`, `Ben Orr - ill`, `Ben Orr?` and `Thanks! Ben`.
    fn has_remark(&self) -> bool {
        let parts = ["(", " - ", " – ", ": "].map(|sign| self.name.split_once(sign));
        let is_remark = |(_, remark): (&str, &str)| remark.starts_with(char::is_lowercase) && !names_audience(remark);
        self.name.contains(['?', '!']) || parts.into_iter().flatten().any(is_remark)
    }
}

/// The features that the rows of a guest list usually have.
pub struct GuestPattern<'a> {
    entries: Vec<Entry<'a>>,
    /// Lines with known titles, in order.
    skipped: Vec<u64>,
    key: usize,
    quantity: Option<usize>,
    /// Whether the first row is the file's first line, and can be an unknown header.
    is_on_top: bool,
    has_lower_case: bool,
    has_capitals: bool,
    /// At least half of the names have several words.
    has_full_names: bool,
    has_few_single_words: bool,
    has_digits: bool,
    has_remarks: bool,
    /// Bullets, quantities, both parts of a name, or three cells.
    has_details: bool,
    /// Whether each line without an email address starts a block of lines with one.
    has_blocks: bool,
    /// The number of rows with each [`Entry::stem`].
    series: BTreeMap<String, usize>,
}

impl<'a> GuestPattern<'a> {
    pub fn of(layout: &Layout<'a>, columns: &Columns, key: usize) -> Self {
        let entries: Vec<Entry<'a>> = layout.rows.iter().map(|row| Entry::of(*row, key)).collect();
        let is_usual = |test: &dyn Fn(&Entry<'_>) -> bool| !most(&entries, |it| !test(it));
        let mut series = BTreeMap::new();
        for stem in entries.iter().filter_map(Entry::stem) {
            *series.entry(stem.to_owned()).or_default() += 1;
        }
        let quantity = columns.position(ColumnMeaning::Quantity);
        let parts = columns.iter().filter(|(at, it)| *at != key && it.is_name_part());
        let details: Vec<usize> = parts.map(|(at, _)| at).chain(quantity).collect();
        let first = layout.rows.first().map_or(0, |row| row.line);
        Self {
            skipped: layout.skipped.clone(),
            key,
            quantity,
            is_on_top: layout.header.is_none() && layout.skipped.iter().all(|line| *line > first),
            has_lower_case: is_usual(&|it| it.text.contains(char::is_lowercase)),
            has_capitals: most(&entries, |it| it.name.contains(char::is_uppercase) && !it.is_phrase()),
            has_full_names: is_usual(&|it| it.has_words()),
            has_few_single_words: most(&entries, Entry::has_words),
            has_digits: most(&entries, |it| has_digit(&it.name)),
            has_remarks: most(&entries, Entry::has_remark),
            has_details: is_usual(&|it| {
                has_bullet(&it.text)
                    || details.iter().any(|at| !it.row.text(*at).is_empty())
                    || it.row.filled().len() > 2
            }),
            has_blocks: has_blocks(&entries),
            series,
            entries,
        }
    }

    /// In the order of their lines.
    pub fn odd_lines(&self) -> Vec<(u64, Doubt)> {
        // If one block of lines starts with a title, the others may do so as well.
        let has_titles = (1..self.entries.len()).any(|at| self.starts_block(at) && self.may_be_title(at));
        // Every line of a copied chat has a time, so none is unlike its neighbours.
        let timed = self.entries.iter().filter(|it| has_time(&it.name)).count();
        let odd = self.entries.iter().enumerate().filter_map(|(at, entry)| {
            let doubt = Doubt::new(FindingCode::GuestUnclear, self.key, &entry.text);
            let doubt = match self.series_length(entry) {
                Some(length) => doubt.among(length, "numbered"),
                None if self.may_be_title(at) || self.is_total(at) => doubt,
                None if has_time(&entry.name) => doubt.blocking_if(false).among(timed, "times"),
                None if self.is_unusual(entry) || has_titles && self.starts_block(at) => doubt.blocking_if(false),
                None => return None,
            };
            Some((entry.row.line, doubt))
        });
        odd.collect()
    }

    /// Whether a lone cell is at the top or below an empty line, and directly above another row.
    fn starts_block(&self, at: usize) -> bool {
        let Entry {
            row,
            has_email,
            has_count,
            ..
        } = &self.entries[at];
        let is_below_gap = match at {
            0 => self.is_on_top,
            _ => self.entries[at - 1].row.line + 1 < row.line && self.skipped.binary_search(&(row.line - 1)).is_err(),
        };
        let next = self.entries.get(at + 1);
        is_below_gap && is_lone(*row) && !has_email && !has_count && next.is_some_and(|it| it.row.line == row.line + 1)
    }

    /// For lines such as `Table 4`, among which the guests stand.
    fn series_length(&self, entry: &Entry<'_>) -> Option<usize> {
        let length = entry.stem().map_or(0, |stem| self.series[stem]);
        let is_title = if is_lone(entry.row) && !entry.has_count {
            length > 1 || names_group(&entry.name)
        } else {
            length > 1 || names_group(&entry.name) && (length > 0 || !entry.has_words())
        };
        (is_title && !entry.has_email && length * 3 <= self.entries.len() * 2).then_some(length)
    }

    fn may_be_title(&self, at: usize) -> bool {
        let entry = &self.entries[at];
        let (name, next) = (entry.bare_name(), self.entries.get(at + 1));
        if entry.has_email || entry.has_count || has_bullet(&entry.text) && !is_date(&entry.text) {
            return false;
        }
        let is_single = self.has_full_names && entry.is_one_word() && next.is_some_and(Entry::has_words);
        if !is_lone(entry.row) {
            return is_single && at == 0 && self.is_on_top && !entry.row.filled().any(has_digit);
        }
        let is_capitals = name.contains(char::is_uppercase) && !name.contains(char::is_lowercase);
        let has_number = !self.has_digits && has_digit(name);
        // Titles start above the first guest. Further down, a rare single word is more often a stage name.
        let is_rare = self.has_few_single_words && self.entries[0].has_words();
        self.has_details
            || is_single && !is_rare
            || self.is_set_apart(at)
            || self.has_lower_case && is_capitals
            || name.split_whitespace().count() > NAME_WORDS_MAX
            || is_date(&entry.text)
            || has_date(&entry.name)
            || words(name).iter().any(|word| is_listed(TITLE_WORDS, word))
            || (has_number || self.has_capitals && entry.is_phrase()) && !may_be_party(&entry.name)
    }

    /// Whether the line starts a group after an empty line with one word, or is a first line that differs from all
    /// others.
    fn is_set_apart(&self, at: usize) -> bool {
        let gap = |at: usize| Some(self.entries.get(at)?.row.line > self.entries[at - 1].row.line + 1);
        if at > 0 {
            return gap(at) == Some(true) && !self.entries[at].has_words() && self.has_full_names;
        }
        // With an empty line after each guest, none is set apart.
        let is_above_gap = (gap(1), gap(2)) == (Some(true), Some(false));
        let lacks_email = self.entries.len() > 2 && self.entries[1..].iter().all(|it| it.has_email);
        self.is_on_top && (is_above_gap || lacks_email)
    }

    /// Whether the last line has the sum of the quantities.
    fn is_total(&self, at: usize) -> bool {
        let ([above @ .., last], true) = (&self.entries[..], at + 1 == self.entries.len()) else {
            return false;
        };
        let tickets = |entry: &Entry<'_>| match self.quantity {
            Some(column) => count(entry.row.text(column)),
            None => Line::parse(&entry.text).tickets,
        };
        let sum = above
            .iter()
            .fold(0_u32, |sum, it| sum.saturating_add(tickets(it).unwrap_or(1)));
        // The sum of many is rarely a guest's quantity by chance.
        let is_unlike = above.len() > 2 && sum as usize > above.len()
            || self.has_full_names && !last.has_words()
            || above.iter().all(|it| it.row.filled().len() > last.row.filled().len());
        above.len() > 1 && tickets(last) == Some(sum) && !last.has_email && is_unlike
    }

    /// Weaker signs, with which a line is more often a guest than not.
    fn is_unusual(&self, entry: &Entry<'_>) -> bool {
        let is_bare = is_lone(entry.row) && !entry.has_email && !entry.has_count && !has_bullet(&entry.text);
        let is_organization = |word: &String| is_listed(ORGANIZATION_WORDS, word);
        !self.has_remarks && entry.has_remark()
            || is_bare && words(entry.bare_name()).iter().any(is_organization)
            || is_bare && (self.has_few_single_words && entry.is_one_word() || self.has_blocks)
    }
}

fn has_blocks(entries: &[Entry<'_>]) -> bool {
    let mut blocks = entries.chunk_by(|_, next| next.has_email);
    blocks.clone().count() > 1 && blocks.all(|block| !block[0].has_email && block.len() > 1)
}

fn has_bullet(text: &str) -> bool {
    without_bullet(text) != text
}
