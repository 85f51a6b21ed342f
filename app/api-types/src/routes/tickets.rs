//! Routes of tickets: downloads, transfers, returns and resale.

rows! { tickets_rows:
    /// The caller's valid tickets of a paid order as a PDF, one on each page. The recipient of a transfer gets the
    /// transferred tickets.
    order_tickets_pdf(id): GET "/api/v1/orders/{id}/tickets.pdf" query tickets::TicketsFileQuery -> 200 Bytes {
        access: ORDER_FILES "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::mails::order_tickets_pdf(caller, id, query),
        openapi: [file("application/pdf")],
    }
    /// The event of a paid order as a calendar file, for holders of its tickets. The file of a cancelled event cancels
    /// the entry, also after the refund.
    order_calendar(id): GET "/api/v1/orders/{id}/event.ics" -> 200 Bytes {
        access: ORDER_FILES "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::mails::order_calendar(caller, id),
        openapi: [text("text/calendar")],
    }
    /// Sends the tickets of a paid order again, to its buyer or to the recipient of a transfer. Requests by members of
    /// the house are recorded in the audit log.
    order_mail(id): POST "/api/v1/orders/{id}/mail" -> 202 orders::OrderStatusAnswer {
        access: ORDER_FILES "`customers`, or own sale", load: Mail, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: handlers::mails::order_mail(caller, audit, id),
    }
    /// The caller's tickets, including those that were transferred to them.
    tickets_list(): GET "/api/v1/tickets" query history::ListQuery -> 200 history::TicketList {
        access: BUYERS, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::after_sale::history::lists::tickets(caller, query),
    }
    /// A ticket, for its buyer, the event's staff and scanners. Staff and scanners can also use the id in its QR code.
    /// Without the right `customers`, they get no code.
    ticket_show(id): GET "/api/v1/tickets/{id}" -> 200 tickets::TicketView {
        access: TICKET_READERS "`tickets`, or own sale", load: Poll, scope: Ticket, domain: Ticket, key: Unbound, body: SMALL,
        answer: services::sale::tickets::show::show(caller, id),
    }
    /// A ticket's QR code.
    ticket_qr(id): GET "/api/v1/tickets/{id}/qr.svg" -> 200 Bytes {
        access: ORDER_FILES "`customers`, or own sale", load: Browse, scope: Ticket, domain: Ticket, key: Unbound, body: SMALL,
        response: handlers::tickets::ticket_qr(caller, id),
        openapi: [text("image/svg+xml")],
    }
    /// The history of a ticket. Holders see no names, and a buyer who has transferred it sees no later entries.
    ticket_history(id): GET "/api/v1/tickets/{id}/history" -> 200 tickets::TicketHistory {
        access: ORDER_FILES "`counter`", load: Browse, scope: Ticket, domain: Ticket, key: Unbound, body: SMALL,
        answer: services::back_office::office::ticket_history::show(caller, id),
    }
    /// Pending transfers to the caller.
    ticket_offers_list(): GET "/api/v1/ticket-offers" -> 200 after_sale::OfferList {
        access: BUYERS, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::after_sale::holders::offers::list(caller),
    }
    /// The pending transfer to which the link in an email refers. With the recipient's token, the answer includes the
    /// tickets and the message.
    ticket_offer_preview(): GET "/api/v1/ticket-offers/preview" query after_sale::OfferLinkQuery -> 200 after_sale::OfferPreview {
        access: Public, load: Browse, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        response: handlers::after_sale::ticket_offer_preview(query, headers),
    }
    /// Starts a transfer of tickets. The recipient gets an email, and the tickets stay with their holder until the
    /// transfer is accepted.
    ticket_offer_create(): POST "/api/v1/ticket-offers", json after_sale::OfferRequest -> 204 () {
        access: BUYERS, load: Mail, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::offers::create(caller, json),
    }
    /// Cancels or declines pending transfers, as the holder or as the recipient.
    ///
    /// The other party gets an email.
    ticket_offer_withdraw(): POST "/api/v1/ticket-offers/withdraw", json after_sale::OfferedTickets -> 204 () {
        access: BUYERS, load: NeverShed, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::offers::withdraw(caller, json),
    }
    /// Accepts transferred tickets, all or none. The caller becomes their holder and gets them by email, with new
    /// codes.
    ticket_offer_accept(): POST "/api/v1/ticket-offers/accept", json after_sale::AcceptRequest -> 204 () {
        access: BUYERS, load: NeverShed, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::offers::accept(caller, json),
    }
    /// Returns tickets, and starts the refund to the original payment method. A repeated request refunds nothing twice.
    ticket_return(): POST "/api/v1/returns", json after_sale::ReturnRequest -> 202 orders::OrderStatusAnswer {
        access: BUYERS, load: NeverShed, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::returns::create(caller, json),
    }
    /// Lists tickets for resale. They stay valid until they are sold.
    ticket_resale_create(): POST "/api/v1/resales", json after_sale::ResaleRequest -> 204 () {
        access: BUYERS, load: NeverShed, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::resales::create(caller, json),
    }
    /// Removes resale listings. Refused while a buyer holds the seat; `until` in the refusal is the end of that hold.
    ticket_resale_withdraw(): POST "/api/v1/resales/withdraw", json after_sale::ResoldTickets -> 204 () {
        access: BUYERS, load: NeverShed, scope: Body, domain: Service, key: Bound, body: SMALL,
        answer: services::after_sale::holders::resales::withdraw(caller, json),
    }
    /// A valid ticket as a pass for Apple Wallet.
    ticket_apple_wallet(id): GET "/api/v1/tickets/{id}/apple-wallet" -> 200 Bytes {
        access: ORDER_FILES "`customers`", load: Browse, scope: Ticket, domain: Ticket, key: Unbound, body: SMALL,
        response: handlers::wallet::ticket_apple_wallet(caller, id),
        openapi: [file("application/vnd.apple.pkpass")],
    }
    /// The URL that adds a valid ticket to Google Wallet.
    ticket_google_wallet(id): GET "/api/v1/tickets/{id}/google-wallet" -> 200 wallet::WalletLink {
        access: ORDER_FILES "`customers`", load: Browse, scope: Ticket, domain: Ticket, key: Unbound, body: SMALL,
        response: handlers::wallet::ticket_google_wallet(caller, id),
    }
    /// The caller's valid tickets of a paid order for Apple Wallet: a single pass, or a bundle of passes.
    order_apple_wallet(id): GET "/api/v1/orders/{id}/apple-wallet" query wallet::BundleQuery -> 200 Bytes {
        access: ORDER_FILES "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::wallet::order_apple_wallet(caller, id, query),
        openapi: [file("application/vnd.apple.pkpass").file("application/vnd.apple.pkpasses")],
    }
    /// Issues a new code for a ticket, for its holder (up to revision 20) or the box office (up to 200). Earlier codes
    /// become invalid.
    ticket_renew(id): POST "/api/v1/tickets/{id}/renew", json tickets::RenewRequest -> 200 tickets::TicketView {
        access: ORDER_FILES "`people`", load: NeverShed, scope: Ticket, domain: Ticket, key: Bound, body: SMALL,
        answer: services::after_sale::holders::renew::renew(caller, id, json),
    }
    /// The public keys that verify tickets.
    ticket_keys(): GET "/.well-known/usher-ticket-keys.json" -> 200 tickets::TicketKeySet {
        access: Public, load: Browse, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        response: handlers::tickets::ticket_keys(),
    }
}
