//! Sections that are reserved for an event's waiting list. Offers to the list are box office orders, so only those can hold the
//! available seats.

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

/// Whether an order requests seats of a section that is reserved for the waiting list, apart from those that its voucher unlocks.
fn needs_standby_seats(
    plan: &EventPlan,
    open: &OpenOrder,
    redemption: Option<&Redemption>,
) -> bool {
    let is_reserved = |section: &SectionNo| plan.rules.standby_sections.contains(section);
    open.legs.iter().any(|leg| match &leg.want {
        Want::Seats { section, seats } => {
            let seats = seats.as_slice();
            is_reserved(section)
                && !redemption.is_some_and(|redemption| redemption.unlocks_seats(*section, seats))
        }
        Want::Standing { section, .. } => is_reserved(section),
        Want::Best { sections, .. } => sections.iter().any(is_reserved),
    })
}
