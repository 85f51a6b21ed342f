//! The public organizer profile of an event. Missing values fall back to those of the shop.

use std::sync::Arc;

use api_types::houses::{HouseTexts, PublicHouse};
use api_types::problem::{Code, Problem};
use api_types::translations::Translations;
use bytes::Bytes;
use catalogue::{DocumentId, EventRecord, House, text};
use ledger::{EventId, Timestamp};
use locale::format::known;
use people::HouseId;
use ticket_files::Logo;

use crate::legal::{LegalPage, Statement};
use crate::{Context, SaleContext};

impl SaleContext {
    /// The organizer profile of the house that runs an event, if it has one.
    pub fn house_of(&self, event: &EventRecord) -> Option<Arc<House>> {
        self.backend.house(HouseId(event.organizer))
    }
}

impl Context {
    /// The logo on printed tickets of an event.
    pub fn paper_logo(&self, event: &EventRecord) -> Option<Arc<Logo>> {
        self.logo_on_tickets(self.house_of(event)?.logo?)
    }

    /// The logo on a receipt of that time. If no node has its file, the receipt is written without it.
    pub async fn logo_file_at(&self, event: &EventRecord, at: Timestamp) -> Option<(DocumentId, Bytes)> {
        let id = self.house_of(event)?.logo_at(at)?;
        let loaded = self.load_document(id).await;
        let loaded = loaded.inspect_err(|problem| tracing::warn!(?problem, "a receipt has no logo"));
        Some((id, loaded.ok()??.bytes()))
    }

    /// The name of the seller of an event's tickets.
    pub fn seller(&self, event: &EventRecord) -> String {
        known(&event.details.seller).unwrap_or_else(|| self.seller_of_house(event.organizer))
    }

    /// The seller of a house's events that name none: its name, or else its domain, or else the shop's name.
    pub fn seller_of_house(&self, house: u128) -> String {
        let (house, shop) = (HouseId(house), &self.config.shop);
        let name = self.backend.house(house).and_then(|it| known(&it.name));
        let name = name.or_else(|| Some(shop.domains.of_house(house)?.host.clone()));
        name.unwrap_or_else(|| shop.name.clone())
    }
}

/// Name and legal texts of the house that runs an event.
pub fn legal_texts(context: &Context, event_id: &str) -> Result<HouseTexts, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event");
    let record = context.event(text::parse_event(event_id).ok_or_else(unknown)?)?;
    let house = context.house_of(&record);
    Ok(house.map_or(HouseTexts::default(), |house| HouseTexts {
        name: known(&house.name),
        imprint: known(&house.imprint),
        privacy: known(&house.privacy),
        terms: known(&house.terms),
        contact: known(&house.contact),
        translations: legal_translations(&house),
    }))
}

/// The other translations of a house are not public.
fn legal_translations(house: &House) -> Option<Translations> {
    let legal = [&house.imprint, &house.privacy, &house.terms, &house.contact];
    let all = house.translations.iter();
    Translations::of(&Vec::from_iter(all.filter(|it| legal.contains(&&it.original)).cloned()))
}

pub fn public_house(house: &House, event: EventId) -> PublicHouse {
    let address = |text: &String, page: LegalPage| match Statement::parse(text).ok()? {
        // The shop's page leads to the translation in the reader's language.
        Statement::At(address) if catalogue::TranslatedText::find(&house.translations, text).is_none() => Some(address),
        _ => Some(format!("/e/{}/{}", text::id(event.0), page.name())),
    };
    PublicHouse {
        name: known(&house.name),
        logo: house.logo.map(|logo| text::id(logo.0)),
        colour: known(&house.colour),
        imprint: address(&house.imprint, LegalPage::Imprint),
        privacy: address(&house.privacy, LegalPage::Privacy),
        terms: address(&house.terms, LegalPage::Terms),
        contact: address(&house.contact, LegalPage::Contact),
    }
}
