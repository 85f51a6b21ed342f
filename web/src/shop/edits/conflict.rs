//! The page with both values of each field that two people have changed. It keeps all other entries in hidden fields,
//! except passwords.

use askama::Template;
use axum::response::Response;
use http::StatusCode;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use locale::format::LocalTime;

use super::controls::{Control, EditForm, Kind};
use super::digests::{self, Digests, Values, first};
use super::merge::{Conflict, Merged, UNDECIDED};
use crate::shop::Language;
use crate::shop::frame::Frame;
use crate::shop::render::private_html_with;
use crate::shop::visitor::Visitor;
use crate::texts::EditTexts;

/// The prefix of the hidden fields that keep the user's own value of each choice.
const OWN: &str = "own_value:";

#[derive(Template)]
#[template(path = "shop/conflict.html")]
struct ConflictPage {
    frame: Frame,
    e: &'static EditTexts,
    /// Empty if others have saved during every attempt.
    choices: Vec<Choice>,
    hidden: Vec<(String, String)>,
    /// Name and value of the button that was pressed.
    button: Option<(String, String)>,
}

struct Choice {
    name: String,
    label: String,
    own: Entry,
    other: Entry,
}

struct Entry {
    value: String,
    text: String,
}

/// `shown` is the field that describes `stored`, so that saving again applies the chosen values.
pub fn page(visitor: &Visitor, stored: &EditForm, merged: Merged, shown: (&str, String)) -> Response {
    let (e, mut values) = (EditTexts::of(visitor.language), merged.values);
    let choice = |Conflict { name, is_removed }| {
        let control = control(stored, &name);
        let own = entry(visitor.language, control, first(values.remove(&name).as_ref()));
        let mut other = entry(visitor.language, control, first(stored.values.get(&name)));
        if is_removed {
            e.removed.clone_into(&mut other.text);
        }
        Choice {
            label: control.map_or(e.entry.to_owned(), |it| it.label.clone()),
            name,
            own,
            other,
        }
    };
    let choices: Vec<Choice> = merged.conflicts.into_iter().map(choice).collect();
    let mut pressed = stored.buttons.iter();
    let pressed = pressed.find_map(|name| values.remove_entry(name));
    values.retain(|name, _| stored.kind(name) != Some(Kind::Password));
    let mut hidden = digests::pairs(&values);
    let own = |it: &Choice| (format!("{OWN}{}", it.name), it.own.value.clone());
    hidden.extend(choices.iter().map(own));
    hidden.push((shown.0.to_owned(), shown.1));
    let page = ConflictPage {
        frame: visitor.frame(e.title),
        e,
        choices,
        hidden,
        button: pressed.map(|(name, all)| (name, first(Some(&all)).to_owned())),
    };
    private_html_with(StatusCode::CONFLICT, &page)
}

/// Makes each choice that this page was sent without a conflict again. Otherwise it would count as an emptied field.
pub fn keep_undecided(shown: &mut Digests, submitted: &mut Values) {
    let kept = Vec::from_iter(submitted.extract_if(.., |name, _| name.starts_with(OWN)));
    for (field, own) in kept {
        let name = &field[OWN.len()..];
        if !submitted.contains_key(name) {
            submitted.insert(name.to_owned(), own);
            shown.insert(name.to_owned(), [UNDECIDED.to_owned()].into());
        }
    }
}

/// A field without a label, or whose row the page no longer has, is described by its value alone.
fn control<'a>(stored: &'a EditForm, name: &str) -> Option<&'a Control> {
    stored.controls.get(name).filter(|it| !it.label.is_empty())
}

/// The value of a `date` or `datetime-local` field, in words.
fn time_in_words(language: Language, value: &str) -> Option<String> {
    let time: DateTime = value.parse().ok()?;
    let ms = TimeZone::UTC.to_timestamp(time).ok()?.as_millisecond();
    // The field has the time at the venue. A named zone is not printed after it.
    let local = LocalTime::new(u64::try_from(ms).ok()?, "UTC");
    if value == time.date().to_string() {
        return Some(local.date(language));
    }
    let is_time = value == time.strftime("%Y-%m-%dT%H:%M").to_string();
    is_time.then(|| local.date_and_clock(language))
}

fn entry(language: Language, control: Option<&Control>, value: &str) -> Entry {
    let option = control.and_then(|it| it.options.get(value));
    let text = match option {
        Some(label) => label.clone(),
        None if value.trim().is_empty() => EditTexts::of(language).empty.to_owned(),
        None => time_in_words(language, value).unwrap_or_else(|| value.to_owned()),
    };
    Entry {
        value: value.to_owned(),
        text,
    }
}
