//! The step for the mail server: its fields, and the settings `[mail]` that they stand for.

use std::net::{IpAddr, Ipv6Addr};
use std::num::NonZeroU16;
use std::sync::Arc;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use mail::{Encryption, ServerAddress};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::form::Form;
use super::mail_check::{CODE_PATH, new_code, send_code};
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};
use crate::serve::answers::MailAnswers;

#[derive(Template)]
#[template(path = "setup/email.html")]
struct Page<'a> {
    visit: &'a Visit,
    form: &'a Form,
    has_password: bool,
}

fn page(visit: &Visit, form: &Form) -> Response {
    let mail = visit.answers.mail.as_ref();
    let page = Page {
        visit,
        form,
        has_password: mail.is_some_and(|mail| mail.password.is_some()),
    };
    html(form.status(), &page)
}

/// The setting `mail.from`.
pub fn sender(shop_name: &str, address: &str) -> String {
    format!("{shop_name} <{address}>")
}

/// The address in a result of [`sender`].
pub fn sender_address(sender: &str) -> &str {
    let address = sender.rsplit('<').next().unwrap_or(sender);
    address.trim_end_matches('>')
}

pub async fn show(Extension(visit): Extension<Visit>) -> Response {
    let form = visit.answers.mail.as_ref().and_then(fields);
    let form = form.unwrap_or_else(|| Form::with([("encryption", "starttls")]));
    page(&visit, &form)
}

pub async fn submit(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Response {
    let mut answers = visit.answers.clone();
    let Some(mail) = read(&visit, &mut form) else {
        return page(&visit, &form);
    };
    let is_same = |old: &MailAnswers| (&old.smtp, &old.from, &old.password) == (&mail.smtp, &mail.from, &mail.password);
    let is_unchanged = answers.mail.as_ref().is_some_and(is_same);
    if is_unchanged && answers.has_confirmed_email {
        return redirect(Step::next(&answers).path());
    }
    // A repeated form sends the same code, so that either email can be used.
    let code = answers.mail_code.take().filter(|_| is_unchanged);
    let code = code.unwrap_or_else(new_code);
    answers.mail = Some(mail);
    answers.has_confirmed_email = false;
    if let Some(config) = setup.settings(&answers, &mut form) {
        answers.sender_notes = send_code(&config, visit.admin_email(), &code, &mut form).await;
    }
    answers.mail_code = Some(code);
    if setup.save(&answers, &mut form) {
        redirect(CODE_PATH)
    } else {
        page(&visit, &form)
    }
}

/// The fields of stored answers, without the password.
fn fields(mail: &MailAnswers) -> Option<Form> {
    let server = ServerAddress::parse(&mail.smtp).ok()?;
    let (encryption, usual_port) = match server.encryption {
        Encryption::Immediate => ("tls", 465),
        Encryption::Required | Encryption::Offered => ("starttls", 587),
        Encryption::ForLogin => ("none", 25),
    };
    let port = Some(server.port).filter(|port| *port != usual_port);
    let port = port.map_or(String::new(), |port| port.to_string());
    Some(Form::with([
        ("server", server.host.as_str()),
        ("port", port.as_str()),
        ("encryption", encryption),
        ("user", server.user.as_deref().unwrap_or_default()),
        ("sender", sender_address(&mail.from)),
    ]))
}

/// `None` if a field is refused.
fn read(visit: &Visit, form: &mut Form) -> Option<MailAnswers> {
    let smtp = url(form);
    let from = sender(visit.shop_name(), &form.email("sender"));
    let smtp = smtp?;
    let Ok(server) = ServerAddress::parse(&smtp) else {
        form.refuse("server", SERVER_FORMAT);
        return None;
    };
    let typed = Some(form.get("password").to_owned()).filter(|typed| !typed.is_empty());
    let password = typed.or_else(|| stored_password(visit, &server));
    let is_loopback = |address: IpAddr| address.is_loopback();
    let is_local = server.host == "localhost" || server.host.parse().is_ok_and(is_loopback);
    match (&server.user, &password) {
        (Some(_), None) => form.refuse("password", "Enter the password of this user."),
        (None, Some(_)) => form.refuse("user", "Enter the user to whom the password belongs."),
        (Some(_), Some(_)) if server.encryption == Encryption::ForLogin && !is_local => {
            let reason = "Others could read the password on its way. Choose STARTTLS or TLS.";
            form.refuse("encryption", reason);
        }
        _ => {}
    }
    let mail = MailAnswers { smtp, from, password };
    (!form.is_refused()).then_some(mail)
}

/// A stored password is never sent to another server, or for another user.
fn stored_password(visit: &Visit, server: &ServerAddress) -> Option<String> {
    let stored = visit.answers.mail.as_ref()?;
    let old = ServerAddress::parse(&stored.smtp).ok()?;
    let is_same = old.host == server.host && old.user == server.user;
    stored.password.clone().filter(|_| is_same)
}

const SERVER_FORMAT: &str = "Enter only the server's name, as in smtp.example.org.";

/// The setting `mail.smtp`. `None` if one of its fields is refused.
fn url(form: &mut Form) -> Option<String> {
    let mut host = form.get("server").to_owned();
    let is_plain = |character: char| character.is_alphanumeric() || "-._".contains(character);
    if host.parse::<Ipv6Addr>().is_ok() {
        host = format!("[{host}]");
    } else if host.is_empty() || host.len() > 253 || !host.chars().all(is_plain) {
        form.refuse("server", SERVER_FORMAT);
    }
    let port = match form.get("port") {
        "" => Ok(String::new()),
        port => port.parse().map(|port: NonZeroU16| format!(":{port}")),
    };
    if port.is_err() {
        form.refuse("port", "Enter a number from 1 to 65535, or nothing.");
    }
    let user = match form.get("user") {
        "" => String::new(),
        user => format!("{}@", utf8_percent_encode(user, NON_ALPHANUMERIC)),
    };
    let (scheme, query) = match form.get("encryption") {
        "tls" => ("smtps", ""),
        "none" => ("smtp", "?tls=none"),
        _ => ("smtp", "?tls=required"),
    };
    let port = port.ok().filter(|_| !form.is_refused())?;
    Some(format!("{scheme}://{user}{host}{port}{query}"))
}
