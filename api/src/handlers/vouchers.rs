//! Handler that shows the terms of a promo code.

use api_types::problem::Problem;
use api_types::vouchers::{OfferQuery, VoucherOfferView};
use base::clients::Sender;
use http::request::Parts;
use sale::vouchers::offer;
use sale::vouchers::tries::CodeTries;

use crate::CoreState;

pub async fn voucher_show(
    state: &CoreState,
    event_id: &str,
    query: OfferQuery,
    parts: &Parts,
) -> Result<VoucherOfferView, Problem> {
    // The guard does not authenticate callers of public routes.
    let caller = state.app.caller(&parts.headers).ok();
    let tries = caller
        .as_ref()
        .map_or_else(|| anonymous_tries(state, parts), CodeTries::of);
    let person = caller.map(|caller| caller.person);
    offer::show(state, tries, person, event_id, query).await
}

fn anonymous_tries(state: &CoreState, parts: &Parts) -> CodeTries {
    let client = state
        .app
        .clients
        .apparent(&parts.extensions, &parts.headers);
    let peer = state.app.clients.unlisted_peer(&parts.extensions);
    CodeTries {
        sender: client.map(Sender::Network),
        connection: peer.map(Sender::Connection),
    }
}
