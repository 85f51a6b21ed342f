//! The white sheet of a live page: recent figures, chart, queue and controls.

use api_types::queue::MESSAGE_CHARS_MAX;
use askama::Template;
use web::shop::Language;

use super::chart::Chart;
use super::controls::Controls;
use super::health::Strip;
use super::queue::Queue;
use crate::organizer::events::Sold;
use crate::organizer::form_state::FormState;
use crate::texts::{LiveTexts, OrganizerTexts};

/// A part that is `None` is rendered empty, so that the page's script can fill it later.
#[derive(Template)]
#[template(path = "organizer/live/panel.html")]
pub struct Panel {
    o: &'static OrganizerTexts,
    l: &'static LiveTexts,
    pub strip: Option<Strip>,
    pub chart: Option<Chart>,
    pub queue: Option<Queue>,
    /// The seats of a sale without a queue.
    pub sold: Option<Sold>,
    controls: Controls,
    input: FormState,
    message_chars_max: usize,
    /// The address at which a browser without scripts does not reload the page; `None` if it does not anyway.
    pub typing_path: Option<String>,
}

impl Panel {
    /// `refused` is empty, or a form that was not saved.
    pub fn new(language: Language, controls: Controls, refused: &FormState) -> Self {
        let mut input = refused.clone();
        if let Some(rate) = controls.rate.as_ref().filter(|_| !input.has_error("rate")) {
            input.set("rate", rate.present.to_string());
            input.set("unasked", rate.unasked().to_string());
        }
        Self {
            o: OrganizerTexts::of(language),
            l: LiveTexts::of(language),
            strip: None,
            chart: None,
            queue: None,
            sold: None,
            controls,
            input,
            message_chars_max: MESSAGE_CHARS_MAX,
            typing_path: None,
        }
    }
}
