//! `/organizer/drafts/{id}/translations`, `/organizer/events/{id}/translations` and `/organizer/house/translations`:
//! all texts for buyers in one language at a time.
//!
//! The form carries the wording of each original. If that changes meanwhile, its translation can still be saved as an
//! outdated one.

mod notice;
mod originals;

use api_types::translations::TranslationMap;
use askama::Template;
use back_office::translations::{chars_max, fits_name, read};
use locale::format::fill;
use serde::Deserialize;
use serde_json::json;
use web::shop::{Failure, Form, Frame, Language, PageResult, Params, Refusal, Visitor, invalid_form, private_html};

pub use self::notice::OutdatedNotice;
use self::originals::Kind;
pub use self::originals::Originals;
use super::all_dates::DateChoice;
use super::form_state::FormState;
use super::owner::{Detail, Owner};
use crate::texts::{OrganizerTexts, TranslationTexts};

/// A longer name gets a field of several lines.
const LINE_CHARS_MAX: usize = 100;

#[derive(Template)]
#[template(path = "organizer/translations.html")]
struct TranslationsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    t: &'static TranslationTexts,
    /// Of a draft, with the path back to it.
    name: String,
    back: Option<String>,
    target: Language,
    languages: Vec<Language>,
    rows: Vec<Row>,
    outdated: Vec<Outdated>,
    dates: DateChoice,
    input: FormState,
    version: u64,
    is_saved: bool,
}

struct Row {
    label: &'static str,
    original: String,
    original_field: String,
    field: String,
    is_name: bool,
    is_long: bool,
    is_markdown: bool,
}

struct Outdated {
    original: String,
    language: String,
    text: String,
}

impl OutdatedNotice {
    pub fn of(language: Language, owner: &Owner) -> Self {
        let root = owner.path();
        Self::new(language, &originals_of(language, owner), root.trim_end_matches("/live"))
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The code of the language to translate into.
    target: String,
    done: String,
}

fn originals_of(language: Language, owner: &Owner) -> Originals {
    match owner {
        Owner::Draft(draft) => Originals::of_event(language, &json!(draft.event)),
        Owner::Event(event) => Originals::of_event(language, &json!(event)),
        Owner::House(house) => Originals::of_house(language, &json!(house.face)),
    }
}

/// The names of the fields for an original and for its translation.
fn field_names(number: usize) -> (String, String) {
    (format!("original-{number}"), format!("text-{number}"))
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>, owner: Owner) -> PageResult {
    let originals = originals_of(visitor.language, &owner);
    let used = || {
        originals
            .stored
            .values()
            .flat_map(|it| it.keys())
            .find_map(|it| Language::find(it))
    };
    let other = || Language::all().find(|it| *it != visitor.language.without_region());
    let target = Language::find(&query.target)
        .or_else(used)
        .or_else(other)
        .unwrap_or_default();
    let mut input = FormState::default();
    for (number, original) in originals.texts.iter().enumerate() {
        let (original_field, field) = field_names(number);
        let stored = originals.stored.get(&original.text);
        let text = stored.and_then(|it| it.get(target.code()));
        input.set(&original_field, &original.text);
        input.set(&field, text.cloned().unwrap_or_default());
    }
    let page = TranslationsPage::new(visitor, &owner, &originals, target, input).await?;
    let is_saved = query.done == "saved";
    Ok(private_html(&TranslationsPage { is_saved, ..page }))
}

pub async fn save(visitor: &Visitor, form: Form, owner: Owner) -> PageResult {
    let target = Language::find(form.get("target")).ok_or(Failure::BadForm)?;
    let originals = originals_of(visitor.language, &owner);
    let input = FormState::of(&form);
    let mut page = TranslationsPage::new(visitor, &owner, &originals, target, input).await?;
    let mut changes = page.read();
    let (mut dates, t) = (form.get("dates"), page.t);
    if form.get("action") == "delete_outdated" {
        // Another date can still have these originals.
        dates = "";
        for (original, mut texts) in originals.outdated() {
            texts.values_mut().for_each(String::clear);
            changes.insert(original, texts);
        }
    }
    if matches!(owner, Owner::Draft(_)) {
        changes = merged(originals.stored, changes);
    }
    let path = page.frame.path_without_query();
    let back = format!("{path}?target={}&done=saved", target.code());
    let change = owner.save(
        visitor,
        Detail::Translations(changes),
        form.expected_version(),
        dates,
        &back,
    );
    let explain = |refusal: &Refusal| {
        let is_about_them = refusal.text("field").is_some_and(|it| it.ends_with("translations"));
        (is_about_them || refusal.status == 413).then_some(("form", t.refused))
    };
    let saved = page.input.submit(change, explain).await?;
    Ok(saved.unwrap_or_else(|| invalid_form(&page)))
}

/// A draft stores the result, which the API calculates for events and houses.
fn merged(mut stored: TranslationMap, changes: TranslationMap) -> TranslationMap {
    for (original, texts) in changes {
        stored.entry(original).or_default().extend(texts);
    }
    stored.retain(|_, texts| {
        texts.retain(|_, text| !text.is_empty());
        !texts.is_empty()
    });
    stored
}

impl TranslationsPage {
    /// The page has a row for each original in `input`.
    async fn new(
        visitor: &Visitor,
        owner: &Owner,
        originals: &Originals,
        target: Language,
        input: FormState,
    ) -> Result<Self, Failure> {
        let t = TranslationTexts::of(visitor.language);
        let rows = (0..).map_while(|number| {
            let (original_field, field) = field_names(number);
            let original = Some(input.text(&original_field)).filter(|it| !it.is_empty())?;
            let known = originals.find(original);
            let kind = known.map_or(Kind::Text, |it| it.kind);
            Some(Row {
                label: known.map_or(t.earlier_text, |it| it.label),
                is_name: kind == Kind::Name,
                is_markdown: kind == Kind::Markdown,
                is_long: kind != Kind::Name || original.contains('\n') || original.chars().count() > LINE_CHARS_MAX,
                original: original.to_owned(),
                original_field,
                field,
            })
        });
        let rows: Vec<Row> = rows.collect();
        let mut outdated = Vec::new();
        for (original, texts) in originals.outdated() {
            outdated.extend(texts.into_iter().map(|(language, text)| Outdated {
                original: original.clone(),
                language,
                text,
            }));
        }
        Ok(Self {
            dates: owner.date_choice(visitor).await?,
            frame: visitor.frame(t.title),
            o: OrganizerTexts::of(visitor.language),
            t,
            name: owner.heading(visitor.language),
            back: matches!(owner, Owner::Draft(_)).then(|| owner.path()),
            target,
            languages: Language::all().collect(),
            rows,
            outdated,
            input,
            version: owner.version(),
            is_saved: false,
        })
    }

    /// The translations in the form. Errors are noted at their fields.
    fn read(&mut self) -> TranslationMap {
        let mut changes = TranslationMap::new();
        for row in &self.rows {
            let text = read(&row.original, self.input.get(&row.field));
            match text.filter(|it| !row.is_name || fits_name(&row.original, it)) {
                Some(text) => {
                    let texts = [(self.target.code().to_owned(), text)];
                    changes.insert(row.original.clone(), texts.into());
                }
                None => {
                    let why = fill(self.t.invalid, &[&chars_max(&row.original).to_string()]);
                    self.input.refuse(&row.field, why);
                }
            }
        }
        changes
    }
}
