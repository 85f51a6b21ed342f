//! Snapshots of the store: parts of a few hundred records each, so that a part stays small.

use std::collections::BTreeSet;

use bytes::Bytes;
use ledger::{BuyerId, EventId, Timestamp};
use prost::Message;
use proto::wire::{Wire, counter};
use proto::{DecodeError, messages, v1};

use super::{house_role, id_bytes, session_role, slice};
use crate::owners::Record;
use crate::{
    Activity, Answers, BankRecord, Consent, InvoiceAddress, Letter, Mail, Member, OrderFile, OrderReview,
    PendingConsent, People, Person, Reminder, Session, SignIn, StandbyEntry, StandbyList, WalletPass,
};

// Each message also has the id of its record.
messages! {
    Person = Person {
        profile as slice, roles, created_at: created_at_ms, passkeys as slice, removed_passkeys as slice,
    }
    Activity = PersonActivity { at: at_ms, kind }
    SignIn = SignIn {
        person, profile as slice, requested_at: requested_at_ms, network, digits, tries_left, session as id_bytes,
    }
    Session = PersonSession {
        person, role as session_role, started_at: started_at_ms, until: until_ms, is_of_house: of_house,
        has_passkey, challenge,
    }
    Mail = OutgoingMail { person, content, until: until_ms, code }
    Answers = OrderAnswers { content: answers, until: until_ms }
    Member = HouseMember {
        role as house_role, revision as counter, contact, changed_at: changed_at_ms, rank as counter, invitations,
        is_locked: locked, events,
    }
    InvoiceAddress = InvoiceAddress { content, until: until_ms, is_invoiced }
    StandbyEntry = StandbyEntry {
        number, joined_at: joined_at_ms, wish, offer, is_leaving: leaving,
    }
    OrderFile = OrderFile { notes, mail_to, until: until_ms, printed, pro_formas }
    OrderReview = OrderReview { delivery: delivery_ms, until: until_ms }
    WalletPass = WalletPass { person, push_token, shown, until: until_ms }
    Record = RecordOwner { store, number, first, second }
}

/// The people on it are in records of their own.
impl Wire<v1::StandbyList> for StandbyList {
    fn encode(&self) -> v1::StandbyList {
        v1::StandbyList {
            event: None,
            rules: self.rules.encode(),
            next: self.next,
            offers: self.offers,
            sold: self.sold,
        }
    }

    fn decode(wire: v1::StandbyList, _: &'static str) -> Result<Self, DecodeError> {
        let rules = Wire::decode(wire.rules, "StandbyList.rules")?;
        let next = counter::decode(wire.next, "StandbyList.next")?;
        Ok(Self::without_people(rules, next, wire.offers, wire.sold))
    }
}

/// Recipients are in records of their own.
impl Wire<v1::Letter> for Letter {
    fn encode(&self) -> v1::Letter {
        v1::Letter {
            id: None,
            events: self.events.encode(),
            content: self.content.to_vec(),
            at_ms: self.at.encode(),
            until_ms: self.until.encode(),
            complete: self.is_complete,
            people: self.people,
            missed: self.missed,
        }
    }

    fn decode(wire: v1::Letter, _: &'static str) -> Result<Self, DecodeError> {
        Ok(Self {
            events: Wire::decode(wire.events, "Letter.events")?,
            content: wire.content.into(),
            at: Timestamp(wire.at_ms),
            until: Timestamp(wire.until_ms),
            is_complete: wire.complete,
            people: wire.people,
            missed: wire.missed,
            due: BTreeSet::new(),
        })
    }
}

const RECORDS_PER_PART: usize = 500;
/// Mails can be large.
const MAILS_PER_PART: usize = 8;
/// Answers rarely have more than 1 kB.
const ANSWERS_PER_PART: usize = 32;
const LETTERS_PER_PART: usize = 8;
const RECIPIENTS_PER_PART: usize = 8_000;
/// They rarely have more than a few notes.
const ORDER_FILES_PER_PART: usize = 8;

