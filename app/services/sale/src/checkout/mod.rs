//! From a held order to a paid one: promo codes, store credit and the payment.

pub mod bank_transfer;
pub mod credit;
mod expected_price;
pub mod news_consent;
pub mod pay;
mod payable;
pub mod use_code;
