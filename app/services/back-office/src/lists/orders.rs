//! The order list, with buyers, payments and refunds.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use ledger::journal::{Account, Posting, PostingKind};
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{OrderId, Timestamp};
use locale::format::decimals;
use spreadsheets::Cell;

use super::attendees::order_cell;
use super::columns::{email, time};
use super::money::{self, EntryKind, Seat};
use super::people::People;
use super::query::Filter;
use super::source::{self, PaidOrder};
use crate::texts::ColumnTexts;

/// The figures of one order, or the sums of several. `tickets` and `extras` are counts, and the others are minor units.
#[derive(Clone, Copy, Debug, Default)]
struct Amounts {
    tickets: i64,
    extras: i64,
    full_price: i64,
    price: i64,
    /// The income after refunds, chargebacks and failed payments.
    kept: i64,
    charged_back: i64,
    failed: i64,
}

impl Amounts {
    fn reduction(self) -> i64 {
        self.full_price - self.price
    }

    /// `price` is that of the present seats, so the difference to the price of earlier seats does not count as a
    /// refund.
    fn refunded(self) -> i64 {
        self.price - self.charged_back - self.failed - self.kept
    }
}

/// Sums by currency.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<String, Amounts>);

pub fn columns(t: &ColumnTexts, filter: &Filter) -> Vec<Column> {
    let amount = |id, name| Column::new(id, name, "amount", 10);
    let mut columns = vec![
        Column::text("order", t.order, 8),
        Column::new("ordered_at", t.ordered_at, "time", 19),
        Column::text("name", t.name, 28),
    ];
    columns.extend(email(t, filter));
    columns.extend([
        Column::text("state", t.state, 10),
        Column::new("tickets", t.tickets, "number", 4),
        amount("full_price", t.full_price),
        amount("reduction", t.reduction),
        amount("price", t.price),
        amount("refunded", t.refunded_money),
        amount("kept", t.kept),
        Column::text("currency", t.currency, 4),
        Column::new("paid_at", t.paid_at, "time", 19),
        Column::new("refunded_at", t.refunded_at, "time", 19),
        Column::text("payment", t.payment, 10),
        Column::text("reference", t.reference, 30),
        amount("charged_back", t.charged_back),
        amount("failed", t.failed),
    ]);
    columns.extend(filter.has_areas.then(|| Column::new("extras", t.extras, "number", 4)));
    columns
}

/// The source data for the rows of a batch of orders.
pub struct Orders<'a> {
    pub context: &'a Context,
    pub filter: &'a Filter,
    pub places: &'a Places<'a>,
    pub people: People<'a>,
    pub t: &'static ColumnTexts,
}

impl Orders<'_> {
    /// `None` if the list does not contain the order.
    pub fn line(&mut self, id: OrderId, sums: &mut Sums) -> Result<Option<Vec<Cell>>, Problem> {
        let Some(paid) = source::order(self.context, id)? else {
            return Ok(None);
        };
        let (order, filter) = (&paid.order, self.filter);
        let record = self.places.record();
        let zone = &record.details.time_zone;
        let (name, address) = self.people.contact(order.buyer, id);
        let shown = if filter.has_emails { address } else { "" }.to_owned();
        let name = if name.is_empty() {
            // At the counter, a name without an email address is printed on the tickets.
            self.people.answers(order.buyer, id).any_name(record)
        } else {
            Some(name.to_owned())
        };
        let name = name.unwrap_or_else(|| shown.clone());
        let number = order_cell(id);
        if !filter.has_phase(order.phase())
            || !filter.has_day(order.ordered_at(), zone)
            || !filter.has_words(&[&name, &shown, &number])
        {
            return Ok(None);
        }
        let Some((amounts, refunded_at)) = self.amounts(&paid) else {
            return Ok(None);
        };
        let currency = currency(record);
        sums.add(&currency, amounts);
        let mut cells = vec![
            Cell::from(number),
            time(Some(order.ordered_at()), zone),
            Cell::from(name),
        ];
        if filter.has_emails {
            cells.push(Cell::from(shown));
        }
        cells.push(Cell::from(state(self.t, order)));
        let payment = self.payment(&paid, refunded_at, zone);
        cells.extend(money_cells(amounts, &currency, payment, filter));
        Ok(Some(cells))
    }

    /// The amounts of the wanted seats, and the time of the last refund. `None` if the order has none of these seats.
    fn amounts(&self, paid: &PaidOrder) -> Option<(Amounts, Option<Timestamp>)> {
        let chosen = &self.filter.chosen;
        let is_chosen = |seat: &Seat| chosen.has(self.places, seat.section, seat.ticket_type);
        let mut seats = money::seats(&paid.order);
        seats.retain(|seat| !seat.is_moved && is_chosen(seat));
        if seats.is_empty() {
            return None;
        }
        let mut entries = money::entries(&paid.order, &paid.postings, &paid.void_times);
        entries.retain(|it| it.seat.as_ref().map_or(chosen.is_everything(), is_chosen));
        let of = |kinds: &'static [EntryKind]| {
            let entries = entries.iter();
            entries.filter(move |entry| kinds.contains(&entry.kind))
        };
        let lost = |kinds| -of(kinds).map(|entry| entry.amount).sum::<i64>();
        let full_price: i64 = seats.iter().map(|seat| seat.full_price).sum();
        let price: i64 = seats.iter().map(|seat| seat.price).sum();
        let charged_back = lost(&[EntryKind::Chargeback, EntryKind::ChargebackReversed]);
        let failed = lost(&[EntryKind::FailedPayment]);
        let kept: i64 = if paid.order.was_paid() {
            entries.iter().map(|entry| entry.amount).sum()
        } else {
            price
        };
        let plan = &self.places.record().plan;
        let extras = seats.iter().filter(|it| plan.is_extra(it.section)).count();
        let amounts = Amounts {
            tickets: (seats.len() - extras) as i64,
            extras: extras as i64,
            full_price,
            price,
            kept,
            charged_back,
            failed,
        };
        let refunds = of(&[EntryKind::Refund, EntryKind::OtherRefund]);
        Some((amounts, refunds.map(|entry| entry.at).max()))
    }

    /// When and how the order was paid.
    fn payment(&self, paid: &PaidOrder, refunded_at: Option<Timestamp>, zone: &str) -> [Cell; 4] {
        let mut postings = paid.postings.iter();
        let payment = postings.find(|posting| posting.kind == PostingKind::Payment);
        let methods = if paid.order.was_paid() {
            payment_methods(self.t, paid, &paid.postings)
        } else {
            String::new()
        };
        [
            time(payment.map(|payment| payment.at), zone),
            time(refunded_at, zone),
            Cell::from(methods),
            Cell::from(&*paid.reference),
        ]
    }
}

