//! Handlers of bank statements and payout files.

use api_types::bank::{BankImport, BankImportQuery};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::bank_statements::{entries, files, import};
use base::auth::{AuditContext, ChosenHouse};
use base::clients::Client;
use base::identity::Caller;

use crate::arguments::Upload;
use crate::{CoreState, download};

pub async fn bank_import(
    state: &CoreState,
    chosen: ChosenHouse,
    client: Client,
    audit: AuditContext,
    query: BankImportQuery,
    file: Upload<'_>,
) -> Result<BankImport, Problem> {
    let books = import::authorize(state, &audit.caller, chosen).await?;
    import::import(books, client, audit, query, file.read().await?).await
}

pub async fn bank_show(state: &CoreState, caller: Caller, chosen: ChosenHouse) -> Result<Response, Problem> {
    let overview = entries::show(state, caller, chosen).await?;
    Ok((download::PRIVATE, axum::Json(overview)).into_response())
}

pub async fn bank_file(state: &CoreState, caller: Caller, chosen: ChosenHouse, id: &str) -> Result<Response, Problem> {
    let (name, xml) = files::download(state, caller, chosen, id).await?;
    Ok(download::attachment("application/xml", &name, xml))
}
