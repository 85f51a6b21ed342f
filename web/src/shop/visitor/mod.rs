//! The middleware around every page: who the visitor is, and what every response needs.
//!
//! ```text
//! request ─► language ─► form of this site? ─► session, renewed if needed ─► page ─► refusal as a page
//!                                                                                └─► cookies, security headers
//! ```

mod closed;
mod failure;
mod form;
mod form_memory;
mod header_limit;
pub mod language;
mod pending_form;
pub mod same_origin;
pub mod session;
pub mod source;

use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, PoisonError};

use api::bodies::BodyRule;
use api_types::problem::{Code, Problem};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use back_office::houses::Workspace;
use base::auth::{ChosenHouse, Task};
use base::identity;
use catalogue::text;
use futures::FutureExt;
use http::{Extensions, HeaderMap, HeaderValue, Method, StatusCode, header};
use people::HouseId;
use sale::accounts::codes::{is_own_path, stays_at_shop};
use sale::accounts::news;
use sale::brand::Brand;

pub use self::failure::Failure;
pub use self::form::Form;
use self::form_memory::FormMemory;
pub use self::pending_form::PendingForm;
use self::session::{Session, SitePart};
use self::source::Source;
use super::Shop;
use super::api_client::{Caller, Refusal};
use super::frame::Frame;
use super::navigation::event_in;
use super::texts::{Language, PageProblem};
use crate::texts::PageTexts;

/// The origins of the service whose form a page contains, such as the payment provider's, separated by spaces. Pages
/// add it to the extensions of their response.
#[derive(Clone)]
pub struct ProviderOrigins(pub String);

/// Further origins from which a page's scripts read data. Pages add it to the extensions of their response.
#[derive(Clone, Copy)]
pub struct DataOrigins(pub &'static [&'static str]);

/// Files of this origin only, no inline code, and no frames except those of the service in the page.
fn content_security_policy(provider: Option<ProviderOrigins>, data: Option<DataOrigins>) -> String {
    let origins = provider.map_or(String::new(), |ProviderOrigins(origins)| origins);
    let data = data.map_or(String::new(), |DataOrigins(origins)| origins.join(" "));
    let frames = match origins.as_str() {
        "" => "'none'",
        origins => origins,
    };
    format!(
        "default-src 'none'; script-src 'self' {origins}; style-src 'self' {origins}; img-src 'self' data:; font-src 'self'; \
         connect-src 'self' {origins} {data}; frame-src {frames}; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
    )
}

/// Names the house for which organizers work.
pub const HOUSE_HEADER: &str = "usher-house";
const HSTS: &str = "max-age=31536000";

/// The sender of a request for a page, and the first parameter of its handler.
pub struct Visitor {
    pub shop: Shop,
    pub language: Language,
    /// Path and query of the request. A page's form is sent to the page's own path.
    pub path: String,
    /// The part of the site to which the page and the session belong.
    site_part: SitePart,
    /// Whether the menu leads to the organizer's pages.
    has_menu: bool,
    house: ChosenHouse,
    caller: Caller,
    session: Result<bool, Failure>,
    memory: FormMemory,
    /// See [`Self::add_header`].
    added_headers: Mutex<Vec<(http::HeaderName, HeaderValue)>>,
    source: Option<Source>,
}

impl Visitor {
    /// The visitor that the middleware has added to a request.
    pub fn of(extensions: &Extensions) -> Result<Arc<Self>, Failure> {
        extensions.get().cloned().ok_or(Failure::Internal)
    }

    /// For requests that need no sign-in.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// For requests on behalf of a person.
    ///
    /// # Errors
    /// [`Failure::SignIn`] leads the visitor to the sign-in page and back.
    pub fn person(&self) -> Result<&Caller, Failure> {
        match &self.session {
            Ok(true) => Ok(&self.caller),
            Ok(false) => Err(Failure::SignIn { back: None }),
            Err(failure) => Err(failure.clone()),
        }
    }

