//! The payments of a running cluster beside those of its provider: comparison ([`compare`]) and accounting ([`journal`]).

pub mod compare;
pub mod journal;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use server::admin::{
    AttemptView, AttemptsView, PostedOrderView, PostingsView, ProviderPageView,
    ProviderPaymentView, StatusView,
};

use crate::admin_client::{AdminClient, AdminError};

/// Both sides of the books.
#[derive(Clone, Debug, Default)]
pub struct Books {
    /// Payments that the provider lists.
    pub provider: Vec<ProviderPaymentView>,
    /// The start of the provider's list.
    pub since_ms: u64,
    /// The paid orders of all groups, with their postings.
    pub orders: Vec<PostedOrderView>,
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
        let mut books = Self {
            since_ms,
            ..Self::default()
        };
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
            // An attempt that ends in between is then taken for one in progress, or has its postings.
            books.fetch_attempts(node, group).await?;
            books.fetch_postings(node, group).await?;
        }
        Ok(books)
    }

    async fn fetch_attempts(&mut self, node: &AdminClient, group: u32) -> Result<(), AdminError> {
        let mut after = String::new();
        loop {
            let path = format!("/admin/payments?group={group}{after}");
            let page: AttemptsView = node.get_json(&path).await?;
            let last = page.attempts.last().filter(|_| page.more);
            let next = last.map(|last| format!("&after={}.{}", last.id.order, last.id.number));
            self.ledger.extend(page.attempts);
            match next {
                Some(next) => after = next,
                None => return Ok(()),
            }
        }
    }

    async fn fetch_postings(&mut self, node: &AdminClient, group: u32) -> Result<(), AdminError> {
        let mut after = String::new();
        loop {
            let path = format!("/admin/postings?group={group}{after}");
            let page: PostingsView = node.get_json(&path).await?;
            let last = page.orders.last().filter(|_| page.more);
            let next = last.map(|last| format!("&after={}", last.order));
            self.orders.extend(page.orders);
            self.events.extend(page.events);
            match next {
                Some(next) => after = next,
                None => return Ok(()),
            }
        }
    }
}
