//! The list of entries that need a clerk, and the clerk's decisions.

use std::collections::BTreeMap;

use api_types::bank::{BankAction, BankOverview, BankReason, BankResolution, LISTED_MAX};
use api_types::home::BankAlert;
use api_types::problem::{Code, Problem};
use api_types::season::SeasonRevenue;
use bank::Reference;
use base::Context;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use catalogue::text;
use ledger::orders::Order;
use ledger::{Money, OrderId};
use people::{BankRecord, HouseId};
use sale::bank_transfer::orders_of;
use sale::orders::{FoundOrder, find_visible, unknown_order};
use serde_json::json;

use super::advice;
use super::booking::{self, Standing};
use super::debits;
use super::files::{self, Payouts};
use super::notices::{self, Notice};
use super::records::{Books, Entry, Record, Transfer, unknown};
use super::shortfall;
use super::unconfirmed::{self, Unconfirmed};

pub async fn show(context: &Context, caller: Caller, chosen: ChosenHouse) -> Result<BankOverview, Problem> {
    let books = Books::of(context, &caller, chosen, &[]).await?;
    let overview = |books: &Books| {
        let mut entries = books.open::<Entry>()?;
        let payouts = Payouts::load(books, &entries)?;
        entries.sort_by_key(|it| (it.content.reason != BankReason::Reversal, it.content.day));
        let listed = &entries[..entries.len().min(LISTED_MAX)];
        Ok(BankOverview {
            iban: books.account().ok().map(|account| account.iban),
            entries: advice::views(books, listed)?,
            entry_count: entries.len(),
            transfers: payouts.waiting_views(books),
            files: files::views(&payouts.filed),
            notices: notices::views(books)?,
        })
    };
    books.calculate(overview).await
}

/// The number of entries that need a clerk, according to the local replica; `None` without any.
pub(crate) fn alert(context: &Context, house: HouseId) -> Result<Option<BankAlert>, Problem> {
    let entries = Books::of_house(context, house).open::<Entry>()?;
    let mut unmatched = BTreeMap::<&str, i64>::new();
    let contents = entries.iter().map(|it| &it.content);
    for entry in contents.filter(|it| it.reason == BankReason::Unknown) {
        let sum = unmatched.entry(&entry.currency).or_default();
        *sum = sum.saturating_add_unsigned(entry.rest);
    }
    let unmatched = unmatched.into_iter().map(|(currency, amount)| SeasonRevenue {
        currency: currency.to_owned(),
        amount,
    });
    Ok((!entries.is_empty()).then(|| BankAlert {
        count: entries.len() as u64,
        unmatched: unmatched.collect(),
    }))
}

