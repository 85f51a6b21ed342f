//! `/organizer`: the home page.
//!
//! | module | contents |
//! |---|---|
//! | `sales` | the figures and the chart of the last 30 days |
//! | `alerts` | what needs attention |
//! | `filter` | the search, the filters and the tabs of the list |
//! | `rows` | its events and drafts |
//! | `dates` | days and times in few words |

mod alerts;
mod dates;
mod filter;
mod rows;
mod sales;

use api_types::client::calls;
use api_types::events::ListQuery;
use api_types::home::HomeView;
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use http::HeaderMap;
use locale::format::fill;
use serde::Deserialize;
use web::shop::format::number;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Failure, Frame, Language, PageResult, Params, Visitor, private_html};

use self::alerts::Alert;
use self::dates::Dates;
use self::filter::{Filter, FilterQuery};
use self::rows::{Draft, Row};
use self::sales::Sales;
use super::events::no_session;
use super::houses::{self, Choice, may};
use super::passkey_offer::PasskeyOffer;
use super::snippet::Snippet;
use super::{problems, restored};
use crate::texts::{HomeTexts, HouseTexts, LiveTexts, OrganizerTexts};

const ALERTS_SHOWN: usize = 4;

#[derive(Template)]
#[template(path = "organizer/home/page.html")]
struct HomePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static HomeTexts,
    l: &'static LiveTexts,
    h: &'static HouseTexts,
    /// The houses to choose from; none for a member of only one.
    houses: Vec<Choice>,
    passkey_offer: Option<PasskeyOffer>,
    /// Results of creating a series of dates, or a passkey.
    messages: Vec<String>,
    can_write: bool,
    /// `None` without published events.
    sales: Option<Sales>,
    alerts: Vec<Alert>,
    /// Those that are folded.
    more_alerts: Vec<Alert>,
    /// Empty without events and drafts.
    tabs: Vec<Link>,
    filter: Filter,
    has_search: bool,
    /// The heading of the first column.
    order: &'static str,
    /// Empty unless their tab is chosen, and then `rows` is.
    drafts: Vec<Draft>,
    rows: Vec<Row>,
    total: Option<Total>,
    /// Address of the next page.
    next: Option<String>,
    has_archive: bool,
    snippet: Option<Snippet>,
}

/// One of several views.
struct Link {
    path: String,
    label: String,
    is_current: bool,
}

