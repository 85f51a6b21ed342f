//! Houses: people who run events together, and what each of them may do.
//!
//! A house has the id of whoever has founded it. Its members are recorded from the first invitation on; before, its
//! founder is alone and needs no record. A member is known by the keyed hash of an e-mail address, so an invitation
//! holds as soon as the owner of that address signs in. A recorded house always has a member with the role
//! [`HouseRole::Everything`].
//!
//! Every change names the revision of the member on which it is based. So a command that arrives late, after somebody
//! has repeated it, can neither bring a removed member back nor give an earlier role again.

use std::ops::RangeInclusive;

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};
use sha2::{Digest, Sha256};

use crate::command::INVITATIONS_COUNTED_VERSION;
use crate::limits::{EVENTS_PER_MEMBER_MAX, INVITATION_MS, PROFILE_BYTES_MAX, REMOVED_MEMBER_MS};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection, StaffRole};

/// The organizer of events: see [`People::own_house`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HouseId(pub u128);

/// What a member does in a house. `app/services/base/src/auth/rights.rs` says what each role may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HouseRole {
    /// Also changes the house and its members.
    Everything,
    /// Events, prices, sales and refunds.
    Sale,
    /// Orders of people.
    BoxOffice,
    /// Scans and attendees.
    Gate,
    /// Reads how sales go.
    Numbers,
    /// Sells at the counter, without refunds and exports. Since cluster version 6.
    Cashier,
}

impl HouseRole {
    pub const ALL: [Self; 6] = [
        Self::Everything,
        Self::Sale,
        Self::BoxOffice,
        Self::Gate,
        Self::Numbers,
        Self::Cashier,
    ];

    /// To how many events a member can be limited. An admin could lift a limit, and therefore has none.
    pub(crate) fn events_max(self) -> usize {
        match self {
            Self::Everything => 0,
            _ => EVENTS_PER_MEMBER_MAX,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    /// `None`: removed. Such an entry is kept for [`REMOVED_MEMBER_MS`].
    pub role: Option<HouseRole>,
    /// The only events at which the role applies. Empty: all. The id of a deleted event stays, so that the limit does
    /// too.
    pub events: Vec<EventId>,
    /// From 1; every change adds 1.
    pub revision: u64,
    /// The address or name under which other members know this one, encrypted by
    /// [`crate::secrets::PeopleSecrets::seal`]. Empty after the person was removed or erased.
    pub contact: Bytes,
    /// The time of the latest change.
    pub changed_at: Timestamp,
    /// Position among the person's houses: a later invitation gets a higher one. 0 for invitations below cluster
    /// version 5.
    pub rank: u64,
    /// Invitations since this entry was created, each of which has sent a mail.
    pub invitations: u8,
    /// The member stays only because the house has no other admin: they were erased together with the passkeys that
    /// protected it, or removed after a restored backup. The membership grants nothing until an operator gives the
    /// person the role organizer anew.
    pub is_locked: bool,
}

impl Member {
    fn remove(&mut self) {
        self.role = None;
        self.events = Vec::new();
        self.contact = Bytes::new();
        self.is_locked = false;
    }

    fn is_expired(&self, now: Timestamp) -> bool {
        self.role.is_none() && self.changed_at.plus_ms(REMOVED_MEMBER_MS) <= now
    }
}

/// A new member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invitation {
    pub house: HouseId,
    /// Becomes the first member if the house has no record yet.
    pub founder: BuyerId,
    pub founder_contact: Bytes,
    pub person: BuyerId,
    /// See [`People::member_revision`].
    pub revision: u64,
    pub role: HouseRole,
    /// See [`Member::events`].
    pub events: Vec<EventId>,
    /// See [`Member::contact`].
    pub contact: Bytes,
    /// Encrypted, see [`crate::Mail`]. Empty: none is sent.
    pub mail: Bytes,
}

impl People {
    /// The members of a house; none if it has no record.
    pub fn members(&self, house: HouseId) -> impl Iterator<Item = (BuyerId, HouseRole, &Member)> {
        let members = self.members.range(all_of(house));
        members.filter_map(|((_, person), member)| Some((*person, member.role?, member)))
    }

