//! Measures how evenly a group's voters are spread over zones.
//!
//! A zone can fail as a whole, so the zone with the most voters decides what a group survives: 2-2-1 survives
//! the loss of any zone, 3-1-1 does not. The measure is the sum of the squared number of voters per zone,
//! which is lowest when the voters are spread most evenly.

use std::collections::{BTreeMap, BTreeSet};

use super::Registry;

/// The zone of each node. A node without a zone counts as a zone of its own.
#[derive(Clone, Debug, Default)]
pub struct Zones {
    by_node: BTreeMap<u64, String>,
}

impl Zones {
    pub fn of(registry: &Registry) -> Self {
        let nodes = registry.nodes();
        let by_node = nodes.map(|(node, record)| (node, record.zone.clone()));
        Self {
            by_node: by_node.collect(),
        }
    }

    /// How unevenly these voters are spread over zones; lower is better.
    pub fn skew(&self, voters: &BTreeSet<u64>) -> u64 {
        let mut zones: BTreeMap<&str, u64> = BTreeMap::new();
        let mut without_zone = 0;
        for voter in voters {
            match self.by_node.get(voter).map(String::as_str) {
                Some(zone) if !zone.is_empty() => *zones.entry(zone).or_default() += 1,
                _ => without_zone += 1,
            }
        }
        zones.values().map(|count| count * count).sum::<u64>() + without_zone
    }

    /// Whether replacing the `old` voters by the `new` ones spreads them less evenly although `members` would
    /// allow a better choice. Adding voters always increases the skew, so it is never reported.
    pub fn worsens_skew(&self, old: &BTreeSet<u64>, new: &BTreeSet<u64>, members: &BTreeSet<u64>) -> bool {
        let skew = self.skew(new);
        new.len() <= old.len() && skew > self.skew(old) && skew > self.skew_min(members, new.len())
    }

    /// The lowest skew that `count` of these nodes can have.
    pub fn skew_min(&self, nodes: &BTreeSet<u64>, count: usize) -> u64 {
        let mut chosen = BTreeSet::new();
        for _ in 0..count.min(nodes.len()) {
            let others = nodes.iter().filter(|node| !chosen.contains(*node));
            let next = others.min_by_key(|node| {
                let mut with = chosen.clone();
                with.insert(**node);
                self.skew(&with)
            });
            chosen.extend(next.copied());
        }
        self.skew(&chosen)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::members::NodeRecord;

    #[test]
    fn voters_in_one_zone_add_skew_and_nodes_without_a_zone_do_not() {
        let record = |zone: &str| NodeRecord {
            zone: zone.to_owned(),
            ..NodeRecord::default()
        };
        let nodes = ["a", "a", "a", "b", "c", "", ""];
        let nodes = (1..).zip(nodes.map(record)).collect();
        let registry = Registry::from_parts(nodes, BTreeSet::new(), Default::default());
        let zones = Zones::of(&registry);
        let skew = |nodes: &[u64]| zones.skew(&nodes.iter().copied().collect());
        assert_eq!(skew(&[1, 4, 5]), 3);
        assert_eq!(skew(&[1, 2, 4]), 5);
        assert_eq!(skew(&[6, 7, 1]), 3, "each node without a zone is its own");
        let all = BTreeSet::from([1, 2, 3, 4, 5]);
        assert_eq!(zones.skew_min(&all, 3), 3);
        assert_eq!(zones.skew_min(&all, 5), 11);
    }
}
