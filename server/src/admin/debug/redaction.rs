//! Removes secrets from text: this node's secret settings, and credentials that are recognized by their
//! format. Secrets are not logged in the first place; this is the second line of defence.

use base::identity::key;
use mail::ServerAddress;
use toml::Table;

use crate::config::Config;
use crate::settings::{KEYS, REDACTED};

/// Shorter secrets are not searched for: they occur in ordinary text.
const SECRET_BYTES_MIN: usize = 8;

/// The secrets of this node.
pub(super) struct Redactor(Vec<String>);

impl Redactor {
    pub(super) fn new(config: &Config) -> Self {
        let table = Table::try_from(config).expect("settings are plain data");
        let secret = KEYS.iter().filter(|key| key.is_secret());
        let settings = secret.filter_map(|key| key.value(&table)?.as_str());
        let url = config.payments.url.as_deref().unwrap_or_default();
        let in_url = url_credentials(url);
        let all = settings.chain(in_url).map(str::to_owned);
        let mut all: Vec<String> = all.collect();
        let mail = config.mail.as_ref();
        all.extend(mail.and_then(|mail| ServerAddress::parse(&mail.smtp).ok()?.password));
        for file in secret_files(&toml::Value::Table(table)) {
            // One that cannot be read now could not be read at the start either, and then the node did not start.
            let text = std::fs::read_to_string(file).unwrap_or_default();
            // A key in PEM has several lines, and a log may show one of them.
            all.extend(text.lines().map(|line| line.trim().to_owned()));
        }
        all.retain(|secret| !secret.starts_with("-----"));
        all.retain(|secret| secret.len() >= SECRET_BYTES_MIN);
        // Longest first: one secret may contain another.
        all.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
        Self(all)
    }

    pub(super) fn redact(&self, text: &str) -> String {
        let text = self
            .0
            .iter()
            .fold(text.to_owned(), |text, secret| text.replace(secret.as_str(), REDACTED));
        redact_credentials(&text)
    }
}

/// Redacts API keys and JSON Web Tokens.
pub fn redact_credentials(text: &str) -> String {
    redact_keys(&redact_tokens(text))
}

/// The files that settings name for secrets: all whose name ends in `_file`, wherever they are.
fn secret_files(settings: &toml::Value) -> Vec<String> {
    match settings {
        toml::Value::Table(table) => {
            let named = table.iter().map(|(name, value)| match value.as_str() {
                Some(path) if name.ends_with("_file") => vec![path.to_owned()],
                _ => secret_files(value),
            });
            named.flatten().collect()
        }
        toml::Value::Array(values) => values.iter().flat_map(secret_files).collect(),
        _ => Vec::new(),
    }
}

/// Parts of a URL that may be secret: user, password and query.
fn url_credentials(url: &str) -> Vec<&str> {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let query = rest.split_once('?').map(|(_, query)| query);
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let user = authority.rsplit_once('@').map(|(user, _)| user);
    let password = user.and_then(|user| user.split_once(':')).map(|(_, word)| word);
    [user, password, query].into_iter().flatten().collect()
}

/// Redacts user, password and query of a URL, also if they are short.
pub(super) fn redact_url(url: &str) -> String {
    let (address, query) = match url.split_once('?') {
        Some((address, _)) => (address, format!("?{REDACTED}")),
        None => (url, String::new()),
    };
    let (scheme, rest) = address.split_once("://").unwrap_or(("", address));
    let end = rest.find(['/', '#']).unwrap_or(rest.len());
    let (authority, path) = rest.split_at(end);
    let authority = match authority.rsplit_once('@') {
        Some((_, host)) => format!("{REDACTED}@{host}"),
        None => authority.to_owned(),
    };
    format!("{scheme}://{authority}{path}{query}")
}

