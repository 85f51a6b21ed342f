//! A settlement as tables in the reader's language. Page, PDF and workbook only lay these out.

mod prices;

use std::ops::Range;

use api_types::event_settlement::{EventSettlement, SettlementMethod, SettlementMethodKind as Kind};
use catalogue::text;
use locale::Language;
use locale::format::{LocalTime, amount, decimals, fill, list, number, percent, price, signed_price};
use spreadsheets::Cell;

use crate::texts::SettlementTexts;

pub struct Sheet {
    pub title: &'static str,
    /// The name of the event, and what follows it in its line: date and venue, or the number of nights.
    pub subject: (String, String),
    /// The seller and the time of the figures.
    pub source: String,
    pub prices: Table,
    /// Of a festival.
    pub days: Option<Table>,
    pub methods: Table,
    pub totals: Table,
    language: Language,
    currency: String,
}

#[derive(Default)]
pub struct Table {
    pub title: &'static str,
    pub head: Vec<String>,
    /// The number of columns with words. The others contain numbers.
    pub word_columns: usize,
    /// The columns that are named after holds.
    pub holds: Range<usize>,
    pub rows: Vec<Row>,
    pub notes: Vec<String>,
}

#[derive(Default)]
pub struct Row {
    /// As many as the table's `head`.
    pub cells: Vec<Cell>,
    pub is_sum: bool,
    /// Whether it belongs to the category of the row above, whose name only a workbook repeats.
    pub is_continued: bool,
    /// Of a category in a hall plan.
    pub zone: Option<u8>,
    /// The event id of a tour's night.
    pub night: Option<String>,
}

impl Row {
    fn of(cells: Vec<Cell>, is_sum: bool) -> Self {
        Self {
            cells,
            is_sum,
            ..Self::default()
        }
    }
}

impl Sheet {
    pub fn new(view: &EventSettlement, language: Language) -> Self {
        let t = SettlementTexts::of(language);
        let writer = Writer { view, language, t };
        let time = |at: &str| writer.local(at, &view.time_zone).date_and_clock(language);
        let date = |at: &str| writer.local(at, &view.time_zone).date(language);
        let period = |start: &str| match &view.last_day_at {
            Some(last) => format!("{} – {}", date(start), date(last)),
            None => time(start),
        };
        let nights = view
            .is_tour
            .then(|| fill(t.nights, &[&writer.count(view.groups.len() as u32)]));
        let facts = [
            nights,
            view.starts_at.as_deref().map(period),
            Some(view.venue.clone()),
            view.is_cancelled.then(|| t.cancelled.to_owned()),
        ];
        let facts = facts.into_iter().flatten().filter(|it| !it.is_empty());
        Self {
            title: t.title,
            subject: (view.name.clone(), facts.map(|it| format!(", {it}")).collect()),
            source: fill(t.source, &[&view.seller, &time(&view.at)]),
            prices: writer.prices(),
            days: (!view.days.is_empty()).then(|| writer.days()),
            methods: writer.methods(),
            totals: writer.totals(),
            language,
            currency: view.currency.clone(),
        }
    }

    pub fn whole_subject(&self) -> String {
        format!("{}{}", self.subject.0, self.subject.1)
    }

    /// The cells of a row as people read them.
    pub fn texts(&self, row: &Row) -> Vec<String> {
        let text = |(at, cell): (usize, &Cell)| match cell {
            Cell::Whole(count) => number(self.language, count.unsigned_abs()),
            Cell::Amount(amount, _) => with_decimals(self.language, *amount, &self.currency),
            Cell::Text(text) if at > 0 || !row.is_continued => text.clone(),
            _ => String::new(),
        };
        row.cells.iter().enumerate().map(text).collect()
    }
}

/// As [`signed_price`], but a whole amount has its decimals too, so that the digits of a column line up.
fn with_decimals(language: Language, signed: i64, currency: &str) -> String {
    let (size, unit) = (signed.unsigned_abs(), 10u64.pow(decimals(currency)));
    let text = signed_price(language, signed.into(), currency);
    if !size.is_multiple_of(unit) {
        return text;
    }
    text.replacen(&number(language, size / unit), &amount(language, size, currency), 1)
}

