//! The outbox of mails. The leader of the group sends them and reports what it has finished, so a mail is sent at least
//! once, also if the leader changes. Repetitions have the same `Message-ID`.

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};

use crate::limits::MAIL_BYTES_MAX;
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mail {
    /// The recipient. The mail is deleted if the person is erased before it is sent.
    pub person: BuyerId,
    /// Address, subject and text, encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
    /// The mail is of no use after this time, and is deleted.
    pub until: Timestamp,
}

impl People {
    /// The mails to be sent, in the order of their numbers.
    pub fn mails(&self) -> impl DoubleEndedIterator<Item = (u64, &Mail)> {
        self.mails.iter().map(|(number, mail)| (*number, mail))
    }

    /// The numbers of the mails of each house, and of those without one. The newest are first: a person who has just asked is waiting,
    /// and an older code may be too late anyway.
    pub fn mail_queues(&self) -> impl Iterator<Item = impl Iterator<Item = u64>> {
        let queues = self.owners.queues(Store::Mails);
        queues.map(|queue| queue.iter().rev().map(|record| record.number))
    }

    /// `None` when it was finished or has become useless.
    pub fn mail(&self, number: u64) -> Option<&Mail> {
        self.mails.get(&number)
    }

    /// Numbers of the mails that wait to be sent to a person.
    pub fn mails_to(&self, person: BuyerId) -> impl Iterator<Item = u64> {
        let mails = self.mails_by_person.range((person, 0)..=(person, u64::MAX));
        mails.map(|(_, number)| *number)
    }

    pub fn mails_waiting(&self) -> usize {
        self.mails.len()
    }

    pub(crate) fn queue_mail(
        &mut self,
        person: BuyerId,
        content: &Bytes,
        until: Timestamp,
    ) -> Result<(), PeopleRejection> {
        if content.len() > MAIL_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        if self.mails.len() >= self.limits.mails {
            return Err(PeopleRejection::Full);
        }
        let mail = Mail {
            person,
            content: content.clone(),
            until,
        };
        self.insert_mail(self.next_mail, mail);
        self.next_mail += 1;
        Ok(())
    }

    pub(crate) fn insert_mail(&mut self, number: u64, mail: Mail) {
        self.mails_by_end.insert((mail.until, number));
        self.mails_by_person.insert((mail.person, number));
        self.mails.insert(number, mail);
        self.owners.enqueue(Record::mail(number));
    }

    pub(crate) fn remove_mail(&mut self, number: u64) {
        if let Some(mail) = self.mails.remove(&number) {
            self.mails_by_end.remove(&(mail.until, number));
            self.mails_by_person.remove(&(mail.person, number));
            self.owners.note_removal(Record::mail(number));
        }
    }

    pub(crate) fn forget_mails_to(&mut self, person: BuyerId) {
        let numbers: Vec<u64> = self.mails_to(person).collect();
        for number in numbers {
            self.remove_mail(number);
        }
    }

    pub(crate) fn finish_mails(&mut self, numbers: &[u64]) -> PeopleOutcome {
        numbers.iter().for_each(|number| self.remove_mail(*number));
        Ok(PeopleAcceptance::MailsFinished)
    }
}
