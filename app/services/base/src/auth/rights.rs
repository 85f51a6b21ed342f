//! Permissions of callers in the house that runs an event. Nothing else compares callers with the organizer of an
//! event. `docs/organizers/team.md` has the roles of members as a table.
//!
//! A member can be limited to certain events. Their role then applies at those events and not in the house as a whole,
//! so a service that names no event refuses them, unless it uses [`Rights::house_of_member`].
//!
//! An API key for an existing house is no member. It may do everything there except [`Task::House`], so it can neither
//! invite people, whose access would outlast its revocation, nor change the bank account.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::{Code, Problem};
use catalogue::backend::{read_catalogue, read_people};
use catalogue::{Catalogue, EventRecord};
use ledger::{BuyerId, EventId};
use people::{HouseId, HouseRole, People, StaffRole};

use crate::Context;
use crate::identity::{Caller, Role};

/// A role in a house, as requests and answers name it.
pub fn role_name(role: HouseRole) -> &'static str {
    match role {
        HouseRole::Everything => "everything",
        HouseRole::Sale => "sale",
        HouseRole::BoxOffice => "box_office",
        HouseRole::Gate => "gate",
        HouseRole::Numbers => "numbers",
        HouseRole::Cashier => "cashier",
    }
}

pub fn role_named(name: &str) -> Option<HouseRole> {
    let mut all = HouseRole::ALL.into_iter();
    all.find(|role| role_name(*role) == name)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    /// Reading how many tickets are sold, and how far refunds are.
    Figures,
    /// Events, drafts, hall plans, pictures, prices and sales.
    Sale,
    /// Refunds, payouts, moves, complimentary tickets, blocked seats, the feed, and the money of the house: all tills,
    /// debts and the statement.
    Orders,
    /// Lists of people, announcements, the fraud review, and giving tickets new codes.
    People,
    /// Reading a ticket. Its code, which admits, needs [`Self::Customers`].
    Tickets,
    /// Scans, attendees, and phones of stewards.
    Doors,
    /// The house itself and its members.
    House,
    /// Reading an order, selling, reserving, taking payments, and closing one's own till. Every role with
    /// [`Self::Orders`] has it.
    Counter,
    /// Finding the order of a customer, its names, answers, notes and receipts, and printing or sending its tickets.
    /// Every role with [`Self::People`] has it.
    Customers,
    /// Reading sums of money, such as the revenue. Every role with [`Self::Orders`] has it.
    Revenue,
}

impl Task {
    pub const ALL: [Self; 10] = [
        Self::Figures,
        Self::Sale,
        Self::Orders,
        Self::People,
        Self::Tickets,
        Self::Doors,
        Self::House,
        Self::Counter,
        Self::Customers,
        Self::Revenue,
    ];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Figures => "figures",
            Self::Sale => "sale",
            Self::Orders => "orders",
            Self::People => "people",
            Self::Tickets => "tickets",
            Self::Doors => "doors",
            Self::House => "house",
            Self::Counter => "counter",
            Self::Customers => "customers",
            Self::Revenue => "revenue",
        }
    }

    /// Whether a member with this role may do it.
    #[doc(hidden)]
    pub fn is_of(self, role: HouseRole) -> bool {
        match role {
            HouseRole::Everything => true,
            HouseRole::Sale => {
                matches!(
                    self,
                    Self::Figures | Self::Sale | Self::Orders | Self::Counter | Self::Revenue
                )
            }
            HouseRole::BoxOffice => {
                matches!(self, Self::Orders | Self::People | Self::Revenue) || self.is_of(HouseRole::Cashier)
            }
            HouseRole::Cashier => matches!(self, Self::Figures | Self::Tickets | Self::Counter | Self::Customers),
            HouseRole::Gate => matches!(self, Self::Figures | Self::Tickets | Self::Doors),
            HouseRole::Numbers => matches!(self, Self::Figures | Self::Revenue),
        }
    }
}

