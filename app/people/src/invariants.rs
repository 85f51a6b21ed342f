//! Invariants of the people's store. They hold after every command at every cluster version; checking them reads the
//! whole store.

use std::collections::BTreeSet;

use crate::limits::{CODE_TRIES, REMOVED_PASSKEYS_MAX};
use crate::{HouseRole, People, StandbyList};

type Checked = Result<(), &'static str>;

fn require(holds: bool, invariant: &'static str) -> Checked {
    holds.then_some(()).ok_or(invariant)
}

/// Whether `index` contains exactly these keys.
fn is_index<K: Ord>(index: &BTreeSet<K>, keys: impl Iterator<Item = K>) -> bool {
    *index == keys.collect::<BTreeSet<K>>()
}

impl People {
    /// # Errors
    /// The first invariant that does not hold.
    pub fn check_invariants(&self) -> Result<(), &'static str> {
        self.check_indexes()?;
        self.check_totals()?;
        self.check_accounts()?;
        self.check_houses()?;
        self.standby.values().try_for_each(|list| self.check_standby(list))
    }

    fn check_indexes(&self) -> Checked {
        let (addresses, passes) = (self.invoice_addresses.iter(), self.wallet_passes.iter());
        let members = self.members.iter().filter(|(_, member)| member.role.is_some());
        let waiting = self.reminders.iter().filter(|(_, finished)| !**finished);
        let unsent = self.letters.iter().filter(|(_, it)| !it.due.is_empty());
        let in_use = self.standby.iter().filter(|(_, list)| !list.is_empty());
        let indexes = [
            self.sign_ins.is_consistent(),
            self.sessions.is_consistent(),
            self.mails.is_consistent(),
            self.bank_records.is_consistent(),
            self.consents.is_consistent(),
            self.pending_consents.is_consistent(),
            is_index(&self.reminders_waiting, waiting.map(|(it, _)| *it)),
            is_index(
                &self.reminders_by_person,
                self.reminders.keys().map(|it| (it.person, *it)),
            ),
            is_index(&self.letters_unsent, unsent.map(|(id, _)| *id)),
            is_index(&self.standby_in_use, in_use.map(|(event, _)| *event)),
            is_index(
                &self.answers_by_end,
                self.answers.iter().map(|(key, it)| (it.until, key.0, key.1)),
            ),
            is_index(
                &self.letters_by_end,
                self.letters.iter().map(|(id, it)| (it.until, *id)),
            ),
            is_index(
                &self.invoice_addresses_by_end,
                addresses.map(|(key, it)| (it.until, key.0, key.1)),
            ),
            is_index(
                &self.order_files_by_end,
                self.order_files.iter().map(|(key, it)| (it.until, key.0, key.1)),
            ),
            is_index(
                &self.order_reviews_by_end,
                self.order_reviews.iter().map(|(id, it)| (it.until, *id)),
            ),
            is_index(
                &self.wallet_passes_by_person,
                passes.clone().map(|(key, it)| (it.person, key.0, key.1)),
            ),
            is_index(
                &self.wallet_passes_by_end,
                passes.map(|(key, it)| (it.until, key.0, key.1)),
            ),
            is_index(&self.erased_by_time, self.erased.iter().map(|(id, at)| (*at, *id))),
            is_index(&self.houses_by_member, members.map(|(key, _)| (key.1, key.0))),
        ];
        require(!indexes.contains(&false), "every index matches its records")?;
        require(
            self.are_owners_consistent(),
            "the shares of houses count existing records",
        )?;
        let wrong = self
            .sign_ins
            .values()
            .map(|it| usize::from(CODE_TRIES.saturating_sub(it.tries_left)));
        require(
            self.wrong_codes == wrong.sum::<usize>(),
            "wrong codes are the tries that sign-ins have lost",
        )?;
        let last_mail = self.mails.iter().next_back();
        require(
            last_mail.is_none_or(|(number, _)| *number < self.next_mail),
            "no number of a mail is used twice",
        )
    }

    /// Sessions have no total here: a person at their own limit can always replace one, and the ended one stays known.
    fn check_totals(&self) -> Checked {
        let limits = &self.limits;
        let waiting: usize = self.letters.values().map(|letter| letter.due.len()).sum();
        let standby: usize = self.standby.values().map(StandbyList::len).sum();
        let totals = [
            (self.persons.len(), limits.persons),
            (self.sign_ins.len(), limits.sign_ins),
            (self.mails.len(), limits.mails),
            (self.answers.len(), limits.answered_orders),
            (self.customers.len(), limits.customers),
            (self.letters.len(), limits.letters),
            (waiting, limits.letters_waiting),
            (self.members.len(), limits.house_members),
            (self.invoice_addresses.len(), limits.invoice_addresses),
            (standby, limits.standby),
            (self.order_files.len(), limits.order_files),
            (self.order_reviews.len(), limits.order_reviews),
            (self.bank_records.len(), limits.bank_records),
            (self.consents.len(), limits.consents),
            (self.pending_consents.len(), limits.consents),
            (self.reminders.len(), limits.reminders),
            (self.wallet_passes.len(), limits.wallet_passes),
        ];
        require(
            totals.iter().all(|(count, max)| count <= max),
            "no total exceeds its limit",
        )?;
        let mut files = self.order_files.values();
        let fit = files.all(|file| {
            file.notes.len() <= limits.notes_per_order
                && file.printed.len() <= limits.printed
                && file.pro_formas.len() <= self.pro_formas_max()
        });
        require(fit, "notes and printed tickets of an order are within their limits")
    }

    fn check_accounts(&self) -> Checked {
        for (id, person) in self.persons.iter() {
            let passkeys: BTreeSet<_> = person.passkeys.iter().map(|passkey| &passkey.id).collect();
            require(
                passkeys.len() == person.passkeys.len(),
                "the passkeys of a person have different ids",
            )?;
            let fit = passkeys.len() <= self.limits.passkeys_per_person
                && person.removed_passkeys.len() <= REMOVED_PASSKEYS_MAX
                && self.sessions_of(*id).count() <= self.limits.sessions_per_person;
            require(fit, "passkeys and sessions of a person are within their limits")?;
        }
        for (id, activity) in self.activity.iter() {
            let has_data = self.persons.contains_key(id) || self.first_customer_from(*id) == Some(*id);
            require(
                has_data && activity.at <= self.now,
                "an activity is in the past, and belongs to a profile or a customer",
            )?;
        }
        require(
            self.consents
                .keys()
                .all(|(_, person)| self.persons.contains_key(person)),
            "a consent belongs to a profile",
        )?;
        require(
            self.pending_consents().all(|it| self.persons.contains_key(&it.person)),
            "a pending consent belongs to a profile",
        )?;
        let mut challenges = BTreeSet::new();
        for session in self.sessions.values() {
            let is_live = session.until > self.now;
            require(
                !is_live || self.persons.contains_key(&session.person),
                "a live session has a person",
            )?;
            if session.challenge != 0 {
                require(
                    challenges.insert((session.person, session.challenge)),
                    "a challenge starts one session",
                )?;
            }
        }
        Ok(())
    }

    fn check_houses(&self) -> Checked {
        for ((house, _), member) in &self.members {
            let is_clean = member.role.is_some() || (member.contact.is_empty() && !member.is_locked);
            require(is_clean, "a removed member has neither a contact nor a lock")?;
            require(
                member.events.len() <= member.role.map_or(0, HouseRole::events_max),
                "the events of a member are within the role's limit",
            )?;
            let roles: Vec<HouseRole> = self.members(*house).map(|(_, role, _)| role).collect();
            require(roles.contains(&HouseRole::Everything), "a recorded house has an admin")?;
            require(
                roles.len() <= self.limits.members_per_house,
                "the members of a house are within their limit",
            )?;
        }
        Ok(())
    }

    fn check_standby(&self, list: &StandbyList) -> Checked {
        require(
            list.len() <= self.limits.standby_per_event,
            "a waiting list is within its limit",
        )?;
        let numbers: BTreeSet<u64> = list.entries().map(|(_, entry)| entry.number).collect();
        let are_unique = numbers.len() == list.len() && numbers.last().is_none_or(|last| *last < list.next);
        require(are_unique, "no position on a waiting list is given twice")?;
        let waiting: usize = list.wishes().map(|(_, count)| count).sum();
        require(
            waiting + list.offered().count() == list.len(),
            "a person on a waiting list either waits or has an offer",
        )?;
        let mut entries = list.entries();
        let are_offered = entries.all(|(_, entry)| !entry.is_leaving || entry.offer.is_some());
        require(
            are_offered,
            "a person who has left stays on a waiting list only for an offer",
        )
    }
}
