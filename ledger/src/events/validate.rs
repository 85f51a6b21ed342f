//! Checks of an event's plan against the limits, and against its earlier version.

use std::collections::BTreeMap;

use super::{ALL_PERCENT, DrawRules, EventPlan, EventRules, Grid, Layout, Phase, SectionPlan, Tour};
use crate::ids::SeatNo;
use crate::limits::*;
use crate::version;
use crate::vouchers::{Voucher, VoucherCodes};

/// Whether the number of an event's sections and each section are within the ledger's limits. A plan for which this is
/// `false` must not be installed.
pub(crate) fn valid_sections(plan: &EventPlan, version: u16) -> bool {
    let sections = &plan.sections;
    sections.is_empty() == plan.is_phase()
        && sections.len() <= SECTIONS_PER_EVENT_MAX
        && sections.iter().all(|it| valid_section(it, version))
        && (!plan.rules.counts_mailboxes || version >= version::MAILBOXES)
        && (!plan.has_areas() || version >= version::AREAS && valid_areas(plan))
}

fn valid_areas(plan: &EventPlan) -> bool {
    let (base, added) = plan.sections.split_at(plan.base_section_count());
    // Tours and registrars follow from the shards of the other sections.
    let has_shard =
        |it: &SectionPlan| it.shard == plan.first_shard() || base.iter().any(|other| other.shard == it.shard);
    let mut pools = BTreeMap::new();
    let is_valid = |section: &SectionPlan| {
        section.area.as_ref().is_none_or(|area| {
            matches!(section.layout, Layout::Standing { .. })
                && (area.is_added || !area.is_extra())
                && area.pools.len() <= POOLS_PER_AREA_MAX
                && area.pools.windows(2).all(|it| it[0].number < it[1].number)
                && area.pools.iter().all(|pool| {
                    let own = (section.shard, pool.capacity, area.is_extra());
                    *pools.entry(pool.number).or_insert(own) == own && pool.capacity <= STANDING_CAPACITY_MAX
                })
        })
    };
    plan.areas().count() <= AREAS_PER_EVENT_MAX
        && !base.iter().any(SectionPlan::is_added)
        && added.iter().all(has_shard)
        && plan.sections.iter().all(is_valid)
}

impl EventPlan {
    /// Whether the tour membership in `rules` is valid for this event at this cluster version. `is_new` is `false` if
    /// `rules` replace the rules of an installed event.
    pub fn may_have_tour(&self, rules: &EventRules, is_new: bool, version: u16) -> bool {
        let Some(tour) = &rules.tour else {
            return is_new || self.rules.tour.is_none();
        };
        let fixed = |it: &Tour| it.phase.map(|it| (it.number, it.ballot.is_some()));
        let is_member = match self.rules.tour.as_ref().filter(|_| !is_new) {
            Some(old) => (old.id, &old.registrars, fixed(old)) == (tour.id, &tour.registrars, fixed(tour)),
            None if tour.id == self.event => {
                tour.phase.is_none() && tour.registrars == Tour::beginning_with(self).registrars
            }
            None => is_new && (tour.phase.is_some() || self.shards() == tour.shards()),
        };
        let is_valid = |phase: &Phase| {
            (1..=PHASES_PER_TOUR_MAX).contains(&phase.number)
                && phase.ceiling_percent <= ALL_PERCENT
                && rules.public_draw().is_some()
                && tour.registrars.contains(&rules.waiting_room_shard)
                && !(phase.ballot.is_some() && rules.verifies_at_turn())
        };
        version >= version::TOURS
            && is_member
            && tour.registrars.len() <= SECTIONS_PER_EVENT_MAX
            && tour.phase.as_ref().is_none_or(is_valid)
    }
}

fn valid_section(section: &SectionPlan, version: u16) -> bool {
    let places = u32::from(version < version::IMPORTED_PLACES)..=STANDING_CAPACITY_MAX;
    section.type_prices.len() < TICKET_TYPES_MAX
        && match &section.layout {
            Layout::Seated(grid) => valid_grid(grid),
            Layout::Standing { capacity } => places.contains(capacity),
        }
}

fn valid_grid(grid: &Grid) -> bool {
    let cells = grid.cells();
    let listed = |seats: &[SeatNo]| {
        seats.windows(2).all(|pair| pair[0] < pair[1]) && seats.last().is_none_or(|last| u32::from(last.0) < cells)
    };
    (1..=SEATS_PER_SECTION_MAX).contains(&cells)
        && [&grid.blocked, &grid.imported, &grid.accessible, &grid.absent]
            .into_iter()
            .all(|seats| listed(seats))
        && (grid.absent.len() as u32) < cells
        && grid.best_row < grid.rows
        && grid
            .blocked
            .iter()
            .chain(&grid.accessible)
            .all(|seat| grid.has_seat(*seat))
}

pub(super) fn valid_rules(rules: &EventRules) -> bool {
    (HOLD_MS_MIN..=HOLD_MS_MAX).contains(&rules.hold_ms)
        && (1..=SEATS_PER_ORDER_MAX).contains(&rules.order_seats_max)
        && rules.buyer_seats_max >= 1
        && rules.release_window_ms <= RELEASE_WINDOW_MS_MAX
        && rules.currency.iter().all(u8::is_ascii_uppercase)
        && match rules.queue.as_ref().map(|queue| &queue.draw) {
            Some(DrawRules::Secret { public_value, .. }) => public_value.len() <= PUBLIC_VALUE_BYTES_MAX,
            Some(DrawRules::Public { .. }) | None => true,
        }
        && valid_vouchers(&rules.vouchers)
        && rules.after_sale.is_valid()
}

fn valid_vouchers(vouchers: &[Voucher]) -> bool {
    let seats = vouchers.iter().flat_map(|voucher| &voucher.seats);
    let is_valid = |voucher: &Voucher| {
        let code = match &voucher.codes {
            VoucherCodes::Common(code) => code.len(),
            VoucherCodes::Single { count, .. } if *count > SINGLE_CODES_MAX => return false,
            VoucherCodes::Single { .. } => 0,
        };
        code.max(voucher.name.len()) <= VOUCHER_TEXT_BYTES_MAX
    };
    vouchers.len() <= VOUCHERS_PER_EVENT_MAX
        && vouchers.windows(2).all(|pair| pair[0].number < pair[1].number)
        && vouchers.iter().all(is_valid)
        && seats.map(|kept| kept.seats.len()).sum::<usize>() <= VOUCHER_SEATS_MAX
}

/// Whether the rules `new` may replace `old`. They must keep the currency, the waiting room's shard, the way in which
/// buyers get their home shard, and the source of randomness for the draw.
pub(super) fn may_follow(old: &EventRules, new: &EventRules) -> bool {
    let draw = |rules: &EventRules| match rules.queue.as_ref().map(|queue| queue.draw.clone()) {
        // Earlier releases let the public value change until the draw.
        Some(DrawRules::Secret { secret, .. }) => Some(DrawRules::Secret {
            secret,
            public_value: Vec::new(),
        }),
        draw => draw,
    };
    old.currency == new.currency
        && old.waiting_room_shard == new.waiting_room_shard
        && old.claimed_homes == new.claimed_homes
        && old.counts_mailboxes == new.counts_mailboxes
        && draw(old) == draw(new)
}
