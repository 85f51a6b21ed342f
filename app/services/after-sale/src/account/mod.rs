//! Export and erasure of a person's data, which concern every feature.

pub mod corrected_addresses;
pub mod personal_data;
