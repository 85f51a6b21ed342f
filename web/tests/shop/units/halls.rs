//! Unit tests of halls and seats that organizers enter as text.

use charts::Hall;
use locale::Language;
use web_back_office::for_tests::{FormState, HallTexts, held_back_ids, of_ids, read_hall, read_held_back, row_names};

fn input(fields: &[(&str, &str)]) -> FormState {
    let mut input = FormState::default();
    for (name, value) in fields {
        input.set(name, *value);
    }
    input
}

#[test]
fn a_village_hall_is_a_valid_plan() {
    let h = HallTexts::of(Language::EN);
    let mut form = input(&[
        ("from_0", "A"),
        ("to_0", "C"),
        ("seats_0", "12"),
        ("aisle_0", "6"),
        ("category_0", "A"),
        ("from_1", "D"),
        ("to_1", "K"),
        ("seats_1", "11"),
        ("without_i_1", "1"),
        ("category_1", "Back"),
        ("standing_2", "80"),
        ("block_2", "Floor"),
        ("category_2", "Back"),
    ]);
    let chart = read_hall(h, &mut form).expect("a hall");
    let hall = Hall::new(&chart).expect("without faults");
    let places = hall.sections.iter().map(|section| (&*section.name, section.capacity()));
    assert_eq!(
        places.collect::<Vec<_>>(),
        [("Stalls A", 36), ("Stalls B", 77), ("Floor", 80)]
    );
}

#[test]
fn what_is_wrong_is_said_at_its_field() {
    let h = HallTexts::of(Language::EN);
    let mut form = input(&[("from_0", "A"), ("to_0", "7"), ("seats_0", "many"), ("standing_1", "0")]);
    assert!(read_hall(h, &mut form).is_none());
    assert_eq!(form.error("from_0"), Some("Enter rows such as A to H, or 1 to 12."));
    assert_eq!(form.error("seats_0"), Some("Enter a number from 1 to 500."));
    assert_eq!(form.error("standing_1"), Some("Enter a number from 1 to 100000."));
    let mut form = input(&[("from_0", "A"), ("seats_0", "12"), ("aisle_0", "12")]);
    assert!(read_hall(h, &mut form).is_none());
    assert_eq!(
        form.error("aisle_0"),
        Some("Enter a seat before the last one in the row.")
    );
    let mut empty = FormState::default();
    assert!(read_hall(h, &mut empty).is_none());
    assert_eq!(empty.error("from_0"), Some("Enter some rows first."));
}

#[test]
fn rows_are_named_by_letters_or_numbers() {
    assert_eq!(row_names("A", "C", false).concat(), "ABC");
    assert_eq!(row_names("g", "k", true).concat(), "GHJK");
    assert_eq!(row_names("H", "I", true).concat(), "HI");
    assert_eq!(row_names("3", "1", true).concat(), "321");
    assert_eq!(row_names("Y", "AB", false).join(" "), "Y Z AA AB");
    assert_eq!(row_names("C", "", false).concat(), "C");
    for (first, last) in [("A", "7"), ("", "H"), ("1", "999"), ("Ä", "C"), ("A", "ZZ")] {
        assert!(row_names(first, last, false).is_empty(), "{first} {last}");
    }
}

fn hall() -> Hall {
    let plan = "block,row,seat,category\n";
    let seats = (1..=12).map(|seat| format!("Stalls,3,{seat},A\n"));
    let odd = [1, 3, 5, 6, 4, 2].map(|seat| format!("Stalls,4,{seat},B\n"));
    let named = ["A", "B"].map(|seat| format!("Box Left,1,{seat},A\n"));
    let lines: String = seats.chain(odd).chain(named).collect();
    let text = format!("{plan}{lines}");
    let imported = charts::formats::import(charts::formats::Format::Csv, &text, "Hall");
    imported.expect("a plan").1
}

#[test]
fn seats_that_are_typed_many_times_count_once() {
    let text = "Stalls 3: 1-3, 2, 1-2\nBox Left\n".repeat(1_000);
    let expected = vec![
        serde_json::json!({ "block": "Box Left" }),
        serde_json::json!({ "block": "Stalls", "row": "3", "seats": ["1", "2", "3"] }),
    ];
    assert_eq!(read_held_back(&hall(), &text), Ok(expected));
}

#[test]
fn rows_are_understood_as_people_write_them_and_written_the_same_way() {
    let hall = hall();
    for (input, written) in [
        ("Stalls 3: 1-3, 7", "Stalls 3: 1-3, 7"),
        ("stalls row 3 : 1 – 3;7", "Stalls 3: 1-3, 7"),
        ("Stalls 4: 1-3", "Stalls 4: 1-3"),
        ("Stalls 3: 9, 2-6\nStalls 3: 3-4, 1-2", "Stalls 3: 1-6, 9"),
        ("Stalls 4: 1\nStalls 4", "Stalls 4"),
        ("Stalls Reihe 4", "Stalls 4"),
        ("Box Left 1: B", "Box Left 1: B"),
        ("Box left", "Box Left 1"),
        ("", ""),
    ] {
        let seats = read_held_back(&hall, input).expect(input);
        let ids = held_back_ids(&hall, &seats).into_iter().collect();
        assert_eq!(of_ids(&hall, &ids), written, "{input}");
    }
    for error in [
        "Stalls 9",
        "Stalls 3: 40",
        "Stalls 3: 7-2",
        "Stalls 3: 1, x",
        "Circle",
        "Stalls: 1",
    ] {
        assert_eq!(read_held_back(&hall, error), Err(error.to_owned()));
    }
}
