//! What a house says about itself, in requests and answers of its members.

use catalogue::text;
use catalogue::{DocumentId, House};
use people::address::Address;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Colour;
use crate::legal::Statement;
use crate::problem::Problem;
use crate::state::AppState;
use locale::format::known;

const LINE_CHARS_MAX: usize = 100;

/// What a house says about itself, in place of the shop. Absent fields are not set, or stay as they are when the house is changed. An
/// empty text removes one.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Face {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub name: Option<String>,
    /// Id of a picture, see `POST /api/v1/pictures`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logo: Option<String>,
    /// As in `#1b5e7a`. Text on it is black or white, whichever is read more easily.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub colour: Option<String>,
    /// Who is responsible: a text, or the address of a page. Paragraphs are separated by empty lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub imprint: Option<String>,
    /// What happens to personal data, like `imprint`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub privacy: Option<String>,
    /// Like `imprint`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub terms: Option<String>,
    /// Where to ask: an e-mail address, a text, or the address of a page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200000)]
    pub contact: Option<String>,
    /// The sender's name in mails about orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub sender: Option<String>,
    /// The e-mail address to which people answer these mails.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub reply_to: Option<String>,
}

impl Face {
    pub fn of(house: &House) -> Self {
        Self {
            name: known(&house.name),
            logo: house.logo.map(|logo| text::id(logo.0)),
            colour: known(&house.colour),
            imprint: known(&house.imprint),
            privacy: known(&house.privacy),
            terms: known(&house.terms),
            contact: known(&house.contact),
            sender: known(&house.sender),
            reply_to: known(&house.reply_to),
        }
    }

    /// Checks the given fields and writes them into `house`.
    ///
    /// # Errors
    /// The first field that is not valid.
    pub(super) fn apply(&self, state: &AppState, house: &mut House) -> Result<(), Problem> {
        set("name", &self.name, &mut house.name, line)?;
        set("sender", &self.sender, &mut house.sender, line)?;
        set("colour", &self.colour, &mut house.colour, |given| {
            let colour = Colour::parse(given).ok_or("a colour as in #1b5e7a")?;
            Ok(colour.to_string())
        })?;
        set("imprint", &self.imprint, &mut house.imprint, statement)?;
        set("privacy", &self.privacy, &mut house.privacy, statement)?;
        set("terms", &self.terms, &mut house.terms, statement)?;
        set("contact", &self.contact, &mut house.contact, statement)?;
        set("reply_to", &self.reply_to, &mut house.reply_to, |given| {
            let address = Address::typed(given).map_err(|why| why.to_string())?;
            Ok(address.to_string())
        })?;
        match self.logo.as_deref() {
            None => {}
            Some("") => house.logo = None,
            Some(logo) => {
                let known = state.picture(logo).and_then(|_| text::parse_id(logo));
                let detail = "no such picture; upload it to /api/v1/pictures first";
                let known = known.ok_or_else(|| Problem::field("logo", detail))?;
                house.logo = Some(DocumentId(known));
            }
        }
        Ok(())
    }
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
    match is_short && !given.chars().any(char::is_control) && charts::is_visible(given) {
        true => Ok(given.to_owned()),
        false => Err(format!(
            "at most {LINE_CHARS_MAX} printable characters in one line"
        )),
    }
}

fn statement(given: &str) -> Result<String, String> {
    let is_text = |letter: char| !letter.is_control() || letter == '\n';
    if !given.chars().all(is_text) || !charts::is_visible(given) {
        return Err("printable characters and ends of lines".to_owned());
    }
    Statement::parse(given)?;
    Ok(given.to_owned())
}
