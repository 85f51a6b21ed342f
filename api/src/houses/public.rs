//! What buyers see of the house that runs an event. Whatever a house does not say, the shop says.

use std::sync::Arc;

use axum::extract::State;
use catalogue::text;
use catalogue::{EventRecord, House};
use http::header;
use ledger::EventId;
use people::HouseId;
use serde::{Deserialize, Serialize};
use ticket_files::Logo;
use utoipa::ToSchema;

use crate::extract::PathText;
use crate::legal::{Legal, LegalPage, Statement};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::Language;
use locale::format::known;

/// The house that runs an event, with the addresses of its legal pages. Those that begin with `/` are pages of this shop.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PublicHouse {
    pub name: Option<String>,
    /// Id of a picture.
    pub logo: Option<String>,
    /// As in `#1b5e7a`.
    pub colour: Option<String>,
    pub imprint: Option<String>,
    pub privacy: Option<String>,
    pub terms: Option<String>,
    pub contact: Option<String>,
}

/// What the house of an event says about itself: texts, or addresses of pages.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct HouseTexts {
    pub name: Option<String>,
    pub imprint: Option<String>,
    pub privacy: Option<String>,
    pub terms: Option<String>,
    pub contact: Option<String>,
}

/// What the house of an event says about itself.
#[utoipa::path(get, path = "/api/v1/events/{id}/house", tag = "houses", params(("id" = String, Path)),
    responses((status = 200, body = HouseTexts), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    PathText(id): PathText,
) -> Result<
    (
        [(http::HeaderName, &'static str); 1],
        axum::Json<HouseTexts>,
    ),
    Problem,
> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event");
    let record = state.event(text::parse_event(&id).ok_or_else(unknown)?)?;
    let house = state.house_of(&record);
    let texts = house.map_or(HouseTexts::default(), |house| HouseTexts {
        name: known(&house.name),
        imprint: known(&house.imprint),
        privacy: known(&house.privacy),
        terms: known(&house.terms),
        contact: known(&house.contact),
    });
    let headers = [(header::CACHE_CONTROL, "public, max-age=60")];
    Ok((headers, axum::Json(texts)))
}

impl AppState {
    /// What the house that runs an event says about itself, if it does.
    pub(crate) fn house_of(&self, event: &EventRecord) -> Option<Arc<House>> {
        self.backend.house(HouseId(event.organizer))
    }

    /// The name from which mails about an event come, and the address to which answers go. `None`: the shop's own.
    pub(crate) fn mail_sender(&self, event: &EventRecord) -> (Option<String>, Option<String>) {
        let Some(house) = self.house_of(event) else {
            return (None, None);
        };
        let sender = known(&house.sender).or_else(|| known(&house.name));
        (sender, known(&house.reply_to))
    }

    /// The logo on printed tickets and receipts of an event.
    pub(crate) fn paper_logo(&self, event: &EventRecord) -> Option<Arc<Logo>> {
        let id = self.house_of(event)?.logo?;
        self.paper_logos.get(id, |id| self.backend.document(id))
    }

    /// Who sells the tickets of an event.
    pub(crate) fn seller(&self, event: &EventRecord) -> String {
        let house = self.house_of(event).map(|house| house.name.clone());
        let names = [Some(event.details.seller.clone()), house];
        let mut names = names.into_iter().flatten();
        let seller = names.find(|name| !name.is_empty());
        seller.unwrap_or_else(|| self.config.shop.name.clone())
    }
}

impl PublicHouse {
    pub fn of(house: &House, event: EventId) -> Self {
        let address = |text: &String, page: LegalPage| match Statement::parse(text).ok()? {
            Statement::At(address) => Some(address),
            Statement::Text(_) => Some(format!("/e/{}/{}", text::id(event.0), page.name())),
        };
        Self {
            name: known(&house.name),
            logo: house.logo.map(|logo| text::id(logo.0)),
            colour: known(&house.colour),
            imprint: address(&house.imprint, LegalPage::Imprint),
            privacy: address(&house.privacy, LegalPage::Privacy),
            terms: address(&house.terms, LegalPage::Terms),
            contact: address(&house.contact, LegalPage::Contact),
        }
    }

    fn address(&self, page: LegalPage) -> Option<&String> {
        match page {
            LegalPage::Imprint => self.imprint.as_ref(),
            LegalPage::Privacy => self.privacy.as_ref(),
            LegalPage::Terms => self.terms.as_ref(),
            LegalPage::Contact => self.contact.as_ref(),
        }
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
        let own = house.and_then(|house| house.address(page));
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
        let house = PublicHouse::of(&house, EventId(5));
        let links = legal_links(&shop, Some(&house), Language::En, "https://shop.example");
        let expected = [
            (
                "Imprint",
                "https://shop.example/e/00000000-0000-0000-0000-000000000005/imprint",
            ),
            ("Terms", "https://shop.example/terms"),
            ("Contact", "mailto:ask@theatre.example"),
        ];
        assert_eq!(
            links,
            expected.map(|(title, address)| (title, address.to_owned()))
        );
        let links = legal_links(&shop, None, Language::En, "");
        assert_eq!(links, shop.links(Language::En, ""));
    }
}
