//! Goal: the map's document contains every chair, and is small enough for phones.
//! Method: it is decoded as `web/assets/shop/hall.js` does it, and compressed as the server does.

use charts::halls::Example;
use charts::{Hall, Point};
use serde_json::Value;

fn decoded(row: &Value) -> Vec<(u16, Point)> {
    let numbers = |key: &str| {
        row[key]
            .as_array()
            .expect("a list")
            .iter()
            .map(|n| n.as_i64().expect("a number"))
    };
    let mut column = 0;
    let mut columns = Vec::new();
    for (at, run) in numbers("columns").enumerate() {
        if at % 2 == 1 {
            columns.extend((0..run).map(|chair| (column + chair) as u16));
        }
        column += run;
    }
    let at: Vec<i64> = numbers("at").collect();
    let (mut place, mut step) = ([0, 0], [0, 0]);
    let positions = at.chunks(2).enumerate().map(|(index, change)| {
        step = [step[0] + change[0], step[1] + change[1]];
        place = [place[0] + step[0], place[1] + step[1]];
        if index == 0 {
            step = [0, 0];
        }
        Point::new(place[0] as i32, place[1] as i32)
    });
    columns.into_iter().zip(positions).collect()
}

#[test]
fn the_map_of_a_stadium_contains_every_chair_in_few_bytes() {
    let hall = Hall::new(&Example::Stadium.chart()).expect("an example");
    let document = hall.map();
    let map: Value = serde_json::from_slice(&document).expect("JSON");
    for (section, drawn) in hall.sections.iter().zip(map["sections"].as_array().expect("a list")) {
        let rows = drawn["rows"].as_array().expect("rows").iter();
        let drawn: Vec<_> = rows.flat_map(decoded).collect();
        let known: Vec<_> = section.chairs().map(|(_, chair)| (chair.column, chair.at)).collect();
        assert_eq!(drawn, known, "{}", section.name);
    }
    let mut compressed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    std::io::Write::write_all(&mut compressed, &document).expect("memory");
    let bytes = compressed.finish().expect("memory").len();
    eprintln!("{} bytes, compressed {bytes}", document.len());
    assert!(bytes < 70_000, "{bytes}");
}
