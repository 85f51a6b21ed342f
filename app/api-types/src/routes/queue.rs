//! Routes of the waiting room.

rows! { queue_rows:
    /// The public state of a waiting room.
    ///
    /// While a buyer is far from their turn, `queue_position - 1 - admitted` people are ahead, of whom
    /// `verified_percent` are expected to take their turn. Add the `late` people. The shop's script
    /// `web/assets/shop/queue-position.js` calculates the wait and the chance from this document.
    queue_document(id): GET "/api/v1/events/{id}/queue" -> 200 queue::QueueDocument {
        access: Public, load: Poll, scope: Event, domain: Event, key: Unbound, body: SMALL,
        sale: sale::queue::queue_document,
    }
    /// Posts, replaces or removes the message to the people in a waiting room. The id is that of an event or a sale
    /// phase.
    ///
    /// A phase and `whole_tour` need the right for all nights. The message appears in `sale` of the public state and of
    /// each status.
    queue_message_set(id): PATCH "/api/v1/events/{id}/queue/message", json queue::QueueMessageRequest -> 204 () {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::queue_message::set(caller, audit, id, json),
    }
    /// Joins an event's waiting room. Joining again returns the same position. It verifies the position of an
    /// unverified join with the caller's email address. Addresses that differ only by a +tag have one position, and the
    /// second gets `MAILBOX_JOINED`.
    ///
    /// While many buyers join at once, proof of work is required: the answer is `CHALLENGE_REQUIRED` with a `challenge`
    /// (ALTCHA's protocol v2), and the client repeats the request with the solution in the header `altcha`. Instead of
    /// computing, a client can send the challenge without a solution from `wait_until` on. If the answer has the field
    /// `human_check`, a solution is not accepted, and the client sends the response of the CAPTCHA widget in the header
    /// `human-check`.
    queue_join(): POST "/api/v1/queue/join" query queue::JoinQuery -> 200 queue::JoinAnswer {
        access: BUYERS, load: Join, scope: Live, domain: Service, key: Ledger, body: SMALL,
        sale: sale::queue::queue_join,
        openapi: [header("altcha", "The challenge, with or without its solution.").header("human-check", "The response of the CAPTCHA widget.")],
    }
    /// Joins the waiting room of an event with `verify_at_turn`, with an email address instead of a sign-in.
    ///
    /// The challenge is always required, as described for `queue_join`. The token can poll, but not reserve: when the
    /// status has `verification: due`, the buyer signs in and calls `queue_join`. After the roster was closed, each
    /// join is answered with a new position, and `queue_join` returns the best one of the address. A client that gets
    /// `CLIENT_LIMIT_EXCEEDED` or `QUEUE_FULL` signs in first.
    ///
    /// It also gets `QUEUE_FULL` if the address's group has six entries. A buyer can verify at any earlier time:
    /// request such a sign-in code with `early`, so that it does not delay people whose turn is near. In the public
    /// document, verification is due when `called` reaches `queue_position`.
    queue_join_unverified(): POST "/api/v1/queue/join-unverified", json queue::UnverifiedJoin -> 200 queue::JoinAnswer {
        access: Public, load: Join, scope: Live, domain: Service, key: Unbound, body: SMALL,
        sale: sale::queue::queue_join_unverified,
        openapi: [header("altcha", "The challenge, with or without its solution.").header("human-check", "The response of the CAPTCHA widget.")],
    }
    /// The caller's position in the waiting room. The bearer token is the queue token.
    queue_status(): GET "/api/v1/queue/status" -> 200 queue::QueueStatusAnswer {
        // The handler opens the archive, so that the token of a poll is verified only once.
        access: QueueToken, load: Poll, scope: Live, domain: QueueToken, key: Unbound, body: SMALL,
        sale: sale::queue::queue_status,
    }
    /// The size of the caller's group: the entries whose addresses have the same private domain. The bearer token is
    /// the queue token.
    ///
    /// Call it only if the join has returned a `group`, and not with every poll.
    queue_group(): GET "/api/v1/queue/group" -> 200 queue::GroupAnswer {
        access: QueueToken, load: Browse, scope: QueueToken, domain: QueueToken, key: Unbound, body: SMALL,
        answer: handlers::queue::queue_group(headers),
    }
    /// The draw file: all participants under unlinkable pseudonyms, and the inputs of the draw.
    queue_draw(id): GET "/api/v1/events/{id}/queue/draw" -> 200 Bytes {
        access: Public, load: Browse, scope: Event, domain: Event, key: Unbound, body: SMALL,
        response: handlers::queue::queue_draw(id),
        openapi: [text("text/plain")],
    }
    /// Submits the beacon's value that decides the draw. Repeating it has no effect.
    queue_draw_submit(id): POST "/api/v1/events/{id}/queue/draw", json queue::BeaconValue -> 200 queue::DrawView {
        access: Public, load: Join, scope: Event, domain: Event, key: Unbound, body: SMALL,
        answer: services::sale::queue::submit_value::submit(client, id, json),
    }
    /// Proves the caller's position in the draw. The bearer token is the queue token. `usher verify-draw` checks the
    /// answer.
    queue_proof(): GET "/api/v1/queue/proof" -> 200 queue::ProofDocument {
        access: QueueToken, load: Browse, scope: QueueToken, domain: QueueToken, key: Unbound, body: SMALL,
        answer: handlers::queue::queue_proof(headers),
    }
}
