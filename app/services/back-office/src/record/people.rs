//! Names and email addresses. The feed has no facts about accounts, so the exporter compares fingerprints of buckets of
//! them. That finds every change and erasure, however long the exporter was stopped.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use api_types::record::{Bucket, CustomerRow, OrderContactRow, PeopleView};
use bytes::Bytes;
use catalogue::archive::ArchiveKey;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::table::fingerprint_of;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use sale::orders::answers::stored::open_answers;
use sale::orders::recipient::corrected_address;

use super::reader::Reader;

/// The encrypted data of a bucket.
#[derive(Default, Hash)]
struct Stored {
    profiles: Vec<(BuyerId, Bytes)>,
    /// Only of paid orders.
    contacts: Vec<(BuyerId, OrderId, EventId, Entered)>,
}

/// The customer details that a box office has entered for an order. Each part can be empty.
#[derive(Default, Hash)]
struct Entered {
    profile: Bytes,
    /// A name without an address is stored as the name on the tickets.
    answers: Bytes,
    corrected_address: Bytes,
}

/// The buckets that are not empty.
///
/// # Errors
/// A replica is being rebuilt, or the archive is being indexed.
pub async fn buckets(reader: &Reader) -> Result<Vec<Bucket>, Problem> {
    let read = |reader: &Reader, unknown: &mut Unknown| {
        let mut buckets = Vec::new();
        for number in 0..Bucket::COUNT {
            buckets.extend(bucket(number, &stored(reader, number, unknown)?));
        }
        Ok(buckets)
    };
    with_archive(reader, read).await
}

/// # Errors
/// As [`buckets`], or a profile cannot be decrypted.
pub async fn rows(reader: &Reader, numbers: Vec<u16>) -> Result<PeopleView, Problem> {
    let read = move |reader: &Reader, unknown: &mut Unknown| read_rows(reader, &numbers, unknown);
    with_archive(reader, read).await
}

/// Orders with a contact that no shard has, and that were not found in the archive so far. Most have ended unpaid.
type Unknown = Vec<OrderId>;

/// Repeats `read` until none of its unknown orders is in the archive. All orders there were paid.
async fn with_archive<T: Send + 'static>(
    reader: &Reader,
    read: impl Fn(&Reader, &mut Unknown) -> Result<T, Problem> + Clone + Send + 'static,
) -> Result<T, Problem> {
    let (context, deadline) = (&reader.context, reader.context.config.limits.deadline);
    loop {
        let read = read.clone();
        let pass = move |reader: &Reader| {
            let mut unknown = Vec::new();
            Ok((read(reader, &mut unknown)?, unknown))
        };
        let (result, unknown) = reader.run(pass).await?;
        if unknown.is_empty() || !context.has_archive() {
            return Ok(result);
        }
        context.backend.catch_up(SYSTEM, deadline).await?;
        let orders = unknown.into_iter().map(|id| (ArchiveKey::order(id), id));
        let orders: BTreeMap<ArchiveKey, OrderId> = orders.collect();
        let keys = orders.keys().copied().collect();
        let found = context.backend.find_archived(keys, deadline).await;
        if !found.is_complete {
            return Err(Problem::new(Code::NOT_READY, "this node is still indexing the archive"));
        }
        if found.hits.is_empty() {
            return Ok(result);
        }
        let hits = found.hits.into_iter().map(|(key, event)| (orders[&key], event));
        reader.archived_orders().extend(hits);
    }
}

fn read_rows(reader: &Reader, numbers: &[u16], unknown: &mut Unknown) -> Result<PeopleView, Problem> {
    let (context, mut view) = (&reader.context, PeopleView::default());
    for &number in numbers {
        let stored = stored(reader, number, unknown)?;
        view.buckets.extend(bucket(number, &stored));
        for (person, sealed) in stored.profiles {
            let profile = context.open_profile(&sealed)?;
            view.rows.customers.push(CustomerRow {
                id: text::id(person.0),
                email: profile.email,
                name: profile.name,
                news_consent_at: profile.news_consent_ms.map(Timestamp).map(text::time),
            });
        }
        for (person, order, event, entered) in stored.contacts {
            let mut email = corrected_address(context, &entered.corrected_address)?;
            let mut name = None;
            if !entered.profile.is_empty() {
                let profile = context.open_profile(&entered.profile)?;
                email = email.or(Some(profile.email).filter(|email| !email.is_empty()));
                name = profile.name;
            } else if !entered.answers.is_empty() {
                let answers = open_answers(context, &entered.answers)?;
                let event = context.any_event(event);
                name = event.and_then(|event| answers.any_answer_to(event.name_question()));
            }
            if email.is_some() || name.is_some() {
                view.rows.order_contacts.push(OrderContactRow {
                    customer_id: text::id(person.0),
                    order_id: text::id(order.0),
                    email,
                    name,
                });
            }
        }
    }
    Ok(view)
}

fn bucket(number: u16, stored: &Stored) -> Option<Bucket> {
    let is_empty = stored.profiles.is_empty() && stored.contacts.is_empty();
    (!is_empty).then(|| Bucket {
        number,
        fingerprint: fingerprint_of(stored).cast_signed(),
    })
}

fn stored(reader: &Reader, number: u16, unknown: &mut Unknown) -> Result<Stored, Problem> {
    let (context, ids) = (&reader.context, Bucket::ids(number));
    let (first, is_inside) = (BuyerId(*ids.start()), |id: &BuyerId| ids.contains(&id.0));
    let mut stored = Stored::default();
    let mut all = BTreeMap::<(BuyerId, OrderId), Entered>::new();
    read_people(&*context.backend, |people, _| {
        let persons = people.persons_from(first);
        let persons = persons.take_while(|(id, _)| is_inside(id));
        let own = persons.map(|(id, person)| (id, person.sealed_profile()));
        stored.profiles.extend(own);
        let first_from = |from: BuyerId| {
            let named = people.answers_from(from).next().map(|(id, _)| id);
            let served = people.first_customer_from(from);
            let filed = people.first_order_file_from(from);
            named.into_iter().chain(served).chain(filed).min()
        };
        let after = |id: &BuyerId| first_from(BuyerId(id.0.checked_add(1)?));
        for id in std::iter::successors(first_from(first), after).take_while(is_inside) {
            for (order, profile) in people.customers_of(id) {
                all.entry((id, order)).or_default().profile = profile.clone();
            }
            for (order, file) in people.order_files_of(id) {
                if !file.mail_to.is_empty() {
                    all.entry((id, order)).or_default().corrected_address = file.mail_to.clone();
                }
            }
            for (order, answers) in people.answers_of(id) {
                if people.person(id).is_none() && people.customer(id, order).is_none() {
                    all.entry((id, order)).or_default().answers = answers.content.clone();
                }
            }
        }
    });
    for ((person, order), entered) in all {
        let live = context.read(order.home(), |ledger, _| {
            let known = ledger.order(order);
            known.map(|order| order.was_paid().then_some(order.event))
        })?;
        match live.or_else(|| reader.archived_orders().get(&order).copied().map(Some)) {
            Some(Some(event)) => stored.contacts.push((person, order, event, entered)),
            Some(None) => {}
            None => unknown.push(order),
        }
    }
    Ok(stored)
}
