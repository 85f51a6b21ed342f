//! Payout files that a restore may have lost. The bank still pays them, and their debts look open.
//!
//! Each house with a bank account gets a notice of the restore among its bank records. Until a clerk has dismissed it,
//! nothing that a file can have paid is paid out.

use api_types::bank::BankNoticeKind;
use api_types::debts::HoldReason;
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::{read_catalogue, read_people};
use catalogue::restores::{RECONCILE_ACTION, RECOVER_ACTION, RESTORE_ACTION, SKIP_ACTION};
use ledger::Timestamp;
use people::HouseId;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

use super::hold;

/// The content of a bank record about a consequence of a repair or a restore. Its JSON is persisted.
#[derive(Serialize, Deserialize)]
pub struct Notice {
    pub kind: BankNoticeKind,
    /// [`BankNoticeView::at`](api_types::bank::BankNoticeView::at) in ms.
    pub at: u64,
    pub reference: Option<String>,
    pub amount: Option<Price>,
    pub is_open: bool,
}

/// The first byte of the plain text of a [`Notice`].
pub const NOTICE_TAG: u8 = 11;

/// The id and the time of the notice that a house with a bank account needs while a restore or recovery is not
/// reconciled.
pub fn due_notice(context: &Context, house: HouseId) -> Option<(u128, Timestamp)> {
    let (restore, at) = read_catalogue(&*context.backend, |catalogue| {
        if !catalogue.awaits_reconciliation() || catalogue.house(house)?.bank_account.is_none() {
            return None;
        }
        let mut records = catalogue.audit_log().records().rev();
        records.find_map(|record| match record.entry.action.as_str() {
            RESTORE_ACTION | RECOVER_ACTION => Some(Some((record.entry.id, record.at))),
            RECONCILE_ACTION | SKIP_ACTION => Some(None),
            _ => None,
        })?
    })?;
    let name = format!("{} restore {restore}", house.0);
    Some((context.config.people.bank_record_id(&name), at))
}

/// The time of the oldest backup whose restore no clerk of the house has checked yet, also if its notice is not stored
/// yet.
pub fn unchecked_since(context: &Context, house: HouseId) -> Result<Option<Timestamp>, Problem> {
    let due = due_notice(context, house);
    let (mut times, sealed) = read_people(&*context.backend, |people, _| {
        let due = due.filter(|(id, _)| people.bank_record(house, *id).is_none());
        // A house can have thousands of open transfers, which need not be decrypted.
        let open = people.open_bank_records(house);
        let open = open.filter(|it| it.order.is_none() && it.party.is_empty());
        let sealed = Vec::from_iter(open.map(|it| it.content.clone()));
        (Vec::from_iter(due.map(|(_, at)| at)), sealed)
    });
    let unreadable = || Problem::new(Code::INTERNAL, "a bank record cannot be read");
    for content in sealed {
        let plain = context.config.people.open(Purpose::BankRecord, &content);
        if let Some(json) = plain.ok_or_else(unreadable)?.strip_prefix(&[NOTICE_TAG]) {
            let notice: Notice = serde_json::from_slice(json).map_err(|_| unreadable())?;
            times.extend((notice.kind == BankNoticeKind::Restored).then_some(Timestamp(notice.at)));
        }
    }
    Ok(times.into_iter().min())
}

/// The check before a file is created. A file also returns payments that belong to no order.
///
/// # Errors
/// `BANK_CHECK_NEEDED` until a clerk has dismissed the notice of each restore.
pub fn check(context: &Context, house: HouseId) -> Result<(), Problem> {
    match unchecked_since(context, house)? {
        Some(_) => Err(hold::problem(HoldReason::PayoutFiles)),
        None => Ok(()),
    }
}
