//! Look-up of an order's buyer for the payment worker.

use std::sync::Arc;

use base::Context;
use payments::{FindPayer, Payer};

use super::recipient::recipient_of;

/// Creates the callback that looks up a buyer's language and email address for the payment provider. The address is the
/// one to which the order's emails go.
pub fn find_payer(context: &Context) -> Arc<FindPayer> {
    let context = context.clone();
    Arc::new(move |buyer, order| {
        let profile = recipient_of(&context, buyer, order).unwrap_or_else(|problem| {
            tracing::warn!(%order, ?problem, "a payment begins without the buyer's email address");
            None
        });
        Payer {
            id: buyer,
            language: profile.as_ref().map(|it| it.language.code()),
            email: profile.map(|it| it.email).filter(|it| !it.is_empty()),
        }
    })
}
