//! The route table: one row for each route of the public HTTP API.
//!
//! The rows are exported as macros. Three modules expand `route_table!`, each with its own macros `tags!` and
//! `routes!`: the server (`api/src/table.rs`), the typed client (`app/api-types/src/client/calls.rs`) and the generator
//! of the OpenAPI document (`app/api-types/tests/openapi/rows.rs`).
//!
//! ```text
//! /// The summary in the OpenAPI document. Further paragraphs are its description.
//! name(id): POST "/api/v1/orders/{id}/example" query module::Query, json module::Request -> 201 module::Answer {
//!     access: ORGANIZERS "`orders`", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
//!     answer: services::back_office::module::function(caller, audit, id, query, json),
//!     openapi: [also(200, "The result of a dry run")],
//! }
//! ```
//!
//! The name is the operation id, the label in metrics and the function of the client. Types are those of `api-types`.
//! `query`, `json`, `cached` and `openapi` are optional. An upload has `file content` instead of `json`, and its
//! service reads it with `context.admit_upload`, which `api/tests/uploads/budget.rs` checks. An answer is `()` if it is
//! empty, and `Bytes` if it has no type.
//!
//! | property | values |
//! |---|---|
//! | `access` | a rule of `api/src/auth/access.rs`. For organizers also the service's right, which the manual shows |
//! | `load` | a `LoadClass`: how early the route is shed under overload |
//! | `scope` | an `EventScope`: where a request names its event, so that an archived one is found |
//! | `domain` | a `DomainRule`: how the house is checked at its domain; `Absent` if the route is not there (ADR 0141) |
//! | `key` | a `KeyRule`: how a repeated `Idempotency-Key` is recognized |
//! | `body` | a `BodyRule`: `SMALL` for up to 64 KiB, or `json(bytes_max, right)`, or the constant of an upload |
//! | `answer` | a service or handler that returns the row's answer, which is sent with the row's status |
//! | or `response` | a handler that returns a whole response, for headers, files or several statuses |
//! | or `node` | as `response`, for a route about the node itself, which a front does not forward |
//! | or `sale` | an axum handler in `api/src/sale/`. Front nodes answer only these routes themselves |
//! | `cached` | `true` if a front answers from its cache of the core nodes' responses (ADR 0100) |
//! | `openapi` | what the first line cannot express, as methods of `app/api-types/tests/openapi/operation.rs` |
//!
//! `answer`, `response` and `node` get the request's state, followed by the listed arguments. These are extracted in
//! their order, so the first invalid one determines the refusal. The macro `argument!` in `api/src/table.rs` lists
//! them.
//!
//! A row that omits a property does not compile, whereas separate lists of names let omissions pass. Generated handlers
//! have one type, so axum's code is compiled once. `rustfmt` does not format rows. The OpenAPI document is checked in,
//! so nodes need not build it and its diff shows what integrators will see. With the document as the source, the first
//! build would need a generator.

/// Defines the macro of a tag, which passes its rows to the caller's `routes!`.
macro_rules! rows {
    ($name:ident: $($rows:tt)+) => {
        #[doc(hidden)]
        #[macro_export]
        macro_rules! $name {
            () => { routes! { $($rows)+ } };
        }
    };
}

macro_rules! table {
    ($($tag:ident: $rows:ident,)+) => {
        $(#[macro_use] mod $tag;)+

        /// Passes each tag, with the name of the macro that has its rows, to the caller's `tags!`.
        #[macro_export]
        macro_rules! route_table {
            () => { tags! { $($tag: $rows,)+ } };
        }
    };
}

// One file for each tag of the OpenAPI document.
table! {
    events: events_rows,
    tours: tours_rows,
    vouchers: vouchers_rows,
    orders: orders_rows,
    lists: lists_rows,
    review: review_rows,
    webhooks: webhooks_rows,
    drafts: drafts_rows,
    houses: houses_rows,
    halls: halls_rows,
    queue: queue_rows,
    queue_groups: queue_groups_rows,
    standby: standby_rows,
    tickets: tickets_rows,
    apple_wallet: apple_wallet_rows,
    gate: gate_rows,
    payments: payments_rows,
    restore: restore_rows,
    accounts: accounts_rows,
    development: development_rows,
    operations: operations_rows,
}
