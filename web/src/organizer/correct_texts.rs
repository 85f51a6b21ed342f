//! Texts of the page on which a published event is corrected.

locale::texts! {
    pub struct CorrectTexts {
        title { en: "Correct prices and seats", de: "Preise und Plätze berichtigen" }
        more {
            en: "Tickets that people have stay valid. Whoever has reserved seats pays the price that was shown.",
            de: "Gekaufte Karten bleiben gültig. Wer Plätze reserviert hat, bezahlt den Preis, der angezeigt wurde.",
        }
        price { en: "Price", de: "Preis" }
        /// `{0}`: the present price.
        now { en: "now {0}", de: "jetzt {0}" }
        held_back { en: "Seats that are not for sale", de: "Plätze, die nicht verkauft werden" }
        held_back_more {
            en: "A row on each line, such as “Stalls 3: 1-10”, or “Stalls 3” for all of it. Seats that somebody has are taken out of the sale when they become free.",
            de: "In jeder Zeile eine Reihe, etwa „Parkett 3: 1-10“, oder „Parkett 3“ für die ganze Reihe. Plätze, die jemand hat, werden erst gesperrt, wenn sie frei werden.",
        }
        /// `{0}`: a line.
        no_seats { en: "The hall has no such seats: {0}", de: "Solche Plätze hat der Saal nicht: {0}" }
        places { en: "Places", de: "Plätze" }
        opens { en: "The sale opens", de: "Der Verkauf beginnt" }
        check { en: "See what changes", de: "Ansehen, was sich ändert" }
        changes { en: "This changes", de: "Das ändert sich" }
        apply { en: "Correct it now", de: "Jetzt berichtigen" }
        nothing { en: "Nothing is different yet.", de: "Noch ist nichts anders." }
        /// `{0}`: before, `{1}`: after.
        instead { en: "{1} instead of {0}", de: "{1} statt {0}" }
        /// `{0}`: number of seats.
        seats { en: "{0} seats", de: "{0} Plätze" }
        changed_meanwhile {
            en: "Somebody else has changed this event meanwhile. Look at the differences once more.",
            de: "Jemand anderes hat diese Veranstaltung inzwischen geändert. Sehen Sie sich die Unterschiede noch einmal an.",
        }
        back { en: "Back without changes", de: "Zurück, ohne etwas zu ändern" }
    }
}
