//! The rounds in which repaired shards are compared with the others and with the payment provider ([`ledger::repair`]).

use std::collections::BTreeSet;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, blocking};
use catalogue::CatalogueCommand;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::repairs::{FINDING_BYTES_MAX, Finding};
use cluster::route::{own_shards, registrar};
use futures::future::BoxFuture;
use ledger::command::RepairStep;
use ledger::repair::{ProviderPayment, Round, next_round};
use ledger::{Command, Ledger, ShardId, Timestamp};
use payments::ProviderState;

use super::{PAYMENT_AGE_MS_MAX, Returned, accounts, credit, findings, list_payments};
use crate::holders::resales::reschedule_resales;

const FINDINGS_PER_COMMAND_MAX: usize = 200;
/// Rounds after which a repair reports that it is stuck, and begins again with the provider's list.
const ROUNDS_MAX: usize = 1_000;
/// Pause after a round that has to wait for another shard.
const ROUND_PAUSE: Duration = Duration::from_millis(20);
const DEADLINE: Duration = Duration::from_secs(5);

/// The reason why a repair cannot go on.
#[derive(Debug)]
pub struct RepairWait {
    /// What it waits for, for operators and alerts, such as `payment account eu` or `shard 3`.
    pub cause: String,
    pub problem: Problem,
}

impl From<Problem> for RepairWait {
    fn from(problem: Problem) -> Self {
        let cause = "agreement of the shards".to_owned();
        Self { cause, problem }
    }
}

/// The comparison of the houses' bank records with the shards. The back office has these records (ADR 0140).
pub trait BankRecords: Sync {
    /// Lists the waiting bank transfers that the steps of a round end, or that a shard lacks when they open it.
    fn before_steps<'a>(&'a self, steps: &'a [(ShardId, RepairStep)]) -> BoxFuture<'a, Result<(), Problem>>;

    /// Records the bookings, payouts and debits that the open shards lack, or lists them for a clerk. It can be
    /// repeated.
    fn compare(&self) -> BoxFuture<'_, Result<(), Problem>>;
}

/// Reconciles and opens all shards that are being repaired.
///
/// # Errors
/// The provider or a group has not answered. The call has to be repeated, and continues where it has stopped.
pub async fn repair_shards(context: &Context, bank: &dyn BankRecords) -> Result<(), RepairWait> {
    let closed = closed_shards(&copy_ledgers(context).await?);
    let listed = list_own_payments(context, &closed).await?;
    let payments: Vec<_> = listed.iter().filter_map(provider_payment).collect();
    let mut rejected = None;
    for _ in 0..ROUNDS_MAX {
        let ledgers = copy_ledgers(context).await?;
        let now_closed = closed_shards(&ledgers);
        if now_closed.is_empty() {
            let generations = Vec::from_iter(ledgers.into_iter().map(|it| it.generation()));
            return end_repair(context, bank, &generations).await;
        }
        if !now_closed.iter().all(|shard| closed.contains(shard)) {
            return Err(not_ready("a further shard is being repaired".to_owned()).into());
        }
        if install_plans(context, &ledgers).await? {
            continue;
        }
        let payments = payments.clone();
        let plan = move || next_round(&Vec::from_iter(&ledgers), &payments, registrar);
        let round = blocking::run(plan).await;
        let round = round.ok_or_else(|| Problem::new(Code::INTERNAL, "a round has failed"))?;
        if record_findings(context, &round).await? {
            // Seats are blocked in their shards before a step frees them.
            install_plans(context, &copy_ledgers(context).await?).await?;
        }
        bank.before_steps(&round.steps).await.map_err(bank_wait)?;
        rejected = apply_steps(context, round.steps).await?;
        if round.waits || rejected.is_some() {
            tokio::time::sleep(ROUND_PAUSE).await;
        }
    }
    let cause = rejected.unwrap_or_else(|| "messages are not delivered".to_owned());
    Err(not_ready(format!("the shards do not agree: {cause}")).into())
}

