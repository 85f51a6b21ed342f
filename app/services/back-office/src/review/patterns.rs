//! Accounts of an event whose addresses or names suggest one owner.
//!
//! Every resemblance also occurs among strangers, and the more often the larger the sale is. So each rule has a test
//! against chance: a series has no large gaps, a name is much more frequent than the event's other names, and the
//! buyers of a domain buy unlike others.

use std::collections::BTreeMap;

use base::mail_domains::{MailDomains, Owner};
use ledger::BuyerId;

use super::addresses::Parts;
use super::growth::{HOUSEHOLD, TEAM};

/// Letters of a name before a plain number at a provider. Shorter ones belong to many people.
const STEM_CHARS_MIN: usize = 6;

/// Letters of a name that is compared across domains.
const SHARED_STEM_CHARS_MIN: usize = 3;

/// Between neighbours in a series. Some of its accounts get no tickets.
const GAP_MAX: u64 = 4;

/// Consecutive years that are no years of birth.
const YEARS_MIN: usize = 10;

/// Consecutive last letters that are no initials.
const LETTERS_MIN: usize = 6;

/// The event's name with this rank shows how often chance repeats one.
const CHANCE_RANK: usize = 8;

/// A name stands out if it is this many times as frequent.
const CHANCE_FACTOR: usize = 3;

/// A domain with more buyers can be a provider or a large employer.
pub(super) const SMALL_DOMAIN_MAX: usize = 30;

/// A buyer of the event.
pub struct Account {
    pub buyer: BuyerId,
    pub email: String,
    pub name: Option<String>,
    pub seats: u32,
    pub is_at_limit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resemblance {
    /// One mailbox, or one name with different numbers or providers.
    Series,
    Domain,
    /// The name in the profile.
    Name,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub kind: Resemblance,
    pub buyers: Vec<BuyerId>,
    /// The local parts (before the `@`) of the first and the last address. The domain or the name follows.
    pub names: Vec<String>,
    /// The number of accounts up to which this resemblance is ordinary; 0 if it is that of a household.
    pub ordinary: usize,
}

/// An account with its position in the order of the purchases.
struct Known<'a> {
    account: &'a Account,
    parts: Parts,
    position: usize,
}

type Set<'a> = Vec<&'a Known<'a>>;

/// `accounts` are in the order of their first purchases. One can be in several patterns.
pub fn patterns(accounts: &[Account], domains: &MailDomains) -> Vec<Pattern> {
    let known = |(position, account)| Known::of(account, position, domains);
    let all: Vec<Known<'_>> = accounts.iter().enumerate().filter_map(known).collect();
    let series = [mailboxes(&all), numbered(&all), lettered(&all), stems(&all)];
    let series = series.into_iter().flatten();
    let mut found: Vec<Pattern> = series.map(|set| pattern(Resemblance::Series, &set, None)).collect();
    for set in names(&all) {
        let name = set[0].account.name.as_ref();
        found.push(pattern(Resemblance::Name, &set, name));
    }
    let private = sets(&all, |it| {
        (it.parts.owner == Owner::Private).then(|| it.parts.domain.clone())
    });
    found.extend(private.iter().filter_map(|set| domain(set, &all)));
    found
}

impl<'a> Known<'a> {
    fn of(account: &'a Account, position: usize, domains: &MailDomains) -> Option<Self> {
        Some(Self {
            account,
            parts: Parts::of(&account.email, domains)?,
            position,
        })
    }
}

fn pattern(kind: Resemblance, set: &[&Known<'_>], shared: Option<&String>) -> Pattern {
    let mut sorted = set.to_vec();
    sorted.sort_by_key(|it| (it.parts.number(), &it.account.email));
    let ends = sorted.first().into_iter().chain(sorted.last());
    let ends = ends.filter_map(|it| Some(it.account.email.rsplit_once('@')?.0.to_owned()));
    Pattern {
        kind,
        buyers: set.iter().map(|it| it.account.buyer).collect(),
        names: ends.chain(shared.cloned()).collect(),
        ordinary: 0,
    }
}

/// The accounts with equal keys, each set in the order of the purchases. Those smaller than a household are left out.
fn sets<'a, K: Ord>(all: &'a [Known<'a>], key: impl Fn(&Known<'a>) -> Option<K>) -> Vec<Set<'a>> {
    let mut by_key: BTreeMap<K, Set<'a>> = BTreeMap::new();
    for known in all {
        if let Some(key) = key(known) {
            by_key.entry(key).or_default().push(known);
        }
    }
    let sets = by_key.into_values();
    sets.filter(|set| set.len() >= HOUSEHOLD).collect()
}

/// The parts of a set in which no number is further than `gap` from the next.
fn runs<'a>(mut set: Set<'a>, gap: u64, number: impl Fn(&Parts) -> u64) -> Vec<Set<'a>> {
    set.sort_by_key(|it| number(&it.parts));
    let runs = set.chunk_by(|one, next| number(&next.parts) - number(&one.parts) <= gap);
    let runs = runs.filter(|run| run.len() >= HOUSEHOLD);
    runs.map(<[_]>::to_vec).collect()
}

