//! Tables of texts, generated from the Fluent files in this crate's folder `texts`.

#![cfg_attr(madsim, allow(dead_code, reason = "the simulator lacks some features"))]

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
