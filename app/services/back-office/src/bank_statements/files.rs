//! Payout files (pain.001) with refunds of transfers, and with returned payments.
//!
//! A refund enters a file only after the ledger has accepted its payout, so no counter and no other file can pay it
//! again. The transfer is stored before that, so an interruption cannot lose it. A transfer that a bank would refuse is
//! held back before its payout, and so stays a debt. A file stays listed until it is sent. If a debit puts the money of
//! one of its transfers in doubt, it cannot be downloaded until the debit is cleared up or that transfer is removed.
//! The bank may have an earlier download, so a removed refund keeps its payout and stays listed. It is owed again only
//! after a clerk has confirmed that it is unpaid.

use std::collections::{BTreeMap, BTreeSet};

use api_types::bank::{BankParty, BankReason, HeldReason, LISTED_MAX, PayoutFileView, PayoutTransferView};
use api_types::orders::{Price, currency};
use api_types::problem::{Code, Problem};
use bank::{CreditTransfer, Obstacle, TransferFile};
use base::Context;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use catalogue::text;
use futures::future::join_all;
use ledger::command::PayOut;
use ledger::office::OfficeWay;
use ledger::{Money, OrderId, Timestamp, version};
use people::limits::BANK_RECORDS_PER_COMMAND_MAX;
use sale::orders::find_visible;
use sale::outflows::payout_files;

use super::debtor::Debtor;
use super::lines::transfer_mark;
use super::records::{Books, EURO, Entry, Record, Stage, Transfer, unknown};
use super::{notices, posting, unconfirmed};
use crate::batch::TimeBudget;
use crate::office::{debts, payout};

/// One command puts all transfers into their file.
const TRANSFERS_PER_FILE_MAX: usize = BANK_RECORDS_PER_COMMAND_MAX;
const PAYOUTS_AT_ONCE: usize = 100;

/// The open transfers of a house.
pub(super) struct Payouts {
    waiting: Vec<Waiting>,
    pub filed: Vec<Record<Transfer>>,
}

struct Waiting {
    transfer: Record<Transfer>,
    is_stored: bool,
    held: Option<HeldReason>,
    /// The id by which a clerk confirms that it is unpaid.
    unconfirmed: Option<u128>,
}

fn new_transfer<T>(id: u128, amount: Money, is_debt: bool, source: &Record<T>, reference: &str) -> Record<Transfer> {
    let content = Transfer {
        cents: amount.0,
        is_debt,
        file: None,
        is_open: true,
        clerk: None,
        is_removed: false,
        is_cancelled: false,
    };
    let party = BankParty {
        text: reference.to_owned(),
        ..source.party.clone()
    };
    // It has no person, because the money is owed even after an erasure.
    let mut transfer = Record::new(id, content, party);
    transfer.order = source.order;
    transfer
}

pub(super) fn return_of(books: &Books, entry: &Record<Entry>) -> Record<Transfer> {
    let id = books.id_of(&format!("return {}", entry.id));
    let reference = entry.content.reference.as_deref().unwrap_or_default();
    new_transfer(id, Money(entry.content.rest), false, entry, reference)
}

/// The id by which the ledger recognizes the payout of a transfer.
pub(super) fn request_id(transfer: &Record<Transfer>) -> u64 {
    (transfer.id as u64).max(1)
}

/// Whether a debit has taken back the money of a transfer's order, or may have. For debits of release 0.5 and dismissed
/// ones, only the claim records that. These do not hold a refund that is in a file already.
fn has_debit(books: &Books, transfer: &Record<Transfer>) -> Result<bool, Problem> {
    let Some(order) = transfer.order else {
        return Ok(false);
    };
    let is_in_ledger = books.context.read(order.home(), |ledger, _| {
        ledger.is_suspended(order) || ledger.is_disputed(order)
    })?;
    let is_filed = transfer.content.is_debt && transfer.content.file.is_some();
    Ok(is_in_ledger || !is_filed && books.claim(order)?.content.has_debit)
}

/// The IBANs that have a debit in the list, and the orders of undecided debits.
struct Debited<'a> {
    ibans: BTreeSet<&'a str>,
    orders: BTreeSet<OrderId>,
}

impl<'a> Debited<'a> {
    /// `entries` are the open ones.
    fn of(entries: &'a [Record<Entry>]) -> Self {
        let debits = entries.iter().filter(|it| it.content.reason == BankReason::Reversal);
        Self {
            ibans: debits.clone().map(|it| it.party.iban.as_str()).collect(),
            orders: debits
                .filter(|it| it.content.stage == Some(Stage::Open))
                .filter_map(|it| it.order)
                .collect(),
        }
    }

