//! Opening of a reservation's order. Customer, names, notes and invoices are stored first, so that the order never
//! lacks them.

use api_types::problem::{Code, Problem};
use base::identity::Caller;
use base::input::id_of_key;
use base::people::profile::Profile;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::command::{LegWant, OfficeOrder, OpenOrder, VoucherCode};
use ledger::orders::Order;
use ledger::quotas::Claimant;
use ledger::{Acceptance, BuyerId, Command, OrderId, Rejection, ShardId, Timestamp};
use people::PeopleCommand;
use sale::orders::answers::StoredAnswers;
use sale::orders::answers::stored::{answers_of, save_answers};
use sale::orders::conditions::{self, Need};
use sale::orders::find::read_local;
use sale::orders::{FoundOrder, answers_kept_until, complimentary, unknown_order};
use sale::receipts::address;
use sale::reserve::{group_legs, problem_of};
use sale::vouchers::text::{code_of, find_code};

use super::find;
use super::record::Request;
use super::seats::{Search, Wish};
use super::tickets::{self, Ticket};

/// Others can take the seats between the search and the log entry. The ledger remembers a refused id, so each attempt
/// has its own.
const ATTEMPTS: u8 = 4;
/// The bits of an id that are its order number ([`order_name`](sale::tickets::words::order_name)).
pub(super) const NUMBER_BITS: u128 = 0xff_ffff;

/// The inputs that determine the ids of a request's order.
pub struct Opening<'a> {
    pub request: &'a Request<'a>,
    pub caller: &'a Caller,
    pub record: &'a EventRecord,
    pub buyer: BuyerId,
    /// The order whose number stays.
    pub replaces: Option<&'a FoundOrder>,
}

pub struct Content<'a> {
    pub source: Source<'a>,
    /// The lines whose seats follow from `wish`.
    pub tickets: Vec<Ticket>,
    /// The lines that keep their products, such as extras.
    pub kept: Vec<Ticket>,
    pub wish: Wish,
    pub until: Timestamp,
}

/// The origin of the customer's data.
pub enum Source<'a> {
    /// `profile` is encrypted, and `None` without an email address.
    Entered {
        name: &'a str,
        profile: Option<Bytes>,
    },
    Earlier(&'a Order, &'a EventRecord),
}

