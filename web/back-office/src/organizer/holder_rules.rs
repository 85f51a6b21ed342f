//! Form fields of the after-sale rules: transfers, returns and resale.

use api_types::after_sale::{AfterSaleRules, Jurisdiction, ReturnRules};
use back_office::events::resale_laws::LAWS_CHECKED_ON;
use catalogue::text;
use jiff::tz::TimeZone;
use locale::format::fill;
use serde_json::{Map, Value, json};

use super::amounts;
use super::form_state::FormState;
use super::resale_protection::{self, is_ticked};
use super::times::{from_field, to_field};
use crate::texts::OrganizerTexts;

/// Percent are typed as amounts are, with two decimals.
const PERCENT: &str = "EUR";
/// 100 % in basis points.
const WHOLE: u64 = 10_000;

/// Names of the fields with times in the form, and in `about.after_sale`.
pub const TIMES: [(&str, &str); 2] = [("tickets_end", "ends_at"), ("returns_end", "returns_end_at")];

/// Names of the switch and of the fee in the form, for returns and for resale.
const SWITCHES: [(&str, &str); 2] = [("allow_returns", "kept"), ("allow_resale", "resale")];

/// Fills the fields from `about` of the API.
pub fn show(input: &mut FormState, about: &Map<String, Value>, zone: &str) {
    let is_changing = about.get("changing_codes") == Some(&Value::Bool(true));
    input.set("changing_codes", if is_changing { "1" } else { "" });
    resale_protection::show(input, about);
    let rules = about.get("after_sale").cloned();
    let rules = rules.and_then(|rules| serde_json::from_value::<AfterSaleRules>(rules).ok());
    let Some(rules) = rules else {
        return;
    };
    input.set("personal", if rules.pass_on { "" } else { "1" });
    let as_credit = rules.returns.is_some_and(|terms| terms.as_credit);
    input.set("as_credit", if as_credit { "1" } else { "" });
    for field in ["law", "law_before"] {
        input.set(field, json!(rules.law).as_str().unwrap_or_default());
    }
    for ((switch, field), terms) in SWITCHES.into_iter().zip([rules.returns, rules.resale]) {
        if let Some(terms) = terms {
            input.set(switch, "1");
            input.set(field, amounts::write(terms.kept.into(), PERCENT));
        }
    }
    input.set("tickets_end", to_field(rules.ends_at.as_deref(), zone));
    let returns_end = rules.returns_end_at.as_deref();
    input.set("returns_end", to_field(returns_end, zone));
}

/// Reads the fields. Errors are noted there.
pub fn read(o: &OrganizerTexts, input: &mut FormState, zone: &TimeZone) -> Value {
    resale_protection::check(o, input);
    let law = law(o, input);
    let [returns, resale] = SWITCHES.map(|(switch, field)| {
        if !is_ticked(input, switch) {
            return None;
        }
        let kept = match input.text(field) {
            "" => Some(0),
            kept => amounts::percent(kept).filter(|kept| *kept <= WHOLE),
        };
        if kept.is_none() {
            input.refuse(field, o.no_percent);
        }
        let kept = u16::try_from(kept?).ok()?;
        let as_credit = field == "kept" && input.get("as_credit") == "1";
        Some(ReturnRules { kept, as_credit })
    });
    if law == Some(Jurisdiction::Quebec) && resale.is_some_and(|terms| terms.kept > 0) {
        input.refuse("resale", o.law_no_fee);
    }
    let [ends_at, returns_end_at] = TIMES.map(|(field, _)| {
        let at = from_field(input.text(field), zone);
        if !input.text(field).is_empty() && at.is_none() {
            input.refuse(field, o.no_time);
        }
        at.map(text::time)
    });
    json!(AfterSaleRules {
        pass_on: !is_ticked(input, "personal"),
        returns,
        resale,
        ends_at,
        returns_end_at,
        law,
    })
}

/// The chosen law. One that was just chosen fills in what it suggests, and fields that it forbids are noted.
fn law(o: &OrganizerTexts, input: &mut FormState) -> Option<Jurisdiction> {
    let law = serde_json::from_value(json!(input.get("law"))).ok()?;
    let is_new = input.get("law") != input.get("law_before");
    match law {
        Jurisdiction::UnitedKingdom | Jurisdiction::Quebec => {
            if is_new && !is_ticked(input, "allow_resale") {
                input.set("allow_resale", "1");
                input.set("resale", "0");
            }
        }
        Jurisdiction::UnitedStates => {
            if is_ticked(input, "personal") {
                input.refuse("personal", o.law_transferable);
            }
            for field in ["tickets_end", "changing_codes"] {
                if !input.text(field).is_empty() {
                    input.refuse(field, o.law_transferable);
                }
            }
        }
    }
    Some(law)
}

impl OrganizerTexts {
    /// The values of the field for the law, with their names.
    pub fn laws(&self) -> Vec<(&'static str, &'static str)> {
        vec![
            ("", self.law_none),
            ("GB", self.law_gb),
            ("CA-QC", self.law_quebec),
            ("US", self.law_us),
        ]
    }

    /// Help text for the choice of a law, with the date on which the laws were checked.
    pub fn laws_checked(&self) -> String {
        fill(self.law_more, &[LAWS_CHECKED_ON])
    }
}
