//! `/organizer/events/{id}/letters`: writing to everybody who has a ticket. The text is looked over before it is sent, and the page
//! says how far it is then.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use serde_json::{Value, json};

use super::choices::{self, Dates, Select};
use super::letter_texts::LetterTexts;
use super::texts::ListTexts;
use super::{failure, filter};
use crate::organizer::texts::OrganizerTexts;
use crate::organizer::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Show, Time, number};
use crate::shop::frame::{Frame, Refresh};
use crate::shop::pages::Id;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};

const LETTERS: &str = "/api/v1/organizer/letters";
const REFRESH_S: u32 = 5;

#[derive(Template)]
#[template(path = "organizer/letters.html")]
struct LettersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static ListTexts,
    t: &'static LetterTexts,
    id: String,
    facts: EventFacts,
    can_send: bool,
    typed: Typed,
    selects: Vec<Select>,
    dates: Dates,
    /// Idempotency key of the letter.
    key: String,
    /// The letter before it is sent.
    preview: Option<Preview>,
    /// The letter that was just sent.
    latest: Option<Sent>,
    earlier: Vec<Sent>,
    message: &'static str,
}

struct Preview {
    /// As recipients read it who have the organizer's language.
    mail: String,
    /// How many people get it; empty if nobody does.
    people: String,
}

struct Sent {
    subject: String,
    /// When it was written, as markup.
    at: String,
    words: Vec<String>,
    is_over: bool,
    people: u32,
    done: u32,
}

#[derive(Deserialize)]
struct Letters {
    letters: Vec<Letter>,
}

#[derive(Deserialize)]
struct Letter {
    letter_id: Option<String>,
    subject: String,
    at: Option<String>,
    people: u32,
    sent: u32,
    missed: u32,
    mails: Vec<Written>,
}

#[derive(Deserialize)]
struct Written {
    language: Language,
    text: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let latest = filter::asked(&visitor.path).get("letter").to_owned();
    let page = LettersPage::read(&shop, &visitor, &id, &Form::default(), &latest).await?;
    Ok(private_html(&page))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let (action, mut page) = (
        form.get("action"),
        LettersPage::read(&shop, &visitor, &id, &form, "").await?,
    );
    let answer = match action {
        "edit" => return Ok(private_html(&page)),
        "check" => page.post(&shop, caller, "?check=true", "").await,
        "send" => page.post(&shop, caller, "", form.get("key")).await,
        _ => return Err(Failure::BadForm),
    };
    match answer {
        Ok(letter) if action == "send" => {
            let letter = letter.letter_id.unwrap_or_default();
            Ok(redirect(&format!(
                "/organizer/events/{id}/letters?letter={letter}"
            )))
        }
        Ok(letter) => {
            page.preview = Some(Preview::new(visitor.language, letter));
            Ok(private_html(&page))
        }
        Err(refusal) => {
            page.refuse(&shop, refusal)?;
            Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
        }
    }
}

impl LettersPage {
    async fn read(
        shop: &Shop,
        visitor: &Visitor,
        id: &str,
        form: &Form,
        latest: &str,
    ) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let (l, t) = (ListTexts::of(language), LetterTexts::of(language));
        let path = format!("{LETTERS}?event_id={id}");
        let sent: Letters = shop.api.get(caller, &path).await.map_err(failure)?;
        let event: Event = shop
            .api
            .get(caller, &format!("/api/v1/events/{id}"))
            .await?;
        let mut typed = Typed::of(form);
        let chosen: Vec<String> = form.all("event").map(str::to_owned).collect();
        let is_latest = |letter: &Letter| letter.letter_id.as_deref() == Some(latest);
        let (latest, earlier): (Vec<Letter>, Vec<Letter>) =
            sent.letters.into_iter().partition(is_latest);
        let latest = latest
            .into_iter()
            .next()
            .map(|letter| Sent::new(language, letter));
        let mut frame = visitor.frame(shop, t.letters);
        if latest.as_ref().is_some_and(|letter| !letter.is_over) {
            frame.refresh = Some(Refresh {
                after_s: REFRESH_S,
                also_with_scripts: true,
            });
        }
        Ok(Self {
            frame,
            o: OrganizerTexts::of(language),
            l,
            t,
            id: event.event_id.clone(),
            facts: EventFacts::of(language, &event),
            can_send: shop.state.config.shop.sends_mail,
            selects: choices::places(l, &event, &mut typed),
            dates: choices::dates(shop, caller, language, &event, &chosen).await?,
            key: match form.get("key") {
                "" => shop.new_key(),
                key => key.to_owned(),
            },
            typed,
            preview: None,
            latest,
            earlier: earlier
                .into_iter()
                .map(|letter| Sent::new(language, letter))
                .collect(),
            message: "",
        })
    }

    async fn post(
        &self,
        shop: &Shop,
        caller: &Caller,
        query: &str,
        key: &str,
    ) -> Result<Letter, Refusal> {
        let dates = self.dates.chosen();
        let events: Vec<&String> = std::iter::once(&self.id).chain(&dates).collect();
        let mut letter = json!({
            "events": events,
            "subject": self.typed.text("subject"),
            "text": self.typed.text("text"),
        });
        for part in ["block", "category", "ticket_type"] {
            if !self.typed.get(part).is_empty() {
                letter[part] = Value::from(self.typed.get(part));
            }
        }
        let path = format!("{LETTERS}{query}");
        shop.api.post(caller, &path, key, &letter).await
    }

    /// Notes what is wrong beside the fields, which keep what was typed.
    fn refuse(&mut self, shop: &Shop, refusal: Refusal) -> Result<(), Failure> {
        match (refusal.text("field"), refusal.error.as_str()) {
            (Some("subject"), _) => self.typed.refuse("subject", self.t.no_subject),
            (Some("text"), _) => self.typed.refuse("text", self.t.no_text),
            (_, "NO_RECIPIENTS") => self.message = self.t.nobody,
            (_, "MAIL_UNAVAILABLE") => self.message = self.t.no_mail,
            (_, "IDEMPOTENCY_KEY_REUSED") => {
                self.key = shop.new_key();
                self.message = self.t.sent_before;
            }
            (_, "LETTERS_MAX") => self.message = self.t.too_many,
            _ => return Err(failure(refusal)),
        }
        Ok(())
    }
}

impl Preview {
    fn new(language: Language, letter: Letter) -> Self {
        let t = LetterTexts::of(language);
        let mut mails = letter.mails.into_iter();
        let mail = mails.find(|mail| mail.language == language);
        let count = number(language, letter.people.into());
        Self {
            mail: mail.map_or(String::new(), |mail| mail.text),
            people: match letter.people {
                0 => String::new(),
                1 => fill(t.one_person, &[&count]),
                _ => fill(t.people, &[&count]),
            },
        }
    }
}

impl Sent {
    fn new(language: Language, letter: Letter) -> Self {
        let t = LetterTexts::of(language);
        let count = |count: u32| number(language, count.into());
        let at = letter.at.as_deref().and_then(text::parse_time);
        let mut words = vec![fill(
            t.progress,
            &[&count(letter.sent), &count(letter.people)],
        )];
        if letter.missed > 0 {
            words.push(fill(t.missed, &[&count(letter.missed)]));
        }
        let done = letter.sent + letter.missed;
        Self {
            subject: letter.subject,
            at: at.map_or(String::new(), |at| {
                Time::new(language, at, Show::Short).to_string()
            }),
            words,
            is_over: done >= letter.people,
            people: letter.people.max(1),
            done,
        }
    }
}
