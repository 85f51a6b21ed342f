//! The announcement email to one recipient: the organizer's text, and the reason for receiving it.

use std::fmt::Write as _;

use base::Context;
use catalogue::EventRecord;
use locale::Language;
use locale::format::fill;
use mail::Message;
use sale::brand::{Letterhead, link, paragraphs, small_print};

use super::content::Content;
use crate::texts::AnnouncementTexts;

pub struct Written {
    pub subject: String,
    text: String,
    why: String,
    /// The title and the URL of the page with the recipient's tickets.
    tickets: Option<(&'static str, String)>,
    labelled: locale::Message<2>,
    letterhead: Letterhead,
}

impl Written {
    pub fn new(
        context: &Context,
        record: Option<&EventRecord>,
        content: Content,
        language: Language,
    ) -> Self {
        let (t, shop) = (AnnouncementTexts::of(language), &context.config.shop);
        let seller = record.map(|record| context.seller(record));
        let seller = seller.as_ref().unwrap_or(&shop.name);
        let event = record.map_or("", |record| {
            sale::tickets::words::event_name(record, language)
        });
        let letterhead = match record {
            Some(record) => Letterhead::of_event(context, record, language),
            None => Letterhead::new(context, None, language),
        };
        Self {
            why: fill(t.why, &[seller, event]),
            tickets: letterhead
                .url(context, "/my")
                .map(|url| (t.your_tickets, url)),
            labelled: t.labelled,
            subject: content.subject,
            text: content.text,
            letterhead,
        }
    }

    /// With another reason for receiving it.
    pub fn because(self, why: String) -> Self {
        Self { why, ..self }
    }

    /// The letter for programs that show no HTML.
    pub fn plain(&self) -> String {
        self.message(String::new()).text
    }

    pub fn message(&self, to: String) -> Message {
        let mut text = format!("{}\n\n--\n{}\n", self.text, self.why);
        let mut html = paragraphs(&self.text) + &small_print(&self.why);
        if let Some((title, url)) = &self.tickets {
            let line = fill(self.labelled, &[*title, url.as_str()]);
            let _ = write!(text, "\n{line}\n");
            html += &link(title, url);
        }
        self.letterhead.wrap(Message {
            to,
            subject: self.subject.clone(),
            text,
            html: Some(html),
            ..Message::default()
        })
    }
}
