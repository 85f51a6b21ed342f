//! `/organizer/house/tax`, `/organizer/drafts/{id}/tax` and `/organizer/events/{id}/tax`: the seller and the tax rates
//! that receipts and invoices state.

use api_types::client::calls;
use api_types::receipts::Tax;
use askama::Template;
use serde_json::Value;
use web::shop::{Caller, Form, Frame, PageResult, Refusal, Visitor, invalid_form, private_html, redirect};

use super::draft::text_in;
use super::form_state::FormState;
use super::houses;
use super::owner::{Detail, Owner};
use super::tax_form::{fields, read, refused_field};
use super::tax_question;
use crate::texts::{OrganizerTexts, TaxTexts};

#[derive(Template)]
#[template(path = "organizer/tax.html")]
struct TaxPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    t: &'static TaxTexts,
    input: FormState,
    version: u64,
    /// Of the event.
    name: String,
    rates: Vec<RateLine>,
    currency: String,
    is_published: bool,
    is_house: bool,
    /// The page answers the question on a draft's preview.
    is_answer: bool,
    /// The draft, the event or the house.
    back: String,
}

/// Names of the fields for one rate.
struct RateLine {
    /// The ticket type; empty if all tickets are alike.
    kind: String,
    rate: String,
    exemption: String,
}

/// The ticket types of an event; one without a name if all tickets are alike.
fn ticket_types(owner: &Owner) -> Vec<String> {
    let types: Vec<String> = match owner {
        Owner::Draft(draft) => {
            let types = draft.event.get("ticket_types").and_then(Value::as_array);
            let types = types.into_iter().flatten().filter_map(Value::as_object);
            types.map(|kind| text_in(kind, "name").to_owned()).collect()
        }
        Owner::Event(event) => {
            let types = event.ticket_types.iter();
            types.map(|kind| kind.name.clone()).collect()
        }
        Owner::House(_) => Vec::new(),
    };
    if types.is_empty() { vec![String::new()] } else { types }
}

fn currency(owner: &Owner) -> String {
    let currency = match owner {
        Owner::Draft(draft) => draft.text("currency"),
        Owner::Event(event) => &event.currency,
        Owner::House(_) => "",
    };
    match currency {
        "" => "EUR".to_owned(),
        known => known.to_owned(),
    }
}

impl TaxPage {
    fn new(visitor: &Visitor, owner: &Owner, input: FormState) -> Self {
        let t = TaxTexts::of(visitor.language);
        let line = |(at, kind): (usize, String)| RateLine {
            kind,
            rate: format!("rate-{at}"),
            exemption: format!("exemption-{at}"),
        };
        let frame = visitor.frame(t.title);
        let is_answer = frame.path.ends_with("?then=preview");
        Self {
            frame,
            is_answer,
            o: OrganizerTexts::of(visitor.language),
            t,
            input,
            version: owner.version(),
            name: owner.heading(visitor.language),
            rates: ticket_types(owner).into_iter().enumerate().map(line).collect(),
            currency: currency(owner),
            is_published: matches!(owner, Owner::Event(_)),
            is_house: matches!(owner, Owner::House(_)),
            back: match owner {
                Owner::Draft(draft) if is_answer => draft.path("/preview"),
                Owner::Draft(draft) => draft.path("/prices"),
                Owner::Event(_) | Owner::House(_) => owner.path(),
            },
        }
    }
}

async fn present(caller: &Caller, owner: &Owner) -> Result<Tax, Refusal> {
    match owner {
        Owner::Draft(draft) => {
            let tax = draft.about().and_then(|about| about.get("tax"));
            let tax = tax.cloned().and_then(|tax| serde_json::from_value(tax).ok());
            // A draft without a tax of its own is published with that of its house.
            let tax = match tax {
                None => houses::own(&draft.publisher(caller)).await?.tax,
                own => own,
            };
            Ok(tax.unwrap_or_default())
        }
        Owner::Event(event) => caller.send(calls::event_tax(&event.event_id)).await,
        Owner::House(house) => Ok(house.tax.clone().unwrap_or_default()),
    }
}

pub async fn show(visitor: &Visitor, owner: Owner) -> PageResult {
    let tax = present(visitor.person()?, &owner).await?;
    let input = fields(&tax, &currency(&owner));
    Ok(private_html(&TaxPage::new(visitor, &owner, input)))
}

pub async fn change(visitor: &Visitor, form: Form, owner: Owner) -> PageResult {
    let t = TaxTexts::of(visitor.language);
    let mut input = FormState::of(&form);
    let types = ticket_types(&owner).len();
    let tax = read(t, &mut input, types, &currency(&owner));
    let mut page = TaxPage::new(visitor, &owner, input);
    let back = owner.after_saving(&page.back, &page.frame);
    let caller = visitor.person()?;
    let publisher = match &owner {
        Owner::Draft(draft) if page.is_answer && !tax.rates.is_empty() => Some(draft.publisher(caller)),
        _ => None,
    };
    let version = form.expected_version();
    let change = async move {
        if let Some(publisher) = publisher {
            tax_question::answer(&publisher, tax.clone()).await?;
        }
        owner.set(caller, Detail::Tax(Box::new(tax)), version).await
    };
    let explain = |refusal: &Refusal| Some((refused_field(refusal.text("field")?)?, t.refused));
    let saved = page.input.submit(change, explain).await?;
    Ok(saved.map_or_else(|| invalid_form(&page), |()| redirect(&back)))
}
