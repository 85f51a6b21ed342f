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
        reset { en: "Clear filters", de: "Filter zurücksetzen" }
        filter { en: "Filter", de: "Filtern" }
        all { en: "All", de: "Alle" }
        from { en: "Ordered from", de: "Bestellt von" }
        issued_from { en: "Receipts from", de: "Belege von" }
        to { en: "Until", de: "Bis" }
        no_day { en: "A date such as 2027-03-05.", de: "Ein Datum wie 2027-03-05." }
        category { en: "Category", de: "Kategorie" }
        block { en: "Section", de: "Bereich" }
        ticket_type { en: "Ticket type", de: "Ticketart" }
        state { en: "Status", de: "Status" }
        paid { en: "paid", de: "bezahlt" }
        refunded { en: "refunded", de: "erstattet" }
        open { en: "reserved, not paid", de: "reserviert, nicht bezahlt" }
        checked_in { en: "Checked in", de: "Eingelassen" }
        yes { en: "yes", de: "ja" }
        no { en: "no", de: "nein" }
        text { en: "Name, email or order number", de: "Name, E-Mail oder Bestellnummer" }
        without_email { en: "Without email addresses", de: "Ohne E-Mail-Adressen" }
        dates { en: "Include other dates", de: "Zusammen mit anderen Terminen" }
        /// `{0}`: a number, as in the next one.
        one_line { en: "{0} row", de: "{0} Zeile" }
        lines { en: "{0} rows", de: "{0} Zeilen" }
        /// `{0}`: a number.
        first_lines { en: "Showing the first {0}. Exports include all rows.", de: "Das sind die ersten {0}. Dateien enthalten alle." }
        nothing { en: "No results.", de: "Keine Ergebnisse." }
        excel { en: "Excel (XLSX)", de: "Excel (XLSX)" }
        csv { en: "CSV", de: "CSV" }
        audit {
            en: "Exports contain personal data. The audit log records who downloaded which list.",
            de: "Dateien enthalten personenbezogene Daten. Das Protokoll hält fest, wer welche Liste gespeichert hat.",
        }
        too_long {
            en: "This list has too many rows for Excel. Export it as CSV, or choose fewer dates.",
            de: "Diese Liste hat mehr Zeilen als eine Arbeitsmappe. Speichern Sie sie als CSV, oder wählen Sie weniger Termine.",
        }

        door_list { en: "Check-in list", de: "Einlassliste" }
        by { en: "Sort by", de: "Sortiert nach" }
        by_name { en: "Names", de: "Namen" }
        by_seat { en: "Seats", de: "Plätzen" }
        print_more {
            en: "Print this page with your browser: A4, a box to tick for each ticket.",
            de: "Drucken Sie diese Seite mit Ihrem Browser: A4, mit einem Kästchen für jedes Ticket.",
        }
        print { en: "Print", de: "Drucken" }
        here { en: "Here", de: "Da" }
        name { en: "Name", de: "Name" }
        seat { en: "Seat", de: "Platz" }
        order { en: "Order", de: "Bestellung" }
        /// `{0}` and `{1}`: numbers.
        too_many {
            en: "These are the first {0} of {1} tickets. Choose a section to print the others.",
            de: "Das sind die ersten {0} von {1} Tickets. Wählen Sie einen Bereich, um die anderen zu drucken.",
        }
        too_many_names {
            en: "There are too many tickets to sort by name. Choose a section, or sort by seat.",
            de: "Für eine Liste nach Namen sind es zu viele Tickets. Wählen Sie einen Bereich, oder drucken Sie nach Plätzen.",
        }
        /// `{0}`: a time.
        printed { en: "As of {0}", de: "Stand: {0}" }
    }
}
