//! Choice of the provider account for a new payment: the house's primary account, or its fallback if the primary one is
//! unreachable or at its rate limit (ADR 0138).

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::Context;
use base::context::AccountLoad;
use catalogue::EventRecord;
use ledger::OrderId;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::DEFAULT_ACCOUNT;
use payments::Account;

use super::find::FoundOrder;
use crate::bank_transfer::offer::admission_rate_of_waiting;

/// A payment counts as late if the provider has not answered it within this time. The time covers a bank's
/// authorization and usually one retry after a lost response.
const ANSWER_MS: u64 = 3_000;
/// The threshold at which a payment provider account is treated as rate-limited. It is compared with the summed delay,
/// in milliseconds, of the account's payments whose response is overdue ([`AccountLoad::late_ms`]).
const LATE_MS_MAX: u64 = 10_000;
/// Maximum age of an unanswered payment that still counts towards the load of its payment provider account. Without
/// this limit, one stuck payment could divert new payments to the fallback account for ever.
const AGE_MS_MAX: u64 = 3_600_000;
/// The maximum number of overdue payments per shard that are examined to measure the load of the payment provider
/// accounts. The limit keeps the read of each shard short.
const PAYMENTS_PER_SHARD_MAX: usize = 1_000;

fn loads(context: &Context) -> Result<Arc<BTreeMap<String, AccountLoad>>, Problem> {
    let now = context.backend.now();
    context.account_loads.get((), now, || {
        let (live, mut loads) = (context.live(), BTreeMap::<String, AccountLoad>::new());
        for shard in live.router()?.shards() {
            live.read(shard, |ledger, _| {
                let unanswered = ledger.unanswered_payments();
                let aged = unanswered.map(|it| (it, now.since_ms(it.since)));
                let late = aged.skip_while(|(_, age)| *age > AGE_MS_MAX);
                let late = late.take_while(|(_, age)| *age >= ANSWER_MS);
                for (attempt, age_ms) in late.take(PAYMENTS_PER_SHARD_MAX) {
                    let load = loads.entry(attempt.provider_account().to_owned());
                    let load = load.or_default();
                    load.is_down |= attempt.unknown;
                    load.late_ms += age_ms - ANSWER_MS;
                }
            })?;
        }
        Ok(Arc::new(loads))
    })
}

fn load_of(context: &Context, account: &Account) -> Result<AccountLoad, Problem> {
    let load = loads(context)?.get(&account.name).copied();
    Ok(load.unwrap_or_default())
}

/// Chooses the payment provider account that takes a new payment for an order: the house's primary account or its
/// fallback account. Returns `None` if this node cannot use any account of the house.
fn offered<'a>(context: &'a Context, record: &EventRecord, order: OrderId) -> Result<Option<&'a Account>, Problem> {
    let Ok((first, second)) = context.accounts.of_house(record.organizer) else {
        return Ok(None);
    };
    let Some(second) = second else {
        return Ok(Some(first));
    };
    let (own, other) = (load_of(context, first)?, load_of(context, second)?);
    let is_impaired = |load: AccountLoad| load.is_down || load.late_ms >= LATE_MS_MAX;
    let takes_over = if is_impaired(own) || is_impaired(other) {
        other < own
    } else {
        // Buyers pay about a minute after they get an account's form, so reacting to delays would overload the accounts
        // alternately. Orders above the account's rate therefore go to the fallback in advance.
        match first.gateway.orders_per_minute() {
            Some(limit) => admission_rate_of_waiting(context, record, context.backend.now())?
                .is_some_and(|rate| rate > limit && order.0 % u128::from(rate) >= limit.into()),
            None => false,
        }
    };
    Ok(Some(if takes_over { second } else { first }))
}

/// The name of the payment provider account that an order's API view reports.
///
/// For an unpaid order, this is the account that a new payment would use. While a payment awaits the buyer's
/// confirmation, it is that payment's account. `None` in all other phases, and if the cluster has only the default
/// account.
pub(super) fn shown(context: &Context, record: &EventRecord, order: &Order) -> Result<Option<String>, Problem> {
    match order.phase() {
        _ if !context.accounts.has_named() => Ok(None),
        OrderPhase::Opening | OrderPhase::Held => Ok(offered(context, record, order.id)?.map(|it| it.name.clone())),
        OrderPhase::AwaitingBuyer => context.read(order.id.home(), |ledger, _| {
            let attempt = ledger.attempt(order.id, order.attempts)?;
            Some(attempt.provider_account().to_owned())
        }),
        _ => Ok(None),
    }
}

/// Returns the payment provider account that a pay request names. A request without a name gets the default account if
/// the house uses that account, and otherwise the house's primary account.
///
/// # Errors
/// - `PAYMENT_ACCOUNT_UNAVAILABLE` if the house does not have the named account, or if that account is unreachable
///   while the house's other account works.
/// - `NOT_READY` if this node's settings lack the house's accounts, or specify a different provider or id for them.
pub(crate) fn chosen<'a>(context: &'a Context, found: &FoundOrder, name: Option<&str>) -> Result<&'a Account, Problem> {
    let accounts = &context.accounts;
    let usable = if accounts.has_named() {
        accounts.of_house(context.event(found.event())?.organizer).ok()
    } else {
        // A node whose catalogue lags behind takes payments as well.
        accounts.get(DEFAULT_ACCOUNT).map(|it| (it, None))
    };
    let (first, second) = usable.ok_or_else(not_at_this_node)?;
    let wanted = name.unwrap_or(DEFAULT_ACCOUNT);
    let (account, other) = match second {
        _ if first.name == wanted => (first, second),
        Some(second) if second.name == wanted => (second, Some(first)),
        _ if name.is_none() => (first, second),
        _ => return Err(unavailable(first, "the event's house has no such account")),
    };
    let is_new = matches!(found.phase(), OrderPhase::Opening | OrderPhase::Held);
    if let Some(other) = other.filter(|_| name.is_some() && is_new)
        && load_of(context, account)?.is_down
        && !load_of(context, other)?.is_down
    {
        return Err(unavailable(other, "the account's provider does not answer"));
    }
    Ok(account)
}

fn not_at_this_node() -> Problem {
    let detail = "this node's settings lack the payment account of the event's house";
    Problem::new(Code::NOT_READY, detail).retry_after_s(1)
}

fn unavailable(instead: &Account, detail: &'static str) -> Problem {
    Problem::new(Code::PAYMENT_ACCOUNT_UNAVAILABLE, detail).with("account", instead.name.as_str())
}
