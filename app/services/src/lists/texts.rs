//! Names of the columns.

locale::texts! {
    pub struct Texts {
        number { en: "No.", de: "Nr." }
        event { en: "Event", de: "Veranstaltung" }
        begins { en: "Begins", de: "Beginn" }
        name { en: "Name", de: "Name" }
        email { en: "E-mail", de: "E-Mail" }
        block { en: "Block", de: "Block" }
        row { en: "Row", de: "Reihe" }
        seat { en: "Seat", de: "Platz" }
        ticket_type { en: "Ticket type", de: "Kartenart" }
        entrance { en: "Entrance", de: "Eingang" }
        order { en: "Order", de: "Bestellung" }
        came_at { en: "Checked in", de: "Eingelassen" }
        came_door { en: "By", de: "Durch" }
        question { en: "Question", de: "Frage" }
        answer { en: "Answer", de: "Antwort" }
        yes { en: "yes", de: "ja" }

        ordered_at { en: "Ordered", de: "Bestellt" }
        state { en: "State", de: "Stand" }
        tickets { en: "Tickets", de: "Karten" }
        full_price { en: "Full price", de: "Normalpreis" }
        reduction { en: "Reduction", de: "Ermäßigung" }
        price { en: "Price", de: "Preis" }
        refunded_money { en: "Refunded", de: "Erstattet" }
        kept { en: "Remaining", de: "Verbleibend" }
        charged_back { en: "Charged back", de: "Rückgebucht" }
        failed { en: "Failed payment", de: "Fehlgeschlagene Zahlung" }
        currency { en: "Currency", de: "Währung" }
        paid_at { en: "Paid on", de: "Bezahlt am" }
        refunded_at { en: "Last refund", de: "Letzte Erstattung" }
        payment { en: "Payment", de: "Zahlung" }
        reference { en: "Payment number", de: "Zahlungsnummer" }
        reserved { en: "reserved", de: "reserviert" }
        in_payment { en: "being paid", de: "wird bezahlt" }
        paid { en: "paid", de: "bezahlt" }
        refunded { en: "refunded", de: "erstattet" }
        free { en: "free", de: "kostenlos" }
        online { en: "online", de: "online" }
        credit { en: "credit", de: "Guthaben" }
        cash { en: "cash", de: "bar" }
        card { en: "card terminal", de: "Kartengerät" }
        transfer { en: "transfer", de: "Überweisung" }

        day { en: "Day", de: "Tag" }
        what { en: "What", de: "Vorgang" }
        category { en: "Category", de: "Kategorie" }
        amount { en: "Amount", de: "Betrag" }
        sale { en: "Sale", de: "Verkauf" }
        refund { en: "Refund", de: "Erstattung" }
        /// Money that was returned while all tickets stayed valid.
        other_refund { en: "Refund without a ticket", de: "Erstattung ohne Karte" }
        seat_change { en: "Seat change", de: "Platzwechsel" }
        chargeback { en: "Chargeback", de: "Rückbuchung" }
        chargeback_reversed { en: "Chargeback reversed", de: "Rückbuchung aufgehoben" }
        /// A refund is no longer owed, because the customer's bank has taken the money.
        offset { en: "Refund offset", de: "Erstattung verrechnet" }
        issued_at { en: "Date", de: "Datum" }
        receipt { en: "Receipt", de: "Beleg" }
        corrects { en: "Corrects", de: "Korrigiert" }
        rate { en: "Rate", de: "Steuersatz" }
        net { en: "Net", de: "Netto" }
        tax { en: "Tax", de: "Steuer" }
        sum { en: "Sum", de: "Summe" }
    }
}
