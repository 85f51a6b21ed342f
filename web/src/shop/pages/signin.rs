//! `/signin`: an e-mail address, then the code that was sent to it. `/signin/link` is opened by the link in the e-mail.
//!
//! Between the two steps a cookie keeps the address and the sign-in's id, because phones load the page again when their
//! owner comes back from the mail program. All tabs share that cookie, so each form for the code
//! names the page that follows it.

use std::ops::ControlFlow;
use std::sync::Arc;

use api_types::accounts::{CodeRequest, PasskeySignIn, SignInRequest, StartedSession};
use api_types::client::{Call, calls};
use api_types::problem::Code;
use askama::Template;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use http::{HeaderMap, StatusCode, header};
use ledger::Timestamp;
use oidc::Provider;
use people::address::Address;
use people::{NotAnAddress, SignInId};
use sale::accounts::code_link;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::challenge::{self, Why};
use super::hand_over;
use super::seats::ChosenBefore;
use crate::shop::own_path::{encode, own_path};
use crate::shop::render::html;
use crate::shop::texts::{PageProblem, ProblemText, fill, problem_text};
use crate::shop::visitor::session::{self, ORGANIZER, SitePart};
use crate::shop::{Failure, Form, Frame, Language, PageResult, Params, Refusal, Shop, Visitor, private_html, redirect};
use crate::texts::{AccountTexts, DrawTexts, PageTexts};

const PENDING: &str = "signin";
/// As long as a code is valid.
const PENDING_LIFETIME_S: u64 = 600;
/// A browser follows a redirect within this time. If its new cookie is missing by then, it has refused it.
const REDIRECT_MS_MAX: u64 = 60_000;
/// A shorter wait for the email is not mentioned.
const USUAL_WAIT_S: u32 = 10;

/// A sign-in whose code has not been entered yet.
#[derive(Clone, Serialize, Deserialize)]
struct Pending {
    id: String,
    email: String,
    return_to: String,
    /// Idempotency key for entering the code: a double click starts one session.
    key: String,
    /// When the email is expected to be sent, in ms since the Unix epoch; 0 if that is at once.
    #[serde(default)]
    sent_at_ms: u64,
    /// Requested in a waiting room before the turn was near, so its email is sent last.
    #[serde(default)]
    is_early: bool,
}

impl Pending {
    /// How long the email will take, if that is unusual.
    fn wait(&self, visitor: &Visitor) -> Option<String> {
        let left_ms = self.sent_at_ms.saturating_sub(visitor.shop.now().0);
        let (a, minutes) = (AccountTexts::of(visitor.language), left_ms.div_ceil(60_000));
        (minutes > 0).then(|| fill(a.code_wait, &[&minutes.to_string()]))
    }

    /// An empty `path` keeps the page for which the code was requested.
    fn leading_to(mut self, path: &str) -> Self {
        if !path.is_empty() {
            own_path(path).clone_into(&mut self.return_to);
        }
        self
    }

    fn read(shop: &Shop, headers: &HeaderMap) -> Option<Self> {
        let cookie = shop.cookies().read(headers, PENDING)?;
        let json = URL_SAFE_NO_PAD.decode(cookie).ok()?;
        serde_json::from_slice(&json).ok()
    }

    fn write(&self, shop: &Shop, response: &mut Response) {
        let json = serde_json::to_vec(self).unwrap_or_default();
        let value = URL_SAFE_NO_PAD.encode(json);
        let cookie = shop.cookies().write(PENDING, &value, PENDING_LIFETIME_S);
        if let Some(cookie) = cookie {
            response.headers_mut().append(header::SET_COOKIE, cookie);
        }
    }
}

#[derive(Template)]
#[template(path = "shop/signin.html")]
struct AddressPage<'a> {
    frame: Frame,
    a: &'static AccountTexts,
    why: &'static str,
    return_to: &'a str,
    email: &'a str,
    key: String,
    message: Option<ProblemText>,
    /// Other ways to sign in.
    providers: &'a [Arc<Provider>],
    return_query: String,
    /// For signing in with a passkey, as JSON; `None` if the shop's address has no host name.
    options: Option<String>,
    chosen: Option<ChosenBefore>,
}

