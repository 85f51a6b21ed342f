//! Texts about codes of vouchers.

use api_types::problem::Code;

locale::texts! {
    pub struct CodeTexts {
        have_code { en: "Enter promo code", de: "Aktionscode eingeben" }
        title { en: "Your promo code", de: "Ihr Aktionscode" }
        code { en: "Promo code", de: "Aktionscode" }
        use_ { en: "Apply", de: "Einlösen" }
        remove { en: "Remove", de: "Entfernen" }
        /// `{0}`: the code, `{1}`: an amount of money.
        saved { en: "{0}: {1} off", de: "{0}: {1} Rabatt" }
        /// `{0}`: number of tickets.
        counts_for { en: "The promo code applies to {0} of your tickets.", de: "Der Aktionscode gilt für {0} Ihrer Tickets." }
        /// `{0}`: names of categories.
        only { en: "Only for {0}.", de: "Nur für {0}." }
        /// `{0}`: number of seats.
        kept { en: "{0} seats are held for you.", de: "{0} Plätze sind für Sie zurückgelegt." }
        /// `{0}`: a time.
        early { en: "Your presale starts {0}, before the general sale.", de: "Ihr Presale beginnt {0}, vor dem allgemeinen Vorverkauf." }
        /// `{0}`: a time.
        until { en: "Valid until {0}.", de: "Gültig bis {0}." }
        /// `{0}`: number of tickets.
        each { en: "Up to {0} tickets.", de: "Bis zu {0} Tickets." }
        at_payment { en: "You will see the price at checkout.", de: "Den Preis sehen Sie vor dem Bezahlen." }
        to_event { en: "View event", de: "Zur Veranstaltung" }
        too_many {
            en: "Too many wrong promo codes. Try again in a few minutes.",
            de: "Zu viele ungültige Aktionscodes. Versuchen Sie es in ein paar Minuten noch einmal.",
        }
        unknown {
            en: "This promo code is not valid. Please check the spelling.",
            de: "Dieser Aktionscode ist ungültig. Bitte prüfen Sie die Schreibweise.",
        }
        over { en: "This promo code has expired.", de: "Dieser Aktionscode ist abgelaufen." }
        used_up { en: "This promo code has already been used.", de: "Dieser Aktionscode wurde bereits eingelöst." }
        not_here { en: "This promo code does not apply to these seats.", de: "Dieser Aktionscode gilt nicht für diese Plätze." }
        needed {
            en: "These seats were reserved with a promo code, which cannot be removed or replaced.",
            de: "Diese Plätze wurden mit einem Aktionscode reserviert, der nicht entfernt oder ersetzt werden kann.",
        }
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
