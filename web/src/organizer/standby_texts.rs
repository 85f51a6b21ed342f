//! Texts of the page with an event's waiting list.

locale::texts! {
    pub struct StandbyListTexts {
        title { en: "Standby list", de: "Nachrückliste" }
        about {
            en: "When an event is sold out, people can ask for tickets that others give back. They are offered them one after the other, and nobody else can buy these seats meanwhile. The waiting room, in which people wait before they choose seats, is something else.",
            de: "Ist eine Veranstaltung ausverkauft, können sich Leute für zurückgegebene Tickets vormerken lassen. Sie bekommen sie der Reihe nach angeboten, und niemand sonst kann diese Plätze inzwischen kaufen. Der Warteraum, in dem Leute vor der Platzwahl warten, ist etwas anderes.",
        }
        not_possible {
            en: "This event can have no standby list, because its places are spread over several parts of the cluster.",
            de: "Diese Veranstaltung kann keine Nachrückliste haben, weil ihre Plätze auf mehrere Teile des Clusters verteilt sind.",
        }
        nobody { en: "Nobody is waiting.", de: "Niemand wartet." }
        /// `{0}`: number of people, `{1}`: number of tickets.
        waiting { en: "{0} waiting for {1} tickets", de: "{0} warten auf {1} Tickets" }
        /// `{0}`: number of people.
        offered { en: "{0} with reserved seats", de: "{0} mit reservierten Plätzen" }
        /// `{0}`: number of offers.
        offers { en: "Offers in all: {0}", de: "Angebote insgesamt: {0}" }
        /// `{0}`: number of tickets.
        sold { en: "Tickets sold: {0}", de: "Tickets verkauft: {0}" }
        rules { en: "Rules", de: "Regeln" }
        answer { en: "People have to pay within", de: "Bezahlen müssen die Leute innerhalb von" }
        answer_more {
            en: "Shortly before the event they have less time, but at least 30 minutes, so that others get a chance.",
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
            en: "Nobody can join, and tickets that become free are sold to everybody. People keep their places, in case you open the list again.",
            de: "Niemand kann sich mehr eintragen, und frei gewordene Tickets kann jeder kaufen. Die Leute behalten ihren Platz in der Reihe, falls Sie die Liste wieder öffnen.",
        }
        is_closed { en: "The list is closed.", de: "Die Liste ist geschlossen." }
        open { en: "Open the list", de: "Liste öffnen" }
    }
}
