//! The outbox of mails. The leader of the group sends them and reports what it has finished, so a mail is sent at least
//! once, also if the leader changes. Repetitions have the same `Message-ID`.

use bytes::Bytes;
use ledger::{BuyerId, Timestamp};

use crate::limits::MAIL_BYTES_MAX;
use crate::owners::{Record, Store};
use crate::state::BY_PERSON;
use crate::table::Row;
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection, SignInId};

/// The third of a mail's [`Row::INDEXES`].
const BY_PRIORITY: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodePriority {
    /// The person cannot continue without the code.
    Ordinary,
    /// The person verifies their address early. The code is sent only when no ordinary one waits.
    Last,
}

impl CodePriority {
    /// The use of a limit from which on such codes are refused. Ordinary codes always have half of it for themselves.
    pub fn part_of(self, limit: usize) -> usize {
        match self {
            Self::Ordinary => limit,
            Self::Last => limit.div_ceil(2),
        }
    }
}

/// The code in a mail that is written when it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueuedCode {
    pub sign_in: SignInId,
    pub priority: CodePriority,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mail {
    /// The recipient. The mail is deleted if the person is erased before it is sent.
    pub person: BuyerId,
    /// Address, subject and text, encrypted by [`crate::secrets::PeopleSecrets::seal`]. With `code`, only what its
    /// sign-in lacks.
    pub content: Bytes,
    /// The mail is of no use after this time, and is deleted.
    pub until: Timestamp,
    /// `None` for other mails, and for codes from before cluster version 6.
    pub code: Option<QueuedCode>,
}

impl Row for Mail {
    const INDEXES: &'static [fn(&Self) -> u128] = &[
        |it| it.person.0,
        |it| it.until.0.into(),
        |it| it.code.map_or(u128::MAX, |code| code.priority as u128),
    ];
}

impl People {
    /// The mails to be sent, in the order of their numbers.
    pub fn mails(&self) -> impl DoubleEndedIterator<Item = (u64, &Mail)> {
        self.mails.iter().map(|(number, mail)| (*number, mail))
    }

    /// The numbers of the mails of each house, and of those without one, except [`Self::codes`]. The newest are first:
    /// a person who has just asked is waiting.
    pub fn mail_queues(&self) -> impl Iterator<Item = impl Iterator<Item = u64>> {
        let queues = self.owners.queues(Store::Mails);
        queues.map(|queue| queue.iter().rev().map(|record| record.number))
    }

    /// The numbers of the mails with a [`Mail::code`] of this priority, oldest first.
    pub fn codes(&self, priority: CodePriority) -> impl Iterator<Item = u64> {
        let mails = self.mails.with(BY_PRIORITY, priority as u128);
        mails.map(|(number, _)| *number)
    }

    /// The length of [`Self::codes`].
    pub fn codes_waiting(&self, priority: CodePriority) -> usize {
        self.mails.count_with(BY_PRIORITY, priority as u128)
    }

    /// When the ordinary code at the head of the queue was requested. The `postponed` oldest codes do not count,
    /// nor do those that most later mails have overtaken: they wait for a retry because of their own address.
    pub fn codes_waiting_since(&self, postponed: usize) -> Option<Timestamp> {
        let waiting = self.codes_waiting(CodePriority::Ordinary) as u64;
        let codes = self.codes(CodePriority::Ordinary).zip((1..=waiting).rev());
        let mut codes = codes.skip(postponed);
        let (head, _) = codes.find(|(number, left)| 2 * left >= self.next_mail - number)?;
        Some(self.sign_in(self.mail(head)?.code?.sign_in)?.requested_at)
    }

    /// How long the mail server has lately taken for a code. It is in the state so that every node can estimate waits.
    pub fn mail_time_ms(&self) -> Option<u32> {
        Some(self.mail_time_ms).filter(|ms| *ms > 0)
    }

    /// `None` when it was finished or has become useless.
    pub fn mail(&self, number: u64) -> Option<&Mail> {
        self.mails.get(&number)
    }

    /// Numbers of the mails that wait to be sent to a person.
    pub fn mails_to(&self, person: BuyerId) -> impl Iterator<Item = u64> {
        let mails = self.mails.with(BY_PERSON, person.0);
        mails.map(|(number, _)| *number)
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
        self.push_mail(Mail {
            person,
            content: content.clone(),
            until,
            code: None,
        });
        Ok(())
    }

    /// The caller has checked the limits.
    pub(crate) fn push_mail(&mut self, mail: Mail) {
        self.insert_mail(self.next_mail, mail);
        self.next_mail += 1;
    }

    pub(crate) fn insert_mail(&mut self, number: u64, mail: Mail) {
        if mail.code.is_none() {
            self.owners.enqueue(Record::mail(number));
        }
        self.mails.insert(number, mail);
    }

    pub(crate) fn remove_mail(&mut self, number: u64) {
        if self.mails.remove(&number).is_some() {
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
