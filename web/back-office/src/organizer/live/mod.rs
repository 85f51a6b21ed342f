//! `/organizer/events/{id}/live`: an event's first page, with figures that are at most a second old.
//!
//! The page's script asks for the page again and again and replaces the parts that have changed, so every number is
//! written in one place. Without scripts, browsers load the page again.
//!
//! | module | contents |
//! |---|---|
//! | `words` | times at the venue |
//! | `headline` | state and headline |
//! | `panel` | the sheet that events and tours share, with `health`, `chart`, `queue` and `controls` |
//! | `rooms` | that sheet for one event |
//! | `tables`, `bar` | categories, areas, extras and days |
//! | `festival` | days, products and tiers of an event with days |
//! | `groups` | the largest email domains of a waiting room, and exemptions |
//! | `tour` | the page for all nights and phases of a tour |
//! | `message` | alerts |
//! | `summary` | the parts that are not refreshed |

mod bar;
mod chart;
mod controls;
mod festival;
mod groups;
mod headline;
mod health;
pub(super) mod message;
mod panel;
mod queue;
mod rooms;
mod summary;
mod tables;
pub(super) mod tour;
mod words;

use api_types::client::calls;
use api_types::events::{SaleRequest, SaleState};
use api_types::live::LiveSale;
use api_types::problem::Code;
use askama::Template;
use locale::format::{fill, signed_price};
use serde::Deserialize;
use web::shop::format::number;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use self::festival::{Festival, Range};
use self::groups::{Changed, Groups, GroupsQuery};
use self::health::Alert;
use self::message::Message;
use self::panel::Panel;
use self::summary::Summary;
use self::tables::{CategoryLine, CountsTable, DayLine};
use self::words::Times;
use super::form_state::FormState;
use super::sale;
use crate::texts::{ArchiveTexts, LiveTexts, OrganizerTexts};

/// Without scripts.
const REFRESH_S: u32 = 10;

#[derive(Template)]
#[template(path = "organizer/live.html")]
struct LivePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static LiveTexts,
    id: String,
    is_unlisted: bool,
    is_paused: bool,
    a: &'static ArchiveTexts,
    message: &'static str,
    summary: Summary,
    /// Markup.
    state: String,
    /// When the figures were read, for programs and for people.
    at: String,
    clock: String,
    headline: String,
    /// The number of sold tickets, and what follows it.
    sold: [String; 2],
    /// `None` for a member who may not see amounts.
    income: Option<String>,
    trouble: Alert,
    attention: Vec<Message>,
    panel: Panel,
    /// It replaces the chart and the tables.
    festival: Option<Festival>,
    hall: Option<String>,
    is_in_tour: bool,
    has_own_room: bool,
    groups: Option<Groups>,
    /// Whether a rate was sent for a waiting room that no longer admits the buyers.
    is_rate_outdated: bool,
    input: FormState,
    tables: Vec<CountsTable>,
    categories: Vec<CategoryLine>,
    days: Vec<DayLine>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The completed action: `saved`, `published`, `restored` or `retried`.
    done: String,
    /// Set by the page's script, which needs no [`Summary`].
    refresh: bool,
    /// The period of a festival's chart.
    range: String,
}

pub async fn show(
    visitor: &Visitor,
    Id(id): Id,
    Params(query): Params<PageQuery>,
    Params(groups): Params<GroupsQuery>,
) -> PageResult {
    let live = read(visitor, &id).await?;
    let mut input = FormState::default();
    input.set("range", query.range);
    let mut page = LivePage::new(visitor, id, live, input);
    page.message = match &*query.done {
        "saved" => page.o.saved,
        "published" => page.o.published,
        "restored" => page.a.restored,
        "retried" => page.o.refunds_retried,
        _ => "",
    };
    page.read_groups(visitor, &groups).await?;
    if !query.refresh {
        match Summary::read(visitor, &page.id).await {
            Ok(summary) => page.summary = summary,
            // Its routes are shed under load, when the figures and the button that pauses the sale are needed most.
            Err(refusal) if refusal.is_temporary() => {}
            Err(refusal) => return Err(refusal.into()),
        }
    }
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let mut input = FormState::default();
    match form.get("action") {
        action @ ("open" | "pause" | "resume") => {
            sale::set_state(visitor, action, &id).await?;
        }
        "retry_refunds" => {
            sale::set_state(visitor, "retry_refunds", &id).await?;
            return Ok(redirect(&format!("/organizer/events/{id}/live?done=retried")));
        }
        "rate" => {
            let (caller, live) = (visitor.person()?, read(visitor, &id).await?);
            if rooms::is_outdated(&live, form.get("room")) {
                let mut page = LivePage::new(visitor, id, live, input);
                page.is_rate_outdated = true;
                return Ok(invalid_form(&page));
            }
            let save = |rate| {
                let change = SaleRequest {
                    admit_per_minute: Some(rate),
                    ..SaleRequest::default()
                };
                caller.send(calls::sale_change(&id, &change))
            };
            input = controls::set_rate(visitor, &form, save).await?;
        }
        "message" | "remove_message" => {
            input = controls::set_message(visitor, &form, &id, false).await?;
        }
        "exempt" | "limit" => match groups::change(visitor, &form, &path(&id)).await? {
            Changed::Saved(path) => return Ok(redirect(&path)),
            Changed::Refused(refused) => input = refused,
        },
        _ => return Err(Failure::BadForm),
    }
    if input.faults() == 0 {
        return Ok(redirect(&path(&id)));
    }
    let live = read(visitor, &id).await?;
    let mut page = LivePage::new(visitor, id, live, input);
    page.read_groups(visitor, &GroupsQuery::default()).await?;
    Ok(invalid_form(&page))
}

