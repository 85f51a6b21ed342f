//! The content of a QR code with which banking apps fill in a SEPA credit transfer (EPC069-12, version 002).

use crate::iban::Iban;
use crate::reference::Reference;
use crate::sepa::{CENTS_MAX, Zone};

/// Length of the beneficiary's name.
pub const HOLDER_CHARS_MAX: usize = 70;
const BYTES_MAX: usize = 331;

pub struct Payment<'a> {
    pub holder: &'a str,
    pub iban: &'a Iban,
    /// Can be empty within the European Economic Area.
    pub bic: &'a str,
    /// ISO 4217.
    pub currency: &'a str,
    /// In minor units.
    pub amount: u64,
    pub reference: &'a Reference,
}

impl Payment<'_> {
    /// The text to encode, in UTF-8 and with error correction level M. `None` if the format cannot express the payment,
    /// as in any currency but the euro, to an account outside SEPA, or without the BIC that an account outside the EEA
    /// needs.
    pub fn qr_text(&self) -> Option<String> {
        let (bic, holder, iban, reference) = (self.bic, self.holder, self.iban, self.reference);
        let (euros, cents) = (self.amount / 100, self.amount % 100);
        let text = format!("BCD\n002\n1\nSCT\n{bic}\n{holder}\n{iban}\nEUR{euros}.{cents:02}\n\n{reference}");
        let is_reachable = match Zone::of(iban.as_str()) {
            Zone::Eea => true,
            Zone::BeyondEea => !bic.is_empty(),
            Zone::OutsideSepa => false,
        };
        let fits = is_reachable
            && self.currency == "EUR"
            && (1..=CENTS_MAX).contains(&self.amount)
            && (1..=HOLDER_CHARS_MAX).contains(&holder.chars().count())
            && !holder.chars().chain(bic.chars()).any(char::is_control)
            && text.len() <= BYTES_MAX;
        fits.then_some(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_payments_in_euro_have_a_code_and_no_name_adds_a_line() {
        let iban = Iban::parse("DE89370400440532013000").unwrap();
        let reference = Reference::parse("RF18539007547034").unwrap();
        let text = |holder, currency, amount| {
            let (iban, reference) = (&iban, &reference);
            Payment {
                holder,
                iban,
                bic: "",
                currency,
                amount,
                reference,
            }
            .qr_text()
        };
        assert_eq!(
            text("Städtische Bühnen", "EUR", 1_205).unwrap(),
            "BCD\n002\n1\nSCT\n\nStädtische Bühnen\nDE89370400440532013000\nEUR12.05\n\nRF18539007547034"
        );
        assert_eq!(text("Theatre", "CHF", 1_205), None);
        assert_eq!(text("Theatre", "EUR", 0), None);
        assert_eq!(text("Theatre\nNO9386011117947", "EUR", 1), None);
    }

    #[test]
    fn an_account_outside_the_eea_needs_its_bic_and_one_outside_sepa_has_no_code() {
        let reference = Reference::parse("RF18539007547034").unwrap();
        for (iban, bic, has_code) in [
            ("NO9386011117947", "", true),
            ("CH9300762011623852957", "", false),
            ("CH9300762011623852957", "UBSWCHZH", true),
            ("TR330006100519786457841326", "TGBATRIS", false),
        ] {
            let payment = Payment {
                holder: "Theatre",
                iban: &Iban::parse(iban).unwrap(),
                bic,
                currency: "EUR",
                amount: 100,
                reference: &reference,
            };
            assert_eq!(payment.qr_text().is_some(), has_code, "{iban} {bic}");
        }
    }
}
