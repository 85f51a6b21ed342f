//! Search for the orders of a debit: those that its text names, and those that an equal payment has paid.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use bank::Reference;
use ledger::OrderId;
use sale::bank_transfer::{Referenced, orders_of};

use super::{Debit, Share, debit_of};
use crate::bank_statements::payments::{self, Booked, ORDERS_MAX};
use crate::bank_statements::records::{Books, Entry, Record, Stage};

fn references(entry: &Record<Entry>) -> Vec<Reference> {
    let mut all = Reference::find_in(&entry.party.text);
    all.extend(
        entry
            .content
            .reference
            .as_deref()
            .and_then(Reference::parse),
    );
    all
}

fn find(
    books: &Books,
    entry: &Record<Entry>,
    named: &BTreeMap<Reference, Vec<Referenced>>,
) -> Result<Debit, Problem> {
    // With each order, whether it is paid.
    let mut orders = BTreeMap::new();
    for found in references(entry)
        .iter()
        .filter_map(|it| named.get(it))
        .flatten()
    {
        orders.insert(found.order.id.0, found.order.was_paid());
    }
    let subject = entry.content.subject;
    let [by_subject, mut by_payer] =
        payments::find(books, entry.content.whole(), subject, &entry.party)?;
    orders.extend(by_subject.iter().map(|it| (it.0, true)));
    let is_named = !orders.is_empty();
    // A reversal may name only one of the orders that its payment has paid.
    let is_meant = |it: &&Booked| match is_named {
        true => orders.contains_key(&it.0),
        false => it.2 == subject,
    };
    let meant = BTreeSet::from_iter(by_payer.iter().filter(is_meant).map(|it| it.1));
    if is_named || !meant.is_empty() {
        by_payer.retain(|it| meant.contains(&it.1));
    }
    orders.extend(by_payer.iter().map(|it| (it.0, true)));
    if let Some(order) = entry.order {
        orders.entry(order.0).or_insert(false);
    }
    let share = |(order, was_paid)| Share {
        order,
        was_paid,
        ..Share::default()
    };
    Ok(Debit {
        is_certain: is_named || meant.len() == 1,
        shares: orders.into_iter().take(ORDERS_MAX).map(share).collect(),
        ..Debit::default()
    })
}

/// Stores the orders of those debits that have none yet, and marks their claims. Earlier releases have left such debits too.
pub(super) async fn assign(
    books: &Books,
    mut entries: Vec<Record<Entry>>,
) -> Result<Vec<Record<Entry>>, Problem> {
    let is_new = |it: &Record<Entry>| it.content.stage.is_none();
    if !entries.iter().any(is_new) {
        return Ok(entries);
    }
    let wanted = Vec::from_iter(entries.iter().filter(|it| is_new(it)).flat_map(references));
    let search = move |books: &Books| orders_of(&books.context, books.house, &wanted);
    let named = books.calculate(search).await?;
    for entry in entries.iter_mut().filter(|it| is_new(it)) {
        let (mut debit, mut records) = (debit_of(books, entry.id)?, Vec::new());
        debit.content = find(books, entry, &named)?;
        let is_linked = entry.has_person();
        for order in debit.content.shares.iter().map(|it| OrderId(it.order)) {
            let mut claim = books.claim(order)?;
            // Without a count, the mark of an earlier release stands for this debit.
            if entry.content.form == 0 && entry.order == Some(order) {
                claim.content.debits.get_or_insert(0);
            }
            claim.content.add_debit();
            if !is_linked && debit.content.shares.len() == 1 {
                entry.follow(order, &claim);
            } else if !is_linked {
                records.extend(entry.mention(books, claim.person(), order));
            }
            records.push(books.next(&mut claim));
        }
        entry.content.stage = Some(Stage::Open);
        records.extend([books.next(entry), books.next(&mut debit)]);
        books.save(None, records).await?;
        books.catch_up().await?;
    }
    Ok(entries)
}
