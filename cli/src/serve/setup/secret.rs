//! The step that makes the operator save the secret, without which no backup can be restored.

use std::sync::Arc;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};

use super::form::Form;
use super::page::{html, private, redirect};
use super::place;
use super::state::Setup;
use super::steps::Visit;
use super::stop::Stop;

/// The operator enters this many characters from the end of the saved secret.
const PROOF_CHARS: usize = 6;

#[derive(Template)]
#[template(path = "setup/secret.html")]
struct SecretPage<'a> {
    visit: &'a Visit,
    secret: &'a str,
}

#[derive(Template)]
#[template(path = "setup/proof.html")]
struct ProofPage<'a> {
    visit: &'a Visit,
    form: &'a Form,
}

fn proof_page(visit: &Visit, form: &Form) -> Response {
    html(form.status(), &ProofPage { visit, form })
}

pub async fn show(State(setup): State<Arc<Setup>>, Extension(visit): Extension<Visit>) -> Result<Response, Stop> {
    let page = SecretPage {
        visit: &visit,
        secret: &setup.draft.secret()?,
    };
    Ok(html(StatusCode::OK, &page))
}

/// The file that `usher serve --restore` reads.
pub async fn download(State(setup): State<Arc<Setup>>) -> Result<Response, Stop> {
    let (domain, secret) = (&setup.draft.site.domain, setup.draft.secret()?);
    let text = format!(
        "# The secret of the shop {}. Keep it private, and not on the shop's machine.\n\
         # Restore a backup with: usher serve {} --restore BACKUPS --secret-file THIS_FILE\n\
         {secret}\n",
        domain.url(),
        domain.authority(),
    );
    let file = private(StatusCode::OK, "text/plain; charset=utf-8", text);
    let name = format!("attachment; filename=\"{}-secret.txt\"", domain.host());
    Ok(([(header::CONTENT_DISPOSITION, name)], file).into_response())
}

pub async fn show_proof(Extension(visit): Extension<Visit>) -> Response {
    if visit.answers.has_saved_secret {
        redirect(place::next_path(&visit.answers))
    } else {
        proof_page(&visit, &Form::default())
    }
}

pub async fn submit_proof(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Result<Response, Stop> {
    let typed = form.get("ending").to_ascii_lowercase();
    if typed.len() < PROOF_CHARS || !setup.draft.secret()?.ends_with(&typed) {
        let reason = format!("These are not the last {PROOF_CHARS} characters of the secret.");
        form.refuse("ending", reason);
    }
    // The operator may have pasted the whole secret.
    form.clear("ending");
    let mut answers = visit.answers.clone();
    answers.has_saved_secret = true;
    Ok(if setup.save(&answers, &mut form) {
        redirect(place::next_path(&answers))
    } else {
        proof_page(&visit, &form)
    })
}
