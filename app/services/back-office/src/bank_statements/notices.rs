//! Notices about the consequences of a repair or a restore. They stay listed until a clerk dismisses them.

use api_types::bank::{BankNoticeKind, BankNoticeView, BankParty, LISTED_MAX};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::auth::AuditContext;
use catalogue::backend::read_catalogue;
use catalogue::restores::{RECONCILE_ACTION, RECOVER_ACTION, RESTORE_ACTION, SKIP_ACTION};
use catalogue::{Catalogue, text};
use ledger::{OrderId, Timestamp};
use serde::{Deserialize, Serialize};

use super::records::{Books, Content, Record};

#[derive(Serialize, Deserialize)]
pub(super) struct Notice {
    kind: BankNoticeKind,
    /// [`BankNoticeView::at`] in ms.
    at: u64,
    reference: Option<String>,
    amount: Option<Price>,
    is_open: bool,
}

impl Content for Notice {
    const TAG: u8 = 11;

    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        (!self.is_open).then_some(now)
    }
}

/// A new notice about an order. `cause` tells it from other notices of this kind about the same order id.
pub(super) fn about(
    books: &Books,
    kind: BankNoticeKind,
    order: OrderId,
    cause: u128,
    reference: Option<String>,
    amount: Price,
) -> Record<Notice> {
    let id = books.id_of(&format!("notice {} {} {cause}", kind as u8, order.0));
    let notice = Notice {
        kind,
        at: books.context.backend.now().0,
        reference,
        amount: Some(amount),
        is_open: true,
    };
    let mut record = Record::new(id, notice, BankParty::default());
    record.order = Some(order);
    record
}

/// Stores a notice unless it is known, so a dismissed one does not come back.
pub(super) async fn add(books: &Books, mut notice: Record<Notice>) -> Result<(), Problem> {
    if books.has(notice.id) {
        return Ok(());
    }
    books.save(None, vec![books.next(&mut notice)]).await?;
    books.catch_up().await
}

/// The id and the time of the audit record of a restore or recovery that is not reconciled yet.
fn pending_restore(catalogue: &Catalogue) -> Option<(u128, Timestamp)> {
    if !catalogue.awaits_reconciliation() {
        return None;
    }
    let mut records = catalogue.audit_log().records().rev();
    records.find_map(|record| match record.entry.action.as_str() {
        RESTORE_ACTION | RECOVER_ACTION => Some(Some((record.entry.id, record.at))),
        RECONCILE_ACTION | SKIP_ACTION => Some(None),
        _ => None,
    })?
}

fn restore_notice_id(books: &Books, restore: u128) -> u128 {
    books.id_of(&format!("restore {restore}"))
}

/// The time of the oldest backup whose restore no clerk has checked yet, also if its notice is not stored yet.
pub(super) fn unchecked_since(books: &Books) -> Result<Option<Timestamp>, Problem> {
    let pending = read_catalogue(&*books.context.backend, pending_restore);
    let pending = pending.filter(|(id, _)| !books.has(restore_notice_id(books, *id)));
    let notices = books.open::<Notice>()?;
    let restores = notices.iter().filter(|it| it.blocks_files());
    let times = restores.map(|it| Timestamp(it.content.at));
    Ok(times.chain(pending.map(|(_, at)| at)).min())
}

/// Gives a house with a bank account the notice of a restore that has just happened.
pub(super) async fn add_restore(books: &Books) -> Result<(), Problem> {
    let restore = read_catalogue(&*books.context.backend, pending_restore);
    let Some((id, at)) = restore.filter(|_| books.account().is_ok()) else {
        return Ok(());
    };
    let notice = Notice {
        kind: BankNoticeKind::Restored,
        at: at.0,
        reference: None,
        amount: None,
        is_open: true,
    };
    let id = restore_notice_id(books, id);
    add(books, Record::new(id, notice, BankParty::default())).await
}

/// Refuses the payout of a transfer after a restore until a clerk has dismissed its notice. The files that were created after the backup are
/// unknown, and their debts are open again.
pub(super) async fn require_restore_checked(books: &Books) -> Result<(), Problem> {
    // The system group's leader may not have added it yet.
    add_restore(books).await?;
    books.calculate(refuse_while_restore_is_open).await
}

/// The check of [`require_restore_checked`], for a caller that has called [`add_restore`] and reads the books anyway.
pub(super) fn refuse_while_restore_is_open(books: &Books) -> Result<(), Problem> {
    if !books.open::<Notice>()?.iter().any(|it| it.blocks_files()) {
        return Ok(());
    }
    let detail = "the bank may have payout files that were created after the backup; import the statements that show their transfers, and then dismiss the notice `restored`";
    Err(Problem::new(Code::BANK_CHECK_NEEDED, detail))
}

/// The open notices: restores first, and the oldest of each kind first.
pub(super) fn views(books: &Books) -> Result<Vec<BankNoticeView>, Problem> {
    let mut notices = books.open::<Notice>()?;
    notices.sort_by_key(|it| (it.content.kind, it.content.at));
    let view = |notice: Record<Notice>| BankNoticeView {
        entry_id: text::id(notice.id),
        kind: notice.content.kind,
        at: text::time(Timestamp(notice.content.at)),
        order_id: notice.order.map(|order| text::id(order.0)),
        reference: notice.content.reference,
        amount: notice.content.amount,
    };
    Ok(notices.into_iter().take(LISTED_MAX).map(view).collect())
}

impl Record<Notice> {
    pub fn is_open(&self) -> bool {
        self.content.is_open
    }

    /// Whether its dismissal allows payout files again.
    pub fn blocks_files(&self) -> bool {
        self.content.kind == BankNoticeKind::Restored
    }

    pub async fn dismiss(mut self, books: &Books, audit: &AuditContext) -> Result<(), Problem> {
        self.content.is_open = false;
        let about = match self.blocks_files() {
            true => format!("{} notice of a restore", text::id(self.id)),
            false => format!("{} notice", text::id(self.id)),
        };
        let logged = audit.entry(&books.context, "bank.dismiss", about);
        books.save(Some(logged), vec![books.next(&mut self)]).await
    }
}
