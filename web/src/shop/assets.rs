//! Stylesheet, scripts, fonts and icon of the shop, embedded in the program.
//!
//! Their addresses contain a hash of all files, so browsers and caches can keep them for ever. The files refer to each
//! other by relative addresses. During an upgrade a node may be asked for the hash of another release: it answers with
//! its own file, which must not be cached.

use std::sync::LazyLock;

use api::gzip::is_accepted;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use base::gzip::gzip_best;
use base::houses::colour::Colour;
use bytes::Bytes;
use catalogue::text;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use sha2::{Digest, Sha256};

/// The path of all files, followed by hash and name.
pub const ROUTE: &str = "/assets/{hash}/{*name}";

const CSS: &str = "text/css; charset=utf-8";
pub const JS: &str = "text/javascript; charset=utf-8";
const WOFF2: &str = "font/woff2";

macro_rules! file {
    ($name:literal, $content_type:expr) => {
        (
            $name,
            $content_type,
            include_bytes!(concat!("../../assets/shop/", $name)),
        )
    };
}

type File = (&'static str, &'static str, &'static [u8]);

pub static FILES: &[File] = &[
    file!("shop.css", CSS),
    file!("banner.css", CSS),
    file!("tour.css", CSS),
    file!("queue.css", CSS),
    file!("products.css", CSS),
    file!("steppers.js", JS),
    file!("checkout-cards.css", CSS),
    file!("events.css", CSS),
    file!("order.css", CSS),
    file!("other-dates.css", CSS),
    file!("doors.css", CSS),
    file!("team.css", CSS),
    file!("holder.css", CSS),
    file!("tickets.css", CSS),
    file!("my.css", CSS),
    file!("navigation.css", CSS),
    file!("first-error.js", JS),
    file!("organizer.css", CSS),
    file!("figures.css", CSS),
    file!("home.css", CSS),
    file!("restored.css", CSS),
    file!("settlement.css", CSS),
    file!("festival-figures.css", CSS),
    file!("organizer.js", JS),
    file!("new-event.css", CSS),
    file!("new-event.js", JS),
    file!("redraw.js", JS),
    file!("office.js", JS),
    file!("counter.js", JS),
    file!("counter.css", CSS),
    file!("roll.css", CSS),
    file!("print.js", JS),
    file!("imports.css", CSS),
    file!("bank.css", CSS),
    file!("postpone.css", CSS),
    file!("ready.css", CSS),
    file!("copy.js", JS),
    file!("select-all.js", JS),
    file!("live.css", CSS),
    file!("live.js", JS),
    file!("live-hall.js", JS),
    file!("resold.js", JS),
    file!("page.js", JS),
    file!("clock.js", JS),
    file!("queue.js", JS),
    file!("queue-group.js", JS),
    file!("queue-nights.js", JS),
    file!("queue-position.js", JS),
    file!("queue-sale.js", JS),
    file!("queue-timer.js", JS),
    file!("alarm.js", JS),
    file!("crowd.js", JS),
    file!("challenge.js", JS),
    file!("challenge-worker.js", JS),
    file!("draw.js", JS),
    file!("draw-steps.js", JS),
    file!("sha256.js", JS),
    file!("hex.js", JS),
    file!("seats.js", JS),
    file!("seat-updates.js", JS),
    file!("hall.js", JS),
    file!("hall-seats.js", JS),
    file!("hall-drawing.js", JS),
    file!("order.js", JS),
    file!("payment.js", JS),
    file!("kept.js", JS),
    file!("changing-code.js", JS),
    file!("qr.js", JS),
    file!("passkeys.js", JS),
    file!("halls/editor.css", CSS),
    file!("halls/add.js", JS),
    file!("halls/properties.js", JS),
    file!("halls/chair-pictures.js", JS),
    file!("halls/chairs.js", JS),
    file!("halls/drawing.js", JS),
    file!("halls/editor.js", JS),
    file!("halls/file.js", JS),
    file!("halls/find.js", JS),
    file!("halls/floor.js", JS),
    file!("halls/frame.js", JS),
    file!("halls/history.js", JS),
    file!("halls/judge.js", JS),
    file!("halls/kept.js", JS),
    file!("halls/legend.js", JS),
    file!("halls/mend.js", JS),
    file!("halls/move.js", JS),
    file!("halls/numbers.js", JS),
    file!("halls/overlay.js", JS),
    file!("halls/panel.js", JS),
    file!("halls/plan.js", JS),
    file!("halls/pull.js", JS),
    file!("halls/rows.js", JS),
    file!("halls/shape.js", JS),
    file!("halls/snap.js", JS),
    file!("halls/studio.js", JS),
    file!("halls/tables.js", JS),
    file!("halls/things.js", JS),
    file!("halls/tools.js", JS),
    file!("halls/unfinished.js", JS),
    file!("halls/verdict.js", JS),
    file!("halls/view.js", JS),
    file!("archivo-latin.woff2", WOFF2),
    file!("archivo-latin-ext.woff2", WOFF2),
    file!("archivo-LICENSE.txt", "text/plain; charset=utf-8"),
    file!("icon.svg", "image/svg+xml"),
    file!("ghost-light.svg", "image/svg+xml"),
];

static HASH: LazyLock<String> = LazyLock::new(|| {
    let mut hash = Sha256::new();
    for (name, _, bytes) in FILES {
        hash.update(name);
        hash.update((bytes.len() as u64).to_be_bytes());
        hash.update(bytes);
    }
    text::hex(&hash.finalize()[..8])
});

/// The script that shows kept tickets. Its address never changes, because browsers know it by that.
pub async fn service_worker() -> impl IntoResponse {
    let headers = [
        (header::CONTENT_TYPE, JS),
        (header::CACHE_CONTROL, "no-cache"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    let script = include_bytes!("../../assets/shop/service-worker.js");
    (headers, script.as_slice())
}

/// The address of the file `name`.
pub fn url(name: &str) -> String {
    format!("/assets/{}/{name}", *HASH)
}

/// The path of the stylesheet with a house's colour. It begins like that of other files, so that phones keep it with
/// tickets.
pub const COLOUR_ROUTE: &str = "/assets/colour/{name}";

/// The address of the stylesheet with this colour.
pub fn colour_url(colour: Colour) -> String {
    format!("/assets/colour/{}.css", &colour.to_string()[1..])
}

/// A stylesheet that follows from its name, because the Content-Security-Policy allows no styles in pages.
pub async fn colour(Path(name): Path<String>) -> Response {
    let colour = name.strip_suffix(".css").and_then(Colour::parse);
    let Some(colour) = colour.filter(|colour| colour_url(*colour).ends_with(&name)) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let headers = [
        (header::CONTENT_TYPE, CSS),
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    let text = colour.text();
    let css = format!(":root {{ --accent: {colour}; --on-accent: {text}; }}\n");
    (headers, css).into_response()
}

/// The compressed text files, in the order of [`FILES`]. Fonts are compressed already.
static COMPRESSED: LazyLock<Vec<Option<Bytes>>> = LazyLock::new(|| {
    let compressed = FILES.iter().map(|(_, content_type, bytes)| match *content_type {
        WOFF2 => None,
        CSS => Some(gzip_best(&in_one_line(&without_comments(bytes)))),
        JS => Some(gzip_best(&without_comments(bytes))),
        _ => Some(gzip_best(bytes)),
    });
    compressed.collect()
});

/// Whether a comment ends before the end of its line.
fn has_code_behind(line: &[u8]) -> bool {
    let end = line.windows(2).position(|letters| letters == b"*/");
    end.is_some_and(|end| end + 2 < line.len())
}

/// A script or stylesheet without indentation and comment lines, which are a sixth of what a phone would load. No text
/// in a script has several lines.
pub fn without_comments(bytes: &[u8]) -> Vec<u8> {
    let mut is_comment = false;
    let mut code = Vec::with_capacity(bytes.len());
    for line in bytes.split_inclusive(|byte| *byte == b'\n') {
        let text = line.trim_ascii();
        is_comment |= text.starts_with(b"/*") && !has_code_behind(text);
        if !is_comment && !text.starts_with(b"//") {
            code.extend_from_slice(line.trim_ascii_start());
        }
        is_comment &= !text.ends_with(b"*/");
    }
    code
}

/// A stylesheet without the ends and beginnings of its lines.
fn in_one_line(css: &[u8]) -> Vec<u8> {
    let lines = css.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii);
    let lines: Vec<&[u8]> = lines.filter(|line| !line.is_empty()).collect();
    lines.join(&b' ')
}

/// Serves a file.
pub async fn serve(Path((hash, name)): Path<(String, String)>, request: HeaderMap) -> Response {
    let Some(at) = FILES.iter().position(|(known, ..)| *known == name) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let (_, content_type, bytes) = FILES[at];
    let caching = if hash == *HASH {
        "public, max-age=31536000, immutable"
    } else {
        "no-store"
    };
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, caching),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::VARY, "Accept-Encoding"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    match COMPRESSED[at].clone().filter(|_| is_accepted(&request)) {
        Some(compressed) => {
            let gzip = [(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"))];
            (headers, gzip, compressed).into_response()
        }
        None => (headers, bytes).into_response(),
    }
}
