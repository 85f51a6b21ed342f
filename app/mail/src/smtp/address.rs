//! The settings `mail.smtp` and `mail.from`: where the mail server is, how the connection is encrypted, who logs in,
//! and who sends.

use std::net::IpAddr;

use lettre::Address;
use lettre::message::Mailbox;
use percent_encoding::percent_decode_str;
use url::Url;

const PORT: u16 = 25;
const PORT_STARTTLS: u16 = 587;
/// Connections to this port begin with TLS (RFC 8314 §3.3).
const PORT_TLS: u16 = 465;

const FORM: &str = "is no address as in smtps://user@mail.example.org. In user and password, write @ as %40, : as %3A, / as %2F, \
     ? as %3F, # as %23 and % as %25, or put the password into the file that mail.password_file names";

/// When a connection is encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encryption {
    /// From the start.
    Immediate,
    /// With STARTTLS, or the connection is ended.
    Required,
    /// With STARTTLS if the server offers it.
    Offered,
    /// With STARTTLS if the server accepts logins only then. For servers on the same machine, and with `?tls=none`.
    ForLogin,
}

/// The parts of `mail.smtp`. Without `Debug`, because it may contain a password.
#[derive(Clone, PartialEq, Eq)]
pub struct ServerAddress {
    /// A host name in ASCII, or an IP address without brackets.
    pub host: String,
    pub port: u16,
    pub encryption: Encryption,
    /// Whether STARTTLS is required although the address does not state it.
    pub is_tls_implied: bool,
    pub user: Option<String>,
    pub password: Option<String>,
    /// The path: the name with which the node introduces itself.
    pub(super) hello_name: Option<String>,
}

impl ServerAddress {
    /// Parses `smtps://user:password@host:port`, or `smtp://` with `?tls=required`, `?tls=opportunistic` or
    /// `?tls=none`. Without one of these, a server on another machine has to offer STARTTLS.
    ///
    /// # Errors
    /// What is wrong. The text does not contain the address, which may contain a password.
    pub fn parse(text: &str) -> Result<Self, String> {
        let url = Url::parse(text).map_err(|_| FORM.to_owned())?;
        let host = url
            .host_str()
            .map(decoded)
            .filter(|host| !host.is_empty())
            .ok_or(FORM)?;
        let host = match host.strip_prefix('[') {
            Some(address) => address.trim_end_matches(']').to_owned(),
            None => idna::domain_to_ascii(&host).map_err(|_| FORM.to_owned())?,
        };
        let tls = url.query_pairs().find(|(name, _)| name == "tls");
        let tls = tls.map(|(_, value)| value.into_owned());
        let (encryption, port) = match (url.scheme(), tls.as_deref()) {
            ("smtps", _) => (Encryption::Immediate, PORT_TLS),
            ("smtp", Some("required")) => (Encryption::Required, PORT_STARTTLS),
            ("smtp", Some("opportunistic")) => (Encryption::Offered, PORT_STARTTLS),
            ("smtp", None) if !is_loopback(&host) => (Encryption::Required, PORT),
            ("smtp", None | Some("none")) => (Encryption::ForLogin, PORT),
            ("smtp", Some(_)) => {
                return Err("tls must be required, opportunistic or none".to_owned());
            }
            _ => return Err("must start with smtp:// or smtps://".to_owned()),
        };
        let port = url.port().unwrap_or(port);
        let text = |text: &str| Some(decoded(text)).filter(|text| !text.is_empty());
        let encryption = match port {
            PORT_TLS => Encryption::Immediate,
            _ => encryption,
        };
        Ok(Self {
            host,
            port,
            encryption,
            is_tls_implied: tls.is_none() && encryption == Encryption::Required,
            user: text(url.username()),
            password: url.password().and_then(text),
            hello_name: text(url.path().trim_matches('/')),
        })
    }
}

fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Parses a sender: `tickets@example.org`, or with a name, which needs no quotes:
/// `Smith, Jones & Co <tickets@example.org>`.
pub(super) fn sender(text: &str) -> Result<Mailbox, String> {
    let (name, address) = match text.trim().strip_suffix('>') {
        Some(rest) => rest.rsplit_once('<').ok_or("has > without <")?,
        None => ("", text),
    };
    let name = name.trim();
    let unquoted = name.strip_prefix('"').and_then(|name| name.strip_suffix('"'));
    let name = match unquoted {
        Some(quoted) => quoted.replace("\\\"", "\"").replace("\\\\", "\\"),
        None => name.to_owned(),
    };
    if name.contains(char::is_control) {
        return Err("contains a control character".to_owned());
    }
    let name = Some(name).filter(|name| !name.is_empty());
    Ok(Mailbox::new(name, mailbox(address.trim())?))
}

/// An address whose domain is in ASCII (RFC 5891), because most mail servers accept no other.
pub(super) fn mailbox(text: &str) -> Result<Address, String> {
    let parsed: Address = text.parse().map_err(|error| format!("is no mail address: {error}"))?;
    let domain = if parsed.domain().starts_with('[') {
        parsed.domain().to_owned()
    } else {
        idna::domain_to_ascii(parsed.domain()).map_err(|_| "has no valid domain".to_owned())?
    };
    Address::new(parsed.user(), domain).map_err(|error| format!("is no mail address: {error}"))
}

