//! Confirmation of a refund: of tickets, of an amount or of credit. It shows what goes where, as the API has checked
//! it.

use api_types::client::calls;
use api_types::orders::{
    CreditAction, CreditRefund, ExpectedPrice, OrderView, RefundPart, RefundQuery, RefundRequest, SeatView,
};
use api_types::problem::Code;
use askama::Template;
use locale::format::price;
use serde::Serialize;
use web::shop::categories::{Plate, letter_of};
use web::shop::own_path::encode;
use web::shop::pages::credit;
use web::shop::texts::fill;
use web::shop::{Failure, Form, Frame, Language, PageResult, Visitor, private_html_with, redirect};

use super::form_state::FormState;
use super::order_history::transferred_to;
use super::order_money::{disputes, instruction};
use super::orders::find_one;
use super::{amounts, confirmation, form_key};
use crate::texts::{ExchangeTexts, OfficeTexts, OrganizerTexts, PageTexts, RefundTexts};

#[derive(Template)]
#[template(path = "organizer/refund.html")]
struct RefundPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    m: &'static RefundTexts,
    id: String,
    title: &'static str,
    /// Side effects of the refund.
    effect: &'static str,
    who: String,
    event: String,
    when: String,
    plates: Vec<Plate>,
    /// Seats of tickets that were passed on, each with its holder.
    passed_on: Vec<String>,
    /// Whether one of the tickets was scanned.
    is_used: bool,
    disputes: Vec<String>,
    /// `None` while the amount is refused.
    summary: Option<Summary>,
    action: &'static str,
    tickets: Vec<String>,
    /// Has the field `amount`, which is the fee if tickets are refunded.
    input: FormState,
    /// Why a confirmation has refunded nothing; empty otherwise.
    message: &'static str,
    key: String,
}

/// The amounts and their destinations.
#[derive(Serialize)]
struct Summary {
    /// The amount that the clerk has to pay out; empty if there is none.
    pay_out: String,
    /// Its sum, in minor units.
    due: u64,
    /// Whether all of it goes back by bank transfer. It then becomes a debt by default, so that a payout file can pay
    /// it.
    is_transfer: bool,
    /// Sentences about the other parts.
    others: Vec<String>,
    button: String,
}

/// The subject of a refund.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Tickets,
    Amount,
    Credit(CreditAction),
}

impl Scope {
    fn of(action: &str) -> Self {
        match action {
            "refund_amount" => Self::Amount,
            "pay_out_credit" => Self::Credit(CreditAction::PayOut),
            "withdraw_credit" => Self::Credit(CreditAction::Withdraw),
            _ => Self::Tickets,
        }
    }

    /// The form's action, the page's title, and the effect.
    fn words(self, language: Language) -> [&'static str; 3] {
        let (f, m) = (OfficeTexts::of(language), RefundTexts::of(language));
        match self {
            Self::Tickets => ["refund", f.refund, f.refund_final],
            Self::Amount => ["refund_amount", m.refund_amount, m.refund_amount_more],
            Self::Credit(CreditAction::PayOut) => ["pay_out_credit", m.pay_out_credit, m.pay_out_credit_more],
            Self::Credit(CreditAction::Withdraw) => ["withdraw_credit", m.withdraw_credit, m.withdraw_credit_more],
        }
    }
}

/// A refund as the clerk's form describes it.
struct Draft<'a> {
    id: &'a str,
    order: &'a OrderView,
    scope: Scope,
    tickets: Vec<(&'a String, &'a SeatView)>,
    /// The amount, or the fee for tickets, in minor units. `None` if it cannot be read.
    amount: Option<u64>,
}

