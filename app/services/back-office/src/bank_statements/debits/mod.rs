//! Debits that may have taken back the money of orders (ADR 0140).
//!
//! 1. A stored debit gets the list of its orders, and those that are paid are suspended.
//! 2. A decision is stored with its amount for each order: by the import for a reversal that the bank marks, and else
//!    by a clerk.
//! 3. The ledger records it, and the suspensions end.
//! 4. The entry is closed, or stays listed for information.
//!
//! Every step can be repeated, and any later import finishes what was interrupted.
//!
//! | module | contents |
//! |---|---|
//! | `orders` | the search for the orders of a debit |
//! | `decisions` | the division of a debit between listed payments and orders |
//! | `replay` | the stored decisions, for the comparison after a repair or a restore |

mod decisions;
mod orders;
mod replay;

use api_types::bank::{BankAction, BankEntryView, BankParty, BankReason};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::AuditContext;
use catalogue::text;
use ledger::orders::Order;
use ledger::{Money, OrderId};
use people::HouseId;
use serde::{Deserialize, Serialize};

use self::decisions::{Decision, Listed};
pub(super) use self::replay::{Decided, decisions_of, follow_decisions, suspend_relisted};
use super::records::{Books, Content, Entry, Record, Stage, unknown};
use super::{booking, posting};
use crate::batch::TimeBudget;

/// The orders of a debit. It is a record of its own, because an entry has no room for them.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Debit {
    shares: Vec<Share>,
    /// Whether the text, or else a single payment of the same payer, leads to these orders.
    is_certain: bool,
    /// Minor units that the decision leaves unexplained.
    left: u64,
    /// Whether the decision is about all orders, although a part may be left.
    is_complete: bool,
    /// The id of the decision's payouts in the ledger.
    request: u64,
    /// The clerk of the decision, in whose till its payouts count.
    #[serde(default)]
    clerk: Option<u128>,
}

/// One order of a debit. The names are short, so that many fit into a record.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Share {
    #[serde(rename = "o")]
    order: u128,
    /// Whether a decision about it is recorded.
    #[serde(rename = "d")]
    is_done: bool,
    /// The decision's chargeback or payout of debts, in minor units, as the next two.
    #[serde(rename = "t")]
    taken: u64,
    /// What is refunded beyond the debts.
    #[serde(rename = "r")]
    refunded: u64,
    /// What the decision adds to [`OrderBankState::matched`](super::records::OrderBankState::matched).
    #[serde(rename = "m")]
    matched: u64,
}

impl Content for Debit {
    const TAG: u8 = 8;
}

/// An open entry with its orders.
struct Case<'a> {
    books: &'a Books,
    audit: &'a AuditContext,
    entry: Record<Entry>,
    debit: Record<Debit>,
}

fn debit_of(books: &Books, entry: u128) -> Result<Record<Debit>, Problem> {
    let id = books.id_of(&format!("debit {entry}"));
    let new = || Record::new(id, Debit::default(), BankParty::default());
    Ok(books.get(id)?.unwrap_or_else(new))
}

/// The view of an entry, with all orders of a debit.
pub(super) fn view(books: &Books, entry: &Record<Entry>) -> Result<BankEntryView, Problem> {
    let mut view = entry.view(books);
    if entry.content.stage.is_some() {
        let shares = debit_of(books, entry.id)?.content.shares;
        view.order_ids = shares.iter().map(|it| text::id(it.order)).collect();
    }
    Ok(view)
}

