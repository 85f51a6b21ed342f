//! Names and answers for an order and its tickets: fields on the page on which an order is paid, and at
//! `/o/{id}/answers` afterwards.

use std::collections::BTreeMap;

use api_types::after_sale::OfferView;
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{AnswersRequest, AnswersView, OrderView, TicketAnswers};
use api_types::problem::Code;
use api_types::questions::Question;
use askama::Template;
use locale::format::{fill, place_name};
use serde::Deserialize;

use crate::shop::after_sale::protection_terms;
use crate::shop::areas::product_name;
use crate::shop::edits::digests::{self, Digests};
use crate::shop::event_facts::EventFacts;
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, private_html, redirect,
};
use crate::texts::{HolderTexts, PageTexts};

/// Tickets of one order.
const TICKETS_MAX: usize = 64;
/// A required choice is a row of buttons if it has this many answers of at most [`BUTTON_CHARS_MAX`] characters.
const BUTTONS: std::ops::RangeInclusive<usize> = 2..=4;
const BUTTON_CHARS_MAX: usize = 10;

/// The fields for all tickets of an order.
pub struct Holders {
    pub h: &'static HolderTexts,
    /// For each ticket, the consents for all of them, and the questions for the order.
    pub groups: Vec<Group>,
    pub tickets: usize,
    /// Consents that are not asked for a ticket, as `{ticket}.{id}`.
    pub not_asked: Vec<String>,
    /// The notice that required answers are missing.
    pub incomplete: Option<&'static str>,
    /// See [`protection_terms`].
    pub terms: Option<String>,
    /// See [`stored_digests`]. Only the checkout has it, because other forms are merged.
    pub stored: Option<String>,
}

pub struct Group {
    /// Index of its ticket; `None` for the consents and for the order.
    pub ticket: Option<usize>,
    pub legend: String,
    pub fields: Vec<Field>,
}

/// `{{ field|safe }}` writes it into a page.
#[derive(Template)]
#[template(path = "shop/holder_field.html")]
pub struct Field {
    h: &'static HolderTexts,
    /// Id of the question.
    pub id: String,
    pub name: String,
    pub label: String,
    pub kind: Kind,
    /// The answers of a choice, as they are stored and as they are shown.
    pub options: Vec<(String, String)>,
    pub value: String,
    pub is_optional: bool,
    pub is_per_order: bool,
    /// Whether only the box office can change it.
    is_locked: bool,
    /// Value of the attribute `autocomplete`.
    pub autocomplete: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Line,
    Choice,
    Buttons,
    Consent,
    Date,
}

pub struct Choice<'a> {
    pub text: &'a str,
    pub label: &'a str,
    pub is_chosen: bool,
}

impl Holders {
    /// The questions and answers of an order; `None` if the organizer asks nothing.
    pub async fn load(visitor: &Visitor, order: &OrderView, event: &EventView) -> Result<Option<AnswersView>, Refusal> {
        if event.about.questions.is_none() {
            return Ok(None);
        }
        let call = calls::order_answers(&order.order_id);
        visitor.caller().send(call).await.map(Some)
    }

