//! The checks that run when an admin asks whether the shop is ready for a sale.

use std::time::Duration;

use base::config::probes::{Probes, SenderFinding, ShopCertificate};
use futures::future::BoxFuture;
use ledger::Timestamp;
use tokio::time::Instant;

use super::sender_domain;
use crate::beacon_client::BeaconClient;
use crate::config::Config;
use crate::providers::smtp;

pub(crate) struct NodeProbes {
    pub(crate) config: Config,
    /// The ends of the certificates of the shop's pages, in seconds since the Unix epoch.
    pub(crate) certificate_ends_s: Box<dyn Fn() -> Vec<u64> + Send + Sync>,
}

impl Probes for NodeProbes {
    fn sender_records(&self) -> BoxFuture<'_, Vec<SenderFinding>> {
        Box::pin(async move {
            // Nothing leaves the copy of a rehearsal, not even a question to a name server.
            let mail = self.config.mail.as_ref().filter(|_| !self.config.dev);
            match mail.map(smtp) {
                Some(Ok(smtp)) => sender_domain::check(&smtp).await,
                Some(Err(error)) => {
                    let remedy = "correct the settings of the mail server";
                    vec![SenderFinding::not_checked("domain", error.to_string(), remedy)]
                }
                None => Vec::new(),
            }
        })
    }

    fn beacon(&self) -> BoxFuture<'_, Option<Duration>> {
        Box::pin(async move {
            let client = BeaconClient::new(&self.config.beacon_urls)
                .inspect_err(|error| tracing::warn!(%error, "the beacon cannot be checked"))
                .ok()?;
            let began = Instant::now();
            client.answers().await.then(|| began.elapsed())
        })
    }

    fn certificate(&self) -> Option<ShopCertificate> {
        let end_s = (self.certificate_ends_s)().into_iter().min()?;
        Some(ShopCertificate {
            valid_until: Timestamp(end_s.saturating_mul(1_000)),
            renews_itself: self.config.https.is_none(),
        })
    }
}