impl Draft<'_> {
    fn ticket_ids(&self) -> Vec<String> {
        self.tickets.iter().map(|(id, _)| (*id).clone()).collect()
    }

    fn request(&self) -> Option<RefundRequest> {
        let amount = ExpectedPrice {
            amount: self.amount?,
            currency: None,
        };
        let mut request = RefundRequest::default();
        match self.scope {
            Scope::Tickets => {
                request.ticket_ids = Some(self.ticket_ids());
                request.fee = Some(amount).filter(|fee| fee.amount > 0);
            }
            _ if amount.amount == 0 => return None,
            Scope::Amount => request.amount = Some(amount),
            Scope::Credit(action) => request.credit = Some(CreditRefund { action, amount }),
        }
        Some(request)
    }

    fn summary(&self, language: Language, parts: &[RefundPart]) -> Summary {
        let (f, m) = (OfficeTexts::of(language), RefundTexts::of(language));
        let currency = &self.order.price.currency;
        let say = |words, amount| fill(words, &[&price(language, amount, currency)]);
        let [online, credited] = ["online", "credit"].map(|method| sum(parts, |it| it.method == method));
        let (due, input) = (sum(parts, is_paid_out), self.amount.unwrap_or(0));
        let fee = if self.scope == Scope::Tickets { input } else { 0 };
        let owed = sum(parts, |it| it.method == "online" && it.state == "owed");
        let held = sum(parts, |it| it.method != "online" && it.state == "owed");
        let others = [
            (m.becomes_held_debt, held),
            (m.goes_online, online - owed),
            (m.becomes_debt, owed),
            (m.goes_to_credit, credited),
            (m.fee_kept, fee),
        ];
        let others = others.into_iter().filter(|(_, amount)| *amount > 0);
        let mut others: Vec<String> = others.map(|(words, amount)| say(words, amount)).collect();
        if parts.is_empty() {
            others.push(m.no_money.to_owned());
        }
        let total = credit::amounts(language, [online + due + held, credited], currency);
        let is_transfer = due > 0 && due == sum(parts, |it| is_paid_out(it) && it.method == "transfer");
        Summary {
            pay_out: if is_transfer {
                say(m.transfer_later, due)
            } else {
                instruction(language, parts.iter().filter(|part| is_paid_out(part)))
            },
            due,
            is_transfer,
            others,
            button: match self.scope {
                Scope::Credit(CreditAction::Withdraw) => say(m.withdraw_now, input),
                _ => fill(f.refund_now, &[&total]),
            },
        }
    }

    /// The summary, or the reason for which the amount is refused.
    async fn check(&self, visitor: &Visitor) -> Result<Result<Summary, String>, Failure> {
        let (language, m) = (visitor.language, RefundTexts::of(visitor.language));
        let Some(request) = self.request() else {
            return Ok(Err(m.no_amount.to_owned()));
        };
        let call = calls::order_refund(self.id, &request).query(&RefundQuery { check: true });
        match visitor.person()?.send(call).await {
            Ok(answer) => Ok(Ok(self.summary(language, &answer.parts))),
            Err(refusal) if refusal.is(Code::AMOUNT_TOO_HIGH) => {
                let max = refusal.count("max").unwrap_or(0);
                let max = price(language, max, &self.order.price.currency);
                Ok(Err(fill(m.at_most, &[&max])))
            }
            Err(refusal) => Err(refusal.into()),
        }
    }

    /// Address of the order's page after the refund. It names the seats that are available again.
    fn next_page(&self, done: &str) -> String {
        let freed = self.tickets.iter().filter_map(|(_, seat)| seat.seat_id());
        let freed: Vec<&str> = freed.collect();
        let own = format!("/organizer/orders/{}?done={done}", self.id);
        if freed.is_empty() {
            own
        } else {
            format!("{own}&freed={}", encode(&freed.join(",")))
        }
    }
}

fn sum(parts: &[RefundPart], is_wanted: impl Fn(&RefundPart) -> bool) -> u64 {
    let wanted = parts.iter().filter(|part| is_wanted(part));
    wanted.map(|part| part.amount.amount).sum()
}

fn is_paid_out(part: &RefundPart) -> bool {
    part.state == "paid_out"
}