    /// Whether the house may no longer have the money of a transfer.
    fn holds(&self, books: &Books, transfer: &Record<Transfer>) -> Result<bool, Problem> {
        let is_named = transfer.order.is_some_and(|it| self.orders.contains(&it));
        let has_payee = self.ibans.contains(transfer.party.iban.as_str());
        Ok(transfer.content.is_cancelled || is_named || has_payee || has_debit(books, transfer)?)
    }
}

/// Those of the transfers whose money a debit has taken back, or may have.
pub(super) async fn held_by_debits(
    books: &Books,
    transfers: Vec<Record<Transfer>>,
) -> Result<Vec<Record<Transfer>>, Problem> {
    books.catch_up_orders().await?;
    let find = move |books: &Books| {
        let entries = books.open::<Entry>()?;
        let (debited, mut held) = (Debited::of(&entries), Vec::new());
        for transfer in transfers {
            if debited.holds(books, &transfer)? {
                held.push(transfer);
            }
        }
        Ok(held)
    };
    books.calculate(find).await
}

/// Why a bank would refuse a transfer.
fn obstacle(debtor: &Debtor, transfer: &Record<Transfer>) -> Option<HeldReason> {
    let payee = &transfer.party;
    Some(
        match debtor
            .as_party()
            .obstacle(&payee.name, &payee.iban, transfer.content.cents)?
        {
            Obstacle::OutsideSepa => HeldReason::OutsideSepa,
            Obstacle::AddressMissing => HeldReason::AddressMissing,
            Obstacle::Name => HeldReason::Name,
            Obstacle::Amount => HeldReason::Amount,
            Obstacle::Iban => HeldReason::Iban,
        },
    )
}

/// The id by which a clerk confirms that a removed transfer is unpaid. It differs from the transfer's, so that a
/// repeated removal confirms nothing.
fn hold_id(books: &Books, transfer: &Record<Transfer>) -> u128 {
    books.id_of(&format!("removed {}", transfer.id))
}

/// The removed transfer with this [`hold_id`].
pub(super) async fn find_removed(books: &Books, hold: u128) -> Result<Option<Record<Transfer>>, Problem> {
    let mut open = books.calculate(Books::open::<Transfer>).await?.into_iter();
    Ok(open.find(|it| it.content.is_removed && hold_id(books, it) == hold))
}

/// Dismisses a transfer. A refund is only removed from its file, and a repetition leaves it so. The result has to be
/// saved.
pub(super) async fn dismiss(books: &Books, transfer: &mut Record<Transfer>) -> Result<(), Problem> {
    if transfer.content.file.is_some() {
        if !transfer.content.is_removed && held_by_debits(books, vec![transfer.clone()]).await?.is_empty() {
            return Err(unknown());
        }
        if let Some(order) = transfer.order.filter(|_| transfer.content.is_debt) {
            // Earlier releases would leave it in the file.
            books
                .context
                .require_version(order.home(), version::PAYOUTS_CANCELLED)?;
            transfer.content.is_removed = true;
            return Ok(());
        }
    }
    cancel(books, transfer).await
}

/// Closes and saves a removed transfer that the bank has made. Its payout stays.
pub(super) async fn settle(books: &Books, audit: &AuditContext, mut transfer: Record<Transfer>) -> Result<(), Problem> {
    transfer.close();
    let about = format!("{} amount {}", text::id(transfer.id), transfer.content.cents);
    let entry = audit.entry(&books.context, "bank.refund", about);
    books.save(Some(entry), vec![books.next(&mut transfer)]).await
}

/// Closes a transfer that the bank does not make. Its payout is cancelled first, so the refund is owed again. The
/// result has to be saved.
pub(super) async fn cancel(books: &Books, transfer: &mut Record<Transfer>) -> Result<(), Problem> {
    // Without its file, it is listed as a debit if the bank makes it after all.
    (transfer.content.file, transfer.content.is_removed) = (None, false);
    let request = request_id(transfer);
    if let Some(order) = transfer.order.filter(|_| transfer.content.is_debt)
        && let Some(paid) = posting::paid(&books.context, order).await?
    {
        if paid.has_payout(request) {
            books
                .context
                .require_version(order.home(), version::PAYOUTS_CANCELLED)?;
            // This fails if it has entered a file or a statement meanwhile, and keeps it out of later files.
            transfer.content.is_cancelled = true;
            books.save(None, vec![books.next(transfer)]).await?;
            posting::cancel_payout(&books.context, order, request).await?;
        } else if !transfer.content.is_cancelled && paid.money.owed == Money(transfer.content.cents) {
            // A file that is being created can still record its payout, which no transfer would then make.
            let detail = "its refund is still owed, so it stays listed until that is paid out";
            return Err(Problem::new(Code::BANK_ENTRY_CHANGED, detail));
        }
    }
    transfer.close();
    Ok(())
}

