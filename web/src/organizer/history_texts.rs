//! Texts of an order's timeline.

locale::texts! {
    pub struct HistoryTexts {
        reserved { en: "Reserved at the box office.", de: "An der Kasse reserviert." }
        chosen { en: "Seats chosen online.", de: "Plätze online gewählt." }
        /// `{0}`: an amount, as in all these.
        cash { en: "{0} paid in cash.", de: "{0} bar bezahlt." }
        card { en: "{0} paid at the card terminal.", de: "{0} am Kartenterminal bezahlt." }
        transfer { en: "{0} paid by bank transfer.", de: "{0} überwiesen." }
        online { en: "{0} paid online.", de: "{0} online bezahlt." }
        credit { en: "{0} paid with credit.", de: "{0} mit Guthaben bezahlt." }
        free { en: "Free tickets.", de: "Kostenlose Tickets." }
        declined { en: "A payment of {0} was declined.", de: "Eine Zahlung von {0} wurde abgelehnt." }
        cancelled { en: "A payment of {0} was cancelled.", de: "Eine Zahlung von {0} wurde abgebrochen." }
        /// `{0}`: number.
        receipt { en: "Receipt {0}.", de: "Beleg {0}." }
        correction { en: "Receipt corrected: {0}.", de: "Beleg berichtigt: {0}." }
        refund_asked { en: "Refund requested.", de: "Erstattung veranlasst." }
        refund_pending { en: "Refund of {0} pending.", de: "Erstattung von {0} in Bearbeitung." }
        refund_failed { en: "{0} could not be refunded yet.", de: "{0} konnten noch nicht zurückgezahlt werden." }
        refunded { en: "{0} refunded.", de: "{0} erstattet." }
        refunded_cash { en: "{0} paid out in cash.", de: "{0} bar ausgezahlt." }
        refunded_card { en: "{0} refunded at the card terminal.", de: "{0} am Kartenterminal erstattet." }
        refunded_transfer { en: "{0} refunded by bank transfer.", de: "{0} zurücküberwiesen." }
        refund_owed { en: "{0} is owed to the customer.", de: "{0} sind an den Kunden auszuzahlen." }
        refund_reversed { en: "The bank sent a refund of {0} back.", de: "Die Bank hat eine Erstattung von {0} zurückgeschickt." }
        fee_kept { en: "{0} retained.", de: "{0} einbehalten." }
        credited { en: "{0} issued as credit.", de: "{0} dem Guthaben gutgeschrieben." }
        credit_withdrawn { en: "{0} deducted from the credit.", de: "{0} vom Guthaben abgezogen." }
        charged_back { en: "{0} charged back by the bank.", de: "{0} von der Bank zurückgebucht." }
        dispute_won { en: "Dispute over {0} won.", de: "Einspruch über {0} gewonnen." }
        payment_failed { en: "The payment of {0} failed.", de: "Die Zahlung von {0} ist fehlgeschlagen." }
        mail_due { en: "Sending email notification.", de: "E-Mail wird gesendet." }
        mail_sent { en: "Email notification sent.", de: "E-Mail gesendet." }
        mail_refused { en: "Email notification rejected.", de: "E-Mail nicht zustellbar." }
        mail_asked { en: "Tickets resent.", de: "Tickets noch einmal verschickt." }
        mail_address { en: "Email address changed.", de: "E-Mail-Adresse geändert." }
        event_changed { en: "The event was changed.", de: "Die Veranstaltung wurde geändert." }
        renewed { en: "New ticket code issued.", de: "Neuer Ticketcode ausgestellt." }
        passed_on { en: "A ticket was transferred.", de: "Ein Ticket wurde weitergegeben." }
        printed { en: "Converted to paper tickets.", de: "Auf Papiertickets umgestellt." }
        moved { en: "Seats changed.", de: "Plätze geändert." }
        names { en: "Names changed.", de: "Namen geändert." }
        split { en: "Order split.", de: "Bestellung geteilt." }
        delivered_later {
            en: "The tickets will be delivered shortly before the event.",
            de: "Die Tickets werden kurz vor der Veranstaltung zugestellt.",
        }
        released { en: "Reviewed and released.", de: "Geprüft und freigegeben." }
        /// `{0}`: place, `{1}`: door, as in the next two.
        entered { en: "{0}: checked in at {1}.", de: "{0}: Einlass bei {1}." }
        left { en: "{0}: checked out at {1}.", de: "{0}: Auslass bei {1}." }
        used_again { en: "{0}: used a second time at {1}.", de: "{0}: ein zweites Mal benutzt bei {1}." }
        note { en: "Note", de: "Notiz" }
        ended { en: "Ended without a payment.", de: "Ohne Zahlung beendet." }
    }
}