    /// `buyer` is the visitor's own name.
    pub fn new(language: Language, event: &EventView, loaded: &AnswersView, buyer: Option<&str>) -> Self {
        let h = HolderTexts::of(language);
        let asked = loaded.questions.iter();
        let (consents, others): (Vec<&Question>, Vec<&Question>) = asked
            .filter(|question| loaded.tickets.iter().any(|it| it.is_asked(question)))
            .partition(|question| question.kind == "consent");
        let field = |question: &Question, at: usize, ticket: &TicketAnswers| {
            let mut field = Field::new(h, event, question, &format!("a.{at}"), &ticket.answers);
            if question.text.is_empty() && !is_extra(event, ticket) {
                field.label = h.name_on_ticket.to_owned();
            }
            field.is_locked = question.kind == "name" && loaded.names_locked;
            if question.kind == "name" && at == 0 && !field.is_locked {
                field.autocomplete = "name";
                if field.value.is_empty() {
                    field.value = buyer.unwrap_or_default().to_owned();
                }
            }
            field
        };
        let tickets = loaded.tickets.iter().enumerate();
        let of_ticket = |(at, ticket): (usize, &TicketAnswers)| Group {
            ticket: Some(at),
            legend: legend(language, event, ticket, &loaded.tickets[..at]),
            fields: others
                .iter()
                .filter(|question| ticket.is_asked(question))
                .map(|question| field(question, at, ticket))
                .collect(),
        };
        let groups = tickets.clone().filter(|(_, it)| !it.transferred).map(of_ticket);
        let mut groups: Vec<Group> = groups.filter(|it| !it.fields.is_empty()).collect();
        let not_asked = tickets.flat_map(|(at, ticket)| {
            let skipped = consents.iter().filter(|it| !ticket.is_asked(it));
            skipped.filter_map(move |it| Some(format!("{at}.{}", it.id.as_ref()?)))
        });
        let not_asked = not_asked.collect();
        if !consents.is_empty() {
            let mut agreed: BTreeMap<_, _> = loaded.tickets.iter().flat_map(|it| it.answers.clone()).collect();
            agreed.retain(|id, _| {
                loaded
                    .tickets
                    .iter()
                    .all(|it| it.answers.contains_key(id) || it.not_asked.contains(id))
            });
            let consent = |question: &&Question| Field::new(h, event, question, "c", &agreed);
            groups.push(Group {
                ticket: None,
                legend: String::new(),
                fields: consents.iter().map(consent).collect(),
            });
        }
        if !loaded.order_questions.is_empty() {
            let field = |question| Field::new(h, event, question, "o", &loaded.order);
            groups.push(Group {
                ticket: None,
                legend: h.order.to_owned(),
                fields: loaded.order_questions.iter().map(field).collect(),
            });
        }
        Self {
            h,
            groups,
            tickets: loaded.tickets.len(),
            not_asked,
            incomplete: None,
            terms: protection_terms(event, language).map(str::to_owned),
            stored: None,
        }
    }

    /// The fields for tickets of an incoming transfer; `None` if the organizer asks nothing.
    pub fn of_offers(language: Language, event: &EventView, offers: &[OfferView], name: Option<&str>) -> Option<Self> {
        let mut questions: Vec<Question> = Vec::new();
        for question in offers.iter().flat_map(|it| &it.questions) {
            if questions.iter().all(|it| it.id != question.id) {
                questions.push(question.clone());
            }
        }
        let ticket = |offer: &OfferView| TicketAnswers {
            seat: offer
                .seat
                .as_ref()
                .map(|it| format!("{} {}", it.row_label, it.seat_label)),
            section: offer.seat.as_ref().map_or(&offer.place, |it| &it.block).clone(),
            ticket_type: offer.ticket_type.clone(),
            not_asked: questions
                .iter()
                .filter(|question| offer.questions.iter().all(|it| it.id != question.id))
                .filter_map(|it| it.id.clone())
                .collect(),
            ..TicketAnswers::default()
        };
        let loaded = AnswersView {
            tickets: offers.iter().map(ticket).collect(),
            questions,
            ..AnswersView::default()
        };
        let has_questions = !loaded.questions.is_empty();
        has_questions.then(|| Self::new(language, event, &loaded, name))
    }

    /// Says that the payment needs more answers.
    pub fn incomplete(self, is_incomplete: bool) -> Self {
        Self {
            incomplete: is_incomplete.then_some(self.h.incomplete),
            ..self
        }
    }
}

fn is_extra(event: &EventView, ticket: &TicketAnswers) -> bool {
    let mut areas = event.areas.iter();
    ticket.seat.is_none() && areas.any(|it| it.name == ticket.section && it.is_extra())
}

/// `Stalls F 12, Reduced` or `Weekend, Child, Ticket 2`. An extra or a donation has only its name, and is not counted
/// among the tickets `before` another one.
fn legend(language: Language, event: &EventView, ticket: &TicketAnswers, before: &[TicketAnswers]) -> String {
    let (h, t) = (HolderTexts::of(language), PageTexts::of(language));
    let product = event.label(product_name(event, &ticket.section));
    if is_extra(event, ticket) {
        return product.to_owned();
    }
    let kind = ticket.ticket_type.as_deref().map(|it| event.label(it));
    let kind = t.type_label(kind, ticket.complimentary);
    let kind = kind.map_or(String::new(), |it| format!(", {it}"));
    match ticket.seat.as_ref().and_then(|seat| seat.rsplit_once(' ')) {
        Some((row, seat)) => place_name(&ticket.section, row, seat, [t.row, t.seat]) + &kind,
        None => {
            let number = before.iter().filter(|it| !is_extra(event, it)).count() + 1;
            format!("{product}{kind}, {}", fill(h.ticket, &[&number.to_string()]))
        }
    }
}