/// The store as a list of encoded parts; empty if it has never been used.
pub fn save(people: &People) -> Vec<Bytes> {
    parts(people).collect()
}

/// The parts of [`save`], each encoded when it is requested.
pub fn parts(people: &People) -> impl Iterator<Item = Bytes> + Send + '_ {
    let tables = (!people.is_unused()).then(|| tables(people).0);
    let parts = tables.into_iter().flatten().flatten();
    parts.map(|part| part.encode_to_vec().into())
}

/// The parts of each table, which are built on demand.
#[derive(Default)]
struct Tables<'a>(Vec<Box<dyn Iterator<Item = v1::PeoplePart> + Send + 'a>>);

impl<'a> Tables<'a> {
    fn extend(&mut self, parts: impl Iterator<Item = v1::PeoplePart> + Send + 'a) {
        self.0.push(Box::new(parts));
    }
}

fn none() -> v1::PeoplePart {
    v1::PeoplePart::default()
}

fn tables(people: &People) -> Tables<'_> {
    // The digest is a hash of the snapshot. Without `..`, a new field cannot be left out of either by accident.
    let People {
        now,
        persons,
        erased,
        expiry_paused_until,
        activity_since,
        activity,
        sign_ins,
        sessions,
        mails,
        answers,
        customers,
        members,
        invoice_addresses,
        order_files,
        order_reviews,
        reminders,
        wallet_passes,
        bank_records,
        consents,
        pending_consents,
        next_mail,
        mail_time_ms,
        owners,
        // Saved through their accessors.
        letters: _,
        standby: _,
        // Configuration.
        limits: _,
        // Indexes and counts, which `restore` rebuilds.
        wrong_codes: _,
        reminders_waiting: _,
        reminders_by_person: _,
        letters_unsent: _,
        standby_in_use: _,
        answers_by_end: _,
        letters_by_end: _,
        invoice_addresses_by_end: _,
        order_files_by_end: _,
        order_reviews_by_end: _,
        wallet_passes_by_person: _,
        wallet_passes_by_end: _,
        erased_by_time: _,
        houses_by_member: _,
    } = people;
    let mut parts = Tables::default();
    parts.extend(std::iter::once(v1::PeoplePart {
        now_ms: now.0,
        next_mail: *next_mail,
        mail_time_ms: *mail_time_ms,
        activity_since_ms: activity_since.0,
        expiry_paused_until_ms: expiry_paused_until.0,
        ..none()
    }));
    let persons = persons.iter().map(|(id, person)| v1::Person {
        id: id.encode(),
        ..person.encode()
    });
    parts.extend(chunked(persons, RECORDS_PER_PART, |persons| v1::PeoplePart {
        persons,
        ..none()
    }));
    let sign_ins = sign_ins.iter().map(|(id, sign_in)| v1::SignIn {
        id: id.encode(),
        ..sign_in.encode()
    });
    parts.extend(chunked(sign_ins, RECORDS_PER_PART, |sign_ins| v1::PeoplePart {
        sign_ins,
        ..none()
    }));
    let sessions = sessions.iter().map(|(id, session)| v1::PersonSession {
        id: id.encode(),
        ..session.encode()
    });
    parts.extend(chunked(sessions, RECORDS_PER_PART, |sessions| v1::PeoplePart {
        sessions,
        ..none()
    }));
    let mails = mails.iter().map(|(number, mail)| v1::OutgoingMail {
        number: *number,
        ..mail.encode()
    });
    parts.extend(chunked(mails, MAILS_PER_PART, |mails| v1::PeoplePart {
        mails,
        ..none()
    }));
    let answers = answers.iter().map(|((person, order), answers)| v1::OrderAnswers {
        person: person.encode(),
        order: order.encode(),
        ..answers.encode()
    });
    parts.extend(chunked(answers, ANSWERS_PER_PART, |answers| v1::PeoplePart {
        answers,
        ..none()
    }));
    let erased = erased.iter().map(|(person, at)| (*person, *at).encode());
    parts.extend(chunked(erased, RECORDS_PER_PART, |erased| v1::PeoplePart {
        erased,
        ..none()
    }));
    let letters = people.letters().map(|(id, letter)| v1::Letter {
        id: id.encode(),
        ..letter.encode()
    });
    parts.extend(chunked(letters, LETTERS_PER_PART, |letters| v1::PeoplePart {
        letters,
        ..none()
    }));
    for (id, letter) in people.letters() {
        let due = letter.due.iter().copied();
        parts.extend(chunked(due, RECIPIENTS_PER_PART, move |due| {
            let recipients = v1::LetterPeople {
                letter: id.encode(),
                due: due.encode(),
            };
            v1::PeoplePart {
                letter_people: vec![recipients],
                ..none()
            }
        }));
    }
    let addresses = invoice_addresses.iter();
    let addresses = addresses.map(|((person, order), address)| v1::OrderInvoiceAddress {
        person: person.encode(),
        order: order.encode(),
        address: address.encode(),
        expected: None,
    });
    parts.extend(chunked(addresses, RECORDS_PER_PART, |invoice_addresses| {
        v1::PeoplePart {
            invoice_addresses,
            ..none()
        }
    }));
    let passes = wallet_passes.iter();
    let passes = passes.map(|((device, ticket), pass)| v1::AddWalletPass {
        device: device.encode(),
        ticket: ticket.encode(),
        pass: pass.encode(),
    });
    parts.extend(chunked(passes, RECORDS_PER_PART, |wallet_passes| v1::PeoplePart {
        wallet_passes,
        ..none()
    }));
    let members = members.iter().map(|((house, person), member)| v1::HouseMember {
        house: house.encode(),
        person: person.encode(),
        ..member.encode()
    });
    parts.extend(chunked(members, RECORDS_PER_PART, |members| v1::PeoplePart {
        members,
        ..none()
    }));
    let lists = people.standby_lists().map(|(event, list)| v1::StandbyList {
        event: event.encode(),
        ..list.encode()
    });
    parts.extend(chunked(lists, RECORDS_PER_PART, |standby_lists| v1::PeoplePart {
        standby_lists,
        ..none()
    }));
    let entries = people.standby_lists().flat_map(|(event, list)| {
        let entries = list.entries();
        entries.map(move |(person, entry)| v1::StandbyEntry {
            event: event.encode(),
            person: person.encode(),
            ..entry.encode()
        })
    });
    parts.extend(chunked(entries, RECORDS_PER_PART, |standby_entries| v1::PeoplePart {
        standby_entries,
        ..none()
    }));
    let files = order_files.iter();
    let files = files.map(|((person, order), file)| v1::OrderFile {
        person: person.encode(),
        order: order.encode(),
        ..file.encode()
    });
    parts.extend(chunked(files, ORDER_FILES_PER_PART, |order_files| v1::PeoplePart {
        order_files,
        ..none()
    }));
    let reminders = reminders.iter();
    let reminders = reminders.map(|(reminder, finished)| v1::Reminder {
        finished: *finished,
        ..reminder.encode()
    });
    parts.extend(chunked(reminders, RECORDS_PER_PART, |reminders| v1::PeoplePart {
        reminders,
        ..none()
    }));
    let reviews = order_reviews.iter();
    let reviews = reviews.map(|(order, review)| v1::OrderReview {
        order: order.encode(),
        ..review.encode()
    });
    parts.extend(chunked(reviews, RECORDS_PER_PART, |order_reviews| v1::PeoplePart {
        order_reviews,
        ..none()
    }));
    let customers = customers.iter();
    let customers = customers.map(|((person, order), profile)| v1::OrderCustomer {
        person: person.encode(),
        order: order.encode(),
        profile: profile.to_vec(),
    });
    parts.extend(chunked(customers, RECORDS_PER_PART, |customers| v1::PeoplePart {
        customers,
        ..none()
    }));
    let activity = activity.iter().map(|(person, last)| v1::PersonActivity {
        person: person.encode(),
        ..last.encode()
    });
    parts.extend(chunked(activity, RECORDS_PER_PART, |activity| v1::PeoplePart {
        activity,
        ..none()
    }));
    let records = bank_records.values().map(BankRecord::encode);
    parts.extend(chunked(records, ANSWERS_PER_PART, |bank_records| v1::PeoplePart {
        bank_records,
        ..none()
    }));
    let consents = consents.values().map(Consent::encode);
    parts.extend(chunked(consents, RECORDS_PER_PART, |consents| v1::PeoplePart {
        consents,
        ..none()
    }));
    let pending = pending_consents.values().map(PendingConsent::encode);
    parts.extend(chunked(pending, RECORDS_PER_PART, |pending_consents| v1::PeoplePart {
        pending_consents,
        ..none()
    }));
    let owners = owners.houses.iter().map(|(record, house)| v1::RecordOwner {
        house: house.encode(),
        ..record.encode()
    });
    parts.extend(chunked(owners, RECORDS_PER_PART, |owners| v1::PeoplePart {
        owners,
        ..none()
    }));
    parts
}

