//! `/organizer/events/{id}/standby`: figures, people and rules of an event's waiting list.

use api_types::client::calls;
use api_types::standby::{FiguresQuery, StandbyChange, StandbyFigures, StandbyPerson};
use askama::Template;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::format::event_time;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, private_html, redirect};

use super::event::require_own;
use super::houses::{may, of_event};
use crate::texts::{OrganizerTexts, StandbyListTexts};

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
    message: &'static str,
    figures: StandbyFigures,
    counted: Vec<String>,
    /// Empty for a role that may not see people.
    people: Vec<PersonLine>,
    may_change: bool,
    answer: Vec<Choice>,
    closes: Vec<Choice>,
}

struct PersonLine {
    position: usize,
    name: String,
    /// Absent if it takes the place of the name.
    email: Option<String>,
    wish: String,
    joined: String,
    offer: Option<String>,
}

struct Choice {
    minutes: u64,
    label: String,
    is_chosen: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    done: String,
    from: usize,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let caller = visitor.person()?;
    require_own(caller, &id).await?;
    let event = caller.send(calls::event_show(&id)).await?;
    let house = of_event(caller, &id).await?;
    let list_from = may(&house, "people").then_some(query.from.max(1));
    let call = calls::standby_figures(&id).query(&FiguresQuery { list_from });
    let mut figures = caller.send(call).await?;
    let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
    let people = figures.list.take().into_iter().flatten();
    let l = StandbyListTexts::of(language);
    Ok(private_html(&StandbyListPage {
        frame: visitor.frame(l.title),
        o: OrganizerTexts::of(language),
        l,
        message: if query.done.is_empty() { "" } else { l.saved },
        counted: describe(language, &figures),
        may_change: may(&house, "sale"),
        people: people.map(|it| person_line(language, zone, it)).collect(),
        answer: choices(language, &ANSWER_WITHIN, figures.offer_minutes),
        closes: choices(language, &CLOSES_BEFORE, figures.closes_minutes_before),
        figures,
        id,
    }))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let minutes = |field: &str| form.parse::<u32>(field);
    let mut change = StandbyChange::default();
    match form.get("action") {
        "close" => change.closed = Some(true),
        "open" => change.closed = Some(false),
        "save" => {
            change.expected_version = form.expected_version();
            change.offer_minutes = Some(minutes("answer")?);
            change.closes_minutes_before = Some(minutes("closes")?);
        }
        _ => return Err(Failure::BadForm),
    }
    caller.send(calls::standby_change(&id, &change)).await?;
    Ok(redirect(&format!("/organizer/events/{id}/standby?done=saved")))
}

fn person_line(language: Language, zone: Option<&str>, person: StandbyPerson) -> PersonLine {
    let l = StandbyListTexts::of(language);
    let time = |at: &str| event_time(language, Some(at), zone);
    let mut wish = vec![fill(l.tickets, &[&person.count.to_string()])];
    wish.extend(person.together.then(|| l.together.to_owned()));
    wish.extend(person.accessible.then(|| l.accessible.to_owned()));
    wish.extend(person.categories);
    let mut names = person.name.into_iter().chain(person.email);
    PersonLine {
        position: person.position,
        name: names.next().unwrap_or_else(|| l.no_name.to_owned()),
        email: names.next(),
        wish: wish.join(", "),
        joined: fill(l.joined, &[&time(&person.joined_at)]),
        offer: person
            .offered_until
            .map(|until| fill(l.offered_until, &[&time(&until)])),
    }
}

fn describe(language: Language, figures: &StandbyFigures) -> Vec<String> {
    let l = StandbyListTexts::of(language);
    let count = |count: u64| number(language, count);
    let waiting = match figures.people as u64 {
        0 => l.nobody.to_owned(),
        people => fill(l.waiting, &[&count(people), &count(figures.tickets as u64)]),
    };
    let others = [
        (l.offered, figures.offered as u64),
        (l.offers, figures.offers.into()),
        (l.sold, figures.sold.into()),
    ];
    let others = others.into_iter().filter(|(_, known)| *known > 0);
    let others = others.map(|(text, known)| fill(text, &[&count(known)]));
    std::iter::once(waiting).chain(others).collect()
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
        _ if minutes > 2_880 && minutes.is_multiple_of(1_440) => fill(l.days, &[&(minutes / 1_440).to_string()]),
        1.. if minutes.is_multiple_of(60) => fill(l.hours, &[&(minutes / 60).to_string()]),
        _ => fill(l.minutes, &[&minutes.to_string()]),
    }
}
