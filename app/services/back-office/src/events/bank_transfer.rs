//! An event's terms for bank transfer at the checkout. Orders that wait for a transfer keep their deadlines when the
//! terms change.

use std::ops::RangeInclusive;

use api_types::bank_transfer::{TransferTerms, TransferTermsView};
use api_types::problem::Problem;
use api_types::versions::VersionQuery;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, versions};
use catalogue::{EventRecord, text};
use ledger::events::{BankTransferTerms, EventRules};
use ledger::quotas::Counter;
use sale::bank_transfer::unavailable;

use super::production::catch_up;
use crate::rules::change_rules;

/// The terms, and the tickets that wait for a transfer.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<TransferTermsView, Problem> {
    let record = context.event(parse_event_id(id)?)?;
    context.require(&caller, Task::Sale, &record)?;
    view(context, &record)
}

/// Offers bank transfer, or changes its terms.
pub async fn set(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: VersionQuery,
    terms: TransferTerms,
) -> Result<TransferTermsView, Problem> {
    change(context, caller, audit, id, query.expected_version, Some(terms)).await
}

/// Ends the offer.
pub async fn remove(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
) -> Result<TransferTermsView, Problem> {
    change(context, caller, audit, id, None, None).await
}

async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    expected: Option<u64>,
    wanted: Option<TransferTerms>,
) -> Result<TransferTermsView, Problem> {
    let event = parse_event_id(id)?;
    let state = if wanted.is_some() { "on" } else { "off" };
    let about = format!("{} {state}", text::id(event.0));
    let entry = audit.entry(context, "event.bank_transfer", about);
    if expected.is_some() {
        catch_up(context).await?;
    }
    let edit = |record: &EventRecord, rules: &mut EventRules| {
        versions::require(expected, record.plan.version)?;
        let terms = wanted.map(|terms| read(context, record, terms));
        rules.bank_transfer = terms.transpose()?;
        Ok(())
    };
    let (record, ()) = change_rules(context, &caller, event, &entry, edit).await?;
    view(context, &record)
}

fn read(context: &Context, record: &EventRecord, terms: TransferTerms) -> Result<BankTransferTerms, Problem> {
    let check = |field: &'static str, value: u32, range: RangeInclusive<u32>| {
        let refusal = || Problem::field(field, format!("{} to {}", range.start(), range.end()));
        range.contains(&value).then_some(()).ok_or_else(refusal)
    };
    check("days_to_pay", terms.days_to_pay.into(), 1..=30)?;
    check("ends_days_before", terms.ends_days_before.into(), 2..=365)?;
    check("unpaid_seats_max", terms.unpaid_seats_max, 1..=1_000_000)?;
    let house = context.house_of(record);
    if house.is_none_or(|house| house.bank_account.is_none()) {
        return Err(unavailable("no_account", "set the house's bank_account first"));
    }
    Ok(BankTransferTerms {
        days_to_pay: terms.days_to_pay,
        ends_days_before: terms.ends_days_before,
        unpaid_seats_max: terms.unpaid_seats_max,
    })
}

fn view(context: &Context, record: &EventRecord) -> Result<TransferTermsView, Problem> {
    let plan = &record.plan;
    Ok(TransferTermsView {
        version: plan.version,
        terms: plan.rules.bank_transfer.map(TransferTerms::from),
        unpaid_seats: context.read(plan.first_shard(), |ledger, _| {
            ledger.count(plan.event, Counter::BankTransfers)
        })?,
    })
}
