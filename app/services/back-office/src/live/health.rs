//! The recent figures of a sale, from the local replicas and the nodes' reports (ADR 0158).

use api_types::problem::Problem;
use api_types::sale_health::{SaleHealth, Trouble, TroubleCause};
use base::Context;
use base::incidents::RECENT_MS;
use catalogue::backend::{read_catalogue, read_people};
use catalogue::{EventRecord, text};
use ledger::queue::{WaitingRoom, WaitingRoomState};
use ledger::{Ledger, Timestamp};
use people::CodePriority;
use sale::accounts::code_queue::wait_s;
use sale::events::sale_state::{is_over, state};
use sale::events::tour::Members;

use super::trouble::{Observed, before};

/// A sale is selling out when less than one in this number of its seats is available. The last seats are single, or
/// have a poor view.
const LAST_SEATS_SHARE: u64 = 20;

/// Fewer sign-in codes can wait because of their own addresses.
const CODES_MIN: usize = 3;

/// The sums over the nights and waiting rooms of a sale.
#[derive(Default)]
struct Reading {
    observed: Observed,
    counted_since: Timestamp,
    last_decline: Option<(Timestamp, String)>,
    has_room: bool,
    /// The numbers of the phases that sell now; 0 for a night's own waiting room.
    selling: Vec<u8>,
    /// Seats of these phases.
    available: u64,
    taken: u64,
}

/// `None` also without access to all nights, whose buyers share the waiting rooms.
///
/// # Errors
/// As [`read`].
pub(super) fn of_tour(
    context: &Context,
    members: &Members,
    has_all_nights: bool,
) -> Result<Option<SaleHealth>, Problem> {
    if !has_all_nights {
        return Ok(None);
    }
    let nights: Vec<_> = members.nights.iter().map(|it| &**it).collect();
    let phases: Vec<_> = members.phases.iter().map(|it| &**it).collect();
    read(context, &nights, &phases)
}

/// The health of `nights` together. `None` if their sale has ended.
///
/// # Errors
/// This node has no replica of a shard.
pub(super) fn read(
    context: &Context,
    nights: &[&EventRecord],
    phases: &[&EventRecord],
) -> Result<Option<SaleHealth>, Problem> {
    let now = context.backend.now();
    let is_on = |it: &&EventRecord| !it.plan.rules.sale.is_over() && !is_over(it, now);
    let nights: Vec<&EventRecord> = nights.iter().copied().filter(is_on).collect();
    if nights.is_empty() || context.is_archive() {
        return Ok(None);
    }
    let in_phases = nights.iter().any(|it| now < it.plan.rules.phases_until());
    let mut rooms = if in_phases { phases } else { &nights[..] }.to_vec();
    rooms.retain(|it| !it.plan.rules.has_phase_ended(now));
    rooms.retain(|it| state(&it.plan.rules, now) != "scheduled");
    let mut reading = Reading::default();
    for record in rooms.iter().filter(|it| it.plan.rules.queue.is_some()) {
        context.read(record.plan.rules.waiting_room_shard, |ledger, _| {
            if let Some(room) = ledger.waiting_room(record.plan.event) {
                reading.add_room(record, room);
            }
            if let Some(recent) = ledger.recent_checkouts(record.plan.event) {
                let observed = &mut reading.observed;
                observed.paused_at = observed.paused_at.max(recent.paused_at);
                // A night's admissions are read with its orders.
                observed.history.extend(recent.steps.iter().filter(|_| in_phases));
            }
        })?;
    }
    for shard in context.router()?.shards() {
        // The shard can apply commands between two nights.
        for night in &nights {
            context.read(shard, |ledger, _| reading.add_night(night, ledger))?;
        }
    }
    let are_paused = |records: &[&EventRecord]| {
        let is_paused = |it: &&EventRecord| state(&it.plan.rules, now) == "paused";
        !records.is_empty() && records.iter().all(is_paused)
    };
    reading.observed.is_paused = are_paused(&rooms) || are_paused(&nights);
    Ok(Some(reading.finish(context, nights[0].organizer, now)))
}

