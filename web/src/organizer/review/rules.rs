//! How much each sign counts, with what it would have done at past events. Points can be tried before they are saved.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use locale::format::{fill, number};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

use super::reasons::meaning;
use super::texts::ReviewTexts;
use crate::organizer::event::require_own;
use crate::organizer::houses::{may, of_event};
use crate::organizer::texts::OrganizerTexts;
use crate::organizer::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};

const POINTS_MAX: u8 = 100;

#[derive(Template)]
#[template(path = "organizer/review_rules.html")]
struct RulesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    r: &'static ReviewTexts,
    id: String,
    name: String,
    message: &'static str,
    /// Why nothing was saved or tried; empty if everything was.
    refused: &'static str,
    typed: Typed,
    /// Of the house that was read.
    revision: String,
    may_save: bool,
    /// What the trial was about, in a sentence.
    tried: String,
    signs: Vec<SignLine>,
    all: [String; 2],
    listed: [String; 2],
}

struct SignLine {
    /// The name of the field.
    sign: String,
    words: String,
    speaks_for_buyer: bool,
    /// Orders, and those of people who came.
    hits: [String; 2],
}

#[derive(Deserialize)]
struct Rules {
    revision: u64,
    threshold: u8,
    signs: Vec<Sign>,
}

#[derive(Deserialize)]
struct Sign {
    sign: String,
    points: u8,
    speaks_for_buyer: bool,
}

#[derive(Default, Deserialize)]
struct Trial {
    events: Vec<String>,
    all: Hits,
    listed: Hits,
    signs: Vec<SignHits>,
}

#[derive(Clone, Copy, Default, Deserialize)]
struct Hits {
    orders: u32,
    came: u32,
}

#[derive(Deserialize)]
struct SignHits {
    sign: String,
    hits: Hits,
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
    let rules = Rules::read(&shop, &visitor, &id).await?;
    let typed = rules.typed();
    let mut page = RulesPage::new(&shop, &visitor, id, rules, typed).await?;
    if !asked.done.is_empty() {
        page.message = page.r.done_save;
    }
    Ok(private_html(&page))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let r = ReviewTexts::of(visitor.language);
    let rules = Rules::read(&shop, &visitor, &id).await?;
    let mut typed = Typed::of(&form);
    let revision: u64 = typed
        .get("revision")
        .parse()
        .map_err(|_| Failure::BadForm)?;
    let change = rules.change(&mut typed, r.not_a_number);
    if form.get("action") == "save"
        && let Some(mut change) = change
    {
        change["revision"] = json!(revision);
        let path = format!("/api/v1/events/{id}/review/rules");
        match shop.api.patch::<IgnoredAny>(caller, &path, &change).await {
            Ok(_) => {
                return Ok(redirect(&format!(
                    "/organizer/events/{id}/review/rules?done=save"
                )));
            }
            Err(refusal) => {
                let refused = refused(r, refusal)?;
                // The page has the newest revision, so that the points can be saved again.
                let mut page = RulesPage::new(&shop, &visitor, id, rules, typed).await?;
                page.refused = refused;
                return Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response());
            }
        }
    }
    let page = RulesPage::new(&shop, &visitor, id, rules, typed).await?;
    let status = match page.typed.faults() > 0 || !page.refused.is_empty() {
        true => StatusCode::UNPROCESSABLE_ENTITY,
        false => StatusCode::OK,
    };
    Ok((status, private_html(&page)).into_response())
}

/// What the page says about a refusal of the API.
fn refused(r: &'static ReviewTexts, refusal: Refusal) -> Result<&'static str, Refusal> {
    match (refusal.error.as_str(), refusal.text("field")) {
        ("HOUSE_CHANGED", _) => Ok(r.conflict),
        (_, Some("signs")) => Ok(r.too_many_points),
        _ => Err(refusal),
    }
}

impl Rules {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        require_own(shop, caller, id).await?;
        let path = format!("/api/v1/events/{id}/review/rules");
        Ok(shop.api.get(caller, &path).await?)
    }

    fn typed(&self) -> Typed {
        let mut typed = Typed::default();
        typed.set("threshold", self.threshold.to_string());
        for sign in &self.signs {
            typed.set(&sign.sign, sign.points.to_string());
        }
        typed
    }

    /// What was typed, as the API expects it. `None` if a field has no number.
    fn change(&self, typed: &mut Typed, why: &str) -> Option<Value> {
        let mut points = |field: &str, min: u8| {
            let number = typed.text(field).parse::<u8>().ok();
            let number = number.filter(|number| (min..=POINTS_MAX).contains(number));
            if number.is_none() {
                typed.refuse(field, why);
            }
            number
        };
        let threshold = points("threshold", 1);
        let signs: Vec<Option<Value>> = self
            .signs
            .iter()
            .map(|known| {
                let points = points(&known.sign, 0)?;
                Some(json!({ "sign": known.sign, "points": points }))
            })
            .collect();
        let signs: Vec<Value> = signs.into_iter().collect::<Option<_>>()?;
        Some(json!({ "threshold": threshold?, "signs": signs }))
    }
}

impl RulesPage {
    /// With a trial of what was typed.
    async fn new(
        shop: &Shop,
        visitor: &Visitor,
        id: String,
        rules: Rules,
        mut typed: Typed,
    ) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let (language, r) = (visitor.language, ReviewTexts::of(visitor.language));
        let change = rules.change(&mut typed, r.not_a_number);
        let (trial, refused) = match change {
            Some(change) => trial(shop, caller, &id, r, &change).await?,
            None => (Trial::default(), ""),
        };
        let path = format!("/api/v1/events/{id}");
        let event: Event = shop.api.get(caller, &path).await?;
        let line = |sign: &Sign| {
            let mut hits = trial.signs.iter();
            let hits = hits.find(|hits| hits.sign == sign.sign);
            SignLine {
                words: meaning(r, &sign.sign),
                sign: sign.sign.clone(),
                speaks_for_buyer: sign.speaks_for_buyer,
                hits: hits.map_or_else(Default::default, |known| known.hits.words(language)),
            }
        };
        Ok(Self {
            frame: visitor.frame(shop, r.rules),
            o: OrganizerTexts::of(language),
            r,
            name: event.name,
            message: "",
            refused,
            revision: rules.revision.to_string(),
            may_save: may(&of_event(shop, caller, &id).await?, "house"),
            tried: match trial.events.is_empty() {
                true => r.not_tried.to_owned(),
                false => fill(r.tried, &[&trial.events.join(", ")]),
            },
            signs: rules.signs.iter().map(line).collect(),
            all: trial.all.words(language),
            listed: trial.listed.words(language),
            typed,
            id,
        })
    }
}

/// The result, or why these points cannot be tried.
async fn trial(
    shop: &Shop,
    caller: &Caller,
    id: &str,
    r: &'static ReviewTexts,
    change: &Value,
) -> Result<(Trial, &'static str), Refusal> {
    let path = format!("/api/v1/events/{id}/review/trial");
    match shop.api.post(caller, &path, "", change).await {
        Ok(trial) => Ok((trial, "")),
        Err(refusal) => Ok((Trial::default(), refused(r, refusal)?)),
    }
}

impl Hits {
    fn words(self, language: Language) -> [String; 2] {
        [self.orders, self.came].map(|count| number(language, count.into()))
    }
}
