//! Time budget and item results of batches: reseating, guest lists and series of dates.
//!
//! A batch calls the service for a single item once per item. Each of these calls can be repeated, so a batch stores
//! nothing, and the client finishes it by sending it again.

use std::time::Duration;

use api_types::batches::{ItemRefusal, ItemStatus, KEY_CHARS_MAX};
use api_types::problem::Problem;
use tokio::time::Instant;

/// No item is started later, so that the answer arrives before a proxy gives up.
const START_WITHIN: Duration = Duration::from_secs(20);

pub struct TimeBudget(Instant);

impl TimeBudget {
    pub fn start() -> Self {
        Self::until(Instant::now() + START_WITHIN)
    }

    pub fn until(end: Instant) -> Self {
        Self(end)
    }

    pub fn is_over(&self) -> bool {
        Instant::now() > self.0
    }

    /// Carries out an item, unless the time is over.
    pub async fn attempt<T>(&self, item: impl Future<Output = Result<T, Problem>>) -> ItemResult<T> {
        if self.is_over() {
            return ItemResult::unfinished();
        }
        match item.await {
            Ok(value) => ItemResult {
                status: ItemStatus::Done,
                value: Some(value),
                refusal: None,
            },
            Err(problem) => ItemResult {
                status: if problem.code().is_final() {
                    ItemStatus::Refused
                } else {
                    ItemStatus::Unfinished
                },
                value: None,
                refusal: Some(ItemRefusal::of(&problem)),
            },
        }
    }
}

pub struct ItemResult<T> {
    pub status: ItemStatus,
    pub value: Option<T>,
    pub refusal: Option<ItemRefusal>,
}

impl<T> ItemResult<T> {
    fn unfinished() -> Self {
        Self {
            status: ItemStatus::Unfinished,
            value: None,
            refusal: None,
        }
    }
}

/// Refuses a list that is empty or has more than `max` entries.
pub(crate) fn check_length(field: &str, length: usize, max: usize) -> Result<(), Problem> {
    if (1..=max).contains(&length) {
        Ok(())
    } else {
        Err(Problem::field(field, format!("1 to {max} entries")))
    }
}

/// Validates the key under which several requests share their items.
pub(crate) fn check_key(key: Option<&str>) -> Result<(), Problem> {
    if key.is_none_or(|key| (1..=KEY_CHARS_MAX).contains(&key.chars().count())) {
        Ok(())
    } else {
        Err(Problem::field("batch_key", format!("1 to {KEY_CHARS_MAX} characters")))
    }
}
