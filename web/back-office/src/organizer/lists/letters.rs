//! `/organizer/events/{id}/letters`: announcements to ticket holders, with a preview before sending and the progress
//! afterwards.

use api_types::client::calls;
use api_types::letters::{LetterView, LettersQuery, NewLetter, NewLetterQuery};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use locale::format::{fill, known};
use web::shop::format::{Show, Time, number};
use web::shop::frame::Refresh;
use web::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Refusal, Shop, Visitor, invalid_form, private_html,
    redirect,
};

use super::choices::{self, Dates, Select};
use super::{failure, filter};
use crate::organizer::form_key;
use crate::organizer::form_state::FormState;
use crate::texts::{LetterTexts, ListTexts, OfficeTexts, OrganizerTexts};

const REFRESH_S: u32 = 5;

#[derive(Template)]
#[template(path = "organizer/letters.html")]
struct LettersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static ListTexts,
    t: &'static LetterTexts,
    id: String,
    can_send: bool,
    /// On a development node: where the emails are instead. Otherwise empty.
    mailbox: &'static str,
    input: FormState,
    selects: Vec<Select>,
    /// The day as the form has named it. The API refuses one that the event no longer has, so the letter never goes to
    /// all days instead.
    day: Option<String>,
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
    /// Number of recipients; empty if there are none.
    people: String,
    /// The day to which it is limited, in words; empty without one.
    day: String,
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

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let latest = filter::query_fields(&visitor.path).get("letter").to_owned();
    let mut page = LettersPage::read(visitor, &id, &Form::default(), &latest).await?;
    if page.latest.is_none() {
        page.key = form_key::of_url(visitor)?;
    }
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let (action, mut page) = (form.get("action"), LettersPage::read(visitor, &id, &form, "").await?);
    let answer = match action {
        "edit" => return Ok(private_html(&page)),
        "check" => page.post(caller, true, "").await,
        "send" => page.post(caller, false, form.get("key")).await,
        _ => return Err(Failure::BadForm),
    };
    match answer {
        Ok(letter) if action == "send" => {
            let letter = letter.letter_id.unwrap_or_default();
            Ok(redirect(&format!("/organizer/events/{id}/letters?letter={letter}")))
        }
        Ok(letter) => {
            page.preview = Some(Preview::new(visitor.language, letter));
            Ok(private_html(&page))
        }
        Err(refusal) => {
            page.refuse(&visitor.shop, refusal)?;
            Ok(invalid_form(&page))
        }
    }
}

impl LettersPage {
    async fn read(visitor: &Visitor, id: &str, form: &Form, latest: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let (l, t) = (ListTexts::of(language), LetterTexts::of(language));
        let event_id = id.to_owned();
        let call = calls::letters_list().query(&LettersQuery { event_id });
        let sent = caller.send(call).await.map_err(failure)?;
        let event = caller.send(calls::event_show(id)).await?;
        let mut input = FormState::of(form);
        let chosen = form.list("event");
        let is_latest = |letter: &LetterView| letter.letter_id.as_deref() == Some(latest);
        let (latest, earlier): (Vec<LetterView>, Vec<LetterView>) = sent.letters.into_iter().partition(is_latest);
        let latest = latest.into_iter().next().map(|letter| Sent::new(language, letter));
        let mut frame = visitor.frame(t.letters);
        let has_mailbox = visitor.shop.config.dev_mailbox;
        if !has_mailbox && latest.as_ref().is_some_and(|letter| !letter.is_over) {
            frame.refresh = Some(Refresh {
                after_s: REFRESH_S,
                also_with_scripts: true,
            });
        }
        let mut selects = Vec::from_iter(choices::days(l, &event, &mut input));
        selects.extend(choices::places(l, &event, &mut input));
        Ok(Self {
            frame,
            o: OrganizerTexts::of(language),
            l,
            t,
            id: event.event_id.clone(),
            can_send: visitor.shop.state.config.shop.sends_mail,
            mailbox: if has_mailbox {
                OfficeTexts::of(language).mail_not_sent
            } else {
                ""
            },
            selects,
            day: known(form.get("day")),
            dates: choices::dates(caller, language, &event, &chosen).await?,
            key: form_key::of_input(visitor, &input),
            input,
            preview: None,
            latest,
            earlier: earlier.into_iter().map(|letter| Sent::new(language, letter)).collect(),
            message: "",
        })
    }

    async fn post(&self, caller: &Caller, check: bool, key: &str) -> Result<LetterView, Refusal> {
        let events = std::iter::once(self.id.clone()).chain(self.dates.chosen());
        let letter = NewLetter {
            events: events.collect(),
            block: known(self.input.get("block")),
            category: known(self.input.get("category")),
            ticket_type: known(self.input.get("ticket_type")),
            day: self.day.clone(),
            subject: self.input.text("subject").to_owned(),
            text: self.input.text("text").to_owned(),
        };
        let call = calls::letter_create(&letter).query(&NewLetterQuery { check });
        caller.send(call.key(key)).await
    }

    /// Notes what is wrong beside the fields, which keep what was typed.
    fn refuse(&mut self, shop: &Shop, refusal: Refusal) -> Result<(), Failure> {
        match (refusal.text("field"), refusal.code()) {
            (Some("subject"), _) => self.input.refuse("subject", self.t.no_subject),
            (Some("text"), _) => self.input.refuse("text", self.t.no_text),
            (Some("day"), _) => self.message = self.l.day_unknown,
            (_, Some(Code::NO_RECIPIENTS)) => self.message = self.t.nobody,
            (_, Some(Code::MAIL_UNAVAILABLE)) => self.message = self.t.no_mail,
            (_, Some(Code::IDEMPOTENCY_KEY_REUSED)) => {
                self.key = shop.new_key();
                self.message = self.t.sent_before;
            }
            (_, Some(Code::LETTERS_MAX)) => self.message = self.t.too_many,
            _ => return Err(failure(refusal)),
        }
        Ok(())
    }
}

impl Preview {
    fn new(language: Language, letter: LetterView) -> Self {
        let t = LetterTexts::of(language);
        let mut mails = letter.mails.into_iter();
        let mail = mails.find(|mail| mail.language == language.compatible());
        let count = number(language, letter.people.into());
        Self {
            mail: mail.map_or(String::new(), |mail| mail.text),
            people: match letter.people {
                0 => String::new(),
                _ => fill(t.people, &[&count]),
            },
            day: letter.day.map_or(String::new(), |day| fill(t.only_day, &[&day])),
        }
    }
}

impl Sent {
    fn new(language: Language, letter: LetterView) -> Self {
        let t = LetterTexts::of(language);
        let count = |count: u32| number(language, count.into());
        let at = letter.at.as_deref().and_then(text::parse_time);
        let mut words = vec![fill(t.progress, &[&count(letter.sent), &count(letter.people)])];
        if letter.missed > 0 {
            words.push(fill(t.missed, &[&count(letter.missed)]));
        }
        words.extend(letter.day.map(|day| fill(t.only_day, &[&day])));
        let done = letter.sent + letter.missed;
        Self {
            subject: letter.subject,
            at: at.map_or(String::new(), |at| Time::new(language, at, Show::Short).to_string()),
            words,
            is_over: done >= letter.people,
            people: letter.people.max(1),
            done,
        }
    }
}
