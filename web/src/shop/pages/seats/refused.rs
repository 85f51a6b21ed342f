//! Explanations of refused reservations.

use api_types::client::calls;
use api_types::problem::Code;
use http::StatusCode;
use ledger::limits::LEGS_PER_ORDER_MAX;

use super::choice::Choice;
use super::page::About;
use super::wish::COUNT_MAX;
use super::{SeatsRequest, taken};
use crate::shop::pages::room::PhaseAdmission;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{Form, PageResult, Refusal, redirect, with_status};
use crate::texts::{CodeTexts, PageTexts, ProductTexts, TourTexts};

impl SeatsRequest<'_> {
    /// Shows the page again after a form without seats or quantities.
    pub(super) async fn nothing_chosen(&self, choice: Choice) -> PageResult {
        let language = self.visitor.language;
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let message = if self.event().await?.has_seats() {
            ProblemText::new(t.nothing_chosen, t.nothing_chosen_more)
        } else {
            ProblemText::new(p.nothing_chosen, p.nothing_chosen_more)
        };
        let page = self.page(choice, About::with(message)).await?;
        Ok(with_status(StatusCode::UNPROCESSABLE_ENTITY, page))
    }

    /// Shows the page again and says why. Refusals that other pages explain lead there.
    pub(super) async fn refused(&self, form: &Form, refusal: Refusal) -> PageResult {
        if !refusal.is_final() || refusal.is_any(&[Code::UNAUTHENTICATED, Code::EVENT_UNKNOWN]) {
            return Err(refusal.into());
        }
        let event = self.event().await?;
        let not_admitted = [
            Code::PASS_REQUIRED,
            Code::QUEUE_TOKEN_INVALID,
            Code::NOT_ADMITTED_YET,
            Code::NOT_SELECTED,
        ];
        if refusal.is_any(&not_admitted) {
            return Ok(redirect(&if event.sells_in_phases() {
                let phase = PhaseAdmission::of(self.visitor, self.headers, self.event).await?;
                phase.ended_room_path.unwrap_or(phase.room_path)
            } else {
                format!("/e/{}/queue", self.event)
            }));
        }
        let (shop, language) = (&self.visitor.shop, self.visitor.language);
        let instead = taken::instead(shop, language, &event, form, &refusal);
        let is_tour_limit = refusal.is(Code::ALLOWANCE_EXCEEDED) && event.tour.is_some();
        let (status, mut about) = self.about_refusal(form, refusal);
        if let Some(message) = about.message.as_mut().filter(|_| is_tour_limit) {
            let call = calls::tour_show(self.event);
            if self.visitor.caller().send(call).await?.nights.len() > 1 {
                let over_all = TourTexts::of(language).limit_counts;
                message.explanation = format!("{} {over_all}", message.explanation).into();
            }
        }
        about.instead = instead;
        Ok(with_status(status, self.page(Choice::of(form), about).await?))
    }

    /// The status of the page after a refusal, and its explanation.
    pub(super) fn about_refusal(&self, form: &Form, refusal: Refusal) -> (StatusCode, About) {
        let status = StatusCode::from_u16(refusal.status).unwrap_or(StatusCode::CONFLICT);
        let mut about = About::with(self.explained(form, &refusal));
        about.refusal = Some(refusal);
        (status, about)
    }

    /// The explanation of the refusal, with its numbers.
    fn explained(&self, form: &Form, refusal: &Refusal) -> ProblemText {
        let language = self.visitor.language;
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let text = problem_text(language, refusal.code());
        let too_many = |pattern, max: usize| {
            let title = problem_text(language, Code::TOO_MANY_SEATS).title;
            ProblemText::new(title, fill(pattern, &[&max.to_string()]))
        };
        let field = refusal.text("field").unwrap_or_default();
        if refusal.is(Code::NOT_ENOUGH_SEATS) && !matches!(form.get("action"), "find" | "others") {
            return ProblemText::new(p.not_enough, p.not_enough_more);
        }
        if refusal.is(Code::FIELD_INVALID) {
            return match field {
                "general_admission" => too_many(p.kinds_max, LEGS_PER_ORDER_MAX),
                _ if field.ends_with(".count") => too_many(t.at_most, COUNT_MAX.into()),
                _ if field.starts_with("ticket_types") => ProblemText::new(t.type_retired, ""),
                _ => text,
            };
        }
        let number = match refusal.code() {
            Some(Code::TOO_MANY_UNPAID) => refusal.time("until").map(|until| {
                let left_ms = until.0.saturating_sub(self.visitor.shop.now().0);
                (t.reserve_again, left_ms.div_ceil(60_000))
            }),
            Some(Code::VOUCHER_USED_UP) => {
                let left = refusal.count("left").filter(|left| *left > 0);
                left.map(|left| (CodeTexts::of(self.visitor.language).each, left))
            }
            Some(Code::TOO_MANY_SEATS) => refusal.count("max").map(|max| (t.at_most, max)),
            Some(Code::ALLOWANCE_EXCEEDED) => refusal.count("left").map(|left| (t.more_tickets, left)),
            _ => None,
        };
        let Some((pattern, number)) = number else {
            return text;
        };
        let more = fill(pattern, &[&number.to_string()]);
        ProblemText::new(text.title, format!("{more} {}", text.explanation))
    }
}
