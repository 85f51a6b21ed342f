//! Texts of closings.

locale::texts! {
    pub struct ClosingTexts {
        title { en: "Close the till", de: "Kasse abschließen" }
        more {
            en: "Count the cash and compare it with what Usher has recorded for you since your last closing. A closing cannot be changed. Later sales count towards the next one.",
            de: "Zählen Sie das Bargeld und vergleichen Sie es mit dem, was Usher seit Ihrem letzten Abschluss für Sie gebucht hat. Ein Abschluss lässt sich nicht ändern. Spätere Verkäufe zählen zum nächsten.",
        }
        /// `{0}`: day and time.
        since { en: "Since your last closing on {0}.", de: "Seit Ihrem letzten Abschluss am {0}." }
        nothing { en: "No takings since then.", de: "Seitdem wurde nichts eingenommen." }
        till { en: "Till", de: "Kasse" }
        first_till { en: "Till 1", de: "Kasse 1" }
        compare { en: "Compare first", de: "Erst vergleichen" }
        not_closed { en: "The till has not been closed yet.", de: "Noch ist nichts abgeschlossen." }
        opening { en: "Opening float", de: "Anfangsbestand" }
        counted { en: "Cash counted", de: "Gezählter Barbestand" }
        pieces { en: "Count notes and coins", de: "Scheine und Münzen zählen" }
        add_up { en: "Add up", de: "Zusammenzählen" }
        no_count { en: "Enter a quantity.", de: "Geben Sie die Anzahl ein." }
        terminal { en: "Card terminal total", de: "Summe des Kartenterminals" }
        remark { en: "Remark", de: "Bemerkung" }
        remark_more { en: "For example, the reason for a difference.", de: "Zum Beispiel der Grund für eine Differenz." }
        close { en: "Close the till", de: "Kasse abschließen" }
        no_amount { en: "Enter an amount, such as 1,155.00.", de: "Geben Sie einen Betrag ein, zum Beispiel 1.155,00." }
        no_till { en: "Give the till a name of up to 100 characters.", de: "Geben Sie der Kasse einen Namen mit bis zu 100 Zeichen." }
        long_remark { en: "Enter up to 1,000 characters.", de: "Schreiben Sie höchstens 1.000 Zeichen." }
        changed {
            en: "A payment or refund was recorded in the meantime. Compare again.",
            de: "Inzwischen wurde etwas bezahlt oder zurückgegeben. Vergleichen Sie noch einmal.",
        }
        earlier { en: "Closings", de: "Abschlüsse" }
        /// `{0}`: number.
        number { en: "Closing {0}", de: "Abschluss {0}" }
        /// `{0}`: an amount, as in the next one.
        missing { en: "{0} short", de: "{0} fehlen" }
        surplus { en: "{0} over", de: "{0} zu viel" }
        right { en: "The till is balanced", de: "Die Kasse stimmt" }
        way { en: "Payment method", de: "Zahlungsart" }
        sales { en: "Sales", de: "Verkäufe" }
        taken { en: "Taken", de: "Eingenommen" }
        returned { en: "Refunded", de: "Erstattet" }
        expected { en: "Expected", de: "Erwartet" }
        count { en: "Counted", de: "Gezählt" }
        difference { en: "Difference", de: "Differenz" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartenterminal" }
        transfer { en: "Bank transfer", de: "Überweisung" }
        program { en: "API client", de: "API-Client" }
        print { en: "Print", de: "Drucken" }
        save { en: "Export all as", de: "Alle exportieren als" }
        older { en: "Show older", de: "Ältere" }
    }
}
