//! The order list, with buyers, payments and refunds.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::problem::Problem;
use ledger::OrderId;
use ledger::outcome::OrderPhase;
use ledger::payments::Attempt;
use locale::format::decimals;
use payments::{OfficeWay, office_payment};
use spreadsheets::Cell;

use super::attendees::order_cell;
use super::columns::{email, time};
use super::money::Money;
use super::people::People;
use super::query::Filter;
use super::source;
use super::source::PaidOrder;
use super::texts::Texts;
use crate::Context;
use crate::halls::Places;
use crate::office::taken_at;
use crate::orders::currency;

/// Tickets, full prices, reductions, prices, refunds, and the rest.
type Amounts = [i64; 6];

/// Sums by currency.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<String, Amounts>);

pub fn columns(t: &Texts, filter: &Filter) -> Vec<Column> {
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
    ]);
    columns
}

/// What the lines of a few orders are made from.
pub struct Orders<'a> {
    pub context: &'a Context,
    pub filter: &'a Filter,
    pub places: &'a Places<'a>,
    pub people: People<'a>,
    pub t: &'static Texts,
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
        let name = match name.is_empty() {
            // At the counter, a name without an address stands on the tickets.
            true => self.people.answers(order.buyer, id).any_name(record),
            false => Some(name.to_owned()),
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
        cells.push(Cell::from(state(self.t, order.phase())));
        cells.extend(amount_cells(amounts, &currency));
        cells.push(Cell::from(currency));
        cells.extend(self.payment(&paid, refunded_at, zone));
        Ok(Some(cells))
    }

    /// The amounts of the wanted seats, and the time of the last refund. `None` if the order has none of these seats.
    fn amounts(&self, paid: &PaidOrder) -> Option<(Amounts, Option<ledger::Timestamp>)> {
        let chosen = &self.filter.chosen;
        let money = Money::of(paid);
        let seats = money.seats.iter();
        let seats = seats.filter(|seat| chosen.has(self.places, seat.section, seat.ticket_type));
        let seats: Vec<_> = seats.collect();
        if seats.is_empty() {
            return None;
        }
        let others = money
            .other_refunds
            .iter()
            .filter(|_| chosen.is_everything());
        let refunds: Vec<_> = seats
            .iter()
            .filter_map(|seat| seat.returned.as_ref())
            .chain(others)
            .collect();
        let full: u64 = seats.iter().map(|seat| seat.full_price).sum();
        let price: u64 = seats.iter().map(|seat| seat.price).sum();
        let refunded: u64 = refunds.iter().map(|(_, amount)| amount).sum();
        let [full, price, refunded] = [full, price, refunded].map(whole);
        let amounts = [
            seats.len() as i64,
            full,
            full - price,
            price,
            refunded,
            price - refunded,
        ];
        Some((amounts, refunds.iter().map(|(at, _)| *at).max()))
    }

    /// When and how the order was paid.
    fn payment(
        &self,
        paid: &PaidOrder,
        refunded_at: Option<ledger::Timestamp>,
        zone: &str,
    ) -> [Cell; 4] {
        let payment = own_payment(paid);
        let captured = payment.filter(|payment| payment.captured);
        // That of the box office says who has taken the money, and nothing about the payment.
        let reference = payment.map(|payment| &*payment.reference);
        let reference = reference.filter(|reference| office_payment(reference).is_none());
        [
            time(captured.map(|payment| taken_at(&paid.order, payment)), zone),
            time(refunded_at, zone),
            Cell::from(way_of_payment(self.t, paid)),
            Cell::from(reference.unwrap_or_default()),
        ]
    }
}

fn own_payment(paid: &PaidOrder) -> Option<&Attempt> {
    let mut payments = paid.payments.iter();
    let payment = payments.find(|payment| payment.kind().is_order_charge());
    payment.filter(|_| paid.order.is_sold())
}

pub fn way_of_payment(t: &Texts, paid: &PaidOrder) -> &'static str {
    let reference = own_payment(paid).map_or("", |payment| &payment.reference);
    match office_payment(reference) {
        Some((OfficeWay::Cash, _)) => t.cash,
        Some((OfficeWay::Card, _)) => t.card,
        Some((OfficeWay::Transfer, _)) => t.transfer,
        None if !reference.is_empty() => t.online,
        None if paid.order.credit().is_some_and(|credit| credit.spent > 0) => t.credit,
        None if paid.order.is_sold() => t.free,
        None => "",
    }
}

pub fn whole(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}

fn amount_cells([tickets, amounts @ ..]: Amounts, currency: &str) -> Vec<Cell> {
    let decimals = decimals(currency) as u8;
    let amounts = amounts.map(|amount| Cell::Amount(amount, decimals));
    std::iter::once(Cell::Whole(tickets))
        .chain(amounts)
        .collect()
}

fn state(t: &Texts, phase: OrderPhase) -> &'static str {
    match phase {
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
        sums.iter_mut()
            .zip(amounts)
            .for_each(|(sum, amount)| *sum += amount);
    }

    /// A line for each currency. `before`: cells before those of the list.
    pub fn lines(&self, t: &Texts, filter: &Filter, before: usize) -> Vec<Vec<Cell>> {
        let empty = before + 3 + usize::from(filter.has_emails);
        let line = |(currency, amounts): (&String, &Amounts)| {
            let mut cells = vec![Cell::from(""); empty + 1];
            cells[0] = Cell::from(t.sum);
            cells.extend(amount_cells(*amounts, currency));
            cells.push(Cell::from(&**currency));
            cells.extend([const { Cell::Text(String::new()) }; 4]);
            cells
        };
        self.0.iter().map(line).collect()
    }
}
