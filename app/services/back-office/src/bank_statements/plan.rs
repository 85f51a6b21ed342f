//! Comparison of a file's lines with the stored entries and with the orders. It changes nothing, so the preview uses it
//! too.

use std::borrow::Cow;
use std::collections::btree_map::Entry::{Occupied, Vacant};
use std::collections::{BTreeMap, BTreeSet};

use api_types::bank::{BankImport, BankParty, BankReason};
use api_types::problem::{Code, Problem};
use bank::Reference;
use ledger::{BuyerId, Money, OrderId};
use sale::bank_transfer::{Referenced, orders_of};
use sale::outflows::payout_files::unchecked_since;

use super::booking::{begin, obstacle, relate};
use super::lines::Line;
use super::payments;
use super::records::{Books, Entry, KEPT_MS, OrderBankState, Record, Stage, Transfer};

/// Transactions with the same key. Each line is compared with all of them.
const EQUAL_MAX: usize = 1_000;
/// A line's day has ended in every time zone this long after its start in UTC.
const DAY_END_MS: u64 = 36 * 3_600_000;

/// An entry that has to be stored, or whose booking has to be finished.
pub(super) struct Step {
    pub entry: Record<Entry>,
    /// Stored together with the entry.
    pub claim: Option<Record<OrderBankState>>,
    /// Also stored with it: a transfer that the bank has made, and that must not enter a file again.
    pub transfer: Option<Record<Transfer>>,
    /// The orders and buyers that a line names, if there are several.
    pub mentions: Vec<(BuyerId, OrderId)>,
    pub is_new: bool,
    /// Whether the entry differs from the stored one.
    pub is_changed: bool,
    /// The last statement that has had the entry.
    statement: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineResult {
    Ignored,
    TooOld,
    /// With the id of its new or known entry.
    Entry(u128),
}

pub(super) struct Plan {
    pub steps: Vec<Step>,
    /// One for each line.
    pub results: Vec<LineResult>,
    /// Only `ignored` and `too_old`.
    pub counts: BankImport,
    /// Open payout files that the bank has carried out.
    pub sent_files: BTreeSet<u128>,
    /// Removed transfers that the bank has made from an earlier download, by their id.
    pub made: BTreeMap<u128, Record<Transfer>>,
}

struct Planner<'a> {
    books: &'a Books,
    orders: BTreeMap<Reference, Vec<Referenced>>,
    /// As they are after the steps so far.
    claims: BTreeMap<OrderId, OrderBankState>,
    closed_transfers: BTreeSet<u128>,
}

/// The stored and planned entries by their key.
type Equals<'a> = BTreeMap<Cow<'a, str>, Vec<Step>>;

