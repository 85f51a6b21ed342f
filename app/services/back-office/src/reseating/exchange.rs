//! Exchanges of paid tickets for another date (ADR 0111). One command decides about tickets and money.
//!
//! The new order's id follows from the clerk and the request, so a repetition finds it. Personal data is copied before
//! the command, so that no order exists without it.

use std::sync::Arc;

use api_types::after_sale::{MoveAnswer, MoveRequest};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::events::Sale;
use ledger::exchanges::{ExchangeTickets, TicketValue};
use ledger::orders::Order;
use ledger::quotas::Claimant;
use ledger::{BuyerId, Money, OrderId, PlaceMask, Rejection, ShardId, TicketId};
use people::PeopleCommand;
use sale::mails::holders::customer_of;
use sale::orders::answers::exchanged;
use sale::orders::conditions::{self, Need};
use sale::orders::held_tickets::held_tickets;
use sale::orders::own_sale::may_hand_out;
use sale::orders::recipient::corrected_recipient;
use sale::orders::{answers_kept_until, companions, origin};
use sale::outflows::{self, Outflow};
use sale::receipts::address;
use sale::tickets::delivery::{delayed_by_review, tickets_later};
use serde_json::json;

use super::new_seats::{NewSeats, check_in_shards, invalid_method};
use crate::office::booking::amount_in;
use crate::office::corrected_address::{follow, give};

pub struct Exchange<'a> {
    context: &'a Context,
    caller: Caller,
    record: &'a EventRecord,
    order: &'a Order,
    /// The event of the new tickets.
    target: Arc<EventRecord>,
    request: &'a MoveRequest,
}

impl<'a> Exchange<'a> {
    pub fn new(
        context: &'a Context,
        caller: Caller,
        record: &'a EventRecord,
        order: &'a Order,
        event: &str,
        request: &'a MoveRequest,
    ) -> Result<Self, Problem> {
        if context.is_archive() {
            return Err(Problem::new(Code::SALE_CLOSED, "the order's event is archived"));
        }
        let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
        let target = context.event_on_sale(text::parse_event(event).ok_or_else(unknown)?)?;
        context.require(&caller, Task::Orders, &target)?;
        let books = |of: &EventRecord| (of.organizer, of.plan.rules.currency);
        if books(&target) != books(record) {
            let detail = "an event of the same organizer in the same currency";
            return Err(Problem::field("event_id", detail));
        }
        Ok(Self {
            context,
            caller,
            record,
            order,
            target,
            request,
        })
    }

    /// Exchanges the tickets, or with `check` states the difference at the prices of the new seats.
    pub async fn answer(&self, audit: &AuditContext, check: bool) -> Result<MoveAnswer, Problem> {
        let (context, caller) = (self.context, &self.caller);
        // The caller becomes the seller of the new order, and gets its codes and names.
        if !may_hand_out(context, caller, Task::People, self.record, self.order.id).await? {
            context.require(caller, Task::People, self.record)?;
        }
        let (after, order) = if check {
            // The clerk decides about the payout afterwards.
            let exchange = ExchangeTickets {
                pay_out: false,
                ..self.plan(false).await?
            };
            let after = self.price_after(&exchange);
            let outflow = Outflow::Exchange(Box::new(exchange));
            outflows::preview(context, self.order.id, outflow).await?;
            (after, None)
        } else {
            let price = self.request.price.as_ref();
            let new = self.make_once(audit).await?;
            if corrected_recipient(context, self.order)?.is_some() {
                Box::pin(follow(context, &self.target, new)).await?;
            }
            (price.map_or(self.order.amount(), |it| Money(it.amount)), Some(new))
        };
        Ok(MoveAnswer {
            before: Price::of(self.record, self.order.amount().0),
            after: Some(Price::of(self.record, after.0)),
            order_id: order.map(|id| text::id(id.0)),
        })
    }

    async fn make_once(&self, audit: &AuditContext) -> Result<OrderId, Problem> {
        if let Some(order) = self.earlier().await? {
            return Ok(order);
        }
        match self.make(audit).await {
            // The same request may have taken the tickets meanwhile.
            Err(why) if why.code().status.is_client_error() => self.earlier().await?.ok_or(why),
            made => made,
        }
    }

    fn new_order(&self, home: ShardId) -> OrderId {
        let key = json!([text::id(self.order.id.0), self.request]).to_string();
        OrderId::new(home, id_of_key("usher exchange 1", self.caller.person.0, &key))
    }