/// `ben+1@`, `ben+2@`, `b.en@`.
fn mailboxes<'a>(all: &'a [Known<'a>]) -> Vec<Set<'a>> {
    sets(all, |it| Some((it.parts.mailbox.clone(), it.parts.domain.clone())))
}

/// `k.brandl01@` to `k.brandl12@` at one domain.
fn numbered<'a>(all: &'a [Known<'a>]) -> Vec<Set<'a>> {
    let alike = sets(all, |Known { parts, .. }| {
        // Universities number their students.
        let is_chosen = parts.number().is_some() && parts.owner != Owner::University;
        is_chosen.then(|| (parts.stem.clone(), parts.domain.clone()))
    });
    let number = |parts: &Parts| parts.number().unwrap_or(0);
    let mut found = Vec::new();
    for run in alike.into_iter().flat_map(|set| runs(set, GAP_MAX, number)) {
        let first = &run[0].parts;
        let is_padded = first.digits.len() > 1 && first.digits.starts_with('0');
        let is_rare = first.owner == Owner::Private || first.stem.chars().count() >= STEM_CHARS_MIN;
        if run.iter().all(|it| it.parts.has_year()) {
            let consecutive = runs(run, 1, number).into_iter();
            found.extend(consecutive.filter(|run| run.len() >= YEARS_MIN));
        } else if is_padded || is_rare {
            found.push(run);
        }
    }
    found
}

/// `tickets.a@` to `tickets.l@` at one domain, or at any providers.
fn lettered<'a>(all: &'a [Known<'a>]) -> Vec<Set<'a>> {
    let name = |parts: &Parts| {
        let mut stem = parts.stem.clone();
        stem.pop()?;
        Some((stem, parts.digits.clone()))
    };
    let mut alike = sets(all, |it| Some((name(&it.parts)?, it.parts.domain.clone())));
    alike.extend(outstanding(sets(all, |it| {
        name(&it.parts).filter(|_| it.parts.owner == Owner::Provider)
    })));
    let letter = |parts: &Parts| parts.stem.chars().next_back().map_or(0, u64::from);
    let is_series = |run: &Set<'_>| {
        let span = letter(&run[run.len() - 1].parts) - letter(&run[0].parts);
        span + 1 >= LETTERS_MIN as u64
    };
    let runs = alike.into_iter().flat_map(|set| runs(set, 1, letter));
    runs.filter(is_series).collect()
}

/// `k.brandl4821@` and `kbrandl77@` at any domains, or `k.brandl@` at many providers.
fn stems<'a>(all: &'a [Known<'a>]) -> Vec<Set<'a>> {
    outstanding(sets(all, |Known { parts, .. }| {
        let is_chosen = match parts.owner {
            Owner::Provider => !parts.has_year(),
            Owner::University => false,
            // Many companies have `info@`.
            Owner::Private => !parts.has_year() && !parts.digits.is_empty(),
        };
        let is_long = parts.stem.chars().count() >= SHARED_STEM_CHARS_MIN;
        (is_chosen && is_long).then(|| parts.stem.clone())
    }))
}

/// The same first and last name in the profiles.
fn names<'a>(all: &'a [Known<'a>]) -> Vec<Set<'a>> {
    outstanding(sets(all, |it| {
        let name = it.account.name.as_ref()?.to_lowercase();
        let mut words: Vec<&str> = name.split([' ', ',', '.']).collect();
        words.retain(|word| word.contains(char::is_alphabetic));
        words.sort_unstable();
        (words.len() > 1).then(|| words.join(" "))
    }))
}

/// The sets that are much larger than chance makes them at this event.
fn outstanding(mut sets: Vec<Set<'_>>) -> Vec<Set<'_>> {
    sets.sort_by_key(|set| std::cmp::Reverse(set.len()));
    let chance = sets.get(CHANCE_RANK - 1).map_or(0, Vec::len);
    sets.retain(|set| set.len() > HOUSEHOLD.max(CHANCE_FACTOR * chance));
    sets
}

/// The buyers at one private domain, unless they buy as a family, a company or the customers of a provider do.
fn domain(set: &[&Known<'_>], all: &[Known<'_>]) -> Option<Pattern> {
    let is_most = |count: usize| 4 * count >= 3 * set.len();
    let at_limit = set.iter().filter(|it| it.account.is_at_limit).count();
    let ordinary = if is_most(at_limit) { HOUSEHOLD } else { TEAM };
    let mut by_seats: BTreeMap<u32, usize> = BTreeMap::new();
    for known in set {
        *by_seats.entry(known.account.seats).or_default() += 1;
    }
    // Colleagues buy one, two or three tickets, as each needs them.
    let seats: usize = set.iter().map(|it| it.account.seats as usize).sum();
    let is_uniform = by_seats.into_values().any(is_most);
    let is_suspect = set.len() > ordinary
        && (is_uniform || 2 * seats > 5 * set.len())
        && (set.len() <= SMALL_DOMAIN_MAX || differs_from_others(set, at_limit, all));
    is_suspect.then(|| Pattern {
        ordinary,
        ..pattern(Resemblance::Domain, set, Some(&set[0].parts.domain))
    })
}

/// Whether a set reaches the limit clearly more often than the other buyers, or has bought in a burst among them.
fn differs_from_others(set: &[&Known<'_>], at_limit: usize, all: &[Known<'_>]) -> bool {
    let others = all.len() - set.len();
    let others_at_limit = all.iter().filter(|it| it.account.is_at_limit).count() - at_limit;
    let percent = |count: usize, of: usize| 100 * count / of.max(1);
    let takes_more = percent(at_limit, set.len()) >= percent(others_at_limit, others) + 25;
    // Half of the others would have bought between the set's quartiles.
    let (from, to) = (set.len() / 4, 3 * set.len() / 4);
    let others_between = (set[to].position - set[from].position) - (to - from);
    takes_more || 8 * others_between < others
}