pub(super) fn plan(books: &Books, lines: &[Line]) -> Result<Plan, Problem> {
    let references: BTreeSet<&Reference> = lines.iter().flat_map(|it| &it.references).collect();
    let references: Vec<Reference> = references.into_iter().cloned().collect();
    let mut planner = Planner {
        books,
        orders: orders_of(&books.context, books.house, &references)?,
        claims: BTreeMap::new(),
        closed_transfers: BTreeSet::new(),
    };
    let (mut counts, mut sent_files, mut made) = (BankImport::default(), BTreeSet::new(), BTreeMap::new());
    let mut equals = Equals::new();
    let (now, returnable) = (books.context.backend.now(), returnable(books, lines)?);
    let (mut results, mut unknown) = (vec![LineResult::Ignored; lines.len()], Vec::new());
    let backup = unchecked_since(&books.context, books.house)?;
    for (index, line) in lines.iter().enumerate() {
        if line.day + KEPT_MS <= now.0 {
            counts.too_old += 1;
            results[index] = LineResult::TooOld;
            continue;
        }
        let is_ignored = match line.transfer.filter(|_| line.is_debit) {
            // After a restore, a transfer that the bank has made can be unknown, or without its file.
            Some(id) => books.get::<Transfer>(id)?.is_some_and(|transfer| {
                let file = transfer.content.file.filter(|_| transfer.content.is_open);
                sent_files.extend(file.map(|(id, _)| id));
                if file.is_some() && transfer.content.is_removed {
                    made.insert(id, transfer.clone());
                }
                transfer.content.file.is_some()
            }),
            // A bank can book a lost payout file as one debit that names none of its transfers.
            None if backup.is_some_and(|at| at.0 < line.day + DAY_END_MS) => false,
            None => {
                line.is_debit
                    && !line.is_reversal
                    && planner.named(line).is_empty()
                    && !returnable.contains(&(line.party.iban.clone(), line.amount))
                    && !has_paid_an_order(books, line)?
            }
        };
        if is_ignored || line.amount.is_zero() {
            counts.ignored += 1;
        } else if let Some(step) = recognize(stored(books, &mut equals, &line.key)?, line, false) {
            results[index] = LineResult::Entry(step.entry.id);
        } else {
            unknown.push(index);
        }
    }
    // Several lines can share an earlier key. A payment whose order is booked is then the one that was imported.
    let mut earlier = Vec::new();
    for &index in unknown.iter().filter(|it| !lines[**it].earlier_keys.is_empty()) {
        let claim = planner.named(&lines[index]).first().map(|it| books.claim(it.order.id));
        earlier.push((!claim.transpose()?.is_some_and(|it| it.content.is_taken), index));
    }
    earlier.sort_unstable();
    for (_, index) in earlier {
        let line = &lines[index];
        // That of release 0.5 is the first one, and the least specific.
        for key in line.earlier_keys.iter().rev() {
            if let Some(step) = recognize(stored(books, &mut equals, key)?, line, true) {
                results[index] = LineResult::Entry(step.entry.id);
                planner.read_again(step, line)?;
                break;
            }
        }
    }
    unknown.retain(|index| results[*index] == LineResult::Ignored);
    for index in unknown {
        let line = &lines[index];
        if let Some(id) = recognize_by_other_reading(books, &mut equals, line)? {
            results[index] = LineResult::Entry(id);
            continue;
        }
        let steps = stored(books, &mut equals, &line.key)?;
        if let Some(step) = recognize(steps, line, false) {
            results[index] = LineResult::Entry(step.entry.id);
        } else if steps.len() < EQUAL_MAX {
            let id = entry_id(books, &line.key, steps.len());
            results[index] = LineResult::Entry(id);
            steps.push(planner.step(id, line)?);
        } else {
            let detail = format!("more than {EQUAL_MAX} payments have the same date, amount and payer");
            return Err(Problem::new(Code::STATEMENT_INVALID, detail).with("reason", "too_large"));
        }
    }
    let steps = equals.into_values().flatten();
    let steps = steps.filter(|it| it.is_changed || it.statement.is_some() && it.entry.is_being_booked());
    let mut steps: Vec<Step> = steps.collect();
    // If the import is interrupted, the stored reversals still keep their payments from being booked.
    steps.sort_by_key(|step| step.entry.content.reason != BankReason::Reversal);
    Ok(Plan {
        steps,
        results,
        counts,
        sent_files,
        made,
    })
}

/// Whether a payment with the amount of a debit, and with its payer or its references, has paid an order.
fn has_paid_an_order(books: &Books, line: &Line) -> Result<bool, Problem> {
    let found = payments::find(books, line.amount, line.subject, &line.party)?;
    let link = books.payer_link(&line.party.iban, line.amount)?;
    Ok(found.iter().any(|it| !it.is_empty()) || link.order.is_some())
}

