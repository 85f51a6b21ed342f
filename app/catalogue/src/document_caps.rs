//! The caps on hall plans and pictures, and the share of a house.
//!
//! Documents that only archived events use count towards none of them, so the work here does not grow with history.

use people::shares::Usage;
use std::collections::{BTreeMap, BTreeSet};

use crate::{Catalogue, DocumentId, version};

/// Bytes of the documents that every node keeps in memory: hall plans, and all documents that are not files yet.
pub const DOCUMENTS_BYTES_MAX: usize = 256 << 20;
/// Bytes of all documents, on the disk of every node.
pub const DOCUMENT_FILES_BYTES_MAX: u64 = 8 << 30;
/// An owner who has more than a quarter of the space cannot use its last quarter, so that there is room for the others.
const SHARES: u64 = 4;

/// How full one cap is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DocumentCap {
    pub used: u64,
    pub max: u64,
    /// The use of the house that uses most.
    pub house_used: u64,
    /// What that house can reach while the others use what they do now.
    pub house_max: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DocumentUsage {
    pub count: DocumentCap,
    /// Of all hall plans and pictures.
    pub bytes: DocumentCap,
    /// Of those in memory: hall plans, and below cluster version 5 pictures too.
    pub memory_bytes: DocumentCap,
}

#[derive(Clone, Copy, Default)]
struct Sums {
    count: u64,
    bytes: u64,
    memory_bytes: u64,
}

impl Sums {
    fn add(&mut self, size: usize, is_in_memory: bool) {
        self.count += 1;
        self.bytes += size as u64;
        self.memory_bytes += size as u64 * u64::from(is_in_memory);
    }
}

/// The bytes that a house can have in a store of `size` of which others use `others`.
pub fn house_bytes_max(size: u64, others: u64) -> u64 {
    let (share, available) = (size / SHARES, size.saturating_sub(others));
    available.min(share).max(available.saturating_sub(share))
}

impl Catalogue {
    /// The documents that count towards the caps.
    fn counted_documents(&self) -> impl Iterator<Item = DocumentId> {
        let of_events = self.events().flat_map(|event| event.details.documents());
        let used = of_events.chain(self.houses.values().filter_map(|house| house.logo));
        let unarchived = &self.documents.unarchived;
        let also_archived: BTreeSet<DocumentId> = used.filter(|used| !unarchived.contains(used)).collect();
        unarchived.iter().copied().chain(also_archived)
    }

    /// The documents that every node keeps in memory: the hall plans that count towards the caps, and the logos of
    /// houses.
    pub fn resident_documents(&self) -> BTreeSet<DocumentId> {
        let unarchived = self.documents.unarchived.iter().copied();
        let is_resident = |id: &DocumentId| {
            let file = self.documents.file(*id);
            file.is_some_and(|file| file.format.is_resident())
        };
        let of_events = self.events().filter_map(|event| event.details.chart);
        let logos = self.houses.values().filter_map(|house| house.logo);
        unarchived.filter(is_resident).chain(of_events).chain(logos).collect()
    }

    /// The sums of all counted documents, and those of each owner.
    fn document_sums(&self) -> (Sums, BTreeMap<u128, Sums>) {
        let (mut total, mut by_house) = (Sums::default(), BTreeMap::<u128, Sums>::new());
        for document in self.counted_documents() {
            let size = self.documents.size(document).unwrap_or(0);
            let file = self.documents.file(document);
            let is_in_memory = file.is_none_or(|file| file.format.is_resident());
            total.add(size, is_in_memory);
            for owner in self.documents.owners(document) {
                by_house.entry(owner).or_default().add(size, is_in_memory);
            }
        }
        (total, by_house)
    }

    /// Whether a new document of `size` bytes fits.
    pub(super) fn has_room_for(&self, owner: Option<u128>, size: usize, is_in_memory: bool) -> bool {
        let (total, by_house) = self.document_sums();
        let own = owner.and_then(|owner| by_house.get(&owner).copied());
        let (own, capacity) = (own.unwrap_or_default(), &self.capacity);
        let fits = |own: u64, total: u64, max: u64| own + size as u64 <= house_bytes_max(max, total - own);
        let count = Usage {
            own: own.count as usize + 1,
            total: total.count as usize + 1,
        };
        count.total <= capacity.documents
            && self.allows(count, capacity.documents)
            && (!is_in_memory || fits(own.memory_bytes, total.memory_bytes, capacity.document_bytes as u64))
            && fits(own.bytes, total.bytes, self.document_bytes_max())
    }

    fn document_bytes_max(&self) -> u64 {
        if self.version() >= version::DOCUMENT_FILES {
            self.capacity.document_file_bytes
        } else {
            self.capacity.document_bytes as u64
        }
    }

    /// How full the caps on documents are. This reads all documents that count.
    pub fn document_usage(&self) -> DocumentUsage {
        let (total, by_house) = self.document_sums();
        let cap = |amount: fn(&Sums) -> u64, max: u64, house_max: &dyn Fn(u64, u64) -> u64| {
            let (used, house_used) = (amount(&total), by_house.values().map(amount).max().unwrap_or(0));
            let house_max = house_max(max, used - house_used);
            DocumentCap {
                used,
                max,
                house_used,
                house_max,
            }
        };
        let house_count_max = |size: u64, others: u64| {
            let available = size.saturating_sub(others);
            if self.version() >= version::HOUSE_SHARES {
                Usage::share(size as usize, others as usize) as u64
            } else {
                available
            }
        };
        DocumentUsage {
            count: cap(|sums| sums.count, self.capacity.documents as u64, &house_count_max),
            bytes: cap(|sums| sums.bytes, self.document_bytes_max(), &house_bytes_max),
            memory_bytes: cap(
                |sums| sums.memory_bytes,
                self.capacity.document_bytes as u64,
                &house_bytes_max,
            ),
        }
    }

    /// To be called when an event that uses these documents has entered or left the archive.
    pub(crate) fn recount_documents(&mut self, documents: impl IntoIterator<Item = DocumentId>) {
        for document in documents {
            if self.documents.contains(document) && !self.archive.uses(document) {
                self.documents.unarchived.insert(document);
            } else {
                self.documents.unarchived.remove(&document);
            };
        }
    }
}
