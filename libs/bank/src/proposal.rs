//! The mapping that is proposed to a clerk, from the headings and the content of the columns. Nothing is booked by a
//! proposal.

use std::collections::BTreeSet;

use jiff::civil::Date;

use crate::Iban;
use crate::columns::{Column, Header};
use crate::doubts::{date_order, unknown_status};
use crate::layout::Layout;
use crate::mapping::Mapping;
use crate::rows::{Reader, ids_in};
use crate::values::{currency_in, decimal_point, iban_in, is_amount, is_booked, is_date, is_out, letters, signed};

/// Parts of headings.
const DEBIT_STEMS: &str =
    "debit debet belast withdraw uscit cargo soll ausgang paidout moneyout outflow uttag utfra расход дебет";
const CREDIT_STEMS: &str =
    "credit kredit gutschr deposit entrat abono haben eingang paidin moneyin inflow insatt innpa приход кредит";
const AMOUNT_STEMS: &str = "amount betrag bedrag montant import belop belob kwota castka summa valor osszeg сум";
const OTHER_NUMBER_STEMS: &str = "saldo sold balance kontostand fee gebuhr frais orig kurs rate egyenleg остат салдо";
const NAME_STEMS: &str = "name naam nom navn namn payer counterpart partner auftraggeber";

/// What the first transactions have in one column.
struct Content<'a> {
    heading: String,
    /// One for each transaction.
    cells: Vec<&'a str>,
    /// Whether all transactions, also the later ones, have a word for money in. A table with signs can have such a
    /// column too.
    has_only_credits: bool,
}

impl Content<'_> {
    fn filled(&self) -> impl Iterator<Item = &str> {
        let cells = self.cells.iter().copied();
        cells.filter(|it| !matches!(*it, "" | "-"))
    }

    fn is_empty(&self) -> bool {
        self.filled().next().is_none()
    }

    /// Sums and notices in other rows are the exceptions.
    fn is_mostly(&self, is_wanted: impl Fn(&str) -> bool) -> bool {
        self.filled().filter(|it| is_wanted(it)).count() * 3 > self.filled().count() * 2
    }

    /// Whether it can hold marks, and not free text.
    fn has_few_values(&self) -> bool {
        BTreeSet::from_iter(self.filled()).len() <= 8 && self.filled().all(|it| it.len() < 30 && ids_in(it).is_empty())
    }

    fn is_named(&self, stems: &str) -> bool {
        stems.split(' ').any(|it| self.heading.contains(it))
    }

    fn has_amounts(&self) -> bool {
        self.is_mostly(is_amount) && !self.is_named(OTHER_NUMBER_STEMS)
    }

    fn has_decimals(&self) -> bool {
        self.filled().any(|it| decimal_point(it).is_some())
    }

    fn amounts(&self) -> impl Iterator<Item = i64> {
        let point = self.filled().find_map(decimal_point).or(Some(','));
        self.cells.iter().map(move |it| signed(it, point).unwrap_or(0))
    }

    /// Whether the content allows what a known heading says.
    fn fits(&self, column: Column) -> bool {
        match column {
            Column::Date => self.is_mostly(is_date),
            Column::Amount => self.is_mostly(is_amount),
            Column::Credit | Column::Debit => self.is_empty() || self.is_mostly(is_amount),
            Column::Currency => self.is_mostly(|it| currency_in(it).is_some()),
            Column::Status => self.is_mostly(|it| is_booked(it).is_some()),
            Column::Iban => self.is_empty() || self.filled().any(|it| iban_in(it).is_some()),
            Column::OwnAccount => self.cells.iter().all(|it| Some(it) == self.cells.first()),
            _ => self.is_empty() || !self.is_mostly(|it| Iban::parse(it).is_some()),
        }
    }
}

struct Proposal<'a> {
    contents: Vec<Content<'a>>,
    mapping: Mapping,
}

