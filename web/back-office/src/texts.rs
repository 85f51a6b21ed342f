//! Structs of the back office's texts, generated from `web/texts/`, beside those of the shop.

#![cfg_attr(madsim, allow(dead_code, reason = "the simulator lacks some features"))]

pub use web::texts::*;

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
