//! Archives and restores an event during the sale and its faults, among late reports of the payment provider.
//!
//! The checker `archive_loses_nothing` judges the log. Before the final checks [`restore_all`] brings the event back,
//! so the other checkers include its orders and its money.
//!
//! The provider repeats its reports, and chargebacks, refunds and new ticket codes bring the event back.

use std::sync::Arc;
use std::time::Duration;

use catalogue::CatalogueCommand;
use catalogue::archive::ArchiveCommand;
use catalogue::backend::SYSTEM;
use catalogue::text::parse_order;
use futures::future::join;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::{Command, OrderId};

use super::{RunningNode, World};
use crate::history::{History, Success};
use crate::seed::Stream;
use crate::workload::EventOnSale;
use crate::workload::archive::PastEvent;

const PROPOSE_WITHIN: Duration = Duration::from_secs(3);
const ORDERS: u64 = 2;

/// `None` in runs without the archive.
pub async fn create_event(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<PastEvent<World>> {
    let scenario = &world.scenario;
    if !scenario.has_archive() {
        return None;
    }
    Some(PastEvent::create(world.clone(), history.clone(), main, scenario.entropy).await)
}

pub async fn work(world: Arc<World>, event: Option<PastEvent<World>>) {
    let Some(event) = event else { return };
    let random = Stream::new(world.scenario.entropy, "past event");
    let mut orders = Vec::new();
    for number in 0..ORDERS {
        if let Some(order) = event.reserve(number).await {
            world.archivable_orders().extend(parse_order(&order.order));
            event.attend(&order).await;
            orders.push(order);
        }
    }
    event.close_sale().await;
    let Some(order) = orders.first() else {
        return;
    };
    let rounds = world.scenario.archive_rounds;
    for round in 1..=rounds {
        let pause_ms = world.scenario.duration_ms / (2 * rounds);
        tokio::time::sleep(Duration::from_millis(random.between(pause_ms / 2, pause_ms))).await;
        let before = event.read(order).await;
        let late_capture = capture_of(&world, order, random.next());
        let is_archived = if random.percent(40) {
            join(event.archive(), event.renew_ticket(&before)).await.0
        } else {
            event.archive().await
        };
        if is_archived {
            world.count("an event is archived");
        }
        orders
            .iter()
            .for_each(|order| world.accounts.report_again(&order.order));
        event.read_again(order, &before).await;
        // A node that has not seen the archive yet proposes the report as it is.
        if let Some((id, command)) = late_capture
            && let Some(running) = world.running_member(random.next())
        {
            let (client, bytes) = (running.node.client(), proto::encode_command(&command));
            let propose = async move { client.propose(id.home().0.into(), bytes, PROPOSE_WITHIN).await.is_ok() };
            running.run_inside(propose).await;
        }
        match random.below(4) {
            0 if round == rounds => event.refund(order).await,
            0 | 1 => world.accounts.dispute_now(&order.order),
            2 => event.renew_ticket(&before).await,
            _ => event.restore().await,
        }
    }
}

/// The report of the capture that has paid an order, while some replica has that order.
fn capture_of(world: &World, order: &Success, at: u64) -> Option<(OrderId, Command)> {
    let id = parse_order(&order.order)?;
    let running = world.running_member(at)?;
    running.replicas.ledgers.get(id.home())?.read(|ledger, _, _| {
        let attempt = ledger.order(id).filter(|order| order.is_paid())?.attempts;
        let paid = ledger.attempt(id, attempt).filter(|paid| paid.captured)?;
        let reference = paid.reference.clone();
        let command = Command::RecordPayment {
            order: id,
            step: PaymentStep::Capture,
            attempt,
            opened_s: Some(paid.opened_s.seconds()),
            result: PaymentResult::Done { reference },
        };
        Some((id, command))
    })
}

/// Whether no event is in the archive or on its way there or back, as far as this node knows.
pub fn is_all_live(running: &RunningNode) -> bool {
    let is_idle = running.replicas.catalogue.read(|catalogue, _, _| {
        let archive = catalogue.archive();
        archive.events().len() == 0 && archive.sealing().next().is_none()
    });
    let mut ledgers = running.replicas.ledgers.values();
    is_idle && ledgers.all(|it| it.read(|ledger, _, _| ledger.sealed_events().next().is_none()))
}

/// Begins the restore of all archived events. The caller repeats it until [`is_all_live`].
pub async fn restore_all(running: &RunningNode) {
    let archived: Vec<_> = running.replicas.catalogue.read(|catalogue, _, _| {
        let events = catalogue.archive().events();
        events.map(|archived| (archived.event, archived.seal)).collect()
    });
    for (event, seal) in archived {
        let command = ArchiveCommand::BeginRestore {
            event,
            seal,
            ignores_caps: true,
        };
        let bytes = catalogue::codec::encode_command(&CatalogueCommand::Archive(command));
        let client = running.node.client();
        let propose = async move { client.propose(SYSTEM.0.into(), bytes, PROPOSE_WITHIN).await.is_ok() };
        running.run_inside(propose).await;
    }
}
