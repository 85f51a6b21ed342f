//! Schedule of the nodes' release changes in a simulated rolling upgrade.

/// A change of a node's release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReleaseChange {
    /// Time since the beginning of the sale.
    pub at_ms: u64,
    pub node: usize,
    /// Whether the node returns to the earlier release.
    pub is_return: bool,
}

/// All changes in their order. The last one of each node is its upgrade.
pub fn release_changes(upgrades_ms: &[u64], trials_ms: &[u64]) -> Vec<ReleaseChange> {
    let of_node = |(node, upgrade): (usize, &u64)| {
        let trial = trials_ms.get(node).copied().unwrap_or(0);
        let tried = upgrade.checked_sub(2 * trial).filter(|_| trial > 0);
        let change = |at_ms, is_return| ReleaseChange { at_ms, node, is_return };
        let trial = tried.map(|from| [change(from, false), change(from + trial, true)]);
        trial.into_iter().flatten().chain([change(*upgrade, false)])
    };
    let mut changes: Vec<ReleaseChange> = upgrades_ms.iter().enumerate().flat_map(of_node).collect();
    changes.sort_unstable();
    changes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_tries_the_new_release_before_its_upgrade_if_there_is_time() {
        let changes = release_changes(&[10_000, 4_000, 7_000], &[2_000, 3_000, 0]);
        let changes = changes.iter();
        let changes: Vec<_> = changes
            .map(|change| (change.at_ms, change.node, change.is_return))
            .collect();
        let expected = [
            (4_000, 1, false),
            (6_000, 0, false),
            (7_000, 2, false),
            (8_000, 0, true),
            (10_000, 0, false),
        ];
        assert_eq!(changes, expected);
    }
}
