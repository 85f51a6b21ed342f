//! The web service of Apple's "Adding a Web Service to Update Passes": a device registers for changes of a pass, lists
//! the changed passes after a push notification, and fetches them.
//!
//! The protocol lets a phone name a tag of what it has. The tag is a hash of everything that its tickets show, so the
//! cluster has to remember no times of changes.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::wallet::{DeviceLog, UpdatedPasses, UpdatedSince};
use base::Context;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::TicketId;
use people::secrets::Purpose;
use people::{PeopleCommand, WalletPass};
use sale::tickets::show::{FoundTicket, find_any};
use sha2::{Digest, Sha256};

use super::files::{UnsignedPass, sign};
use super::notices::content_hash;
use super::pictures::WalletPictures;
use super::signing::{apple_wallet, unavailable};
use super::versions::PassVersions;

const DAY_MS: u64 = 24 * 3_600_000;

/// How long after its event a ticket on a phone is known, and without a date after it was added.
const KEPT_DAYS: [u64; 2] = [7, 366];

/// Apple's tokens have 64 digits.
const PUSH_TOKEN_CHARS_MAX: usize = 400;

const LOG_LINES_MAX: usize = 10;

const LOG_CHARS_MAX: usize = 500;

/// The pass that a request names, and the proof that the device has it.
#[derive(Clone, Copy)]
pub struct PassCredentials<'a> {
    pub pass_type: &'a str,
    /// Id of the ticket.
    pub serial_number: &'a str,
    /// `ApplePass` followed by the token in the pass.
    pub authorization: Option<&'a str>,
}

/// Result of [`register`].
pub enum Registration {
    Created,
    /// The device was already registered for the pass.
    Renewed,
}

/// Registers a device for push notifications about a pass.
pub async fn register(
    context: &Context,
    credentials: PassCredentials<'_>,
    device: &str,
    push_token: &str,
) -> Result<Registration, Problem> {
    let (found, _) = authorize(context, credentials).await?;
    let push_token = Some(push_token).filter(|token| token.len() <= PUSH_TOKEN_CHARS_MAX);
    let push_token = push_token.and_then(text::parse_hex);
    let push_token = push_token.filter(|token| !token.is_empty());
    let push_token = push_token.ok_or_else(|| Problem::field("pushToken", "up to 400 hexadecimal digits"))?;
    let (ticket, device) = (found.ticket.id, context.pass_tokens.device(device));
    let known = read_people(&*context.backend, |people, _| {
        people.wallet_pass(device, ticket).is_some()
    });
    let details = &found.record.details;
    let end = details.ends_at.or(details.starts_at);
    let now = context.backend.now();
    let [after_event, without_date] = KEPT_DAYS.map(|days| days * DAY_MS);
    let until = end.map_or(now.plus_ms(without_date), |end| end.max(now).plus_ms(after_event));
    let secrets = &context.config.people;
    let pass = WalletPass {
        person: found.ticket.buyer,
        push_token: secrets.seal(Purpose::PushToken, context.random_bytes(), &push_token),
        shown: content_hash(context, ticket)?.unwrap_or_default(),
        until,
    };
    let command = PeopleCommand::AddWalletPass { device, ticket, pass };
    context.store_for(found.record.plan.event, None, command).await?;
    Ok(if known {
        Registration::Renewed
    } else {
        Registration::Created
    })
}

/// Ends the push notifications about a pass that a device has removed.
pub async fn unregister(context: &Context, credentials: PassCredentials<'_>, device: &str) -> Result<(), Problem> {
    let (found, _) = authorize(context, credentials).await?;
    let command = PeopleCommand::RemoveWalletPass {
        device: context.pass_tokens.device(device),
        ticket: found.ticket.id,
    };
    context.propose_people(command).await?;
    Ok(())
}

/// The passes on a device; `None` if it has none, or none has changed since the tag in `query`.
pub async fn updated_passes(
    context: &Context,
    pass_type: &str,
    device: &str,
    query: UpdatedSince,
) -> Result<Option<UpdatedPasses>, Problem> {
    check_type(context, pass_type)?;
    let device = context.pass_tokens.device(device);
    // As in `authorize`.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let tickets: Vec<TicketId> = read_people(&*context.backend, |people, _| people.wallet_passes_on(device).collect());
    let mut shards: Vec<_> = tickets.iter().map(|ticket| ticket.shard()).collect();
    shards.sort_unstable();
    shards.dedup();
    for shard in shards {
        context.backend.catch_up(shard, deadline).await?;
    }
    let mut hash = Sha256::new();
    for ticket in &tickets {
        hash.update(ticket.0.to_be_bytes());
        hash.update(content_hash(context, *ticket)?.unwrap_or_default().to_be_bytes());
    }
    let last_updated = text::hex(&hash.finalize()[..8]);
    if tickets.is_empty() || query.passes_updated_since.as_ref() == Some(&last_updated) {
        return Ok(None);
    }
    Ok(Some(UpdatedPasses {
        serial_numbers: tickets.iter().map(|ticket| text::id(ticket.0)).collect(),
        last_updated,
    }))
}

/// Result of [`latest_pass`].
pub struct LatestPass {
    pub file: Vec<u8>,
    pub last_modified: String,
}

/// The current version of a pass; `None` if the device has it. It is void if the device has an earlier ticket code.
pub async fn latest_pass(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    versions: &PassVersions,
    credentials: PassCredentials<'_>,
    if_modified_since: Option<&str>,
) -> Result<Option<LatestPass>, Problem> {
    let (found, revision) = authorize(context, credentials).await?;
    let ticket = UnsignedPass::new(context, &found).await?;
    let ticket = if revision == found.revision {
        ticket
    } else {
        let marks = context.code_marks(found.ticket.id);
        ticket.without_code(context.pass_tokens.token(found.ticket.id, revision, marks))
    };
    let (fingerprint, now) = (ticket.fingerprint(context), context.backend.now());
    let date = versions.date_to_send(found.ticket.id, fingerprint, if_modified_since, now);
    let Some(last_modified) = date else {
        return Ok(None);
    };
    let file = sign(context, pictures, ticket).await?;
    Ok(Some(LatestPass { file, last_modified }))
}

/// Logs the first error messages of a device at the level `debug`.
pub fn log(body: &DeviceLog) {
    for line in body.logs.iter().take(LOG_LINES_MAX) {
        let line: String = line.chars().take(LOG_CHARS_MAX).collect();
        tracing::debug!(line, "a phone with Apple Wallet reports a fault");
    }
}

/// The ticket of a request, and the revision of its code that the device has.
async fn authorize(context: &Context, credentials: PassCredentials<'_>) -> Result<(FoundTicket, u16), Problem> {
    check_type(context, credentials.pass_type)?;
    let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket");
    let id = text::parse_ticket(credentials.serial_number).ok_or_else(unknown)?;
    let marks = context.code_marks(id);
    let revision = context.pass_tokens.verify(id, credentials.authorization, marks)?;
    // Another node may have notified the device of a change that this one has not applied yet.
    for shard in [SYSTEM, id.shard()] {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(shard, deadline).await?;
    }
    Ok((find_any(context, id).await?, revision))
}

fn check_type(context: &Context, pass_type: &str) -> Result<(), Problem> {
    let certificate = apple_wallet(context).ok_or_else(unavailable)?;
    if certificate.pass_type() == pass_type {
        Ok(())
    } else {
        Err(Problem::new(Code::TICKET_UNKNOWN, "no such type of tickets"))
    }
}
