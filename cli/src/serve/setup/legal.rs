//! The step for the settings `[legal]`.

use std::sync::Arc;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use base::legal::Statement;
use server::config::LegalSettings;

use super::form::Form;
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};

#[derive(Template)]
#[template(path = "setup/legal.html")]
struct Page<'a> {
    visit: &'a Visit,
    form: &'a Form,
}

fn page(visit: &Visit, form: &Form) -> Response {
    html(form.status(), &Page { visit, form })
}

pub async fn show(Extension(visit): Extension<Visit>) -> Response {
    let legal = visit.answers.legal.clone().unwrap_or_default();
    let stored = [
        ("imprint", &legal.imprint),
        ("privacy", &legal.privacy),
        ("terms", &legal.terms),
        ("contact", &legal.contact),
    ];
    let stored = stored.map(|(name, value)| (name, value.as_deref().unwrap_or_default()));
    page(&visit, &Form::with(stored))
}

pub async fn submit(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Response {
    let mut answers = visit.answers.clone();
    answers.legal = Some(LegalSettings {
        imprint: statement(&mut form, "imprint"),
        privacy: statement(&mut form, "privacy"),
        terms: statement(&mut form, "terms"),
        contact: statement(&mut form, "contact"),
    });
    if setup.save(&answers, &mut form) {
        redirect(Step::next(&answers).path())
    } else {
        page(&visit, &form)
    }
}

/// `None` for an empty field.
fn statement(form: &mut Form, name: &'static str) -> Option<String> {
    let text = Some(form.get(name).replace("\r\n", "\n")).filter(|text| !text.is_empty())?;
    if let Err(reason) = Statement::parse(&text) {
        form.refuse(name, format!("This {reason}."));
    }
    Some(text)
}
