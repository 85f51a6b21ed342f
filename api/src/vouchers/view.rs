//! Vouchers in JSON.

use catalogue::EventRecord;
use catalogue::text;
use ledger::voucher::{Discount, Voucher, VoucherCodes};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::events::PRICE_MAX;
use crate::halls::Places;
use crate::orders::seat_id;

/// One of the three fields, or none if the code only opens seats or the sale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DiscountView {
    /// Each ticket costs so much less, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000000000000i64)]
    pub amount: Option<u64>,
    /// Each ticket costs this share less, in hundredths of a percent: 2000 is 20 %.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10000)]
    pub share: Option<u16>,
    /// Each ticket costs this, in minor units, if that is less than its ordinary price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub price: Option<u64>,
}

impl DiscountView {
    pub fn of(discount: Discount) -> Self {
        let mut view = Self::default();
        match discount {
            Discount::Nothing => {}
            Discount::Amount(amount) => view.amount = Some(amount),
            Discount::Share(share) => view.share = Some(share),
            Discount::Price(price) => view.price = Some(price),
        }
        view
    }

    /// # Errors
    /// The field that is not valid, and what it may be.
    pub fn read(self) -> Result<Discount, (&'static str, String)> {
        match (self.amount, self.share, self.price) {
            (None, None, None) => Ok(Discount::Nothing),
            (Some(amount), None, None) if (1..=PRICE_MAX).contains(&amount) => {
                Ok(Discount::Amount(amount))
            }
            (None, Some(share), None) if (1..=10_000).contains(&share) => {
                Ok(Discount::Share(share))
            }
            (None, None, Some(price)) if price <= PRICE_MAX => Ok(Discount::Price(price)),
            (Some(_), None, None) => Err(("amount", format!("1 to {PRICE_MAX}"))),
            (None, Some(_), None) => Err(("share", "1 to 10000".to_owned())),
            (None, None, Some(_)) => Err(("price", format!("0 to {PRICE_MAX}"))),
            _ => Err(("share", "only one of amount, share and price".to_owned())),
        }
    }
}

/// A voucher as its organizer sees it.
#[derive(Serialize, ToSchema)]
pub struct VoucherView {
    /// Number in the event.
    #[schema(minimum = 1, maximum = 65535)]
    pub number: u16,
    pub name: String,
    /// The code for everybody; null if there are single ones, see `GET /api/v1/events/{id}/vouchers/{number}/codes`.
    pub code: Option<String>,
    /// How many single codes there are.
    #[schema(minimum = 1, maximum = 100000)]
    pub single_codes: Option<u32>,
    pub discount: DiscountView,
    /// Names of the categories, or of the sections if the event has no hall plan. Empty: everywhere.
    pub categories: Vec<String>,
    /// Ids of the seats that only holders of a code can buy.
    pub seats: Vec<String>,
    /// How many tickets all codes are good for together.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub tickets: u32,
    /// For each single code, or for each person with a common one.
    #[schema(minimum = 1, maximum = 65535)]
    pub tickets_each: u16,
    /// From when holders can buy before the sale opens for everybody.
    pub opens_at: Option<String>,
    pub ends_at: Option<String>,
    /// Tickets that are reserved or were bought with it.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub used: u32,
}

impl VoucherView {
    pub fn of(places: &Places<'_>, voucher: &Voucher, used: u32) -> Self {
        let (code, single_codes) = match &voucher.codes {
            VoucherCodes::Common(code) => (Some(code.clone()), None),
            VoucherCodes::Single { count, .. } => (None, Some(*count)),
        };
        Self {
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
        }
    }
}

pub fn kept_seats(record: &EventRecord, voucher: &Voucher) -> Vec<String> {
    let kept = voucher.seats.iter().flat_map(|kept| {
        let seats = kept.seats.iter();
        seats.filter_map(|seat| seat_id(record, kept.section, *seat))
    });
    kept.collect()
}
