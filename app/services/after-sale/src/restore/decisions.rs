//! Questions about an order that only a person can answer after a restore. Each is a suspension of that order.

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::backend::read_catalogue;
use ledger::orders::Order;
use ledger::payments::{AttemptKey, Doubt, RecordSuspension};
use ledger::{Command, EventId, Ledger, Money, OrderId, PlaceMask, Rejection, Timestamp};
use payments::Account;

use super::{cut_of, record, scan_shards, ticket_names};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenDecision {
    pub order: OrderId,
    pub event: EventId,
    /// The amount of the refund or of the debt.
    pub amount: Money,
    /// ISO 4217.
    pub currency: String,
    pub question: Question,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// A part of the payment of `paid` was refunded after the backup. Which of these valid tickets was it for?
    WhichTickets { paid: Money, tickets: Vec<TicketChoice> },
    /// A refund was open at the backup, and the provider has not made it. Has the buyer got the money in another way?
    PaidOtherwise,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TicketChoice {
    /// The ticket's index in its order.
    pub place: u8,
    /// As on the order's page, such as `Circle F 12`.
    pub name: String,
    pub price: Money,
}

/// The answer to a [`Question`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The refund was for the tickets with these [`TicketChoice::place`]s, which become void. With none, all stay
    /// valid.
    RefundedTickets(Vec<u8>),
    /// The buyer has got the money, so the debt is closed.
    PaidOut,
    /// The buyer has not got the money, so the refund is sent again.
    StillOwed,
}

/// Suspends the orders of an account that need a decision, after its payments have been read. Each question is asked
/// once.
pub(super) async fn ask(context: &Context, account: &Account) -> Result<(), Problem> {
    let name = account.name.clone();
    for report in scan_shards(context, move |context, ledger| questions(context, ledger, &name)).await? {
        let (order, command) = (report.order, Command::RecordSuspension(Box::new(report)));
        record(context, order, command).await?;
    }
    Ok(())
}

fn questions(context: &Context, ledger: &Ledger, account: &str) -> Vec<RecordSuspension> {
    let (shard, cut) = (ledger.shard(), cut_of(context, ledger.shard()));
    // A repair leaves the other shards as they are.
    let has_lost_entries = read_catalogue(&*context.backend, |it| {
        it.is_closed() || it.restores().last().is_some_and(|it| it.precedes(shard, u32::MAX))
    });
    // The money of a renamed account is listed under its new name.
    let is_own = |name: &str| name == account || context.accounts.get(name).is_none();
    let mut reports = Vec::new();
    for order in ledger.orders().into_iter().filter(|_| has_lost_entries) {
        if ledger.online_payment(order.id).is_some_and(|it| is_own(it.account())) {
            let report = |it: Doubt| it.report(order.id, ledger.amount_in_doubt(order.id, it, cut), cut);
            reports.extend(Doubt::ALL.map(report).into_iter().filter(|it| it.is_open));
        }
    }
    reports
}

/// The open questions of a shard, each with its cut.
fn open_doubts(ledger: &Ledger) -> Vec<(OrderId, Doubt, Timestamp)> {
    let open = ledger.open_suspensions().filter_map(|(order, suspension)| {
        let doubt = Doubt::ALL.into_iter().find(|it| it.id() == suspension.id.as_str())?;
        Some((order, doubt, ledger.open_doubt(order, doubt)?))
    });
    open.collect()
}

/// Ends the questions that a later report has answered: a refund has paid the debt, or the unexplained refund has
/// failed.
pub(super) async fn end_settled(context: &Context) -> Result<(), Problem> {
    for shard in context.router()?.shards() {
        let settled = context.read(shard, |ledger, _| {
            let mut open = open_doubts(ledger);
            open.retain(|&(order, doubt, cut)| ledger.amount_in_doubt(order, doubt, cut).is_zero());
            open
        })?;
        for (order, doubt, cut) in settled {
            let end = Box::new(doubt.report(order, Money::ZERO, cut));
            record(context, order, Command::RecordSuspension(end)).await?;
        }
    }
    Ok(())
}

/// The open decisions of all orders. An order can have one of each [`Question`]. No provider is called.
///
/// # Errors
/// This node cannot read a shard.
pub fn open_decisions(context: &Context) -> Result<Vec<OpenDecision>, Problem> {
    let mut decisions = Vec::new();
    for shard in context.router()?.shards() {
        let mut doubts = context.read(shard, |ledger, _| open_doubts(ledger))?;
        doubts.dedup_by_key(|(order, ..)| *order);
        for (order, ..) in doubts {
            decisions.extend(decisions_of(context, order)?);
        }
    }
    Ok(decisions)
}

/// The open decisions of one order.
///
/// # Errors
/// This node cannot read the order's shard.
pub fn decisions_of(context: &Context, id: OrderId) -> Result<Vec<OpenDecision>, Problem> {
    let found = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        let open = Doubt::ALL.into_iter().filter_map(|doubt| {
            let amount = ledger.amount_in_doubt(id, doubt, ledger.open_doubt(id, doubt)?);
            amount.is_positive().then_some((doubt, amount))
        });
        let price = ledger.original_price(AttemptKey {
            order: id,
            attempt: order.attempts,
        })?;
        Some((order.clone(), price, Vec::from_iter(open)))
    })?;
    let Some((order, (paid, currency), open)) = found else {
        return Ok(Vec::new());
    };
    let decision = |(doubt, amount)| OpenDecision {
        order: id,
        event: order.event,
        amount,
        currency: String::from_utf8_lossy(&currency).into_owned(),
        question: match doubt {
            Doubt::Debt => Question::PaidOtherwise,
            Doubt::Refund => Question::WhichTickets {
                paid,
                tickets: choices(context, &order),
            },
        },
    };
    Ok(open.into_iter().map(decision).collect())
}

fn choices(context: &Context, order: &Order) -> Vec<TicketChoice> {
    let names = (0..).zip(ticket_names::by_place(context, order));
    let valid = names.filter(|(place, _)| order.valid_places().contains(*place));
    let choice = |(place, name)| {
        let price = order.price_at(place)?.price;
        Some(TicketChoice { place, name, price })
    };
    valid.filter_map(choice).collect()
}

/// Carries out a decision and ends its suspension, also after the shop has resumed. The caller authorizes it, and
/// writes the audit record.
///
/// # Errors
/// `TRANSITION_ILLEGAL` if the order does not wait for this decision, for example because it has been made.
pub async fn decide(context: &Context, order: OrderId, decision: Decision) -> Result<(), Problem> {
    let not_valid = || Problem::field("indexes", "not a valid ticket of this order");
    let command = match decision {
        Decision::RefundedTickets(places) => {
            if places.iter().any(|it| PlaceMask::of(*it).is_empty()) {
                return Err(not_valid());
            }
            let places = places.into_iter().collect();
            Command::DecideRefund { order, places }
        }
        Decision::PaidOut | Decision::StillOwed => {
            let is_paid = decision == Decision::PaidOut;
            Command::DecideDebt { order, is_paid }
        }
    };
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    match context.backend.propose(home, command, deadline).await?.outcome {
        Ok(_) => Ok(context.backend.catch_up(home, deadline).await?),
        Err(Rejection::OrderInvalid) => Err(not_valid()),
        Err(Rejection::PaymentStale) => {
            let detail = "the order does not wait for this decision";
            Err(Problem::new(Code::TRANSITION_ILLEGAL, detail))
        }
        Err(rejection) => Err(rejections::problem(rejection)),
    }
}
