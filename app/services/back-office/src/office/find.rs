//! Order search for the box office, fast enough to run while the clerk types.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::office::{FindQuery, FoundOrder, FoundOrders};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::Context;
use base::archive::{AnyEvent, MoveWatch};
use base::auth::{ChosenHouse, Task};
use base::halls::Places;
use base::identity::Caller;
use base::name_search::{CHARS_MIN, Match, NameSearch};
use catalogue::archive::ArchiveKey;
use catalogue::{EventRecord, text};
use charts::formats::words;
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use sale::orders::answers::stored::answers_of;
use sale::orders::contact::{Contact, order_contact};
use sale::orders::every::every_order;
use sale::orders::{reservation, status};
use sale::tickets::words::order_name;

use super::find_archived::Candidates;
use super::named::{self, SeatName};
use super::people_index::PeopleIndex;
use super::people_search::{FoundPeople, find_people, update_index};

const ORDERS_MAX: usize = 20;

/// Others buy in between.
const PEOPLE_AT_ONCE: usize = 1_000;

/// A seat is looked up at so many events, the next ones first. Each may need another hall plan.
const EVENTS_OF_SEAT_MAX: usize = 100;

/// Searches the orders of the caller's events: by parts of the name or email address of the buyer, or of the recipient
/// of a transferred ticket; by the order's number, payment reference or id; by a seat, as in `F 12` or `Stalls 3 12`;
/// or by a ticket's code, typed or scanned. Expired reservations are found by person, number and id. Archived events
/// are not searched by seats and typed codes. A role that reads orders and does not find customers finds them by
/// number, without their buyers.
pub async fn find(
    context: &Context,
    index: &Arc<PeopleIndex>,
    caller: Caller,
    chosen: ChosenHouse,
    query: FindQuery,
) -> Result<FoundOrders, Problem> {
    let rights = context.rights(&caller);
    let is_own = rights.event_filter(Task::Customers, chosen);
    let text = query.text.map(|text| text.trim().to_owned());
    let mut found = Box::pin(everywhere(context, index, text.clone(), &is_own, Sight::Customers)).await;
    if let Ok(found) = &mut found
        && text.as_deref().and_then(named::order_number).is_some()
    {
        let may_read = rights.event_filter(Task::Counter, chosen);
        let is_other = |event, house| may_read(event, house) && !is_own(event, house);
        let others = Box::pin(everywhere(context, index, text, is_other, Sight::Numbers)).await?;
        found.orders.extend(others.orders);
        found.more |= others.more || found.orders.len() > ORDERS_MAX;
        found.orders.truncate(ORDERS_MAX);
    }
    index.forget_when_unused();
    // Also when the clerk has only opened the page, so that the index is ready for the first search.
    if index.is_outdated()
        && context
            .tasks
            .spawn(update_index(context.clone(), index.clone()))
            .is_err()
    {
        tracing::debug!("too many tasks: the names are brought up to date after the next search");
    }
    found
}

/// Orders of live events, and then of archived ones while the answer has room.
async fn everywhere(
    context: &Context,
    index: &Arc<PeopleIndex>,
    text: Option<String>,
    is_own: impl Fn(EventId, u128) -> bool,
    sight: Sight,
) -> Result<FoundOrders, Problem> {
    let attempt = || {
        let (mut live, mut archived) = (Vec::new(), Vec::new());
        for event in context.any_events(&is_own) {
            match event {
                AnyEvent::Live(record) => live.push(record),
                AnyEvent::Archived(summary) => archived.push(summary),
            }
        }
        let (owned, index, text) = (context.clone(), index.clone(), text.clone());
        let search = move || -> Result<_, Problem> {
            let ids = live.iter().map(|record| record.plan.event).collect();
            let Some(watch) = MoveWatch::begin(&owned, ids)? else {
                return Ok(None);
            };
            let (found, keys) = Search::run(&owned, &index, live, text.as_deref(), sight)?;
            Ok((!watch.has_moved(&owned)?).then_some((found, keys, archived)))
        };
        async move { context.calculations.run(None, search).await? }
    };
    let (mut found, keys, archived) = context.until_unmoved(attempt).await?;
    if found.more || keys.is_empty() || archived.is_empty() {
        return Ok(found);
    }
    let candidates = Candidates::find(context, keys, archived).await;
    for archived in &candidates.events {
        let archive = context.in_archive(archived).await?;
        let (index, text) = (index.clone(), text.clone());
        let search = move || Search::run(&archive, &index, archive.backend.events(), text.as_deref(), sight);
        let (of_event, _) = context.calculations.run(None, search).await??;
        found.orders.extend(of_event.orders);
        if of_event.more || found.orders.len() > ORDERS_MAX {
            found.orders.truncate(ORDERS_MAX);
            found.more = true;
            break;
        }
    }
    if found.orders.is_empty() && !candidates.is_indexed {
        return Err(Problem::new(Code::NOT_READY, "this node is still indexing the archive"));
    }
    found.more |= candidates.has_more || !candidates.is_indexed;
    Ok(found)
}