struct Writer<'a> {
    view: &'a EventSettlement,
    language: Language,
    t: &'static SettlementTexts,
}

impl Writer<'_> {
    fn amount(&self, amount: i64) -> Cell {
        Cell::Amount(amount, decimals(&self.view.currency) as u8)
    }

    fn count(&self, count: u32) -> String {
        number(self.language, count.into())
    }

    fn local(&self, at: &str, zone: &str) -> LocalTime {
        LocalTime::new(text::parse_time(at).unwrap_or_default(), zone)
    }

    /// Sales, refunds and chargebacks of all methods.
    fn money(&self) -> [i64; 3] {
        let sum = |of: fn(&SettlementMethod) -> i64| self.view.methods.iter().map(of).sum();
        [sum(|it| it.sales), sum(|it| it.refunds), sum(|it| it.chargebacks)]
    }

    fn methods(&self) -> Table {
        let t = self.t;
        let row = |name: &str, amounts: [i64; 3], is_sum| {
            let amounts = amounts.into_iter().chain([amounts.iter().sum()]);
            let cells = [Cell::from(name)].into_iter().chain(amounts.map(|it| self.amount(it)));
            Row::of(cells.collect(), is_sum)
        };
        let rows = self.view.methods.iter().map(|it| {
            let name = match it.method {
                Kind::Online => t.online,
                Kind::Card => t.card,
                Kind::Cash => t.cash,
                Kind::Transfer => t.transfer,
                Kind::Credit => t.credit,
                Kind::Exchange => t.exchange,
                Kind::PaidOtherwise => t.paid_otherwise,
                Kind::Owed => t.owed,
            };
            row(name, [it.sales, it.refunds, it.chargebacks], false)
        });
        Table {
            title: t.by_method,
            head: [t.method, t.sales, t.refunds, t.chargebacks, t.received]
                .map(str::to_owned)
                .into(),
            word_columns: 1,
            rows: rows.chain([row(t.all_methods, self.money(), true)]).collect(),
            notes: vec![t.without_charges.to_owned()],
            ..Table::default()
        }
    }

    fn totals(&self) -> Table {
        let (t, view, total) = (self.t, self.view, self.view.total);
        let [sales, refunds, chargebacks] = self.money();
        let row = |name: &str, detail: String, amount, is_sum| {
            Row::of(vec![name.into(), detail.into(), self.amount(amount)], is_sum)
        };
        let tickets = |count| fill(t.tickets, &[&self.count(count)]);
        let mut rows = vec![
            row(
                t.sales,
                tickets(view.admissions.sold + view.refunded_tickets + view.void_chargeback_tickets),
                sales,
                false,
            ),
            row(t.refunds, tickets(view.refunded_tickets), refunds, false),
            row(t.gross, String::new(), total.gross, true),
        ];
        if !view.fees_per_ticket.is_empty() {
            let fees = view
                .fees_per_ticket
                .iter()
                .map(|it| price(self.language, *it, &view.currency));
            let detail = fill(t.fee_per_ticket, &[&list(&Vec::from_iter(fees))]);
            rows.push(row(t.fees, detail, -total.fees, false));
        }
        let rates = view.tax_rates.iter().map(|it| percent(self.language, (*it).into()));
        let rates = Some(Vec::from_iter(rates)).filter(|it| !it.is_empty());
        let detail = rates.map(|it| fill(t.tax_rates, &[&list(&it)]));
        rows.push(row(t.tax, detail.unwrap_or_default(), -total.tax, false));
        rows.push(row(t.net, String::new(), total.net, true));
        if chargebacks != 0 {
            let orders = fill(t.orders, &[&self.count(view.chargeback_orders)]);
            let detail = format!("{orders}, {}", tickets(view.chargeback_tickets));
            rows.push(row(t.chargebacks, detail, chargebacks, false));
            if view.frozen_credit != 0 {
                rows.push(row(t.frozen_credit, String::new(), view.frozen_credit, false));
            }
            rows.push(row(
                t.net_after_chargebacks,
                String::new(),
                view.net_after_chargebacks(),
                true,
            ));
        }
        Table {
            title: t.totals,
            head: [t.item, t.detail, t.amount].map(str::to_owned).into(),
            word_columns: 2,
            rows,
            ..Table::default()
        }
    }
}
