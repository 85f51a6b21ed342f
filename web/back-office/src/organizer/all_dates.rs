//! The choice between one date and all dates of a production, and the page with the result for each date.

use api_types::batches::{ItemRefusal, ItemStatus};
use api_types::client::calls;
use api_types::events::{ChangeRequest, EventSummary, EventView, ListQuery};
use api_types::problem::Code;
use api_types::productions::{DateChange, PRODUCTION_DATES_MAX};
use api_types::vouchers::{VoucherChange, VoucherRequest};
use askama::Template;
use axum::response::Response;
use catalogue::{EventDetails, text};
use serde::{Deserialize, Serialize};
use serde_json::json;
use web::shop::format::event_time;
use web::shop::{Caller, Failure, Frame, Language, Refusal, Shop, Visitor, private_html, redirect};

use super::houses;
use crate::texts::{OrganizerTexts, ProductionTexts, VoucherTexts};

/// Whether the API still accepts changes of the event.
pub fn is_changeable(shop: &Shop, event: &EventView) -> bool {
    let time = |at: &Option<String>| at.as_deref().and_then(text::parse_time);
    let times = EventDetails {
        starts_at: time(&event.about.starts_at),
        ends_at: time(&event.about.ends_at),
        sale_ends_at: time(&event.about.sale_ends_at),
        ..EventDetails::default()
    };
    times.is_changeable(shop.now())
}

/// The dates of the event's production that the caller may see, the earliest first.
pub async fn dates(caller: &Caller, event: &EventView) -> Result<Vec<EventSummary>, Refusal> {
    let query = ListQuery {
        production: Some(event.production_id.clone()),
        ..ListQuery::default()
    };
    events_of_house(caller, event, query).await
}

/// Matching events of the house that runs `event`, the earliest first.
pub async fn events_of_house(
    caller: &Caller,
    event: &EventView,
    query: ListQuery,
) -> Result<Vec<EventSummary>, Refusal> {
    let caller = houses::caller_at(caller, &event.event_id).await?;
    let query = ListQuery {
        limit: Some(PRODUCTION_DATES_MAX),
        order: Some("start".to_owned()),
        ..query
    };
    let call = calls::own_events().query(&query);
    Ok(caller.send(call).await?.events)
}

/// Date and time as the text of a link.
pub fn date_label(language: Language, starts_at: Option<&str>, zone: Option<&str>) -> String {
    match starts_at {
        Some(_) => event_time(language, starts_at, zone),
        None => ProductionTexts::of(language).no_date.to_owned(),
    }
}

/// The radio buttons `dates`. They are left out for an event without other dates.
#[derive(Clone, Copy, Template)]
#[template(path = "organizer/date_choice.html")]
pub struct DateChoice {
    pub p: &'static ProductionTexts,
    pub is_offered: bool,
    is_all: bool,
    is_above_list: bool,
}

impl DateChoice {
    pub fn none(language: Language) -> Self {
        Self {
            p: ProductionTexts::of(language),
            is_offered: false,
            is_all: false,
            is_above_list: false,
        }
    }

    pub async fn of(visitor: &Visitor, event: &EventView) -> Result<Self, Failure> {
        let is_offered = dates(visitor.person()?, event).await?.len() > 1;
        Ok(Self {
            is_offered,
            ..Self::none(visitor.language)
        })
    }

    /// For a list with buttons, on a page whose form has a choice of its own.
    pub fn above_list(&self) -> Self {
        Self {
            is_above_list: true,
            ..*self
        }
    }

    /// With the value that a form has sent.
    pub fn chosen(&self, value: &str) -> Self {
        Self {
            is_all: is_all(value),
            ..*self
        }
    }
}

/// Reads the value of the field `dates`.
pub fn is_all(value: &str) -> bool {
    value == "all"
}

/// A request that can have `all_dates`. The page of results carries it, so that it can be repeated.
#[derive(Serialize, Deserialize)]
pub enum Change {
    Event(Box<ChangeRequest>),
    NewVoucher { key: String, request: Box<VoucherRequest> },
    Voucher { number: u16, request: VoucherChange },
}

