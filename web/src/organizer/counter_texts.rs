//! Texts of the counter, and of tickets that are printed there.

locale::texts! {
    pub struct CounterTexts {
        title { en: "Sell at the box office", de: "An der Kasse verkaufen" }
        count { en: "Tickets", de: "Tickets" }
        zone { en: "Where", de: "Wo" }
        /// `{0}`: number of places.
        left { en: "{0} available", de: "{0} frei" }
        on_map { en: "Choose specific seats", de: "Bestimmte Plätze wählen" }
        sell_these { en: "Sell these seats", de: "Diese Plätze verkaufen" }
        sell_these_more { en: "At the box office, even if they are blocked.", de: "An der Kasse, auch wenn sie gesperrt sind." }
        best_instead { en: "Sell best available seats instead", de: "Stattdessen die besten freien Plätze verkaufen" }
        taken { en: "One of these seats is sold or reserved. Choose others.", de: "Einer dieser Plätze ist verkauft oder reserviert. Wählen Sie andere." }
        more_than_seats { en: "There are more tickets than seats.", de: "Das sind mehr Tickets als Plätze." }
        pay { en: "Paid with", de: "Bezahlt mit" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartenterminal" }
        free { en: "Complimentary", de: "Freikarten" }
        customer { en: "Phone order or customer details", de: "Telefonbestellung oder Kundendaten" }
        until { en: "Reserve until", de: "Reservieren bis" }
        until_more { en: "if the customer pays later", de: "wenn jemand später bezahlt" }
        later { en: "Reserve, pay later", de: "Reservieren, später bezahlen" }
        no_day { en: "Choose a day within the next 45 days.", de: "Wählen Sie einen Tag innerhalb der nächsten 45 Tage." }
        email { en: "Email address", de: "E-Mail-Adresse" }
        name { en: "Name", de: "Name" }
        sold { en: "Sold", de: "Verkauft" }
        /// `{0}`: an amount that somebody gives, `{1}`: what they get back.
        change { en: "Change from {0}: {1}.", de: "Rückgeld auf {0}: {1}." }
        print { en: "Print", de: "Drucken" }
        print_roll { en: "Print on a ticket roll", de: "Auf Ticketrolle drucken" }
        undo { en: "Refund sale", de: "Stornieren" }
        no_zone { en: "Choose a price with enough tickets available.", de: "Wählen Sie einen Preis mit genug freien Plätzen." }
        not_enough {
            en: "There are not enough seats together. Split the sale in two.",
            de: "So viele Plätze nebeneinander gibt es nicht. Verkaufen Sie in zwei Teilen.",
        }
        too_many {
            en: "You can sell up to 16 tickets at once. Split the sale in two.",
            de: "Höchstens 16 Tickets auf einmal. Verkaufen Sie in zwei Teilen.",
        }
        not_possible { en: "This event is too large for box office sales.", de: "Diese Veranstaltung ist zu groß für die Kasse." }
        no_email { en: "Enter a valid email address.", de: "Das ist keine gültige E-Mail-Adresse." }
        takings { en: "Box office takings today", de: "Heute an der Kasse eingenommen" }
        takings_more {
            en: "By clerk and payment method, since midnight local time. Online sales are shown under each event.",
            de: "Nach Person und Zahlungsart, seit Mitternacht. Online-Verkäufe stehen bei jeder Veranstaltung.",
        }
        close_till { en: "Close the till", de: "Kasse abschließen" }
        nothing_taken { en: "Nothing yet.", de: "Noch nichts." }
        program { en: "API client", de: "API-Client" }
        transfer { en: "Bank transfer", de: "Überweisung" }
        /// `{0}`: an amount of money.
        returned { en: "{0} refunded", de: "{0} erstattet" }
        /// `{0}`: number of payments.
        payments { en: "Sales: {0}", de: "Verkäufe: {0}" }
    }
}