impl Field {
    /// The form names it `{prefix}.{id}`.
    fn new(
        h: &'static HolderTexts,
        event: &EventView,
        question: &Question,
        prefix: &str,
        answers: &BTreeMap<String, String>,
    ) -> Self {
        let id = question.id.clone().unwrap_or_default();
        let is_short = |it: &String| event.label(it).chars().count() <= BUTTON_CHARS_MAX;
        // A pressed button cannot be released, so an optional question keeps its list.
        let has_buttons =
            !question.optional && BUTTONS.contains(&question.options.len()) && question.options.iter().all(is_short);
        Self {
            h,
            name: format!("{prefix}.{id}"),
            label: match question.text.as_str() {
                "" => h.name.to_owned(),
                text => event.label(text).to_owned(),
            },
            kind: match question.kind.as_str() {
                "consent" => Kind::Consent,
                "choice" if has_buttons => Kind::Buttons,
                "choice" => Kind::Choice,
                "date" => Kind::Date,
                _ => Kind::Line,
            },
            options: question
                .options
                .iter()
                .map(|it| (it.clone(), event.label(it).to_owned()))
                .collect(),
            value: answers.get(&id).cloned().unwrap_or_default(),
            is_optional: question.optional,
            is_per_order: question.per_order,
            is_locked: false,
            autocomplete: "off",
            id,
        }
    }

    pub fn is(&self, kind: &str) -> bool {
        let known = match self.kind {
            Kind::Line => "line",
            Kind::Choice => "choice",
            Kind::Buttons => "buttons",
            Kind::Consent => "consent",
            Kind::Date => "date",
        };
        known == kind
    }

    pub fn choices(&self) -> impl Iterator<Item = Choice<'_>> {
        self.options.iter().map(|(text, label)| Choice {
            text,
            label,
            is_chosen: *text == self.value,
        })
    }
}

/// The answers in a form that contains [`Holders`]; `None` if it does not.
pub fn read(form: &Form) -> Option<Vec<BTreeMap<String, String>>> {
    let count = form.get("holders").parse().ok().filter(|count| *count <= TICKETS_MAX)?;
    let agreed: BTreeMap<String, String> = form
        .all("consent")
        .map(|id| (id.to_owned(), form.get(&format!("c.{id}")).to_owned()))
        .collect();
    let mut tickets = vec![agreed; count];
    for skipped in form.all("not_asked") {
        let (at, id) = skipped.split_once('.')?;
        tickets.get_mut(at.parse::<usize>().ok()?)?.remove(id);
    }
    for (name, value) in &form.0 {
        let Some((at, id)) = name.strip_prefix("a.").and_then(|rest| rest.split_once('.')) else {
            continue;
        };
        let ticket = at.parse().ok().and_then(|at: usize| tickets.get_mut(at));
        // A merged form can have answers for a ticket that was returned meanwhile.
        if let Some(ticket) = ticket {
            ticket.insert(id.to_owned(), value.clone());
        }
    }
    Some(tickets)
}

/// The answers of a form for its tickets and for the order; `None` if it has no [`Holders`].
pub fn request(form: &Form) -> Option<AnswersRequest> {
    let answer = |id: &str| (id.to_owned(), form.get(&format!("o.{id}")).to_owned());
    Some(AnswersRequest {
        tickets: read(form)?,
        order: form.all("per_order").map(answer).collect(),
    })
}

/// The digests of the stored answers, by which [`save`] recognizes those that the buyer has not changed.
pub fn stored_digests(loaded: &AnswersView) -> String {
    let mut stored = Digests::new();
    let of_tickets = loaded.tickets.iter().map(|it| &it.answers);
    for (at, answers) in std::iter::once(&loaded.order).chain(of_tickets).enumerate() {
        for (id, answer) in answers {
            stored.insert(format!("{at}.{id}"), [digests::of_value(answer)].into());
        }
    }
    digests::encode(&stored)
}

