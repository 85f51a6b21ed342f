//! A form with a list. The file travels in a hidden field, so no node stores it and any node can answer the next
//! request.

use api::bodies::BodyRule;
use api_types::imports::ImportQuery;
use axum::extract::Request;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use locale::format::fill;
use web::shop::{Failure, Form, Visitor};

use crate::organizer::file::FileForm;
use crate::organizer::form_state::FormState;
use crate::texts::ImportTexts;

pub struct Upload {
    pub input: FormState,
    /// The file that was just chosen, or else that of the previous request.
    pub file: Option<Bytes>,
}

impl Upload {
    /// A file above the rule's size is refused at the field `file`.
    pub async fn read(
        visitor: &Visitor,
        form: &Form,
        request: Request,
        rule: BodyRule,
        event_id: &str,
    ) -> Result<Self, Failure> {
        let (mut input, mut chosen, mut is_too_large) = (FormState::of(form), None, false);
        let (language, bytes_max) = (visitor.language, rule.bytes_max);
        if form.0.is_empty() {
            let rule = BodyRule {
                // Room for a new file beside the previous one in Base64.
                bytes_max: bytes_max * 5 / 2,
                // The file, its hidden field, and the page with that field.
                weight: 4,
                ..rule
            };
            match FileForm::receive(visitor, request, rule, event_id).await? {
                Some(form) => (input, chosen) = (FormState::of(&Form(form.fields)), form.file),
                None => is_too_large = true,
            }
        }
        if is_too_large || chosen.take_if(|(_, file)| file.len() > bytes_max).is_some() {
            let max = (bytes_max >> 20).to_string();
            input.refuse("file", fill(ImportTexts::of(language).too_large, &[&max]));
        }
        if input.is("action", "remove_file") {
            forget_file(&mut input);
        }
        let file = match (chosen, input.get("kept")) {
            (Some((name, file)), _) => {
                forget_file(&mut input);
                input.set("kept", BASE64.encode(&file));
                input.set("kept_name", name);
                Some(file)
            }
            (None, "") => None,
            (None, kept) => Some(BASE64.decode(kept).map_err(|_| Failure::BadForm)?.into()),
        };
        Ok(Self { input, file })
    }
}

/// Removes the file, and with it the corrections.
pub fn forget_file(input: &mut FormState) {
    for name in ["kept", "kept_name", "shown_sheet"] {
        input.set(name, "");
    }
}

/// The corrections in the fields of `mapping.html`. Another sheet or header discards those that were made for the
/// previous one.
pub fn corrections(input: &FormState) -> ImportQuery {
    let mut query = ImportQuery {
        check: true,
        ..ImportQuery::default()
    };
    if input.get("shown_sheet").is_empty() {
        return query;
    }
    query.sheet = input.get("sheet").parse().ok();
    if query.sheet.is_some() && input.get("sheet") != input.get("shown_sheet") {
        return query;
    }
    query.header_line = input.get("header_line").parse().ok();
    if query.header_line.is_some() && input.get("header_line") != input.get("shown_header") {
        return query;
    }
    let list = |prefix: &str| {
        let selects = input.fields().filter(|name| {
            ["column-", "status-", "party-", "section-"]
                .iter()
                .any(|start| name.starts_with(start))
        });
        let items: Vec<&str> = selects
            .filter_map(|name| input.get(name).strip_prefix(prefix))
            .collect();
        (!items.is_empty()).then(|| items.join(","))
    };
    ImportQuery {
        columns: list("column:"),
        valid: list("valid:"),
        void: list("void:"),
        tickets: list("tickets:"),
        sections: list("sections:"),
        accept_seats: input.is("accept_seats", "true"),
        void_missing: input.get("void_missing").parse().ok(),
        ..query
    }
}
