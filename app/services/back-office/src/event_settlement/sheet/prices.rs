//! The tables with capacities: the rows of all prices or nights, and the days of a festival.

use std::cmp::Reverse;

use api_types::event_settlement::{SettlementAmounts, SettlementGroup, SettlementPlaces, SettlementRow};
use locale::format::fill;
use spreadsheets::Cell;

use super::{Row, Table, Writer};

/// Columns for holds. With more holds, the smallest ones share the last column.
const HOLD_COLUMNS_MAX: usize = 3;

/// The names of the holds that have a column, the largest first, and whether a column for the others follows.
struct HoldColumns<'a> {
    named: Vec<&'a str>,
    has_others: bool,
}

impl<'a> HoldColumns<'a> {
    fn of(all: &'a SettlementPlaces) -> Self {
        let mut named = Vec::from_iter(all.holds.iter().filter(|it| !it.name.is_empty()));
        named.sort_by_key(|it| Reverse(it.seats));
        if all.holds.len() > HOLD_COLUMNS_MAX {
            named.truncate(HOLD_COLUMNS_MAX - 1);
        }
        Self {
            has_others: named.len() < all.holds.len(),
            named: named.into_iter().map(|it| &*it.name).collect(),
        }
    }

    fn names(&self, other: &'a str) -> Vec<&'a str> {
        let named = self.named.iter().copied();
        named.chain(self.has_others.then_some(other)).collect()
    }

    fn cells(&self, places: &SettlementPlaces) -> Vec<Cell> {
        let mut seats = vec![0; self.named.len() + usize::from(self.has_others)];
        for hold in &places.holds {
            let at = self.named.iter().position(|it| *it == hold.name);
            if let Some(sum) = seats.get_mut(at.unwrap_or(self.named.len())) {
                *sum += hold.seats;
            }
        }
        seats.into_iter().map(whole).collect()
    }
}

/// The content of a row. What is `None` stays empty.
#[derive(Default)]
struct Line<'a> {
    name: &'a str,
    kind: String,
    price: Option<i64>,
    places: Option<&'a SettlementPlaces>,
    complimentary: Option<u32>,
    sold: Option<u32>,
    scanned: Option<u32>,
    amounts: SettlementAmounts,
}

fn whole(count: u32) -> Cell {
    Cell::Whole(count.into())
}

