//! The letterhead of every email: sender, logo, the event's picture, the organizer's text and the legal links.
//!
//! Pictures are linked instead of attached, because a sale sends hundreds of thousands of emails and linked files can
//! be cached. Every email is also complete without its pictures, and has a plain-text version.

use std::fmt::Write as _;

use api_types::halls::PictureSize;
use api_types::translations::translate;
use base::SaleContext;
use base::houses::colour::Colour;
use base::markdown::{self, Rendered};
use catalogue::{DocumentId, EventRecord, text};
use locale::Language;
use locale::format::fill;
use mail::Message;
use people::HouseId;

use super::{Brand, absolute_legal_links, absolute_link};
use crate::email::Email;
use crate::email::html::{self, Frame, LinkedPicture};
use crate::texts::OrderMailTexts;

/// The reduced copy of a picture, and its largest width and height in CSS pixels.
type Format = (PictureSize, [usize; 2]);

const LOGO: Format = (PictureSize::Logo, html::LOGO_SIZE);
const POSTER: Format = (PictureSize::Small, [112, 100]);

pub struct Letterhead {
    language: Language,
    /// The house's branding; `None` if the operator's applies.
    brand: Option<Brand>,
    /// The name in the email's letterhead: the name of the house (the organizer) if there is one, and otherwise the
    /// shop's name.
    pub name: String,
    /// The URL of the house's list of events.
    home: Option<String>,
    logo: Option<LinkedPicture>,
    /// The event's picture and name.
    poster: Option<(LinkedPicture, String)>,
    organizers_text: Option<Rendered>,
    reply_to: Option<String>,
    legal: Vec<(&'static str, String)>,
    /// The sentence about test mode above the email.
    test_notice: Option<&'static str>,
}

fn test_notice(context: &SaleContext, house: Option<HouseId>, language: Language) -> Option<&'static str> {
    context
        .is_test_mode(house)
        .then(|| OrderMailTexts::of(language).test_mode)
}

impl LinkedPicture {
    fn new(context: &SaleContext, site: &str, id: DocumentId, (copy, [width, height]): Format) -> Option<Self> {
        let id = text::id(id.0);
        let picture = context.picture(&id)?;
        let at_full_height = (picture.width * height).div_ceil(picture.height.max(1));
        let at_full_width = (picture.height * width).div_ceil(picture.width.max(1));
        Some(Self {
            url: format!("{site}/api/v1/pictures/{id}/{}", copy.name()),
            width: width.min(at_full_height),
            height: height.min(at_full_width),
        })
    }
}

impl Letterhead {
    /// Creates the letterhead for an email that is not about an event, such as the email with a sign-in code. The
    /// house's custom text and reply-to address are omitted, so that a house cannot trick the recipient into replying
    /// with the code.
    pub fn new(context: &SaleContext, brand: Option<Brand>, language: Language) -> Self {
        let at_site = brand.as_ref().and_then(|it| Some((it, it.site_url(context)?)));
        let name = brand.as_ref().and_then(Brand::name);
        Self {
            language,
            name: name.unwrap_or(&context.config.shop.name).to_owned(),
            home: at_site.map(|(brand, site)| format!("{site}{}", brand.link("/"))),
            logo: at_site.and_then(|(brand, site)| LinkedPicture::new(context, site, brand.profile.logo?, LOGO)),
            poster: None,
            organizers_text: None,
            reply_to: None,
            test_notice: test_notice(context, brand.as_ref().and_then(|it| it.house(context)), language),
            legal: absolute_legal_links(context, brand.as_ref(), language),
            brand,
        }
    }

    pub fn of_event(context: &SaleContext, record: &EventRecord, language: Language) -> Self {
        let brand = Brand::of_house(context, HouseId(record.organizer));
        let profile = brand.as_ref().map(|it| &it.profile);
        let with_text = profile.filter(|it| !it.email_text.is_empty());
        let source = with_text.map(|it| translate(&it.translations, language, &it.email_text));
        let site = context.config.shop.url_of(record.organizer);
        let poster = site.zip(record.details.picture);
        let poster = poster.and_then(|(site, id)| LinkedPicture::new(context, site, id, POSTER));
        let name = translate(&record.details.translations, language, &record.name);
        Self {
            poster: poster.map(|it| (it, name.to_owned())),
            organizers_text: source.map(|it| markdown::render(it, 2)),
            reply_to: brand.as_ref().and_then(Brand::reply_to),
            test_notice: test_notice(context, Some(HouseId(record.organizer)), language),
            ..Self::new(context, brand, language)
        }
    }

    /// The emails about a test order say so, also after the shop has gone live.
    #[must_use]
    pub fn for_test_order(self, is_test: bool) -> Self {
        let own = is_test.then(|| OrderMailTexts::of(self.language).test_order);
        Self {
            test_notice: own.or(self.test_notice),
            ..self
        }
    }

    /// The absolute URL of a page of the shop with this letterhead's branding, see [`absolute_link`].
    pub fn url(&self, context: &SaleContext, path: &str) -> Option<String> {
        absolute_link(context, self.brand.as_ref(), path)
    }

    /// Writes both versions of an email to the address `to`, with sender and reply-to address.
    pub fn message(&self, to: String, email: &Email) -> Message {
        let sender = self.brand.as_ref().and_then(Brand::sender);
        Message {
            to,
            subject: email.subject.clone(),
            text: self.plain(email.plain()),
            html: Some(html::document(&self.frame(), email)),
            attachments: Vec::new(),
            sender: sender.map(str::to_owned),
            reply_to: self.reply_to.clone(),
            unsubscribe: None,
        }
    }

    /// The plain text of an email, followed by the footer.
    fn plain(&self, mut text: String) -> String {
        if let Some(notice) = self.test_notice {
            text = format!("{notice}\n\n{text}");
        }
        let labelled = OrderMailTexts::of(self.language).labelled;
        let own = self.organizers_text.as_ref().map(|it| it.plain.as_str());
        let name = self.brand.as_ref().and_then(Brand::name);
        let own = own.into_iter().chain(name).map(str::to_owned);
        let legal = self.legal.iter().map(|(title, url)| fill(labelled, &[title, url]));
        for paragraph in own.chain(legal) {
            text.truncate(text.trim_end().len());
            let _ = write!(text, "\n\n{paragraph}\n");
        }
        text
    }

    fn frame(&self) -> Frame<'_> {
        let brand = self.brand.as_ref();
        let colour = brand.and_then(Brand::colour).unwrap_or(Colour::HEADER);
        let backing = brand.and_then(|it| it.logo_backing(colour));
        Frame {
            language: self.language.code(),
            name: &self.name,
            colour,
            logo: self.logo.as_ref().map(|it| (it, backing.unwrap_or(colour))),
            home: self.home.as_deref(),
            poster: self.poster.as_ref().map(|(it, name)| (it, name.as_str())),
            organizers_text: self.organizers_text.as_ref().map(|it| it.html.as_str()),
            legal: &self.legal,
            test_notice: self.test_notice,
        }
    }
}
