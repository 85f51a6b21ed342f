//! The changes of each order that a house's bank records prove, apart from those that the order's shard plainly has.

use std::collections::{BTreeMap, BTreeSet};

use api_types::bank::{BankParty, BankReason};
use api_types::orders::Price;
use api_types::problem::Problem;
use catalogue::archive::ArchiveKey;
use ledger::{BuyerId, Money, OrderId};
use people::limits::BANK_RECORDS_PER_COMMAND_MAX;
use serde::{Deserialize, Serialize};

use crate::bank_statements::booking::{Standing, standing};
use crate::bank_statements::debits::{self, Decided};
use crate::bank_statements::files::request_id;
use crate::bank_statements::records::{Books, Content, EURO, Entry, OrderBankState, Record, Stage, Transfer};

#[derive(Default)]
pub(super) struct Trace {
    /// The claim of a finished booking that the shard may lack.
    pub booking: Option<Record<OrderBankState>>,
    pub outflows: Vec<Outflow>,
    /// The ids of the payouts whose transfers a clerk has dismissed.
    pub cancelled: Vec<u64>,
    /// The debits that name the order, and that are not decided for it.
    pub open_debits: Vec<Record<Entry>>,
}

/// Money of an order that has left the account, or is in a payout file.
pub(super) struct Outflow {
    /// The id of the transfer or of the debit's entry.
    pub source: u128,
    pub kind: OutflowKind,
    pub amount: Price,
    /// When its file was created, or [`Entry::day`], in ms.
    pub at: u64,
    pub clerk: BuyerId,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OutflowKind {
    /// A refund in a payout file, with the id of its payout.
    Filed {
        request: u64,
    },
    /// A refund by hand. `beyond_debts` minor units of it were not owed, and were refunded with the request id
    /// `refund`.
    ByHand {
        beyond_debts: Money,
        refund: u64,
    },
    Reversal,
}

/// The mark of an outflow that a list for the clerk has accounted for. It keeps later comparisons from recording the
/// outflow, also for another order with the same id.
#[derive(Serialize, Deserialize)]
pub(super) struct Settled;

impl Content for Settled {
    const TAG: u8 = 12;
}

impl Outflow {
    /// The id of its [`Settled`], or of the debit that is listed for it.
    pub fn settlement_id(&self, books: &Books, order: OrderId) -> u128 {
        books.id_of(&format!("lost {} {}", self.source, order.0))
    }

    pub fn settled(&self, books: &Books, order: OrderId) -> Record<Settled> {
        let id = self.settlement_id(books, order);
        Record::new(id, Settled, BankParty::default())
    }
}

type Traces = BTreeMap<OrderId, Trace>;

/// Afterwards the local replicas of the shards are at least as new as the traces. Orders of archived events are left
/// out, because their files have every change.
pub(super) async fn load(books: &Books) -> Result<Traces, Problem> {
    books.catch_up_orders().await?;
    fence_requests(books).await?;
    let mut traces = books.calculate(collect).await?;
    books.catch_up_orders().await?;
    let keys = traces.keys().map(|it| ArchiveKey::order(*it)).collect();
    let (backend, deadline) = (&books.context.backend, books.context.config.limits.deadline);
    let hits = backend.find_archived(keys, deadline).await.hits;
    let archived = BTreeSet::from_iter(hits.into_iter().map(|(key, _)| key));
    traces.retain(|order, _| !archived.contains(&ArchiveKey::order(*order)));
    Ok(traces)
}

/// Raises the revisions of the records whose work is unfinished. A request that has seen its command in the lost
/// entries then cannot mark it as done. The records stay listed, and the next request repeats the command.
async fn fence_requests(books: &Books) -> Result<(), Problem> {
    let raise = |books: &Books| {
        let (mut entries, mut transfers) = (books.open::<Entry>()?, books.open::<Transfer>()?);
        entries.retain(|it| {
            let is_posting = !matches!(it.content.stage, None | Some(Stage::Open | Stage::Posted));
            it.is_being_booked() || is_posting
        });
        transfers.retain(|it| it.content.is_debt && it.content.file.is_none());
        let mut records = Vec::from_iter(entries.iter_mut().map(|it| books.next(it)));
        records.extend(transfers.iter_mut().map(|it| books.next(it)));
        Ok(records)
    };
    let records = books.calculate(raise).await?;
    for part in records.chunks(BANK_RECORDS_PER_COMMAND_MAX) {
        books.save(None, part.to_vec()).await?;
    }
    books.catch_up().await
}

fn collect(books: &Books) -> Result<Traces, Problem> {
    let mut traces = Traces::new();
    books.visit(|claim: Record<OrderBankState>| {
        if let Some(order) = claim.order.filter(|_| claim.content.is_taken)
            && standing(&books.context, order)?.0 != Standing::PaidByTransfer
        {
            traces.entry(order).or_default().booking = Some(claim);
        }
        Ok(())
    })?;
    books.visit(|transfer: Record<Transfer>| {
        let content = &transfer.content;
        if let Some(order) = transfer.order.filter(|_| content.is_cancelled) {
            traces.entry(order).or_default().cancelled.push(request_id(&transfer));
        }
        if let Some((order, (_, at))) = transfer.order.zip(content.file).filter(|_| content.is_debt) {
            traces.entry(order).or_default().outflows.push(Outflow {
                source: transfer.id,
                kind: OutflowKind::Filed {
                    request: request_id(&transfer),
                },
                amount: Price {
                    amount: content.cents,
                    currency: EURO.to_owned(),
                },
                at,
                clerk: books.clerk(content.clerk),
            });
        }
        Ok(())
    })?;
    books.visit(|entry: Record<Entry>| match entry.content.reason {
        BankReason::Reversal => add_debit(books, &mut traces, &entry),
        _ => {
            add_payment(&mut traces, entry);
            Ok(())
        }
    })?;
    Ok(traces)
}

fn add_payment(traces: &mut Traces, entry: Record<Entry>) {
    let Some(trace) = entry.order.and_then(|order| traces.get_mut(&order)) else {
        return;
    };
    if entry.is_being_booked() && entry.content.restores.is_none() {
        // The entry is still listed, and the request that finishes it asks the shard.
        trace.booking = None;
    } else if let Some(claim) = &mut trace.booking {
        // Release 0.5 has stored the price only in the entry.
        claim.content.price = claim.content.price.take().or(entry.content.price);
    }
}

fn add_debit(books: &Books, traces: &mut Traces, entry: &Record<Entry>) -> Result<(), Problem> {
    let (clerk, shares) = debits::decisions_of(books, entry.id)?;
    for (order, decided) in shares {
        let trace = traces.entry(order).or_default();
        let (kind, amount) = match decided {
            Decided::Reversal { amount } => (OutflowKind::Reversal, amount),
            Decided::Refund {
                amount,
                beyond_debts,
                refund,
            } => (OutflowKind::ByHand { beyond_debts, refund }, amount),
            Decided::Unrelated => continue,
            Decided::Open => {
                trace.open_debits.push(entry.clone());
                continue;
            }
        };
        let currency = entry.content.currency.clone();
        trace.outflows.push(Outflow {
            source: entry.id,
            kind,
            amount: Price {
                amount: amount.0,
                currency,
            },
            at: entry.content.day,
            clerk: books.clerk(clerk),
        });
    }
    Ok(())
}
