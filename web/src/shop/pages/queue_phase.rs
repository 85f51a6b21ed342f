//! The parts of the waiting room that only sale phases have: the form with the access code, and the registration and
//! draw of a ballot.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::queue::{QueueState, QueueStatusAnswer};
use api_types::tours::{Access, MemberCheck, PhaseState, PhaseView};
use catalogue::text;
use ledger::Timestamp;

use super::draw::lost_draw_text;
use super::phases::{button, code_label, has_passed, is_closed_ballot, short_time, terms};
use super::room::{Room, existing_token};
use crate::shop::format::{deadline, number};
use crate::shop::own_path::encode;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{Failure, Refusal, Visitor};
use crate::texts::{PageTexts, TourTexts};

/// The form for joining a phase.
pub(super) struct Entrance {
    pub name: String,
    /// Labels and times.
    pub times: Vec<(&'static str, String)>,
    /// Access, the terms of a ballot, and a pause.
    pub terms: String,
    /// Of the field for the code; `None` if none is needed.
    pub label: Option<&'static str>,
    pub code: String,
    pub button: &'static str,
    /// Why joining was refused.
    pub message: Option<ProblemText>,
    /// A path that helps after the refusal, and the text of its link.
    pub way_out: Option<(String, String)>,
}

impl Entrance {
    pub fn new(visitor: &Visitor, room: &Room, phase: &PhaseView, code: &str) -> Self {
        let r = TourTexts::of(visitor.language);
        let opens = if has_passed(&phase.opens_at, visitor.shop.now()) {
            r.opened
        } else {
            r.opens
        };
        let closes_at = phase.ballot.as_ref().map(|it| &it.closes_at);
        let times = [
            (r.registration_closes, closes_at),
            (opens, Some(&phase.opens_at)),
            (r.ends, phase.ends_at.as_ref()),
        ];
        let times = times.into_iter();
        let terms = terms(visitor.language, phase);
        Self {
            name: phase.name.clone(),
            times: times
                .filter_map(|(label, at)| Some((label, short_time(visitor, &room.event, at?))))
                .collect(),
            terms: match phase.state {
                PhaseState::Paused => {
                    format!("{terms} {}.", PageTexts::of(visitor.language).paused)
                }
                _ => terms,
            },
            label: code_label(r, phase),
            code: code.to_owned(),
            button: button(visitor, phase),
            message: None,
            way_out: None,
        }
    }

