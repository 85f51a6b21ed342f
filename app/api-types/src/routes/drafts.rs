//! Routes of drafts: events that are not published yet.

rows! { drafts_rows:
    /// Creates a draft. A copy belongs to the house of the copied event.
    draft_create(): POST "/api/v1/drafts", json drafts::NewDraft -> 201 drafts::DraftView {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound,
        body: json(services::back_office::drafts::REQUEST_BYTES_MAX, AnyEvent(Task::Sale)),
        answer: services::back_office::drafts::create(caller, house, audit, sent_key, json),
    }
    /// The caller's drafts, most recently changed first: those of the house in `Usher-House`, or of all their houses.
    drafts_list(): GET "/api/v1/drafts" -> 200 drafts::DraftList {
        access: ORGANIZERS "`sale`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::drafts::list(caller, house),
    }
    /// A draft.
    draft_show(id): GET "/api/v1/drafts/{id}" -> 200 drafts::DraftView {
        access: ORGANIZERS "`sale`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::drafts::show(caller, id),
    }
    /// Replaces a draft's content. Refused if the draft has changed since it was read.
    draft_save(id): PATCH "/api/v1/drafts/{id}", json drafts::SavedDraft -> 200 drafts::DraftView {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound,
        body: json(services::back_office::drafts::REQUEST_BYTES_MAX, AnyEvent(Task::Sale)),
        answer: services::back_office::drafts::save(caller, audit, id, json),
    }
    /// Deletes a draft.
    draft_delete(id): DELETE "/api/v1/drafts/{id}" query drafts::DeleteQuery -> 204 () {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::drafts::delete(caller, audit, id, query),
    }
    /// Creates the draft's event, and deletes the draft. A repeated request returns the same event, also without an `Idempotency-Key`.
    draft_publish(id): POST "/api/v1/drafts/{id}/publish", json drafts::PublishRequest -> 201 events::CreatedAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::drafts::publish::publish(caller, audit, id, json),
    }
    /// Copies an event to other dates, as drafts or as published events. A date that cannot be published stays a draft. A repeated request
    /// with the same `batch_key` or `Idempotency-Key` creates nothing twice.
    series_create(id): POST "/api/v1/events/{id}/series", json batches::SeriesRequest -> 200 batches::SeriesAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::drafts::series::create(caller, audit, id, sent_key, json),
    }
}
