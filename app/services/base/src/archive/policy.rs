//! Conditions under which an event can be archived, and the period after which it is.

use api_types::events::ArchiveObstacle;
use api_types::problem::{Code, Problem};
use catalogue::archive::ArchivedEvent;
use catalogue::backend::read_catalogue;
use catalogue::{Catalogue, EventRecord};
use ledger::archive::Obstacle;
use ledger::events::Sale;
use ledger::{EventId, Timestamp};

use crate::Context;
use crate::config::ArchivePolicy;

/// The period of clusters that were initialized with an archive.
const DEFAULT_AFTER_DAYS: u64 = 90;
const DAY_MS: u64 = 24 * 3_600_000;

impl ArchivePolicy {
    /// Whether an event is archived now without a request. Events without a date never are. A phase follows the last
    /// night of its tour.
    pub fn is_due(&self, catalogue: &Catalogue, record: &EventRecord, now: Timestamp) -> bool {
        if record.plan.is_phase() {
            return catalogue.tour(record.plan.tour_id()).all(|it| it.plan.is_phase());
        }
        let archive = catalogue.archive();
        let default = archive.is_default().then_some(DEFAULT_AFTER_DAYS);
        let days = self.after_days.or(default).filter(|days| *days > 0);
        let Some((days, end)) = days.zip(record.details.over_at()) else {
            return false;
        };
        let restored_at = archive.restored_at(record.plan.event);
        let since = restored_at.map_or(end, |at| at.max(end));
        since.plus_ms(days.saturating_mul(DAY_MS)) <= now && check_finished(record, now).is_ok()
    }
}

/// Whether an event is not over, although it was by the clock that has archived it. That clock was ahead.
pub fn is_premature(archived: &ArchivedEvent, now: Timestamp) -> bool {
    let archived_at = archived.contents.archived_at;
    let end = archived.over_at();
    end.is_some_and(|end| now < end && end.plus_ms(DAY_MS) <= archived_at)
}

/// # Errors
/// `EVENT_IN_USE` while tickets are sold, and until an event that was not cancelled is over.
pub(super) fn check_finished(record: &EventRecord, now: Timestamp) -> Result<(), Problem> {
    let rules = &record.plan.rules;
    let sale_end = record.details.sale_end(rules.opens_at);
    if !rules.sale.is_over() && sale_end.is_none_or(|end| now < end) {
        return Err(in_use(ArchiveObstacle::SaleOpen, "close the sale first"));
    }
    if rules.sale != Sale::Cancelled && record.details.over_at().is_some_and(|end| now < end) {
        return Err(in_use(ArchiveObstacle::NotOver, "the event is not over"));
    }
    Ok(())
}

/// # Errors
/// `EVENT_IN_USE` with the reason for which a local replica would refuse the seal, or before the last email of a
/// settlement.
pub fn check_settled(context: &Context, event: EventId) -> Result<(), Problem> {
    let ignores_mail = !context.config.archive.delivers_mail;
    if !ignores_mail && read_catalogue(&*context.backend, |it| it.awaits_settlement_mail(event)) {
        let detail = "the last email of the settlement has not been sent; wait for it, or remove its recipients";
        return Err(in_use(ArchiveObstacle::Email, detail));
    }
    for shard in context.shards_of(event)? {
        let obstacle = context.read(shard, |ledger, _| ledger.seal_obstacle(event, ignores_mail))?;
        if let Some(obstacle) = obstacle {
            return Err(in_use(view(obstacle), &obstacle.to_string()));
        }
    }
    Ok(())
}

fn in_use(obstacle: ArchiveObstacle, detail: &str) -> Problem {
    let problem = Problem::new(Code::EVENT_IN_USE, detail.to_owned());
    problem.with("obstacle", serde_json::json!(obstacle))
}

fn view(obstacle: Obstacle) -> ArchiveObstacle {
    match obstacle {
        Obstacle::Hold => ArchiveObstacle::Reservation,
        Obstacle::Payment => ArchiveObstacle::Payment,
        Obstacle::Refund | Obstacle::CancelledOrders => ArchiveObstacle::Refund,
        Obstacle::Debt => ArchiveObstacle::Debt,
        Obstacle::Mail => ArchiveObstacle::Email,
        Obstacle::Message => ArchiveObstacle::RecentChange,
    }
}
