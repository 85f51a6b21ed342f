//! Commands of clerks that move money: their request ids, and the parts of a refund that their postings amount to.

use std::collections::BTreeMap;

use api_types::orders::{ExpectedPrice, Price, RefundAnswer, RefundPart, currency};
use api_types::problem::{Code, Problem};
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::EventRecord;
use ledger::journal::{Account, PostingKind, Totals, unsigned};
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::outcome::Acceptance;
use ledger::{Ledger, Money, OrderId};
use sale::orders::status;
use sale::outflows::Cleared;

/// Debts in minor units, by the way in which the money was paid; `None` stands for the payment provider.
type Owed = BTreeMap<Option<OfficeWay>, Money>;

/// The id by which the ledger recognizes a repetition. Never 0.
pub(crate) fn request_id(context: &Context, caller: &Caller, RequestKey { key, .. }: RequestKey) -> u64 {
    let id = match key {
        Some(key) => id_of_key("usher booking 1", caller.person.0, &key),
        None => context.random_id(),
    };
    (id as u64).max(1)
}

/// An amount of a request, in minor units.
///
/// # Errors
/// `FIELD_INVALID` at `field` if it names another currency than the event's.
pub(crate) fn amount_in(record: &EventRecord, field: &str, price: &ExpectedPrice) -> Result<Money, Problem> {
    let own = currency(record);
    if price.currency.as_ref().is_none_or(|named| *named == own) {
        Ok(Money(price.amount))
    } else {
        Err(Problem::field(field, format!("an amount in {own}")))
    }
}

/// Name in the API of a till's payment method, or of the provider.
pub(super) fn method_name(way: Option<OfficeWay>) -> &'static str {
    way.map_or("online", OfficeWay::name)
}

/// Commits a command, and answers with what it has posted. A colleague may have changed the order a moment before, so a
/// preview would not do: the clerk pays out what the answer states.
pub(crate) async fn book(
    context: &Context,
    record: &EventRecord,
    id: OrderId,
    request: u64,
    cleared: Cleared,
) -> Result<RefundAnswer, Problem> {
    let (home, deadline) = (id.home(), context.config.limits.deadline);
    let command = cleared.into_command();
    let committed = context.backend.propose(home, command, deadline).await?;
    let Acceptance::Payment { phase } = committed.outcome.map_err(rejections::problem)? else {
        return Err(rejections::unexpected_acceptance());
    };
    // The command is applied, so no error may claim that nothing has changed.
    let unknown = || Problem::new(Code::OUTCOME_UNKNOWN, "the result cannot be read yet");
    let applied = context
        .read(home, |_, freshness| freshness.index)
        .map_err(|_| unknown())?;
    if applied < committed.index {
        let caught_up = context.backend.catch_up(home, deadline).await;
        caught_up.map_err(|_| unknown())?;
    }
    let parts = context
        .read(home, |ledger, _| {
            let order = ledger.order(id)?;
            let posted = ledger.postings_of_request(id, request);
            let mut parts = parts(record, &posted, "paid_out");
            parts.extend(latest_debts(ledger, record, order, posted.money().owed));
            Some(parts)
        })
        .map_err(|_| unknown())?;
    Ok(RefundAnswer {
        status: status(phase).into(),
        parts: parts.ok_or_else(unknown)?,
    })
}

pub(crate) fn part(record: &EventRecord, method: &'static str, amount: Money, state: &'static str) -> RefundPart {
    RefundPart {
        method: method.into(),
        amount: Price::of(record, amount.0),
        state: state.into(),
    }
}

/// The amounts that these postings send to the provider, pay from tills, and grant as credit. The parts of tills get
/// `till_state`.
pub(crate) fn parts(record: &EventRecord, posted: &Totals, till_state: &'static str) -> Vec<RefundPart> {
    let pending = -posted.balance(Account::PendingRefunds);
    let tills = OfficeWay::ALL.map(|way| {
        let paid = posted.sum(|flow| flow.credit.till().is_some_and(|till| till.way == way));
        (way.name(), paid, till_state)
    });
    let credit = posted.net(PostingKind::CreditGranted);
    let all = [("online", pending, "pending")].into_iter().chain(tills);
    all.chain([("credit", credit, "credited")])
        .filter(|(_, amount, _)| *amount > 0)
        .map(|(method, amount, state)| part(record, method, unsigned(amount), state))
        .collect()
}

/// The newest debts of an order, up to `amount`. Postings do not name the payment method of a debt.
pub(super) fn latest_debts(ledger: &Ledger, record: &EventRecord, order: &Order, mut amount: Money) -> Vec<RefundPart> {
    let mut debts = ledger.debts_of(order);
    debts.sort_by_key(|debt| debt.since);
    let mut owed = Owed::new();
    for debt in debts.iter().rev() {
        let counted = debt.amount.min(amount);
        *owed.entry(debt.way).or_default() += counted;
        amount -= counted;
    }
    let owed = owed.into_iter().filter(|(_, amount)| amount.is_positive());
    owed.map(|(way, amount)| part(record, method_name(way), amount, "owed"))
        .collect()
}