fn chunked<T>(
    mut records: impl Iterator<Item = T>,
    size: usize,
    part: impl Fn(Vec<T>) -> v1::PeoplePart,
) -> impl Iterator<Item = v1::PeoplePart> {
    std::iter::from_fn(move || {
        let chunk: Vec<T> = records.by_ref().take(size).collect();
        (!chunk.is_empty()).then(|| part(chunk))
    })
}

/// Restores a store from the parts that [`save`] returned.
///
/// # Errors
/// The index of the first part that cannot be decoded, and the reason.
pub fn restore(parts: &[Bytes]) -> Result<People, (usize, DecodeError)> {
    restore_from(parts.iter().cloned())
}

/// [`restore`] with only one part in memory at a time.
pub fn restore_from(parts: impl Iterator<Item = Bytes>) -> Result<People, (usize, DecodeError)> {
    let mut people = People::default();
    for (index, part) in parts.enumerate() {
        restore_part(&mut people, &part).map_err(|error| (index, error))?;
    }
    Ok(people)
}

fn restore_part(people: &mut People, part: &[u8]) -> Result<(), DecodeError> {
    let part = v1::PeoplePart::decode(part)?;
    people.now = people.now.max(Timestamp(part.now_ms));
    let next_mail: u64 = counter::decode(part.next_mail, "PeoplePart.next_mail")?;
    people.next_mail = people.next_mail.max(next_mail);
    people.mail_time_ms = people.mail_time_ms.max(part.mail_time_ms);
    for wire in part.persons {
        let id = Wire::decode(wire.id, "Person.id")?;
        let person = Person::decode(wire, "person")?;
        people.persons.insert(id, person);
    }
    let paused_until = Timestamp(part.expiry_paused_until_ms);
    people.expiry_paused_until = people.expiry_paused_until.max(paused_until);
    people.activity_since = people.activity_since.max(Timestamp(part.activity_since_ms));
    for wire in part.activity {
        let person = Wire::decode(wire.person, "PersonActivity.person")?;
        let activity = Activity::decode(wire, "activity")?;
        people.activity.insert(person, activity);
    }
    for wire in part.sign_ins {
        let id = Wire::decode(wire.id, "SignIn.id")?;
        people.insert_sign_in(id, Wire::decode(wire, "sign_in")?);
    }
    for wire in part.sessions {
        let id = Wire::decode(wire.id, "PersonSession.id")?;
        people.sessions.insert(id, Wire::decode(wire, "session")?);
    }
    for wire in part.mails {
        people.insert_mail(wire.number, Wire::decode(wire, "mail")?);
    }
    for wire in part.answers {
        let person = Wire::decode(wire.person, "OrderAnswers.person")?;
        let order = Wire::decode(wire.order, "OrderAnswers.order")?;
        people.insert_answers(person, order, Wire::decode(wire, "answers")?);
    }
    for wire in part.customers {
        let person = Wire::decode(wire.person, "OrderCustomer.person")?;
        let order = Wire::decode(wire.order, "OrderCustomer.order")?;
        people.customers.insert((person, order), wire.profile.into());
    }
    for wire in part.letters {
        let id = Wire::decode(wire.id, "Letter.id")?;
        people.insert_letter(id, Wire::decode(wire, "letter")?);
    }
    for wire in part.letter_people {
        let id = Wire::decode(wire.letter, "LetterPeople.letter")?;
        let due: Vec<BuyerId> = Wire::decode(wire.due, "due")?;
        let letter = people.letters.get_mut(&id);
        let letter = letter.ok_or(DecodeError::Missing("letter"))?;
        letter.due.extend(due);
        if !letter.due.is_empty() {
            people.letters_unsent.insert(id);
        }
    }
    for wire in part.invoice_addresses {
        let person = Wire::decode(wire.person, "OrderInvoiceAddress.person")?;
        let order = Wire::decode(wire.order, "OrderInvoiceAddress.order")?;
        let address = Wire::decode(wire.address, "OrderInvoiceAddress.address")?;
        people.insert_invoice_address(person, order, address);
    }
    for wire in part.order_files {
        let person = Wire::decode(wire.person, "OrderFile.person")?;
        let order = Wire::decode(wire.order, "OrderFile.order")?;
        people.insert_order_file((person, order), OrderFile::decode(wire, "order_file")?);
    }
    for wire in part.reminders {
        let is_finished = wire.finished;
        let reminder = Reminder::decode(wire, "reminder")?;
        people.insert_reminder(reminder, is_finished);
    }
    for wire in part.order_reviews {
        let order = Wire::decode(wire.order, "OrderReview.order")?;
        people.insert_order_review(order, OrderReview::decode(wire, "order_review")?);
    }
    for wire in part.wallet_passes {
        let device = Wire::decode(wire.device, "AddWalletPass.device")?;
        let ticket = Wire::decode(wire.ticket, "AddWalletPass.ticket")?;
        let pass = Wire::decode(wire.pass, "AddWalletPass.pass")?;
        people.insert_wallet_pass(device, ticket, pass);
    }
    for wire in part.erased {
        let (person, at) = Wire::decode(wire, "erased")?;
        people.list_erased(person, at);
    }
    for wire in part.members {
        let house = Wire::decode(wire.house, "HouseMember.house")?;
        let person = Wire::decode(wire.person, "HouseMember.person")?;
        people.insert_member(house, person, Wire::decode(wire, "member")?);
    }
    for wire in part.standby_lists {
        let event = Wire::decode(wire.event, "StandbyList.event")?;
        let list = Wire::decode(wire, "standby_list")?;
        people.standby.insert(event, list);
    }
    for wire in part.standby_entries {
        let event: EventId = Wire::decode(wire.event, "StandbyEntry.event")?;
        let person = Wire::decode(wire.person, "StandbyEntry.person")?;
        let list = people.standby.get_mut(&event);
        let list = list.ok_or(DecodeError::Missing("standby_list"))?;
        list.insert(person, Wire::decode(wire, "standby_entry")?);
        people.index_standby(event);
    }
    for wire in part.bank_records {
        let record = BankRecord::decode(wire, "bank_record")?;
        people.bank_records.insert(record.key(), record);
    }
    for wire in part.consents {
        let consent = Consent::decode(wire, "consent")?;
        people.consents.insert(consent.key(), consent);
    }
    for wire in part.pending_consents {
        let pending = PendingConsent::decode(wire, "pending_consent")?;
        people.pending_consents.insert(pending.key(), pending);
    }
    for wire in part.owners {
        let house = Wire::decode(wire.house, "RecordOwner.house")?;
        people.owners.assign(Record::decode(wire, "owner")?, house);
    }
    Ok(())
}
