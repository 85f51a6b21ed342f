//! Handler of the list of the fraud review.

use api_types::problem::Problem;
use api_types::review::{OrderReviews, ReviewQuery};
use services::auth::Caller;
use services::review::list;

use crate::AppState;

pub async fn review_list(
    state: &AppState,
    caller: Caller,
    event_id: &str,
    query: ReviewQuery,
) -> Result<OrderReviews, Problem> {
    list::list(state, &state.reviews, caller, event_id, query).await
}
