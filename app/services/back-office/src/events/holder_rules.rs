//! Validation of an event's rules for transfers, returns and resale.

use api_types::after_sale::{AfterSaleRules, Jurisdiction, ReturnRules};
use api_types::problem::Problem;
use catalogue::{EventDetails, text};
use ledger::after_sale::WHOLE;
use ledger::events::AfterSale;

/// Checks the rules and writes them into `details`.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn apply_rules(rules: &AfterSaleRules, details: &mut EventDetails) -> Result<(), Problem> {
    for (name, terms) in [("returns", rules.returns), ("resale", rules.resale)] {
        if terms.is_some_and(|terms| terms.kept > WHOLE) {
            let field = format!("about.after_sale.{name}.kept");
            return Err(Problem::field(field, format!("0 to {WHOLE}")));
        }
    }
    if rules.resale.is_some_and(|terms| terms.as_credit) {
        let detail = "false: whoever sells a ticket on gets money";
        return Err(Problem::field("about.after_sale.resale.as_credit", detail));
    }
    let time = |name: &str, given: &Option<String>| {
        let field = format!("about.after_sale.{name}");
        let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
        let at = given.as_deref();
        at.map(|at| text::parse_time(at).ok_or_else(invalid)).transpose()
    };
    details.returns_end_at = time("returns_end_at", &rules.returns_end_at)?;
    details.after_sale = AfterSale {
        is_personal: !rules.pass_on,
        ends_at: time("ends_at", &rules.ends_at)?.unwrap_or_default(),
        returns: rules.returns.map(ReturnRules::terms),
        resale: rules.resale.map(ReturnRules::terms),
        law: rules.law.map(Jurisdiction::law),
    };
    Ok(())
}
