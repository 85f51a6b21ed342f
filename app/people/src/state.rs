//! The state, its only entrance [`People::apply`], and the removal of what has expired.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use ledger::{BuyerId, EventId, OrderId, TicketId, Timestamp};

use crate::limits::{CODES_WINDOW_MS, ENDED_SESSION_MS, ERASURE_LISTED_MS, EXPIRED_PER_FURTHER_COMMAND_MAX, Limits};
use crate::owners::Owners;
use crate::table::{Row, Table};
use crate::{
    Activity, Answers, BankRecord, CODE_QUEUE_VERSION, Consent, HouseId, InvoiceAddress, Letter, LetterId, Mail,
    Member, OrderFile, OrderReview, PendingConsent, PeopleAcceptance, PeopleCommand, PeopleOutcome, Person, Reminder,
    Session, SessionId, SignIn, SignInId, StandbyList, WalletDeviceId, WalletPass,
};

/// The indexes of sign-ins, sessions, mails, bank records and consents, as places in [`Row::INDEXES`].
pub(crate) const BY_PERSON: usize = 0;
pub(crate) const BY_EXPIRY: usize = 1;

impl Row for Activity {}
impl Row for Answers {}
impl Row for bool {}
impl Row for Bytes {}
impl Row for HouseId {}
impl Row for InvoiceAddress {}
impl Row for OrderFile {}
impl Row for OrderReview {}
impl Row for Person {}
impl Row for Timestamp {}
impl Row for WalletPass {}

/// Everything that the cluster stores about people.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct People {
    /// The highest time stamp of all applied entries since the last reset of the clock.
    pub(crate) now: Timestamp,
    /// Not part of snapshots.
    pub(crate) limits: Limits,
    pub(crate) persons: Table<BuyerId, Person>,
    pub(crate) erased: Table<BuyerId, Timestamp>,
    /// See [`PeopleCommand::PauseExpiry`]; 0 if there was none.
    pub(crate) expiry_paused_until: Timestamp,
    /// Time of the first command at [`crate::RETENTION_VERSION`]; 0 before it.
    pub(crate) activity_since: Timestamp,
    /// Of the people who were active since then.
    pub(crate) activity: Table<BuyerId, Activity>,
    pub(crate) sign_ins: Table<SignInId, SignIn>,
    pub(crate) sessions: Table<SessionId, Session>,
    pub(crate) mails: Table<u64, Mail>,
    /// By buyer and order.
    pub(crate) answers: Table<(BuyerId, OrderId), Answers>,
    /// Encrypted profiles that box offices have entered, by person and order. Empty after the person's erasure.
    pub(crate) customers: Table<(BuyerId, OrderId), Bytes>,
    pub(crate) letters: BTreeMap<LetterId, Letter>,
    /// By house and person.
    pub(crate) members: BTreeMap<(HouseId, BuyerId), Member>,
    /// By buyer and order.
    pub(crate) invoice_addresses: Table<(BuyerId, OrderId), InvoiceAddress>,
    pub(crate) standby: BTreeMap<EventId, StandbyList>,
    /// By buyer and order.
    pub(crate) order_files: Table<(BuyerId, OrderId), OrderFile>,
    pub(crate) order_reviews: Table<OrderId, OrderReview>,
    /// Whether each was finished.
    pub(crate) reminders: Table<Reminder, bool>,
    pub(crate) wallet_passes: Table<(WalletDeviceId, TicketId), WalletPass>,
    pub(crate) bank_records: Table<(HouseId, u128), BankRecord>,
    pub(crate) consents: Table<(HouseId, BuyerId), Consent>,
    /// By buyer and order.
    pub(crate) pending_consents: Table<(BuyerId, OrderId), PendingConsent>,
    /// Numbers of mails are never used twice.
    pub(crate) next_mail: u64,
    /// See [`Self::mail_time_ms`]; 0 if it is not known.
    pub(crate) mail_time_ms: u32,
    pub(crate) owners: Owners,
    // Indexes of the maps above.
    /// Wrong codes that were entered for the sign-ins.
    pub(crate) wrong_codes: usize,
    /// Reminders that were not finished.
    pub(crate) reminders_waiting: BTreeSet<Reminder>,
    pub(crate) reminders_by_person: BTreeSet<(BuyerId, Reminder)>,
    /// Letters with recipients whose mail was not sent yet.
    pub(crate) letters_unsent: BTreeSet<LetterId>,
    /// Standby lists that are not empty.
    pub(crate) standby_in_use: BTreeSet<EventId>,
    pub(crate) answers_by_end: BTreeSet<(Timestamp, BuyerId, OrderId)>,
    pub(crate) letters_by_end: BTreeSet<(Timestamp, LetterId)>,
    pub(crate) invoice_addresses_by_end: BTreeSet<(Timestamp, BuyerId, OrderId)>,
    pub(crate) order_files_by_end: BTreeSet<(Timestamp, BuyerId, OrderId)>,
    pub(crate) order_reviews_by_end: BTreeSet<(Timestamp, OrderId)>,
    pub(crate) wallet_passes_by_person: BTreeSet<(BuyerId, WalletDeviceId, TicketId)>,
    pub(crate) wallet_passes_by_end: BTreeSet<(Timestamp, WalletDeviceId, TicketId)>,
    pub(crate) erased_by_time: BTreeSet<(Timestamp, BuyerId)>,
    pub(crate) houses_by_member: BTreeSet<(BuyerId, HouseId)>,
}

