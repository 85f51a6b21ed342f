//! Routes of waiting lists.

rows! { standby_rows:
    /// Whether an event has a waiting list that is open.
    standby_show(id): GET "/api/v1/events/{id}/standby" -> 200 standby::StandbyView {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        response: handlers::standby::standby_show(id),
        cached: true,
    }
    /// Adds the caller to the waiting list of a sold-out event or area. A repeated request changes the requested
    /// tickets, and keeps the position.
    standby_join(id): POST "/api/v1/events/{id}/standby", json standby::StandbyRequest -> 201 standby::StandbyEntryView {
        // The summary of an archived event is enough.
        access: BUYERS, load: Join, scope: Live, domain: Event, key: Bound, body: SMALL,
        answer: services::after_sale::standby::join::join(caller, id, json),
    }
    /// Removes the caller from the waiting list, and releases the seats that are reserved for them. Repeating it
    /// changes nothing.
    standby_leave(id): DELETE "/api/v1/events/{id}/standby" -> 204 () {
        access: BUYERS, load: NeverShed, scope: Event, domain: Event, key: Unbound, body: SMALL,
        answer: services::after_sale::standby::join::leave(caller, id),
    }
    /// The caller's entries on waiting lists.
    standby_own(): GET "/api/v1/standby" -> 200 standby::StandbyEntries {
        access: BUYERS, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::after_sale::standby::join::own(caller),
    }
    /// The size of an event's waiting list, and the outcome of its offers.
    ///
    /// With `list_from`, the answer has up to 100 people.
    standby_figures(id): GET "/api/v1/events/{id}/standby/figures" query standby::FiguresQuery -> 200 standby::StandbyFigures {
        access: EVENT_READERS "`figures`; with `list_from` also `people`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::standby::manage::figures(caller, id, query),
    }
    /// Closes or opens the waiting list, or changes how long offers are valid.
    standby_change(id): PATCH "/api/v1/events/{id}/standby", json standby::StandbyChange -> 200 standby::StandbyFigures {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::standby::manage::change(caller, audit, id, json),
    }
}
