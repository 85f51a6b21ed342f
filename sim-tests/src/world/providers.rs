//! The payment providers of a run: their tasks, their outages, and the end of their hosted pages.
//!
//! With `second_account`, a provider is down for up to 25 seconds, and the other account takes over.

use std::sync::{Arc, Weak};
use std::time::Duration;

use ledger::Ledger;
use ledger::limits::BUYER_ACTION_TIMEOUT_MS;
use ledger::payments::{DEFAULT_ACCOUNT, PaymentKind, PaymentStep};
use payments::ProviderEvent;
use tokio::time::sleep;

use super::{RunningNode, World, adyen_webhooks, webhooks};
use crate::fault::FaultCounts;
use crate::gateway::adyen::Adyen;
use crate::gateway::{Provider, SECOND, SimAccounts};
use crate::history::History;
use crate::platform::{elapsed, world_now_ms};
use crate::scenario::{Houses, Scenario};
use crate::seed::Stream;

/// The accounts of a scenario, and the function that starts their providers once the world exists.
pub(super) fn create(
    scenario: &Arc<Scenario>,
    fault_counts: &Arc<FaultCounts>,
) -> (Arc<SimAccounts>, impl FnOnce(Weak<World>) + use<>) {
    let is_adyen = scenario.second_account.map(|it| it.is_adyen);
    let names = [DEFAULT_ACCOUNT].into_iter();
    let names = names.chain((is_adyen == Some(false)).then_some(SECOND));
    let sandboxes = names.map(|name| Provider::new(scenario, name, fault_counts.clone()));
    let sandboxes: Vec<_> = sandboxes.collect();
    let adyen = (is_adyen == Some(true)).then(|| Adyen::new(scenario, world_now_ms, fault_counts.clone()));
    let accounts = SimAccounts::new(
        sandboxes.iter().map(|(it, _)| it.clone()).collect(),
        adyen.as_ref().map(|(it, _)| it.clone()),
    );
    let start = move |world: Weak<World>| {
        for (provider, queues) in sandboxes {
            tokio::spawn(provider.clone().work(queues.calls));
            tokio::spawn(webhooks::deliver(world.clone(), provider, queues.webhooks));
        }
        if let Some((adyen, queues)) = adyen {
            tokio::spawn(adyen.clone().work(queues.calls));
            tokio::spawn(adyen_webhooks::deliver(world, adyen, queues.notifications));
        }
    };
    (accounts, start)
}

/// Makes a provider unreachable for all nodes, once or twice during the sale. It begins with the first account of the
/// main event.
pub async fn cause_outages(world: Arc<World>, history: Arc<History>) {
    let Some(second) = world.scenario.second_account else {
        return;
    };
    let random = Stream::new(world.scenario.entropy, "outages");
    let mut accounts = [DEFAULT_ACCOUNT, SECOND];
    accounts.rotate_left(usize::from(second.first_for != Houses::None));
    let share_ms = world.scenario.duration_ms / second.outages.max(1);
    for account in accounts.into_iter().take(second.outages as usize) {
        sleep(Duration::from_millis(random.between(0, share_ms / 3))).await;
        history.note(&format!("the provider of the account {account} is down"));
        world.count("34 a provider is down");
        world.accounts.set_down(Some(account));
        // A call takes ten seconds to fail.
        sleep(Duration::from_millis(random.between(11_000, 25_000))).await;
        world.accounts.set_down(None);
    }
}

/// Waits until all hosted pages are paid or have expired, and that is reported. Returns whether they are.
pub async fn await_hosted_pages(world: &World) -> bool {
    let Some(adyen) = &world.accounts.adyen else {
        return true;
    };
    let until = elapsed() + 2 * Duration::from_millis(BUYER_ACTION_TIMEOUT_MS);
    while adyen.has_reports_under_way() && elapsed() < until {
        sleep(Duration::from_millis(250)).await;
    }
    !adyen.has_reports_under_way()
}

/// Whether the inbox has a webhook about a payment that a shard knows. Other webhooks stay there for an hour.
pub fn has_stored_webhook(core: &RunningNode) -> bool {
    let events: Vec<ProviderEvent> = core.replicas.catalogue.read(|catalogue, _, _| {
        let events = catalogue.inbox().map(|it| serde_json::from_slice(&it.content));
        events.map(|it| it.expect("this release has written it")).collect()
    });
    let knows = |ledger: &Ledger| events.iter().any(|it| ledger.order_of_payment(&it.payment).is_some());
    core.replicas
        .ledgers
        .iter()
        .any(|(_, shard)| shard.read(|ledger, _, _| knows(ledger)))
}

/// A repeated report of a second or late payment begins its reversal again, whose result Adyen has reported before. The
/// cluster would wait a day for it (ADR 0138), so the operator sends it again.
pub fn report_reversals_again(world: &World, ledger: &Ledger) {
    let adyen = world.accounts.adyen.as_ref();
    let Some(adyen) = adyen.filter(|it| !it.has_reports_under_way()) else {
        return;
    };
    let is_reversal =
        |_, step, attempt| step == PaymentStep::Cancel || PaymentKind::of(attempt) == PaymentKind::Unclaimed;
    for due in ledger.payments_due_of(usize::MAX, is_reversal) {
        let attempt = ledger.attempt(due.order, due.attempt);
        tracing::debug!(order = %due.order, ?attempt, "a reversal is reported again");
        adyen.report_reversals_again(due.reference.id());
    }
}
