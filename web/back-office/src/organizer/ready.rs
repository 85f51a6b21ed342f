//! `/organizer/events/{id}/ready`: the forecast and the checks before a sale.
//!
//! A rehearsal links here with its measurements in the query. They are shown at once, and stored only with the form.

use api_types::client::calls;
use api_types::events::SaleRequest;
use api_types::phases::PhaseChange;
use api_types::problem::Code;
use api_types::readiness::{
    Basis, ExpectationRequest, Figure, Readiness, ReadinessQuery, ReadyCheck, SaleForecast, SaleLimit, Verdict,
};
use askama::Template;
use catalogue::text;
use ledger::limits::WAITING_ROOM_BUYERS_MAX;
use locale::format::{LocalTime, fill, number, percent};
use serde::Deserialize;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, private_html_with, redirect};

use super::form_state::FormState;
use super::limits::count;
use crate::texts::{OrganizerTexts, ReadyTexts};

/// The names in the query and in the form. The last two are hidden fields.
const FIELDS: [&str; 3] = ["people", "arrivals_per_minute", "purchases_per_minute"];
/// Longer times are shown in hours.
const MINUTES_MAX: u64 = 180;
const DAY_MS: u64 = 86_400_000;

#[derive(Template)]
#[template(path = "organizer/ready.html")]
struct ReadyPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    r: &'static ReadyTexts,
    id: String,
    state: String,
    headline: String,
    is_unsaved: bool,
    /// A figure and its caption.
    figures: [(String, &'static str); 2],
    terms: String,
    ready: Readiness,
    input: FormState,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    people: String,
    arrivals_per_minute: String,
    purchases_per_minute: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut input = FormState::default();
    input.set(FIELDS[0], query.people);
    input.set(FIELDS[1], query.arrivals_per_minute);
    input.set(FIELDS[2], query.purchases_per_minute);
    render(visitor, id, input).await
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (caller, o) = (visitor.person()?, OrganizerTexts::of(visitor.language));
    let mut input = FormState::of(&form);
    match form.get("action") {
        "check" => {
            let [people, arrivals_per_minute, purchases_per_minute] = numbers(visitor.language, &mut input);
            let Some(people) = people.filter(|_| input.faults() == 0) else {
                if people.is_none() {
                    input.refuse(FIELDS[0], o.no_number);
                }
                return render(visitor, id, input).await;
            };
            let request = ExpectationRequest {
                people,
                arrivals_per_minute,
                purchases_per_minute,
            };
            caller.send(calls::event_expect(&id, &request)).await?;
        }
        action @ ("verify_at_turn" | "verify_on_joining") => {
            let verify_at_turn = Some(action == "verify_at_turn");
            if form.get("phase").is_empty() {
                let change = SaleRequest {
                    verify_at_turn,
                    ..SaleRequest::default()
                };
                caller.send(calls::sale_change(&id, &change)).await?;
            } else {
                let change = PhaseChange {
                    verify_at_turn,
                    ..PhaseChange::default()
                };
                let call = calls::phase_change(&id, form.get("phase"), &change);
                caller.send(call).await?;
            }
        }
        _ => return Err(Failure::BadForm),
    }
    Ok(redirect(&format!("/organizer/events/{id}/ready")))
}

fn numbers(language: Language, input: &mut FormState) -> [Option<u32>; 3] {
    let (o, max) = (OrganizerTexts::of(language), WAITING_ROOM_BUYERS_MAX);
    FIELDS.map(|field| {
        let value = count(o, input, field, u64::MAX)?;
        if value > max {
            input.refuse(field, fill(o.at_most, &[&number(language, max)]));
            return None;
        }
        Some(value as u32)
    })
}

/// The valid numbers of `input` replace the stored ones.
async fn render(visitor: &Visitor, id: String, mut input: FormState) -> PageResult {
    let language = visitor.language;
    let (o, r) = (OrganizerTexts::of(language), ReadyTexts::of(language));
    let given = numbers(language, &mut input);
    let [people, arrivals_per_minute, purchases_per_minute] = given;
    let query = ReadinessQuery {
        people,
        arrivals_per_minute,
        purchases_per_minute,
        language: Some(language.code().to_owned()),
    };
    let call = calls::event_readiness(&id).query(&query);
    let ready = match visitor.person()?.send(call).await {
        Err(refusal) if refusal.is(Code::FORBIDDEN) => return Err(Failure::NotFound),
        answer => answer?,
    };
    let forecast = &ready.forecast;
    if !input.has_error(FIELDS[0]) {
        input.set(FIELDS[0], number(language, forecast.people.value));
    }
    let measured = |it: Figure| (it.basis == Basis::Measured).then(|| it.value.to_string());
    let capacity = [forecast.arrivals_per_minute, forecast.purchases_per_minute];
    for (field, figure) in FIELDS[1..].iter().zip(capacity) {
        input.set(field, measured(figure).unwrap_or_default());
    }
    let faults = ready.checks.iter().filter(|it| it.verdict == Verdict::Fix);
    let page = ReadyPage {
        frame: visitor.frame(r.title).with_script("copy.js"),
        state: state(language, r, &ready),
        headline: match faults.count() {
            0 => r.yes.to_owned(),
            count => fill(r.to_fix, &[&count.to_string()]),
        },
        is_unsaved: given.iter().any(Option::is_some),
        figures: [time(language, r, forecast), odds(language, r, forecast)],
        terms: terms(language, r, forecast),
        o,
        r,
        id,
        ready,
        input,
    };
    Ok(private_html_with(page.input.status(), &page))
}

fn state(language: Language, r: &ReadyTexts, ready: &Readiness) -> String {
    let (sale, zone) = (&ready.sale, ready.sale.time_zone.as_deref());
    let local = |at| {
        let at = text::parse_time(at).unwrap_or_default();
        LocalTime::new(at, zone.unwrap_or_default())
    };
    let (name, opening) = (sale.phase_name.as_deref(), local(&sale.opens_at));
    let name = name.unwrap_or(r.own_sale);
    let (now, day, time) = (local(&ready.checked_at), opening.day(language), opening.clock(language));
    let day_number = |it: &LocalTime| it.clock_ms() / DAY_MS;
    let opens = match day_number(&opening).saturating_sub(day_number(&now)) {
        _ if sale.has_opened => fill(r.has_opened, &[name]),
        0 | 1 => fill(r.opens, &[name, &day, &time]),
        days => fill(r.opens_in, &[name, &day, &time, &number(language, days)]),
    };
    let checked = fill(r.checked, &[&now.clock(language)]);
    format!("{opens} {checked}")
}

fn time(language: Language, r: &ReadyTexts, forecast: &SaleForecast) -> (String, &'static str) {
    let Some(seconds) = forecast.sell_out_s else {
        return (r.not_selling_out.to_owned(), "");
    };
    let (words, count) = match (seconds + 30) / 60 {
        minutes @ ..=MINUTES_MAX => (r.minutes, minutes),
        minutes => (r.hours, (minutes + 30) / 60),
    };
    (fill(words, &[&number(language, count)]), r.to_sell_out)
}

fn odds(language: Language, r: &ReadyTexts, forecast: &SaleForecast) -> (String, &'static str) {
    let (buyers, people) = (forecast.buyers, forecast.people.value);
    let (some, all): (u64, u64) = match buyers {
        0 => return (r.no_tickets.to_owned(), ""),
        _ if buyers >= people => return (r.everyone.to_owned(), r.can_get_tickets),
        _ if buyers * 3 > people => (((buyers * 10 + people / 2) / people).min(9), 10),
        _ => (1, (people + buyers / 2) / buyers),
    };
    let common = [5, 2]
        .into_iter()
        .find(|it| some.is_multiple_of(*it) && all.is_multiple_of(*it));
    let [some, all] = [some, all].map(|it| number(language, it / common.unwrap_or(1)));
    let words = fill(r.odds, &[&some, &all]);
    (words, r.get_tickets)
}

fn terms(language: Language, r: &ReadyTexts, forecast: &SaleForecast) -> String {
    let words = match forecast.limited_by {
        SaleLimit::Admission => r.by_admission,
        SaleLimit::Payments => r.by_payments,
        SaleLimit::Emails => r.by_emails,
        SaleLimit::Machine => r.by_machine,
    };
    let [tickets, rate] = [forecast.tickets, forecast.people_per_minute].map(|it| number(language, it));
    let buying = percent(language, forecast.buying_percent * 100);
    let each = forecast.tickets_per_buyer.to_string();
    let assumed = fill(r.assumptions, &[&buying, &each]);
    format!("{} {assumed}", fill(words, &[&tickets, &rate]))
}

impl ReadyPage {
    /// The class and the word.
    fn verdict(&self, check: &ReadyCheck) -> (&'static str, &'static str) {
        match check.verdict {
            Verdict::Fix => ("bad", self.r.fix),
            Verdict::Risk => ("warn", self.r.risk),
            Verdict::Ready => ("good", self.r.ready),
        }
    }

    fn people_hint(&self) -> &'static str {
        match self.ready.forecast.people.basis {
            Basis::Assumed => self.r.people_assumed,
            _ => "",
        }
    }
}
