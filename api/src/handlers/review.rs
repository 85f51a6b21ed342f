//! Handler of the list of the fraud review.

use api_types::problem::Problem;
use api_types::review::{OrderReviews, ReviewQuery};
use back_office::review::list;
use base::identity::Caller;

use crate::CoreState;

pub async fn review_list(
    state: &CoreState,
    caller: Caller,
    event_id: &str,
    query: ReviewQuery,
) -> Result<OrderReviews, Problem> {
    list::list(state, &state.app.reviews, caller, event_id, query).await
}