    /// The members of all recorded houses, by house and person.
    pub fn all_members(&self) -> impl Iterator<Item = (HouseId, BuyerId, HouseRole, &Member)> {
        let members = self.members.iter();
        members.filter_map(|(&(house, person), it)| Some((house, person, it.role?, it)))
    }

    /// The revision on which the next change of a member is based; 0 for somebody who has never been one.
    pub fn member_revision(&self, house: HouseId, person: BuyerId) -> u64 {
        let known = self.members.get(&(house, person));
        known.map_or(0, |member| member.revision)
    }

    /// The events to which a member is limited; `None` without a limit.
    pub fn member_events(&self, house: HouseId, person: BuyerId) -> Option<&[EventId]> {
        let member = self.members.get(&(house, person))?;
        Some(&member.events[..]).filter(|events| !events.is_empty())
    }

    /// The recorded houses for which a person works, in the order of their invitations.
    pub fn houses_of(&self, person: BuyerId) -> impl Iterator<Item = (HouseId, HouseRole)> {
        let houses = self.memberships(person).filter(|(_, member)| !member.is_locked);
        let mut houses: Vec<_> = houses.collect();
        houses.sort_by_key(|(house, member)| (member.rank, *house));
        houses
            .into_iter()
            .filter_map(|(house, member)| Some((house, member.role?)))
    }

    /// The entries in which a person has a role, locked ones included.
    pub(crate) fn memberships(&self, person: BuyerId) -> impl Iterator<Item = (HouseId, &Member)> {
        let all = (person, HouseId(0))..=(person, HouseId(u128::MAX));
        let houses = self.houses_by_member.range(all);
        houses.filter_map(|(person, house)| Some((*house, self.members.get(&(*house, *person))?)))
    }

    /// The house of an organizer's own events. A founder who has left it gets another one.
    pub fn own_house(&self, organizer: BuyerId) -> HouseId {
        self.own_house_with_number(organizer).0
    }

    /// The same with its position among the houses that the organizer has founded, from 1.
    pub fn own_house_with_number(&self, organizer: BuyerId) -> (HouseId, usize) {
        let (mut house, mut number) = (HouseId(organizer.0), 1);
        while self.is_recorded(house) && self.role_in(house, organizer).is_none() {
            let hash = Sha256::new().chain_update(b"usher next house");
            let hash: [u8; 32] = hash.chain_update(house.0.to_be_bytes()).finalize().into();
            house = HouseId(u128::from_be_bytes(std::array::from_fn(|at| hash[at])));
            number += 1;
        }
        (house, number)
    }

    fn role_in(&self, house: HouseId, person: BuyerId) -> Option<HouseRole> {
        self.members.get(&(house, person))?.role
    }

    fn is_recorded(&self, house: HouseId) -> bool {
        self.members(house).next().is_some()
    }

    /// Whether nobody else could change the house without this person, who may also be alone in it.
    fn is_last(&self, house: HouseId, person: BuyerId) -> bool {
        if !self.is_recorded(house) {
            return self.own_house(person) == house;
        }
        let mut others = self.members(house).filter(|(other, ..)| *other != person);
        !others.any(|(_, role, _)| role == HouseRole::Everything)
    }

