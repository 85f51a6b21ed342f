//! Texts about the standby list of a sold-out event.

locale::texts! {
    pub struct StandbyTexts {
        tell_me { en: "Tell me when tickets are free", de: "Bescheid sagen, wenn Tickets frei werden" }
        tell_me_hint {
            en: "Some people give their tickets back. You are offered them in your turn.",
            de: "Manche geben ihre Tickets zurück. Sie bekommen sie angeboten, wenn Sie an der Reihe sind.",
        }
        title { en: "Standby list", de: "Nachrückliste" }
        how_it_works {
            en: "Tickets that become free are offered to the people on the standby list, one after the other. In your turn, we reserve seats for you and write to you. You pay only if you want them.",
            de: "Frei gewordene Tickets bekommen die Leute auf der Nachrückliste angeboten, der Reihe nach. Sind Sie dran, reservieren wir Plätze für Sie und schreiben Ihnen. Sie zahlen nur, wenn Sie sie wollen.",
        }
        together { en: "Only seats side by side", de: "Nur Plätze nebeneinander" }
        where_ { en: "Only for", de: "Nur für" }
        where_more { en: "Nothing ticked: all seats.", de: "Nichts angekreuzt: alle Plätze." }
        join { en: "Put me on the list", de: "Auf die Liste" }
        /// `{0}`: a time.
        closes { en: "The list closes on {0}.", de: "Die Liste schließt am {0}." }
        on_list { en: "You are on the standby list", de: "Sie stehen auf der Nachrückliste" }
        you_are_next { en: "You are next in line.", de: "Sie sind als Nächstes dran." }
        /// `{0}`: a place.
        place { en: "You are number {0} in line.", de: "Sie sind Nummer {0} in der Reihe." }
        /// `{0}` and `{1}`: places.
        places {
            en: "You are between number {0} and number {1} in line. It depends on which seats become free.",
            de: "Sie sind zwischen Nummer {0} und Nummer {1} in der Reihe. Es kommt darauf an, welche Plätze frei werden.",
        }
        will_write { en: "We write to you when seats are reserved for you.", de: "Wir schreiben Ihnen, sobald Plätze für Sie reserviert sind." }
        no_offers {
            en: "No tickets are offered at present. You keep your place.",
            de: "Zurzeit werden keine Tickets angeboten. Sie behalten Ihren Platz in der Reihe.",
        }
        reserved { en: "Seats are reserved for you", de: "Für Sie sind Plätze reserviert" }
        reserved_more {
            en: "If you do not pay by then, the next person gets them.",
            de: "Wenn Sie bis dahin nicht bezahlen, bekommt sie der Nächste.",
        }
        to_seats { en: "To your seats", de: "Zu Ihren Plätzen" }
        change { en: "Wait for other tickets", de: "Auf andere Tickets warten" }
        change_more { en: "You keep your place.", de: "Sie behalten Ihren Platz in der Reihe." }
        save { en: "Save", de: "Speichern" }
        leave { en: "Leave the list", de: "Von der Liste gehen" }
        left { en: "You are not on the list any more.", de: "Sie stehen nicht mehr auf der Liste." }
        closed { en: "The standby list is closed.", de: "Die Nachrückliste ist geschlossen." }
        not_sold_out { en: "There are tickets at present.", de: "Es gibt zurzeit Tickets." }
        full { en: "Too many people are on the list.", de: "Es stehen zu viele Leute auf der Liste." }
        too_many { en: "You would have more tickets than one person can have.", de: "Sie hätten mehr Tickets, als eine Person haben kann." }
        to_event { en: "To the event", de: "Zur Veranstaltung" }
        you_wait_for { en: "On the standby list", de: "Auf der Nachrückliste" }
        one { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number of tickets.
        several { en: "{0} tickets", de: "{0} Tickets" }
        wheelchair { en: "with a wheelchair space", de: "mit Rollstuhlplatz" }
        no_wheelchair { en: "There are no wheelchair spaces in these categories.", de: "In diesen Kategorien gibt es keine Rollstuhlplätze." }
        side_by_side { en: "side by side", de: "nebeneinander" }
    }
}
