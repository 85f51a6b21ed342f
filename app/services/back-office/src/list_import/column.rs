//! One column: its heading, a sample of its cells, and tests of that sample.

use std::collections::BTreeSet;

use api_types::imports::ColumnMeaning::*;
use api_types::imports::{ColumnMeaning, PreviewColumn};
use charts::formats::words;

use super::choices::ListKind;
use super::columns::EXAMPLE_CHARS_MAX;
use super::content::{count, has_digit, is_digits, is_listed, is_negative, shortened, tidy};
use super::dates::{has_date, is_date, is_occasion, is_time, is_timestamp};
use super::headings::Rating;
use super::shape::GROUPS_MAX;
use super::status_words::{AMOUNT, is_sale, is_valid, mentions_cancellation, status_key, suggests_void, yes_or_no};
use super::terms::{PRODUCT_WORDS, Term, Terms, names_detail};
use super::validity::of_value;

/// Distinct values by which a column is judged. They are collected from all rows, so a rare status is among them.
const SAMPLE_MAX: usize = 200;
const EXAMPLES: usize = 3;
/// A longer text that mentions a cancellation is no status.
const STATUS_WORDS_MAX: usize = 5;

const PRICE_WORDS: &str = "price preis prix precio prijs prezzo";

pub type RemarkTest = fn(&str) -> bool;

pub struct Column {
    pub heading: String,
    pub terms: Terms,
    pub sample: Vec<String>,
    pub has_blanks: bool,
    pub meaning: ColumnMeaning,
    /// 0 if the heading does not give the meaning.
    pub rating: Rating,
    pub is_chosen: bool,
}

