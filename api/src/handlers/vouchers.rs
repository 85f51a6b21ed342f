//! Handler that shows the terms of a promo code.

use api_types::problem::Problem;
use api_types::vouchers::{OfferQuery, VoucherOfferView};
use http::request::Parts;
use services::clients::Sender;
use services::vouchers::{CodeTries, offer};

use crate::AppState;

pub async fn voucher_show(
    state: &AppState,
    event_id: &str,
    query: OfferQuery,
    parts: &Parts,
) -> Result<VoucherOfferView, Problem> {
    // The guard does not authenticate callers of public routes.
    let caller = state.caller(&parts.headers).ok();
    let tries = caller
        .as_ref()
        .map_or_else(|| anonymous_tries(state, parts), CodeTries::of);
    let person = caller.map(|caller| caller.person);
    offer::show(state, tries, person, event_id, query).await
}

fn anonymous_tries(state: &AppState, parts: &Parts) -> CodeTries {
    let client = state.clients.apparent(&parts.extensions, &parts.headers);
    let peer = state.clients.unlisted_peer(&parts.extensions);
    CodeTries {
        sender: client.map(Sender::Network),
        connection: peer.map(Sender::Connection),
    }
}
