//! A list in slices of some hundred lines. Only ids of tickets and orders are kept between them.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;
use std::vec::IntoIter;

use after_sale::gate::terms::Terms;
use after_sale::gate::{DoorNames, Opener};
use api_types::lists::Column;
use api_types::problem::{Code, Problem};
use base::Context;
use base::archive::OpenEvent;
use base::collation::Collation;
use base::halls::Places;
use catalogue::EventRecord;
use ledger::{EventId, OrderId, TicketId};
use spreadsheets::Cell;

use super::attendees::{self, Attendee, Tickets};
use super::columns::{self, Questions};
use super::orders::{self, Orders};
use super::people::People;
use super::query::Filter;
use super::{attribution, journal, sales, source};
use crate::texts::ColumnTexts;

/// Tickets or orders of a slice. Reading them takes a few milliseconds.
const SLICE: usize = 500;

/// Lines that are kept to sort them by name.
const SORTED_MAX: usize = 20_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Attendees,
    Orders,
    Sales,
    Journal,
    Answers,
    Sources,
    PromoCodes,
}

impl Kind {
    pub const NAMES: [(&str, Self); 7] = [
        ("attendees", Self::Attendees),
        ("orders", Self::Orders),
        ("sales", Self::Sales),
        ("journal", Self::Journal),
        ("answers", Self::Answers),
        ("sources", Self::Sources),
        ("promo_codes", Self::PromoCodes),
    ];

    pub fn parse(name: &str) -> Option<Self> {
        let mut names = Self::NAMES.into_iter();
        names.find_map(|(known, kind)| (known == name).then_some(kind))
    }

    pub fn name(self) -> &'static str {
        let mut names = Self::NAMES.into_iter();
        names
            .find_map(|(name, kind)| (kind == self).then_some(name))
            .unwrap_or_default()
    }
}

pub struct Reader {
    context: Context,
    kind: Kind,
    filter: Filter,
    questions: Questions,
    /// Orders whose own answers are in the list already.
    answered_orders: BTreeSet<OrderId>,
    has_several: bool,
    events: VecDeque<Arc<EventRecord>>,
    /// Where the present event is read. `context` is its context.
    source: Option<OpenEvent>,
    present: Option<Present>,
    /// The lines so far, while they are collected for sorting.
    unsorted: Vec<Vec<Cell>>,
    /// Lines so far.
    lines: i64,
    /// From now on, lines are only counted.
    is_counting: bool,
    orders: orders::Sums,
    sales: sales::Sums,
    journal: journal::Sums,
    attributed: attribution::Sums,
}

/// The event whose lines are being read.
pub struct Present {
    record: Arc<EventRecord>,
    doors: DoorNames,
    rest: Rest,
}

enum Rest {
    Tickets(IntoIter<TicketId>),
    Orders(IntoIter<OrderId>),
    Lines(IntoIter<Vec<Cell>>),
}

impl Reader {
    pub fn new(context: &Context, kind: Kind, filter: Filter, events: Vec<Arc<EventRecord>>) -> Self {
        let has_areas = events.iter().any(|record| record.plan.has_areas());
        Self {
            context: context.clone(),
            kind,
            filter: Filter { has_areas, ..filter },
            questions: columns::questions(events.iter().map(|record| &**record)),
            answered_orders: BTreeSet::new(),
            has_several: events.len() > 1,
            events: events.into(),
            source: None,
            present: None,
            unsorted: Vec::new(),
            lines: 0,
            is_counting: false,
            orders: orders::Sums::default(),
            sales: sales::Sums::default(),
            journal: journal::Sums::default(),
            attributed: attribution::Sums::default(),
        }
    }

    pub fn columns(&self) -> Vec<Column> {
        let (t, filter) = (self.texts(), &self.filter);
        let mut columns = Vec::new();
        if self.has_number() {
            columns.push(Column::new("number", t.number, "number", 5));
        }
        if self.has_several {
            columns.extend(columns::event_columns(t));
        }
        columns.extend(match self.kind {
            Kind::Attendees => attendees::columns(t, filter, &self.questions),
            Kind::Orders => orders::columns(t, filter),
            Kind::Sales => sales::columns(t, filter),
            Kind::Journal => journal::columns(t),
            Kind::Answers => attendees::answer_columns(t),
            Kind::Sources => attribution::source_columns(t),
            Kind::PromoCodes => attribution::promo_code_columns(t),
        });
        columns
    }

