//! Goal: a plan of at most 4 MiB ends with a hall or with a refusal that names the cause, in bounded memory.
//! Method: each test describes something small that used to grow: to gigabytes, or to hours of work. An allocator
//! counts.

use std::sync::{Mutex, MutexGuard, PoisonError};

use charts::formats::{Format, import};
use charts::{CHAIRS_MAX, CHART_BYTES_MAX, Hall, Section};
use peak_alloc::PeakAlloc;
use serde_json::{Value, json};

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;
static MEASURED: Mutex<()> = Mutex::new(());
const HEAP_BYTES_MAX: usize = 256 << 20;

/// The allocator counts for all threads, so each test runs alone.
fn alone() -> MutexGuard<'static, ()> {
    MEASURED.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Imports a plan. Returns the number of its places or the refusal, and the bytes that this took.
fn measured(format: Format, text: &str) -> (Result<u32, String>, usize) {
    assert!(text.len() <= CHART_BYTES_MAX, "{} bytes", text.len());
    let before = HEAP.current_usage();
    HEAP.reset_peak_usage();
    let result = import(format, text, "Hall");
    let used = HEAP.peak_usage() - before;
    let places = |hall: &Hall| hall.sections.iter().map(Section::capacity).sum();
    let result = result.map(|(_, hall)| places(&hall));
    (result.map_err(|faults| faults.to_string()), used)
}

fn read(format: Format, text: &str) -> Result<u32, String> {
    let (result, used) = measured(format, text);
    assert!(used <= HEAP_BYTES_MAX, "{} MiB", used >> 20);
    result
}

fn refused(format: Format, text: &str, expected: &str) {
    let refusal = read(format, text).expect_err(expected);
    assert!(refusal.contains(expected), "{refusal:.500}\nexpected: {expected}");
    assert!(refusal.len() < 100_000, "{} bytes", refusal.len());
}

/// A hall of 2 km with the given rows in blocks.
fn chart(blocks: &[Vec<Value>]) -> Value {
    let blocks = blocks.iter().enumerate();
    let blocks = blocks.map(|(number, rows)| json!({"name": format!("B{number}"), "rows": rows}));
    json!({
        "usher_chart": 1, "name": "Hall", "size": [200_000, 200_000], "focus": [0, 0],
        "categories": [{"key": "A", "name": "Seats"}], "blocks": blocks.collect::<Vec<_>>(),
    })
}

fn line(label: usize, y: usize, count: usize) -> Value {
    let line = json!({"from": [0, y], "to": [(count - 1) * 50, y]});
    json!({"label": label.to_string(), "line": line, "count": count, "category": "A"})
}

#[test]
fn chairs_are_counted_before_they_are_calculated() {
    let _alone = alone();
    let hall = |rows: usize| {
        let blocks = (0..rows / 25).map(|block| (0..25).map(move |row| line(row, (block * 25 + row) * 90, 2_000)));
        chart(&blocks.map(Iterator::collect).collect::<Vec<_>>()).to_string()
    };
    // As many as the largest stadiums have.
    assert_eq!(read(Format::Usher, &hall(75)), Ok(150_000));
    assert_eq!(read(Format::Usher, &hall(350)), Ok(700_000));
    refused(Format::Usher, &hall(400), "at most 750000 chairs");
    refused(Format::Usher, &hall(25_000), "at most 750000 chairs");
    let table = "A,1\n".repeat(CHAIRS_MAX + 1);
    refused(Format::Csv, &format!("row,number\n{table}"), "at most 750000 chairs");
}