/// Why no mail server on the internet accepts mails from this domain, if that is certain.
pub(super) fn domain_flaw(domain: &str) -> Option<&'static str> {
    const LOCAL: [&str; 5] = ["localhost", "local", "localdomain", "internal", "invalid"];
    let last = domain.rsplit('.').next().unwrap_or_default();
    if domain.starts_with('[') || domain.parse::<IpAddr>().is_ok() {
        Some("is an IP address, and not a domain")
    } else if LOCAL.iter().any(|local| last.eq_ignore_ascii_case(local)) {
        Some("exists only on this machine or in its network")
    } else if !domain.contains('.') {
        Some("is not a complete domain")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    type Parts = (
        &'static str,
        u16,
        Encryption,
        Option<&'static str>,
        Option<&'static str>,
    );

    #[test]
    fn addresses_of_mail_servers_are_read_as_their_users_mean_them() {
        let cases: [(&str, Parts); 12] = [
            (
                "smtp://user%40example.org:p%40ss@mail.example.org",
                (
                    "mail.example.org",
                    25,
                    Encryption::Required,
                    Some("user@example.org"),
                    Some("p@ss"),
                ),
            ),
            // The first releases took the last @ for the separator.
            (
                "smtps://user@example.org@mail.example.org",
                (
                    "mail.example.org",
                    465,
                    Encryption::Immediate,
                    Some("user@example.org"),
                    None,
                ),
            ),
            (
                "smtp://a:b%3A%2F%3F%23%25c@mail.example.org:2525?tls=required",
                (
                    "mail.example.org",
                    2525,
                    Encryption::Required,
                    Some("a"),
                    Some("b:/?#%c"),
                ),
            ),
            (
                "smtp://mail.example.org?tls=required",
                ("mail.example.org", 587, Encryption::Required, None, None),
            ),
            (
                "smtp://mail.example.org?tls=opportunistic",
                ("mail.example.org", 587, Encryption::Offered, None, None),
            ),
            (
                "smtp://mail.example.org:465",
                ("mail.example.org", 465, Encryption::Immediate, None, None),
            ),
            (
                "smtps://mail.example.org:2465",
                ("mail.example.org", 2465, Encryption::Immediate, None, None),
            ),
            (
                "smtp://mail.example.org:587?tls=none",
                ("mail.example.org", 587, Encryption::ForLogin, None, None),
            ),
            (
                "smtp://127.0.0.1:2500",
                ("127.0.0.1", 2500, Encryption::ForLogin, None, None),
            ),
            ("smtp://[::1]:25", ("::1", 25, Encryption::ForLogin, None, None)),
            (
                "smtps://post.bücher.example",
                ("post.xn--bcher-kva.example", 465, Encryption::Immediate, None, None),
            ),
            ("smtp://localhost", ("localhost", 25, Encryption::ForLogin, None, None)),
        ];
        for (text, expected) in cases {
            let read = ServerAddress::parse(text).unwrap_or_else(|why| panic!("{text}: {why}"));
            let parts = (
                read.host.as_str(),
                read.port,
                read.encryption,
                read.user.as_deref(),
                read.password.as_deref(),
            );
            assert_eq!(parts, expected, "{text}");
        }
        let named = ServerAddress::parse("smtp://mail.example.org/shop.example.org?tls=required");
        let named = named.ok().and_then(|address| address.hello_name);
        assert_eq!(named.as_deref(), Some("shop.example.org"));
        for text in [
            "",
            "smtp://",
            "mail.example.org",
            "http://mail.example.org",
            "smtp://mail.example.org?tls=yes",
            "smtp://user:hunt#er22@mail.example.org",
        ] {
            let why = ServerAddress::parse(text).err().expect(text);
            assert!(!why.contains("hunt"), "{why}");
        }
    }

    #[test]
    fn senders_may_have_names_with_commas_quotes_and_umlauts() {
        for (text, name, address) in [
            ("tickets@example.org", None, "tickets@example.org"),
            (" <tickets@example.org> ", None, "tickets@example.org"),
            (
                "Müller, Söhne & \"Co.\" <tickets@example.org>",
                Some("Müller, Söhne & \"Co.\""),
                "tickets@example.org",
            ),
            (
                "\"Smith, \\\"Jones\\\"\" <tickets@example.org>",
                Some("Smith, \"Jones\""),
                "tickets@example.org",
            ),
            (
                "Bücher <post@bücher.example>",
                Some("Bücher"),
                "post@xn--bcher-kva.example",
            ),
        ] {
            let read = sender(text).unwrap_or_else(|why| panic!("{text}: {why}"));
            assert_eq!((read.name.as_deref(), read.email.as_ref()), (name, address), "{text}");
        }
        for text in ["", "tickets", "Old Theatre", "A\nB <a@b.example>", "a@b >"] {
            assert!(sender(text).is_err(), "{text:?}");
        }
    }

    #[test]
    fn domains_that_exist_only_here_are_recognized() {
        for domain in ["localhost", "box", "shop.local", "127.0.0.1", "[::1]"] {
            assert!(domain_flaw(domain).is_some(), "{domain}");
        }
        assert_eq!(domain_flaw("tickets.example.org"), None);
    }
}
