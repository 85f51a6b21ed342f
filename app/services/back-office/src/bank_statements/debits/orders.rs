//! Search for the orders of a debit: those that its text names, and those that an equal payment has paid.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use bank::Reference;
use ledger::{Money, OrderId};
use sale::bank_transfer::{Referenced, orders_of};

use super::{Debit, Share, debit_of};
use crate::bank_statements::payments::{self, Booked, ORDERS_MAX, payer};
use crate::bank_statements::records::{Books, Entry, Record, Stage};

fn references(entry: &Record<Entry>) -> Vec<Reference> {
    let mut all = Reference::find_in(&entry.party.text);
    all.extend(entry.content.reference.as_deref().and_then(Reference::parse));
    all
}

fn find(books: &Books, entry: &Record<Entry>, named: &BTreeMap<Reference, Vec<Referenced>>) -> Result<Debit, Problem> {
    let found = references(entry);
    let found = found.iter().filter_map(|it| named.get(it)).flatten();
    let mut orders = BTreeSet::from_iter(found.map(|it| it.order.id.0));
    let (amount, subject) = (entry.content.whole(), entry.content.subject);
    let [by_subject, mut by_payer] = payments::find(books, amount, subject, &entry.party)?;
    // With a fee, a reversal is more than its payment, which the named order then leads to.
    for order in &orders {
        let claim = books.claim(OrderId(*order))?;
        let (paid, subject) = claim.content.payment;
        let paid = Money(paid);
        if paid < amount && paid > Money(claim.content.amount) {
            let party = if payer(&claim.party).is_empty() {
                &entry.party
            } else {
                &claim.party
            };
            by_payer.extend(payments::find(books, paid, subject, party)?.concat());
        }
    }
    orders.extend(by_subject.iter().map(|it| it.0));
    let is_named = !orders.is_empty();
    // A reversal may name only one of the orders that its payment has paid.
    let is_meant = |it: &&Booked| {
        if is_named {
            orders.contains(&it.0)
        } else {
            it.2 == subject
        }
    };
    let meant = BTreeSet::from_iter(by_payer.iter().filter(is_meant).map(|it| it.1));
    if is_named || !meant.is_empty() {
        by_payer.retain(|it| meant.contains(&it.1));
    }
    orders.extend(by_payer.iter().map(|it| it.0));
    orders.extend(entry.order.map(|it| it.0));
    let share = |order| Share {
        order,
        ..Share::default()
    };
    Ok(Debit {
        is_certain: is_named || meant.len() == 1,
        shares: with_exchanges(books, orders)?.into_iter().map(share).collect(),
        ..Debit::default()
    })
}

/// The orders, and then those to which exchanges have carried their money. A refund of these has the old order's
/// reference.
fn with_exchanges(books: &Books, orders: BTreeSet<u128>) -> Result<Vec<u128>, Problem> {
    let (mut all, mut next) = (Vec::from_iter(orders), 0);
    while let Some(id) = all.get(next).filter(|_| next < ORDERS_MAX).map(|it| OrderId(*it)) {
        let mut later: Vec<u128> = books.context.read(id.home(), |ledger, _| {
            let links = ledger.order(id).into_iter().flat_map(|it| it.later_exchanges());
            links.map(|it| it.order.0).collect()
        })?;
        later.retain(|it| !all.contains(it));
        all.extend(later);
        next += 1;
    }
    all.truncate(ORDERS_MAX);
    Ok(all)
}

/// Stores the orders of those debits that have none yet, and marks their claims. Earlier releases have left such debits
/// too.
pub(super) async fn assign(books: &Books, mut entries: Vec<Record<Entry>>) -> Result<Vec<Record<Entry>>, Problem> {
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
