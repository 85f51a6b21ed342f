//! Texts of the page with the seller and the tax.

locale::texts! {
    pub struct TaxTexts {
        title { en: "Tax and receipts", de: "Steuer und Belege" }
        more {
            en: "Everybody who pays gets a receipt, and companies get an invoice. Prices stay as they are: they contain the tax. If you leave everything empty, receipts name no tax.",
            de: "Wer bezahlt, bekommt einen Beleg, und Firmen bekommen eine Rechnung. Die Preise bleiben, wie sie sind: Sie enthalten die Steuer. Wenn Sie alles leer lassen, nennen die Belege keine Steuer.",
        }
        later {
            en: "Receipts of tickets that are already paid stay as they are.",
            de: "Belege für schon bezahlte Karten bleiben, wie sie sind.",
        }
        for_new_events {
            en: "New events and drafts start with this seller and rate. Each event can have its own rates and a booking fee. Published events do not change.",
            de: "Neue Veranstaltungen und Entwürfe beginnen mit diesem Verkäufer und Steuersatz. Jede Veranstaltung kann eigene Sätze und eine Buchungsgebühr haben. Veröffentlichte Veranstaltungen ändern sich nicht.",
        }
        seller { en: "Who sells the tickets", de: "Wer die Karten verkauft" }
        name { en: "Name of the company or person", de: "Name der Firma oder Person" }
        address { en: "Street and number", de: "Straße und Hausnummer" }
        postcode { en: "Postcode", de: "Postleitzahl" }
        town { en: "Town", de: "Ort" }
        country { en: "Country", de: "Land" }
        country_more { en: "two letters, as in DE", de: "zwei Buchstaben, wie in DE" }
        vat_id { en: "VAT ID", de: "USt-IdNr." }
        vat_id_more { en: "as in DE123456789", de: "wie in DE123456789" }
        tax_number { en: "Tax number", de: "Steuernummer" }
        tax_number_more { en: "if there is no VAT ID", de: "falls es keine USt-IdNr. gibt" }
        phone { en: "Phone number for questions", de: "Telefonnummer für Fragen" }
        email { en: "E-mail address for questions", de: "E-Mail-Adresse für Fragen" }
        authorities {
            en: "Authorities and schools in Germany need both on an invoice (XRechnung).",
            de: "Behörden und Schulen in Deutschland brauchen beides auf einer Rechnung (XRechnung).",
        }
        rates { en: "Tax in the prices", de: "Steuer in den Preisen" }
        rate { en: "Tax in percent", de: "Steuer in Prozent" }
        rate_more { en: "such as 19, 7 or 0", de: "etwa 19, 7 oder 0" }
        as_first { en: "empty: as the first", de: "leer: wie beim ersten" }
        exemption { en: "With 0 percent: why there is no tax", de: "Bei 0 Prozent: warum keine Steuer anfällt" }
        fee { en: "Booking fee in each price", de: "Buchungsgebühr in jedem Preis" }
        fee_more {
            en: "Only if a part of the price has another tax, such as an advance sale fee.",
            de: "Nur wenn ein Teil des Preises anders besteuert wird, etwa eine Vorverkaufsgebühr.",
        }
        amount { en: "Fee for each ticket", de: "Gebühr pro Karte" }
        back { en: "Back without saving", de: "Zurück, ohne zu speichern" }
        needed { en: "This is needed.", de: "Das wird gebraucht." }
        bad_country { en: "Two letters, as in DE.", de: "Zwei Buchstaben, wie in DE." }
        bad_vat_id { en: "With the letters of its country, as in DE123456789.", de: "Mit den Buchstaben des Landes, wie in DE123456789." }
        one_number { en: "This or the tax number is needed.", de: "Das oder die Steuernummer wird gebraucht." }
        bad_rate { en: "A number from 0 to 50, such as 19 or 8.1.", de: "Eine Zahl von 0 bis 50, etwa 19 oder 8,1." }
        no_reason { en: "Receipts without tax have to say why.", de: "Belege ohne Steuer müssen sagen, warum." }
        reason_with_tax { en: "Only with 0 percent.", de: "Nur bei 0 Prozent." }
        bad_amount { en: "An amount above 0.", de: "Ein Betrag über 0." }
        refused { en: "This cannot stand on a receipt.", de: "Das kann nicht auf einem Beleg stehen." }
    }
}
