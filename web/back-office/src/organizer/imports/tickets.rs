//! `/organizer/events/{id}/import`: preview, import and deletion of tickets that another system has sold.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::gate::{DoorQuery, ImportAnswer, PreviewTicket};
use api_types::imports::FindingCode::{SeatsTaken, SeatsUnmatched, TicketsMissing};
use api_types::imports::{ColumnMeaning, ImportQuery, ListPreview};
use api_types::problem::Code;
use askama::Template;
use axum::extract::Request;
use bytes::Bytes;
use locale::format::{fill, number};
use web::shop::texts::problem_text;
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Refusal, Visitor, form_status, private_html, private_html_with,
};

use super::findings::{obstacles, sentences};
use super::mapping::Mapping;
use super::upload::{Upload, corrections};
use crate::organizer::confirmation::has_changed;
use crate::organizer::form_state::FormState;
use crate::texts::{ImportTexts, OrganizerTexts};

/// Half of the API's limit, so that the file fits through the proxies in Base64.
const LIST: BodyRule = BodyRule {
    bytes_max: 16 << 20,
    ..BodyRule::TICKET_LIST
};

#[derive(Template)]
#[template(path = "organizer/import.html")]
struct ImportPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    i: &'static ImportTexts,
    id: String,
    input: FormState,
    /// Whether the event has valid imported tickets.
    has_tickets: bool,
    message: String,
    mapping: Option<Mapping>,
    faults: Vec<String>,
    notes: Vec<String>,
    /// The numbers of valid and void tickets; empty if the list cannot be imported.
    counts: String,
    examples: Vec<PreviewTicket>,
}

impl ImportPage {
    async fn load(visitor: &Visitor, id: String) -> Result<Self, Failure> {
        let query = DoorQuery {
            event_id: Some(id.clone()),
            door: None,
        };
        let event = visitor.person()?.send(calls::gate_event().query(&query)).await?;
        let i = ImportTexts::of(visitor.language);
        let frame = visitor.frame(i.title);
        if !frame.may("sale") {
            return Err(Refusal::from(Code::FORBIDDEN).into());
        }
        Ok(Self {
            frame,
            o: OrganizerTexts::of(visitor.language),
            i,
            id,
            input: FormState::default(),
            has_tickets: event.has_imported_tickets,
            message: String::new(),
            mapping: None,
            faults: Vec::new(),
            notes: Vec::new(),
            counts: String::new(),
            examples: Vec::new(),
        })
    }

    fn show_preview(&mut self, language: Language, query: &ImportQuery, preview: &ListPreview) {
        self.mapping = Mapping::of(language, ColumnMeaning::OF_TICKETS, query, preview);
        // The fields show the answers to these questions.
        let answered = [SeatsUnmatched, SeatsTaken, TicketsMissing];
        let mut notes = preview.notes.clone();
        notes.retain(|note| !answered.contains(&note.code));
        self.notes = sentences(language, &notes);
        self.faults = obstacles(language, preview);
        if self.mapping.is_none() {
            self.input.refuse("file", self.faults.join(" "));
        }
    }

    /// Shows the preview. Imports the list only if the visitor has confirmed this very preview.
    async fn submit(&mut self, visitor: &Visitor, file: Bytes) -> Result<(), Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let mut query = corrections(&self.input);
        let call = calls::imported_tickets_create(&self.id, file.clone()).query(&query);
        let answer = match caller.send(call).await {
            Ok(answer) => answer,
            Err(refusal) => {
                let preview = refusal.list_preview().ok_or(refusal)?;
                self.show_preview(language, &query, &preview);
                return Ok(());
            }
        };
        self.show_preview(language, &query, &answer.preview);
        let has_changed = has_changed(&mut self.input, &answer);
        if !self.faults.is_empty() {
            return Ok(());
        }
        self.counts = counts(language, &answer);
        self.examples = answer.examples;
        if !self.input.is("action", "import") {
            return Ok(());
        }
        if has_changed {
            self.message = self.i.changed.to_owned();
            return Ok(());
        }
        query.check = false;
        let call = calls::imported_tickets_create(&self.id, file).query(&query);
        match caller.send(call).await {
            Ok(answer) => {
                self.message = fill(self.i.imported, &[&self.counts]);
                self.has_tickets |= answer.valid > 0;
                self.mapping = None;
            }
            Err(refusal) => {
                let reason = problem_text(language, refusal.code()).title;
                self.faults = vec![reason.to_owned(), self.i.interrupted.to_owned()];
            }
        }
        Ok(())
    }
}

fn counts(language: Language, answer: &ImportAnswer) -> String {
    let [valid, void] = [answer.valid, answer.void].map(|count| number(language, count));
    fill(ImportTexts::of(language).counts, &[&valid, &void])
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    Ok(private_html(&ImportPage::load(visitor, id).await?))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, request: Request) -> PageResult {
    let mut page = ImportPage::load(visitor, id).await?;
    let upload = Upload::read(visitor, &form, request, LIST, &page.id).await?;
    page.input = upload.input;
    if page.input.is("action", "delete") {
        visitor.person()?.send(calls::imported_tickets_delete(&page.id)).await?;
        (page.has_tickets, page.message) = (false, page.i.deleted.to_owned());
    } else if let Some(file) = upload.file {
        page.submit(visitor, file).await?;
    } else {
        page.input.refuse("file", page.i.no_file);
    }
    let status = form_status(page.faults.len() + page.input.faults() > 0);
    Ok(private_html_with(status, &page))
}
