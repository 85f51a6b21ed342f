//! The share of a house in each table whose records a house or its events cause (ADR 0126).

use std::collections::BTreeMap;

use ledger::{BuyerId, EventId, OrderId, TicketId, Timestamp};

use crate::owners::{Owners, Record, Store};
use crate::shares::Usage;
use crate::{HouseId, LetterId, People, PeopleCommand, PeopleOutcome, PeopleRejection, Reminder, WalletDeviceId};

impl People {
    /// Handles [`PeopleCommand::ForHouse`].
    pub(crate) fn decide_for_house(
        &mut self,
        at: Timestamp,
        version: u16,
        house: HouseId,
        command: &PeopleCommand,
    ) -> PeopleOutcome {
        let written = self.written_by(command);
        for &(record, added) in &written {
            if added > 0 && !self.has_share(house, record.store, added) {
                return Err(match record.store {
                    Store::StandbyEntries => PeopleRejection::StandbyMax,
                    _ => PeopleRejection::Full,
                });
            }
        }
        let first_mail = self.next_mail;
        let acceptance = self.decide(at, version, command)?;
        let mails = (first_mail..self.next_mail).map(Record::mail);
        for record in written.into_iter().map(|(record, _)| record).chain(mails) {
            if self.has_record(record) {
                self.owners.assign(record, house);
            }
        }
        Ok(acceptance)
    }

    /// Ends every command: a record that it has deleted no longer counts for its house.
    pub(crate) fn release_removed(&mut self) {
        for record in std::mem::take(&mut self.owners.removed) {
            if !self.has_record(record) {
                self.owners.release(record);
            }
        }
    }

    /// The records that a command may write, each with what it adds to its table.
    fn written_by(&self, command: &PeopleCommand) -> Vec<(Record, usize)> {
        let one = |record| (record, usize::from(!self.has_record(record)));
        let of_order = |store, person: &BuyerId, order: &OrderId| vec![one(Record::of_order(store, (*person, *order)))];
        match command {
            PeopleCommand::SetCustomer { person, order, .. } => of_order(Store::Customers, person, order),
            PeopleCommand::SetAnswers { person, order, .. } => of_order(Store::Answers, person, order),
            PeopleCommand::SetInvoiceAddress { person, order, .. } => of_order(Store::InvoiceAddresses, person, order),
            PeopleCommand::AddNote { person, order, .. }
            | PeopleCommand::SetMailTo { person, order, .. }
            | PeopleCommand::PrintTickets { person, order, .. }
            | PeopleCommand::AddProForma { person, order, .. } => of_order(Store::OrderFiles, person, order),
            PeopleCommand::CopyOrderFile { person, from, to, .. } if self.order_file(*person, *from).is_some() => {
                of_order(Store::OrderFiles, person, to)
            }
            PeopleCommand::Remind(reminder) => vec![one(Record::reminder(*reminder))],
            &PeopleCommand::ReviewOrder {
                person,
                order,
                delivery,
                ..
            } => {
                let mail = delivery.map(|at| Record::reminder(Reminder { at, person, order }));
                let records = mail.into_iter().chain([Record::review(order)]);
                records.map(one).collect()
            }
            PeopleCommand::AddWalletPass { device, ticket, .. } => {
                vec![one(Record::wallet_pass(*device, *ticket))]
            }
            PeopleCommand::GiveConsent { house, person, .. } => {
                vec![one(Record::consent((*house, *person)))]
            }
            PeopleCommand::SendMail { .. } | PeopleCommand::Invite(_) => {
                vec![one(Record::mail(self.next_mail))]
            }
            PeopleCommand::WriteLetter(part) if self.letter(part.letter).is_none_or(|it| !it.is_complete) => {
                let mails = (Record::letter_mails(part.letter), part.persons.len());
                vec![one(Record::letter(part.letter)), mails]
            }
            PeopleCommand::SaveBankRecords { records } => {
                let records = records.iter().map(|it| Record::bank_record(it.key()));
                let new: Vec<_> = records.filter(|it| !self.has_record(*it)).collect();
                // One check of the share covers all of them.
                let added = std::iter::once(new.len()).chain(std::iter::repeat(0));
                new.into_iter().zip(added).collect()
            }
            PeopleCommand::JoinStandby { event, person, .. } => {
                let entry = self.standby_list(*event).and_then(|it| it.entry(*person));
                vec![(Record::standby_list(*event), usize::from(entry.is_none()))]
            }
            _ => Vec::new(),
        }
    }