#[derive(Template)]
#[template(path = "organizer/date_results.html")]
struct ResultsPage<'a> {
    frame: Frame,
    o: &'static OrganizerTexts,
    p: &'static ProductionTexts,
    id: &'a str,
    lines: Vec<ResultLine>,
    /// The [`Change`] as JSON, unless all dates are done.
    repeat: Option<String>,
    back: &'a str,
}

struct ResultLine {
    id: String,
    when: String,
    is_done: bool,
    result: String,
}

impl Change {
    /// Sends the change for the event `id`, and answers as [`Self::results`].
    pub async fn apply(&self, visitor: &Visitor, id: &str, back: &str) -> Result<Response, Refusal> {
        let caller = visitor.caller();
        let dates = match self {
            Self::Event(request) => {
                let call = calls::event_change(id, request);
                caller.send(call).await?.dates
            }
            Self::NewVoucher { key, request } => {
                let call = calls::voucher_create(id, request).key(key);
                caller.send(call).await?.dates
            }
            Self::Voucher { number, request } => {
                let call = calls::voucher_change(id, &number.to_string(), request);
                caller.send(call).await?.dates
            }
        };
        Ok(self.results(visitor, id, back, dates))
    }

    /// As JSON, without the version that the change itself has outdated.
    fn for_repetition(&self) -> String {
        let Self::Event(request) = self else {
            return json!(self).to_string();
        };
        let mut request = request.clone();
        request.expected_version = None;
        json!(Self::Event(request)).to_string()
    }

    /// Leads to the path `back`: directly after a change of one date, and otherwise through the results.
    pub fn results(&self, visitor: &Visitor, id: &str, back: &str, dates: Vec<DateChange>) -> Response {
        if dates.is_empty() {
            return redirect(back);
        }
        let language = visitor.language;
        let (o, p) = (OrganizerTexts::of(language), ProductionTexts::of(language));
        let line = |date: DateChange| ResultLine {
            when: date_label(language, date.starts_at.as_deref(), date.time_zone.as_deref()),
            is_done: date.status == ItemStatus::Done,
            result: match (date.status, &date.refusal) {
                (ItemStatus::Done, _) => o.saved.to_owned(),
                (ItemStatus::Refused, Some(why)) => {
                    format!("{} {}", p.refused, reason(language, why))
                }
                _ => p.unfinished.to_owned(),
            },
            id: date.event_id,
        };
        let lines: Vec<ResultLine> = dates.into_iter().map(line).collect();
        let is_done = lines.iter().all(|it| it.is_done);
        let repeat = (!is_done).then(|| self.for_repetition());
        private_html(&ResultsPage {
            frame: visitor.frame(p.results),
            o,
            p,
            id,
            lines,
            repeat,
            back,
        })
    }
}

fn reason(language: Language, refusal: &ItemRefusal) -> &'static str {
    let (p, v) = (ProductionTexts::of(language), VoucherTexts::of(language));
    let field = refusal.field.as_deref().unwrap_or_default();
    match field.split('[').next().unwrap_or_default() {
        _ if refusal.status == 403 => p.no_right,
        _ if refusal.code() == Some(Code::VOUCHERS_MAX) => v.too_many,
        "currency" => p.other_currency,
        "ticket_types" | "sections" => p.other_types,
        "areas" if field == "areas" => p.other_areas,
        "areas" if field.ends_with(".type_prices") => p.other_types,
        "areas" if field.ends_with(".quantity") => p.tier_too_small,
        "areas" if field.ends_with(".price") => p.tier_is_cheaper,
        "areas" if field.ends_with(".until") => p.tier_ends_early,
        "align_prices" => p.other_tiers,
        "about.questions" if field.ends_with(".areas") || field.ends_with(".ticket_types") => p.other_areas,
        "categories" | "seats" => p.other_seats,
        "code" => p.other_code,
        "opens_at" if refusal.code() == Some(Code::TRANSITION_ILLEGAL) => p.other_opening,
        "opens_at" => v.too_late,
        "about.changing_codes" => OrganizerTexts::of(language).codes_printed,
        "about.resale_protection" => OrganizerTexts::of(language).protect_impossible,
        _ => p.other_reason,
    }
}
