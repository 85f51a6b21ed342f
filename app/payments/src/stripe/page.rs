//! Stripe's lists, which come in pages.

use serde_json::Value;

use super::Stripe;
use super::errors::reason_of;

pub(super) struct Page {
    pub items: Vec<Value>,
    /// The id of this page's last item, after which the next page of Stripe's list starts. `None` if this is the last
    /// page.
    pub next: Option<String>,
}

impl Stripe {
    /// Fetches the page of a list that follows the item with the id `after`. `path` must already contain a query
    /// string.
    ///
    /// # Errors
    /// Stripe does not answer, or its response is not a list.
    pub(super) async fn page(&self, path: &str, after: Option<&str>) -> Result<Page, String> {
        let path = match after {
            Some(after) => format!("{path}&starting_after={after}"),
            None => path.to_owned(),
        };
        let answered = self.call("GET", &path, "", "").await;
        let (status, mut answer) = answered.ok_or("no answer")?;
        let Some(items) = answer["data"].as_array_mut().filter(|_| status == 200) else {
            return Err(format!("status {status}: {}", reason_of(&answer)));
        };
        let items = std::mem::take(items);
        let last = items.last().and_then(|item| item["id"].as_str());
        let next = last.filter(|_| answer["has_more"] == true);
        Ok(Page {
            next: next.map(str::to_owned),
            items,
        })
    }
}