impl Proposal<'_> {
    fn has(&self, column: Column) -> bool {
        !self.mapping.positions(column).is_empty()
    }

    /// The positions of the columns without a meaning that are wanted.
    fn unused(&self, is_wanted: impl Fn(&Content<'_>) -> bool) -> Vec<usize> {
        let all = self.contents.iter().enumerate();
        let all = all.filter(|(at, it)| !self.mapping.columns.contains_key(at) && is_wanted(it));
        all.map(|(at, _)| at).collect()
    }

    /// Gives a meaning that no column has yet to the first wanted one.
    fn fill(&mut self, column: Column, is_wanted: impl Fn(&Content<'_>) -> bool) {
        if let Some(at) = self.unused(is_wanted).first().filter(|_| !self.has(column)) {
            self.mapping.columns.insert(*at, column);
        }
    }

    fn add_known(&mut self, header: &Header, own: Option<&Iban>) {
        for (column, at) in header.ranked() {
            let meaning = if column == Column::Name { Column::Payer } else { column };
            let is_free = column == Column::Text || !self.has(meaning);
            // An export of several accounts has to be refused, so its column keeps that meaning.
            let has_own = |it: &Content<'_>| {
                column == Column::OwnAccount && own.is_some() && it.filled().any(|it| iban_in(it).as_ref() == own)
            };
            if is_free && self.contents.get(at).is_some_and(|it| it.fits(column) || has_own(it)) {
                self.mapping.columns.entry(at).or_insert(meaning);
            }
        }
    }

    /// Two columns of which each row fills exactly one: that of the debits, and that of the credits.
    fn complementary(&self) -> Option<[usize; 2]> {
        let numbers = self.unused(|it| it.has_amounts() && it.amounts().any(|it| it != 0));
        let amounts = |at: usize| self.contents[at].amounts();
        let mut pairs = numbers.windows(2).map(|it| [it[0], it[1]]);
        let mut pair = pairs.find(|[a, b]| amounts(*a).zip(amounts(*b)).all(|(a, b)| (a == 0) != (b == 0)))?;
        if amounts(pair[1]).any(|it| it < 0) {
            pair.reverse();
        }
        Some(pair)
    }

    fn add_amounts(&mut self) {
        use Column::{Amount, Credit, Debit};
        if !self.has(Amount) {
            for (column, stems) in [(Debit, DEBIT_STEMS), (Credit, CREDIT_STEMS)] {
                self.fill(column, |it| it.is_named(stems) && (it.is_empty() || it.has_amounts()));
            }
        }
        if self.has(Credit) && (self.has(Debit) || !self.has(Amount)) {
            self.fill(Debit, |it| {
                it.has_amounts() && it.amounts().any(|it| it == 0) && (it.has_decimals() || it.is_named(DEBIT_STEMS))
            });
            self.mapping.columns.retain(|_, it| *it != Amount);
            return;
        }
        self.mapping.columns.retain(|_, it| !matches!(it, Credit | Debit));
        self.fill(Amount, |it| it.has_amounts() && it.is_named(AMOUNT_STEMS));
        if let Some(pair) = self.complementary().filter(|_| !self.has(Amount)) {
            return self.mapping.columns.extend(pair.into_iter().zip([Debit, Credit]));
        }
        self.fill(Amount, |it| it.has_amounts() && it.amounts().any(|it| it < 0));
        self.fill(Amount, |it| it.has_amounts() && it.has_decimals());
        self.fill(Amount, |it| it.has_amounts() && !it.is_mostly(is_date));
    }

    fn add_direction(&mut self) {
        let amount = self.mapping.positions(Column::Amount);
        let is_unsigned = |at: &usize| self.contents[*at].amounts().all(|it| it >= 0);
        if amount.first().is_some_and(is_unsigned) {
            // A column with a known heading can have the marks too.
            let has_marks =
                |it: &Content<'_>| !it.is_empty() && !it.has_only_credits && it.filled().all(|it| is_out(it).is_some());
            if let Some(at) = self.contents.iter().position(has_marks)
                && !self.has(Column::Direction)
            {
                self.mapping.columns.insert(at, Column::Direction);
            }
            self.fill(Column::Direction, |it| {
                it.is_named(DEBIT_STEMS) && it.is_named(CREDIT_STEMS)
            });
            self.fill(Column::Direction, |it| {
                it.has_few_values() && !it.has_only_credits && it.filled().any(|it| is_out(it).is_some())
            });
            // Two single letters are marks in any language.
            self.fill(Column::Direction, |it| {
                let is_letter = |it: &str| it.chars().count() == 1 && it.starts_with(char::is_alphabetic);
                it.filled().all(is_letter) && BTreeSet::from_iter(it.filled()).len() == 2
            });
        }
    }

    fn add_texts(&mut self, own: Option<&Iban>) {
        let is_own = |cell: &str| own.is_some() && iban_in(cell).as_ref() == own;
        self.fill(Column::OwnAccount, |it| !it.is_empty() && it.filled().all(is_own));
        let is_iban = |cell: &str| Iban::parse(cell).is_some();
        for at in self.unused(|it| it.filled().any(|it| is_iban(it) && !is_own(it))) {
            self.mapping.columns.insert(at, Column::Iban);
        }
        for at in self.unused(|it| it.filled().any(|it| !ids_in(it).is_empty())) {
            self.mapping.columns.insert(at, Column::Text);
        }
        let has_words = |it: &Content<'_>| it.is_mostly(|it| !is_date(it) && !is_amount(it));
        self.fill(Column::Payer, |it| it.is_named(NAME_STEMS) && has_words(it));
        let length = |at: &usize| self.contents[*at].filled().map(str::len).sum::<usize>();
        let longest = self.unused(has_words).into_iter().max_by_key(length);
        if let Some(at) = longest.filter(|_| !self.has(Column::Text)) {
            self.mapping.columns.insert(at, Column::Text);
        }
    }
}