#[test]
fn names_are_not_copied_to_each_chair_before_their_length_is_known() {
    let _alone = alone();
    let long = "x".repeat(1 << 20);
    let chairs = "<circle cx='1' cy='1' data-seat='1'/>".repeat(80_000);
    for name in ["data-block", "data-row", "data-category", "data-flags"] {
        let drawing = format!("<svg {name}='{long}'>{chairs}</svg>");
        refused(Format::Svg, &drawing, "has more than 200 characters");
    }
    let seats = vec![json!({"seat_number": "1", "category": "A"}); 50_000];
    let plan = |zone: &str, label: &str| {
        let row = json!({"row_number": "1", "row_label": label, "seats": seats});
        json!({"zones": [{"name": zone, "rows": [row]}]}).to_string()
    };
    refused(Format::Pretix, &plan(&long, "1"), "has more than 200 characters");
    refused(
        Format::Pretix,
        &plan("A", &"%s".repeat(1 << 19)),
        "has more than 200 characters",
    );
}

#[test]
fn chairs_share_the_names_that_they_inherit() {
    let _alone = alone();
    let name = "\u{1f3ad}".repeat(200);
    let chairs = "<circle cx='1' cy='1' data-seat='1'/>".repeat(10_000);
    let names = format!("data-block='{name}' data-row='{name}' data-category='{name}'");
    let (result, used) = measured(Format::Svg, &format!("<svg {names}>{chairs}</svg>"));
    assert!(result.is_err_and(|refusal| refusal.contains("1 to 100 printable characters")));
    assert!(used < 8 << 20, "{used} bytes");
}

#[test]
fn a_fault_repeats_only_the_beginning_of_a_long_name() {
    let _alone = alone();
    let mut hall = chart(&[vec![json!({"label": "", "category": "A"}); 40_000]]);
    hall["blocks"][0]["name"] = "x".repeat(1 << 20).into();
    refused(Format::Usher, &hall.to_string(), "printable characters");
}

#[test]
fn equal_names_are_numbered_one_after_the_other() {
    let _alone = alone();
    let mut zones = vec![json!({"name": "A"}); 100_000];
    let seat = json!({"seat_number": 1, "category": "A"});
    zones.push(json!({"name": "A", "rows": [{"row_number": 1, "seats": [seat]}]}));
    let plan = json!({"zones": zones}).to_string();
    let (_, hall) = import(Format::Pretix, &plan, "Hall").expect("one chair");
    assert_eq!(hall.blocks[0].name, "A 100001");
}

#[test]
fn many_blocks_rows_and_categories_are_refused() {
    let _alone = alone();
    let table = |line: &dyn Fn(usize) -> String| {
        let lines: String = (0..51_000).map(line).collect();
        format!("block,row,number,category\n{lines}")
    };
    refused(Format::Csv, &table(&|n| format!("{n},1,1,A\n")), "at most 1000 blocks");
    refused(Format::Csv, &table(&|n| format!("B,{n},1,A\n")), "at most 50000 rows");
    refused(
        Format::Csv,
        &table(&|n| format!("B,{},{n},C{n}\n", n % 500)),
        "categories: 1 to 40",
    );
}

#[test]
fn lists_of_a_row_are_not_searched_for_each_chair() {
    let _alone = alone();
    let mut row = line(0, 0, 2_000);
    row["line"]["to"] = json!([200_000, 0]);
    row["gaps_after"] = vec![1_000; 2_000].into();
    row["numbers"] = json!({"skip": (1..400_000).collect::<Vec<_>>()});
    assert_eq!(read(Format::Usher, &chart(&[vec![row.clone()]]).to_string()), Ok(2_000));

    let companions = |other: &str| json!({"companions": vec![other; 200_000]});
    row["seats"] = json!({"400000": companions("400001"), "400001": companions("400000")});
    row["numbers"] = json!({"start": 400_000});
    refused(
        Format::Usher,
        &chart(&[vec![row]]).to_string(),
        "at most 50 flags and companions",
    );
}

