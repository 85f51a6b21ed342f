//! Compact storage for the first scan of each ticket, in 20 bytes per scan. First scans are stored separately from
//! later scans, because most tickets are scanned only once.

use crate::scan::{DoorNo, Movement, RecordedScan, ScanId};

/// The first scan of a ticket. The ticket is identified by its sold leg and by the index of its seat in that leg.
#[derive(Clone, Copy, Debug)]
pub(super) struct FirstScan {
    pub(super) leg: u32,
    pub(super) ordinal: u8,
    door: u8,
    /// The kind of the scan (such as entry or exit), encoded as a number. The flag [`UNDONE`] is added if the scan was
    /// undone.
    movement: u8,
    at_s: u32,
    /// The id of the scan. It is split into two `u32` values, so that the struct needs no padding for alignment.
    id: [u32; 2],
}

const _: () = assert!(size_of::<FirstScan>() == 20);
const UNDONE: u8 = 1 << 7;

impl FirstScan {
    pub(super) fn new(leg: u32, ordinal: u8, scan: RecordedScan) -> Self {
        let undone = if scan.is_undone { UNDONE } else { 0 };
        Self {
            leg,
            ordinal,
            door: scan.door.0,
            movement: scan.movement.number() | undone,
            at_s: scan.at_s,
            id: [(scan.id.0 >> 32) as u32, scan.id.0 as u32],
        }
    }

    pub(super) fn scan(&self) -> RecordedScan {
        let [high, low] = self.id;
        let movement = Movement::from_number(self.movement & !UNDONE);
        RecordedScan {
            id: ScanId(u64::from(high) << 32 | u64::from(low)),
            door: DoorNo(self.door),
            at_s: self.at_s,
            movement: movement.expect("`new` stores no other number"),
            is_undone: self.movement & UNDONE != 0,
        }
    }
}

/// Storage for the first scan of each ticket. Each record is addressed by a number. Records are allocated in chunks, so
/// that little memory is allocated but unused.
#[derive(Clone, Debug, Default)]
pub(super) struct FirstScans {
    chunks: Vec<Vec<FirstScan>>,
    free: Vec<u32>,
}

const CHUNK: usize = 1 << 8;

impl FirstScans {
    pub(super) fn at(&self, number: u32) -> &FirstScan {
        &self.chunks[number as usize / CHUNK][number as usize % CHUNK]
    }

    pub(super) fn set(&mut self, number: u32, scan: FirstScan) {
        self.chunks[number as usize / CHUNK][number as usize % CHUNK] = scan;
    }

    /// Stores a scan, and returns the number of its record.
    pub(super) fn add(&mut self, scan: FirstScan) -> u32 {
        if let Some(number) = self.free.pop() {
            self.set(number, scan);
            return number;
        }
        if self.chunks.last().is_none_or(|chunk| chunk.len() == CHUNK) {
            // The first chunk grows as needed, because many shards have few scans.
            let capacity = if self.chunks.is_empty() { 0 } else { CHUNK };
            self.chunks.push(Vec::with_capacity(capacity));
        }
        let before = (self.chunks.len() - 1) * CHUNK;
        let chunk = self.chunks.last_mut().expect("a chunk was added above");
        chunk.push(scan);
        (before + chunk.len() - 1) as u32
    }

    /// Removes and returns the scan that is stored under `number`. The number can then be reused for another scan.
    pub(super) fn take(&mut self, number: u32) -> FirstScan {
        self.free.push(number);
        *self.at(number)
    }

    /// Whether no scan was ever stored.
    pub(super) fn is_unused(&self) -> bool {
        self.chunks.is_empty()
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let records: usize = self.chunks.iter().map(Vec::capacity).sum();
        records * size_of::<FirstScan>()
            + self.chunks.capacity() * size_of::<Vec<FirstScan>>()
            + self.free.capacity() * size_of::<u32>()
    }
}
