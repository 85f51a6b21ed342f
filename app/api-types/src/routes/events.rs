//! Routes of events, their seats and their sale.

rows! { events_rows:
    /// The listed events: up to 10,000 without parameters, and otherwise one page. The answer may be a second old, or a
    /// minute on a busy node.
    events_list(): GET "/api/v1/events" query events::ListQuery -> 200 events::EventList {
        access: Public, load: Browse, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        sale: sale::events::events_list,
        cached: true,
    }
    /// An event with its sections.
    ///
    /// Areas that are not public and outdated translations are left out, unless the request has a token or key of the
    /// event's house.
    ///
    /// Without such a token or key, `about.translations` has only the texts that the answer contains. The answer has
    /// the originals, whatever language the client prefers. Hidden areas are left out with their sections, questions
    /// and door rules, and the seat map has such a section only if `section` names it. `tour_id` is the id of the
    /// tour's first night. Because that night can be unlisted, callers without access to it get a hash instead.
    event_show(id): GET "/api/v1/events/{id}" query events::EventQuery -> 200 events::EventView {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        sale: sale::events::event_show,
    }
    /// The seat map; with `Accept: text/event-stream`, its changes.
    ///
    /// To follow a map, open the stream with `snapshot=true`. Each line of its first event, `snapshot`, is a section
    /// with its `states` or counts. Apply every `seats` event to them. After `event: reload` open the stream again.
    ///
    /// Without a snapshot: open the stream, then get the map, then apply every change whose `revision` is above the
    /// section's. After `event: reload` get the map again.
    ///
    /// `resold` of a section lists the positions in `states` of seats that are listed for resale, and `resold_places`
    /// counts those of a standing section. Both are absent if there are none. Areas that are not public are left out.
    seats(id): GET "/api/v1/events/{id}/seats" query events::SeatQuery -> 200 Bytes {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        sale: sale::seats::seats,
        openapi: [answer::<events::SeatMapAnswer>().also_empty(304, "The map is unchanged")],
    }
    /// Creates an event.
    ///
    /// Each entry of `prices` is one price, or a list with one for each ticket type. With `days`, the online sale ends
    /// by default with the last day. A new event without `about.tax` starts with the seller and the rate of its house;
    /// `{"rates": []}` states that it has no tax. `about.resale_protection` needs `starts_at`, and adds a required name
    /// to `questions`. `about.no_single_seats` applies while the section has a better position for a group of that
    /// size, and more than a tenth of its seats are available.
    ///
    /// A new or rescheduled date of a production is refused with the cause `date_exists` if another one that is not
    /// cancelled has its start, `venue` and `chart`.
    event_create(): POST "/api/v1/events" query events::CreateQuery, json events::CreateRequest -> 201 events::CreatedAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound,
        body: json(services::base::input::EVENT_BYTES_MAX, House(Task::Sale)),
        response: handlers::events::event_create(caller, house, audit, sent_key, query, json),
        openapi: [also_with::<events::EventView>(200, "The event is valid")],
    }
    /// Changes the details of an event, or corrects its prices, limits and seats.
    ///
    /// An event can be changed until both it and its sale are over, and `about.starts_at` until it starts. Its hall
    /// plan cannot be changed. Retired ticket types keep their position in `ticket_types`, and choosing one for a new
    /// ticket gets `FIELD_INVALID`.
    ///
    /// When `starts_at` moves the other times, unchanged times of `areas` move too, but those that have passed never
    /// move into the future. If a request without `days` changes both `time_zone` and `starts_at`, all these times
    /// first get the same local time in the new zone. After any change of `time_zone`, `previous_starts_at` and
    /// `previous_doors_at` keep their local time, and are null if that equals the present one.
    ///
    /// An event with `days` starts with the first one. `starts_at` on the date of the first day corrects only that day,
    /// and on another date it moves all days. If a request has `days`, they decide: other times move only if every day
    /// moves, and the first one to another date.
    ///
    /// With `all_dates`:
    ///
    /// - Only the event in the path is compared with `expected_version`, and only it gets times, `days`, `time_zone`,
    ///   `doors`, `held_back` and `blocked`. `earlier` can share a new `opens_at`.
    /// - Areas and tiers keep the times that they have at each date. A new time keeps its distance from the date's
    ///   start.
    /// - An entry of `areas` replaces the whole area at each date, also its capacity.
    /// - With `align_prices`, existing tiers keep their `quantity`, `until` and ticket types. A date is refused if it
    ///   lacks a ticket, or has other tiers. The named event's closed areas and extras that a date lacks are left out.
    /// - Amounts are refused for a date with another currency, and lists of prices or tax rates for a date with other
    ///   ticket types.
    event_change(id): PATCH "/api/v1/events/{id}" query events::ChangeQuery, json events::ChangeRequest -> 200 events::ChangeAnswer {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound,
        body: json(services::base::input::EVENT_BYTES_MAX, Event(&[Task::Sale])),
        answer: services::back_office::productions::events::change(caller, audit, id, query, json),
    }
    /// Postpones an event with its days, doors and deadlines, and notifies its ticket holders. With `check`, it answers
    /// with a preview.
    ///
    /// Send the request with `check` first, and then with its results in `expected`. The deadlines of orders are not
    /// compared. Times with `conflicts` refuse the request with `FIELD_INVALID`. `reason` has up to 500 characters, and
    /// is refused with `LETTERS_MAX` at the limit of announcements. Phases and reservations are saved before the event,
    /// so repeat the request after an unknown outcome.
    event_postpone(id): POST "/api/v1/events/{id}/postponements" query events::ChangeQuery, json events::PostponeRequest -> 200 events::Postponement {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Bound,
        body: json(services::base::input::EVENT_BYTES_MAX, Event(&[Task::Sale])),
        answer: services::back_office::postpone::postpone(caller, audit, id, query, json),
    }
    /// Deletes an event. Its sale must be closed, and it must have no orders, including paid and refunded ones. Orders
    /// that ended unpaid do not count.
    event_delete(id): DELETE "/api/v1/events/{id}" -> 204 () {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::delete::delete(caller, audit, id),
    }
    /// Whether an event is archived.
    event_archive_show(id): GET "/api/v1/events/{id}/archive" -> 200 events::ArchiveView {
        // The summary of an archived event is enough.
        access: EVENT_READERS "`figures`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::archive::show(caller, id),
    }
    /// Archives a finished event. It stays readable through the same routes, and no longer counts towards any limit.
    /// `EVENT_IN_USE` states why it cannot be archived yet.
    ///
    /// Its member `obstacle` is `sale_open`, `not_over`, `reservation`, `payment`, `refund`, `debt`, `email` or
    /// `recent_change`, and is missing if the event has changed during the attempt. Status 202 means that the work
    /// continues in the background.
    event_archive(id): POST "/api/v1/events/{id}/archive" -> 200 events::ArchiveView {
        // The summary of an archived event is enough.
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Live, domain: Absent, key: Bound, body: SMALL,
        response: handlers::archive::event_archive(caller, audit, id),
        openapi: [also(202, "The change continues in the background")],
    }
    /// Restores an archived event. A request that changes the event, such as a refund, restores it automatically.
    event_restore(id): POST "/api/v1/events/{id}/restore" -> 200 events::ArchiveView {
        // The summary of an archived event is enough.
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Live, domain: Absent, key: Bound, body: SMALL,
        response: handlers::archive::event_restore(caller, audit, id),
        openapi: [also(202, "The change continues in the background")],
    }
    /// The caller's archived events, latest first: those of the house in `Usher-House`, or of all their houses. `GET
    /// /api/v1/organizer/events` lists the live ones.
    archived_events(): GET "/api/v1/organizer/archived-events" query events::ArchivedQuery -> 200 events::ArchivedList {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::archive::list(caller, house, client, query),
    }
    /// The named blocks of an event, with their seats and release times.
    blocks_list(id): GET "/api/v1/events/{id}/blocks" -> 200 office::NamedBlockList {
        access: ORGANIZERS "`counter`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::blocking::list(caller, id),
    }
    /// Blocks or unblocks seats, and creates, changes or releases a named block. Other seats are not changed.
    seats_change(id): PATCH "/api/v1/events/{id}/seats", json office::BlockingRequest -> 200 office::BlockingAnswer {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: Event, domain: Absent, key: Unbound,
        body: json(services::back_office::events::blocking::SEATS_BYTES_MAX, Event(&[Task::Orders])),
        answer: services::back_office::events::blocking::change(caller, audit, id, json),
    }
    /// Opens, pauses, resumes or closes the sale, or changes the admission rate.
    sale_change(id): PATCH "/api/v1/events/{id}/sale", json events::SaleRequest -> 200 events::SaleAnswer {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::sale::change(caller, audit, id, json),
    }
    /// Counts the event's orders by the state of their refund.
    event_refunds(id): GET "/api/v1/events/{id}/refunds" -> 200 events::RefundsAnswer {
        access: EVENT_READERS "`figures`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::refunds::refunds(caller, id),
    }
    /// Live figures of a sale: sold, held and available seats, revenue, the waiting room and alerts. At most half a
    /// second old on a healthy node; `at` is the time of reading. To follow a sale, poll twice a second: all callers
    /// share the answer.
    event_live(id): GET "/api/v1/events/{id}/live" -> 200 live::LiveSale {
        access: EVENT_READERS "`figures`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::live::event_live(caller, id),
    }
    /// The forecast and the checks for the next sale of an event or its tour. The caller needs the right for every
    /// night.
    ///
    /// Admins of the house also get the checks of machine and waiting room, and the shop's admins all checks. For them,
    /// the node asks name servers and the beacon, which can take some seconds.
    event_readiness(id): GET "/api/v1/events/{id}/readiness" query readiness::ReadinessQuery -> 200 readiness::Readiness {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::readiness::show(caller, id, query),
    }
    /// Stores the expected crowd and the measured capacity for the sale that `event_readiness` checks.
    event_expect(id): POST "/api/v1/events/{id}/readiness", json readiness::ExpectationRequest -> 204 () {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::readiness::expect(caller, audit, id, json),
    }
    /// The seller of an event's tickets and the tax in their prices, as new invoices state them.
    event_tax(id): GET "/api/v1/events/{id}/tax" -> 200 receipts::Tax {
        access: EVENT_READERS "`figures`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::tax::show(caller, id),
    }
    /// The changes of an event in one shard, for the event's staff.
    ///
    /// It has the facts of orders, seats and tickets, and needs one cursor for each shard from 1 to `shards`: send
    /// `next` as `from`, and continue at once while it is below `end`.
    ///
    /// - `limit` counts the facts of all events in the shard, so a page can be empty before the end.
    /// - Callers who have the right `people` and no read-only key get imported tickets with the ids that other routes
    ///   use.
    /// - After `FEED_GONE`, load the present state again, and continue from the error's member `first`.
    /// - This route cannot report a restore, because its numbers name no cluster.
    /// - Instead of `event_created` and `event_changed`, each shard has `event_installed` and `rules_changed`, with the
    ///   event's version as `value`.
    feed(id): GET "/api/v1/events/{id}/feed" query history::FeedQuery -> 200 history::FeedView {
        access: EVENT_READERS "`orders`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::history::feed::feed(caller, id, query),
    }
    /// The feed of a house or of one event: orders, payments, tickets, scans and changes of events.
    ///
    /// With `Accept: text/event-stream` the facts are sent as server-sent events, whose ids are cursors. The header
    /// `Last-Event-ID` takes precedence over `cursor`. Operators and read-only keys get the facts of all houses unless
    /// they send `Usher-House`.
    ///
    /// A page has up to 1,000 facts, and `wait` is at most 30. A message of a stream without `data` moves the cursor;
    /// one is sent at least every 15 seconds.
    ///
    /// An archived event keeps its facts, and archiving and restoring create none. A deleted event leaves only its
    /// `event_created`, `event_changed` and `event_deleted`. The facts of a sale phase and of its waiting room have the
    /// phase's id as `event_id`, so a night's feed lacks them.
    feed_read(): GET "/api/v1/feed" query feed::FactsQuery -> 200 feed::FactPage {
        access: EVENT_READERS "`orders`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::feed::feed_read(caller, house, query, parts),
    }
    /// The caller's events by production, with sold tickets, revenue and totals. Archived events are included as the
    /// parameters say.
    ///
    /// Amounts need the right `revenue`.
    ///
    /// Any of `search`, `period`, `first_day`, `last_day` and `state` includes the archived events, except with the
    /// `period` `upcoming`.
    season_show(): GET "/api/v1/organizer/season" query season::SeasonQuery -> 200 season::SeasonView {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::season::show(caller, house, client, query),
    }
    /// The figures of the back office's home page: alerts, sales on each of the last 30 days, and the caller's events
    /// with their progress.
    ///
    /// Amounts need the right `revenue`.
    ///
    /// It reads running totals, and only those orders that may have a problem.
    home_show(): GET "/api/v1/organizer/home" query home::HomeQuery -> 200 home::HomeView {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::home::show(caller, house, client, query),
    }
    /// The problems of the shop itself, on all of its nodes: backups, disks, certificates, the mail server and others.
    shop_problems(): GET "/api/v1/organizer/problems" query alarms::ShopProblemsQuery -> 200 alarms::ShopProblemList {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::shop_problems::list(caller, query),
    }
    /// The caller's events: those of the house in `Usher-House`, or of all their houses. A key for one event gets that
    /// event, and operators get all. The parameters are those of `GET /api/v1/events`.
    own_events(): GET "/api/v1/organizer/events" query events::ListQuery -> 200 events::EventList {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::own::list(caller, house, client, query),
    }
}
