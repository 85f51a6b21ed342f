//! Creation and changes of vouchers, for one date or for all.

use std::sync::Arc;

use api_types::problem::Problem;
use api_types::vouchers::{VoucherChange, VoucherRequest, VoucherView};
use base::Context;
use base::auth::AuditContext;
use base::idempotency::RequestKey;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::Timestamp;
use ledger::vouchers::{Voucher, VoucherCodes};
use sale::vouchers::text::letters;

use super::each_date::{change_others, origin, require_same_currency};
use crate::vouchers::change::change_vouchers;
use crate::vouchers::inherit::{copy_to, end_for, is_inherited};
use crate::vouchers::manage;

/// Creates a voucher for an event, and with `all_dates` for the other dates of its production.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    key: RequestKey,
    request: VoucherRequest,
) -> Result<VoucherView, Problem> {
    if !request.all_dates {
        return manage::create(context, caller, audit, event_id, key, request).await;
    }
    let origin = &*origin(context, event_id).await?;
    let (live, audit, key, request) = (&context.live(), &audit, &key, &request);
    let first = manage::create(context, caller, audit.clone(), event_id, key.clone(), request.clone());
    let view = first.await?;
    let create = |date: Arc<EventRecord>| async move {
        if request.discount.amount.or(request.discount.price).is_some() {
            require_same_currency(origin, &date)?;
        }
        let id = text::id(date.plan.event.0);
        manage::create(live, caller, audit.clone(), &id, key.clone(), request.clone()).await
    };
    let dates = change_others(live, &caller, origin, create).await;
    Ok(VoucherView { dates, ..view })
}

/// Changes a voucher, and with `all_dates` the same one of the production's other dates.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    number: &str,
    request: VoucherChange,
) -> Result<VoucherView, Problem> {
    if !request.all_dates {
        return manage::change(context, caller, audit, event_id, number, request).await;
    }
    if request.name.is_some() {
        // Single codes are matched by their name, so a repetition would not find them.
        return Err(Problem::field("name", "a voucher is renamed date by date"));
    }
    let origin = &*origin(context, event_id).await?;
    let first = manage::change(context, caller, audit.clone(), event_id, number, request.clone());
    let view = first.await?;
    let mut voucher = manage::find(origin, view.number)?.clone();
    manage::apply_change(&request, &mut voucher)?;
    let (live, audit) = (&context.live(), &audit);
    let shared = &SharedChange {
        origin,
        voucher,
        request,
        now: live.backend.now(),
    };
    let change = |date: Arc<EventRecord>| async move {
        let about = format!("{} {:?}", text::id(date.plan.event.0), shared.voucher.name);
        let entry = audit.clone().entry(live, "voucher.change", about);
        let edit = |date: &EventRecord, vouchers: &mut Vec<Voucher>| shared.apply(date, vouchers);
        change_vouchers(live, &caller, date.plan.event, &entry, edit).await
    };
    let dates = change_others(live, &caller, origin, change).await;
    Ok(VoucherView { dates, ..view })
}

struct SharedChange<'a> {
    origin: &'a EventRecord,
    /// That of `origin`, after the change.
    voucher: Voucher,
    request: VoucherChange,
    now: Timestamp,
}

impl SharedChange<'_> {
    fn apply(&self, date: &EventRecord, vouchers: &mut Vec<Voucher>) -> Result<(), Problem> {
        let mut same = vouchers.iter_mut().filter(|it| self.is_same(it));
        let Some(known) = same.next() else {
            return self.copy(date, vouchers);
        };
        if same.next().is_some() || known.discount != self.voucher.discount {
            let detail = "this date has another voucher with this code or name";
            return Err(Problem::field("code", detail));
        }
        manage::apply_change(&self.request, known)?;
        if self.request.ends_at.is_some() {
            known.ends_at = known.ends_at.and_then(|end| end_for(end, self.origin, date));
        }
        Ok(())
    }

    fn is_same(&self, other: &Voucher) -> bool {
        match (&self.voucher.codes, &other.codes) {
            (VoucherCodes::Common(ours), VoucherCodes::Common(theirs)) => letters(ours) == letters(theirs),
            (VoucherCodes::Single { .. }, VoucherCodes::Single { .. }) => self.voucher.name == other.name,
            _ => false,
        }
    }

    fn copy(&self, date: &EventRecord, vouchers: &mut Vec<Voucher>) -> Result<(), Problem> {
        if !is_inherited(&self.voucher, self.now) {
            return Ok(());
        }
        require_same_currency(self.origin, date)?;
        let unfit = || Problem::field("seats", "this date has other sections or blocked seats");
        let copy = copy_to(&self.voucher, self.origin, date).ok_or_else(unfit)?;
        manage::append(vouchers, copy)
    }
}
