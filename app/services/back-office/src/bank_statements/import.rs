//! Import of a statement file, and its preview.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::bank::{BankEntryView, BankImport, BankImportQuery, BankReason, LISTED_MAX};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, ChosenHouse};
use base::clients::Client;
use base::identity::Caller;
use bytes::Bytes;
use catalogue::text;
use people::limits::BANK_RECORDS_PER_COMMAND_MAX;

use super::lines::{Line, Upload};
use super::plan::{Plan, Step, plan};
use super::records::{Books, Entry};
use super::{booking, debits, files, lines, mappings, totals};
use crate::batch::TimeBudget;

/// Entries that are stored by one command, and booked at the same time.
const STEPS_AT_ONCE: usize = 100;
/// How often the file is compared anew after a concurrent import has changed its entries.
const ROUNDS_MAX: usize = 8;

/// What a request has done with each entry. An exact match has no reason.
type Results = BTreeMap<u128, BankEntryView>;

/// Everything that can be checked before the file is received.
pub async fn authorize(context: &Context, caller: &Caller, chosen: ChosenHouse) -> Result<Books, Problem> {
    let books = Books::of(context, caller, chosen, &[]).await?;
    books.require_no_repair()?;
    books.account().map(|_| books)
}

/// Books the exact matches of a file, and lists the other entries that concern the house.
///
/// # Errors
/// `STATEMENT_INVALID` changes nothing. After any other error, sending the file again finishes the import.
pub async fn import(
    books: Books,
    client: Client,
    audit: AuditContext,
    query: BankImportQuery,
    file: Bytes,
) -> Result<BankImport, Problem> {
    let (budget, owned) = (TimeBudget::start(), books.clone());
    let permit = books.context.admit_upload(client.0).await?;
    let is_preview = query.dry_run == Some(true);
    let read = permit.read(move || lines::read(&owned, &file, &query));
    let Upload {
        lines,
        pending,
        table,
        stated,
    } = read.await??;
    let (lines, mut results, mut rounds) = (Arc::new(lines), Results::new(), 0);
    loop {
        books.catch_up_orders().await?;
        let shared = lines.clone();
        let mut plan = books.calculate(move |books| plan(books, &shared)).await?;
        rounds += 1;
        if is_preview {
            let steps = plan.steps.iter().filter(|step| step.is_reported());
            results.extend(steps.map(|step| (step.entry.id, step.expected(&books))));
        } else {
            let work = async {
                if let Some((layout, mapping)) = &stated {
                    mappings::keep(&books, &audit, layout, mapping).await?;
                }
                if results.is_empty() && !plan.steps.is_empty() {
                    let (house, count) = (text::id(books.house.0), plan.steps.len());
                    let about = format!("house {house} entries {count}");
                    let entry = audit.entry(&books.context, "bank.import", about);
                    books.context.add_audit_entry(entry).await?;
                }
                carry_out(&books, &audit, &budget, &mut plan, &mut results).await
            };
            match Box::pin(work).await {
                Err(problem) if problem.code() == Code::BANK_ENTRY_CHANGED && rounds < ROUNDS_MAX => {
                    continue;
                }
                result => result?,
            }
        }
        let flow = |is_debit| {
            let all = lines.iter().zip(&plan.results);
            let wanted = all.filter(|(line, _): &(&Line, _)| line.is_debit == is_debit);
            totals::flow(wanted, is_preview.then_some(&results), books.with_party)
        };
        let (money_in, money_out) = (flow(false), flow(true));
        return Ok(BankImport {
            pending,
            money_in,
            money_out,
            table,
            ..report(plan, results, lines.len())
        });
    }
}

impl Step {
    fn is_reported(&self) -> bool {
        self.is_new || self.entry.is_being_booked()
    }

    fn expected(&self, books: &Books) -> BankEntryView {
        let mut view = self.entry.view(books);
        if self.entry.is_being_booked() {
            (view.reason, view.actions) = (None, Vec::new());
        }
        view
    }
}

/// Removes the steps that it has carried out from the plan.
async fn carry_out(
    books: &Books,
    audit: &AuditContext,
    budget: &TimeBudget,
    plan: &mut Plan,
    results: &mut Results,
) -> Result<(), Problem> {
    // Each request makes progress, however long the comparison has taken.
    while !plan.steps.is_empty() && (results.is_empty() || !budget.is_over()) {
        let mut room = BANK_RECORDS_PER_COMMAND_MAX;
        let fits = |step: &&Step| {
            room = room.saturating_sub(3 + step.mentions.len().min(100));
            room > 0
        };
        let count = plan.steps.iter().take(STEPS_AT_ONCE).take_while(fits).count();
        let (mut steps, mut records) = (Vec::from_iter(plan.steps.drain(..count)), Vec::new());
        for step in steps.iter_mut().filter(|step| step.is_changed) {
            for (buyer, order) in &step.mentions {
                records.extend(step.entry.mention(books, Some(*buyer), *order));
            }
            if let Some(claim) = step.claim.as_mut().filter(|_| step.entry.is_being_booked()) {
                claim.content.clerk = Some(audit.caller.person.0);
            }
            records.push(books.next(&mut step.entry));
            records.extend(step.claim.as_mut().map(|claim| books.next(claim)));
            records.extend(step.transfer.as_mut().map(|it| books.next(it)));
        }
        books.save(None, records).await?;
        steps.retain(Step::is_reported);
        let (mut bookings, listed): (Vec<_>, Vec<_>) = steps.into_iter().partition(|step| step.entry.is_being_booked());
        results.extend(listed.iter().map(|step| (step.entry.id, step.expected(books))));
        let booked: Vec<_> = bookings.iter().map(|step| step.expected(books)).collect();
        let mut entries: Vec<_> = bookings.iter_mut().map(|step| &mut step.entry).collect();
        let obstacles = booking::finish(books, audit, &mut entries).await?;
        for ((entry, obstacle), booked) in entries.iter().zip(obstacles).zip(booked) {
            let view = obstacle.map_or(booked, |_| entry.view(books));
            results.insert(entry.id, view);
        }
    }
    // If a clerk has confirmed one as unpaid meanwhile, this fails, and the next round lists its debit.
    for transfer in std::mem::take(&mut plan.made).into_values() {
        files::settle(books, audit, transfer).await?;
    }
    for file in plan.sent_files.clone() {
        files::close_file(books, audit, file).await?;
    }
    Box::pin(debits::advance(books, audit)).await?;
    for (id, view) in results
        .iter_mut()
        .filter(|it| it.1.reason == Some(BankReason::Reversal))
    {
        if let Some(entry) = books.get::<Entry>(*id)?.filter(|it| it.content.rest > 0) {
            *view = debits::view(books, &entry)?;
        }
    }
    Ok(())
}

fn report(plan: Plan, results: Results, lines: usize) -> BankImport {
    let left = plan
        .steps
        .iter()
        .filter(|it| it.is_reported() && !results.contains_key(&it.entry.id));
    let mut report = BankImport {
        unfinished: left.count(),
        entries: results.into_values().collect(),
        ..plan.counts
    };
    for entry in &report.entries {
        match entry.reason {
            None => report.booked += 1,
            Some(BankReason::Unfinished) => report.unfinished += 1,
            Some(_) => report.listed += 1,
        }
    }
    let others = report.booked + report.listed + report.unfinished + report.ignored + report.too_old;
    report.known = lines.saturating_sub(others);
    report
        .entries
        .sort_by_cached_key(|it| (it.reason.is_none(), it.date.clone()));
    report.entries.truncate(LISTED_MAX);
    report
}
