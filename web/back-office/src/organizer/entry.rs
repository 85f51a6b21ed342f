//! A form's field of one line, with its label and its error. It is a template of its own, because askama copies a
//! macro's code to every call.

use askama::Template;

use super::form_state::FormState;

#[derive(Template)]
#[template(path = "organizer/entry.html")]
pub struct Entry<'a> {
    input: &'a FormState,
    name: &'a str,
    label: &'a str,
    /// A hint beside the label; empty for none.
    more: &'a str,
    kind: Option<&'a str>,
    keyboard: Option<&'a str>,
}

impl FormState {
    pub fn entry<'a>(&'a self, name: &'a str, label: &'a str, more: &'a str) -> Entry<'a> {
        Entry {
            input: self,
            name,
            label,
            more,
            kind: None,
            keyboard: None,
        }
    }
}

impl<'a> Entry<'a> {
    /// Sets the attribute `type`.
    pub fn of_type(mut self, kind: &'a str) -> Self {
        self.kind = Some(kind);
        self
    }

    /// Sets the attribute `inputmode`, and turns the browser's suggestions off.
    pub fn with_keyboard(mut self, keyboard: &'a str) -> Self {
        self.keyboard = Some(keyboard);
        self
    }
}