fn euros(amount: Money) -> Price {
    let currency = EURO.to_owned();
    Price {
        amount: amount.0,
        currency,
    }
}

impl Payouts {
    /// `entries` are the open ones.
    pub fn load(books: &Books, entries: &[Record<Entry>]) -> Result<Self, Problem> {
        // A house can remove its account, and then creates no file.
        Self::load_for(books, Debtor::of(books).ok().as_ref(), entries)
    }

    fn load_for(books: &Books, debtor: Option<&Debtor>, entries: &[Record<Entry>]) -> Result<Self, Problem> {
        let transfers = books.open::<Transfer>()?.into_iter();
        let (filed, stored): (Vec<_>, Vec<_>) = transfers.partition(|it| it.content.file.is_some());
        let (removed, filed): (Vec<_>, Vec<_>) = filed.into_iter().partition(|it| it.content.is_removed);
        let debts = stored.iter().filter(|it| it.content.is_debt);
        let begun: BTreeSet<_> = debts.map(|it| it.order).collect();
        let due = refunds(books)?.into_iter().filter(|it| !begun.contains(&it.order));
        let (debited, mut waiting) = (Debited::of(entries), Vec::new());
        // These come first, because they block their files.
        for transfer in &filed {
            if debited.holds(books, transfer)? {
                waiting.push(Waiting {
                    transfer: transfer.clone(),
                    is_stored: true,
                    held: Some(HeldReason::Reversal),
                    unconfirmed: None,
                });
            }
        }
        waiting.extend(removed.into_iter().map(|transfer| Waiting {
            unconfirmed: Some(hold_id(books, &transfer)),
            transfer,
            is_stored: true,
            held: Some(HeldReason::Removed),
        }));
        for (transfer, is_stored) in stored.into_iter().map(|it| (it, true)).chain(due.map(|it| (it, false))) {
            let held = if debited.holds(books, &transfer)? {
                Some(HeldReason::Reversal)
            } else {
                debtor.and_then(|debtor| obstacle(debtor, &transfer))
            };
            let unconfirmed = unconfirmed::of(books, &transfer)?;
            waiting.push(Waiting {
                transfer,
                is_stored,
                held: held.or(unconfirmed.map(|_| HeldReason::Restore)),
                unconfirmed,
            });
        }
        Ok(Self { waiting, filed })
    }

    /// The transfers that are in no file, also the held ones.
    pub fn unfiled(&self) -> impl Iterator<Item = &Record<Transfer>> {
        let transfers = self.waiting.iter().map(|it| &it.transfer);
        transfers.filter(|it| it.content.file.is_none())
    }

    pub fn waiting_views(&self, books: &Books) -> Vec<PayoutTransferView> {
        let view = |Waiting {
                        transfer,
                        is_stored,
                        held,
                        unconfirmed,
                    }: &Waiting| PayoutTransferView {
            entry_id: (*is_stored && books.with_party).then(|| text::id(transfer.id)),
            order_id: transfer.order.map(|order| text::id(order.0)),
            amount: euros(Money(transfer.content.cents)),
            party: transfer.shown_party(books.with_party),
            held: held.is_some(),
            held_reason: *held,
            hold_id: unconfirmed.filter(|_| books.with_party).map(text::id),
        };
        self.waiting.iter().take(LISTED_MAX).map(view).collect()
    }
}

/// New transfers for the debts of orders that an entry has paid in full.
fn refunds(books: &Books) -> Result<Vec<Record<Transfer>>, Problem> {
    let (context, mut transfers) = (&books.context, Vec::new());
    let mut events = context.backend.events();
    events.retain(|event| event.organizer == books.house.0 && currency(event) == EURO);
    for shard in context.router()?.shards() {
        for event in &events {
            for debt in debts::of_event(context, shard, event)? {
                let claim = books.claim(debt.order)?;
                let is_of_transfer = debt.ways.iter().all(|way| *way == Some(OfficeWay::Transfer));
                if is_of_transfer && claim.has_payee() && !claim.content.is_short {
                    // With 64 bits, the id is also that of the payout, and leads from the journal to the transfer.
                    let id = context.random_id() & u128::from(u64::MAX);
                    transfers.push(new_transfer(id, debt.amount, true, &claim, &claim.party.text));
                }
            }
        }
    }
    Ok(transfers)
}

