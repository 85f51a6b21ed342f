//! The payments of a running cluster beside those of its provider: comparison ([`compare`]) and accounting ([`journal`]).

pub mod compare;
pub mod journal;

use std::collections::BTreeMap;

use server::admin::{AttemptView, AttemptsView, ProviderPageView, ProviderPaymentView, StatusView};

use crate::admin_client::{AdminClient, AdminError};

/// Both sides of the books.
#[derive(Clone, Debug, Default)]
pub struct Books {
    /// Payments that the provider lists.
    pub provider: Vec<ProviderPaymentView>,
    /// Payment attempts of all groups.
    pub ledger: Vec<AttemptView>,
    /// Names of events, by id.
    pub events: BTreeMap<String, String>,
}

impl Books {
    /// Reads both sides through a node that has replicas of all groups. `since_ms` limits the provider's list.
    ///
    /// # Errors
    /// The node or the provider does not answer.
    pub async fn fetch(node: &AdminClient, since_ms: u64) -> Result<Self, AdminError> {
        let mut books = Self::default();
        let mut after = String::new();
        // The provider first: what it lists is in the ledger by the time that is read.
        loop {
            let path = format!("/admin/payments/provider?since_ms={since_ms}{after}");
            let page: ProviderPageView = node.get_json(&path).await?;
            books.provider.extend(page.payments);
            match page.next {
                Some(next) => after = format!("&after={next}"),
                None => break,
            }
        }
        let status: StatusView = node.get_json("/admin/status").await?;
        for group in status.groups.iter().map(|group| group.group) {
            if group == cluster::SYSTEM_GROUP {
                continue;
            }
            let mut after = String::new();
            loop {
                let path = format!("/admin/payments?group={group}{after}");
                let page: AttemptsView = node.get_json(&path).await?;
                let last = page.attempts.last().map(|attempt| attempt.id.clone());
                books.ledger.extend(page.attempts);
                books.events.extend(page.events);
                match last.filter(|_| page.more) {
                    Some(last) => after = format!("&after={}.{}", last.order, last.number),
                    None => break,
                }
            }
        }
        Ok(books)
    }
}
