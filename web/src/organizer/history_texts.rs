//! Texts of an order's timeline.

locale::texts! {
    pub struct HistoryTexts {
        reserved { en: "Reserved at the box office.", de: "An der Kasse reserviert." }
        chosen { en: "Seats chosen online.", de: "Plätze online gewählt." }
        /// `{0}`: an amount, as in all these.
        cash { en: "{0} paid in cash.", de: "{0} bar bezahlt." }
        card { en: "{0} paid at the card terminal.", de: "{0} am Kartengerät bezahlt." }
        transfer { en: "{0} paid by transfer.", de: "{0} überwiesen." }
        online { en: "{0} paid online.", de: "{0} online bezahlt." }
        credit { en: "{0} paid with credit.", de: "{0} mit Guthaben bezahlt." }
        free { en: "Free tickets.", de: "Kostenlose Karten." }
        declined { en: "A payment of {0} was declined.", de: "Eine Zahlung von {0} wurde abgelehnt." }
        cancelled { en: "A payment of {0} was cancelled.", de: "Eine Zahlung von {0} wurde abgebrochen." }
        /// `{0}`: number.
        receipt { en: "Receipt {0}.", de: "Beleg {0}." }
        correction { en: "Receipt corrected: {0}.", de: "Beleg berichtigt: {0}." }
        refund_asked { en: "Refund asked for.", de: "Erstattung veranlasst." }
        refund_pending { en: "{0} is on its way back.", de: "{0} sind auf dem Weg zurück." }
        refund_failed { en: "{0} could not be returned yet.", de: "{0} konnten noch nicht zurückgezahlt werden." }
        refunded { en: "{0} returned.", de: "{0} zurückgezahlt." }
        refunded_cash { en: "{0} paid out in cash.", de: "{0} bar ausgezahlt." }
        refunded_card { en: "{0} refunded at the card terminal.", de: "{0} am Kartengerät erstattet." }
        refunded_transfer { en: "{0} refunded by transfer.", de: "{0} zurücküberwiesen." }
        refund_owed { en: "{0} is owed to the customer.", de: "{0} sind an den Kunden auszuzahlen." }
        refund_reversed { en: "The bank sent a refund of {0} back.", de: "Die Bank hat eine Erstattung von {0} zurückgeschickt." }
        fee_kept { en: "{0} retained.", de: "{0} einbehalten." }
        credited { en: "{0} added to the credit.", de: "{0} dem Guthaben gutgeschrieben." }
        credit_withdrawn { en: "{0} deducted from the credit.", de: "{0} vom Guthaben abgezogen." }
        charged_back { en: "{0} charged back by the bank.", de: "{0} von der Bank zurückgebucht." }
        dispute_won { en: "Dispute about {0} won.", de: "Einspruch über {0} gewonnen." }
        payment_failed { en: "The payment of {0} failed.", de: "Die Zahlung von {0} ist geplatzt." }
        mail_due { en: "A mail about it is being sent.", de: "Eine Mail darüber wird gerade verschickt." }
        mail_sent { en: "Mail about it sent.", de: "Mail darüber verschickt." }
        mail_refused { en: "The mail about it was refused.", de: "Die Mail darüber wurde abgelehnt." }
        mail_asked { en: "Tickets sent again.", de: "Karten noch einmal verschickt." }
        mail_address { en: "Address for mails changed.", de: "Adresse für Mails geändert." }
        event_changed { en: "The event was changed.", de: "Die Veranstaltung wurde geändert." }
        renewed { en: "A ticket got a new code.", de: "Eine Karte bekam einen neuen Code." }
        passed_on { en: "A ticket was passed on.", de: "Eine Karte wurde weitergegeben." }
        printed { en: "Tickets put on paper.", de: "Karten auf Papier gebracht." }
        moved { en: "Other seats.", de: "Andere Plätze." }
        names { en: "Names changed.", de: "Namen geändert." }
        split { en: "Order split.", de: "Bestellung geteilt." }
        delivered_later { en: "The tickets come shortly before the event.", de: "Die Karten kommen kurz vor der Veranstaltung." }
        released { en: "Looked at and released.", de: "Angesehen und freigegeben." }
        /// `{0}`: place, `{1}`: door, as in the next two.
        entered { en: "{0}: came in at {1}.", de: "{0}: hereingekommen bei {1}." }
        left { en: "{0}: went out at {1}.", de: "{0}: hinausgegangen bei {1}." }
        used_again { en: "{0}: used a second time at {1}.", de: "{0}: ein zweites Mal benutzt bei {1}." }
        note { en: "Note", de: "Notiz" }
        ended { en: "Ended without a payment.", de: "Ohne Zahlung beendet." }
    }
}
