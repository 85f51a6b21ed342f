//! Emails about ticket transfers. Plain text: the tickets themselves are on the recipient's page.

use locale::Language;
use locale::format::fill;
use mail::Message;

locale::texts! {
    pub struct Texts {
        /// `{0}`: name or address of the giver, `{1}`: event.
        offer_subject { en: "{0} has a ticket for you: {1}", de: "{0} hat eine Karte für Sie: {1}" }
        /// `{0}`: day and time.
        accept_until {
            en: "Nothing to pay. Accept it until {0}:",
            de: "Sie müssen nichts bezahlen. Nehmen Sie sie bis {0} an:",
        }
        accept_at_shop {
            en: "Nothing to pay. Sign in to our shop with this address to accept it.",
            de: "Sie müssen nichts bezahlen. Melden Sie sich mit dieser Adresse in unserem Shop an, um sie anzunehmen.",
        }
        /// `{0}`: address of the recipient, `{1}`: event.
        accepted_subject { en: "{0} has your ticket now: {1}", de: "{0} hat jetzt Ihre Karte: {1}" }
        accepted {
            en: "Your code for it no longer works.",
            de: "Ihr Code dafür gilt nicht mehr.",
        }
    }
}

/// What both mails say about the tickets.
pub struct Facts {
    pub event: String,
    /// Date, place and seats, one in each line.
    pub lines: Vec<String>,
}

impl Facts {
    fn text(&self, opening: &str, closing: &str) -> String {
        let lines = self.lines.iter().filter(|line| !line.is_empty());
        let lines: String = lines.map(|line| format!("{line}\n")).collect();
        let opening = match opening {
            "" => String::new(),
            opening => format!("{opening}\n\n"),
        };
        format!("{opening}{}\n{lines}\n{closing}\n", self.event)
    }
}

/// To the recipient. `words` are those of the giver, and `page` is where the tickets are accepted.
pub fn offer(
    language: Language,
    (giver, words): (&str, &str),
    facts: &Facts,
    until: &str,
    page: Option<&str>,
) -> Message {
    let t = Texts::of(language);
    let closing = match page {
        Some(page) => format!("{}\n{page}", fill(t.accept_until, &[until])),
        None => t.accept_at_shop.to_owned(),
    };
    Message {
        subject: fill(t.offer_subject, &[giver, &facts.event]),
        text: facts.text(words, &closing),
        ..Message::default()
    }
}

/// To the giver.
pub fn accepted(language: Language, recipient: &str, facts: &Facts) -> Message {
    let t = Texts::of(language);
    Message {
        subject: fill(t.accepted_subject, &[recipient, &facts.event]),
        text: facts.text("", t.accepted),
        ..Message::default()
    }
}
