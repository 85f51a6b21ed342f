//! The copy of the store from which a snapshot is written (ADR 0095).

use std::collections::BTreeSet;

use bytes::Bytes;

use crate::People;
use crate::owners::Owners;

/// A copy that shares the memory of the tables, without the separate indexes, which no snapshot contains. It can only
/// be encoded.
pub struct FrozenPeople(People);

impl FrozenPeople {
    pub fn of(people: &People) -> Self {
        let mut owners = Owners::default();
        owners.houses.clone_from(&people.owners.houses);
        Self(People {
            now: people.now,
            limits: people.limits,
            persons: people.persons.clone(),
            erased: people.erased.clone(),
            expiry_paused_until: people.expiry_paused_until,
            activity_since: people.activity_since,
            activity: people.activity.clone(),
            sign_ins: people.sign_ins.clone(),
            sessions: people.sessions.clone(),
            mails: people.mails.clone(),
            answers: people.answers.clone(),
            customers: people.customers.clone(),
            letters: people.letters.clone(),
            members: people.members.clone(),
            invoice_addresses: people.invoice_addresses.clone(),
            standby: people.standby.clone(),
            order_files: people.order_files.clone(),
            order_reviews: people.order_reviews.clone(),
            reminders: people.reminders.clone(),
            wallet_passes: people.wallet_passes.clone(),
            bank_records: people.bank_records.clone(),
            consents: people.consents.clone(),
            pending_consents: people.pending_consents.clone(),
            next_mail: people.next_mail,
            mail_time_ms: people.mail_time_ms,
            owners,
            // Indexes and counts.
            wrong_codes: 0,
            reminders_waiting: BTreeSet::new(),
            reminders_by_person: BTreeSet::new(),
            letters_unsent: BTreeSet::new(),
            standby_in_use: BTreeSet::new(),
            answers_by_end: BTreeSet::new(),
            letters_by_end: BTreeSet::new(),
            invoice_addresses_by_end: BTreeSet::new(),
            order_files_by_end: BTreeSet::new(),
            order_reviews_by_end: BTreeSet::new(),
            wallet_passes_by_person: BTreeSet::new(),
            wallet_passes_by_end: BTreeSet::new(),
            erased_by_time: BTreeSet::new(),
            houses_by_member: BTreeSet::new(),
        })
    }

    /// See [`super::parts`].
    pub fn parts(&self) -> impl Iterator<Item = Bytes> + Send + '_ {
        super::parts(&self.0)
    }
}
