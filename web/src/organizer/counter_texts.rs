//! Texts of the counter, and of tickets that are printed there.

locale::texts! {
    pub struct CounterTexts {
        title { en: "Sell at the counter", de: "An der Kasse verkaufen" }
        count { en: "Tickets", de: "Karten" }
        zone { en: "Where", de: "Wo" }
        /// `{0}`: number of places.
        left { en: "{0} free", de: "{0} frei" }
        on_map { en: "Choose particular seats", de: "Bestimmte Plätze wählen" }
        sell_these { en: "Sell these seats", de: "Diese Plätze verkaufen" }
        sell_these_more { en: "At the counter, also if they are blocked.", de: "An der Kasse, auch wenn sie gesperrt sind." }
        best_instead { en: "Sell the best free seats instead", de: "Stattdessen die besten freien Plätze verkaufen" }
        taken { en: "One of these seats is sold or reserved. Choose others.", de: "Einer dieser Plätze ist verkauft oder reserviert. Wählen Sie andere." }
        more_than_seats { en: "These are more tickets than seats.", de: "Das sind mehr Karten als Plätze." }
        pay { en: "Paid with", de: "Bezahlt mit" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartengerät" }
        free { en: "Give away", de: "Freikarten" }
        customer { en: "By phone, or with an address", de: "Am Telefon, oder mit Adresse" }
        until { en: "Keep the seats until", de: "Plätze behalten bis" }
        until_more { en: "if somebody pays later", de: "wenn jemand später bezahlt" }
        later { en: "Reserve, pay later", de: "Reservieren, später bezahlen" }
        no_day { en: "Choose a day within the next 45 days.", de: "Wählen Sie einen Tag innerhalb der nächsten 45 Tage." }
        email { en: "E-mail address", de: "E-Mail-Adresse" }
        name { en: "Name", de: "Name" }
        sold { en: "Sold", de: "Verkauft" }
        /// `{0}`: an amount that somebody gives, `{1}`: what they get back.
        change { en: "From {0}: {1} back.", de: "Von {0}: {1} zurück." }
        print { en: "Print", de: "Drucken" }
        print_roll { en: "Print on a ticket roll", de: "Auf Ticketrolle drucken" }
        undo { en: "Give it back", de: "Zurücknehmen" }
        no_zone { en: "Choose a price with enough free places.", de: "Wählen Sie einen Preis mit genug freien Plätzen." }
        not_enough { en: "There are not so many seats side by side. Sell them in two parts.", de: "So viele Plätze nebeneinander gibt es nicht. Verkaufen Sie in zwei Teilen." }
        too_many { en: "At most 16 tickets at once. Sell them in two parts.", de: "Höchstens 16 Karten auf einmal. Verkaufen Sie in zwei Teilen." }
        not_possible { en: "This event is too large for the counter.", de: "Diese Veranstaltung ist zu groß für die Kasse." }
        no_email { en: "This is no e-mail address.", de: "Das ist keine E-Mail-Adresse." }
        takings { en: "Taken at the counter today", de: "Heute an der Kasse eingenommen" }
        takings_more {
            en: "By person and way of payment, since midnight at your place. Online sales stand at each event.",
            de: "Nach Person und Zahlungsart, seit Mitternacht. Online-Verkäufe stehen bei jeder Veranstaltung.",
        }
        close_till { en: "Close the till", de: "Kasse abschließen" }
        nothing_taken { en: "Nothing yet.", de: "Noch nichts." }
        program { en: "A program", de: "Ein Programm" }
        transfer { en: "Transfer", de: "Überweisung" }
        /// `{0}`: an amount of money.
        returned { en: "{0} returned", de: "{0} zurückgegeben" }
        /// `{0}`: number of payments.
        payments { en: "Sales: {0}", de: "Verkäufe: {0}" }
    }
}
