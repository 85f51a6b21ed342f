//! The attendee list, and the list of answers to questions.

use std::collections::BTreeSet;

use after_sale::gate::terms::Terms;
use after_sale::gate::{DoorNames, KnownTicket, Opener};
use api_types::gate::Holder;
use api_types::lists::Column;
use api_types::problem::{Code, Problem};
use base::Context;
use base::halls::Places;
use catalogue::EventRecord;
use ledger::scan::Period;
use ledger::{OrderId, SectionNo, TicketId, Timestamp};
use sale::events::questions::{TicketKind, current_answers};
use sale::orders::Answered;
use sale::orders::answers::names::counts_profile_name;
use sale::tickets::scans::use_during;
use sale::tickets::words::order_name;
use spreadsheets::Cell;

use super::columns::{Questions, area_columns, area_texts, email, label, time};
use super::people::People;
use super::query::{Filter, block, type_of};
use crate::texts::ColumnTexts;

/// The source data for the rows of a batch of tickets.
pub struct Tickets<'a> {
    pub context: &'a Context,
    pub filter: &'a Filter,
    pub places: &'a Places<'a>,
    pub doors: &'a DoorNames,
    pub terms: Terms,
    pub people: People<'a>,
    pub others: Opener<'a>,
    /// Whether lines are only counted.
    pub is_counting: bool,
    pub has_extras: bool,
}

/// The holder of a valid ticket.
#[derive(Default)]
pub struct Attendee {
    /// The email address if no name was given.
    name: String,
    email: String,
    /// `None` for an imported ticket.
    section: Option<SectionNo>,
    block: String,
    row: String,
    seat: String,
    ticket_type: String,
    entrance: String,
    order: String,
    came: Option<(Timestamp, String)>,
    answers: Answered,
    /// `None` if the event has no questions per order.
    of_order: Option<OrderAnswers>,
}

/// The buyer's answers to the questions that are asked once per order.
struct OrderAnswers {
    order: OrderId,
    buyer: String,
    answers: Answered,
}

/// An order as people name it. The sign keeps spreadsheets from taking `12E456` for a number.
pub fn order_cell(order: OrderId) -> String {
    format!("#{}", order_name(order))
}

pub fn columns(t: &ColumnTexts, filter: &Filter, questions: &Questions) -> Vec<Column> {
    let mut columns = vec![Column::text("name", t.name, 28)];
    columns.extend(email(t, filter));
    columns.extend([
        Column::text("block", t.block, 18),
        Column::text("row", t.row, 5),
        Column::text("seat", t.seat, 5),
        Column::text("ticket_type", t.ticket_type, 14),
        Column::text("entrance", t.entrance, 12),
        Column::text("order", t.order, 8),
        Column::new("came_at", t.came_at, "time", 19),
        Column::text("came_door", t.came_door, 12),
    ]);
    if filter.has_areas {
        columns.extend(area_columns(t));
    }
    let asked = questions.iter();
    columns.extend(asked.map(|(id, text)| Column::text(id, text, 20)));
    columns
}

pub fn answer_columns(t: &ColumnTexts) -> Vec<Column> {
    vec![
        Column::text("question", t.question, 40),
        Column::text("answer", t.answer, 30),
        Column::text("name", t.name, 28),
        Column::text("block", t.block, 18),
        Column::text("row", t.row, 5),
        Column::text("seat", t.seat, 5),
        Column::text("order", t.order, 8),
    ]
}

