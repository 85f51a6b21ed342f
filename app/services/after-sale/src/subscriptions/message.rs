//! Ids and bodies of the messages that receivers get.

use api_types::problem::Problem;
use api_types::subscriptions::TEST_TYPE;
use base::Context;
use base::input::id_of_key;
use catalogue::feed::FeedLine;
use catalogue::subscriptions::SubscriptionId;
use catalogue::text;
use ledger::ShardId;
use serde::Serialize;
use serde_json::json;

use crate::feed::{Cursor, Renderer};

pub(super) struct Payload {
    /// The header `webhook-id`. It contains no full stop.
    pub id: String,
    pub kind: String,
    pub is_fact: bool,
    pub body: Vec<u8>,
}

#[derive(Serialize)]
struct Body<'a, T> {
    #[serde(rename = "type")]
    kind: &'a str,
    timestamp: &'a str,
    data: &'a T,
}

fn body<T: Serialize>(kind: &str, timestamp: &str, data: &T) -> Vec<u8> {
    let body = Body { kind, timestamp, data };
    serde_json::to_vec(&body).expect("views have only texts as keys")
}

pub(super) fn test_id(request: u128) -> String {
    format!("test-{request:032x}")
}

impl Payload {
    /// `None` for a fact that the public feed does not show.
    ///
    /// # Errors
    /// As [`Renderer::fact_view`].
    pub async fn fact(context: &Context, group: ShardId, line: &FeedLine) -> Result<Option<Self>, Problem> {
        let view = Renderer::new(context).fact_view(group, line).await?;
        Ok(view.map(|view| Self {
            body: body(&view.kind, &view.at, &view),
            id: view.id,
            kind: view.kind,
            is_fact: true,
        }))
    }

    pub fn test(context: &Context, subscription: SubscriptionId, request: u128) -> Self {
        let data = json!({ "webhook_id": text::id(subscription.0) });
        Self::notice(context, test_id(request), TEST_TYPE, &data)
    }

    /// Reports that the facts before `resume` cannot be delivered. A new leader gives it the same id.
    pub fn gap(context: &Context, subscription: SubscriptionId, kind: &str, resume: &Cursor) -> Self {
        let cursor = resume.to_string();
        let id = format!("gap-{:032x}", id_of_key(kind, subscription.0, &cursor));
        let data = json!({ "webhook_id": text::id(subscription.0), "cursor": cursor });
        Self::notice(context, id, kind, &data)
    }

    fn notice(context: &Context, id: String, kind: &str, data: &serde_json::Value) -> Self {
        Self {
            id,
            kind: kind.to_owned(),
            is_fact: false,
            body: body(kind, &text::time(context.backend.now()), data),
        }
    }
}