/// A caller's permissions, by house.
pub struct Rights {
    caller: Caller,
    /// Of an organizer: the house of their own events first, then the others in the order of their invitations.
    houses: Vec<(HouseId, HouseRole)>,
    /// The events of the caller, for the houses in which they are limited.
    limits: BTreeMap<HouseId, BTreeSet<EventId>>,
    is_house_key: bool,
}

impl Rights {
    /// The caller's houses with the role there. Operators have none, and may do everything.
    pub fn houses(&self) -> &[(HouseId, HouseRole)] {
        &self.houses
    }

    /// Whether the caller is a member who is limited to certain events.
    pub fn is_limited(&self, house: HouseId) -> bool {
        self.limits.contains_key(&house)
    }

    /// Whether the caller may do this for the house as a whole. A key for one event never may.
    pub fn may_in(&self, task: Task, house: HouseId) -> bool {
        self.caller.event.is_none() && self.role_includes(task, house) && !self.is_limited(house)
    }

    /// Whether the caller's role has this task, at whichever events it applies.
    pub fn role_includes(&self, task: Task, house: HouseId) -> bool {
        let mut houses = self.houses.iter();
        match self.caller.role {
            Role::Operator => true,
            Role::Organizer if self.is_house_key && task == Task::House => false,
            Role::Organizer => houses.any(|(known, role)| *known == house && task.is_of(*role)),
            // The routes that these two may call only read, or are for doors.
            Role::ReadOnly => !matches!(task, Task::Sale | Task::House),
            Role::Gate => matches!(task, Task::Tickets | Task::Doors),
            Role::Buyer => false,
        }
    }

    /// Whether the caller's role has this task in any house, at whichever events it applies.
    pub fn has_anywhere(&self, task: Task) -> bool {
        let houses = self.houses.iter().map(|(house, _)| *house);
        let mut houses = houses.chain([HouseId(self.caller.person.0)]);
        houses.any(|house| self.role_includes(task, house))
    }

    /// Whether the caller does this for any house at all.
    pub fn may_somewhere(&self, task: Task) -> bool {
        match self.caller.role {
            Role::Organizer => self.houses.iter().any(|(house, _)| self.may_in(task, *house)),
            _ => self.may_in(task, HouseId(self.caller.person.0)),
        }
    }

    pub fn may(&self, task: Task, event: &EventRecord) -> bool {
        self.may_at(task, event.plan.event, HouseId(event.organizer))
    }

    /// Whether the caller may do this for an event of a house, and has not chosen another house.
    pub fn event_filter(&self, task: Task, chosen: ChosenHouse) -> impl Fn(EventId, u128) -> bool {
        move |event, house| chosen.0.is_none_or(|only| only.0 == house) && self.may_at(task, event, HouseId(house))
    }

    /// As [`Self::may`], for an event whose record is not at hand.
    pub fn may_at(&self, task: Task, event: EventId, house: HouseId) -> bool {
        match (self.caller.event, self.caller.role) {
            (Some(only), _) if only != event => false,
            (Some(_), _) if task == Task::House => false,
            // A key for an event can be of another name than the one that has created it.
            (Some(_), Role::Organizer) => true,
            _ => {
                let limit = self.limits.get(&house);
                self.role_includes(task, house) && limit.is_none_or(|only| only.contains(&event))
            }
        }
    }

    /// # Errors
    /// `FORBIDDEN` for a caller who is not a member of the house, and `ROLE_MISSING` for a member with another role.
    pub fn require_in(&self, task: Task, house: HouseId) -> Result<(), Problem> {
        if self.may_in(task, house) {
            Ok(())
        } else {
            Err(self.refusal(house))
        }
    }

    /// # Errors
    /// As in [`Self::require_in`].
    pub fn require(&self, task: Task, event: &EventRecord) -> Result<(), Problem> {
        if self.may(task, event) {
            Ok(())
        } else {
            Err(self.refusal(HouseId(event.organizer)))
        }
    }

