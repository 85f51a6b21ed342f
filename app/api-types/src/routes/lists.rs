//! Routes of reports and announcements.

rows! { lists_rows:
    /// A report on your events, in JSON or as a spreadsheet: `attendees`, `orders`, `sales` (by day, category and
    /// ticket type), `journal` (receipts by tax rate, filtered only by `from` and `to`), `answers` to questions, or the
    /// sales by `sources` or `promo_codes`. These two are filtered like `journal`, and need only the right `revenue`,
    /// or `orders` for a file.
    ///
    /// `day` applies to `attendees`, `orders`, `sales` and `answers`.
    lists(id): GET "/api/v1/organizer/lists/{id}" query lists::ListQuery -> 200 lists::ListView {
        access: ORGANIZERS "`people`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::lists::lists(caller, audit, id, query),
        openapi: [parameter("id", json!({"type": "string", "pattern": "^(attendees|orders|sales|journal|answers|sources|promo_codes)$"}))],
    }
    /// The monthly statement of your house by account, till and tax rate, in JSON or as a spreadsheet. The file also
    /// lists the debts that were open at the end of the month.
    show_statement(): GET "/api/v1/organizer/statement" query statement::StatementQuery -> 200 statement::StatementView {
        access: ORGANIZERS "`orders`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::statement::show_statement(caller, house, query),
        openapi: [text("text/csv").file("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")],
    }
    /// The settlement of an event or its tour for the artist, in JSON, as PDF or as a workbook: tickets, holds, fees
    /// and tax by price, and money by payment method. It reads all orders, also those of an archived event.
    event_settlement(id): GET "/api/v1/events/{id}/settlement" query event_settlement::EventSettlementQuery -> 200 event_settlement::EventSettlement {
        access: ORGANIZERS "`revenue`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::event_settlement::show(caller, id, query),
        openapi: [file("application/pdf").file("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")],
    }
    /// The addresses that get the settlement every morning.
    settlement_recipients(id): GET "/api/v1/events/{id}/settlement/recipients" query event_settlement::SettlementRecipientsQuery -> 200 event_settlement::SettlementRecipients {
        access: ORGANIZERS "`house`", load: Browse, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::event_settlement::recipients::show(caller, id, query),
    }
    /// Replaces the addresses that get the settlement at 07:00 in the event's time zone, until the morning after the
    /// event.
    settlement_recipients_set(id): PATCH "/api/v1/events/{id}/settlement/recipients" query event_settlement::SettlementRecipientsQuery, json event_settlement::NewSettlementRecipients -> 200 event_settlement::SettlementRecipients {
        access: ORGANIZERS "`house`", load: Reserve, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::event_settlement::recipients::set(caller, audit, id, query, json),
    }
    /// Sends an announcement to all holders of valid tickets. Each address gets one email, in the order in which the
    /// mail server accepts them.
    letter_create(): POST "/api/v1/organizer/letters" query letters::NewLetterQuery, json letters::NewLetter -> 202 letters::LetterView {
        access: ORGANIZERS "`people`", load: NeverShed, scope: Live, domain: Absent, key: Bound,
        body: json(services::back_office::letters::manage::REQUEST_BYTES_MAX, AnyEvent(Task::People)),
        response: handlers::letters::letter_create(caller, audit, sent_key, query, json),
        openapi: [also(200, "The result of a dry run")],
    }
    /// The announcements of an event, with their delivery progress.
    letters_list(): GET "/api/v1/organizer/letters" query letters::LettersQuery -> 200 letters::LetterList {
        access: ORGANIZERS "`people`", load: Poll, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::letters::manage::list(caller, query),
    }
}
