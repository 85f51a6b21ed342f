//! The controls of a rendered form, with their labels and the values that a browser would send.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use html5gum::{StartTag, Token, Tokenizer};

use super::digests::{self, Digests, Values};

#[derive(Default)]
pub struct EditForm {
    /// The attributes `data-edit`, `data-lists` and `data-groups`.
    pub version: String,
    pub lists: String,
    pub groups: String,
    pub controls: BTreeMap<String, Control>,
    pub values: Values,
    /// Names of the buttons.
    pub buttons: BTreeSet<String>,
}

/// All elements with one name.
pub struct Control {
    pub kind: Kind,
    /// With the heading of its group.
    pub label: String,
    /// The labels of a choice, by their values.
    pub options: BTreeMap<String, String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Hidden,
    Text,
    Password,
    Select,
    Radio,
    Checkbox,
}

/// The place of the form with `data-edit` in a page, without its end tag. Templates escape `<` and `"` in texts and
/// values.
pub fn find(html: &str) -> Option<Range<usize>> {
    let at = html.find(" data-edit=\"")?;
    Some(html[..at].rfind("<form")?..at + html[at..].find("</form>")?)
}

impl EditForm {
    pub fn read(html: &str) -> Self {
        let mut reader = Reader::default();
        for token in Tokenizer::new(html).flatten() {
            match token {
                Token::StartTag(tag) => reader.start(&tag),
                Token::EndTag(tag) => reader.end(&String::from_utf8_lossy(&tag.name)),
                Token::String(text) => reader.text(&String::from_utf8_lossy(&text.value)),
                _ => {}
            }
        }
        reader.form
    }

    pub fn digests(&self) -> Digests {
        let fields = self.values.iter();
        let filled = fields.map(|(name, all)| Some((name.clone(), digests::of_field(Some(all))?)));
        filled.flatten().collect()
    }

    pub fn kind(&self, name: &str) -> Option<Kind> {
        self.controls.get(name).map(|it| it.kind)
    }
}

#[derive(Default)]
struct Reader {
    form: EditForm,
    /// Names and texts of the open elements whose text is needed, or belongs to no label.
    open: Vec<(String, String)>,
    /// The heading of each open fieldset.
    headings: Vec<String>,
    /// Name and value of the latest control. A label surrounds its control.
    latest: (String, String),
}

fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    let found = tag.attributes.get(name.as_bytes())?;
    Some(String::from_utf8_lossy(&found.value).into_owned())
}

fn words(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

impl Reader {
    fn start(&mut self, tag: &StartTag<()>) {
        let element = String::from_utf8_lossy(&tag.name).into_owned();
        let text = |name: &str| attribute(tag, name).unwrap_or_default();
        let has = |name: &str| attribute(tag, name).is_some();
        if has("data-unmerged") {
            return;
        }
        let (name, value) = (text("name"), text("value"));
        let kind = match (element.as_str(), text("type").as_str()) {
            ("input", "hidden") => Some(Kind::Hidden),
            ("input", "password") => Some(Kind::Password),
            ("input", "radio") => Some(Kind::Radio),
            ("input", "checkbox") => Some(Kind::Checkbox),
            ("input" | "textarea", _) => Some(Kind::Text),
            ("select", _) => Some(Kind::Select),
            _ => None,
        };
        if let Some(kind) = kind {
            let heading = self.headings.last().cloned().unwrap_or_default();
            self.form.controls.entry(name.clone()).or_insert(Control {
                kind,
                label: attribute(tag, "aria-label").unwrap_or(heading),
                options: BTreeMap::new(),
            });
            self.latest = (name.clone(), value.clone());
        }
        match (element.as_str(), kind) {
            ("form", _) => {
                self.form.version = text("data-edit");
                self.form.lists = text("data-lists");
                self.form.groups = text("data-groups");
            }
            ("fieldset", _) => self.headings.push(String::new()),
            ("button", _) => _ = self.form.buttons.insert(name),
            ("input", Some(Kind::Radio | Kind::Checkbox)) if !has("checked") => {}
            // Browsers remove line ends from a field of one line.
            ("input", Some(Kind::Text)) => self.send(value.replace('\n', "")),
            ("input", _) => self.send(value),
            ("option", _) => {
                let select = &self.latest.0;
                if has("selected") || !self.form.values.contains_key(select) {
                    self.form.values.insert(select.clone(), vec![value.clone()]);
                }
                self.latest.1 = value;
                self.open.push((element, String::new()));
            }
            ("label" | "legend" | "h3" | "small" | "textarea", _) => {
                self.open.push((element, String::new()));
            }
            _ => {}
        }
    }

    fn text(&mut self, text: &str) {
        if let Some((_, known)) = self.open.last_mut() {
            known.push_str(text);
        }
    }

    fn end(&mut self, element: &str) {
        if element == "fieldset" {
            self.headings.pop();
        }
        let Some((_, text)) = self.open.pop_if(|(open, _)| open == element) else {
            return;
        };
        let (name, value) = self.latest.clone();
        match (element, self.form.controls.get_mut(&name)) {
            // Browsers leave out the first line if it is empty.
            ("textarea", _) => self.send(text.strip_prefix('\n').unwrap_or(&text).to_owned()),
            ("legend" | "h3", _) => {
                if let Some(heading) = self.headings.last_mut() {
                    *heading = words(&text);
                }
            }
            ("option", Some(control)) => _ = control.options.insert(value, words(&text)),
            ("label", Some(control)) if matches!(control.kind, Kind::Radio | Kind::Checkbox) => {
                control.options.insert(value, words(&text));
            }
            ("label", Some(control)) if control.label.is_empty() => control.label = words(&text),
            ("label", Some(control)) => {
                control.label = format!("{}: {}", control.label, words(&text));
            }
            _ => {}
        }
    }

    fn send(&mut self, value: String) {
        let name = self.latest.0.clone();
        self.form.values.entry(name).or_default().push(value);
    }
}
