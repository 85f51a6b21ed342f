//! Texts about refunds, debts and disputes of an order.

locale::texts! {
    pub struct RefundTexts {
        /// `{0}`: an amount, as in all texts with a placeholder.
        pay_out_cash { en: "It was paid in cash: hand over {0}.", de: "Es wurde bar bezahlt: Zahlen Sie {0} aus." }
        pay_out_card { en: "It was paid by card: return {0} with the card terminal.", de: "Es wurde mit Karte bezahlt: Erstatten Sie {0} am Kartengerät." }
        pay_out_transfer { en: "It was paid by transfer: transfer {0} back.", de: "Es wurde überwiesen: Überweisen Sie {0} zurück." }
        pay_out_online {
            en: "The payment provider will not refund it: transfer {0}.",
            de: "Der Zahlungsanbieter erstattet es nicht: Überweisen Sie {0}.",
        }
        pay_out_parts {
            en: "It was paid in several ways. What the box office has taken is yours to pay out.",
            de: "Es wurde auf mehreren Wegen bezahlt. Was die Kasse eingenommen hat, zahlen Sie selbst aus.",
        }
        goes_online { en: "{0} is refunded to the original payment method.", de: "{0} werden auf das ursprüngliche Zahlungsmittel erstattet." }
        goes_to_credit { en: "{0} is added to the customer’s credit.", de: "{0} werden dem Guthaben des Kunden gutgeschrieben." }
        no_money { en: "The customer gets no money.", de: "Der Kunde bekommt kein Geld." }
        fee_kept { en: "You keep a fee of {0}.", de: "Sie behalten eine Gebühr von {0} ein." }
        keep_fee { en: "Keep a fee", de: "Gebühr einbehalten" }
        fee { en: "Fee for these tickets together", de: "Gebühr für diese Karten zusammen" }
        change_amount { en: "Change the amount", de: "Betrag ändern" }
        amount { en: "Amount", de: "Betrag" }
        recalculate { en: "Recalculate", de: "Neu berechnen" }
        no_amount { en: "Enter an amount, such as 12.50.", de: "Geben Sie einen Betrag ein, etwa 12,50." }
        at_most { en: "At most {0}.", de: "Höchstens {0}." }
        later { en: "Refund, and pay out later", de: "Erstatten und später auszahlen" }
        changed {
            en: "The order changed before your refund. Check its history for the amount before you pay anything out.",
            de: "Die Bestellung hat sich vor Ihrer Erstattung geändert. Prüfen Sie den Betrag im Verlauf, bevor Sie etwas auszahlen.",
        }
        refund_amount { en: "Refund an amount", de: "Betrag erstatten" }
        refund_amount_more {
            en: "The tickets stay valid. The amount comes from retained fees first, and the rest is deducted from later refunds.",
            de: "Die Karten bleiben gültig. Der Betrag kommt zuerst aus einbehaltenen Gebühren, der Rest wird von späteren Erstattungen abgezogen.",
        }
        check_amount { en: "Check the amount", de: "Betrag prüfen" }
        credit { en: "Pay out or withdraw credit", de: "Guthaben auszahlen oder entziehen" }
        pay_out_credit { en: "Pay out credit", de: "Guthaben auszahlen" }
        pay_out_credit_more {
            en: "The amount is deducted from the customer’s credit, and refunded the way it was paid.",
            de: "Der Betrag wird vom Guthaben des Kunden abgezogen und auf demselben Weg erstattet, auf dem er bezahlt wurde.",
        }
        withdraw_credit { en: "Withdraw credit", de: "Guthaben entziehen" }
        withdraw_credit_more {
            en: "The amount is deducted from the customer’s credit. That cannot be undone.",
            de: "Der Betrag wird vom Guthaben des Kunden abgezogen. Das lässt sich nicht rückgängig machen.",
        }
        withdraw_now { en: "Withdraw {0} of credit", de: "{0} Guthaben entziehen" }
        withdrawn { en: "The credit was withdrawn.", de: "Das Guthaben wurde entzogen." }
        owed { en: "You owe the customer {0}", de: "Sie schulden dem Kunden {0}" }
        method { en: "Paid out", de: "Ausgezahlt" }
        as_paid { en: "as stated above", de: "wie oben angegeben" }
        in_cash { en: "all in cash", de: "alles bar" }
        by_card { en: "all with the card terminal", de: "alles am Kartengerät" }
        by_transfer { en: "all by bank transfer", de: "alles per Überweisung" }
        record_payout { en: "Record the payout", de: "Auszahlung buchen" }
        paid_out { en: "The payout is recorded in your till.", de: "Die Auszahlung ist in Ihrer Kasse gebucht." }
        debt_changed {
            en: "Another amount is owed now. No payout was recorded.",
            de: "Inzwischen ist ein anderer Betrag offen. Es wurde keine Auszahlung gebucht.",
        }
        charged_back {
            en: "The customer’s bank has charged back {0}. That money is not refunded again.",
            de: "Die Bank des Kunden hat {0} zurückgebucht. Dieses Geld wird nicht noch einmal erstattet.",
        }
        won { en: "A dispute about {0} was won.", de: "Ein Einspruch über {0} wurde gewonnen." }
        bounced { en: "The payment of {0} failed after the sale.", de: "Die Zahlung von {0} ist nach dem Verkauf geplatzt." }
        /// `{0}`: the payment provider's code.
        reason { en: "Reason: {0}.", de: "Grund: {0}." }
    }
}
