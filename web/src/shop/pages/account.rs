//! `/account`: signing out, passkeys, consents to news, and the person's rights to their data.

use api_types::accounts::{MeView, NewPasskey, ProfileChange};
use api_types::client::calls;
use api_types::news::ConsentView;
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, header};
use locale::format::{LocalTime, fill};
use serde_json::json;

use crate::shop::visitor::session::{self, Session, SitePart};
use crate::shop::{
    Caller, Done, Failure, Form, Frame, Language, PageResult, Params, Refusal, Visitor, download, invalid_form,
    private_html, redirect,
};
use crate::texts::{AccountTexts, ConsentTexts, PageTexts};

#[derive(Template)]
#[template(path = "shop/account.html")]
struct AccountPage {
    frame: Frame,
    a: &'static AccountTexts,
    c: &'static ConsentTexts,
    person: MeView,
    /// The consents to news that are in force.
    consents: Vec<GivenConsent>,
    /// The visitor has just revoked one.
    was_revoked: bool,
    /// For a new passkey, as JSON; `None` if the shop's address has no host name.
    options: Option<String>,
    /// At a house's domain: the address of this page at the operator's, where the account can be changed.
    elsewhere: Option<String>,
    /// The entered name.
    name: String,
    /// Why it was refused.
    error: String,
}

struct GivenConsent {
    house_id: String,
    house_name: String,
    /// A sentence with the date.
    agreed: String,
    wording: String,
}

impl GivenConsent {
    /// `None` for a revoked consent.
    fn of(language: Language, view: ConsentView) -> Option<Self> {
        let at = text::parse_time(&view.agreed_at?)?;
        let date = LocalTime::new(at, "").date(language);
        Some(Self {
            house_id: view.house_id,
            house_name: view.house_name,
            agreed: fill(ConsentTexts::of(language).agreed_on, &[&date]),
            wording: view.wording?,
        })
    }
}

pub async fn show(visitor: &Visitor, Params(Done { done }): Params<Done>) -> PageResult {
    Ok(private_html(&AccountPage {
        was_revoked: done == "unsubscribe",
        ..page(visitor).await?
    }))
}

async fn page(visitor: &Visitor) -> Result<AccountPage, Failure> {
    let caller = visitor.person()?;
    let person = caller.send(calls::me_show()).await?;
    let options = caller.send(calls::passkey_add_options()).await;
    let consents = caller.send(calls::me_news_consents()).await?.consents;
    let given = |view| GivenConsent::of(visitor.language, view);
    let title = PageTexts::of(visitor.language).account;
    let operator = visitor.shop.state.config.shop.public_url.as_deref().unwrap_or_default();
    Ok(AccountPage {
        elsewhere: visitor.shop.domain.as_ref().map(|_| format!("{operator}/account")),
        frame: visitor.frame(title).with_script("passkeys.js"),
        a: AccountTexts::of(visitor.language),
        c: ConsentTexts::of(visitor.language),
        consents: consents.into_iter().filter_map(given).collect(),
        was_revoked: false,
        name: person.name.clone().unwrap_or_default(),
        error: String::new(),
        person,
        options: options.ok().map(|options| json!(options).to_string()),
    })
}

/// Saves the person's name, or shows why it was refused beside what was typed.
async fn set_name(visitor: &Visitor, name: &str) -> PageResult {
    let change = ProfileChange {
        name: Some(name.to_owned()),
        language: None,
        news_consent: None,
    };
    let changed = visitor.person()?.send(calls::me_change(&change));
    match changed.await {
        Ok(_) => Ok(redirect(&visitor.link("/account"))),
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            let mut page = page(visitor).await?;
            page.error = page.a.name_wrong.to_owned();
            page.name = name.to_owned();
            Ok(invalid_form(&page))
        }
        Err(refusal) => Err(refusal.into()),
    }
}

/// Everything that is stored about the person, as a file.
pub async fn data(visitor: &Visitor) -> PageResult {
    let data = visitor.person()?.send(calls::me_data().unparsed()).await?;
    let disposition = "attachment; filename=\"my-data.json\"";
    Ok(download("application/json", disposition, data))
}

pub async fn act(visitor: &Visitor, form: Form, headers: HeaderMap) -> PageResult {
    let caller = visitor.person()?;
    match form.get("action") {
        "name" => return set_name(visitor, form.get("name")).await,
        "add_passkey" => {
            add_passkey(caller, &form).await?;
            return Ok(redirect(&visitor.link("/account")));
        }
        "remove_passkey" => {
            caller.send(calls::passkey_remove(form.get("id"))).await?;
            return Ok(redirect(&visitor.link("/account")));
        }
        "unsubscribe" => {
            let call = calls::me_news_consent_revoke(form.get("house"));
            caller.send(call).await?;
            let page = visitor.link("/account?done=unsubscribe");
            return Ok(redirect(&format!("{page}#news")));
        }
        _ => {}
    }
    match form.get("action") {
        "sign_out" => sign_out(caller).await?,
        "sign_out_everywhere" => caller.send(calls::sign_out_everywhere()).await?,
        "erase" if form.get("sure") == "1" => caller.send(calls::me_erase()).await?,
        _ => return Err(Failure::BadForm),
    }
    end_other(visitor, &headers, SitePart::Organizer).await?;
    Ok(signed_out(visitor))
}

/// Adds the passkey that `passkeys.js` has written into a form.
pub async fn add_passkey(caller: &Caller, form: &Form) -> Result<(), Refusal> {
    let field = |name| form.get(name).to_owned();
    let passkey = NewPasskey {
        id: field("id"),
        public_key: field("public_key"),
        client_data: field("client_data"),
        authenticator_data: field("authenticator_data"),
        name: field("name"),
    };
    caller.send(calls::passkey_add(&passkey)).await.map(drop)
}

/// Ends the caller's session, unless another device has done so.
pub async fn sign_out(caller: &Caller) -> Result<(), Refusal> {
    match caller.send(calls::sign_out()).await {
        Err(refusal) if refusal.is(Code::UNAUTHENTICATED) => Ok(()),
        answer => answer,
    }
}

/// Ends the session of a part of the site to which the page does not belong. After signing out, other people may use
/// this browser.
pub async fn end_other(visitor: &Visitor, headers: &HeaderMap, site_part: SitePart) -> Result<(), Failure> {
    let (cookies, now) = (visitor.shop.cookies(), visitor.shop.now());
    let other = session::read(cookies, visitor.caller(), headers, now, site_part);
    if let (Session::SignedIn { token }, _) = other.await {
        let caller = visitor.caller().with_token(&token);
        match caller.send(calls::sign_out()).await {
            // It has ended before, or its owner was erased.
            Err(refusal) if refusal.status >= 500 => return Err(refusal.into()),
            Ok(()) | Err(_) => {}
        }
    }
    Ok(())
}

/// Leads to the shop, without any session.
pub fn signed_out(visitor: &Visitor) -> Response {
    let mut response = redirect(&visitor.link("/"));
    for cookie in session::end_all(visitor.shop.cookies()) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}
