//! `GET /poster/{id}.svg` and `.png`: a picture for an event without one: the rows of a hall, drawn from the event's
//! id.
//!
//! The same id always gives the same picture, so browsers can keep it. Pages show the drawing (SVG), and messengers,
//! which do not know that format, the pixels (PNG).

mod pixels;
pub(crate) mod svg;

use api_types::client::calls;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use base::blocking;
use catalogue::text;
use http::{HeaderValue, StatusCode, header};

pub use self::pixels::{DrawnPosters, HEIGHT, WIDTH};
use super::Shop;
use super::api_client::{Caller, Refusal};

/// Height of a poster, and width of a square one.
pub const SIZE: f64 = 400.0;
const STAGE_RADIUS: f64 = 34.0;

/// Ground, rows, lit seats, stage.
const PALETTES: [[&str; 4]; 8] = [
    ["#17443a", "#2f6b5c", "#f7c6d4", "#ffffff"],
    ["#1b1440", "#463c86", "#ffd98a", "#ff5b3a"],
    ["#0f5b69", "#2f8794", "#ffffff", "#ff7a52"],
    ["#20286b", "#4551a8", "#ffd84d", "#ffd84d"],
    ["#5a1023", "#8d2f45", "#ffd2b8", "#ffefdd"],
    ["#f0ddbd", "#dcbf90", "#d6401f", "#163a36"],
    ["#b9cbdb", "#8fa9bf", "#1f3d5c", "#f4643c"],
    ["#14171c", "#3a414c", "#e9b44a", "#f6e8c8"],
];

/// Answers with the picture, or with status 404 if the path names no id.
pub async fn poster(State(shop): State<Shop>, Path(file): Path<String>, request: Request) -> Response {
    let (name, format) = file.rsplit_once('.').unwrap_or_default();
    let Some(id) = text::parse_id(name) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let (kind, picture) = match format {
        "svg" => ("image/svg+xml", svg::draw(&Poster::new(id, SIZE)).into()),
        "png" => match pixels_of(&shop, &Caller::new(&shop.api, &request), id).await {
            Ok(pixels) => ("image/png", pixels),
            Err(refusal) => return refused(&refusal),
        },
        _ => return StatusCode::NOT_FOUND.into_response(),
    };
    let headers = [
        (header::CONTENT_TYPE, kind),
        (header::CACHE_CONTROL, "public, max-age=86400"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    (headers, picture).into_response()
}

/// The pixels take some milliseconds, so they are drawn for events only, and within the API's limits for reading one.
async fn pixels_of(shop: &Shop, caller: &Caller, id: u128) -> Result<bytes::Bytes, Refusal> {
    let call = calls::event_show(&text::id(id));
    caller.send(call.unparsed()).await?;
    shop.posters
        .get(id, async || {
            let drawn = blocking::run(move || pixels::draw(id)).await;
            drawn.ok_or_else(|| Refusal {
                status: 503,
                ..Refusal::default()
            })
        })
        .await
}

/// The answer to a request for a picture that the API has refused.
pub fn refused(refusal: &Refusal) -> Response {
    let status = StatusCode::from_u16(refusal.status);
    let mut response = status.unwrap_or(StatusCode::INTERNAL_SERVER_ERROR).into_response();
    if let Some(seconds) = refusal.retry_after {
        let headers = response.headers_mut();
        headers.insert(header::RETRY_AFTER, seconds.into());
    }
    response
}

/// Class of the colours of a poster's ground and of text on it, which the stylesheet has for each of the [`PALETTES`].
/// `event` is the id in a path.
pub fn ground(event: &str) -> String {
    let id = text::parse_id(event).unwrap_or_default();
    format!("ground{}", Variety::of(id).below(PALETTES.len() as u64))
}

/// A small generator of pseudo-random numbers (splitmix64): the pictures need variety, not chance.
struct Variety(u64);

impl Variety {
    fn of(id: u128) -> Self {
        Self((id >> 64) as u64 ^ id as u64)
    }

    fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit
    }
}

/// The shapes and colours of a poster, for every format.
pub struct Poster {
    /// Ground, rows, lit seats, stage.
    colours: [&'static str; 4],
    dark_seats: Vec<[f64; 2]>,
    lit_seats: Vec<[f64; 2]>,
    /// Diameter of a seat.
    seat: f64,
    stage: [f64; 2],
}

impl Poster {
    /// A poster that is `width` wide and [`SIZE`] high.
    pub fn new(id: u128, width: f64) -> Self {
        let mut variety = Variety::of(id);
        let colours = PALETTES[variety.below(PALETTES.len() as u64) as usize];
        // Rows are arcs around a point above the stage or on it.
        let focus = match variety.below(3) {
            0 => (width / 2.0, -120.0),
            1 => (width / 2.0, 90.0),
            _ => (width / 2.0, SIZE / 2.0),
        };
        let pitch = 17.0 + variety.below(8) as f64;
        let lit_percent = 18 + variety.below(30);
        let (mut dark_seats, mut lit_seats) = (Vec::new(), Vec::new());
        let mut radius = if focus.1 < 0.0 { 230.0 } else { 74.0 };
        while radius < width.max(620.0) {
            let count = (std::f64::consts::TAU * radius / pitch).floor();
            for seat in 0..count as u32 {
                let angle = f64::from(seat) / count * std::f64::consts::TAU;
                let x = focus.0 + radius * angle.cos();
                let y = focus.1 + radius * angle.sin();
                let is_aisle = (angle * 8.0 / std::f64::consts::TAU + 0.5).fract() < 0.04;
                let is_inside = (-6.0..width + 6.0).contains(&x) && (-6.0..SIZE + 6.0).contains(&y);
                if is_aisle || !is_inside {
                    continue;
                }
                let seats = if variety.below(100) < lit_percent {
                    &mut lit_seats
                } else {
                    &mut dark_seats
                };
                seats.push([x, y]);
            }
            radius += pitch * 1.25;
        }
        Self {
            colours,
            dark_seats,
            lit_seats,
            seat: pitch * 0.55,
            stage: [focus.0, focus.1.max(40.0)],
        }
    }
}