#[test]
fn chairs_in_one_place_are_not_all_compared() {
    let _alone = alone();
    // The chairs of each floor are too close to each other, and those of the next floor to none of them.
    let pile = |y: i32| json!({"label": "A", "at": vec![[0, y]; 25_000], "numbers": {"start": 1}, "category": "A"});
    let mut hall = chart(&[vec![pile(0)], vec![pile(36)], vec![pile(0)]]);
    hall["blocks"][2]["floor"] = "Balcony".into();
    refused(Format::Usher, &hall.to_string(), "stands 0 cm from B0, row A, seat 1;");
}

#[test]
fn a_row_with_an_aisle_after_each_chair_fits_into_its_grid_or_is_refused() {
    let _alone = alone();
    let row = |count: i32| {
        // Every other distance is an aisle, and no row has a usual distance.
        let at = (0..count).map(|chair| [chair % 1_000 * 200, chair / 1_000 * 200]);
        let at: Vec<_> = at.collect();
        chart(&[vec![json!({"label": "A", "at": at, "category": "A"})]]).to_string()
    };
    assert_eq!(read(Format::Usher, &row(30_000)), Ok(30_000));
    refused(Format::Usher, &row(70_000), "a row has at most 30000 chairs");
}

#[test]
fn nested_and_empty_parts_are_refused() {
    let _alone = alone();
    let drawing = "<g>".repeat(1_000_000);
    refused(Format::Svg, &drawing, "more than 500 elements are inside each other");
    let areas = "{},".repeat(1_300_000);
    let plan = format!("{{\"zones\": [{{\"areas\": [{areas}{{}}]}}]}}");
    refused(Format::Pretix, &plan, "at most 700000 objects and lists");
    // What a text does not need is skipped.
    let nested = format!("{}0{}", "{\"\":".repeat(100), "}".repeat(100));
    let rows = vec![format!("{{\"row_number\":{nested},\"seats\":[]}}"); 6_000].join(",");
    let plan = format!("{{\"zones\": [{{\"rows\": [{rows}]}}]}}");
    refused(Format::Pretix, &plan, "the plan has no chairs");
    for (columns, reason) in [(16_000, "names a column twice"), (900_000, "more than 16384 columns")] {
        let header = "row,".repeat(columns);
        refused(Format::Csv, &format!("{header}number\n"), reason);
    }
}

#[test]
fn a_way_leads_round_a_bounded_number_of_corners() {
    let _alone = alone();
    let hall = |stages: usize, corner: i32| {
        let outline: Vec<_> = (0..500).map(|side| [side % 2 * 150_000, corner + side]).collect();
        let mut hall = chart(&[vec![line(1, 190_000, 10)]]);
        hall["marks"] = vec![json!({"kind": "stage", "outline": outline}); stages].into();
        let door = json!({"kind": "door", "label": "A", "at": [100_000, 0]});
        hall["marks"].as_array_mut().expect("a list").push(door);
        hall.to_string()
    };
    let (_, known) = Hall::read(hall(4, 0).as_bytes()).expect("four stages");
    let section = &known.sections[0];
    let (_, chair) = section.chairs().next().expect("ten chairs");
    let (_, way) = known.ways(section, chair).remove(0);
    assert_eq!(
        (way.first(), way.last()),
        (known.door_of(section, chair.at).as_ref(), Some(&chair.at))
    );
    refused(Format::Usher, &hall(5, 0), "at most 2000 corners of stages");
    refused(Format::Usher, &hall(1, i32::MAX - 1_000), "from the drawing's corner");
}

#[test]
fn an_imported_plan_can_be_stored_in_our_own_format() {
    let _alone = alone();
    let note = "x".repeat(80);
    let line = |chair: usize| format!("{},{chair},{note}\n", chair / 400);
    let table = |chairs: usize| (0..chairs).map(line).collect::<String>();
    let plan = |chairs: usize| format!("row,number,note\n{}", table(chairs));
    assert_eq!(read(Format::Csv, &plan(1_000)), Ok(1_000));
    refused(Format::Csv, &plan(40_000), "at most 4194304 bytes");
}
