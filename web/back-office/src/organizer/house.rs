//! `/organizer/house`: the organizer profile that appears on the pages, tickets and emails of a house's events.

use api_types::bank_account::BankAccount;
use api_types::client::calls;
use api_types::houses::{Face, HouseChange, HouseView};
use api_types::problem::Code;
use askama::Template;
use base::houses::colour::Colour;
use serde::Deserialize;
use web::shop::{Form, Frame, PageResult, Params, Refusal, Visitor, invalid_form, private_html, redirect};

use super::form_state::FormState;
use super::houses::{self, may};
use super::logo_preview::LogoPreview;
use super::translations::{Originals, OutdatedNotice};
use crate::texts::{HouseTexts, OrganizerTexts};

/// Initial value of the colour picker.
const FIRST_COLOUR: &str = "#f4b3c2";

#[derive(Template)]
#[template(path = "organizer/house.html")]
struct HousePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HouseTexts,
    input: FormState,
    outdated: OutdatedNotice,
    revision: u64,
    logo: Option<LogoPreview>,
    /// Whether the visitor can change it.
    may_change: bool,
    message: &'static str,
}

#[derive(Default, Deserialize)]
pub struct PageQuery {
    #[serde(default)]
    saved: bool,
}

impl HousePage {
    fn new(visitor: &Visitor, house: &HouseView) -> Self {
        let h = HouseTexts::of(visitor.language);
        let originals = Originals::of_house(visitor.language, &serde_json::json!(house.face));
        Self {
            frame: visitor.frame(h.house),
            o: OrganizerTexts::of(visitor.language),
            h,
            input: input(&house.face),
            outdated: OutdatedNotice::new(visitor.language, &originals, "/organizer/house"),
            revision: house.revision,
            logo: LogoPreview::of(house, visitor.language),
            may_change: may(house, "house"),
            message: "",
        }
    }
}

impl HousePage {
    /// Names of the fields for legal pages, with what people read at them.
    fn statements(&self) -> [(&'static str, &'static str, &'static str); 4] {
        let h = self.h;
        [
            ("imprint", h.imprint, ""),
            ("privacy", h.privacy, ""),
            ("terms", h.terms, ""),
            ("contact", h.contact, h.contact_more),
        ]
    }
}

/// The form, filled with the stored profile.
fn input(face: &Face) -> FormState {
    let mut input = FormState::default();
    for (field, text) in [
        ("name", &face.name),
        ("imprint", &face.imprint),
        ("privacy", &face.privacy),
        ("terms", &face.terms),
        ("contact", &face.contact),
        ("sender", &face.sender),
        ("reply_to", &face.reply_to),
        ("email_text", &face.email_text),
        ("bank_details", &face.bank_details),
    ] {
        input.set(field, text.as_deref().unwrap_or_default());
    }
    if let Some(account) = &face.bank_account {
        input.set("holder", &account.holder);
        input.set("iban", &account.iban);
        input.set("bic", account.bic.as_deref().unwrap_or_default());
    }
    let colour = face.colour.as_deref();
    input.set("own_colour", if colour.is_some() { "1" } else { "" });
    input.set("colour", colour.unwrap_or(FIRST_COLOUR));
    input
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let house = houses::own(visitor.person()?).await?;
    let page = HousePage::new(visitor, &house);
    let message = if query.saved { page.h.saved } else { "" };
    Ok(private_html(&HousePage { message, ..page }))
}

pub async fn save(visitor: &Visitor, form: Form) -> PageResult {
    let caller = visitor.person()?;
    let mut input = FormState::of(&form);
    let revision: u64 = form.parse("revision")?;
    let text = |field: &str| Some(input.text(field).to_owned());
    let colour = match input.get("own_colour") {
        "" => "",
        _ => input.text("colour"),
    };
    let face = Face {
        name: text("name"),
        logo: None,
        colour: Some(colour.to_owned()),
        imprint: text("imprint"),
        privacy: text("privacy"),
        terms: text("terms"),
        contact: text("contact"),
        translations: None,
        sender: text("sender"),
        reply_to: text("reply_to"),
        email_text: text("email_text"),
        bank_details: text("bank_details"),
        bank_account: Some(BankAccount {
            holder: input.text("holder").to_owned(),
            iban: input.text("iban").to_owned(),
            bic: text("bic"),
        }),
    };
    let call = calls::house_change(&HouseChange {
        revision,
        face,
        tax: None,
    });
    let refusal = match caller.send(call).await {
        Ok(_) if form.get("next") == "logo" => return Ok(redirect("/organizer/house/logo")),
        Ok(_) => return Ok(redirect("/organizer/house?saved=true")),
        Err(refusal) => refusal,
    };
    let house = houses::own(caller).await?;
    let page = HousePage::new(visitor, &house);
    explain(page.h, &mut input, refusal)?;
    if Colour::parse(input.get("colour")).is_none() {
        input.set("colour", FIRST_COLOUR);
    }
    Ok(invalid_form(&HousePage { input, ..page }))
}

/// Notes at a field why the API has refused it.
fn explain(h: &HouseTexts, input: &mut FormState, refusal: Refusal) -> Result<(), Refusal> {
    if refusal.status == 413 {
        input.refuse("terms", h.all_too_long);
        return Ok(());
    }
    if refusal.is(Code::HOUSES_MAX) {
        input.refuse("name", h.houses_max);
        return Ok(());
    }
    let field = refusal.text("field").unwrap_or_default();
    let field = field.trim_start_matches("bank_account.").to_owned();
    let why = match field.as_str() {
        "name" | "sender" => h.too_long,
        "colour" => h.no_colour,
        "reply_to" => h.no_email,
        "email_text" => h.email_text_too_long,
        "bank_details" => h.bank_details_more,
        "holder" => h.holder_more,
        "iban" => h.no_iban,
        "bic" => h.no_bic,
        "imprint" | "privacy" | "terms" | "contact" => h.no_statement,
        _ => return Err(refusal),
    };
    input.refuse(&field, why);
    Ok(())
}
