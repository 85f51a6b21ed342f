//! A draft as the pages read and change it.

use api_types::client::calls;
use api_types::drafts::{DraftView, NewDraft, SavedDraft};
use api_types::problem::Code;
use serde_json::{Map, Value};
use web::shop::format::event_time;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Caller, Language, Refusal};

/// Attempts to change a draft that others change.
const ATTEMPTS_MAX: usize = 4;

#[derive(Clone)]
pub struct Draft {
    pub id: String,
    pub revision: u64,
    pub publish_key: String,
    /// The house to which it belongs.
    pub house: String,
    /// Fields of the request that creates the event.
    pub event: Map<String, Value>,
}

impl Draft {
    pub async fn read(caller: &Caller, id: &str) -> Result<Self, Refusal> {
        let view = caller.send(calls::draft_show(id));
        view.await.map(Self::of)
    }

    pub async fn create(caller: &Caller, key: &str, event: &Map<String, Value>) -> Result<Self, Refusal> {
        let call = calls::draft_create(&NewDraft {
            event: Some(event.clone().into()),
            copy_of: None,
            starts_at: None,
            opens_at: None,
        });
        caller.send(call.key(key)).await.map(Self::of)
    }

    /// Saves the fields, unless another request has done so since `revision`.
    pub async fn save(&self, caller: &Caller, revision: u64) -> Result<Self, Refusal> {
        let event = self.event.clone().into();
        let call = calls::draft_save(&self.id, &SavedDraft { revision, event });
        caller.send(call).await.map(Self::of)
    }

    /// Changes fields of the event, whatever else is changed in the draft meanwhile.
    pub async fn change(mut self, caller: &Caller, edit: impl Fn(&mut Map<String, Value>)) -> Result<Self, Refusal> {
        let mut attempt = 1;
        loop {
            edit(&mut self.event);
            match self.save(caller, self.revision).await {
                Err(refusal) if refusal.is(Code::DRAFT_CHANGED) && attempt < ATTEMPTS_MAX => {
                    self = Self::read(caller, &self.id).await?;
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

    fn of(view: DraftView) -> Self {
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

    pub fn starts_at(&self) -> Option<ledger::Timestamp> {
        catalogue::text::parse_time(text_in(self.about()?, "starts_at"))
    }

    pub fn about(&self) -> Option<&Map<String, Value>> {
        self.event.get("about")?.as_object()
    }

    /// The name, with the date if there is one.
    pub fn heading(&self, language: Language) -> String {
        let about = |field| self.about().map(|about| text_in(about, field));
        match &*event_time(language, about("starts_at"), about("time_zone")) {
            "" => self.text("name").to_owned(),
            when => format!("{}, {when}", self.text("name")),
        }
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