impl People {
    /// The same store with other limits, for tests.
    #[must_use]
    pub fn with_limits(self, limits: Limits) -> Self {
        Self { limits, ..self }
    }

    /// Applies a command of a log entry with the time stamp `at`. `version` is the cluster version at that entry (ADR
    /// 0015).
    ///
    /// No command panics. A rejected one changes nothing, except that time passes and a wrong code counts.
    pub fn apply(&mut self, at: Timestamp, version: u16, command: &PeopleCommand) -> PeopleOutcome {
        // The commands of an entry have the same time, and there can be thousands.
        let expired_max = if at <= self.now && version >= CODE_QUEUE_VERSION {
            EXPIRED_PER_FURTHER_COMMAND_MAX
        } else {
            usize::MAX
        };
        self.now = self.now.max(at);
        self.begin_recording_activity(version);
        if !matches!(command, PeopleCommand::PauseExpiry) {
            self.remove_expired(expired_max.min(self.limits.expired_per_command));
        }
        let outcome = self.decide(at, version, command);
        self.release_removed();
        outcome
    }

    pub(crate) fn decide(&mut self, at: Timestamp, version: u16, command: &PeopleCommand) -> PeopleOutcome {
        match command {
            PeopleCommand::RequestCode {
                sign_in,
                person,
                profile,
                mail,
                network,
                digits,
                priority,
            } => {
                let asked = SignIn::new(*person, profile, self.now, *network, *digits);
                self.request_code(version, *sign_in, asked, mail, *priority)
            }
            PeopleCommand::EnterCode {
                sign_in,
                is_right,
                session,
            } => self.enter_code(version, *sign_in, *is_right, *session),
            PeopleCommand::StartSession {
                person,
                profile,
                session,
            } => self.start_session(*person, profile[..].into(), *session, None),
            PeopleCommand::EndSession { session } => {
                self.end_session(*session);
                Ok(PeopleAcceptance::SessionsEnded)
            }
            PeopleCommand::EndSessions { person } => {
                self.end_sessions_of(*person, |_| true);
                Ok(PeopleAcceptance::SessionsEnded)
            }
            PeopleCommand::SetProfile { person, profile } => self.set_profile(version, *person, profile),
            PeopleCommand::AddPerson { person, profile } => self.add_person(version, *person, profile),
            PeopleCommand::SetCustomer { person, order, profile } => self.set_customer((*person, *order), profile),
            PeopleCommand::EraseCustomer { person, order } => self.erase_customer(version, *person, *order),
            PeopleCommand::SetRoles { person, roles, profile } => self.set_roles(version, *person, *roles, profile),
            PeopleCommand::AddPasskey {
                person,
                passkey,
                session,
            } => self.add_passkey(*person, passkey, *session),
            PeopleCommand::UsePasskey {
                person,
                id,
                challenge,
                session,
            } => self.use_passkey(*person, id, *challenge, *session),
            PeopleCommand::RemovePasskey { person, id } => self.remove_passkey(*person, id),
            PeopleCommand::SetAnswers {
                person,
                order,
                answers,
                until,
                expected,
            } => self.set_answers(*person, *order, answers, *until, expected.as_ref()),
            PeopleCommand::Invite(invitation) => self.invite(version, invitation),
            PeopleCommand::ChangeMember {
                house,
                person,
                revision,
                role,
                events,
            } => self.change_member((*house, *person), *revision, *role, events),
            PeopleCommand::RemoveMember {
                house,
                person,
                revision,
            } => self.remove_member(*house, *person, *revision),
            PeopleCommand::SetInvoiceAddress {
                person,
                order,
                address,
                expected,
            } => self.set_invoice_address(*person, *order, address, expected.as_ref()),
            PeopleCommand::JoinStandby { event, person, wish } => self.join_standby(*event, *person, wish),
            PeopleCommand::LeaveStandby { event, persons } => self.leave_standby(*event, persons),
            PeopleCommand::EndStandby { event, ended, until } => self.end_standby(*event, ended, *until),
            PeopleCommand::SetStandby { event, rules, expected } => self.set_standby(*event, *rules, *expected),
            PeopleCommand::OfferStandby {
                event,
                person,
                order,
                until,
            } => self.offer_standby(*event, *person, *order, *until),
            PeopleCommand::RecordStandby {
                event,
                person,
                order,
                result,
                mail,
            } => self.record_standby((*event, *person), *order, *result, mail),
            PeopleCommand::AddNote {
                person,
                order,
                note,
                until,
            } => self.add_note((*person, *order), note, *until),
            PeopleCommand::RemoveNote { person, order, note } => self.remove_note((*person, *order), *note),
            PeopleCommand::SetMailTo {
                person,
                order,
                address,
                until,
            } => self.set_mail_to((*person, *order), address, *until),
            PeopleCommand::ReviewOrder {
                person,
                order,
                delivery,
                until,
            } => self.review_order(*person, *order, *delivery, *until),
            PeopleCommand::PrintTickets {
                person,
                order,
                tickets,
                until,
            } => self.print_tickets((*person, *order), tickets, *until),
            PeopleCommand::AddProForma {
                person,
                order,
                invoice,
                until,
            } => self.add_pro_forma((*person, *order), invoice, *until),
            PeopleCommand::CopyOrderFile {
                person,
                from,
                to,
                until,
                removes_source,
            } => self.copy_order_file(*person, [*from, *to], *until, *removes_source),
            PeopleCommand::ForgetOrders { person, orders } => self.forget_orders(*person, orders),
            PeopleCommand::ForHouse { house, command } => self.decide_for_house(at, version, *house, command),
            PeopleCommand::Remind(reminder) => self.remind(*reminder),
            PeopleCommand::FinishReminders { reminders } => self.finish_reminders(reminders),
            PeopleCommand::Erase { person } => self.erase(version, *person),
            PeopleCommand::EraseExpired { persons, periods } => self.erase_expired(version, persons, *periods),
            PeopleCommand::EraseAgain { erased } => self.erase_again(version, erased),
            PeopleCommand::SendMail { person, mail, until } => {
                self.queue_mail(*person, mail, *until)?;
                Ok(PeopleAcceptance::MailQueued)
            }
            PeopleCommand::FinishMails { numbers } => self.finish_mails(numbers),
            PeopleCommand::SetMailTime { ms } => {
                self.mail_time_ms = *ms;
                Ok(PeopleAcceptance::MailsFinished)
            }
            PeopleCommand::WriteLetter(part) => self.write_letter(version, part),
            PeopleCommand::SaveBankRecords { records } => self.save_bank_records(records),
            PeopleCommand::GiveConsent {
                house,
                person,
                wording,
                revoked_at,
            } => self.give_consent((*house, *person), wording, *revoked_at),
            PeopleCommand::RevokeConsent { house, person } => self.revoke_consent(*house, *person),
            PeopleCommand::RevokeAgain { revocations } => self.revoke_again(revocations),
            PeopleCommand::SetPendingConsent(pending) => self.set_pending_consent(pending),
            PeopleCommand::ResetClock => self.reset_clock(at),
            PeopleCommand::PauseExpiry => self.pause_expiry(),
            PeopleCommand::FinishLetters { results } => self.finish_letters(results),
            PeopleCommand::AddWalletPass { device, ticket, pass } => self.add_wallet_pass(*device, *ticket, pass),
            PeopleCommand::RemoveWalletPass { device, ticket } => {
                self.remove_wallet_pass(*device, *ticket);
                Ok(PeopleAcceptance::WalletPassesSaved)
            }
            PeopleCommand::RecordPassNotices { notices } => self.record_pass_notices(notices),
        }
    }

