//! `/organizer/orders/{id}`: an order with the box office's actions and its history.

use api_types::client::calls;
use api_types::office::{MailToRequest, NoteRequest, OfficePayRequest};
use api_types::orders::{NamesRequest, OrderState, OrderView};
use api_types::problem::Code;
use api_types::tickets::PrintRequest;
use askama::Template;
use catalogue::text;
use locale::format::LocalTime;
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::pages::credit;
use web::shop::pages::receipts::{self, ReceiptLine};
use web::shop::pages::ticket_past::TicketPast;
use web::shop::texts::fill;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use super::form_state::FormState;
use super::houses::{may, of_event};
use super::order_history::{self, Day};
use super::order_mail::OrderMail;
use super::order_money::{self, OrderMoney};
use super::order_tickets::{self, TicketLine};
use super::orders::{Line, find_one};
use super::reservations::{ReservationPanel, to_successor};
use super::{amounts, refund, reserve_again, split};
use crate::texts::{AnswerTexts, ExchangeTexts, OfficeTexts, OrganizerTexts, PastTexts, ReceiptTexts, RefundTexts};

#[derive(Template)]
#[template(path = "organizer/order.html")]
struct OrderPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    m: &'static RefundTexts,
    x: &'static ExchangeTexts,
    /// Id of the order for which tickets were exchanged last.
    exchanged_to: Option<String>,
    /// The `disputed_origin` of its history, unless it is this order, whose disputes the page states anyway.
    earlier_order: Option<String>,
    /// Text of the link to the answers, if the visitor can edit any.
    edit_answers: Option<&'static str>,
    id: String,
    /// Id of the event.
    event: String,
    line: Line,
    tickets: Vec<TicketLine>,
    /// Whether codes change on phones, so that paper needs codes of its own.
    has_changing_codes: bool,
    p: &'static PastTexts,
    past: Option<TicketPast>,
    r: &'static ReceiptTexts,
    receipts: Vec<ReceiptLine>,
    can_mail: bool,
    /// Whether the visitor's role includes names, addresses and notes.
    may_see_people: bool,
    /// Whether it includes refunds, payouts, and other seats or holders for paid tickets.
    may_refund: bool,
    /// Whether the visitor gets tickets and receipts. A role without people does for its own sales.
    may_print: bool,
    /// Whether it waits for its payment.
    is_reserved: bool,
    /// Whether the box office has reserved the seats, and can free them.
    can_release: bool,
    can_split: bool,
    /// Until when it does.
    until: String,
    reservation: Option<ReservationPanel>,
    mail: OrderMail,
    days: Vec<Day>,
    is_history_incomplete: bool,
    input: FormState,
    /// So that a second click adds no second note or payout.
    key: String,
    message: &'static str,
    /// Why the clerk has to check the amount of a payout; otherwise empty.
    warning: &'static str,
    money: OrderMoney,
    /// Why nothing was done with the ticked tickets; otherwise empty.
    wrong_choice: &'static str,
    /// The order's use of credit; empty for most.
    credit: String,
    /// Its promo code and its source, as sentences.
    origin: Vec<String>,
    /// Time zone of the event.
    zone: String,
    /// The seats of a refund that has just begun, and the button that reserves them again; empty otherwise.
    freed: (String, String),
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    done: String,
    /// The ticket whose history is shown.
    #[serde(default)]
    history: String,
    /// Ids of the seats that a refund has freed, separated by commas.
    freed: String,
}

