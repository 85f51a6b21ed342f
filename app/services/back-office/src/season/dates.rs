//! Tickets and revenue of single events: from the ledgers, or from the summaries of archived ones.

use std::sync::Arc;

use api_types::problem::Problem;
use api_types::season::{SeasonDate, SeasonRevenue, SeasonSale, SeasonTotals};
use base::Context;
use base::archive::AnyEvent;
use base::auth::{Rights, Task};
use catalogue::archive::ArchivedEvent;
use catalogue::{EventRecord, ProductionId, text};
use ledger::events::Sale;
use ledger::{EventId, Timestamp};
use locale::format::known;
use people::HouseId;
use sale::events::browse::summaries;

/// Events that are read while a ledger is locked once.
const EVENTS_PER_READ: usize = 256;

pub(crate) struct Date {
    pub event: EventId,
    pub production: ProductionId,
    /// Its start, or without one its creation.
    pub at: Timestamp,
    pub view: SeasonDate,
}

/// # Errors
/// This node has no replica of a shard.
pub(crate) fn read(context: &Context, rights: &Rights, events: &[AnyEvent]) -> Result<Vec<Date>, Problem> {
    let (mut dates, mut live) = (Vec::with_capacity(events.len()), Vec::new());
    for event in events {
        match event {
            AnyEvent::Live(record) => live.push(record.clone()),
            AnyEvent::Archived(archived) => dates.push(of_archived(rights, archived)),
        }
    }
    for records in live.chunks(EVENTS_PER_READ) {
        let figures = summaries(context, records)?.into_iter();
        let figures = figures.zip(ledger_sums(context, records)?);
        for (record, (summary, sums)) in records.iter().zip(figures) {
            let event = record.plan.event;
            let (currency, income) = (record.plan.rules.currency, sums.income);
            let sold = Some(summary.counts.sold + sums.listed);
            let view = SeasonDate {
                totals: totals(rights, event, record.organizer, sold, currency, income),
                event_id: summary.event_id,
                name: summary.name,
                venue: summary.venue,
                starts_at: summary.starts_at,
                time_zone: summary.time_zone,
                sale: summary.sale.into_owned(),
                live: Some(SeasonSale {
                    opens_at: summary.opens_at,
                    sells_in_phases: summary.sells_in_phases,
                    unlisted: summary.unlisted,
                    counts: summary.counts,
                }),
            };
            dates.push(Date {
                event,
                production: record.production(),
                at: record.details.starts_at.unwrap_or(record.created_at),
                view,
            });
        }
    }
    Ok(dates)
}

/// The sums of an event over all shards.
#[derive(Clone, Copy, Default)]
struct LedgerSums {
    income: i128,
    /// Tickets that are listed for resale. They stay sold, although their seats count as available or held.
    listed: u64,
}

fn ledger_sums(context: &Context, records: &[Arc<EventRecord>]) -> Result<Vec<LedgerSums>, Problem> {
    let mut sums = vec![LedgerSums::default(); records.len()];
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            for (sum, record) in sums.iter_mut().zip(records) {
                let event = record.plan.event;
                sum.income += ledger.totals(event).map_or(0, |it| it.income());
                let seats = ledger.seats_view(event);
                for section in seats.sections() {
                    sum.listed += seats.seats_on_sale(section.key().section).count() as u64;
                }
            }
        })?;
    }
    Ok(sums)
}

fn of_archived(rights: &Rights, archived: &ArchivedEvent) -> Date {
    let (event, overview) = (archived.event, archived.contents.overview);
    let tickets = overview.map(|it| it.tickets);
    let income = archived.contents.income();
    let sale = match archived.sale {
        Sale::Cancelled => "cancelled",
        _ => "closed",
    };
    Date {
        event,
        production: overview.map_or(ProductionId(event.0), |it| it.production),
        at: archived.starts_at.unwrap_or(archived.created_at),
        view: SeasonDate {
            event_id: text::id(event.0),
            name: archived.name.clone(),
            venue: archived.venue.clone(),
            starts_at: archived.starts_at.map(text::time),
            time_zone: known(&archived.time_zone),
            sale: sale.to_owned(),
            live: None,
            totals: totals(rights, event, archived.organizer, tickets, archived.currency, income),
        },
    }
}

fn totals(
    rights: &Rights,
    event: EventId,
    house: u128,
    tickets: Option<u64>,
    currency: [u8; 3],
    income: i128,
) -> SeasonTotals {
    let revenue = || SeasonRevenue {
        currency: String::from_utf8_lossy(&currency).into_owned(),
        amount: income.clamp(i64::MIN.into(), i64::MAX.into()) as i64,
    };
    let may_see = rights.may_at(Task::Revenue, event, HouseId(house));
    SeasonTotals {
        events: 1,
        tickets: tickets.unwrap_or(0),
        events_not_counted: tickets.is_none().into(),
        revenue: Vec::from_iter(may_see.then(revenue)),
    }
}
