//! Copies of vouchers for other dates of a production.

use catalogue::EventRecord;
use ledger::Timestamp;
use ledger::events::Layout;
use ledger::vouchers::{KeptSeats, Voucher, VoucherCodes};

/// Single codes are not copied, because each could then be used once for every date.
pub(crate) fn is_inherited(voucher: &Voucher, now: Timestamp) -> bool {
    matches!(voucher.codes, VoucherCodes::Common(_)) && voucher.ends_at.is_none_or(|end| now < end)
}

/// A voucher of `from` as the next one of `to`. `None` if `to` has another currency, or lacks its sections or blocked
/// seats.
pub(crate) fn copy_to(voucher: &Voucher, from: &EventRecord, to: &EventRecord) -> Option<Voucher> {
    let (before, rules) = (&from.plan.rules, &to.plan.rules);
    let is_everywhere = voucher.sections.is_empty() && voucher.seats.is_empty();
    let is_same_hall = from.details.chart == to.details.chart && from.section_names == to.section_names;
    let are_blocked = |kept: &KeptSeats| match to.plan.section(kept.section).map(|it| &it.layout) {
        Some(Layout::Seated(grid)) => kept.seats.iter().all(|it| grid.blocked.binary_search(it).is_ok()),
        _ => false,
    };
    let fits =
        before.currency == rules.currency && (is_everywhere || (is_same_hall && voucher.seats.iter().all(are_blocked)));
    let presale = |at: Timestamp| {
        let lead_ms = before.opens_at.0.saturating_sub(at.0);
        // The log stores an absent time as 0.
        Timestamp(rules.opens_at.0.saturating_sub(lead_ms).max(1))
    };
    fits.then(|| Voucher {
        number: rules.vouchers.last().map_or(1, |last| last.number + 1),
        opens_at: voucher.opens_at.map(presale),
        ends_at: voucher.ends_at.and_then(|end| end_for(end, from, to)),
        ..voucher.clone()
    })
}

/// A voucher that ends with the sale of `from` ends with that of `to`. Any other end is the same for all dates.
pub(crate) fn end_for(end: Timestamp, from: &EventRecord, to: &EventRecord) -> Option<Timestamp> {
    let sale_end = |it: &EventRecord| it.details.sale_ends_at.or(it.details.starts_at);
    if sale_end(from) == Some(end) {
        sale_end(to)
    } else {
        Some(end)
    }
}