pub(crate) fn propose(layout: &Layout, own: Option<&Iban>, latest: Option<Date>) -> Mapping {
    let (rows, all) = (layout.sample(), layout.transactions());
    let content = |(at, heading): (usize, &String)| Content {
        heading: letters(heading) + &heading.to_lowercase().replace(|it: char| it < '\u{250}', ""),
        cells: rows.iter().map(|row| row.text(at)).collect(),
        has_only_credits: all.iter().all(|row| is_out(row.text(at)) == Some(false)),
    };
    let mut proposal = Proposal {
        contents: layout.headings.iter().enumerate().map(content).collect(),
        mapping: Mapping::default(),
    };
    let header = Header::of(layout.headings.iter().map(String::as_str));
    proposal.add_known(&header, own);
    // Running numbers can look like dates without separators.
    proposal.fill(Column::Date, |it| it.is_mostly(|it| is_date(it) && !is_amount(it)));
    proposal.fill(Column::Date, |it| it.is_mostly(is_date));
    proposal.add_amounts();
    proposal.add_direction();
    proposal.fill(Column::Status, |it| {
        it.has_few_values() && it.filled().any(|it| is_booked(it).is_some())
    });
    proposal.fill(Column::Currency, |it| {
        it.is_mostly(|it| it.len() == 3 && currency_in(it).is_some()) && !it.cells.contains(&"")
    });
    proposal.add_texts(own);
    // A known heading that its content contradicts is still better than nothing.
    for column in [Column::Date, Column::Amount, Column::Status] {
        let is_missing = !(proposal.has(column) || column == Column::Amount && proposal.has(Column::Credit));
        let is_remark = |at: &usize| proposal.contents[*at].heading == "info";
        if let Some(at) = header.best(column).filter(|at| is_missing && !is_remark(at)) {
            proposal.mapping.columns.entry(at).or_insert(column);
        }
    }
    let mut mapping = proposal.mapping;
    if let Some((at, ..)) = unknown_status(layout, &Reader::new(layout, &mapping, own)) {
        mapping.columns.insert(at, Column::Status);
    }
    mapping.dates = dates_of(layout, &mapping, latest);
    mapping
}

/// The most plausible order of the dates in a mapping's column.
pub(crate) fn dates_of(layout: &Layout, mapping: &Mapping, latest: Option<Date>) -> crate::DateOrder {
    let at = mapping.positions(Column::Date).first().copied();
    let cells = layout.body().filter_map(|row| Some(row.text(at?)));
    let dates = cells.filter(|it| is_date(it)).take(crate::ENTRIES_MAX);
    date_order(&Vec::from_iter(dates), latest)
}
