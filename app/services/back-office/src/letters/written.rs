//! The announcement email to one recipient: the organizer's text, and the reason for receiving it.

use base::Context;
use catalogue::EventRecord;
use locale::Language;
use locale::format::fill;
use mail::Message;
use sale::brand::Letterhead;
use sale::email::{Button, Email};

use super::content::Content;
use crate::texts::AnnouncementTexts;

pub struct Written {
    pub email: Email,
    letterhead: Letterhead,
}

impl Written {
    pub fn new(context: &Context, record: Option<&EventRecord>, content: Content, language: Language) -> Self {
        let (t, shop) = (AnnouncementTexts::of(language), &context.config.shop);
        let seller = record.map(|record| context.seller(record));
        let seller = seller.as_ref().unwrap_or(&shop.name);
        let event = record.map_or("", |record| sale::tickets::words::event_name(record, language));
        let letterhead = match record {
            Some(record) => Letterhead::of_event(context, record, language),
            None => Letterhead::new(context, None, language),
        };
        let url = letterhead.url(context, "/my");
        let button = url.map(|url| tickets_button(language, url));
        let email = Email {
            headline: content.subject.clone(),
            subject: content.subject,
            lead: content.text,
            button,
            reason: fill(t.why, &[seller, event]),
            ..Email::default()
        };
        Self { email, letterhead }
    }

    /// The letter for programs that show no HTML.
    pub fn plain(&self) -> String {
        self.message(String::new()).text
    }

    pub fn message(&self, to: String) -> Message {
        self.letterhead.message(to, &self.email)
    }
}

pub(super) fn tickets_button(language: Language, url: String) -> Button {
    let t = AnnouncementTexts::of(language);
    Button {
        label: t.your_tickets.to_owned(),
        note: String::new(),
        plain: fill(t.labelled, &[t.your_tickets, &url]),
        url,
    }
}