/// The files of these transfers, oldest first.
pub(super) fn views(transfers: &[Record<Transfer>]) -> Vec<PayoutFileView> {
    let mut files: BTreeMap<(u64, u128), (usize, Money)> = BTreeMap::new();
    for Record { content, .. } in transfers {
        if let Some((id, at)) = content.file {
            let (count, cents) = files.entry((at, id)).or_default();
            (*count, *cents) = (*count + 1, *cents + Money(content.cents));
        }
    }
    let view = |((at, id), (count, cents))| PayoutFileView {
        file_id: text::id(id),
        created_at: text::time(Timestamp(at)),
        count,
        total: euros(cents),
    };
    files.into_iter().map(view).collect()
}

/// Makes a file of the waiting transfers, and records the payout of their debts in the caller's till.
///
/// # Errors
/// `BANK_CHECK_NEEDED` after a restore, until a clerk has dismissed its notice.
pub async fn create(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
) -> Result<PayoutFileView, Problem> {
    let books = Books::of(context, &caller, chosen, &[Task::People]).await?;
    let debtor = Debtor::of(&books)?;
    books.require_no_repair()?;
    Box::pin(notices::add_restore(&books)).await?;
    books.catch_up_orders().await?;
    payout_files::check(context, books.house)?;
    let budget = TimeBudget::start();
    let paying = debtor.clone();
    let load = move |books: &Books| Payouts::load_for(books, Some(&paying), &books.open()?);
    let mut waiting = books.calculate(load).await?.waiting;
    waiting.retain(|it| it.held.is_none());
    waiting.truncate(TRANSFERS_PER_FILE_MAX);
    let file = (context.random_id(), context.backend.now().0);
    if !waiting.is_empty() {
        let mut debtor = Record::new(file.0, debtor, BankParty::default());
        books.save(None, vec![books.next(&mut debtor)]).await?;
    }
    let (mut decided, mut failure) = (Vec::new(), None);
    for part in waiting.chunks_mut(PAYOUTS_AT_ONCE) {
        if budget.is_over() {
            break;
        }
        let new = part.iter_mut().filter(|it| !it.is_stored);
        let new: Vec<_> = new.map(|it| books.next(&mut it.transfer)).collect();
        books.save(None, new).await?;
        let payouts: Vec<_> = part
            .iter()
            .map(|it| Box::pin(pay_out(context, &audit, &it.transfer)))
            .collect();
        let results = join_all(payouts).await;
        for (Waiting { transfer, .. }, result) in part.iter_mut().zip(results) {
            match result {
                Ok(()) => {
                    transfer.content.file = Some(file);
                    transfer.content.clerk = Some(caller.person.0);
                }
                // A clerk has paid the debt, or it has grown. The next file has what is still owed.
                Err(problem) if [Code::NOTHING_OWED, Code::PRICE_CHANGED].contains(&problem.code()) => transfer.close(),
                // A debit has been imported meanwhile, and the transfer is held back.
                Err(problem) if problem.code() == Code::PAYMENT_SUSPENDED => continue,
                // The payout may have been recorded, so the transfer stays in the list.
                Err(problem) => {
                    failure = Some(problem);
                    continue;
                }
            }
            decided.push(transfer.clone());
        }
    }
    let view = Box::pin(store(&books, &audit, decided)).await?;
    let nothing = || Problem::new(Code::NOTHING_OWED, "no transfer is waiting for a file");
    view.ok_or_else(|| failure.unwrap_or_else(nothing))
}

/// Stores transfers with their file, or as closed. Those about which a concurrent request has decided are left out.
/// `None` if none has entered the file.
async fn store(
    books: &Books,
    audit: &AuditContext,
    mut decided: Vec<Record<Transfer>>,
) -> Result<Option<PayoutFileView>, Problem> {
    loop {
        let view = views(&decided).pop();
        let entry = view.as_ref().map(|view| {
            let about = format!("{} amount {}", view.file_id, view.total.amount);
            audit.entry(&books.context, "bank.file_create", about)
        });
        let records: Vec<_> = decided.iter().map(|it| books.next(&mut it.clone())).collect();
        let conflict = match books.save(entry, records).await {
            Err(problem) if problem.code() == Code::BANK_ENTRY_CHANGED => problem,
            result => return result.map(|()| view),
        };
        books.catch_up().await?;
        let open = books.calculate(Books::open::<Transfer>).await?;
        let waiting = open
            .iter()
            .filter(|it| it.content.file.is_none() && !it.content.is_cancelled);
        let (waiting, count) = (BTreeSet::from_iter(waiting.map(|it| it.id)), decided.len());
        decided.retain(|it| waiting.contains(&it.id));
        if decided.len() == count {
            return Err(conflict);
        }
    }
}

