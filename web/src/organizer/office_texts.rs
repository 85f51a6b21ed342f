//! Texts of the pages about orders.

locale::texts! {
    pub struct OfficeTexts {
        orders { en: "Orders", de: "Bestellungen" }
        find { en: "Name, e-mail address, seat, order number or code", de: "Name, E-Mail-Adresse, Platz, Bestellnummer oder Code" }
        latest { en: "The latest orders", de: "Die neuesten Bestellungen" }
        search { en: "Find", de: "Suchen" }
        nothing { en: "Nobody found. The first letters of a name are enough.", de: "Niemand gefunden. Die ersten Buchstaben eines Namens genügen." }
        more { en: "There are more. Type another letter.", de: "Es gibt mehr. Tippen Sie noch einen Buchstaben." }
        nameless { en: "Without an address", de: "Ohne Adresse" }
        order { en: "Order", de: "Bestellung" }
        reserved { en: "reserved, not paid", de: "reserviert, nicht bezahlt" }
        /// `{0}`: day and time.
        until { en: "The seats are kept until {0}.", de: "Die Plätze sind reserviert bis {0}." }
        in_payment { en: "being paid", de: "wird bezahlt" }
        processing { en: "payment or refund pending", de: "Zahlung oder Erstattung offen" }
        paid { en: "paid", de: "bezahlt" }
        over { en: "over", de: "beendet" }
        refunded { en: "refunded", de: "erstattet" }
        mail_due { en: "The tickets are being sent.", de: "Die Karten werden gerade verschickt." }
        /// On a development node.
        mail_not_sent {
            en: "This node sends no mails. What it would send is at /dev/mail.",
            de: "Dieser Knoten verschickt keine Mails. Was er verschicken würde, steht unter /dev/mail.",
        }
        mail_sent { en: "The tickets were sent.", de: "Die Karten wurden verschickt." }
        mail_refused {
            en: "The mail with the tickets was refused. Ask for the right address.",
            de: "Die Mail mit den Karten wurde abgelehnt. Fragen Sie nach der richtigen Adresse.",
        }
        /// `{0}`: an address.
        mails_go { en: "Mails about this order go to {0}.", de: "Mails zu dieser Bestellung gehen an {0}." }
        no_address { en: "This order has no address for mails.", de: "Diese Bestellung hat keine Adresse für Mails." }
        address { en: "Another address", de: "Andere Adresse" }
        address_more {
            en: "After a typing error, or if the mailbox is gone. All later mails about this order go there, and to no other address.",
            de: "Nach einem Tippfehler, oder wenn es das Postfach nicht mehr gibt. Alle weiteren Mails zu dieser Bestellung gehen dorthin und an keine andere Adresse.",
        }
        email { en: "E-mail address", de: "E-Mail-Adresse" }
        save_address { en: "Use this address", de: "Diese Adresse verwenden" }
        address_saved {
            en: "Saved. Now send the tickets again.",
            de: "Gespeichert. Schicken Sie die Karten jetzt noch einmal.",
        }
        no_email { en: "This is no e-mail address.", de: "Das ist keine E-Mail-Adresse." }
        /// `{0}`: an address.
        other_account {
            en: "The order stays in the account of {0}, where its tickets can be seen.",
            de: "Die Bestellung bleibt im Konto von {0}, und dort sind ihre Karten zu sehen.",
        }
        /// `{0}`: an address, with which the counter has made an account.
        wrong_account {
            en: "The order stays in the account of {0}. If that was a typing error, the owner of that address can see the tickets: refund them, and sell the seats again with the right address. Then they are in the right account.",
            de: "Die Bestellung bleibt im Konto von {0}. War das ein Tippfehler, kann der Besitzer dieser Adresse die Karten sehen: Erstatten Sie sie, und verkaufen Sie die Plätze noch einmal mit der richtigen Adresse. Dann sind sie im richtigen Konto.",
        }
        happened { en: "What happened", de: "Was geschehen ist" }
        note { en: "Add a note", de: "Notiz hinzufügen" }
        note_more {
            en: "Colleagues who find orders see it, and the buyer does not. It is deleted a year after the event, or with the buyer's account.",
            de: "Kolleginnen und Kollegen, die Bestellungen suchen, sehen sie, der Käufer nicht. Sie wird ein Jahr nach der Veranstaltung gelöscht, oder mit dem Konto des Käufers.",
        }
        save_note { en: "Save the note", de: "Notiz speichern" }
        delete_note { en: "Delete this note", de: "Diese Notiz löschen" }
        note_deleted { en: "The note is deleted.", de: "Die Notiz ist gelöscht." }
        noted { en: "The note is saved.", de: "Die Notiz ist gespeichert." }
        note_length { en: "Write 1 to 2,000 letters.", de: "Schreiben Sie 1 bis 2.000 Zeichen." }
        notes_max { en: "An order can have 100 notes.", de: "Eine Bestellung kann 100 Notizen haben." }
        send { en: "Send the tickets again", de: "Karten noch einmal schicken" }
        mailed { en: "The tickets are on their way.", de: "Die Karten sind unterwegs." }
        kept { en: "The seats are reserved.", de: "Die Plätze sind reserviert." }
        release { en: "Nobody comes: free the seats", de: "Niemand kommt: Plätze freigeben" }
        released { en: "The seats are free.", de: "Die Plätze sind frei." }
        pay { en: "Paid with", de: "Bezahlt mit" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartengerät" }
        transfer { en: "Transfer", de: "Überweisung" }
        taken { en: "Paid.", de: "Bezahlt." }
        print { en: "Print", de: "Drucken" }
        put_on_paper { en: "Give these fixed codes for paper", de: "Für diese feste Codes für Papier" }
        put_on_paper_more {
            en: "For people without a phone. Then print the tickets: nothing else admits any more.",
            de: "Für Leute ohne Telefon. Drucken Sie die Karten danach: Nichts anderes gilt dann mehr.",
        }
        on_paper {
            en: "Print the tickets now. Only the paper admits.",
            de: "Drucken Sie die Karten jetzt. Nur das Papier gilt.",
        }
        on_phone { en: "The code is on the phone.", de: "Der Code ist auf dem Telefon." }
        print_roll { en: "Print on a ticket roll", de: "Auf Ticketrolle drucken" }
        /// `{0}`: names.
        holders { en: "With a ticket for {0}", de: "Mit einer Karte für {0}" }
        choose_first { en: "Tick the tickets that it is about.", de: "Kreuzen Sie die Karten an, um die es geht." }
        refund { en: "Refund", de: "Erstatten" }
        change { en: "Tickets", de: "Karten" }
        names { en: "Change names", de: "Namen ändern" }
        save_names { en: "Save the names", de: "Namen speichern" }
        names_more {
            en: "They stand on the tickets and on the lists of the doors. The codes stay as they are.",
            de: "Sie stehen auf den Karten und auf den Listen der Türen. Die Codes bleiben, wie sie sind.",
        }
        names_saved {
            en: "The names are saved. Send or print the tickets again, so that they stand there.",
            de: "Die Namen sind gespeichert. Schicken oder drucken Sie die Karten noch einmal, damit sie dort stehen.",
        }
        name_length { en: "At most 200 letters.", de: "Höchstens 200 Zeichen." }
        changed_meanwhile {
            en: "Somebody has changed this order meanwhile, so nothing was done. Look at it again.",
            de: "Jemand hat diese Bestellung inzwischen geändert, deshalb ist nichts geschehen. Sehen Sie sie noch einmal an.",
        }
        split { en: "Split off for somebody else", de: "Für jemand anderen abteilen" }
        split_reserved {
            en: "These seats become a reservation of their own, which is paid separately. The prices and the last day stay the same.",
            de: "Diese Plätze werden eine eigene Reservierung, die getrennt bezahlt wird. Die Preise und der letzte Tag bleiben gleich.",
        }
        split_paid {
            en: "The person gets these tickets by mail, with new codes, and the earlier codes stop working. Receipt and refunds stay with whoever has paid.",
            de: "Die Person bekommt diese Karten per Mail, mit neuen Codes, und die bisherigen gelten nicht mehr. Beleg und Erstattungen bleiben bei dem, der bezahlt hat.",
        }
        split_name { en: "Name of the person", de: "Name der Person" }
        split_now { en: "Split the order", de: "Bestellung teilen" }
        split_not { en: "Back, change nothing", de: "Zurück, nichts ändern" }
        split_some { en: "Tick some of the seats, and not all.", de: "Kreuzen Sie einige Plätze an, nicht alle." }
        split_into { en: "This is the new reservation.", de: "Das ist die neue Reservierung." }
        given { en: "The tickets are on their way to their new holder.", de: "Die Karten sind unterwegs zu ihrem neuen Inhaber." }
        move_tickets { en: "Choose other seats", de: "Andere Plätze wählen" }
        moved { en: "The tickets have other seats.", de: "Die Karten haben andere Plätze." }
        refund_more {
            en: "Tick the tickets that it is about. You see what it costs before anything happens.",
            de: "Kreuzen Sie die Karten an, um die es geht. Sie sehen, was es kostet, bevor etwas geschieht.",
        }
        refund_all { en: "Return all tickets", de: "Alle Karten zurücknehmen" }
        refund_final {
            en: "The money goes back the way it came, and the seats are free again at once. That cannot be stopped.",
            de: "Das Geld geht auf demselben Weg zurück, und die Plätze sind sofort wieder frei. Das lässt sich nicht aufhalten.",
        }
        /// `{0}`: name or address of somebody who got the ticket from its buyer.
        belongs_to { en: "Belongs to {0} now", de: "Gehört jetzt {0}" }
        belongs_to_other { en: "Belongs to somebody else now", de: "Gehört jetzt jemand anderem" }
        refund_used {
            en: "Somebody has come in with one of these tickets. After a refund, the seat can be sold again while they sit there.",
            de: "Mit einer dieser Karten ist schon jemand hereingekommen. Nach einer Erstattung kann der Platz wieder verkauft werden, während dort jemand sitzt.",
        }
        refund_of_others {
            en: "Whoever has the ticket now loses it and gets a mail. The money goes to the person who bought it.",
            de: "Wer die Karte jetzt hat, verliert sie und bekommt eine Mail. Das Geld bekommt, wer sie gekauft hat.",
        }
        /// `{0}`: amount.
        refund_now { en: "Refund {0}", de: "{0} erstatten" }
        refund_not { en: "Back, refund nothing", de: "Zurück, nichts erstatten" }
        wrong_ticket {
            en: "Was it the wrong ticket? The money goes back all the same. Keep the seats before somebody else buys them, and let the person pay again.",
            de: "War es die falsche Karte? Das Geld geht trotzdem zurück. Halten Sie die Plätze fest, bevor jemand anderes sie kauft, und lassen Sie noch einmal bezahlen.",
        }
        /// `{0}`: seats.
        reserve_again { en: "Reserve {0} again", de: "{0} wieder reservieren" }
        refund_begun { en: "The refund has begun.", de: "Die Erstattung hat begonnen." }
    }
}
