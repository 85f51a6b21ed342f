//! Routes of sign-in, sessions, passkeys and profiles.

rows! { accounts_rows:
    /// Sends a sign-in code to an email address. The answer does not depend on whether the address is known.
    code_request(): POST "/api/v1/signin/codes", json accounts::CodeRequest -> 202 accounts::CodeAnswer {
        access: Public, load: SignIn, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: handlers::accounts::code_request(sent_key, client, parts, json),
    }
    /// Starts a session with a sign-in code.
    ///
    /// At a house's own domain, only buyers sign in, and only their routes exist. `GET /api/v1/me` there has no roles,
    /// passkeys or consent, and `known_since` is the present time.
    session_start(): POST "/api/v1/signin/sessions", json accounts::SignInRequest -> 201 accounts::StartedSession {
        access: Public, load: SignIn, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::sessions::start(domain, sent_key, json),
    }
    /// Begins signing in with a passkey.
    passkey_sign_in_options(): POST "/api/v1/signin/passkeys/options" -> 200 accounts::SignInOptions {
        access: Public, load: Poll, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::passkeys::sign_in_options(),
    }
    /// Starts a session with a passkey.
    passkey_sign_in(): POST "/api/v1/signin/passkeys", json accounts::PasskeySignIn -> 201 accounts::StartedSession {
        access: Public, load: SignIn, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::passkeys::sign_in(json),
    }
    /// Begins adding a passkey.
    passkey_add_options(): POST "/api/v1/me/passkeys/options" -> 200 accounts::NewPasskeyOptions {
        access: SIGNED_IN "none", load: Poll, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::passkeys::add_options(caller),
    }
    /// Adds a passkey. Staff and members of houses who have one already must have signed in with a passkey.
    passkey_add(): POST "/api/v1/me/passkeys", json accounts::NewPasskey -> 201 accounts::PasskeyView {
        access: SIGNED_IN "none", load: Poll, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::passkeys::add(caller, json),
    }
    /// Removes a passkey. Staff and members of houses must have signed in with a passkey.
    passkey_remove(id): DELETE "/api/v1/me/passkeys/{id}" -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::passkeys::remove(caller, id),
    }
    /// Issues a new token for a session.
    session_renew(): POST "/api/v1/sessions/renewals", json accounts::RenewalRequest -> 200 accounts::StartedSession {
        access: Public, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::sessions::renew(domain, json),
    }
    /// The caller's profile.
    me_show(): GET "/api/v1/me" -> 200 accounts::MeView {
        access: SIGNED_IN "none", load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::me::show(caller),
    }
    /// Changes the caller's profile.
    me_change(): PATCH "/api/v1/me", json accounts::ProfileChange -> 200 accounts::MeView {
        access: SIGNED_IN "none", load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::me::change(caller, json),
    }
    /// The request for consent to the news of the house that runs an event or a sale phase.
    news_offer(id): GET "/api/v1/events/{id}/news-consent" query news::NewsOfferQuery -> 200 news::NewsOffer {
        access: SIGNED_IN "none", load: Poll, scope: Event, domain: Event, key: Unbound, body: SMALL,
        answer: services::sale::accounts::news::consent::offer(caller, id, query),
    }
    /// Stores the caller's consent to the news of that house. A consent that is already given keeps its time and
    /// wording.
    ///
    /// The body is the unchanged `request` of `GET`. After a revocation, an earlier request is refused with
    /// `FIELD_INVALID`. The field `news_consent` of `PATCH /api/v1/me` counts for no house.
    news_consent_give(id): POST "/api/v1/events/{id}/news-consent", json news::ConsentRequest -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: Live, domain: Event, key: Bound, body: SMALL,
        answer: services::sale::accounts::news::consent::give(caller, id, json),
    }
    /// The caller's consents to the news of houses.
    me_news_consents(): GET "/api/v1/me/news-consents" -> 200 news::ConsentList {
        access: SIGNED_IN "none", load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::news::consent::list(caller),
    }
    /// Revokes the caller's consent to the news of the house with this id. Repeating it changes nothing.
    me_news_consent_revoke(id): DELETE "/api/v1/me/news-consents/{id}" -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::news::consent::revoke(caller, id),
    }
    /// The house and the state of the consent behind an unsubscribe link, whose last segment is `id`.
    ///
    /// A wrong `id` gets `PERSON_UNKNOWN`, also in a revocation.
    unsubscribe_show(id): GET "/api/v1/unsubscribe/{id}" -> 200 news::UnsubscribeView {
        access: Public, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::news::link::show(domain, id),
    }
    /// Revokes the consent behind an unsubscribe link. Repeating it changes nothing.
    unsubscribe(id): POST "/api/v1/unsubscribe/{id}" -> 200 news::UnsubscribeView {
        access: Public, load: NeverShed, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::news::link::unsubscribe(domain, id),
    }
    /// All stored data about the caller, except the notes of box offices about their orders.
    me_data(): GET "/api/v1/me/data" -> 200 accounts::PersonData {
        access: SIGNED_IN "none", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::account::personal_data::data(caller),
    }
    /// Erases the caller's personal data and ends all of their sessions. Orders and tickets remain valid, and invoice
    /// addresses are kept for the legal retention period. Staff and members of houses who have a passkey must have
    /// signed in with it.
    me_erase(): DELETE "/api/v1/me" -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::after_sale::account::personal_data::erase(caller),
    }
    /// Ends the session to which the caller's token belongs. Its tokens are refused from then on.
    ///
    /// So a repetition of this request gets `UNAUTHENTICATED` too.
    sign_out(): DELETE "/api/v1/me/session" -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::accounts::me::sign_out(caller),
    }
    /// Ends all sessions of the caller. Their tokens are refused from then on.
    sign_out_everywhere(): DELETE "/api/v1/me/sessions" -> 204 () {
        access: SIGNED_IN "none", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::sale::accounts::me::sign_out_everywhere(caller),
    }
}
