//! `/organizer/events/{id}/settlement`: the settlement of an event, its files, and the recipients of its daily email.
//! `/tour/settlement` has all nights of the event's tour.

use api_types::client::calls;
use api_types::event_settlement::{EventSettlementQuery, NewSettlementRecipients, SettlementRecipientsQuery};
use api_types::problem::Code;
use askama::Template;
use back_office::event_settlement::sheet::{Row, Sheet, Table};
use catalogue::settlement_mails::{ENTRIES_PER_MAILBOX_MAX, RECIPIENTS_MAX};
use serde::Deserialize;
use web::shop::categories::letter;
use web::shop::render::private_file;
use web::shop::texts::fill;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use super::failure;
use crate::organizer::form_state::FormState;
use crate::organizer::houses::{may, of_event};
use crate::texts::{ListTexts, OrganizerTexts, SettlementPageTexts};

#[derive(Template)]
#[template(path = "organizer/settlement.html")]
struct SettlementPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SettlementPageTexts,
    l: &'static ListTexts,
    id: String,
    is_tour: bool,
    /// Whether the page links to the settlement of all nights.
    is_night: bool,
    sheet: Sheet,
    /// The version of the recipients; `None` if the visitor cannot change them.
    version: Option<u64>,
    is_saved: bool,
    input: FormState,
}

#[derive(Default, Deserialize)]
pub struct PageQuery {
    #[serde(default)]
    saved: bool,
}

#[derive(Default, Deserialize)]
pub struct FileQuery {
    format: String,
    tour: Option<bool>,
}

impl SettlementPage {
    async fn read(visitor: &Visitor, id: &str, is_tour: bool) -> Result<Self, Failure> {
        let (caller, language, tour) = (visitor.person()?, visitor.language, is_tour.then_some(true));
        let house = of_event(caller, id).await.map_err(failure)?;
        let query = EventSettlementQuery {
            tour,
            ..EventSettlementQuery::default()
        };
        let view = caller.send(calls::event_settlement(id).query(&query)).await?;
        let (mut version, mut input) = (None, FormState::default());
        if may(&house, "house") {
            let call = calls::settlement_recipients(id).query(&SettlementRecipientsQuery { tour });
            let recipients = caller.send(call).await?;
            input.set("emails", recipients.emails.join(", "));
            let is_open = !recipients.has_ended || !recipients.emails.is_empty();
            version = is_open.then_some(recipients.version);
        }
        let sheet = Sheet::new(&view, language);
        Ok(Self {
            frame: visitor.frame(sheet.title),
            o: OrganizerTexts::of(language),
            s: SettlementPageTexts::of(language),
            l: ListTexts::of(language),
            id: id.to_owned(),
            is_tour,
            is_night: view.is_night,
            sheet,
            version,
            is_saved: false,
            input,
        })
    }

    fn mark(row: &Row) -> Option<&'static str> {
        row.zone.map(letter)
    }

    /// The numbers of columns before and after the holds.
    fn around_holds(table: &Table) -> [usize; 2] {
        [table.holds.start, table.head.len() - table.holds.end]
    }
}

pub async fn show<const IS_TOUR: bool>(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let page = SettlementPage::read(visitor, &id, IS_TOUR).await?;
    let is_saved = query.saved;
    Ok(private_html(&SettlementPage { is_saved, ..page }))
}

pub async fn save<const IS_TOUR: bool>(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (s, mut input) = (SettlementPageTexts::of(visitor.language), FormState::of(&form));
    // Mail programs copy addresses with their names, as in `Ann Lee <ann@example.com>`.
    let parts = form.get("emails").split([',', ';', '\n']);
    let parts = parts.flat_map(|it| match it.matches('@').count() {
        0 | 1 => vec![it.trim()],
        _ => it.split_whitespace().collect(),
    });
    let request = NewSettlementRecipients {
        emails: parts.filter(|it| !it.is_empty()).map(str::to_owned).collect(),
        language: Some(visitor.language.code().to_owned()),
        expected_version: form.expected_version(),
    };
    let tour = IS_TOUR.then_some(true);
    let call = calls::settlement_recipients_set(&id, &request).query(&SettlementRecipientsQuery { tour });
    let Err(refusal) = visitor.person()?.send(call).await else {
        let tour = if IS_TOUR { "/tour" } else { "" };
        return Ok(redirect(&format!(
            "/organizer/events/{id}{tour}/settlement?saved=true#emails"
        )));
    };
    let wrong = refusal.count("index").and_then(|at| request.emails.get(at as usize));
    match wrong {
        Some(typed) if refusal.count("settlements_max").is_some() => {
            let max = ENTRIES_PER_MAILBOX_MAX.to_string();
            input.refuse("emails", fill(s.gets_too_many, &[typed, &max]));
        }
        Some(typed) if refusal.members.contains_key("unsubscribed") => {
            input.refuse("emails", fill(s.has_unsubscribed, &[typed]));
        }
        Some(typed) => input.refuse("emails", fill(s.not_an_address, &[typed])),
        None if refusal.count("max").is_some() => {
            input.refuse("emails", fill(s.too_many, &[&RECIPIENTS_MAX.to_string()]));
        }
        None if refusal.is(Code::TRANSITION_ILLEGAL) => input.refuse("emails", s.has_ended),
        None => return Err(failure(refusal)),
    }
    let page = SettlementPage::read(visitor, &id, IS_TOUR).await?;
    let version = page.version.or(request.expected_version);
    Ok(invalid_form(&SettlementPage { version, input, ..page }))
}

pub async fn file(visitor: &Visitor, Id(id): Id, Params(query): Params<FileQuery>) -> PageResult {
    let query = EventSettlementQuery {
        tour: query.tour,
        format: Some(query.format),
        language: Some(visitor.language.code().to_owned()),
    };
    let call = calls::event_settlement(&id).query(&query);
    let file = visitor.person()?.open(call.request()).await;
    Ok(private_file(file.map_err(failure)?))
}
