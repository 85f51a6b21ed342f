//! The section `[mail]`: the SMTP server, and the limits of sending.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

#[cfg(not(madsim))]
use super::{Config, ConfigError};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mail {
    pub smtp: String,
    pub from: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hello_name: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ca: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub connections_max: Option<u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub emails_per_minute: Option<u32>,
}

impl Mail {
    pub(crate) fn limits(&self) -> mail::MailLimits {
        let connections = self.connections_max.map(usize::from);
        mail::MailLimits {
            connections: connections.unwrap_or(mail::MailLimits::default().connections),
            per_minute: self.emails_per_minute,
        }
    }
}

#[cfg(not(madsim))]
impl Config {
    pub(crate) fn mail_server(&self) -> Result<Option<mail::ServerAddress>, ConfigError> {
        let field = "mail.smtp";
        let parse = |mail: &Mail| mail::ServerAddress::parse(&mail.smtp);
        let server = self.mail.as_ref().map(parse).transpose();
        server.map_err(|reason| ConfigError::Field { field, reason })
    }
}
