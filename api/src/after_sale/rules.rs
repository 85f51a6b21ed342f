//! What the holders of an event's tickets may do with them, in requests and answers.

use catalogue::EventDetails;
use cluster::route::only_shard;
use ledger::Timestamp;
use ledger::after_sale::WHOLE;
use ledger::event::{AfterSale, EventPlan, ReturnTerms};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::laws::{self, Jurisdiction};
use crate::problem::Problem;
use catalogue::text;

/// Resales end before the doors open, so that stewards without a connection know every ticket.
const BEFORE_DOORS_MS: u64 = 3_600_000;
/// For events without a date.
const WITHOUT_DATE_MS: u64 = 365 * 86_400_000;

/// What holders may do with their tickets. Without these rules, they can pass them on, and only the organizer returns them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AfterSaleRules {
    /// Whether a ticket can be given to another person.
    #[serde(default = "yes")]
    #[schema(default = true)]
    pub pass_on: bool,
    /// Null: only the organizer returns tickets.
    #[serde(default)]
    pub returns: Option<ReturnRules>,
    /// How buyers sell tickets on: the seat is for sale, and the price returns to them when somebody has bought it. Null: they do not.
    /// Not for events whose sections belong to several shards.
    #[serde(default)]
    pub resale: Option<ReturnRules>,
    /// When all of that ends, RFC 3339. Null: transfers end when a ticket is used, resales an hour before the doors open, and returns as
    /// `returns_end_at` says.
    #[serde(default)]
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// When returns end, RFC 3339, unless `ends_at` is earlier. Without both, they end when the doors open, or with the event if it was
    /// created before cluster version 5. Allowed under every `law`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub returns_end_at: Option<String>,
    /// Rules that the law of this place forbids are refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub law: Option<Jurisdiction>,
}

/// What goes back to buyers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReturnRules {
    /// The part of the price that the organizer keeps, in basis points: 1000 is 10 %.
    #[schema(minimum = 0, maximum = 10000)]
    pub kept: u16,
    /// The rest becomes credit for other events of the organizer, and no money goes back. Not for `resale`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub as_credit: bool,
}

fn yes() -> bool {
    true
}

impl AfterSaleRules {
    /// `None` if the organizer has stated none.
    pub fn of(details: &EventDetails) -> Option<Self> {
        let rules = &details.after_sale;
        let is_stated = *rules != AfterSale::default() || details.returns_end_at.is_some();
        is_stated.then(|| Self {
            pass_on: !rules.is_personal,
            returns: rules.returns.map(ReturnRules::of),
            resale: rules.resale.map(ReturnRules::of),
            ends_at: Some(rules.ends_at)
                .filter(|at| *at > Timestamp(0))
                .map(text::time),
            returns_end_at: details.returns_end_at.map(text::time),
            law: rules.law.map(Jurisdiction::of),
        })
    }

    /// Checks the rules and writes them into `details`.
    ///
    /// # Errors
    /// The first field that is not valid.
    pub fn apply(&self, details: &mut EventDetails) -> Result<(), Problem> {
        for (name, terms) in [("returns", self.returns), ("resale", self.resale)] {
            if terms.is_some_and(|terms| terms.kept > WHOLE) {
                let field = format!("about.after_sale.{name}.kept");
                return Err(Problem::field(field, format!("0 to {WHOLE}")));
            }
        }
        if self.resale.is_some_and(|terms| terms.as_credit) {
            let detail = "false: whoever sells a ticket on gets money";
            return Err(Problem::field("about.after_sale.resale.as_credit", detail));
        }
        let time = |name: &str, given: &Option<String>| {
            let field = format!("about.after_sale.{name}");
            let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
            let at = given.as_deref();
            at.map(|at| text::parse_time(at).ok_or_else(invalid))
                .transpose()
        };
        details.returns_end_at = time("returns_end_at", &self.returns_end_at)?;
        details.after_sale = AfterSale {
            is_personal: !self.pass_on,
            ends_at: time("ends_at", &self.ends_at)?.unwrap_or_default(),
            returns: self.returns.map(ReturnRules::terms),
            resale: self.resale.map(ReturnRules::terms),
            law: self.law.map(Jurisdiction::law),
        };
        Ok(())
    }
}

impl ReturnRules {
    fn of(terms: ReturnTerms) -> Self {
        Self {
            kept: terms.kept_share,
            as_credit: terms.as_credit,
        }
    }

    fn terms(self) -> ReturnTerms {
        ReturnTerms {
            kept_share: self.kept,
            as_credit: self.as_credit,
        }
    }
}

/// # Errors
/// The chosen law forbids a rule, or tickets of this event cannot be sold on: the seat, the new order and the earlier one have to
/// change in one log entry.
pub(crate) fn check_rules(plan: &EventPlan, details: &EventDetails) -> Result<(), Problem> {
    if details.after_sale.resale.is_some() && only_shard(plan).is_none() {
        let detail = "not for events that are spread over several shards (`spread`, or above 100,000 places)";
        return Err(Problem::field("about.after_sale.resale", detail));
    }
    laws::check(details)
}

/// Whether it is too late to return tickets. The ledger does not know when an event takes place, so the API decides this.
pub(crate) fn have_returns_ended(details: &EventDetails, now: Timestamp) -> bool {
    details.returns_end().is_some_and(|end| end <= now)
}

/// When tickets that are sold on come back to their holders.
pub(crate) fn end_of_resale(details: &EventDetails, now: Timestamp) -> Timestamp {
    match details.doors_at.or(details.starts_at) {
        Some(doors) => Timestamp(doors.0.saturating_sub(BEFORE_DOORS_MS)),
        None => now.plus_ms(WITHOUT_DATE_MS),
    }
}
