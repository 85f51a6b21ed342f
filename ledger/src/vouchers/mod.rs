//! Vouchers: promo codes that give a discount, unlock reserved seats or open a presale. `quotas/` counts their uses.

mod limits;
mod redeem;
mod voucher;
mod voucher_use;

pub(crate) use redeem::Redemption;
pub use voucher::{Discount, KeptSeats, SHARE_MAX, Voucher, VoucherCode, VoucherCodes};
pub use voucher_use::VoucherUse;
