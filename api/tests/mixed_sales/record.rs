//! The test's own record of orders, admissions and holders, and its comparison with the orders that the shards have.

use std::collections::{BTreeMap, BTreeSet};

use super::lines::{Edit, Line, without};
use super::{Occurrence, Property, Tally, Violation};

/// The part of an order that a buyer can see. An order that has ended has no lines.
#[derive(Clone, Debug, Default)]
pub struct Content {
    pub night: usize,
    pub lines: Vec<Line>,
    /// The valid tickets, by the sections of `lines`. Empty until the order is paid.
    pub tickets: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Held,
    /// Reserved at the box office, or waiting for a bank transfer.
    Reserved,
    Paid,
    /// A reservation that can be renewed. The record keeps its last lines.
    Expired,
    Ended,
}

#[derive(Clone, Debug)]
pub struct Order {
    pub id: String,
    pub state: State,
    /// Index of the account; `None` for a customer of the box office.
    pub buyer: Option<usize>,
    /// Index of the admission that has bought it. `None` if a clerk has opened or changed it, because clerks may exceed
    /// limits.
    pub admission: Option<usize>,
    pub content: Content,
}

/// The result of a step, according to its answer.
pub enum Effect {
    Refused,
    /// No order changes.
    Accepted,
    /// Unpaid orders may expire.
    TimePassed,
    /// A new order with so many lines.
    Opened(Order, usize),
    /// The order at this index is replaced by another one, whose lines are still those from before the edit.
    Changed(usize, Order, Edit),
    /// The order at this index is paid. Its sellers lose the resale tickets that it contains.
    Paid(usize),
}

#[derive(Default)]
pub struct Record {
    /// In the order of their first opening, so that no choice depends on an id.
    pub orders: Vec<Order>,
    /// Tickets that are listed for resale, or were listed when they became void.
    pub listed: BTreeSet<String>,
    /// The account that has received each transferred ticket.
    pub recipients: BTreeMap<String, usize>,
}

fn require(holds: bool, detail: impl FnOnce() -> String) -> Result<(), Violation> {
    let violation = || Violation {
        property: Property::Lines,
        detail: detail(),
    };
    holds.then_some(()).ok_or_else(violation)
}

impl Record {
    /// Checks that `effect` explains every difference between the record and the held and paid orders in `shown`, and
    /// records them.
    pub fn update(
        &mut self,
        effect: Effect,
        mut shown: BTreeMap<String, Content>,
        tally: &mut Tally,
    ) -> Result<(), Violation> {
        let (may_expire, mut edited, mut paid) = (matches!(effect, Effect::TimePassed), None, None);
        match effect {
            Effect::Refused | Effect::Accepted | Effect::TimePassed => {}
            Effect::Opened(mut order, count) => {
                order.content = shown.get(&order.id).cloned().unwrap_or_default();
                require(order.content.lines.len() == count, || {
                    format!("{order:?} should have {count} lines")
                })?;
                self.orders.push(order);
            }
            Effect::Changed(at, order, edit) => {
                self.orders[at] = order;
                edited = Some((at, edit));
            }
            Effect::Paid(at) => {
                self.orders[at].state = State::Paid;
                paid = Some(at);
            }
        }
        for (at, order) in self.orders.iter_mut().enumerate() {
            if matches!(order.state, State::Expired | State::Ended) {
                continue;
            }
            let (before, after) = (&order.content, shown.remove(&order.id).unwrap_or_default());
            if may_expire && after.lines.is_empty() && order.state != State::Paid {
                order.state = match order.state {
                    State::Reserved => State::Expired,
                    _ => State::Ended,
                };
                continue;
            }
            let void = without(&before.tickets, &after.tickets);
            let is_explained = match &edited {
                Some((target, edit)) if *target == at => edit.explains(&before.lines, &after.lines),
                _ if paid.is_some() && !void.is_empty() => {
                    *tally.entry(Occurrence::TicketResold).or_default() += 1;
                    void.iter().all(|it| self.listed.contains(it)) && without(&after.lines, &before.lines).is_empty()
                }
                _ => void.is_empty() && Edit::Nothing.explains(&before.lines, &after.lines),
            };
            let tickets = match order.state {
                State::Paid => after.lines.len(),
                _ => 0,
            };
            require(is_explained && after.tickets.len() == tickets, || {
                format!("{order:?} has become {after:?}; the edit was {edited:?}")
            })?;
            if after.lines.is_empty() {
                order.state = State::Ended;
            }
            order.content = after;
        }
        require(shown.is_empty(), || format!("no answer explains the orders {shown:?}"))
    }

    /// Each held or valid line, with its order, and its ticket if it is paid.
    pub fn places(&self) -> impl Iterator<Item = Place<'_>> {
        let orders = self.orders.iter().enumerate();
        let live = orders.filter(|(_, it)| !matches!(it.state, State::Expired | State::Ended));
        live.flat_map(|(at, order)| {
            let lines = order.content.lines.iter().enumerate();
            lines.map(move |(number, line)| Place {
                at,
                order,
                line,
                ticket: order.content.tickets.get(number),
            })
        })
    }

    pub fn is_listed(&self, place: &Place<'_>) -> bool {
        place.ticket.is_some_and(|it| self.listed.contains(it))
    }

    /// The account that has received a ticket, if it was transferred.
    pub fn recipient(&self, place: &Place<'_>) -> Option<usize> {
        self.recipients.get(place.ticket?).copied()
    }
}

#[derive(Clone, Copy)]
pub struct Place<'a> {
    /// Index of `order` in the record.
    pub at: usize,
    pub order: &'a Order,
    /// Tickets of one section are alike only in `section`; their types and prices can be in another order.
    pub line: &'a Line,
    pub ticket: Option<&'a String>,
}