    pub(crate) fn invite(&mut self, version: u16, invitation: &Invitation) -> PeopleOutcome {
        let Invitation {
            house, founder, person, ..
        } = *invitation;
        if invitation.events.len() > invitation.role.events_max() {
            return Err(PeopleRejection::TooLarge);
        }
        let has_same_events = self.member_events(house, person).unwrap_or_default() == invitation.events;
        let is_new = !self.is_recorded(house);
        let is_founder = is_new && person == founder;
        let known = self.role_in(house, person);
        let known = known.or(is_founder.then_some(HouseRole::Everything));
        match known {
            Some(role) if role == invitation.role && has_same_events => {
                return Ok(PeopleAcceptance::MembersSaved);
            }
            Some(_) => return Err(PeopleRejection::MemberKnown),
            None if invitation.revision != self.member_revision(house, person) => {
                return Err(PeopleRejection::MemberChanged);
            }
            // The founder has left it a moment ago.
            None if is_new && self.own_house(founder) != house => {
                return Err(PeopleRejection::MemberUnknown);
            }
            None => {}
        }
        let is_counted = version >= INVITATIONS_COUNTED_VERSION;
        if is_counted {
            self.check_invitations(house, person)?;
        } else {
            // Earlier releases do this also if they reject the invitation.
            self.forget_removed(house);
        }
        self.check_room(house, [&invitation.contact, &invitation.founder_contact])?;
        if !invitation.mail.is_empty() {
            let until = self.now.plus_ms(INVITATION_MS);
            self.queue_mail(person, &invitation.mail, until)?;
        }
        self.forget_removed(house);
        let first = is_new.then_some((founder, HouseRole::Everything, &invitation.founder_contact));
        let invited = (person, invitation.role, &invitation.contact);
        for (person, role, contact) in first.into_iter().chain([invited]) {
            let ranks = self.memberships(person).map(|(_, member)| member.rank);
            let rank = ranks.max().unwrap_or(0) + 1;
            self.update_member(house, person, |member| {
                member.role = Some(role);
                member.contact = contact.clone();
                if person == invitation.person {
                    member.events = invitation.events.clone();
                }
                if is_counted {
                    member.rank = rank;
                    member.invitations = member.invitations.saturating_add(1);
                }
            });
        }
        Ok(PeopleAcceptance::MembersSaved)
    }

    /// Limits the mails that a house causes by inviting and removing one address.
    fn check_invitations(&self, house: HouseId, person: BuyerId) -> Result<(), PeopleRejection> {
        let known = self.members.get(&(house, person));
        match known.filter(|member| !member.is_expired(self.now)) {
            Some(member) if usize::from(member.invitations) >= self.limits.invitations_per_member => {
                let retry_at = member.changed_at.plus_ms(REMOVED_MEMBER_MS);
                Err(PeopleRejection::TooManyInvitations { retry_at })
            }
            _ => Ok(()),
        }
    }

    fn check_room(&self, house: HouseId, contacts: [&Bytes; 2]) -> Result<(), PeopleRejection> {
        let is_large = |contact: &&Bytes| contact.len() > PROFILE_BYTES_MAX;
        let entries = || self.members.range(all_of(house));
        let expired = entries().filter(|(_, member)| member.is_expired(self.now));
        let expired = expired.count();
        let with_removed = entries().count() - expired;
        if contacts.iter().any(is_large) {
            Err(PeopleRejection::TooLarge)
        } else if self.members(house).count() >= self.limits.members_per_house
            || with_removed >= self.limits.removed_per_house
        {
            Err(PeopleRejection::MembersMax)
        } else if self.members.len() - expired + 2 > self.limits.house_members {
            Err(PeopleRejection::Full)
        } else {
            Ok(())
        }
    }

    /// Changes the role and the events of a member who is still at `revision`.
    pub(crate) fn change_member(
        &mut self,
        (house, person): (HouseId, BuyerId),
        revision: u64,
        role: HouseRole,
        events: &[EventId],
    ) -> PeopleOutcome {
        if events.len() > role.events_max() {
            return Err(PeopleRejection::TooLarge);
        }
        let has_same_events = self.member_events(house, person).unwrap_or_default() == events;
        let is_last = self.is_last(house, person);
        match self.role_in(house, person) {
            None if is_last => return Err(PeopleRejection::LastMember),
            None => return Err(PeopleRejection::MemberUnknown),
            Some(known) if known == role && has_same_events => {
                return Ok(PeopleAcceptance::MembersSaved);
            }
            Some(_) if revision != self.member_revision(house, person) => {
                return Err(PeopleRejection::MemberChanged);
            }
            Some(_) if is_last => return Err(PeopleRejection::LastMember),
            Some(_) => {}
        }
        self.update_member(house, person, |member| {
            member.role = Some(role);
            member.events = events.to_vec();
        });
        Ok(PeopleAcceptance::MembersSaved)
    }

