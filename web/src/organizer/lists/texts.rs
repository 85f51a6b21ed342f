//! Texts of the lists.

locale::texts! {
    pub struct ListTexts {
        lists { en: "Lists", de: "Listen" }
        attendees { en: "Attendees", de: "Besucher" }
        orders { en: "Orders", de: "Bestellungen" }
        sales { en: "Sales", de: "Verkäufe" }
        journal { en: "Journal", de: "Journal" }
        answers { en: "Answers", de: "Antworten" }
        show { en: "Show", de: "Anzeigen" }
        reset { en: "Show everything", de: "Alles zeigen" }
        filter { en: "Choose", de: "Auswählen" }
        all { en: "All", de: "Alle" }
        from { en: "Ordered from", de: "Bestellt von" }
        issued_from { en: "Receipts from", de: "Belege von" }
        to { en: "Until", de: "Bis" }
        no_day { en: "A day such as 2027-03-05.", de: "Ein Tag wie 2027-03-05." }
        category { en: "Category", de: "Kategorie" }
        block { en: "Part of the hall", de: "Teil des Saals" }
        ticket_type { en: "Ticket type", de: "Kartenart" }
        state { en: "State", de: "Stand" }
        paid { en: "paid", de: "bezahlt" }
        refunded { en: "refunded", de: "erstattet" }
        open { en: "reserved, not paid", de: "reserviert, nicht bezahlt" }
        checked_in { en: "Checked in", de: "Eingelassen" }
        yes { en: "yes", de: "ja" }
        no { en: "no", de: "nein" }
        text { en: "Name, address or order number", de: "Name, Adresse oder Bestellnummer" }
        without_email { en: "Without e-mail addresses", de: "Ohne E-Mail-Adressen" }
        dates { en: "Together with other dates", de: "Zusammen mit anderen Terminen" }
        /// `{0}`: a number, as in the next one.
        one_line { en: "{0} line", de: "{0} Zeile" }
        lines { en: "{0} lines", de: "{0} Zeilen" }
        /// `{0}`: a number.
        first_lines { en: "These are the first {0}. Files have all of them.", de: "Das sind die ersten {0}. Dateien enthalten alle." }
        nothing { en: "Nothing here.", de: "Hier ist nichts." }
        excel { en: "Excel (XLSX)", de: "Excel (XLSX)" }
        csv { en: "CSV", de: "CSV" }
        audit {
            en: "Files contain personal data. The audit log says who has saved which list.",
            de: "Dateien enthalten personenbezogene Daten. Das Protokoll hält fest, wer welche Liste gespeichert hat.",
        }
        too_long {
            en: "This list has more lines than a workbook. Save it as CSV, or choose fewer dates.",
            de: "Diese Liste hat mehr Zeilen als eine Arbeitsmappe. Speichern Sie sie als CSV, oder wählen Sie weniger Termine.",
        }

        door_list { en: "List for the door", de: "Liste für den Einlass" }
        by { en: "In the order of", de: "Geordnet nach" }
        by_name { en: "Names", de: "Namen" }
        by_seat { en: "Seats", de: "Plätzen" }
        print_more {
            en: "Print this page with your browser: A4, a box to tick for each ticket.",
            de: "Drucken Sie diese Seite mit Ihrem Browser: A4, mit einem Kästchen für jede Karte.",
        }
        print { en: "Print", de: "Drucken" }
        here { en: "Here", de: "Da" }
        name { en: "Name", de: "Name" }
        seat { en: "Seat", de: "Platz" }
        order { en: "Order", de: "Bestellung" }
        /// `{0}` and `{1}`: numbers.
        too_many {
            en: "These are the first {0} of {1} tickets. Choose a part of the hall to print the others.",
            de: "Das sind die ersten {0} von {1} Karten. Wählen Sie einen Teil des Saals, um die anderen zu drucken.",
        }
        too_many_names {
            en: "There are too many tickets to order them by name. Choose a part of the hall, or print them by seat.",
            de: "Für eine Liste nach Namen sind es zu viele Karten. Wählen Sie einen Teil des Saals, oder drucken Sie nach Plätzen.",
        }
        /// `{0}`: a time.
        printed { en: "As of {0}", de: "Stand: {0}" }
    }
}
