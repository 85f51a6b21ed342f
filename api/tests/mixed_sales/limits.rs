//! The limits of the sale, counted from the lines of the recorded orders.

use std::collections::{BTreeMap, BTreeSet};

use super::record::{Place, Record};
use super::sale::{CAPACITY, NIGHTS, PARKING_CAPACITY, TICKETS_MAX, TIER_QUANTITY};
use super::{Property, Violation};

const EARLY: &str = "Weekend";
const REGULAR: &str = "Weekend – Regular";
const LATE: &str = "Weekend – Late";

/// The sections that share a maximum at each night. Clerks cannot exceed it either.
const CAPACITIES: [(Property, &[&str], usize); 7] = [
    (Property::Section, &["Stand"], CAPACITY),
    (Property::Section, &["Lawn"], CAPACITY),
    (Property::Day, &["Friday", EARLY, REGULAR, LATE], CAPACITY),
    (Property::Day, &["Saturday", EARLY, REGULAR, LATE], CAPACITY),
    (Property::Tier, &[EARLY], TIER_QUANTITY),
    (Property::Tier, &[REGULAR], TIER_QUANTITY),
    (Property::Extra, &["Parking"], PARKING_CAPACITY),
];

/// The valid and held places among those that match. A hold can be for a listed ticket, and the two are then one place.
fn taken(record: &Record, matches: impl Fn(&Place<'_>) -> bool) -> usize {
    let (mut valid, mut held, mut listed) = (0, 0_usize, 0);
    for place in record.places().filter(matches) {
        match place.ticket {
            Some(_) => valid += 1,
            None => held += 1,
        }
        listed += usize::from(record.is_listed(&place));
    }
    valid + held.saturating_sub(listed)
}

/// Returns the kinds of limits that are reached. `ceiling_percent` is the sum of the shares of the phases so far.
pub fn check(record: &Record, ceiling_percent: usize) -> Result<BTreeSet<Property>, Violation> {
    let mut reached = BTreeSet::new();
    let mut require = |property, count: usize, max: usize, name: &dyn std::fmt::Debug| {
        reached.extend((count == max).then_some(property));
        (count <= max).then_some(()).ok_or_else(|| Violation {
            property,
            detail: format!("{name:?} has {count} places, and a limit of {max}"),
        })
    };
    for night in 0..NIGHTS {
        for (property, sections, capacity) in CAPACITIES {
            let is_member =
                |it: &Place<'_>| it.order.content.night == night && sections.contains(&it.line.section.as_str());
            let name = (night, sections);
            require(property, taken(record, is_member), capacity, &name)?;
            if matches!(property, Property::Section | Property::Day) && ceiling_percent < 100 {
                let online = taken(record, |it| is_member(it) && it.order.admission.is_some());
                let ceiling = capacity * ceiling_percent / 100;
                require(Property::Share, online, ceiling, &name)?;
            }
        }
    }
    let mut counts = BTreeMap::<(Property, usize), usize>::new();
    for place in record.places().filter(|it| !it.line.is_extra()) {
        let (Some(admission), Some(buyer)) = (place.order.admission, place.order.buyer) else {
            continue;
        };
        let holder = record.recipient(&place).unwrap_or(buyer);
        for key in [(Property::Admission, admission), (Property::Person, holder)] {
            *counts.entry(key).or_default() += 1;
        }
    }
    for (key, count) in counts {
        require(key.0, count, TICKETS_MAX, &key)?;
    }
    Ok(reached)
}
