//! The words on receipts and invoices.

locale::texts! {
    pub struct Texts {
        receipt { en: "Receipt", de: "Beleg" }
        invoice { en: "Invoice", de: "Rechnung" }
        /// `{0}`: number of the invoice.
        correction { en: "Correction of {0}", de: "Korrektur zu {0}" }
        /// `{0}`: number of the invoice.
        cancellation { en: "Cancellation of {0}", de: "Storno zu {0}" }
        replaces { en: "Replaces", de: "Ersetzt" }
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
        partial_refund { en: "Partial refund", de: "Teilerstattung" }
        kept { en: "Cancellation fee", de: "Stornogebühr" }
        description { en: "Description", de: "Beschreibung" }
        count { en: "Quantity", de: "Menge" }
        /// `{0}`: currency.
        each { en: "Price ({0})", de: "Preis ({0})" }
        /// `{0}`: currency.
        sum { en: "Total ({0})", de: "Summe ({0})" }
        /// `{0}`: currency.
        each_net { en: "Price without tax ({0})", de: "Preis netto ({0})" }
        /// `{0}`: currency.
        sum_gross { en: "Total with tax ({0})", de: "Summe brutto ({0})" }
        rate { en: "Tax rate", de: "Steuersatz" }
        net { en: "Without tax", de: "Netto" }
        tax { en: "Tax", de: "Steuer" }
        gross { en: "With tax", de: "Brutto" }
        total { en: "Paid", de: "Bezahlt" }
        returned { en: "Returned", de: "Zurückgenommen" }
        cancelled { en: "Cancelled", de: "Storniert" }
        reissued {
            en: "A new invoice with another address replaces this one. No money is refunded.",
            de: "Eine neue Rechnung mit anderer Anschrift ersetzt diese. Es wird kein Geld erstattet.",
        }
        prices_contain_tax { en: "Prices contain the tax.", de: "Die Preise enthalten die Steuer." }
        money_back {
            en: "The money goes back the way it was paid.",
            de: "Das Geld geht auf dem Weg zurück, auf dem bezahlt wurde.",
        }
        /// `{0}`: number of the page, `{1}`: number of pages.
        page { en: "Page {0} of {1}", de: "Seite {0} von {1}" }
    }
}
