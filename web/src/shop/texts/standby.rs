//! Texts about the standby list of a sold-out event.

locale::texts! {
    pub struct StandbyTexts {
        tell_me { en: "Join the waiting list", de: "Auf die Warteliste" }
        tell_me_hint {
            en: "If tickets are returned, we will offer them to you when it is your turn.",
            de: "Werden Tickets zurückgegeben, bieten wir sie Ihnen an, sobald Sie an der Reihe sind.",
        }
        title { en: "Waiting list", de: "Warteliste" }
        how_it_works {
            en: "Tickets that become available are offered to people on the waiting list in order. When it is your turn, we reserve seats and email you. You only pay if you want them.",
            de: "Frei gewordene Tickets werden in der Reihenfolge der Warteliste angeboten. Sind Sie an der Reihe, reservieren wir Plätze und benachrichtigen Sie per E-Mail. Sie zahlen nur, wenn Sie die Tickets möchten.",
        }
        together { en: "Only seats together", de: "Nur Plätze nebeneinander" }
        where_ { en: "Only for", de: "Nur für" }
        where_more { en: "Leave blank for any seats.", de: "Ohne Auswahl: alle Plätze." }
        join { en: "Join the list", de: "Eintragen" }
        /// `{0}`: a time.
        closes { en: "The list closes on {0}.", de: "Die Liste schließt am {0}." }
        on_list { en: "You are on the waiting list", de: "Sie stehen auf der Warteliste" }
        you_are_next { en: "You are next in line.", de: "Sie sind als Nächstes dran." }
        /// `{0}`: a place.
        place { en: "You are number {0} in line.", de: "Sie sind Nummer {0} auf der Warteliste." }
        /// `{0}` and `{1}`: places.
        places {
            en: "You are between number {0} and number {1} in line, depending on which seats become available.",
            de: "Sie sind zwischen Nummer {0} und Nummer {1} auf der Warteliste, je nachdem, welche Plätze frei werden.",
        }
        will_write {
            en: "We will email you when seats are reserved for you.",
            de: "Wir schreiben Ihnen, sobald Plätze für Sie reserviert sind.",
        }
        no_offers {
            en: "No tickets are being offered right now. You keep your place.",
            de: "Zurzeit werden keine Tickets angeboten. Sie behalten Ihren Platz auf der Warteliste.",
        }
        reserved { en: "Seats are reserved for you", de: "Für Sie sind Plätze reserviert" }
        reserved_more {
            en: "If you do not pay by then, the next person gets them.",
            de: "Wenn Sie bis dahin nicht bezahlen, bekommt sie der Nächste.",
        }
        to_seats { en: "View your seats", de: "Zu Ihren Plätzen" }
        change { en: "Change your request", de: "Ticketwunsch ändern" }
        change_more { en: "You keep your place.", de: "Sie behalten Ihren Platz auf der Warteliste." }
        save { en: "Save", de: "Speichern" }
        leave { en: "Leave the list", de: "Austragen" }
        left { en: "You have left the waiting list.", de: "Sie stehen nicht mehr auf der Liste." }
        closed { en: "The waiting list is closed.", de: "Die Warteliste ist geschlossen." }
        not_sold_out { en: "Tickets are available now.", de: "Zurzeit sind Tickets verfügbar." }
        full { en: "The waiting list is full.", de: "Die Warteliste ist voll." }
        too_many { en: "This would exceed the ticket limit per person.", de: "Damit wäre das Ticketlimit pro Person überschritten." }
        to_event { en: "View event", de: "Zur Veranstaltung" }
        you_wait_for { en: "On the waiting list", de: "Auf der Warteliste" }
        one { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number of tickets.
        several { en: "{0} tickets", de: "{0} Tickets" }
        wheelchair { en: "with a wheelchair space", de: "mit Rollstuhlplatz" }
        no_wheelchair { en: "There are no wheelchair spaces in these categories.", de: "In diesen Kategorien gibt es keine Rollstuhlplätze." }
        side_by_side { en: "seated together", de: "nebeneinander" }
    }
}
