//! The rule against orphan seats.

use sale::parts::{Cell, check_orphan_rule};

/// Rows from the front: `.` free, `o` free and chosen, `x` taken, `w` and `W` a free and a chosen place for a
/// wheelchair, `_` no chair. Returns the rows with the choice that is offered instead, and `ok` if the choice is
/// allowed.
fn answer(picture: &str) -> String {
    let letters: Vec<Vec<char>> = picture.split_whitespace().map(|row| row.chars().collect()).collect();
    let cell = |letter: &char| match letter {
        '.' | 'o' => Cell::Free,
        'w' | 'W' => Cell::FreeWheelchair,
        'x' => Cell::Taken,
        _ => Cell::Absent,
    };
    let rows: Vec<Vec<Cell>> = letters.iter().map(|row| row.iter().map(cell).collect()).collect();
    let numbered = letters.iter().enumerate().flat_map(|(number, row)| {
        let columns = row.iter().enumerate();
        columns.map(move |(column, letter)| ((number, column), *letter))
    });
    let chosen = numbered.clone().filter(|(_, letter)| "oW".contains(*letter));
    let Some(refused) = check_orphan_rule(&rows, &chosen.map(|(at, _)| at).collect()) else {
        return "ok".to_owned();
    };
    assert_eq!(rows[refused.chair.0][refused.chair.1], Cell::Free);
    let mut shown = letters.clone();
    for (at, letter) in numbered {
        shown[at.0][at.1] = match (refused.instead.contains(&at), letter) {
            (true, _) => 'o',
            (false, 'o') => '.',
            (false, other) => other,
        };
    }
    let shown: Vec<String> = shown.iter().map(|row| row.iter().collect()).collect();
    shown.join(" ")
}

#[test]
fn a_chair_between_the_choice_and_others_is_not_left_alone() {
    // At both ends of a row, beside sold chairs, and beside an aisle.
    assert_eq!(answer(".oo....."), "oo......");
    assert_eq!(answer(".....oo."), "....oo..");
    assert_eq!(answer("x.oo....x"), "xoo.....x");
    assert_eq!(answer("...._.oo..."), "...._oo....");
    assert_eq!(answer("....oo...."), "ok");
    assert_eq!(answer("oo......"), "ok");
    // Two free chairs beside the choice can be sold together.
    assert_eq!(answer("x..oo..x"), "ok");
    // It was alone before.
    assert_eq!(answer("x.xoo..."), "ok");
}

#[test]
fn no_chair_is_left_between_two_chosen_ones() {
    assert_eq!(answer("..o.o..."), "...oo...");
}

#[test]
fn a_choice_that_always_leaves_a_chair_is_allowed() {
    assert_eq!(answer("xx.oox xxxxxx"), "ok");
    assert_eq!(answer("x.oox x...x"), "ok");
    // The second row has a place for two that leaves none.
    assert_eq!(answer("x.oox x....x"), "x...x xoo..x");
    assert_eq!(answer("x.ox x..x"), "ok");
}

#[test]
fn each_group_of_an_order_is_looked_at_and_only_the_wrong_ones_move() {
    assert_eq!(answer("oo.... .oo..."), "oo.... oo....");
    assert_eq!(answer(".oo... .oo..."), "oo.... oo....");
    assert_eq!(answer("x.oox xoo..x"), "x...x xoooox");
    assert_eq!(answer("x.oox xoo.x"), "ok", "neither has a better place");
}

#[test]
fn places_for_wheelchairs_are_chosen_freely() {
    assert_eq!(answer(".Wo....."), "ok");
    assert_eq!(answer("w.oo...."), "ok", "a companion can take it");
    // A place for a wheelchair that stays free alone is no single chair.
    assert_eq!(answer("woo....."), "ok");
}

#[test]
fn the_rule_ends_when_few_chairs_are_left() {
    let sold = "x".repeat(50);
    assert_eq!(answer(&format!(".oo.. {sold}")), "ok");
    assert_eq!(answer(&format!(".oo..... {sold}")), format!("oo...... {sold}"));
}
