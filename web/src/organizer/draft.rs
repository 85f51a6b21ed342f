//! A draft as the pages read and change it.

use api_types::drafts::DraftView;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::visitor::HOUSE_HEADER;

/// Attempts to change a draft that others change.
const ATTEMPTS_MAX: usize = 4;

pub struct Draft {
    pub id: String,
    pub revision: u64,
    pub publish_key: String,
    /// The house to which it belongs.
    house: String,
    /// Fields of the request that creates the event.
    pub event: Map<String, Value>,
}

impl Draft {
    pub async fn read(shop: &Shop, caller: &Caller, id: &str) -> Result<Self, Refusal> {
        let path = format!("/api/v1/drafts/{id}");
        shop.api.get(caller, &path).await.map(Self::of)
    }

    pub async fn create(
        shop: &Shop,
        caller: &Caller,
        key: &str,
        event: &Map<String, Value>,
    ) -> Result<Self, Refusal> {
        let body = json!({ "event": event });
        let created = shop.api.post(caller, "/api/v1/drafts", key, &body);
        created.await.map(Self::of)
    }

    /// Saves the fields, unless somebody else has done so since `revision`.
    pub async fn save(&self, shop: &Shop, caller: &Caller, revision: u64) -> Result<Self, Refusal> {
        let path = format!("/api/v1/drafts/{}", self.id);
        let body = json!({ "revision": revision, "event": self.event });
        shop.api.patch(caller, &path, &body).await.map(Self::of)
    }

    /// Changes fields of the event, whatever else is changed in the draft meanwhile.
    pub async fn change(
        mut self,
        shop: &Shop,
        caller: &Caller,
        edit: impl Fn(&mut Map<String, Value>),
    ) -> Result<Self, Refusal> {
        let mut attempt = 1;
        loop {
            edit(&mut self.event);
            match self.save(shop, caller, self.revision).await {
                Err(refusal) if refusal.is("DRAFT_CHANGED") && attempt < ATTEMPTS_MAX => {
                    self = Self::read(shop, caller, &self.id).await?;
                }
                saved => return saved,
            }
            attempt += 1;
        }
    }

    /// The caller on behalf of the draft's house, which need not be the one that is chosen in this browser.
    pub fn publisher(&self, caller: &Caller) -> Caller {
        caller.clone().with_header(HOUSE_HEADER, &self.house)
    }

    /// Creates the event, and deletes the draft. Returns the event's id.
    pub async fn publish(&self, shop: &Shop, caller: &Caller) -> Result<String, Refusal> {
        #[derive(Deserialize)]
        struct Created {
            event_id: String,
        }
        let (path, body) = ("/api/v1/events", json!(self.event));
        let publisher = self.publisher(caller);
        let created = shop.api.post(&publisher, path, &self.publish_key, &body);
        let Created { event_id } = created.await?;
        let path = format!("/api/v1/drafts/{}?revision={}", self.id, self.revision);
        match shop.api.delete(caller, &path).await {
            // What somebody has changed in this moment stays a draft.
            Err(refusal) if !refusal.is("DRAFT_CHANGED") && !refusal.is("DRAFT_UNKNOWN") => {
                Err(refusal)
            }
            Ok(()) | Err(_) => Ok(event_id),
        }
    }

    pub fn of(view: DraftView) -> Self {
        let event = match view.event {
            Value::Object(fields) => fields,
            _ => Map::new(),
        };
        Self {
            id: view.draft_id,
            revision: view.revision,
            publish_key: view.publish_key,
            house: view.house_id,
            event,
        }
    }

    /// A field that is a text; empty if there is none.
    pub fn text(&self, name: &str) -> &str {
        text_in(&self.event, name)
    }

    pub fn about(&self) -> Option<&Map<String, Value>> {
        self.event.get("about")?.as_object()
    }

    pub fn path(&self, page: &str) -> String {
        format!("/organizer/drafts/{}{page}", self.id)
    }
}

pub fn text_in<'a>(fields: &'a Map<String, Value>, name: &str) -> &'a str {
    let value = fields.get(name).and_then(Value::as_str);
    value.unwrap_or_default()
}

/// Sets a field, or removes it without a value.
pub fn put(fields: &mut Map<String, Value>, name: &str, value: Option<Value>) {
    match value {
        Some(value) => drop(fields.insert(name.to_owned(), value)),
        None => drop(fields.remove(name)),
    }
}
