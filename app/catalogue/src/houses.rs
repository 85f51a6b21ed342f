//! Organizer profile of a house. Its members are in the people's store ([`people::People::members`]).
//!
//! Every change names the revision on which it is based, so that two people who edit a house do not overwrite each
//! other.

use std::collections::BTreeMap;
use std::sync::Arc;

use ledger::Timestamp;
use people::HouseId;

use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use super::{Catalogue, DocumentId, ReviewRules, Tax};

/// Bytes of all texts of a house. A log entry has at most 1 MiB.
pub const HOUSE_BYTES_MAX: usize = 768 << 10;
/// Bytes of all houses. Every node keeps them in memory.
pub const HOUSES_BYTES_MAX: usize = 64 << 20;
/// What an earlier logo counts towards both: at least its size in memory and in a log entry.
const EARLIER_LOGO_BYTES: usize = 48;

/// Empty texts are not set: the shop's own stand in their place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct House {
    /// From 1; every change adds 1.
    pub revision: u64,
    pub name: String,
    /// A picture.
    pub logo: Option<DocumentId>,
    /// As in `#1b5e7a`.
    pub colour: String,
    /// These four are a text, or the address of a page.
    pub imprint: String,
    pub privacy: String,
    pub terms: String,
    pub contact: String,
    /// Since cluster version 6.
    pub translations: Vec<super::TranslatedText>,
    /// The sender's name in mails.
    pub sender: String,
    /// The e-mail address to which people answer.
    pub reply_to: String,
    /// Where customers pay by bank transfer. Since cluster version 5.
    pub bank_details: String,
    /// `None`: the defaults.
    pub review: Option<ReviewRules>,
    /// Whether doors refuse the typed codes that are not keyed. Since cluster version 5.
    pub refuses_old_codes: bool,
    /// The seller and the tax with which new events start. Since cluster version 5.
    pub tax: Option<Tax>,
    /// The house has decided that its receipts show no tax. Never set together with `tax`. Since cluster version 8.
    pub declines_tax: bool,
    /// The logos on documents that were issued before a change, the oldest first. Since cluster version 6.
    pub earlier_logos: Vec<EarlierLogo>,
    /// The account that receives bank transfers. Since cluster version 6.
    pub bank_account: Option<BankAccount>,
    /// Names of the sources for which the house has made links, sorted. Since cluster version 6.
    pub tracking_links: Vec<String>,
    /// Markdown at the end of emails about the house's events. Since cluster version 6.
    pub email_text: String,
    /// The colour with which the logo meets its background, as in `#ffffff`. Empty if it has a background of its own,
    /// or was not measured. Since cluster version 6.
    pub logo_colour: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankAccount {
    pub holder: String,
    /// In capitals, without spaces.
    pub iban: String,
    /// Can be empty.
    pub bic: String,
}

/// A logo that was replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EarlierLogo {
    /// The last time at which it applied.
    pub until: Timestamp,
    /// `None`: the house had no logo.
    pub logo: Option<DocumentId>,
}

pub type Houses = BTreeMap<HouseId, Arc<House>>;

impl House {
    /// The logo that applied at a time.
    pub fn logo_at(&self, at: Timestamp) -> Option<DocumentId> {
        let earlier = self.earlier_logos.iter().find(|it| at <= it.until);
        earlier.map_or(self.logo, |earlier| earlier.logo)
    }

    /// Whether anything is set that buyers see in place of the shop's brand.
    pub fn has_brand(&self) -> bool {
        let on_pages = [
            &self.name,
            &self.colour,
            &self.imprint,
            &self.privacy,
            &self.terms,
            &self.contact,
        ];
        let in_emails = [&self.sender, &self.reply_to, &self.email_text];
        self.logo.is_some() || on_pages.into_iter().chain(in_emails).any(|it| !it.is_empty())
    }

    pub(super) fn has_brand_fields(&self) -> bool {
        !self.email_text.is_empty() || !self.logo_colour.is_empty()
    }

    /// The pictures that must not be deleted: the present logo, and those of issued documents.
    pub(super) fn logos(&self) -> impl Iterator<Item = DocumentId> {
        let earlier = self.earlier_logos.iter().filter_map(|it| it.logo);
        self.logo.into_iter().chain(earlier)
    }

    pub(super) fn bytes(&self) -> usize {
        let texts = [
            &self.name,
            &self.colour,
            &self.imprint,
            &self.privacy,
            &self.terms,
            &self.contact,
            &self.sender,
            &self.reply_to,
            &self.bank_details,
            &self.email_text,
            &self.logo_colour,
        ];
        let translations: usize = self.translations.iter().map(|it| it.bytes()).sum();
        let texts = texts.into_iter().chain(&self.tracking_links);
        let tax = self.tax.as_ref().map_or(0, Tax::bytes);
        let logos = self.earlier_logos.len() * EARLIER_LOGO_BYTES;
        let account = self.bank_account.as_ref();
        let account = account.map_or(0, |it| it.holder.len() + it.iban.len() + it.bic.len());
        translations + tax + logos + account + texts.map(String::len).sum::<usize>()
    }
}

impl Catalogue {
    /// `None` for a house that says nothing about itself.
    pub fn house(&self, house: HouseId) -> Option<&Arc<House>> {
        self.houses.get(&house)
    }

    /// The houses for which [`Self::house`] has a result.
    pub fn house_ids(&self) -> impl ExactSizeIterator<Item = HouseId> {
        self.houses.keys().copied()
    }

    /// Stores a house as the revision that it has. The one before it has to be present; the first one is 1.
    pub(super) fn save_house(&mut self, id: HouseId, house: &House) -> CatalogueOutcome {
        let revision = house.revision;
        let known = self.houses.get(&id);
        if known.is_some_and(|known| **known == *house) {
            return Ok(CatalogueAcceptance::HouseSaved { revision });
        }
        let present = known.map_or(0, |known| known.revision);
        if revision.checked_sub(1) != Some(present) {
            return Err(CatalogueRejection::HouseConflict { revision: present });
        }
        if house.bytes() > HOUSE_BYTES_MAX {
            return Err(CatalogueRejection::HouseTooLarge);
        }
        if house.logos().any(|logo| !self.documents.contains(logo)) {
            return Err(CatalogueRejection::DocumentUnknown);
        }
        let replaced = known.map_or(0, |known| known.bytes());
        let bytes: usize = self.houses.values().map(|known| known.bytes()).sum();
        if bytes - replaced + house.bytes() > self.capacity.house_bytes {
            return Err(CatalogueRejection::HousesMax);
        }
        self.houses.insert(id, Arc::new(house.clone()));
        Ok(CatalogueAcceptance::HouseSaved { revision })
    }
}