/// Carries out a decision about an entry or a removed transfer, or dismisses a notice, a hold, or a transfer that is in
/// no file or blocks its file.
pub async fn resolve(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    id: &str,
    request: BankResolution,
) -> Result<(), Problem> {
    let books = Books::of(context, &caller, chosen, &[]).await?;
    books.require_no_repair()?;
    let id = text::parse_id(id).ok_or_else(unknown)?;
    if let Some(notice) = books.get::<Notice>(id)?.filter(|it| it.is_open()) {
        if request.action != BankAction::Dismiss {
            return Err(Problem::field("action", "`dismiss`, for a notice"));
        }
        if notice.blocks_files() {
            let rights = context.rights(&caller);
            rights.require_in(Task::People, books.house)?;
            Box::pin(unconfirmed::hold(&books)).await?;
        }
        return notice.dismiss(&books, &audit).await;
    }
    if let Some(hold) = books.get::<Unconfirmed>(id)?.filter(|it| it.content.is_open) {
        if request.action != BankAction::Dismiss {
            return Err(Problem::field("action", "`dismiss`, for a hold"));
        }
        let rights = context.rights(&caller);
        rights.require_in(Task::People, books.house)?;
        return Box::pin(unconfirmed::confirm(&books, &audit, hold)).await;
    }
    let logged =
        |action, amount: Money| Some(audit.entry(context, action, format!("{} amount {amount}", text::id(id))));
    let Some(mut entry) = books.get::<Entry>(id)?.filter(|it| it.content.rest > 0) else {
        let named = books.get::<Transfer>(id)?.filter(|it| it.content.is_open);
        let is_hold = named.is_none();
        let transfer = if is_hold {
            files::find_removed(&books, id).await?
        } else {
            named
        };
        let mut transfer = transfer.ok_or_else(unknown)?;
        context.rights(&caller).require_in(Task::People, books.house)?;
        books.catch_up_orders().await?;
        match request.action {
            BankAction::Dismiss if is_hold => Box::pin(files::cancel(&books, &mut transfer)).await?,
            BankAction::Dismiss => Box::pin(files::dismiss(&books, &mut transfer)).await?,
            BankAction::Refund if !is_hold && transfer.content.is_removed => {
                return Box::pin(files::settle(&books, &audit, transfer)).await;
            }
            _ => return Err(unknown()),
        }
        let about = format!("{} amount {}", text::id(transfer.id), transfer.content.cents);
        let entry = Some(audit.entry(context, "bank.dismiss", about));
        let mut records = vec![books.next(&mut transfer)];
        let order = transfer.order.filter(|_| !transfer.content.is_debt);
        records.extend(note_spare(&books, order, Money(transfer.content.cents))?);
        return books.save(entry, records).await;
    };
    if !entry.actions(&books).contains(&request.action) {
        return Err(Problem::field("action", "one of the entry's `actions`"));
    }
    if entry.content.reason == BankReason::Reversal {
        let name = request.order.filter(|_| request.action != BankAction::Dismiss);
        let order = match name {
            Some(name) => Some(find_order(&books, &caller, name.trim()).await?),
            None => None,
        };
        let resolved = debits::resolve(&books, &audit, entry, request.action, order, request.unrelated);
        return Box::pin(resolved).await;
    }
    let (amount, mut records) = (Money(entry.content.rest), Vec::new());
    let action = match request.action {
        BankAction::Book => return Box::pin(book(&books, &audit, entry, request)).await,
        BankAction::Return => {
            Box::pin(refuse_if_recorded(&books, &caller, &mut entry)).await?;
            records.push(books.next(&mut files::return_of(&books, &entry)));
            "bank.return"
        }
        // The other two are only offered for the debits above.
        BankAction::Dismiss | BankAction::Reverse | BankAction::Refund => {
            let is_spare = [BankReason::Repeated, BankReason::Excess].contains(&entry.content.reason);
            records.extend(note_spare(&books, entry.order.filter(|_| is_spare), amount)?);
            "bank.dismiss"
        }
    };
    entry.close();
    records.push(books.next(&mut entry));
    books.save(logged(action, amount), records).await
}

/// Notes money that an order has had too much, so that its return by hand does not count as a refund of the order.
fn note_spare(books: &Books, order: Option<OrderId>, amount: Money) -> Result<Option<BankRecord>, Problem> {
    let Some(order) = order else {
        return Ok(None);
    };
    let mut claim = books.claim(order)?;
    claim.content.add_spare(amount);
    Ok(Some(books.next(&mut claim)))
}

/// A clerk may have recorded the payment on the order's page since the import. The entry then gets that reason, and a
/// second decision.
async fn refuse_if_recorded(books: &Books, caller: &Caller, entry: &mut Record<Entry>) -> Result<(), Problem> {
    let reference = entry.content.reference.clone();
    let Some(reference) = reference.filter(|_| entry.content.reason != BankReason::Recorded) else {
        return Ok(());
    };
    books.catch_up_orders().await?;
    let order = match find_order(books, caller, &reference).await {
        Err(problem) if problem.code() == Code::ORDER_UNKNOWN => return Ok(()),
        order => order?,
    };
    let standing = booking::relate(&books.context, entry, &order)?;
    if standing != Standing::PaidByTransfer || books.claim(order.id)?.content.is_taken {
        return Ok(());
    }
    entry.content.reason = BankReason::Recorded;
    books.save(None, vec![books.next(entry)]).await?;
    let detail = "nothing was returned; a clerk has recorded a transfer for the order, which may be this one";
    Err(Problem::new(Code::BANK_ENTRY_CHANGED, detail))
}

