//! The state of a webhook in words, as the list and its own page show it.

use api_types::client::calls;
use api_types::feed::FactsQuery;
use api_types::problem::Code;
use api_types::subscriptions::{SubscriptionStatus, SubscriptionView};
use catalogue::text;
use jiff::tz::TimeZone;
use locale::format::{fill, number};
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Caller, Language, Refusal};

use super::{PATH, deliveries, fact_types};
use crate::organizer::takings;
use crate::texts::WebhookTexts;

/// Waiting facts are counted by reading them, so only up to this number.
const WAITING_COUNTED_MAX: usize = 100;

/// Time zone of the house. The log and the form for a replay use the same one, so that a time can be copied.
pub struct HouseZone(pub TimeZone);

impl HouseZone {
    pub async fn read(caller: &Caller) -> Result<Self, Refusal> {
        Ok(Self::named(&takings::zone(caller).await?))
    }

    pub fn named(name: &str) -> Self {
        Self(TimeZone::get(name).unwrap_or(TimeZone::UTC))
    }

    pub fn name(&self) -> &str {
        self.0.iana_name().unwrap_or("UTC")
    }

    /// A time of the API as in `2027-03-05 19:30:07 CET`, for comparison with the receiver's logs.
    pub fn format(&self, at: &str) -> String {
        let ms = text::parse_time(at).and_then(|at| i64::try_from(at.0).ok());
        match ms.and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok()) {
            Some(time) => {
                let time = time.to_zoned_datetime(self.0.clone());
                time.strftime("%Y-%m-%d %H:%M:%S %Z").to_string()
            }
            None => at.to_owned(),
        }
    }
}

pub struct Summary {
    pub path: String,
    pub url: String,
    pub description: String,
    pub status: String,
    /// Whether deliveries have stopped without a member's decision.
    pub has_problem: bool,
    /// The latest attempt, the next one, and the backlog.
    pub notes: Vec<String>,
}

impl Summary {
    pub async fn read(caller: &Caller, language: Language, zone: &HouseZone, webhook: &SubscriptionView) -> Self {
        let w = WebhookTexts::of(language);
        let since = zone.format(webhook.failing_since.as_deref().unwrap_or_default());
        let (status, has_problem) = match webhook.status {
            _ if webhook.has_lost_admin => (w.lost_admin.to_owned(), true),
            SubscriptionStatus::Active => (w.active.to_owned(), false),
            SubscriptionStatus::Failing => (fill(w.failing, &[&since]), true),
            SubscriptionStatus::Disabled => (w.disabled.to_owned(), false),
            SubscriptionStatus::DisabledAfterFailures => (w.disabled_after_failures.to_owned(), true),
            SubscriptionStatus::DisabledByReceiver => (w.disabled_by_receiver.to_owned(), true),
        };
        let mut notes = Vec::new();
        if let Some(last) = &webhook.last_delivery {
            let result = deliveries::result(w, last);
            notes.push(fill(w.last_attempt, &[&zone.format(&last.at), &result]));
        }
        if let Some(next) = &webhook.next_attempt_at {
            notes.push(fill(w.next_attempt, &[&zone.format(next)]));
        }
        if webhook.status != SubscriptionStatus::Active {
            notes.push(backlog(caller, language, webhook).await);
        }
        Self {
            path: format!("{PATH}/{}", webhook.webhook_id),
            url: webhook.url.clone(),
            description: webhook.description.clone(),
            status,
            has_problem,
            notes,
        }
    }
}

/// The number of facts after the webhook's cursor. A feed that cannot be read must not hide the page on which a webhook
/// is repaired.
async fn backlog(caller: &Caller, language: Language, webhook: &SubscriptionView) -> String {
    let w = WebhookTexts::of(language);
    let query = FactsQuery {
        event_id: webhook.event_id.clone(),
        cursor: Some(webhook.cursor.clone()),
        types: Some(fact_types::effective(&webhook.types).join(",")),
        limit: Some(WAITING_COUNTED_MAX),
        wait: None,
    };
    let call = calls::feed_read().query(&query);
    match caller.send(call.header(HOUSE_HEADER, &webhook.house_id)).await {
        Ok(page) if page.has_more && page.facts.is_empty() => w.waiting_unknown.to_owned(),
        Ok(page) => {
            let words = if page.has_more { w.waiting_at_least } else { w.waiting };
            fill(words, &[&number(language, page.facts.len() as u64)])
        }
        Err(refusal) if refusal.is(Code::FEED_GONE) => w.waiting_gone.to_owned(),
        Err(_) => w.waiting_unknown.to_owned(),
    }
}