    /// Removes a member who is still at `revision`, and ends the sessions that only a house gives them.
    pub(crate) fn remove_member(&mut self, house: HouseId, person: BuyerId, revision: u64) -> PeopleOutcome {
        let is_last = self.is_last(house, person);
        match self.role_in(house, person) {
            None if !is_last || self.is_recorded(house) => {
                return Ok(PeopleAcceptance::MembersSaved);
            }
            Some(_) if revision != self.member_revision(house, person) => {
                return Err(PeopleRejection::MemberChanged);
            }
            _ if is_last => return Err(PeopleRejection::LastMember),
            _ => {}
        }
        self.update_member(house, person, Member::remove);
        if self.houses_of(person).next().is_none() {
            self.end_sessions_of(person, |session| session.is_of_house);
        }
        Ok(PeopleAcceptance::MembersSaved)
    }

    /// Whether a membership lets a person sign in with this role.
    pub(crate) fn is_member_with(&self, person: BuyerId, role: StaffRole) -> bool {
        role == StaffRole::Organizer && self.houses_of(person).next().is_some()
    }

    /// The last admin stays a member without a name, so that the house does not lose its events. With `locks`, that
    /// membership is locked: see [`Member::is_locked`].
    pub(crate) fn forget_member(&mut self, person: BuyerId, locks: bool) {
        let houses: Vec<_> = self.memberships(person).map(|(house, _)| house).collect();
        for house in houses {
            let stays = self.is_last(house, person);
            self.update_member(house, person, |member| {
                if stays {
                    member.contact = Bytes::new();
                    member.is_locked |= locks;
                } else {
                    member.remove()
                }
            });
        }
    }

    /// Locks the last admin of a house, who may be its unrecorded founder. Only for a restored state that no node has
    /// yet, because it is no command.
    pub fn lock_admin(&mut self, house: HouseId, person: BuyerId) {
        self.update_member(house, person, |member| {
            member.role = Some(HouseRole::Everything);
            member.is_locked = true;
        });
    }

    /// See [`Member::is_locked`].
    pub fn is_locked_out(&self, house: HouseId, person: BuyerId) -> bool {
        self.members.get(&(house, person)).is_some_and(|it| it.is_locked)
    }

    pub(crate) fn unlock_member(&mut self, person: BuyerId) {
        let locked = self.memberships(person).filter(|(_, member)| member.is_locked);
        let locked: Vec<_> = locked.map(|(house, _)| house).collect();
        for house in locked {
            self.update_member(house, person, |member| member.is_locked = false);
        }
    }

    fn forget_removed(&mut self, house: HouseId) {
        let now = self.now;
        let members = self
            .members
            .extract_if(all_of(house), |_, member| member.is_expired(now));
        drop(members.collect::<Vec<_>>());
    }

    /// Stores the next revision of an entry, or its first one.
    fn update_member(&mut self, house: HouseId, person: BuyerId, change: impl FnOnce(&mut Member)) {
        let mut member = self.members.remove(&(house, person)).unwrap_or_default();
        change(&mut member);
        member.revision += 1;
        member.changed_at = self.now;
        self.insert_member(house, person, member);
    }

    pub(crate) fn insert_member(&mut self, house: HouseId, person: BuyerId, member: Member) {
        match member.role {
            Some(_) => self.houses_by_member.insert((person, house)),
            None => self.houses_by_member.remove(&(person, house)),
        };
        self.members.insert((house, person), member);
    }
}

fn all_of(house: HouseId) -> RangeInclusive<(HouseId, BuyerId)> {
    (house, BuyerId(0))..=(house, BuyerId(u128::MAX))
}
