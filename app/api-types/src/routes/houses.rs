//! Routes of organizer profiles and members.

rows! { houses_rows:
    /// The caller's house, and the caller's rights in it.
    house_show(): GET "/api/v1/house" query houses::ShowQuery -> 200 houses::HouseView {
        access: ORGANIZERS "`figures`", load: Browse, scope: Query, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::houses::own::show(caller, house, query),
    }
    /// Changes the house's profile. Refused if it has changed since it was read.
    house_change(): PATCH "/api/v1/house", json houses::HouseChange -> 200 houses::HouseView {
        access: ORGANIZERS "`house`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound,
        body: json(services::back_office::houses::own::REQUEST_BYTES_MAX, House(Task::House)),
        answer: services::back_office::houses::own::change(caller, house, audit, json),
    }
    /// Adds or removes a tracking link of the house. Repeating it changes nothing.
    tracking_links_change(): PATCH "/api/v1/house/tracking-links", json houses::TrackingLinksChange -> 200 houses::HouseView {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::houses::tracking_links::change(caller, house, audit, json),
    }
    /// The organizer profile and legal texts of an event's house.
    house_of_event(id): GET "/api/v1/events/{id}/house" -> 200 houses::HouseTexts {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        response: handlers::houses::house_of_event(id),
        cached: true,
    }
    /// The people who have agreed to the news of the house: their number in JSON, or a spreadsheet with each person's
    /// email address, name, language, time and wording of the consent, and unsubscribe link. Files are recorded in the
    /// audit log.
    ///
    /// A workbook has at most 1,048,000 people.
    subscribers(): GET "/api/v1/house/subscribers" query news::SubscribersQuery -> 200 news::SubscriberCount {
        access: ORGANIZERS "`people`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::lists::subscribers(caller, house, audit, query),
        openapi: [text("text/csv").file("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")],
    }
    /// The members of the house.
    members_list(): GET "/api/v1/house/members" -> 200 houses::MemberList {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::houses::members::list(caller, house),
    }
    /// Invites a member by email. The membership takes effect when the owner of the address signs in. Repeating it
    /// changes nothing.
    member_invite(): POST "/api/v1/house/members", json houses::InvitationRequest -> 201 houses::MemberView {
        access: ORGANIZERS "`house`", load: Mail, scope: Live, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::houses::members::invite(caller, house, audit, json),
    }
    /// Changes a member's role, or the events to which it applies.
    member_change(id): PATCH "/api/v1/house/members/{id}", json houses::MemberChange -> 200 houses::MemberView {
        access: ORGANIZERS "`house`", load: NeverShed, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::houses::members::change(caller, house, audit, id, json),
    }
    /// Removes a member, who loses access with the next request. Members can always remove themselves.
    member_remove(id): DELETE "/api/v1/house/members/{id}" -> 204 () {
        access: ORGANIZERS "`house`; none to remove oneself", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::houses::members::remove(caller, house, audit, id),
    }
}
