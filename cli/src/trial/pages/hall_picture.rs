//! The welcome page's picture of the theatre, with the way to one seat. It is an illustration, and does not show the
//! seats' states.

use std::sync::LazyLock;

use askama::Template;
use charts::halls::Example;
use charts::{Chair, Hall, Point, Section};
use web::shop::hall_drawing::{dots, stages};

/// The seat that all pictures of the welcome page name.
const ROW: &str = "F";
const SEAT: &str = "12";

/// The classes of the price categories in the shop's style sheet.
const CATEGORIES: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];

#[derive(Template)]
#[template(path = "trial/hall.html")]
pub struct HallPicture {
    pub seats: u32,
    middle: i32,
    stage: String,
    /// Paths: the chairs that are drawn as sold, and the others with the class of their category.
    sold: String,
    available: Vec<(&'static str, String)>,
    way: String,
    seat: Point,
}

pub static THEATRE: LazyLock<HallPicture> = LazyLock::new(|| {
    let hall = Hall::new(&Example::Theatre.chart()).expect("the example is a valid plan");
    let (section, chair) = named_chair(&hall).expect("the example has this seat");
    let ways = hall.ways(section, chair).into_iter();
    let way = ways.filter(|(to, _)| *to == chair).flat_map(|(_, way)| way);
    let (sections, sold) = (hall.sections.iter(), |it| chairs(it, true));
    HallPicture {
        seats: sections.clone().map(Section::capacity).sum(),
        middle: hall.size.x / 2,
        stage: stages(&hall),
        sold: sections.clone().map(sold).collect(),
        available: Vec::from_iter(sections.map(|section| {
            let class = CATEGORIES[usize::from(section.category) % CATEGORIES.len()];
            (class, chairs(section, false))
        })),
        way: Vec::from_iter(way.map(|corner| format!("{},{}", corner.x, corner.y))).join(" "),
        seat: chair.at,
    }
});

/// Of the chairs with that name, the one in the best category.
fn named_chair(hall: &Hall) -> Option<(&Section, &Chair)> {
    let chairs = hall.sections.iter().flat_map(|section| {
        let named = section.chairs().filter(|(row, chair)| {
            let found = section.chair(*row, chair.column);
            &*chair.number == SEAT && found.is_some_and(|(row, _)| row.label == ROW)
        });
        named.map(move |(_, chair)| (section, chair))
    });
    chairs.min_by_key(|(section, _)| section.category)
}

/// The dots of the chairs that are drawn as sold, or of the others. Pairs of neighbours are sold, without a visible
/// pattern.
fn chairs(section: &Section, is_sold: bool) -> String {
    let chairs = section.chairs().filter(|(row, chair)| {
        let pair = u32::from(*row) * 31 + u32::from(chair.column / 2);
        (pair.wrapping_mul(pair).wrapping_mul(0x9e37_79b9) >> 29 < 3) == is_sold
    });
    dots(chairs.map(|(_, chair)| chair.at))
}