    /// Like [`Self::person`]. A visitor who signs in in another browser, which does not have the form, comes back to
    /// `path`.
    pub fn person_or_back_to(&self, path: &str) -> Result<&Caller, Failure> {
        self.person().map_err(|failure| match failure {
            Failure::SignIn { .. } => Failure::SignIn {
                back: Some(path.to_owned()),
            },
            other => other,
        })
    }

    /// Adds a header to the response, unless the page fails. A cookie gives way to a later one, or to the response's
    /// own, of that name.
    pub fn add_header(&self, name: http::HeaderName, value: HeaderValue) {
        let headers = self.added_headers.lock();
        let mut headers = headers.unwrap_or_else(PoisonError::into_inner);
        headers.push((name, value));
    }

    fn move_headers_to(&self, response: &mut Response) {
        let headers = self.added_headers.lock();
        let mut headers = headers.unwrap_or_else(PoisonError::into_inner);
        let own = response.headers_mut();
        for (name, value) in headers.drain(..).rev() {
            let is_same = |known: &HeaderValue| cookie_name(known) == cookie_name(&value);
            if name != header::SET_COOKIE || !own.get_all(&name).iter().any(is_same) {
                own.append(name, value);
            }
        }
    }

    /// Name of the tracking link or campaign that has led the visitor here.
    pub fn source(&self) -> Option<&str> {
        self.source.as_ref().map(|source| source.name.as_str())
    }

    /// The path to show after a sign-in that can leave the shop's pages, by an email's link or at an identity provider.
    pub fn return_path(&self, path: &str) -> String {
        // An order has stored its source.
        let source = self.source.as_ref().filter(|_| !path.starts_with("/o/"));
        let added = source.and_then(|source| source.added_to(path));
        added.filter(|it| is_own_path(it)).unwrap_or_else(|| path.to_owned())
    }

    /// Whether an organizer has chosen a house in this browser.
    pub fn has_house(&self) -> bool {
        self.caller.has_header(HOUSE_HEADER)
    }

    pub fn is_signed_in(&self) -> bool {
        matches!(self.session, Ok(true))
    }

    /// Returns when the visitor may send this form with a file, and the node has memory for it. `event_id` is the event
    /// of the page, if the rule's right needs one.
    pub async fn admit_file(&self, request: &mut Request, rule: BodyRule, event_id: &str) -> Result<(), Failure> {
        let shop = &self.shop;
        let token = self.person()?.token.as_deref().unwrap_or_default();
        let sender = (verified(shop, token).map_err(failure)?, self.house);
        let admitted = shop.http.admit_body(request, rule, Some(sender), event_id);
        self.memory.keep(admitted.await.map_err(failure)?);
        Ok(())
    }

    /// The sender of a form of the back office, if their token is valid. A front cannot tell, and takes only short
    /// forms of it.
    fn staff(&self) -> Option<identity::Caller> {
        if self.site_part != SitePart::Organizer || self.shop.http.is_front() {
            return None;
        }
        verified(&self.shop, self.caller.token.as_deref()?).ok()
    }

    /// The layout's data for a page with this title.
    pub fn frame(&self, title: impl Into<String>) -> Frame {
        let shop = &self.shop;
        let frame = Frame {
            is_archived: false,
            is_unlisted: false,
            is_test_mode: shop.state.is_test_mode(None),
            other_payment: None,
            navigation: None,
            title: title.into(),
            shop: shop.config.name.clone(),
            logo: String::new(),
            logo_src: String::new(),
            logo_backing: "",
            brand: None,
            colour: String::new(),
            language: self.language,
            t: PageTexts::of(self.language),
            path: self.path.clone(),
            is_signed_in: self.is_signed_in(),
            is_organizer: self.has_menu,
            legal: shop.state.config.shop.legal.links(self.language, ""),
            person: match &self.session {
                // The tickets that a phone keeps are those of the buyer who is signed in there.
                _ if self.site_part != SitePart::Shop => None,
                Ok(true) => self.caller.token.as_deref().map(session::person),
                Ok(false) => Some(String::new()),
                Err(_) => None,
            },
            kept_since: None,
            now_ms: shop.now().0,
            refresh: None,
            script: None,
        };
        match self.workspace(frame.path_without_query()) {
            Some(workspace) => frame.in_back_office(shop, workspace),
            None => frame.with_brand(shop, self.brand()),
        }
    }

