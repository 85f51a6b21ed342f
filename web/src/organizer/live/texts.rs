//! Texts of the page that shows a running sale.

locale::texts! {
    pub struct LiveTexts {
        title { en: "Live sale", de: "Verkauf live" }
        watch { en: "Watch the sale live", de: "Verkauf live verfolgen" }
        as_of { en: "As of", de: "Stand" }
        stale {
            en: "The shop is not responding. These figures are from the time shown above.",
            de: "Der Shop antwortet nicht. Diese Zahlen sind von der Uhrzeit oben.",
        }
        /// `{0}`, `{1}`: times.
        sold_out_between { en: "Sold out between {0} and {1}", de: "Ausverkauft zwischen {0} und {1}" }
        sold_out_unknown {
            en: "No sell-out estimate yet.",
            de: "Noch keine Prognose, wann alle Tickets verkauft sind.",
        }
        income { en: "revenue after refunds", de: "Umsatz nach Erstattungen" }

        /// `{0}`: a number.
        places { en: "Capacity: {0}", de: "{0} Plätze" }
        /// `{0}`, `{1}`: times.
        span { en: "{0} to {1}", de: "{0} bis {1}" }
        sold_over_time { en: "Sold so far", de: "Bisher verkauft" }
        by_minute { en: "Tickets per minute", de: "Tickets pro Minute" }
        /// `{0}`, `{1}`: numbers.
        by_minute_more {
            en: "{0} in the last full minute, at most {1} in the last hour",
            de: "{0} in der letzten vollen Minute, höchstens {1} in der letzten Stunde",
        }
        map { en: "Seat map: filled seats are sold", de: "Der Saal: Gefüllte Plätze sind verkauft" }
        map_more {
            en: "Filled seats are sold. The figures on this page show the same data.",
            de: "Gefüllt: verkauft. Dasselbe steht auf dieser Seite in Zahlen.",
        }

        by_category { en: "By category", de: "Nach Kategorie" }
        by_day { en: "By day", de: "Nach Tag" }
        by_day_more {
            en: "Valid tickets by purchase date.",
            de: "Gültige Tickets nach Kaufdatum.",
        }
        no_days { en: "Nothing has been sold yet.", de: "Noch ist nichts verkauft." }
        category { en: "Category", de: "Kategorie" }
        day { en: "Day", de: "Tag" }
        tickets { en: "Tickets", de: "Tickets" }
        price { en: "Price", de: "Preis" }
        sold { en: "Sold", de: "Verkauft" }
        paying { en: "Being paid", de: "In Zahlung" }
        held { en: "Reserved", de: "Reserviert" }
        free { en: "Available", de: "Frei" }
        all { en: "All", de: "Alle" }
        earlier { en: "Earlier", de: "Früher" }

        waiting { en: "are waiting", de: "warten" }
        admitted { en: "have been admitted", de: "wurden eingelassen" }
        /// `{0}`, `{1}`: times.
        empty_between {
            en: "Everyone now in the queue will have been admitted between {0} and {1}.",
            de: "Alle, die jetzt warten, sind zwischen {0} und {1} eingelassen.",
        }
        sold_out_first {
            en: "Tickets will probably sell out before everyone is admitted.",
            de: "Die Tickets sind wahrscheinlich weg, bevor alle eingelassen sind.",
        }
        empty_unknown {
            en: "No estimate yet for when the queue will be empty.",
            de: "Wann alle eingelassen sind, lässt sich noch nicht sagen.",
        }
        nobody_waits { en: "The queue is empty.", de: "Niemand wartet." }

        attention { en: "Needs attention", de: "Handlungsbedarf" }
        all_well { en: "Nothing needs attention.", de: "Kein Handlungsbedarf." }
        see_order { en: "See the order", de: "Zur Bestellung" }
        see_first { en: "See the first order", de: "Zur ersten Bestellung" }
        not_ready {
            en: "The shop cannot sell safely at the moment. Contact its operator.",
            de: "Der Shop kann gerade nicht sicher verkaufen. Wenden Sie sich an den Betreiber.",
        }
        see_missing { en: "What is missing", de: "Was fehlt" }
        draw_waits {
            en: "The draw is still waiting for its public random value, so no one is being admitted.",
            de: "Die Verlosung wartet noch auf ihren öffentlichen Wert, deshalb wird niemand eingelassen.",
        }
        see_draw { en: "See the draw", de: "Zur Verlosung" }
        /// `{0}`: a number, as all of the next ones.
        payments_stuck {
            en: "Orders awaiting a final result from the payment provider: {0}. No one is charged twice.",
            de: "Bestellungen ohne endgültiges Ergebnis des Zahlungsanbieters: {0}. Niemand zahlt doppelt.",
        }
        refunds_failed {
            en: "Failed refunds: {0}. They will be retried.",
            de: "Gescheiterte Erstattungen: {0}. Sie werden wiederholt.",
        }
        refunds_wait {
            en: "Refunds pending at the payment provider: {0}. Your balance there may be too low.",
            de: "Erstattungen, die der Zahlungsanbieter später ausführt: {0}. Vielleicht fehlt Geld auf Ihrem Konto dort.",
        }
        payouts_owed {
            en: "Orders with refunds that the box office has to pay out: {0}.",
            de: "Bestellungen mit Erstattungen, die die Kasse auszahlen muss: {0}.",
        }
        chargebacks {
            en: "Orders with a chargeback: {0}. Respond to the dispute at the payment provider. Tickets stay valid until you refund them.",
            de: "Bestellungen mit einer Rückbuchung: {0}. Antworten Sie beim Zahlungsanbieter darauf. Tickets gelten weiter, bis Sie sie erstatten.",
        }
        mails_refused {
            en: "Rejected ticket emails: {0}. Ask for the correct email address.",
            de: "Abgelehnte E-Mails mit Tickets: {0}. Fragen Sie nach der richtigen Adresse.",
        }
        mails_wait {
            en: "Tickets that the email server has not accepted for ten minutes: {0}. Buyers find them in the shop too.",
            de: "Tickets, die der E-Mailserver seit zehn Minuten nicht annimmt: {0}. Käufer finden sie auch im Shop.",
        }
    }
}
