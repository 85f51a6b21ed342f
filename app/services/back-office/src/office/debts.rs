//! The list of debts: refunds that the box office has to pay out.

use std::collections::{BTreeMap, BTreeSet};

use api_types::debts::{DebtList, DebtView};
use api_types::orders::{Price, currency};
use api_types::problem::Problem;
use base::Context;
use base::auth::{ChosenHouse, Task};
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::office::OfficeWay;
use ledger::{BuyerId, Ledger, Money, OrderId, ShardId, Timestamp};
use sale::orders::contact::{Contact, order_contact};

use super::booking::method_name;

const DEBTS_MAX: usize = 200;

/// Orders that are read under one lock of a replica.
const ORDERS_PER_READ: usize = 500;

pub(crate) struct OrderDebt {
    since: Timestamp,
    pub order: OrderId,
    buyer: BuyerId,
    /// Minor units.
    pub amount: Money,
    pub ways: BTreeSet<Option<OfficeWay>>,
    is_suspended: bool,
}

/// The debts of the caller's events, oldest first. An event with debts is never archived.
pub async fn list(context: &Context, caller: Caller, chosen: ChosenHouse) -> Result<DebtList, Problem> {
    let rights = context.rights(&caller);
    let owned = context.clone();
    let collect = move || {
        let mut records = owned.backend.events();
        records.retain(|record| rights.may(Task::Orders, record) && chosen.has(record));
        let mut debts = Vec::new();
        let mut totals: BTreeMap<String, Money> = BTreeMap::new();
        for shard in owned.router()?.shards() {
            for record in &records {
                for debt in of_event(&owned, shard, record)? {
                    *totals.entry(currency(record)).or_default() += debt.amount;
                    debts.push((debt, record));
                }
            }
        }
        debts.sort_unstable_by_key(|(debt, _)| (debt.since, debt.order));
        let listed = debts.iter().take(DEBTS_MAX);
        let listed = listed.map(|(debt, record)| view(&owned, debt, record, rights.may(Task::People, record)));
        let totals = totals.into_iter();
        Ok(DebtList {
            debts: listed.collect(),
            totals: totals
                .map(|(currency, amount)| Price {
                    amount: amount.0,
                    currency,
                })
                .collect(),
            more: debts.len() > DEBTS_MAX,
        })
    };
    context.calculations.run(None, collect).await?
}

pub(crate) fn of_event(context: &Context, shard: ShardId, record: &EventRecord) -> Result<Vec<OrderDebt>, Problem> {
    let orders: Vec<OrderId> =
        context.read(shard, |ledger, _| ledger.orders_with_debts(record.plan.event).collect())?;
    let mut debts = Vec::with_capacity(orders.len());
    for part in orders.chunks(ORDERS_PER_READ) {
        context.read(shard, |ledger, _| {
            debts.extend(part.iter().filter_map(|id| of_order(ledger, *id)));
        })?;
    }
    Ok(debts)
}

/// `None` if it was paid out since its id was read.
fn of_order(ledger: &Ledger, id: OrderId) -> Option<OrderDebt> {
    let order = ledger.order(id)?;
    let debts = ledger.debts_of(order);
    Some(OrderDebt {
        since: debts.iter().map(|debt| debt.since).min()?,
        order: id,
        buyer: order.buyer,
        amount: ledger.money_of(order).owed,
        ways: debts.iter().map(|debt| debt.way).collect(),
        is_suspended: ledger.is_suspended(id),
    })
}

fn view(context: &Context, debt: &OrderDebt, record: &EventRecord, with_name: bool) -> DebtView {
    let customer = with_name.then(|| order_contact(context, debt.buyer, debt.order));
    DebtView {
        order_id: text::id(debt.order.0),
        event_id: text::id(record.plan.event.0),
        event: record.name.clone(),
        customer: customer.flatten().map(Contact::called),
        amount: Price::of(record, debt.amount.0),
        methods: debt.ways.iter().map(|way| method_name(*way).into()).collect(),
        since: text::time(debt.since),
        suspended: debt.is_suspended,
    }
}
