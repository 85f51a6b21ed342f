//! Authentication and permissions at the operators' listener. Each route states in its table row which
//! permission it needs, so no route can be without a check.
//!
//! With TLS, the role in the client's certificate decides. An API key (`Authorization: Bearer usher_...`)
//! identifies its holder in the audit log and may only reduce the permission. Without TLS, a client needs an API key or
//! the node's [`OperatorToken`], except at the listeners that `exposure.rs` leaves open.

use api::AppState;
use api_types::problem::Code;
use api_types::problem::Problem;
use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, Method, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::MethodRouter;
use base::identity::{Role, key};
use catalogue::{Actor, AuditEntry};

use super::roles::CORE_NODE_NEEDED;
use super::token::OperatorToken;

/// Ordered: a greater permission includes the smaller one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Permission {
    Read,
    Write,
}

pub struct Route<S> {
    /// For lists of routes only: the handler decides which methods it accepts.
    pub method: Method,
    pub path: &'static str,
    /// The permission that a client needs.
    pub needs: Permission,
    pub handler: fn() -> MethodRouter<S>,
}

/// A `GET` route that needs [`Permission::Read`].
pub const fn read<S>(path: &'static str, handler: fn() -> MethodRouter<S>) -> Route<S> {
    Route {
        method: Method::GET,
        path,
        needs: Permission::Read,
        handler,
    }
}

/// A route that needs [`Permission::Write`].
pub const fn write<S>(method: Method, path: &'static str, handler: fn() -> MethodRouter<S>) -> Route<S> {
    Route {
        method,
        path,
        needs: Permission::Write,
        handler,
    }
}

/// Method, path and needed permission of each route.
pub fn list<S>(routes: &[Route<S>]) -> impl Iterator<Item = (Method, &'static str, Permission)> {
    routes
        .iter()
        .map(|route| (route.method.clone(), route.path, route.needs))
}

/// Builds a router that checks the permission of every request.
pub fn router<S: Clone + Send + Sync + 'static>(routes: &[Route<S>], api: &AppState) -> Router<S> {
    routes.iter().fold(Router::new(), |router, route| {
        let guard = Guard {
            api: api.clone(),
            needs: route.needs,
        };
        let handler = (route.handler)().layer(from_fn_with_state(guard, authenticate));
        router.route(route.path, handler)
    })
}

/// The identity in a client's certificate. The listener attaches it to every request.
#[derive(Clone, Debug)]
pub struct CertificateIdentity {
    /// Common name of the certificate.
    pub name: String,
    pub role: &'static str,
    pub permission: Permission,
}

/// What a request authenticated as.
#[derive(Clone, Debug)]
pub struct Identity {
    actor: Actor,
    permission: Permission,
    request_id: String,
    /// Shared by all audit entries of the request, of which only one is kept.
    audit_id: u128,
}

impl Identity {
    pub fn actor(&self) -> &Actor {
        &self.actor
    }

    /// The client's permission, which may exceed what the route needs.
    pub fn permission(&self) -> Permission {
        self.permission
    }

    /// Id of the request, as in logs.
    pub fn request_id(&self) -> &str {
        &self.request_id
    }

    /// The audit entry for what this request does.
    pub fn audit_entry(&self, action: &str, about: impl Into<String>) -> AuditEntry {
        AuditEntry {
            id: self.audit_id,
            actor: self.actor.clone(),
            request: self.request_id.clone(),
            action: action.to_owned(),
            about: about.into(),
        }
    }
}

#[derive(Clone)]
struct Guard {
    api: AppState,
    needs: Permission,
}

/// Middleware of every route: rejects the request, or attaches its [`Identity`].
async fn authenticate(State(guard): State<Guard>, mut request: Request, next: Next) -> Response {
    let request_id = guard.api.request_id(request.headers());
    let (actor, permission) = match guard.check(&request) {
        Ok(checked) => checked,
        Err(problem) => return problem.render(&request_id),
    };
    let (method, path) = (request.method().clone(), request.uri().path().to_owned());
    request.extensions_mut().insert(Identity {
        actor: actor.clone(),
        permission,
        request_id: request_id.clone(),
        audit_id: guard.api.random_id(),
    });
    let mut response = next.run(request).await;
    if let Some(problem) = Problem::take_from(&mut response) {
        response = problem.render(&request_id);
    }
    if guard.needs == Permission::Write {
        let status = response.status().as_u16();
        tracing::info!(request = request_id, ?actor, %method, path, status, "operator request");
    }
    if let Ok(value) = HeaderValue::from_str(&request_id) {
        response.headers_mut().insert("x-request-id", value);
    }
    response
}

impl Guard {
    /// Who sent the request, and its permission.
    fn check(&self, request: &Request) -> Result<(Actor, Permission), Problem> {
        let certificate = request.extensions().get::<CertificateIdentity>();
        if let Some(certificate) = certificate {
            self.require(certificate.permission, certificate.role)?;
        }
        let permission = certificate.map_or(Permission::Write, |identity| identity.permission);
        let bearer = request.headers().get(header::AUTHORIZATION);
        let bearer = bearer.and_then(|value| value.to_str().ok());
        let is_key = |text: &str| text.split(' ').any(|word| word.starts_with(key::PREFIX));
        if bearer.is_some_and(is_key) {
            let Ok(core) = self.api.core() else {
                let detail = "a front cannot check an API key: ask it without the key";
                return Err(Problem::new(CORE_NODE_NEEDED, detail));
            };
            let caller = self.api.caller(request.headers())?;
            caller.require_all_events()?;
            let role = caller.role.name();
            let of_role = match caller.role {
                Role::Operator => Permission::Write,
                Role::ReadOnly => Permission::Read,
                _ => {
                    let detail =
                        format!("role {role} has no access to this listener: operator or read-only is required");
                    return Err(Problem::new(Code::ROLE_MISSING, detail));
                }
            };
            self.require(of_role, role)?;
            return Ok((core.actor(&caller), permission.min(of_role)));
        }
        // The page's files contain no data, and it asks for the token itself.
        let path = request.uri().path();
        let is_page = path == "/" || path.starts_with("/page/");
        if let Some(token) = request.extensions().get::<OperatorToken>()
            && !is_page
        {
            token.check(request.headers())?;
        }
        let actor = certificate.map_or(Actor::Unproven, |certificate| Actor::Certificate {
            name: certificate.name.clone(),
            role: certificate.role.to_owned(),
        });
        Ok((actor, permission))
    }

    fn require(&self, permission: Permission, role: &str) -> Result<(), Problem> {
        if permission >= self.needs {
            return Ok(());
        }
        let detail = format!("role {role} may only read: the role operator is required");
        Err(Problem::new(Code::ROLE_MISSING, detail))
    }
}
