//! Handler of the list of refunds that the box office has to pay out.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use services::auth::{Caller, ChosenHouse};
use services::office::debts;

use crate::{AppState, download};

pub async fn list_debts(
    state: &AppState,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<Response, Problem> {
    let list = debts::list(state, caller, chosen).await?;
    Ok((download::PRIVATE, axum::Json(list)).into_response())
}
