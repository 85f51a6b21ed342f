//! The guests of the form, typed or from its file, as the API reads them.

use api_types::batches::{GUESTS_MAX, GuestRequest};
use api_types::client::calls;
use api_types::imports::{ColumnMeaning, ImportQuery};
use bytes::Bytes;
use locale::format::fill;
use web::shop::{Failure, Visitor};

use crate::organizer::form_state::FormState;
use crate::organizer::imports::findings::{obstacles, sentences};
use crate::organizer::imports::mapping::Mapping;
use crate::organizer::imports::upload::{corrections, forget_file};
use crate::texts::{ImportTexts, SeatingTexts};

#[derive(Default)]
pub struct GuestList {
    /// Typed guests come before those of the file.
    pub guests: Vec<GuestRequest>,
    pub notes: Vec<String>,
    /// Of the file, or else of typed lines that are a table or raise a question.
    pub mapping: Option<Mapping>,
}

impl GuestList {
    /// Faults are noted at the field `names`.
    pub async fn read(
        visitor: &Visitor,
        event: &str,
        input: &mut FormState,
        file: Option<Bytes>,
    ) -> Result<Self, Failure> {
        let (language, has_file) = (visitor.language, file.is_some());
        let names = (!input.text("names").is_empty()).then(|| Bytes::from(input.get("names").to_owned()));
        let mut list = Self::default();
        for (content, is_typed) in [(names, true), (file, false)] {
            let Some(content) = content else { continue };
            let is_mapped = is_typed != has_file;
            let mut query = if is_mapped {
                corrections(input)
            } else {
                ImportQuery::default()
            };
            query.typed = is_typed;
            let call = calls::guest_list_preview(event, content).query(&query);
            let answer = visitor.person()?.send(call).await?;
            let preview = &answer.preview;
            let statuses = || preview.columns.iter().flat_map(|column| &column.statuses);
            let is_plain = is_typed
                && statuses().next().is_none()
                && preview.parties.is_empty()
                && preview.columns.len() <= 1
                && preview.notes.is_empty()
                && preview.header_line == 0
                && query.header_line.is_none();
            if is_mapped && !is_plain {
                list.mapping = Mapping::of(language, ColumnMeaning::OF_GUESTS, &query, preview);
            }
            let mut faults = obstacles(language, preview).join(" ");
            if !faults.is_empty() {
                let needs_answer = statuses().any(|status| status.is_valid.is_none())
                    || preview.columns.iter().any(|column| column.is_unclear)
                    || !preview.questions.is_empty()
                    || !preview.parties.is_empty();
                if !is_mapped && needs_answer {
                    faults = format!("{faults} {}", ImportTexts::of(language).names_first);
                }
                let of_file = format!("{}: {faults}", input.get("kept_name"));
                input.refuse("names", if is_typed { faults } else { of_file });
            }
            list.notes.extend(sentences(language, &preview.notes));
            list.guests.extend(answer.guests);
        }
        if list.mapping.is_none() {
            forget_file(input);
        }
        if list.guests.is_empty() {
            input.refuse("names", SeatingTexts::of(language).no_names);
        } else if tickets(&list.guests) > GUESTS_MAX {
            let too_many = ImportTexts::of(language).too_many_tickets;
            input.refuse("names", fill(too_many, &[&GUESTS_MAX.to_string()]));
        }
        Ok(list)
    }
}

pub fn tickets(guests: &[GuestRequest]) -> usize {
    guests.iter().map(GuestRequest::tickets).sum()
}

/// A guest as a line of the field `names`.
pub fn line(guest: &GuestRequest) -> String {
    let email = guest.email.clone().filter(|email| *email != guest.name);
    let parts = [
        Some(guest.name.clone()),
        email,
        guest.quantity.map(|count| count.to_string()),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
