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
    /// Creates the draft's event, and deletes the draft. A repeated request returns the same event, also without an
    /// `Idempotency-Key`.
    ///
    /// If the draft is not a valid event, the status is 422, `field` names the field of the event, and the draft stays.
    /// To preview a draft, send its `event` without `further_dates` to `POST /api/v1/events?check=true`, with its
    /// `publish_key` and `house_id`. Without `check`, that creates the same event as publishing does, and leaves the
    /// draft.
    ///
    /// The draft's `event` can have `further_dates`, such as `{"as_tour": true, "dates": [{"starts_at":
    /// "2030-03-06T20:00:00Z", "venue": "Harbour Hall"}]}`, where `venue` is optional. Publishing then also creates a
    /// copy for each of up to 60 later dates, in one production and with `as_tour` in one tour. The sales open together
    /// and price tiers end together; other times keep their distance to the start. The dates are checked before any
    /// event is created. If the request is interrupted, the draft stays, and a repeated request creates the missing
    /// dates.
    draft_publish(id): POST "/api/v1/drafts/{id}/publish", json drafts::PublishRequest -> 201 events::CreatedAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::drafts::publish::publish(caller, audit, id, json),
    }
    /// Copies an event to other dates, as drafts or as published events. A date that cannot be published stays a draft.
    /// A repeated request with the same `batch_key` or `Idempotency-Key` creates nothing twice.
    ///
    /// A request has up to 60 dates, and the copies join the event's production. If `opens_at` has passed or is not
    /// after the opening of the original, areas also open, and price tiers end, together with the original's. A later
    /// request with the same `batch_key` has to keep `opens_at`. Without either key, every request creates new copies.
    series_create(id): POST "/api/v1/events/{id}/series", json batches::SeriesRequest -> 200 batches::SeriesAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::drafts::series::create(caller, audit, id, sent_key, json),
    }
}
