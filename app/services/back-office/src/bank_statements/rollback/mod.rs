//! Comparison of the bank records with the shards after a repair or a restore (ADR 0140).
//!
//! The records are in the system group, so a shard can go back behind them. Each change of an order that they prove is
//! recorded again, or else listed for a clerk. The comparison keeps no state, and every step can be repeated. A repair
//! ends only after it, and the refunds of the repaired shard wait until then.
//!
//! | module | contents |
//! |---|---|
//! | `traces` | what the records say about each order |
//! | `bookings` | lost payments |
//! | `outflows` | lost payouts, reversals and suspensions |
//! | `reservations` | orders that waited for a transfer |

mod bookings;
mod outflows;
mod reservations;
mod traces;

use after_sale::restore::BankRecords;
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::repairs::Finding;
use catalogue::{CatalogueCommand, text};
use futures::future::BoxFuture;
use ledger::command::RepairStep;
use ledger::{OrderId, ShardId};
use locale::Language;

use self::traces::Trace;
use super::records::Books;
use super::{debits, notices};

/// The comparison for all houses.
pub struct Comparison(pub Context);

impl BankRecords for Comparison {
    fn before_steps<'a>(&'a self, steps: &'a [(ShardId, RepairStep)]) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(reservations::list_lost(&self.0, steps))
    }

    fn compare(&self) -> BoxFuture<'_, Result<(), Problem>> {
        Box::pin(compare(&self.0))
    }
}

/// The records of every house that has settings. Only these can have had a bank account.
async fn all_books(context: &Context) -> Result<Vec<Books>, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let houses: Vec<_> = read_catalogue(&*context.backend, |it| it.house_ids().collect());
    let books = houses.into_iter().map(|it| Books::of_house(context, it));
    Ok(books.collect())
}

async fn compare(context: &Context) -> Result<(), Problem> {
    let houses = all_books(context).await?;
    for books in &houses {
        notices::add_restore(books).await?;
    }
    for books in houses.iter().filter(|it| !it.is_empty()) {
        for (order, trace) in Box::pin(traces::load(books)).await? {
            match Box::pin(compare_order(books, order, trace)).await {
                // One order must not keep the repair from ending.
                Err(problem) if !is_worth_repeating(&problem) => {
                    tracing::error!(%order, ?problem, "an order does not fit its bank records");
                    let text = "does not fit its bank records, and could not be corrected";
                    report(books, order, text).await?;
                }
                result => result?,
            }
        }
        Box::pin(debits::suspend_relisted(books)).await?;
    }
    Ok(())
}

fn is_worth_repeating(problem: &Problem) -> bool {
    !problem.code().is_final() || problem.code() == Code::BANK_ENTRY_CHANGED
}

async fn compare_order(books: &Books, order: OrderId, mut trace: Trace) -> Result<(), Problem> {
    if let Some(booking) = trace.booking.take() {
        Box::pin(bookings::compare(books, order, booking, &trace.outflows)).await?;
    }
    Box::pin(outflows::compare(books, order, trace)).await
}

/// Adds a line to the operator's findings. `text` continues a sentence whose subject is the order.
async fn report(books: &Books, order: OrderId, text: &str) -> Result<(), Problem> {
    let (order, house) = (text::id(order.0), text::id(books.house.0));
    let text = format!("bank: order {order} of house {house} {text}");
    tracing::warn!(finding = text, "comparison of bank records");
    let findings = vec![Finding { text, measure: None }];
    let (backend, deadline) = (&books.context.backend, books.context.config.limits.deadline);
    let command = CatalogueCommand::RecordFindings { findings };
    let committed = backend.propose_own_change(command, deadline).await?;
    committed.outcome.map(drop).map_err(rejections::catalogue)
}

/// An amount in a finding.
fn money(price: &Price) -> String {
    locale::format::price(Language::EN, price.amount, &price.currency)
}
