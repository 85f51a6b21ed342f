//! Invariants of every hall plan, whatever it contains.

use charts::formats::{Format, export, import};
use charts::{BLOCKS_MAX, CHAIRS_MAX, Chart, Hall, PLACES_MAX, Places, ROWS_MAX, SECTION_CELLS_MAX, Section};
use peak_alloc::PeakAlloc;
use serde_json::Value;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;
const HEAP_BYTES_MAX: usize = 256 << 20;

/// Imports a plan. Returns the refusal.
pub fn check(format: Format, text: &str) -> Result<(), String> {
    let before = HEAP.current_usage();
    HEAP.reset_peak_usage();
    let result = import(format, text, "Hall");
    let read = HEAP.peak_usage() - before;
    assert!(read <= HEAP_BYTES_MAX, "{} MiB for {} bytes", read >> 20, text.len());
    let (chart, hall) = result.map_err(|faults| {
        let refusal = faults.to_string();
        assert!(
            !refusal.is_empty() && refusal.len() < 200_000,
            "{} bytes",
            refusal.len()
        );
        refusal
    })?;
    check_size(&hall);
    check_readers(&chart, &hall);
    let used = HEAP.peak_usage() - before;
    assert!(used <= HEAP_BYTES_MAX, "{} MiB for readers", used >> 20);
    Ok(())
}

fn check_size(hall: &Hall) {
    let places: u64 = hall.sections.iter().map(|section| u64::from(section.capacity())).sum();
    assert!((1..=PLACES_MAX).contains(&places), "{places} places");
    let chairs = || hall.sections.iter().flat_map(Section::chairs);
    assert!(chairs().count() <= CHAIRS_MAX && hall.blocks.len() <= BLOCKS_MAX);
    assert!(chairs().all(|(_, chair)| chair.number.chars().count() <= 24));
    for section in &hall.sections {
        assert!(section.name.chars().count() <= 109, "{:?}", section.name);
        if let Places::Seated { rows, seats_per_row } = &section.places {
            let width = usize::from(*seats_per_row);
            assert!(rows.len() <= ROWS_MAX && rows.len() * width <= SECTION_CELLS_MAX);
            for row in rows {
                assert!(row.chairs.windows(2).all(|pair| pair[0].column < pair[1].column));
                assert!(row.chairs.iter().all(|chair| usize::from(chair.column) < width));
            }
        }
    }
}

/// What a stored hall makes its readers calculate.
fn check_readers(chart: &Chart, hall: &Hall) {
    let stored = serde_json::to_vec(chart).expect("texts and numbers are JSON");
    let (again, _) = Hall::read(&stored).unwrap_or_else(|faults| panic!("stored: {faults}"));
    assert_eq!(again, *chart);
    let map: Value = serde_json::from_slice(&hall.map()).expect("JSON");
    assert_eq!(map["sections"].as_array().map(Vec::len), Some(hall.sections.len()));
    for section in [hall.sections.first(), hall.sections.last()].into_iter().flatten() {
        if let Some((_, chair)) = section.chairs().last() {
            let ways = hall.ways(section, chair);
            assert!(ways.iter().any(|way| way.0 == chair));
            for (chair, way) in ways {
                assert_eq!(way.first().copied(), hall.door_of(section, chair.at));
            }
        }
    }
    for format in Format::ALL {
        assert!(!export(format, chart, hall).text.is_empty());
    }
}
