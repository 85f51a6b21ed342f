//! Purchase conditions for tickets. A ticket type may be limited to certain sections, an extra may require an admission
//! ticket, and a child's ticket may require an adult's ticket.
//!
//! The required ticket ([`Need`]) can be in the same order, or can be a paid ticket that the buyer already holds. The
//! ledger does not enforce these requirements (ADR 0137). This module therefore checks them again before a payment, and
//! before a ticket is returned, resold or transferred. Holders' and clerks' requests take the
//! [lock](super::holder_lock) from their check to their commit.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::{EventRecord, TicketType};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::seats::TicketState;
use ledger::{BuyerId, SectionNo, TicketId};

use super::holder_lock::locked;

/// The section and the type of a ticket.
pub type Place = (SectionNo, u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// An extra, such as parking, that requires any admission ticket.
    Ticket,
    /// A ticket type, such as a child's, that requires an adult's admission ticket for each day on which it is valid.
    Adult,
}

impl Need {
    pub const ALL: [Self; 2] = [Self::Ticket, Self::Adult];

    pub(crate) fn exists_at(self, record: &EventRecord) -> bool {
        match self {
            Self::Ticket => record.details.areas.iter().any(|it| it.needs_ticket),
            Self::Adult => record.details.ticket_types.iter().any(|it| it.needs_adult),
        }
    }

    /// Whether a ticket lacks the accompanying ticket that this requirement demands, such as an adult's ticket for a
    /// child's ticket. The ticket is given by its section and type. `others` are the tickets that could meet the
    /// requirement.
    fn is_unmet(self, record: &EventRecord, (section, kind): Place, others: &[Place]) -> bool {
        let details = &record.details;
        let mut admissions = others.iter().filter(|it| !record.plan.is_extra(it.0));
        match self {
            Self::Ticket => details.area_of(section).is_some_and(|it| it.needs_ticket) && admissions.next().is_none(),
            Self::Adult if is_child(record, kind) => {
                let days_of = |section| details.area_of(section).map_or(&[][..], |it| &it.days[..]);
                let adults = admissions.filter(|it| !is_child(record, it.1));
                let adults: Vec<_> = adults.map(|it| days_of(it.0)).collect();
                // A ticket without days admits once, on any day.
                let undated = adults.iter().filter(|days| days.is_empty()).count();
                let alone = days_of(section)
                    .iter()
                    .filter(|day| !adults.iter().any(|it| it.contains(day)));
                adults.is_empty() || alone.count() > undated
            }
            Self::Adult => false,
        }
    }

    fn problem(self, record: &EventRecord, (section, kind): Place) -> Problem {
        match self {
            Self::Ticket => {
                let detail = "this extra is sold only with a ticket, or to its holder";
                Problem::new(Code::EXTRA_NEEDS_TICKET, detail).with("area", record.product_name(section))
            }
            Self::Adult => {
                let detail = "a ticket of this type needs an adult's ticket for each of its days";
                let name = ticket_type(record, kind).map_or("", |it| &it.name);
                Problem::new(Code::ADULT_NEEDED, detail).with("ticket_type", name)
            }
        }
    }
}

fn ticket_type(record: &EventRecord, kind: u8) -> Option<&TicketType> {
    record.details.ticket_types.get(usize::from(kind))
}

fn is_child(record: &EventRecord, kind: u8) -> bool {
    ticket_type(record, kind).is_some_and(|it| it.needs_adult)
}

/// Section and ticket type of each ticket of an order, including returned ones.
pub fn places_of(order: &Order) -> Vec<Place> {
    let sections = order.held_seats().into_iter().map(|(section, _)| section);
    sections.zip(order.ticket_types()).collect()
}

/// Refuses a ticket type in a section that does not sell it. Tickets that the order already has (`present`) are exempt.
pub fn check_types(
    record: &EventRecord,
    places: &[Place],
    mut present: Vec<Place>,
    field: &str,
) -> Result<(), Problem> {
    for &(section, kind) in places.iter().filter(|it| it.1 > 0) {
        if let Some(at) = present.iter().position(|it| *it == (section, kind)) {
            present.swap_remove(at);
        } else if let Some(known) = ticket_type(record, kind)
            && (record.plan.is_extra(section) || !known.is_sold_in(section))
        {
            let (name, product) = (&known.name, record.product_name(section));
            let detail = format!("the ticket type {name:?} is not sold for {product:?}");
            return Err(Problem::field(field, detail).with("ticket_type", &**name));
        }
    }
    Ok(())
}

