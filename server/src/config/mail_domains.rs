//! The section `[mail_domains]` of the settings: additions to the lists of email providers and universities.

use base::mail_domains::MailDomains;
use serde::{Deserialize, Serialize};

use super::ConfigError;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct MailDomainSettings {
    pub providers: Vec<String>,
    pub universities: Vec<String>,
}

impl MailDomainSettings {
    /// The built-in lists with these additions.
    ///
    /// # Errors
    /// The first entry that cannot be listed.
    pub fn checked(&self) -> Result<MailDomains, ConfigError> {
        let refuse = |field, domain: &str, why| ConfigError::Field {
            field,
            reason: format!("{domain:?} {why}"),
        };
        let mut lists = MailDomains::default();
        for domain in &self.providers {
            let added = lists.add_provider(domain);
            added.map_err(|why| refuse("mail_domains.providers", domain, why))?;
        }
        for domain in &self.universities {
            let added = lists.add_university(domain);
            added.map_err(|why| refuse("mail_domains.universities", domain, why))?;
        }
        Ok(lists)
    }
}

#[cfg(test)]
mod tests {
    use base::mail_domains::Owner;

    use crate::config::tests::with_lines;
    use crate::public_api::api_config;

    #[test]
    fn the_services_get_the_added_domains() {
        let lines = "mail_domains = { providers = ['post.test'], universities = ['campus.test'] }";
        let config = api_config(&with_lines(lines), false).expect("valid");
        let owners = ["post.test", "law.campus.test", "gmail.com", "other.test"];
        assert_eq!(
            owners.map(|host| config.mail_domains.owner(host)),
            [Owner::Provider, Owner::University, Owner::Provider, Owner::Private]
        );
    }

    #[test]
    fn an_error_names_the_list_and_the_entry() {
        for (lines, expected) in [
            (
                "mail_domains.providers = ['post.test', '@mail.test']",
                r#"mail_domains.providers: "@mail.test" must be a domain in lower case"#,
            ),
            (
                "mail_domains.universities = ['edu.pl']",
                r#"mail_domains.universities: "edu.pl" is a public suffix"#,
            ),
        ] {
            let error = with_lines(lines).validate().expect_err(lines).to_string();
            assert!(error.starts_with(expected), "{error}");
        }
    }
}
