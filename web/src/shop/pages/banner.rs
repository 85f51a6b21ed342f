//! The band with an event's title and picture at the top of a page. Its page links `banner.css`.

use api_types::events::EventView;
use askama::Template;

use crate::shop::image::Image;
use crate::shop::markdown::Text;
use crate::shop::{Visitor, poster};

/// `{{ banner|safe }}` writes it into a page.
#[derive(Template)]
#[template(path = "shop/banner.html")]
pub struct Banner {
    /// The classes of its layout and its colours.
    pub class: String,
    pub image: Image,
    /// The picture's width in the layout.
    pub sizes: &'static str,
    pub title: String,
    /// Where the title leads. Without a path, the title is the page's heading.
    pub path: Option<String>,
    /// Markup.
    pub lead: String,
    /// Precedes `strong` on wide screens.
    pub count: String,
    pub strong: String,
    pub note: String,
}

impl Banner {
    /// The heading of a festival. On phones, the picture has the whole width.
    pub fn wide(visitor: &Visitor, event: &EventView) -> Self {
        let sizes = "(min-width: 56.25em) 50vw, 100vw";
        Self::new(visitor, event, "wide", sizes).with_lead(event)
    }

    /// The heading of a tour. An upright picture stands beside the title.
    pub fn large(visitor: &Visitor, event: &EventView) -> Self {
        let banner = Self::new(visitor, event, "large", "(min-width: 56.25em) 320px, 43vw");
        let banner = banner.with_lead(event);
        if banner.image.width * 4 > banner.image.height * 5 {
            Self {
                class: format!("{} landscape", banner.class),
                sizes: "(min-width: 56.25em) 34vw, 100vw",
                ..banner
            }
        } else {
            banner
        }
    }

    /// Above the heading of a step of the sale. `is_slim` leaves more of the screen to the page.
    pub fn step(visitor: &Visitor, event: &EventView, path: String, is_slim: bool) -> Self {
        let layout = if is_slim { "step slim" } else { "step" };
        Self {
            path: Some(path),
            ..Self::new(visitor, event, layout, "160px")
        }
    }

    fn new(visitor: &Visitor, event: &EventView, layout: &str, sizes: &'static str) -> Self {
        let picture = event.about.picture.as_deref();
        let (ground, length) = (ground(&event.event_id, picture), length(&event.name));
        Self {
            class: format!("{layout} {ground}{length}"),
            image: Image::of_event(&visitor.shop.state, &event.event_id, picture),
            sizes,
            title: event.name.clone(),
            path: None,
            lead: String::new(),
            count: String::new(),
            strong: String::new(),
            note: String::new(),
        }
    }

    fn with_lead(self, event: &EventView) -> Self {
        let description = event.about.description.as_deref();
        Self {
            lead: description.map_or(String::new(), |it| Text::of(it, 2).lead.clone()),
            ..self
        }
    }
}

/// The class with the colours of the band around an event's picture: ink for an uploaded one, or else the poster's own
/// ground.
pub(super) fn ground(event_id: &str, picture: Option<&str>) -> String {
    match picture {
        Some(_) => "ink".to_owned(),
        None => poster::ground(event_id),
    }
}

/// The class of a title that needs smaller letters, after a space.
fn length(title: &str) -> &'static str {
    let words = title.split([' ', '-']).map(|word| word.chars().count());
    match (title.chars().count(), words.max().unwrap_or(0)) {
        (..=18, ..=7) => "",
        (..=36, ..=12) => " medium-title",
        _ => " long-title",
    }
}
