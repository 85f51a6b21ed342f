//! `/organizer/halls`: the halls that the organizer has uploaded or used.

use api_types::client::calls;
use api_types::halls::{ChartSummary, ListQuery};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use web::shop::{Failure, Form, Frame, PageResult, Params, Visitor, private_html, private_html_with};

use crate::texts::{HallTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/halls.html")]
struct HallsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HallTexts,
    halls: Vec<ChartSummary>,
    message: String,
    /// Why a hall was not deleted.
    error: &'static str,
}

impl HallsPage {
    fn delete_question(&self, name: &str) -> String {
        fill(self.h.delete_question, &[name])
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct HallsQuery {
    /// The hall that was just saved. It stands first.
    saved: String,
}

async fn page(visitor: &Visitor) -> Result<HallsPage, Failure> {
    let call = calls::charts_list().query(&ListQuery { own: true });
    let charts = visitor.person()?.send(call).await?.charts;
    let h = HallTexts::of(visitor.language);
    Ok(HallsPage {
        frame: visitor.frame(h.halls).with_script("halls/unfinished.js"),
        o: OrganizerTexts::of(visitor.language),
        h,
        halls: charts,
        message: String::new(),
        error: "",
    })
}

pub async fn show(visitor: &Visitor, Params(query): Params<HallsQuery>) -> PageResult {
    let mut page = page(visitor).await?;
    page.halls.sort_by_key(|hall| hall.chart_id != query.saved);
    if page.halls.iter().any(|hall| hall.chart_id == query.saved) {
        page.message = page.h.saved.to_owned();
    }
    Ok(private_html(&page))
}

/// Deletes a hall.
pub async fn act(visitor: &Visitor, form: Form) -> PageResult {
    let id = text::parse_id(form.get("delete")).ok_or(Failure::BadForm)?;
    let deleted = visitor.person()?.send(calls::chart_delete(&text::id(id))).await;
    let page = page(visitor).await?;
    let h = page.h;
    match deleted {
        Ok(()) => Ok(private_html(&HallsPage {
            message: fill(h.deleted, &[form.get("name")]),
            ..page
        })),
        // It was deleted before, for example by the same button.
        Err(refusal) if refusal.is(Code::DOCUMENT_UNKNOWN) => Ok(private_html(&page)),
        Err(refusal) if matches!(refusal.status, 403 | 409) => {
            let page = HallsPage {
                error: h.in_use,
                ..page
            };
            Ok(private_html_with(StatusCode::CONFLICT, &page))
        }
        Err(refusal) => Err(refusal.into()),
    }
}
