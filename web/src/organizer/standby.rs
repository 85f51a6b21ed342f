//! `/organizer/events/{id}/standby`: who waits for tickets of a sold-out event, and the rules of the list.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use locale::format::{fill, number};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

use super::event::require_own;
use super::houses::{may, of_event};
use super::standby_texts::StandbyListTexts;
use super::texts::OrganizerTexts;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};

/// In minutes.
const ANSWER_WITHIN: [u64; 7] = [30, 60, 180, 360, 720, 1_440, 2_880];
const CLOSES_BEFORE: [u64; 7] = [0, 60, 120, 360, 720, 1_440, 2_880];

#[derive(Template)]
#[template(path = "organizer/standby.html")]
struct StandbyListPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static StandbyListTexts,
    id: String,
    name: String,
    message: &'static str,
    figures: Figures,
    counted: Vec<String>,
    may_change: bool,
    answer: Vec<Choice>,
    closes: Vec<Choice>,
}

/// As the API describes them.
#[derive(Deserialize)]
struct Figures {
    possible: bool,
    closed: bool,
    offer_minutes: u64,
    closes_minutes_before: u64,
    people: u64,
    tickets: u64,
    offered: u64,
    offers: u64,
    sold: u64,
}

struct Choice {
    minutes: u64,
    label: String,
    is_chosen: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Asked {
    done: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(asked): Params<Asked>,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    require_own(&shop, caller, &id).await?;
    let path = format!("/api/v1/events/{id}");
    let event: Event = shop.api.get(caller, &path).await?;
    let figures: Figures = shop
        .api
        .get(caller, &format!("{path}/standby/figures"))
        .await?;
    let language = visitor.language;
    let l = StandbyListTexts::of(language);
    Ok(private_html(&StandbyListPage {
        frame: visitor.frame(&shop, l.title),
        o: OrganizerTexts::of(language),
        l,
        name: event.name,
        message: if asked.done.is_empty() { "" } else { l.saved },
        counted: figures.words(language),
        may_change: figures.possible && may(&of_event(&shop, caller, &id).await?, "sale"),
        answer: choices(language, &ANSWER_WITHIN, figures.offer_minutes),
        closes: choices(language, &CLOSES_BEFORE, figures.closes_minutes_before),
        figures,
        id,
    }))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let minutes = |field: &str| form.get(field).parse::<u32>().map_err(|_| Failure::BadForm);
    let change: Value = match form.get("action") {
        "close" => json!({"closed": true}),
        "open" => json!({"closed": false}),
        "save" => json!({
            "offer_minutes": minutes("answer")?, "closes_minutes_before": minutes("closes")?,
        }),
        _ => return Err(Failure::BadForm),
    };
    let path = format!("/api/v1/events/{id}/standby");
    let changed = shop.api.patch::<IgnoredAny>(caller, &path, &change);
    changed.await?;
    Ok(redirect(&format!(
        "/organizer/events/{id}/standby?done=saved"
    )))
}

impl Figures {
    fn words(&self, language: Language) -> Vec<String> {
        let l = StandbyListTexts::of(language);
        let count = |count: u64| number(language, count);
        let waiting = match self.people {
            0 => l.nobody.to_owned(),
            people => fill(l.waiting, &[&count(people), &count(self.tickets)]),
        };
        let others = [
            (l.offered, self.offered),
            (l.offers, self.offers),
            (l.sold, self.sold),
        ];
        let others = others.into_iter().filter(|(_, known)| *known > 0);
        let others = others.map(|(text, known)| fill(text, &[&count(known)]));
        std::iter::once(waiting).chain(others).collect()
    }
}

/// The usual times, and the present one if a program has set another.
fn choices(language: Language, usual: &[u64], present: u64) -> Vec<Choice> {
    let mut all = usual.to_vec();
    if !all.contains(&present) {
        all.push(present);
        all.sort_unstable();
    }
    let choice = |minutes: u64| Choice {
        minutes,
        label: span(language, minutes),
        is_chosen: minutes == present,
    };
    all.into_iter().map(choice).collect()
}

fn span(language: Language, minutes: u64) -> String {
    let l = StandbyListTexts::of(language);
    match minutes {
        60 => l.hour.to_owned(),
        _ if minutes > 2_880 && minutes.is_multiple_of(1_440) => {
            fill(l.days, &[&(minutes / 1_440).to_string()])
        }
        1.. if minutes.is_multiple_of(60) => fill(l.hours, &[&(minutes / 60).to_string()]),
        _ => fill(l.minutes, &[&minutes.to_string()]),
    }
}
