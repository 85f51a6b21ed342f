//! Routes of tours and their sale phases.

rows! { tours_rows:
    /// The nights and the sale phases of a tour. The id is that of a night or a phase. The answer can be a second old.
    tour_show(id): GET "/api/v1/events/{id}/tour" -> 200 tours::TourView {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        response: handlers::tours::tour_show(id),
        cached: true,
    }
    /// Live figures of an event's tour: its nights, phases with their waiting rooms, sources and alerts. They are at
    /// most a second old on a healthy node, and all callers share the answer.
    tour_live(id): GET "/api/v1/events/{id}/tour/live" -> 200 tour_live::LiveTour {
        access: EVENT_READERS "`figures`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::live::tour_live(caller, id),
    }
    /// Pauses or resumes all nights of an event's tour, which stops its phases too. The caller needs the right for
    /// every night.
    ///
    /// Repeat the request after an error. A night that was paused on its own stays paused, unless all were. A night
    /// that a repair has paused is resumed only by `sale_change`.
    tour_sale_change(id): PATCH "/api/v1/events/{id}/tour/sale", json phases::TourSaleRequest -> 204 () {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::phases::pause::change(caller, audit, id, json),
    }
    /// The phases of an event's tour with their settings, figures and warnings.
    ///
    /// Without the right `sale`, the shared `code` is null.
    phases_list(id): GET "/api/v1/events/{id}/phases" -> 200 phases::PhaseList {
        access: ORGANIZERS "`figures`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::phases::timeline::list(caller, id),
    }
    /// Adds a sale phase to an event and the other nights of its tour. The caller needs the right for every night.
    ///
    /// `access` is `everybody` by default. A ninth phase gets `TRANSITION_ILLEGAL`, as does pausing or resuming one
    /// that has ended. Deleting one that a buyer has joined gets `EVENT_IN_USE`.
    phase_create(id): POST "/api/v1/events/{id}/phases", json phases::PhaseRequest -> 201 tours::PhaseView {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::phases::manage::create(caller, audit, id, key, json),
    }
    /// Changes, pauses, resumes or closes a phase, or admits further people of a ballot.
    phase_change(id, number): PATCH "/api/v1/events/{id}/phases/{number}", json phases::PhaseChange -> 200 tours::PhaseView {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::phases::manage::change(caller, audit, id, number, json),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
    /// Decides about a ballot whose `lost_draw` is `undecided`: repeats the published draw, or orders a new one.
    /// Sending the same decision again has no effect.
    phase_lost_draw(id, number): POST "/api/v1/events/{id}/phases/{number}/lost-draw", json phases::LostDrawDecision -> 204 () {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::phases::lost_draw::decide(caller, audit, id, number, json),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
    /// Deletes a phase that nobody has joined. Others can be closed.
    phase_delete(id, number): DELETE "/api/v1/events/{id}/phases/{number}" -> 204 () {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::phases::manage::delete(caller, audit, id, number),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
    /// The generated codes of a phase, one in each line below the heading `code`.
    phase_codes(id, number): GET "/api/v1/events/{id}/phases/{number}/codes" -> 200 Bytes {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::tours::phase_codes(caller, client, id, number),
        openapi: [text("text/csv").parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
    /// Adds a file to the list of a phase. The body is CSV or a workbook, with a column of codes, member numbers (both
    /// `code` in `columns`) or email addresses. A file is limited to 500,000 entries, and a phase to 20 files and
    /// 2,000,000 entries. Sending a file again changes nothing.
    ///
    /// A repeated file returns `is_known`. Lines with a void status are left out. The `preview` can have these
    /// findings:
    ///
    /// - `check_missing` (a fault): the member numbers can be guessed. Add a column `email`, `last_name` or `postcode`.
    /// - `entry_repeated`, `entry_listed` (faults): the file repeats an entry, or an earlier file has it. Accept it
    ///   with `valid=repeated`.
    /// - An unknown status (a question): list it in `valid`. Until then, its lines are left out.
    /// - `void_entries_listed` (a question): an earlier file has a void entry. Remove that file, or send
    ///   `valid=earlier`.
    phase_list_create(id, number): POST "/api/v1/events/{id}/phases/{number}/lists" query imports::ImportQuery, file content -> 201 phases::ListAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: ACCESS_LIST,
        response: handlers::tours::phase_list_create(caller, client, audit, id, number, query, file),
        openapi: [upload("text/csv").also(200, "The file can be added").parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
    /// Removes a file from the list of a phase. People who have joined keep their positions.
    phase_list_delete(id, number, file_id): DELETE "/api/v1/events/{id}/phases/{number}/lists/{file_id}" -> 204 () {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::phases::lists::delete(caller, audit, id, number, file_id),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 8}))],
    }
}
