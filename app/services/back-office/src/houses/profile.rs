//! Validation of changes to an organizer profile.

use api_types::bank_account::BankAccount;
use api_types::houses::Face;
use api_types::problem::Problem;
use bank::epc::HOLDER_CHARS_MAX;
use bank::{Iban, parse_bic};
use base::Context;
use base::houses::colour::Colour;
use base::legal::Statement;
use base::text_fields::{bank_details, lines};
use catalogue::{DocumentId, House, TranslatedText, text};
use people::address::Address;

const LINE_CHARS_MAX: usize = 100;
const EMAIL_TEXT_CHARS_MAX: usize = 2_000;

/// Checks the given fields and writes them into `house`.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn apply_change(change: &Face, context: &Context, house: &mut House) -> Result<(), Problem> {
    set("name", &change.name, &mut house.name, line)?;
    set("sender", &change.sender, &mut house.sender, line)?;
    set("colour", &change.colour, &mut house.colour, |given| {
        let colour = Colour::parse(given).ok_or("a colour as in #1b5e7a")?;
        Ok(colour.to_string())
    })?;
    set("imprint", &change.imprint, &mut house.imprint, statement)?;
    set("privacy", &change.privacy, &mut house.privacy, statement)?;
    set("terms", &change.terms, &mut house.terms, statement)?;
    set("contact", &change.contact, &mut house.contact, statement)?;
    set("email_text", &change.email_text, &mut house.email_text, email_text)?;
    translate(change, house)?;
    set("reply_to", &change.reply_to, &mut house.reply_to, |given| {
        let address = Address::typed(given).map_err(|why| why.to_string())?;
        address.check_deliverable().map_err(|why| why.to_string())?;
        Ok(address.to_string())
    })?;
    set(
        "bank_details",
        &change.bank_details,
        &mut house.bank_details,
        bank_details,
    )?;
    if let Some(account) = &change.bank_account {
        house.bank_account = bank_account(account, house)?;
    }
    match change.logo.as_deref() {
        None => {}
        Some("") => house.logo = None,
        Some(logo) => {
            let known = context.picture(logo).and_then(|_| text::parse_id(logo));
            let detail = "no such picture; upload it to /api/v1/pictures first";
            let known = known.ok_or_else(|| Problem::field("logo", detail))?;
            house.logo = Some(DocumentId(known));
        }
    }
    Ok(())
}

/// The translation of a legal text or of the email text has to be valid in its place.
fn translate(change: &Face, house: &mut House) -> Result<(), Problem> {
    let (given, known) = (&change.translations, &mut house.translations);
    crate::translations::merge("translations", given, known, catalogue::HOUSE_BYTES_MAX)?;
    let legal = [&house.imprint, &house.privacy, &house.terms, &house.contact];
    let translated = house.translations.iter().filter(|it| legal.contains(&&it.original));
    for it in translated.flat_map(|it| &it.translations) {
        let refuse = |why| Problem::field("translations", format!("a legal text in {} {why}", it.language));
        Statement::parse(&it.text).map_err(refuse)?;
    }
    let of_email = TranslatedText::find(&house.translations, &house.email_text);
    for it in of_email.iter().flat_map(|it| &it.translations) {
        email_text(&it.text).map_err(|why| {
            let detail = format!("the email text in {} must have {why}", it.language);
            Problem::field("translations", detail)
        })?;
    }
    Ok(())
}

/// Sets a text if it is given. `read` says how it is stored, or what it has to be.
fn set(
    field: &'static str,
    given: &Option<String>,
    known: &mut String,
    read: impl FnOnce(&str) -> Result<String, String>,
) -> Result<(), Problem> {
    let given = given.as_deref().map(str::trim);
    *known = match given {
        None => return Ok(()),
        Some("") => String::new(),
        Some(given) => read(given).map_err(|detail| Problem::field(field, detail))?,
    };
    Ok(())
}

fn line(given: &str) -> Result<String, String> {
    let is_short = given.chars().count() <= LINE_CHARS_MAX;
    if is_short && !given.chars().any(char::is_control) && charts::is_visible(given) {
        Ok(given.to_owned())
    } else {
        Err(format!("at most {LINE_CHARS_MAX} printable characters in one line"))
    }
}

fn email_text(given: &str) -> Result<String, String> {
    let text = lines(given, EMAIL_TEXT_CHARS_MAX).filter(|text| charts::is_visible(text));
    text.ok_or_else(|| format!("1 to {EMAIL_TEXT_CHARS_MAX} characters"))
}

/// `None` for an empty IBAN. The stored one need not fit its country, because forms send it back with every change of
/// the house.
fn bank_account(given: &BankAccount, house: &House) -> Result<Option<catalogue::BankAccount>, Problem> {
    if given.iban.trim().is_empty() {
        return Ok(None);
    }
    let stored = house.bank_account.as_ref().map(|it| &*it.iban);
    let iban = Iban::parse(&given.iban).filter(|it| it.fits_country() || stored == Some(it.as_str()));
    let iban = iban.ok_or_else(|| {
        let detail = "an IBAN with correct check digits, and the length and structure of its country";
        Problem::field("bank_account.iban", detail)
    })?;
    let holder = line(given.holder.trim()).ok();
    let holder = holder.filter(|it| (1..=HOLDER_CHARS_MAX).contains(&it.chars().count()));
    let holder = holder.ok_or_else(|| {
        let detail = format!("1 to {HOLDER_CHARS_MAX} printable characters in one line");
        Problem::field("bank_account.holder", detail)
    })?;
    let bic = match given.bic.as_deref().map_or("", str::trim) {
        "" => String::new(),
        bic => parse_bic(bic).ok_or_else(|| Problem::field("bank_account.bic", "8 or 11 letters and digits"))?,
    };
    let iban = iban.to_string();
    Ok(Some(catalogue::BankAccount { holder, iban, bic }))
}

fn statement(given: &str) -> Result<String, String> {
    let is_text = |letter: char| !letter.is_control() || letter == '\n';
    if !given.chars().all(is_text) || !charts::is_visible(given) {
        return Err("printable characters and ends of lines".to_owned());
    }
    Statement::parse(given)?;
    Ok(given.to_owned())
}
