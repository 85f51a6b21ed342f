//! Parsing and contrast of a house's colour.

use base::houses::colour::Colour;

#[test]
fn colours_are_read_as_people_copy_them() {
    for (given, read) in [("#1b5e7a", "#1b5e7a"), (" 1B5E7A ", "#1b5e7a"), ("#1be", "#11bbee")] {
        let colour = Colour::parse(given).map(|colour| colour.to_string());
        assert_eq!(colour.as_deref(), Some(read), "{given}");
    }
    for wrong in ["", "#", "blue", "#1b5e7", "#1b5e7g", "##1b5e7", "#1b5e7a00", "é1b5e7"] {
        assert_eq!(Colour::parse(wrong), None, "{wrong}");
    }
}

#[test]
fn text_can_be_read_on_every_colour() {
    let steps = || (0..=255u8).step_by(15);
    for red in steps() {
        for green in steps() {
            for blue in steps() {
                let colour = Colour([red, green, blue]);
                assert!(colour.contrast(colour.text()) > 4.5, "{colour}");
            }
        }
    }
    assert_eq!(Colour([0xf4, 0xb3, 0xc2]).text(), Colour([0; 3]));
    assert_eq!(Colour([0x1b, 0x5e, 0x7a]).text(), Colour::WHITE);
}
