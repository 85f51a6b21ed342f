//! Texts of the pages about orders.

locale::texts! {
    pub struct OfficeTexts {
        orders { en: "Orders", de: "Bestellungen" }
        find { en: "Name, email, seat, order number or ticket code", de: "Name, E-Mail, Platz, Bestellnummer oder Ticketcode" }
        latest { en: "Recent orders", de: "Die neuesten Bestellungen" }
        search { en: "Search", de: "Suchen" }
        nothing {
            en: "No orders found. You can search by the start of a name.",
            de: "Niemand gefunden. Die ersten Buchstaben eines Namens genügen.",
        }
        more { en: "There are more results. Keep typing to narrow them down.", de: "Es gibt weitere Treffer. Geben Sie mehr Zeichen ein." }
        nameless { en: "No email address", de: "Ohne E-Mail-Adresse" }
        order { en: "Order", de: "Bestellung" }
        reserved { en: "reserved, not paid", de: "reserviert, nicht bezahlt" }
        /// `{0}`: day and time.
        until { en: "The seats are reserved until {0}.", de: "Die Plätze sind reserviert bis {0}." }
        in_payment { en: "being paid", de: "wird bezahlt" }
        processing { en: "payment or refund pending", de: "Zahlung oder Erstattung offen" }
        paid { en: "paid", de: "bezahlt" }
        over { en: "ended", de: "beendet" }
        refunded { en: "refunded", de: "erstattet" }
        mail_due { en: "The tickets are being sent.", de: "Die Tickets werden gerade verschickt." }
        /// On a development node.
        mail_not_sent {
            en: "This node sends no emails. What it would send is at /dev/mail.",
            de: "Dieser Knoten verschickt keine E-Mails. Was er verschicken würde, steht unter /dev/mail.",
        }
        mail_sent { en: "The tickets were sent.", de: "Die Tickets wurden verschickt." }
        mail_refused {
            en: "The ticket email was rejected. Ask for the correct email address.",
            de: "Die E-Mail mit den Tickets wurde abgelehnt. Fragen Sie nach der richtigen Adresse.",
        }
        /// `{0}`: an address.
        mails_go { en: "Emails about this order go to {0}.", de: "E-Mails zu dieser Bestellung gehen an {0}." }
        no_address { en: "This order has no email address.", de: "Zu dieser Bestellung ist keine E-Mail-Adresse hinterlegt." }
        address { en: "Change email", de: "E-Mail-Adresse ändern" }
        address_more {
            en: "Use this after a typo, or if the mailbox no longer exists. All future emails about this order go to the new address only.",
            de: "Nach einem Tippfehler, oder wenn es das Postfach nicht mehr gibt. Alle weiteren E-Mails zu dieser Bestellung gehen dorthin und an keine andere Adresse.",
        }
        email { en: "Email address", de: "E-Mail-Adresse" }
        save_address { en: "Use this address", de: "Diese Adresse verwenden" }
        address_saved {
            en: "Saved. Now resend the tickets.",
            de: "Gespeichert. Schicken Sie die Tickets jetzt noch einmal.",
        }
        no_email { en: "Enter a valid email address.", de: "Das ist keine gültige E-Mail-Adresse." }
        /// `{0}`: an address.
        other_account {
            en: "The order stays in the account of {0}, where its tickets can be seen.",
            de: "Die Bestellung bleibt im Konto von {0}, und dort sind ihre Tickets zu sehen.",
        }
        /// `{0}`: an address, with which the counter has made an account.
        wrong_account {
            en: "The order stays in the account of {0}. If that was a typo, the owner of that email address can see the tickets. To move them to the right account, refund them and sell the seats again with the correct address.",
            de: "Die Bestellung bleibt im Konto von {0}. War das ein Tippfehler, kann der Besitzer dieser Adresse die Tickets sehen: Erstatten Sie sie, und verkaufen Sie die Plätze noch einmal mit der richtigen Adresse. Dann sind sie im richtigen Konto.",
        }
        happened { en: "Order history", de: "Bestellverlauf" }
        note { en: "Add a note", de: "Notiz hinzufügen" }
        note_more {
            en: "Visible to team members with access to orders, but not to the buyer. It is deleted a year after the event, or when the buyer account is deleted.",
            de: "Kolleginnen und Kollegen, die Bestellungen suchen, sehen sie, der Käufer nicht. Sie wird ein Jahr nach der Veranstaltung gelöscht, oder mit dem Konto des Käufers.",
        }
        save_note { en: "Save the note", de: "Notiz speichern" }
        delete_note { en: "Delete this note", de: "Diese Notiz löschen" }
        note_deleted { en: "The note is deleted.", de: "Die Notiz ist gelöscht." }
        noted { en: "The note is saved.", de: "Die Notiz ist gespeichert." }
        note_length { en: "Enter 1 to 2,000 characters.", de: "Schreiben Sie 1 bis 2.000 Zeichen." }
        notes_max { en: "An order can have up to 100 notes.", de: "Eine Bestellung kann 100 Notizen haben." }
        send { en: "Resend tickets", de: "Tickets erneut senden" }
        mailed { en: "The tickets are on their way.", de: "Die Tickets sind unterwegs." }
        kept { en: "The seats are reserved.", de: "Die Plätze sind reserviert." }
        release { en: "Cancel reservation", de: "Reservierung aufheben" }
        released { en: "The seats were released.", de: "Die Plätze wurden freigegeben." }
        pay { en: "Paid with", de: "Bezahlt mit" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartenterminal" }
        transfer { en: "Bank transfer", de: "Überweisung" }
        taken { en: "Paid.", de: "Bezahlt." }
        print { en: "Print", de: "Drucken" }
        put_on_paper { en: "Convert to paper tickets", de: "Auf Papiertickets umstellen" }
        put_on_paper_more {
            en: "For customers without a phone. Print the tickets afterwards: only the printed copies will be valid.",
            de: "Für Kunden ohne Smartphone. Drucken Sie die Tickets danach: Nur der Ausdruck ist dann gültig.",
        }
        on_paper {
            en: "Print the tickets now. Only the printed copies are valid.",
            de: "Drucken Sie die Tickets jetzt. Nur der Ausdruck ist gültig.",
        }
        on_phone { en: "The ticket code is on the phone.", de: "Der Code ist auf dem Telefon." }
        print_roll { en: "Print on a ticket roll", de: "Auf Ticketrolle drucken" }
        /// `{0}`: names.
        holders { en: "With a ticket for {0}", de: "Mit einem Ticket für {0}" }
        choose_first { en: "Select at least one ticket.", de: "Wählen Sie mindestens ein Ticket." }
        refund { en: "Refund", de: "Erstatten" }
        change { en: "Tickets", de: "Tickets" }
        names { en: "Change names", de: "Namen ändern" }
        save_names { en: "Save the names", de: "Namen speichern" }
        names_more {
            en: "Names are printed on the tickets and check-in lists. Ticket codes do not change.",
            de: "Die Namen stehen auf den Tickets und Einlasslisten. Die Ticketcodes ändern sich nicht.",
        }
        names_saved {
            en: "The names are saved. Resend or reprint the tickets to show them.",
            de: "Die Namen sind gespeichert. Schicken oder drucken Sie die Tickets noch einmal, damit sie dort stehen.",
        }
        name_length { en: "At most 200 characters.", de: "Höchstens 200 Zeichen." }
        changed_meanwhile {
            en: "Someone has changed this order in the meantime, so nothing was done. Please check it again.",
            de: "Jemand hat diese Bestellung inzwischen geändert, deshalb ist nichts geschehen. Sehen Sie sie noch einmal an.",
        }
        split { en: "Split off for someone else", de: "Für jemand anderen abteilen" }
        split_reserved {
            en: "These seats become a separate reservation with its own payment. The prices and the deadline stay the same.",
            de: "Diese Plätze werden eine eigene Reservierung, die getrennt bezahlt wird. Die Preise und der letzte Tag bleiben gleich.",
        }
        split_paid {
            en: "The recipient gets these tickets by email with new ticket codes, and the old codes become invalid. The receipt and any refunds stay with the original buyer.",
            de: "Die Person bekommt diese Tickets per E-Mail, mit neuen Codes, und die bisherigen gelten nicht mehr. Beleg und Erstattungen bleiben bei dem, der bezahlt hat.",
        }
        split_name { en: "Recipient name", de: "Name des Empfängers" }
        split_now { en: "Split the order", de: "Bestellung teilen" }
        split_not { en: "Back without changes", de: "Zurück, nichts ändern" }
        split_some { en: "Select some of the seats, but not all.", de: "Kreuzen Sie einige Plätze an, nicht alle." }
        split_into { en: "This is the new reservation.", de: "Das ist die neue Reservierung." }
        given { en: "The tickets are on their way to their new holder.", de: "Die Tickets sind unterwegs zu ihrem neuen Inhaber." }
        move_tickets { en: "Choose other seats", de: "Andere Plätze wählen" }
        moved { en: "The seats were changed.", de: "Die Plätze wurden geändert." }
        refund_more {
            en: "Select the tickets first. You will see the amount before you confirm.",
            de: "Wählen Sie zuerst die Tickets aus. Den Betrag sehen Sie, bevor Sie bestätigen.",
        }
        refund_all { en: "Return all tickets", de: "Alle Tickets zurücknehmen" }
        refund_final {
            en: "The refund goes to the original payment method, and the seats are released immediately. This cannot be undone.",
            de: "Die Erstattung erfolgt auf das ursprüngliche Zahlungsmittel, und die Plätze werden sofort freigegeben. Das lässt sich nicht rückgängig machen.",
        }
        /// `{0}`: name or address of somebody who got the ticket from its buyer.
        belongs_to { en: "Transferred to {0}", de: "Weitergegeben an {0}" }
        belongs_to_other { en: "Transferred to someone else", de: "Weitergegeben" }
        refund_used {
            en: "One of these tickets has already been scanned. After a refund, the seat can be sold again while it is occupied.",
            de: "Eines dieser Tickets wurde bereits gescannt. Nach einer Erstattung kann der Platz wieder verkauft werden, obwohl er besetzt ist.",
        }
        refund_of_others {
            en: "The current holder loses the ticket and is notified by email. The refund goes to the original buyer.",
            de: "Der jetzige Inhaber verliert das Ticket und wird per E-Mail informiert. Die Erstattung geht an den ursprünglichen Käufer.",
        }
        /// `{0}`: amount.
        refund_now { en: "Refund {0}", de: "{0} erstatten" }
        refund_not { en: "Back without refunding", de: "Zurück, nichts erstatten" }
        wrong_ticket {
            en: "Wrong ticket? The refund cannot be stopped. Reserve the seats before someone else buys them, and have the customer pay again.",
            de: "Falsches Ticket? Die Erstattung lässt sich nicht stoppen. Reservieren Sie die Plätze, bevor jemand anderes sie kauft, und kassieren Sie erneut.",
        }
        /// `{0}`: seats.
        reserve_again { en: "Reserve {0} again", de: "{0} wieder reservieren" }
        refund_begun { en: "The refund has started.", de: "Die Erstattung hat begonnen." }
    }
}
