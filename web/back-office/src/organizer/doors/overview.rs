//! `/organizer/doors`: today's and the next events of the house, with their scanners.

use api_types::client::calls;
use api_types::events::{EventSummary, ListQuery, SaleState};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, fill, number};
use serde::Deserialize;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Failure, Frame, PageResult, Params, Visitor, private_html};

use super::arrivals;
use super::scanners::{self, ScannerLine};
use crate::organizer::events::when;
use crate::organizer::houses::{self, may};
use crate::texts::{DoorTexts, OrganizerTexts};

/// Each costs up to two calls of the API.
const PAGE_EVENTS: usize = 10;

/// How long an event is listed after its end, or after its start if it has no end.
const LISTED_MS: u64 = 12 * 3_600_000;

#[derive(Template)]
#[template(path = "organizer/doors_overview.html")]
struct OverviewPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    d: &'static DoorTexts,
    /// Headings with their events.
    groups: Vec<(&'static str, Vec<EventLine>)>,
    next: Option<String>,
}

struct EventLine {
    id: String,
    name: String,
    when: String,
    /// Whether it begins today at the venue, or has begun.
    is_today: bool,
    figures: String,
    scanners: Vec<ScannerLine>,
}

#[derive(Default, Deserialize)]
pub struct OverviewQuery {
    after: Option<String>,
}

pub async fn show(visitor: &Visitor, Params(params): Params<OverviewQuery>) -> PageResult {
    let mut caller = visitor.person()?.clone();
    let house = houses::own(&caller).await?;
    if !may(&house, "doors") {
        return Err(Failure::Refused(Code::ROLE_MISSING.into()));
    }
    // Operators belong to no house, and see all events.
    if !house.houses.is_empty() {
        caller = caller.with_header(HOUSE_HEADER, &house.house_id);
    }
    let since = Timestamp(visitor.shop.now().0.saturating_sub(LISTED_MS));
    let query = ListQuery {
        after: params.after,
        limit: Some(PAGE_EVENTS),
        ends_from: Some(text::time(since)),
        order: Some("start".to_owned()),
        ..ListQuery::default()
    };
    let list = caller.send(calls::own_events().query(&query)).await?;
    let mut lines = Vec::new();
    for event in list.events {
        if event.sale() != SaleState::Cancelled {
            lines.push(event_line(visitor, event).await?);
        }
    }
    let d = DoorTexts::of(visitor.language);
    let (today, upcoming): (Vec<_>, Vec<_>) = lines.into_iter().partition(|line| line.is_today);
    let mut groups = vec![(d.today, today), (d.upcoming, upcoming)];
    groups.retain(|(_, events)| !events.is_empty());
    Ok(private_html(&OverviewPage {
        frame: visitor.frame(d.overview),
        o: OrganizerTexts::of(visitor.language),
        d,
        groups,
        next: list.next,
    }))
}

async fn event_line(visitor: &Visitor, event: EventSummary) -> Result<EventLine, Failure> {
    let (caller, language, id) = (visitor.person()?, visitor.language, event.event_id);
    let (start, zone) = (event.starts_at.as_deref(), event.time_zone.as_deref());
    let day = |at| LocalTime::new(at, zone.unwrap_or_default()).civil_date();
    let is_today = start
        .and_then(text::parse_time)
        .is_some_and(|start| day(start) <= day(visitor.shop.now()));
    let figures = if is_today {
        let attendance = caller.send(calls::attendance(&id)).await?;
        arrivals::summary(language, &attendance)
    } else {
        let sold = number(language, event.counts.sold);
        fill(OrganizerTexts::of(language).sold, &[&sold])
    };
    let listed = caller.send(calls::gate_scanners_list(&id)).await?;
    let mut scanners = scanners::lines(language, zone, visitor.shop.now(), listed.scanners);
    scanners.retain(|scanner| !scanner.is_revoked);
    Ok(EventLine {
        id,
        name: event.name,
        when: format!("{}. {}", when(language, start, zone), event.venue),
        is_today,
        figures,
        scanners,
    })
}