    pub fn refusal(&self, house: HouseId) -> Problem {
        if !self.houses.iter().any(|(known, _)| *known == house) {
            Problem::new(Code::FORBIDDEN, "this belongs to another organizer")
        } else if self.is_limited(house) {
            Problem::new(
                Code::ROLE_MISSING,
                "your role or your events in this house do not include this",
            )
        } else {
            Problem::new(Code::ROLE_MISSING, "your role in this house does not include this")
        }
    }

    /// The house for which a request speaks that concerns no event yet.
    ///
    /// # Errors
    /// `HOUSE_UNKNOWN` if the caller is no member of it, `ROLE_MISSING` for a member with another role or with certain
    /// events only, and `FORBIDDEN` for a key of one event.
    pub fn house(&self, chosen: ChosenHouse, task: Task) -> Result<HouseId, Problem> {
        let house = self.house_of_member(chosen, task)?;
        self.require_in(task, house).map(|()| house)
    }

    /// As [`Self::house`], but also for a member who is limited to certain events. The service must reveal nothing
    /// about others.
    pub fn house_of_member(&self, chosen: ChosenHouse, task: Task) -> Result<HouseId, Problem> {
        self.caller.require_all_events()?;
        let unknown = || {
            let detail = "you are no member of this house; GET /api/v1/house lists yours";
            Problem::new(Code::HOUSE_UNKNOWN, detail)
        };
        let is_organizer = self.caller.role == Role::Organizer;
        let is_known = |house| self.houses.iter().any(|(known, _)| *known == house);
        let house = match (chosen.0, self.houses.first()) {
            (Some(house), _) if is_organizer && !is_known(house) => return Err(unknown()),
            (Some(house), _) => house,
            (None, Some((first, _))) => *first,
            (None, None) if is_organizer => return Err(unknown()),
            (None, None) => HouseId(self.caller.person.0),
        };
        if self.role_includes(task, house) {
            Ok(house)
        } else {
            Err(self.refusal(house))
        }
    }
}

impl Context {
    pub fn rights(&self, caller: &Caller) -> Rights {
        let key = caller.key.filter(|_| caller.role == Role::Organizer);
        let house_of_key = key.and_then(|key| self.backend.api_key(key)?.house);
        let (houses, limits) = match (caller.role, house_of_key) {
            (_, Some(house)) => (vec![(house, HouseRole::Everything)], BTreeMap::new()),
            (Role::Organizer, None) => read_people(&*self.backend, |people, _| {
                (houses(people, caller), limits(people, caller.person))
            }),
            _ => Default::default(),
        };
        Rights {
            caller: *caller,
            houses,
            limits,
            is_house_key: house_of_key.is_some(),
        }
    }

    /// # Errors
    /// The caller may not do this for the event's house: see [`Rights::require_in`].
    pub fn require(&self, caller: &Caller, task: Task, event: &EventRecord) -> Result<(), Problem> {
        self.rights(caller).require(task, event)
    }

    /// Whether the caller may see and decide what concerns all houses: an operator, or an admin of the shop's owner or
    /// of every house.
    pub fn is_shop_admin(&self, caller: &Caller) -> bool {
        let rights = self.rights(caller);
        let is_admin = |house| rights.may_in(Task::House, house);
        (caller.key.is_none() || caller.role == Role::Operator)
            && rights.may_somewhere(Task::House)
            && read_catalogue(&*self.backend, |it| covers_shop(it, is_admin))
    }
}

