//! Money that the box office takes itself: in cash, with a card terminal, or by transfer. Usher records it and asks no provider.
//!
//! The payment method says how, and who has taken it. It stays with the payment as its reference.

use ledger::payment::PaymentDue;

use crate::GatewayAnswer;

const PREFIX: &str = "office:";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OfficeWay {
    Cash,
    /// A card terminal that is not connected to Usher.
    Card,
    Transfer,
}

impl OfficeWay {
    pub const ALL: [Self; 3] = [Self::Cash, Self::Card, Self::Transfer];

    /// Name in the API, and in stored payments.
    pub fn name(self) -> &'static str {
        match self {
            Self::Cash => "cash",
            Self::Card => "card",
            Self::Transfer => "transfer",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|way| way.name() == name)
    }

    /// The payment method for money that `clerk` takes.
    pub fn method(self, clerk: u128) -> String {
        format!("{PREFIX}{}:{clerk:032x}", self.name())
    }
}

/// How the money of a payment was taken, and by whom; `None` for payments at the provider.
pub fn office_payment(reference: &str) -> Option<(OfficeWay, u128)> {
    let (way, clerk) = reference.strip_prefix(PREFIX)?.split_once(':')?;
    Some((
        OfficeWay::parse(way)?,
        u128::from_str_radix(clerk, 16).ok()?,
    ))
}

/// Whether a text could be taken for such a payment. Buyers cannot pay with it.
pub fn is_office_method(method: &str) -> bool {
    method.starts_with(PREFIX)
}

/// Every step has been carried out by the person at the counter.
pub(crate) fn answer(due: &PaymentDue) -> Option<GatewayAnswer> {
    let known = [&due.reference, &due.method];
    let reference = known.into_iter().find(|text| is_office_method(text))?;
    Some(GatewayAnswer::Done {
        reference: reference.clone(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_payment_says_how_and_by_whom_it_was_taken() {
        for way in OfficeWay::ALL {
            let method = way.method(0xa7 << 100);
            assert!(is_office_method(&method) && method.len() <= 64, "{method}");
            assert_eq!(office_payment(&method), Some((way, 0xa7 << 100)));
        }
        for other in [
            "",
            "pi_123",
            "office:",
            "office:cash",
            "office:gold:01",
            "office:cash:x",
        ] {
            assert_eq!(office_payment(other), None, "{other}");
        }
    }
}