/// IBAN and amount of the payments that a clerk can return. Tables do not mark reversals, so an equal debit counts as
/// one.
fn returnable(books: &Books, lines: &[Line]) -> Result<BTreeSet<(String, Money)>, Problem> {
    let credits = lines.iter().filter(|line| !line.is_debit);
    let mut all: BTreeSet<_> = credits.map(|it| (it.party.iban.clone(), it.amount)).collect();
    let (entries, transfers) = (books.open::<Entry>()?, books.open::<Transfer>()?);
    all.extend(entries.into_iter().map(|it| (it.party.iban, Money(it.content.rest))));
    let waiting = transfers.into_iter().filter(|it| it.content.file.is_none());
    all.extend(waiting.map(|it| (it.party.iban, Money(it.content.cents))));
    all.retain(|(iban, _)| !iban.is_empty());
    Ok(all)
}

/// Equal transactions are numbered from 0.
fn entry_id(books: &Books, key: &str, number: usize) -> u128 {
    books.id_of(&format!("entry {number} {key}"))
}

/// The entries with a key. The stored ones are read at the first call.
fn stored<'a, 'k>(
    books: &Books,
    equals: &'a mut Equals<'k>,
    key: impl Into<Cow<'k, str>>,
) -> Result<&'a mut Vec<Step>, Problem> {
    let key = key.into();
    let steps = match equals.entry(key.clone()) {
        Occupied(known) => return Ok(known.into_mut()),
        Vacant(new) => new.insert(Vec::new()),
    };
    while let Some(entry) = books.get(entry_id(books, &key, steps.len()))? {
        steps.push(Step {
            entry,
            claim: None,
            transfer: None,
            mentions: Vec::new(),
            is_new: false,
            is_changed: false,
            statement: None,
        });
    }
    Ok(steps)
}

/// The entry that a line repeats, which learns what the line knows. Two lines of one statement are two payments, and so
/// are lines with different ids of the bank. An earlier key does not find entries of the line's own mapping, which are
/// other transactions.
fn recognize<'a>(steps: &'a mut [Step], line: &Line, is_earlier_key: bool) -> Option<&'a mut Step> {
    let bank_id = |step: &Step| step.entry.content.bank_id;
    let is_other = |step: &Step| is_earlier_key && step.entry.content.form == line.form;
    let unused = steps
        .iter_mut()
        .filter(|it| it.statement != Some(line.statement) && !is_other(it));
    let possible = unused.filter(|it| line.bank_id == 0 || [0, line.bank_id].contains(&bank_id(it)));
    // Under a key without the reference, the entries of several orders are equal.
    let distance = |step: &Step| match &step.entry.content.reference {
        Some(own) if line.references.iter().any(|it| it.as_str() == own) => 0,
        None => 1,
        Some(_) => 2,
    };
    let step = possible.min_by_key(|it| (bank_id(it) != line.bank_id, distance(it)))?;
    step.statement = Some(line.statement);
    let entry = &mut step.entry.content;
    if entry.bank_id == 0 && line.bank_id != 0 {
        (entry.bank_id, step.is_changed) = (line.bank_id, true);
    }
    // A clerk has dismissed it without the bank's mark, which a table lacks.
    if line.is_marked() && !entry.is_marked && entry.rest == 0 && entry.stage == Some(Stage::Dismissing) {
        (entry.rest, entry.stage, step.is_new) = (line.amount.0, None, true);
        step.entry.party = line.party.clone();
    }
    if line.is_marked() && entry.rest > 0 && !entry.is_marked {
        (entry.is_marked, step.is_changed) = (true, true);
    }
    Some(step)
}

/// The id of a stored entry that the line repeats, and whose file was decoded differently.
fn recognize_by_other_reading(books: &Books, equals: &mut Equals<'_>, line: &Line) -> Result<Option<u128>, Problem> {
    for key in line.keys_of_other_readings() {
        // A line has dozens of these keys, so only those with entries are kept in memory.
        if books.get::<Entry>(entry_id(books, &key, 0))?.is_some()
            && let Some(step) = recognize(stored(books, equals, key)?, line, false)
        {
            return Ok(Some(step.entry.id));
        }
    }
    Ok(None)
}

