//! One function per route of the public API, named like the route: the client's expansion of the route table
//! (`app/api-types/src/routes/`).

use http::Method;

pub use self::rows::*;
use super::Call;
use crate::events;

/// The names that rows and their expansions use.
mod prelude {
    pub(super) use bytes::Bytes;
    pub(super) use http::Method;

    pub(super) use crate::client::{Call, NoQuery, fill_path};
    pub(super) use crate::*;
}

macro_rules! query {
    () => {
        NoQuery
    };
    ($query:ty) => {
        $query
    };
}

macro_rules! read {
    (Bytes) => {
        |bytes| Ok(bytes.clone())
    };
    ($($answer:tt)+) => {
        crate::client::read_json
    };
}

macro_rules! routes {
    ($(
        $(#[$doc:meta])+
        $name:ident($($parameter:ident),*): $method:ident $path:literal
        $(query $($query:ident)::+)? $(, json $($body:ident)::+)? $(, file $file:ident)? -> $status:literal $module:tt $(:: $answer:ident)? {
            $($server:tt)+
        }
    )+) => {
        use crate::client::calls::prelude::*;

        $(
            #[doc = concat!("`", stringify!($method), " ", $path, "`")]
            pub fn $name($($parameter: &str,)* $(body: &$($body)::+,)? $($file: Bytes)?) -> Call<$module $(::$answer)?, query!($($($query)::+)?)> {
                let path = fill_path($path, &[$($parameter),*]);
                let call = Call::new(Method::$method, path, read!($module));
                $(let call = call.json::<$($body)::+>(body);)?
                $(let call = call.bytes($file);)?
                call
            }
        )+
    };
}

macro_rules! tags {
    ($($tag:ident: $rows:ident,)+) => {$(
        mod $tag { $rows!(); }
        pub use $tag::*;
    )+};
}

mod rows {
    route_table!();
}

/// [`event_create`] with the fields of a draft, which need not be a complete request. The server says what is missing.
pub fn event_create_from_draft(
    fields: &serde_json::Map<String, serde_json::Value>,
) -> Call<events::CreatedAnswer, events::CreateQuery> {
    Call::new(Method::POST, "/api/v1/events".to_owned(), super::read_json).json(fields)
}
