//! Texts of the page that shows a running sale.

locale::texts! {
    pub struct LiveTexts {
        title { en: "Live sale", de: "Verkauf live" }
        watch { en: "Watch the sale live", de: "Verkauf live verfolgen" }
        as_of { en: "As of", de: "Stand" }
        stale {
            en: "The shop does not answer. These figures are from the time above.",
            de: "Der Shop antwortet nicht. Diese Zahlen sind von der Uhrzeit oben.",
        }
        /// `{0}`, `{1}`: times.
        sold_out_between { en: "Sold out between {0} and {1}", de: "Ausverkauft zwischen {0} und {1}" }
        sold_out_unknown {
            en: "It cannot be said yet when the last ticket will be sold.",
            de: "Wann die letzte Karte verkauft ist, lässt sich noch nicht sagen.",
        }
        income { en: "taken, refunds deducted", de: "eingenommen, Erstattungen abgezogen" }

        /// `{0}`: a number.
        places { en: "{0} places", de: "{0} Plätze" }
        /// `{0}`, `{1}`: times.
        span { en: "{0} to {1}", de: "{0} bis {1}" }
        sold_over_time { en: "Sold so far", de: "Bisher verkauft" }
        by_minute { en: "Tickets a minute", de: "Karten pro Minute" }
        /// `{0}`, `{1}`: numbers.
        by_minute_more {
            en: "{0} in the last full minute, at most {1} in the last hour",
            de: "{0} in der letzten vollen Minute, höchstens {1} in der letzten Stunde",
        }
        map { en: "The hall: filled seats are sold", de: "Der Saal: Gefüllte Plätze sind verkauft" }
        map_more {
            en: "Filled: sold. The same stands on this page in numbers.",
            de: "Gefüllt: verkauft. Dasselbe steht auf dieser Seite in Zahlen.",
        }

        by_category { en: "By category", de: "Nach Kategorie" }
        by_day { en: "By day", de: "Nach Tag" }
        by_day_more {
            en: "Valid tickets by the day on which they were bought.",
            de: "Gültige Karten nach dem Tag, an dem sie gekauft wurden.",
        }
        no_days { en: "Nothing has been sold yet.", de: "Noch ist nichts verkauft." }
        category { en: "Category", de: "Kategorie" }
        day { en: "Day", de: "Tag" }
        tickets { en: "Tickets", de: "Karten" }
        price { en: "Price", de: "Preis" }
        sold { en: "Sold", de: "Verkauft" }
        paying { en: "Being paid", de: "In Zahlung" }
        held { en: "Reserved", de: "Reserviert" }
        free { en: "Free", de: "Frei" }
        all { en: "All", de: "Alle" }
        earlier { en: "Earlier", de: "Früher" }

        waiting { en: "are waiting", de: "warten" }
        admitted { en: "have been admitted", de: "wurden eingelassen" }
        /// `{0}`, `{1}`: times.
        empty_between {
            en: "Everybody who waits now will have been admitted between {0} and {1}.",
            de: "Alle, die jetzt warten, sind zwischen {0} und {1} eingelassen.",
        }
        sold_out_first {
            en: "The tickets will probably be gone before everybody has been admitted.",
            de: "Die Karten sind wahrscheinlich weg, bevor alle eingelassen sind.",
        }
        empty_unknown {
            en: "It cannot be said yet when everybody will have been admitted.",
            de: "Wann alle eingelassen sind, lässt sich noch nicht sagen.",
        }
        nobody_waits { en: "Nobody waits.", de: "Niemand wartet." }

        attention { en: "Needs attention", de: "Braucht Aufmerksamkeit" }
        all_well { en: "Nothing needs attention.", de: "Nichts braucht Aufmerksamkeit." }
        see_order { en: "See the order", de: "Zur Bestellung" }
        see_first { en: "See the first order", de: "Zur ersten Bestellung" }
        not_ready { en: "The shop cannot sell safely at the moment. Its operator has to look.", de: "Der Shop kann gerade nicht sicher verkaufen. Sein Betreiber muss nachsehen." }
        see_missing { en: "What is missing", de: "Was fehlt" }
        draw_waits {
            en: "The draw still waits for its public value, so nobody is admitted.",
            de: "Die Verlosung wartet noch auf ihren öffentlichen Wert, deshalb wird niemand eingelassen.",
        }
        see_draw { en: "See the draw", de: "Zur Verlosung" }
        /// `{0}`: a number, as all of the next ones.
        payments_stuck {
            en: "Orders for which the payment provider has no final answer: {0}. Nobody pays twice.",
            de: "Bestellungen, zu denen der Zahlungsanbieter nichts Endgültiges sagt: {0}. Niemand zahlt doppelt.",
        }
        refunds_failed {
            en: "Refunds that have failed: {0}. They are tried again.",
            de: "Gescheiterte Erstattungen: {0}. Sie werden wiederholt.",
        }
        refunds_wait {
            en: "Refunds that the payment provider makes later: {0}. Your account there may need money.",
            de: "Erstattungen, die der Zahlungsanbieter später ausführt: {0}. Vielleicht fehlt Geld auf Ihrem Konto dort.",
        }
        payouts_owed {
            en: "Orders with refunds that the box office has to pay out: {0}.",
            de: "Bestellungen mit Erstattungen, die die Kasse auszahlen muss: {0}.",
        }
        chargebacks {
            en: "Orders with a chargeback: {0}. Respond to the dispute at the payment provider. Tickets stay valid until you refund them.",
            de: "Bestellungen mit einer Rückbuchung: {0}. Antworten Sie beim Zahlungsanbieter darauf. Karten gelten weiter, bis Sie sie erstatten.",
        }
        mails_refused {
            en: "Mails with tickets that were refused: {0}. Ask for the right address.",
            de: "Abgelehnte Mails mit Karten: {0}. Fragen Sie nach der richtigen Adresse.",
        }
        mails_wait {
            en: "Tickets that the mail server has not accepted for ten minutes: {0}. Buyers find them in the shop too.",
            de: "Karten, die der Mailserver seit zehn Minuten nicht annimmt: {0}. Käufer finden sie auch im Shop.",
        }
    }
}