/// The sums of all matching events, on all pages.
struct Total {
    title: &'static str,
    /// Empty if the tickets of all events are counted.
    not_counted: String,
    tickets: String,
    /// One amount for each currency.
    revenue: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DoneQuery {
    /// Numbers of events and drafts that were just created.
    published: u64,
    drafts: u64,
    /// Whether a passkey was just added.
    passkey: bool,
}

pub async fn show(
    visitor: &Visitor,
    Params(done): Params<DoneQuery>,
    Params(query): Params<FilterQuery>,
    headers: HeaderMap,
) -> PageResult {
    let (shop, language) = (&visitor.shop, visitor.language);
    let caller = match visitor.person() {
        Err(Failure::SignIn { .. }) => return no_session(visitor, &headers).await,
        session => session?,
    };
    let (o, s) = (OrganizerTexts::of(language), HomeTexts::of(language));
    let frame = visitor.frame(o.events);
    if frame.may_resume() {
        return restored::home(visitor).await;
    }
    let house = match houses::own(caller).await {
        Ok(house) => house,
        // The visitor was removed from the chosen house.
        Err(refusal) if refusal.is(Code::HOUSE_UNKNOWN) && visitor.has_house() => {
            return Ok(houses::chosen(shop, ""));
        }
        Err(refusal) if refusal.is(Code::HOUSE_UNKNOWN) => {
            return no_session(visitor, &headers).await;
        }
        Err(refusal) => return Err(refusal.into()),
    };
    let houses = houses::choices(visitor, &house);
    let of_house = caller.clone().with_header(HOUSE_HEADER, &house.house_id);
    // A member of one house sees all of their events, as before there were houses.
    let caller = if houses.is_empty() { caller } else { &of_house };
    let mut filter = Filter::new(language, query);
    let home = caller.send(calls::home_show().query(&filter.query)).await?;
    let can_write = may(&house, "sale") && !house.limited;
    let drafts = if can_write {
        caller.send(calls::drafts_list()).await?.drafts
    } else {
        Vec::new()
    };
    let has_only_drafts = home.events == 0 || done.drafts > 0 && done.published == 0;
    filter.shows_drafts = !drafts.is_empty() && (filter.shows_drafts || has_only_drafts);
    let mut snippet = None;
    if may(&house, "sale") {
        let any_event = ListQuery {
            limit: Some(1),
            ..ListQuery::default()
        };
        let any_event = caller.send(calls::own_events().query(&any_event)).await?;
        let of_event = any_event.events.first();
        snippet = of_event.map(|it| Snippet::of_events(shop, language, &it.organizer, &it.event_id));
    }
    let created = [(o.dates_published, done.published), (o.dates_drafted, done.drafts)];
    let created = created.into_iter().filter(|(_, count)| *count > 0);
    let dates = Dates {
        language,
        now: text::parse_time(&home.at).unwrap_or_default(),
    };
    let (shown_drafts, shown_rows) = if filter.shows_drafts {
        (&drafts[..], &[][..])
    } else {
        (&[][..], &home.rows[..])
    };
    let of_shop = match home.shop_problems {
        0 => Vec::new(),
        _ => problems::read(visitor).await?.problems,
    };
    let mut alerts = Alert::all(dates, &home, &of_shop);
    let next = home.next.as_deref().filter(|_| !filter.shows_drafts);
    let passkey_offer = PasskeyOffer::read(visitor, &headers, &house).await;
    Ok(private_html(&HomePage {
        frame: frame.with_script("copy.js"),
        o,
        s,
        l: LiveTexts::of(language),
        h: HouseTexts::of(language),
        houses,
        passkey_offer,
        messages: created
            .map(|(words, count)| fill(words, &[&number(language, count)]))
            .chain(done.passkey.then(|| s.passkey_added.to_owned()))
            .collect(),
        can_write,
        sales: (home.events > 0).then(|| Sales::new(dates, &home, &filter, house.limited)),
        more_alerts: alerts.split_off(alerts.len().min(ALERTS_SHOWN)),
        alerts,
        tabs: filter.tabs(language, &home, drafts.len()),
        has_search: home.events > 1 || filter.query.is_filtered(),
        order: if filter.query.period() == "past" {
            s.latest_first
        } else {
            s.live_first
        },
        drafts: shown_drafts.iter().map(|it| Draft::of(language, it)).collect(),
        rows: shown_rows.iter().map(|it| Row::of(shop, dates, it, &filter)).collect(),
        total: Total::of(language, &home, &filter),
        next: next.map(|after| filter.next_page(after)),
        has_archive: home.events > 0 && shop.state.has_archive(),
        snippet,
        filter,
    }))
}

impl HomePage {
    fn has_revenue(&self) -> bool {
        self.rows.iter().any(|row| !row.revenue.is_empty())
    }

    fn show_more(&self) -> String {
        fill(self.s.show_more, &[&self.more_alerts.len().to_string()])
    }
}

impl Total {
    /// `None` if it would repeat the only row.
    fn of(language: Language, home: &HomeView, filter: &Filter) -> Option<Self> {
        let (s, totals) = (HomeTexts::of(language), &home.totals);
        let has_several = home.rows.len() > 1 || filter.query.after.is_some();
        (has_several && !filter.shows_drafts).then(|| Self {
            title: match filter.query.period() {
                _ if filter.query.is_filtered() => s.all_matching,
                "upcoming" => s.all_upcoming,
                "past" => s.all_past,
                _ => s.all_events,
            },
            not_counted: match totals.events_not_counted {
                0 => String::new(),
                count => fill(s.not_counted, &[&number(language, count)]),
            },
            tickets: number(language, totals.tickets),
            revenue: rows::amounts(language, &totals.revenue),
        })
    }
}
