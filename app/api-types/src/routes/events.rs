//! Routes of events, their seats and their sale.

rows! { events_rows:
    /// The listed events: up to 10,000 without parameters, and otherwise one page. The answer may be a second old, or a minute on a busy node.
    events_list(): GET "/api/v1/events" query events::ListQuery -> 200 events::EventList {
        access: Public, load: Browse, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        sale: sale::events::events_list,
        cached: true,
    }
    /// An event with its sections.
    ///
    /// Areas that are not public and outdated translations are left out, unless the request has a token or key of the event's house.
    event_show(id): GET "/api/v1/events/{id}" query events::EventQuery -> 200 events::EventView {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        sale: sale::events::event_show,
    }
    /// The seat map; with `Accept: text/event-stream`, its changes.
    ///
    /// To follow a map: open the stream, then get the map, then apply every change whose `revision` is above the section's. After `event:
    /// reload` get the map again.
    ///
    /// `resold` of a section lists the positions in `states` of seats that are listed for resale, and `resold_places` counts those of a
    /// standing section. Both are absent if there are none. An area that is not public is shown only if `section` names it.
    seats(id): GET "/api/v1/events/{id}/seats" query events::SeatQuery -> 200 Bytes {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        sale: sale::seats::seats,
        openapi: [json(json!({})).also_empty(304, "The map is unchanged")],
    }
    /// Creates an event.
    event_create(): POST "/api/v1/events" query events::CreateQuery, json events::CreateRequest -> 201 events::CreatedAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound,
        body: json(services::base::input::EVENT_BYTES_MAX, House(Task::Sale)),
        response: handlers::events::event_create(caller, house, audit, sent_key, query, json),
        openapi: [also_with::<events::EventView>(200, "The event is valid")],
    }
    /// Changes the details of an event, or corrects its prices, limits and seats.
    event_change(id): PATCH "/api/v1/events/{id}" query events::ChangeQuery, json events::ChangeRequest -> 200 events::ChangeAnswer {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound,
        body: json(services::base::input::EVENT_BYTES_MAX, Event(&[Task::Sale])),
        answer: services::back_office::productions::events::change(caller, audit, id, query, json),
    }
    /// Postpones an event with its days, doors and deadlines, and notifies its ticket holders. With `check`, it answers with a preview.
    event_postpone(id): POST "/api/v1/events/{id}/postponements" query events::ChangeQuery, json events::PostponeRequest -> 200 events::Postponement {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Bound,
        body: json(services::base::input::EVENT_BYTES_MAX, Event(&[Task::Sale])),
        answer: services::back_office::postpone::postpone(caller, audit, id, query, json),
    }
    /// Deletes an event. Its sale must be closed, and it must have no orders, including paid and refunded ones. Orders that ended unpaid do
    /// not count.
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
    /// Archives a finished event. It stays readable through the same routes, and no longer counts towards any limit. `EVENT_IN_USE` states
    /// why it cannot be archived yet.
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
    /// Live figures of a sale: sold, held and available seats, revenue, the waiting room and alerts. At most half a second old on a healthy
    /// node; `at` is the time of reading. To follow a sale, poll twice a second: all callers share the answer.
    event_live(id): GET "/api/v1/events/{id}/live" -> 200 live::LiveSale {
        access: EVENT_READERS "`figures`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::live::event_live(caller, id),
    }
    /// The forecast and the checks for the next sale of an event or its tour. The caller needs the right for every night.
    ///
    /// Admins of the house also get the checks of machine and waiting room, and the shop's admins all checks. For them, the node asks name
    /// servers and the beacon, which can take some seconds.
    event_readiness(id): GET "/api/v1/events/{id}/readiness" query readiness::ReadinessQuery -> 200 readiness::Readiness {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::readiness::show(caller, id, query),
    }
    /// Stores the expected crowd and the measured capacity for the sale that `event_readiness` checks.
    event_expect(id): PUT "/api/v1/events/{id}/readiness", json readiness::ExpectationRequest -> 204 () {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::readiness::expect(caller, audit, id, json),
    }
    /// The seller of an event's tickets and the tax in their prices, as new invoices state them.
    event_tax(id): GET "/api/v1/events/{id}/tax" -> 200 receipts::Tax {
        access: EVENT_READERS "`figures`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::tax::show(caller, id),
    }
    /// The changes of an event in one shard, for the event's staff.
    feed(id): GET "/api/v1/events/{id}/feed" query history::FeedQuery -> 200 history::FeedView {
        access: EVENT_READERS "`orders`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::history::feed::feed(caller, id, query),
    }
    /// The feed of a house or of one event: orders, payments, tickets, scans and changes of events.
    ///
    /// With `Accept: text/event-stream` the facts are sent as server-sent events, whose ids are cursors. The header `Last-Event-ID` takes
    /// precedence over `cursor`. Operators and read-only keys get the facts of all houses unless they send `Usher-House`.
    feed_read(): GET "/api/v1/feed" query feed::FactsQuery -> 200 feed::FactPage {
        access: EVENT_READERS "`orders`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::feed::feed_read(caller, house, query, parts),
    }
    /// The caller's events by production, with sold tickets, revenue and totals. Archived events are included as the parameters say.
    ///
    /// Amounts need the right `revenue`.
    season_show(): GET "/api/v1/organizer/season" query season::SeasonQuery -> 200 season::SeasonView {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::season::show(caller, house, client, query),
    }
    /// The figures of the back office's home page: alerts, sales on each of the last 30 days, and the caller's events with their progress.
    ///
    /// Amounts need the right `revenue`.
    home_show(): GET "/api/v1/organizer/home" query home::HomeQuery -> 200 home::HomeView {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::home::show(caller, house, client, query),
    }
    /// The problems of the shop itself, on all of its nodes: backups, disks, certificates, the mail server and others.
    shop_problems(): GET "/api/v1/organizer/problems" query alarms::ShopProblemsQuery -> 200 alarms::ShopProblemList {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::shop_problems::list(caller, query),
    }
    /// The caller's events: those of the house in `Usher-House`, or of all their houses. A key for one event gets that event, and operators
    /// get all. The parameters are those of `GET /api/v1/events`.
    own_events(): GET "/api/v1/organizer/events" query events::ListQuery -> 200 events::EventList {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::own::list(caller, house, client, query),
    }
}