/// Checks that the tickets of an unpaid order meet the requirements `needs`. The buyer's other tickets are read only if
/// the order alone does not meet them.
pub async fn check_order(
    context: &Context,
    record: &EventRecord,
    buyer: BuyerId,
    places: &[Place],
    needs: &[Need],
) -> Result<(), Problem> {
    let unmet = |others: &[Place]| {
        needs.iter().find_map(|need| {
            let place = places.iter().find(|it| need.is_unmet(record, **it, others))?;
            Some(need.problem(record, *place))
        })
    };
    if unmet(places).is_none() {
        return Ok(());
    }
    let holdings = Holdings::read(context, record, buyer, None).await?;
    let mut all = holdings.places(|_, pending| pending.is_none());
    all.extend(places);
    unmet(&all).map_or(Ok(()), Err)
}

/// Checks before a payment that an order's extras have the admission ticket that they require, and that its children's
/// tickets have an adult's ticket. Extras in a box office order are not checked, because the clerk can see the
/// customer's admission ticket.
pub(crate) async fn check_payment(context: &Context, order: &Order) -> Result<(), Problem> {
    let record = context.event(order.event)?;
    let needs = outside_needs(&record, order);
    if needs.is_empty() {
        return Ok(());
    }
    check_order(context, &record, order.buyer, &places_of(order), &needs).await
}

/// Runs `start`, which begins the payment of an order that has passed [`check_payment`]. If the order depends on other
/// tickets of its buyer, the check is repeated under their lock. Other payments do not wait for the system group.
pub(crate) async fn while_met<T>(
    context: &Context,
    order: &Order,
    start: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    if outside_needs(&*context.event(order.event)?, order).is_empty() {
        return start.await;
    }
    let checked = async {
        check_payment(context, order).await?;
        start.await
    };
    Box::pin(locked(context, &[(order.buyer, order.event)], checked)).await
}

/// The requirements for the payment of a held order that its own tickets do not meet.
fn outside_needs(record: &EventRecord, order: &Order) -> Vec<Need> {
    let applies = |need: &Need| need.exists_at(record) && (*need == Need::Adult || !order.is_by_office());
    let mut needs: Vec<Need> = Need::ALL.into_iter().filter(applies).collect();
    if needs.is_empty() || order.phase() != OrderPhase::Held {
        return Vec::new();
    }
    let places = places_of(order);
    needs.retain(|need| places.iter().any(|it| need.is_unmet(record, *it, &places)));
    needs
}

/// Refuses a return, seat change or exchange that would leave `holder` with more tickets that lack a required ticket,
/// such as a child's ticket without an adult's ticket. For this check, all tickets of `order` count as the holder's,
/// even if they were transferred.
pub async fn check_change(
    context: &Context,
    record: &EventRecord,
    holder: BuyerId,
    order: Option<&Order>,
    leaving: &[TicketId],
    added: &[Place],
) -> Result<(), Problem> {
    if !Need::ALL.iter().any(|it| it.exists_at(record)) {
        return Ok(());
    }
    let mut holdings = Holdings::read(context, record, holder, order).await?;
    holdings.add_dependants(context, record, None).await?;
    holdings.check_leaving(record, &Need::ALL, |id, _| leaving.contains(&id), added)
}

/// Refuses to transfer the tickets `leaving`, or to list them for resale, if the holder would keep a ticket that
/// depends on them. For example, a holder cannot resell the only adult's ticket and keep a child's ticket.
///
/// - Tickets that are already offered to the same `destination` count as leaving too.
/// - A child's ticket that is listed for resale counts as kept, because the adult's ticket may sell first.
/// - A transfer may separate an extra, such as parking, from its admission ticket. A resale may not.
pub async fn check_handover(
    context: &Context,
    record: &EventRecord,
    holder: BuyerId,
    leaving: &[TicketId],
    destination: Destination,
) -> Result<(), Problem> {
    let (needs, recipient) = match destination {
        Destination::Resale => (&Need::ALL[..], None),
        Destination::Recipient(to) => (&[Need::Adult][..], Some(to)),
    };
    if !needs.iter().any(|it| it.exists_at(record)) {
        return Ok(());
    }
    let mut holdings = Holdings::read(context, record, holder, None).await?;
    holdings.add_dependants(context, record, recipient).await?;
    for &need in needs {
        let leaves = |id, pending| {
            (leaving.contains(&id) || pending == Some(destination)) && !holdings.outlasts(record, need, id, destination)
        };
        holdings.check_leaving(record, &[need], leaves, &[])?;
    }
    Ok(())
}

