//! Commands about events. An event is created once, its rules are changed by compare-and-swap on its version,
//! and each shard's confirmed version is recorded.

use std::collections::BTreeSet;
use std::sync::Arc;

use ledger::events::{EventPlan, EventRules, Layout, Sale, SectionPlan};
use ledger::limits::{SEATS_PER_CLUSTER_MAX, SEATS_PER_EVENT_MAX, SEATS_PER_ORGANIZER_MAX, SECTIONS_PER_EVENT_MAX};
use ledger::{EventId, ShardId, Timestamp};
use people::shares::Usage;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection, ChangeDetails, CorrectEvent};
use super::records::EventRecord;
use crate::{EventDetails, ProductionId, version};
use cluster::route::Router;

impl Catalogue {
    pub(super) fn create_event(&mut self, record: &EventRecord) -> CatalogueOutcome {
        let router = self.router().ok_or(CatalogueRejection::NoShards)?;
        if let Some(known) = self.events.get(&record.plan.event) {
            let is_same_request = self.version() >= version::CORRECTIONS
                && known.request_hash.is_some()
                && known.request_hash == record.request_hash;
            if !is_same_request && !is_repetition(known, record) {
                return Err(CatalogueRejection::EventExistsWithDifferentContent);
            }
            return Ok(CatalogueAcceptance::EventSaved {
                version: known.plan.version,
            });
        }
        if self.events.len() >= self.capacity.events {
            return Err(CatalogueRejection::EventsMax);
        }
        if !is_valid(record, router) {
            return Err(CatalogueRejection::EventInvalid);
        }
        self.check_tour(record)?;
        if !self.has_documents(&record.details) {
            return Err(CatalogueRejection::DocumentUnknown);
        }
        self.check_date(record.plan.event, &record.venue, &record.details)?;
        self.check_slugs(record.plan.event, &record.details.slugs)?;
        if self.version() >= version::EVENTS_DELETED {
            if self.is_deleted(record.plan.event) {
                return Err(CatalogueRejection::EventWasDeleted);
            }
            self.check_totals(record)?;
            self.check_share(record)?;
        }
        self.check_translations(record.organizer, record.details.translation_bytes())?;
        self.events.insert(record.plan.event, Arc::new(record.clone()));
        Ok(CatalogueAcceptance::EventSaved {
            version: record.plan.version,
        })
    }

    /// Whether another date of the event's production begins at the same time in the same hall, and is not cancelled.
    /// Both would sell the same seats.
    pub fn has_same_date(&self, event: EventId, venue: &str, details: &EventDetails) -> bool {
        let production = details.production.unwrap_or(ProductionId(event.0));
        let is_same = |other: &Arc<EventRecord>| {
            other.production() == production
                && other.plan.event != event
                && other.plan.rules.sale != Sale::Cancelled
                && (other.details.starts_at, other.details.chart) == (details.starts_at, details.chart)
                && other.venue == venue
        };
        details.starts_at.is_some() && self.events.values().any(is_same)
    }

    fn check_date(&self, event: EventId, venue: &str, details: &EventDetails) -> Result<(), CatalogueRejection> {
        if self.version() >= version::DATES_UNIQUE && self.has_same_date(event, venue, details) {
            Err(CatalogueRejection::DateExists)
        } else {
            Ok(())
        }
    }

    /// Checks the limits on seats and sections of all events together. Every node keeps every event in memory.
    fn check_totals(&self, record: &EventRecord) -> Result<(), CatalogueRejection> {
        let seats = numbered_seats(record);
        let max = SEATS_PER_EVENT_MAX;
        if seats > max {
            return Err(CatalogueRejection::EventSeatsMax { max });
        }
        let (mut organizer, mut cluster, mut sections) = (seats, seats, record.plan.sections.len());
        for known in self.events.values() {
            let seats = numbered_seats(known);
            cluster += seats;
            sections += known.plan.sections.len();
            if known.organizer == record.organizer {
                organizer += seats;
            }
        }
        if organizer > SEATS_PER_ORGANIZER_MAX {
            let max = SEATS_PER_ORGANIZER_MAX;
            return Err(CatalogueRejection::OrganizerSeatsMax { max });
        }
        if cluster > SEATS_PER_CLUSTER_MAX {
            let max = SEATS_PER_CLUSTER_MAX;
            return Err(CatalogueRejection::ClusterSeatsMax { max });
        }
        if sections > self.capacity.sections {
            let max = self.capacity.sections as u64;
            return Err(CatalogueRejection::ClusterSectionsMax { max });
        }
        Ok(())
    }

