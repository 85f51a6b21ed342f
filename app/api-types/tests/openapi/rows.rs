//! The route table (`app/api-types/src/routes/`), expanded to operations of the OpenAPI document.

use super::operation::Operation;

macro_rules! answer {
    ($operation:ident, ()) => {
        $operation
    };
    ($operation:ident, Bytes) => {
        $operation.untyped_answer()
    };
    ($operation:ident, $answer:ty) => {
        $operation.answer::<$answer>()
    };
}

macro_rules! routes {
    ($(
        $(#[doc = $doc:literal])+
        $name:ident($($parameter:ident),*): $method:ident $path:literal
        $(query $($query:ident)::+)? $(, json $($json:ident)::+)? $(, file $file:ident)? -> $status:literal $module:tt $(:: $answer:ident)? {
            access: $access:ident $($right:literal)?, load: $load:ident, scope: $scope:ident, domain: $domain:ident, key: $key:ident,
            body: $body:ident $(($($limit:tt)+))?,
            $kind:ident: $($function:ident)::+ $(($($argument:ident),*))?,
            $(cached: $cached:literal,)?
            $(openapi: [$($openapi:tt)+],)?
        }
    )+) => {
        use crate::openapi::rows::prelude::*;

        pub(super) fn operations(tag: &'static str) -> Vec<Operation> {
            vec![$({
                let operation = Operation::new(Row {
                    tag,
                    doc: &[$($doc),+],
                    name: stringify!($name),
                    method: stringify!($method),
                    path: $path,
                    parameters: &[$(stringify!($parameter)),*],
                    has_body: !concat!($(stringify!($($json)::+))? $(stringify!($file))?).is_empty(),
                    status: $status,
                    access: stringify!($access),
                    scope: stringify!($scope),
                    arguments: &[$($(stringify!($argument)),*)?],
                })
                $(.query::<$($query)::+>())?
                $(.body::<$($json)::+>())?;
                answer!(operation, $module $(::$answer)?) $(.$($openapi)+)?
            }),+]
        }
    };
}

macro_rules! tags {
    ($($tag:ident: $rows:ident,)+) => {
        $(mod $tag { api_types::$rows!(); })+

        fn tags() -> Vec<Vec<Operation>> {
            vec![$($tag::operations(stringify!($tag))),+]
        }
    };
}

/// The names that rows and their expansions use.
mod prelude {
    pub(super) use api_types::*;
    pub(super) use serde_json::json;

    pub(super) use crate::openapi::operation::{Operation, Row};
}

api_types::route_table!();

pub fn operations() -> Vec<Operation> {
    tags().into_iter().flatten().collect()
}
