//! The part of the OpenAPI 3.1 document that does not belong to a route. The route table (`crate::routes`)
//! adds the routes.

use http::StatusCode;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Operation, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, Type};
use utoipa::openapi::security::{ApiKey, ApiKeyValue, HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::{Modify, OpenApi};

#[derive(OpenApi)]
#[openapi(
    info(title = "Usher", description = "Selling seats when everyone comes at once."),
    servers((url = "/", description = "This node")),
    modifiers(&SecuritySchemes)
)]
pub struct Document;

/// Their names are those of `Access::security_scheme`.
struct SecuritySchemes;

impl Modify for SecuritySchemes {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let components = document.components.get_or_insert_with(Default::default);
        let schemes = [
            ("bearer", "A token of the operator's identity provider"),
            ("queue_token", "The token that joining gave"),
        ];
        for (name, description) in schemes {
            let scheme = HttpBuilder::new()
                .scheme(HttpAuthScheme::Bearer)
                .description(Some(description));
            components.add_security_scheme(name, SecurityScheme::Http(scheme.build()));
        }
        let signature = ApiKeyValue::with_description(
            "Usher-Signature",
            "t=<seconds>,v1=<HMAC-SHA256 of the body, hexadecimal>",
        );
        let signature = SecurityScheme::ApiKey(ApiKey::Header(signature));
        components.add_security_scheme("webhook_signature", signature);
        let token = ApiKeyValue::with_description(
            "Authorization",
            "ApplePass, a space, and the token in the file of the ticket for Apple Wallet",
        );
        let token = SecurityScheme::ApiKey(ApiKey::Header(token));
        components.add_security_scheme("pass_token", token);
    }
}

/// Completes the answers of an operation: each needs a description (OpenAPI 3.1 §4.8.17), and refusals are problem
/// documents (RFC 9457).
pub fn complete_answers(operation: &mut Operation) {
    for (status, answer) in &mut operation.responses.responses {
        let RefOr::T(answer) = answer else {
            continue;
        };
        let is_refusal = status.starts_with(['4', '5']);
        if answer.description.is_empty() {
            let reason = StatusCode::from_bytes(status.as_bytes()).ok();
            let reason = reason.and_then(|status| status.canonical_reason());
            let refused = match status.starts_with('4') {
                true => "The request was refused",
                false => "The node cannot answer now",
            };
            answer.description = reason.unwrap_or(refused).to_owned();
        }
        if let Some(document) = answer.content.shift_remove("application/json") {
            let kind = match is_refusal {
                true => "application/problem+json",
                false => "application/json",
            };
            answer.content.insert(kind.to_owned(), document);
        }
    }
}

/// Documents the header that every `POST` accepts.
pub fn add_idempotency_key(operation: &mut Operation) {
    let key = ObjectBuilder::new()
        .schema_type(Type::String)
        .pattern(Some("^[ -~]{1,255}$"));
    let description = "A repeated request with the same key and body has the effect of one; with another body \
                       it is refused (IDEMPOTENCY_KEY_REUSED). A reservation that was \
                       refused because its seats are taken stays refused for ten minutes: a new try needs a new key.";
    let header = ParameterBuilder::new()
        .name("Idempotency-Key")
        .parameter_in(ParameterIn::Header)
        .description(Some(description))
        .schema(Some(key));
    let parameters = operation.parameters.get_or_insert_default();
    parameters.push(RefOr::T(header.build()));
}
