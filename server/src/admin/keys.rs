//! API keys. The operator's command generates the key and sends only a hash of its secret, so no node sees
//! the secret before the key is used.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use base::Context;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::{CatalogueCommand, CatalogueRejection, KeyId, KeyRecord, KeyRole};
use people::HouseId;
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{COMMIT_TIMEOUT, CommitError, commit};
use super::{Admin, houses, problem};

/// Ten years. Keys that must last longer have no expiry.
const EXPIRY_S_MAX: u64 = 10 * 366 * 86_400;

/// Body of `POST /admin/keys`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRequest {
    /// Public part of the key, 16 hex digits.
    pub id: String,
    /// SHA-256 of the secret part, 64 hex digits.
    pub hash: String,
    /// `organizer`, `operator`, `gate` or `read-only`.
    pub role: String,
    pub name: String,
    /// Limits the key to one event.
    #[serde(default)]
    pub event: Option<String>,
    /// The existing house for which an organizer's key acts. If absent, the key has a house of its own, which its
    /// successors keep.
    #[serde(default)]
    pub house: Option<String>,
    /// The id of the key that this one succeeds. Both have the same role, name, event and house.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// Seconds until the key expires. If absent, it has the lifetime of the key that it replaces, or does not expire.
    #[serde(default)]
    pub expires_in_s: Option<u64>,
}

/// A key in the response of `GET /admin/keys`. It contains nothing that could be used as a credential.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyView {
    /// Public part of the key.
    pub id: String,
    pub role: String,
    pub name: String,
    /// The only event that the key is valid for; any, if absent.
    pub event: Option<String>,
    /// The existing house for which the key was created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub house: Option<String>,
    pub created_at: String,
    pub expires_at: Option<String>,
    pub revoked_at: Option<String>,
    /// `good`, `expired` or `revoked`.
    pub state: String,
}

pub(super) async fn list(State(admin): State<Arc<Admin>>) -> Json<Vec<KeyView>> {
    let now = admin.context.backend.now();
    let views = admin.replicas.catalogue.read(|catalogue, _, _| {
        let keys = catalogue.keys();
        let view = keys.map(|(id, record)| KeyView {
            id: id.to_string(),
            role: base::identity::key::role(record.role).name().to_owned(),
            name: record.name.clone(),
            event: record.event.map(|event| catalogue::text::id(event.0)),
            house: record.house.map(|house| catalogue::text::id(house.0)),
            created_at: catalogue::text::time(record.created_at),
            expires_at: record.expires_at.map(catalogue::text::time),
            revoked_at: record.revoked_at.map(catalogue::text::time),
            state: match (record.revoked_at, record.expires_at) {
                (Some(_), _) => "revoked",
                (None, Some(expires_at)) if expires_at <= now => "expired",
                (None, _) => "good",
            }
            .to_owned(),
        });
        view.collect()
    });
    Json(views)
}

pub(super) async fn create(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Json(request): Json<KeyRequest>,
) -> Response {
    let invalid = |field: &str, detail: &str| {
        let detail = format!("{field}: {detail}");
        problem(StatusCode::BAD_REQUEST, "KEY_INVALID", detail)
    };
    let Some(key) = KeyId::parse(&request.id) else {
        return invalid("id", "must be 16 hex digits");
    };
    let Some(hash) = crate::root_secret::parse_hex(&request.hash) else {
        return invalid("hash", "must be 64 hex digits");
    };
    let Some(role) = base::identity::key::role_named(&request.role) else {
        return invalid("role", "must be organizer, operator, gate or read-only");
    };
    let event = match request.event.as_deref().map(catalogue::text::parse_event) {
        None => None,
        Some(Some(event)) => Some(event),
        Some(None) => return invalid("event", "is not the id of an event"),
    };
    if !request.expires_in_s.is_none_or(|s| (1..=EXPIRY_S_MAX).contains(&s)) {
        return invalid("expires_in_s", "must be from one second to ten years");
    }
    let house = match request.house.as_deref().map(catalogue::text::parse_id) {
        None => None,
        Some(None) => return invalid("house", "is not the id of a house; see `usher house list`"),
        Some(_) if role != KeyRole::Organizer || event.is_some() => {
            return invalid("house", "needs the role organizer, and no event");
        }
        Some(Some(house)) => Some(HouseId(house)),
    };
    let replaces = match request.replaces.as_deref().map(KeyId::parse) {
        Some(None) => return invalid("replaces", "must be 16 hex digits"),
        parsed => parsed.flatten(),
    };
    // The house or another key may have been created through another node a moment ago.
    if let Err(error) = admin.context.backend.catch_up(SYSTEM, COMMIT_TIMEOUT).await {
        let status = StatusCode::SERVICE_UNAVAILABLE;
        return problem(status, "NOT_COMMITTED", error.to_string());
    }
    if house.is_some_and(|house| !houses::existing(&admin.context).contains_key(&house)) {
        let detail = "no house with a name or an event has this id; see `usher house list`";
        return problem(StatusCode::NOT_FOUND, "HOUSE_UNKNOWN", detail.to_owned());
    }
    let inherited_ms = || {
        let old = admin.context.backend.api_key(replaces?)?;
        Some(old.expires_at?.since_ms(old.created_at))
    };
    let lifetime_ms = request.expires_in_s.map(|s| s * 1_000).or_else(inherited_ms);
    let created_at = admin.context.backend.now();
    let record = KeyRecord {
        role,
        name: request.name,
        event,
        hash,
        created_at,
        expires_at: lifetime_ms.map(|ms| created_at.plus_ms(ms)),
        revoked_at: None,
        set_up_by: None,
        last_contact_at: None,
        house,
        set_up_by_key: None,
        replaces: replaces.filter(|_| admin.context.records_key_setups()),
    };
    let refused = match replaces {
        Some(replaced) => refuse_successor(&admin.context, key, replaced, &record),
        None => refuse_used_name(&admin.context, key, &record),
    };
    if let Some(refused) = refused {
        return refused;
    }
    let entry = identity.audit_entry("key.create", describe(key, &record, replaces));
    let record = Box::new(record);
    let command = CatalogueCommand::CreateKey { key, record };
    match commit(&admin, &entry, &command).await {
        Ok(()) => Json(serde_json::json!({ "id": key.to_string() })).into_response(),
        Err(error) => refusal(error),
    }
}

