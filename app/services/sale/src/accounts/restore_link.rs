//! The sign-in link of a restored shop, which sends no codes while it is closed (ADR 0010).
//!
//! The restored state is equal on all nodes, so the link is not part of it: a command that has the cluster's secret
//! encrypts it. It has the form of the link in an email. It works only at the new cluster, only while the shop is
//! closed, and once, which the audit log records.

use api_types::accounts::StartedSession;
use api_types::problem::Problem;
use base::identity::{AddressKeys, Caller, Role};
use base::people::profile::Profile;
use base::{Context, rejections};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::{Actor, AuditEntry, Catalogue, CatalogueCommand, text};
use ledger::{BuyerId, Timestamp};
use locale::Language;
use people::address::Address;
use people::secrets::{PeopleSecrets, Purpose, session_id};
use people::{NewSession, PeopleCommand, PeopleRejection, SessionId, SignInId, StaffRole};
use sha2::{Digest, Sha256};

use super::code_link::seal_link;
use super::sessions::started_session;

pub const VALIDITY_MS: u64 = 3_600_000;
/// Action in the audit log: a link was used.
const ACTION: &str = "staff.sign_in_link";

/// The path and query of a new link for the cluster with this id. `nonces` must come from a cryptographic source.
pub fn path(secrets: &PeopleSecrets, cluster: &str, address: &str, now: Timestamp, nonces: [[u8; 12]; 2]) -> String {
    let plain = format!("{} {cluster} {address}", now.plus_ms(VALIDITY_MS).0);
    let sealed = secrets.seal(Purpose::RestoreLink, nonces[0], plain.as_bytes());
    let id = id_of(&sealed);
    let who = seal_link(secrets, nonces[1], id, address);
    let (id, code) = (text::id(id.0), URL_SAFE_NO_PAD.encode(sealed));
    format!("/signin/link?id={id}&code={code}&who={who}&to=%2Forganizer")
}

fn id_of(sealed: &[u8]) -> SignInId {
    SignInId(text::id_of(Sha256::digest(sealed).into()))
}

pub(super) struct RestoreLink {
    id: SignInId,
    until: Timestamp,
    address: Address,
}

impl RestoreLink {
    /// `None` unless `code` is that of a link for this cluster.
    pub(super) fn open(context: &Context, code: &str) -> Option<Self> {
        let sealed = URL_SAFE_NO_PAD.decode(code).ok()?;
        let plain = context.config.people.open(Purpose::RestoreLink, &sealed)?;
        let mut parts = str::from_utf8(&plain).ok()?.splitn(3, ' ');
        let until = Timestamp(parts.next()?.parse().ok()?);
        let is_own = parts.next()? == context.config.present_cluster;
        let (id, address) = (id_of(&sealed), Address::parse(parts.next()?)?);
        is_own.then_some(Self { id, until, address })
    }

    /// Starts a session in the back office. A repetition with the same idempotency key gets the same session.
    ///
    /// # Errors
    /// - `CODE_EXPIRED` if the link has expired or was used, or the shop is open.
    /// - `FORBIDDEN` if the person has no access to the back office.
    pub(super) async fn sign_in(self, context: &Context, key: Option<&str>) -> Result<StartedSession, Problem> {
        let (backend, secrets) = (&*context.backend, &context.config.people);
        let (now, person) = (backend.now(), secrets.person_id(&self.address));
        let secret = match key {
            Some(key) => secrets.session_secret(self.id, key),
            None => context.random_bytes(),
        };
        let is_valid = now < self.until && read_catalogue(backend, Catalogue::is_closed);
        if !is_valid || !self.claim(context, person, &secret).await? {
            return Err(rejections::people(PeopleRejection::SignInOver, now));
        }
        let role = Some(role_of(context, person, session_id(&secret)));
        let profile = Profile::new(self.address.to_string(), Language::default());
        let command = PeopleCommand::StartSession {
            person,
            profile: context.seal_profile(&profile),
            session: NewSession {
                id: session_id(&secret),
                role,
                is_granted: false,
            },
        };
        let started = context.propose_people(command).await?;
        started_session(context, started, None, role, secret)
    }

    /// Whether the link belongs to this session. The audit log keeps only the first entry with the link's id.
    async fn claim(&self, context: &Context, person: BuyerId, secret: &[u8; 32]) -> Result<bool, Problem> {
        let (backend, deadline) = (&*context.backend, context.config.limits.deadline);
        let (person, session) = (text::id(person.0), text::id(session_id(secret).0));
        let entry = AuditEntry {
            id: self.id.0,
            actor: Actor::CommandLine,
            request: String::new(),
            action: ACTION.to_owned(),
            about: format!("{person}, session {session}"),
        };
        let command = CatalogueCommand::AddAuditEntry;
        let added = backend.propose_catalogue(entry.clone(), command, deadline);
        added.await?.outcome.map_err(rejections::catalogue)?;
        backend.catch_up(SYSTEM, deadline).await?;
        Ok(read_catalogue(backend, |catalogue| {
            let mut records = catalogue.audit_log().records().rev();
            records.any(|record| record.entry == entry)
        }))
    }
}

/// An operator gets that role only if they need it to resume the shop.
fn role_of(context: &Context, person: BuyerId, session: SessionId) -> StaffRole {
    let as_organizer = Caller {
        person,
        role: Role::Organizer,
        until: Timestamp(u64::MAX),
        session: Some(session),
        key: None,
        event: None,
        house: None,
        is_program: false,
        address: AddressKeys::default(),
    };
    let is_operator = read_people(&*context.backend, |people, _| {
        let known = people.person(person);
        known.is_some_and(|it| it.roles.contains(StaffRole::Operator))
    });
    if is_operator && !context.is_shop_admin(&as_organizer) {
        StaffRole::Operator
    } else {
        StaffRole::Organizer
    }
}
