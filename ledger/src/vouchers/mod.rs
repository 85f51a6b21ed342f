//! Vouchers: promo codes that give a discount, unlock reserved seats or open a presale.

mod counts;
mod redeem;
mod voucher;
mod voucher_use;

pub use counts::VoucherUses;
pub(crate) use counts::is_counted;
pub(crate) use redeem::Redemption;
pub use voucher::{Discount, KeptSeats, SHARE_MAX, Voucher, VoucherCode, VoucherCodes};
pub use voucher_use::VoucherUse;
