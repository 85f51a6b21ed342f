//! The OpenAPI document of this node, and the page that shows it.
//!
//! The program embeds `api/openapi.json`, which a test of `api-types` generates from the route table. A node adds its
//! version and languages, and removes the routes that it does not serve.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use bytes::Bytes;
use http::{StatusCode, header};
use locale::Language;
use serde_json::{Map, Value};
use utoipa_swagger_ui::Config;

use crate::AppState;

const DOCUMENT: &str = include_str!("../openapi.json");
const DOCUMENT_PATH: &str = "/openapi.json";

/// `/openapi.json` and `/docs`. `served` has the names of the node's routes.
pub(crate) fn router(served: Vec<&'static str>) -> Router<AppState> {
    let document = Arc::new(LazyLock::new(move || render(&served)));
    let json = move || async move {
        let content_type = [(header::CONTENT_TYPE, "application/json")];
        (content_type, Bytes::clone(&document))
    };
    Router::new()
        .route(DOCUMENT_PATH, get(json))
        .route("/docs", get(async || Redirect::to("/docs/")))
        .route("/docs/", get(page_file))
        .route("/docs/{*file}", get(page_file))
}

/// A file of Swagger UI.
async fn page_file(name: Option<Path<String>>) -> Response {
    let name = name.as_ref().map_or("", |name| name);
    match utoipa_swagger_ui::serve(name, Arc::new(Config::from(DOCUMENT_PATH))) {
        Ok(Some(file)) => ([(header::CONTENT_TYPE, file.content_type)], file.bytes).into_response(),
        Ok(None) => StatusCode::NOT_FOUND.into_response(),
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
    }
}

fn render(served: &[&str]) -> Bytes {
    let mut document: Value = serde_json::from_str(DOCUMENT).expect("a test has generated it");
    document["info"]["version"] = env!("CARGO_PKG_VERSION").into();
    let languages = Language::all().map(Language::code);
    document["components"]["schemas"]["Language"]["enum"] = languages.collect();
    object(&mut document["paths"]).retain(|_, methods| {
        let methods = object(methods);
        methods.retain(|_, operation| served.iter().any(|name| operation["operationId"] == *name));
        !methods.is_empty()
    });
    let mut used = BTreeSet::new();
    let schemas = &document["components"]["schemas"];
    add_references(&document["paths"], schemas, &mut used);
    object(&mut document["components"]["schemas"]).retain(|name, _| used.contains(name));
    document.to_string().into()
}

fn object(value: &mut Value) -> &mut Map<String, Value> {
    value.as_object_mut().expect("a test has generated it")
}

/// Adds the names of the schemas to which `value` refers, directly or through others.
fn add_references(value: &Value, schemas: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::String(text) => {
            if let Some(name) = text.strip_prefix("#/components/schemas/")
                && found.insert(name.to_owned())
            {
                add_references(&schemas[name], schemas, found);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| add_references(item, schemas, found)),
        Value::Object(fields) => fields.values().for_each(|field| add_references(field, schemas, found)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
