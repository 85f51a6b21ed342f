//! Reads and decrypts people for the [`PeopleIndex`](super::PeopleIndex).

use std::collections::BTreeSet;

use cluster::backend::read_people;
use cluster::catalogue::QuestionKind;
use ledger::BuyerId;
use people::Person;
use people::address::Address;

use super::people_index::{Contact, Source, Stored};
use crate::blocking;
use crate::events::questions::id_text;
use crate::orders::answers::{GIVEN_NAME, StoredAnswers};
use crate::state::AppState;

/// People who are read at once: the store waits for about a millisecond.
const PART_PEOPLE: usize = 1_000;

struct Store<'a> {
    state: &'a AppState,
    /// Ids of the questions whose answers are names.
    questions: BTreeSet<String>,
}

impl<'a> Store<'a> {
    fn new(state: &'a AppState) -> Self {
        let events = state.backend.events();
        let questions = events.iter().flat_map(|event| &event.details.questions);
        let names = questions.filter(|question| question.kind == QuestionKind::Name);
        Self {
            state,
            questions: names
                .map(|question| id_text(question.id))
                .chain([GIVEN_NAME.to_owned()])
                .collect(),
        }
    }
}

/// People who fit a search.
pub(super) struct FoundPeople {
    /// Sorted.
    ids: Vec<BuyerId>,
    /// Whether any of them has an id with these lowest 16 bits. Every order is compared with them, and most end here.
    low_bits: Vec<bool>,
}

impl FoundPeople {
    pub fn ids(&self) -> &[BuyerId] {
        &self.ids
    }

    pub fn contains(&self, buyer: BuyerId) -> bool {
        self.low_bits[usize::from(buyer.0 as u16)] && self.ids.binary_search(&buyer).is_ok()
    }
}

/// See [`PeopleIndex::find`](super::PeopleIndex::find). A whole address is found also if the index does not have it yet.
pub(super) fn find_people(state: &AppState, text: &str, wanted: &[String]) -> FoundPeople {
    let mut found = state.people_index.find(&Store::new(state), wanted);
    let address = Address::typed(text).ok();
    found.extend(address.map(|address| state.config.people.person_id(&address)));
    found.sort_unstable();
    found.dedup();
    let mut ids = Vec::with_capacity(found.len());
    for part in found.chunks(PART_PEOPLE) {
        // Whoever was erased a moment ago may still be in the index.
        read_people(&*state.backend, |people, _| {
            ids.extend(part.iter().copied().filter(|buyer| {
                people.person(*buyer).is_some() || people.answers_of(*buyer).next().is_some()
            }));
        });
    }
    let mut low_bits = vec![false; 1 << 16];
    for buyer in &ids {
        low_bits[usize::from(buyer.0 as u16)] = true;
    }
    FoundPeople { ids, low_bits }
}

/// Brings a large index up to date, after an answer from the old one. It is no calculation, so that searches do not wait for it.
pub(super) async fn update_index(state: AppState) {
    let update = move || {
        state
            .people_index
            .update_unless_running(&Store::new(&state))
    };
    if blocking::run(update).await.is_none() {
        tracing::debug!("the node is stopping: the names stay as they are");
    }
}

/// One person, whether or not somebody searches.
pub(crate) fn contact(state: &AppState, buyer: BuyerId) -> Option<Contact> {
    let person = read_people(&*state.backend, |people, _| people.person(buyer).cloned())?;
    open(state, &person)
}

/// `None` if the profile cannot be decrypted, which was logged.
fn open(state: &AppState, person: &Person) -> Option<Contact> {
    let profile = state.open_profile(&person.profile).ok()?;
    Some(Contact {
        name: profile.name,
        email: profile.email,
    })
}

impl Source for Store<'_> {
    fn people_after(&self, after: Option<BuyerId>) -> Vec<(BuyerId, Stored)> {
        let behind = |buyer: BuyerId| buyer.0.checked_add(1).map(BuyerId);
        let mut from = after.map_or(Some(BuyerId(0)), behind);
        read_people(&*self.state.backend, |people, _| {
            let mut found = Vec::with_capacity(PART_PEOPLE);
            while let Some(first) = from.filter(|_| found.len() < PART_PEOPLE) {
                let person = people.persons_from(first).next();
                let person = person.map(|(buyer, _)| buyer);
                // The box office has written names of people without an account.
                let named = people.answers_from(first).next().map(|(buyer, _)| buyer);
                let Some(buyer) = person.into_iter().chain(named).min() else {
                    break;
                };
                let answers = people.answers_of(buyer);
                let files = people.order_files_of(buyer);
                let mail_to = files.map(|(_, file)| file.mail_to.clone());
                let stored = Stored {
                    person: people.person(buyer).cloned(),
                    answers: answers.map(|(_, known)| known.content.clone()).collect(),
                    mail_to: mail_to.filter(|address| !address.is_empty()).collect(),
                };
                found.push((buyer, stored));
                from = behind(buyer);
            }
            found
        })
    }

    fn open(&self, stored: &Stored) -> Vec<String> {
        let answers = stored.answers.iter();
        let answers = answers.filter_map(|sealed| self.state.open_answers(sealed).ok());
        let answers = answers.flat_map(StoredAnswers::tickets).flatten();
        let names = answers.filter(|(question, _)| self.questions.contains(question));
        let addresses = stored.mail_to.iter();
        let addresses = addresses.filter_map(|sealed| self.state.open_mail_to(sealed).ok()?);
        let names = names.map(|(_, name)| name);
        let person = stored.person.as_ref();
        let own = person.and_then(|person| open(self.state, person));
        let own = own
            .into_iter()
            .flat_map(|own| own.name.into_iter().chain([own.email]));
        own.chain(names)
            .chain(addresses.map(|to| to.email))
            .collect()
    }
}