/// Shows what would be refunded, and refunds it once the clerk has confirmed the same amount.
pub async fn act(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let caller = visitor.person()?;
    let order = caller.send(calls::order_show(id)).await?;
    let (action, input) = (form.get("action"), form.get("amount").trim());
    let tickets = order.ticket_ids.iter().zip(order.seat_of_each_ticket());
    let is_chosen = |id: &str| action == "refund_all" || form.all("ticket").any(|it| it == id);
    let draft = Draft {
        id,
        order: &order,
        scope: Scope::of(action),
        tickets: tickets.filter(|(id, _)| is_chosen(id)).collect(),
        amount: match input {
            "" => Some(0),
            _ => amounts::read(input, &order.price.currency),
        },
    };
    let is_confirmed = form.get("sure") == "1" && form.get("check").is_empty() && input == form.get("checked");
    let Some(mut request) = draft.request().filter(|_| is_confirmed) else {
        return ask(visitor, &draft, FormState::of(form), "").await;
    };
    let mut state = FormState::of(form);
    // The check refuses a repetition, whose tickets or money are gone. The request below answers that and every other
    // refusal.
    if confirmation::was_shown(&state)
        && draft.tickets.len() == form.all("ticket").count()
        && let Ok(Ok(summary)) = draft.check(visitor).await
        && confirmation::has_changed(&mut state, &summary)
    {
        let message = OrganizerTexts::of(visitor.language).review_changed;
        return ask(visitor, &draft, state, message).await;
    }
    if draft.scope == Scope::Tickets {
        // After a first click they are no longer in the order. The same request gets the same answer.
        request.ticket_ids = Some(form.list("ticket"));
    }
    let is_later = form.get("later") == "1";
    request.pay_out = is_later.then_some(false);
    let call = calls::order_refund(id, &request).key(form.get("key"));
    let refunded = state.submit(caller.send(call), |it| form_key::explain(visitor, it));
    let Some(parts) = refunded.await?.map(|it| it.parts) else {
        return ask(visitor, &draft, state, "").await;
    };
    let shown: Option<u64> = form.get("due").parse().ok();
    let done = match draft.scope {
        Scope::Credit(CreditAction::Withdraw) => "withdrawn",
        _ if !is_later && shown.is_some_and(|due| due != sum(&parts, is_paid_out)) => "refund_changed",
        _ => "refund",
    };
    Ok(redirect(&draft.next_page(done)))
}

/// By the ticket's history, which every role that refunds may read.
async fn has_entered(visitor: &Visitor, ticket: &str) -> Result<bool, Failure> {
    let past = visitor.person()?.send(calls::ticket_history(ticket)).await?;
    Ok(past.history.iter().any(|entry| entry.kind == "entered"))
}

async fn ask(visitor: &Visitor, draft: &Draft<'_>, mut input: FormState, message: &'static str) -> PageResult {
    let (caller, language, id) = (visitor.person()?, visitor.language, draft.id);
    if draft.scope == Scope::Tickets && draft.tickets.is_empty() {
        return Ok(redirect(&format!("/organizer/orders/{id}")));
    }
    let (t, f) = (PageTexts::of(language), OfficeTexts::of(language));
    let line = find_one(visitor, id).await?;
    let event = calls::event_show(&draft.order.event_id);
    let event = caller.send(event).await?;
    let history = caller.send(calls::order_history(id)).await?;
    let (mut plates, mut passed_on, mut is_used) = (Vec::new(), Vec::new(), false);
    for (ticket, seat) in &draft.tickets {
        if let Some(holder) = transferred_to(f, &history, ticket) {
            let place = seat.place().map(|place| t.chair_name(place));
            let place = place.as_deref().unwrap_or(seat.section());
            passed_on.push(format!("{place}: {holder}."));
        }
        is_used |= has_entered(visitor, ticket).await?;
        plates.push(Plate {
            t,
            letter: letter_of(&event, seat.section()),
            place: seat.place().cloned(),
            section: seat.section().to_owned(),
        });
    }
    let checked = draft.check(visitor).await?;
    let summary = match checked {
        Ok(summary) => {
            confirmation::has_changed(&mut input, &summary);
            Some(summary)
        }
        Err(why) => {
            input.refuse("amount", why);
            None
        }
    };
    let [action, title, effect] = draft.scope.words(language);
    let mut disputes = disputes(language, draft.order);
    if history.disputed_origin.as_ref().is_some_and(|it| it != id) {
        disputes.push(ExchangeTexts::of(language).origin_disputed.to_owned());
    }
    let page = RefundPage {
        frame: visitor.frame(title),
        o: OrganizerTexts::of(language),
        f,
        m: RefundTexts::of(language),
        id: id.to_owned(),
        title,
        effect,
        who: line.who,
        event: line.event,
        when: line.when,
        plates,
        passed_on,
        is_used,
        disputes,
        summary,
        action,
        tickets: draft.ticket_ids(),
        key: form_key::of_input(visitor, &input),
        input,
        message,
    };
    Ok(private_html_with(page.input.status(), &page))
}