/// Takes every open debit of the house as far as it can go without a clerk.
///
/// # Errors
/// The call has to be repeated. The other debits were handled nevertheless.
pub(super) async fn advance(books: &Books, audit: &AuditContext) -> Result<(), Problem> {
    books.catch_up().await?;
    let open_debits = |books: &Books| {
        let mut entries = books.open::<Entry>()?;
        let is_due = |it: &Entry| it.reason == BankReason::Reversal && it.stage != Some(Stage::Posted);
        entries.retain(|it| is_due(&it.content));
        entries.sort_by_key(|it| it.content.day);
        Ok(entries)
    };
    let debits = books.calculate(open_debits).await?;
    if debits.is_empty() {
        return Ok(());
    }
    books.catch_up_orders().await?;
    let (budget, mut failure) = (TimeBudget::start(), None);
    let debits = orders::assign(books, debits).await?;
    let mut listed = books.calculate(Listed::load).await?;
    for entry in debits {
        if budget.is_over() {
            return Err(posting::unfinished());
        }
        let id = text::id(entry.id);
        let mut case = Case::of(books, audit, entry)?;
        match Box::pin(case.advance(&mut listed)).await {
            Ok(()) => {}
            // The entry stays listed and its orders suspended. It must not fail all later imports.
            Err(problem) if [Code::PAYMENT_DISPUTED, Code::PRICE_CHANGED].contains(&problem.code()) => {
                tracing::error!(entry = id, ?problem, "the ledger refuses a bank debit");
            }
            Err(problem) => failure = Some(problem),
        }
    }
    failure.map_or(Ok(()), Err)
}

/// Suspends an order that a clerk has recorded as paid by transfer, if it has an open debit.
pub async fn suspend_after_payment(context: &Context, id: &str) -> Result<(), Problem> {
    let order = text::parse_order(id).ok_or_else(sale::orders::unknown_order)?;
    let Some(event) = context.read(order.home(), |ledger, _| ledger.order(order).map(|it| it.event))? else {
        return Ok(());
    };
    let books = Books::of_house(context, HouseId(context.event(event)?.organizer));
    if !books.claim(order)?.content.has_debit {
        return Ok(());
    }
    books.catch_up_orders().await?;
    for entry in books.calculate(Books::open::<Entry>).await? {
        let is_open = |it: &Share| it.order == order.0 && !it.is_done;
        if entry.content.stage == Some(Stage::Open) && debit_of(&books, entry.id)?.content.shares.iter().any(is_open) {
            posting::suspend(context, order, &entry).await?;
        }
    }
    Ok(())
}

/// Carries out a clerk's decision. `order` is the one that the clerk has named.
pub(super) async fn resolve(
    books: &Books,
    audit: &AuditContext,
    entry: Record<Entry>,
    action: BankAction,
    order: Option<Order>,
    is_unrelated: bool,
) -> Result<(), Problem> {
    books.catch_up_orders().await?;
    let entry = orders::assign(books, vec![entry]).await?.pop();
    let mut case = Case::of(books, audit, entry.ok_or_else(unknown)?)?;
    if case.stage() == Stage::Open {
        case.suspend().await?;
        let is_marked = case.entry.content.is_marked;
        if action != BankAction::Dismiss || is_marked && !is_unrelated {
            Box::pin(case.finish_bookings(order.as_ref())).await?;
        }
        let mut listed = books.calculate(Listed::load).await?;
        let decision = match action {
            BankAction::Reverse => case.reversal(&listed, order.as_ref()).await?.ok(),
            BankAction::Refund => case.refund(&listed, order.as_ref()).await?,
            _ if is_marked && !is_unrelated => match case.reversal(&listed, None).await? {
                Ok(decision) if decision.is_certain => Some(decision),
                Err(decisions::Doubt::NoPayment) => Some(Decision::dismissal(&case)),
                _ => {
                    let detail = "the bank marks it as a reversal; reverse it for its order, or send `unrelated`";
                    return Err(Problem::new(Code::PAYMENT_DISPUTED, detail));
                }
            },
            _ => Some(Decision::dismissal(&case)),
        };
        let unclear = || Problem::field("order", "the order that the debit is about");
        case.store(decision.ok_or_else(unclear)?, &mut listed).await?;
    }
    if case.stage() != Stage::Posted {
        Box::pin(case.post()).await?;
    }
    // What a reversal has left unexplained stays listed, unless it was to be dismissed.
    match (case.stage(), action) {
        _ if case.entry.content.rest == 0 => Ok(()),
        (Stage::Posted, _) => {
            let is_dismissed = action == BankAction::Dismiss;
            let logged = is_dismissed.then(|| case.logged("bank.dismiss"));
            case.entry.close();
            books.save(logged, vec![books.next(&mut case.entry)]).await
        }
        (_, BankAction::Dismiss) => {
            case.store(Decision::dismissal(&case), &mut Listed::default()).await?;
            Box::pin(case.post()).await
        }
        _ => Ok(()),
    }
}