/// Ends the repair of shards that are open in these generations, after the comparisons of bank records and store
/// credit.
async fn end_repair(context: &Context, bank: &dyn BankRecords, generations: &[u8]) -> Result<(), RepairWait> {
    bank.compare().await.map_err(bank_wait)?;
    compare_credit(context).await?;
    // The catalogue keeps a new date, while the listings that were moved to it may have gone back.
    for record in context.backend.events() {
        Box::pin(reschedule_resales(context, record.plan.event)).await?;
    }
    let ledgers = copy_ledgers(context).await?;
    if Vec::from_iter(ledgers.iter().map(Ledger::generation)) != generations {
        return Err(not_ready("a further shard is being repaired".to_owned()).into());
    }
    Ok(propose(context, CatalogueCommand::EndRepair).await?)
}

/// Lists the accounts of store credit that differ from their orders, or the reason why they cannot be compared.
async fn compare_credit(context: &Context) -> Result<(), RepairWait> {
    let mut found = credit::surpluses(context, copy_ledgers(context).await?).await;
    if let Ok(first) = &found
        && !first.is_empty()
    {
        let second = credit::surpluses(context, copy_ledgers(context).await?).await;
        found = second.map(|mut second| {
            second.retain(|account, surplus| first.get(account) == Some(&*surplus));
            second
        });
    }
    match found {
        Ok(surpluses) => {
            let finding = |(account, surplus)| ledger::repair::Finding::Credit { account, surplus };
            let round = Round {
                findings: surpluses.into_iter().map(finding).collect(),
                ..Round::default()
            };
            record_findings(context, &round).await?;
        }
        Err(problem) if credit::is_temporary(&problem) => return Err(problem.into()),
        Err(problem) => {
            let text = format!("store credit was not compared: {}", problem.detail());
            record_check(context, &text).await?;
        }
    }
    Ok(())
}

/// Lists something that the operator has to check.
async fn record_check(context: &Context, what: &str) -> Result<(), Problem> {
    let mut text = format!("check: {what}");
    text.truncate(text.floor_char_boundary(FINDING_BYTES_MAX));
    tracing::warn!(finding = text, "shard repair");
    let findings = vec![Finding { text, measure: None }];
    propose(context, CatalogueCommand::RecordFindings { findings }).await
}

fn bank_wait(problem: Problem) -> RepairWait {
    let cause = "comparison of bank records".to_owned();
    RepairWait { cause, problem }
}

fn not_ready(detail: String) -> Problem {
    Problem::new(Code::NOT_READY, detail)
}

/// Each with its generation and the clock of its copy.
fn closed_shards(ledgers: &[Ledger]) -> Vec<(ShardId, u8, Timestamp)> {
    let closed = |it: &Ledger| Some((it.shard(), it.generation(), it.closed_since()?));
    ledgers.iter().filter_map(closed).collect()
}

/// All shards, with everything that they have acknowledged.
async fn copy_ledgers(context: &Context) -> Result<Vec<Ledger>, RepairWait> {
    let caught_up = context.backend.catch_up(SYSTEM, DEADLINE).await;
    caught_up.map_err(Problem::from)?;
    let mut ledgers = Vec::new();
    for shard in context.router()?.shards() {
        let copy = copy_ledger(context, shard).await;
        ledgers.push(copy.map_err(|problem| RepairWait {
            cause: format!("shard {}", shard.0),
            problem,
        })?);
    }
    Ok(ledgers)
}

async fn copy_ledger(context: &Context, shard: ShardId) -> Result<Ledger, Problem> {
    let generation = read_catalogue(&*context.backend, |it| {
        it.repairs().generations.get(&shard).map_or(0, |it| it.number)
    });
    context.backend.catch_up(shard, DEADLINE).await?;
    let ledger = context.read(shard, |ledger, _| ledger.clone())?;
    if ledger.generation() < generation {
        Err(not_ready(format!("shard {shard} has not begun its generation")))
    } else {
        Ok(ledger)
    }
}

/// Gives the shards the catalogue's plans. A copy can lack a plan that its shard has confirmed. Returns whether any was
/// missing.
async fn install_plans(context: &Context, ledgers: &[Ledger]) -> Result<bool, Problem> {
    let mut has_installed = false;
    let with_phases: Vec<_> = read_catalogue(&*context.backend, |it| it.events().cloned().collect());
    for record in with_phases {
        let (plan, shards) = (&record.plan, own_shards(&record.plan));
        for ledger in ledgers.iter().filter(|it| shards.contains(&it.shard())) {
            let known = ledger.event(plan.event);
            if known.is_none_or(|it| it.plan.version < plan.version) {
                let install = Command::InstallEvent(Box::new(plan.clone()));
                let installed = context.backend.propose(ledger.shard(), install, DEADLINE);
                // An event that is being archived or deleted refuses it, and is not on sale.
                has_installed |= installed.await?.outcome.is_ok();
            }
        }
    }
    Ok(has_installed)
}