#[derive(Template)]
#[template(path = "shop/code.html")]
struct CodePage<'a> {
    frame: Frame,
    a: &'static AccountTexts,
    pending: Pending,
    code: &'a str,
    key: String,
    message: Option<ProblemText>,
    /// How long the email will take, if that is unusual.
    wait: Option<String>,
    has_mailbox: bool,
    chosen: Option<ChosenBefore>,
}

#[derive(Template)]
#[template(path = "shop/link.html")]
struct LinkPage {
    frame: Frame,
    a: &'static AccountTexts,
    link: Link,
    /// Whose account it is, in a browser that has not asked for the code.
    address: Option<String>,
    key: String,
    chosen: Option<ChosenBefore>,
}

#[derive(Default, Deserialize)]
pub struct SignInQuery {
    return_to: Option<String>,
    /// Asks for the address again.
    change: Option<String>,
    /// When this tab has requested a code, in ms since the Unix epoch.
    sent: Option<u64>,
    /// The page that follows that code.
    then: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Link {
    id: String,
    code: String,
    /// The encrypted address to which the link was sent.
    who: String,
    /// The page to show after signing in.
    to: String,
}

pub async fn show(visitor: &Visitor, Params(query): Params<SignInQuery>, headers: HeaderMap) -> PageResult {
    let return_to = query.return_to.as_deref().map(own_path);
    let pending = Pending::read(&visitor.shop, &headers);
    let pending = pending.map(|it| it.leading_to(query.then.as_deref().unwrap_or_default()));
    let home = visitor.link("/");
    // A visitor who is signed in can still change to another email address.
    let changes = query.change.is_some() || pending.is_some() && return_to.is_none();
    // Buyers sign in again for the organizer's pages.
    let is_for_shop = SitePart::of(return_to.unwrap_or_default()) == SitePart::Shop;
    if visitor.is_signed_in() && is_for_shop && !changes {
        return Ok(redirect(return_to.unwrap_or(&home)));
    }
    Ok(match pending {
        // A new `return_to` means that another page has asked for a person.
        Some(pending) if query.change.is_none() && return_to.is_none() => code_page(visitor, pending, "", None).await,
        pending => {
            let known = pending.as_ref();
            let email = known.map_or("", |pending| pending.email.as_str());
            let before = known.map_or(home.as_str(), |pending| own_path(&pending.return_to));
            let return_to = return_to.or(query.then.as_deref().map(own_path));
            let is_new = |at| visitor.shop.now().since_ms(Timestamp(at)) < REDIRECT_MS_MAX;
            let is_refused = known.is_none() && query.sent.is_some_and(is_new);
            let message = is_refused.then(|| no_cookies(visitor.language));
            address_page(visitor, return_to.unwrap_or(before), email, message).await
        }
    })
}

/// The page behind the link in the e-mail. Mail scanners open links, so only its button signs in.
pub async fn link(visitor: &Visitor, Params(link): Params<Link>, headers: HeaderMap) -> PageResult {
    let shop = &visitor.shop;
    let has_asked = Pending::read(shop, &headers).is_some_and(|pending| pending.id == link.id);
    let address = address_in_link(shop, &link.id, &link.who).filter(|_| !has_asked);
    if !has_asked && address.is_none() {
        return Ok(redirect(&visitor.link("/signin")));
    }
    let title = PageTexts::of(visitor.language).sign_in;
    Ok(private_html(&LinkPage {
        chosen: ChosenBefore::read(visitor, &link.to).await,
        frame: visitor.frame(title),
        a: AccountTexts::of(visitor.language),
        link,
        address,
        key: shop.new_key(),
    }))
}

fn address_in_link(shop: &Shop, id: &str, who: &str) -> Option<String> {
    let id = text::parse_id(id).map(SignInId)?;
    code_link::address_in_link(&shop.state, id, who)
}

pub async fn act(visitor: &Visitor, form: Form, headers: HeaderMap) -> PageResult {
    let shop = &visitor.shop;
    match form.get("action") {
        "address" => send_code(visitor, &form).await,
        "code" => {
            // After ten minutes the code is no longer valid either. A waiting room offers a new one itself.
            let Some(pending) = Pending::read(shop, &headers) else {
                return Ok(match form.get("return_to") {
                    "" => redirect(&visitor.link("/signin")),
                    path => redirect(own_path(path)),
                });
            };
            sign_in(visitor, pending.leading_to(form.get("then")), form.get("code")).await
        }
        "link" => {
            let id = form.get("id");
            let known = Pending::read(shop, &headers).filter(|pending| pending.id == id);
            let pending = known.or_else(|| {
                Some(Pending {
                    id: id.to_owned(),
                    // The page has shown it.
                    email: address_in_link(shop, id, form.get("who"))?,
                    return_to: own_path(form.get("return_to")).to_owned(),
                    key: form.get("key").to_owned(),
                    sent_at_ms: 0,
                    is_early: false,
                })
            });
            let Some(pending) = pending else {
                return Ok(redirect(&visitor.link("/signin")));
            };
            sign_in(visitor, pending, form.get("code")).await
        }
        "passkey" => use_passkey(visitor, &form).await,
        _ => Err(Failure::BadForm),
    }
}

async fn send_code(visitor: &Visitor, form: &Form) -> PageResult {
    let shop = &visitor.shop;
    let email = form.get("email").trim();
    let return_to = visitor.return_path(own_path(form.get("return_to")));
    let return_to = return_to.as_str();
    // A waiting room says whether the turn is `near` or `far`, and asks for the code on its own page.
    let turn = form.get("turn");
    let request = CodeRequest {
        email: email.to_owned(),
        language: visitor.language,
        return_to: Some(return_to.to_owned()),
        early: turn == "far",
    };
    let caller = challenge::with_answer(shop, visitor.caller(), form);
    let call = calls::code_request(&request).key(form.get("key"));
    let sent = match caller.send(call).await {
        Ok(sent) => sent,
        Err(refusal) if challenge::is_demanded(&refusal) => {
            let d = DrawTexts::of(visitor.language);
            let why = Why {
                event: None,
                title: d.code_coming,
                solving: d.code_coming_more,
                show_person: d.code_show_person,
                later: d.code_later,
            };
            let fields = [
                ("action", "address"),
                ("email", email),
                ("return_to", return_to),
                ("key", form.get("key")),
                ("turn", turn),
            ];
            return Ok(challenge::page(visitor, &refusal, why, &fields));
        }
        Err(refusal) => {
            let message = match refusal.code() {
                Some(Code::FIELD_INVALID) => wrong_address(visitor.language, email),
                Some(Code::TOO_MANY_CODES) => problem_text(visitor.language, Code::TOO_MANY_CODES),
                Some(Code::OVERLOADED) if refusal.count("email_wait_s").is_some() => {
                    let a = AccountTexts::of(visitor.language);
                    ProblemText::new(a.codes_busy, a.codes_busy_more)
                }
                _ => return Err(refusal.into()),
            };
            let page = address_page(visitor, return_to, email, Some(message)).await;
            return Ok(refused(&refusal, page));
        }
    };
    let pending = Pending {
        id: sent.sign_in_id,
        email: Address::typed(email).map_or(email.to_owned(), |address| address.shown()),
        return_to: return_to.to_owned(),
        key: shop.new_key(),
        sent_at_ms: match sent.email_wait_s {
            ..USUAL_WAIT_S => 0,
            wait_s => shop.now().0 + u64::from(wait_s) * 1_000,
        },
        is_early: request.early,
    };
    let mut response = match turn {
        "" => {
            let path = format!("/signin?sent={}&then={}", shop.now().0, encode(return_to));
            redirect(&visitor.link(&path))
        }
        _ => redirect(return_to),
    };
    pending.write(shop, &mut response);
    Ok(response)
}

/// If this browser waits for a code to `address`: how long its email takes, or nothing. An early code does not count
/// when one `is_due`.
pub(super) fn awaited_code(visitor: &Visitor, headers: &HeaderMap, address: &Address, is_due: bool) -> Option<String> {
    let pending = Pending::read(&visitor.shop, headers)?;
    (pending.email == address.shown() && !(is_due && pending.is_early))
        .then(|| pending.wait(visitor).unwrap_or_default())
}

pub(super) fn no_cookies(language: Language) -> ProblemText {
    let a = AccountTexts::of(language);
    ProblemText::new(a.no_cookies, a.no_cookies_more)
}

/// Why the API refuses an address.
pub fn wrong_address(language: Language, email: &str) -> ProblemText {
    let text = |problem: PageProblem| problem.text(language);
    match Address::typed(email).and_then(|address| address.check_deliverable()) {
        Err(NotAnAddress::Several) => text(PageProblem::EmailSeveral),
        Err(NotAnAddress::Space) => text(PageProblem::EmailSpace),
        Err(NotAnAddress::Letter(letter)) => text(PageProblem::EmailLetter(letter)),
        Err(NotAnAddress::Incomplete) | Ok(()) => text(PageProblem::EmailInvalid),
    }
}

async fn sign_in(visitor: &Visitor, pending: Pending, code: &str) -> PageResult {
    // People copy the code with spaces.
    let digits: String = code.chars().filter(|letter| !letter.is_whitespace()).collect();
    let call = |role| {
        let request = SignInRequest {
            sign_in_id: pending.id.clone(),
            code: digits.clone(),
            role,
        };
        calls::session_start(&request).key(&pending.key)
    };
    let entered = start(visitor, call, &pending.return_to);
    let started = match entered.await {
        Ok(started) => started,
        Err(refusal) if refusal.is_any(&[Code::CODE_WRONG, Code::CODE_EXPIRED]) => {
            let mut message = problem_text(visitor.language, refusal.code());
            match refusal.count("attempts_left") {
                None => {}
                Some(0) => message = problem_text(visitor.language, Code::CODE_EXPIRED),
                Some(left) => {
                    let a = AccountTexts::of(visitor.language);
                    message.explanation = fill(a.tries_left, &[&left.to_string()]).into();
                }
            }
            let page = code_page(visitor, pending, code, Some(message)).await;
            return Ok(refused(&refusal, page));
        }
        Err(refusal) => return Err(refusal.into()),
    };
    Ok(signed_in(visitor, &started).await)
}

/// A new session, and where its owner goes on.
struct Started<'a> {
    session: StartedSession,
    site_part: SitePart,
    return_to: &'a str,
}