/// Resumes the suspension by a debit that is not finished.
async fn suspend_again(books: &Books, order: OrderId, debit: u128) -> Result<(), Problem> {
    let is_open = || -> Result<bool, Problem> {
        let mut shares = debit_of(books, debit)?.content.shares.into_iter();
        Ok(shares.any(|it| it.order == order.0 && !it.is_done))
    };
    if is_open()? {
        posting::set_suspended(&books.context, order, debit, true).await?;
        books.catch_up().await?;
        // A colleague may have finished that debit meanwhile.
        if !is_open()? {
            posting::set_suspended(&books.context, order, debit, false).await?;
        }
    }
    Ok(())
}

impl<'a> Case<'a> {
    fn of(books: &'a Books, audit: &'a AuditContext, entry: Record<Entry>) -> Result<Self, Problem> {
        let debit = debit_of(books, entry.id)?;
        Ok(Self {
            books,
            audit,
            entry,
            debit,
        })
    }

    fn stage(&self) -> Stage {
        self.entry.content.stage.unwrap_or(Stage::Open)
    }

    fn logged(&self, action: &'static str) -> catalogue::AuditEntry {
        let about = format!("{} amount {}", text::id(self.entry.id), self.entry.content.rest);
        self.audit.entry(&self.books.context, action, about)
    }

    fn open_shares(&self) -> Vec<Share> {
        let shares = self.debit.content.shares.iter();
        shares.filter(|it| !it.is_done).cloned().collect()
    }

    async fn suspend(&self) -> Result<(), Problem> {
        for share in self.open_shares() {
            posting::suspend(&self.books.context, OrderId(share.order), &self.entry).await?;
        }
        Ok(())
    }

    /// Finishes the bookings of the debit's orders, and of the one that a clerk has `named`. Until then, their money
    /// belongs neither to an order nor to the list, so a decision would miss it.
    async fn finish_bookings(&self, named: Option<&Order>) -> Result<(), Problem> {
        let shares = self.open_shares().into_iter().map(|it| OrderId(it.order));
        let orders = Vec::from_iter(shares.chain(named.map(|it| it.id)));
        let mut entries = self.books.calculate(Books::open::<Entry>).await?;
        entries.retain(|it| it.is_being_booked() && it.order.is_some_and(|id| orders.contains(&id)));
        for entry in &mut entries {
            let obstacles = booking::finish(self.books, self.audit, &mut [entry]).await?;
            if obstacles.contains(&Some(BankReason::Unfinished)) {
                let detail = "a payment of its order is not finished; decide about the debit afterwards";
                return Err(Problem::new(Code::ORDER_IN_PAYMENT, detail));
            }
            self.books.catch_up().await?;
        }
        Ok(())
    }

    async fn advance(&mut self, listed: &mut Listed) -> Result<(), Problem> {
        if self.stage() == Stage::Open {
            self.suspend().await?;
            if !self.entry.content.is_marked {
                return Ok(());
            }
            match self.reversal(listed, None).await? {
                Ok(decision) if decision.is_certain => self.store(decision, listed).await?,
                _ => return Ok(()),
            }
        }
        self.post().await
    }

