//! Goal: files as theatres have them are read as people mean them, or refused with what to do. Nothing is misread
//! silently.
//! Method: small files with one trouble each, and the hall as a line of text.

use charts::Places;
use charts::formats::{Options, Side, read};

/// The hall in the order in which its seats are sold: section, row and numbers; `|` is an aisle.
fn hall(file: &[u8], stage: Option<Side>) -> Result<String, String> {
    let options = Options {
        name: "Hall",
        stage,
        ..Options::default()
    };
    let hall = read(file, &options).map_err(|faults| faults.to_string())?.hall;
    let sections = hall.sections.iter().map(|section| {
        let Places::Seated { rows, .. } = &section.places else {
            return section.name.clone();
        };
        let rows = rows.iter().map(|row| {
            let mut text = format!("{}:", row.label);
            let mut next = row.chairs[0].column;
            for chair in &row.chairs {
                text += if chair.column == next { " " } else { " | " };
                text += &chair.number;
                next = chair.column + 1;
            }
            text
        });
        format!("{} {}", section.name, rows.collect::<Vec<_>>().join(", "))
    });
    Ok(sections.collect::<Vec<_>>().join("; "))
}

fn all_are_read(cases: &[(&str, &str)]) {
    for (file, expected) in cases {
        assert_eq!(hall(file.as_bytes(), None).as_deref(), Ok(*expected), "{file}");
    }
}

fn all_are_refused(cases: &[(&str, &str)]) {
    for (file, expected) in cases {
        let refusal = hall(file.as_bytes(), None).expect_err(file);
        assert!(refusal.contains(expected), "{file}\n{refusal}\nexpected: {expected}");
    }
}

#[test]
fn tables_are_read_as_people_keep_them() {
    all_are_read(&[
        ("row,number\nA,1\nA,2", "Seats A: 1 2"),
        ("sep=;\r\nReihe;Platz\r\nA;1\r\nA;2\r\n;;\r\n", "Seats A: 1 2"),
        ("Row\tSeat\nA\t1\nA\t2", "Seats A: 1 2"),
        (
            "Town hall, great room\n\nSection,Row,Seat No.,Remarks\nStalls,A,1,\nStalls,A,2,",
            "Stalls A: 1 2",
        ),
        ("A,1\nA,2\nB,1", "Seats A: 1 2, B: 1"),
        ("Seat\nA1\nA2\nB1", "Seats A: 1 2, B: 1"),
        ("Row,Seats\nA,1-3\nB,5-6", "Seats A: 1 2 3, B: 5 6"),
        ("Row,Number of seats\nA,3\nB,2", "Seats A: 1 2 3, B: 1 2"),
        ("Reihe,Platz\nReihe 1,Platz 1\nReihe 1,Platz 2", "Seats 1: 1 2"),
        (
            "row,number\nBox 1,1\nBox 10,1\nBox 2,1",
            "Seats Box 1: 1, Box 2: 1, Box 10: 1",
        ),
        // Merged cells and totals.
        (
            "block,row,number,category\nStalls,A,1,Front\n,,2,\n,B,1,Back\nTotal,,3,",
            "Stalls A A: 1 2; Stalls B B: 1",
        ),
        ("block,row,number\nStalls,A,1\nstalls,A,2", "Stalls A: 1 2"),
        // A printed list repeats its header.
        ("row,number\nA,1\nrow,number\nA,2", "Seats A: 1 2"),
        // Numbers in natural order, with an aisle where they jump.
        ("row,number\n10,1\n2,12\n2,2\n2,1\n2,11", "Seats 2: 1 2 | 11 12, 10: 1"),
    ]);
}

