//! `GET /hall/{chart}.svg`: a hall as a picture, which needs no script. With `seat` it shows the way from the door to
//! that seat, in white on the colour of the ticket, and with `found` some seats in the hall.
//!
//! A hall plan never changes, so neither does its picture.

use std::fmt::Write;

use api_types::client::calls;
use api_types::halls::WayQuery;
use askama::Template;
use axum::extract::{Path, Query, Request, State};
use axum::response::{IntoResponse, Response};
use base::address_block::AddressBlock;
use base::caches::halls::LoadedHall;
use catalogue::{DocumentId, text};
use charts::{Hall, MarkKind, Point, Section};
use http::{HeaderValue, StatusCode, header};
use serde::Deserialize;

use super::api_client::{Caller, Refusal};
use super::poster::refused;
use super::{Shop, seats_in_hall};

pub const ROUTE: &str = "/hall/{file}";
/// In a larger hall blocks are drawn instead of chairs.
pub const CHAIRS_MAX: usize = 4_000;

/// An outline may miss a corner by the picture's longer side divided by this, which is less than a pixel.
const STEPS_PER_SIDE: f64 = 1_200.0;

/// The colours of the stylesheet, light and dark.
pub const ZONES: [[&str; 2]; 8] = [
    ["#2148c8", "#2b7cff"],
    ["#e05a16", "#fb8a6b"],
    ["#168f94", "#55bfb1"],
    ["#56105f", "#f7c0fb"],
    ["#744612", "#a27f14"],
    ["#0a2e05", "#5cf58a"],
    ["#b84af5", "#c990fc"],
    ["#ab0b65", "#d35585"],
];

#[derive(Deserialize)]
pub struct Drawn {
    /// Id of a seat.
    seat: Option<String>,
    /// Ids of seats, separated by commas.
    found: Option<String>,
}

pub async fn picture(
    State(shop): State<Shop>,
    Path(file): Path<String>,
    Query(asked): Query<Drawn>,
    request: Request,
) -> Response {
    let Some(chart) = file.strip_suffix(".svg").and_then(text::parse_id) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let client = shop.http.clients.apparent(request.extensions(), request.headers());
    let caller = Caller::new(&shop.api, &request);
    let drawn = match draw(&shop, &caller, client, chart, asked).await {
        Ok(Some(drawn)) => drawn,
        Ok(None) => return StatusCode::NOT_FOUND.into_response(),
        Err(refusal) => return refused(&refusal),
    };
    let headers = [
        (header::CONTENT_TYPE, "image/svg+xml"),
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    (headers, drawn).into_response()
}

/// Draws a hall within the API's limits for reading it. `None` if there is no such hall or seat.
async fn draw(
    shop: &Shop,
    caller: &Caller,
    client: Option<AddressBlock>,
    chart: u128,
    Drawn { seat, found }: Drawn,
) -> Result<Option<String>, Refusal> {
    let id = text::id(chart);
    let first = found.as_ref().and_then(|seats| seats.split(',').next());
    let way: Vec<Point> = match seat.as_deref().or(first) {
        Some(seat) => {
            let query = WayQuery { seat: seat.to_owned() };
            let call = calls::chart_way(&id).query(&query);
            caller.send(call.answered_with()).await?
        }
        None => {
            caller.send(calls::chart_map(&id)).await?;
            Vec::new()
        }
    };
    let context = shop.state.clone();
    let drawn = shop.state.calculations.run(client, move || {
        let hall = context.hall(DocumentId(chart))?;
        match (seat, found) {
            (Some(seat), _) => surroundings(&hall, &seat, &way),
            (None, Some(seats)) => seats_in_hall::draw(&hall, &seats, &way),
            (None, None) => Some(coloured(&hall.hall)),
        }
    });
    drawn.await.map_err(|problem| problem.code().into())
}

/// A path with a dot for each point: lines without length have round ends.
pub fn dots(points: impl Iterator<Item = Point>) -> String {
    let mut path = String::new();
    for point in points {
        let _ = write!(path, "M{} {}h0", point.x, point.y);
    }
    path
}

pub fn outline(points: &[Point]) -> String {
    let mut path = String::new();
    for (number, point) in points.iter().enumerate() {
        let command = if number == 0 { 'M' } else { 'L' };
        let _ = write!(path, "{command}{} {}", point.x, point.y);
    }
    path + "z"
}

/// The outline of a block in a picture of this size, without corners that cannot be seen (Reumann and Witkam, 1974). A
/// block's outline follows every chair, which is nine tenths of a stadium's picture.
pub fn block_outline(mut points: &[Point], size: Point) -> String {
    let tolerance = f64::from(size.x.max(size.y)) / STEPS_PER_SIDE;
    let minus = |a: Point, b: Point| [f64::from(a.x - b.x), f64::from(a.y - b.y)];
    let mut corners = Vec::new();
    while let Some((&corner, rest)) = points.split_first() {
        corners.push(corner);
        let [x, y] = minus(*rest.first().unwrap_or(&corner), corner);
        let limit = tolerance * (x * x + y * y).sqrt();
        let continues = |pair: &&[Point]| {
            let (step, offset) = (minus(pair[1], pair[0]), minus(pair[1], corner));
            x * step[0] + y * step[1] > 0.0 && (x * offset[1] - y * offset[0]).abs() <= limit
        };
        points = &rest[rest.windows(2).take_while(continues).count()..];
    }
    outline(&corners)
}

fn chairs(section: &Section) -> impl Iterator<Item = Point> + '_ {
    section.chairs().map(|(_, chair)| chair.at)
}