fn path(id: &str) -> String {
    format!("/organizer/events/{id}/live")
}

async fn read(visitor: &Visitor, id: &str) -> Result<LiveSale, Failure> {
    match visitor.person()?.send(calls::event_live(id)).await {
        Ok(live) => Ok(live),
        Err(refusal) if refusal.is(Code::FORBIDDEN) => Err(Failure::NotFound),
        Err(refusal) => Err(refusal.into()),
    }
}

impl LivePage {
    async fn read_groups(&mut self, visitor: &Visitor, query: &GroupsQuery) -> Result<(), Failure> {
        let request = groups::Request {
            visitor,
            path: &path(&self.id),
            query,
            input: &self.input,
        };
        if self.has_own_room && self.frame.may("sale") {
            self.groups = Groups::read(&request, &self.id, None).await?;
        }
        self.panel.typing_path = request.keep_typed_text(&mut self.frame);
        Ok(())
    }

    /// `input` has the chart's range, or a form that was not saved.
    fn new(visitor: &Visitor, id: String, live: LiveSale, input: FormState) -> Self {
        let language = visitor.language;
        let (o, l) = (OrganizerTexts::of(language), LiveTexts::of(language));
        let times = Times::new(language, live.time_zone.as_deref(), &live.at);
        let frame = visitor.frame(l.title).refreshed_without_scripts(REFRESH_S);
        let controls = frame.may("sale").then(|| rooms::controls(&times, &live, path(&id)));
        let controls = controls.unwrap_or_default();
        let attention = live.attention.iter();
        let drawing = live.phase_queues.iter().find(|it| it.queue.state == "drawing");
        let drawing = drawing.map_or(&id, |it| &it.phase_id);
        // A pause of one night would not stop the phase that sells it.
        let switch = (controls.switch.as_ref()).filter(|_| !rooms::sells_in_phases(&live));
        let trouble = Alert::of(&times, &id, live.health.as_ref(), switch);
        let festival = Festival::of(language, &live, Range::named(input.get("range")));
        let for_sale = number(language, live.counts.capacity.saturating_sub(live.counts.blocked));
        let of_all = match &festival {
            Some(festival) => festival.f.tickets.to_owned(),
            None => fill(l.sold_of, &[&for_sale]),
        };
        Self {
            frame: frame.with_script("live.js"),
            a: ArchiveTexts::of(language),
            message: "",
            summary: Summary::default(),
            state: headline::state(&times, &live, festival.as_ref()),
            clock: times.as_of(),
            headline: (trouble.headline.clone())
                .unwrap_or_else(|| headline::headline(&times, &live, festival.as_ref())),
            sold: [number(language, live.counts.sold), of_all],
            income: live.income.map(|it| signed_price(language, it.into(), &live.currency)),
            trouble,
            attention: attention.map(|it| Message::of(language, &id, drawing, it)).collect(),
            panel: rooms::panel(&times, &live, controls, &input),
            festival,
            has_own_room: rooms::has_own_room(&live),
            groups: None,
            is_rate_outdated: false,
            is_in_tour: live.tour.is_some(),
            input,
            tables: CountsTable::all(language, &live),
            categories: CategoryLine::all(language, &live),
            days: DayLine::all(language, &live),
            is_unlisted: live.unlisted,
            is_paused: live.sale() == SaleState::Paused,
            hall: live.chart_id,
            at: live.at,
            id,
            o,
            l,
        }
    }
}
