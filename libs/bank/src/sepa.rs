//! The countries and the highest amount of SEPA credit transfers (EPC409-09).

/// The highest amount of a transfer.
pub(crate) const CENTS_MAX: u64 = 99_999_999_999;

/// Prefixes of IBANs. Territories such as Jersey and Martinique use those of other countries.
const EEA: &str = "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK";
const BEYOND_EEA: &str = "AD AL CH GB GI MC MD ME MK RS SM VA";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Zone {
    /// The European Economic Area, where the IBAN suffices.
    Eea,
    /// The other countries of SEPA.
    BeyondEea,
    OutsideSepa,
}

impl Zone {
    /// `iban` is in capitals.
    pub fn of(iban: &str) -> Self {
        let is_in = |countries: &str| countries.split(' ').any(|it| iban.starts_with(it));
        match (is_in(EEA), is_in(BEYOND_EEA)) {
            (true, _) => Self::Eea,
            (false, true) => Self::BeyondEea,
            (false, false) => Self::OutsideSepa,
        }
    }
}
