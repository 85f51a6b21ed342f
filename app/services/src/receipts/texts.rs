//! The words on receipts and invoices.

locale::texts! {
    pub struct Texts {
        receipt { en: "Receipt", de: "Beleg" }
        invoice { en: "Invoice", de: "Rechnung" }
        /// `{0}`: number of the invoice.
        correction { en: "Correction of {0}", de: "Korrektur zu {0}" }
        number { en: "Number", de: "Nummer" }
        issued { en: "Date", de: "Datum" }
        /// Of the document that is corrected.
        issued_before { en: "Date of the corrected document", de: "Datum des korrigierten Belegs" }
        order { en: "Order", de: "Bestellung" }
        event { en: "Date of the event", de: "Leistungsdatum" }
        vat_id { en: "VAT ID", de: "USt-IdNr." }
        tax_number { en: "Tax number", de: "Steuernummer" }
        reference { en: "Your reference", de: "Ihr Zeichen" }
        ticket { en: "Ticket", de: "Karte" }
        fee { en: "Booking fee", de: "Buchungsgebühr" }
        description { en: "Description", de: "Beschreibung" }
        count { en: "Quantity", de: "Menge" }
        /// `{0}`: currency.
        each { en: "Price ({0})", de: "Preis ({0})" }
        /// `{0}`: currency.
        sum { en: "Total ({0})", de: "Summe ({0})" }
        rate { en: "Tax rate", de: "Steuersatz" }
        net { en: "Without tax", de: "Netto" }
        tax { en: "Tax", de: "Steuer" }
        gross { en: "With tax", de: "Brutto" }
        total { en: "Paid", de: "Bezahlt" }
        returned { en: "Returned", de: "Zurückgenommen" }
        prices_contain_tax { en: "Prices contain the tax.", de: "Die Preise enthalten die Steuer." }
        money_back {
            en: "The money goes back the way it was paid.",
            de: "Das Geld geht auf dem Weg zurück, auf dem bezahlt wurde.",
        }
        /// `{0}`: number of the page, `{1}`: number of pages.
        page { en: "Page {0} of {1}", de: "Seite {0} von {1}" }
    }
}
