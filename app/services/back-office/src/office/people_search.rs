//! Reading and decryption of people for the [`PeopleIndex`].

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use base::name_search::{Match, NameSearch, searchable};
use base::people::profile::Profile;
use base::{Context, blocking};
use bytes::Bytes;
use catalogue::backend::{read_catalogue, read_people};
use ledger::{BuyerId, OrderId};
use people::address::Address;
use sale::events::questions::id_text;
use sale::orders::answers::stored::open_answers;
use sale::orders::answers::{GIVEN_NAME, StoredAnswers};
use sale::orders::recipient::open_mail_to;

use super::people_index::{PeopleIndex, Source, Stored};

/// People who are read at once: the store waits for about a millisecond.
const PART_PEOPLE: usize = 1_000;

struct Store<'a> {
    context: &'a Context,
    /// Ids of the questions whose answers are names.
    questions: BTreeSet<String>,
}

impl<'a> Store<'a> {
    fn new(context: &'a Context) -> Self {
        let ids: BTreeSet<u32> = read_catalogue(&*context.backend, |catalogue| {
            let live = catalogue.events().flat_map(|event| event.name_questions());
            let archived = catalogue.archive().events();
            live.chain(archived.flat_map(|event| event.name_questions.iter().copied()))
                .collect()
        });
        let questions = ids.into_iter().map(id_text).chain([GIVEN_NAME.to_owned()]);
        Self {
            context,
            questions: questions.collect(),
        }
    }
}

/// People who fit a search by what any house knows of them. [`FoundPeople::fits_order`] tells what one order knows.
pub(super) struct FoundPeople<'a> {
    store: Store<'a>,
    wanted: &'a NameSearch,
    /// The owner of the address, if the text is a whole one.
    addressed: Option<BuyerId>,
    /// Sorted.
    ids: Vec<BuyerId>,
    matches: BTreeMap<BuyerId, Match>,
    /// Whether any of them has an id with these lowest 16 bits. Every order is compared with them, and most end here.
    low_bits: Vec<bool>,
}

impl FoundPeople<'_> {
    pub fn ids(&self) -> &[BuyerId] {
        &self.ids
    }

    pub fn contains(&self, buyer: BuyerId) -> bool {
        self.match_of(buyer).is_some()
    }

    pub fn match_of(&self, buyer: BuyerId) -> Option<Match> {
        let is_possible = self.low_bits[usize::from(buyer.0 as u16)];
        is_possible.then(|| self.matches.get(&buyer).copied())?
    }

    /// Whether a person fits by the name, the addresses and the names on tickets of this order. Without this check, a
    /// house could probe for what other houses know about its customers.
    pub fn fits_order(&self, person: BuyerId, order: OrderId) -> bool {
        if !self.contains(person) {
            return false;
        }
        let context = self.store.context;
        let stored = read_people(&*context.backend, |people, _| {
            let answers = people.answers(person, order).into_iter();
            let file = people.order_file(person, order).into_iter();
            Stored {
                profiles: Vec::new(),
                answers: answers.map(|known| known.content.clone()).collect(),
                mail_to: file.map(|file| file.mail_to.clone()).collect(),
            }
        });
        let mut texts = self.store.open(&stored);
        // A profile that cannot be decrypted was logged.
        let profile = context.order_profile(person, order).ok().flatten();
        texts.extend(profile.into_iter().flat_map(texts_of));
        if self.addressed == Some(person) {
            return !texts.is_empty() || !stored.answers.is_empty();
        }
        self.wanted.best_match(&searchable(&texts)).is_some()
    }
}

/// See [`PeopleIndex::find`]. A whole address is found also if the index does not have it yet.
pub(super) fn find_people<'a>(
    context: &'a Context,
    index: &PeopleIndex,
    text: &str,
    wanted: &'a NameSearch,
) -> FoundPeople<'a> {
    let store = Store::new(context);
    let mut matches = index.find(&store, wanted);
    let address = Address::typed(text).ok();
    let addressed = address.map(|address| context.config.people.person_id(&address));
    matches.extend(addressed.map(|person| (person, Match::WholeWord)));
    let ids = Vec::from_iter(matches.keys().copied());
    let mut low_bits = vec![false; 1 << 16];
    for buyer in &ids {
        low_bits[usize::from(buyer.0 as u16)] = true;
    }
    FoundPeople {
        store,
        wanted,
        addressed,
        ids,
        matches,
        low_bits,
    }
}

/// Brings a large index up to date, after an answer from the old one. It is no calculation, so that searches do not
/// wait for it.
pub(super) async fn update_index(context: Context, index: Arc<PeopleIndex>) {
    let update = move || index.update_unless_running(&Store::new(&context));
    if blocking::run(update).await.is_none() {
        tracing::debug!("the node is stopping: the names stay as they are");
    }
}

fn texts_of(profile: Profile) -> impl Iterator<Item = String> {
    profile.name.into_iter().chain([profile.email])
}

impl Source for Store<'_> {
    fn people_after(&self, after: Option<BuyerId>) -> Vec<(BuyerId, Stored)> {
        let behind = |buyer: BuyerId| buyer.0.checked_add(1).map(BuyerId);
        let mut from = after.map_or(Some(BuyerId(0)), behind);
        read_people(&*self.context.backend, |people, _| {
            let mut found = Vec::with_capacity(PART_PEOPLE);
            while let Some(first) = from.filter(|_| found.len() < PART_PEOPLE) {
                let person = people.persons_from(first).next();
                let person = person.map(|(buyer, _)| buyer);
                // The box office has written names of people without an account.
                let named = people.answers_from(first).next().map(|(buyer, _)| buyer);
                let served = people.first_customer_from(first);
                let Some(buyer) = person.into_iter().chain(named).chain(served).min() else {
                    break;
                };
                let answers = people.answers_of(buyer);
                let files = people.order_files_of(buyer);
                let mail_to = files.map(|(_, file)| file.mail_to.clone());
                let own = people.person(buyer).map(|person| person.sealed_profile());
                let entered = people.customers_of(buyer).map(|(_, profile)| profile);
                let profiles: Vec<Bytes> = own.into_iter().chain(entered.cloned()).collect();
                let stored = Stored {
                    profiles,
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
        let answers = answers.filter_map(|sealed| open_answers(self.context, sealed).ok());
        let answers = answers.flat_map(StoredAnswers::tickets).flatten();
        let names = answers.filter(|(question, _)| self.questions.contains(question));
        let addresses = stored.mail_to.iter();
        let addresses = addresses.filter_map(|sealed| open_mail_to(self.context, sealed).ok()?);
        let names = names.map(|(_, name)| name);
        let profiles = stored.profiles.iter();
        let profiles = profiles.filter_map(|sealed| self.context.open_profile(sealed).ok());
        profiles
            .flat_map(texts_of)
            .chain(names)
            .chain(addresses.map(|to| to.email))
            .collect()
    }
}