    /// The order that the same request has opened.
    async fn earlier(&self) -> Result<Option<OrderId>, Problem> {
        let (context, buyer) = (self.context, Claimant::Person(self.order.buyer));
        let Some(home) = context.current_home(&self.target.plan, buyer).await? else {
            return Ok(None);
        };
        context.backend.catch_up(home, context.config.limits.deadline).await?;
        let id = self.new_order(home);
        context.read(home, |ledger, _| ledger.order(id).map(|order| order.id))
    }

    async fn make(&self, audit: &AuditContext) -> Result<OrderId, Problem> {
        let context = self.context;
        let mut exchange = self.plan(self.request.price.is_none()).await?;
        self.check_payment(&exchange)?;
        let buyer = Claimant::Person(self.order.buyer);
        let home = context
            .claim_home(&self.target.plan, buyer, exchange.order.home())
            .await?;
        let id = self.new_order(home);
        exchange.order = id;
        let outflow = Outflow::Exchange(Box::new(exchange.clone()));
        let cleared = outflows::check(context, exchange.from, outflow).await?;
        let [event, from, new] = [exchange.event.0, exchange.from.0, id.0].map(text::id);
        for (action, about) in [
            ("order.exchange", format!("{from} for {new}")),
            ("office.reserve", format!("{event} for {new}")),
        ] {
            context.add_audit_entry(audit.entry(context, action, about)).await?;
        }
        self.copy_personal_data(&exchange).await?;
        let command = cleared.into_command();
        let deadline = context.config.limits.deadline;
        // The ledger exchanges only tickets that the buyer holds, so those of a corrected address return for this
        // moment.
        let customer = self.other_customer(&exchange.tickets)?;
        if let Some(customer) = customer {
            Box::pin(give(
                context,
                self.record,
                &exchange.tickets,
                customer,
                self.order.buyer,
            ))
            .await?;
        }
        let committed = context.backend.propose(home, command, deadline).await;
        if customer.is_some() && !committed.as_ref().is_ok_and(|it| it.outcome.is_ok()) {
            Box::pin(follow(context, self.record, self.order.id)).await?;
        }
        committed?.outcome.map_err(rejections::problem)?;
        // The repair of a lost shard relies on it (ADR 0117).
        context.backend.catch_up(home, deadline).await?;
        Ok(id)
    }

    /// The person to whom a corrected address has moved all these tickets.
    fn other_customer(&self, tickets: &[TicketId]) -> Result<Option<BuyerId>, Problem> {
        let customer = customer_of(self.context, self.order)?;
        if customer == self.order.buyer {
            return Ok(None);
        }
        let held = held_tickets(self.context, self.order, customer)?;
        Ok(tickets.iter().all(|it| held.contains(it)).then_some(customer))
    }

    /// The rules that the ledger cannot check.
    async fn check_possible(&self) -> Result<(), Problem> {
        let (context, end) = (self.context, self.target.details.over_at());
        let is_over = end.is_some_and(|end| end <= context.backend.now());
        if is_over || self.target.plan.rules.sale == Sale::Cancelled {
            let detail = "the event is over or cancelled";
            return Err(Problem::new(Code::SALE_CLOSED, detail).at("event_id"));
        }
        // The new order would get its tickets at once.
        if let Some(at) = delayed_by_review(context, self.order.id, self.record) {
            return Err(tickets_later(at));
        }
        origin::check_chain_length(context, self.order).await
    }

