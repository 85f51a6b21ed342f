//! Tours: the checks of a new night or phase, and the rules that the members of a tour derive from each other (ADR
//! 0136).

use std::collections::BTreeSet;
use std::sync::Arc;

use ledger::events::{ALL_PERCENT, EventPlan, EventRules, NEVER};
use ledger::limits::NIGHTS_PER_TOUR_MAX;
use ledger::{EventId, Timestamp};

use crate::related::Relation;
use crate::{Catalogue, CatalogueRejection, DocumentId, EventDetails, EventRecord};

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

/// The second column of a list of member numbers. A buyer has to match it, because the numbers alone could be guessed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MemberCheck {
    Email,
    Surname,
    Postcode,
}

/// One upload of a list: a document of sorted hashes, each of 8 bytes, big-endian.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AccessFile {
    pub document: DocumentId,
    pub entries: u32,
    pub uploaded_at: Timestamp,
    /// The value that each hash covers in addition to its member number. Since cluster version 8.
    pub check: Option<MemberCheck>,
}

impl EventDetails {
    /// The checks of all files of a phase's list.
    pub fn member_checks(&self) -> BTreeSet<MemberCheck> {
        let files = self.access.iter().flat_map(PhaseAccess::files);
        files.filter_map(|file| file.check).collect()
    }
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
        self.related(Relation::Tour(tour))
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
        let (phases, nights): (Vec<_>, Vec<_>) = self.tour(tour.id).partition(|it| it.plan.is_phase());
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
        match phases.iter().find(|it| number(&it.plan.rules) == number(rules)) {
            Some(other) => Err(CatalogueRejection::VersionConflict {
                version: other.plan.version,
            }),
            None => Ok(()),
        }
    }

    /// Brings the members of a tour in line after a command about `changed`, which was `before`. A member whose rules
    /// change gets a new version, unless the command has given it one.
    pub(super) fn follow_tour(&mut self, changed: EventId, before: Option<&EventPlan>) {
        let after = self.event(changed).map(|it| &it.plan);
        let Some(plan) = after.or(before).filter(|it| it.rules.tour.is_some()) else {
            return;
        };
        let members: Vec<_> = self.tour(plan.tour_id()).cloned().collect();
        let nights = members
            .iter()
            .filter(|it| !it.plan.is_phase() && it.plan.event != changed);
        let limit = |plan: &EventPlan| plan.rules.buyer_seats_max;
        // A changed limit per person holds for all nights. A new member takes over that of the newest night, because an
        // older one may have been in the archive during a change.
        let seats_max = match before {
            None => nights.max_by_key(|it| it.created_at).map(|it| limit(&it.plan)),
            Some(before) => after.map(limit).filter(|it| *it != limit(before)),
        };
        let phases = members.iter().map(Arc::as_ref);
        let phases: Vec<_> = phases.filter(|it| it.plan.is_phase()).collect();
        for member in &members {
            let (event, rules) = (member.plan.event, &member.plan.rules);
            let derived = derive(member, &phases, seats_max);
            let has_new_version = event == changed && before.is_none_or(|it| it.version != member.plan.version);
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

fn derive(member: &EventRecord, phases: &[&EventRecord], seats_max: Option<u16>) -> EventRules {
    let mut rules = member.plan.rules.clone();
    rules.buyer_seats_max = seats_max.unwrap_or(rules.buyer_seats_max);
    let Some(tour) = &mut rules.tour else {
        return rules;
    };
    tour.sale_ends_at = member.details.sale_end(rules.opens_at).unwrap_or(NEVER);
    match &mut tour.phase {
        Some(phase) => {
            let all = phases.iter().map(|it| &it.plan.rules);
            let opened = all.filter(|it| it.opens_at <= rules.opens_at);
            let shares = opened.filter_map(|it| it.phase()?.share_percent);
            let sum = shares.fold(0, u8::saturating_add).min(ALL_PERCENT);
            phase.ceiling_percent = phase.share_percent.map_or(ALL_PERCENT, |_| sum);
        }
        None => {
            let awaited = phases
                .iter()
                .filter(|it| !it.plan.rules.sale.is_over() || it.details.delays_general_sale);
            let ends = awaited.filter_map(|it| Some(it.plan.rules.phase()?.ends_at));
            tour.phases_until = ends.max().unwrap_or_default();
        }
    }
    rules
}
