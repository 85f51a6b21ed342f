//! Audit of a [tour](super::tour): the limit per person over all nights, and the shares of the phases (P7).
//!
//! It counts the paid orders of the clients' record, which [`super::verify`] compares with the replicas.

use std::collections::{BTreeMap, BTreeSet};

use api_types::phases::PhaseList;
use ops::verify::online::{OrderOutcome, Promise, VerificationReport};
use serde::Serialize;

use super::client_record::Entry;
use super::stadium::Stadium;
use super::tour::{PHASES, SEATS_PER_BUYER_MAX};

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TourReport {
    /// The most seats that one person has bought.
    pub seats_per_person_max: u64,
    pub people_at_several_nights: usize,
    pub phases: Vec<PhaseReport>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PhaseReport {
    pub name: &'static str,
    pub joined: u64,
    pub admitted: u64,
    /// By night.
    pub sold: Vec<u64>,
    /// The seats of each night that this phase and the earlier ones may sell together.
    pub ceiling: u64,
}

/// `figures`: the organizer's view of the phases, which has to agree with the record.
pub fn audit(
    entries: &[Entry],
    nights: &[String],
    stadium: &Stadium,
    figures: &PhaseList,
    findings: &mut VerificationReport,
) -> TourReport {
    findings.judged(Promise::P7);
    let mut violation = |what: String| findings.add_violation(Promise::P7, what);
    // The seats and the nights of each person, and the seats by phase, night and section.
    let mut people = BTreeMap::<&str, (u64, BTreeSet<&str>)>::new();
    let mut sold = BTreeMap::<(usize, &str, &str), u64>::new();
    for Entry {
        claim, person, room, ..
    } in entries
    {
        if matches!(claim.outcome, OrderOutcome::Paid { .. }) {
            let (seats, nights) = people.entry(person).or_default();
            *seats += claim.seats.count();
            nights.insert(&claim.event);
            let numbered = claim.seats.numbered.iter();
            let numbered = numbered.filter_map(|seat| Some((seat.split_once('-')?.0, 1)));
            let standing = claim.seats.standing.iter();
            for (section, count) in numbered.chain(standing.map(|(name, count)| (&**name, *count))) {
                *sold.entry((*room, &claim.event, section)).or_default() += count;
            }
        }
    }
    for (person, (seats, _)) in &people {
        if *seats > SEATS_PER_BUYER_MAX.into() {
            violation(format!("{person} has {seats} seats, {SEATS_PER_BUYER_MAX} allowed"));
        }
    }
    let sold_in = |phase, night, section| sold.get(&(phase, night, section)).copied().unwrap_or(0);
    let (mut percent, mut phases) = (0, Vec::new());
    for (phase, ((name, _, share), figures)) in PHASES.into_iter().zip(&figures.phases).enumerate() {
        percent = share.map_or(100, |share| percent + u64::from(share));
        let mut report = PhaseReport {
            name,
            joined: figures.registered,
            admitted: figures.admitted,
            sold: vec![0; nights.len()],
            ceiling: 0,
        };
        for section in &stadium.sections {
            let ceiling = (u64::from(section.capacity) - section.blocked.len() as u64) * percent / 100;
            report.ceiling += ceiling;
            for (night, of_night) in nights.iter().zip(&mut report.sold) {
                let (night, section) = (night.as_str(), section.name.as_str());
                *of_night += sold_in(phase, night, section);
                let taken: u64 = (0..=phase).map(|it| sold_in(it, night, section)).sum();
                if taken > ceiling {
                    violation(format!(
                        "{taken} seats in {section} of {night} are sold after the {name}, {ceiling} allowed"
                    ));
                }
            }
        }
        let stated: Vec<u64> = figures.sold.iter().map(|night| night.seats).collect();
        if stated != report.sold {
            let paid = &report.sold;
            violation(format!(
                "the {name} reports {stated:?} sold, and buyers have paid for {paid:?}"
            ));
        }
        phases.push(report);
    }
    TourReport {
        seats_per_person_max: people.values().map(|(seats, _)| *seats).max().unwrap_or(0),
        people_at_several_nights: people.values().filter(|(_, it)| it.len() > 1).count(),
        phases,
    }
}

impl TourReport {
    pub fn lines(&self) -> Vec<String> {
        let phases = self.phases.iter().map(|it| {
            format!(
                "{}: joined {}, admitted {}, sold by night {:?}; with earlier phases at most {} a night",
                it.name, it.joined, it.admitted, it.sold, it.ceiling
            )
        });
        let people = format!(
            "most seats of one person {} (limit {SEATS_PER_BUYER_MAX}), people with tickets for several nights {}",
            self.seats_per_person_max, self.people_at_several_nights
        );
        phases.chain([people]).collect()
    }
}