    /// The brand of the requested page; `None` for the shop's.
    pub fn brand(&self) -> Option<Brand> {
        let shop = &self.shop;
        match (self.site_part, &shop.domain) {
            (SitePart::Organizer, None) => None,
            (_, domain) => Brand::of_page(&shop.state, domain.as_ref(), &self.path),
        }
    }

    /// As [`Frame::link`], for a redirect.
    pub fn link(&self, path: &str) -> String {
        self.brand().map_or_else(|| path.to_owned(), |brand| brand.link(path))
    }

    /// `None` outside the back office, and on a front, which shows only its error pages and has no replica.
    fn workspace(&self, path: &str) -> Option<Workspace> {
        let shop = &self.shop;
        if self.site_part != SitePart::Organizer {
            return None;
        }
        let token = self.caller.token.as_deref()?;
        // The page's own requests report an invalid token.
        let caller = shop.state.identities.verify(token, shop.now()).ok()?;
        let event = event_in(path).map(|(event, _)| event);
        Workspace::read(&shop.state.core().ok()?, &caller, self.house, event)
    }
}

fn cookie_name(cookie: &HeaderValue) -> Option<&[u8]> {
    cookie.as_bytes().split(|byte| *byte == b'=').next()
}

fn verified(shop: &Shop, token: &str) -> Result<identity::Caller, Problem> {
    let caller = shop.state.identities.verify(token, shop.now())?;
    shop.http.unless_signed_out(caller)
}

/// Whether this node knows that a token's session has ended, for example on another device.
fn has_ended(shop: &Shop, token: &str) -> bool {
    let caller = shop.state.identities.verify(token, shop.now()).ok();
    let refusal = caller.and_then(|caller| shop.http.unless_signed_out(caller).err());
    refusal.is_some_and(|problem| problem.code() == Code::UNAUTHENTICATED)
}

fn failure(problem: Problem) -> Failure {
    Refusal::from(problem.code()).into()
}

/// The middleware. Handlers find a [`Visitor`], and after a POST a [`Form`], in the request's extensions.
pub async fn run(State(shop): State<Shop>, mut request: Request, next: Next) -> Response {
    let shop = shop.at_domain(request.headers());
    let mut caller = shop.caller(&request);
    let cookies = shop.cookies();
    // It can be too long to return to after signing in, for example with the ticket ids of a class.
    let path = request.uri().path_and_query().map(|path| path.as_str());
    let path = path.filter(|path| stays_at_shop(path)).unwrap_or("/").to_owned();
    let site_part = SitePart::of(&path);
    let source = (site_part == SitePart::Shop)
        .then(|| Source::read(&shop, &path))
        .flatten();
    let path = match &source {
        Some(source) => source.own_link(&path),
        None => path,
    };
    let is_get = request.method() == Method::GET;
    let headers = request.headers();
    let language = language::in_region(language::read(cookies, headers, site_part), headers);
    caller.reader = (site_part == SitePart::Shop).then_some(language);
    let (session, mut set_cookies) = session::read(cookies, &caller, headers, shop.now(), site_part).await;
    let house = session::house(cookies, headers, site_part);
    if let Some(house) = house {
        caller = caller.with_header(HOUSE_HEADER, house);
    }
    let session = match session {
        Session::SignedIn { token } if has_ended(&shop, &token) => {
            set_cookies = session::end(cookies, site_part);
            Ok(false)
        }
        Session::SignedIn { token } => {
            caller.token = Some(token);
            Ok(true)
        }
        Session::SignedOut => Ok(false),
        Session::Unavailable(refusal) => Err(Failure::Refused(refusal)),
    };
    let visitor = Arc::new(Visitor {
        shop,
        language,
        path,
        site_part,
        has_menu: session::has_menu(cookies, request.headers()),
        house: ChosenHouse(house.and_then(text::parse_id).map(HouseId)),
        caller,
        session,
        memory: FormMemory::default(),
        added_headers: Mutex::default(),
        source,
    });
    let form = match closed::check(&visitor, request.uri().path()) {
        Ok(()) if request.method() == Method::POST => Box::pin(read_form(&visitor, &mut request)).await,
        checked => checked.map(|()| Form::default()),
    };
    let (mut response, form) = match form {
        Ok(form) => {
            request.extensions_mut().insert(visitor.clone());
            request.extensions_mut().insert(form.clone());
            let answered = AssertUnwindSafe(next.run(request)).catch_unwind().await;
            let response = answered.unwrap_or_else(|_| {
                tracing::error!(path = visitor.path, "a page panicked");
                Failure::Internal.into_response()
            });
            (response, form)
        }
        Err(failure) => (failure.into_response(), Form::default()),
    };
    if let Some(failure) = response.extensions_mut().remove::<Failure>() {
        response = failure.render(&visitor, &form);
    } else {
        visitor.move_headers_to(&mut response);
    }
    if let Some(source) = &visitor.source {
        if is_get && (response.status().is_success() || response.status().is_redirection()) {
            source.count(&visitor.shop);
        }
        response = Box::pin(source.carry(response)).await;
    }
    let provider = response.extensions_mut().remove::<ProviderOrigins>();
    let data = response.extensions_mut().remove::<DataOrigins>();
    let policy = HeaderValue::from_str(&content_security_policy(provider, data));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_SECURITY_POLICY, policy.expect("origins are ASCII"));
    complete(headers, &visitor.shop, set_cookies);
    let response = header_limit::enforce(&visitor, response);
    visitor.memory.until_sent(response).await
}

