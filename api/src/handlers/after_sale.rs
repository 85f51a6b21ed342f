//! Handler of the preview of a transfer.

use after_sale::holders::offer_link;
use api_types::after_sale::OfferLinkQuery;
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use http::HeaderMap;

use crate::{CoreState, download};

pub async fn ticket_offer_preview(
    state: &CoreState,
    query: OfferLinkQuery,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let caller = state.app.caller(headers).ok().map(|caller| caller.person);
    let house = state.domain(headers).map(|domain| domain.house);
    let preview = offer_link::preview(state, house, caller, &query.transfer).await?;
    Ok((download::PRIVATE, axum::Json(preview)).into_response())
}
