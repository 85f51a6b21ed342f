//! Structs of the back office's texts, generated from `web/texts/`, beside those of the shop.

pub use web::texts::*;

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