/// The transfer's id makes a repetition harmless, whichever clerk sends it.
async fn pay_out(context: &Context, audit: &AuditContext, transfer: &Record<Transfer>) -> Result<(), Problem> {
    let Some(order) = transfer.order.filter(|_| transfer.content.is_debt) else {
        return Ok(());
    };
    let (_, event) = find_visible(context, &text::id(order.0), &audit.caller, Task::Orders, true).await?;
    let command = PayOut {
        order,
        clerk: audit.caller.person,
        request: request_id(transfer),
        amount: Money(transfer.content.cents),
        way: Some(OfficeWay::Transfer),
    };
    payout::commit(context, audit, &event, command, false).await.map(drop)
}

/// The transfers of a file that is not marked as sent.
async fn transfers_of(books: &Books, file: u128) -> Result<Vec<Record<Transfer>>, Problem> {
    let mut transfers = books.calculate(Books::open::<Transfer>).await?;
    transfers.retain(|it| !it.content.is_removed && it.content.file.is_some_and(|(id, _)| id == file));
    Ok(transfers)
}

/// The refusal of a download. `held` are the transfers that block the file.
fn blocked(held: &[Record<Transfer>]) -> Problem {
    let name = |it: &Record<Transfer>| match it.order {
        Some(order) => format!("order {}", text::id(order.0)),
        None => format!("transfer {}", text::id(it.id)),
    };
    let names = Vec::from_iter(held.iter().map(name)).join(", ");
    let detail = format!(
        "a debit may have taken back the money of {names}; decide about the debit, and dismiss the `transfers` that are still held"
    );
    Problem::new(Code::PAYMENT_SUSPENDED, detail)
}

/// The name and the content of a file. Every download has the same id, so that a bank refuses a second upload.
///
/// # Errors
/// `PAYMENT_SUSPENDED` while a debit holds one of its transfers.
pub async fn download(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    id: &str,
) -> Result<(String, String), Problem> {
    let books = Books::of(context, &caller, chosen, &[Task::People]).await?;
    let transfers = transfers_of(&books, text::parse_id(id).ok_or_else(unknown)?).await?;
    let (id, at) = transfers.first().and_then(|it| it.content.file).ok_or_else(unknown)?;
    let held = held_by_debits(&books, transfers.clone()).await?;
    if !held.is_empty() {
        return Err(blocked(&held));
    }
    let transfer = |it: Record<Transfer>| CreditTransfer {
        id: transfer_mark(it.id),
        cents: it.content.cents,
        // Tables of banks often lack the transfer's id, so the text repeats it.
        text: format!("Refund {} {}", it.party.text, transfer_mark(it.id)),
        name: it.party.name,
        iban: it.party.iban,
    };
    let debtor = match books.get::<Debtor>(id)? {
        Some(debtor) => debtor.content,
        // It has expired.
        None => Debtor::of(&books)?,
    };
    let id = format!("{id:032X}");
    let file = TransferFile {
        id: &id,
        created_at: jiff::Timestamp::from_millisecond(at as i64).unwrap_or_default(),
        debtor: debtor.as_party(),
        transfers: &Vec::from_iter(transfers.into_iter().map(transfer)),
    };
    Ok((format!("refunds-{}.xml", &id[26..]), file.to_xml()))
}

/// Records that the bank has accepted a file. It can no longer be downloaded. Repeating it changes nothing.
pub async fn close(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    id: &str,
) -> Result<(), Problem> {
    let books = Books::of(context, &caller, chosen, &[Task::People]).await?;
    close_file(&books, &audit, text::parse_id(id).ok_or_else(unknown)?).await
}

pub(super) async fn close_file(books: &Books, audit: &AuditContext, file: u128) -> Result<(), Problem> {
    let mut records = Vec::new();
    for mut transfer in transfers_of(books, file).await? {
        transfer.close();
        records.push(books.next(&mut transfer));
    }
    let entry = audit.entry(&books.context, "bank.file_close", text::id(file));
    books.save(Some(entry), records).await
}
