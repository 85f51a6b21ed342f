//! Standby lists: who gets the seats that become free at a sold-out event, and in which order.
//!
//! The log decides the order. An entry keeps its number until its person leaves, however often a request is repeated.
//! The seats are in the ledger, so an offer has steps. Each leaves a state from which the next leader goes on, and can
//! be repeated:
//!
//! ```text
//! waiting ──OfferStandby──► the order has an id ──OpenOrder──► the ledger holds seats
//!    ▲                              │ there were none                    │ RecordStandby
//!    └────────RecordStandby─────────┘                                    ▼
//!                     gone ◄──RecordStandby (paid, or over)── announced, with a mail
//! ```
//!
//! The store knows people by their hash only, and no entry has other personal data.

use bytes::Bytes;
use ledger::limits::SECTIONS_PER_EVENT_MAX;
use ledger::{BuyerId, EventId, OrderId, Timestamp};

use crate::limits::{MAIL_BYTES_MAX, PERSONS_PER_COMMAND_MAX};
use crate::owners::Record;
use crate::standby_list::{StandbyEntry, StandbyList, StandbyOffer, StandbyRules, StandbyWish};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

/// What became of an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StandbyResult {
    /// The ledger holds the seats.
    Held,
    /// It does not. The person keeps their place.
    Refused,
    /// Nobody has paid in time, or the person did not want the seats.
    Over,
    Bought,
}

/// Somebody who has waited in vain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StandbyEnd {
    pub person: BuyerId,
    /// Encrypted, see [`crate::Mail`]. Empty: none.
    pub mail: Bytes,
}

impl People {
    pub fn standby_list(&self, event: EventId) -> Option<&StandbyList> {
        self.standby.get(&event)
    }

    pub fn standby_lists(&self) -> impl Iterator<Item = (EventId, &StandbyList)> {
        self.standby.iter().map(|(event, list)| (*event, list))
    }

    /// The lists that are not empty.
    pub fn standby_lists_in_use(&self) -> impl Iterator<Item = (EventId, &StandbyList)> {
        let events = self.standby_in_use.iter();
        events.filter_map(|event| Some((*event, self.standby.get(event)?)))
    }

    /// Number of people on all lists.
    pub(crate) fn standby_entries(&self) -> usize {
        let lists = self.standby_lists_in_use();
        lists.map(|(_, list)| list.len()).sum()
    }

    /// Updates the index of lists after people have joined or left this one.
    pub(crate) fn index_standby(&mut self, event: EventId) {
        if self.standby.get(&event).is_none_or(StandbyList::is_empty) {
            self.standby_in_use.remove(&event);
        } else {
            self.standby_in_use.insert(event);
        };
    }

    /// The lists on which somebody is.
    pub fn standby_of(&self, person: BuyerId) -> impl Iterator<Item = (EventId, &StandbyList, &StandbyEntry)> {
        let lists = self.standby_lists_in_use();
        lists.filter_map(move |(event, list)| Some((event, list, list.entry(person)?)))
    }

    /// Adds somebody. Whoever is on the list can change their wish, and keeps their place.
    pub(crate) fn join_standby(&mut self, event: EventId, person: BuyerId, wish: &StandbyWish) -> PeopleOutcome {
        let is_sorted = wish.sections.windows(2).all(|pair| pair[0] < pair[1]);
        if wish.count == 0 || !is_sorted || wish.sections.len() > SECTIONS_PER_EVENT_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let now = self.now;
        let all = self.standby_entries();
        if all >= self.limits.standby && !self.standby.contains_key(&event) {
            return Err(PeopleRejection::StandbyMax);
        }
        let list = self.standby.entry(event).or_default();
        if let Some(known) = list.entry(person) {
            if known.wish == *wish && !known.is_leaving {
                return Ok(PeopleAcceptance::StandbySaved);
            }
            if known.offer.is_some() {
                return Err(PeopleRejection::StandbyOffered);
            }
            let (number, joined_at) = (known.number, known.joined_at);
            list.insert(person, StandbyEntry::new(number, joined_at, wish));
            return Ok(PeopleAcceptance::StandbySaved);
        }
        if list.rules.is_closed {
            return Err(PeopleRejection::StandbyClosed);
        }
        if list.len() >= self.limits.standby_per_event || all >= self.limits.standby {
            return Err(PeopleRejection::StandbyMax);
        }
        let number = list.next;
        list.next += 1;
        list.insert(person, StandbyEntry::new(number, now, wish));
        self.index_standby(event);
        Ok(PeopleAcceptance::StandbySaved)
    }

    pub(crate) fn leave_standby(&mut self, event: EventId, persons: &[BuyerId]) -> PeopleOutcome {
        if persons.len() > PERSONS_PER_COMMAND_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if let Some(list) = self.standby.get_mut(&event) {
            persons.iter().for_each(|person| list.leave(*person));
        }
        self.index_standby(event);
        Ok(PeopleAcceptance::StandbySaved)
    }

