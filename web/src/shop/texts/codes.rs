//! Texts about codes of vouchers.

use api_types::problem::Code;

locale::texts! {
    pub struct CodeTexts {
        have_code { en: "I have a code", de: "Ich habe einen Code" }
        title { en: "Your code", de: "Ihr Code" }
        code { en: "Code", de: "Code" }
        use_ { en: "Use it", de: "Einlösen" }
        remove { en: "Without the code", de: "Ohne den Code" }
        /// `{0}`: the code, `{1}`: an amount of money.
        saved { en: "{0}: {1} less", de: "{0}: {1} weniger" }
        /// `{0}`: number of tickets.
        counts_for { en: "The code counts for {0} of your tickets.", de: "Der Code gilt für {0} Ihrer Karten." }
        /// `{0}`: names of categories.
        only { en: "Only for {0}.", de: "Nur für {0}." }
        /// `{0}`: number of seats.
        kept { en: "{0} seats are kept for you.", de: "{0} Plätze sind für Sie frei gehalten." }
        /// `{0}`: a time.
        early { en: "You can buy from {0}, before everybody else.", de: "Sie können ab {0} kaufen, vor allen anderen." }
        /// `{0}`: a time.
        until { en: "The code counts until {0}.", de: "Der Code gilt bis {0}." }
        /// `{0}`: number of tickets.
        each { en: "Up to {0} tickets.", de: "Bis zu {0} Karten." }
        at_payment { en: "You see the price before you pay.", de: "Den Preis sehen Sie vor dem Bezahlen." }
        to_event { en: "To the event", de: "Zur Veranstaltung" }
        too_many { en: "Too many wrong promo codes. Try again in a few minutes.", de: "Zu viele falsche Codes. Versuchen Sie es in ein paar Minuten noch einmal." }
        unknown { en: "We do not know this code. Is every letter right?", de: "Diesen Code kennen wir nicht. Stimmt jeder Buchstabe?" }
        over { en: "This code has ended.", de: "Dieser Code ist abgelaufen." }
        used_up { en: "This code has been used.", de: "Dieser Code ist schon eingelöst." }
        not_here { en: "This code is not for these seats.", de: "Dieser Code gilt nicht für diese Plätze." }
        needed { en: "These seats were reserved with a promo code, which cannot be removed or replaced.", de: "Diese Plätze wurden mit einem Code reserviert, der nicht entfernt oder ersetzt werden kann." }
    }
}

impl CodeTexts {
    /// Why a code is not accepted; `None` for other refusals.
    pub fn refusal(&self, code: Option<Code>) -> Option<&'static str> {
        match code? {
            Code::VOUCHER_UNKNOWN => Some(self.unknown),
            Code::VOUCHER_TRIES_MAX => Some(self.too_many),
            Code::VOUCHER_OVER => Some(self.over),
            Code::VOUCHER_USED_UP => Some(self.used_up),
            Code::VOUCHER_NOT_FOR_SEATS => Some(self.not_here),
            Code::VOUCHER_NEEDED => Some(self.needed),
            _ => None,
        }
    }
}
