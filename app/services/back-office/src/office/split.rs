//! Splitting an order: some of its seats go to another person.
//!
//! Reserved seats become an order of their own, which is paid separately. Paid tickets get another holder, and their
//! money stays with the order.
//!
//! Dividing a payment would put one charge into two orders, and both refunds would still go to the first card. A
//! request names the number of seats that the clerk has seen, so two clerks cannot split by outdated positions. Names
//! and answers follow in a second entry; if a node fails in between, the clerk corrects them.

use std::collections::BTreeSet;

use after_sale::holders::check_count;
use api_types::office::SplitRequest;
use api_types::orders::OrderView;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::halls::Places;
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{EventRecord, text};
use ledger::command::{Command, SplitOrder};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::scan::Movement;
use ledger::{BuyerId, OrderId, Rejection, ShardId, TicketId};
use people::PeopleCommand;
use sale::mails::outbox::queue_tickets;
use sale::orders::answers::are_answered;
use sale::orders::corrections::report_correction;
use sale::orders::held_tickets::held_tickets;
use sale::orders::own_sale::may_hand_out;
use sale::orders::view::order_view;
use sale::orders::{FoundOrder, find_visible, set_names, split_answers, write_names};

use super::customer::Customer;
use super::reminders::remind_of;

/// Gives some seats of an order to another person.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    request: SplitRequest,
) -> Result<OrderView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Counter, &record)?;
    let FoundOrder::Open(order) = &found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let (name, email) = (request.name.as_deref(), request.email.as_deref());
    let split = Split {
        context,
        record: &record,
        order,
        customer: Customer::read(context, name, email, request.language)?,
        caller: &caller,
        audit: &audit,
    };
    let has_them = match (request.ticket_ids.as_slice(), request.seats.as_slice()) {
        ([], seats) => split.reserved(seats, &key).await?,
        (tickets, []) => {
            // The new holder could return or resell them.
            context.require(&caller, Task::Orders, &record)?;
            split.paid(tickets).await?
        }
        _ => return Err(Problem::field("seats", "either this or `ticket_ids`")),
    };
    let id = text::id(has_them.0);
    let (found, _) = find_visible(context, &id, &caller, Task::Counter, true).await?;
    remind_of(context, &record, &found).await?;
    let places = Places::of(context, &record)?;
    Ok(order_view(&places, &found, false))
}

struct Split<'a> {
    context: &'a Context,
    record: &'a EventRecord,
    order: &'a Order,
    customer: Customer,
    caller: &'a Caller,
    audit: &'a AuditContext,
}

