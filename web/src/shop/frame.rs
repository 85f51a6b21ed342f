//! Data of every page for the layout (`templates/shop/layout.html`).

use std::sync::Arc;

use api_types::events::EventView;
use back_office::houses::Workspace;
use base::houses::colour::Colour;
use catalogue::text;
use ledger::Timestamp;
use sale::brand::Brand;

use super::format::{Show, Time};
use super::image::logo_address;
use super::navigation::{Heading, Navigation};
use super::texts::Language;
use super::visitor::language;
use super::visitor::session::SitePart;
use super::{Shop, assets};
use crate::texts::PageTexts;

pub struct Frame {
    pub title: String,
    /// Name of the shop, or of the house whose brand the page has.
    pub shop: Arc<str>,
    /// Id of the picture that replaces the name; empty without one.
    pub logo: String,
    /// Address of the logo's reduced copy; empty without a logo.
    pub logo_src: String,
    /// Class of the logo, see [`backing_class`].
    pub logo_backing: &'static str,
    /// `None` for the shop's brand, and in the back office.
    pub brand: Option<Brand>,
    /// Address of the stylesheet with the house's colour; empty for that of the shop.
    pub colour: String,
    pub language: Language,
    pub t: &'static PageTexts,
    /// Path and query of this page.
    pub path: String,
    pub is_signed_in: bool,
    /// Whether the menu leads to the organizer's pages.
    pub is_organizer: bool,
    /// Titles and addresses of what the shop says about itself.
    pub legal: Vec<(&'static str, String)>,
    /// A name for the person that says nothing about them. Phones keep tickets under it. Empty without a session;
    /// `None` if that cannot be said now.
    pub person: Option<String>,
    /// When a phone has begun to keep this page.
    pub kept_since: Option<Time>,
    /// Whether this page of the back office is about an archived event.
    pub is_archived: bool,
    /// Whether the page is about an unlisted event, which search engines must leave out.
    pub is_unlisted: bool,
    /// Whether the page's house, or else the shop, has test keys.
    pub is_test_mode: bool,
    /// On the way to the checkout of a house without a payment provider: how tickets are bought instead.
    pub other_payment: Option<&'static str>,
    /// `None` outside the back office, and for visitors without a house.
    pub navigation: Option<Box<Navigation>>,
    /// The server's time. Scripts correct the browser's clock with it.
    pub now_ms: u64,
    /// For pages that wait.
    pub refresh: Option<Refresh>,
    /// Name of the page's own module.
    pub script: Option<&'static str>,
}

/// Loads the page again after some time.
pub struct Refresh {
    pub after_s: u32,
    /// Without it, only browsers without scripts refresh: the page's module does it for the others.
    pub also_with_scripts: bool,
}

/// The class of a logo whose outline has the colour `logo_colour`, on the background `ground`. Empty if it needs no
/// backing there.
pub fn backing_class(logo_colour: &str, ground: Colour) -> &'static str {
    match Colour::parse(logo_colour).and_then(|it| it.backing_on(ground)) {
        Some(Colour::WHITE) => "on-white",
        Some(_) => "on-black",
        None => "",
    }
}

impl Frame {
    /// The address of this page after it was kept.
    pub fn path_without_query(&self) -> &str {
        self.path.split('?').next().unwrap_or_default()
    }

    /// The address of a file of the shop.
    pub fn asset(&self, name: &str) -> String {
        assets::url(name)
    }

    /// Whether a name needs smaller letters as a page's title.
    pub fn is_long(&self, name: &str) -> bool {
        let longest = name.split(&[' ', '-']).map(|word| word.chars().count()).max();
        name.chars().count() > 50 || longest > Some(14)
    }

    /// The page is about an event. It gets the brand of its house if the URL has not decided that, as for an archived
    /// order.
    pub fn of_event(mut self, shop: &Shop, event: &EventView) -> Self {
        self.is_unlisted = !event.is_listed();
        let house = text::parse_event(&event.event_id).and_then(|id| shop.state.organizer_of(id));
        self.is_test_mode = shop.state.is_test_mode(house);
        if self.path.starts_with("/e/") {
            self.other_payment = shop.other_payment(event, self.t);
        }
        if self.brand.is_some() || event.house.is_none() {
            return self;
        }
        self.with_brand(shop, house.and_then(|it| Brand::shared(&shop.state, it)))
    }

