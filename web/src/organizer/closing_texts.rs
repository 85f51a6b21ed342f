//! Texts of closings.

locale::texts! {
    pub struct ClosingTexts {
        title { en: "Close the till", de: "Kasse abschließen" }
        more {
            en: "Count the money, and compare it with what Usher has written down for you since your last closing. A closing stays as it is. What you sell afterwards counts in the next one.",
            de: "Zählen Sie das Geld und vergleichen Sie es mit dem, was Usher seit Ihrem letzten Abschluss für Sie notiert hat. Ein Abschluss bleibt, wie er ist. Was Sie danach verkaufen, zählt zum nächsten.",
        }
        /// `{0}`: day and time.
        since { en: "Since your last closing on {0}.", de: "Seit Ihrem letzten Abschluss am {0}." }
        nothing { en: "Nothing was taken since.", de: "Seitdem wurde nichts eingenommen." }
        till { en: "Till", de: "Kasse" }
        first_till { en: "Till 1", de: "Kasse 1" }
        compare { en: "Compare first", de: "Erst vergleichen" }
        not_closed { en: "Nothing is closed yet.", de: "Noch ist nichts abgeschlossen." }
        opening { en: "In the till before", de: "Vorher in der Kasse" }
        counted { en: "Cash in the till now", de: "Jetzt bar in der Kasse" }
        pieces { en: "Count notes and coins", de: "Scheine und Münzen zählen" }
        add_up { en: "Add up", de: "Zusammenzählen" }
        no_count { en: "Type how many there are.", de: "Geben Sie ein, wie viele es sind." }
        terminal { en: "Sum of the card terminal", de: "Summe des Kartengeräts" }
        remark { en: "Remark", de: "Bemerkung" }
        remark_more { en: "For example what a difference could come from.", de: "Zum Beispiel, woher ein Unterschied kommen könnte." }
        close { en: "Close the till", de: "Kasse abschließen" }
        no_amount { en: "Type an amount, such as 1,155.00.", de: "Geben Sie einen Betrag ein, zum Beispiel 1.155,00." }
        no_till { en: "Give the till a name of up to 100 letters.", de: "Geben Sie der Kasse einen Namen mit bis zu 100 Zeichen." }
        long_remark { en: "Write at most 1,000 letters.", de: "Schreiben Sie höchstens 1.000 Zeichen." }
        changed {
            en: "Something was paid or returned meanwhile. Compare again.",
            de: "Inzwischen wurde etwas bezahlt oder zurückgegeben. Vergleichen Sie noch einmal.",
        }
        earlier { en: "Closings", de: "Abschlüsse" }
        /// `{0}`: number.
        number { en: "Closing {0}", de: "Abschluss {0}" }
        /// `{0}`: an amount, as in the next one.
        missing { en: "{0} is missing", de: "{0} fehlen" }
        surplus { en: "{0} too much", de: "{0} zu viel" }
        right { en: "The till is right", de: "Die Kasse stimmt" }
        way { en: "Payment", de: "Zahlung" }
        sales { en: "Sales", de: "Verkäufe" }
        taken { en: "Taken", de: "Eingenommen" }
        returned { en: "Returned", de: "Zurückgegeben" }
        expected { en: "Expected", de: "Erwartet" }
        count { en: "Counted", de: "Gezählt" }
        difference { en: "Difference", de: "Unterschied" }
        cash { en: "Cash", de: "Bar" }
        card { en: "Card terminal", de: "Kartengerät" }
        transfer { en: "Transfer", de: "Überweisung" }
        program { en: "A program", de: "Ein Programm" }
        print { en: "Print", de: "Drucken" }
        save { en: "Save all as", de: "Alle speichern als" }
        older { en: "Older ones", de: "Ältere" }
    }
}
