//! `/organizer/restore`: a restored shop. While it is closed, this is also the home page of its admins. Afterwards, the
//! page has only the decisions that are still open.
//!
//! | module | contents |
//! |---|---|
//! | `losses` | what the providers show since the backup, and what resuming does |
//! | `decisions` | the questions about orders, and their answers |

mod decisions;
mod losses;

use api_types::client::calls;
use api_types::problem::Code;
use api_types::restore::{RestoreQuery, ResumeShopRequest};
use askama::Template;
use locale::format::fill;
use serde::Deserialize;
use web::shop::format::number;
use web::shop::{Failure, Form, Frame, PageResult, Params, Refusal, Visitor, form_status, private_html_with, redirect};

use self::decisions::Decision;
use self::losses::Losses;
use super::money::short_id;
use crate::texts::{OrganizerTexts, RestoredTexts};

pub const PATH: &str = "/organizer/restore";

#[derive(Template)]
#[template(path = "organizer/restored/page.html")]
struct RestoredPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    r: &'static RestoredTexts,
    title: String,
    /// `None` if the shop is open.
    losses: Option<Losses>,
    decisions: Vec<Decision>,
    /// Also those that are not listed.
    open_decisions: u64,
    has_resumed: bool,
    outcome: Outcome,
}

/// The result of the form that has led to the page.
#[derive(Default)]
struct Outcome {
    /// The action that has succeeded.
    done: String,
    refusal: Option<String>,
    /// Whether the page offers to override the refusal.
    can_force: bool,
    /// A refused form, whose answers stay selected.
    form: Form,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    page: Option<u32>,
    done: String,
}

pub async fn home(visitor: &Visitor) -> PageResult {
    render(visitor, None, Outcome::default()).await
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let outcome = Outcome {
        done: query.done,
        ..Outcome::default()
    };
    render(visitor, query.page, outcome).await
}

/// Every button first saves the answers that are selected.
pub async fn act(visitor: &Visitor, form: Form) -> PageResult {
    let (caller, r) = (visitor.person()?, RestoredTexts::of(visitor.language));
    let force = match form.get("action") {
        "decide" => None,
        "resume" => Some(false),
        "force" => Some(true),
        _ => return Err(Failure::BadForm),
    };
    let Some(answers) = decisions::answers(&form)? else {
        return refuse(visitor, form, r.none_and_tickets.to_owned(), false).await;
    };
    if force.is_none() && answers.is_empty() {
        return refuse(visitor, form, r.no_answer.to_owned(), false).await;
    }
    for (order, answer) in answers {
        match caller.send(calls::restore_decide(order, &answer)).await {
            Err(refusal) if refusal.is(Code::TRANSITION_ILLEGAL) => {
                let why = fill(r.decided_before, &[&short_id(order)]);
                return refuse(visitor, form.clone(), why, false).await;
            }
            decided => decided?,
        }
    }
    let Some(force) = force else {
        return Ok(redirect(&format!("{PATH}?done=decided")));
    };
    let request = ResumeShopRequest {
        fingerprint: Some(form.get("fingerprint").to_owned()),
        accept_unread: !form.get("accept_unread").is_empty(),
        force,
    };
    match caller.send(calls::restore_resume(&request)).await {
        Ok(()) => Ok(redirect(&format!("{PATH}?done=resumed"))),
        Err(refusal) if refusal.is(Code::RESUME_REFUSED) => {
            let (why, can_force) = explain(r, &refusal).ok_or(refusal)?;
            refuse(visitor, form, why, can_force).await
        }
        Err(refusal) => Err(refusal.into()),
    }
}

/// Why the shop stays closed, and whether that can be overridden.
fn explain(r: &RestoredTexts, refusal: &Refusal) -> Option<(String, bool)> {
    Some(match refusal.text("reason")? {
        "old_shop_answers" => (fill(r.old_shop_answers, &[refusal.text("address")?]), true),
        "old_shop_sells" => (r.old_shop_sells.to_owned(), true),
        "provider_unreachable" => (r.refused_unreachable.to_owned(), false),
        "list_changed" => (r.list_changed.to_owned(), false),
        _ => return None,
    })
}

async fn refuse(visitor: &Visitor, form: Form, why: String, can_force: bool) -> PageResult {
    let outcome = Outcome {
        done: String::new(),
        refusal: Some(why),
        can_force,
        form,
    };
    render(visitor, None, outcome).await
}

async fn render(visitor: &Visitor, page: Option<u32>, outcome: Outcome) -> PageResult {
    let (language, r) = (visitor.language, RestoredTexts::of(visitor.language));
    let call = calls::restore_show().query(&RestoreQuery { page });
    let view = visitor.person()?.send(call).await?;
    let (zone, now) = (view.time_zone.unwrap_or_default(), visitor.shop.now());
    let has_resumed = outcome.done == "resumed";
    let title = match &view.losses {
        Some(list) => losses::title(language, list),
        None if has_resumed => r.resumed.to_owned(),
        None if view.decisions.is_empty() => r.all_decided.to_owned(),
        None => r.after_restore.to_owned(),
    };
    let status = form_status(outcome.refusal.is_some());
    let decision = |it| Decision::of(language, it, &outcome.form);
    let page = RestoredPage {
        frame: visitor.frame(title.clone()),
        o: OrganizerTexts::of(language),
        r,
        title,
        losses: view.losses.map(|it| Losses::of(language, &zone, now, it)),
        decisions: view.decisions.into_iter().map(decision).collect(),
        open_decisions: view.open_decisions,
        has_resumed,
        outcome,
    };
    Ok(private_html_with(status, &page))
}

impl RestoredPage {
    fn decisions_heading(&self) -> String {
        let count = number(self.frame.language, self.open_decisions);
        fill(self.r.need_decision, &[&count])
    }

    fn has_more_decisions(&self) -> bool {
        self.open_decisions > self.decisions.len() as u64
    }

    fn resume_question(&self) -> String {
        if self.decisions.is_empty() {
            self.r.resume_question.to_owned()
        } else {
            format!("{} {}", self.r.resume_question, self.r.stay_held)
        }
    }
}
