//! `/organizer/halls/draw`: the editor, and in browsers without scripts a form that describes rows.

use api_types::client::calls;
use api_types::halls::{ChartAnswer, UploadQuery};
use askama::Template;
use charts::Feature;
use locale::format::fill;
use serde_json::json;
use web::shop::format::number;
use web::shop::{Form, Frame, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use super::draft_hall::ForDraft;
use super::faults::{Faults, Sketch};
use super::lines::{self, ENTRIES_MAX, Entry};
use crate::organizer::form_state::FormState;
use crate::texts::{EditorTexts, HallTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/hall_draw.html")]
struct DrawPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HallTexts,
    e: &'static EditorTexts,
    input: FormState,
    entries: Vec<Entry>,
    has_room: bool,
    /// The form for more rows in the editor.
    editor_rows: Entry,
    faults: Option<Faults>,
    /// The API's summary of the hall in the form, and its drawing.
    preview: Option<(ChartAnswer, Option<Sketch>)>,
}

impl DrawPage {
    /// `more`: empty entries behind the used ones.
    fn new(visitor: &Visitor, mut input: FormState, more: usize) -> Self {
        let h = HallTexts::of(visitor.language);
        let used = (0..ENTRIES_MAX).rev();
        let mut used = used.filter(|number| Entry::new(*number).is_used(&input));
        let used = used.next().map_or(0, |last| last + 1);
        let count = used + more;
        let editor_rows = Entry::with_end("new");
        let entries: Vec<Entry> = (0..count.clamp(1, ENTRIES_MAX)).map(Entry::new).collect();
        for entry in entries.iter().skip(used).chain([&editor_rows]) {
            input.set(&entry.without_i, "1");
        }
        Self {
            frame: visitor.frame(h.draw).with_script("halls/editor.js"),
            o: OrganizerTexts::of(visitor.language),
            h,
            e: EditorTexts::of(visitor.language),
            input,
            entries,
            has_room: count < ENTRIES_MAX,
            editor_rows,
            faults: None,
            preview: None,
        }
    }

    /// Texts that the editor's scripts fill in.
    fn words(&self) -> [(&'static str, &'static str); 38] {
        let (e, h) = (self.e, self.h);
        [
            ("seats", e.seats.template()),
            ("places", e.places.template()),
            ("category-name", e.category_name.template()),
            ("paint-with", e.paint_with.template()),
            ("remove-category", e.remove_category.template()),
            ("new-category", e.new_category.template()),
            ("row", e.row.template()),
            ("rows", e.rows.template()),
            ("seat", e.seat.template()),
            ("several", e.several.template()),
            ("stands", e.stands.template()),
            ("any-door", e.any_door),
            ("checking", e.checking),
            ("ready", e.ready),
            ("one-fault", e.one_fault.template()),
            ("faults", e.faults.template()),
            ("the-plan", e.the_plan),
            ("twice", e.twice.template()),
            ("aisle-width", e.aisle_width.template()),
            ("empty", e.empty),
            ("name-missing", e.name_missing),
            ("not-checked", e.not_checked),
            ("signed-out", e.signed_out),
            ("not-kept", e.not_kept),
            ("restored", e.restored),
            ("unknown", e.unknown),
            ("tables", e.tables),
            ("table", e.table),
            ("standing", e.standing),
            ("stage", h.stage),
            ("door", e.door),
            ("block", h.first_block),
            ("category", h.first_category),
            ("wrong-rows", h.wrong_rows),
            ("wrong-seats", h.wrong_seats),
            ("wrong-aisle", h.wrong_aisle),
            ("copy", e.copy),
            ("hall", h.hall_name),
        ]
    }

    /// Features of seats: their names in charts, and their labels.
    fn features(&self) -> [(&'static str, &'static str); 8] {
        let e = self.e;
        Feature::ALL.map(|feature| {
            let text = match feature {
                Feature::Wheelchair => e.wheelchair,
                Feature::Companion => e.companion,
                Feature::Transfer => e.transfer,
                Feature::Hearing => e.hearing,
                Feature::SignLanguage => e.sign_language,
                Feature::RestrictedView => e.restricted_view,
                Feature::ExtraLegroom => e.extra_legroom,
                Feature::Aisle => e.at_aisle,
            };
            (feature.name(), text)
        })
    }

    fn heading(&self, number: &usize) -> String {
        fill(self.h.entry, &[&number.to_string()])
    }

    fn places(&self, count: &u64) -> String {
        fill(self.o.places, &[&number(self.frame.language, *count)])
    }
}

pub async fn show(visitor: &Visitor) -> PageResult {
    visitor.person()?;
    let page = DrawPage::new(visitor, FormState::default(), 1);
    Ok(private_html(&page))
}

/// The form without scripts.
pub async fn act(visitor: &Visitor, form: Form, Params(for_draft): Params<ForDraft>) -> PageResult {
    let caller = visitor.person()?;
    let mut input = FormState::of(&form);
    if form.get("action") == "more" {
        return Ok(private_html(&DrawPage::new(visitor, input, 1)));
    }
    let chart = lines::read(HallTexts::of(visitor.language), &mut input);
    let mut page = DrawPage::new(visitor, input, 0);

    let Some(chart) = chart else {
        return Ok(invalid_form(&page));
    };
    let plan = json!(chart).to_string();
    let query = UploadQuery {
        check: form.get("action") != "save",
        ..UploadQuery::default()
    };
    let call = calls::chart_create(plan.into()).query(&query);
    let refusal = match caller.send(call).await {
        Ok(ChartAnswer { chart_id: Some(id), .. }) => return Ok(redirect(&for_draft.next(caller, &id).await?)),
        Ok(checked) => {
            page.preview = Some((checked, Sketch::of(&chart, &[])));
            return Ok(private_html(&page));
        }
        Err(refusal) => refusal,
    };
    page.faults = Some(Faults::of(visitor.language, &refusal).ok_or(refusal)?);
    Ok(invalid_form(&page))
}