impl Opening<'_> {
    /// The order that the same request has opened before.
    pub async fn repeated(&self) -> Result<Option<Order>, Problem> {
        let context = self.request.context;
        let home = match self.instead_of() {
            Some(earlier) => Some(earlier.home()),
            None => {
                context
                    .current_home(&self.record.plan, Claimant::Person(self.buyer))
                    .await?
            }
        };
        let Some(home) = home else {
            return Ok(None);
        };
        context.backend.catch_up(home, context.config.limits.deadline).await?;
        for attempt in 0..ATTEMPTS {
            if let (Some(found), _) = read_local(context, self.id(home, attempt))? {
                return find::open(&found).map(Some);
            }
        }
        Ok(None)
    }

    /// Holds all seats or none. An earlier order at the same event ends in the same log entry.
    pub async fn open(&self, content: &Content<'_>) -> Result<Order, Problem> {
        let (context, mut attempt) = (self.request.context, 0);
        loop {
            context.catch_up_event(&self.record.plan).await?;
            let open = match self.prepare(content, attempt).await {
                Ok(open) => open,
                // A concurrent repetition may have taken the last seats.
                Err(problem) => return self.repeated().await?.ok_or(problem),
            };
            let id = open.order;
            Box::pin(self.record_sale(id)).await?;
            let outcome = find::decide(context, id, Command::OpenOrder(Box::new(open))).await?;
            // Only this refusal is remembered, so that a concurrent repetition cannot open the order either.
            if matches!(outcome, Ok(Acceptance::OrderRefused(_))) {
                context.forget_orders(self.buyer, vec![id]).await;
            }
            let (Ok(Acceptance::OrderRefused(why)) | Err(why)) = outcome else {
                let order = find::current(context, id).await.map_err(find::unfinished)?;
                return order.ok_or_else(unknown_order);
            };
            if let Some(order) = self.repeated().await? {
                return Ok(order);
            }
            let may_differ = match why {
                Rejection::SeatNotAvailable { .. } => !matches!(content.wish, Wish::Named(_)),
                _ => why == Rejection::OrderExistsWithDifferentContent,
            };
            attempt += 1;
            if !may_differ || attempt == ATTEMPTS {
                return Err(problem_of(why, self.record));
            }
        }
    }

    /// Makes the order the caller's own sale, and links it to the one that it replaces.
    async fn record_sale(&self, order: OrderId) -> Result<(), Problem> {
        let (request, id) = (self.request, text::id(order.0));
        let about = format!("{} for {id}", text::id(self.record.plan.event.0));
        request.record("office.reserve", order, about, None).await?;
        if let Some(earlier) = self.replaces.map(FoundOrder::id) {
            let about = format!("{} into {id}", text::id(earlier.0));
            request.record("reservation.change", order, about, None).await?;
        }
        Ok(())
    }

    /// Gives the order the notes and invoices of the one that it replaces.
    pub async fn copy_file(&self, to: OrderId, removes_source: bool) -> Result<(), Problem> {
        let (context, person) = (self.request.context, self.buyer);
        let Some(from) = self.replaces.map(FoundOrder::id) else {
            return Ok(());
        };
        let until = answers_kept_until(self.record, context.backend.now());
        let command = PeopleCommand::CopyOrderFile {
            person,
            from,
            to,
            until,
            removes_source,
        };
        let event = self.record.plan.event;
        context.store_for(event, None, command).await.map(drop)
    }

    /// The replaced order if it belongs to the same event, and so ends in the same log entry.
    pub fn instead_of(&self) -> Option<OrderId> {
        let earlier = self.replaces?;
        (earlier.event() == self.record.plan.event).then(|| earlier.id())
    }

    /// Whether the replaced order has expired, and so has no seats.
    pub fn is_renewal(&self) -> bool {
        matches!(self.replaces, Some(FoundOrder::Closed(_)))
    }

    fn id(&self, home: ShardId, attempt: u8) -> OrderId {
        let key = format!("{attempt} {}", self.request.key);
        let own = id_of_key("usher reservation 1", self.record.plan.event.0, &key);
        let number = self.replaces.map_or(own, |earlier| earlier.id().0) & NUMBER_BITS;
        OrderId::new(home, (own & !NUMBER_BITS) | number)
    }

    /// Chooses the seats, and stores the customer's data for the order of this attempt.
    async fn prepare(&self, content: &Content<'_>, attempt: u8) -> Result<OpenOrder, Problem> {
        let (context, record) = (self.request.context, self.record);
        context.require_known_seats(record)?;
        let earlier = match content.source {
            Source::Earlier(order, _) => self.instead_of().map(|_| order),
            Source::Entered { .. } => None,
        };
        let before = earlier.map_or(Vec::new(), Order::held_seats);
        let lines = [&content.tickets[..], &content.kept[..]].concat();
        let seats_of = |lines: &[Ticket]| Vec::from_iter(lines.iter().filter_map(|it| it.seat));
        let agreed = earlier.map_or(Vec::new(), |_| seats_of(&lines));
        let search = Search {
            agreed: &agreed,
            context,
            record,
            own: if self.is_renewal() { &[] } else { &before },
            count: content.tickets.len(),
        };
        let seats = search.choose(&content.wish, &seats_of(&content.kept))?;
        let legs = group_legs(record, &seats)?;
        let tickets = tickets::seated(record, lines, &seats)?;
        let office = office_order(&tickets, content.until);
        let places = Vec::from_iter(seats.iter().zip(&office.types).map(|(seat, it)| (seat.0, *it)));
        let free = places.iter().zip(&tickets).filter(|it| it.1.kind.is_complimentary);
        let free = Vec::from_iter(free.map(|it| *it.0));
        complimentary::require_right(context, self.caller, record, earlier, &free)?;
        let present = earlier.map_or(Vec::new(), conditions::places_of);
        conditions::check_types(record, &places, present, "tickets")?;
        conditions::check_order(context, record, self.buyer, &places, &[Need::Adult]).await?;
        let voucher = self.voucher(&content.source);
        if voucher.is_some() && !office.complimentary.is_empty() {
            return Err(Problem::field("tickets", "no complimentary tickets with a promo code"));
        }
        let home = match earlier {
            Some(order) => order.id.home(),
            None => {
                context
                    .claim_home(&record.plan, Claimant::Person(self.buyer), legs[0].shard)
                    .await?
            }
        };
        self.check_admission(&content.source, home)?;
        let order = self.id(home, attempt);
        self.store_customer(&content.source, order).await?;
        let answers = self.answers(&content.source, &legs, &tickets)?;
        if !answers.is_empty() {
            save_answers(context, record, self.buyer, order, &answers).await?;
        }
        Ok(OpenOrder {
            order,
            event: record.plan.event,
            buyer: self.buyer,
            pass: None,
            legs,
            instead_of: self.instead_of(),
            voucher,
            office: Some(office),
            source: ledger::SourceId::NONE,
        })
    }

    /// Refuses a move to another night after which the seats would no longer count against the pass of the person who
    /// reserved them. Only the earlier order's home shard counts them, and `home` is that of the new order.
    fn check_admission(&self, source: &Source<'_>, home: ShardId) -> Result<(), Problem> {
        let Source::Earlier(order, _) = source else {
            return Ok(());
        };
        if order.id.home() == home || order.pass_owner().is_none_or(|it| it.phase == 0) {
            return Ok(());
        }
        let is_in_tour = self.request.context.read(order.id.home(), |ledger, _| {
            let mut nights = ledger.other_nights(order.event);
            nights.any(|it| it.event == self.record.plan.event)
        })?;
        let detail = "the seats were reserved with another person's admission; exchange them after the payment";
        if is_in_tour {
            Err(Problem::new(Code::ALLOWANCE_EXCEEDED, detail).at("event_id"))
        } else {
            Ok(())
        }
    }

    /// The earlier order's promo code, if this event has it.
    fn voucher(&self, source: &Source<'_>) -> Option<VoucherCode> {
        let Source::Earlier(order, from) = source else {
            return None;
        };
        let code = order.voucher()?.code;
        let voucher = from.plan.rules.voucher(code.voucher)?;
        match self.instead_of() {
            Some(_) => Some(code),
            None => find_code(&self.record.plan.rules, &code_of(voucher, code.single)),
        }
    }

    async fn store_customer(&self, source: &Source<'_>, order: OrderId) -> Result<(), Problem> {
        let (context, person) = (self.request.context, self.buyer);
        let profile = match source {
            Source::Entered { profile, .. } => profile.clone(),
            Source::Earlier(earlier, _) => {
                self.copy_file(order, false).await?;
                let from = (earlier.buyer, earlier.id);
                address::copy(context, earlier.event, from, (person, order)).await?;
                let entered = read_people(&*context.backend, |people, _| {
                    people.customer(person, earlier.id).cloned()
                });
                // An online buyer becomes a customer, so that the new order is found after its expiry.
                if entered.is_none() && earlier.is_by_bank_transfer() {
                    context.order_profile(person, earlier.id)?.map(|own| {
                        let copy = Profile::new(own.email, own.language);
                        context.seal_profile(&Profile { name: own.name, ..copy })
                    })
                } else {
                    entered
                }
            }
        };
        if let Some(profile) = profile {
            let command = PeopleCommand::SetCustomer { person, order, profile };
            context.store_for(self.record.plan.event, None, command).await?;
        }
        Ok(())
    }

    /// Names and answers follow their tickets. A customer without an email address is found by the name on the tickets.
    fn answers(&self, source: &Source<'_>, legs: &[LegWant], tickets: &[Ticket]) -> Result<StoredAnswers, Problem> {
        let context = self.request.context;
        let (before, customer) = match source {
            Source::Entered { name, profile } => {
                (StoredAnswers::default(), profile.is_none().then(|| (*name).to_owned()))
            }
            Source::Earlier(order, record) => {
                let before = answers_of(context, self.buyer, order.id)?;
                let is_known = context.order_profile(self.buyer, order.id)?.is_some();
                let name = before.any_name(record).filter(|_| !is_known);
                (before, name)
            }
        };
        let mut answers = StoredAnswers::default();
        answers.set_of_order(before.of_order());
        let seats = legs
            .iter()
            .enumerate()
            .flat_map(|(number, leg)| (0..leg.want.count() as u8).map(move |at| (number, at)));
        for (seat, ticket) in seats.zip(tickets) {
            let mut name = customer.clone();
            if let Source::Earlier(order, record) = source
                && let Some((leg, at)) = ticket.was.and_then(|place| order.seat_at(place))
            {
                answers.set(seat, before.of_seat(leg, at).cloned().unwrap_or_default());
                name = before.name(record, leg, at).or(name);
            }
            answers.set_name(self.record, seat, &name.unwrap_or_default());
        }
        Ok(answers)
    }
}

fn office_order(tickets: &[Ticket], until: Timestamp) -> OfficeOrder {
    let kinds = tickets.iter().map(|ticket| ticket.kind);
    let places = (0..=u8::MAX).zip(kinds.clone());
    let free = places.filter(|(_, kind)| kind.is_complimentary);
    OfficeOrder {
        until,
        types: kinds.map(|kind| kind.ticket_type).collect(),
        complimentary: free.map(|(place, _)| place).collect(),
    }
}