/// The payments that the lost entries can have begun. An account that cannot list them yet becomes a finding.
async fn list_own_payments(
    context: &Context,
    closed: &[(ShardId, u8, Timestamp)],
) -> Result<Vec<Returned>, RepairWait> {
    let Some(cut) = closed.iter().map(|(_, _, since)| *since).min() else {
        return Ok(Vec::new());
    };
    let since = Timestamp(cut.0.saturating_sub(PAYMENT_AGE_MS_MAX));
    let is_wanted = |it: &Returned, _: &Ledger| closed.iter().any(|(shard, ..)| *shard == it.order.home());
    let (mut listed, mut seen) = (Vec::new(), BTreeSet::new());
    let (current, delayed): (Vec<_>, Vec<_>) = accounts::used(context)
        .into_iter()
        .partition(|it| accounts::is_current(it));
    for account in current {
        let read = list_payments(context, account, since, &is_wanted).await;
        let (payments, _) = read.map_err(|problem| RepairWait {
            cause: format!("payment account {}", account.name),
            problem,
        })?;
        for payment in payments {
            if context.for_order(payment.order).await?.is_none() && seen.insert(payment.identity()) {
                listed.push(payment);
            }
        }
    }
    // The reconciliation after the repair reads their settlement reports.
    for account in delayed {
        let (name, cut) = (&account.name, catalogue::text::time(cut));
        let text = format!(
            "payment account {name} lists payments only after days, so orders that were paid there after {cut} can be lost without a finding"
        );
        record_check(context, &text).await?;
    }
    Ok(listed)
}

fn provider_payment(listed: &Returned) -> Option<ProviderPayment> {
    let is_captured = match listed.payment.state {
        ProviderState::Captured => true,
        ProviderState::Authorized | ProviderState::AwaitingBuyer | ProviderState::Processing => false,
        ProviderState::Cancelled | ProviderState::Refunded | ProviderState::Declined => {
            return None;
        }
    };
    Some(ProviderPayment {
        order: listed.order,
        attempt: listed.attempt.number,
        opened_s: listed.attempt.opened_s,
        reference: listed.payment.reference.clone(),
        amount: listed.payment.amount,
        is_captured,
    })
}

/// Returns whether any finding changes a plan.
async fn record_findings(context: &Context, round: &Round) -> Result<bool, Problem> {
    let all = round.findings.iter();
    let all: Vec<Finding> = all.filter_map(|it| findings::describe(context, it)).collect();
    let opens = matches!(round.steps.last(), Some((_, RepairStep::Open { .. })));
    // The last round records even an empty list, which makes refunds wait for the provider's disputes.
    let batches = all.chunks(FINDINGS_PER_COMMAND_MAX).chain(opens.then_some(&[][..]));
    for findings in batches.map(<[Finding]>::to_vec) {
        findings
            .iter()
            .for_each(|it| tracing::warn!(finding = it.text, "shard repair"));
        propose(context, CatalogueCommand::RecordFindings { findings }).await?;
    }
    Ok(all.iter().any(|it| it.measure.is_some()))
}

async fn propose(context: &Context, command: CatalogueCommand) -> Result<(), Problem> {
    let committed = context.backend.propose_own_change(command, DEADLINE).await?;
    let outcome = committed.outcome.map(drop);
    outcome.map_err(|rejection| Problem::new(Code::INTERNAL, rejection.to_string()))
}

/// Stops at a step that is rejected, and describes it. A refund among the steps is only a claim: if the lost entries
/// have paid it, the reconciliation after the repair finds that before anything is sent.
async fn apply_steps(context: &Context, steps: Vec<(ShardId, RepairStep)>) -> Result<Option<String>, Problem> {
    for (shard, step) in steps {
        let command = Command::Repair(Box::new(step.clone()));
        let committed = context.backend.propose(shard, command, DEADLINE).await?;
        if let Err(rejection) = committed.outcome {
            return Ok(Some(format!("shard {shard} rejects {step:?}: {rejection}")));
        }
    }
    Ok(None)
}
