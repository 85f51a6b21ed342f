//! Empty replacements for utoipa's derive macros. They accept the same attributes, and generate no code.

use proc_macro::TokenStream;

#[proc_macro_derive(ToSchema, attributes(schema))]
pub fn to_schema(_: TokenStream) -> TokenStream {
    TokenStream::new()
}

#[proc_macro_derive(IntoParams, attributes(param))]
pub fn into_params(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