/// The extent of a search, by the caller's role.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sight {
    Customers,
    /// Only order numbers are compared, and the answer names no person.
    Numbers,
}

/// Orders with a lower one are shown first.
type Rank = (Match, bool, u64);

struct Search<'a> {
    context: &'a Context,
    index: &'a PeopleIndex,
    events: BTreeMap<EventId, Arc<EventRecord>>,
    now: Timestamp,
    sight: Sight,
    /// People who fit the text, by the order from whose buyer they have tickets.
    holders: BTreeMap<OrderId, BTreeSet<BuyerId>>,
    /// Those under which the archive may have orders that fit.
    keys: Vec<ArchiveKey>,
}

impl Search<'_> {
    /// Searches the events of one context. Also returns the keys for the archive.
    fn run(
        context: &Context,
        index: &PeopleIndex,
        events: Vec<Arc<EventRecord>>,
        text: Option<&str>,
        sight: Sight,
    ) -> Result<(FoundOrders, Vec<ArchiveKey>), Problem> {
        let mut search = Search {
            context,
            index,
            events: events.into_iter().map(|it| (it.plan.event, it)).collect(),
            now: context.backend.now(),
            sight,
            holders: BTreeMap::new(),
            keys: Vec::new(),
        };
        let found = match text {
            Some(text) if sight == Sight::Numbers => search.by_number(text)?,
            Some(text) => search.by_text(text)?,
            None => search.latest()?,
        };
        Ok((search.answer(found)?, search.keys))
    }

    fn latest(&self) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let mut found = Vec::new();
        for shard in self.context.router()?.shards() {
            every_order(self.context, shard, |order| {
                if self.events.contains_key(&order.event) {
                    let age = u64::MAX - order.ordered_at().0;
                    found.push(((Match::WholeWord, false, age), order.id));
                }
            })?;
        }
        Ok(found)
    }

    fn by_number(&mut self, text: &str) -> Result<Vec<(Rank, OrderId)>, Problem> {
        self.keys = named::archive_keys(self.context, text);
        let (number, mut found) = (named::order_number(text), Vec::new());
        if !self.events.is_empty() {
            for shard in self.context.router()?.shards() {
                every_order(self.context, shard, |order| {
                    if number == Some(order.id.0 & 0xff_ffff) {
                        found.push(order.id);
                    }
                })?;
            }
        }
        self.ranked(found)
    }

    fn by_text(&mut self, text: &str) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let context = self.context;
        if let Some(order) = named::by_id_or_code(context, text)? {
            return self.ranked([order]);
        }
        let wanted = NameSearch::new(text);
        let mut orders = BTreeSet::new();
        let seat = SeatName::read(&words(text)).filter(|_| !context.is_archive());
        if let Some(seat) = &seat {
            let mut events: Vec<&Arc<EventRecord>> = self.events.values().collect();
            events.sort_by_key(|record| self.rank(record));
            for record in events.into_iter().take(EVENTS_OF_SEAT_MAX) {
                orders.extend(seat.orders(context, record)?);
            }
        }
        if wanted.is_too_short() {
            let detail = format!("at least {CHARS_MIN} letters or digits");
            return Err(Problem::new(Code::QUERY_INVALID, detail).at("text"));
        }
        // `F1` is a seat, and not the beginning of many email addresses.
        if wanted.is_vague() && seat.is_some() {
            return self.ranked(orders);
        }
        let people = find_people(context, self.index, text, &wanted);
        self.keys = named::archive_keys(context, text);
        self.keys.extend(people.ids().iter().copied().map(ArchiveKey::person));
        self.find_holders(&people)?;
        let candidates = orders.iter().chain(self.holders.keys()).copied();
        let mut found = self.ranked(candidates.collect::<BTreeSet<_>>())?;
        let number = named::order_number(text);
        let has_number = |order: OrderId| number == Some(order.0 & 0xff_ffff);
        let mut buyers = BTreeMap::new();
        for shard in context.router()?.shards() {
            every_order(context, shard, |order| {
                if people.contains(order.buyer) || has_number(order.id) {
                    buyers.insert(order.id, order.buyer);
                    let record = self.events.get(&order.event);
                    found.extend(record.map(|record| (self.rank(record), order.id)));
                }
            })?;
        }
        let is_wanted = |order: &Order| people.contains(order.buyer) || has_number(order.id);
        found.extend(self.expired(is_wanted)?);
        // Otherwise the orders of Anna and Hanna could leave no room for Ann's.
        for (rank, id) in &mut found {
            if !orders.contains(id) && !has_number(*id) {
                let holders = self.holders.get(id).into_iter().flatten();
                let matches = holders.chain(buyers.get(id)).filter_map(|it| people.match_of(*it));
                rank.0 = matches.min().unwrap_or(Match::Prefix);
            }
        }
        found.sort_unstable();
        found.dedup();
        // Checking decrypts, so it ends as soon as the answer is full.
        let mut checked = Vec::new();
        for (rank, id) in found {
            if self.fits(&people, id)? || orders.contains(&id) || has_number(id) {
                checked.push((rank, id));
            }
            if checked.len() > ORDERS_MAX {
                break;
            }
        }
        Ok(checked)
    }

    /// The expired reservations of the events that are wanted.
    fn expired(&self, is_wanted: impl Fn(&Order) -> bool) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let mut ids = Vec::new();
        for shard in self.context.router()?.shards() {
            self.context.read(shard, |ledger, _| {
                let all = self
                    .events
                    .keys()
                    .flat_map(|event| ledger.expired_reservations_of(*event));
                ids.extend(all.filter(|it| is_wanted(it)).map(|order| order.id));
            })?;
        }
        self.ranked(ids)
    }

    /// Reads an order that is not closed, or an expired reservation.
    fn read<T>(&self, id: OrderId, read: impl Fn(&Order, OrderPhase) -> T) -> Result<Option<T>, Problem> {
        let open = self.context.read(id.home(), |ledger, _| {
            ledger.order(id).map(|order| read(order, order.phase()))
        })?;
        if open.is_some() {
            return Ok(open);
        }
        let phase = OrderPhase::Closed(CloseReason::Expired);
        Ok(reservation::expired(self.context, id)?.map(|order| read(&order, phase)))
    }

    /// Whether the buyer or a holder fits by what this order knows of them. Forgets the holders who do not.
    fn fits(&mut self, people: &FoundPeople<'_>, id: OrderId) -> Result<bool, Problem> {
        let buyer = self.read(id, |order, _| order.buyer)?;
        let holders = self.holders.entry(id).or_default();
        holders.retain(|holder| people.fits_order(*holder, id));
        Ok(!holders.is_empty() || buyer.is_some_and(|buyer| people.fits_order(buyer, id)))
    }

    /// Notes the orders with tickets that these people have from others.
    fn find_holders(&mut self, people: &FoundPeople<'_>) -> Result<(), Problem> {
        for shard in self.context.router()?.shards() {
            for part in people.ids().chunks(PEOPLE_AT_ONCE) {
                self.context.read(shard, |ledger, _| {
                    for buyer in part {
                        let theirs = ledger.tickets().handed_to(*buyer);
                        let theirs = theirs.map(|(ticket, _)| ticket);
                        for ticket in theirs.filter(|ticket| ticket.buyer == *buyer) {
                            self.holders.entry(ticket.order).or_default().insert(*buyer);
                        }
                    }
                })?;
            }
        }
        Ok(())
    }

    /// Those of the orders that the caller may see.
    fn ranked(&self, orders: impl IntoIterator<Item = OrderId>) -> Result<Vec<(Rank, OrderId)>, Problem> {
        let mut found = Vec::new();
        for id in orders {
            let event = self.read(id, |order, _| order.event)?;
            let record = event.and_then(|event| self.events.get(&event));
            found.extend(record.map(|record| (self.rank(record), id)));
        }
        Ok(found)
    }

    /// The next events first, then the latest of the past ones.
    fn rank(&self, record: &EventRecord) -> Rank {
        let details = &record.details;
        let at = details.ends_at.or(details.starts_at).unwrap_or(self.now);
        (Match::WholeWord, at < self.now, at.0.abs_diff(self.now.0))
    }

    fn answer(&self, mut found: Vec<(Rank, OrderId)>) -> Result<FoundOrders, Problem> {
        let more = found.len() > ORDERS_MAX;
        if more {
            found.select_nth_unstable(ORDERS_MAX);
            found.truncate(ORDERS_MAX);
        }
        found.sort_unstable();
        let mut orders = Vec::with_capacity(found.len());
        for (_, id) in found {
            let order = self.read(id, |order, phase| (order.clone(), phase))?;
            orders.extend(order.and_then(|(order, phase)| self.view(&order, phase)).transpose()?);
        }
        Ok(FoundOrders { orders, more })
    }

    fn view(&self, order: &Order, phase: OrderPhase) -> Option<Result<FoundOrder, Problem>> {
        let (state, record) = (self.context, self.events.get(&order.event)?);
        let Contact { name, email } = order_contact(state, order.buyer, order.id).unwrap_or_else(|| {
            let answers = answers_of(state, order.buyer, order.id).ok();
            Contact {
                name: answers.and_then(|answers| answers.any_name(record)),
                email: String::new(),
            }
        });
        let (name, email) = match self.sight {
            Sight::Customers => (name, email),
            Sight::Numbers => (None, String::new()),
        };
        let holders = self.holders.get(&order.id).into_iter().flatten();
        let holders = holders.filter_map(|holder| order_contact(state, *holder, order.id));
        let details = &record.details;
        Some(Places::of(state, record).map(|places| FoundOrder {
            order_id: text::id(order.id.0),
            number: order_name(order.id),
            event_id: text::id(order.event.0),
            event: record.name.clone(),
            starts_at: details.starts_at.map(text::time),
            time_zone: details.time_zone.clone(),
            status: status(phase).into(),
            exchanged: order.is_exchanged(),
            name,
            email: Some(email).filter(|email| !email.is_empty()),
            holders: holders.map(Contact::called).collect(),
            seats: seat_names(&places, order),
            price: Price::of(record, order.amount().0),
        }))
    }
}

/// The seats of an order that were not returned, as on the chairs.
pub(crate) fn seat_names(places: &Places<'_>, order: &Order) -> Vec<String> {
    let mut names = Vec::new();
    for leg in order.held_legs() {
        let returned = order.returned_seats(leg.leg.into());
        match &leg.seats {
            LegSeats::Numbered(seats) => {
                let seats = (0u8..).zip(seats.as_slice());
                let left = seats.filter(|(at, _)| !returned.contains(*at));
                names.extend(left.map(|(_, seat)| {
                    let place = places.seat(leg.section, *seat);
                    format!("{} {}", place.row_label, place.seat_label)
                }));
            }
            LegSeats::Standing(count) => {
                let left = u16::from(*count) - returned.count();
                if left > 0 {
                    names.push(format!("{left} × {}", places.record().section_name(leg.section)));
                }
            }
        }
    }
    names
}
