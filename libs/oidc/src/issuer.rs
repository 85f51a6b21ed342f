//! Validation of the issuer in the tokens of a configured provider.
//!
//! OpenID Connect Core 1.0 §3.1.3.7 demands the text of the provider's configuration. Three differences are accepted:
//! - a slash at the end, which people forget (Auth0 and Authentik have one, Keycloak and Okta have none)
//! - `accounts.google.com`, which Google documents as an older spelling
//! - Entra's address for all organizations, whose tokens state the organization's own issuer

/// Where Entra's documents for all organizations have the organization's id.
const TENANT: &str = "{tenantid}";
/// What stands in its place in the address of these documents.
const ALL_TENANTS: [&str; 3] = ["common", "organizations", TENANT];

pub(crate) struct Issuer {
    /// Without a slash at the end.
    text: String,
    /// The issuer of a provider for all organizations, with [`TENANT`] in it.
    pattern: Option<String>,
}

impl Issuer {
    pub(crate) fn new(configured: &str) -> Self {
        let text = configured.trim_end_matches('/');
        let parts = text.strip_suffix("/v2.0");
        let parts = parts.and_then(|rest| rest.rsplit_once('/'));
        let pattern = parts.filter(|(_, tenant)| ALL_TENANTS.contains(tenant));
        Self {
            text: text.to_owned(),
            pattern: pattern.map(|(before, _)| format!("{before}/{TENANT}/v2.0")),
        }
    }

    /// Without a slash at the end.
    #[cfg(not(madsim))]
    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    /// Whether everybody can open an organization at this provider, and state there what they like about its accounts.
    pub(crate) fn is_for_all_organizations(&self) -> bool {
        self.pattern.is_some()
    }

    /// Where the provider publishes its configuration (OpenID Connect Discovery 1.0 §4).
    #[cfg(not(madsim))]
    pub(crate) fn configuration_url(&self) -> String {
        let issuer = self.text.replace(TENANT, ALL_TENANTS[0]);
        format!("{issuer}/.well-known/openid-configuration")
    }

    /// Whether a configuration that states this issuer is the provider's.
    #[cfg(not(madsim))]
    pub(crate) fn is_stated_by_configuration(&self, stated: &str) -> bool {
        self.is_same(stated) || self.pattern.as_deref() == Some(stated)
    }

    /// Whether a token with this issuer is the provider's. `tenant` is the token's claim `tid`.
    pub(crate) fn is_stated_by_token(&self, stated: &str, tenant: Option<&str>) -> bool {
        let pattern = self.pattern.as_deref();
        self.is_same(stated) || pattern.is_some_and(|pattern| fits(pattern, stated, tenant))
    }

    /// Whether a key may sign tokens with this issuer. Entra publishes the keys of all organizations together, and
    /// states with each for whose tokens it is.
    pub(crate) fn is_signed_by(&self, key_issuer: Option<&str>, stated: &str, tenant: Option<&str>) -> bool {
        let is_of_key = |issuer: &str| issuer == stated || fits(issuer, stated, tenant);
        self.pattern.is_none() || key_issuer.is_some_and(is_of_key)
    }

    fn is_same(&self, stated: &str) -> bool {
        let is_google = self.text == "https://accounts.google.com";
        stated.strip_suffix('/').unwrap_or(stated) == self.text || is_google && stated == "accounts.google.com"
    }
}

/// Whether `stated` is the issuer of this tenant.
fn fits(pattern: &str, stated: &str, tenant: Option<&str>) -> bool {
    let is_id = |tenant: &&str| {
        let is_plain = |byte: u8| byte.is_ascii_hexdigit() || byte == b'-';
        tenant.len() == 36 && tenant.bytes().all(is_plain)
    };
    let tenant = tenant.filter(is_id);
    tenant.is_some_and(|tenant| pattern.replace(TENANT, tenant) == stated)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TENANT_ID: &str = "72f988bf-86f1-41af-91ab-2d7cd011db47";

    #[test]
    fn a_slash_at_the_end_and_googles_older_spelling_make_no_difference() {
        for (configured, stated, expected) in [
            ("https://a.example", "https://a.example/", true),
            ("https://a.example/o/usher/", "https://a.example/o/usher", true),
            ("https://a.example/o/usher/", "https://a.example/o/usher/", true),
            ("https://a.example", "https://a.example//", false),
            ("https://a.example", "a.example", false),
            ("https://a.example", "https://a.example.org", false),
            ("https://accounts.google.com", "accounts.google.com", true),
        ] {
            let issuer = Issuer::new(configured);
            let actual = issuer.is_stated_by_token(stated, None);
            assert_eq!(actual, expected, "{configured} and {stated}");
        }
    }

    #[test]
    fn tokens_for_all_organizations_state_the_organizations_own_issuer() {
        let host = "https://login.microsoftonline.com";
        let pattern = format!("{host}/{{tenantid}}/v2.0");
        let own = format!("{host}/{TENANT_ID}/v2.0");
        for configured in ["common", "organizations", "{tenantid}"] {
            let issuer = Issuer::new(&format!("{host}/{configured}/v2.0"));
            assert!(issuer.is_for_all_organizations());
            assert!(issuer.is_stated_by_configuration(&pattern));
            assert!(!issuer.configuration_url().contains('{'));
            let accepts = |stated: &str, tenant| issuer.is_stated_by_token(stated, tenant);
            assert!(accepts(&own, Some(TENANT_ID)));
            assert!(!accepts(&own, None));
            assert!(!accepts(&own, Some("9188040d-6c67-4c5b-b112-36a304b66dad")));
            assert!(!accepts("https://evil.example/v2.0", Some(TENANT_ID)));
            assert!(!accepts(&format!("{host}/a/v2.0"), Some("a")));
            let signs = |key: Option<&str>| issuer.is_signed_by(key, &own, Some(TENANT_ID));
            assert!(signs(Some(&pattern)) && signs(Some(&own)));
            let personal = format!("{host}/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0");
            assert!(!signs(Some(&personal)) && !signs(None));
        }
        let one = Issuer::new(&own);
        assert!(!one.is_for_all_organizations() && one.is_signed_by(None, &own, None));
        assert!(!one.is_stated_by_configuration(&pattern));
    }
}
