//! Sales by day, category and ticket type, with moves, refunds and chargebacks in lines of their own.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use locale::format::{LocalTime, decimals};
use sale::orders::type_name;
use spreadsheets::Cell;

use super::money::{self, EntryKind};
use super::query::{Filter, category};
use super::source::{self, PaidOrder};
use crate::texts::ColumnTexts;

const MS_PER_DAY: u64 = 24 * 3_600_000;

/// Day, category and ticket type.
type Key = (u64, EntryKind, String, String);

/// Tickets and money, in minor units. Refunds are negative.
type Sold = (i64, i64);

/// Sums by currency.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<String, Sold>);

pub fn columns(t: &ColumnTexts) -> Vec<Column> {
    vec![
        Column::new("day", t.day, "day", 10),
        Column::text("what", t.what, 22),
        Column::text("category", t.category, 20),
        Column::text("ticket_type", t.ticket_type, 16),
        Column::new("tickets", t.tickets, "number", 6),
        Column::new("amount", t.amount, "amount", 12),
        Column::text("currency", t.currency, 4),
    ]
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
    sold.retain(|_, line| *line != (0, 0));
    let (t, currency) = (ColumnTexts::of(filter.language), currency(record));
    let line = |((day, what, category, kind), (tickets, amount)): (Key, Sold)| {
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
        *sum = (sum.0 + tickets, sum.1 + amount);
        vec![
            Cell::Day(day),
            Cell::from(what),
            Cell::from(category),
            Cell::from(kind),
            Cell::Whole(tickets),
            Cell::Amount(amount, decimals(&currency) as u8),
            Cell::from(&*currency),
        ]
    };
    Ok(sold.into_iter().map(line).collect())
}

fn add(paid: &PaidOrder, filter: &Filter, places: &Places<'_>, sold: &mut BTreeMap<Key, Sold>) {
    let record = places.record();
    let (zone, chosen) = (&record.details.time_zone, &filter.chosen);
    for entry in money::entries(&paid.order, &paid.postings) {
        let (category, kind) = match entry.seat {
            _ if !filter.has_day(entry.at, zone) => continue,
            Some(seat) if chosen.has(places, seat.section, seat.ticket_type) => {
                let kind = type_name(record, seat.ticket_type);
                (category(places, seat.section), kind.unwrap_or_default())
            }
            None if chosen.is_everything() => Default::default(),
            _ => continue,
        };
        let day = LocalTime::new(entry.at, zone).clock_ms() / MS_PER_DAY * MS_PER_DAY;
        let line = sold.entry((day, entry.kind, category, kind)).or_default();
        *line = (line.0 + entry.tickets, line.1 + entry.amount);
    }
}

impl Sums {
    /// A line for each currency. `before`: cells before those of the list.
    pub fn lines(&self, t: &ColumnTexts, before: usize) -> Vec<Vec<Cell>> {
        let line = |(currency, (tickets, amount)): (&String, &Sold)| {
            let mut cells = vec![Cell::from(""); before + 4];
            cells[0] = Cell::from(t.sum);
            cells.extend([
                Cell::Whole(*tickets),
                Cell::Amount(*amount, decimals(currency) as u8),
                Cell::from(&**currency),
            ]);
            cells
        };
        self.0.iter().map(line).collect()
    }
}