    /// The command, if the shards would accept it now. It claims no home for the buyer.
    async fn plan(&self, keeps_price: bool) -> Result<ExchangeTickets, Problem> {
        let (context, from, target) = (self.context, self.order.id, &*self.target);
        self.check_possible().await?;
        let seats = NewSeats::read(context, self.request, self.record, self.order, target)?;
        let value = context.read(from.home(), |ledger, _| ledger.ticket_value(from, &seats.tickets))?;
        let value = value.map_err(rejections::problem)?;
        companions::check_change(self.record, Some(self.order), &seats.tickets, &[])?;
        companions::check_change(target, None, &[], &seats.typed)?;
        let (buyer, places) = (self.order.buyer, seats.places());
        conditions::check_types(target, &places, Vec::new(), "tickets")?;
        conditions::check_order(context, target, buyer, &places, &[Need::Adult]).await?;
        conditions::check_change(context, self.record, buyer, Some(self.order), &seats.tickets, &[]).await?;
        let home = context.known_home(&target.plan, Claimant::Person(value.buyer));
        let mut shards = seats.shards();
        shards.insert(from.home());
        let rules = &self.record.plan.rules;
        let tickets = (0..=u8::MAX).zip(&seats.tickets);
        let free = tickets.filter(|(_, id)| self.order.stays_complimentary(rules, **id));
        let free: PlaceMask = free.map(|(place, _)| place).collect();
        let exchange = ExchangeTickets {
            complimentary: Some(free),
            from,
            value,
            order: self.new_order(home.unwrap_or(seats.legs[0].shard)),
            event: target.plan.event,
            prices: if keeps_price {
                kept_prices(self.order, &seats.tickets, &value)
            } else {
                list_prices(target, &seats, free)?
            },
            types: seats.types(),
            tickets: seats.tickets,
            legs: seats.legs,
            clerk: self.caller.person,
            way: seats.way,
            pay_out: self.request.pay_out.unwrap_or(true),
        };
        let are_moved = self.other_customer(&exchange.tickets)?.is_some();
        let counts = |why: &Rejection| !(are_moved && matches!(why, Rejection::TicketNotOfHolder));
        check_in_shards(context, shards, |it| it.check_exchange(&exchange).err().filter(counts)).await?;
        Ok(exchange)
    }

    /// The present price of the order plus the difference.
    fn price_after(&self, exchange: &ExchangeTickets) -> Money {
        let settlement = exchange.settlement();
        (self.order.amount() + settlement.surcharge).saturating_sub(settlement.refund)
    }

    /// Refuses another difference than the clerk has seen, and a surcharge without a payment method.
    fn check_payment(&self, exchange: &ExchangeTickets) -> Result<(), Problem> {
        let price = self.price_after(exchange);
        if let Some(expected) = &self.request.price
            && amount_in(self.record, "price", expected)? != price
        {
            return Err(rejections::problem(Rejection::PriceChanged { price }));
        }
        if exchange.way.is_none() && exchange.settlement().surcharge.is_positive() {
            Err(invalid_method())
        } else {
            Ok(())
        }
    }

    /// The customer as a clerk has entered them, a corrected email address, the billing address, names and answers.
    async fn copy_personal_data(&self, exchange: &ExchangeTickets) -> Result<(), Problem> {
        let (context, person, order) = (self.context, self.order.buyer, exchange.order);
        context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
        let (profile, address) = read_people(&*context.backend, |people, _| {
            let file = people.order_file(person, exchange.from);
            (
                people.customer(person, exchange.from).cloned(),
                file.map(|file| file.mail_to.clone()),
            )
        });
        let event = self.target.plan.event;
        if let Some(profile) = profile {
            let command = PeopleCommand::SetCustomer { person, order, profile };
            context.store_for(event, None, command).await?;
        }
        if let Some(address) = address.filter(|address| !address.is_empty()) {
            let until = answers_kept_until(&self.target, context.backend.now());
            let command = PeopleCommand::SetMailTo {
                person,
                order,
                address,
                until,
            };
            context.store_for(event, None, command).await?;
        }
        address::copy_recipient(context, self.order, &self.target, order).await?;
        exchanged::copy(context, self.record, self.order, &self.target, exchange).await
    }
}

/// Prices that add up to the value of the old tickets, so that there is no difference.
fn kept_prices(order: &Order, tickets: &[TicketId], value: &TicketValue) -> Vec<Money> {
    let mut money = value.money;
    let seats = tickets.iter().filter_map(|id| order.ticket_price(*id));
    seats
        .map(|seat| {
            let price = seat.price.min(money);
            money -= price;
            price + seat.credit
        })
        .collect()
}

/// The prices of the new date. The tickets in `complimentary` stay free.
fn list_prices(target: &EventRecord, seats: &NewSeats, complimentary: PlaceMask) -> Result<Vec<Money>, Problem> {
    let prices = (0..=u8::MAX).zip(&seats.typed).map(|(place, &((section, _), kind))| {
        let price = target.plan.section(section)?.price_of_type(kind)?;
        Some(if complimentary.contains(place) {
            Money::ZERO
        } else {
            price
        })
    });
    prices
        .collect::<Option<_>>()
        .ok_or_else(|| rejections::problem(Rejection::OrderInvalid))
}