impl OrderPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (caller, language) = (visitor.person()?, visitor.language);
        let f = OfficeTexts::of(language);
        let line = find_one(visitor, id).await?;
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let history = caller.send(calls::order_history(id)).await?;
        let house = of_event(caller, &order.event_id).await?;
        let may_see_people = may(&house, "customers");
        let may_print = may_see_people || gets_tickets(visitor, &order).await?;
        let zone = event.about.time_zone.as_deref();
        let own = format!("/organizer/orders/{id}");
        let receipts = match order.state() {
            OrderState::Expired | OrderState::Failed => Vec::new(),
            _ => receipts::lines(caller, language, zone, id, &own).await?,
        };
        let mut tickets = match order.state() {
            OrderState::Paid | OrderState::Pending => order_tickets::read(visitor, &order, &event).await?,
            _ => Vec::new(),
        };
        let exchange = history.history.iter().rfind(|it| it.kind == "exchanged_to");
        let has_questions = event.about.questions.iter().flatten().next().is_some();
        let code = order.voucher.as_ref().map(|it| fill(f.with_promo_code, &[&it.code]));
        let source = history.source.as_deref().map(|it| fill(f.from_source, &[it]));
        let mut input = FormState::default();
        for (at, ticket) in tickets.iter_mut().enumerate() {
            let holder = order_history::transferred_to(f, &history, &ticket.id);
            ticket.facts.extend(holder);
            input.set(&name_field(at), ticket.name.clone());
        }
        let is_reservation = history.by_office || history.by_bank_transfer;
        let reservation = if is_reservation {
            ReservationPanel::read(visitor, &event, id, may_see_people).await?
        } else {
            None
        };
        let until = order.held_until.as_deref().and_then(text::parse_time);
        let until = until.map(|until| {
            let until = LocalTime::new(until, zone.unwrap_or_default());
            fill(f.until, &[&until.date_and_clock(language)])
        });
        Ok(Self {
            frame: visitor
                .frame(&line.who)
                .about(shop, &order.event_id)
                .with_script("select-all.js"),
            o: OrganizerTexts::of(language),
            f,
            m: RefundTexts::of(language),
            x: ExchangeTexts::of(language),
            exchanged_to: exchange.and_then(|it| it.order_id.clone()),
            earlier_order: history.disputed_origin.clone().filter(|it| it != id),
            edit_answers: has_questions.then_some(AnswerTexts::of(language).edit),
            money: OrderMoney::of(language, &order, &history),
            warning: "",
            is_reserved: order.state() == OrderState::Pending,
            can_release: order.state() == OrderState::Pending && is_reservation,
            can_split: order.state() == OrderState::Pending && history.by_office,
            until: until.unwrap_or_default(),
            reservation,
            can_mail: shop.state.config.shop.sends_mail,
            may_see_people,
            may_refund: may(&house, "orders"),
            may_print,
            line,
            tickets,
            has_changing_codes: event.about.changing_codes == Some(true),
            p: PastTexts::of(language),
            past: None,
            zone: zone.unwrap_or_default().to_owned(),
            id: id.to_owned(),
            event: order.event_id.clone(),
            r: ReceiptTexts::of(language),
            receipts,
            mail: OrderMail::of(shop, language, &history),
            is_history_incomplete: history.incomplete,
            days: order_history::days(history.history, language, zone.unwrap_or_default()),
            input,
            key: shop.new_key(),
            message: "",
            wrong_choice: "",
            credit: credit::of_order(language, &order),
            origin: code.into_iter().chain(source).collect(),
            freed: Default::default(),
        })
    }

    /// Sets the message about the previous action.
    fn report(&mut self, done: &str) {
        self.wrong_choice = match done {
            "choose" => self.f.choose_first,
            "some" => self.f.split_some,
            "changed" => self.f.changed_meanwhile,
            "extras" => self.f.extras_stay,
            _ => "",
        };
        self.warning = match done {
            "refund_changed" => self.m.changed,
            "debt_changed" => self.m.debt_changed,
            "payout_held" => self.m.payout_held,
            _ => "",
        };
        self.message = match done {
            "payout" => self.m.paid_out,
            "debt_closed" => self.x.debt_closed,
            "withdrawn" => self.m.withdrawn,
            "mail" => self.f.mailed,
            "print" => self.f.on_paper,
            "refund" => self.f.refund_begun,
            "moved" => self.f.moved,
            "exchanged" => self.x.done,
            "names" => self.f.names_saved,
            "split" => self.f.split_into,
            "given" => self.f.given,
            "reserved" => self.f.kept,
            "cash" | "card" | "transfer" => self.f.taken,
            "address" => self.f.address_saved,
            "note" => self.f.noted,
            "delete_note" => self.f.note_deleted,
            done => ReservationPanel::message(self.frame.language, done),
        };
    }

    /// Extras can be neither moved nor exchanged.
    fn has_admission(&self) -> bool {
        self.tickets.iter().any(|ticket| !ticket.is_extra)
    }

    fn transfer_question(&self) -> String {
        fill(self.f.transfer_question, &[&self.line.price])
    }

    fn history_of(&self, ticket: &TicketLine) -> String {
        fill(self.p.link, &[&ticket.place])
    }

    /// The field for the name on each ticket.
    fn name_fields(&self) -> Vec<(String, &TicketLine)> {
        (0..).map(name_field).zip(&self.tickets).collect()
    }

    fn has_wrong_name(&self) -> bool {
        let mut fields = (0..self.tickets.len()).map(name_field);
        fields.any(|field| self.input.has_error(&field))
    }
}

