//! Use of the catalogue's caps, for metrics. Large tables are read in pages, so that the replica goes on applying
//! entries.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Unbounded};

use cluster::members::NODES_MAX;
use ledger::Timestamp;
use ledger::limits::{SEATS_PER_CLUSTER_MAX, SEATS_PER_ORGANIZER_MAX};
use people::caps::{Cap, Reader, visit_in_pages};
use people::shares::Usage;

use crate::events::numbered_seats;
use crate::subscriptions::SUBSCRIPTIONS_PER_HOUSE_MAX;
use crate::{
    CLOSINGS_PER_HOUSE_MAX, Capacity, Catalogue, DocumentCap, KEYS_MAX, SCANNERS_MAX, SCANNERS_PER_HOUSE_MAX,
    SCANNERS_PER_MEMBER_MAX,
};

/// Use of a store by each owner, who is usually a house.
#[derive(Default)]
struct Uses<Owner = u128>(BTreeMap<Owner, usize>);

impl<Owner: Ord> Uses<Owner> {
    fn add(&mut self, owner: Owner, amount: usize) {
        *self.0.entry(owner).or_default() += amount;
    }

    fn total(&self) -> usize {
        self.0.values().sum()
    }

    fn largest(&self) -> usize {
        self.0.values().copied().max().unwrap_or(0)
    }

    /// The share of the largest owner in a store of `size` of which all use `total`.
    fn share(&self, name: &'static str, total: usize, size: usize) -> Cap {
        let own = self.largest();
        Cap::share(name, Usage { own, total }, size)
    }

