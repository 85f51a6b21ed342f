//! Single-use setup codes that enroll a phone as the scanner of a door.
//!
//! The code is encrypted and contains everything, so that no node has to remember it. It works once: the phone's key
//! gets the code's id, and a second phone finds that id taken. A restore can lose that key, so the id also names the
//! cluster that made the code.

use api_types::gate::{SetupAnswer, SetupRequest};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::rights::runs_doors;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::{Caller, Role};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::backend::read_people;
use catalogue::{AuditEntry, EventRecord, KeyId, text};
use ledger::{BuyerId, EventId, Timestamp};
use people::HouseId;
use people::secrets::Purpose;

use super::door::check_name;
use crate::feed::ClusterMark;

const HOUR_MS: u64 = 3_600_000;

/// How long a scanner works after the event has begun, if its end is not known.
const EVENING_MS: u64 = 12 * HOUR_MS;

/// Precedes the member in a setup code. UTF-8 never contains it.
const MEMBER_FOLLOWS: u8 = 0xff;

/// Separates the door from the API key in a setup code. UTF-8 contains neither it nor a higher byte.
const KEY_FOLLOWS: u8 = 0xfe;

/// The bits of a setup code's id that are taken from the cluster's mark. The others are random.
const CLUSTER_BITS: u64 = 0xff_ffff;

/// The content of a setup code.
pub(super) struct Setup {
    pub id: KeyId,
    pub event: EventId,
    pub until: Timestamp,
    pub door: String,
    /// The API key that made the code. `None` for other callers, and in codes that were made below cluster version 7.
    pub key: Option<KeyId>,
    /// See [`catalogue::KeyRecord::set_up_by`].
    pub member: Option<BuyerId>,
    /// The revision of their membership, so that the code does not return with them. 0 without one.
    pub revision: u64,
}

impl Setup {
    fn seal(&self, context: &Context) -> String {
        let mut plain = self.id.0.to_be_bytes().to_vec();
        plain.extend(self.event.0.to_be_bytes());
        plain.extend(self.until.0.to_be_bytes());
        plain.extend(self.door.as_bytes());
        if let Some(key) = self.key {
            plain.push(KEY_FOLLOWS);
            plain.extend(key.0.to_be_bytes());
        }
        if let Some(member) = self.member {
            plain.push(MEMBER_FOLLOWS);
            plain.extend(member.0.to_be_bytes());
            plain.extend(self.revision.to_be_bytes());
        }
        let secrets = &context.config.people;
        URL_SAFE_NO_PAD.encode(secrets.seal(Purpose::GateSetup, context.random_bytes(), &plain))
    }

    pub fn open(context: &Context, code: &str) -> Option<Self> {
        let sealed = URL_SAFE_NO_PAD.decode(code.trim()).ok()?;
        let plain = context.config.people.open(Purpose::GateSetup, &sealed)?;
        let (id, rest) = plain.split_first_chunk()?;
        let (event, rest) = rest.split_first_chunk()?;
        let (until, rest) = rest.split_first_chunk()?;
        let door_end = rest.iter().position(|byte| *byte >= KEY_FOLLOWS);
        let (door, rest) = rest.split_at(door_end.unwrap_or(rest.len()));
        let (key, rest) = match rest.strip_prefix(&[KEY_FOLLOWS]) {
            Some(rest) => {
                let (key, rest) = rest.split_first_chunk()?;
                (Some(KeyId(u64::from_be_bytes(*key))), rest)
            }
            None => (None, rest),
        };
        let (member, revision) = match rest.strip_prefix(&[MEMBER_FOLLOWS]) {
            Some(membership) => {
                let (member, revision) = membership.split_first_chunk()?;
                (
                    Some(BuyerId(u128::from_be_bytes(*member))),
                    u64::from_be_bytes(revision.try_into().ok()?),
                )
            }
            None => (None, 0),
        };
        Some(Self {
            id: KeyId(u64::from_be_bytes(*id)),
            event: EventId(u128::from_be_bytes(*event)),
            until: Timestamp(u64::from_be_bytes(*until)),
            door: String::from_utf8(door.to_vec()).ok()?,
            key,
            member,
            revision,
        })
    }