async fn gets_tickets(visitor: &Visitor, order: &OrderView) -> Result<bool, Failure> {
    let Some(ticket) = order.ticket_ids.first() else {
        return Ok(false);
    };
    match visitor.person()?.send(calls::ticket_show(ticket)).await {
        Ok(_) => Ok(true),
        Err(refusal) if refusal.is(Code::TICKET_UNKNOWN) => Ok(false),
        Err(refusal) => Err(refusal.into()),
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = match OrderPage::read(visitor, &id).await {
        Ok(page) => page,
        Err(failure) => return to_successor(visitor, &id, failure).await,
    };
    if let Some(ticket) = text::parse_ticket(&query.history) {
        let zone = Some(page.zone.as_str());
        let past = TicketPast::read(visitor.person()?, ticket, visitor.language, zone).await?;
        page.past = Some(past);
    }
    if !query.freed.is_empty() {
        let event = visitor.person()?.send(calls::event_show(&page.event)).await?;
        let words = reserve_again::freed(visitor, &event, &query.freed);
        page.freed = (query.freed, words);
    }
    page.report(&query.done);
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let own = format!("/organizer/orders/{id}");
    let action = form.get("action");
    let ticket_ids = form.list("ticket");
    match action {
        "print" | "move" | "exchange" | "refund" | "split" if ticket_ids.is_empty() => {
            return Ok(redirect(&format!("{own}?done=choose#tickets")));
        }
        "split" => return split::act(visitor, &form, &id).await,
        "note" | "address" | "names" => return write(visitor, &form, &id).await,
        "delete_note" => {
            caller.send(calls::order_note_delete(&id, form.get("note"))).await?;
        }
        "release" => {
            caller.send(calls::office_release(&id)).await?;
            // An order that ended unpaid has no page.
            return Ok(redirect("/organizer/orders?done=released"));
        }
        "cash" | "card" | "transfer" => {
            let payment = OfficePayRequest {
                method: action.to_owned(),
                price: None,
                received: None,
            };
            caller.send(calls::office_pay(&id, &payment)).await?;
        }
        "lower_transfer" => return Box::pin(record_lower_transfer(visitor, &form, &id)).await,
        "mail" => {
            caller.send(calls::order_mail(&id)).await?;
        }
        "print" => {
            let call = calls::order_print(&id, &PrintRequest { ticket_ids });
            caller.send(call).await?;
        }
        "move" | "exchange" => {
            let order = caller.send(calls::order_show(&id)).await?;
            let mut seats = order.ticket_ids.iter().zip(order.seat_of_each_ticket());
            if seats.any(|(ticket, seat)| seat.is_extra() && ticket_ids.contains(ticket)) {
                return Ok(redirect(&format!("{own}?done=extras#tickets")));
            }
            let tickets = encode(&ticket_ids.join(","));
            return Ok(redirect(&format!("{own}/{action}?tickets={tickets}")));
        }
        "refund" | "refund_all" | "refund_amount" | "pay_out_credit" | "withdraw_credit" => {
            return refund::act(visitor, &form, &id).await;
        }
        "payout" => return order_money::pay_out(visitor, &form, &id).await,
        "close_debt" => return order_money::close_debt(visitor, &form, &id).await,
        "reserve_again" => return reserve_again::act(visitor, &form, &id).await,
        _ => return Err(Failure::BadForm),
    }
    Ok(redirect(&format!("{own}?done={action}")))
}

/// Records a transfer of less than the price. An amount that is refused stays in the form.
async fn record_lower_transfer(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let (caller, typed) = (visitor.person()?, form.get("received"));
    let price = caller.send(calls::order_show(id)).await?.price;
    let received = amounts::read(typed, &price.currency);
    let received = received.filter(|it| (1..=price.amount).contains(it));
    if received.is_none() {
        let mut page = OrderPage::read(visitor, id).await?;
        page.input.set("received", typed);
        page.input.refuse("received", page.f.received_wrong);
        return Ok(invalid_form(&page));
    }
    let payment = OfficePayRequest {
        method: "transfer".to_owned(),
        price: None,
        received,
    };
    caller.send(calls::office_pay(id, &payment)).await?;
    Ok(redirect(&format!("/organizer/orders/{id}?done=transfer")))
}

/// Saves a note, names or another address. What cannot be saved stays in the form.
async fn write(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let caller = visitor.person()?;
    let action = form.get("action");
    let saved = match action {
        "note" => {
            let text = form.get("note").to_owned();
            let call = calls::order_note(id, &NoteRequest { text }).key(form.get("key"));
            caller.send(call).await.map(drop)
        }
        "names" => {
            let tickets = OrderPage::read(visitor, id).await?.tickets;
            let Some(names) = changed_names(form, &tickets) else {
                return Ok(redirect(&format!("/organizer/orders/{id}?done=changed")));
            };
            let request = NamesRequest { names };
            caller.send(calls::order_names(id, &request)).await
        }
        _ => {
            let request = MailToRequest {
                email: Some(form.get("email").to_owned()),
                language: visitor.language,
            };
            let call = calls::order_mail_address(id, &request);
            caller.send(call).await.map(drop)
        }
    };
    let Err(refusal) = saved else {
        return Ok(redirect(&format!("/organizer/orders/{id}?done={action}")));
    };
    let mut page = OrderPage::read(visitor, id).await?;
    for (field, value) in &form.0 {
        page.input.set(field, value.replace("\r\n", "\n"));
    }
    let (field, why) = match (refusal.code(), refusal.text("field")) {
        (_, Some("names")) => return Ok(redirect(&format!("/organizer/orders/{id}?done=changed"))),
        (_, Some(field)) if field.starts_with("names[") => (field, page.f.name_length),
        (_, Some("text")) => ("note", page.f.note_length),
        (Some(Code::NOTES_MAX), _) => ("note", page.f.notes_max),
        (_, Some("email")) => ("email", page.f.no_email),
        _ => return Err(refusal.into()),
    };
    page.input.refuse(field, why);
    Ok(invalid_form(&page))
}

/// The new name of each ticket, or `None` where it stays. Rows of removed tickets follow the others, and are ignored.
/// The result is `None` if the form's rows are not these tickets.
fn changed_names(form: &Form, tickets: &[TicketLine]) -> Option<Vec<Option<String>>> {
    let names = tickets.iter().enumerate().map(|(at, ticket)| {
        let name = form.get(&name_field(at)).trim();
        let is_same_ticket = form.get(&format!("ticket-{at}")) == ticket.row_id();
        is_same_ticket.then(|| (name != ticket.name).then(|| name.to_owned()))
    });
    names.collect()
}

/// The field for the name on a ticket, as the API calls it.
fn name_field(at: usize) -> String {
    format!("names[{at}]")
}
