//! Whose details a page changes: those of a draft, of a published event, or of a house.

use api_types::houses::HouseView;
use serde::de::IgnoredAny;
use serde_json::{Map, Value, json};

use super::draft::{Draft, put};
use super::event::require_own;
use super::houses;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::visitor::Failure;

pub enum Owner {
    Draft(Box<Draft>),
    Event(Box<Event>),
    House(Box<HouseView>),
}

impl Owner {
    pub async fn draft(shop: &Shop, caller: &Caller, id: &str) -> Result<Self, Failure> {
        let draft = Draft::read(shop, caller, id).await?;
        Ok(Self::Draft(Box::new(draft)))
    }

    pub async fn event(shop: &Shop, caller: &Caller, id: &str) -> Result<Self, Failure> {
        require_own(shop, caller, id).await?;
        let event = shop
            .api
            .get(caller, &format!("/api/v1/events/{id}"))
            .await?;
        Ok(Self::Event(Box::new(event)))
    }

    pub async fn house(shop: &Shop, caller: &Caller) -> Result<Self, Failure> {
        let house = houses::own(shop, caller).await?;
        Ok(Self::House(Box::new(house)))
    }

    pub fn name(&self) -> &str {
        match self {
            Self::House(house) => house.face.name.as_deref().unwrap_or_default(),
            Self::Draft(draft) => draft.text("name"),
            Self::Event(event) => &event.name,
        }
    }

    /// Path of the page of the draft or the event.
    pub fn path(&self) -> String {
        match self {
            Self::Draft(draft) => draft.path(""),
            Self::Event(event) => format!("/organizer/events/{}", event.event_id),
            Self::House(_) => "/organizer/house".to_owned(),
        }
    }

    /// Sets a member of `about`, or of what the house says. An empty text or list removes it.
    pub async fn set(
        self,
        shop: &Shop,
        caller: &Caller,
        member: &str,
        value: &Value,
    ) -> Result<(), Refusal> {
        match self {
            Self::Draft(draft) => {
                let is_empty = *value == json!("") || *value == json!([]);
                let edit = |event: &mut Map<String, Value>| {
                    let about = event.entry("about").or_insert_with(|| json!({}));
                    if let Value::Object(about) = about {
                        put(about, member, Some(value.clone()).filter(|_| !is_empty));
                    }
                };
                draft.change(shop, caller, edit).await.map(|_| ())
            }
            Self::Event(event) => {
                let path = format!("/api/v1/events/{}", event.event_id);
                let change = json!({ "about": { member: value } });
                let changed = shop.api.patch::<IgnoredAny>(caller, &path, &change);
                changed.await.map(|_| ())
            }
            Self::House(house) => {
                let change = json!({ "revision": house.revision, "face": { member: value } });
                let path = "/api/v1/house";
                let changed = shop.api.patch::<IgnoredAny>(caller, path, &change);
                changed.await.map(|_| ())
            }
        }
    }
}
