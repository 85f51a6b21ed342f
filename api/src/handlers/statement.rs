//! Handler for the monthly statement of a house.

use api_types::problem::Problem;
use api_types::statement::StatementQuery;
use axum::response::{IntoResponse, Response};
use services::auth::{Caller, ChosenHouse};
use services::statement::{self, Statement};

use crate::{AppState, download};

pub async fn show_statement(
    state: &AppState,
    caller: Caller,
    chosen: ChosenHouse,
    query: StatementQuery,
) -> Result<Response, Problem> {
    let shown = statement::show(state, caller, chosen, query).await?;
    Ok(match shown {
        Statement::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
        Statement::File {
            stem,
            format,
            bytes,
        } => download::spreadsheet(format, &stem, bytes),
    })
}