impl Reading {
    fn add_room(&mut self, record: &EventRecord, room: &WaitingRoom) {
        let rules = &record.plan.rules;
        self.has_room = true;
        let status = room.status(rules);
        if rules.ballot().is_none() && status.state != WaitingRoomState::Closed {
            self.selling.push(rules.phase().map_or(0, |it| it.number));
            self.available += status.available;
            self.taken += status.held;
        }
    }

    fn add_night(&mut self, night: &EventRecord, ledger: &Ledger) {
        let event = night.plan.event;
        self.counted_since = self.counted_since.max(ledger.checkouts_counted_since());
        if let Some(recent) = ledger.recent_checkouts(event) {
            self.observed.history.extend(&recent.steps);
            self.last_decline = self.last_decline.take().max(recent.last_decline.clone());
        }
        for (origin, section, tickets) in ledger.takings(event).iter().flat_map(|it| it.by_origin()) {
            if self.selling.contains(&origin.phase) && !night.plan.is_extra(section) {
                self.taken += u64::from(tickets);
            }
        }
    }

    fn finish(mut self, context: &Context, house: u128, now: Timestamp) -> SaleHealth {
        let (wait_s, codes) = code_wait_s(context, now).unzip();
        let node_failed_at = context.incidents.node_failed_at(now);
        // Admissions without their payments would look like trouble.
        let history = &mut self.observed.history;
        for (_, early) in history.iter_mut().filter(|it| it.0 < self.counted_since) {
            early.admitted = 0;
        }
        if self.observed.is_paused && !self.has_room {
            self.observed.paused_at = self.observed.times(|it| it.reserved).max();
        }
        let observed = Observed {
            now,
            expects_purchases: self.available > 0 && self.available * LAST_SEATS_SHARE >= self.available + self.taken,
            code_wait_s: wait_s.filter(|_| codes >= Some(CODES_MIN)).unwrap_or(0),
            refused: context.incidents.refusals(now),
            has_node_failed: node_failed_at.is_some(),
            ..self.observed
        };
        let trouble = observed.verdict().map(|verdict| {
            let recent = observed.since(verdict.from);
            let began = observed.times(|it| it.admitted + it.reserved).min();
            let unpaid_since = observed.times(|it| it.paid).max().or(began);
            let reason = self.last_decline.map(|(_, reason)| reason);
            let is_declined = verdict.cause == TroubleCause::DeclinedPayments;
            Trouble {
                cause: verdict.cause,
                is_stalled: verdict.is_stalled,
                unpaid_since: text::time(unpaid_since.unwrap_or(now)),
                authorized: recent.authorized,
                declined: recent.declined,
                decline_reason: reason.filter(|it| is_declined && !it.is_empty()),
                provider: is_declined.then(|| provider(context, house)).flatten(),
                node_failed_at: node_failed_at.map(text::time),
            }
        });
        let from = before(now, RECENT_MS);
        let recent = observed.since(from);
        SaleHealth {
            from: text::time(from.max(self.counted_since).min(now)),
            admitted: self.has_room.then_some(recent.admitted),
            reserved: recent.reserved,
            paid: recent.paid,
            declined: recent.declined,
            code_wait_s: wait_s,
            refused: observed.refused,
            trouble,
        }
    }
}

fn provider(context: &Context, house: u128) -> Option<String> {
    read_catalogue(&*context.backend, |it| {
        let account = it.payment_accounts().of_house(Some(house))?;
        Some(account.provider.clone())
    })
}

/// The longest of three times: that of one email, the estimate for a new code, and the age of the queue's head, which
/// grows also while the mail server does not answer. Also returns the number of queued codes. Those that are postponed
/// because of their recipient are left out. `None` without a mail server.
fn code_wait_s(context: &Context, now: Timestamp) -> Option<(u64, usize)> {
    context.config.mail_limits?;
    let postponed = context.incidents.postponed_codes(now) as usize;
    let (wait_ms, codes) = read_people(&*context.backend, |people, _| {
        let age_ms = people.codes_waiting_since(postponed).map(|at| now.since_ms(at));
        let wait_ms = age_ms.max(people.mail_time_ms().map(u64::from));
        let codes = people.codes_waiting(CodePriority::Ordinary);
        (wait_ms, codes.saturating_sub(postponed))
    });
    let estimate_s = u64::from(wait_s(context, CodePriority::Ordinary));
    Some((wait_ms.unwrap_or(0).div_ceil(1_000).max(estimate_s), codes))
}
