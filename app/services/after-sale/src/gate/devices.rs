//! Scanner enrollment: a phone redeems a setup code for a key.

use api_types::gate::{DeviceAnswer, DeviceRequest};
use api_types::problem::{Code, Problem};
use base::identity::key::ApiKey;
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{Actor, AuditEntry, CatalogueCommand, CatalogueRejection, KeyRecord, KeyRole, text};
use sha2::{Digest, Sha256};

use super::scanners::has_lost_its_member;
use super::setups::Setup;

/// Redeems a setup code for a phone's key.
pub async fn create(context: &Context, request: DeviceRequest) -> Result<DeviceAnswer, Problem> {
    let device = text::parse_hex(&request.device).filter(|device| device.len() == 32);
    let device = device.ok_or_else(|| Problem::field("device", "64 hexadecimal digits"))?;
    let setup = Setup::open(context, &request.setup_code).ok_or_else(|| {
        let detail = "ask the organizer for a setup code of this shop";
        Problem::new(Code::SETUP_CODE_INVALID, detail)
    })?;
    let now = context.backend.now();
    if setup.until <= now || setup.precedes_restore(context) {
        let detail = "ask the organizer for a new setup code";
        return Err(Problem::new(Code::SETUP_CODE_EXPIRED, detail));
    }
    let event = context.event_to_change(setup.event).await?;
    let secret = Sha256::new().chain_update(b"usher gate device");
    let secret = secret.chain_update(request.setup_code.trim());
    let key = ApiKey {
        id: setup.id,
        secret: secret.chain_update(device).finalize().into(),
    };
    let role = "gate".to_owned();
    let name = setup.door.clone();
    let entry = AuditEntry {
        id: context.random_id(),
        actor: Actor::Key {
            id: key.id,
            name: name.clone(),
            role,
        },
        request: String::new(),
        action: "gate.device".to_owned(),
        about: format!("{} {name:?}", text::id(setup.event.0)),
    };
    let record = KeyRecord {
        role: KeyRole::Gate,
        name,
        event: Some(setup.event),
        hash: key.hash(),
        created_at: now,
        expires_at: Some(setup.until),
        revoked_at: None,
        set_up_by: setup.member,
        last_contact_at: None,
        house: None,
        set_up_by_key: setup.key.filter(|_| context.records_key_setups()),
        replaces: None,
    };
    let deadline = context.config.limits.deadline;
    // The member may have been removed through another node.
    context.backend.catch_up(SYSTEM, deadline).await?;
    if has_lost_its_member(context, &record) || setup.is_outdated(context, &event) {
        let detail = "the member who made this code has left or has another role; ask for a new one";
        return Err(Problem::new(Code::SETUP_CODE_REVOKED, detail));
    }
    if setup.key.is_some_and(|id| context.has_key_ended(id)) {
        let detail = "the API key that made this code was revoked or has expired; ask for a new code";
        return Err(Problem::new(Code::SETUP_CODE_REVOKED, detail));
    }
    let command = CatalogueCommand::CreateKey {
        key: key.id,
        record: Box::new(record),
    };
    let created = context.backend.propose_catalogue(entry, command, deadline);
    match created.await?.outcome {
        Ok(_) => {}
        Err(CatalogueRejection::KeyIdTaken) => {
            let detail = "another phone has used this code; ask the organizer for a new one";
            return Err(Problem::new(Code::SETUP_CODE_USED, detail));
        }
        Err(why) => return Err(rejections::catalogue(why)),
    }
    let answer = DeviceAnswer {
        token: key.text(),
        event_id: text::id(setup.event.0),
        door: setup.door,
        until: text::time(setup.until),
    };
    Ok(answer)
}