    /// The event that has to be given to [`Self::enter`] before the next step.
    pub fn next_event(&self) -> Option<EventId> {
        let next = self.events.front().filter(|_| self.present.is_none());
        next.map(|record| record.plan.event)
    }

    pub(super) fn enter(&mut self, event: OpenEvent) {
        self.context = event.context.clone();
        self.source = Some(event);
    }

    /// The next lines, which can be none; `None` at the end.
    pub fn next(&mut self) -> Result<Option<Vec<Vec<Cell>>>, Problem> {
        let Some(mut lines) = self.unnumbered()? else {
            return Ok(None);
        };
        if self.has_number() {
            for line in &mut lines {
                self.lines += 1;
                line.insert(0, Cell::Whole(self.lines));
            }
        }
        Ok(Some(lines))
    }

    /// From now on, lines have no content.
    pub fn only_count(&mut self) {
        self.is_counting = true;
    }

    /// Lines of sums for the end of the list.
    pub fn sums(&self) -> Vec<Vec<Cell>> {
        let before = if self.has_several { 2 } else { 0 };
        match self.kind {
            Kind::Orders => self.orders.lines(self.texts(), &self.filter, before),
            Kind::Sales => self.sales.lines(self.texts(), &self.filter, before),
            Kind::Journal => self.journal.lines(self.texts(), before),
            Kind::Sources | Kind::PromoCodes => self.attributed.lines(self.texts(), before),
            Kind::Attendees | Kind::Answers => Vec::new(),
        }
    }

    /// Reads the next lines. After the last ones it sorts all by last name, and returns `true`.
    ///
    /// # Errors
    /// They are too many for that.
    pub fn sort_by_name(&mut self) -> Result<bool, Problem> {
        if let Some(lines) = self.unnumbered()? {
            self.unsorted.extend(lines);
            if self.unsorted.len() > SORTED_MAX {
                let detail = format!(
                    "at most {SORTED_MAX} lines can be sorted by name; choose a block, or the order of the seats"
                );
                return Err(Problem::new(Code::FIELD_INVALID, detail).at("order"));
            }
            return Ok(false);
        }
        let mut sorted = std::mem::take(&mut self.unsorted);
        let name = if self.has_several { 2 } else { 0 };
        let collation = Collation::of(self.filter.language.code());
        sorted.sort_by_cached_key(|line| match line.get(name) {
            Some(Cell::Text(name)) => collation.name_key(Some(name)),
            _ => collation.name_key(None),
        });
        self.present = self.source.as_ref().map(|last| Present {
            record: last.record.clone(),
            doors: DoorNames::default(),
            rest: Rest::Lines(sorted.into_iter()),
        });
        Ok(true)
    }

    /// # Errors
    /// `NOT_READY` if the event has left the shards while it was read.
    fn unnumbered(&mut self) -> Result<Option<Vec<Vec<Cell>>>, Problem> {
        let (mut present, is_new) = match self.present.take() {
            Some(present) => (present, false),
            None => match self.events.pop_front() {
                Some(record) => (self.open(record)?, true),
                None => return Ok(None),
            },
        };
        let (lines, is_over) = self.slice(&mut present)?;
        if is_new || !matches!(present.rest, Rest::Lines(_)) {
            self.source.iter().try_for_each(OpenEvent::check_unmoved)?;
        }
        if !is_over {
            self.present = Some(present);
        }
        Ok(Some(lines))
    }