fn refuse_successor(context: &Context, id: KeyId, replaced: KeyId, record: &KeyRecord) -> Option<Response> {
    let Some(old) = context.backend.api_key(replaced) else {
        let detail = "replaces: no such key; see `usher key list`".to_owned();
        return Some(problem(StatusCode::NOT_FOUND, "KEY_UNKNOWN", detail));
    };
    // The first successor has the webhooks and scanners. A repeated request finds its own key.
    let successor = read_catalogue(&*context.backend, |catalogue| {
        let mut keys = catalogue.keys();
        let found = keys.find(|(other, it)| *other != id && it.replaces == Some(replaced));
        found.map(|(other, _)| other)
    });
    if let Some(successor) = successor {
        let detail = format!(
            "the key {successor} has replaced {replaced} already. To rotate that one, use --replaces {successor}"
        );
        return Some(problem(StatusCode::CONFLICT, "KEY_REPLACED", detail));
    }
    let scope = |key: &KeyRecord| (key.role, key.event, key.house);
    let differs = scope(&old) != scope(record) || old.name != record.name;
    let detail = "replaces: both keys must have the same role, name, event and house";
    differs.then(|| problem(StatusCode::BAD_REQUEST, "KEY_INVALID", detail.to_owned()))
}

pub(super) fn has_own_house(key: &KeyRecord) -> bool {
    let creates_events = matches!(key.role, KeyRole::Organizer | KeyRole::Operator);
    creates_events && key.event.is_none() && key.house.is_none()
}

/// Keys of one name have one house, so a new key must not get an organizer's orders by choosing a name twice.
fn refuse_used_name(context: &Context, id: KeyId, record: &KeyRecord) -> Option<Response> {
    // The catalogue decides about a repeated request.
    if !has_own_house(record) || context.backend.api_key(id).is_some() {
        return None;
    }
    let earlier = read_catalogue(&*context.backend, |catalogue| {
        let keys = catalogue.keys().filter(|(_, it)| {
            let has_organizer = [it.role, record.role].contains(&KeyRole::Organizer);
            it.name == record.name && has_own_house(it) && has_organizer
        });
        keys.max_by_key(|(_, it)| it.created_at).map(|(id, _)| id)
    });
    // The house outlasts the record of its key.
    let house = HouseId(base::identity::key::holder(id, record).0);
    let remedy = match earlier {
        Some(earlier) => {
            format!("--replaces {earlier} to rotate that key, or --house ID to act for a house")
        }
        None if record.role == KeyRole::Organizer && houses::existing(context).contains_key(&house) => {
            format!("--house {} to act for that key's house", catalogue::text::id(house.0))
        }
        None => return None,
    };
    let detail = format!(
        "the name {:?} is already in use, and the new key would share the earlier key's orders. Choose another name, or add {remedy}",
        record.name
    );
    Some(problem(StatusCode::CONFLICT, "KEY_NAME_TAKEN", detail))
}

/// For the audit log.
fn describe(key: KeyId, record: &KeyRecord, replaces: Option<KeyId>) -> String {
    let role = base::identity::key::role(record.role).name();
    let event = record.event.map_or(String::new(), |event| {
        format!(" for event {}", catalogue::text::id(event.0))
    });
    let house = record.house.map_or(String::new(), |house| {
        format!(" of house {}", catalogue::text::id(house.0))
    });
    let until = record.expires_at.map_or(String::new(), |expires_at| {
        format!(" until {}", catalogue::text::time(expires_at))
    });
    let replaces = replaces.map_or(String::new(), |key| format!(", replaces {key}"));
    format!("{key} {role} {:?}{event}{house}{until}{replaces}", record.name)
}

pub(super) fn refusal(error: CommitError) -> Response {
    error.response(|rejection| {
        let (status, code) = match rejection {
            CatalogueRejection::KeyUnknown => (StatusCode::NOT_FOUND, "KEY_UNKNOWN"),
            CatalogueRejection::EventUnknown => (StatusCode::NOT_FOUND, "EVENT_UNKNOWN"),
            CatalogueRejection::KeyInvalid => (StatusCode::BAD_REQUEST, "KEY_INVALID"),
            CatalogueRejection::KeyIdTaken => (StatusCode::CONFLICT, "KEY_ID_TAKEN"),
            CatalogueRejection::KeysMax => (StatusCode::CONFLICT, "KEYS_MAX"),
            _ => (StatusCode::CONFLICT, "REFUSED"),
        };
        problem(status, code, rejection.to_string())
    })
}
