//! Corrections of a published event: prices, limits, seats that are for sale, numbers of places, and the begin of the sale.
//!
//! A corrected event is checked like a new one. Whoever has reserved seats pays what was shown, and tickets stay valid.

use catalogue::text;
use catalogue::{EventDetails, EventRecord};
use charts::Hall;
use ledger::Timestamp;
use ledger::event::{EventRules, Grid, Layout, Sale, SectionPlan};
use ledger::limits::SECTIONS_PER_EVENT_MAX;
use serde::Deserialize;
use utoipa::ToSchema;

use super::amount::Amount;
use super::change::ChangeRequest;
use super::copy::request_like;
use super::create::check_end;
use super::request::{CreateRequest, SectionRequest, ValidSection};
use crate::extract::at_most;
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// Fields that are absent stay as they are.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SectionCorrection {
    /// The section's name, which stays.
    pub name: String,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub price: Option<u64>,
    /// Prices of the ticket types after the first one.
    #[schema(max_items = 7, value_type = Option<Vec<Amount>>)]
    pub type_prices: Option<Vec<u64>>,
    /// Number of places in a standing section. Tickets stay valid if there were more.
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: Option<u32>,
    /// Ids of all seats that are not for sale.
    pub blocked: Option<Vec<String>>,
}

impl ChangeRequest {
    /// Names of the given fields about prices, limits, seats and the begin of the sale.
    pub(super) fn corrections(&self) -> Vec<&'static str> {
        let given = [
            ("opens_at", self.opens_at.is_some()),
            ("max_per_order", self.max_per_order.is_some()),
            ("max_per_buyer", self.max_per_buyer.is_some()),
            ("prices", !self.prices.is_empty()),
            ("held_back", self.held_back.is_some()),
            ("sections", !self.sections.is_empty()),
        ];
        let given = given.into_iter().filter(|(_, is_given)| *is_given);
        given.map(|(field, _)| field).collect()
    }

    /// Rules and sections after the correction.
    ///
    /// # Errors
    /// The first field that a new event could not have either.
    pub(super) fn correct(
        &self,
        state: &AppState,
        record: &EventRecord,
        details: &EventDetails,
    ) -> Result<(EventRules, Vec<SectionPlan>), Problem> {
        let rules = &record.plan.rules;
        let start = record.details.starts_at.unwrap_or(rules.opens_at);
        let mut request = request_like(state, record, start)?;
        let hall = details.chart.and_then(|chart| state.hall(chart));
        self.write(&mut request, hall.as_ref().map(|loaded| &loaded.hall))?;
        let draw = rules.queue.as_ref().map(|queue| queue.draw.clone());
        let valid = request.validate(draw, hall.as_ref().map(|loaded| &loaded.hall))?;
        let opens_at = match &self.opens_at {
            Some(_) => valid.rules.opens_at,
            None => rules.opens_at,
        };
        check_opening(rules, opens_at, state.backend.now())?;
        let rules = EventRules {
            opens_at,
            order_seats_max: valid.rules.order_seats_max,
            buyer_seats_max: valid.rules.buyer_seats_max,
            ..rules.clone()
        };
        check_end(details, &rules)?;
        let sections = record.plan.sections.iter().zip(valid.sections);
        let sections = sections.map(|(known, (_, section))| corrected(known, section));
        Ok((rules, sections.collect()))
    }

    fn write(&self, request: &mut CreateRequest, hall: Option<&Hall>) -> Result<(), Problem> {
        at_most("sections", self.sections.len(), SECTIONS_PER_EVENT_MAX)?;
        at_most("prices", self.prices.len(), SECTIONS_PER_EVENT_MAX)?;
        if let Some(opens_at) = &self.opens_at {
            request.opens_at.clone_from(opens_at);
        }
        request.max_per_order = self.max_per_order.unwrap_or(request.max_per_order);
        request.max_per_buyer = self.max_per_buyer.unwrap_or(request.max_per_buyer);
        for (name, price) in &self.prices {
            // The present price stands under the category's key, and would come before one under its name.
            let mut categories = hall.iter().flat_map(|hall| &hall.categories);
            let category = categories.find(|category| category.is_called(name));
            let key = category.map_or(name, |category| &category.key);
            request.prices.insert(key.clone(), price.clone());
        }
        if let Some(held_back) = &self.held_back {
            request.held_back.clone_from(held_back);
        }
        let mut known = request.sections.as_mut();
        for (at, correction) in self.sections.iter().enumerate() {
            let sections = known.iter_mut().flat_map(|sections| sections.iter_mut());
            let mut sections = sections.filter(|section| section.name == correction.name);
            let section = sections.next().ok_or_else(|| {
                let detail = "the event has no section of this name";
                Problem::field(format!("sections[{at}].name"), detail)
            })?;
            correction.write(section, at)?;
        }
        Ok(())
    }
}

impl SectionCorrection {
    fn write(&self, section: &mut SectionRequest, at: usize) -> Result<(), Problem> {
        section.price = self.price.unwrap_or(section.price);
        if let Some(prices) = &self.type_prices {
            section.type_prices.clone_from(prices);
        }
        if let Some(blocked) = &self.blocked {
            section.blocked.clone_from(blocked);
        }
        match (self.capacity, section.capacity) {
            (Some(_), None) => {
                let detail = "this section has numbered seats, which stay where they are";
                Err(Problem::field(format!("sections[{at}].capacity"), detail))
            }
            (capacity, known) => {
                section.capacity = capacity.or(known);
                Ok(())
            }
        }
    }
}

fn corrected(known: &SectionPlan, section: ValidSection) -> SectionPlan {
    let layout = match (&known.layout, section.layout) {
        (Layout::Seated(grid), Layout::Seated(corrected)) => Layout::Seated(Grid {
            blocked: corrected.blocked,
            ..grid.clone()
        }),
        (Layout::Standing { .. }, places @ Layout::Standing { .. }) => places,
        (known, _) => known.clone(),
    };
    SectionPlan {
        layout,
        price: section.price,
        type_prices: section.type_prices,
        ..known.clone()
    }
}

fn check_opening(rules: &EventRules, opens_at: Timestamp, now: Timestamp) -> Result<(), Problem> {
    if opens_at != rules.opens_at {
        if rules.sale != Sale::Scheduled || rules.opens_at <= now {
            let detail = "the sale has opened";
            return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail).at("opens_at"));
        }
        if opens_at <= now {
            let detail = format!("a time after {}", text::time(now));
            return Err(Problem::field("opens_at", detail));
        }
    }
    Ok(())
}
