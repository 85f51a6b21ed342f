//! Personal data as it is stored: encrypted, so that the cluster's logs and backups do not contain it in readable form.

use api_types::problem::{Code, Problem};
use bytes::Bytes;
use catalogue::backend::read_people;
use ledger::{BuyerId, OrderId};
use locale::Language;
use people::secrets::Purpose;
use people::{AccountKind, PeopleCommand};
use serde::{Deserialize, Serialize};

use crate::Context;

/// Without `Debug`, so that it does not get into logs.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// As the person has typed it.
    pub email: String,
    #[serde(default)]
    pub name: Option<String>,
    #[serde(flatten, with = "locale::stored")]
    pub language: Language,
    /// When the person agreed to get news by e-mail, in ms since the Unix epoch. `None`: no consent.
    #[serde(default)]
    pub news_consent_ms: Option<u64>,
}

impl Profile {
    pub fn new(email: String, language: Language) -> Self {
        Self {
            email,
            name: None,
            language,
            news_consent_ms: None,
        }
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

    /// A buyer or ticket holder as an order shows them, to its house and on its documents: what a clerk has entered for this order, or
    /// else the person's own profile (ADR 0076). `None` if there is no address.
    ///
    /// # Errors
    /// As [`Self::open_profile`].
    pub(crate) fn order_profile(
        &self,
        person: BuyerId,
        order: OrderId,
    ) -> Result<Option<Profile>, Problem> {
        let (own, entered) = read_people(&*self.backend, |people, _| {
            let own = people.person(person).map(|person| person.profile.clone());
            (own, people.customer(person, order).cloned())
        });
        let own = own.map(|sealed| self.open_profile(&sealed)).transpose()?;
        Ok(match entered {
            None => own,
            // The person was erased. If they have signed in again, mails reach them.
            Some(entered) if entered.is_empty() => {
                own.map(|own| Profile::new(own.email, own.language))
            }
            Some(entered) => {
                let entered = self.open_profile(&entered)?;
                let language = own.map_or(entered.language, |own| own.language);
                Some(Profile {
                    language,
                    ..entered
                })
            }
        })
    }

    /// The language in which a person reads mails.
    pub(crate) fn language_of(&self, person: BuyerId) -> Language {
        let known = read_people(&*self.backend, |people, _| people.person(person).cloned());
        let profile = known.and_then(|person| self.open_profile(&person.profile).ok());
        profile.map_or(Language::default(), |profile| profile.language)
    }

    /// Gives an account that a ticket transfer has created the language of its owner's first sign-in, in place of the sender's. Call it
    /// when the address is verified, and before the session starts, which claims the account.
    pub(super) async fn adopt_language(
        &self,
        person: BuyerId,
        own: &Profile,
    ) -> Result<(), Problem> {
        let unclaimed = read_people(&*self.backend, |people, _| {
            people
                .activity(person)
                .filter(|it| it.kind == AccountKind::Unclaimed)?;
            people.person(person).map(|known| known.profile.clone())
        });
        let Some(before) = unclaimed else {
            return Ok(());
        };
        let before = self.open_profile(&before)?;
        let after = Profile {
            name: before.name.clone().or_else(|| own.name.clone()),
            language: own.language,
            ..before.clone()
        };
        if after != before {
            let profile = self.seal_profile(&after);
            self.propose_people(PeopleCommand::SetProfile { person, profile })
                .await?;
        }
        Ok(())
    }

    /// Bytes from a cryptographic random number generator.
    pub fn random_bytes<const LENGTH: usize>(&self) -> [u8; LENGTH] {
        let mut bytes = [0; LENGTH];
        self.backend.entropy(&mut bytes);
        bytes
    }
}
