//! The setting `human_check`: a service that recognizes people who join a waiting room.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::is_origin;
use crate::service_url::is_protected;

/// A service with the interface `siteverify`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SiteVerifySettings {
    pub script: String,
    pub class: String,
    pub site_key: String,
    pub secret_file: PathBuf,
    pub verify_url: String,
    /// Origins from which the script loads more.
    #[serde(default)]
    pub origins: Vec<String>,
}

impl SiteVerifySettings {
    /// Whether the settings can be used, without the file.
    pub(super) fn is_valid(&self) -> bool {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        is_protected(&self.script)
            && is_protected(&self.verify_url)
            && self.origins.iter().all(|origin| is_source(origin))
            && !self.class.is_empty()
            && self.class.bytes().all(is_plain)
    }
}

/// Whether a content security policy can name it: an origin, or all subdomains of a host, as hCaptcha demands.
fn is_source(text: &str) -> bool {
    is_origin(&text.replacen("://*.", "://", 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What the three services document, and what would add other rules to the policy.
    #[test]
    fn the_origins_of_known_services_can_be_set() {
        let settings = |origin: &str| SiteVerifySettings {
            script: "https://js.hcaptcha.com/1/api.js".to_owned(),
            class: "h-captcha".to_owned(),
            site_key: "key".to_owned(),
            secret_file: "secret".into(),
            verify_url: "https://api.hcaptcha.com/siteverify".to_owned(),
            origins: vec![origin.to_owned()],
        };
        for origin in [
            "https://hcaptcha.com",
            "https://*.hcaptcha.com",
            "https://www.gstatic.com",
        ] {
            assert!(settings(origin).is_valid(), "{origin}");
        }
        for origin in ["*", "https://*", "https://a.example; script-src *", "a.example"] {
            assert!(!settings(origin).is_valid(), "{origin}");
        }
    }
}