/// Starts a session for the page to which its owner returns. A person without the role for that gets a buyer's session,
/// and the organizer's first page says so. `call` makes the request for a role.
async fn start<'a>(
    visitor: &Visitor,
    call: impl Fn(Option<String>) -> Call<StartedSession>,
    return_to: &'a str,
) -> Result<Started<'a>, Refusal> {
    let site_part = SitePart::of(return_to);
    let mut role = None;
    if site_part == SitePart::Organizer {
        let as_organizer = call(Some("organizer".to_owned()));
        match visitor.caller().send(as_organizer).await {
            Ok(session) => {
                return Ok(Started {
                    session,
                    site_part,
                    return_to,
                });
            }
            // After a double click, the code was used a moment ago for the buyer's session.
            Err(refusal) if refusal.is_any(&[Code::FORBIDDEN, Code::CODE_EXPIRED]) => {
                role = Some("buyer".to_owned());
            }
            Err(refusal) => return Err(refusal),
        }
    }
    Ok(Started {
        session: visitor.caller().send(call(role)).await?,
        site_part: SitePart::Shop,
        return_to: match site_part {
            SitePart::Shop => return_to,
            SitePart::Organizer => ORGANIZER,
        },
    })
}

async fn use_passkey(visitor: &Visitor, form: &Form) -> PageResult {
    let field = |name| form.get(name).to_owned();
    let call = |role| {
        calls::passkey_sign_in(&PasskeySignIn {
            id: field("id"),
            user_id: field("user_id"),
            client_data: field("client_data"),
            authenticator_data: field("authenticator_data"),
            signature: field("signature"),
            role,
        })
    };
    let return_to = own_path(form.get("return_to"));
    let started = start(visitor, call, return_to);
    Ok(signed_in(visitor, &started.await?).await)
}

