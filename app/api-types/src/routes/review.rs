//! Routes of the fraud review.

rows! { review_rows:
    /// Orders that are flagged as likely reseller purchases. They are not affected until a member decides.
    ///
    /// A signal's `count` is the number of:
    ///
    /// - people for `shared_card`, `regular` and `came_before`. `variant` is `several_cards` if they share more than
    ///   one card. `came_before` has `events`, and for callers with all events the latest one in `names`.
    /// - email addresses for `address_pattern`. `names` has the first and the last address, and with the `variant`
    ///   `domain` or `name`, that follows.
    /// - tickets for `passed_on`, `many_tickets` and `many_events`. `variant` is `one_recipient` if they went to the
    ///   same person. `many_events` has `events`.
    /// - payments for `refused_payments`.
    /// - seconds for `at_once`, within which the accounts chose their seats, and for `fast`, between choosing and
    ///   paying.
    review_list(id): GET "/api/v1/events/{id}/review" query review::ReviewQuery -> 200 review::OrderReviews {
        access: ORGANIZERS "`people`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::review::review_list(caller, id, query),
    }
    /// Delays the delivery of the tickets of orders, or releases the orders. Both can be changed until the tickets are
    /// delivered.
    review_decide(id): POST "/api/v1/events/{id}/review", json review::ReviewRequest -> 200 review::ReviewAnswer {
        access: ORGANIZERS "`people`", load: NeverShed, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::review::decide::decide(caller, audit, id, json),
    }
    /// The weights of the risk signals.
    review_rules(id): GET "/api/v1/events/{id}/review/rules" -> 200 review::ReviewRulesView {
        access: ORGANIZERS "`people`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::review::rules::show(caller, id),
    }
    /// Changes the weights of the risk signals for all events of the house. Requires the admin role (`everything`).
    review_rules_change(id): PATCH "/api/v1/events/{id}/review/rules", json review::ReviewRulesChange -> 200 review::ReviewRulesView {
        access: ORGANIZERS "`house`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::review::rules::change(caller, audit, id, json),
    }
    /// Tests rules on past events: for each risk signal, the number of flagged orders, and how many of their buyers
    /// attended. Changes nothing.
    review_trial(id): POST "/api/v1/events/{id}/review/trial", json review::ReviewTrialRequest -> 200 review::ReviewTrial {
        access: ORGANIZERS "`people`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::review::trial::run(caller, id, json),
    }
}
