//! Tables of texts, generated from the Fluent files in this crate's folder `texts`.

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
