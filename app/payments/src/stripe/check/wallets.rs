//! Registration of the shop's domain, without which Stripe's form shows neither Apple Pay nor Google Pay
//! (<https://docs.stripe.com/payments/payment-methods/pmd-registration>).

use url::Url;

use crate::Finding;
use crate::Verdict::{Warning, Works};
use crate::stripe::Stripe;

/// The supported digital wallets. Each pair has the wallet's name in Stripe's API and its display name, such as "Apple
/// Pay".
const WALLETS: [(&str, &str); 2] = [("apple_pay", "Apple Pay"), ("google_pay", "Google Pay")];

impl Stripe {
    /// Checks that Apple Pay and Google Pay are active for the shop's domain. Returns `None` if the shop does not offer
    /// card payments or does not use HTTPS, because both wallets need cards and HTTPS.
    pub(super) async fn check_wallets(&self) -> Option<Finding> {
        self.methods.iter().find(|method| method.name == "card")?;
        let shop = Url::parse(&self.shop_url).ok();
        let shop = shop.filter(|url| url.scheme() == "https")?;
        let domain = shop.host_str()?;
        let path = format!("/v1/payment_method_domains?domain_name={domain}");
        let list = match self.look("wallets", &path, "payment_method_domain_read").await {
            Ok(list) => list,
            Err(finding) => return Some(finding),
        };
        let registered = &list["data"][0];
        let inactive = WALLETS
            .iter()
            .find(|(wallet, _)| registered[*wallet]["status"] != "active");
        let (verdict, text) = match inactive {
            _ if registered["enabled"] != true => (
                Warning,
                format!(
                    "buyers see neither Apple Pay nor Google Pay. Register and enable {domain} under \"Payment method domains\" in Stripe's dashboard"
                ),
            ),
            Some((wallet, name)) => {
                let why = registered[*wallet]["status_details"]["error_message"].as_str();
                let why = why.unwrap_or("see Stripe's dashboard");
                (Warning, format!("{name} is not active on {domain}: {why}"))
            }
            None => (Works, format!("Apple Pay and Google Pay are active on {domain}")),
        };
        Some(Finding::new(verdict, "wallets", text))
    }
}
