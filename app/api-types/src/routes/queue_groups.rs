//! Routes of the groups of a waiting room.

rows! { queue_groups_rows:
    /// The 20 largest groups of a waiting room, and its exempt domains. The id is that of an event or a sale phase.
    ///
    /// A phase needs the right for all nights. The answer is `QUEUE_NONE` if there is no waiting room, or one without
    /// groups.
    queue_groups_list(id): GET "/api/v1/events/{id}/queue/groups" -> 200 queue_groups::QueueGroups {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::queue_groups::list(caller, id),
    }
    /// Exempts a domain from the limit for groups, or takes that back, until the roster closes. Repeating it has no
    /// effect.
    ///
    /// A refused `domain` has a `reason`: `invalid`, `public_suffix` for an ending such as `co.uk`, or `no_group` for a
    /// listed provider or university.
    queue_groups_change(id): PATCH "/api/v1/events/{id}/queue/groups", json queue_groups::QueueGroupChange -> 200 queue_groups::QueueGroup {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::queue_groups::change(caller, audit, id, json),
    }
}
