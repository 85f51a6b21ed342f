//! The settlement of a tour: one row for each night, and the sums of the nights' own settlements.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::event_settlement::{
    EventSettlement, SettlementGroup, SettlementHold, SettlementNight, SettlementPlaces, SettlementRow,
};
use api_types::problem::Problem;
use base::archive::AnyEvent;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::EventId;
use locale::format::known;
use sale::orders::credit_balances::Unspent;

use super::{methods, reader};

/// The nights that `is_wanted` accepts, of the tour to which `member` belongs.
pub async fn read(
    context: &Context,
    member: &EventRecord,
    is_wanted: impl Fn(&EventRecord) -> bool,
) -> Result<EventSettlement, Problem> {
    let (mut settled, mut unspent) = (Vec::new(), Unspent::default());
    for night in nights(context, member).await? {
        if is_wanted(&night) {
            settled.push((
                night.plan.event,
                reader::read(context, night.plan.event, &mut unspent).await?,
            ));
        }
    }
    sum(&settled).ok_or_else(rejections::unknown_event)
}

/// Live and archived nights, by their start. Only an archived event's file names its tour, so the beginnings of those
/// files are read whose events were created since the tour's first night.
async fn nights(context: &Context, member: &EventRecord) -> Result<Vec<Arc<EventRecord>>, Problem> {
    let tour = member.plan.tour_id();
    let since = context.any_event(tour).map(|first| first.created_at());
    let mut nights = Vec::new();
    for event in context.any_events(|_, house| house == member.organizer) {
        let may_belong = event.id() == tour
            || matches!(event, AnyEvent::Live(_))
            || member.plan.rules.tour.is_some() && Some(event.created_at()) >= since;
        if may_belong {
            nights.extend(Some(context.whole_record(&event).await?).filter(|it| it.plan.tour_id() == tour));
        }
    }
    nights.sort_by_key(|it| (it.details.starts_at, it.created_at));
    Ok(nights)
}

/// `None` without a night.
fn sum(nights: &[(EventId, EventSettlement)]) -> Option<EventSettlement> {
    let all = || nights.iter().map(|(_, night)| night);
    let (first, last) = (all().next()?, all().next_back()?);
    let (mut groups, mut extras) = (Vec::new(), Vec::new());
    for (event, night) in nights {
        let mut places = night.admissions.clone();
        if night.is_cancelled {
            (places.capacity, places.unsold) = (places.sold + places.complimentary, 0);
            places.holds.clear();
        }
        groups.push(as_group(*event, night, &night.groups, places));
        if !night.extras.is_empty() {
            let places = sum_of_places(night.extras.iter().map(|it| &it.places));
            extras.push(as_group(*event, night, &night.extras, places));
        }
    }
    let fees = BTreeSet::from_iter(all().flat_map(|it| it.fees_per_ticket.clone()));
    let rates = BTreeSet::from_iter(all().flat_map(|it| it.tax_rates.clone()));
    Some(EventSettlement {
        name: first.name.clone(),
        venue: String::new(),
        starts_at: None,
        last_day_at: None,
        time_zone: last.time_zone.clone(),
        seller: first.seller.clone(),
        at: last.at.clone(),
        currency: first.currency.clone(),
        is_tour: true,
        is_night: false,
        is_cancelled: all().all(|it| it.is_cancelled),
        admissions: sum_of_places(groups.iter().map(|it| &it.places)),
        groups,
        days: Vec::new(),
        extras,
        retained: all().map(|it| it.retained).sum(),
        charged_back: all().map(|it| it.charged_back).sum(),
        other_refunds: all().map(|it| it.other_refunds).sum(),
        total: all().map(|it| it.total).sum(),
        fees_per_ticket: fees.into_iter().collect(),
        tax_rates: rates.into_iter().collect(),
        methods: methods::sum(all().flat_map(|it| it.methods.clone())),
        refunded_tickets: all().map(|it| it.refunded_tickets).sum(),
        chargeback_orders: all().map(|it| it.chargeback_orders).sum(),
        chargeback_tickets: all().map(|it| it.chargeback_tickets).sum(),
        void_chargeback_tickets: all().map(|it| it.void_chargeback_tickets).sum(),
        frozen_credit: all().map(|it| it.frozen_credit).sum(),
    })
}

fn as_group(
    event: EventId,
    night: &EventSettlement,
    groups: &[SettlementGroup],
    places: SettlementPlaces,
) -> SettlementGroup {
    let rows = || groups.iter().flat_map(|group| &group.rows);
    SettlementGroup {
        name: known(&night.venue).unwrap_or_else(|| night.name.clone()),
        zone: None,
        night: Some(SettlementNight {
            event_id: text::id(event.0),
            starts_at: night.starts_at.clone(),
            time_zone: night.time_zone.clone(),
            is_cancelled: night.is_cancelled,
        }),
        rows: vec![SettlementRow {
            sold: places.sold,
            scanned: rows().map(|it| it.scanned).sum(),
            amounts: rows().map(|it| it.amounts).sum(),
            ..SettlementRow::default()
        }],
        places,
    }
}

fn sum_of_places<'a>(all: impl Iterator<Item = &'a SettlementPlaces>) -> SettlementPlaces {
    let (mut sum, mut holds) = (SettlementPlaces::default(), BTreeMap::new());
    for places in all {
        sum.capacity += places.capacity;
        sum.complimentary += places.complimentary;
        sum.sold += places.sold;
        sum.unsold += places.unsold;
        sum.complimentary_scanned += places.complimentary_scanned;
        for hold in &places.holds {
            *holds.entry(hold.name.clone()).or_default() += hold.seats;
        }
    }
    let holds = holds.into_iter();
    sum.holds = holds.map(|(name, seats)| SettlementHold { name, seats }).collect();
    sum
}
