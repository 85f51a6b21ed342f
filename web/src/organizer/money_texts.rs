//! Texts of the page "Money".

locale::texts! {
    pub struct MoneyTexts {
        /// `{0}`: the name of a time zone.
        more {
            en: "All events of the house. The month begins and ends in the time zone {0}.",
            de: "Alle Veranstaltungen des Hauses. Der Monat beginnt und endet in der Zeitzone {0}.",
        }
        month { en: "Month", de: "Monat" }
        show { en: "Show", de: "Anzeigen" }
        nothing {
            en: "No payments were recorded up to the end of this month.",
            de: "Bis zum Ende dieses Monats wurden keine Zahlungen gebucht.",
        }
        download { en: "Download the statement:", de: "Monatsübersicht herunterladen:" }

        accounts { en: "Accounts", de: "Konten" }
        accounts_more {
            en: "Balances are debits less credits, so sales and what you owe are negative.",
            de: "Ein Saldo ist Soll minus Haben. Umsätze und Verbindlichkeiten sind daher negativ.",
        }
        account { en: "Account", de: "Konto" }
        opening { en: "Opening balance", de: "Anfangssaldo" }
        debit { en: "Debit", de: "Soll" }
        credit { en: "Credit", de: "Haben" }
        closing { en: "Closing balance", de: "Endsaldo" }
        provider { en: "Payment provider", de: "Zahlungsdienstleister" }
        cash { en: "Cash", de: "Bargeld" }
        card { en: "Card terminal", de: "Kartengerät" }
        transfer { en: "Bank transfer", de: "Überweisung" }
        paid_otherwise { en: "Paid out without a till", de: "Ohne Kasse ausgezahlt" }
        pending_refunds { en: "Pending refunds", de: "Laufende Erstattungen" }
        owed { en: "Owed to customers", de: "Kunden geschuldet" }
        store_credit { en: "Customers' credit", de: "Guthaben der Kunden" }
        sales { en: "Sales", de: "Umsätze" }
        fees { en: "Retained fees", de: "Einbehaltene Gebühren" }
        chargebacks { en: "Chargebacks", de: "Rückbuchungen" }

        tax { en: "Tax", de: "Steuer" }
        tax_more {
            en: "Receipts and invoices of the month, less its corrections.",
            de: "Belege und Rechnungen des Monats, abzüglich seiner Korrekturen.",
        }
        rate { en: "Tax rate", de: "Steuersatz" }
        net { en: "Net", de: "Netto" }
        gross { en: "Gross", de: "Brutto" }
        not_stated { en: "No tax stated", de: "Ohne Steuerangabe" }
        without_documents { en: "Without a receipt", de: "Ohne Beleg" }
        total { en: "Total", de: "Summe" }

        tills { en: "Tills", de: "Kassen" }
        tills_more {
            en: "Money that each clerk has taken (debit) and paid out (credit).",
            de: "Was jede Person eingenommen (Soll) und ausgezahlt (Haben) hat.",
        }
        till { en: "Till", de: "Kasse" }
        /// `{0}`: the end of the clerk's id.
        unnamed_clerk { en: "Clerk {0}", de: "Person {0}" }

        debts { en: "Open debts", de: "Offene Auszahlungen" }
        debts_more {
            en: "Refunds that a clerk still has to pay out, as of now. Open an order to record its payout.",
            de: "Erstattungen, die jetzt noch auszuzahlen sind. Öffnen Sie eine Bestellung, um ihre Auszahlung zu buchen.",
        }
        no_debts { en: "Nothing has to be paid out.", de: "Es ist nichts auszuzahlen." }
        more_debts {
            en: "There are more debts than this page shows. The download for the present month lists all of them.",
            de: "Es gibt mehr offene Auszahlungen, als diese Seite zeigt. Die Datei für den laufenden Monat enthält alle.",
        }
        order { en: "Order", de: "Bestellung" }
        customer { en: "Customer", de: "Kunde" }
        event { en: "Event", de: "Veranstaltung" }
        since { en: "Since", de: "Seit" }
        amount { en: "Amount", de: "Betrag" }
    }
}