/// Refuses to complete the transfer of the tickets `accepted` if `sender` would be left with a child's ticket but no
/// adult's ticket. This can happen even if the original offer was valid, because the recipient can accept only some
/// tickets, and the sender can cancel a part of the transfer.
pub async fn check_acceptance(
    context: &Context,
    record: &EventRecord,
    sender: BuyerId,
    recipient: BuyerId,
    accepted: &[TicketId],
) -> Result<(), Problem> {
    if !Need::Adult.exists_at(record) {
        return Ok(());
    }
    let mut holdings = Holdings::read(context, record, sender, None).await?;
    let recipient = Some(recipient);
    holdings.add_dependants(context, record, recipient).await?;
    holdings.check_leaving(record, &[Need::Adult], |id, _| accepted.contains(&id), &[])
}

/// Where a ticket is about to go: to a resale buyer, or to the recipient of a transfer. The ticket stays valid for its
/// current holder until it is sold or accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Resale,
    Recipient(BuyerId),
}

/// The tickets that a person holds or is paying for at one event.
struct Holdings {
    /// The person's valid tickets, each with its section and ticket type. A ticket also has a `Destination` if it is
    /// listed for resale or offered to another person.
    tickets: BTreeMap<TicketId, (Place, Option<Destination>)>,
    /// The tickets of each of the person's orders whose payment is in progress, or that waits for a bank transfer.
    in_payment: Vec<Vec<Place>>,
    /// The valid children's tickets that this person has bought and transferred to other people, grouped by their
    /// current holder.
    transferred: BTreeMap<BuyerId, Vec<Place>>,
    /// The children's tickets that this person has transferred to people who hold no adult's ticket. These tickets
    /// still depend on this person's adult's ticket. [`Self::add_dependants`] fills the field.
    dependants: Vec<Place>,
}

impl Holdings {
    fn places(&self, is_meant: impl Fn(TicketId, Option<Destination>) -> bool) -> Vec<Place> {
        let tickets = self.tickets.iter();
        let meant = tickets.filter(|(id, (_, pending))| is_meant(**id, *pending));
        meant.map(|(_, (place, _))| *place).collect()
    }

    /// Whether the ticket `id` must be treated as kept by its holder, although it is offered for transfer or resale
    /// (`to`).
    ///
    /// This is true only for a child's ticket that is listed for resale, when `need` is the rule that a child needs an
    /// adult. The adult's ticket could sell first and leave the child's ticket alone.
    fn outlasts(&self, record: &EventRecord, need: Need, id: TicketId, to: Destination) -> bool {
        let kind = self.tickets.get(&id).map(|((_, kind), _)| *kind);
        (need, to) == (Need::Adult, Destination::Resale) && kind.is_some_and(|it| is_child(record, it))
    }

    /// Finds the children's tickets that this person has transferred to people who hold no adult's ticket, and stores
    /// them in `dependants`.
    ///
    /// `recipient` is the person to whom tickets are about to be transferred, if any. Children's tickets that
    /// `recipient` holds are skipped, because an adult's ticket may be transferred to join them.
    async fn add_dependants(
        &mut self,
        context: &Context,
        record: &EventRecord,
        recipient: Option<BuyerId>,
    ) -> Result<(), Problem> {
        for (holder, mut children) in std::mem::take(&mut self.transferred) {
            if Some(holder) != recipient {
                let theirs = Self::read(context, record, holder, None).await?;
                let theirs = theirs.places(|_, _| true);
                children.retain(|it| Need::Adult.is_unmet(record, *it, &theirs));
                self.dependants.append(&mut children);
            }
        }
        Ok(())
    }