/// Turns `usher_<id>_<secret>` into `usher_<id>_<redacted>`, also if the key is incomplete.
fn redact_keys(text: &str) -> String {
    let mut parts = text.split(key::PREFIX);
    let mut redacted = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        redacted.push_str(key::PREFIX);
        let end = part.find(|at: char| !at.is_ascii_hexdigit() && at != '_');
        let (word, rest) = part.split_at(end.unwrap_or(part.len()));
        match word.split_once('_') {
            // An incomplete or misspelled key may contain most of a secret.
            Some((id, secret)) if id.len() == 16 || secret.len() >= 16 => {
                redacted.push_str(id);
                redacted.push('_');
                redacted.push_str(REDACTED);
            }
            // For example the name of a metric.
            _ => redacted.push_str(word),
        }
        redacted.push_str(rest);
    }
    redacted
}

fn redact_tokens(text: &str) -> String {
    let is_token = |at: char| at.is_ascii_alphanumeric() || matches!(at, '.' | '_' | '-' | '=');
    let mut redacted = String::with_capacity(text.len());
    let mut rest = text;
    // Every JSON Web Token begins with these letters.
    while let Some(begin) = rest.find("eyJ") {
        let (before, token) = rest.split_at(begin);
        let end = token.find(|at| !is_token(at)).unwrap_or(token.len());
        redacted.push_str(before);
        let (token, after) = token.split_at(end);
        redacted.push_str(if token.contains('.') { REDACTED } else { token });
        rest = after;
    }
    redacted.push_str(rest);
    redacted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_secrets_tokens_and_keys_are_redacted() {
        let redactor = Redactor(vec!["whsec_0123".to_owned()]);
        let key = format!("usher_{}_{}", "0123456789abcdef", "ab".repeat(32));
        let cases = [
            ("nothing of that kind", "nothing of that kind"),
            ("webhook whsec_0123 came", "webhook <redacted> came"),
            (
                &*format!("by {key}, twice: {key}"),
                "by usher_0123456789abcdef_<redacted>, twice: usher_0123456789abcdef_<redacted>",
            ),
            ("usher_raft_term{group=\"1\"} 2", "usher_raft_term{group=\"1\"} 2"),
            ("Bearer eyJhbGciOi.eyJzdWIi.c2ln-_, and on", "Bearer <redacted>, and on"),
            ("usher_ab12_0123456789abcdef01", "usher_ab12_<redacted>"),
            ("eyJ is no token", "eyJ is no token"),
        ];
        for (text, redacted) in cases {
            assert_eq!(redactor.redact(text), redacted);
        }
    }

    #[test]
    fn every_file_with_a_secret_is_found_wherever_its_setting_is() {
        let settings = r#"
            payments = { secret_key_file = "a", webhook_secret_file = "b", url = "http://127.0.0.1" }
            mail = { password_file = "c", token_file = "d" }
            human_check = { secret_file = "e" }
            sign_in = [{ id = "x", secret_file = "f" }, { id = "y" }]
        "#;
        let settings: Table = settings.parse().expect("TOML");
        let mut found = secret_files(&toml::Value::Table(settings));
        found.sort();
        assert_eq!(found, ["a", "b", "c", "d", "e", "f"]);
    }

    #[test]
    fn user_password_and_query_of_a_url_are_secrets() {
        let found = url_credentials("http://anna:hunter22@pay.example:9000/x?token=abcdefgh");
        assert_eq!(found, ["anna:hunter22", "hunter22", "token=abcdefgh"]);
        assert!(url_credentials("http://pay.example:9000/x@y").is_empty());
        for (url, redacted) in [
            (
                "http://a:b@pay.example:9000/x?t=1",
                "http://<redacted>@pay.example:9000/x?<redacted>",
            ),
            ("http://pay.example:9000/x@y", "http://pay.example:9000/x@y"),
            ("http://pay.example:9000", "http://pay.example:9000"),
        ] {
            assert_eq!(redact_url(url), redacted);
        }
    }
}