/// Stores the answers that a form contains. With [`Holders::stored`], unchanged ones are left out, because a clerk may
/// have entered newer ones.
pub async fn save(caller: &Caller, order: &str, form: &Form) -> Result<(), Refusal> {
    let Some(mut request) = request(form) else {
        return Ok(());
    };
    if let Some(Ok(stored)) = form.all("stored_answers").next().map(digests::decode) {
        let all = std::iter::once(&mut request.order).chain(&mut request.tickets);
        for (at, answers) in all.enumerate() {
            answers.retain(|id, answer| match stored.get(&format!("{at}.{id}")) {
                Some(shown) => !shown.contains(&digests::of_value(answer)),
                None => !answer.trim().is_empty(),
            });
        }
    }
    store(caller, order, request).await.map(drop)
}

/// Stores answers, except for questions that the organizer has changed or removed meanwhile. Returns whether some were
/// left out.
pub async fn store(caller: &Caller, order: &str, mut request: AnswersRequest) -> Result<bool, Refusal> {
    let mut is_left_out = false;
    loop {
        let call = calls::order_answers_change(order, &request);
        match caller.send(call).await {
            Ok(_) => return Ok(is_left_out),
            Err(refusal) if refusal.is(Code::ANSWERS_MISSING) => return Err(refusal),
            Err(refusal) if refusal.is(Code::NAME_LOCKED) => return Err(refusal),
            Err(refusal) => {
                let field = refusal.text("field").unwrap_or_default();
                match remove_answer(&mut request, field) {
                    Some(answer) => is_left_out |= !answer.is_empty(),
                    None => return Err(refusal),
                }
            }
        }
    }
}

/// Removes the answer at `tickets[2].1a2b3c4d` or `order.1a2b3c4d`.
fn remove_answer(request: &mut AnswersRequest, field: &str) -> Option<String> {
    if let Some(id) = field.strip_prefix("order.") {
        return request.order.remove(id);
    }
    let (at, id) = field.strip_prefix("tickets[")?.split_once("].")?;
    request.tickets.get_mut(at.parse::<usize>().ok()?)?.remove(id)
}

#[derive(Template)]
#[template(path = "shop/answers.html")]
struct AnswersPage {
    frame: Frame,
    event: EventFacts,
    /// Address of the tickets.
    tickets: String,
    /// See [`TicketAnswers::key`].
    keys: Vec<String>,
    holders: Option<Holders>,
    is_saved: bool,
}

#[derive(Default, Deserialize)]
pub struct AnswersQuery {
    #[serde(default)]
    saved: bool,
    #[serde(default)]
    unanswered: bool,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<AnswersQuery>) -> PageResult {
    let caller = visitor.person()?;
    let event = super::pass_on::event_of_order(caller, &id).await?;
    let event = caller.send(calls::event_show(&event)).await?;
    let loaded = caller.send(calls::order_answers(&id)).await?;
    if loaded.questions.is_empty() && loaded.order_questions.is_empty() {
        return Err(Failure::NotFound);
    }
    let holders = Holders::new(visitor.language, &event, &loaded, None);
    Ok(private_html(&AnswersPage {
        frame: visitor.frame(holders.h.title).of_event(&visitor.shop, &event),
        event: EventFacts::of(visitor.language, &event),
        tickets: format!("/o/{id}"),
        keys: loaded.tickets.iter().map(TicketAnswers::key).collect(),
        holders: Some(holders.incomplete(query.unanswered)),
        is_saved: query.saved,
    }))
}

pub async fn change(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let own = format!("/o/{id}/answers");
    match save(visitor.person()?, &id, &form).await {
        Ok(()) => Ok(redirect(&format!("{own}?saved=true"))),
        // A needed answer was deleted.
        Err(refusal) if refusal.is(Code::ANSWERS_MISSING) => Ok(redirect(&format!("{own}?unanswered=true"))),
        Err(refusal) => Err(refusal.into()),
    }
}