#[test]
fn tables_that_can_mean_two_things_are_refused_with_the_line() {
    all_are_refused(&[
        (
            "row,number,category\nA,1,Box\nB,1,",
            "line 3: the category is missing; the line above has \"Box\"",
        ),
        (
            "row,number\nA,1\nA,2\nA,4\n,3",
            "line 5: this is the number of the seats above",
        ),
        ("row,number\nA,02. Jan", "line 2: \"02. Jan\" looks like a date"),
        (
            "row,number,x,y\nA,1,950,0\nA,2,1.050,0",
            "\"1.050\": write positions without",
        ),
        ("row,number\nA,", "line 2: the number of the seat is missing"),
        ("row,number\nA,1\nA,1", "two chairs of the row have this number"),
        ("row,number\nNaN,1", "line 2: \"NaN\" stands where a value is missing"),
        ("guests,food\n3,soup", "no line names the columns"),
    ]);
}

#[test]
fn a_price_means_one_category() {
    let categories = |file: &str| {
        let hall = read(file.as_bytes(), &Options::default()).map(|read| read.hall);
        let categories = hall.map(|hall| {
            hall.categories
                .into_iter()
                .map(|category| format!("{}={}", category.key, category.name))
        });
        categories
            .map(|list| list.collect::<Vec<_>>().join(" "))
            .map_err(|faults| faults.to_string())
    };
    assert_eq!(
        categories("row,number,category\n1,1,B\n2,1,A\n3,1,Box"),
        Ok("B=B A=A Box=Box".to_owned())
    );
    let drawing = "<svg><circle cx='1' data-row='A' data-seat='1' data-category='Front'/><circle cx='9' data-row='A' data-seat='2'/></svg>";
    assert_eq!(categories(drawing), Ok("A=Front B=Other seats".to_owned()));
    let own = r#"{"usher_chart": 1, "name": "Hall", "size": [900, 900], "focus": [0, 0], "categories": [{"key": "A", "name": "B"}, {"key": "B", "name": "Back"}],
        "blocks": [{"name": "Hall", "rows": [{"label": "1", "at": [[1, 1]], "category": "A"}]}]}"#;
    assert!(categories(own).is_err_and(|refusal| refusal.contains("a price could mean both")));
}

fn drawing(content: &str) -> String {
    format!("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 400 300'>{content}</svg>")
}

/// Two rows of three chairs, B above A.
fn two_rows(beside: &str) -> String {
    let chair = |row: &str, y: u32, number: u32| {
        format!(
            "<circle cx='{}' cy='{y}' r='9' data-row='{row}' data-seat='{number}'/>",
            75 + number * 25
        )
    };
    let rows = [("B", 100), ("A", 130)].map(|(row, y)| (1..=3).map(|number| chair(row, y, number)).collect::<String>());
    drawing(&(rows.concat() + beside))
}

#[test]
fn the_stage_is_found_by_its_name_by_its_shape_or_by_the_rows() {
    for beside in [
        "<text x='125' y='220'>S T A G E</text>",
        "<rect x='80' y='180' width='100' height='40'/><text x='125' y='200'>Leinwand</text>",
        "<rect x='80' y='180' width='100' height='40'/>",
        "<text x='125' y='20'>Backstage bar</text>",
        "",
    ] {
        assert_eq!(
            hall(two_rows(beside).as_bytes(), None).as_deref(),
            Ok("Seats A: 1 2 3, B: 1 2 3"),
            "{beside}"
        );
    }
    assert_eq!(
        hall(two_rows("").as_bytes(), Some(Side::Top)).as_deref(),
        Ok("Seats B: 1 2 3, A: 1 2 3")
    );
    // The first row is at the back of this hall, which only its stage says.
    let stage = "<text x='125' y='20'>Scena</text>";
    assert_eq!(
        hall(two_rows(stage).as_bytes(), None).as_deref(),
        Ok("Seats B: 1 2 3, A: 1 2 3")
    );
}

