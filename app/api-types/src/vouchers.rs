//! Vouchers and their promo codes.

use ledger::Money;
use ledger::vouchers::Discount;
use serde::{Deserialize, Serialize};

use crate::events::PRICE_MAX;
use crate::productions::DateChange;
use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CodeList {
    /// Empty if the voucher has a shared code.
    pub codes: Vec<SingleCode>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SingleCode {
    pub code: String,
    /// Tickets that are reserved or were bought with it.
    #[schema(minimum = 0, maximum = 65535)]
    pub used: u32,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherRequest {
    /// Internal name, 1 to 64 characters. Buyers do not see it.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// A shared promo code: 4 to 32 characters. Spaces, hyphens and case are ignored.
    #[schema(min_length = 4, max_length = 32)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// Alternatively, the number of individual codes to generate.
    #[schema(minimum = 1, maximum = 100000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub single_codes: Option<u32>,
    #[serde(default)]
    pub discount: DiscountView,
    /// Keys or names of the categories to which it applies, or names of sections without a hall plan. All when absent.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub categories: Vec<String>,
    /// Ids of blocked seats that holders of a code can buy.
    #[serde(default)]
    #[schema(max_items = 5000)]
    pub seats: Vec<String>,
    /// Maximum number of tickets for all codes together. By default the sum over the individual codes, or unlimited
    /// with a shared code.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tickets: Option<u32>,
    /// Maximum number of tickets per individual code (1 by default), or per buyer with a shared code.
    #[schema(minimum = 1, maximum = 65535)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tickets_each: Option<u16>,
    /// Start of the presale, RFC 3339: from then on, holders can buy before the public sale and without the waiting
    /// room.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
    /// When the code expires, RFC 3339.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<String>,
    /// Also creates it for the other dates of the production. Each has its own individual codes and counts its own
    /// tickets.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub all_dates: bool,
}

/// Absent fields stay unchanged. Codes, discount and seats never change.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherChange {
    #[schema(min_length = 1, max_length = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[schema(minimum = 1, maximum = 4294967295i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tickets: Option<u32>,
    #[schema(minimum = 1, maximum = 65535)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tickets_each: Option<u16>,
    /// A time that has passed ends the voucher. Orders that have used it keep their price.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<String>,
    /// Also changes it at the other dates of the production. A valid shared code is copied to those that lack it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub all_dates: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct VoucherList {
    pub vouchers: Vec<VoucherView>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct OfferQuery {
    /// The promo code as the buyer has typed it.
    pub code: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct VoucherOfferView {
    pub discount: DiscountView,
    /// Categories and areas to which it applies; all admissions if empty.
    pub categories: Vec<String>,
    /// The areas among `categories` that are sold only with a code. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub unlocks: Vec<String>,
    /// Available seats that are reserved for holders of the code.
    pub seats: Vec<String>,
    /// Remaining number of tickets for the code. A shared code may have a lower limit per buyer.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub left: u32,
    /// The same for the caller, whose orders count towards `tickets_each`. Absent unless the request has a token.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub left_for_caller: Option<u32>,
    /// Maximum number of tickets per individual code, or per buyer with a shared code.
    #[schema(minimum = 1, maximum = 65535)]
    pub tickets_each: u16,
    /// Start of the presale for holders of a code.
    pub opens_at: Option<String>,
    pub ends_at: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherCodeRequest {
    /// The promo code as the buyer has typed it. Null removes it from the order.
    #[schema(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// One of the three fields, or none if the code only unlocks seats, areas or a presale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DiscountView {
    /// Discount on each ticket, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000000000000i64)]
    pub amount: Option<u64>,
    /// Discount on each ticket, in hundredths of a percent: 2000 is 20 %.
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
            Discount::Amount(amount) => view.amount = Some(amount.0),
            Discount::Share(share) => view.share = Some(share),
            Discount::Price(price) => view.price = Some(price.0),
        }
        view
    }

    /// # Errors
    /// The field that is not valid, and what it may be.
    pub fn read(self) -> Result<Discount, (&'static str, String)> {
        match (self.amount, self.share, self.price) {
            (None, None, None) => Ok(Discount::Nothing),
            (Some(amount), None, None) if (1..=PRICE_MAX).contains(&amount) => Ok(Discount::Amount(Money(amount))),
            (None, Some(share), None) if (1..=10_000).contains(&share) => Ok(Discount::Share(share)),
            (None, None, Some(price)) if price <= PRICE_MAX => Ok(Discount::Price(Money(price))),
            (Some(_), None, None) => Err(("amount", format!("1 to {PRICE_MAX}"))),
            (None, Some(_), None) => Err(("share", "1 to 10000".to_owned())),
            (None, None, Some(_)) => Err(("price", format!("0 to {PRICE_MAX}"))),
            _ => Err(("share", "only one of amount, share and price".to_owned())),
        }
    }
}

/// A voucher as its organizer sees it.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct VoucherView {
    /// Number in the event.
    #[schema(minimum = 1, maximum = 65535)]
    pub number: u16,
    pub name: String,
    /// The shared promo code; null if there are individual ones, see `GET /api/v1/events/{id}/vouchers/{number}/codes`.
    pub code: Option<String>,
    /// Number of individual codes.
    #[schema(minimum = 1, maximum = 100000)]
    pub single_codes: Option<u32>,
    pub discount: DiscountView,
    /// Names of the categories, or of the sections if the event has no hall plan. Empty: everywhere.
    pub categories: Vec<String>,
    /// Ids of the seats that only holders of a code can buy.
    pub seats: Vec<String>,
    /// Maximum number of tickets for all codes together.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub tickets: u32,
    /// Maximum number of tickets per individual code, or per buyer with a shared code.
    #[schema(minimum = 1, maximum = 65535)]
    pub tickets_each: u16,
    /// Start of the presale for holders of a code.
    pub opens_at: Option<String>,
    pub ends_at: Option<String>,
    /// Tickets that are reserved or were bought with it.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub used: u32,
    /// After a request with `all_dates`: the result for each date, the earliest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dates: Vec<DateChange>,
}
