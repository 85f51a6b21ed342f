//! `/o/{order}/apple-wallet` and `/t/{ticket}/google-wallet`: tickets for the wallets of phones, for browsers, which
//! have a cookie instead of a token.

use after_sale::wallet::BUNDLE_PASSES_MAX;
use api_types::client::calls;
use api_types::wallet::BundleQuery;

use crate::shop::render::private_file;
use crate::shop::{Id, PageResult, Params, Visitor, redirect};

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
pub async fn apple(visitor: &Visitor, Id(id): Id, Params(query): Params<BundleQuery>) -> PageResult {
    let request = calls::order_apple_wallet(&id).query(&query).request();
    let file = visitor.person()?.open(request).await?;
    Ok(private_file(file))
}

/// Google's page, which asks whether to add the ticket.
pub async fn google(visitor: &Visitor, Id(id): Id) -> PageResult {
    let link = visitor.person()?.send(calls::ticket_google_wallet(&id)).await?;
    Ok(redirect(&link.url))
}
