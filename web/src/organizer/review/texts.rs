//! Texts of the pages about orders that look like a reseller's.

locale::texts! {
    pub struct ReviewTexts {
        title { en: "Fraud review", de: "Betrugsprüfung" }
        about {
            en: "The risk score, from 0 to 100, shows how strongly an order points to a reseller. Nothing happens until you decide.",
            de: "Der Risikowert von 0 bis 100 zeigt, wie stark eine Bestellung auf Weiterverkauf hindeutet. Es geschieht nichts, bis Sie entscheiden.",
        }
        none {
            en: "No orders are flagged.",
            de: "Keine auffälligen Bestellungen.",
        }
        probably { en: "Probably a reseller", de: "Wahrscheinlich Weiterverkauf" }
        perhaps { en: "Possibly a reseller", de: "Vielleicht Weiterverkauf" }
        nameless { en: "No name", de: "Ohne Namen" }
        /// `{0}`: number of people.
        others { en: "and {0} more", de: "und {0} weitere" }
        ticket { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number.
        tickets { en: "{0} tickets", de: "{0} Tickets" }
        why { en: "Why", de: "Warum" }
        whose { en: "Orders", de: "Bestellungen" }
        /// `{0}`: day and time.
        comes { en: "The tickets will be delivered on {0}.", de: "Die Tickets werden am {0} zugestellt." }
        later { en: "Deliver later", de: "Später zustellen" }
        /// `{0}`: day and time.
        later_more { en: "On {0}. Genuine buyers lose nothing.", de: "Am {0}. Ehrliche Käufer verlieren nichts." }
        not_later {
            en: "The tickets cannot be delivered later: the event has no date, or begins soon.",
            de: "Die Tickets können nicht später zugestellt werden: Die Veranstaltung hat kein Datum oder beginnt bald.",
        }
        release { en: "Release", de: "Freigeben" }
        release_more { en: "The tickets go out now.", de: "Die Tickets werden sofort zugestellt." }
        keep_more { en: "The buyers keep their tickets.", de: "Die Käufer behalten ihre Tickets." }
        /// `{0}`: amount.
        refund { en: "Refund {0}", de: "{0} erstatten" }
        return_seats { en: "Cancel tickets", de: "Stornieren" }
        refund_more { en: "The seats go back on sale.", de: "Die Plätze sind wieder zu kaufen." }
        sure_one { en: "Yes, void this ticket.", de: "Ja, dieses Ticket wird ungültig." }
        /// `{0}`: number.
        sure { en: "Yes, void these {0} tickets.", de: "Ja, diese {0} Tickets werden ungültig." }
        not_sure {
            en: "Nothing was refunded. Tick the box above the button first.",
            de: "Es wurde nichts erstattet. Setzen Sie zuerst das Häkchen über der Schaltfläche.",
        }
        more { en: "More orders", de: "Weitere Bestellungen" }
        done_later {
            en: "The tickets will be delivered shortly before the event.",
            de: "Die Tickets werden kurz vor der Veranstaltung zugestellt.",
        }
        done_release { en: "Released.", de: "Freigegeben." }
        done_refund { en: "The refund has started.", de: "Die Erstattung wurde veranlasst." }
        done_save { en: "Saved.", de: "Gespeichert." }

        speaks_for { en: "This lowers the risk score.", de: "Das spricht für den Käufer." }
        /// `{0}`: number of people.
        shared_card { en: "One card paid for {0} people", de: "Eine Bankkarte hat für {0} Personen bezahlt" }
        /// `{0}`: number of addresses.
        address_pattern { en: "{0} email addresses with the same pattern", de: "{0} Adressen nach einem Muster" }
        /// `{0}` and `{1}`: the first and the last one.
        from_to { en: "{0} to {1}", de: "{0} bis {1}" }
        /// `{0}`: number of tickets.
        passed_on { en: "{0} tickets transferred to others", de: "{0} Tickets an andere weitergegeben" }
        /// `{0}`: number of seconds.
        at_once { en: "All chose their seats within {0} seconds", de: "Alle haben binnen {0} Sekunden gewählt" }
        /// `{0}`: number of events.
        many_events { en: "Tickets for {0} upcoming events", de: "Tickets für {0} kommende Veranstaltungen" }
        /// `{0}`: number of payments.
        refused_payments { en: "{0} payments were declined", de: "{0} Zahlungen wurden abgelehnt" }
        /// `{0}`: number of seconds.
        fast { en: "Paid {0} seconds after choosing seats", de: "{0} Sekunden nach der Platzwahl bezahlt" }
        many_tickets { en: "Maximum number of tickets", de: "Höchstzahl an Tickets" }
        /// `{0}`: event.
        came_before { en: "Attended {0}", de: "War bei {0}" }
        regular { en: "Customer for six months or longer", de: "Kunde seit mindestens sechs Monaten" }

        rules { en: "Scoring rules", de: "Bewertungsregeln" }
        rules_about {
            en: "Risk signals can add up to 100 points at most. The points apply to all your events.",
            de: "Die Risikosignale ergeben zusammen höchstens 100 Punkte. Die Punkte gelten für alle Ihre Veranstaltungen.",
        }
        /// `{0}`: names of events.
        tried {
            en: "Tested on past events: {0}. A signal that flags many orders whose buyers attended is producing false positives.",
            de: "Getestet an vergangenen Veranstaltungen: {0}. Ein Signal, das viele Bestellungen markiert, deren Käufer erschienen sind, erzeugt Fehlalarme.",
        }
        not_tried {
            en: "You can test the rules once tickets have been scanned at a past event.",
            de: "Sie können die Regeln testen, sobald bei einer vergangenen Veranstaltung Tickets gescannt wurden.",
        }
        sign { en: "Signal", de: "Signal" }
        points { en: "Points", de: "Punkte" }
        hits { en: "Orders flagged", de: "Bestellungen" }
        came { en: "Attended", de: "Davon erschienen" }
        threshold { en: "Threshold", de: "Schwellenwert" }
        all { en: "All orders", de: "Alle Bestellungen" }
        try_out { en: "Test", de: "Testen" }
        save { en: "Save", de: "Speichern" }
        only_everything {
            en: "Only admins can save the rules.",
            de: "Nur Admins können die Regeln speichern.",
        }
        not_a_number { en: "A number from 0 to 100.", de: "Eine Zahl von 0 bis 100." }
        too_many_points {
            en: "The risk signals add up to more than 100 points. Lower one before you raise another.",
            de: "Die Risikosignale ergeben zusammen mehr als 100 Punkte. Senken Sie erst eines, bevor Sie ein anderes erhöhen.",
        }
        conflict {
            en: "Someone else has changed your organization in the meantime. Check the points and save again.",
            de: "Jemand anderes hat das Haus inzwischen geändert. Sehen Sie die Punkte an und speichern Sie noch einmal.",
        }

        sign_shared_card { en: "Several people pay with one card", de: "Mehrere Personen zahlen mit einer Bankkarte" }
        sign_address_pattern { en: "Email addresses with the same pattern", de: "E-Mail-Adressen nach einem Muster" }
        sign_passed_on { en: "Many tickets transferred", de: "Viele Tickets weitergegeben" }
        sign_at_once { en: "Several people with one card choose at once", de: "Mehrere Personen mit einer Bankkarte wählen gleichzeitig" }
        sign_many_events { en: "Tickets for many upcoming events", de: "Tickets für viele kommende Veranstaltungen" }
        sign_refused_payments { en: "Several declined payments", de: "Mehrere abgelehnte Zahlungen" }
        sign_fast { en: "Paid within seconds", de: "Binnen Sekunden bezahlt" }
        sign_many_tickets { en: "Maximum number of tickets", de: "Höchstzahl an Tickets" }
        sign_came_before { en: "Attended an earlier event", de: "War bei einer früheren Veranstaltung" }
        sign_regular { en: "Customer for six months or longer", de: "Kunde seit mindestens sechs Monaten" }
    }
}
