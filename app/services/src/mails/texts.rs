//! The words of mails and tickets.

locale::texts! {
    pub struct Texts {
        /// `{0}`: number of tickets, `{1}`: event.
        tickets_subject { en: "Your {0} tickets: {1}", de: "Ihre {0} Tickets: {1}" }
        ticket_subject { en: "Your ticket: {1}", de: "Ihr Ticket: {1}" }
        /// `{0}`: event.
        change_subject { en: "Changed: {0}", de: "Geändert: {0}" }
        /// `{0}`: event.
        refund_subject { en: "Refunded: {0}", de: "Erstattet: {0}" }
        /// `{0}`: event. For tickets that cost nothing.
        returned_subject { en: "Returned: {0}", de: "Zurückgegeben: {0}" }
        /// `{0}`: event.
        cancelled_subject { en: "Cancelled: {0}", de: "Abgesagt: {0}" }
        changed {
            en: "The event has changed. Here are the new details:",
            de: "Die Veranstaltung hat sich geändert. Ab jetzt gilt:",
        }
        /// Earlier and new seats, as in `F 12 → H 15`.
        seats_changed { en: "Your seats have changed: {0}.", de: "Ihre Plätze haben sich geändert: {0}." }
        changed_more {
            en: "Your tickets stay valid. Updated copies are attached.",
            de: "Ihre Tickets bleiben gültig. Die aktualisierte Fassung finden Sie im Anhang.",
        }
        /// After the sentence about other seats.
        new_tickets {
            en: "Please use the new tickets attached. The tickets for your previous seats are no longer valid.",
            de: "Bitte verwenden Sie die neuen Tickets im Anhang. Die Tickets für die bisherigen Plätze sind ungültig.",
        }
        /// The same as in `seats_changed`, to the buyer.
        others_moved {
            en: "The seats have changed for tickets you transferred: {0}. We will email the ticket holders.",
            de: "Tickets, die Sie weitergegeben haben, haben andere Plätze: {0}. Wer sie hat, bekommt eine E-Mail.",
        }
        /// What applies now, and what applied before.
        instead_of { en: "{0} (instead of {1})", de: "{0} (statt {1})" }
        /// `{0}`: event. For tickets that are delivered later.
        later_subject { en: "Your seats: {0}", de: "Ihre Plätze: {0}" }
        /// `{0}`: day and time.
        later {
            en: "Your seats are confirmed. Your tickets will be delivered by email and in the shop on {0}, before doors open. You do not need to do anything.",
            de: "Ihre Plätze sind gebucht. Ihre Tickets erhalten Sie am {0}, rechtzeitig zum Einlass, per E-Mail und im Shop. Sie müssen nichts weiter tun.",
        }
        /// After a change, before the sentence about the tickets.
        changed_later {
            en: "Your booking has changed. The new details are below.",
            de: "Es gibt eine Änderung. Unten steht, was jetzt gilt.",
        }
        event_cancelled { en: "The event is cancelled.", de: "Die Veranstaltung ist abgesagt." }
        not_valid { en: "Your tickets are no longer valid.", de: "Ihre Tickets gelten nicht mehr." }
        /// `{0}`: amount.
        paid_out { en: "You get {0} back from the box office.", de: "Sie bekommen {0} von der Kasse zurück." }
        /// For a refund without tickets.
        amount_refunded {
            en: "The organizer has issued a refund for this order.",
            de: "Der Veranstalter hat eine Erstattung für diese Bestellung veranlasst.",
        }
        credit_paid_out {
            en: "The organizer is paying out credit from this order and deducting it from your balance.",
            de: "Der Veranstalter zahlt Guthaben aus dieser Bestellung aus und zieht es von Ihrem Guthaben ab.",
        }
        /// `{0}`: amount.
        credit {
            en: "You have received a total of {0} of credit from this order. It never expires, and you can use it on your next purchase from this organizer.",
            de: "Aus dieser Bestellung haben Sie insgesamt {0} Guthaben erhalten. Es verfällt nicht, und Sie können es beim nächsten Kauf bei diesem Veranstalter einlösen.",
        }
        /// `{0}`: event.
        stuck_subject { en: "Your refund has not arrived: {0}", de: "Ihre Erstattung ist nicht angekommen: {0}" }
        /// `{0}`: event.
        owed_subject { en: "Collect your refund: {0}", de: "Ihre Erstattung liegt bereit: {0}" }
        /// `{0}`: event.
        bounced_subject { en: "Your payment has failed: {0}", de: "Ihre Zahlung ist fehlgeschlagen: {0}" }
        /// `{0}`: seats of tickets that were returned.
        void { en: "No longer valid: {0}.", de: "Nicht mehr gültig: {0}." }
        /// To a buyer without a ticket of the order.
        all_passed_on {
            en: "All valid tickets in this order have been transferred.",
            de: "Alle gültigen Tickets dieser Bestellung wurden weitergegeben.",
        }
        /// To somebody who got the tickets from others. `{0}`: event.
        lost_subject { en: "No longer valid: {0}", de: "Nicht mehr gültig: {0}" }
        /// `{0}`: seats.
        lost {
            en: "Returned, and no longer valid: {0}.",
            de: "Zurückgegeben und nicht mehr gültig: {0}.",
        }
        money_to_payer {
            en: "The refund goes to the original buyer.",
            de: "Die Erstattung geht an die Person, die bezahlt hat.",
        }
        others_stay { en: "Your other tickets stay valid.", de: "Ihre anderen Tickets gelten weiter." }
        /// `{0}`: event.
        resold_subject { en: "Sold: {0}", de: "Verkauft: {0}" }
        /// `{0}`: seats.
        resold {
            en: "Resale complete: {0}. Your ticket code is no longer valid.",
            de: "Weiterverkauft: {0}. Ihr Ticketcode ist nicht mehr gültig.",
        }
        stay_valid { en: "These stay valid:", de: "Diese gelten weiter:" }
        /// `{0}`: amount.
        stay_valid_and_cost { en: "These stay valid, and cost {0}:", de: "Diese gelten weiter und kosten {0}:" }
        doors { en: "Doors", de: "Einlass" }
        block { en: "Block", de: "Block" }
        row { en: "Row", de: "Reihe" }
        seat { en: "Seat", de: "Platz" }
        enter_by { en: "Entrance", de: "Eingang" }
        kind { en: "Type", de: "Art" }
        /// `{0}` of `{1}`.
        position { en: "Ticket {0} of {1}", de: "Ticket {0} von {1}" }
        show_code {
            en: "Show this ticket at the entrance, printed or on your phone. It admits one person, once.",
            de: "Zeigen Sie dieses Ticket am Einlass ausgedruckt oder auf dem Smartphone. Es gilt einmalig für eine Person.",
        }
        code_on_phone {
            en: "Your ticket code refreshes regularly, so it is only on your phone. Open your tickets before you leave home:",
            de: "Ihr Ticketcode ändert sich laufend und ist nur auf dem Smartphone. Öffnen Sie Ihre Tickets, bevor Sie losgehen:",
        }
        codes_change {
            en: "Your ticket codes are on your ticket page and refresh regularly, so screenshots will not work. If you have no phone, the box office can print your tickets.",
            de: "Ihre Ticketcodes finden Sie auf Ihrer Ticketseite. Sie ändern sich laufend, Screenshots sind ungültig. Ohne Smartphone druckt die Kasse Ihre Tickets aus.",
        }
        code_printed {
            en: "This ticket was printed at the box office. Only that copy is valid.",
            de: "Dieses Ticket wurde an der Kasse gedruckt. Nur dieser Ausdruck gilt.",
        }
        show_codes {
            en: "Show your tickets at the entrance, in this email or printed. All tickets are also in the PDF.",
            de: "Zeigen Sie Ihre Tickets am Einlass in dieser E-Mail oder ausgedruckt vor. Alle Tickets sind auch im PDF.",
        }
        fees { en: "Fees and tax included", de: "Inkl. Gebühren und Steuern" }
        /// `{0}`: amount.
        paid { en: "You paid {0}.", de: "Sie haben {0} bezahlt." }
        /// `{0}`: what was paid, `{1}`: what of it goes back.
        paid_and_returned {
            en: "You paid {0}. Your refund is {1}.",
            de: "Sie haben {0} bezahlt und bekommen davon {1} zurück.",
        }
        /// `{0}`: the order's short name.
        order { en: "Order {0}", de: "Bestellung {0}" }
        your_tickets { en: "View your tickets:", de: "Ihre Tickets im Shop:" }
        /// Before the address of an order without valid tickets.
        your_order { en: "View your order:", de: "Ihre Bestellung im Shop:" }
        receipt { en: "Receipt", de: "Beleg" }
        cannot_come { en: "Cannot attend?", de: "Verhindert?" }
        /// `{0}`: number of the page on which a long text continues.
        continued { en: "Continued on page {0}.", de: "Weiter auf Seite {0}." }
        ask_seller { en: "Contact the ticket seller.", de: "Wenden Sie sich an den Verkäufer." }
        /// `{0}`: door.
        way { en: "Route from {0} to your seat", de: "Der Weg von {0} zum Platz" }
        way_unknown { en: "Your seat on the seat map", de: "Ihr Platz im Saalplan" }
        /// `{0}`: age.
        age { en: "Ages {0} and over", de: "Ab {0} Jahren" }
    }
}
