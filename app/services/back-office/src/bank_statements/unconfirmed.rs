//! Transfers that a lost payout file may have paid.
//!
//! A bank can book a whole file as one debit, which names none of its transfers and may not have been imported yet. So
//! after a restore, each waiting transfer stays out of new files until a clerk has confirmed that it is unpaid. Its
//! payout can be recorded.

use api_types::bank::BankParty;
use api_types::problem::Problem;
use base::auth::AuditContext;
use catalogue::text;
use ledger::Timestamp;
use people::limits::BANK_RECORDS_PER_COMMAND_MAX;
use serde::{Deserialize, Serialize};

use super::files::Payouts;
use super::records::{Books, Content, Record, Transfer};

#[derive(Serialize, Deserialize)]
pub(super) struct Unconfirmed {
    pub is_open: bool,
}

impl Content for Unconfirmed {
    const TAG: u8 = 13;

    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        (!self.is_open).then_some(now)
    }
}

/// The transfer of a debt has no lasting id before it is stored, so its order stands for it.
fn id_for(books: &Books, transfer: &Record<Transfer>) -> u128 {
    books.id_of(&match transfer.order.filter(|_| transfer.content.is_debt) {
        Some(order) => format!("unconfirmed debt {}", order.0),
        None => format!("unconfirmed return {}", transfer.id),
    })
}

/// The id by which a clerk confirms a transfer, if it needs that.
pub(super) fn of(books: &Books, transfer: &Record<Transfer>) -> Result<Option<u128>, Problem> {
    let record = books.get::<Unconfirmed>(id_for(books, transfer))?;
    Ok(record.filter(|it| it.content.is_open).map(|it| it.id))
}

/// Holds all transfers that are in no file. It has to succeed before payout files are allowed again.
pub(super) async fn hold(books: &Books) -> Result<(), Problem> {
    books.catch_up_orders().await?;
    let find = move |books: &Books| -> Result<_, Problem> {
        let payouts = Payouts::load(books, &[])?;
        let mut records = Vec::new();
        for id in payouts.unfiled().map(|it| id_for(books, it)) {
            let mut record = Record::new(id, Unconfirmed { is_open: true }, BankParty::default());
            if let Some(stored) = books.get(id)? {
                record.succeed(&stored);
            }
            records.push(books.next(&mut record));
        }
        // An order can have two stored transfers.
        records.sort_by_key(|it| it.id);
        records.dedup_by_key(|it| it.id);
        Ok(records)
    };
    let records = books.calculate(find).await?;
    for part in records.chunks(BANK_RECORDS_PER_COMMAND_MAX) {
        books.save(None, part.to_vec()).await?;
    }
    Ok(())
}

/// Lets the next file have the transfer.
pub(super) async fn confirm(
    books: &Books,
    audit: &AuditContext,
    mut record: Record<Unconfirmed>,
) -> Result<(), Problem> {
    record.content.is_open = false;
    let about = format!("{} hold of a transfer", text::id(record.id));
    let logged = audit.entry(&books.context, "bank.dismiss", about);
    let records = vec![books.next(&mut record)];
    books.save(Some(logged), records).await
}