    /// Checks that the house of a new event leaves events and sections for other houses.
    fn check_share(&self, record: &EventRecord) -> Result<(), CatalogueRejection> {
        let usage = |amount: fn(&EventRecord) -> usize| {
            let all = self.events.values().map(Arc::as_ref).chain([record]);
            let own = all.clone().filter(|event| event.organizer == record.organizer);
            Usage {
                own: own.map(amount).sum(),
                total: all.map(amount).sum(),
            }
        };
        let (events, sections) = (usage(|_| 1), usage(|event| event.plan.sections.len()));
        let is_allowed = self.allows(events, self.capacity.events) && self.allows(sections, self.capacity.sections);
        is_allowed.then_some(()).ok_or(CatalogueRejection::HouseShareMax)
    }

    /// Checks that a house can add this many bytes to the translations of its events.
    fn check_translations(&self, house: u128, added: usize) -> Result<(), CatalogueRejection> {
        if added == 0 {
            return Ok(());
        }
        let mut usage = Usage {
            own: added,
            total: added,
        };
        for event in self.events.values() {
            let bytes = event.details.translation_bytes();
            usage.total += bytes;
            if event.organizer == house {
                usage.own += bytes;
            }
        }
        let size = self.capacity.translation_bytes;
        (usage.total <= size && self.allows(usage, size))
            .then_some(())
            .ok_or(CatalogueRejection::TranslationsMax)
    }

    pub(super) fn delete_event(&mut self, event: EventId, expected: u64) -> CatalogueOutcome {
        let Some(record) = self.events.get(&event) else {
            return if self.is_deleted(event) {
                Ok(CatalogueAcceptance::EventDeleted)
            } else {
                Err(CatalogueRejection::EventUnknown)
            };
        };
        let version = record.plan.version;
        if version != expected {
            return Err(CatalogueRejection::VersionConflict { version });
        }
        if !record.plan.rules.sale.is_over() {
            return Err(CatalogueRejection::EventOnSale);
        }
        let house = record.organizer;
        let deleted = self.deleted_by_house.get(&house).map_or(1, |count| count + 1);
        let usage = Usage {
            own: deleted as usize,
            total: self.deleted.len() + 1,
        };
        let size = self.capacity.deleted_events;
        if usage.total > size || !self.allows(usage, size) {
            return Err(CatalogueRejection::EventsMax);
        }
        if self.version() >= version::HOUSE_SHARES {
            self.deleted_by_house.insert(house, deleted);
        }
        self.remove_event(event);
        self.deleted.insert(event);
        Ok(CatalogueAcceptance::EventDeleted)
    }

    /// Removes an event that is deleted or archived.
    pub(super) fn remove_event(&mut self, event: EventId) -> Option<Arc<EventRecord>> {
        self.installed.retain(|(installed, _), _| *installed != event);
        self.archive.restored.remove(&event);
        self.expectations.remove(&event);
        self.repairs.paused.remove(&event);
        self.resale_watches.remove(&event);
        let record = self.events.remove(&event)?;
        self.relations.remove(&record);
        self.drop_settlement_mails(event, record.plan.tour_id());
        Some(record)
    }

    pub(super) fn change_rules(&mut self, event: EventId, expected: u64, rules: &EventRules) -> CatalogueOutcome {
        let cluster_version = self.version();
        let record = self.events.get_mut(&event).ok_or(CatalogueRejection::EventUnknown)?;
        let version = record.plan.version;
        if follows(version, expected) && record.plan.rules == *rules {
            return Ok(CatalogueAcceptance::EventSaved { version });
        }
        if version != expected {
            return Err(CatalogueRejection::VersionConflict { version });
        }
        if !record.plan.may_have_tour(rules, false, cluster_version) {
            return Err(CatalogueRejection::EventInvalid);
        }
        let version = next(version)?;
        // A closed sale has no other state to return to, so saving its rules unchanged ends the pause of a repair.
        let stays_paused = rules.sale == Sale::Paused
            || (cluster_version >= crate::version::REPAIR_PAUSES
                && rules.sale == Sale::Closed
                && record.plan.rules != *rules);
        let record = Arc::make_mut(record);
        record.plan.rules = rules.clone();
        record.plan.version = version;
        if !stays_paused {
            self.repairs.paused.remove(&event);
        }
        Ok(CatalogueAcceptance::EventSaved { version })
    }