impl Tickets<'_> {
    /// `None` if the list does not contain the ticket.
    ///
    /// # Errors
    /// `NOT_READY` if the ticket's type is unknown, on which its line, its answers and the filters depend.
    pub fn find(&mut self, id: TicketId) -> Result<Option<Attendee>, Problem> {
        let record = self.places.record();
        let Some(known) = KnownTicket::find(self.context, record, id)? else {
            return Ok(None);
        };
        if known.is_void {
            return Ok(None);
        }
        if known.is_untyped(record) {
            let detail = "an order has changed while the list was read; request the list again";
            return Err(Problem::new(Code::NOT_READY, detail));
        }
        let (attendee, period) = match known.sold_here() {
            Some((ticket, _)) if !self.has_day(ticket.order)? => (None, None),
            Some((ticket, _)) => {
                let period = self.period(record.section_name(ticket.section.section));
                (self.of_buyer(record, &known), period)
            }
            None => {
                let opened = self.others.open(&known)?;
                let attendee = opened.and_then(|opened| self.of_others(opened.holder));
                let period = attendee.as_ref().and_then(|it| self.period(&it.block));
                (attendee, period)
            }
        };
        let used = use_during(&known.scans, period).map(|(_, first)| first);
        let has_come = self.filter.chosen.has_come;
        let is_listed = has_come.is_none_or(|wanted| wanted == used.is_some());
        let Some(attendee) = attendee.filter(|_| is_listed) else {
            return Ok(None);
        };
        let texts = [&*attendee.name, &attendee.email, &attendee.order];
        let came = used.map(|first| {
            let door = self.doors.get(id.shard(), first.door);
            (first.at(), door.unwrap_or_default().to_owned())
        });
        let is_wanted = self.filter.has_words(&texts);
        let of_order = match known.sold_here() {
            Some((ticket, _)) if !self.is_counting && record.details.has_order_questions() => {
                self.order_answers(ticket.order)?
            }
            _ => None,
        };
        Ok(is_wanted.then_some(Attendee {
            came,
            of_order,
            ..attendee
        }))
    }

    /// The days on which a ticket of the section with this name admits. None: it admits once, at any time.
    fn days_of(&self, section: &str) -> &[String] {
        let area = self.terms.area(Some(section));
        area.map_or(&[][..], |area| &area.days[..])
    }

    /// The period whose scans count for a ticket of a section: that of the chosen day, if the ticket admits once on
    /// each of its days.
    fn period(&self, section: &str) -> Option<Period> {
        let chosen = self.filter.chosen.day.as_ref()?;
        let (_, period) = self.terms.periods().find(|(day, _)| day.name == *chosen)?;
        (!self.days_of(section).is_empty()).then_some(period)
    }

    /// They are stored with the buyer, also after a transfer.
    fn order_answers(&mut self, order: OrderId) -> Result<Option<OrderAnswers>, Problem> {
        let buyer = self
            .context
            .read(order.home(), |ledger, _| ledger.order(order).map(|order| order.buyer))?;
        Ok(buyer.map(|buyer| {
            let answers = self.people.answers(buyer, order).of_order();
            let buyer = match self.people.contact(buyer, order) {
                ("", email) if self.filter.has_emails => email.to_owned(),
                (name, _) => name.to_owned(),
            };
            OrderAnswers { order, buyer, answers }
        }))
    }

    fn of_buyer(&mut self, record: &EventRecord, known: &KnownTicket) -> Option<Attendee> {
        let (ticket, kind) = known.sold_here()?;
        // It can be unknown only at an event without types.
        let kind = kind.unwrap_or(0);
        let section = ticket.section.section;
        let is_listed = self.has_extras || !record.plan.is_extra(section);
        if !is_listed || !self.filter.chosen.has(self.places, section, kind) {
            return None;
        }
        if self.is_counting && self.filter.words.is_empty() {
            return Some(Attendee::default());
        }
        let (leg, ordinal) = (usize::from(ticket.leg), ticket.ordinal);
        let answers = self.people.answers(ticket.buyer, ticket.order);
        let named = answers.name(record, leg, ordinal);
        let asked = TicketKind {
            section,
            ticket_type: kind,
        };
        let answered = current_answers(record, asked, answers.of_seat(leg, ordinal));
        let counts = counts_profile_name(self.context, record, ticket.buyer, ticket.order);
        let (name, email) = self.people.contact(ticket.buyer, ticket.order);
        let email = if self.filter.has_emails { email } else { "" };
        let name = if counts && !name.is_empty() { name } else { email };
        let place = ticket.seat.map(|seat| self.places.seat(section, seat));
        let (row, seat) = place.map_or_else(Default::default, |place| (place.row_label, place.seat_label));
        Some(Attendee {
            name: named.unwrap_or_else(|| name.to_owned()),
            email: email.to_owned(),
            section: Some(section),
            block: block(self.places, section),
            row,
            seat,
            ticket_type: type_of(self.places, section, kind),
            entrance: self.places.entrance(section).unwrap_or_default(),
            order: order_cell(ticket.order),
            came: None,
            answers: answered,
            of_order: None,
        })
    }

    /// The holder of a ticket that another system has sold. Its order is not known here.
    fn of_others(&self, holder: Holder) -> Option<Attendee> {
        let filter = self.filter;
        let (block, ticket_type) = (
            holder.section.unwrap_or_default(),
            holder.ticket_type.unwrap_or_default(),
        );
        let chosen = &filter.chosen;
        let is = |wanted: &Option<String>, found: &str| wanted.as_ref().is_none_or(|wanted| wanted == found);
        let days = self.days_of(&block);
        let is_wanted = is(&chosen.block, &block)
            && (chosen.day.as_ref()).is_none_or(|day| days.is_empty() || days.contains(day))
            && is(&chosen.category, &block)
            && is(&chosen.ticket_type, &ticket_type)
            && filter.from.is_none()
            && filter.to.is_none();
        is_wanted.then(|| Attendee {
            name: holder.name.unwrap_or_default(),
            block,
            seat: holder.seat.unwrap_or_default(),
            ticket_type,
            ..Attendee::default()
        })
    }

    fn has_day(&self, order: OrderId) -> Result<bool, Problem> {
        if self.filter.from.is_none() && self.filter.to.is_none() {
            return Ok(true);
        }
        let opened = self.context.read(order.home(), |ledger, _| {
            ledger.order(order).map(|order| order.ordered_at())
        })?;
        let time_zone = &self.places.record().details.time_zone;
        Ok(opened.is_some_and(|at| self.filter.has_day(at, time_zone)))
    }
}

