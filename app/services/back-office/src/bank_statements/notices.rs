//! Notices about the consequences of a repair or a restore. They stay listed until a clerk dismisses them.

use api_types::bank::{BankNoticeKind, BankNoticeView, BankParty, LISTED_MAX};
use api_types::orders::Price;
use api_types::problem::Problem;
use base::auth::AuditContext;
use catalogue::text;
use ledger::{OrderId, Timestamp};
pub(super) use sale::outflows::payout_files::Notice;
use sale::outflows::payout_files::{NOTICE_TAG, due_notice};

use super::records::{Books, Content, Record};

impl Content for Notice {
    const TAG: u8 = NOTICE_TAG;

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

/// Gives a house with a bank account the notice of a restore that has just happened.
pub(super) async fn add_restore(books: &Books) -> Result<(), Problem> {
    let Some((id, at)) = due_notice(&books.context, books.house) else {
        return Ok(());
    };
    let notice = Notice {
        kind: BankNoticeKind::Restored,
        at: at.0,
        reference: None,
        amount: None,
        is_open: true,
    };
    add(books, Record::new(id, notice, BankParty::default())).await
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
        let about = if self.blocks_files() {
            format!("{} notice of a restore", text::id(self.id))
        } else {
            format!("{} notice", text::id(self.id))
        };
        let logged = audit.entry(&books.context, "bank.dismiss", about);
        books.save(Some(logged), vec![books.next(&mut self)]).await
    }
}
