//! The picture that messengers and social networks show beside a link to an event (Open Graph).
//!
//! Messengers need a JPEG or PNG with an absolute URL, and WhatsApp stops at 600 kB. The page links the picture's large
//! copy, because the original can contain a location. The poster has no text: messengers show the title beside it, in
//! fonts that cover every script.

use api_types::events::EventView;
use api_types::halls::PictureSize;
use base::halls::Picture;

use super::{Shop, image, poster};

/// WhatsApp shows no larger file. The limits of Facebook, Slack, Telegram, Discord and others are higher.
const BYTES_MAX: usize = 600_000;
/// WhatsApp and Facebook show no smaller picture, ...
const WIDTH_MIN: usize = 300;
const HEIGHT_MIN: usize = 200;
/// ... and WhatsApp none that is wider in relation to its height.
const ASPECT_MAX: usize = 4;

pub struct LinkPicture {
    pub url: String,
    /// The media type, and the width and height in pixels. `None` for a reduced copy, which is made only when it is
    /// requested.
    pub format: Option<(&'static str, usize, usize)>,
}

impl LinkPicture {
    /// The event's own picture if every messenger can show it, otherwise its poster.
    pub fn of(shop: &Shop, event: &EventView) -> Self {
        let site = shop.address();
        let own = event.about.picture.as_deref();
        let own = own.and_then(|id| Some((id, large_copy(shop.state.picture(id)?))));
        match own.filter(|(_, picture)| is_shown(picture)) {
            Some((id, _)) => Self {
                url: format!("{site}{}", image::address(id, PictureSize::Large)),
                format: None,
            },
            None => Self {
                url: format!("{site}/poster/{}.png", event.event_id),
                format: Some(("image/png", poster::WIDTH, poster::HEIGHT)),
            },
        }
    }
}

/// An estimate of a picture's large copy, which is a JPEG or a PNG.
fn large_copy(original: Picture) -> Picture {
    let [width_max, height_max] = PictureSize::Large.bounds().map(f64::from);
    let (width, height) = (original.width as f64, original.height as f64);
    let scale = (width_max / width).min(height_max / height).min(1.0);
    Picture {
        kind: "image/jpeg",
        width: (width * scale).round() as usize,
        height: (height * scale).round() as usize,
        bytes: PictureSize::Large.bytes_max(),
    }
}

/// Whether messengers show the picture. Some of them do not know WebP.
pub fn is_shown(picture: &Picture) -> bool {
    matches!(picture.kind, "image/jpeg" | "image/png")
        && picture.bytes <= BYTES_MAX
        && picture.width >= WIDTH_MIN
        && picture.height >= HEIGHT_MIN
        && picture.width <= picture.height * ASPECT_MAX
}
