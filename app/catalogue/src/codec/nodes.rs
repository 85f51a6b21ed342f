//! Encoding of the placements of all groups.

/// Placements with the numbers of their groups.
pub(super) mod groups {
    use proto::DecodeError;
    use proto::v1::DesiredPlacement;
    use proto::wire::Wire;

    use cluster::members::GroupPlacement;

    pub fn encode(groups: &[(u32, GroupPlacement)]) -> Vec<DesiredPlacement> {
        let groups = groups.iter();
        groups
            .map(|(group, placement)| with_number((group, placement)))
            .collect()
    }

    pub fn with_number((group, placement): (&u32, &GroupPlacement)) -> DesiredPlacement {
        DesiredPlacement {
            group: *group,
            ..placement.encode()
        }
    }

    /// Returns the groups in the order in which they were encoded.
    pub fn decode<G: FromIterator<(u32, GroupPlacement)>>(
        wire: Vec<DesiredPlacement>,
        field: &'static str,
    ) -> Result<G, DecodeError> {
        let groups = wire.into_iter();
        groups
            .map(|wire| Ok((wire.group, Wire::decode(wire, field)?)))
            .collect()
    }
}
