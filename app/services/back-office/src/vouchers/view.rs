//! Vouchers in JSON.

use api_types::vouchers::{DiscountView, VoucherView};
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use catalogue::{EventRecord, text};
use ledger::vouchers::{Voucher, VoucherCodes};

pub(crate) fn voucher_view(places: &Places<'_>, voucher: &Voucher, used: u32) -> VoucherView {
    let (code, single_codes) = match &voucher.codes {
        VoucherCodes::Common(code) => (Some(code.clone()), None),
        VoucherCodes::Single { count, .. } => (None, Some(*count)),
    };
    VoucherView {
        number: voucher.number,
        name: voucher.name.clone(),
        code,
        single_codes,
        discount: DiscountView::of(voucher.discount),
        categories: places.categories(voucher.sections.iter().copied()),
        seats: kept_seats(places.record(), voucher),
        tickets: voucher.tickets_max,
        tickets_each: voucher.tickets_each_max,
        opens_at: voucher.opens_at.map(text::time),
        ends_at: voucher.ends_at.map(text::time),
        used,
        dates: Vec::new(),
    }
}

pub(crate) fn kept_seats(record: &EventRecord, voucher: &Voucher) -> Vec<String> {
    let kept = voucher.seats.iter().flat_map(|kept| {
        let seats = kept.seats.iter();
        seats.filter_map(|seat| seat_id(record, kept.section, *seat))
    });
    kept.collect()
}