    /// Whether the code was made before the cluster was restored. It may have been used, and its scanner revoked, in
    /// the lost time.
    pub fn precedes_restore(&self, context: &Context) -> bool {
        let mark = ClusterMark::of(context);
        mark.is_restored() && (self.id.0 ^ u64::from(mark.present)) & CLUSTER_BITS != 0
    }

    /// Whether the membership of the person who made the code has changed since.
    pub fn is_outdated(&self, context: &Context, record: &EventRecord) -> bool {
        self.revision > 0 && self.revision != revision_of(context, record, self.member)
    }
}

fn revision_of(context: &Context, record: &EventRecord, member: Option<BuyerId>) -> u64 {
    member.map_or(0, |member| {
        read_people(&*context.backend, |people, _| {
            people.member_revision(HouseId(record.organizer), member)
        })
    })
}

/// Makes a setup code for a door.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: SetupRequest,
) -> Result<SetupAnswer, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::Doors, &record)?;
    let key = caller.key.and_then(|key| context.backend.api_key(key));
    if key.is_some_and(|key| key.house.is_some()) {
        let detail = "a key of a house cannot set up scanners; a member of the house can";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    if context.is_archive() {
        return Err(Problem::new(Code::EVENT_ARCHIVED, "restore the event first"));
    }
    let entry = |action: &str, about| audit.entry(context, action, about);
    set_up(context, &record, &request.door, Some(&caller), entry).await
}

/// The caller as a member of the event's house. Operators and keys are no members.
fn member_of(context: &Context, record: &EventRecord, caller: &Caller) -> Option<BuyerId> {
    let house = HouseId(record.organizer);
    let is_member = caller.role == Role::Organizer
        && caller.event.is_none()
        && read_people(&*context.backend, |people, _| {
            runs_doors(people, house, record.plan.event, caller.person)
        });
    is_member.then_some(caller.person)
}

/// Makes a setup code for a door, which ends with the membership or the API key of `caller`. `audit_entry` makes the
/// audit log entry from an action and what it is about.
///
/// # Errors
/// The name of the door is not valid.
pub async fn set_up(
    context: &Context,
    record: &EventRecord,
    door: &str,
    caller: Option<&Caller>,
    audit_entry: impl FnOnce(&str, String) -> AuditEntry,
) -> Result<SetupAnswer, Problem> {
    let door = door.trim().to_owned();
    check_name(&door)?;
    let member = caller.and_then(|it| member_of(context, record, it));
    let key = caller.and_then(|it| it.key);
    let random = u64::from_be_bytes(context.random_bytes());
    let mark = u64::from(ClusterMark::of(context).present);
    let setup = Setup {
        id: KeyId((random & !CLUSTER_BITS) | (mark & CLUSTER_BITS)),
        event: record.plan.event,
        until: end_of_evening(record)
            .unwrap_or_default()
            .max(context.backend.now().plus_ms(EVENING_MS)),
        door,
        key,
        member,
        revision: revision_of(context, record, member),
    };
    let setup_code = setup.seal(context);
    let shop = context.config.shop.public_url.as_ref();
    let url = shop.map(|shop| format!("{shop}/gate#{setup_code}"));
    let content = url.as_ref().unwrap_or(&setup_code);
    let qr_svg = ticket_files::code_svg(content);
    let qr_svg = qr_svg.map_err(|_| Problem::new(Code::INTERNAL, "the address is too long"))?;
    let about = format!("{} {:?}", text::id(setup.event.0), setup.door);
    let entry = audit_entry("gate.setup", about);
    context.add_audit_entry(entry).await?;
    Ok(SetupAnswer {
        door: setup.door,
        qr_svg,
        setup_code,
        url,
        until: text::time(setup.until),
    })
}

/// Expiry of an event's scanners: hours after the event, so that they need no renewal during it. `None` if its date is
/// unknown.
pub(super) fn end_of_evening(record: &EventRecord) -> Option<Timestamp> {
    let details = &record.details;
    let end = details.ends_at.map(|end| end.plus_ms(6 * HOUR_MS));
    end.or(details.starts_at.map(|start| start.plus_ms(EVENING_MS)))
}
