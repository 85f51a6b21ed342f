//! Validation of a phase's settings, for its creation and its changes.

use api_types::phases::{GENERATED_CODES_MAX, PhaseChange};
use api_types::problem::{Code, FieldCause, Problem};
use base::Context;
use catalogue::{EventRecord, PhaseAccess, text, version};
use ledger::Timestamp;
use ledger::events::{ALL_PERCENT, NEVER, Phase, Sale};
use ledger::limits::WAITING_ROOM_BUYERS_MAX;
use sale::events::tour::Members;
use sale::vouchers::text::letters;

use crate::events::payment_rate;
use crate::events::request::{ADMIT_PER_MINUTE_MAX, require_printable};
use crate::events::sale::check_verification_at_turn;

const NAME_CHARS_MAX: usize = 100;
const CODE_LETTERS_MIN: usize = 4;
const CODE_CHARS_MAX: usize = 64;
/// A time that a form has set to "now" is this far in the past at most.
const NOW_MS: u64 = 120_000;

/// The phase after a change. A new phase is a change of one whose times are [`NEVER`].
pub(super) fn changed(
    context: &Context,
    members: &Members,
    before: &EventRecord,
    change: &PhaseChange,
) -> Result<EventRecord, Problem> {
    let (mut record, now) = (before.clone(), context.backend.now());
    let event = record.plan.event;
    let others = || members.terms().filter(|(it, _)| it.plan.event != event);
    if let Some(name) = &change.name {
        require_printable("name", name, NAME_CHARS_MAX)?;
        record.name.clone_from(name);
    }
    change_access(change, &mut record.details.access)?;
    if let Some(PhaseAccess::SharedCode(code)) = &record.details.access {
        let is_same =
            |access: &PhaseAccess| matches!(access, PhaseAccess::SharedCode(it) if letters(it) == letters(code));
        if let Some((other, _)) = others().find(|(it, _)| it.details.access.iter().any(is_same)) {
            let phase = other.name.clone();
            return Err(Problem::invalid("code", FieldCause::CodeOfOtherPhase { phase }));
        }
    }

    record.details.delays_general_sale = match change.action.as_deref() {
        Some("close") if !before.plan.rules.has_phase_ended(now) => is_end_awaited(context, members, before),
        Some("start_sale") => false,
        _ => before.details.delays_general_sale,
    };

    let rules = &mut record.plan.rules;
    rules.sale = next_state(change, rules.sale, rules.has_phase_ended(now))?;
    let phase = rules.tour.as_mut().and_then(|it| it.phase.as_mut());
    let (Some(phase), Some(queue)) = (phase, &mut rules.queue) else {
        return Err(Problem::new(Code::NOT_FOUND, "no such phase"));
    };
    let is_undecided = awaits_decision(context, before, now)?;
    change_times(change, &mut rules.opens_at, phase, is_undecided, now)?;
    let opens_at = rules.opens_at;
    let sells_then = |night: &EventRecord| {
        let end = night.details.sale_end(night.plan.rules.opens_at);
        let end = end.or(night.details.over_at());
        !night.plan.rules.sale.is_over() && end.is_none_or(|end| opens_at < end)
    };
    if opens_at != before.plan.rules.opens_at && !members.nights.iter().any(|it| sells_then(it)) {
        return Err(Problem::invalid("opens_at", FieldCause::PhaseAfterEvent));
    }
    if let Some(share) = change.share_percent {
        let shares = others().filter_map(|(_, it)| it.share_percent);
        let left_percent = shares.fold(ALL_PERCENT, u8::saturating_sub);
        if share > left_percent {
            let cause = FieldCause::SharesAboveCapacity { left_percent };
            return Err(Problem::invalid("share_percent", cause));
        }
        phase.share_percent = Some(share).filter(|it| *it > 0);
    }
    queue.verify_at_turn = change.verify_at_turn.unwrap_or(queue.verify_at_turn);
    if queue.verify_at_turn && (phase.ballot.is_some() || record.details.access.is_some()) {
        let detail = "a ballot, a code and a list need a verified address on joining";
        return Err(Problem::field("verify_at_turn", detail));
    }
    if let Some(rate) = change.admit_per_minute {
        queue.admit_per_minute = within("admit_per_minute", rate, 0, ADMIT_PER_MINUTE_MAX)?;
        payment_rate::fit(context, event, before.organizer, rules, "admit_per_minute")?;
    }
    if change.verify_at_turn.is_some() {
        check_verification_at_turn(context, rules, "verify_at_turn")?;
    }
    Ok(record)
}

/// Whether the general sale goes on waiting for a phase that is closed now. A phase without an end has nothing to wait
/// for, so it holds back only a sale that would start at once.
fn is_end_awaited(context: &Context, members: &Members, phase: &EventRecord) -> bool {
    let now = context.backend.now();
    let has_end = phase.plan.rules.phase().is_some_and(|it| it.ends_at < NEVER);
    let is_due = |night: &EventRecord| {
        let rules = &night.plan.rules;
        !rules.has_night_ended(now) && (rules.sale == Sale::Open || rules.opens_at <= now)
    };
    let is_stored =
        catalogue::backend::read_catalogue(&*context.backend, |it| it.version() >= version::PHASE_ENDS_KEPT);
    is_stored && (has_end || members.nights.iter().any(|it| is_due(it)))
}

