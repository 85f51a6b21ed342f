//! Routes of outgoing webhooks.

rows! { webhooks_rows:
    /// The webhooks of a house.
    subscriptions_list(): GET "/api/v1/organizer/webhooks" -> 200 subscriptions::SubscriptionList {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::list(caller, house),
    }
    /// Creates a webhook, which receives the house's facts from now on.
    subscription_create(): POST "/api/v1/organizer/webhooks", json subscriptions::NewSubscription -> 201 subscriptions::SubscriptionView {
        access: ORGANIZERS "`house`", load: Reserve, scope: Live, domain: Absent, key: Bound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::create(caller, house, audit, bound_key, json),
    }
    /// A webhook with its status.
    subscription_show(id): GET "/api/v1/organizer/webhooks/{id}" -> 200 subscriptions::SubscriptionView {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::show(caller, id),
    }
    /// Changes, disables or enables a webhook.
    subscription_change(id): PATCH "/api/v1/organizer/webhooks/{id}", json subscriptions::SubscriptionChange -> 200 subscriptions::SubscriptionView {
        access: ORGANIZERS "`house`", load: NeverShed, scope: Live, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::change(caller, audit, id, json),
    }
    /// Deletes a webhook with its delivery log.
    subscription_delete(id): DELETE "/api/v1/organizer/webhooks/{id}" -> 204 () {
        access: ORGANIZERS "`house`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::delete(caller, audit, id),
    }
    /// The secret or the public key with which the receiver verifies signatures.
    subscription_secret(id): GET "/api/v1/organizer/webhooks/{id}/secret" -> 200 subscriptions::SubscriptionSecret {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::subscriptions::subscription_secret(caller, audit, id),
    }
    /// Replaces the secret. For 24 hours, messages are signed with the old and the new one.
    ///
    /// At most three earlier secrets sign at a time.
    subscription_rotate(id): POST "/api/v1/organizer/webhooks/{id}/secret/rotate" -> 200 subscriptions::SubscriptionSecret {
        access: ORGANIZERS "`house`", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        response: handlers::subscriptions::subscription_rotate(caller, audit, bound_key, id),
    }
    /// Sends one message of the type `webhook.test`, also to a disabled webhook.
    subscription_test(id): POST "/api/v1/organizer/webhooks/{id}/test" -> 202 subscriptions::QueuedMessage {
        access: ORGANIZERS "`house`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::after_sale::subscriptions::replay::test(caller, audit, bound_key, id),
    }
    /// Continues delivery from a time or a cursor: an earlier one repeats facts, a later one skips them. Or skips the
    /// one message that fails.
    ///
    /// A replay sends all kept facts from that point on that match the present filter, with their original ids,
    /// including those from before the webhook was created. `skip` gets `WEBHOOK_CHANGED` if that message has been
    /// delivered meanwhile, or another one fails now. A disabled webhook stays disabled.
    subscription_replay(id): POST "/api/v1/organizer/webhooks/{id}/replay", json subscriptions::ReplayRequest -> 200 subscriptions::SubscriptionView {
        access: ORGANIZERS "`house`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::after_sale::subscriptions::replay::replay(caller, audit, bound_key, id, json),
    }
    /// Sends one fact again, at once and outside the order of the feed.
    ///
    /// Up to 8 tests and resends can wait per webhook, and each is attempted once.
    subscription_resend(id): POST "/api/v1/organizer/webhooks/{id}/resend", json subscriptions::ResendRequest -> 202 subscriptions::QueuedMessage {
        access: ORGANIZERS "`house`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::after_sale::subscriptions::replay::resend(caller, audit, bound_key, id, json),
    }
    /// The latest delivery attempts of a webhook.
    ///
    /// The log has the latest 20 delivered facts, 20 failed attempts and 20 other messages, without bodies.
    subscription_deliveries(id): GET "/api/v1/organizer/webhooks/{id}/deliveries" -> 200 subscriptions::DeliveryLog {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::subscriptions::manage::deliveries(caller, id),
    }
}
