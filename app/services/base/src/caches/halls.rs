//! Halls with all of their chairs, calculated when they are first needed.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use bounded_cache::Cache;
use bytes::Bytes;
use catalogue::{DocumentId, seat_ids};
use charts::{Chair, Hall, Point, Section};

use super::documents::DocumentCache;
use crate::gzip::gzip_best;
use crate::pools::SharedResults;

/// Plans by the number of their format, with what it cannot express.
pub type ExportedPlans = SharedResults<(DocumentId, u8), (Bytes, Arc<str>)>;

/// Places in all loaded halls, which take about 250 bytes each. The largest hall fits (`charts::limits::CHAIRS_MAX`).
const PLACES_MAX: u64 = 1_000_000;

/// Small halls count as much, because their names and outlines take memory too.
const PLACES_MIN: usize = 20_000;

pub struct Halls {
    loaded: Cache<DocumentId, Arc<LoadedHall>>,
    pub documents: DocumentCache,
}

impl Default for Halls {
    fn default() -> Self {
        Self {
            loaded: Cache::weighted(PLACES_MAX, |hall| hall.places),
            documents: DocumentCache::default(),
        }
    }
}

/// Block and position of a chair.
type ChairKey = (u16, Point);

pub struct LoadedHall {
    pub hall: Hall,
    /// What the hall counts towards [`PLACES_MAX`].
    places: u64,
    /// The document of the shop's map, compressed.
    map: OnceLock<Bytes>,
    /// Cached paths to seats, at most one per seat.
    ways: Mutex<BTreeMap<ChairKey, Arc<[Point]>>>,
}

impl LoadedHall {
    pub fn map(&self) -> Bytes {
        self.map.get_or_init(|| gzip_best(&self.hall.map())).clone()
    }

    pub fn known_map(&self) -> Option<Bytes> {
        self.map.get().cloned()
    }

    /// The chair with this seat id.
    pub fn chair(&self, seat: &str) -> Option<(&Section, &Chair)> {
        let (name, row, number) = seat_ids::parse_seat_id(seat)?;
        let section = self.hall.section(name)?;
        let (_, chair) = section.chair(row.checked_sub(1)?, number.checked_sub(1)?)?;
        Some((section, chair))
    }

    /// The way to a seat, if it was calculated before.
    pub fn known_way(&self, seat: &str) -> Option<Arc<[Point]>> {
        let (section, chair) = self.chair(seat)?;
        let ways = self.ways.lock().unwrap_or_else(PoisonError::into_inner);
        ways.get(&(section.block, chair.at)).cloned()
    }

    /// Calculates the way to a seat with those to its row, which takes milliseconds in a stadium.
    pub fn find_way(&self, seat: &str) -> Option<Arc<[Point]>> {
        if let Some(known) = self.known_way(seat) {
            return Some(known);
        }
        let (section, chair) = self.chair(seat)?;
        let found = self.hall.ways(section, chair).into_iter();
        let mut ways = self.ways.lock().unwrap_or_else(PoisonError::into_inner);
        ways.extend(found.map(|(chair, way)| ((section.block, chair.at), way.into())));
        ways.get(&(section.block, chair.at)).cloned()
    }
}

impl Halls {
    /// `None` if the document is no hall plan.
    pub(crate) fn calculate(&self, id: DocumentId, document: &[u8]) -> Option<Arc<LoadedHall>> {
        // Two requests may calculate the same hall, which takes some milliseconds and does no harm.
        let (_, hall) = Hall::read(document).ok()?;
        let sections = hall.sections.iter();
        let chairs: usize = sections.map(|section| section.chairs().count()).sum();
        let hall = Arc::new(LoadedHall {
            hall,
            places: chairs.max(PLACES_MIN) as u64,
            map: OnceLock::new(),
            ways: Mutex::default(),
        });
        self.loaded.insert(id, hall.clone());
        Some(hall)
    }

    /// The hall, if it was calculated before.
    pub(crate) fn use_again(&self, id: DocumentId) -> Option<Arc<LoadedHall>> {
        self.loaded.get(&id)
    }
}