    pub(super) fn with_brand(self, shop: &Shop, brand: Option<Brand>) -> Self {
        let Some(brand) = brand else {
            return self;
        };
        let (house, colour) = (&brand.profile, brand.colour());
        Self {
            shop: brand.name().map_or(self.shop, Arc::from),
            is_test_mode: shop.state.is_test_mode(brand.house(&shop.state)),
            logo: house.logo.map_or(String::new(), |id| text::id(id.0)),
            logo_src: house.logo.map_or(String::new(), |id| logo_address(&text::id(id.0))),
            logo_backing: backing_class(&house.logo_colour, colour.unwrap_or(Colour::HEADER)),
            colour: colour.map_or(String::new(), assets::colour_url),
            legal: brand.legal_links(&shop.state.config.shop.legal, self.language, ""),
            brand: Some(brand),
            ..self
        }
    }

    /// The page belongs to the back office of a house.
    pub fn in_back_office(self, shop: &Shop, workspace: Workspace) -> Self {
        let path = self.path_without_query();
        let navigation = Navigation::new(&shop.state, &workspace, self.language, path);
        let face = workspace.house.face;
        let logo_colour = workspace.house.logo_colour.unwrap_or_default();
        let colour = face.colour.as_deref().and_then(Colour::parse);
        let name = face.name.filter(|name| !name.is_empty());
        Self {
            title: match &navigation.event {
                Some(event) => format!("{} · {}, {}", self.title, event.name, event.when),
                None => self.title,
            },
            shop: name.map_or(self.shop, Arc::from),
            logo_src: face.logo.as_deref().map_or(String::new(), logo_address),
            logo: face.logo.unwrap_or_default(),
            logo_backing: backing_class(&logo_colour, colour.unwrap_or(Colour::HEADER)),
            colour: colour.map_or(String::new(), assets::colour_url),
            is_archived: workspace.event.is_some_and(|event| event.is_archived),
            is_test_mode: workspace.is_test_mode,
            navigation: Some(Box::new(navigation)),
            ..self
        }
    }

    /// Whether the visitor has a right at the event in the page's path, or else in the current house.
    pub fn may(&self, task: &str) -> bool {
        self.navigation.as_ref().is_some_and(|it| it.may(task))
    }

    /// Whether the shop is closed after a restore, and the visitor is one of its admins.
    pub fn may_resume(&self) -> bool {
        self.navigation.as_ref().is_some_and(|it| it.may_resume)
    }

    /// The event that the strip names, on a page that has neither tabs nor a footer.
    pub fn compact_heading(&self) -> Option<&Heading> {
        let navigation = self.navigation.as_ref().filter(|it| it.is_compact)?;
        navigation.event.as_ref()
    }

    /// Target of the name in the strip.
    pub fn home(&self) -> String {
        match (&self.navigation, &self.kept_since) {
            (Some(_), _) => "/organizer".to_owned(),
            (None, Some(_)) => "/my".to_owned(),
            (None, None) => self.link("/"),
        }
    }

    /// See [`Brand::link`].
    pub fn link(&self, path: &str) -> String {
        match &self.brand {
            Some(brand) => brand.link(path),
            None => path.to_owned(),
        }
    }

    /// The page of the back office is about the event with this id.
    pub fn about(self, shop: &Shop, event: &str) -> Self {
        let event = text::parse_event(event);
        let archived = event.and_then(|event| shop.state.backend.archived_event(event));
        Self {
            is_archived: archived.is_some(),
            ..self
        }
    }

    /// The languages to switch to.
    pub fn other_languages(&self) -> impl Iterator<Item = Language> {
        let (site_part, own) = (SitePart::of(&self.path), self.language.without_region());
        Language::all().filter(move |it| *it != own && language::is_offered(*it, site_part))
    }

    pub fn formats(&self) -> String {
        locale::format::for_scripts(self.language)
    }

    /// The page is for a phone that keeps it.
    pub fn kept(self) -> Self {
        let now = Timestamp(self.now_ms);
        Self {
            kept_since: Some(Time::new(self.language, now, Show::Short)),
            ..self
        }
    }

    pub fn with_script(self, name: &'static str) -> Self {
        Self {
            script: Some(name),
            ..self
        }
    }

    /// Loads the page again after `after_s` seconds if the browser runs no scripts.
    pub fn refreshed_without_scripts(self, after_s: u32) -> Self {
        let refresh = Refresh {
            after_s,
            also_with_scripts: false,
        };
        Self {
            refresh: Some(refresh),
            ..self
        }
    }
}
