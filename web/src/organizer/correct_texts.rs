//! Texts of the page on which a published event is corrected.

locale::texts! {
    pub struct CorrectTexts {
        title { en: "Edit prices and seats", de: "Preise und Plätze bearbeiten" }
        more {
            en: "Sold tickets stay valid. Buyers with a reservation pay the price they were shown.",
            de: "Gekaufte Tickets bleiben gültig. Wer Plätze reserviert hat, bezahlt den Preis, der angezeigt wurde.",
        }
        price { en: "Price", de: "Preis" }
        /// `{0}`: the present price.
        now { en: "now {0}", de: "jetzt {0}" }
        held_back { en: "Blocked seats", de: "Gesperrte Plätze" }
        held_back_more {
            en: "One row per line, such as “Stalls 3: 1-10”, or “Stalls 3” for the whole row. Sold or reserved seats are blocked once they are released.",
            de: "In jeder Zeile eine Reihe, etwa „Parkett 3: 1-10“, oder „Parkett 3“ für die ganze Reihe. Plätze, die jemand hat, werden erst gesperrt, wenn sie frei werden.",
        }
        /// `{0}`: a line.
        no_seats { en: "The hall has no such seats: {0}", de: "Solche Plätze hat der Saal nicht: {0}" }
        places { en: "Capacity", de: "Kapazität" }
        opens { en: "The sale opens", de: "Der Verkauf beginnt" }
        check { en: "Review changes", de: "Änderungen prüfen" }
        changes { en: "Your changes", de: "Ihre Änderungen" }
        apply { en: "Apply changes", de: "Änderungen übernehmen" }
        nothing { en: "No changes yet.", de: "Noch keine Änderungen." }
        /// `{0}`: before, `{1}`: after.
        instead { en: "{1} instead of {0}", de: "{1} statt {0}" }
        /// `{0}`: number of seats.
        seats { en: "{0} seats", de: "{0} Plätze" }
        changed_meanwhile {
            en: "Someone else has changed this event in the meantime. Review the changes again.",
            de: "Jemand anderes hat diese Veranstaltung inzwischen geändert. Sehen Sie sich die Unterschiede noch einmal an.",
        }
        back { en: "Back without changes", de: "Zurück, ohne etwas zu ändern" }
    }
}
