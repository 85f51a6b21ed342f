//! The addresses of pictures in pages. Pages show reduced copies of uploaded pictures, and the browser chooses their
//! size.

use api_types::client::calls;
use api_types::halls::PictureSize;
use base::SaleContext;

/// Width and height of a generated poster, in CSS pixels.
const POSTER_SIDE: usize = 400;

/// The picture of an event.
#[derive(Clone, Debug)]
pub struct Image {
    /// `false` for a generated poster, which may be cropped.
    pub is_uploaded: bool,
    /// Of the original, in pixels.
    pub width: usize,
    pub height: usize,
    src: String,
    /// Empty if the picture has only one size.
    srcset: String,
}

impl Image {
    /// The uploaded picture with the id `picture`, or else the event's generated poster.
    pub fn of_event(context: &SaleContext, event_id: &str, picture: Option<&str>) -> Self {
        let Some(id) = picture else {
            return Self {
                is_uploaded: false,
                width: POSTER_SIDE,
                height: POSTER_SIDE,
                src: format!("/poster/{event_id}.svg"),
                srcset: String::new(),
            };
        };
        // A front knows only the pictures of the events in its views.
        let size = context.picture(id).map(|it| (it.width, it.height));
        let (width, height) = size.unwrap_or((POSTER_SIDE, POSTER_SIDE));
        let candidate = |size: PictureSize| format!("{} {}w", address(id, size), size.bounds()[0]);
        Self {
            is_uploaded: true,
            width,
            height,
            src: address(id, PictureSize::Large),
            srcset: PictureSize::OF_EVENTS.map(candidate).join(", "),
        }
    }

    /// The attributes of an `img` element, as HTML. `sizes` is the picture's width in the layout.
    pub fn attributes(&self, sizes: &'static str) -> String {
        let Self {
            src,
            srcset,
            width,
            height,
            ..
        } = self;
        let choice = if srcset.is_empty() {
            String::new()
        } else {
            format!(r#" srcset="{srcset}" sizes="{sizes}""#)
        };
        format!(r#"src="{src}"{choice} width="{width}" height="{height}""#)
    }
}

/// The address of a logo for the header of a page.
pub fn logo_address(id: &str) -> String {
    address(id, PictureSize::Logo)
}

/// The address of a copy, which lacks the original's metadata, such as a photograph's location.
pub(super) fn address(id: &str, size: PictureSize) -> String {
    calls::picture_copy(id, size.name()).target().to_owned()
}
