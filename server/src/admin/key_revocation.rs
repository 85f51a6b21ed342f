//! Revocation of an API key, and what becomes of the scanners, webhooks and members that it may have added.
//!
//! Scanners and webhooks that name the key end by themselves. Scanners from below cluster version 8 name none: like the
//! webhooks of that time, they end with the last key of their house. Memberships do not record who has invited, so they
//! stay and are reported.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use back_office::houses::member_addresses;
use base::Context;
use base::auth::rights::role_name;
use base::identity::key::holder;
use catalogue::backend::{read_catalogue, read_people};
use catalogue::{CatalogueCommand, KeyId, KeyRecord, KeyRole, text};
use ledger::BuyerId;
use people::HouseId;
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{CommitError, commit};
use super::keys::{has_own_house, refusal};
use super::{Admin, problem};

/// The response of `DELETE /admin/keys/{id}`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct RevocationView {
    pub id: String,
    pub ended_scanners: Vec<SetupView>,
    pub ended_webhooks: Vec<SetupView>,
    /// Valid scanners that the key may have set up, but that name no key.
    pub remaining_scanners: Vec<SetupView>,
    /// The other members of the key's own house.
    pub remaining_members: Vec<RemainingMemberView>,
}

/// A scanner with its door, or a webhook with its description.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SetupView {
    pub id: String,
    pub name: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RemainingMemberView {
    pub house_id: String,
    pub member_id: String,
    /// `None` if the person has deleted their data.
    pub email: Option<String>,
    pub role: String,
}

pub(super) async fn revoke(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(id): Path<String>,
) -> Response {
    let Some(key) = KeyId::parse(&id) else {
        let detail = "id: must be 16 hex digits".to_owned();
        return problem(StatusCode::BAD_REQUEST, "KEY_INVALID", detail);
    };
    match revoke_with_scanners(&admin, &identity, key).await {
        Ok(view) => Json(view).into_response(),
        Err(error) => refusal(error),
    }
}

/// After a failure, a repetition revokes the remaining scanners.
async fn revoke_with_scanners(admin: &Admin, identity: &Identity, key: KeyId) -> Result<RevocationView, CommitError> {
    let context = &admin.context;
    let at = context.backend.now();
    let entry = identity.audit_entry("key.revoke", key.to_string());
    commit(admin, &entry, &CatalogueCommand::RevokeKey { key, at }).await?;
    let record = context.backend.api_key(key).ok_or_else(|| {
        let detail = "the key is revoked, but this node lags behind; repeat the request";
        CommitError::Failed(detail.to_owned())
    })?;
    let person = holder(key, &record);
    let houses = if has_own_house(&record) {
        founded_houses(context, person)
    } else {
        BTreeSet::new()
    };
    let mut view = RevocationView {
        id: key.to_string(),
        ended_webhooks: webhooks_of(context, key),
        remaining_members: other_members(context, &houses, person),
        ..RevocationView::default()
    };
    let others: Vec<(KeyId, KeyRecord)> = read_catalogue(&*context.backend, |catalogue| {
        let keys = catalogue.keys();
        let valid = keys.filter(|(id, it)| *id != key && it.is_valid_at(at));
        valid.map(|(id, it)| (id, it.clone())).collect()
    });
    let is_of_holder = |(id, it): &(KeyId, KeyRecord)| has_own_house(it) && holder(*id, it) == person;
    let was_last = !others.iter().any(is_of_holder);
    let of_houses = houses.iter();
    let of_houses = of_houses.flat_map(|house| context.backend.gate_keys(*house));
    let of_houses: BTreeSet<KeyId> = of_houses.map(|(id, _)| id).collect();
    for (id, scanner) in others.into_iter().filter(|(_, it)| it.is_scanner()) {
        let setup = SetupView {
            id: id.to_string(),
            name: scanner.name,
        };
        // A key that has invited a member is a member itself.
        let is_unattributed = scanner.set_up_by_key.is_none() && scanner.set_up_by.is_none_or(|by| by == person);
        let is_in_reach = match (record.role, record.event) {
            (KeyRole::Gate | KeyRole::ReadOnly, _) => false,
            (_, Some(event)) => scanner.event == Some(event),
            (KeyRole::Operator, None) => true,
            (KeyRole::Organizer, None) => of_houses.contains(&id),
        };
        if scanner.set_up_by_key == Some(key) {
            view.ended_scanners.push(setup);
        } else if is_unattributed && was_last && of_houses.contains(&id) {
            let mut entry = identity.audit_entry("gate.revoke", format!("{id} {:?}", setup.name));
            entry.id = context.random_id();
            commit(admin, &entry, &CatalogueCommand::RevokeKey { key: id, at }).await?;
            view.ended_scanners.push(setup);
        } else if is_unattributed && is_in_reach {
            view.remaining_scanners.push(setup);
        }
    }
    Ok(view)
}

/// The first house and the present one. They differ if an invited admin has removed the founder.
fn founded_houses(context: &Context, founder: BuyerId) -> BTreeSet<HouseId> {
    let present = read_people(&*context.backend, |people, _| people.own_house(founder));
    BTreeSet::from([HouseId(founder.0), present])
}

fn webhooks_of(context: &Context, key: KeyId) -> Vec<SetupView> {
    let webhooks = context.backend.subscriptions().into_values();
    let own = webhooks.filter(|it| it.settings.key == Some(key));
    let views = own.map(|it| SetupView {
        id: text::id(it.id.0),
        name: it.settings.description.clone(),
    });
    views.collect()
}

fn other_members(context: &Context, houses: &BTreeSet<HouseId>, founder: BuyerId) -> Vec<RemainingMemberView> {
    let mut views = Vec::new();
    for &house in houses {
        let members = member_addresses(context, house).into_iter();
        let others = members.filter(|(person, ..)| *person != founder);
        views.extend(others.map(|(person, role, email)| RemainingMemberView {
            house_id: text::id(house.0),
            member_id: text::id(person.0),
            email,
            role: role_name(role).to_owned(),
        }));
    }
    views
}
