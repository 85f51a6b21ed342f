//! A row of the route table.

use http::Method;
use services::load_class::LoadClass;
use utoipa::openapi::SecurityRequirement;
use utoipa_axum::router::UtoipaMethodRouter;

use crate::AppState;
use crate::auth::access::Access;
use crate::idempotency::CHECKED_BY_LEDGER;
use crate::openapi::{add_idempotency_key, complete_answers};

/// A route of the public HTTP API.
pub struct Route {
    /// Label in metrics, logs and traces, and `operationId` in the OpenAPI document. Unique.
    pub name: &'static str,
    /// `GET` routes answer `HEAD` as well.
    pub method: Method,
    /// With parameters in braces: `/api/v1/events/{id}`.
    pub path: String,
    pub class: LoadClass,
    pub access: Access,
    pub(crate) handler: UtoipaMethodRouter<AppState>,
}

impl Route {
    /// Whether [`crate::idempotency::run`] guards the route: every `POST` with which a signed-in caller changes something.
    pub(crate) fn binds_key(&self) -> bool {
        self.method == Method::POST
            && matches!(self.access, Access::Roles(_))
            && !matches!(self.class, LoadClass::Browse | LoadClass::Poll)
            && !CHECKED_BY_LEDGER.contains(&self.name)
    }
}

pub(crate) fn row(
    name: &'static str,
    class: LoadClass,
    access: Access,
    mut handler: UtoipaMethodRouter<AppState>,
) -> Route {
    let (path, item) = handler
        .1
        .paths
        .iter_mut()
        .next()
        .expect("`routes!` documents its handler");
    let operations = [
        (Method::GET, &mut item.get),
        (Method::POST, &mut item.post),
        (Method::PATCH, &mut item.patch),
        (Method::DELETE, &mut item.delete),
    ];
    let (method, operation) = operations
        .into_iter()
        .find_map(|(method, operation)| Some((method, operation.as_mut()?)))
        .expect("every handler has one of these methods");
    operation.operation_id = Some(name.to_owned());
    complete_answers(operation);
    if method == Method::POST && access != Access::WebhookSignature {
        add_idempotency_key(operation);
    }
    // An empty list states that the route is public.
    let schemes = access.security_scheme().into_iter();
    let schemes = schemes.map(|scheme| SecurityRequirement::new(scheme, [""; 0]));
    operation.security = Some(schemes.collect());
    Route {
        name,
        method,
        path: path.clone(),
        class,
        access,
        handler,
    }
}
