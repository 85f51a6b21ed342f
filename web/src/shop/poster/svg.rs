//! The poster as a drawing, which is sharp in every size.

use std::fmt::Write;

use super::{Poster, SIZE, STAGE_RADIUS};

pub fn draw(poster: &Poster) -> String {
    let [ground, rows, lit, stage] = poster.colours;
    let [x, y] = poster.stage;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {SIZE} {SIZE}\" width=\"{SIZE}\" height=\"{SIZE}\" \
         preserveAspectRatio=\"xMidYMid slice\"><path fill=\"{ground}\" d=\"M0 0h{SIZE}v{SIZE}H0z\"/>\
         <g fill=\"none\" stroke-linecap=\"round\" stroke-width=\"{:.1}\"><path stroke=\"{rows}\" d=\"{}\"/>\
         <path stroke=\"{lit}\" d=\"{}\"/></g><circle cx=\"{x}\" cy=\"{y}\" r=\"{STAGE_RADIUS}\" fill=\"{stage}\"/></svg>",
        poster.seat,
        dots(&poster.dark_seats),
        dots(&poster.lit_seats),
    )
}

fn dots(seats: &[[f64; 2]]) -> String {
    let mut path = String::new();
    for [x, y] in seats {
        // A line without length has the shape of its round ends.
        let written = write!(path, "M{x:.0} {y:.0}h0");
        written.expect("writing to a string does not fail");
    }
    path
}
