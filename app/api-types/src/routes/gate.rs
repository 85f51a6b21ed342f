//! Routes of scanners, attendance and imported tickets.

rows! { gate_rows:
    /// Creates a setup code for a scanner at a door.
    gate_setup_create(id): POST "/api/v1/events/{id}/gate/setups", json gate::SetupRequest -> 201 gate::SetupAnswer {
        access: ORGANIZERS "`doors`", load: NeverShed, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::after_sale::gate::setups::create(caller, audit, id, json),
    }
    /// The scanners of an event: phones, relays, and keys with the role `gate`.
    gate_scanners_list(id): GET "/api/v1/events/{id}/gate/scanners" -> 200 gate::ScannerList {
        access: ORGANIZERS "`doors`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::scanners::list(caller, id),
    }
    /// Revokes a scanner permanently, including its setup code. Repeating this changes nothing.
    gate_scanner_revoke(id, scanner): DELETE "/api/v1/events/{id}/gate/scanners/{scanner}" -> 204 () {
        access: ORGANIZERS "`doors`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::scanners::revoke(caller, audit, id, scanner),
    }
    /// Exchanges a setup code for a scanner's key.
    gate_device_create(): POST "/api/v1/gate/devices", json gate::DeviceRequest -> 201 gate::DeviceAnswer {
        access: Public, load: SignIn, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::devices::create(json),
    }
    /// The event at which the caller scans, with the settings of its doors.
    gate_event(): GET "/api/v1/gate/event" query gate::DoorQuery -> 200 gate::GateEvent {
        access: DOORS "`doors`", load: Poll, scope: Query, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::event::show(caller, query),
    }
    /// The tickets of the door's event, each encrypted with its own code. The manual describes the format.
    gate_tickets(): GET "/api/v1/gate/tickets" query gate::DoorQuery -> 200 gate::TicketsDocument {
        access: DOORS "`doors`", load: Browse, scope: Query, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::gate::gate_tickets(caller, query, headers),
    }
    /// Records scans of tickets at a door.
    ///
    /// Results that leave a valid ticket unused have further fields:
    ///
    /// - `wrong_door`: the `doors` whose rules name the seat's section, if there are any.
    /// - `too_early`, `too_late`: `opens_at` or `closed_at`, and the `doors` that are open now. Shortly before or after
    ///   a day of the ticket, they also have `days`.
    /// - `wrong_day`: the names of the ticket's `days`.
    /// - `no_admission`: the `doors` that check the extra.
    gate_scans(): POST "/api/v1/gate/scans", json gate::ScansRequest -> 200 gate::ScansAnswer {
        access: DOORS "`doors`", load: NeverShed, scope: Body, domain: Absent, key: Ledger,
        body: json(services::after_sale::gate::scans::BATCH_BYTES_MAX, AnyEvent(Task::Doors)),
        answer: handlers::gate::gate_scans(caller, json),
    }
    /// Changes of the event's tickets. After `410 FEED_GONE`, load the ticket list again.
    gate_changes(): GET "/api/v1/gate/changes" query gate::ChangesQuery -> 200 gate::ChangesAnswer {
        access: DOORS "`doors`", load: Poll, scope: Query, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::changes::list(caller, query),
    }
    /// Finds valid tickets by the holder's or buyer's name, email address, order number or seat.
    gate_search(): GET "/api/v1/gate/search" query gate::SearchQuery -> 200 gate::FoundTickets {
        access: DOORS "`doors`", load: Poll, scope: Query, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::gate::gate_search(caller, query),
    }
    /// Check-in figures of an event, by door and time.
    attendance(id): GET "/api/v1/events/{id}/attendance" -> 200 gate::Attendance {
        access: EVENT_READERS "`doors`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::gate::attendance::show(caller, id),
    }
    /// The valid tickets of an event with their holders. As a spreadsheet, it can be printed for the doors.
    ///
    /// The spreadsheet is sorted by last name, and has no extras. It has the last characters of each ticket code, so
    /// that a steward can match a printed ticket to its line. For callers who may not import tickets, imported ones
    /// lack these characters and have the ids of the feed.
    attendees(id): GET "/api/v1/events/{id}/attendees" query gate::AttendeesQuery -> 200 gate::Attendees {
        access: ORGANIZERS "`doors`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::gate::attendees(caller, id, query),
    }
    /// Imports tickets of another system, so that the doors admit their holders. The body is the ticket list (CSV or a
    /// workbook), with a column for the codes. Importing a code again replaces its data. The seats of valid tickets are
    /// blocked. Tickets under an open question are left out. The refusal `TICKET_LIST_INVALID` also has the field
    /// `preview`.
    imported_tickets_create(id): POST "/api/v1/events/{id}/imported-tickets" query imports::ImportQuery, file content -> 201 gate::ImportAnswer {
        access: ORGANIZERS "`sale` and `doors`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: TICKET_LIST,
        response: handlers::gate::imported_tickets_create(caller, client, audit, id, query, file),
        openapi: [upload("text/csv").also(200, "The list can be imported")],
    }
    /// Invalidates all imported tickets of an event, and deletes the names of their holders.
    imported_tickets_delete(id): DELETE "/api/v1/events/{id}/imported-tickets" -> 204 () {
        access: ORGANIZERS "`sale` and `doors`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::imported_tickets::delete(caller, audit, id),
    }
}