    /// Ends the wait of people who have no offer, with one mail to each. Whoever has left before gets none.
    pub(crate) fn end_standby(&mut self, event: EventId, ended: &[StandbyEnd], until: Timestamp) -> PeopleOutcome {
        let is_large = ended.iter().any(|end| end.mail.len() > MAIL_BYTES_MAX);
        if is_large || ended.len() > PERSONS_PER_COMMAND_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if self.mails_waiting() + ended.len() > self.limits.mails {
            return Err(PeopleRejection::Full);
        }
        for StandbyEnd { person, mail } in ended {
            let list = self.standby.get_mut(&event);
            let list = list.filter(|list| {
                let known = list.entry(*person);
                known.is_some_and(|known| known.offer.is_none())
            });
            if let Some(list) = list {
                list.remove(*person);
                self.index_standby(event);
                if !mail.is_empty() {
                    self.queue_mail(*person, mail, until)?;
                }
            }
        }
        Ok(PeopleAcceptance::StandbySaved)
    }

    /// Without rules, the list is forgotten as soon as nobody is on it.
    pub(crate) fn set_standby(
        &mut self,
        event: EventId,
        rules: Option<StandbyRules>,
        expected: Option<StandbyRules>,
    ) -> PeopleOutcome {
        let known = self.standby.get(&event).map(|list| list.rules);
        let known = known.unwrap_or_default();
        // A repeated command finds its own rules.
        if expected.is_some_and(|it| it != known) && rules != Some(known) {
            return Err(PeopleRejection::StandbyChanged);
        }
        match rules {
            Some(rules) => self.standby.entry(event).or_default().rules = rules,
            None if self.standby.get(&event).is_some_and(StandbyList::is_empty) => {
                self.standby.remove(&event);
                self.owners.note_removal(Record::standby_list(event));
            }
            None => {}
        }
        Ok(PeopleAcceptance::StandbySaved)
    }

    /// Names the order that will hold seats for somebody who waits.
    pub(crate) fn offer_standby(
        &mut self,
        event: EventId,
        person: BuyerId,
        order: OrderId,
        until: Timestamp,
    ) -> PeopleOutcome {
        let list = self.standby.get_mut(&event);
        let list = list.ok_or(PeopleRejection::StandbyChanged)?;
        let known = list.entry(person).ok_or(PeopleRejection::StandbyChanged)?;
        match known.offer {
            Some(offer) if offer.order == order => return Ok(PeopleAcceptance::StandbySaved),
            Some(_) => return Err(PeopleRejection::StandbyChanged),
            None if list.rules.is_closed || until <= self.now => {
                return Err(PeopleRejection::StandbyChanged);
            }
            None => {}
        }
        let offer = StandbyOffer {
            order,
            until,
            is_announced: false,
        };
        let entry = StandbyEntry {
            offer: Some(offer),
            ..known.clone()
        };
        list.insert(person, entry);
        Ok(PeopleAcceptance::StandbySaved)
    }

    /// `mail`: to the person, encrypted. It is sent once, with the record that the seats are held. Empty: none.
    pub(crate) fn record_standby(
        &mut self,
        (event, person): (EventId, BuyerId),
        order: OrderId,
        result: StandbyResult,
        mail: &Bytes,
    ) -> PeopleOutcome {
        let known = self.standby.get(&event).and_then(|list| list.entry(person));
        let mut entry = known.ok_or(PeopleRejection::StandbyChanged)?.clone();
        let offer = entry.offer.as_mut().filter(|offer| offer.order == order);
        let offer = offer.ok_or(PeopleRejection::StandbyChanged)?;
        let is_new = !std::mem::replace(&mut offer.is_announced, true);
        let until = offer.until;
        // Seats that are held cannot be refused: the answer belongs to another try.
        if result == StandbyResult::Refused && !is_new {
            return Err(PeopleRejection::StandbyChanged);
        }
        if result == StandbyResult::Held && is_new && !entry.is_leaving && !mail.is_empty() {
            self.queue_mail(person, mail, until)?;
        }
        let list = self.standby.entry(event).or_default();
        match result {
            StandbyResult::Held => {
                list.offers = list.offers.saturating_add(is_new.into());
                list.insert(person, entry);
            }
            StandbyResult::Refused if !entry.is_leaving => {
                list.insert(person, StandbyEntry { offer: None, ..entry });
            }
            StandbyResult::Refused | StandbyResult::Over => {
                list.remove(person);
            }
            StandbyResult::Bought => {
                list.sold = list.sold.saturating_add(entry.wish.count.into());
                list.remove(person);
            }
        }
        self.index_standby(event);
        Ok(PeopleAcceptance::StandbySaved)
    }

    pub(crate) fn forget_standby_of(&mut self, person: BuyerId) {
        let events: Vec<EventId> = self.standby_of(person).map(|(event, ..)| event).collect();
        for event in events {
            if let Some(list) = self.standby.get_mut(&event) {
                list.leave(person);
            }
            self.index_standby(event);
        }
    }
}

impl StandbyEntry {
    fn new(number: u64, joined_at: Timestamp, wish: &StandbyWish) -> Self {
        Self {
            number,
            joined_at,
            wish: wish.clone(),
            offer: None,
            is_leaving: false,
        }
    }
}
