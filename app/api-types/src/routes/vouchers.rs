//! Routes of vouchers and their promo codes.

rows! { vouchers_rows:
    /// The vouchers of an event, with the number of tickets that were bought with each.
    vouchers_list(id): GET "/api/v1/events/{id}/vouchers" -> 200 vouchers::VoucherList {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::vouchers::manage::list(caller, id),
    }
    /// Creates a voucher: one shared promo code, or many individual ones.
    ///
    /// With `all_dates`, here and in a change, vouchers are matched by their code, and single-use codes by their name.
    /// They cannot be renamed for all dates. Use an `Idempotency-Key` for single-use codes, so that an unfinished
    /// request can be repeated.
    voucher_create(id): POST "/api/v1/events/{id}/vouchers", json vouchers::VoucherRequest -> 201 vouchers::VoucherView {
        access: ORGANIZERS "`sale`", load: Reserve, scope: Event, domain: Absent, key: Bound,
        body: json(services::base::input::EVENT_BYTES_MAX, Event(&[Task::Sale])),
        answer: services::back_office::productions::vouchers::create(caller, audit, id, key, json),
    }
    /// Changes the usage limits and the expiry of a voucher.
    voucher_change(id, number): PATCH "/api/v1/events/{id}/vouchers/{number}", json vouchers::VoucherChange -> 200 vouchers::VoucherView {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::productions::vouchers::change(caller, audit, id, number, json),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 65535}))],
    }
    /// The individual promo codes of a voucher.
    voucher_codes(id, number): GET "/api/v1/events/{id}/vouchers/{number}/codes" -> 200 vouchers::CodeList {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::vouchers::codes::list(caller, id, number),
        openapi: [parameter("number", json!({"type": "integer", "format": "int32", "minimum": 1, "maximum": 65535}))],
    }
    /// The terms of a promo code.
    voucher_show(id): GET "/api/v1/events/{id}/voucher" query vouchers::OfferQuery -> 200 vouchers::VoucherOfferView {
        access: Public, load: Join, scope: Event, domain: Event, key: Unbound, body: SMALL,
        answer: handlers::vouchers::voucher_show(id, query, parts),
    }
}
