//! `/organizer/events/{id}/phases/list`: preview and upload of a file for the access list of a phase.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::imports::{ColumnMeaning, ImportQuery, ListPreview};
use api_types::problem::Code;
use api_types::tours::{Access, PhaseView};
use askama::Template;
use axum::extract::Request;
use bytes::Bytes;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::texts::problem_text;
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, form_status, private_html,
    private_html_with, redirect,
};

use super::path;
use crate::organizer::confirmation::has_changed;
use crate::organizer::form_state::FormState;
use crate::organizer::imports::findings::{obstacles, sentences};
use crate::organizer::imports::mapping::Mapping;
use crate::organizer::imports::upload::{Upload, corrections};
use crate::organizer::production::event_to_change;
use crate::texts::{ImportTexts, OrganizerTexts, TimelineTexts};

/// Half of the API's limit, so that the file fits through the proxies in Base64.
const LIST: BodyRule = BodyRule {
    bytes_max: 16 << 20,
    ..BodyRule::ACCESS_LIST
};

#[derive(Template)]
#[template(path = "organizer/phases/list.html")]
struct ListPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    i: &'static ImportTexts,
    t: &'static TimelineTexts,
    id: String,
    phase: PhaseView,
    /// The meaning of the column with the entries, and its label.
    entry: (&'static [ColumnMeaning], &'static str),
    lead: &'static str,
    input: FormState,
    message: &'static str,
    mapping: Option<Mapping>,
    faults: Vec<String>,
    notes: Vec<String>,
    /// The number of entries; empty if the file cannot be added.
    count: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Id of the phase.
    phase: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    Ok(private_html(&ListPage::read(visitor, id, &query.phase).await?))
}

pub async fn act(
    visitor: &Visitor,
    form: Form,
    (Id(id), Params(query)): (Id, Params<PageQuery>),
    request: Request,
) -> PageResult {
    let mut page = ListPage::read(visitor, id, &query.phase).await?;
    let upload = Upload::read(visitor, &form, request, LIST, &page.id).await?;
    page.input = upload.input;
    match upload.file {
        None => page.input.refuse("file", page.i.no_file),
        Some(file) => {
            if page.submit(visitor, file).await? {
                return Ok(redirect(&format!("{}?done=listed", path(&page.id))));
            }
        }
    }
    let status = form_status(page.faults.len() + page.input.faults() > 0);
    Ok(private_html_with(status, &page))
}

impl ListPage {
    async fn read(visitor: &Visitor, id: String, phase_id: &str) -> Result<Self, Failure> {
        event_to_change(visitor, &id).await?;
        let list = super::read(visitor.person()?, &id).await?;
        let phases = list.ok_or_else(|| Refusal::from(Code::ROLE_MISSING))?.phases;
        let phase = phases.into_iter().map(|it| it.phase).find(|it| it.phase_id == phase_id);
        let phase = phase.ok_or(Failure::NotFound)?;
        let (i, t) = (ImportTexts::of(visitor.language), TimelineTexts::of(visitor.language));
        let (entry, lead) = match phase.access {
            Access::ListedCodes => ((ColumnMeaning::OF_CODES, t.code), t.codes_lead),
            Access::MemberNumbers => ((ColumnMeaning::OF_MEMBERS, t.member_number), t.members_lead),
            Access::EmailAddresses => ((ColumnMeaning::OF_ADDRESSES, i.email), t.addresses_lead),
            Access::Everybody | Access::SharedCode | Access::GeneratedCodes => {
                return Err(Failure::NotFound);
            }
        };
        Ok(Self {
            frame: visitor.frame(t.upload),
            o: OrganizerTexts::of(visitor.language),
            i,
            t,
            id,
            phase,
            entry,
            lead,
            input: FormState::default(),
            message: "",
            mapping: None,
            faults: Vec::new(),
            notes: Vec::new(),
            count: String::new(),
        })
    }

    /// Shows the preview, and adds the file if the visitor has confirmed this very preview. Returns whether it has.
    async fn submit(&mut self, visitor: &Visitor, file: Bytes) -> Result<bool, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let (id, phase) = (self.id.clone(), self.phase.number.to_string());
        let mut query = corrections(&self.input);
        let call = calls::phase_list_create(&id, &phase, file.clone()).query(&query);
        let answer = match caller.send(call).await {
            Ok(answer) => answer,
            Err(refusal) => {
                let preview = refusal.list_preview().ok_or(refusal)?;
                self.show_preview(language, &query, &preview);
                return Ok(false);
            }
        };
        self.show_preview(language, &query, &answer.preview);
        // The id follows from the entries.
        let has_changed = has_changed(&mut self.input, &answer.file_id);
        let is_confirmed = self.input.is("action", "add");
        if !self.faults.is_empty() {
            return Ok(false);
        }
        if answer.is_known && !is_confirmed {
            self.message = self.t.is_known;
            return Ok(false);
        }
        self.count = fill(self.t.entries, &[&number(language, answer.entries.into())]);
        if !is_confirmed || has_changed {
            self.message = if is_confirmed { self.i.changed } else { "" };
            return Ok(false);
        }
        query.check = false;
        let added = caller
            .send(calls::phase_list_create(&id, &phase, file).query(&query))
            .await;
        if let Err(refusal) = &added {
            match refusal.list_preview() {
                Some(preview) => self.show_preview(language, &query, &preview),
                None => self.faults = vec![problem_text(language, refusal.code()).title.to_owned()],
            }
        }
        Ok(added.is_ok())
    }

    fn show_preview(&mut self, language: Language, query: &ImportQuery, preview: &ListPreview) {
        let (meanings, label) = self.entry;
        self.mapping = Mapping::of(language, meanings, query, preview);
        self.notes = sentences(language, &preview.notes);
        self.faults = obstacles(language, preview);
        let Some(mapping) = &mut self.mapping else {
            return self.input.refuse("file", self.faults.join(" "));
        };
        let columns = mapping.used.iter_mut().chain(&mut mapping.unused);
        // The entry is the first meaning after "Ignore".
        for option in columns.filter_map(|column| column.options.get_mut(1)) {
            label.clone_into(&mut option.label);
        }
        // These two statuses of the entries' column cannot be void.
        let statuses = preview.columns.iter().flat_map(|column| {
            let is_own = !column.meaning.decides_validity();
            column.statuses.iter().map(move |it| is_own.then_some(&*it.value))
        });
        for (mut select, status) in std::mem::take(&mut mapping.statuses).into_iter().zip(statuses) {
            let (label, answer) = match status {
                Some("repeated") => (self.t.repeated, self.t.accept_repeated),
                Some(_) => (self.i.earlier_entries, self.i.keep_earlier),
                None => {
                    mapping.statuses.push(select);
                    continue;
                }
            };
            label.clone_into(&mut select.label);
            select.options.truncate(1);
            answer.clone_into(&mut select.options[0].label);
            mapping.source.push(select);
        }
    }

    fn own_path(&self) -> String {
        format!("{}/list?phase={}", path(&self.id), self.phase.phase_id)
    }
}
