//! Points of each risk signal, with their effect on past events. Points can be tried before they are saved.

use api_types::client::calls;
use api_types::review::{
    ReviewHits, ReviewRulesChange, ReviewRulesView, ReviewSignPoints, ReviewSignView, ReviewTrial, ReviewTrialRequest,
};
use askama::Template;
use locale::format::{fill, number};
use web::shop::{
    Caller, Done, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, form_status, invalid_form,
    private_html, private_html_with, redirect,
};

use super::reasons::meaning;
use crate::organizer::event::require_own;
use crate::organizer::form_state::FormState;
use crate::organizer::houses::{may, of_event};
use crate::texts::{OrganizerTexts, ReviewTexts};

const POINTS_MAX: u8 = 100;

#[derive(Template)]
#[template(path = "organizer/review_rules.html")]
struct RulesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    r: &'static ReviewTexts,
    id: String,
    message: &'static str,
    /// Why nothing was saved or tried; empty if everything was.
    refused: &'static str,
    input: FormState,
    /// Of the house that was read.
    revision: String,
    may_save: bool,
    /// The scope of the trial, in a sentence.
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

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<Done>) -> PageResult {
    let rules = read_rules(visitor, &id).await?;
    let input = fill_form(&rules);
    let mut page = RulesPage::new(visitor, id, rules, input).await?;
    if !query.done.is_empty() {
        page.message = page.r.done_save;
    }
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let r = ReviewTexts::of(visitor.language);
    let rules = read_rules(visitor, &id).await?;
    let mut input = FormState::of(&form);
    let revision: u64 = input.get("revision").parse().map_err(|_| Failure::BadForm)?;
    let change = read_form(&rules, &mut input, r.not_a_number);
    if form.get("action") == "save"
        && let Some(ReviewTrialRequest { threshold, signs }) = change
    {
        let change = ReviewRulesChange {
            revision,
            threshold,
            signs,
        };
        match caller.send(calls::review_rules_change(&id, &change)).await {
            Ok(_) => {
                return Ok(redirect(&format!("/organizer/events/{id}/review/rules?done=save")));
            }
            Err(refusal) => {
                let refused = refused(r, refusal)?;
                let mut page = RulesPage::new(visitor, id, rules, input).await?;
                page.refused = refused;
                return Ok(invalid_form(&page));
            }
        }
    }
    let page = RulesPage::new(visitor, id, rules, input).await?;
    let status = form_status(page.input.faults() > 0 || !page.refused.is_empty());
    Ok(private_html_with(status, &page))
}

/// The message for a refusal of the API.
fn refused(r: &'static ReviewTexts, refusal: Refusal) -> Result<&'static str, Refusal> {
    match refusal.text("field") {
        Some("signs") => Ok(r.too_many_points),
        _ => Err(refusal),
    }
}

async fn read_rules(visitor: &Visitor, id: &str) -> Result<ReviewRulesView, Failure> {
    let caller = visitor.person()?;
    require_own(caller, id).await?;
    Ok(caller.send(calls::review_rules(id)).await?)
}

fn fill_form(rules: &ReviewRulesView) -> FormState {
    let mut input = FormState::default();
    input.set("threshold", rules.threshold.to_string());
    for sign in &rules.signs {
        input.set(&sign.sign, sign.points.to_string());
    }
    input
}

/// The entered values, as the API expects them. `None` if a field has no number.
fn read_form(rules: &ReviewRulesView, input: &mut FormState, why: &str) -> Option<ReviewTrialRequest> {
    let mut points = |field: &str, min: u8| {
        let number = input.text(field).parse::<u8>().ok();
        let number = number.filter(|number| (min..=POINTS_MAX).contains(number));
        if number.is_none() {
            input.refuse(field, why);
        }
        number
    };
    let threshold = points("threshold", 1);
    let sign = |known: &ReviewSignView| {
        Some(ReviewSignPoints {
            points: points(&known.sign, 0)?,
            sign: known.sign.to_string(),
        })
    };
    // Every field is read, so that all errors are noted.
    let signs: Vec<Option<ReviewSignPoints>> = rules.signs.iter().map(sign).collect();
    Some(ReviewTrialRequest {
        threshold: Some(threshold?),
        signs: signs.into_iter().collect::<Option<_>>()?,
    })
}

impl RulesPage {
    /// With a trial of what was typed.
    async fn new(visitor: &Visitor, id: String, rules: ReviewRulesView, mut input: FormState) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let (language, r) = (visitor.language, ReviewTexts::of(visitor.language));
        let change = read_form(&rules, &mut input, r.not_a_number);
        let (trial, refused) = match change {
            Some(change) => trial(caller, &id, r, &change).await?,
            None => (ReviewTrial::default(), ""),
        };
        let line = |sign: &ReviewSignView| {
            let mut hits = trial.signs.iter();
            let hits = hits.find(|hits| hits.sign == sign.sign);
            SignLine {
                words: meaning(r, &sign.sign),
                sign: sign.sign.to_string(),
                speaks_for_buyer: sign.speaks_for_buyer,
                hits: hits.map_or_else(Default::default, |known| format_hits(language, known.hits)),
            }
        };
        Ok(Self {
            frame: visitor.frame(r.rules),
            o: OrganizerTexts::of(language),
            r,
            message: "",
            refused,
            revision: rules.revision.to_string(),
            may_save: may(&of_event(caller, &id).await?, "house"),
            tried: if trial.events.is_empty() {
                r.not_tried.to_owned()
            } else {
                fill(r.tried, &[&trial.events.join(", ")])
            },
            signs: rules.signs.iter().map(line).collect(),
            all: format_hits(language, trial.all),
            listed: format_hits(language, trial.listed),
            input,
            id,
        })
    }
}

/// The result, or why these points cannot be tried.
async fn trial(
    caller: &Caller,
    id: &str,
    r: &'static ReviewTexts,
    change: &ReviewTrialRequest,
) -> Result<(ReviewTrial, &'static str), Refusal> {
    match caller.send(calls::review_trial(id, change)).await {
        Ok(trial) => Ok((trial, "")),
        Err(refusal) => Ok((ReviewTrial::default(), refused(r, refusal)?)),
    }
}

fn format_hits(language: Language, hits: ReviewHits) -> [String; 2] {
    [hits.orders, hits.came].map(|count| number(language, count.into()))
}
