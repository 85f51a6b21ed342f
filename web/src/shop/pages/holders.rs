//! Names and answers for each ticket: fields on the page on which an order is paid, and at `/o/{id}/answers` afterwards.

use std::collections::BTreeMap;

use api_types::after_sale::OfferView;
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{AnswersRequest, AnswersView, OrderView, TicketAnswers};
use api_types::problem::Code;
use api_types::questions::Question;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use locale::format::fill;
use serde::Deserialize;

use super::{Id, Params};
use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::event_facts::EventFacts;
use crate::shop::frame::Frame;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};
use crate::texts::HolderTexts;

/// Tickets of one order.
const TICKETS_MAX: usize = 64;

/// The fields for all tickets of an order.
pub struct Holders {
    pub h: &'static HolderTexts,
    /// For each ticket, and then what the buyer agrees to for all of them.
    pub groups: Vec<Group>,
    pub tickets: usize,
    pub is_incomplete: bool,
}

pub struct Group {
    pub legend: String,
    pub fields: Vec<Field>,
}

pub struct Field {
    /// Id of the question.
    pub id: String,
    pub name: String,
    pub label: String,
    pub kind: Kind,
    /// The answers of a choice.
    pub options: Vec<String>,
    pub value: String,
    pub is_optional: bool,
    /// What browsers may fill in.
    pub autocomplete: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Line,
    Choice,
    Consent,
}

pub struct Choice<'a> {
    pub text: &'a str,
    pub is_chosen: bool,
}

impl Holders {
    /// `None` if the organizer asks nothing. `buyer` is the visitor's own name.
    pub async fn load(
        shop: &Shop,
        visitor: &Visitor,
        order: &OrderView,
        event: &EventView,
        buyer: Option<&str>,
    ) -> Result<Option<Self>, Refusal> {
        if event.about.questions.is_none() {
            return Ok(None);
        }
        let call = calls::order_answers(&order.order_id);
        let loaded = shop.api.send(visitor.caller(), call).await?;
        let h = HolderTexts::of(visitor.language);
        Ok(Some(Self::new(h, &loaded, buyer)))
    }

    fn new(h: &'static HolderTexts, loaded: &AnswersView, buyer: Option<&str>) -> Self {
        let (consents, others): (Vec<&Question>, Vec<&Question>) = loaded
            .questions
            .iter()
            .partition(|question| question.kind == "consent");
        let field = |question: &Question, at: usize, ticket: &TicketAnswers| {
            let id = question.id.clone().unwrap_or_default();
            let is_name = question.kind == "name";
            let own = buyer.filter(|_| is_name && at == 0);
            let value = ticket.answers.get(&id).map(String::as_str).or(own);
            Field {
                name: format!("a.{at}.{id}"),
                label: match question.text.as_str() {
                    "" => h.name.to_owned(),
                    text => text.to_owned(),
                },
                kind: match question.options.is_empty() {
                    true => Kind::Line,
                    false => Kind::Choice,
                },
                options: question.options.clone(),
                value: value.unwrap_or_default().to_owned(),
                is_optional: question.optional,
                autocomplete: if is_name && at == 0 { "name" } else { "off" },
                id,
            }
        };
        let tickets = loaded.tickets.iter().enumerate();
        let of_ticket = |(at, ticket): (usize, &TicketAnswers)| Group {
            legend: match &ticket.seat {
                Some(seat) => format!("{} {seat}", ticket.section),
                None => format!(
                    "{}, {}",
                    ticket.section,
                    fill(h.ticket, &[&(at + 1).to_string()])
                ),
            },
            fields: others
                .iter()
                .map(|question| field(question, at, ticket))
                .collect(),
        };
        let mut groups: Vec<Group> = match others.is_empty() {
            true => Vec::new(),
            false => tickets
                .filter(|(_, it)| !it.transferred)
                .map(of_ticket)
                .collect(),
        };
        if !consents.is_empty() {
            let consent = |question: &&Question| {
                let id = question.id.clone().unwrap_or_default();
                let agreed = |ticket: &TicketAnswers| ticket.answers.contains_key(&id);
                let is_given = loaded.tickets.iter().all(agreed);
                Field {
                    name: format!("c.{id}"),
                    label: question.text.clone(),
                    kind: Kind::Consent,
                    options: Vec::new(),
                    value: if is_given { "yes" } else { "" }.to_owned(),
                    is_optional: question.optional,
                    autocomplete: "off",
                    id,
                }
            };
            groups.push(Group {
                legend: String::new(),
                fields: consents.iter().map(consent).collect(),
            });
        }
        Self {
            h,
            groups,
            tickets: loaded.tickets.len(),
            is_incomplete: false,
        }
    }

