//! The server's expansion of the route table (`app/api-types/src/routes/`): a [`Route`] for each row, with a handler
//! that extracts the row's arguments and calls its function.

use crate::route::Route;

/// The names that rows and their expansions use.
mod prelude {
    pub(super) use api_types::*;
    pub(super) use back_office::body_rights::BodyRight::*;
    pub(super) use base::auth::Task;
    pub(super) use base::load_class::LoadClass;

    pub(super) use crate::arguments::{PathParameter, Upload};
    pub(super) use crate::auth::access::Access::*;
    pub(super) use crate::auth::access::*;
    pub(super) use crate::bodies::BodyRule;
    pub(super) use crate::domains::DomainRule;
    pub(super) use crate::route::{Handler, KeyRule, Route};
    pub(super) use crate::scope::EventScope;
    pub(super) use crate::{handlers, sale};

    /// Modules of `api-types` and of this crate have the same names.
    pub(super) mod services {
        pub(crate) use {::after_sale, ::back_office, ::base, ::sale};
    }
}

/// An argument of a row's function.
#[rustfmt::skip] // one argument a line
macro_rules! argument {
    // The authenticated `Caller`.
    (caller, $request:ident, $body:ident) => { crate::auth::caller(&$request.parts)? };
    // The `AuditContext`, for changes that are written to the audit log.
    (audit, $request:ident, $body:ident) => { $request.audit()? };
    // The `ChosenHouse` of the header `Usher-House`.
    (house, $request:ident, $body:ident) => { crate::auth::chosen_house(&$request.parts.headers)? };
    // The house whose domain the request names, as an `Option<HouseId>`.
    (domain, $request:ident, $body:ident) => { $request.state.domain(&$request.parts.headers).map(|domain| domain.house) };
    // The `Client`: the apparent address of the sender.
    (client, $request:ident, $body:ident) => { $request.client() };
    // The `Idempotency-Key`: as a `RequestKey`, as the text of that, and as it was sent.
    (key, $request:ident, $body:ident) => { $request.key()? };
    (bound_key, $request:ident, $body:ident) => { $request.key()?.key };
    (sent_key, $request:ident, $body:ident) => { $request.sent_key()? };
    (headers, $request:ident, $body:ident) => { &$request.parts.headers };
    (parts, $request:ident, $body:ident) => { &$request.parts };
    // The row's types. `optional_json` is the default value if the body is empty or `null`.
    (query, $request:ident, $body:ident) => { crate::extract::query::<RowQuery>(&$request.parts)? };
    (json, $request:ident, $body:ident) => { $request.json::<RowJson>($body).await? };
    (optional_json, $request:ident, $body:ident) => { $request.optional_json::<RowJson>($body).await? };
    // The unread body, as an `Upload`.
    (file, $request:ident, $body:ident) => { Upload::new(&$request.parts, $body) };
    // A parameter of the path, as a `&str`.
    ($parameter:ident, $request:ident, $body:ident) => { $request.path($parameter)? };
}

/// The first argument of a row's function.
macro_rules! state {
    (node, $request:ident) => {
        &$request.state
    };
    ($kind:ident, $request:ident) => {
        &$request.state.of_core()?
    };
}

/// The response with the value that a row's function has returned.
macro_rules! respond {
    (answer, $value:ident, $status:literal, ()) => {
        crate::route::empty_response($status, $value)
    };
    (answer, $value:ident, $status:literal, $($answer:tt)+) => {
        crate::route::json_response::<$($answer)+>($status, $value)
    };
    ($kind:ident, $value:ident, $($documented:tt)+) => {
        axum::response::IntoResponse::into_response($value)
    };
}

/// The [`Handler`](crate::route::Handler) of a row. The compiler warns of a parameter, query or body that is no
/// argument.
macro_rules! handler {
    (sale, $function:path, $($documented:tt)+) => {
        Handler::Sale(|method| axum::routing::on(method, $function))
    };
    ($kind:ident, $function:path, [$($argument:ident)*], [$($parameter:ident)*], [$($query:ty)?], [$($json:ty)?], $($answer:tt)+) => {
        Handler::Generated(|_request, _body| {
            $(type RowQuery = $query;)?
            $(type RowJson = $json;)?
            $(let $parameter = PathParameter(stringify!($parameter));)*
            Box::pin(async move {
                let state = state!($kind, _request);
                let value = $function(state, $(argument!($argument, _request, _body)),*).await?;
                Ok(respond!($kind, value, $($answer)+))
            })
        })
    };
}

macro_rules! routes {
    ($(
        $(#[doc = $doc:literal])+
        $name:ident($($parameter:ident),*): $method:ident $path:literal
        $(query $($query:ident)::+)? $(, json $($json:ident)::+)? $(, file $content:ident)? -> $status:literal $module:tt $(:: $answer:ident)? {
            access: $access:ident $($right:literal)?, load: $load:ident, scope: $scope:ident, domain: $domain:ident, key: $key:ident,
            body: $body:ident $(($($limit:tt)+))?,
            $kind:ident: $($function:ident)::+ $(($($argument:ident),*))?,
            $(cached: $cached:literal,)?
            $(openapi: $openapi:tt,)?
        }
    )+) => {
        use crate::table::prelude::*;

        // A constant for each row, so that the compiler names the row that fails its checks.
        $(#[allow(non_upper_case_globals)]
        const $name: Route = Route {
            name: stringify!($name),
            method: http::Method::$method,
            path: $path,
            class: LoadClass::$load,
            access: $access,
            member_right: concat!($($right)?),
            scope: EventScope::$scope,
            domain: DomainRule::$domain,
            key: KeyRule::$key,
            body: BodyRule::$body $(($($limit)+))?,
            has_file: !concat!($(stringify!($content))?).is_empty(),
            is_cached: false $(|| $cached)?,
            handler: handler!(
                $kind, $($function)::+, [$($($argument)*)?], [$($parameter)*], [$($($query)::+)?], [$($($json)::+)?],
                $status, $module $(::$answer)?
            ),
        }
        .checked();)+

        pub(super) const ROUTES: &[Route] = &[$($name),+];
    };
}

macro_rules! tags {
    ($($tag:ident: $rows:ident,)+) => {
        $(mod $tag { api_types::$rows!(); })+

        const ROUTES_BY_TAG: &[&[Route]] = &[$($tag::ROUTES),+];
    };
}

api_types::route_table!();

/// All rows, in their order.
pub(crate) fn all() -> impl Iterator<Item = &'static Route> {
    ROUTES_BY_TAG.iter().copied().flatten()
}
