//! Routes about payment providers.

rows! { payments_rows:
    /// Accepts a notification of the payment provider, in the provider's own format and with its own signature. The
    /// format described here is the sandbox's. `gateway` is the name of the account, or for the default account that of
    /// its provider.
    webhook(gateway): POST "/webhooks/payments/{gateway}", file content -> 200 () {
        access: WebhookSignature, load: Webhook, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::webhook::webhook(gateway, headers, file),
        openapi: [body::<webhook::SandboxWebhookBody>().header("Usher-Signature", "For the sandbox: `t=SECONDS,v1=HMAC`.").refusal(503)],
    }
    /// The orders that were paid with a provider's test keys, or only with credit from such orders. They become void
    /// when their house gets live keys.
    test_orders_list(): GET "/api/v1/organizer/test-orders" -> 200 test_orders::TestOrderList {
        access: ORGANIZERS "`house`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::test_orders::list::show(caller),
    }
}
