//! Commands of the scripts for areas. `event` or `publish` installs what `area`, `terms` and `pool` have changed.

use test_ledger::actions::areas::{added, set_capacity};

use super::*;

impl Story {
    pub(super) fn area(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        let sections = &mut self.plan.sections;
        match word {
            // `area 1 5 100 pools 0=4,1=6 until 60s`: shard, capacity, price and terms.
            "area" => {
                let number = |at: usize| rest[at].parse::<u32>().unwrap();
                let mut section = test_ledger::plan::standing(number(0) as u16, number(1), number(2).into());
                set_terms(section.area.insert(added(AreaKind::Admission, &[])), &rest[3..]);
                sections.push(section);
            }
            // `terms s0 for code`
            "terms" => {
                let section = &mut sections[rest[0][1..].parse::<usize>().unwrap()];
                let is_added = section.is_added();
                let area = section.area.get_or_insert(added(AreaKind::Admission, &[]));
                area.is_added = is_added;
                set_terms(area, &rest[1..]);
            }
            // `pool 0 3`: its number and new capacity.
            "pool" => set_capacity(&mut self.plan, rest[0].parse().unwrap(), rest[1].parse().unwrap()),
            "publish" => {
                self.plan.version += 1;
                return self.setting("event", &[]);
            }
            // The available places of each section.
            "left" => {
                let left = (0..).zip(sections.iter()).map(|(number, section)| {
                    let seats = self.world.shard(section.shard).seats();
                    seats.section_counts(self.plan.event)(SectionNo(number))
                        .available
                        .to_string()
                });
                return Some(left.collect::<Vec<_>>().join(" "));
            }
            _ => return None,
        }
        Some(String::new())
    }
}

fn set_terms(area: &mut Area, words: &[&str]) {
    for pair in words.chunks(2) {
        match (pair[0], pair[1]) {
            ("is", "admission") => area.kind = AreaKind::Admission,
            ("is", "extra") => area.kind = AreaKind::Extra,
            ("is", "donation") => area.kind = AreaKind::Donation,
            ("for", "code") => area.audience = Audience::Code,
            ("for", "office") => area.audience = Audience::Office,
            ("for", "nobody") => area.audience = Audience::Closed,
            ("from", time) => area.opens_at = Timestamp(ms(time)),
            ("until", time) => area.ends_at = Timestamp(ms(time)),
            ("pools", pools) => {
                let pools = pools.split(',').map(|it| it.split_once('=').unwrap());
                let pools = pools.map(|(number, capacity)| CapacityPool {
                    number: number.parse().unwrap(),
                    capacity: capacity.parse().unwrap(),
                });
                area.pools = pools.collect();
            }
            other => panic!("no such terms: {other:?}"),
        }
    }
}