impl Line {
    fn is_marked(&self) -> bool {
        self.is_debit && self.is_reversal
    }
}

impl Planner<'_> {
    /// The best order for each reference of a line.
    fn named(&self, line: &Line) -> Vec<&Referenced> {
        let references = line.references.iter();
        references.filter_map(|it| self.orders.get(it)?.first()).collect()
    }

    /// Plans a listed payment anew whose reference an earlier reading has missed.
    fn read_again(&mut self, step: &mut Step, line: &Line) -> Result<(), Problem> {
        let entry = &step.entry.content;
        if entry.reason == BankReason::Unknown && Money(entry.rest) == line.amount && !self.named(line).is_empty() {
            let mut new = self.step(step.entry.id, line)?;
            new.entry.succeed(&step.entry);
            new.entry.content.form = entry.form;
            *step = new;
        }
        Ok(())
    }

    fn step(&mut self, id: u128, line: &Line) -> Result<Step, Problem> {
        let transfer = self.close_transfer(line)?;
        let named = self.named(line);
        let is_return = line.is_reversal || line.transfer.is_some();
        let content = Entry {
            day: line.day,
            rest: line.amount.0,
            currency: line.currency.clone(),
            bank_id: line.bank_id,
            reason: match named.len() {
                _ if line.is_debit => BankReason::Reversal,
                _ if is_return => BankReason::Returned,
                0 => BankReason::Unknown,
                _ => BankReason::Several,
            },
            reference: None,
            price: None,
            amount: line.amount.0,
            subject: line.subject,
            form: line.form,
            is_marked: line.is_marked(),
            stage: None,
            restores: None,
            mentions: 0,
            is_relisted: false,
            is_pooled: false,
        };
        let mut step = Step {
            entry: Record::new(id, content, line.party.clone()),
            claim: None,
            transfer,
            mentions: match named.len() {
                1 => Vec::new(),
                _ => named.iter().map(|it| (it.order.buyer, it.order.id)).collect(),
            },
            is_new: true,
            is_changed: true,
            statement: Some(line.statement),
        };
        let (order, id) = match named[..] {
            [Referenced { order, .. }] => (Some(order), Some(order.id)),
            [] if line.is_debit => (None, self.books.payer_link(&line.party.iban, line.amount)?.order),
            _ => (None, None),
        };
        let Some(id) = id else {
            return Ok(step);
        };
        let (entry, mut claim) = (&mut step.entry, self.books.claim(id)?);
        if let Some(planned) = self.claims.get(&id) {
            claim.content = planned.clone();
        }
        entry.follow(id, &claim);
        let standing = order
            .map(|order| relate(&self.books.context, entry, order))
            .transpose()?;
        match order.zip(standing) {
            _ if line.is_debit && !claim.content.has_debit => claim.content.expect_debit(),
            Some((order, standing)) if !line.is_debit && !is_return => {
                let reason = if claim.content.has_debit {
                    Some(BankReason::Reversed)
                } else {
                    obstacle(&entry.content, &claim.content, standing)
                };
                if let Some(reason) = reason {
                    entry.content.reason = reason;
                    return Ok(step);
                }
                begin(entry, &mut claim, order);
            }
            _ => return Ok(step),
        }
        self.claims.insert(id, claim.content.clone());
        step.claim = Some(claim);
        Ok(step)
    }

    /// The transfer that a debit names. An unknown one is stored too, because returning its entry again would give it
    /// the same id.
    fn close_transfer(&mut self, line: &Line) -> Result<Option<Record<Transfer>>, Problem> {
        let id = line
            .transfer
            .filter(|id| line.is_debit && self.closed_transfers.insert(*id));
        let Some(id) = id else {
            return Ok(None);
        };
        let new = || Record::new(id, Transfer::default(), BankParty::default());
        let mut transfer = self.books.get(id)?.unwrap_or_else(new);
        transfer.close();
        Ok(Some(transfer))
    }
}
