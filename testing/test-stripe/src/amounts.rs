//! Amounts of payments (<https://docs.stripe.com/currencies>).

use crate::refusal::Refusal;

/// Amounts in these currencies have no decimals.
const ZERO_DECIMAL: &str = "bif clp djf gnf jpy kmf krw mga pyg rwf vnd vuv xaf xof xpf";
/// These have no decimals either, but Stripe goes on to take their amounts with two, which must be zeros.
const WITH_TWO_ZEROS: &str = "isk ugx";
/// The last of their three decimals must be a zero.
const THREE_DECIMAL: &str = "bhd jod kwd omr tnd";
const TWO_DECIMAL: &str = "aed afn all amd ang aoa ars aud awg azn bam bbd bdt bgn bmd bnd bob brl bsd bwp byn bzd cad cdf \
    chf cny cop crc cve czk dkk dop dzd egp etb eur fjd fkp gbp gel gip gmd gtq gyd hkd hnl htg huf idr ils inr jmd kes kgs \
    khr kyd kzt lak lbp lkr lrd lsl mad mdl mkd mmk mnt mop mur mvr mwk mxn myr mzn nad ngn nio nok npr nzd pab pen pgk php \
    pkr pln qar ron rsd rub sar sbd scr sek sgd shp sle sos srd std szl thb tjs top try ttd twd tzs uah usd uyu uzs wst xcd \
    yer zar zmw";

/// The smallest payments, as amounts of the API.
#[rustfmt::skip] // it is a table
const MINIMUM: [(&str, u64); 24] = [
    ("usd", 50), ("aed", 200), ("aud", 50), ("bgn", 100), ("brl", 50), ("cad", 50), ("chf", 50), ("czk", 1_500),
    ("dkk", 250), ("eur", 50), ("gbp", 30), ("hkd", 400), ("huf", 17_500), ("inr", 50), ("jpy", 50), ("mxn", 1_000),
    ("myr", 200), ("nok", 300), ("nzd", 50), ("pln", 200), ("ron", 200), ("sek", 300), ("sgd", 50), ("thb", 1_000),
];
/// For other currencies Stripe converts the minimum of the currency of the account. One unit is always less than that.
const OTHER_MINIMUM: u64 = 2;
/// Eight digits.
const MAXIMUM: u64 = 99_999_999;

fn has(list: &str, currency: &str) -> bool {
    list.split_ascii_whitespace().any(|known| known == currency)
}

/// Whether a payment can have this amount.
pub(crate) fn check(amount: u64, currency: &str) -> Result<(), Refusal> {
    let invalid = |message: String| Refusal::invalid("parameter_invalid_integer", message);
    let step = match currency {
        it if has(ZERO_DECIMAL, it) || has(TWO_DECIMAL, it) => 1,
        it if has(WITH_TWO_ZEROS, it) => 100,
        it if has(THREE_DECIMAL, it) => 10,
        _ => {
            let why = format!("Invalid currency: {currency}. Stripe takes it in lower case.");
            return Err(Refusal::new(400, why).about("currency"));
        }
    };
    if amount == 0 {
        let why = "This value must be greater than or equal to 1.".to_owned();
        return Err(invalid(why).about("amount"));
    }
    if !amount.is_multiple_of(step) {
        let why = format!("Amounts in {currency} must be divisible by {step}.");
        return Err(invalid(why).about("amount"));
    }
    let minimum = MINIMUM.iter().find(|(known, _)| *known == currency);
    let minimum = minimum.map_or(OTHER_MINIMUM, |(_, minimum)| *minimum);
    let (code, why) = match amount {
        amount if amount < minimum => ("amount_too_small", format!("at least {minimum}")),
        amount if amount > MAXIMUM => ("amount_too_large", format!("no more than {MAXIMUM}")),
        _ => return Ok(()),
    };
    Err(Refusal::invalid(code, format!("Amount must be {why} {currency}")).about("amount"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_follow_the_rules_of_their_currency() {
        let code = |amount, currency| check(amount, currency).err().map(|why| why.code);
        for (amount, currency) in [
            (50, "eur"),
            (50, "jpy"),
            (500_000, "isk"),
            (5_000_000, "mga"),
            (1_230, "kwd"),
        ] {
            assert_eq!(code(amount, currency), None, "{amount} {currency}");
        }
        assert_eq!(code(49, "eur"), Some(Some("amount_too_small")));
        assert_eq!(code(1, "xcd"), Some(Some("amount_too_small")));
        assert_eq!(code(100_000_000, "eur"), Some(Some("amount_too_large")));
        for (amount, currency) in [(0, "eur"), (5_050, "isk"), (1_234, "kwd")] {
            let expected = Some(Some("parameter_invalid_integer"));
            assert_eq!(code(amount, currency), expected, "{amount} {currency}");
        }
        for currency in ["EUR", "xyz", ""] {
            assert_eq!(code(500, currency), Some(None), "{currency}");
        }
    }
}