/// The outlines of what the audience looks at.
pub fn stages(hall: &Hall) -> String {
    let stages = hall.marks.iter().filter(|mark| mark.kind == MarkKind::Stage);
    stages.map(|stage| outline(&stage.outline)).collect()
}

/// The name of the door at which a way begins, which explains the line.
#[derive(Template)]
#[template(
    source = r#"<text x="{{ x }}" y="{{ y }}" text-anchor="{{ anchor }}" font-size="{{ size }}" font-weight="700" font-family="system-ui,sans-serif">{{ name }}</text>"#,
    ext = "html"
)]
struct DoorName<'a> {
    name: &'a str,
    x: i32,
    y: i32,
    anchor: &'static str,
    size: i32,
}

/// Names the door through which people reach a section. `frame` is the left and top end of the picture, its width and
/// its height.
pub fn door_name(hall: &Hall, section: &Section, way: &[Point], frame: [i32; 4]) -> String {
    let entrance = hall.block_of(section).entrance.as_ref();
    let (Some(name), [start, next, ..]) = (entrance, way) else {
        return String::new();
    };
    let [left, top, width, height] = frame;
    let size = width.max(height) / 24;
    // On the side of the door on which there is no line.
    let y = if next.y > start.y {
        start.y - size / 2
    } else {
        start.y + size * 5 / 4
    };
    let (x, anchor) = if start.x - left < width / 2 {
        (start.x.max(left + size / 3), "start")
    } else {
        (start.x.min(left + width - size / 3), "end")
    };
    let name = DoorName {
        name,
        x,
        // A picture can be lower than the name is high.
        y: y.min(top + height - size / 3).max(top + size),
        anchor,
        size,
    };
    name.to_string()
}

/// All chairs in the colours of their categories.
fn coloured(hall: &Hall) -> String {
    let all: usize = hall.sections.iter().map(|section| section.chairs().count()).sum();
    let style = |dark: usize| {
        let zones = ZONES.iter().enumerate();
        let zones = zones.map(|(zone, colours)| format!(".z{zone}{{--c:{}}}", colours[dark]));
        zones.collect::<String>()
    };
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {} {}\"><style>\
         .f{{fill:#e6e9ec}}.s{{fill:#14171c}}{}.d{{fill:none;stroke:var(--c);stroke-width:40;stroke-linecap:round}}.a{{fill:var(--c)}}\
         @media(prefers-color-scheme:dark){{.f{{fill:#1a1d22}}.s{{fill:#3a414c}}{}}}</style>",
        hall.size.x,
        hall.size.y,
        style(0),
        style(1),
    );
    let floors: String = hall
        .blocks
        .iter()
        .map(|block| block_outline(&block.outline, hall.size))
        .collect();
    let _ = write!(
        svg,
        "<path class=\"f\" d=\"{floors}\"/><path class=\"s\" d=\"{}\"/>",
        stages(hall)
    );
    for section in &hall.sections {
        let zone = usize::from(section.category) % ZONES.len();
        let is_seated = section.chairs().next().is_some();
        let (class, path) = if is_seated && all <= CHAIRS_MAX {
            ("d", dots(chairs(section)))
        } else {
            ("a", block_outline(&hall.block_of(section).outline, hall.size))
        };
        let _ = write!(svg, "<path class=\"{class} z{zone}\" d=\"{path}\"/>");
    }
    svg + "</svg>"
}

/// The surroundings of a seat, and the way to it. `None` if the hall has no such seat.
fn surroundings(loaded: &LoadedHall, seat: &str, way: &[Point]) -> Option<String> {
    let (section, chair) = loaded.chair(seat)?;
    let same_block = loaded.hall.sections.iter().filter(|other| other.block == section.block);
    let shown: Vec<Point> = same_block.flat_map(chairs).collect();
    let corners = || shown.iter().chain(way);
    let low = |axis: fn(&Point) -> i32| corners().map(axis).min().unwrap_or(0) - 80;
    let high = |axis: fn(&Point) -> i32| corners().map(axis).max().unwrap_or(0) + 80;
    let (left, top) = (low(|p| p.x), low(|p| p.y));
    let (width, height) = (high(|p| p.x) - left, high(|p| p.y) - top);
    let line: String = way.iter().map(|corner| format!("{} {} ", corner.x, corner.y)).collect();
    let (x, y, dot) = (chair.at.x, chair.at.y, width.max(height) / 45);
    let door = door_name(&loaded.hall, section, way, [left, top, width, height]);
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{left} {top} {width} {height}\" fill=\"none\" stroke-linecap=\"round\" \
         stroke-linejoin=\"round\"><path d=\"{}\" stroke=\"#fff\" stroke-opacity=\".4\" stroke-width=\"36\"/>\
         <polyline points=\"{line}\" stroke=\"#fff\" stroke-width=\"{}\"/><circle cx=\"{x}\" cy=\"{y}\" r=\"{dot}\" fill=\"#fff\"/><g fill=\"#fff\" stroke=\"none\">{door}</g></svg>",
        dots(shown.into_iter()),
        dot / 3,
    ))
}
