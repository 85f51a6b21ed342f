//! The announcement email to one recipient: the organizer's text, the reason for receiving it, and the legal links.

use std::fmt::Write as _;

use base::Context;
use catalogue::EventRecord;
use locale::Language;
use locale::format::fill;
use mail::Message;
use sale::mails::{FONT, escaped};

use super::content::Content;
use crate::texts::AnnouncementTexts;

/// Trailing punctuation that belongs to the sentence, not to the URL.
const BEHIND: [char; 9] = ['.', ',', ';', ':', '!', '?', ')', '"', '\''];

pub struct Written {
    pub language: Language,
    pub subject: String,
    text: String,
    why: String,
    /// Titles and addresses.
    links: Vec<(&'static str, String)>,
    /// See [`Context::mail_sender`].
    from: (Option<String>, Option<String>),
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
        let own = record.map_or(shop.public_url.as_deref(), |it| shop.url_of(it.organizer));
        let tickets = own.map(|url| (t.your_tickets, format!("{url}/my")));
        Self {
            language,
            why: fill(t.why, &[seller, event]),
            links: tickets
                .into_iter()
                .chain(shop.legal.mail_links(language, own))
                .collect(),
            subject: content.subject,
            text: content.text,
            from: record.map_or((None, None), |record| context.mail_sender(record)),
        }
    }

    /// With another reason for receiving it.
    pub fn because(self, why: String) -> Self {
        Self { why, ..self }
    }

    /// The letter for programs that show no HTML.
    pub fn plain(&self) -> String {
        let mut text = format!("{}\n\n--\n{}\n", self.text, self.why);
        for (title, address) in &self.links {
            let _ = write!(text, "\n{title}: {address}\n");
        }
        text
    }

    pub fn message(&self, to: String) -> Message {
        let (sender, reply_to) = self.from.clone();
        Message {
            sender,
            reply_to,
            to,
            subject: self.subject.clone(),
            text: self.plain(),
            html: Some(self.html()),
            attachments: Vec::new(),
        }
    }

    fn html(&self) -> String {
        let mut html = format!(
            "<!doctype html><html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"color-scheme\" content=\"light\"><title>{}</title></head>\
             <body style=\"margin:0;padding:16px;{FONT};font-size:17px;line-height:1.5;color:#14171c;background:#ffffff\">",
            self.language.code(),
            escaped(&self.subject),
        );
        for paragraph in self.text.split("\n\n") {
            let _ = write!(
                html,
                "<p style=\"margin:0 0 16px\">{}</p>",
                linked(paragraph)
            );
        }
        let _ = write!(
            html,
            "<p style=\"margin:32px 0 8px;color:#545b66;font-size:14px\">{}</p>",
            escaped(&self.why)
        );
        for (title, address) in &self.links {
            let _ = write!(
                html,
                "<a href=\"{}\" style=\"color:#545b66;font-size:14px;margin-right:16px\">{title}</a> ",
                escaped(address)
            );
        }
        html + "</body></html>"
    }
}

/// Text as markup, in which addresses of web pages can be followed. What people read there is always the address itself.
fn linked(text: &str) -> String {
    let mut html = String::with_capacity(text.len() + 64);
    let mut rest = text;
    while let Some(start) = ["https://", "http://"]
        .iter()
        .filter_map(|kind| rest.find(kind))
        .min()
    {
        let (before, link) = rest.split_at(start);
        let end = link.find(|letter: char| letter.is_whitespace() || matches!(letter, '<' | '>'));
        let address = link[..end.unwrap_or(link.len())].trim_end_matches(BEHIND);
        html += &escaped(before);
        // A scheme without a host is not a link.
        match address.split_once("://") {
            Some((_, host)) if !host.is_empty() => {
                let address = escaped(address);
                let _ = write!(
                    html,
                    "<a href=\"{address}\" style=\"color:#14171c\">{address}</a>"
                );
            }
            _ => html += &escaped(address),
        }
        rest = &link[address.len()..];
    }
    html + &escaped(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_become_links_and_text_stays_text() {
        let link =
            |address: &str| format!("<a href=\"{address}\" style=\"color:#14171c\">{address}</a>");
        for (text, html) in [
            (
                "a <b>bold</b>\nline",
                "a &lt;b&gt;bold&lt;/b&gt;<br>line".to_owned(),
            ),
            (
                "See (https://a.example/x?a=1&b=2).",
                format!("See ({}).", link("https://a.example/x?a=1&amp;b=2")),
            ),
            (
                "http://a.example/\"onclick=\"x https://b.example",
                format!(
                    "{} {}",
                    link("http://a.example/&quot;onclick=&quot;x"),
                    link("https://b.example")
                ),
            ),
            (
                "javascript:alert(1) https://",
                "javascript:alert(1) https://".to_owned(),
            ),
        ] {
            assert_eq!(linked(text), html);
        }
    }
}
