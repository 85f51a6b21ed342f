//! Orders of a postponed event: the deadlines of the unpaid ones, and the people who get an email.

use std::collections::BTreeSet;

use api_types::events::NotifiedPeople;
use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::mail::MailReason;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, Timestamp};
use sale::mails::holders::concerned;
use sale::orders::every::orders_of_event;
use sale::orders::reservation::{is_by_clerk, is_long};

use crate::letters::recipients::has_address;
use crate::lists::source;

pub(super) struct Unpaid {
    /// Deadlines of the orders that wait for a bank transfer.
    pub bank_transfers: Vec<Timestamp>,
    /// Box office reservations, the latest deadline first. The earliest one is extended last, and so shows that all are
    /// done.
    pub reservations: Vec<Order>,
}

impl Unpaid {
    pub fn of(context: &Context, record: &EventRecord) -> Result<Self, Problem> {
        let (mut bank_transfers, mut reservations) = (Vec::new(), Vec::new());
        for shard in record.plan.shards() {
            orders_of_event(context, shard, record.plan.event, |order| {
                if !order.is_reservation() || order.phase() != OrderPhase::Held {
                    return;
                }
                if order.is_by_bank_transfer() {
                    bank_transfers.push(order.until);
                } else if is_long(order) {
                    reservations.push(order.clone());
                }
            })?;
        }
        reservations.retain(|order| is_by_clerk(context, order));
        reservations.sort_by_key(|order| std::cmp::Reverse((order.until, order.id)));
        Ok(Self {
            bank_transfers,
            reservations,
        })
    }
}

/// Counts the recipients of the emails that the ledger schedules for an announced change.
pub(super) fn notified(context: &Context, record: &EventRecord) -> Result<NotifiedPeople, Problem> {
    let [mut holders, mut by_transfer, mut reserving] = [(); 3].map(|()| BTreeSet::<BuyerId>::new());
    let mut orders_without_email = 0;
    for id in source::orders(context, record)? {
        let Some(order) = context.read(id.home(), |ledger, _| ledger.order(id).cloned())? else {
            continue;
        };
        let others = concerned(context, &order, MailReason::Change)?.into_keys();
        holders.extend(others.filter(|holder| has_address(context, *holder, id)));
        let people = match order.phase() {
            OrderPhase::Paid => &mut holders,
            _ if order.is_sold() || !order.is_reservation() => continue,
            _ if order.is_by_bank_transfer() => &mut by_transfer,
            _ => &mut reserving,
        };
        if has_address(context, order.buyer, id) {
            _ = people.insert(order.buyer);
        } else {
            orders_without_email += 1;
        }
    }
    by_transfer.retain(|person| !holders.contains(person));
    reserving.retain(|person| !holders.contains(person) && !by_transfer.contains(person));
    Ok(NotifiedPeople {
        holders: holders.len() as u32,
        bank_transfers: by_transfer.len() as u32,
        reservations: reserving.len() as u32,
        orders_without_email,
    })
}