    /// Refuses a change of the holder's tickets if it leaves more tickets with an unmet requirement, such as a child's
    /// ticket without an adult's. The holder's pending resale listings and transfers can still go either way, so the
    /// change is checked twice: as if all were cancelled, and as if all were completed.
    fn check_leaving(
        &self,
        record: &EventRecord,
        needs: &[Need],
        leaves: impl Fn(TicketId, Option<Destination>) -> bool,
        added: &[Place],
    ) -> Result<(), Problem> {
        for are_cancelled in [true, false] {
            for &need in needs {
                let stays = |id: TicketId, pending: Option<Destination>| {
                    are_cancelled || pending.is_none_or(|to| self.outlasts(record, need, id, to))
                };
                let before = self.places(stays);
                let mut after = self.places(|id, it| stays(id, it) && !leaves(id, it));
                after.extend(added);
                self.compare(record, need, &before, &after)?;
            }
        }
        Ok(())
    }

    /// Refuses a change of a person's paid tickets if it increases the number of tickets that do not meet the
    /// requirement `need`. An example of a requirement is that an extra needs an admission ticket. `before` and `after`
    /// are the person's paid tickets before and after the change.
    fn compare(&self, record: &EventRecord, need: Need, before: &[Place], after: &[Place]) -> Result<(), Problem> {
        // A payment can fail, so its places meet only the needs of their own order.
        let unmet = |paid: &[Place]| {
            let mut unmet = [paid, &self.dependants[..]].concat();
            unmet.retain(|it| need.is_unmet(record, *it, paid));
            for places in &self.in_payment {
                let all = [paid, &places[..]].concat();
                unmet.extend(places.iter().filter(|it| need.is_unmet(record, **it, &all)));
            }
            unmet
        };
        let Some(place) = unmet(after).get(unmet(before).len()).copied() else {
            return Ok(());
        };
        let problem = need.problem(record, place);
        Err(match need {
            Need::Ticket => problem.restated(
                Code::EXTRAS_REMAIN,
                "extras that need a ticket would remain; return them too",
            ),
            Need::Adult => problem,
        })
    }

    /// Reads the tickets that `person` holds or is paying for at an event, after the local replicas have caught up. If
    /// the order `whole` is given, all of its tickets count as the person's tickets, even if they were transferred to
    /// other people.
    async fn read(
        context: &Context,
        record: &EventRecord,
        person: BuyerId,
        whole: Option<&Order>,
    ) -> Result<Self, Problem> {
        let event = record.plan.event;
        context.catch_up_event(&record.plan).await?;
        let mut ids: Vec<TicketId> = whole.into_iter().flat_map(Order::tickets).collect();
        let mut in_payment = Vec::new();
        for shard in record.plan.shards() {
            context.read(shard, |ledger, _| {
                for order in ledger.orders_of_buyer(event, person) {
                    match order.phase() {
                        OrderPhase::Paid => ids.extend(order.tickets()),
                        OrderPhase::Paying
                        | OrderPhase::InDoubt
                        | OrderPhase::AwaitingBuyer
                        | OrderPhase::Committed => {
                            in_payment.push(places_of(order));
                        }
                        _ if order.awaits_bank_transfer() => in_payment.push(places_of(order)),
                        _ => {}
                    }
                }
                let received = ledger.tickets().handed_to(person).map(|(ticket, _)| ticket);
                ids.extend(received.filter(|it| it.section.event == event).map(|it| it.id));
            })?;
        }
        let mut tickets = BTreeMap::new();
        let mut transferred: BTreeMap<BuyerId, Vec<Place>> = BTreeMap::new();
        for id in ids {
            let found = context.read(id.shard(), |ledger, _| {
                let ticket = ledger.tickets().get(id)?;
                let own = ledger.tickets().ownership(id);
                let offered = own.offer.map(|it| Destination::Recipient(it.to));
                let pending = own.resale.map(|_| Destination::Resale).or(offered);
                (ticket.state == TicketState::Valid).then_some((ticket, pending))
            })?;
            let Some((ticket, pending)) = found else {
                continue;
            };
            let sale = context.read(ticket.order.home(), |ledger, _| {
                let order = ledger.order(ticket.order).filter(|it| it.is_paid())?;
                Some((order.buyer, order.ticket_price(id)?.ticket_type))
            })?;
            let Some((buyer, kind)) = sale else {
                continue;
            };
            let place = (ticket.section.section, kind);
            if ticket.buyer == person || whole.is_some_and(|it| it.id == ticket.order) {
                tickets.insert(id, (place, pending));
            } else if buyer == person && is_child(record, kind) {
                transferred.entry(ticket.buyer).or_default().push(place);
            }
        }
        Ok(Self {
            tickets,
            in_payment,
            transferred,
            dependants: Vec::new(),
        })
    }
}
