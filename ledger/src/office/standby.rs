//! Sections that are reserved for an event's waiting list. Only box office orders can hold the available seats of such
//! a section, because offers to people on the waiting list are made as box office orders.

use probes::planted;

use crate::command::{OpenOrder, Want};
use crate::events::EventPlan;
use crate::ids::SectionNo;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::version;
use crate::vouchers::Redemption;

impl Ledger {
    /// Refuses a buyer's order for seats that are reserved for the waiting list.
    pub(crate) fn check_standby_seats(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        redemption: Option<&Redemption>,
    ) -> Result<(), Rejection> {
        if self.version >= version::STANDBY_LISTS
            && needs_standby_seats(plan, open, redemption)
            && !planted!(StandbyPassedOver)
        {
            return Err(Rejection::NotEnoughSeats { left: 0 });
        }
        Ok(())
    }
}

/// Whether an order requests seats in a section that is reserved for the waiting list. Seats that the order's promo
/// code unlocks do not count.
fn needs_standby_seats(plan: &EventPlan, open: &OpenOrder, redemption: Option<&Redemption>) -> bool {
    let is_reserved = |section: &SectionNo| plan.rules.standby_sections.contains(section);
    open.legs.iter().any(|leg| match &leg.want {
        Want::Seats { section, seats } => {
            let seats = seats.as_slice();
            is_reserved(section) && !redemption.is_some_and(|redemption| redemption.unlocks_seats(*section, seats))
        }
        Want::Standing { section, .. } => is_reserved(section),
        Want::Best { sections, .. } => sections.iter().any(is_reserved),
    })
}
