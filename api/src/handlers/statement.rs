//! Handler for the monthly statement of a house.

use api_types::problem::{Problem, ProblemBody};
use api_types::statement::{StatementQuery, StatementView};
use axum::response::{IntoResponse, Response};
use services::auth::{Caller, ChosenHouse};
use services::statement::{self, Statement};

use crate::extract::Query;
use crate::{AppState, State, download};

/// A month of your house by account, till and tax rate, in JSON or as a file for spreadsheets. The file
/// also lists the debts that were open at the end of the month.
#[utoipa::path(get, path = "/api/v1/organizer/statement", tag = "lists", params(StatementQuery),
    responses((status = 200, content((StatementView = "application/json"), (String = "text/csv"),
            (Vec<u8> = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
        (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn show_statement(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<StatementQuery>,
) -> Result<Response, Problem> {
    let shown = statement::show(&state, caller, chosen, query).await?;
    Ok(match shown {
        Statement::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
        Statement::File {
            stem,
            format,
            bytes,
        } => download::spreadsheet(format, &stem, bytes),
    })
}
