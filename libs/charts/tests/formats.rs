//! Goal: a plan survives each format, and a plan with a fault is refused with block, row and seat.
//! Method: exports are imported again; each fault is put into a valid plan.

use charts::formats::{Format, export, import};
use charts::halls::Example;
use charts::{Chart, Hall, Section};
use serde_json::{Value, json};

#[test]
fn exported_plans_can_be_imported_again() {
    let chart = Example::Theatre.chart();
    let hall = Hall::new(&chart).expect("an example");
    for format in Format::ALL {
        let exported = export(format, &chart, &hall);
        assert_eq!(Format::guess(&exported.text), format);
        let (_, again) =
            import(format, &exported.text, "Old Theatre").unwrap_or_else(|faults| panic!("{format:?}: {faults}"));
        let facts = |hall: &Hall| {
            let sections = hall
                .sections
                .iter()
                .map(|section| (section.name.clone(), section.capacity()));
            let mut sections: Vec<_> = sections.collect();
            sections.sort();
            sections
        };
        assert_eq!(facts(&again), facts(&hall), "{format:?}");
        assert_eq!(exported.lost.is_empty(), format == Format::Usher, "{format:?}");
    }
}

#[test]
fn a_table_needs_only_rows_and_numbers() {
    let (_, hall) = import(Format::Csv, "row;number\nA;1\nA;2\nB;1\n", "Library").expect("a table");
    assert_eq!(hall.sections.iter().map(Section::capacity).sum::<u32>(), 3);
    assert_eq!(hall.name, "Library");
}

fn small_hall() -> Value {
    json!({
        "usher_chart": 1, "name": "Library", "size": [1000, 1000], "focus": [500, 0],
        "categories": [{"key": "A", "name": "Seats"}],
        "blocks": [{"name": "Hall", "rows": [
            {"label": "A", "line": {"from": [200, 300], "to": [400, 300]}, "count": 5, "category": "A"},
            {"label": "B", "line": {"from": [200, 400], "to": [400, 400]}, "count": 5, "category": "A"},
        ]}],
    })
}

#[test]
fn faults_are_refused_with_their_place() {
    let fault = |path: &str, value: Value| {
        let mut chart = small_hall();
        *chart.pointer_mut(path).expect("the path exists") = value;
        let refused = Hall::read(chart.to_string().as_bytes()).expect_err(path);
        refused.to_string()
    };
    let rows = "/blocks/0/rows";
    let row = |row: usize, field: &str| format!("{rows}/{row}/{field}");
    assert!(Hall::read(small_hall().to_string().as_bytes()).is_ok());
    for (told, expected) in [
        (
            fault(&row(1, "category"), json!("B")),
            "block Hall, row B: the chart has no category \"B\"",
        ),
        (
            fault(&row(1, "label"), json!("A")),
            "block Hall, row A, seat 1: two chairs of the row have this number",
        ),
        (
            fault(&row(1, "line"), json!({"from": [200, 310], "to": [400, 310]})),
            "block Hall, row B, seat 1: stands 10 cm from Hall, row A, seat 1",
        ),
        (
            fault(&row(1, "line"), json!({"from": [900, 400], "to": [1100, 400]})),
            "block Hall, row B, seat 4: the chair is outside the hall's size",
        ),
        (
            fault(&row(1, "count"), json!(0)),
            "block Hall, row B: count must be 1 to 2000",
        ),
        (fault(rows, json!([])), "block Hall: a block needs rows, or a capacity"),
        (fault("/usher_chart", json!(2)), "usher_chart is 2"),
        (
            fault("/blocks/0/name", json!("A/B")),
            "block A/B: a block's name consists of letters",
        ),
        (fault("/size", json!([0, 5])), "size: each side"),
    ] {
        assert!(told.contains(expected), "{told}\nexpected: {expected}");
    }
}

#[test]
fn companions_have_to_name_each_other() {
    let mut chart: Chart = serde_json::from_value(small_hall()).expect("a chart");
    let note = |companion: &str| charts::SeatNote {
        companions: vec![companion.to_owned()],
        ..charts::SeatNote::default()
    };
    let seats = &mut chart.blocks[0].rows[0].seats;
    seats.insert("1".to_owned(), note("2"));
    let refused = Hall::new(&chart).expect_err("one-sided").to_string();
    assert_eq!(
        refused,
        "block Hall, row A, seat 1: names 2 as its companion, which does not name it"
    );
    chart.blocks[0].rows[0].seats.insert("2".to_owned(), note("1"));
    assert!(Hall::new(&chart).is_ok());
}

#[test]
fn tables_and_drawings_with_faults_are_refused() {
    for (format, text, expected) in [
        (Format::Csv, "shelf,box\nx,y", "no line names the columns"),
        (Format::Csv, "row,number,x,y\nA,1,left,2", "line 2: x is \"left\""),
        (Format::Csv, "row,number,flags\nA,1,throne", "\"throne\" is no feature"),
        (Format::Csv, "row,number\n", "the plan has no chairs"),
        (Format::Svg, "<svg><circle cx='1' cy='1'/></svg>", "data-seat"),
        (Format::Svg, "<svg><g></svg>", "no SVG drawing"),
        (Format::Pretix, "{\"name\": \"Hall\"}", "missing field `zones`"),
    ] {
        let refused = import(format, text, "Hall").expect_err(text).to_string();
        assert!(refused.contains(expected), "{refused}\nexpected: {expected}");
    }
}
