//! `/o/{order}/apple-wallet` and `/t/{ticket}/google-wallet`: tickets for the wallets of phones, for browsers, which have a cookie
//! instead of a token.

use api_types::client::calls;
use api_types::wallet::BundleQuery;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use services::wallet::BUNDLE_PASSES_MAX;

use super::{Id, Params};
use crate::shop::Shop;
use crate::shop::render::{private_file, redirect};
use crate::shop::visitor::{Failure, Visitor};

/// The query and the end of the label for each link to Apple Wallet. An order with many tickets needs several files.
pub fn apple_parts(ticket_count: usize) -> Vec<(String, String)> {
    match ticket_count.div_ceil(BUNDLE_PASSES_MAX) {
        1 => vec![Default::default()],
        parts => (1..=parts)
            .map(|part| (format!("?part={part}"), format!(" ({part}/{parts})")))
            .collect(),
    }
}

/// Up to ten tickets of an order in one file. An iPhone asks whether to add them.
pub async fn apple(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<BundleQuery>,
) -> Result<Response, Failure> {
    let request = calls::order_apple_wallet(&id).query(&query).request();
    let file = shop.api.open(visitor.person()?, request).await?;
    Ok(private_file(file))
}

/// Google's page, which asks whether to add the ticket.
pub async fn google(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let link = shop
        .api
        .send(visitor.person()?, calls::ticket_google_wallet(&id))
        .await?;
    Ok(redirect(&link.url))
}
