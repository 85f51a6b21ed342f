//! Push notifications for Apple Wallet about changed tickets. A notification has no content: the device then requests
//! its passes ([`super::updates`]).
//!
//! The people's store has a hash of what each phone shows. The leader of the system group compares it with what the
//! ticket shows now, so no change is missed, regardless of its origin and of leader changes.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_people;
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use ledger::TicketId;
use ledger::events::Sale;
use people::secrets::Purpose;
use people::{PassNotice, PeopleCommand, WalletDeviceId};
use sha2::{Digest, Sha256};

/// Pause between two comparisons of all tickets.
const PAUSE: Duration = Duration::from_secs(30);

/// Tickets that are compared at once. Each takes some microseconds.
const PASSES_PER_STEP: usize = 500;

/// Pause between two steps, so that the share of a core does not depend on the number of tickets.
const STEP_PAUSE: Duration = Duration::from_millis(20);

/// Notices on their way at once.
const NOTICES_AT_ONCE: usize = 50;

/// The result of a push notification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PushAnswer {
    Sent,
    /// The phone does not have the ticket any more.
    Gone,
    /// This phone is told again later.
    Later,
    /// No phone can be told now.
    Unreachable,
}

/// A way to tell phones that their tickets have changed.
pub trait PassPushes: Send + Sync + 'static {
    fn push<'a>(&'a self, push_token: &'a [u8]) -> BoxFuture<'a, PushAnswer>;
}

/// Sends notices until it is dropped.
pub async fn serve_notices(context: Context, pushes: Arc<dyn PassPushes>) {
    loop {
        let mut last = None;
        while let Some(step) = changed(&context, &mut last) {
            if !send(&context, &*pushes, step).await {
                break;
            }
            tokio::time::sleep(STEP_PAUSE).await;
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// A phone whose tickets have changed, with a hash of each.
#[derive(Default)]
struct Changed {
    /// Encrypted.
    push_token: bytes::Bytes,
    tickets: Vec<(TicketId, u64)>,
}

/// The changed tickets among the next ones behind `last`, by phone. `None` behind the last one.
fn changed(
    context: &Context,
    last: &mut Option<(WalletDeviceId, TicketId)>,
) -> Option<BTreeMap<WalletDeviceId, Changed>> {
    let passes: Vec<_> = read_people(&*context.backend, |people, _| {
        let next = people.wallet_passes_after(*last).take(PASSES_PER_STEP);
        let next = next.map(|(device, ticket, pass)| (device, ticket, pass.clone()));
        next.collect()
    });
    let (device, ticket, _) = passes.last()?;
    *last = Some((*device, *ticket));
    let mut changed: BTreeMap<WalletDeviceId, Changed> = BTreeMap::new();
    for (device, ticket, pass) in passes {
        // A ticket that cannot be read is compared in the next round.
        if let Ok(Some(now)) = content_hash(context, ticket)
            && now != pass.shown
        {
            let phone = changed.entry(device).or_default();
            phone.push_token = pass.push_token;
            phone.tickets.push((ticket, now));
        }
    }
    Some(changed)
}

/// Whether the next notices can be sent now.
async fn send(context: &Context, pushes: &dyn PassPushes, changed: BTreeMap<WalletDeviceId, Changed>) -> bool {
    let told = changed
        .into_iter()
        .map(|(device, phone)| tell(context, pushes, device, phone));
    let told: Vec<_> = told.collect();
    let mut told = stream::iter(told).buffer_unordered(NOTICES_AT_ONCE);
    let mut notices = Vec::new();
    let mut is_reached = true;
    while let Some((answer, of_phone)) = told.next().await {
        match answer {
            PushAnswer::Sent | PushAnswer::Gone => notices.extend(of_phone),
            PushAnswer::Later => {}
            PushAnswer::Unreachable => {
                is_reached = false;
                break;
            }
        }
    }
    drop(told);
    if notices.is_empty() {
        return is_reached;
    }
    // If it is lost, phones are told again, which is harmless.
    let command = PeopleCommand::RecordPassNotices { notices };
    context.propose_people(command).await.is_ok() && is_reached
}

/// Tells one phone, and returns what is then recorded about it.
async fn tell(
    context: &Context,
    pushes: &dyn PassPushes,
    device: WalletDeviceId,
    phone: Changed,
) -> (PushAnswer, Vec<PassNotice>) {
    let secrets = &context.config.people;
    let answer = match secrets.open(Purpose::PushToken, &phone.push_token) {
        Some(token) => pushes.push(&token).await,
        // It was encrypted with the secret of another cluster.
        None => PushAnswer::Gone,
    };
    let notices = phone.tickets.into_iter().map(|(ticket, shown)| PassNotice {
        device,
        ticket,
        shown,
        is_gone: answer == PushAnswer::Gone,
    });
    (answer, notices.collect())
}

/// A hash of what a ticket shows in a wallet; `None` if this node does not know the ticket.
pub fn content_hash(context: &Context, ticket: TicketId) -> Result<Option<u64>, Problem> {
    let read = context.read(ticket.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        Some((tickets.get(ticket)?, tickets.revision(ticket)))
    })?;
    let Some((ticket, revision)) = read else {
        return Ok(None);
    };
    let Some(record) = context.backend.event(ticket.section.event) else {
        return Ok(None);
    };
    let details = &record.details;
    let (profile, answers) = read_people(&*context.backend, |people, _| {
        let profile = people.person(ticket.buyer).map(|person| person.sealed_profile());
        let answers = people.answers(ticket.buyer, ticket.order);
        (profile, answers.map(|answers| answers.content.clone()))
    });
    let times = [details.starts_at, details.doors_at, details.ends_at];
    let numbers = [
        u64::from(revision),
        u64::from(ticket.section.section.0),
        ticket.seat.map_or(u64::MAX, |seat| u64::from(seat.0)),
        u64::from(ticket.state == ledger::seats::TicketState::Void),
        u64::from(record.plan.rules.sale == Sale::Cancelled),
    ];
    let times = times.map(|at| at.map_or(u64::MAX, |at| at.0));
    let chart = details.chart.map_or(0, |chart| chart.0);
    let mut hash = Sha256::new();
    for number in numbers.into_iter().chain(times) {
        hash.update(number.to_be_bytes());
    }
    hash.update(chart.to_be_bytes());
    let texts = [
        record.name.as_bytes(),
        record.venue.as_bytes(),
        details.address.as_bytes(),
        details.town.as_bytes(),
        details.time_zone.as_bytes(),
        details.refund_rules.as_bytes(),
        profile.as_deref().unwrap_or_default(),
        answers.as_deref().unwrap_or_default(),
    ];
    let translations = details.translations.iter().flat_map(|it| &it.translations);
    for text in texts.into_iter().chain(translations.map(|it| it.text.as_bytes())) {
        hash.update((text.len() as u64).to_be_bytes());
        hash.update(text);
    }
    for day in &details.days {
        let is_own = details.days_of(ticket.section.section).any(|it| it == day);
        let length = day.name.len() as u64;
        for number in [day.starts_at.0, day.ends_at.0, is_own.into(), length] {
            hash.update(number.to_be_bytes());
        }
        hash.update(day.name.as_bytes());
    }
    let hash = hash.finalize();
    Ok(Some(u64::from_be_bytes(std::array::from_fn(|at| hash[at]))))
}