    pub fn now(&self) -> Timestamp {
        self.now
    }

    /// Whether the store has never been used. Replicas of releases without it have the same snapshots and digests then.
    pub fn is_unused(&self) -> bool {
        self.now == Timestamp(0)
    }

    pub fn person(&self, person: BuyerId) -> Option<&Person> {
        self.persons.get(&person)
    }

    /// All people in the order of their ids.
    pub fn persons(&self) -> impl Iterator<Item = (BuyerId, &Person)> {
        self.persons.iter().map(|(id, person)| (*id, person))
    }

    /// The same from this id on.
    pub fn persons_from(&self, from: BuyerId) -> impl Iterator<Item = (BuyerId, &Person)> {
        let persons = self.persons.range(from..);
        persons.map(|(id, person)| (*id, person))
    }

    /// Whether the store contains anything that an erasure deletes.
    pub fn has_personal_data(&self) -> bool {
        let counts = [
            self.persons.len(),
            self.sign_ins.len(),
            self.mails.len(),
            self.answers.len(),
            self.customers.len(),
            self.members.len(),
            self.invoice_addresses.len(),
            self.order_files.len(),
            self.wallet_passes.len(),
            self.bank_records.len(),
        ];
        counts.iter().any(|count| *count > 0)
    }

    /// Erased people, and when they were erased. A restore from a backup needs the newest list.
    pub fn erased(&self) -> impl Iterator<Item = (BuyerId, Timestamp)> {
        self.erased.iter().map(|(person, at)| (*person, *at))
    }

