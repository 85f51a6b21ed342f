//! Handler for the monthly statement of a house.

use api_types::problem::Problem;
use api_types::statement::StatementQuery;
use axum::response::{IntoResponse, Response};
use back_office::statement::{self, Statement};
use base::auth::ChosenHouse;
use base::identity::Caller;

use crate::{CoreState, download};

pub async fn show_statement(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    query: StatementQuery,
) -> Result<Response, Problem> {
    let shown = statement::show(state, caller, chosen, query).await?;
    Ok(match shown {
        Statement::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
        Statement::File { stem, format, bytes } => download::spreadsheet(format, &stem, bytes),
    })
}