async fn book(
    books: &Books,
    audit: &AuditContext,
    mut entry: Record<Entry>,
    request: BankResolution,
) -> Result<(), Problem> {
    books.catch_up_orders().await?;
    if !entry.is_being_booked() {
        let name = request.order.or(entry.content.reference.clone());
        let name = name.ok_or_else(|| Problem::field("order", "an order's id or payment reference"))?;
        let order = find_order(books, &audit.caller, name.trim()).await?;
        let mut claim = books.claim(order.id)?;
        // The erasure of the earlier order's buyer has to go on reaching the entry.
        let earlier = entry.order.filter(|it| *it != order.id);
        let mention = earlier.and_then(|it| entry.mention(books, entry.person(), it));
        let standing = booking::relate(&books.context, &mut entry, &order)?;
        let restores = booking::relate_to_reversal(&books.context, &mut entry.content, &claim.content, order.id)?;
        match standing {
            _ if restores => {}
            Standing::Over => return Err(refusal(BankReason::Late)),
            Standing::Payable | Standing::PaidByTransfer if !claim.content.is_taken => {}
            _ => return Err(refusal(BankReason::Repeated)),
        }
        let mut instalments = Vec::new();
        match booking::compare(&entry.content) {
            Some(BankReason::Currency) => return Err(refusal(BankReason::Currency)),
            Some(BankReason::Short) if !request.accept_shortfall => {
                return Err(refusal(BankReason::Short).with("price", json!(entry.content.price)));
            }
            Some(BankReason::Short) => {
                instalments = Box::pin(shortfall::accept(books, &mut entry, order.id, standing)).await?;
            }
            _ => {}
        }
        booking::begin(&mut entry, &mut claim, &order);
        // Instalments can have other payers, so a refund could exceed what this one has sent.
        claim.content.is_short |= !instalments.is_empty();
        claim.content.clerk = Some(audit.caller.person.0);
        let about = format!(
            "{} amount {} order {}",
            text::id(entry.id),
            entry.content.rest,
            text::id(order.id.0)
        );
        let logged = audit.entry(&books.context, "bank.book", about);
        let mut records = vec![books.next(&mut entry), books.next(&mut claim)];
        records.extend(mention);
        records.extend(instalments.iter_mut().map(|it| books.next(it)));
        books.save(Some(logged), records).await?;
    }
    let obstacles = booking::finish(books, audit, &mut [&mut entry]).await?;
    // An open debit may concern the order that is now paid.
    Box::pin(debits::advance(books, audit)).await?;
    obstacles
        .into_iter()
        .flatten()
        .next()
        .map_or(Ok(()), |reason| Err(refusal(reason)))
}

fn refusal(reason: BankReason) -> Problem {
    let (code, detail) = match reason {
        BankReason::Late => (
            Code::ORDER_OVER,
            "the order is over; reserve its seats again, or return the payment",
        ),
        BankReason::Repeated => (
            Code::ORDER_IN_PAYMENT,
            "another payment has paid the order, or is paying it",
        ),
        BankReason::Reversed => (
            Code::BANK_ENTRY_CHANGED,
            "nothing was booked; a debit for the order was imported meanwhile",
        ),
        BankReason::Short => (Code::PAYMENT_SHORT, "nothing was booked; the order costs more"),
        BankReason::Currency => {
            return Problem::field("order", "an order in the currency of the entry");
        }
        BankReason::Unfinished => (
            Code::OUTCOME_UNKNOWN,
            "the booking is not finished; book the entry again",
        ),
        _ => (
            Code::PRICE_CHANGED,
            "nothing was booked; the price of the order has changed",
        ),
    };
    Problem::new(code, detail)
}

/// An order of the house, by its id or its payment reference.
async fn find_order(books: &Books, caller: &Caller, name: &str) -> Result<Order, Problem> {
    if let Some(reference) = Reference::parse(name) {
        let find = move |books: &Books| orders_of(&books.context, books.house, &[reference]);
        let found = books.calculate(find).await?.into_values().flatten().next();
        return found.map(|it| it.order).ok_or_else(unknown_order);
    }
    match find_visible(&books.context, name, caller, Task::Orders, true).await? {
        // The caller can be a member of several houses.
        (_, event) if event.organizer != books.house.0 => Err(unknown_order()),
        (FoundOrder::Open(order), _) => Ok(*order),
        (FoundOrder::Closed(_), _) => Err(refusal(BankReason::Late)),
    }
}
