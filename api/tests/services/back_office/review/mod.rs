//! The fraud review.

mod addresses;
mod fixtures;
mod groups;
mod rings;
mod signals;
mod weights;
