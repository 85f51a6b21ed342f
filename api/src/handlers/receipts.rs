//! Handlers for the files of receipts and invoices.

use api_types::problem::Problem;
use api_types::receipts::FileQuery;
use axum::response::Response;
use base::identity::Caller;
use sale::receipts::documents;

use crate::{CoreState, download};

pub async fn order_receipt_pdf(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: FileQuery,
) -> Result<Response, Problem> {
    let file = documents::pdf(state, &caller, id, query).await?;
    Ok(download::inline("application/pdf", "receipt.pdf", file))
}

pub async fn order_receipt_xml(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: FileQuery,
) -> Result<Response, Problem> {
    let file = documents::xml(state, &caller, id, query).await?;
    Ok(download::attachment("application/xml", "invoice.xml", file))
}

pub async fn order_pro_forma_pdf(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let file = documents::pro_forma(state, &caller, id)
        .await?
        .document
        .download(state, &caller)
        .await?;
    Ok(download::inline("application/pdf", "pro-forma-invoice.pdf", file))
}

pub async fn order_pro_forma_xml(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let file = documents::pro_forma(state, &caller, id).await?.into_xml()?;
    Ok(download::attachment("application/xml", "pro-forma-invoice.xml", file))
}
