//! Handler that shows the terms of a promo code.

use api_types::problem::Problem;
use api_types::vouchers::{OfferQuery, VoucherOfferView};
use http::request::Parts;
use sale::vouchers::offer;

use crate::CoreState;
use crate::code_tries::code_tries;

pub async fn voucher_show(
    state: &CoreState,
    event_id: &str,
    query: OfferQuery,
    parts: &Parts,
) -> Result<VoucherOfferView, Problem> {
    // The guard does not authenticate callers of public routes.
    let caller = state.app.caller(&parts.headers).ok();
    let tries = code_tries(&state.app, caller.as_ref(), parts);
    let person = caller.map(|caller| caller.person);
    offer::show(state, tries, person, event_id, query).await
}
