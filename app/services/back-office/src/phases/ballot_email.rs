//! Content of the email with a person's result in a ballot.

use base::Context;
use base::people::profile::Profile;
use catalogue::{EventRecord, text};
use ledger::events::NEVER;
use ledger::queue::{ClosedRoster, LostDraw};
use ledger::{EventId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill, number};
use sale::email::{Block, Button, Email};
use sale::tickets::words::{event_name, translated};

use crate::texts::BallotMailTexts;

pub(super) struct BallotEmail<'a> {
    pub context: &'a Context,
    pub phase: &'a EventRecord,
    /// The night that gives the tour its name and time zone.
    pub night: &'a EventRecord,
    /// All nights of the tour.
    pub nights: &'a [EventId],
    pub profile: &'a Profile,
    /// From 0.
    pub position: u32,
    /// See [`about_draw`].
    pub about_draw: Vec<Block>,
}

impl BallotEmail<'_> {
    pub fn won(self) -> Email {
        let (language, rules) = (self.profile.language, &self.phase.plan.rules);
        let (t, name) = (BallotMailTexts::of(language), self.name());
        let now = self.context.backend.now();
        let year = self.local(now).civil_date().year();
        let row = |label: &str, at: Timestamp| {
            let at = self.local(at);
            [label.to_owned(), at.with_zone(at.short(language, year))]
        };
        let opens = Some(rules.opens_at).filter(|at| now < *at);
        let ends = rules.phase().map(|it| it.ends_at).filter(|it| *it < NEVER);
        let mut rows = Vec::from_iter(opens.map(|at| row(t.opens_label, at)));
        rows.extend(ends.map(|at| row(t.ends_label, at)));
        let position = u64::from(self.position) + 1;
        rows.push([t.position_label.to_owned(), number(language, position)]);
        let limit = self.night.plan.rules.buyer_seats_max.to_string();
        rows.push([t.limit_label.to_owned(), fill(t.limit, &[&limit])]);
        let [opens, ends] = [opens, ends].map(|at| Some(self.local(at?).deadline(language)));
        let plain = ends.map_or(String::new(), |at| fill(t.ends, &[&at]));
        Email {
            subject: fill(t.won_subject, &[&name]),
            headline: t.won_headline.to_owned(),
            summary: fill(t.won, &[&self.phase.name, &name, &position.to_string()]),
            lead: match &opens {
                Some(at) => fill(t.opens, &[at]),
                None => t.is_open.to_owned(),
            },
            emphasis: opens.unwrap_or_default(),
            ..self.with_details(Block::Facts { rows, plain })
        }
    }

    pub fn lost(self) -> Email {
        let (t, name) = (BallotMailTexts::of(self.profile.language), self.name());
        let position = (self.position + 1).to_string();
        Email {
            subject: fill(t.lost_subject, &[&name]),
            headline: t.lost_headline.to_owned(),
            lead: fill(t.lost, &[&self.phase.name, &name, &position]),
            ..self.with_details(Block::Text(t.lost_more.to_owned()))
        }
    }

    /// The parts that both results have in common. `own` follows the tour.
    fn with_details(self, own: Block) -> Email {
        let (language, phase) = (self.profile.language, self.phase.plan.event);
        let (t, name) = (BallotMailTexts::of(language), self.name());
        let button = self.context.url_of_event(phase).map(|shop| {
            let url = format!("{shop}/e/{}/queue", text::id(phase.0));
            Button {
                label: t.button.to_owned(),
                note: fill(t.sign_in, &[&self.profile.email]),
                plain: fill(t.page, &[&url]),
                url,
            }
        });
        let reason = fill(t.why, &[&self.context.seller(self.night), &name]);
        let tour = Block::Event {
            name,
            when: self.dates().unwrap_or_default(),
            place: translated(self.night, language, &self.phase.name).to_owned(),
        };
        Email {
            button,
            details: [tour, own].into_iter().chain(self.about_draw).collect(),
            reason,
            ..Email::default()
        }
    }

    fn name(&self) -> String {
        event_name(self.night, self.profile.language).to_owned()
    }

    fn local(&self, at: Timestamp) -> LocalTime {
        LocalTime::new(at, &self.night.details.time_zone)
    }

    /// The number of nights with the first and the last date; `None` if no night has a date.
    fn dates(&self) -> Option<String> {
        let (language, backend) = (self.profile.language, &self.context.backend);
        let nights = self.nights.iter().filter_map(|it| backend.event(*it));
        let nights = Vec::from_iter(nights.filter_map(|it| Some((it.details.starts_at?, it))));
        let first = nights.iter().min_by_key(|(at, _)| *at)?;
        let last = nights.iter().max_by_key(|(at, _)| *at)?;
        let [first, last] = [first, last].map(|(at, night)| LocalTime::new(*at, &night.details.time_zone));
        if nights.len() == 1 {
            return Some(first.date_and_clock(language));
        }
        let from = first.short_date(language, last.civil_date().year());
        // No date is in the year 0, so the last one always has its year.
        let (count, until) = (nights.len().to_string(), last.short_date(language, 0));
        let nights = BallotMailTexts::of(language).nights;
        Some(fill(nights, &[&count, &from, &until]))
    }
}

/// The paragraphs on how a lost draw was decided, and on the draw's inputs. A restore can lose every other copy of
/// these.
pub(super) fn about_draw(roster: Option<ClosedRoster>, lost_draw: Option<LostDraw>, language: Language) -> Vec<Block> {
    let t = BallotMailTexts::of(language);
    let decision = match lost_draw {
        Some(LostDraw::Repeated) => Some(t.repeated.to_owned()),
        Some(LostDraw::Redrawn) => Some(t.redrawn.to_owned()),
        Some(LostDraw::Possible) => Some(t.restored.to_owned()),
        Some(LostDraw::Undecided { .. }) | None => None,
    };
    let inputs = roster.map(|it| fill(t.inputs, &[&text::hex(&it.root), &it.round.to_string()]));
    let decision = decision.map(Block::Text).into_iter();
    decision.chain(inputs.map(Block::SmallPrint)).collect()
}
