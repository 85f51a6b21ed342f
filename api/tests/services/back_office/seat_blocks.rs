//! Search for a block of seats for a group's reservation.

use back_office::parts::Cells;

/// Rows are separated by spaces. `x` is taken, and `G` is where the group has to sit.
fn parse(picture: &str) -> (Cells, Vec<usize>) {
    let letters = picture.replace(' ', "");
    let cells = Cells {
        usable: letters.chars().map(|letter| letter != 'x').collect(),
        per_row: picture.find(' ').unwrap_or(picture.len()),
        best_row: 0,
    };
    (cells, letters.match_indices('G').map(|(at, _)| at).collect())
}

#[test]
fn a_group_sits_in_few_equal_rows_that_touch() {
    for picture in [
        "..GG.. ......",
        "GGGG.. ......",
        "..GGGGGGGGG.. ..GGGGGGGGG.. .............",
        "GGGG.. GGG... ......",
        "...xxx xxxGGG xxxGGG",
        "GGxxxx GGGGGG",
    ] {
        let (cells, group) = parse(picture);
        let found = cells.block(group.len()).map(|block| block.cells);
        assert_eq!(found, Some(group), "{picture}");
    }
    assert!(parse("... xxx ...").0.block(4).is_none());
    assert!(parse(".x. .x.").0.block(2).is_none());
}

#[test]
fn a_further_member_sits_beside_the_group_or_behind_it() {
    for (picture, cell) in [(".GG ...", Some(0)), ("xGG ...", Some(5)), ("xGG .xx", None)] {
        let (cells, group) = parse(picture);
        assert_eq!(cells.adjacent(&group), cell, "{picture}");
    }
}
