//! `/organizer/halls/plan` and `/organizer/drafts/{id}/hall`: a hall plan from a file. Its faults are shown at their
//! places in the hall.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::halls::{ChartAnswer, ChartCategory, UploadQuery};
use askama::Template;
use axum::extract::Request;
use axum::response::Response;
use locale::format::fill;
use web::shop::format::number;
use web::shop::{Failure, Frame, Id, Language, PageResult, Refusal, Visitor, invalid_form, private_html};

use super::draft_hall::use_hall;
use super::faults::Faults;
use crate::organizer::causes::{Localized, plan_note};
use crate::organizer::draft::Draft;
use crate::organizer::file::FileForm;
use crate::texts::{HallTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/hall.html")]
struct HallPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HallTexts,
    /// Path of the draft for which the plan is; `None` if it is for later.
    draft: Option<String>,
    /// Its id; empty without one.
    draft_id: String,
    hall_name: String,
    /// Why there is no plan in the form.
    error: &'static str,
    faults: Option<Faults>,
    imported: Option<ImportView>,
}

/// A plan that was imported and stored.
struct ImportView {
    chart_id: String,
    name: String,
    places: u64,
    categories: Vec<ChartCategory>,
    notes: Vec<Localized>,
}

impl ImportView {
    fn new(language: Language, answer: ChartAnswer) -> Result<Self, Refusal> {
        let unstored = || Refusal::unreadable("a stored plan has no id");
        let notes = answer.notes.iter().zip(&answer.note_causes);
        Ok(Self {
            notes: notes.map(|(text, cause)| plan_note(language, text, cause)).collect(),
            chart_id: answer.chart_id.ok_or_else(unstored)?,
            name: answer.name,
            places: answer.places,
            categories: answer.categories,
        })
    }
}

pub async fn show(visitor: &Visitor) -> PageResult {
    visitor.person()?;
    Ok(private_html(&HallPage::new(visitor, None)))
}

pub async fn show_for_draft(visitor: &Visitor, Id(id): Id) -> PageResult {
    let draft = Draft::read(visitor.person()?, &id).await?;
    Ok(private_html(&HallPage::new(visitor, Some(&draft))))
}

pub async fn bring(visitor: &Visitor, request: Request) -> PageResult {
    let page = HallPage::new(visitor, None).read(visitor, request);
    Ok(page.await?.answer())
}

pub async fn bring_for_draft(visitor: &Visitor, Id(id): Id, request: Request) -> PageResult {
    let caller = visitor.person()?;
    let draft = Draft::read(caller, &id).await?;
    let page = HallPage::new(visitor, Some(&draft));
    let page = page.read(visitor, request).await?;
    if let Some(imported) = &page.imported {
        use_hall(draft, caller, &imported.chart_id).await?;
    }
    Ok(page.answer())
}

impl HallPage {
    fn new(visitor: &Visitor, draft: Option<&Draft>) -> Self {
        let o = OrganizerTexts::of(visitor.language);
        Self {
            frame: visitor.frame(o.bring_title),
            o,
            h: HallTexts::of(visitor.language),
            draft: draft.map(|draft| draft.path("")),
            draft_id: draft.map_or(String::new(), |draft| draft.id.clone()),
            hall_name: draft.map_or("", |draft| draft.text("venue")).to_owned(),
            error: "",
            faults: None,
            imported: None,
        }
    }

    /// Stores the plan in the request, or says what is wrong with it.
    async fn read(self, visitor: &Visitor, request: Request) -> Result<Self, Failure> {
        let (caller, o) = (visitor.person()?, self.o);
        let form = FileForm::receive(visitor, request, BodyRule::HALL_PLAN, "");
        let Some(form) = form.await? else {
            let error = o.too_large;
            return Ok(Self { error, ..self });
        };
        let hall_name = form.get("name").trim().to_owned();
        let Some((file_name, file)) = form.file.clone() else {
            return Ok(Self {
                error: o.no_file,
                hall_name,
                ..self
            });
        };
        // A plan that has no name gets that of its file.
        let plain = file_name.rsplit_once('.').map_or(&*file_name, |(name, _)| name);
        let name = if hall_name.is_empty() { plain } else { &hall_name };
        let query = UploadQuery {
            plan: true,
            name: Some(name.to_owned()),
            ..UploadQuery::default()
        };
        match caller.send(calls::chart_create(file).query(&query)).await {
            Ok(answer) => Ok(Self {
                imported: Some(ImportView::new(visitor.language, answer)?),
                ..self
            }),
            Err(refusal) => match Faults::of(visitor.language, &refusal) {
                Some(faults) => Ok(Self {
                    frame: self.frame.with_script("halls/mend.js"),
                    faults: Some(faults),
                    hall_name,
                    ..self
                }),
                None => Err(refusal.into()),
            },
        }
    }

    fn answer(self) -> Response {
        if self.imported.is_some() {
            private_html(&self)
        } else {
            invalid_form(&self)
        }
    }

    fn places(&self, count: &u64) -> String {
        fill(self.o.places, &[&number(self.frame.language, *count)])
    }
}