    /// The steps 3 and 4.
    async fn post(&mut self) -> Result<(), Problem> {
        let (books, stage) = (self.books, self.stage());
        let (context, left) = (&books.context, self.debit.content.left);
        if stage == Stage::Refunding
            && let Some(refusal) = self.record_refunds().await?
        {
            self.take_back_refund().await?;
            return Err(refusal);
        }
        let mut decided = self.open_shares();
        // While a part of the debit is unexplained, it may concern the other orders.
        decided.retain(|it| self.debit.content.is_complete || it.taken > 0);
        for share in &decided {
            let order = OrderId(share.order);
            if stage == Stage::Reversing && share.taken > 0 {
                let clerk = self.audit.caller.person;
                posting::charge_back(context, order, self.entry.id, Money(share.taken), clerk).await?;
            }
            posting::set_suspended(context, order, self.entry.id, false).await?;
        }
        let mut records = Vec::new();
        for share in &decided {
            let mut claim = books.claim(OrderId(share.order))?;
            match stage {
                Stage::Reversing if share.taken > 0 => claim.content.reversed_on = self.entry.content.day,
                // The order stays out of payout files, because the debit is not in its books.
                Stage::Dismissing => continue,
                _ => claim.content.remove_debit(),
            }
            records.push(books.next(&mut claim));
        }
        for share in &mut self.debit.content.shares {
            share.is_done |= decided.iter().any(|it| it.order == share.order);
        }
        let content = &mut self.entry.content;
        match stage {
            Stage::Reversing if left > 0 => (content.rest, content.stage) = (left, Some(Stage::Open)),
            Stage::Reversing => content.stage = Some(Stage::Posted),
            _ => self.entry.close(),
        }
        records.extend([books.next(&mut self.entry), books.next(&mut self.debit)]);
        books.save(None, records).await?;
        books.catch_up().await
    }

    /// Returns the ledger's refusal, if an order has changed since the decision.
    async fn record_refunds(&self) -> Result<Option<Problem>, Problem> {
        let (books, request) = (self.books, self.debit.content.request);
        for share in self.open_shares().iter().filter(|it| it.taken + it.refunded > 0) {
            let order = OrderId(share.order);
            let clerk = self.audit.caller.person;
            let paid = posting::paid(&books.context, order).await?;
            if share.refunded > 0 && paid.is_some_and(|it| !it.is_transfer) {
                // A refund would go to the provider. The suspension stays until then, so that none begins.
                let amount = Money(share.taken) + Money(share.refunded);
                posting::charge_back(&books.context, order, self.entry.id, amount, clerk).await?;
                continue;
            }
            // The ledger refuses payouts while any debit suspends the order.
            let debits = posting::debits_of(&books.context, order).await?;
            for id in &debits {
                posting::set_suspended(&books.context, order, *id, false).await?;
            }
            let (debts, amount) = (Money(share.taken), Money(share.refunded));
            let refusal = posting::pay_out(&books.context, order, debts, amount, clerk, request).await;
            let is_recorded = matches!(refusal, Ok(None));
            for id in debits.into_iter().filter(|it| *it != self.entry.id || !is_recorded) {
                suspend_again(books, order, id).await?;
            }
            if !is_recorded {
                return refusal;
            }
        }
        Ok(None)
    }

    /// Opens the entry for another decision, which finds the payouts that were recorded.
    async fn take_back_refund(&mut self) -> Result<(), Problem> {
        let (books, mut records) = (self.books, Vec::new());
        for share in self.debit.content.shares.iter_mut().filter(|it| !it.is_done) {
            let mut claim = books.claim(OrderId(share.order))?;
            claim.content.matched = claim.content.matched.saturating_sub(share.matched);
            records.push(books.next(&mut claim));
            (share.taken, share.refunded, share.matched) = (0, 0, 0);
        }
        self.entry.content.stage = Some(Stage::Open);
        records.extend([books.next(&mut self.entry), books.next(&mut self.debit)]);
        books.save(None, records).await?;
        books.catch_up().await?;
        for share in self.open_shares() {
            suspend_again(books, OrderId(share.order), self.entry.id).await?;
        }
        Ok(())
    }
}