#[test]
fn drawings_are_read_as_programs_save_them() {
    let cases = [
        // Minified, skewed and in millimetres.
        (
            "<g transform='translate(10-5)skewX(5)'><circle cx='50' cy='50' r='9' data-row='A' data-seat='1'/><circle cx='75' cy='50' r='9' data-row='A' data-seat='2'/></g>",
            "Seats A: 1 2",
        ),
        (
            "<rect x='10mm' y='10mm' width='4mm' height='4mm' data-row='A' data-seat='1'/><rect x='15mm' y='10mm' width='4mm' height='4mm' data-row='A' data-seat='2'/>",
            "Seats A: 1 2",
        ),
        // A chair of several shapes in a group.
        (
            "<g data-row='A'><g data-seat='1'><path d='M0 0h9v9h-9z'/><text x='3' y='5'>1</text></g><g data-seat='2'><path d='M20 0h9v9h-9z'/></g></g>",
            "Seats A: 1 2",
        ),
        // Hidden layers and definitions are no chairs.
        (
            "<g style='display: none'><circle cx='1' data-row='A' data-seat='9'/></g><circle cx='5' data-row='A' data-seat='1'/>",
            "Seats A: 1",
        ),
        // Names and texts instead of attributes.
        (
            "<rect id='Balcony-A-1' x='0' width='9' height='9'/><rect id='Balcony-A-2' x='20' width='9' height='9'/>",
            "Balcony A: 1 2",
        ),
        (
            "<circle cx='5' cy='5' r='5'/><text x='4' y='6'>A1</text><circle cx='25' cy='5' r='5'/><text x='24' y='6'>A2</text>",
            "Seats A: 1 2",
        ),
        (
            "<text x='-20' y='6'>C</text><circle cx='5' cy='5' r='5'/><text x='4' y='6'>1</text><circle cx='25' cy='5' r='5'/><text x='24' y='6'>2</text>",
            "Seats C: 1 2",
        ),
    ];
    for (content, expected) in cases {
        assert_eq!(
            hall(drawing(content).as_bytes(), None).as_deref(),
            Ok(expected),
            "{content}"
        );
    }
    let twice = "<rect id='A-1' width='9' height='9'/><rect id='A-1' x='20' width='9' height='9'/>";
    let refusal = hall(drawing(twice).as_bytes(), None).expect_err(twice);
    assert!(refusal.contains("two chairs of the row have this number"));
    let rowless = "<circle cx='1' data-row='A' data-seat='1'/>\n<circle cx='9' data-seat='2'/>";
    assert!(
        hall(drawing(rowless).as_bytes(), None)
            .is_err_and(|refusal| refusal.contains("line 2: the chair has no data-row"))
    );
}

#[test]
fn labels_of_pretix_are_what_its_tickets_say() {
    let plan = |row: &str| {
        format!(
            r#"{{"name": "Hall", "categories": [], "zones": [{{"name": "ชั้น 1", "position": {{"x": 0, "y": 0}}, "rows": [{row}]}}]}}"#
        )
    };
    let seat = |number: &str, x: u32| {
        format!(
            r#"{{"seat_guid": "{number}", "seat_number": "{number}", "position": {{"x": {x}, "y": 0}}, "category": ""}}"#
        )
    };
    let seats = format!("[{}, {}]", seat("1", 0), seat("2", 25));
    for (labels, expected) in [
        (r#""row_number": "A", "seat_label": "B%s""#, "ชั้น 1 A: B1 B2"),
        (
            r#""row_number": "7", "row_label": "Reihe %s", "seat_label": "Platz %s""#,
            "ชั้น 1 7: 1 2",
        ),
        (r#""row_number": "7", "row_label": "Box %s""#, "ชั้น 1 Box 7: 1 2"),
        // The same label on both chairs.
        (r#""row_number": "7", "seat_label": "Stool""#, "ชั้น 1 7: 1 2"),
    ] {
        let row = format!(r#"{{{labels}, "position": {{"x": 0, "y": 0}}, "seats": {seats}}}"#);
        assert_eq!(hall(plan(&row).as_bytes(), None).as_deref(), Ok(expected), "{labels}");
    }
}
