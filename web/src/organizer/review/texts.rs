//! Texts of the pages about orders that look like a reseller's.

locale::texts! {
    pub struct ReviewTexts {
        title { en: "Orders to look at", de: "Bestellungen zum Ansehen" }
        about {
            en: "The number says how much an order looks like a reseller’s, from 0 to 100. Nothing happens until you decide.",
            de: "Die Zahl sagt, wie sehr eine Bestellung nach Weiterverkauf aussieht, von 0 bis 100. Es geschieht nichts, bis Sie entscheiden.",
        }
        none {
            en: "No order looks like a reseller’s.",
            de: "Keine Bestellung sieht nach Weiterverkauf aus.",
        }
        probably { en: "Probably a reseller", de: "Wahrscheinlich Weiterverkauf" }
        perhaps { en: "Perhaps a reseller", de: "Vielleicht Weiterverkauf" }
        nameless { en: "No name", de: "Ohne Namen" }
        /// `{0}`: number of people.
        others { en: "and {0} more", de: "und {0} weitere" }
        ticket { en: "1 ticket", de: "1 Karte" }
        /// `{0}`: number.
        tickets { en: "{0} tickets", de: "{0} Karten" }
        why { en: "Why", de: "Warum" }
        whose { en: "Orders", de: "Bestellungen" }
        /// `{0}`: day and time.
        comes { en: "The tickets come on {0}.", de: "Die Karten kommen am {0}." }
        later { en: "Deliver later", de: "Später zustellen" }
        /// `{0}`: day and time.
        later_more { en: "On {0}. Honest buyers lose nothing.", de: "Am {0}. Ehrliche Käufer verlieren nichts." }
        not_later {
            en: "The tickets cannot be delivered later: the event has no date, or begins soon.",
            de: "Die Karten können nicht später zugestellt werden: Die Veranstaltung hat kein Datum oder beginnt bald.",
        }
        release { en: "Release", de: "Freigeben" }
        release_more { en: "The tickets go out now.", de: "Die Karten gehen sofort hinaus." }
        keep_more { en: "The buyers keep their tickets.", de: "Die Käufer behalten ihre Karten." }
        /// `{0}`: amount.
        refund { en: "Refund {0}", de: "{0} erstatten" }
        return_seats { en: "Take back", de: "Zurücknehmen" }
        refund_more { en: "The seats go back on sale.", de: "Die Plätze sind wieder zu kaufen." }
        sure_one { en: "Yes, this ticket admits nobody any more.", de: "Ja, mit dieser Karte kommt niemand mehr hinein." }
        /// `{0}`: number.
        sure { en: "Yes, these {0} tickets admit nobody any more.", de: "Ja, mit diesen {0} Karten kommt niemand mehr hinein." }
        not_sure {
            en: "Nothing was refunded. Tick the box above the button first.",
            de: "Es wurde nichts erstattet. Kreuzen Sie erst das Kästchen über dem Knopf an.",
        }
        more { en: "More orders", de: "Weitere Bestellungen" }
        done_later { en: "The tickets come shortly before the event.", de: "Die Karten kommen kurz vor der Veranstaltung." }
        done_release { en: "Released.", de: "Freigegeben." }
        done_refund { en: "The money is on its way back.", de: "Das Geld ist auf dem Weg zurück." }
        done_save { en: "Saved.", de: "Gespeichert." }

        speaks_for { en: "This speaks for the buyer.", de: "Das spricht für den Käufer." }
        /// `{0}`: number of people.
        shared_card { en: "One card paid for {0} people", de: "Eine Bankkarte hat für {0} Leute bezahlt" }
        /// `{0}`: number of addresses.
        address_pattern { en: "{0} addresses made after one pattern", de: "{0} Adressen nach einem Muster" }
        /// `{0}` and `{1}`: the first and the last one.
        from_to { en: "{0} to {1}", de: "{0} bis {1}" }
        /// `{0}`: number of tickets.
        passed_on { en: "{0} tickets passed on to others", de: "{0} Karten an andere weitergegeben" }
        /// `{0}`: number of seconds.
        at_once { en: "All chose their seats within {0} seconds", de: "Alle haben binnen {0} Sekunden gewählt" }
        /// `{0}`: number of events.
        many_events { en: "Tickets for {0} coming events", de: "Karten für {0} kommende Veranstaltungen" }
        /// `{0}`: number of payments.
        refused_payments { en: "{0} payments were refused", de: "{0} Zahlungen wurden abgelehnt" }
        /// `{0}`: number of seconds.
        fast { en: "Paid {0} seconds after choosing seats", de: "{0} Sekunden nach der Platzwahl bezahlt" }
        many_tickets { en: "As many tickets as a person may have", de: "So viele Karten, wie eine Person haben darf" }
        /// `{0}`: event.
        came_before { en: "Came to {0}", de: "War bei {0}" }
        regular { en: "Has had tickets for half a year or longer", de: "Hat seit einem halben Jahr oder länger Karten" }

        rules { en: "What counts", de: "Was zählt" }
        rules_about {
            en: "The signs of a reseller have 100 points together at most. These points count for all events of your house.",
            de: "Die Zeichen für Weiterverkauf haben zusammen höchstens 100 Punkte. Die Punkte gelten für alle Veranstaltungen Ihres Hauses.",
        }
        /// `{0}`: names of events.
        tried {
            en: "Tried on past events: {0}. Who came was no reseller. So a sign that hits many of them is a bad one.",
            de: "Erprobt an vergangenen Veranstaltungen: {0}. Wer kam, war kein Wiederverkäufer. Ein Zeichen, das viele davon trifft, taugt also wenig.",
        }
        not_tried {
            en: "They can be tried when tickets of a past event were scanned at its doors.",
            de: "Sie können erprobt werden, sobald Karten einer vergangenen Veranstaltung am Einlass gescannt wurden.",
        }
        sign { en: "Sign", de: "Zeichen" }
        points { en: "Points", de: "Punkte" }
        hits { en: "Orders hit", de: "Bestellungen" }
        came { en: "Of these, came", de: "Davon gekommen" }
        threshold { en: "Listed from", de: "Gezeigt ab" }
        all { en: "All orders", de: "Alle Bestellungen" }
        try_out { en: "Try", de: "Erproben" }
        save { en: "Save", de: "Speichern" }
        only_everything {
            en: "Only people with the role for everything can save them.",
            de: "Speichern können sie nur Leute mit der Rolle für alles.",
        }
        not_a_number { en: "A number from 0 to 100.", de: "Eine Zahl von 0 bis 100." }
        too_many_points {
            en: "The signs of a reseller have more than 100 points together. Lower one before you raise another.",
            de: "Die Zeichen für Weiterverkauf haben zusammen mehr als 100 Punkte. Senken Sie erst eines, bevor Sie ein anderes erhöhen.",
        }
        conflict {
            en: "Somebody else has changed the house meanwhile. Look at the points, and save them again.",
            de: "Jemand anderes hat das Haus inzwischen geändert. Sehen Sie die Punkte an und speichern Sie noch einmal.",
        }

        sign_shared_card { en: "Several people pay with one card", de: "Mehrere Leute zahlen mit einer Bankkarte" }
        sign_address_pattern { en: "E-mail addresses after one pattern", de: "E-Mail-Adressen nach einem Muster" }
        sign_passed_on { en: "Many tickets passed on", de: "Viele Karten weitergegeben" }
        sign_at_once { en: "Several people with one card choose at once", de: "Mehrere Leute mit einer Bankkarte wählen gleichzeitig" }
        sign_many_events { en: "Tickets for many coming events", de: "Karten für viele kommende Veranstaltungen" }
        sign_refused_payments { en: "Several refused payments", de: "Mehrere abgelehnte Zahlungen" }
        sign_fast { en: "Paid within seconds", de: "Binnen Sekunden bezahlt" }
        sign_many_tickets { en: "As many tickets as allowed", de: "So viele Karten wie erlaubt" }
        sign_came_before { en: "Came to an earlier event", de: "War bei einer früheren Veranstaltung" }
        sign_regular { en: "Tickets for half a year or longer", de: "Karten seit einem halben Jahr oder länger" }
    }
}
