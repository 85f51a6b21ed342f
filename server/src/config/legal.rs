//! The section `[legal]` of the settings: what the shop says about itself.

use base::legal::{Legal, LegalPage, Statement};
use serde::{Deserialize, Serialize};

use super::ConfigError;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LegalSettings {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imprint: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub privacy: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
}

impl LegalSettings {
    /// The statements that are given.
    ///
    /// # Errors
    /// The first setting that is no address and no text.
    pub fn checked(&self) -> Result<Legal, ConfigError> {
        let mut legal = Legal::default();
        for page in LegalPage::ALL {
            let (field, given) = match page {
                LegalPage::Imprint => ("legal.imprint", &self.imprint),
                LegalPage::Privacy => ("legal.privacy", &self.privacy),
                LegalPage::Terms => ("legal.terms", &self.terms),
                LegalPage::Contact => ("legal.contact", &self.contact),
            };
            if let Some(given) = given {
                let statement = Statement::parse(given);
                let statement = statement.map_err(|reason| ConfigError::Field {
                    field,
                    reason: reason.to_owned(),
                })?;
                legal.0.push((page, statement));
            }
        }
        Ok(legal)
    }
}