async fn signed_in(visitor: &Visitor, started: &Started<'_>) -> Response {
    let shop = &visitor.shop;
    let Started {
        session,
        site_part,
        return_to,
    } = started;
    let mut response = match hand_over::after_sign_in(visitor, session, return_to).await {
        ControlFlow::Continue(response) => response,
        ControlFlow::Break(response) => return response,
    };
    let (cookies, now) = (shop.cookies(), shop.now());
    let menu = session::menu(cookies, visitor.caller(), session, now).await;
    let headers = response.headers_mut();
    for cookie in session::begin(cookies, *site_part, session, now)
        .into_iter()
        .chain(menu)
    {
        headers.append(header::SET_COOKIE, cookie);
    }
    if let Some(removed) = shop.cookies().write(PENDING, "", 0) {
        headers.append(header::SET_COOKIE, removed);
    }
    response
}

fn refused(refusal: &Refusal, page: Response) -> Response {
    let status = StatusCode::from_u16(refusal.status);
    (status.unwrap_or(StatusCode::UNPROCESSABLE_ENTITY), page).into_response()
}

async fn address_page(visitor: &Visitor, return_to: &str, email: &str, message: Option<ProblemText>) -> Response {
    let a = AccountTexts::of(visitor.language);
    let why = match SitePart::of(return_to) {
        SitePart::Organizer => a.sign_in_organizer,
        SitePart::Shop => a.sign_in_why,
    };
    address_page_with(visitor, return_to, email, why, message).await
}

