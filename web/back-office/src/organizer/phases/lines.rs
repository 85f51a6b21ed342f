//! Phases and nights in words. Times are those at the venue of the event whose page shows them.

use api_types::events::SaleState::{Cancelled, Closed, Open, Paused, Scheduled, SoldOut};
use api_types::phases::{PhaseDetails, PhaseList, PhaseWarning};
use api_types::queue::LostDrawState;
use api_types::tours::{Access, NightView, PhaseState};
use catalogue::text;
use ledger::Timestamp;
use locale::format::fill;
use web::shop::Language;
use web::shop::format::{deadline, number};

use crate::organizer::all_dates::date_label;
use crate::texts::{OrganizerTexts, TimelineTexts};

pub struct PhaseLine {
    pub details: PhaseDetails,
    pub state: &'static str,
    pub when: String,
    /// Sentences about access, ballot, share and rate.
    pub terms: Vec<String>,
    pub warnings: Vec<String>,
    /// People, each number with its label.
    pub people: [(String, &'static str); 3],
    /// The name of each night, its sold tickets, and the seats that the phase can sell.
    pub nights: Vec<[String; 3]>,
    /// The id and the description of each file.
    pub files: Vec<(String, String)>,
    /// Whether the nights' own sale waits for this phase only.
    is_last: bool,
}

pub struct NightLine {
    pub id: String,
    pub when: String,
    pub place: String,
    pub sale: String,
}

pub fn access_name(t: &TimelineTexts, access: Access) -> &'static str {
    match access {
        Access::Everybody => t.everybody,
        Access::SharedCode => t.shared_code,
        Access::GeneratedCodes => t.generated_codes,
        Access::ListedCodes => t.listed_codes,
        Access::MemberNumbers => t.member_numbers,
        Access::EmailAddresses => t.email_addresses,
    }
}

fn night_date(language: Language, night: &NightView) -> String {
    date_label(language, night.starts_at.as_deref(), night.time_zone.as_deref())
}

/// Whether the nights' own sale waits for a phase.
fn is_awaited(details: &PhaseDetails) -> bool {
    details.phase.state != PhaseState::Ended || details.delays_general_sale
}

impl PhaseLine {
    pub fn all(language: Language, zone: Option<&str>, list: &PhaseList) -> Vec<Self> {
        let line = |details| Self::of(language, zone, list, details);
        list.phases.iter().map(line).collect()
    }

    fn of(language: Language, zone: Option<&str>, list: &PhaseList, details: &PhaseDetails) -> Self {
        let (t, phase) = (TimelineTexts::of(language), &details.phase);
        let time = |at: &str| deadline(language, at, zone);
        let count = |count: u64| number(language, count);
        let nights = list.nights.iter().zip(&details.sold).zip(&phase.available);
        let files = details.files.iter().map(|file| {
            let words = fill(t.file, &[&count(file.entries.into()), &time(&file.uploaded_at)]);
            (file.file_id.clone(), words)
        });
        let mut others = list.phases.iter().filter(|it| it.phase.number != phase.number);
        Self {
            state: match phase.state {
                PhaseState::Scheduled if phase.ballot.is_some() => t.registering,
                PhaseState::Scheduled => t.scheduled,
                PhaseState::RegistrationClosed => t.registration_closed,
                PhaseState::Open => t.open,
                PhaseState::Paused => t.paused,
                PhaseState::Ended => t.ended,
            },
            when: match &phase.ends_at {
                Some(end) => fill(t.from_until, &[&time(&phase.opens_at), &time(end)]),
                None => fill(t.from, &[&time(&phase.opens_at)]),
            },
            terms: terms(language, zone, details),
            warnings: details.warnings.iter().map(|it| warning(t, list, it)).collect(),
            people: [
                (count(details.registered), t.registered),
                (count(details.waiting), t.waiting),
                (count(details.admitted), t.admitted),
            ],
            nights: nights
                .map(|((night, sold), left)| [night_date(language, night), count(sold.seats), count(left.seats)])
                .collect(),
            files: files.collect(),
            is_last: is_awaited(details) && !others.any(is_awaited),
            details: details.clone(),
        }
    }

    pub fn has_ended(&self) -> bool {
        self.details.phase.state == PhaseState::Ended
    }

    pub fn is_paused(&self) -> bool {
        self.details.phase.state == PhaseState::Paused
    }

    /// Whether the ballot waits for a decision about a draw that a restore or a repair may have lost.
    pub fn is_undecided(&self) -> bool {
        self.details.lost_draw == Some(LostDrawState::Undecided) && !self.has_ended()
    }

