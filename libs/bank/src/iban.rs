//! International bank account numbers (ISO 13616) and bank identifier codes (ISO 9362).

use std::fmt;

use iban::{BaseIban, IbanLike, ParseIbanError};

/// An IBAN with correct check digits, in capitals and without spaces.
///
/// That suffices for stored accounts and for those in statements, by which imported lines are recognized. An account
/// that is entered or paid to also has to [fit its country](Self::fits_country).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Iban(BaseIban);

impl Iban {
    /// Accepts spaces and lower case. `None` if the form or the check digits are wrong.
    pub fn parse(text: &str) -> Option<Self> {
        // Payment references have the same form and check digits.
        let text = compact(text, 34).filter(|it| it.len() >= 15 && !it.starts_with("RF"))?;
        text.parse().ok().map(Self)
    }

    /// Whether it has the length and the structure that its country has registered. Some countries, such as Morocco,
    /// use IBANs without having registered them: any of theirs fits.
    pub fn fits_country(&self) -> bool {
        let checked = iban::Iban::try_from(self.0);
        matches!(checked, Ok(_) | Err(ParseIbanError::UnknownCountry(_)))
    }

    pub fn as_str(&self) -> &str {
        self.0.electronic_str()
    }

    /// In groups of four, for people.
    pub fn grouped(&self) -> String {
        self.0.to_string()
    }
}

impl fmt::Display for Iban {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

/// A BIC of 8 or 11 characters, in capitals and without spaces.
pub fn parse_bic(text: &str) -> Option<String> {
    let bic = compact(text, 11).filter(|bic| matches!(bic.len(), 8 | 11))?;
    let has_country = bic[4..6].bytes().all(|it| it.is_ascii_uppercase());
    has_country.then_some(bic)
}

/// The text in capitals and without white space. `None` unless that leaves at most `max` ASCII letters and digits.
pub(crate) fn compact(text: &str, max: usize) -> Option<String> {
    let kept = text.chars().filter(|it| !it.is_whitespace()).take(max + 1);
    let kept: String = kept.map(|it| it.to_ascii_uppercase()).collect();
    (kept.len() <= max && kept.bytes().all(|it| it.is_ascii_alphanumeric())).then_some(kept)
}

/// An IBAN or a reference in groups of four, for people.
pub fn grouped(text: &str) -> String {
    let chars: Vec<char> = text.chars().collect();
    let groups = chars.chunks(4).map(String::from_iter);
    groups.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ibans_are_read_as_people_type_them_and_typing_errors_are_refused() {
        let iban = Iban::parse(" de89 3704\u{a0}0044 0532 0130 00\n").unwrap();
        assert_eq!(iban.to_string(), "DE89370400440532013000");
        assert_eq!(iban.grouped(), "DE89 3704 0044 0532 0130 00");
        for valid in ["NO9386011117947", "FR1420041010050500013M02606"] {
            assert_eq!(Iban::parse(valid).unwrap().as_str(), valid);
        }
        for wrong in [
            "",
            "DE89370400440532013001",
            "DE89370400440532031000",
            "DE8937040044053201300",
            "DE89-3704-0044-0532-0130-00",
            "DÉ89370400440532013000",
            "RF18539007547034",
        ] {
            assert_eq!(Iban::parse(wrong), None, "{wrong}");
        }
        assert_eq!(parse_bic("coba de ff xxx").unwrap(), "COBADEFFXXX");
        assert_eq!((parse_bic("COBADEFFX"), parse_bic("COBA12FF")), (None, None));
    }

    /// All have correct check digits.
    #[test]
    fn an_iban_fits_its_country_with_the_registered_length_and_structure() {
        for (text, fits) in [
            ("DE89370400440532013000", true),
            ("MA64011519000001205000534921", true),
            ("DE1712030000001234567", false),
            ("DE981203000000123456789", false),
            ("DE9712030000001234567A", false),
        ] {
            assert_eq!(Iban::parse(text).unwrap().fits_country(), fits, "{text}");
        }
    }
}
