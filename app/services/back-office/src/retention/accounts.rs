//! Erasure of expired accounts, in batches.

use std::collections::BTreeSet;
use std::time::Duration;

use after_sale::account::corrected_addresses;
use api_types::problem::Problem;
use base::Context;
use base::rejections::unexpected_acceptance;
use catalogue::AuditEntry;
use catalogue::backend::read_people;
use ledger::BuyerId;
use people::limits::ERASED_PER_COMMAND_MAX;
use people::{AccountPeriods, PeopleAcceptance, PeopleCommand};

use super::{Erased, claims};

/// Accounts that are read under one lock.
const PAGE_ACCOUNTS: usize = 256;
/// Accounts for which the orders are read once. They are erased within seconds after that.
const BATCH_ACCOUNTS: usize = 10_000;
/// Leaves the system group to sign-ins.
const COMMAND_PAUSE: Duration = Duration::from_millis(50);

pub(super) async fn erase(
    context: &Context,
    periods: AccountPeriods,
    begin: &AuditEntry,
    erased: &mut Erased,
) -> Result<(), Problem> {
    let awaits_first_command = read_people(&*context.backend, |people, _| {
        people.has_personal_data() && !people.records_activity()
    });
    if awaits_first_command {
        // It starts the periods of the accounts from earlier releases.
        return propose(context, &[], periods, erased).await;
    }
    let mut next = Some(BuyerId(0));
    while next.is_some() {
        let mut batch = BTreeSet::new();
        while let Some(from) = next.filter(|_| batch.len() < BATCH_ACCOUNTS) {
            next = add_expired(context, from, periods, &mut batch);
            tokio::task::yield_now().await;
        }
        if batch.is_empty() {
            continue;
        }
        // Their erasure would take the customer from an order of the box office.
        for address in corrected_addresses::all(context).await? {
            batch.remove(&address.owner);
        }
        claims::remove_claimants(context, &mut batch).await?;
        for persons in Vec::from_iter(batch).chunks(ERASED_PER_COMMAND_MAX) {
            if *erased == Erased::default() {
                context.add_audit_entry(begin.clone()).await?;
            }
            propose(context, persons, periods, erased).await?;
            tokio::time::sleep(COMMAND_PAUSE).await;
        }
    }
    Ok(())
}

/// Adds the expired accounts of one page to `batch`, and returns where the next page begins.
fn add_expired(
    context: &Context,
    from: BuyerId,
    periods: AccountPeriods,
    batch: &mut BTreeSet<BuyerId>,
) -> Option<BuyerId> {
    let now = context.backend.now();
    read_people(&*context.backend, |people, _| {
        let page = people.accounts_from(from, PAGE_ACCOUNTS);
        let is_expired = |person: &BuyerId| people.expired_account(*person, periods, now).is_some();
        batch.extend(page.iter().copied().filter(is_expired));
        page.last()?.0.checked_add(1).map(BuyerId)
    })
}

async fn propose(
    context: &Context,
    persons: &[BuyerId],
    periods: AccountPeriods,
    erased: &mut Erased,
) -> Result<(), Problem> {
    let persons = persons.to_vec();
    let command = PeopleCommand::EraseExpired { persons, periods };
    let PeopleAcceptance::ExpiredErased { inactive, unclaimed } = context.propose_people(command).await? else {
        return Err(unexpected_acceptance());
    };
    erased.inactive_accounts += u64::from(inactive);
    erased.unclaimed_accounts += u64::from(unclaimed);
    Ok(())
}