/// Whether the phase is a ballot that waits for its organizer after a restore or a repair.
fn awaits_decision(context: &Context, phase: &EventRecord, now: Timestamp) -> Result<bool, Problem> {
    let (event, rules) = (phase.plan.event, &phase.plan.rules);
    if rules.ballot().is_none() {
        return Ok(false);
    }
    context.read(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(event);
        room.is_some_and(|room| room.awaits_decision(rules, now))
    })
}

fn next_state(change: &PhaseChange, sale: Sale, has_ended: bool) -> Result<Sale, Problem> {
    match change.action.as_deref() {
        None => Ok(sale),
        Some("close" | "start_sale") => Ok(Sale::Closed),
        Some("pause" | "resume") if has_ended => {
            Err(Problem::new(Code::TRANSITION_ILLEGAL, "the phase has ended").at("action"))
        }
        Some("pause") => Ok(Sale::Paused),
        Some("resume") => Ok(Sale::Scheduled),
        Some(_) => Err(Problem::field("action", "pause, resume, close or start_sale")),
    }
}

fn change_access(change: &PhaseChange, access: &mut Option<PhaseAccess>) -> Result<(), Problem> {
    match (&change.code, &mut *access) {
        (None, _) => {}
        (Some(new), Some(PhaseAccess::SharedCode(code))) => {
            require_printable("code", new, CODE_CHARS_MAX)?;
            if letters(new).chars().count() < CODE_LETTERS_MIN {
                let detail = format!("at least {CODE_LETTERS_MIN} letters or digits");
                return Err(Problem::field("code", detail));
            }
            new.trim().clone_into(code);
        }
        (Some(_), _) => return Err(Problem::field("code", "only with the access `shared_code`")),
    }
    match (change.codes, access) {
        (None, _) => {}
        (Some(new), Some(PhaseAccess::GeneratedCodes { count, .. })) => {
            *count = within("codes", new, 1.max(*count), GENERATED_CODES_MAX)?;
        }
        (Some(_), _) => {
            return Err(Problem::field("codes", "only with the access `generated_codes`"));
        }
    }
    Ok(())
}

/// Times that have passed can be changed only while a ballot `is_undecided`, so that people whose registration was lost
/// can repeat it.
fn change_times(
    change: &PhaseChange,
    opens_at: &mut Timestamp,
    phase: &mut Phase,
    is_undecided: bool,
    now: Timestamp,
) -> Result<(), Problem> {
    let set = |field, new: Option<&str>, known: &mut Timestamp, earliest: Timestamp| {
        let new = match new {
            None => return Ok(()),
            Some("") if field == "ends_at" => NEVER,
            Some(new) => text::parse_time(new).ok_or_else(|| Problem::field(field, "a time in RFC 3339"))?,
        };
        match std::mem::replace(known, new) {
            known if known == new => Ok(()),
            known if known <= now && !is_undecided => Err(Problem::invalid(field, FieldCause::TimeHasPassed)),
            _ if new < earliest => Err(Problem::invalid(field, FieldCause::TimeInPast)),
            _ => Ok(()),
        }
    };
    let just_now = Timestamp(now.0.saturating_sub(NOW_MS));
    set("opens_at", change.opens_at.as_deref(), opens_at, just_now)?;
    set("ends_at", change.ends_at.as_deref(), &mut phase.ends_at, now)?;
    if phase.ends_at <= *opens_at {
        return Err(Problem::invalid("ends_at", FieldCause::SaleEndsBeforeOpening));
    }
    let Some(ballot) = &mut phase.ballot else {
        return if change.closes_at.is_some() || change.winners.is_some() {
            Err(Problem::field("winners", "this phase is no ballot"))
        } else {
            Ok(())
        };
    };
    if let Some(winners) = change.winners {
        // People may have been told that they have won.
        let least = if ballot.closes_at <= now { ballot.winners } else { 1 };
        ballot.winners = within("winners", winners, least, WAITING_ROOM_BUYERS_MAX as u32)?;
    }
    set("closes_at", change.closes_at.as_deref(), &mut ballot.closes_at, now)?;
    if ballot.closes_at < *opens_at {
        Ok(())
    } else {
        Err(Problem::invalid(
            "closes_at",
            FieldCause::RegistrationClosesAfterOpening,
        ))
    }
}

pub(super) fn within(field: &str, value: u32, min: u32, max: u32) -> Result<u32, Problem> {
    if (min..=max).contains(&value) {
        return Ok(value);
    }
    let (min, max) = (min.into(), max.into());
    Err(Problem::invalid(field, FieldCause::OutOfRange { min, max }))
}
