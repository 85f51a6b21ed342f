//! Sales by day, category and ticket type, with moves, refunds and chargebacks in lines of their own.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use ledger::SectionNo;
use locale::format::{LocalTime, decimals};
use spreadsheets::Cell;

use super::columns::{area_columns, area_texts};
use super::money::{self, EntryKind};
use super::query::{Filter, category, type_of};
use super::source::{self, PaidOrder};
use crate::texts::ColumnTexts;

const MS_PER_DAY: u64 = 24 * 3_600_000;

/// Day, category, price tier and ticket type.
type Key = (u64, EntryKind, String, Option<SectionNo>, String);

/// Tickets, money in minor units, and extras. Refunds are negative.
type Sold = (i64, i64, i64);

/// Sums by currency.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<String, Sold>);

pub fn columns(t: &ColumnTexts, filter: &Filter) -> Vec<Column> {
    let mut columns = vec![
        Column::new("day", t.day, "day", 10),
        Column::text("what", t.what, 22),
        Column::text("category", t.category, 20),
        Column::text("ticket_type", t.ticket_type, 16),
        Column::new("tickets", t.tickets, "number", 6),
        Column::new("amount", t.amount, "amount", 12),
        Column::text("currency", t.currency, 4),
    ];
    if filter.has_areas {
        columns.push(Column::new("extras", t.extras, "number", 6));
        columns.extend(area_columns(t));
    }
    columns
}

/// All lines of an event.
pub fn lines(
    context: &Context,
    filter: &Filter,
    places: &Places<'_>,
    sums: &mut Sums,
) -> Result<Vec<Vec<Cell>>, Problem> {
    let record = places.record();
    let mut sold = BTreeMap::<Key, Sold>::new();
    for id in source::orders(context, record)? {
        if let Some(paid) = source::order(context, id)? {
            add(&paid, filter, places, &mut sold);
        }
    }
    // Moves within a category cancel each other out.
    sold.retain(|_, line| *line != (0, 0, 0));
    let (t, currency) = (ColumnTexts::of(filter.language), currency(record));
    let line = |((day, what, category, tier, kind), (tickets, amount, extras)): (Key, Sold)| {
        let what = match what {
            EntryKind::Sale => t.sale,
            EntryKind::Refund => t.refund,
            EntryKind::OtherRefund => t.other_refund,
            EntryKind::Move => t.seat_change,
            EntryKind::FailedPayment => t.failed,
            EntryKind::Chargeback => t.chargeback,
            EntryKind::ChargebackReversed => t.chargeback_reversed,
            EntryKind::Offset => t.offset,
        };
        let sum = sums.0.entry(currency.clone()).or_default();
        *sum = (sum.0 + tickets, sum.1 + amount, sum.2 + extras);
        let is_money_only = category.is_empty();
        let mut cells = vec![
            Cell::Day(day),
            Cell::from(what),
            Cell::from(category),
            Cell::from(kind),
            Cell::Whole(tickets),
            Cell::Amount(amount, decimals(&currency) as u8),
            Cell::from(&*currency),
        ];
        if filter.has_areas {
            let area = (!is_money_only).then(|| area_texts(t, record, tier));
            cells.push(Cell::Whole(extras));
            cells.extend(area.unwrap_or_default().map(Cell::from));
        }
        cells
    };
    Ok(sold.into_iter().map(line).collect())
}

fn add(paid: &PaidOrder, filter: &Filter, places: &Places<'_>, sold: &mut BTreeMap<Key, Sold>) {
    let record = places.record();
    let (zone, chosen) = (&record.details.time_zone, &filter.chosen);
    for entry in money::entries(&paid.order, &paid.postings, &paid.void_times) {
        let (category, kind) = match entry.seat {
            _ if !filter.has_day(entry.at, zone) => continue,
            Some(seat) if chosen.has(places, seat.section, seat.ticket_type) => {
                let kind = type_of(places, seat.section, seat.ticket_type);
                (category(places, seat.section), kind)
            }
            None if chosen.is_everything() => Default::default(),
            _ => continue,
        };
        let day = LocalTime::new(entry.at, zone).clock_ms() / MS_PER_DAY * MS_PER_DAY;
        let tier = entry.seat.map(|seat| seat.section);
        let tier = tier.filter(|it| record.plan.area(*it).is_some());
        let line = sold.entry((day, entry.kind, category, tier, kind)).or_default();
        line.1 += entry.amount;
        if tier.is_some_and(|it| record.plan.is_extra(it)) {
            line.2 += entry.tickets;
        } else {
            line.0 += entry.tickets;
        }
    }
}

impl Sums {
    /// A line for each currency. `before`: cells before those of the list.
    pub fn lines(&self, t: &ColumnTexts, filter: &Filter, before: usize) -> Vec<Vec<Cell>> {
        let line = |(currency, (tickets, amount, extras)): (&String, &Sold)| {
            let mut cells = vec![Cell::from(""); before + 4];
            cells[0] = Cell::from(t.sum);
            cells.extend([
                Cell::Whole(*tickets),
                Cell::Amount(*amount, decimals(currency) as u8),
                Cell::from(&**currency),
            ]);
            if filter.has_areas {
                cells.push(Cell::Whole(*extras));
                cells.extend(area_columns(t).map(|_| Cell::from("")));
            }
            cells
        };
        self.0.iter().map(line).collect()
    }
}