/// The methods of the payments among these postings of an order, as in `online + cash`, or `online (NAME)` at a named
/// account.
pub fn payment_methods(t: &ColumnTexts, paid: &PaidOrder, postings: &[Posting]) -> String {
    let named = paid.payment_account.as_ref();
    let named = named.map(|name| format!("{} ({name})", t.online));
    let mut methods = Vec::new();
    for flow in postings.iter().map(Posting::flow) {
        let method = match (flow.kind, flow.debit) {
            (PostingKind::CreditSpent, _) => t.credit,
            (PostingKind::Payment, Account::Till(till)) => match till.way {
                OfficeWay::Cash => t.cash,
                OfficeWay::Card => t.card,
                OfficeWay::Transfer => t.transfer,
            },
            (PostingKind::Payment, Account::Exchanges) => t.exchange,
            (PostingKind::Payment, _) => named.as_deref().unwrap_or(t.online),
            _ => continue,
        };
        if !methods.contains(&method) {
            methods.push(method);
        }
    }
    if methods.is_empty() {
        t.free.to_owned()
    } else {
        methods.join(" + ")
    }
}

/// The cells from the number of tickets on.
fn money_cells(amounts: Amounts, currency: &str, payment: [Cell; 4], filter: &Filter) -> Vec<Cell> {
    let decimals = decimals(currency) as u8;
    let cell = |amount| Cell::Amount(amount, decimals);
    let mut cells = vec![
        Cell::Whole(amounts.tickets),
        cell(amounts.full_price),
        cell(amounts.reduction()),
        cell(amounts.price),
        cell(amounts.refunded()),
        cell(amounts.kept),
        Cell::from(currency),
    ];
    cells.extend(payment);
    cells.extend([cell(amounts.charged_back), cell(amounts.failed)]);
    cells.extend(filter.has_areas.then_some(Cell::Whole(amounts.extras)));
    cells
}

fn state(t: &ColumnTexts, order: &Order) -> &'static str {
    match order.phase() {
        _ if order.is_exchanged() => t.exchanged,
        OrderPhase::Opening | OrderPhase::Held => t.reserved,
        OrderPhase::Paying | OrderPhase::InDoubt | OrderPhase::AwaitingBuyer => t.in_payment,
        OrderPhase::Committed | OrderPhase::Paid => t.paid,
        OrderPhase::Refunding | OrderPhase::Refunded => t.refunded,
        // The ledger keeps no seats of them, so lists do not have them.
        OrderPhase::Closed(_) => "",
    }
}

impl Sums {
    fn add(&mut self, currency: &str, amounts: Amounts) {
        let sums = self.0.entry(currency.to_owned()).or_default();
        sums.tickets += amounts.tickets;
        sums.extras += amounts.extras;
        sums.full_price += amounts.full_price;
        sums.price += amounts.price;
        sums.kept += amounts.kept;
        sums.charged_back += amounts.charged_back;
        sums.failed += amounts.failed;
    }

    /// A line for each currency. `before`: cells before those of the list.
    pub fn lines(&self, t: &ColumnTexts, filter: &Filter, before: usize) -> Vec<Vec<Cell>> {
        let empty = before + 3 + usize::from(filter.has_emails);
        let line = |(currency, amounts): (&String, &Amounts)| {
            let mut cells = vec![Cell::from(""); empty + 1];
            cells[0] = Cell::from(t.sum);
            let payment = [const { Cell::Text(String::new()) }; 4];
            cells.extend(money_cells(*amounts, currency, payment, filter));
            cells
        };
        self.0.iter().map(line).collect()
    }
}
