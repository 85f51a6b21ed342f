//! The payment methods that Adyen's hosted page may offer. Methods that take days to complete, or that need the buyer's
//! address, are excluded.

use crate::SettingError;

/// Payment methods that first only reserve the money, which a separate call then captures. `scheme` is Adyen's name for
/// cards.
const CAPTURED_BY_CALL: [&str; 7] = [
    "scheme",
    "applepay",
    "googlepay",
    "paypal",
    "twint",
    "mobilepay",
    "vipps",
];
/// Adyen's payment methods that take the money as soon as the buyer confirms the payment, without a separate capture.
const CAPTURED_AT_ONCE: [&str; 7] = ["ideal", "bcmc", "bcmc_mobile", "eps", "blik", "mbway", "swish"];

/// Returns the payment methods that the setting `payments.methods` selects.
pub(super) fn chosen(names: Option<&[String]>) -> Result<Vec<&'static str>, SettingError> {
    let Some(names) = names else {
        return Ok(vec!["scheme"]);
    };
    let known = [CAPTURED_BY_CALL, CAPTURED_AT_ONCE].concat();
    let find = |name: &String| known.iter().copied().find(|it| it == name);
    let chosen: Option<Vec<_>> = names.iter().map(find).collect();
    chosen.filter(|it| !it.is_empty()).ok_or_else(|| {
        let why = format!("must name some of: {}", known.join(", "));
        SettingError::new("payments.methods", why)
    })
}

/// Whether the payment method named in a webhook takes the money at authorization, so that no separate capture is
/// needed.
///
/// Returns `false` for an unknown method, because that is the safer mistake. If Adyen refuses a needless capture, the
/// buyer gets the money back. If a necessary capture were skipped, the buyer would get the tickets without paying.
pub(super) fn is_captured_at_once(method: &str) -> bool {
    CAPTURED_AT_ONCE.contains(&method) || method.starts_with("bcmc_")
}
