//! The test of the mail server: an email with a code, and the page that asks for it.
//!
//! Admins sign in by email, so a mistyped address or an email that never arrives would lock the operator out of the new
//! shop.

use std::sync::Arc;
use std::time::Duration;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use futures::future::join;
use mail::{Finding, Message};
use ops::entropy::{random_hex, random_uuid};
use server::checks::sender_domain::{self, Verdict};
use server::config::Config;
use server::providers::smtp;

use super::form::Form;
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};

pub const CODE_PATH: &str = "/setup/email/code";

/// Less than the minute after which many proxies give up.
const CHECK_MAX: Duration = Duration::from_secs(40);

/// Words of the check's remedies that name a setting, each with the remedy for the form.
const REWORDED: [(&str, &str); 3] = [
    (
        "accepts no passwords",
        "This provider accepts no passwords. Have its administrator allow them for SMTP, or use another provider for the setup",
    ),
    (
        "logins only with encryption",
        "If the server accepts logins only with encryption, choose STARTTLS or TLS",
    ),
    (
        "mail.hello_name",
        "The server refuses this machine. Have its administrator allow it, or use another provider",
    ),
];

#[derive(Template)]
#[template(path = "setup/code.html")]
struct Page<'a> {
    visit: &'a Visit,
    form: &'a Form,
}

fn page(visit: &Visit, form: &Form) -> Response {
    match visit.answers.mail_code {
        Some(_) => html(form.status(), &Page { visit, form }),
        None => redirect(Step::next(&visit.answers).path()),
    }
}

pub fn new_code() -> String {
    format!("{:06}", random_uuid().as_u128() % 1_000_000)
}

/// Runs the check of `usher mail check`, and puts its failures beside the fields of the mail server's form.
///
/// Returns the notes about the sender's domain, which do not stop the setup.
pub async fn send_code(config: &Config, to: &str, code: &str, form: &mut Form) -> Vec<String> {
    let mail = config.mail.as_ref().expect("the answers name a server");
    let smtp = match smtp(mail) {
        Ok(smtp) => smtp,
        Err(error) => {
            form.fail(format!("The settings cannot be used: {error}."));
            return Vec::new();
        }
    };
    let shop = &config.shop_name;
    let message = Message {
        to: to.to_owned(),
        subject: format!("{code} is your setup code for {shop}"),
        text: format!(
            "Enter this code on the setup page of {shop}:\n\n{code}\n\nIf you are not setting up this shop, ignore this email.\n"
        ),
        ..Message::default()
    };
    let id = format!("check.{}", random_hex(16));
    let mut report = |finding: Finding| {
        if finding.is_failure {
            explain(&finding, form);
        }
    };
    let check = tokio::time::timeout(CHECK_MAX, smtp.check(&id, &message, &mut report));
    let (sent, findings) = join(check, sender_domain::check(&smtp)).await;
    if sent.is_err() {
        let reason = "The server did not answer in time. Check the port and the encryption.";
        form.refuse("port", reason);
    }
    findings.into_iter().filter_map(note).collect()
}

fn note(finding: sender_domain::Finding) -> Option<String> {
    let (level, remedy) = match finding.verdict {
        Verdict::Fine => return None,
        Verdict::NotChecked { remedy } => ("Not checked", remedy),
        Verdict::Warning { remedy } => ("Warning", remedy),
    };
    Some(format!("{level}: {}. {}", finding.text, sentence(&remedy)))
}

fn explain(finding: &Finding, form: &mut Form) {
    let (field, summary, remedy) = match finding.step {
        "sender" => (
            Some("sender"),
            "This address cannot send emails",
            "Use an address at a domain of yours",
        ),
        "server" => (Some("server"), "The server was not found", "Check its spelling"),
        "connection" => (
            Some("port"),
            "The server cannot be reached",
            "Check the server and the port. Many hosting companies block ports 25 and 465, and some also 587; 2525 often works",
        ),
        "encryption" => (
            Some("encryption"),
            "The connection could not be set up",
            "Check that the encryption fits the port, and that the server has a valid certificate for its name",
        ),
        "login" => (
            Some("password"),
            "The login failed",
            "Check the user and the password. Many providers have separate ones for SMTP",
        ),
        _ => (
            None,
            "The test email was refused",
            "Check that the server needs no other login, and that the sender's address is verified at your provider",
        ),
    };
    // The check's own remedy is more exact, but of no use here if it speaks of the settings file.
    let fits_form = |remedy: &&str| !remedy.contains("mail.") && !remedy.contains("://");
    let own = finding.remedy.as_deref().and_then(|own| {
        let reworded = REWORDED.into_iter().find(|(words, _)| own.contains(words));
        reworded.map(|(_, text)| text).or(Some(own).filter(fits_form))
    });
    let cause = finding.text.trim_end_matches('.');
    let text = format!("{summary}: {cause}. {}", sentence(own.unwrap_or(remedy)));
    match field {
        Some(field) => form.refuse(field, text),
        None => form.fail(text),
    }
}

/// Turns a message of a check into a sentence.
fn sentence(text: &str) -> String {
    let mut characters = text.trim_end_matches('.').chars();
    let first = characters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(characters).chain(['.']).collect()
}

pub async fn show_code(Extension(visit): Extension<Visit>) -> Response {
    page(&visit, &Form::default())
}

pub async fn submit_code(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Response {
    let mut answers = visit.answers.clone();
    let typed: String = form.get("code").split_whitespace().collect();
    if answers.mail_code.take() != Some(typed) {
        form.refuse("code", "This is not the code in the newest email.");
    }
    answers.has_confirmed_email = true;
    if setup.save(&answers, &mut form) {
        redirect(Step::next(&answers).path())
    } else {
        page(&visit, &form)
    }
}