impl Split<'_> {
    /// The caller chooses the recipient's address, and so can read the codes, names and answers that go there.
    async fn require_people(&self) -> Result<(), Problem> {
        let (context, caller, record) = (self.context, self.caller, self.record);
        let is_own_sale = may_hand_out(context, caller, Task::Customers, record, self.order.id);
        if is_own_sale.await? {
            Ok(())
        } else {
            context.require(caller, Task::Customers, record)
        }
    }

    async fn reserved(&self, seats: &[bool], key: &RequestKey) -> Result<OrderId, Problem> {
        let (state, before) = (self.context, self.order);
        check_count("seats", seats.len())?;
        if !seats.contains(&true) || !seats.contains(&false) {
            return Err(Problem::field("seats", "some of the seats, and not all"));
        }
        let home = before.id.home();
        let part_of = |key: &str| OrderId::new(home, id_of_key("usher split 1", before.id.0, key));
        let key = state.read(home, |ledger, _| {
            key.across_upgrade(|key| ledger.order(part_of(key)).is_some())
        })?;
        let part = key.map_or_else(|| OrderId::new(home, state.random_id()), part_of);
        let chosen = (0..=u8::MAX).zip(seats).filter(|(_, is_chosen)| **is_chosen);
        let split = SplitOrder {
            order: before.id,
            seats: seats.len() as u16,
            places: chosen.map(|(place, _)| place).collect(),
            part,
            buyer: self.customer.buyer(before.event, &text::id(part.0)),
        };
        let read = |id| state.read(home, |ledger, _| ledger.order(id).cloned());
        let is_repeated = read(part)?.is_some();
        if !is_repeated {
            if !before.is_by_office() || before.is_sold() {
                let detail = "only for unpaid reservations of the box office";
                return Err(Problem::field("seats", detail));
            }
            if before.seat_count() != split.seats {
                let detail = format!("the order has {} seats now", before.seat_count());
                return Err(Problem::new(Code::ORDER_INVALID, detail).at("seats"));
            }
            if are_answered(state, before, split.places).await? {
                self.require_people().await?;
            }
            self.begin(&format!("{} into {}", text::id(before.id.0), text::id(part.0)), part)
                .await?;
        }
        state
            .introduce(&self.record.plan, Claimant::Person(split.buyer), home)
            .await?;
        self.propose(home, Command::SplitOrder(split)).await?;
        if let (Some(rest), Some(new)) = (read(before.id)?, read(part)?)
            && !is_repeated
        {
            split_answers(state, self.record, before, split.places, [&rest, &new]).await?;
            // Without an address, the person is found by the name on a ticket.
            let name = self.customer.name.clone();
            if let Some(name) = name.filter(|_| self.customer.person().is_none()) {
                set_names(state, self.record, &new, &[name]).await?;
            }
        }
        Ok(part)
    }

    async fn paid(&self, ids: &[String]) -> Result<OrderId, Problem> {
        self.require_people().await?;
        let (state, order) = (self.context, self.order);
        let tickets = self.tickets(ids)?;
        let to = self.customer.person();
        let to = to.ok_or_else(|| Problem::field("email", "where the tickets are sent"))?;
        let shards: BTreeSet<ShardId> = tickets.iter().map(|ticket| ticket.shard()).collect();
        let mut from = None;
        for shard in &shards {
            state.backend.catch_up(*shard, state.config.limits.deadline).await?;
            from = from.or(state.read(*shard, |ledger, _| {
                let known = tickets.iter().filter_map(|id| ledger.tickets().get(*id));
                known.map(|ticket| ticket.buyer).find(|holder| *holder != to)
            })?);
        }
        if let Some(from) = from {
            self.check_giving(&tickets, from, to)?;
            self.begin(&text::id(order.id.0), order.id).await?;
            for shard in shards {
                state.introduce(&self.record.plan, Claimant::Person(to), shard).await?;
            }
            let (shard, tickets) = (tickets[0].shard(), tickets.clone());
            self.propose(shard, Command::GiveTickets { tickets, from, to }).await?;
        }
        // A repeated request does what the first one may have left undone.
        if let Some((seat, name)) = order.place_of(tickets[0]).zip(self.customer.name.as_deref()) {
            write_names(state, self.record, order, vec![(seat, name)]).await?;
            report_correction(state, order.id).await?;
        }
        if to != order.buyer {
            queue_tickets(state, order.event, to, order.id).await?;
        }
        // The buyer reads which tickets are still theirs.
        let again = Command::SendTickets { order: order.id };
        self.propose(order.id.home(), again).await?;
        Ok(order.id)
    }

    /// Refuses what the ledger would refuse, before anything is recorded.
    fn check_giving(&self, tickets: &[TicketId], from: BuyerId, to: BuyerId) -> Result<(), Problem> {
        for id in tickets {
            let refusal = self.context.read(id.shard(), |ledger, _| {
                let known = ledger.tickets();
                let ticket = known.get(*id).filter(|ticket| ticket.buyer != to)?;
                let is_used = known
                    .scans(&ticket)
                    .iter()
                    .any(|scan| scan.movement == Movement::Entry && !scan.is_undone);
                if ticket.buyer != from {
                    Some(Rejection::TicketNotOfHolder)
                } else if is_used {
                    Some(Rejection::TicketUsed)
                } else {
                    known.ownership(*id).resale.map(|_| Rejection::TicketOffered)
                }
            })?;
            refusal.map_or(Ok(()), |why| Err(rejections::problem(why)))?;
        }
        Ok(())
    }

    /// At least one valid ticket of the order.
    fn tickets(&self, ids: &[String]) -> Result<Vec<TicketId>, Problem> {
        check_count("ticket_ids", ids.len())?;
        if self.order.phase() != OrderPhase::Paid {
            return Err(Problem::new(Code::NOT_PAID, "the order has no valid tickets"));
        }
        let valid: Vec<TicketId> = self.order.tickets().collect();
        let ticket = |(number, id): (usize, &String)| {
            let ticket = text::parse_ticket(id).filter(|id| valid.contains(id));
            ticket.ok_or_else(|| {
                let problem = Problem::new(Code::TICKET_UNKNOWN, "the order has no such ticket");
                problem.at(format!("ticket_ids[{number}]"))
            })
        };
        ids.iter().enumerate().map(ticket).collect()
    }

    /// Records who splits the order, and what was entered about the person who gets seats of the order `target`.
    async fn begin(&self, about: &str, target: OrderId) -> Result<(), Problem> {
        let entry = self.audit.entry(self.context, "order.split", about.to_owned());
        self.context.add_audit_entry(entry).await?;
        let entered = self.customer.person().zip(self.customer.sealed_profile(self.context));
        // A buyer who gets tickets back stays as the order knows them.
        let entered = entered.filter(|(person, _)| (*person, target) != (self.order.buyer, self.order.id));
        if let Some((person, profile)) = entered
            // So does a holder of its tickets: the name on further ones is not theirs.
            && (target != self.order.id || held_tickets(self.context, self.order, person)?.is_empty())
        {
            let command = PeopleCommand::SetCustomer {
                person,
                order: target,
                profile,
            };
            self.context.store_for(self.order.event, None, command).await?;
            let deadline = self.context.config.limits.deadline;
            self.context.backend.catch_up(SYSTEM, deadline).await?;
        }
        Ok(())
    }

    /// Returns when the local replica has applied the command.
    async fn propose(&self, shard: ShardId, command: Command) -> Result<(), Problem> {
        let (backend, deadline) = (&self.context.backend, self.context.config.limits.deadline);
        let committed = backend.propose(shard, command, deadline).await?;
        committed.outcome.map_err(rejections::problem)?;
        Ok(backend.catch_up(shard, deadline).await?)
    }
}
