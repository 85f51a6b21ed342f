//! Orders, tickets and revenue by source, and by promo code. Every paid order is in one line of each list, so both add
//! up to the sales.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::sources::name_of;
use catalogue::EventRecord;
use ledger::SourceId;
use ledger::orders::Order;
use ledger::reports::OTHER_SOURCE;
use ledger::vouchers::VoucherCodes;
use locale::format::decimals;
use sale::vouchers::text::name_without_code;
use spreadsheets::Cell;

use super::money;
use super::query::Filter;
use super::source;
use crate::texts::ColumnTexts;

/// Orders count although they were refunded; tickets and revenue are after refunds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Sold {
    /// 0 in a list without visits.
    visits: i64,
    orders: i64,
    tickets: i64,
    /// Minor units.
    revenue: i64,
}

/// Sums by currency.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<String, Sold>);

pub fn source_columns(t: &ColumnTexts) -> Vec<Column> {
    let visits = Column::new("visits", t.visits, "number", 8);
    columns(t, [Column::text("source", t.source, 36), visits])
}

pub fn promo_code_columns(t: &ColumnTexts) -> Vec<Column> {
    let code = Column::text("code", t.promo_code, 20);
    columns(t, [Column::text("name", t.name, 28), code])
}

fn columns(t: &ColumnTexts, first: [Column; 2]) -> Vec<Column> {
    let figures = [
        Column::new("orders", t.orders, "number", 6),
        Column::new("tickets", t.tickets, "number", 6),
        Column::new("revenue", t.revenue, "amount", 12),
        Column::text("currency", t.currency, 4),
    ];
    first.into_iter().chain(figures).collect()
}

/// The sources with the most revenue first, and then the orders without one.
pub fn by_source(
    context: &Context,
    filter: &Filter,
    record: &EventRecord,
    sums: &mut Sums,
) -> Result<Vec<Vec<Cell>>, Problem> {
    let (t, sources) = (ColumnTexts::of(filter.language), context.sources(record)?);
    let mut sold = sold_by(context, filter, record, |order| order.source)?;
    let without = sold.remove(&SourceId::NONE);
    let visited = sources.iter().filter(|it| it.visits > 0);
    let mut named = BTreeMap::<&str, Sold>::new();
    for source in visited {
        named.entry(source.name.as_str()).or_default().visits = money::whole(source.visits);
    }
    for (id, sold) in sold {
        named.entry(name_of(&sources, id)).or_default().add(sold);
    }
    let mut named = Vec::from_iter(named);
    named.sort_by_key(|(name, sold)| (*name == OTHER_SOURCE, std::cmp::Reverse((sold.revenue, sold.visits))));
    // Visits have no date.
    let has_visits = filter.from.is_none() && filter.to.is_none();
    let named = named.into_iter().map(|(name, sold)| {
        if has_visits {
            ([Cell::from(name), Cell::Whole(sold.visits)], sold)
        } else {
            ([name, ""].map(Cell::from), Sold { visits: 0, ..sold })
        }
    });
    let without = without.map(|sold| ([t.no_source, ""].map(Cell::from), sold));
    Ok(sums.add_lines(record, named.chain(without)))
}

/// One line for all codes of a voucher, in the order of their creation, and then the orders without a code.
pub fn by_promo_code(
    context: &Context,
    filter: &Filter,
    record: &EventRecord,
    sums: &mut Sums,
) -> Result<Vec<Vec<Cell>>, Problem> {
    let (t, rules) = (ColumnTexts::of(filter.language), &record.plan.rules);
    // The code of complimentary tickets belongs to no voucher.
    let number = |order: &Order| Some(rules.voucher(order.voucher()?.code.voucher)?.number);
    let mut sold = sold_by(context, filter, record, number)?;
    let without = sold.remove(&None);
    let named = rules.vouchers.iter().map(|voucher| {
        let code = match &voucher.codes {
            VoucherCodes::Common(code) if filter.has_codes => code.as_str(),
            _ => "",
        };
        let sold = sold.get(&Some(voucher.number)).copied().unwrap_or_default();
        let name = if filter.has_codes {
            voucher.name.clone()
        } else {
            name_without_code(rules, voucher)
        };
        ([name.as_str(), code].map(Cell::from), sold)
    });
    let without = without.map(|sold| ([t.no_promo_code, ""].map(Cell::from), sold));
    Ok(sums.add_lines(record, named.chain(without)))
}

fn sold_by<Key: Ord>(
    context: &Context,
    filter: &Filter,
    record: &EventRecord,
    key: impl Fn(&Order) -> Key,
) -> Result<BTreeMap<Key, Sold>, Problem> {
    let mut sold = BTreeMap::<Key, Sold>::new();
    for id in source::orders(context, record)? {
        let Some(paid) = source::order(context, id)? else {
            continue;
        };
        // The first entry is of the sale.
        let entries = money::entries(&paid.order, &paid.postings, &paid.void_times);
        for (index, entry) in entries.iter().enumerate() {
            if filter.has_day(entry.at, &record.details.time_zone) {
                let is_extra = entry.seat.is_some_and(|it| record.plan.is_extra(it.section));
                sold.entry(key(&paid.order)).or_default().add(Sold {
                    visits: 0,
                    orders: i64::from(index == 0),
                    tickets: if is_extra { 0 } else { entry.tickets },
                    revenue: entry.amount,
                });
            }
        }
    }
    Ok(sold)
}

impl Sold {
    fn add(&mut self, other: Self) {
        self.visits = self.visits.saturating_add(other.visits);
        self.orders += other.orders;
        self.tickets += other.tickets;
        self.revenue += other.revenue;
    }

    fn cells(self, currency: &str) -> [Cell; 4] {
        [
            Cell::Whole(self.orders),
            Cell::Whole(self.tickets),
            Cell::Amount(self.revenue, decimals(currency) as u8),
            Cell::from(currency),
        ]
    }
}

impl Sums {
    /// Adds the figures of an event's lines, and returns their cells.
    fn add_lines(&mut self, record: &EventRecord, lines: impl Iterator<Item = ([Cell; 2], Sold)>) -> Vec<Vec<Cell>> {
        let currency = currency(record);
        let line = |(first, sold): ([Cell; 2], Sold)| {
            self.0.entry(currency.clone()).or_default().add(sold);
            first.into_iter().chain(sold.cells(&currency)).collect()
        };
        lines.map(line).collect()
    }

    /// A line for each currency. `before`: cells before those of the list.
    pub fn lines(&self, t: &ColumnTexts, before: usize) -> Vec<Vec<Cell>> {
        let line = |(currency, sold): (&String, &Sold)| {
            let mut cells = vec![Cell::from(""); before + 2];
            cells[0] = Cell::from(t.sum);
            if sold.visits > 0 {
                cells[before + 1] = Cell::Whole(sold.visits);
            }
            cells.extend(sold.cells(currency));
            cells
        };
        self.0.iter().map(line).collect()
    }
}
