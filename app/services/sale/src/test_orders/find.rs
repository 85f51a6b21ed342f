//! Search for the orders that going live has to void. It relies only on the ledger's marks of test payments.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use catalogue::AccountMode;
use catalogue::backend::read_catalogue;
use ledger::credit::Account;
use ledger::orders::Order;
use ledger::{BuyerId, EventId, Ledger, Money, OrderId, Timestamp};

use crate::orders::frozen_credit::granting_orders;
use crate::orders::origin::read_order;

/// How test money has paid for an order. The orders of a buyer are voided in this sequence, so that spent credit is
/// back in the balance before the order that has granted it withdraws it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    Credit,
    Payment,
    Exchange,
}

pub(super) struct TestOrder {
    pub id: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    pub source: Source,
    pub ordered_at: Timestamp,
    /// Number of valid tickets.
    pub tickets: usize,
    /// The price of these, with what credit has paid.
    pub price: Money,
    /// The name of the provider account; `None` unless the order has a payment of its own.
    pub account: Option<String>,
    granted: Option<(Account, Money)>,
}

impl TestOrder {
    fn new(ledger: &Ledger, order: &Order, source: Source) -> Self {
        let credit = order.credit();
        let spent = credit.map_or(Money::ZERO, |it| it.spent);
        let payment = ledger.online_payment(order.id);
        Self {
            id: order.id,
            event: order.event,
            buyer: order.buyer,
            source,
            ordered_at: order.ordered_at(),
            tickets: order.tickets().filter(|_| order.is_paid()).count(),
            price: order.amount().saturating_add(spent),
            account: payment.map(|it| it.account().to_owned()),
            granted: ledger.granted_to(order).zip(credit.map(|it| it.granted)),
        }
    }
}

/// The open test orders for which `is_wanted` holds, in the sequence in which they are voided.
pub(super) async fn find(
    context: &Context,
    is_wanted: impl Fn(&TestOrder) -> bool + Send + Sync,
) -> Result<Vec<TestOrder>, Problem> {
    let live = context.live();
    // The shards are read before the archive, so an event that is being archived is not missed.
    let mut orders = marked(&live)?;
    let archived = read_catalogue(&*live.backend, |catalogue| {
        let events = catalogue.archive().events();
        Vec::from_iter(events.filter(|it| it.contents.has_test_orders).cloned())
    });
    for event in &archived {
        orders.extend(marked(&live.in_archive(event).await?)?);
    }
    orders.sort_by_key(|it| it.id);
    orders.dedup_by_key(|it| it.id);
    orders.retain(is_wanted);
    let mut credit = BTreeMap::<Account, Money>::new();
    for (account, granted) in orders.iter().filter_map(|it| it.granted) {
        *credit.entry(account).or_default() += granted;
    }
    for (account, granted) in credit {
        orders.extend(paid_with_test_credit(&live, account, granted).await?);
    }
    orders.sort_by_key(|it| (it.source, Reverse(it.ordered_at)));
    Ok(orders)
}

/// The orders that may have been paid with test money before payments had marks, if an account has test keys. Neither
/// Stripe's nor Adyen's id of a payment shows its mode, so a person has to decide about them. Archived events admit
/// nobody, and are not read.
pub(super) fn unmarked(context: &Context) -> Result<Vec<TestOrder>, Problem> {
    let (live, mut orders) = (context.live(), Vec::new());
    if (live.accounts.iter()).any(|it| it.gateway.mode() == AccountMode::Test) {
        for shard in live.router()?.shards() {
            live.read(shard, |ledger, _| {
                let found = ledger.unmarked_online_orders().into_iter();
                orders.extend(found.map(|it| TestOrder::new(ledger, it, Source::Payment)));
            })?;
        }
    }
    Ok(orders)
}

/// The test orders whose credit was not in the balance when their money was reversed, for example because an unpaid
/// order had it. The amount is that credit.
pub(super) fn with_unpaid_credit(live: &Context) -> Result<Vec<(TestOrder, Account, Money)>, Problem> {
    let mut orders = Vec::new();
    for shard in live.router()?.shards() {
        live.read(shard, |ledger, _| {
            for order in ledger.test_orders() {
                let unpaid = ledger.unpaid_credit(order);
                if let Some(account) = ledger.granted_to(order).filter(|_| unpaid.is_positive()) {
                    orders.push((TestOrder::new(ledger, order, Source::Payment), account, unpaid));
                }
            }
        })?;
    }
    Ok(orders)
}

fn marked(context: &Context) -> Result<Vec<TestOrder>, Problem> {
    let mut orders = Vec::new();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            orders.extend(ledger.open_test_orders().map(|order| {
                let source = order.exchanged_from().map_or(Source::Payment, |_| Source::Exchange);
                TestOrder::new(ledger, order, source)
            }));
        })?;
    }
    Ok(orders)
}

/// The orders that nothing but the credit of `account` has paid for, if all of that credit is test money. `granted` is
/// what test orders have granted to the account. A balance does not record its origins, so the orders of a buyer who
/// has also had real credit stay.
async fn paid_with_test_credit(live: &Context, account: Account, granted: Money) -> Result<Vec<TestOrder>, Problem> {
    let has_money = |ledger: &Ledger, order: &Order| ledger.money_of(order).paid.is_positive();
    for (event, id) in granting_orders(live, account).await? {
        let is_real = |ledger: &Ledger, it: &Order| has_money(ledger, it) && !ledger.is_test_order(it);
        if read_order(live, event, id, is_real).await? != Some(false) {
            return Ok(Vec::new());
        }
    }
    let (mut orders, mut spent) = (Vec::new(), Money::ZERO);
    for shard in live.router()?.shards() {
        live.read(shard, |ledger, _| {
            for order in ledger
                .orders()
                .into_iter()
                .filter(|it| it.buyer == account.buyer && it.is_paid())
            {
                let currency = ledger.event(order.event).map(|it| it.plan.rules.currency);
                if let Some(credit) = order.credit().filter(|it| it.spent.is_positive())
                    && (credit.issuer, currency) == (account.issuer, Some(account.currency))
                    && !has_money(ledger, order)
                {
                    spent += credit.spent.saturating_sub(credit.granted);
                    orders.push(TestOrder::new(ledger, order, Source::Credit));
                }
            }
        })?;
    }
    // Otherwise the credit has another origin too.
    orders.retain(|_| spent <= granted);
    Ok(orders)
}
