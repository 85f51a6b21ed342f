//! The step for the shop's name and its first admin.

use std::sync::Arc;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;

use super::form::Form;
use super::mail_server::{sender, sender_address};
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};

#[derive(Template)]
#[template(path = "setup/shop.html")]
struct Page<'a> {
    visit: &'a Visit,
    form: &'a Form,
}

fn page(visit: &Visit, form: &Form) -> Response {
    html(form.status(), &Page { visit, form })
}

pub async fn show(Extension(visit): Extension<Visit>) -> Response {
    let stored = [("shop_name", visit.shop_name()), ("admin_email", visit.admin_email())];
    page(&visit, &Form::with(stored))
}

pub async fn submit(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Response {
    let name = form.get("shop_name").to_owned();
    if name.is_empty() || name.contains(char::is_control) {
        form.refuse("shop_name", "Enter the shop's name, in one line.");
    }
    let email = form.email("admin_email");
    let mut answers = visit.answers.clone();
    if email != visit.admin_email() {
        answers.mail_code = None;
        answers.has_confirmed_email = false;
    }
    if let Some(mail) = &mut answers.mail {
        mail.from = sender(&name, sender_address(&mail.from));
    }
    answers.shop_name = Some(name);
    answers.admin_email = Some(email);
    if setup.save(&answers, &mut form) {
        redirect(Step::next(&answers).path())
    } else {
        page(&visit, &form)
    }
}
