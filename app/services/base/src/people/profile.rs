//! Personal data as it is stored: encrypted, so that the cluster's logs and backups do not contain it in readable form.

use api_types::problem::{Code, Problem};
use bytes::Bytes;
use catalogue::backend::read_people;
use ledger::{BuyerId, OrderId, Timestamp};
use locale::Language;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

use super::superseded::{PRESENT, Superseded};
use crate::Context;

/// Without `Debug`, so that it does not get into logs.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// As the person has typed it.
    pub email: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(flatten, with = "locale::stored")]
    pub language: Language,
    /// When the person agreed to get news by e-mail, in ms since the Unix epoch. `None`: no consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub news_consent_ms: Option<u64>,
    /// Earlier values, which issued documents state. `sale::accounts::profile_change` maintains them.
    #[serde(default, skip_serializing_if = "Superseded::is_empty")]
    pub earlier: Superseded<OnDocuments>,
    /// Whether documents from before its creation ignore it. Those of earlier releases apply to all, as they did there.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_dated: bool,
}

/// The fields of a profile that can change and that documents state.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnDocuments {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(flatten, with = "locale::stored")]
    pub language: Language,
}

impl Profile {
    pub fn new(email: String, language: Language) -> Self {
        Self {
            email,
            name: None,
            language,
            news_consent_ms: None,
            earlier: Superseded::default(),
            is_dated: true,
        }
    }

    pub fn on_documents(&self) -> OnDocuments {
        OnDocuments {
            name: self.name.clone(),
            language: self.language,
        }
    }

    /// With the name and the language of that time.
    fn at(mut self, at: Timestamp) -> Self {
        if let Some(earlier) = self.earlier.at(at).cloned() {
            (self.name, self.language) = (earlier.name, earlier.language);
        }
        self
    }
}

impl Context {
    /// Encrypts a profile for a command.
    pub fn seal_profile(&self, profile: &Profile) -> Bytes {
        let plain = serde_json::to_vec(profile).expect("a profile can be written as JSON");
        let secrets = &self.config.people;
        secrets.seal(Purpose::Profile, self.random_bytes(), &plain)
    }

    /// # Errors
    /// The profile was damaged, or encrypted with the secret of another cluster.
    pub fn open_profile(&self, sealed: &[u8]) -> Result<Profile, Problem> {
        let plain = self.config.people.open(Purpose::Profile, sealed);
        let profile = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        profile.ok_or_else(|| {
            tracing::error!("a profile cannot be decrypted; do all nodes have the same `secret`?");
            Problem::new(Code::INTERNAL, "the profile cannot be read")
        })
    }

    /// A buyer or ticket holder as an order shows them, to its house and on its documents: what a clerk has entered for
    /// this order, or else the person's own profile. `None` if there is no address.
    ///
    /// # Errors
    /// As [`Self::open_profile`].
    pub fn order_profile(&self, person: BuyerId, order: OrderId) -> Result<Option<Profile>, Problem> {
        self.order_profile_at(person, order, PRESENT)
    }

    /// [`Self::order_profile`] as it was at a time, unless the person was erased since.
    pub fn order_profile_at(&self, person: BuyerId, order: OrderId, at: Timestamp) -> Result<Option<Profile>, Problem> {
        let (own, entered) = read_people(&*self.backend, |people, _| {
            let own = people.person(person).cloned();
            (own, people.customer(person, order).cloned())
        });
        let is_later = own.as_ref().is_some_and(|own| at < own.created_at);
        let own = own.map(|own| self.open_profile(&own.profile)).transpose()?;
        let own = own.map(|own| own.at(at));
        Ok(match entered {
            None => own,
            // The person was erased. If they have signed in again, mails reach them.
            Some(entered) if entered.is_empty() => own.map(|own| Profile::new(own.email, own.language)),
            Some(entered) => {
                let entered = self.open_profile(&entered)?;
                let own = own.filter(|own| !(is_later && own.is_dated));
                let language = own.map_or(entered.language, |own| own.language);
                Some(Profile { language, ..entered })
            }
        })
    }

    /// A person's own profile as it was at a time. `None` also if it cannot be decrypted, which was logged.
    pub fn profile_at(&self, person: BuyerId, at: Timestamp) -> Option<Profile> {
        let known = read_people(&*self.backend, |people, _| people.person(person).cloned())?;
        Some(self.open_profile(&known.profile).ok()?.at(at))
    }

    /// The language in which a person reads mails.
    pub fn language_of(&self, person: BuyerId) -> Language {
        let profile = self.profile_at(person, PRESENT);
        profile.map_or(Language::default(), |profile| profile.language)
    }
}
