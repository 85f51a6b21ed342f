//! Halls with all of their chairs, calculated when they are first needed.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use bytes::Bytes;
use catalogue::{DocumentId, seat_ids};
use charts::{Chair, Hall, Point, Section};

use super::documents::DocumentCache;
use crate::gzip::gzip_best;
use crate::pools::SharedResults;

/// Plans by the number of their format, with what it cannot express.
pub type ExportedPlans = SharedResults<(DocumentId, u8), (Bytes, Arc<str>)>;

/// Places in all loaded halls, which take about 250 bytes each. The hall used last is always kept.
const PLACES_MAX: usize = 1_000_000;

/// Small halls count as much, because their names and outlines take memory too.
const PLACES_MIN: usize = 20_000;

#[derive(Default)]
pub struct Halls {
    /// The one used last at the end.
    loaded: Mutex<Vec<(DocumentId, Arc<LoadedHall>)>>,
    pub documents: DocumentCache,
}

/// Block and position of a chair.
type ChairKey = (u16, Point);

pub struct LoadedHall {
    pub hall: Hall,
    /// The document of the shop's map, compressed.
    map: OnceLock<Bytes>,
    /// Cached paths to seats, at most one per seat.
    ways: Mutex<BTreeMap<ChairKey, Arc<[Point]>>>,
}

impl LoadedHall {
    pub fn map(&self) -> Bytes {
        self.map.get_or_init(|| gzip_best(&self.hall.map())).clone()
    }

    /// For the limit of memory.
    fn places(&self) -> usize {
        let sections = self.hall.sections.iter();
        let chairs: usize = sections.map(|section| section.chairs().count()).sum();
        chairs.max(PLACES_MIN)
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
        let hall = Arc::new(LoadedHall {
            hall,
            map: OnceLock::new(),
            ways: Mutex::default(),
        });
        let mut loaded = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        loaded.push((id, hall.clone()));
        let mut places: usize = loaded.iter().map(|(_, hall)| hall.places()).sum();
        while places > PLACES_MAX && loaded.len() > 1 {
            let (_, oldest) = loaded.remove(0);
            places -= oldest.places();
        }
        Some(hall)
    }

    /// The hall, if it was calculated before.
    pub(crate) fn use_again(&self, id: DocumentId) -> Option<Arc<LoadedHall>> {
        let mut loaded = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        let at = loaded.iter().position(|(known, _)| *known == id)?;
        loaded[at..].rotate_left(1);
        loaded.last().map(|(_, hall)| hall.clone())
    }
}
