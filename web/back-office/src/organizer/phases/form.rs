//! The form that adds or changes a phase. Its fields have the names of the API's.

use api_types::phases::{GENERATED_CODES_MAX, PhaseChange, PhaseDetails, PhaseRequest};
use api_types::problem::{Code, FieldCause};
use api_types::tours::{Access, BallotTerms};
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::limits::WAITING_ROOM_BUYERS_MAX;
use locale::format::{fill, number};
use web::shop::{Language, Refusal};

use crate::organizer::amounts;
use crate::organizer::causes::event_refusal;
use crate::organizer::form_state::FormState;
use crate::organizer::limits::{RATE_MAX, count};
use crate::organizer::times::{from_field, to_field};
use crate::texts::{OrganizerTexts, TimelineTexts};

pub const ACCESS: [(&str, Access); 6] = [
    ("everybody", Access::Everybody),
    ("shared_code", Access::SharedCode),
    ("generated_codes", Access::GeneratedCodes),
    ("listed_codes", Access::ListedCodes),
    ("member_numbers", Access::MemberNumbers),
    ("email_addresses", Access::EmailAddresses),
];

/// The form with the settings of a phase.
pub fn of(details: &PhaseDetails, zone: &str) -> FormState {
    let (mut input, phase) = (FormState::default(), &details.phase);
    let access = ACCESS.iter().find(|(_, access)| *access == phase.access);
    input.set("access", access.map_or("", |(value, _)| *value));
    input.set("phase", &phase.phase_id);
    input.set("name", &phase.name);
    input.set("opens_at", to_field(Some(&phase.opens_at), zone));
    input.set("ends_at", to_field(phase.ends_at.as_deref(), zone));
    input.set(
        "share_percent",
        details.share_percent.map_or(String::new(), |it| it.to_string()),
    );
    input.set("admit_per_minute", details.admit_per_minute.to_string());
    input.set("verify_at_turn", if phase.verify_at_turn { "1" } else { "" });
    input.set("code", details.code.clone().unwrap_or_default());
    input.set("codes", details.entries.unwrap_or_default().to_string());
    if let Some(ballot) = &phase.ballot {
        input.set("ballot", "1");
        input.set("closes_at", to_field(Some(&ballot.closes_at), zone));
        input.set("winners", ballot.winners.to_string());
    }
    input
}

fn access(input: &FormState) -> Access {
    let known = ACCESS.iter().find(|(value, _)| input.is("access", value));
    known.map_or(Access::Everybody, |(_, access)| *access)
}

/// Reads the fields that were edited, and notes their errors.
struct Reader<'a> {
    o: &'static OrganizerTexts,
    input: &'a mut FormState,
    /// `None` for a new phase.
    before: Option<&'a FormState>,
    zone: TimeZone,
}

impl Reader<'_> {
    fn text(&self, field: &str) -> Option<String> {
        let text = self.input.text(field);
        let is_edited = self.before.is_none_or(|before| before.text(field) != text);
        is_edited.then(|| text.to_owned())
    }

    fn time(&mut self, field: &str) -> Option<String> {
        let time = from_field(&self.text(field)?, &self.zone);
        if time.is_none() {
            self.input.refuse(field, self.o.no_time);
        }
        time.map(text::time)
    }

    fn count(&mut self, field: &str, max: u64) -> Option<u32> {
        if self.text(field)?.is_empty() {
            self.input.refuse(field, self.o.no_number);
        }
        count(self.o, self.input, field, max)?.try_into().ok()
    }

    /// 0 for an empty field.
    fn share(&mut self, t: &TimelineTexts) -> Option<u8> {
        let text = self.text("share_percent")?;
        let share = amounts::whole(text.trim_end_matches(['%', ' ']));
        let share = share.filter(|it| (1..=100).contains(it));
        if share.is_none() && !text.is_empty() {
            self.input.refuse("share_percent", t.share_invalid);
        }
        Some(share.unwrap_or(0) as u8)
    }
}

/// The edited fields. Those of another access or of a ballot that is not chosen are hidden, so they are left out.
pub fn change(language: Language, input: &mut FormState, before: Option<&FormState>, zone: &str) -> PhaseChange {
    let (access, is_ballot) = (access(input), input.is("ballot", "1"));
    let mut form = Reader {
        o: OrganizerTexts::of(language),
        input,
        before,
        zone: TimeZone::get(zone).unwrap_or(TimeZone::UTC),
    };
    let mut change = PhaseChange {
        name: form.text("name"),
        opens_at: form.time("opens_at"),
        ends_at: if form.input.text("ends_at").is_empty() {
            form.text("ends_at")
        } else {
            form.time("ends_at")
        },
        share_percent: form.share(TimelineTexts::of(language)),
        admit_per_minute: form.count("admit_per_minute", RATE_MAX),
        ..PhaseChange::default()
    };
    match access {
        Access::Everybody if !is_ballot => change.verify_at_turn = form.text("verify_at_turn").map(|it| it == "1"),
        Access::SharedCode => change.code = form.text("code"),
        Access::GeneratedCodes => change.codes = form.count("codes", GENERATED_CODES_MAX.into()),
        _ => {}
    }
    if is_ballot {
        change.closes_at = form.time("closes_at");
        change.winners = form.count("winners", WAITING_ROOM_BUYERS_MAX);
    }
    change
}

/// The request for a new phase. It is incomplete if the form has errors.
pub fn request(language: Language, input: &mut FormState, zone: &str) -> PhaseRequest {
    let fields = change(language, input, None, zone);
    let ballot = fields.closes_at.zip(fields.winners);
    PhaseRequest {
        name: fields.name.unwrap_or_default(),
        opens_at: fields.opens_at.unwrap_or_default(),
        ends_at: fields.ends_at.filter(|it| !it.is_empty()),
        share_percent: fields.share_percent.filter(|it| *it > 0),
        admit_per_minute: fields.admit_per_minute.unwrap_or_default(),
        verify_at_turn: fields.verify_at_turn.unwrap_or_default(),
        access: access(input),
        code: fields.code,
        codes: fields.codes,
        ballot: ballot.map(|(closes_at, winners)| BallotTerms { closes_at, winners }),
    }
}

/// The field that a refusal is about, and the reason.
pub fn explain(language: Language, refusal: &Refusal) -> Option<(&str, String)> {
    let (t, o) = (TimelineTexts::of(language), OrganizerTexts::of(language));
    let Some(field) = refusal.text("field") else {
        let is_full = refusal.is(Code::TRANSITION_ILLEGAL);
        return is_full.then(|| ("name", t.too_many.to_owned()));
    };
    let reason = match (refusal.cause(), field) {
        (_, "name") => t.name_invalid,
        (_, "ballot") => t.no_email,
        (_, "verify_at_turn") => t.cannot_verify_at_turn,
        (None | Some(FieldCause::TextInvalid { .. }), "code") => t.code_invalid,
        (None | Some(FieldCause::AdmissionRateTooHigh { .. }), "admit_per_minute") => o.rate_high,
        (Some(FieldCause::TimeInPast), _) => o.in_past,
        (Some(FieldCause::OutOfRange { min, .. }), "codes" | "winners") => {
            return Some((field, fill(t.only_more, &[&number(language, min)])));
        }
        (Some(_), _) => return Some((field, event_refusal(language, refusal).text)),
        (None, _) => return None,
    };
    Some((field, reason.to_owned()))
}
