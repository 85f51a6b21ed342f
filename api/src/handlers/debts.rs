//! Handler of the list of refunds that the box office has to pay out.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::office::debts;
use base::auth::ChosenHouse;
use base::identity::Caller;

use crate::{CoreState, download};

pub async fn list_debts(state: &CoreState, caller: Caller, chosen: ChosenHouse) -> Result<Response, Problem> {
    let list = debts::list(state, caller, chosen).await?;
    Ok((download::PRIVATE, axum::Json(list)).into_response())
}