    pub fn refused(self, visitor: &Visitor, phase: &PhaseView, refusal: &Refusal) -> Self {
        let r = TourTexts::of(visitor.language);
        // A code that is too long is refused as a field.
        let code = match refusal.code() {
            Some(Code::FIELD_INVALID) => Some(Code::PHASE_CODE_UNKNOWN),
            code => code,
        };
        let usual = problem_text(visitor.language, code);
        let message = match (code, phase.access) {
            (Some(Code::PHASE_CODE_UNKNOWN), _) if !phase.member_checks.is_empty() => {
                let advice = if phase.member_checks.contains(&MemberCheck::Email) {
                    r.member_address_more
                } else {
                    r.member_mismatch_more
                };
                ProblemText::new(r.member_mismatch, advice)
            }
            (Some(Code::PHASE_CODE_UNKNOWN), Access::MemberNumbers) => ProblemText {
                title: r.member_unknown,
                ..usual
            },
            (Some(Code::PHASE_CODE_USED), Access::MemberNumbers) => ProblemText {
                title: r.member_used,
                ..usual
            },
            (Some(Code::VOUCHER_TRIES_MAX), _) => ProblemText::new(r.too_many_tries, r.too_many_tries_more),
            (Some(Code::QUEUE_CLOSED), _) => ProblemText::new(r.phase_sold, ""),
            _ => usual,
        };
        let needs_address = code == Some(Code::PHASE_CODE_UNKNOWN) && phase.member_checks.contains(&MemberCheck::Email);
        let way_out = match refusal.text("phase_id").zip(refusal.text("phase")) {
            Some((id, name)) => Some((path_with_code(id, &self.code), fill(r.to_phase, &[name]))),
            None if needs_address
                || refusal.is_any(&[Code::NOT_ON_LIST, Code::PHASE_CODE_USED, Code::MAILBOX_JOINED]) =>
            {
                Some((other_account_path(&phase.phase_id), r.other_account.to_owned()))
            }
            None => None,
        };
        Self {
            message: Some(message),
            way_out,
            ..self
        }
    }
}

/// The waiting room with its field filled in.
pub(super) fn path_with_code(room: &str, code: &str) -> String {
    match code {
        "" => format!("/e/{room}/queue"),
        code => format!("/e/{room}/queue?code={}", encode(code)),
    }
}

pub(super) fn other_account_path(room: &str) -> String {
    format!("/signin?change=1&return_to=/e/{room}/queue")
}

/// The page after a sign-in whose purpose is to join. It replaces the position that the browser has for another
/// address.
pub(super) fn join_path(room: &str) -> String {
    format!("/e/{room}/queue?join=1")
}

pub(super) fn join_as_other_path(room: &str) -> String {
    format!("/signin?change=1&return_to={}", encode(&join_path(room)))
}

/// The token of a person who has joined in another browser. It is requested only where that cannot add them to the
/// room: without the code that it needs, or after the registration has closed.
pub(super) async fn earlier_token(visitor: &Visitor, room: &Room) -> Result<Option<String>, Failure> {
    let is_safe = |phase: &PhaseView| {
        is_closed_ballot(phase, visitor.shop.now()) || phase.access.needs_code() && visitor.is_signed_in()
    };
    if !room.phase().is_some_and(is_safe) {
        return Ok(None);
    }
    Ok(existing_token(visitor.person()?, &room.id).await?)
}

/// The confirmation for a person who has registered for a ballot.
pub(super) struct Registered {
    pub draw: String,
    pub result: String,
    /// When the registration closes.
    pub until: Option<Timestamp>,
}

impl Registered {
    /// `None` unless the person waits for the closing of a ballot.
    pub fn of(visitor: &Visitor, room: &Room, status: &QueueStatusAnswer) -> Option<Self> {
        let is_undrawn = status.queue_position.is_none() && status.draw_at.is_none();
        let ballot = room
            .ballot()
            .filter(|_| status.state() == QueueState::Waiting && is_undrawn)?;
        let r = TourTexts::of(visitor.language);
        let zone = room.event.about.time_zone.as_deref();
        let time = deadline(visitor.language, &ballot.closes_at, zone);
        Some(Self {
            draw: fill(r.registered_more, &[&time]),
            result: if visitor.shop.state.config.shop.sends_mail {
                format!("{} {}", r.result_by_email, r.result_here)
            } else {
                r.result_here.to_owned()
            },
            until: text::parse_time(&ballot.closes_at),
        })
    }
}

/// The draw of a ballot whose registration has closed. It is empty for other waiting rooms.
#[derive(Default)]
pub(super) struct Drawn {
    /// If a restore or a repair may have lost the draw.
    pub notice: Option<ProblemText>,
    /// Markup: the person's position beside the numbers of participants and winners. `None` before the draw.
    pub position: Option<String>,
}

impl Drawn {
    pub async fn read(visitor: &Visitor, room: &Room, status: &QueueStatusAnswer) -> Result<Self, Refusal> {
        let (language, now) = (visitor.language, visitor.shop.now());
        let has_closed = |phase: &PhaseView| is_closed_ballot(phase, now) || status.queue_position.is_some();
        let Some(ballot) = room.ballot().filter(|_| room.phase().is_some_and(has_closed)) else {
            return Ok(Self::default());
        };
        let call = calls::queue_document(&room.id);
        let document = visitor.caller().send(call).await?;
        let position = status.queue_position.map(|own| {
            let r = TourTexts::of(language);
            // The document can be a second older than the status.
            let people = document.joined.max(own);
            let winners = number(language, people.min(ballot.winners.into()));
            let own = format!("<strong>{}</strong>", number(language, own));
            let position = fill(r.number_of, &[&own, &number(language, people)]);
            format!("{position} {}", fill(r.first_selected, &[&winners]))
        });
        Ok(Self {
            notice: document.lost_draw.map(|it| lost_draw_text(language, it)),
            position,
        })
    }
}