/// [`Context::is_shop_admin`] for a session with the role organizer that this person would begin.
pub fn runs_shop(people: &People, catalogue: &Catalogue, person: BuyerId) -> bool {
    let own = is_organizer(people, person).then(|| people.own_house(person));
    let mut roles: BTreeMap<_, _> = people.houses_of(person).collect();
    if let Some(own) = own.filter(|own| !people.is_locked_out(*own, person)) {
        roles.entry(own).or_insert(HouseRole::Everything);
    }
    roles.retain(|_, role| Task::House.is_of(*role));
    !roles.is_empty() && covers_shop(catalogue, |house| roles.contains_key(&house))
}

/// Whether an admin of these houses is one of the shop.
fn covers_shop(catalogue: &Catalogue, is_admin: impl Fn(HouseId) -> bool) -> bool {
    catalogue.owner().is_some_and(&is_admin) || houses_in_use(catalogue).all(is_admin)
}

/// The houses that have a profile or an event, with repetitions.
fn houses_in_use(catalogue: &Catalogue) -> impl Iterator<Item = HouseId> {
    let live = catalogue.events().map(|it| it.organizer);
    let archived = catalogue.archive().events().map(|it| it.organizer);
    catalogue.house_ids().chain(live.chain(archived).map(HouseId))
}

/// Whether a person runs the doors of an event now. The scanners that they have set up depend on it.
pub fn runs_doors(people: &People, house: HouseId, event: EventId, person: BuyerId) -> bool {
    let limit = people.member_events(house, person);
    let role = people.houses_of(person).find(|(known, _)| *known == house);
    match role {
        Some((_, role)) => Task::Doors.is_of(role) && limit.is_none_or(|only| only.contains(&event)),
        None => {
            is_organizer(people, person) && people.own_house(person) == house && !people.is_locked_out(house, person)
        }
    }
}

/// Whether a person who was an admin of a house still is one. The webhooks that they have set up depend on it.
///
/// A house without recorded members has only its founder. `was_staff`: the founder had the role of an organizer from an
/// operator.
pub fn is_admin(people: &People, house: HouseId, person: BuyerId, was_staff: bool) -> bool {
    if people.members(house).next().is_none() {
        return !was_staff || is_organizer(people, person);
    }
    let mut houses = people.houses_of(person);
    houses.any(|(known, role)| known == house && Task::House.is_of(role))
}

fn houses(people: &People, caller: &Caller) -> Vec<(HouseId, HouseRole)> {
    let mut houses: Vec<_> = people.houses_of(caller.person).collect();
    if !has_own_house(people, caller) {
        return houses;
    }
    let own = people.own_house(caller.person);
    match houses.iter().position(|(house, _)| *house == own) {
        Some(at) => houses[..=at].rotate_right(1),
        None if caller.key.is_none() && people.is_locked_out(own, caller.person) => {}
        None => houses.insert(0, (own, HouseRole::Everything)),
    }
    houses
}

fn limits(people: &People, person: BuyerId) -> BTreeMap<HouseId, BTreeSet<EventId>> {
    let limits = people.houses_of(person).filter_map(|(house, _)| {
        let events = people.member_events(house, person)?;
        Some((house, events.iter().copied().collect()))
    });
    limits.collect()
}

/// Whether an operator or an identity provider lets the caller run events of their own. Others are only members of
/// houses.
fn has_own_house(people: &People, caller: &Caller) -> bool {
    match caller.session {
        Some(session) => is_organizer(people, caller.person) || people.is_session_granted(session),
        None => true,
    }
}

/// Whether an operator has made the person an organizer.
pub fn is_organizer(people: &People, person: BuyerId) -> bool {
    let known = people.person(person);
    known.is_some_and(|person| person.roles.contains(StaffRole::Organizer))
}

/// The header `Usher-House`: the id of the house for which a request speaks. Without it, that is the caller's first
/// one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChosenHouse(pub Option<HouseId>);

impl ChosenHouse {
    /// Whether a list of events contains this one. Without the header it contains those of all houses.
    pub fn has(self, event: &EventRecord) -> bool {
        self.0.is_none_or(|house| house.0 == event.organizer)
    }
}
