//! A line of HTML that brings the tickets to the organizer's own website.

use crate::shop::texts::Language;
use crate::shop::{Shop, embed};

locale::texts! {
    pub struct SnippetTexts {
        title { en: "On your own website", de: "Auf Ihrer eigenen Website" }
        event_more {
            en: "Copy this line into your page. It becomes a button that leads here, and says when the sale begins or that everything is sold.",
            de: "Kopieren Sie diese Zeile in Ihre Seite. Sie wird ein Knopf, der hierher führt und sagt, wann der Verkauf beginnt oder dass alles verkauft ist.",
        }
        events_more {
            en: "Copy this line into your page. It becomes a button that leads to the shop, and a list of your next events that is always up to date.",
            de: "Kopieren Sie diese Zeile in Ihre Seite. Sie wird ein Knopf, der zum Shop führt, und eine Liste Ihrer nächsten Veranstaltungen, die immer stimmt.",
        }
        html { en: "HTML", de: "HTML" }
        copy { en: "Copy", de: "Kopieren" }
        copied { en: "Copied", de: "Kopiert" }
        no_address {
            en: "The operator of this shop has to set its address first (public_url).",
            de: "Der Betreiber dieses Shops muss zuerst dessen Adresse einstellen (public_url).",
        }
        /// On the button.
        tickets { en: "Tickets", de: "Karten" }
    }
}

pub struct Snippet {
    pub s: &'static SnippetTexts,
    pub more: &'static str,
    /// `None` if the shop does not know its own address.
    pub html: Option<String>,
}

impl Snippet {
    pub fn of_event(shop: &Shop, language: Language, event: &str) -> Self {
        let s = SnippetTexts::of(language);
        Self::new(shop, s, s.event_more, &format!("/e/{event}"))
    }

    /// `organizer` is the name that the API gives to whoever runs the events.
    pub fn of_events(shop: &Shop, language: Language, organizer: &str) -> Self {
        let s = SnippetTexts::of(language);
        Self::new(shop, s, s.events_more, &format!("/?organizer={organizer}"))
    }

    fn new(shop: &Shop, s: &'static SnippetTexts, more: &'static str, path: &str) -> Self {
        let (address, script, text) = (shop.address(), embed::SCRIPT, s.tickets);
        let html = format!(
            r#"<a href="{address}{path}" data-usher>{text}</a><script async src="{address}{script}"></script>"#
        );
        Self {
            s,
            more,
            html: (!address.is_empty()).then_some(html),
        }
    }
}