/// The form for the address, below the reason for signing in.
pub(super) async fn address_page_with(
    visitor: &Visitor,
    return_to: &str,
    email: &str,
    why: &'static str,
    message: Option<ProblemText>,
) -> Response {
    let options = visitor.caller().send(calls::passkey_sign_in_options());
    let options = options.await.ok().map(|options| json!(options).to_string());
    let title = PageTexts::of(visitor.language).sign_in;
    let a = AccountTexts::of(visitor.language);
    let is_for_organizers = SitePart::of(return_to) == SitePart::Organizer;
    let known = if is_for_organizers && email.is_empty() && visitor.is_signed_in() {
        visitor.caller().send(calls::me_show()).await.ok()
    } else {
        None
    };
    html(&AddressPage {
        frame: visitor.frame(title).with_script("passkeys.js"),
        a,
        why,
        options,
        return_to,
        chosen: ChosenBefore::read(visitor, return_to).await,
        email: known.as_ref().map_or(email, |person| &person.email),
        key: visitor.shop.new_key(),
        message,
        providers: match visitor.shop.domain {
            Some(_) => &[],
            None => &visitor.shop.state.config.providers,
        },
        return_query: encode(return_to),
    })
}

async fn code_page(visitor: &Visitor, pending: Pending, code: &str, message: Option<ProblemText>) -> Response {
    let a = AccountTexts::of(visitor.language);
    html(&CodePage {
        wait: pending.wait(visitor),
        frame: visitor.frame(a.your_code),
        a,
        chosen: ChosenBefore::read(visitor, &pending.return_to).await,
        pending,
        code,
        key: visitor.shop.new_key(),
        message,
        has_mailbox: visitor.shop.config.dev_mailbox,
    })
}