async fn read_form(visitor: &Visitor, request: &mut Request) -> Result<Form, Failure> {
    let shop = &visitor.shop;
    // Mail providers send this form (RFC 8058). Its path is the only credential, and its body has no meaning.
    if request.uri().path().starts_with(news::link::PATH) {
        return Ok(Form::default());
    }
    let public_url = shop.config.public_url.as_deref();
    if !same_origin::is_same_origin(request.headers(), public_url) {
        return Err(Failure::Page(StatusCode::FORBIDDEN, PageProblem::ForeignForm));
    }
    // The page reads a file by itself, after `Visitor::admit_file`.
    if form::has_file(request.headers()) {
        return Ok(Form::default());
    }
    let staff = visitor.staff();
    let may_change = staff.zip(shop.state.core().ok()).is_some_and(|(caller, core)| {
        let rights = core.rights(&caller);
        let mut tasks = Task::ALL.into_iter();
        tasks.any(|task| !matches!(task, Task::Figures | Task::Revenue) && rights.has_anywhere(task))
    });
    let rule = if may_change { form::LONG } else { form::USUAL };
    let sender = staff.map(|caller| (caller, visitor.house));
    let admitted = shop.http.admit_body(request, rule, sender, "");
    visitor.memory.keep(admitted.await.map_err(failure)?);
    Form::take(request, rule).await.ok_or(Failure::BadForm)
}

/// Adds the headers that every page has.
fn complete(headers: &mut HeaderMap, shop: &Shop, renewed: Vec<HeaderValue>) {
    // Of two cookies with the same name browsers keep the last one: the page's own, for example after signing out.
    let own: Vec<_> = headers.get_all(header::SET_COOKIE).iter().cloned().collect();
    headers.remove(header::SET_COOKIE);
    for cookie in renewed.into_iter().chain(own) {
        headers.append(header::SET_COOKIE, cookie);
    }
    let fixed = [
        (header::REFERRER_POLICY, "same-origin"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::VARY, "Cookie, Accept-Language, Accept-Encoding"),
    ];
    for (name, value) in fixed {
        headers.insert(name, HeaderValue::from_static(value));
    }
    if shop.cookies().secure {
        let hsts = HeaderValue::from_static(HSTS);
        headers.insert(header::STRICT_TRANSPORT_SECURITY, hsts);
    }
    if !headers.contains_key(header::CACHE_CONTROL) {
        // The back button shows a form again with its idempotency key.
        let private = HeaderValue::from_static("private, no-cache");
        headers.insert(header::CACHE_CONTROL, private);
    }
}