impl Column {
    pub fn of(heading: &str, rows: &[spreadsheets::Row<'_>], at: usize) -> Self {
        let heading = tidy(heading);
        let mut seen = BTreeSet::new();
        let cells = rows.iter().map(|row| row.text(at));
        let distinct = cells.filter(|cell| seen.insert(*cell)).take(SAMPLE_MAX);
        let sample = distinct.map(tidy).filter(|cell| !cell.is_empty()).collect();
        Self {
            terms: Terms::of(&heading),
            heading,
            sample,
            has_blanks: seen.contains(""),
            meaning: Ignore,
            rating: 0,
            is_chosen: false,
        }
    }

    pub fn view(&self) -> PreviewColumn {
        let short = |text: &String| shortened(text, EXAMPLE_CHARS_MAX);
        PreviewColumn {
            heading: short(&self.heading),
            examples: self.sample.iter().take(EXAMPLES).map(short).collect(),
            meaning: self.meaning,
            is_chosen: self.is_chosen,
            is_unclear: false,
            statuses: Vec::new(),
        }
    }

    /// Whether at least half of the values pass a test.
    pub fn mostly(&self, test: impl Fn(&str) -> bool) -> bool {
        let passed = self.sample.iter().filter(|cell| test(cell)).count();
        passed > 0 && passed * 2 >= self.sample.len()
    }

    pub fn has_status(&self, test: impl Fn(&str) -> bool) -> bool {
        self.sample.iter().any(|cell| test(&status_key(cell)))
    }

    /// As in `Cancelled at the door: yes` and `Payment received: no`.
    fn is_unclear_flag(&self, kind: ListKind) -> bool {
        let is_marked = || self.has_status(|key| of_value(VoidIf, key) == Some(false));
        let is_denied = || {
            let is_flag = !self.has_status(|key| yes_or_no(key).is_none()) && !self.has_amounts();
            is_flag && self.has_status(|key| yes_or_no(key) == Some(false)) && self.has_status(|key| key != "0")
        };
        let may_void = self.terms.has_any(&[Term::Void, Term::Doubtful]) && is_marked()
            || self.terms.has_any(&[Term::Paid, Term::Payment, Term::Valid]) && is_denied();
        kind == ListKind::Tickets && may_void && !self.terms.has_any(&[Term::Other, Term::Note, Term::Amount])
    }

    pub fn has_reversals(&self) -> bool {
        let is_reversal = |cell: &String| cell.starts_with('-') || count(cell) == Some(0);
        self.meaning == Quantity && self.sample.iter().any(is_reversal)
    }

    /// `is_order_date`: another column is known to have the date of the event.
    pub fn has_several_events(&self, is_order_date: bool) -> bool {
        let has_events = if self.terms.is_bare_date() {
            !is_order_date && self.mostly(|cell| has_digit(cell) || has_date(cell)) && !self.mostly(is_timestamp)
        } else if self.terms.is_unknown() {
            !is_order_date && self.has_occasions()
        } else {
            self.terms.names_event()
        };
        has_events && self.sample.len() > 1
    }

    pub fn has_event_dates(&self) -> bool {
        self.terms.has(Term::Event) && self.terms.names_event() && self.mostly(is_date)
    }

    fn has_occasions(&self) -> bool {
        self.sample.iter().all(|cell| is_occasion(cell))
    }

    /// As a status, whether its values are dates or events, each of which the caller has to decide.
    pub fn lists_events(&self) -> bool {
        self.terms.names_event() || self.terms.is_unknown() && self.has_occasions()
    }

    /// As a status, whether its values are groups of rows, whose dates and numbers must be told apart.
    pub fn divides(&self) -> bool {
        self.lists_events() || self.rating == 0 && self.is_unexplained() && self.sample.len() <= GROUPS_MAX
    }

    /// Whether the heading names something that neither makes a row void nor counts guests.
    pub fn is_detail(&self) -> bool {
        use Term as T;
        let details = [
            T::Other,
            T::Address,
            T::Email,
            T::Messaging,
            T::CheckIn,
            T::Order,
            T::Buyer,
            T::Amount,
            T::Due,
            T::Note,
            T::Timestamp,
            T::Link,
            T::Section,
            T::Row,
            T::Seat,
            T::Rang,
            T::Type,
            T::First,
            T::Middle,
            T::Last,
        ];
        self.terms.has_any(&details) || names_detail(&self.heading)
    }

    /// Whether neither the heading nor the cells rule out that the column tells events or statuses apart.
    pub fn is_unexplained(&self) -> bool {
        use Term as T;
        let is_known = self.is_detail()
            || self
                .terms
                .has_any(&[T::Holder, T::Quantity, T::Companion, T::Adult, T::Child, T::Barcode])
            || self.terms.has(T::Setting) && self.terms.has(T::Ticket)
            || self.terms.is(T::Name, &[T::Ticket])
            || self.terms.is(T::Ticket, &[T::Id, T::Number, T::Code])
            || self.terms.is_bare_date() && self.mostly(has_digit)
            || self.mostly(|cell| {
                status_key(cell) == AMOUNT && !has_date(cell) && !is_time(cell) || cell.contains(['€', '$', '£', '@'])
            });
        // As in `Order outcome`.
        let is_about_order =
            self.terms.is(T::Unknown, &[T::Order]) && !names_detail(&self.heading) && !self.mostly(has_digit);
        let is_about_event = self.terms.has(T::Event) && !self.terms.has_any(&[T::Other, T::CheckIn, T::Address]);
        !is_known || is_about_event || is_about_order && self.terms.has(T::Order)
    }

    /// Whether the column has crosses, or both yes and no, under a heading that is not known.
    pub fn is_unknown_flag(&self) -> bool {
        let has = |answer| self.has_status(|key| !is_digits(key) && yes_or_no(key) == Some(answer));
        self.meaning == Ignore
            && self.terms.is_unknown()
            && !names_detail(&self.heading)
            && self.mostly(|cell| yes_or_no(&status_key(cell)).is_some())
            && (has(true) && has(false) || self.has_status(|key| key == "x"))
    }

    /// Whether it is a column of notes that the caller has not set to `ignore`.
    pub fn has_notes(&self) -> bool {
        self.meaning == Ignore && !self.is_chosen && self.terms.has(Term::Note)
    }

    fn has_word(&self, list: &str) -> bool {
        words(&self.heading).iter().any(|word| is_listed(list, word))
    }

    pub fn is_price(&self) -> bool {
        self.has_word(PRICE_WORDS) || self.terms.is(Term::Amount, &[Term::Paid, Term::Ticket])
    }

    pub fn has_products(&self) -> bool {
        matches!(self.meaning, TicketType | Ignore)
            && !self.is_chosen
            && self.terms.is(Term::Type, &[Term::Name, Term::Label])
            && self.has_word(PRODUCT_WORDS)
    }

    pub fn is_name_part(&self) -> bool {
        matches!(self.meaning, Name | FirstName | MiddleName | LastName)
    }

    /// The test for single cells that suggest a void row, if the column may have any.
    pub fn remark_test(&self) -> Option<RemarkTest> {
        let is_excluded = self.meaning.decides_validity()
            || self.meaning == Email
            || self.meaning == Ignore && self.is_chosen
            || self
                .terms
                .has_any(&[Term::Messaging, Term::Email, Term::Address, Term::Link]);
        if is_excluded && !self.is_name_part() {
            None
        } else if self.terms.has(Term::Note) {
            Some(|text| suggests_void(text) || is_valid(&words(text).join(" ")) == Some(false))
        } else if self.is_name_part() || self.has_status(mentions_cancellation) {
            Some(suggests_void)
        } else if self.meaning == Ignore && (self.is_price() || self.has_opposite_amounts()) {
            Some(is_negative)
        } else {
            None
        }
    }

    /// As with `25.00` and `-25.00`, under an unknown heading.
    fn has_opposite_amounts(&self) -> bool {
        let negative = self.sample.iter().filter(|cell| is_negative(cell));
        let mut opposites = negative.map(|cell| cell.replacen(['-', '−'], "", 1));
        self.terms.is_unknown() && opposites.any(|it| self.sample.contains(&it))
    }

    pub fn has_amounts(&self) -> bool {
        self.sample.iter().any(|cell| match &*status_key(cell) {
            "0" | "1" => cell.len() > "1.0".len(),
            key => key == AMOUNT || is_digits(key),
        })
    }

    /// Whether the cells are statuses although the heading does not say so.
    pub fn has_hidden_statuses(&self, kind: ListKind) -> bool {
        // Among other notes, only those that suggest a void row need a decision.
        if self.terms.has(Term::Note) && self.has_status(|key| is_valid(key).is_none()) {
            return false;
        }
        let cancels = |key: &str| key.split(' ').count() <= STATUS_WORDS_MAX && mentions_cancellation(key);
        let is_plain = |cell: &&String| !cell.contains(['@', '/']);
        let has_cancellation = self
            .sample
            .iter()
            .filter(is_plain)
            .any(|cell| cancels(&status_key(cell)));
        let has = |validity| self.has_status(|key| is_valid(key) == Some(validity));
        let is_payment = kind == ListKind::Tickets && self.terms.is(Term::Payment, &[]);
        let is_status = has_cancellation
            || self.sample.len() > 1 && self.terms.has(Term::Type) && self.has_status(is_sale)
            || has(false) && (has(true) || is_payment)
            || self.is_unclear_flag(kind);
        is_status
            && !self.terms.has_any(&[
                Term::Messaging,
                Term::Email,
                Term::Name,
                Term::First,
                Term::Last,
                Term::Address,
            ])
    }
}