impl Writer<'_> {
    pub(super) fn prices(&self) -> Table {
        let (t, view, holds) = (self.t, self.view, HoldColumns::of(&self.view.admissions));
        let (name, kind) = if view.is_tour {
            (t.venue, t.date)
        } else {
            (t.category, t.kind)
        };
        let mut head = vec![name, kind];
        head.extend((!view.is_tour).then_some(t.price));
        head.push(t.capacity);
        let first_hold = head.len();
        head.extend(holds.names(t.other));
        let hold_columns = first_hold..head.len();
        head.extend([t.complimentary, t.sold, t.unsold, t.scanned, t.gross]);
        head.extend((!view.fees_per_ticket.is_empty()).then_some(t.fees));
        head.extend([t.tax, t.net]);

        let mut rows = Vec::from_iter(view.groups.iter().flat_map(|it| self.group(&holds, it, false)));
        let admissions = || view.groups.iter().flat_map(|group| &group.rows);
        let scanned = admissions().map(|it| it.scanned).sum();
        let all = Line {
            name: if view.is_tour { t.all_nights } else { t.all_prices },
            places: Some(&view.admissions),
            complimentary: Some(view.admissions.complimentary),
            sold: Some(view.admissions.sold),
            scanned: Some(scanned),
            amounts: admissions().map(|it| it.amounts).sum(),
            ..Line::default()
        };
        rows.push(Row::of(self.cells(&holds, all), true));
        let of_admissions = rows.len();
        rows.extend(view.extras.iter().flat_map(|it| self.group(&holds, it, true)));
        let money = |name, amounts, is_sum| {
            let line = Line {
                name,
                amounts,
                ..Line::default()
            };
            Row::of(self.cells(&holds, line), is_sum)
        };
        for (name, amounts) in [
            (t.retained, view.retained),
            (t.charged_back, view.charged_back),
            (t.other_refunds, view.other_refunds),
        ] {
            rows.extend((amounts.gross != 0).then(|| money(name, amounts, false)));
        }
        if rows.len() > of_admissions {
            rows.push(money(t.total, view.total, true));
        }
        Table {
            title: if view.is_tour { t.by_night } else { t.by_price },
            head: head.into_iter().map(str::to_owned).collect(),
            word_columns: 2,
            holds: hold_columns,
            rows,
            notes: vec![self.note(scanned)],
        }
    }

    fn note(&self, scanned: u32) -> String {
        let (t, all) = (self.t, &self.view.admissions);
        let mut sentences = vec![t.after_refunds.to_owned()];
        if all.complimentary_scanned > 0 {
            let counts = [
                all.complimentary_scanned,
                all.complimentary,
                scanned + all.complimentary_scanned,
            ];
            let [used, given, people] = counts.map(|it| self.count(it));
            sentences.push(fill(t.attendance, &[&used, &given, &people]));
        }
        if self.view.has_shared_places() {
            sentences.push(t.shared_places.to_owned());
        }
        sentences.join(" ")
    }

    fn group(&self, holds: &HoldColumns<'_>, group: &SettlementGroup, is_extra: bool) -> Vec<Row> {
        let name = if is_extra && self.view.is_tour {
            fill(self.t.extras_of, &[&group.name])
        } else {
            group.name.clone()
        };
        let date = group.night.as_ref().and_then(|night| {
            let start = self.local(night.starts_at.as_ref()?, &night.time_zone);
            Some(start.short_with_year(self.language))
        });
        let is_cancelled = group.night.as_ref().is_some_and(|it| it.is_cancelled);
        let state = is_cancelled.then(|| self.t.cancelled.to_owned());
        let row = |(at, row): (usize, &SettlementRow)| {
            let discount = row.discount.as_deref().map(|name| match name {
                "" => self.t.discount.to_owned(),
                name => fill(self.t.named_discount, &[name]),
            });
            let kind = date
                .iter()
                .chain(&state)
                .chain([&row.tier, &row.ticket_type])
                .chain(&discount);
            let kind = Vec::from_iter(kind.map(String::as_str).filter(|it| !it.is_empty()));
            let line = Line {
                name: &name,
                kind: kind.join(", "),
                price: row.price,
                places: (at == 0 && !is_extra).then_some(&group.places),
                complimentary: (at == 0).then_some(group.places.complimentary),
                sold: Some(row.sold),
                scanned: Some(row.scanned),
                amounts: row.amounts,
            };
            Row {
                cells: self.cells(holds, line),
                is_sum: false,
                is_continued: at > 0,
                zone: group.zone.filter(|_| at == 0),
                night: group.night.as_ref().map(|it| it.event_id.clone()),
            }
        };
        group.rows.iter().enumerate().map(row).collect()
    }

    fn cells(&self, holds: &HoldColumns<'_>, line: Line<'_>) -> Vec<Cell> {
        let (view, amounts) = (self.view, line.amounts);
        let empty = || Cell::from("");
        let count = |count: Option<u32>| count.map_or_else(empty, whole);
        let mut cells = vec![line.name.into(), line.kind.into()];
        cells.extend((!view.is_tour).then(|| line.price.map_or_else(empty, |it| self.amount(it))));
        cells.push(count(line.places.map(|it| it.capacity)));
        let no_holds = || vec![empty(); holds.names("").len()];
        cells.extend(line.places.map_or_else(no_holds, |it| holds.cells(it)));
        let unsold = line.places.map(|it| it.unsold);
        cells.extend([line.complimentary, line.sold, unsold, line.scanned].map(count));
        cells.push(self.amount(amounts.gross));
        cells.extend((!view.fees_per_ticket.is_empty()).then(|| self.amount(amounts.fees)));
        cells.extend([amounts.tax, amounts.net].map(|it| self.amount(it)));
        cells
    }

    pub(super) fn days(&self) -> Table {
        let (t, days) = (self.t, &self.view.days);
        let has_holds = days.iter().any(|day| !day.places.holds.is_empty());
        let head = [t.day, t.capacity].into_iter().chain(has_holds.then_some(t.holds));
        let rows = days.iter().map(|day| {
            let places = &day.places;
            let holds = has_holds.then(|| places.holds.iter().map(|it| it.seats).sum());
            let counts = [places.capacity].into_iter().chain(holds);
            let counts = counts.chain([places.complimentary, places.sold, places.unsold]);
            let cells = [Cell::from(&*day.name)].into_iter().chain(counts.map(whole));
            Row::of(cells.collect(), false)
        });
        Table {
            title: t.by_day,
            head: head
                .chain([t.complimentary, t.sold, t.unsold])
                .map(str::to_owned)
                .collect(),
            word_columns: 1,
            rows: rows.collect(),
            notes: vec![t.passes.to_owned()],
            ..Table::default()
        }
    }
}
