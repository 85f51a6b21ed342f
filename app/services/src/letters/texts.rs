//! Translated texts that are added to an announcement.

locale::texts! {
    pub struct Texts {
        /// `{0}`: who sells the tickets, `{1}`: the event.
        why {
            en: "{0} writes to everybody who has tickets for {1}.",
            de: "{0} schreibt allen, die Karten für {1} haben.",
        }
        your_tickets { en: "Your tickets", de: "Ihre Karten" }
    }
}