    /// The cap of a store, and the share of its largest owner.
    fn with_share(&self, [all, house]: [&'static str; 2], size: usize) -> [Cap; 2] {
        let total = self.total();
        [Cap::new(all, total, size), self.share(house, total, size)]
    }
}

impl Catalogue {
    /// The caps of the catalogue. A cap of each house has the use of the fullest one. Keys that have expired at `now`
    /// do not count.
    pub fn caps(read: Reader<'_, Self>, now: Timestamp) -> Vec<Cap> {
        let (mut caps, mut capacity, mut deleted) = (Vec::new(), Capacity::default(), 0);
        read(&mut |catalogue| {
            (capacity, deleted) = (catalogue.capacity, catalogue.deleted.len());
            caps.push(Cap::new("nodes", catalogue.registry.nodes.len(), NODES_MAX));
            let (inbox, size) = (catalogue.inbox.usage(), capacity.inbox_items);
            caps.push(Cap::new("payment_inbox", inbox.total, size));
            caps.push(Cap::share("account_payment_inbox", inbox, size));
            let usage = catalogue.document_usage();
            let (bytes, in_memory) = (usage.bytes, usage.memory_bytes);
            caps.extend(document_caps(["documents", "house_documents"], usage.count));
            caps.extend(document_caps(["document_bytes", "house_document_bytes"], bytes));
            caps.extend(document_caps(["hall_plan_bytes", "house_hall_plan_bytes"], in_memory));
        });
        caps.extend(event_caps(read, &capacity));
        caps.extend(deletion_caps(read, deleted, capacity.deleted_events));
        caps.extend(draft_caps(read, &capacity));
        caps.extend(house_caps(read, &capacity));
        caps.extend(key_caps(read, now));
        caps
    }
}

fn document_caps([all, house]: [&'static str; 2], cap: DocumentCap) -> [Cap; 2] {
    let both = [(all, cap.used, cap.max), (house, cap.house_used, cap.house_max)];
    both.map(|(name, used, max)| Cap { name, used, max })
}

fn event_caps(read: Reader<'_, Catalogue>, capacity: &Capacity) -> Vec<Cap> {
    let [mut events, mut sections, mut seats, mut translations] = <[Uses; 4]>::default();
    visit_in_pages(
        read,
        |it| &it.events,
        |_, _, record| {
            events.add(record.organizer, 1);
            sections.add(record.organizer, record.plan.sections.len());
            seats.add(record.organizer, numbered_seats(record) as usize);
            translations.add(record.organizer, record.details.translation_bytes());
        },
    );
    let seats = [
        Cap::new("seats", seats.total(), SEATS_PER_CLUSTER_MAX as usize),
        Cap::new("house_seats", seats.largest(), SEATS_PER_ORGANIZER_MAX as usize),
    ];
    let events = events.with_share(["events", "house_events"], capacity.events);
    let sections = sections.with_share(["sections", "house_sections"], capacity.sections);
    let translations = translations.with_share(
        ["translation_bytes", "house_translation_bytes"],
        capacity.translation_bytes,
    );
    [events, sections, seats, translations].concat()
}

/// `total` includes the deletions from before houses had shares.
fn deletion_caps(read: Reader<'_, Catalogue>, total: usize, size: usize) -> [Cap; 2] {
    let mut deleted = Uses::<u128>::default();
    visit_in_pages(
        read,
        |it| &it.deleted_by_house,
        |_, house, count| {
            deleted.add(house, *count as usize);
        },
    );
    [
        Cap::new("deleted_events", total, size),
        deleted.share("house_deleted_events", total, size),
    ]
}

fn draft_caps(read: Reader<'_, Catalogue>, capacity: &Capacity) -> [Cap; 3] {
    let [mut drafts, mut bytes] = <[Uses; 2]>::default();
    visit_in_pages(
        read,
        |it| &it.drafts,
        |_, _, draft| {
            drafts.add(draft.organizer, 1);
            bytes.add(draft.organizer, draft.body.len());
        },
    );
    let [all, house] = bytes.with_share(["draft_bytes", "house_draft_bytes"], capacity.draft_bytes);
    let count = Cap::new("house_drafts", drafts.largest(), capacity.drafts_per_house);
    [all, house, count]
}

fn house_caps(read: Reader<'_, Catalogue>, capacity: &Capacity) -> [Cap; 4] {
    let (mut bytes, mut webhooks) = (0, Uses::<u128>::default());
    visit_in_pages(read, |it| &it.houses, |_, _, house| bytes += house.bytes());
    visit_in_pages(
        read,
        |it| &it.subscriptions,
        |_, _, subscription| {
            webhooks.add(subscription.house.0, 1);
        },
    );
    let [all, mut house] = webhooks.with_share(["webhooks", "house_webhooks"], capacity.subscriptions);
    house.max = house.max.min(SUBSCRIPTIONS_PER_HOUSE_MAX as u64);
    [
        all,
        house,
        Cap::new("organizer_profile_bytes", bytes, capacity.house_bytes),
        Cap::new(
            "house_closings",
            most_closings(read) as usize,
            CLOSINGS_PER_HOUSE_MAX as usize,
        ),
    ]
}

/// Reads only the last closing of each house, whose number is the count.
fn most_closings(read: Reader<'_, Catalogue>) -> u32 {
    let (mut most, mut next) = (0, Some(Unbounded));
    while let Some(end) = next.take() {
        read(&mut |catalogue| {
            let last = catalogue.closings.range((Unbounded, end)).next_back();
            if let Some((&(house, number), _)) = last {
                most = number.max(most);
                next = Some(Excluded((house, 0_u32)));
            }
        });
    }
    most
}

fn key_caps(read: Reader<'_, Catalogue>, now: Timestamp) -> [Cap; 4] {
    let (mut keys, mut of_house, mut of_member) = (0, Uses::<u128>::default(), Uses(BTreeMap::new()));
    visit_in_pages(
        read,
        |it| &it.keys,
        |catalogue, _, key| {
            if key.expires_at.is_some_and(|end| end <= now) {
                return;
            }
            if !key.is_scanner() {
                keys += usize::from(key.revoked_at.is_none());
            } else if let Some(event) = key.event.and_then(|event| catalogue.event(event)) {
                of_house.add(event.organizer, 1);
                of_member.add((event.organizer, key.set_up_by), 1);
            }
        },
    );
    [
        Cap::new("api_keys", keys, KEYS_MAX),
        Cap::new("scanners", of_house.total(), SCANNERS_MAX),
        Cap::new("house_scanners", of_house.largest(), SCANNERS_PER_HOUSE_MAX),
        Cap::new("member_scanners", of_member.largest(), SCANNERS_PER_MEMBER_MAX),
    ]
}
