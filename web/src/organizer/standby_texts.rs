//! Texts of the page with an event's waiting list.

locale::texts! {
    pub struct StandbyListTexts {
        title { en: "Waiting list", de: "Warteliste" }
        about {
            en: "When an event is sold out, customers can join the waiting list. Returned tickets are offered to them in order, and no one else can buy those seats in the meantime. This is separate from the waiting room, which is the queue before seat selection.",
            de: "Ist eine Veranstaltung ausverkauft, können sich Personen für zurückgegebene Tickets vormerken lassen. Sie bekommen sie der Reihe nach angeboten, und niemand sonst kann diese Plätze inzwischen kaufen. Der Warteraum, in dem Personen vor der Platzwahl warten, ist etwas anderes.",
        }
        not_possible {
            en: "This event cannot have a waiting list, because its seats are spread over several parts of the cluster.",
            de: "Diese Veranstaltung kann keine Warteliste haben, weil ihre Plätze auf mehrere Teile des Clusters verteilt sind.",
        }
        nobody { en: "Nobody is waiting.", de: "Niemand wartet." }
        /// `{0}`: number of people, `{1}`: number of tickets.
        waiting { en: "{0} waiting for {1} tickets", de: "{0} warten auf {1} Tickets" }
        /// `{0}`: number of people.
        offered { en: "{0} with reserved seats", de: "{0} mit reservierten Plätzen" }
        /// `{0}`: number of offers.
        offers { en: "Total offers: {0}", de: "Angebote insgesamt: {0}" }
        /// `{0}`: number of tickets.
        sold { en: "Tickets sold: {0}", de: "Tickets verkauft: {0}" }
        rules { en: "Rules", de: "Regeln" }
        answer { en: "Time to pay", de: "Zahlungsfrist" }
        answer_more {
            en: "Close to the event, the time is shortened so that others get a chance, but never below 30 minutes.",
            de: "Kurz vor der Veranstaltung ist es weniger, aber mindestens 30 Minuten, damit noch andere drankommen.",
        }
        closes { en: "The list closes before the event", de: "Die Liste schließt vor der Veranstaltung um" }
        /// `{0}`: number of minutes.
        minutes { en: "{0} minutes", de: "{0} Minuten" }
        hour { en: "1 hour", de: "1 Stunde" }
        /// `{0}`: number of hours.
        hours { en: "{0} hours", de: "{0} Stunden" }
        /// `{0}`: number of days.
        days { en: "{0} days", de: "{0} Tage" }
        save { en: "Save", de: "Speichern" }
        saved { en: "Saved.", de: "Gespeichert." }
        close { en: "Close the list", de: "Liste schließen" }
        close_more {
            en: "No one can join, and tickets that become available go on general sale. People keep their position in case you reopen the list.",
            de: "Niemand kann sich mehr eintragen, und frei gewordene Tickets kann jeder kaufen. Die Personen behalten ihren Platz in der Reihe, falls Sie die Liste wieder öffnen.",
        }
        is_closed { en: "The list is closed.", de: "Die Liste ist geschlossen." }
        open { en: "Open the list", de: "Liste öffnen" }
    }
}
