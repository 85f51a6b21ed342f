//! Texts of the page with the seller and the tax.

locale::texts! {
    pub struct TaxTexts {
        title { en: "Tax and receipts", de: "Steuer und Belege" }
        more {
            en: "Every paying customer gets a receipt, and companies get an invoice. Prices include tax and do not change. If you leave everything blank, receipts show no tax.",
            de: "Wer bezahlt, bekommt einen Beleg, und Firmen bekommen eine Rechnung. Die Preise bleiben, wie sie sind: Sie enthalten die Steuer. Wenn Sie alles leer lassen, nennen die Belege keine Steuer.",
        }
        later {
            en: "Receipts for tickets that are already paid do not change.",
            de: "Belege für schon bezahlte Tickets bleiben, wie sie sind.",
        }
        for_new_events {
            en: "New events and drafts start with this seller and rate. Each event can have its own rates and a booking fee. Published events do not change.",
            de: "Neue Veranstaltungen und Entwürfe beginnen mit diesem Verkäufer und Steuersatz. Jede Veranstaltung kann eigene Sätze und eine Buchungsgebühr haben. Veröffentlichte Veranstaltungen ändern sich nicht.",
        }
        seller { en: "Seller details", de: "Angaben zum Verkäufer" }
        name { en: "Name of the company or person", de: "Name der Firma oder Person" }
        address { en: "Street and number", de: "Straße und Hausnummer" }
        postcode { en: "Postcode", de: "Postleitzahl" }
        town { en: "City", de: "Ort" }
        country { en: "Country", de: "Land" }
        country_more { en: "two letters, as in DE", de: "zwei Buchstaben, wie in DE" }
        vat_id { en: "VAT ID", de: "USt-IdNr." }
        vat_id_more { en: "as in DE123456789", de: "wie in DE123456789" }
        tax_number { en: "Tax number", de: "Steuernummer" }
        tax_number_more { en: "if there is no VAT ID", de: "falls es keine USt-IdNr. gibt" }
        phone { en: "Contact phone number", de: "Telefonnummer für Fragen" }
        email { en: "Contact email address", de: "E-Mail-Adresse für Fragen" }
        authorities {
            en: "Authorities and schools in Germany need both on an invoice (XRechnung).",
            de: "Behörden und Schulen in Deutschland brauchen beides auf einer Rechnung (XRechnung).",
        }
        rates { en: "Tax included in prices", de: "Enthaltene Steuer" }
        rate { en: "Tax rate (%)", de: "Steuersatz (%)" }
        rate_more { en: "such as 19, 7 or 0", de: "etwa 19, 7 oder 0" }
        as_first { en: "default: same as the first", de: "leer: wie beim ersten" }
        exemption { en: "Reason for tax exemption (if 0 %)", de: "Grund der Steuerbefreiung (bei 0 %)" }
        fee { en: "Booking fee included in prices", de: "Enthaltene Buchungsgebühr" }
        fee_more {
            en: "Only if part of the price is taxed at a different rate, such as an advance booking fee.",
            de: "Nur wenn ein Teil des Preises anders besteuert wird, etwa eine Vorverkaufsgebühr.",
        }
        amount { en: "Fee per ticket", de: "Gebühr pro Ticket" }
        back { en: "Back without saving", de: "Zurück, ohne zu speichern" }
        needed { en: "This field is required.", de: "Das ist ein Pflichtfeld." }
        bad_country { en: "Two letters, as in DE.", de: "Zwei Buchstaben, wie in DE." }
        bad_vat_id { en: "Include the country prefix, as in DE123456789.", de: "Mit Länderkürzel, wie in DE123456789." }
        one_number { en: "Enter a VAT ID or a tax number.", de: "Geben Sie die USt-IdNr. oder die Steuernummer an." }
        bad_rate { en: "A number from 0 to 50, such as 19 or 8.1.", de: "Eine Zahl von 0 bis 50, etwa 19 oder 8,1." }
        no_reason { en: "Receipts without tax must state the reason.", de: "Belege ohne Steuer müssen den Grund nennen." }
        reason_with_tax { en: "Only with 0 percent.", de: "Nur bei 0 Prozent." }
        bad_amount { en: "An amount above 0.", de: "Ein Betrag über 0." }
        refused { en: "This cannot be printed on a receipt.", de: "Das kann nicht auf einem Beleg stehen." }
    }
}
