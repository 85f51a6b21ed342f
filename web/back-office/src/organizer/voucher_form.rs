//! The form for a new voucher.

use std::collections::BTreeMap;

use api_types::events::{EventView, SeatMap};
use api_types::vouchers::{DiscountView, VoucherRequest};
use catalogue::seat_ids::parse_seat_id;
use catalogue::text;
use jiff::tz::TimeZone;
use locale::format::fill;
use web::shop::{Shop, places};

use super::amounts;
use super::form_state::FormState;
use super::limits::count;
use super::times::from_field;
use crate::texts::{OrganizerTexts, VoucherTexts};

/// The API's limits.
const SINGLE_CODES_MAX: u64 = 100_000;
const TICKETS_MAX: u64 = 4_294_967_295;
const EACH_MAX: u64 = 65_535;
const CODE_CHARS_MAX: usize = 32;

/// Seats of a row that are not for sale.
pub struct KeptRow {
    /// Its first seat names it in the form.
    pub field: String,
    pub label: String,
    pub count: String,
    seats: Vec<String>,
}

impl KeptRow {
    pub fn all(shop: &Shop, event: &EventView, map: &SeatMap, v: &VoucherTexts) -> Vec<Self> {
        let mut rows: BTreeMap<(usize, u16), Vec<String>> = BTreeMap::new();
        for (at, section) in map.sections.iter().enumerate() {
            for id in section.blocked_seats() {
                let row = parse_seat_id(&id).map_or(0, |(_, row, _)| row);
                rows.entry((at, row)).or_default().push(id);
            }
        }
        let row = |((at, row), seats): ((usize, u16), Vec<String>)| {
            let place = seats.first().and_then(|id| places::of_seat(shop, event, id));
            let label = match place {
                Some(place) => format!("{} {}", place.block, place.row_label),
                None => format!("{} {row}", map.sections[at].name),
            };
            Self {
                field: seats.first().cloned().unwrap_or_default(),
                label,
                count: fill(v.kept_row, &[&seats.len().to_string()]),
                seats,
            }
        };
        rows.into_iter().map(row).collect()
    }
}

/// The seats of the rows that were ticked.
pub fn seats(rows: &[KeptRow], chosen: &[String]) -> Vec<String> {
    let chosen = rows.iter().filter(|row| chosen.contains(&row.field));
    chosen.flat_map(|row| row.seats.clone()).collect()
}

/// The request for a new voucher, without its places. Errors are noted at their fields.
pub fn read(o: &OrganizerTexts, v: &VoucherTexts, input: &mut FormState, event: &EventView) -> VoucherRequest {
    let mut request = VoucherRequest::default();
    let name = input.text("name").to_owned();
    if input.get("codes") == "single" {
        match count(o, input, "count", SINGLE_CODES_MAX) {
            Some(codes) => request.single_codes = codes.try_into().ok(),
            None => input.refuse("count", o.no_number),
        }
        let default = fill(v.kept_row, &[input.text("count")]);
        request.name = if name.is_empty() { default } else { name };
    } else {
        let code = input.text("code").to_owned();
        let letters = code.chars().filter(|letter| letter.is_alphanumeric());
        if letters.count() < 4 || code.chars().count() > CODE_CHARS_MAX {
            input.refuse("code", v.code_short);
        }
        request.name = if name.is_empty() { code.clone() } else { name };
        request.code = Some(code);
    }
    request.discount = discount(v, input, &event.currency);
    request.tickets = count(o, input, "tickets", TICKETS_MAX).and_then(|count| count.try_into().ok());
    request.tickets_each = count(o, input, "each", EACH_MAX).and_then(|count| count.try_into().ok());
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    for (field, member) in [("from", &mut request.opens_at), ("until", &mut request.ends_at)] {
        let given = input.text(field);
        match from_field(given, &zone) {
            Some(at) => *member = Some(text::time(at)),
            None if given.is_empty() => {}
            None => input.refuse(field, o.no_time),
        }
    }
    request
}

fn discount(v: &VoucherTexts, input: &mut FormState, currency: &str) -> DiscountView {
    let given = input.text("value");
    let mut discount = DiscountView::default();
    let why = match input.get("gives") {
        "nothing" => return discount,
        "amount" => {
            discount.amount = amounts::read(given, currency).filter(|amount| *amount > 0);
            v.no_value
        }
        "price" => {
            discount.price = amounts::read(given, currency);
            v.no_value
        }
        _ => {
            let share = amounts::percent(given).and_then(|share| share.try_into().ok());
            discount.share = share.filter(|share| (1..=10_000).contains(share));
            v.no_share
        }
    };
    if discount == DiscountView::default() {
        input.refuse("value", why);
    }
    discount
}
