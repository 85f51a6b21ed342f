//! The words of reminders.

locale::texts! {
    pub struct Texts {
        /// `{0}`: event.
        subject { en: "Not paid yet: {0}", de: "Noch nicht bezahlt: {0}" }
        /// `{0}`: day and time.
        opening {
            en: "We keep your seats until {0}. Then others can buy them.",
            de: "Wir halten Ihre Plätze bis {0} frei. Danach können andere sie kaufen.",
        }
        /// `{0}`: seats, `{1}`: amount.
        seats { en: "{0}. Price: {1}", de: "{0}. Preis: {1}" }
        /// `{0}`: number of the order.
        pay {
            en: "Pay at the box office. Your order has the number {0}.",
            de: "Bezahlen Sie an der Kasse. Ihre Bestellung hat die Nummer {0}.",
        }
        /// `{0}`: number of the order. The link follows.
        pay_online {
            en: "Pay at the box office, where your order has the number {0}, or online.",
            de: "Bezahlen Sie an der Kasse, wo Ihre Bestellung die Nummer {0} hat, oder online.",
        }
    }
}