    pub fn has_generated_codes(&self) -> bool {
        self.details.phase.access == Access::GeneratedCodes
    }

    /// The number of winners, if the draw has taken place and further people can be admitted.
    pub fn winners_so_far(&self, now: &Timestamp) -> Option<u32> {
        let ballot = self.details.phase.ballot.as_ref()?;
        let is_drawn = text::parse_time(&ballot.closes_at).is_some_and(|at| at <= *now);
        let has_others = self.details.registered > u64::from(ballot.winners);
        (is_drawn && has_others && !self.has_ended() && !self.is_undecided()).then_some(ballot.winners)
    }

    pub fn close_question(&self, t: &TimelineTexts) -> String {
        fill(t.close_question, &[&self.details.phase.name])
    }

    pub fn start_question(&self, t: &TimelineTexts) -> String {
        self.with_consequence(t, fill(t.start_question, &[&self.details.phase.name]))
    }

    pub fn delete_question(&self, t: &TimelineTexts) -> String {
        self.with_consequence(t, fill(t.delete_question, &[&self.details.phase.name]))
    }

    fn with_consequence(&self, t: &TimelineTexts, question: String) -> String {
        if self.is_last {
            format!("{question} {}", t.starts_own_sale)
        } else {
            question
        }
    }
}

fn terms(language: Language, zone: Option<&str>, details: &PhaseDetails) -> Vec<String> {
    let (t, phase) = (TimelineTexts::of(language), &details.phase);
    let count = |count: u32| number(language, count.into());
    let which = details.code.clone().or(details.entries.map(count));
    let which = which.map_or(String::new(), |it| format!(" ({it})"));
    let mut terms = vec![fill(
        t.access_is,
        &[&format!("{}{which}", access_name(t, phase.access))],
    )];
    if let Some(ballot) = &phase.ballot {
        let closes = deadline(language, &ballot.closes_at, zone);
        terms.push(fill(t.ballot_is, &[&closes, &count(ballot.winners)]));
    }
    if details.delays_general_sale {
        terms.push(t.closed_early.to_owned());
    }
    match details.lost_draw {
        Some(LostDrawState::Repeated) => terms.push(t.draw_repeated.to_owned()),
        Some(LostDrawState::Redrawn) => terms.push(t.draw_redrawn.to_owned()),
        Some(LostDrawState::Possible) => terms.push(t.draw_restored.to_owned()),
        Some(LostDrawState::Undecided) | None => {}
    }
    if details.emails_due > 0 {
        terms.push(fill(t.emails_due, &[&number(language, details.emails_due)]));
    }
    terms.push(match details.share_percent {
        None => t.all_seats.to_owned(),
        Some(share) if share == phase.ceiling_percent => fill(t.share_is, &[&share.to_string()]),
        Some(share) => fill(
            t.share_and_rest,
            &[&share.to_string(), &phase.ceiling_percent.to_string()],
        ),
    });
    terms.push(fill(t.rate_is, &[&count(details.admit_per_minute)]));
    terms
}

fn warning(t: &TimelineTexts, list: &PhaseList, warning: &PhaseWarning) -> String {
    match warning {
        PhaseWarning::Overlaps { number } => {
            let other = list.phases.iter().find(|it| it.phase.number == *number);
            fill(t.overlaps, &[other.map_or("", |it| it.phase.name.as_str())])
        }
        PhaseWarning::NoSeats => t.no_seats.to_owned(),
        PhaseWarning::NoList => t.no_list.to_owned(),
        PhaseWarning::DelaysGeneralSale => t.delays_own_sale.to_owned(),
    }
}

impl NightLine {
    pub fn of(language: Language, zone: Option<&str>, now: Timestamp, night: &NightView) -> Self {
        let (t, o) = (TimelineTexts::of(language), OrganizerTexts::of(language));
        let sale = match (night.sale(), &night.own_sale_at) {
            (Paused, _) => o.paused.to_owned(),
            (Closed, _) => o.closed.to_owned(),
            (Cancelled, _) => o.cancelled.to_owned(),
            (SoldOut, _) => o.sold_out.to_owned(),
            (Scheduled | Open, None) => t.no_own_sale.to_owned(),
            (Scheduled | Open, Some(at)) if text::parse_time(at) > Some(now) => {
                fill(t.own_sale_from, &[&deadline(language, at, zone)])
            }
            (Scheduled | Open, Some(_)) => o.open.to_owned(),
        };
        Self {
            id: night.event_id.clone(),
            when: night_date(language, night),
            place: format!("{}, {}", night.name, night.venue),
            sale,
        }
    }
}
