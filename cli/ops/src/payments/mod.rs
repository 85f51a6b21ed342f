//! The payments of a running cluster beside those of its provider: comparison ([`compare`]) and accounting
//! ([`journal`]).

pub mod compare;
pub mod journal;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use ledger::payments::DEFAULT_ACCOUNT;
use server::admin::{
    AttemptView, AttemptsView, PostedOrderView, PostingsView, ProviderPageView, ProviderPaymentView, StatusView,
};
use server::archive_view::ArchiveView;

use crate::admin_client::{AdminClient, AdminError};

/// How often the ledgers are read, if an event is restored meanwhile.
const READINGS_MAX: usize = 10;
/// Bound on the difference between the provider's clock and the cluster's.
const CLOCK_DIFFERENCE_MS_MAX: u64 = 24 * 3_600_000;
const READING_PAUSE: Duration = Duration::from_millis(200);

/// Both sides of the books.
#[derive(Clone, Debug, Default)]
pub struct Books {
    /// Payments that the provider lists.
    pub provider: Vec<ProviderPaymentView>,
    /// The accounts that were listed.
    pub accounts: BTreeSet<String>,
    /// The accounts whose list lags, each with the time after which movements of money can be missing.
    pub complete_until_ms: BTreeMap<String, u64>,
    /// The accounts of which no settlement report was found.
    pub without_reports: BTreeSet<String>,
    /// The start of the provider's list.
    pub since_ms: u64,
    /// Whether the orders have the tax of their documents.
    pub has_tax: bool,
    /// The paid orders of all groups and of the archive, with their postings.
    pub orders: Vec<PostedOrderView>,
    /// Payment attempts of all groups. Those of archived orders have ended, and are left out.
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
        Self::read(node, since_ms, false).await
    }

    /// As [`Self::fetch`], for all time, and with the tax of each document.
    ///
    /// # Errors
    /// The node or the provider does not answer.
    pub async fn fetch_with_tax(node: &AdminClient) -> Result<Self, AdminError> {
        Self::read(node, 0, true).await
    }

    async fn read(node: &AdminClient, since_ms: u64, has_tax: bool) -> Result<Self, AdminError> {
        let mut books = Self {
            since_ms,
            has_tax,
            ..Self::default()
        };
        let mut after = String::new();
        // The provider first: what it lists is in the ledger by the time that is read.
        loop {
            let path = format!("/admin/payments/provider?since_ms={since_ms}{after}");
            let page: ProviderPageView = node.get_json(&path).await?;
            books.provider.extend(page.payments);
            books.accounts.insert(page.account.clone());
            if page.complete_until_ms == Some(0) {
                books.without_reports.insert(page.account.clone());
            }
            let until = page.complete_until_ms.max(page.overdue_until_ms);
            let until = until.map(|until| (page.account, until));
            books.complete_until_ms.extend(until);
            match page.next {
                Some(next) => after = format!("&after={next}"),
                None => break,
            }
        }
        let status: StatusView = node.get_json("/admin/status").await?;
        let mut groups: Vec<u32> = status.groups.iter().map(|group| group.group).collect();
        groups.retain(|group| *group != cluster::SYSTEM_GROUP);
        let mut obstacle = String::new();
        for _ in 0..READINGS_MAX {
            match books.fetch_ledgers(node, &groups).await? {
                Ok(()) => return Ok(books),
                Err(reason) => obstacle = reason,
            }
            tokio::time::sleep(READING_PAUSE).await;
        }
        Err(node.unexpected(format!("with incomplete books {READINGS_MAX} times: {obstacle}")))
    }

    /// The account of an order's payment, if the node's settings no longer have it.
    pub fn removed_account<'a>(&self, order: &'a PostedOrderView) -> Option<&'a str> {
        let name = order.reference.account();
        (name != DEFAULT_ACCOUNT && !self.accounts.contains(name)).then_some(name)
    }

    pub fn removed_accounts(&self) -> BTreeSet<&str> {
        let orders = self.orders.iter();
        orders.filter_map(|it| self.removed_account(it)).collect()
    }

    /// Reads the shards and then the archive. `Err`: the reason why some orders may have been in neither when it was
    /// read.
    async fn fetch_ledgers(&mut self, node: &AdminClient, groups: &[u32]) -> Result<Result<(), String>, AdminError> {
        let restored = || Ok(Err("an event was restored from the archive meanwhile".to_owned()));
        (self.orders, self.ledger) = Default::default();
        let before: ArchiveView = node.get_json("/admin/archive").await?;
        for &group in groups {
            // An attempt that ends in between is then taken for one in progress, or has its postings.
            self.fetch_attempts(node, group).await?;
            self.fetch_postings(node, &format!("group={group}")).await?;
        }
        let after: ArchiveView = node.get_json("/admin/archive").await?;
        if let Some(mismatch) = before.mismatches.iter().chain(&after.mismatches).next() {
            return Ok(Err(mismatch.clone()));
        }
        // Twice the number of restores so far.
        let returns = |archive: &ArchiveView| archive.generation.abs_diff(archive.events.len() as u64);
        if returns(&before) != returns(&after) {
            return restored();
        }
        // Shards have an event for a moment after it was archived, and before it is restored.
        let archived: BTreeSet<&str> = after.events.iter().map(|it| &*it.event).collect();
        self.orders.retain(|order| !archived.contains(&*order.event));
        // An order without postings since the start of the provider's list has no payment in it.
        let since_ms = self.since_ms;
        let is_recent = |last_ms: u64| last_ms.saturating_add(CLOCK_DIFFERENCE_MS_MAX) >= since_ms;
        for archived in after
            .events
            .iter()
            .filter(|it| it.last_posting_ms.is_some_and(is_recent))
        {
            for group in groups {
                let query = format!("group={group}&event={}", archived.event);
                if !self.fetch_postings(node, &query).await? {
                    return restored();
                }
            }
        }
        Ok(Ok(()))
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

    /// `false`: the query names an event that is no longer archived.
    async fn fetch_postings(&mut self, node: &AdminClient, query: &str) -> Result<bool, AdminError> {
        let tax = if self.has_tax { "&tax=true" } else { "" };
        let mut after = String::new();
        loop {
            let path = format!("/admin/postings?{query}{tax}{after}");
            let Some(page) = node.get_json_unless::<PostingsView>(&path, 410).await? else {
                return Ok(false);
            };
            let last = page.orders.last().filter(|_| page.more);
            let next = last.map(|last| format!("&after={}", last.order));
            self.orders.extend(page.orders);
            self.events.extend(page.events);
            match next {
                Some(next) => after = next,
                None => return Ok(true),
            }
        }
    }
}