    fn has_record(&self, record: Record) -> bool {
        let Record { first, second, .. } = record;
        let of_order = &(BuyerId(first), OrderId(second));
        match record.store {
            Store::Customers => self.customers.contains_key(of_order),
            Store::Answers => self.answers.contains_key(of_order),
            Store::InvoiceAddresses => self.invoice_addresses.contains_key(of_order),
            Store::OrderFiles => self.order_files.contains_key(of_order),
            Store::OrderReviews => self.order_reviews.contains_key(&OrderId(first)),
            Store::Reminders => self.reminders.contains_key(&record.to_reminder()),
            Store::WalletPasses => {
                let key = (WalletDeviceId(first), TicketId(second));
                self.wallet_passes.contains_key(&key)
            }
            Store::BankRecords => self.bank_records.contains_key(&(HouseId(first), second)),
            Store::Consents => self.consents.contains_key(&(HouseId(first), BuyerId(second))),
            Store::Mails => self.mails.contains_key(&record.number),
            Store::Letters | Store::LetterMails => self.letters.contains_key(&LetterId(first)),
            Store::StandbyEntries => self.standby.contains_key(&EventId(first)),
        }
    }

    fn has_share(&self, house: HouseId, store: Store, added: usize) -> bool {
        let (total, size) = self.total_and_size(store);
        let total = total + added;
        let allows = |own| Usage { own, total }.is_within_share(size);
        // The houses are counted only when a table is nearly full.
        allows(total) || allows(self.use_by_house(store).get(&house).unwrap_or(&0) + added)
    }

    pub(crate) fn total_and_size(&self, store: Store) -> (usize, usize) {
        let limits = &self.limits;
        match store {
            Store::Customers => (self.customers.len(), limits.customers),
            Store::Answers => (self.answers.len(), limits.answered_orders),
            Store::InvoiceAddresses => (self.invoice_addresses.len(), limits.invoice_addresses),
            Store::OrderFiles => (self.order_files.len(), limits.order_files),
            Store::OrderReviews => (self.order_reviews.len(), limits.order_reviews),
            Store::Reminders => (self.reminders.len(), limits.reminders),
            Store::WalletPasses => (self.wallet_passes.len(), limits.wallet_passes),
            Store::BankRecords => (self.bank_records.len(), limits.bank_records),
            Store::Consents => (self.consents.len(), limits.consents),
            Store::Mails => (self.mails.len(), limits.mails),
            Store::Letters => (self.letters.len(), limits.letters),
            Store::LetterMails => (self.letter_mails_waiting(), limits.letters_waiting),
            Store::StandbyEntries => (self.standby_entries(), limits.standby),
        }
    }

    pub(crate) fn use_by_house(&self, store: Store) -> BTreeMap<HouseId, usize> {
        let mut uses = BTreeMap::new();
        let mut add = |record, count| {
            if let Some(house) = self.owners.house(record) {
                *uses.entry(house).or_default() += count;
            }
        };
        match store {
            Store::LetterMails => {
                for (id, letter) in self.unsent_letters() {
                    add(Record::letter_mails(id), letter.due.len());
                }
            }
            Store::StandbyEntries => {
                for (event, list) in self.standby_lists_in_use() {
                    add(Record::standby_list(event), list.len());
                }
            }
            _ => uses.extend(self.owners.counts(store)),
        }
        uses
    }

    /// Whether only existing records have a house, and the counts and queues follow from them.
    pub(crate) fn are_owners_consistent(&self) -> bool {
        let mut rebuilt = Owners::default();
        let mails = self.mails().filter(|(_, mail)| mail.code.is_none());
        let mails = mails.map(|(number, _)| Record::mail(number));
        let reminders = self.reminders_waiting.iter().copied().map(Record::reminder);
        for record in mails.chain(reminders) {
            rebuilt.enqueue(record);
        }
        for (&record, &house) in self.owners.houses.iter() {
            if self.has_record(record) {
                rebuilt.assign(record, house);
            }
        }
        rebuilt == self.owners
    }
}
