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
            en: "The event has changed. This is what applies now:",
            de: "Die Veranstaltung hat sich geändert. Ab jetzt gilt:",
        }
        /// Earlier and new seats, as in `F 12 → H 15`.
        seats_changed { en: "You have other seats: {0}.", de: "Sie haben andere Plätze: {0}." }
        changed_more {
            en: "Your tickets stay valid. The new ones are attached.",
            de: "Ihre Tickets bleiben gültig. Die neuen sind angehängt.",
        }
        /// After the sentence about other seats.
        new_tickets {
            en: "Use the new tickets, which are attached. The old ones for the earlier seats do not open the door any more.",
            de: "Nehmen Sie die neuen Tickets im Anhang. Mit den alten für die früheren Plätze kommen Sie nicht mehr hinein.",
        }
        /// The same as in `seats_changed`, to the buyer.
        others_moved {
            en: "Tickets that you passed on have other seats: {0}. The people who have them get a mail.",
            de: "Tickets, die Sie weitergegeben haben, haben andere Plätze: {0}. Wer sie hat, bekommt eine Mail.",
        }
        /// What applies now, and what applied before.
        instead_of { en: "{0} (instead of {1})", de: "{0} (statt {1})" }
        /// `{0}`: event. For tickets that are delivered later.
        later_subject { en: "Your seats: {0}", de: "Ihre Plätze: {0}" }
        /// `{0}`: day and time.
        later {
            en: "The seats are yours. The tickets for them come on {0}, in time for the doors, by mail and in the shop. You need to do nothing.",
            de: "Die Plätze gehören Ihnen. Die Tickets dafür kommen am {0}, rechtzeitig zum Einlass, per Mail und im Shop. Sie müssen nichts tun.",
        }
        /// After a change, before the sentence about the tickets.
        changed_later { en: "There is a change. This is what applies now.", de: "Es gibt eine Änderung. Unten steht, was jetzt gilt." }
        event_cancelled { en: "The event is cancelled.", de: "Die Veranstaltung ist abgesagt." }
        not_valid { en: "Your tickets are no longer valid.", de: "Ihre Tickets gelten nicht mehr." }
        /// `{0}`: amount.
        paid_out { en: "You get {0} back from the box office.", de: "Sie bekommen {0} von der Kasse zurück." }
        /// For a refund without tickets.
        amount_refunded { en: "The organizer refunds money of this order.", de: "Der Veranstalter erstattet Geld aus dieser Bestellung." }
        credit_paid_out {
            en: "The organizer pays out credit from this order, and deducts it from your balance.",
            de: "Der Veranstalter zahlt Guthaben aus dieser Bestellung aus und zieht es von Ihrem Guthaben ab.",
        }
        /// `{0}`: amount.
        credit {
            en: "This order has brought you {0} of credit in all. It does not expire, and you can pay with it at the next purchase from this organizer.",
            de: "Diese Bestellung hat Ihnen insgesamt {0} Guthaben gebracht. Es verfällt nicht, und Sie können damit beim nächsten Kauf bei diesem Veranstalter bezahlen.",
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
            en: "All valid tickets of this order belong to others now.",
            de: "Alle gültigen Tickets dieser Bestellung gehören jetzt anderen.",
        }
        /// To somebody who got the tickets from others. `{0}`: event.
        lost_subject { en: "No longer valid: {0}", de: "Nicht mehr gültig: {0}" }
        /// `{0}`: seats.
        lost {
            en: "Returned, and no longer valid: {0}.",
            de: "Zurückgegeben und nicht mehr gültig: {0}.",
        }
        money_to_payer {
            en: "The money goes back to the person who paid.",
            de: "Das Geld bekommt zurück, wer bezahlt hat.",
        }
        others_stay { en: "Your other tickets stay valid.", de: "Ihre anderen Tickets gelten weiter." }
        /// `{0}`: event.
        resold_subject { en: "Sold: {0}", de: "Verkauft: {0}" }
        /// `{0}`: seats.
        resold {
            en: "Somebody has bought {0}. Your code for it no longer works.",
            de: "Jemand hat {0} gekauft. Ihr Code dafür gilt nicht mehr.",
        }
        stay_valid { en: "These stay valid:", de: "Diese gelten weiter:" }
        /// `{0}`: amount.
        stay_valid_and_cost { en: "These stay valid, and cost {0}:", de: "Diese gelten weiter und kosten {0}:" }
        doors { en: "Doors", de: "Einlass" }
        block { en: "Block", de: "Block" }
        row { en: "Row", de: "Reihe" }
        seat { en: "Seat", de: "Platz" }
        enter_by { en: "Enter by", de: "Eingang" }
        kind { en: "Type", de: "Art" }
        /// `{0}` of `{1}`.
        position { en: "Ticket {0} of {1}", de: "Ticket {0} von {1}" }
        show_code {
            en: "Show this code at the door, on paper or on your phone. It admits one person, once.",
            de: "Zeigen Sie diesen Code am Eingang, auf Papier oder auf dem Telefon. Er gilt für eine Person und einmal.",
        }
        code_on_phone {
            en: "Your code is on your phone, because it changes all the time. Open your tickets there before you leave home:",
            de: "Ihr Code ist auf Ihrem Telefon, denn er ändert sich ständig. Öffnen Sie Ihre Tickets dort, bevor Sie losgehen:",
        }
        codes_change {
            en: "The codes are on the page of your tickets, and change all the time. Pictures of them do not work. Without a phone, the box office prints your tickets.",
            de: "Die Codes sind auf der Seite Ihrer Tickets und ändern sich ständig. Bilder davon gelten nicht. Ohne Telefon druckt die Kasse Ihre Tickets aus.",
        }
        code_printed {
            en: "The box office has printed this ticket. Only that paper admits.",
            de: "Die Kasse hat dieses Ticket gedruckt. Nur dieses Papier gilt.",
        }
        show_codes {
            en: "Show the codes at the door, here or on paper. All tickets are also in the PDF.",
            de: "Zeigen Sie die Codes am Eingang, hier oder auf Papier. Alle Tickets sind auch im PDF.",
        }
        fees { en: "Fees and tax included", de: "Gebühren und Steuern inbegriffen" }
        /// `{0}`: amount.
        paid { en: "You paid {0}.", de: "Sie haben {0} bezahlt." }
        /// `{0}`: what was paid, `{1}`: what of it goes back.
        paid_and_returned {
            en: "You paid {0}, and get {1} of it back.",
            de: "Sie haben {0} bezahlt und bekommen davon {1} zurück.",
        }
        /// `{0}`: the order's short name.
        order { en: "Order {0}", de: "Bestellung {0}" }
        your_tickets { en: "Your tickets in the shop:", de: "Ihre Tickets im Shop:" }
        /// Before the address of an order without valid tickets.
        your_order { en: "Your order in the shop:", de: "Ihre Bestellung im Shop:" }
        receipt { en: "Receipt", de: "Beleg" }
        cannot_come { en: "Cannot come?", de: "Verhindert?" }
        /// `{0}`: number of the page on which a long text continues.
        continued { en: "More on page {0}.", de: "Mehr auf Seite {0}." }
        ask_seller { en: "Ask the seller of the tickets.", de: "Fragen Sie den Verkäufer der Tickets." }
        /// `{0}`: door.
        way { en: "The way from {0} to the seat", de: "Der Weg von {0} zum Platz" }
        way_unknown { en: "Where the seat is in the hall", de: "Wo der Platz im Saal ist" }
        /// `{0}`: age.
        age { en: "From {0} years", de: "Ab {0} Jahren" }
    }
}