impl Attendee {
    /// The line of the list of attendees.
    pub fn cells(&self, t: &ColumnTexts, filter: &Filter, questions: &Questions, record: &EventRecord) -> Vec<Cell> {
        let zone = &record.details.time_zone;
        let mut cells = vec![Cell::from(&*self.name)];
        if filter.has_emails {
            cells.push(Cell::from(&*self.email));
        }
        cells.extend([Cell::from(&*self.block), label(&self.row), label(&self.seat)]);
        cells.extend([&self.ticket_type, &self.entrance, &self.order].map(|text| Cell::from(&**text)));
        let came = self.came.as_ref();
        cells.push(time(came.map(|(at, _)| *at), zone));
        cells.push(Cell::from(came.map_or("", |(_, door)| door)));
        if filter.has_areas {
            cells.extend(area_texts(t, record, self.section).map(Cell::from));
        }
        let answers = questions.iter().map(|(id, _)| {
            let of_order = || answer(t, &self.of_order.as_ref()?.answers, id);
            of_order().or_else(|| answer(t, &self.answers, id))
        });
        cells.extend(answers.map(|answer| Cell::from(answer.unwrap_or_default())));
        cells
    }

    /// A line for each answer. Those for the order are added only if it is not `listed` yet.
    pub fn answers(&self, t: &ColumnTexts, questions: &Questions, listed: &mut BTreeSet<OrderId>) -> Vec<Vec<Cell>> {
        let mut lines = Vec::new();
        let mut add = |answers: &Answered, [name, block, row, seat]: [&str; 4]| {
            lines.extend(questions.iter().filter_map(|(id, text)| {
                let answer = answer(t, answers, id)?;
                let mut line = Vec::from([text.as_str(), answer, name, block].map(Cell::from));
                line.extend([label(row), label(seat), Cell::from(&*self.order)]);
                Some(line)
            }));
        };
        if let Some(order) = self.of_order.as_ref().filter(|it| listed.insert(it.order)) {
            add(&order.answers, [&order.buyer, "", "", ""]);
        }
        add(&self.answers, [&self.name, &self.block, &self.row, &self.seat]);
        lines
    }
}

/// Consents are stored as `yes`.
fn answer<'a>(t: &ColumnTexts, answers: &'a Answered, question: &str) -> Option<&'a str> {
    match answers.get(question)?.as_str() {
        "yes" => Some(t.yes),
        answer => Some(answer),
    }
}
