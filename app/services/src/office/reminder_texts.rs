//! The words of reminders.

locale::texts! {
    pub struct Texts {
        /// `{0}`: event.
        subject { en: "Payment reminder: {0}", de: "Zahlungserinnerung: {0}" }
        /// `{0}`: day and time.
        opening {
            en: "Your seats are reserved until {0}. After that, they go back on sale.",
            de: "Ihre Plätze sind bis {0} reserviert. Danach gehen sie zurück in den Verkauf.",
        }
        /// `{0}`: seats, `{1}`: amount.
        seats { en: "{0}. Price: {1}", de: "{0}. Preis: {1}" }
        /// `{0}`: number of the order.
        pay {
            en: "Pay at the box office. Your order number is {0}.",
            de: "Bezahlen Sie an der Kasse. Ihre Bestellnummer ist {0}.",
        }
        /// `{0}`: number of the order. The link follows.
        pay_online {
            en: "Pay at the box office with order number {0}, or pay online.",
            de: "Bezahlen Sie mit der Bestellnummer {0} an der Kasse oder online.",
        }
    }
}