    /// The fields for tickets that somebody else offers; `None` if the organizer asks nothing.
    pub fn of_offers(language: Language, offers: &[OfferView], name: Option<&str>) -> Option<Self> {
        let questions = offers.first()?.questions.clone();
        let ticket = |offer: &OfferView| TicketAnswers {
            seat: None,
            section: offer.place.clone(),
            ticket_type: None,
            name: None,
            ..TicketAnswers::default()
        };
        let loaded = AnswersView {
            tickets: offers.iter().map(ticket).collect(),
            questions,
            complete: false,
        };
        let has_questions = !loaded.questions.is_empty();
        has_questions.then(|| Self::new(HolderTexts::of(language), &loaded, name))
    }

    /// Says that the payment needs more answers.
    pub fn incomplete(self, is_incomplete: bool) -> Self {
        Self {
            is_incomplete,
            ..self
        }
    }
}

impl Field {
    pub fn is(&self, kind: &str) -> bool {
        let known = match self.kind {
            Kind::Line => "line",
            Kind::Choice => "choice",
            Kind::Consent => "consent",
        };
        known == kind
    }

    pub fn choices(&self) -> impl Iterator<Item = Choice<'_>> {
        self.options.iter().map(|text| Choice {
            text,
            is_chosen: *text == self.value,
        })
    }
}

/// The answers in a form that contains [`Holders`]; `None` if it does not.
pub fn read(form: &Form) -> Option<Vec<BTreeMap<String, String>>> {
    let count = form
        .get("holders")
        .parse()
        .ok()
        .filter(|count| *count <= TICKETS_MAX)?;
    let agreed: BTreeMap<String, String> = form
        .all("consent")
        .map(|id| (id.to_owned(), form.get(&format!("c.{id}")).to_owned()))
        .collect();
    let mut tickets = vec![agreed; count];
    for (name, value) in &form.0 {
        let Some((at, id)) = name
            .strip_prefix("a.")
            .and_then(|rest| rest.split_once('.'))
        else {
            continue;
        };
        let ticket = at.parse().ok().and_then(|at: usize| tickets.get_mut(at));
        ticket?.insert(id.to_owned(), value.clone());
    }
    Some(tickets)
}

/// Stores the answers that a form contains. What the organizer has changed or removed meanwhile is left out.
pub async fn save(shop: &Shop, caller: &Caller, order: &str, form: &Form) -> Result<(), Refusal> {
    let Some(tickets) = read(form) else {
        return Ok(());
    };
    let mut request = AnswersRequest { tickets };
    loop {
        let call = calls::order_answers_change(order, &request);
        match shop.api.send(caller, call).await {
            Ok(_) => return Ok(()),
            Err(refusal) if refusal.is(Code::ANSWERS_MISSING) => return Err(refusal),
            Err(refusal) => {
                let refused = refusal.text("field").and_then(refused_answer);
                let known = refused.and_then(|(at, id)| request.tickets.get_mut(at)?.remove(id));
                if known.is_none() {
                    return Err(refusal);
                }
            }
        }
    }
}

/// `tickets[2].1a2b3c4d`
fn refused_answer(field: &str) -> Option<(usize, &str)> {
    let (at, id) = field.strip_prefix("tickets[")?.split_once("].")?;
    Some((at.parse().ok()?, id))
}

#[derive(Template)]
#[template(path = "shop/answers.html")]
struct AnswersPage {
    frame: Frame,
    event: EventFacts,
    /// Address of the tickets.
    tickets: String,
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

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<AnswersQuery>,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let event = super::pass_on::event_of_order(&shop, caller, &id).await?;
    let event = shop.api.send(caller, calls::event_show(&event)).await?;
    let loaded = shop.api.send(caller, calls::order_answers(&id)).await?;
    if loaded.questions.is_empty() {
        return Err(Failure::NotFound);
    }
    let holders = Holders::new(HolderTexts::of(visitor.language), &loaded, None);
    Ok(private_html(&AnswersPage {
        frame: visitor
            .frame(&shop, holders.h.title)
            .of_event(&shop, &event),
        event: EventFacts::of(visitor.language, &event),
        tickets: format!("/o/{id}"),
        holders: Some(holders.incomplete(query.unanswered)),
        is_saved: query.saved,
    }))
}

pub async fn change(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let own = format!("/o/{id}/answers");
    match save(&shop, visitor.person()?, &id, &form).await {
        Ok(()) => Ok(redirect(&format!("{own}?saved=true"))),
        // A needed answer was deleted.
        Err(refusal) if refusal.is(Code::ANSWERS_MISSING) => {
            Ok(redirect(&format!("{own}?unanswered=true")))
        }
        Err(refusal) => Err(refusal.into()),
    }
}