    fn texts(&self) -> &'static ColumnTexts {
        ColumnTexts::of(self.filter.language)
    }

    /// The number lets a user restore the original order after sorting the list.
    fn has_number(&self) -> bool {
        self.kind == Kind::Attendees
    }

    pub fn open(&mut self, record: Arc<EventRecord>) -> Result<Present, Problem> {
        let context = &self.context;
        let rest = match self.kind {
            Kind::Attendees | Kind::Answers => Rest::Tickets(source::tickets(context, &record)?.into_iter()),
            Kind::Orders => Rest::Orders(source::orders(context, &record)?.into_iter()),
            Kind::Sales | Kind::Journal | Kind::Sources | Kind::PromoCodes => {
                let places = Places::of(context, &record)?;
                let lines = match self.kind {
                    Kind::Sales => sales::lines(context, &self.filter, &places, &mut self.sales)?,
                    Kind::Sources => attribution::by_source(context, &self.filter, &record, &mut self.attributed)?,
                    Kind::PromoCodes => {
                        attribution::by_promo_code(context, &self.filter, &record, &mut self.attributed)?
                    }
                    _ => journal::lines(context, &self.filter, &places, &mut self.journal)?,
                };
                let lines = lines.into_iter().map(|line| self.with_event(&record, line));
                Rest::Lines(lines.collect::<Vec<_>>().into_iter())
            }
        };
        Ok(Present {
            doors: source::doors(context, &record)?,
            rest,
            record,
        })
    }

    /// Lines without their numbers, and whether they were the last ones of the event.
    fn slice(&mut self, present: &mut Present) -> Result<(Vec<Vec<Cell>>, bool), Problem> {
        let record = present.record.clone();
        let places = Places::of(&self.context, &record)?;
        let (lines, is_over) = match &mut present.rest {
            Rest::Lines(lines) => {
                let lines: Vec<_> = lines.take(SLICE).collect();
                let is_over = lines.len() < SLICE;
                return Ok((lines, is_over));
            }
            Rest::Tickets(tickets) => {
                let ids: Vec<TicketId> = tickets.take(SLICE).collect();
                let is_over = ids.len() < SLICE;
                (self.of_tickets(&places, &present.doors, &ids)?, is_over)
            }
            Rest::Orders(orders) => {
                let ids: Vec<OrderId> = orders.take(SLICE).collect();
                let is_over = ids.len() < SLICE;
                (self.of_orders(&places, &ids)?, is_over)
            }
        };
        let lines = lines.into_iter().map(|line| self.with_event(&record, line));
        Ok((lines.collect(), is_over))
    }

    fn with_event(&self, record: &EventRecord, mut line: Vec<Cell>) -> Vec<Cell> {
        if self.has_several {
            line.splice(0..0, columns::event_cells(record));
        }
        line
    }

    fn of_tickets(
        &mut self,
        places: &Places<'_>,
        doors: &DoorNames,
        ids: &[TicketId],
    ) -> Result<Vec<Vec<Cell>>, Problem> {
        let (context, filter, questions) = (&self.context, &self.filter, &self.questions);
        let (t, record) = (self.texts(), places.record());
        let mut tickets = Tickets {
            context,
            filter,
            places,
            doors,
            terms: Terms::of(record),
            people: People::new(context),
            others: Opener::new(context, places),
            // Answers have to be read to be counted.
            is_counting: self.is_counting && self.kind == Kind::Attendees,
            has_extras: self.kind == Kind::Answers || filter.chosen.names_sections(),
        };
        let found = ids.iter().map(|id| tickets.find(*id));
        let found = found.collect::<Result<Vec<_>, _>>()?.into_iter().flatten();
        Ok(match self.kind {
            Kind::Answers => found
                .flat_map(|attendee| attendee.answers(t, questions, &mut self.answered_orders))
                .collect(),
            _ => {
                let cells = |attendee: Attendee| attendee.cells(t, filter, questions, record);
                found.map(cells).collect()
            }
        })
    }

    fn of_orders(&mut self, places: &Places<'_>, ids: &[OrderId]) -> Result<Vec<Vec<Cell>>, Problem> {
        let mut orders = Orders {
            context: &self.context,
            filter: &self.filter,
            places,
            people: People::new(&self.context),
            t: ColumnTexts::of(self.filter.language),
        };
        let mut lines = Vec::new();
        for id in ids {
            lines.extend(orders.line(*id, &mut self.orders)?);
        }
        Ok(lines)
    }
}