    pub(super) fn change_details(&mut self, change: &ChangeDetails) -> CatalogueOutcome {
        self.replace_details(change, None)
    }

    /// `corrected` are the sections that the same command stores.
    fn replace_details(&mut self, change: &ChangeDetails, corrected: Option<&[SectionPlan]>) -> CatalogueOutcome {
        let known = self.events.get(&change.event);
        let known = known.ok_or(CatalogueRejection::EventUnknown)?;
        let version = known.plan.version;
        let is_present = (&known.name, &known.venue, &known.details) == (&change.name, &change.venue, &change.details);
        if follows(version, change.expected) && is_present {
            return Ok(CatalogueAcceptance::EventSaved { version });
        }
        if version != change.expected {
            return Err(CatalogueRejection::VersionConflict { version });
        }
        // The sections were made from the hall plan, and prices are those of the ticket types.
        let (before, after) = (&known.details, &change.details);
        let sections = corrected.unwrap_or(&known.plan.sections);
        let has_prices = |it: &SectionPlan| it.type_prices.len() + 1 == after.ticket_types.len();
        let types_fit = before.ticket_types == after.ticket_types
            || (self.version() >= version::PRODUCTIONS
                && after.keeps_ticket_types(before)
                && sections.iter().all(has_prices));
        if before.chart != after.chart || !types_fit || !after.has_valid_blocks(sections) {
            return Err(CatalogueRejection::EventInvalid);
        }
        if !self.has_documents(after) {
            return Err(CatalogueRejection::DocumentUnknown);
        }
        if after.starts_at != before.starts_at {
            self.check_date(change.event, &change.venue, after)?;
        }
        self.check_slugs(change.event, &after.slugs)?;
        let added = after.translation_bytes().saturating_sub(before.translation_bytes());
        self.check_translations(known.organizer, added)?;
        let version = next(version)?;
        let record = self.event_mut(change.event)?;
        record.name.clone_from(&change.name);
        record.venue.clone_from(&change.venue);
        record.details = change.details.clone();
        let notice = &mut record.plan.rules.notice;
        *notice = notice.saturating_add(change.is_announced.into());
        follow_details(record);
        record.plan.version = version;
        Ok(CatalogueAcceptance::EventSaved { version })
    }

    /// Follows a reset of the clock: what an event has replaced at a later time counts as replaced at `to`, because it
    /// would otherwise apply to new orders. The events keep their versions, because their plans do not change.
    pub fn rewind_histories(&mut self, to: Timestamp) {
        if self.version() < version::HISTORIES_REWOUND {
            return;
        }
        self.revision.0 += 1;
        for record in self.events.values_mut() {
            let deadlines = record.details.earlier_deadlines.iter().map(|it| it.until);
            let facts = record.details.earlier_facts.iter().map(|it| it.until);
            if deadlines.chain(facts).any(|until| until > to) {
                let details = &mut Arc::make_mut(record).details;
                let deadlines = details.earlier_deadlines.iter_mut().map(|it| &mut it.until);
                for until in deadlines.chain(details.earlier_facts.iter_mut().map(|it| &mut it.until)) {
                    *until = to.min(*until);
                }
            }
        }
    }

    fn event_mut(&mut self, event: EventId) -> Result<&mut EventRecord, CatalogueRejection> {
        let record = self.events.get_mut(&event);
        record.map(Arc::make_mut).ok_or(CatalogueRejection::EventUnknown)
    }

