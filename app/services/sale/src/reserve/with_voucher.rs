//! Holds with a voucher: seats that are kept for its holders, and presale access.

use api_types::problem::Problem;
use api_types::reserve::ReserveRequest;
use base::identity::Caller;
use base::{SaleContext, rejections};
use catalogue::EventRecord;
use ledger::command::{LegWant, VoucherCode, Want};
use ledger::events::{Layout, Sale};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::orders::Order;
use ledger::seat_list::SeatList;
use ledger::{Rejection, SeatNo, SectionNo, Timestamp};

use super::Seed;
use super::plan::{ATTEMPTS_MAX, Plan};
use crate::vouchers::offer::free_seats as free_kept_seats;
use crate::vouchers::tries::CodeTries;

/// The promo code for a hold: the one in the request, or else the one of the order that it replaces. `None` without
/// either.
pub(crate) fn find(
    context: &SaleContext,
    caller: &Caller,
    record: &EventRecord,
    request: &ReserveRequest,
    earlier: Option<&Order>,
) -> Result<Option<VoucherCode>, Problem> {
    let Some(typed) = &request.voucher else {
        let used = earlier.and_then(Order::voucher);
        return Ok(used.map(|used| used.code));
    };
    let code = CodeTries::of(caller).find(context, &record.plan.rules, typed)?;
    let unknown = || rejections::problem(Rejection::VoucherUnknown).at("voucher");
    code.ok_or_else(unknown).map(Some)
}

/// Whether the promo code `code` gives presale access now, before the general sale opens. The result is only used to
/// skip the waiting room; the ledger still decides whether the hold is allowed.
pub(crate) fn opens_early(record: &EventRecord, code: Option<VoucherCode>, now: Timestamp) -> bool {
    let rules = &record.plan.rules;
    let voucher = code.and_then(|code| rules.voucher(code.voucher));
    rules.sale == Sale::Scheduled && now < rules.opens_at && voucher.is_some_and(|voucher| voucher.opens_early(now))
}

/// Plans a request for the best seats among those reserved for a promo code's holders. `None` if none are left, or if
/// the request asks for certain sections or wheelchair spaces.
///
/// Many buyers can have the same code, so each starts the search at a different seat.
pub(crate) fn kept_plan(
    context: &SaleContext,
    record: &EventRecord,
    request: &ReserveRequest,
    code: Option<VoucherCode>,
    seed: &Seed,
) -> Result<Option<Plan>, Problem> {
    let voucher = code.and_then(|code| record.plan.rules.voucher(code.voucher));
    let (Some(voucher), Some(best)) = (voucher, &request.best_available) else {
        return Ok(None);
    };
    if voucher.seats.is_empty() || !best.sections.is_empty() || best.accessible {
        return Ok(None);
    }
    let count = usize::from(best.count);
    let free = free_kept_seats(context, record, voucher)?;
    let mut groups: Vec<&[(SectionNo, SeatNo)]> = free.windows(count.max(1)).collect();
    groups.retain(|group| group.first().map(|seat| seat.0) == group.last().map(|seat| seat.0));
    // Seats next to each other first, and among those another one for each buyer.
    let (mut side_by_side, mut others): (Vec<_>, Vec<_>) = groups.into_iter().partition(|group| {
        let Some((first, last)) = group.first().zip(group.last()) else {
            return false;
        };
        let seats_per_row = match record.plan.section(first.0).map(|section| &section.layout) {
            Some(Layout::Seated(grid)) => grid.seats_per_row.max(1),
            _ => 1,
        };
        first.1.0 / seats_per_row == last.1.0 / seats_per_row && usize::from(last.1.0 - first.1.0) + 1 == group.len()
    });
    for groups in [&mut side_by_side, &mut others] {
        let at = seed.shard_offset() % groups.len().max(1);
        groups.rotate_left(at);
    }
    let groups = side_by_side.into_iter().chain(others);
    let legs = groups.filter_map(|group| {
        let (section, _) = *group.first()?;
        let numbers: Vec<SeatNo> = group.iter().map(|(_, seat)| *seat).collect();
        let shard = record.plan.section(section)?.shard;
        let lists = numbers.chunks(SEATS_PER_LEG_MAX).filter_map(SeatList::new);
        let wants = lists.map(|seats| Want::Seats { section, seats });
        Some(Vec::from_iter(wants.map(|want| LegWant { shard, want })))
    });
    let attempts: Vec<Vec<LegWant>> = legs.take(ATTEMPTS_MAX).collect();
    if attempts.is_empty() {
        return Ok(None);
    }
    Ok(Some(Plan {
        attempts,
        best_available: true,
        possible: Vec::new(),
    }))
}
