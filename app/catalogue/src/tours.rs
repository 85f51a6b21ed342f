//! Tours: the checks of a new night or phase, and the rules that the members of a tour derive from each other (ADR 0135).

use std::sync::Arc;

use ledger::events::{ALL_PERCENT, EventPlan, EventRules};
use ledger::limits::NIGHTS_PER_TOUR_MAX;
use ledger::{EventId, Timestamp};

use crate::{Catalogue, CatalogueRejection, DocumentId, EventRecord};

/// The people who may join a phase. The API server checks it on joining.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PhaseAccess {
    SharedCode(String),
    /// Each code follows from the key and its number, from 1 to `count`.
    GeneratedCodes {
        key: [u8; 16],
        count: u32,
    },
    /// The files have hashes of the entries, which are made with the key.
    List {
        kind: ListKind,
        key: [u8; 16],
        files: Vec<AccessFile>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListKind {
    Codes,
    MemberNumbers,
    Emails,
}

/// One upload of a list: a document of sorted hashes, each of 8 bytes, big-endian.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AccessFile {
    pub document: DocumentId,
    pub entries: u32,
    pub uploaded_at: Timestamp,
}

impl PhaseAccess {
    pub fn files(&self) -> &[AccessFile] {
        match self {
            Self::List { files, .. } => files,
            Self::SharedCode(_) | Self::GeneratedCodes { .. } => &[],
        }
    }
}

impl Catalogue {
    /// The nights and phases of a tour that are not archived, by id. It walks all events.
    pub fn tour(&self, tour: EventId) -> impl Iterator<Item = &Arc<EventRecord>> {
        self.events().filter(move |it| it.plan.tour_id() == tour)
    }

    /// Checks that a new event fits its tour, if it has one.
    pub(super) fn check_tour(&self, record: &EventRecord) -> Result<(), CatalogueRejection> {
        let (plan, rules) = (&record.plan, &record.plan.rules);
        if !plan.may_have_tour(rules, true, self.version()) {
            return Err(CatalogueRejection::EventInvalid);
        }
        let Some(tour) = rules.tour.as_ref().filter(|it| it.id != plan.event) else {
            return Ok(());
        };
        let (phases, nights): (Vec<_>, Vec<_>) =
            self.tour(tour.id).partition(|it| it.plan.is_phase());
        let fits = nights.first().is_some_and(|night| {
            let known = &night.plan.rules;
            night.organizer == record.organizer
                && (known.currency, known.claimed_homes) == (rules.currency, rules.claimed_homes)
                && known.tour.as_ref().map(|it| &it.registrars) == Some(&tour.registrars)
        });
        if !fits || !plan.is_phase() && nights.len() >= NIGHTS_PER_TOUR_MAX {
            return Err(CatalogueRejection::EventInvalid);
        }
        let number = |rules: &EventRules| rules.phase().map(|it| it.number);
        match phases
            .iter()
            .find(|it| number(&it.plan.rules) == number(rules))
        {
            Some(other) => Err(CatalogueRejection::VersionConflict {
                version: other.plan.version,
            }),
            None => Ok(()),
        }
    }

    /// Brings the members of a tour in line after a command about `changed`, which was `before`. A member whose rules change
    /// gets a new version, unless the command has given it one.
    pub(super) fn follow_tour(&mut self, changed: EventId, before: Option<&EventPlan>) {
        let after = self.event(changed).map(|it| &it.plan);
        let Some(plan) = after.or(before).filter(|it| it.rules.tour.is_some()) else {
            return;
        };
        let members: Vec<_> = self.tour(plan.tour_id()).cloned().collect();
        let others = members.iter().map(|it| &it.plan);
        let mut nights = others.filter(|it| !it.is_phase() && it.event != changed);
        let limit = |plan: &EventPlan| plan.rules.buyer_seats_max;
        // A new night takes over the limit per person, and a changed limit holds for all nights.
        let seats_max = match before {
            None => nights.next().map(limit),
            Some(before) => after.map(limit).filter(|it| *it != limit(before)),
        };
        let phases = members.iter().map(|it| &it.plan.rules);
        let phases: Vec<_> = phases.filter(|it| it.phase().is_some()).collect();
        for member in &members {
            let (event, rules) = (member.plan.event, &member.plan.rules);
            let derived = derive(rules, &phases, seats_max);
            let has_new_version =
                event == changed && before.is_none_or(|it| it.version != member.plan.version);
            if derived != *rules
                && let Some(version) = member.plan.version.checked_add((!has_new_version).into())
                && self.archive.is_live(event)
                && let Some(record) = self.events.get_mut(&event)
            {
                let plan = &mut Arc::make_mut(record).plan;
                (plan.rules, plan.version) = (derived, version);
            }
        }
    }
}

fn derive(rules: &EventRules, phases: &[&EventRules], seats_max: Option<u16>) -> EventRules {
    let mut rules = rules.clone();
    rules.buyer_seats_max = seats_max.unwrap_or(rules.buyer_seats_max);
    let Some(tour) = &mut rules.tour else {
        return rules;
    };
    match &mut tour.phase {
        Some(phase) => {
            let opened = phases.iter().filter(|it| it.opens_at <= rules.opens_at);
            let shares =
                opened.filter_map(|it| Some(it.phase()?.share_percent.unwrap_or(ALL_PERCENT)));
            phase.ceiling_percent = shares.fold(0, u8::saturating_add).min(ALL_PERCENT);
        }
        None => {
            let running = phases.iter().filter(|it| !it.sale.is_over());
            let ends = running.filter_map(|it| Some(it.phase()?.ends_at));
            tour.phases_until = ends.max().unwrap_or_default();
        }
    }
    rules
}