    /// Removes at most `max` entries of each kind.
    fn remove_expired(&mut self, max: usize) {
        let now = self.now;
        let retention_ends = |at: Timestamp, ms| at.plus_ms(ms) <= now;
        // Limits and queues rely on the expiry of codes, sessions and emails, so it never pauses.
        let lasting_expire = self.expiry_paused_until <= now;
        for _ in 0..max {
            let sign_in = self.sign_ins.sorted_by(BY_EXPIRY).next();
            let sign_in = sign_in.map(|(id, it)| (it.requested_at, *id));
            let sign_in = sign_in.filter(|(at, _)| retention_ends(*at, CODES_WINDOW_MS));
            let session = self.sessions.sorted_by(BY_EXPIRY).next();
            let session = session.map(|(id, it)| (it.until, *id));
            let session = session.filter(|(until, _)| retention_ends(*until, ENDED_SESSION_MS));
            let mail = self.mails.sorted_by(BY_EXPIRY).next();
            let mail = mail.map(|(number, it)| (it.until, *number));
            let mail = mail.filter(|(until, _)| *until <= now);
            let answers = self.answers_by_end.first().copied();
            let answers = answers.filter(|(until, ..)| lasting_expire && *until <= now);
            let letter = self.letters_by_end.first().copied();
            let letter = letter.filter(|(until, _)| *until <= now);
            let address = self.invoice_addresses_by_end.first().copied();
            let address = address.filter(|(until, ..)| lasting_expire && *until <= now);
            let file = self.order_files_by_end.first().copied();
            let file = file.filter(|(until, ..)| lasting_expire && *until <= now);
            let review = self.order_reviews_by_end.first().copied();
            let review = review.filter(|(until, _)| lasting_expire && *until <= now);
            let reminder = self.expired_reminder();
            let pass = self.wallet_passes_by_end.first().copied();
            let pass = pass.filter(|(until, ..)| lasting_expire && *until <= now);
            let erased = self.erased_by_time.first().copied().filter(|_| lasting_expire);
            let erased = erased.filter(|(at, _)| retention_ends(*at, ERASURE_LISTED_MS));
            if let Some((_, id)) = sign_in {
                self.remove_sign_in(id);
            }
            if let Some((_, id)) = session {
                self.sessions.remove(&id);
            }
            if let Some((_, number)) = mail {
                self.remove_mail(number);
            }
            if let Some((_, person, order)) = answers {
                self.remove_answers(person, order);
            }
            if let Some((_, id)) = letter {
                self.remove_letter(id);
            }
            if let Some((_, person, order)) = address {
                self.remove_invoice_address(person, order);
            }
            if let Some((_, person, order)) = file {
                self.remove_order_file((person, order));
            }
            if let Some((_, order)) = review {
                self.remove_order_review(order);
            }
            if let Some(reminder) = reminder {
                self.remove_reminder(reminder);
            }
            if let Some((_, device, ticket)) = pass {
                self.remove_wallet_pass(device, ticket);
            }
            if let Some((at, person)) = erased {
                self.erased.remove(&person);
                self.erased_by_time.remove(&(at, person));
            }
            let had_revocation = lasting_expire && self.remove_expired_revocation();
            let had_bank_record = lasting_expire && self.remove_expired_bank_record();
            if !had_bank_record
                && !had_revocation
                && sign_in.is_none()
                && session.is_none()
                && mail.is_none()
                && answers.is_none()
                && letter.is_none()
                && address.is_none()
                && file.is_none()
                && review.is_none()
                && reminder.is_none()
                && pass.is_none()
                && erased.is_none()
            {
                return;
            }
        }
    }
}