    pub(super) fn correct_event(&mut self, correction: &CorrectEvent) -> CatalogueOutcome {
        let CorrectEvent {
            change,
            rules,
            sections,
        } = correction;
        let known = self.events.get(&change.event);
        let known = known.ok_or(CatalogueRejection::EventUnknown)?;
        let before = &known.plan;
        let plan = EventPlan {
            event: before.event,
            version: before.version,
            rules: EventRules {
                notice: before.rules.notice,
                invoice_facts: before.rules.invoice_facts,
                after_sale: before.rules.after_sale,
                ..rules.clone()
            },
            sections: sections.clone(),
        };
        let is_repetition = follows(before.version, change.expected) && plan == *before;
        // Below this version, a correction with unchanged details overwrites a concurrent change and keeps its version
        // number.
        if !is_repetition && before.version != change.expected && self.version() >= version::CORRECTIONS_CONFLICT {
            let version = before.version;
            return Err(CatalogueRejection::VersionConflict { version });
        }
        if !is_repetition && before.version == change.expected && !plan.corrects(before, self.version()) {
            return Err(CatalogueRejection::EventInvalid);
        }
        let names = change.details.section_names(&known.section_names, sections.len());
        let names = names.filter(|it| it.iter().collect::<BTreeSet<_>>().len() == it.len());
        if !is_repetition && sections.len() > before.sections.len() {
            self.check_added_sections(known, sections.len() - before.sections.len())?;
        }
        let names = names.ok_or(CatalogueRejection::EventInvalid)?;
        let saved = self.replace_details(change, Some(sections))?;
        if !is_repetition {
            let record = self.event_mut(change.event)?;
            record.section_names = names;
            record.plan.rules = EventRules {
                notice: record.plan.rules.notice,
                ..plan.rules
            };
            follow_details(record);
            record.plan.sections = plan.sections;
        }
        Ok(saved)
    }

    fn check_added_sections(&self, record: &EventRecord, added: usize) -> Result<(), CatalogueRejection> {
        let mut usage = Usage {
            own: added,
            total: added,
        };
        for event in self.events.values() {
            usage.total += event.plan.sections.len();
            if event.organizer == record.organizer {
                usage.own += event.plan.sections.len();
            }
        }
        let max = self.capacity.sections;
        if usage.total > max {
            return Err(CatalogueRejection::ClusterSectionsMax { max: max as u64 });
        }
        self.allows(usage, max)
            .then_some(())
            .ok_or(CatalogueRejection::HouseShareMax)
    }

    pub(super) fn record_installed(&mut self, event: EventId, shard: ShardId, version: u64) -> CatalogueOutcome {
        if !self.events.contains_key(&event) {
            return Err(CatalogueRejection::EventUnknown);
        }
        let known = self.installed.entry((event, shard)).or_insert(version);
        *known = version.max(*known);
        Ok(CatalogueAcceptance::InstallRecorded)
    }
}

/// Whether `version` results from one change of version `expected`.
fn follows(version: u64, expected: u64) -> bool {
    version.checked_sub(1) == Some(expected)
}

fn next(version: u64) -> Result<u64, CatalogueRejection> {
    version.checked_add(1).ok_or(CatalogueRejection::EventInvalid)
}

/// Takes over the rules that follow from what people read.
fn follow_details(record: &mut EventRecord) {
    let facts = record.details.invoiced_before.len();
    record.plan.rules.invoice_facts = u8::try_from(facts).unwrap_or(u8::MAX);
    record.plan.rules.after_sale = record.details.after_sale;
}

/// Seats that take memory. Places in standing sections are only counted.
pub(super) fn numbered_seats(record: &EventRecord) -> u64 {
    let sections = record.plan.sections.iter();
    let seated = sections.filter(|section| matches!(section.layout, Layout::Seated(_)));
    seated.map(|section| u64::from(section.layout.capacity())).sum()
}

/// Whether `record` comes from the request that created `known`, by the rules before corrections. Rules are not
/// compared, because they may have changed since; the request's hash covers them.
fn is_repetition(known: &EventRecord, record: &EventRecord) -> bool {
    (known.request_hash.is_none() || known.request_hash == record.request_hash)
        && known.name == record.name
        && known.venue == record.venue
        && known.section_names == record.section_names
        && known.plan.sections == record.plan.sections
}

pub(super) fn is_valid(record: &EventRecord, router: Router) -> bool {
    let sections = &record.plan.sections;
    let names: BTreeSet<&String> = record.section_names.iter().collect();
    sections.is_empty() == record.plan.is_phase()
        && sections.len() <= SECTIONS_PER_EVENT_MAX
        && record.section_names.len() == sections.len()
        && names.len() == sections.len()
        && record.details.has_valid_blocks(sections)
        && sections
            .iter()
            .all(|section| (1..=router.count()).contains(&section.shard.0))
}
