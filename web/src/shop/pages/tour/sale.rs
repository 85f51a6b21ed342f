//! Choice of the sale that a tour offers first, among its phases and the nights' own sales.

use api_types::events::SaleState;
use api_types::tours::{Access, NightView, PhaseState, PhaseView, TourView};
use catalogue::text;
use ledger::Timestamp;

use crate::shop::pages::phases::{has_passed, is_closed_ballot};

#[derive(Clone, Copy)]
pub enum Sale<'a> {
    Phase(&'a PhaseView),
    /// The phases are over, and at least one night sells by itself.
    Own,
    /// The night whose own sale opens first, and when that is (RFC 3339).
    OwnLater(&'a NightView, &'a str),
    /// The last phase was closed early, and the nights' own sale has no time yet.
    OwnUnannounced,
    /// Nothing can be bought now or at a known time. The state says why.
    None(SaleState),
}

impl<'a> Sale<'a> {
    /// The first that exists of: an open phase with seats, an open registration, the next phase, the nights' own sale,
    /// and any other phase that has not ended. The phase with the id `except` is left out.
    pub fn main(tour: &'a TourView, now: Timestamp, except: Option<&str>) -> Self {
        let has = |state| tour.nights.iter().any(|it| it.sale() == state);
        if !tour.nights.iter().any(can_sell) {
            let states = [SaleState::Paused, SaleState::SoldOut, SaleState::Closed];
            let state = states.into_iter().find(|it| has(*it));
            return Self::None(state.unwrap_or(SaleState::Cancelled));
        }
        let running = tour.phases.iter();
        let running = running.filter(|it| it.state != PhaseState::Ended);
        let phases = || {
            let phases = running.clone();
            phases.filter(|it| Some(it.phase_id.as_str()) != except)
        };
        let queues = || phases().filter(|it| it.ballot.is_none());
        let open = queues()
            .filter(|it| has_passed(&it.opens_at, now) && it.available.iter().any(|it| it.seats > 0))
            .min_by_key(|it| (it.state == PhaseState::Paused, it.access != Access::Everybody));
        let phase = open
            .or_else(|| phases().find(|it| it.ballot.is_some() && !is_closed_ballot(it, now)))
            .or_else(|| queues().find(|it| !has_passed(&it.opens_at, now)));
        let have_phases_ended = running.clone().next().is_none();
        // A phase that was closed early holds the nights back until its planned end. Any other time in the future
        // belongs to a night that was opened early.
        let is_planned_end = |at: &str| {
            let mut ends = tour.phases.iter();
            ends.any(|it| it.ends_at.as_deref() == Some(at))
        };
        let sells = |night: &NightView| {
            let at = night.own_sale_at.as_deref();
            night.sale() == SaleState::Open && at.is_some_and(|at| has_passed(at, now) || !is_planned_end(at))
        };
        match (phase, first_own_sale(tour)) {
            (Some(phase), _) => Self::Phase(phase),
            _ if have_phases_ended && tour.nights.iter().any(sells) => Self::Own,
            (None, Some((night, at))) => Self::OwnLater(night, at),
            (None, None) if have_phases_ended => Self::OwnUnannounced,
            (None, None) => {
                (queues().next().or_else(|| phases().next())).map_or(Self::None(SaleState::Closed), Self::Phase)
            }
        }
    }

    pub fn is_phase(self, phase: &PhaseView) -> bool {
        matches!(self, Self::Phase(own) if own.phase_id == phase.phase_id)
    }
}

fn can_sell(night: &NightView) -> bool {
    matches!(night.sale(), SaleState::Scheduled | SaleState::Open)
}

/// When a night's own sale opens after the phases; `None` if that is not before the night.
pub fn own_sale_at(night: &NightView) -> Option<&str> {
    let starts_at = night.starts_at.as_deref().and_then(text::parse_time);
    let at = night.own_sale_at.as_deref();
    at.filter(|at| starts_at.is_none_or(|start| text::parse_time(at) < Some(start)))
}

/// The night whose own sale opens first, and when that is.
pub fn first_own_sale(tour: &TourView) -> Option<(&NightView, &str)> {
    let nights = tour.nights.iter().filter(|it| can_sell(it));
    let sales = nights.filter_map(|night| Some((night, own_sale_at(night)?)));
    sales.min_by_key(|(_, at)| text::parse_time(at))
}
