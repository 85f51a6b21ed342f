//! The branding of a house on pages and in emails: its name, logo, colour and legal pages, and links that preserve the
//! branding.
//!
//! At a house's own domain, every page has that house's branding. At the operator's domain, the page's URL selects the
//! house ([`house_at`]), so no cookie is needed.

mod house_at;
mod letterhead;

use std::sync::Arc;

use api_types::translations::translate;
use base::SaleContext;
use base::config::domains::Domain;
use base::houses::colour::Colour;
use base::legal::{Legal, LegalPage, Statement};
use catalogue::House;
use locale::Language;
use locale::format::known;
use people::HouseId;

pub use self::house_at::{house_at, house_named, organizer_in};
pub use self::letterhead::Letterhead;
use crate::events::organizer_name::public_name;

/// A house's branding, together with the domain at which it is shown: the house's own or the operator's.
pub struct Brand {
    pub profile: Arc<House>,
    site: Site,
}

#[doc(hidden)]
pub enum Site {
    Own(Arc<Domain>),
    /// The branding is shown at the operator's domain, which all houses share. The value is the house's public name,
    /// which identifies the house in URLs.
    Shared(String),
}

impl Brand {
    #[doc(hidden)]
    pub fn new(profile: Arc<House>, site: Site) -> Self {
        Self { profile, site }
    }

    /// Returns the branding of the pages that are served at a house's own domain name.
    pub fn at_domain(context: &SaleContext, domain: &Arc<Domain>) -> Self {
        let profile = context.backend.house(domain.house).unwrap_or_default();
        Self::new(profile, Site::Own(domain.clone()))
    }

    /// Returns a house's branding for its pages in the shared shop, which is served at the operator's domain name.
    /// `None` if the house has not set up any branding.
    pub fn shared(context: &SaleContext, house: HouseId) -> Option<Self> {
        let profile = context.backend.house(house).filter(|it| it.has_brand())?;
        Some(Self::new(profile, Site::Shared(public_name(house.0))))
    }

    /// The house whose branding this is. `None` if this node no longer has its profile.
    pub fn house(&self, context: &SaleContext) -> Option<HouseId> {
        match &self.site {
            Site::Own(domain) => Some(domain.house),
            Site::Shared(name) => house_named(context, name),
        }
    }

    /// A house's branding for links in emails: at its own domain if it has one, see [`base::config::Shop::url_of`].
    pub fn of_house(context: &SaleContext, house: HouseId) -> Option<Self> {
        match context.config.shop.domains.of_house(house) {
            Some(domain) => Some(Self::at_domain(context, domain)),
            None => Self::shared(context, house),
        }
    }

    /// The branding for the page with this path and query. `domain` is the house's own domain if the request came to
    /// one. Returns `None` if the operator's branding applies.
    pub fn of_page(context: &SaleContext, domain: Option<&Arc<Domain>>, path: &str) -> Option<Self> {
        match domain {
            Some(domain) => Some(Self::at_domain(context, domain)),
            None => Self::shared(context, house_at(context, path)?),
        }
    }

    /// The house's display name, or else the host name of its own domain. `None` if the shop's name applies.
    pub fn name(&self) -> Option<&str> {
        match (self.profile.name.as_str(), &self.site) {
            ("", Site::Own(domain)) => Some(&domain.host),
            ("", Site::Shared(_)) => None,
            (name, _) => Some(name),
        }
    }

    /// The sender's name in the house's emails; `None` if the name from the cluster's settings applies.
    pub fn sender(&self) -> Option<&str> {
        match self.profile.sender.as_str() {
            "" => self.name(),
            sender => Some(sender),
        }
    }

    pub fn reply_to(&self) -> Option<String> {
        known(&self.profile.reply_to)
    }

    pub fn colour(&self) -> Option<Colour> {
        Colour::parse(&self.profile.colour)
    }

