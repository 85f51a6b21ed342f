//! A panic in `apply` on purpose, with which `usher demo --panic` and tests show how a group halts.
//!
//! It is an argument of the process, and needs the setting `dev`. No request can cause it.

use std::str::FromStr;

/// The log entry whose application panics after it has changed the state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlantedPanic {
    pub group: u32,
    pub entry: u64,
}

impl FromStr for PlantedPanic {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('=').and_then(|(group, entry)| {
            Some(Self {
                group: group.parse().ok()?,
                entry: entry.parse().ok()?,
            })
        });
        numbers.ok_or_else(|| format!("{text:?} is not of the form GROUP=INDEX"))
    }
}
