//! The public organizer profile of an event. Missing values fall back to those of the shop.

use std::sync::Arc;

use api_types::houses::{HouseTexts, PublicHouse};
use api_types::problem::{Code, Problem};
use api_types::translations::Translations;
use bytes::Bytes;
use catalogue::{DocumentId, EventRecord, House, text};
use ledger::{EventId, Timestamp};
use locale::Language;
use locale::format::known;
use people::HouseId;
use ticket_files::Logo;

use crate::legal::{Legal, LegalPage, Statement};
use crate::{Context, SaleContext};

impl SaleContext {
    /// The organizer profile of the house that runs an event, if it has one.
    pub fn house_of(&self, event: &EventRecord) -> Option<Arc<House>> {
        self.backend.house(HouseId(event.organizer))
    }
}

impl Context {
    /// The name from which mails about an event come, and the address to which answers go. `None`: the shop's own.
    pub fn mail_sender(&self, event: &EventRecord) -> (Option<String>, Option<String>) {
        let Some(house) = self.house_of(event) else {
            return (None, None);
        };
        let sender = known(&house.sender).or_else(|| known(&house.name));
        (sender, known(&house.reply_to))
    }

    /// The logo on printed tickets of an event.
    pub fn paper_logo(&self, event: &EventRecord) -> Option<Arc<Logo>> {
        let id = self.house_of(event)?.logo?;
        self.paper_logos.get(id, |id| self.loaded_document(id))
    }

    /// The logo on a receipt of that time. If no node has its file, the receipt is written without it.
    pub async fn logo_file_at(
        &self,
        event: &EventRecord,
        at: Timestamp,
    ) -> Option<(DocumentId, Bytes)> {
        let id = self.house_of(event)?.logo_at(at)?;
        let loaded = self.load_document(id).await;
        let loaded =
            loaded.inspect_err(|problem| tracing::warn!(?problem, "a receipt has no logo"));
        Some((id, loaded.ok()??.bytes()))
    }

    /// The name of the seller of an event's tickets.
    pub fn seller(&self, event: &EventRecord) -> String {
        let house = self.house_of(event).map(|house| house.name.clone());
        let names = [Some(event.details.seller.clone()), house];
        let mut names = names.into_iter().flatten();
        let seller = names.find(|name| !name.is_empty());
        seller.unwrap_or_else(|| self.config.shop.name.clone())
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
    Translations::of(&Vec::from_iter(
        all.filter(|it| legal.contains(&&it.original)).cloned(),
    ))
}

pub fn public_house(house: &House, event: EventId) -> PublicHouse {
    let address = |text: &String, page: LegalPage| match Statement::parse(text).ok()? {
        // The shop's page leads to the translation in the reader's language.
        Statement::At(address)
            if catalogue::TranslatedText::find(&house.translations, text).is_none() =>
        {
            Some(address)
        }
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

fn legal_page_url(house: &PublicHouse, page: LegalPage) -> Option<&String> {
    match page {
        LegalPage::Imprint => house.imprint.as_ref(),
        LegalPage::Privacy => house.privacy.as_ref(),
        LegalPage::Terms => house.terms.as_ref(),
        LegalPage::Contact => house.contact.as_ref(),
    }
}

/// Titles and addresses of the legal pages of an event: those of its house, and the shop's where it has none. `site` is the shop's
/// address, or empty for links within the shop.
pub fn legal_links(
    shop: &Legal,
    house: Option<&PublicHouse>,
    language: Language,
    site: &str,
) -> Vec<(&'static str, String)> {
    let link = |page: LegalPage| {
        let own = house.and_then(|house| legal_page_url(house, page));
        let own = own.map(|address| match address.starts_with('/') {
            true => format!("{site}{address}"),
            false => address.clone(),
        });
        let address = own.or_else(|| shop.address(page, site))?;
        Some((page.title(language), address))
    };
    LegalPage::ALL.into_iter().filter_map(link).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shop_says_what_the_house_does_not_say() {
        let at = |address: &str| Statement::At(address.to_owned());
        let shop = Legal(vec![
            (LegalPage::Imprint, at("https://shop.example/imprint")),
            (LegalPage::Terms, Statement::Text("Our terms".to_owned())),
        ]);
        let house = House {
            imprint: "Old Theatre\n\nHarbour Street 4".to_owned(),
            contact: "ask@theatre.example".to_owned(),
            ..House::default()
        };
        let house = public_house(&house, EventId(5));
        let links = legal_links(&shop, Some(&house), Language::EN, "https://shop.example");
        let expected = [
            (
                "Legal notice",
                "https://shop.example/e/00000000-0000-0000-0000-000000000005/imprint",
            ),
            ("Terms", "https://shop.example/terms"),
            ("Contact", "mailto:ask@theatre.example"),
        ];
        assert_eq!(
            links,
            expected.map(|(title, address)| (title, address.to_owned()))
        );
        let links = legal_links(&shop, None, Language::EN, "");
        assert_eq!(links, shop.links(Language::EN, ""));
    }
}