    /// The colour, black or white, to put behind the house's logo so that the logo is visible on a page of the colour
    /// `ground`. `None` if the logo is visible anyway, or if the logo's colour is not known.
    pub fn logo_backing(&self, ground: Colour) -> Option<Colour> {
        Colour::parse(&self.profile.logo_colour)?.backing_on(ground)
    }

    /// The scheme and host with which this brand's absolute URLs begin: the house's own domain, or otherwise the shop's
    /// setting `public_url`. `None` if there is neither.
    fn site_url<'a>(&'a self, context: &'a SaleContext) -> Option<&'a str> {
        match &self.site {
            Site::Own(domain) => Some(&domain.url),
            Site::Shared(_) => context.config.shop.public_url.as_deref(),
        }
    }

    /// Builds a link to `path` that keeps the house's branding. On the shared shop domain, this adds the query
    /// parameter `organizer`. Use it for pages that belong to no event, such as `/` or `/my?done=accept`.
    pub fn link(&self, path: &str) -> String {
        match &self.site {
            Site::Own(_) => path.to_owned(),
            Site::Shared(name) if path.contains('?') => format!("{path}&organizer={name}"),
            Site::Shared(name) => format!("{path}?organizer={name}"),
        }
    }

    /// The house's own legal page in a language: a text or a URL. Empty if it has none.
    pub fn statement(&self, page: LegalPage, language: Language) -> &str {
        let house = &self.profile;
        let original = match page {
            LegalPage::Imprint => &house.imprint,
            LegalPage::Privacy => &house.privacy,
            LegalPage::Terms => &house.terms,
            LegalPage::Contact => &house.contact,
        };
        translate(&house.translations, language, original)
    }

    /// Whether the operator's version of the legal page `page` may be shown when the house has not provided its own.
    /// This is always allowed, except for the contact page at a house's own domain.
    pub fn allows_operators(&self, page: LegalPage) -> bool {
        page != LegalPage::Contact || matches!(self.site, Site::Shared(_))
    }

    /// Titles and URLs of the legal pages. `site` is the beginning of absolute URLs, or empty for links within the
    /// shop.
    pub fn legal_links(&self, shop: &Legal, language: Language, site: &str) -> Vec<(&'static str, String)> {
        let in_shop = |page: LegalPage| format!("{site}{}", self.link(&format!("/{}", page.name())));
        let url = |page: LegalPage| match self.statement(page, language) {
            "" => match shop.get(page).filter(|_| self.allows_operators(page))? {
                Statement::At(url) => Some(url.clone()),
                Statement::Text(_) => Some(in_shop(page)),
            },
            // Parsing would copy a long text for every page.
            text if text.contains(char::is_whitespace) => Some(in_shop(page)),
            word => match Statement::parse(word) {
                Ok(Statement::At(url)) => Some(url),
                Ok(Statement::Text(_)) | Err(_) => None,
            },
        };
        let pages = LegalPage::ALL.into_iter();
        pages
            .filter_map(|page| Some((page.title(language), url(page)?)))
            .collect()
    }
}

/// The absolute URL of a page of the shop, for an email. It keeps the house's branding, see [`Brand::link`]. `None` if
/// the shop's URL is not configured.
pub fn absolute_link(context: &SaleContext, brand: Option<&Brand>, path: &str) -> Option<String> {
    Some(match brand {
        Some(brand) => format!("{}{}", brand.site_url(context)?, brand.link(path)),
        None => format!("{}{path}", context.config.shop.public_url.as_ref()?),
    })
}

/// Titles and absolute URLs of the legal pages, for an email or a wallet pass. Without `public_url`, only external
/// links remain.
pub fn absolute_legal_links(
    context: &SaleContext,
    brand: Option<&Brand>,
    language: Language,
) -> Vec<(&'static str, String)> {
    let shop = &context.config.shop;
    let Some(brand) = brand else {
        return shop.legal.mail_links(language, shop.public_url.as_deref());
    };
    let site = brand.site_url(context).unwrap_or_default();
    let mut links = brand.legal_links(&shop.legal, language, site);
    links.retain(|(_, url)| !url.starts_with('/'));
    links
}
