//! The payment methods that are switched on in Stripe's dashboard
//! (<https://docs.stripe.com/api/payment_method_configurations>), compared with those that the shop offers.

use serde_json::Value;

use super::{NO_ANSWER, resource_of};
use crate::Finding;
use crate::Verdict::{NotChecked, Stops, Warning, Works};
use crate::stripe::Stripe;
use crate::stripe::methods::{Kind, METHODS, Method, chosen};

const PATH: &str = "/v1/payment_method_configurations?limit=100";
const RIGHT: &str = "payment_method_configurations_read";
/// The dashboard has switches for these wallets and card networks, but payments with them have the method `card`.
const PARTS_OF_CARD: [&str; 4] = ["apple_pay", "cartes_bancaires", "google_pay", "jcb"];

impl Stripe {
    /// See [`crate::PaymentGateway::dashboard_methods`].
    pub(in crate::stripe) async fn read_dashboard_methods(&self) -> Result<Option<Vec<String>>, String> {
        let reply = self.ask("GET", PATH, "", RIGHT).await.ok_or(NO_ANSWER)?;
        // `check_methods` reports why the list cannot be read.
        let list = resource_of(Some(reply)).unwrap_or_default();
        let on = self.switched_on(&list).unwrap_or_default();
        let offered = METHODS
            .iter()
            .filter(|it| on.contains(&it.name) && self.follows_dashboard(it));
        let names: Vec<String> = offered.map(|it| it.name.to_owned()).collect();
        Ok((!names.is_empty()).then_some(names))
    }

    /// Whether the dashboard's switch is reason enough to offer a method. A direct debit also needs an entry in
    /// `payments.methods`, because its tickets are issued before the money is certain.
    fn follows_dashboard(&self, method: &Method) -> bool {
        let alone = [method.name.to_owned()];
        let can_work = chosen(Some(&alone), self.is_live, &self.shop_url).is_ok();
        can_work && (method.kind != Kind::ReportsLater || self.methods.contains(&method))
    }

    /// The methods that are on in the account's default configuration; `None` if `list` has none.
    fn switched_on<'a>(&self, list: &'a Value) -> Option<Vec<&'a str>> {
        let mut configurations = list["data"].as_array()?.iter();
        let used = configurations.find(|it| it["is_default"] == true && it["application"].is_null())?;
        // `available` also needs Stripe's approval of the account, which test payments do not.
        let is_on = |state: &Value| {
            state["available"] == true || (!self.is_live && state["display_preference"]["value"] == "on")
        };
        let on = used.as_object()?.iter().filter(|(_, state)| is_on(state));
        let names = on.map(|(name, _)| name.as_str());
        Some(names.filter(|name| !PARTS_OF_CARD.contains(name)).collect())
    }

    /// Checks that the shop's methods are on in the dashboard, and names the others that are on.
    pub(super) async fn check_methods(&self) -> Vec<Finding> {
        let list = match self.look("methods", PATH, RIGHT).await {
            Ok(list) => list,
            Err(finding) => return vec![finding],
        };
        let Some(mut others) = self.switched_on(&list) else {
            let text = "the account has no settings for them";
            return vec![Finding::new(NotChecked, "methods", text)];
        };
        let own: Vec<&str> = self.methods.iter().map(|method| method.name).collect();
        let (on, off): (Vec<&str>, Vec<&str>) = own.iter().copied().partition(|name| others.contains(name));
        others.retain(|name| !own.contains(name));
        let (unlisted, unsupported): (Vec<&str>, Vec<&str>) = others
            .into_iter()
            .partition(|name| METHODS.iter().any(|it| it.name == *name));

        let if_off = if on.is_empty() { Stops } else { Warning };
        // A list in the settings is the operator's choice.
        let if_unlisted = if self.has_default_methods { Warning } else { Works };
        let groups = [
            (Works, "buyers can pay with", on),
            (if_off, "switched off in Stripe's dashboard:", off),
            (
                if_unlisted,
                "on in Stripe's dashboard, but offered only if you add them to payments.methods:",
                unlisted,
            ),
            (
                Works,
                "on in Stripe's dashboard, but not supported by Usher:",
                unsupported,
            ),
        ];
        let groups = groups.into_iter().filter(|(_, _, names)| !names.is_empty());
        let findings = groups
            .map(|(verdict, text, names)| Finding::new(verdict, "methods", format!("{text} {}", names.join(", "))));
        findings.collect()
    }
}
