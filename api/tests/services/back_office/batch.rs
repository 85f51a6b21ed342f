//! Time budget and item results of batches.

use std::time::Duration;

use api_types::batches::ItemStatus;
use api_types::problem::{Code, Problem};
use back_office::parts::TimeBudget;
use tokio::time::Instant;

#[tokio::test]
async fn no_item_is_started_after_the_time_budget() {
    let early = TimeBudget::start().attempt(async { Ok(()) }).await;
    assert_eq!((early.status, early.value), (ItemStatus::Done, Some(())));
    let spent = TimeBudget::until(Instant::now() - Duration::from_millis(1));
    let late = spent.attempt(async { Ok(()) }).await;
    assert_eq!((late.status, late.value), (ItemStatus::Unfinished, None));
}

#[tokio::test]
async fn an_item_is_unfinished_if_a_repetition_can_help_or_its_outcome_is_unknown() {
    for (code, status) in [
        (Code::RATE_LIMITED, ItemStatus::Unfinished),
        (Code::ORDER_NOT_HELD_YET, ItemStatus::Unfinished),
        (Code::OUTCOME_UNKNOWN, ItemStatus::Unfinished),
        (Code::INTERNAL, ItemStatus::Unfinished),
        (Code::TOO_MANY_UNPAID, ItemStatus::Refused),
        (Code::ORDER_UNKNOWN, ItemStatus::Refused),
    ] {
        let item = async move { Err::<(), _>(Problem::new(code, "")) };
        let result = TimeBudget::start().attempt(item).await;
        assert_eq!(result.status, status, "{}", code.error);
    }
}
