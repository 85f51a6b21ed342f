//! `/organizer/events/{id}/bank-transfer`: the terms on which buyers can pay by bank transfer.

use api_types::bank_transfer::TransferTerms;
use api_types::client::calls;
use api_types::problem::Code;
use api_types::versions::VersionQuery;
use askama::Template;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Refusal, Visitor, invalid_form, private_html, redirect};

use super::event::require_own;
use super::form_state::FormState;
use super::houses::of_event;
use crate::texts::{OrganizerTexts, TransferTermTexts};

const PROPOSED: TransferTerms = TransferTerms {
    days_to_pay: 7,
    ends_days_before: 10,
    unpaid_seats_max: 50,
};

#[derive(Template)]
#[template(path = "organizer/bank_transfer.html")]
struct TermsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    b: &'static TransferTermTexts,
    id: String,
    is_saved: bool,
    is_on: bool,
    version: u64,
    /// Holder and IBAN; `None` if the house has no account.
    account: Option<String>,
    unpaid: String,
    input: FormState,
}

#[derive(Default, Deserialize)]
pub struct PageQuery {
    #[serde(default)]
    saved: bool,
}

impl TermsPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        require_own(caller, id).await?;
        let view = caller.send(calls::bank_transfer_terms(id)).await?;
        let account = of_event(caller, id).await?.face.bank_account;
        let (b, terms) = (TransferTermTexts::of(language), view.terms.unwrap_or(PROPOSED));
        let mut input = FormState::default();
        input.set("days_to_pay", terms.days_to_pay.to_string());
        input.set("ends_days_before", terms.ends_days_before.to_string());
        input.set("unpaid_seats_max", terms.unpaid_seats_max.to_string());
        Ok(Self {
            frame: visitor.frame(b.title),
            o: OrganizerTexts::of(language),
            b,
            id: id.to_owned(),
            is_saved: false,
            is_on: view.terms.is_some(),
            version: view.version,
            account: account.map(|it| fill(b.account, &[&it.holder, &it.iban])),
            unpaid: fill(b.unpaid, &[&number(language, view.unpaid_seats.into())]),
            input,
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let page = TermsPage::read(visitor, &id).await?;
    let is_saved = query.saved;
    Ok(private_html(&TermsPage { is_saved, ..page }))
}

pub async fn save(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (caller, b) = (visitor.person()?, TransferTermTexts::of(visitor.language));
    let mut input = FormState::of(&form);
    let page = TermsPage::read(visitor, &id).await?;
    if form.get("action") == "save" && !page.is_on {
        input.refuse("days_to_pay", b.turned_off_meanwhile);
    }
    // The API refuses 0, and names the field.
    let call = match form.get("action") {
        "off" => calls::bank_transfer_terms_remove(&id),
        _ => calls::bank_transfer_terms_set(
            &id,
            &TransferTerms {
                days_to_pay: input.text("days_to_pay").parse().unwrap_or(0),
                ends_days_before: input.text("ends_days_before").parse().unwrap_or(0),
                unpaid_seats_max: input.text("unpaid_seats_max").parse().unwrap_or(0),
            },
        )
        .query(&VersionQuery {
            expected_version: form.expected_version(),
        }),
    };
    let explain = |refusal: &Refusal| match refusal.text("field") {
        Some(field) => Some((field.to_owned(), b.out_of_range)),
        None => refusal
            .is(Code::BANK_TRANSFER_UNAVAILABLE)
            .then(|| ("days_to_pay".to_owned(), b.no_account)),
    };
    Ok(match input.submit(caller.send(call), explain).await? {
        Some(_) => redirect(&format!("/organizer/events/{id}/bank-transfer?saved=true")),
        None => invalid_form(&TermsPage { input, ..page }),
    })
}
