//! Tills: money that the box office takes itself, in cash, with a card terminal or by bank transfer. No payment
//! provider is involved.
//!
//! The payment method of such a payment names the till, for example `office:cash:` followed by the clerk's id. The same
//! text is stored as the payment's reference.

use crate::ids::BuyerId;

const PREFIX: &str = "office:";
const EXCHANGE_PREFIX: &str = "office:exchange:";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OfficeWay {
    Cash,
    /// A card terminal that is not connected to Usher.
    Card,
    Transfer,
}

/// The money that one box office clerk has taken with one payment method, such as their cash drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Till {
    pub way: OfficeWay,
    pub clerk: BuyerId,
}

impl OfficeWay {
    pub const ALL: [Self; 3] = [Self::Cash, Self::Card, Self::Transfer];

    /// The name of the payment method in the API and in stored payments.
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

    /// The text that is stored as the payment method when `clerk` takes money in this way, for example `office:cash:`
    /// followed by the clerk's id.
    pub fn method(self, clerk: u128) -> String {
        format!("{PREFIX}{}:{clerk:032x}", self.name())
    }
}

impl Till {
    /// Parses the till (a clerk and a payment method, such as cash) from the stored method or reference of a box office
    /// payment. Returns `None` for an online payment.
    pub fn parse(reference: &str) -> Option<Self> {
        let (way, clerk) = reference.strip_prefix(PREFIX)?.split_once(':')?;
        Some(Self {
            way: OfficeWay::parse(way)?,
            clerk: BuyerId(u128::from_str_radix(clerk, 16).ok()?),
        })
    }
}

/// Builds the payment reference under which the new order of an exchange records the money that it received from the
/// old order. `way` is the method with which the old tickets were paid; see
/// [`TicketValue::way`](crate::exchanges::TicketValue::way).
pub(crate) fn exchange_reference(way: Option<OfficeWay>) -> String {
    format!("{EXCHANGE_PREFIX}{}", way.map_or("online", OfficeWay::name))
}

/// For a payment whose money came from an exchange of tickets, the name of the method with which the old tickets were
/// paid. `None` for the reference of any other payment.
pub(crate) fn exchanged_method(reference: &str) -> Option<&str> {
    reference.strip_prefix(EXCHANGE_PREFIX)
}

/// Whether a text begins with the prefix of the box office's payment methods. Buyers must not submit such a payment
/// method.
pub fn is_office_method(method: &str) -> bool {
    method.starts_with(PREFIX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_payment_names_its_till() {
        for way in OfficeWay::ALL {
            let clerk = BuyerId(0xa7 << 100);
            let method = way.method(clerk.0);
            assert!(is_office_method(&method) && method.len() <= 64, "{method}");
            assert_eq!(Till::parse(&method), Some(Till { way, clerk }));
        }
        let others = "|pi_123|office:|office:cash|office:gold:01|office:cash:x";
        for other in others.split('|') {
            assert_eq!(Till::parse(other), None, "{other}");
        }
    }
}
