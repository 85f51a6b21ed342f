//! The controls beside the figures: admission rate, pause, and the message to the queue.

use api_types::client::calls;
use api_types::live::LiveQueueView;
use api_types::queue::QueueMessageRequest;
use askama::Template;
use locale::format::fill;
use web::shop::format::number;
use web::shop::{Failure, Form, Language, Refusal, Visitor};

use super::words::{Times, parse};
use crate::organizer::form_state::FormState;
use crate::organizer::limits::{RATE_MAX, count};
use crate::organizer::rate;
use crate::texts::{LiveTexts, OrganizerTexts};

/// The page to which a form is sent, and the value of its field `room`, which says what the form controls.
#[derive(Clone, Default)]
pub struct Target {
    pub path: String,
    pub room: String,
}

/// The button that changes the state of a sale or a phase.
#[derive(Clone, Template)]
#[template(path = "organizer/live/switch.html")]
pub struct Switch {
    o: &'static OrganizerTexts,
    target: Target,
    /// `open`, `pause` or `resume`.
    action: &'static str,
    label: &'static str,
    /// Empty if the button acts at once.
    pub question: String,
    /// Can be empty.
    pub more: &'static str,
    /// Tells the button in the alert from the one among the controls.
    row: &'static str,
    look: &'static str,
}

impl Switch {
    pub fn new(language: Language, target: &Target, action: &'static str, label: &'static str) -> Self {
        Self {
            o: OrganizerTexts::of(language),
            target: target.clone(),
            action,
            label,
            question: String::new(),
            more: "",
            row: "",
            look: if action == "resume" { "main" } else { "second" },
        }
    }

    /// `None` unless it pauses.
    pub fn in_alert(&self) -> Option<Self> {
        (self.action == "pause").then(|| Self {
            more: "",
            row: "alert",
            look: "main",
            ..self.clone()
        })
    }
}

/// The default has no control.
#[derive(Default)]
pub struct Controls {
    pub target: Target,
    pub rate: Option<Rate>,
    pub switch: Option<Switch>,
    pub message: Option<MessageBox>,
}

pub struct Rate {
    pub present: u32,
    /// Sentences below the field.
    pub notes: Vec<String>,
}

impl Rate {
    pub fn of(language: Language, queue: &LiveQueueView, served: Option<u32>) -> Self {
        let words = LiveTexts::of(language).served;
        let served = served.map(|it| fill(words, &[&number(language, it.into())]));
        Self {
            present: queue.admit_per_minute,
            notes: served.into_iter().collect(),
        }
    }

    /// The highest rate that is saved without a question. Except at low rates, one digit too many exceeds it.
    pub fn unasked(&self) -> u64 {
        rate::MOST.max(5 * u64::from(self.present))
    }
}

pub struct MessageBox {
    /// Since when the present message is shown, and its text.
    pub shown: Option<(String, String)>,
}

impl MessageBox {
    /// `None` without a waiting room. Of several messages, it shows the first.
    pub fn of<'a>(times: &Times<'_>, queues: impl IntoIterator<Item = &'a LiveQueueView>) -> Option<Self> {
        let mut queues = queues.into_iter().peekable();
        queues.peek()?;
        let shown = queues.find_map(|it| it.message.as_ref()).map(|message| {
            let at = times.short(parse(&message.posted_at));
            let since = fill(LiveTexts::of(times.language).showing_since, &[&at]);
            (since, message.text.clone())
        });
        Some(Self { shown })
    }
}

/// Sends the rate of a form with `save`. The result has a fault if the rate was refused, or has to be confirmed.
pub async fn set_rate<T, Saved: Future<Output = Result<T, Refusal>>>(
    visitor: &Visitor,
    form: &Form,
    save: impl FnOnce(u32) -> Saved,
) -> Result<FormState, Failure> {
    let (o, mut input) = (OrganizerTexts::of(visitor.language), FormState::of(form));
    let rate = count(o, &mut input, "rate", RATE_MAX);
    let Some(rate) = rate.and_then(|it| u32::try_from(it).ok()) else {
        input.refuse("rate", o.no_number);
        return Ok(input);
    };
    if u64::from(rate) > input.get("unasked").parse().unwrap_or(rate::MOST) {
        let (l, typed) = (LiveTexts::of(visitor.language), number(visitor.language, rate.into()));
        input.refuse("rate", fill(l.rate_question, &[&typed]));
        input.set("unasked", rate.to_string());
    }
    let why = |refusal: &Refusal| (refusal.text("field") == Some("admit_per_minute")).then_some(("rate", o.rate_high));
    input.submit(save(rate), why).await?;
    Ok(input)
}

/// Handles the actions `message` and `remove_message`. The result has a fault if the text was refused.
pub async fn set_message(visitor: &Visitor, form: &Form, room: &str, whole_tour: bool) -> Result<FormState, Failure> {
    let (l, mut input) = (LiveTexts::of(visitor.language), FormState::of(form));
    let mut request = QueueMessageRequest {
        text: String::new(),
        whole_tour,
    };
    if input.is("action", "message") {
        request.text = input.text("text").to_owned();
        // The API would remove the present message.
        if request.text.is_empty() {
            input.refuse("text", l.no_message);
        }
    }
    let sent = visitor.person()?.send(calls::queue_message_set(room, &request));
    let why = |refusal: &Refusal| (refusal.text("field") == Some("text")).then_some(("text", l.no_message));
    input.submit(sent, why).await?;
    Ok(input)
}
