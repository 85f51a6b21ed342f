//! Translated texts that are added to an announcement.

locale::texts! {
    pub struct Texts {
        /// `{0}`: who sells the tickets, `{1}`: the event.
        why {
            en: "{0} sent this announcement to all ticket holders for {1}.",
            de: "{0} sendet diese Mitteilung an alle, die Tickets für {1} haben.",
        }
        your_tickets { en: "Your tickets", de: "Ihre Tickets" }
    }
}
