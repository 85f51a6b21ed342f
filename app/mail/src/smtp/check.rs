//! Tries every step to the mail server, for `usher mail check`.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use tokio::net::{TcpStream, lookup_host};
use tokio::time::timeout;

use super::address::{self, Encryption, domain_flaw};
use super::session::{Cause, Failure, Session, Step};
use super::{Smtp, letter};
use crate::Message;

const CONNECT_MAX: Duration = Duration::from_secs(10);

/// The result of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// `sender`, `server`, `connection`, `encryption`, `login` or `mail`.
    pub step: &'static str,
    /// What was found, or what went wrong.
    pub text: String,
    /// What to do. `None` if there is nothing to do.
    pub remedy: Option<String>,
    pub is_failure: bool,
}

impl Finding {
    fn fine(step: &'static str, text: impl Into<String>) -> Self {
        Self {
            step,
            text: text.into(),
            remedy: None,
            is_failure: false,
        }
    }

    fn failed(step: &'static str, text: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            step,
            text: text.into(),
            remedy: Some(remedy.into()),
            is_failure: true,
        }
    }

    fn with_advice(self, advice: impl Into<String>) -> Self {
        Self {
            remedy: Some(advice.into()),
            ..self
        }
    }
}

impl Smtp {
    /// The name or address of the mail server, in ASCII.
    pub fn host(&self) -> &str {
        &self.server.address.host
    }

    /// The sender's domain in ASCII and lower case. `None` if it cannot exist on the internet.
    pub fn sender_domain(&self) -> Option<&str> {
        Some(self.from.email.domain()).filter(|domain| domain_flaw(domain).is_none())
    }

    /// Sends a mail step by step, and reports each. Stops at a step without which the next one is impossible.
    pub async fn check(&self, id: &str, message: &Message, report: &mut (dyn FnMut(Finding) + Send)) {
        if let Err(why) = address::mailbox(&message.to) {
            let text = format!("{} {why}", message.to);
            return report(Finding::failed("recipient", text, "name another recipient"));
        }
        if let Some(mut session) = self.open_session(report).await {
            report(self.delivery(&mut session, id, message).await);
            session.end().await;
        }
    }

    /// Like [`Self::check`], but ends after the login and sends nothing.
    pub async fn check_login(&self, report: &mut (dyn FnMut(Finding) + Send)) {
        if let Some(session) = self.open_session(report).await {
            session.end().await;
        }
    }

    /// The steps up to the login; `None` if one of them makes the next one impossible.
    async fn open_session(&self, report: &mut (dyn FnMut(Finding) + Send)) -> Option<Session> {
        report(self.sender());
        let (finding, addresses) = self.resolve().await.map_err(&mut *report).ok()?;
        report(finding);
        let connected = self.reach(&addresses).await;
        let is_reached = !connected.is_failure;
        report(connected);
        if !is_reached {
            return None;
        }
        let mut session = match self.server.connect().await {
            Ok(session) => session,
            Err(failure) => {
                report(self.failed("encryption", &failure));
                return None;
            }
        };
        report(self.encryption(&session, &addresses));
        match self.login(&mut session).await {
            Ok(finding) => {
                report(finding);
                Some(session)
            }
            Err(finding) => {
                session.end().await;
                report(finding);
                None
            }
        }
    }

    fn sender(&self) -> Finding {
        let (address, domain) = (&self.from.email, self.from.email.domain());
        match domain_flaw(domain) {
            None => Finding::fine("sender", address.to_string()),
            Some(flaw) => Finding::failed(
                "sender",
                format!("{address}: {domain} {flaw}, so other mail servers refuse such mails"),
                "set mail.from to an address of a domain of yours, as in tickets@example.org",
            ),
        }
    }

    async fn resolve(&self) -> Result<(Finding, Vec<SocketAddr>), Finding> {
        let (host, port) = (&self.server.address.host, self.server.address.port);
        let found = lookup_host((host.as_str(), port)).await;
        let addresses: Vec<SocketAddr> = found.into_iter().flatten().collect();
        if addresses.is_empty() {
            let text = format!("the name {host} has no address");
            let remedy = "check the name in mail.smtp, and the name servers of this machine";
            return Err(Finding::failed("server", text, remedy));
        }
        let list: Vec<String> = addresses.iter().map(|at| at.ip().to_string()).collect();
        let text = match host.parse::<IpAddr>() {
            Ok(_) => format!("{host}, port {port}"),
            Err(_) => format!("{host} is {}, port {port}", list.join(", ")),
        };
        Ok((Finding::fine("server", text), addresses))
    }

    /// Opens a connection only to see that it is possible: what comes then needs other remedies.
    async fn reach(&self, addresses: &[SocketAddr]) -> Finding {
        let mut why = String::new();
        for address in addresses {
            match timeout(CONNECT_MAX, TcpStream::connect(address)).await {
                Ok(Ok(_)) => return Finding::fine("connection", format!("{address} answers")),
                Ok(Err(error)) => why = format!("{address}: {error}"),
                Err(_) => why = format!("{address} does not answer"),
            }
        }
        let remedy = match self.server.address.port {
            25 => "many hosting companies block port 25: use port 587 or 2525, as in smtp://user@host:587?tls=required",
            _ => "check the port in mail.smtp, and whether a firewall blocks it",
        };
        Finding::failed("connection", why, remedy)
    }

    fn encryption(&self, session: &Session, addresses: &[SocketAddr]) -> Finding {
        let host = &self.server.address.host;
        if session.is_encrypted() {
            return Finding::fine("encryption", format!("TLS, with a valid certificate of {host}"));
        }
        let finding = Finding::fine("encryption", "none");
        let is_here = |address: &SocketAddr| address.ip().is_loopback();
        if addresses.iter().all(is_here) {
            finding
        } else {
            finding.with_advice(
                "others in the network can read the mails and the password: add ?tls=required to mail.smtp",
            )
        }
    }

    async fn login(&self, session: &mut Session) -> Result<Finding, Finding> {
        let Some(login) = &self.server.login else {
            let finding = Finding::fine("login", "none");
            return Ok(match self.server.address.user {
                None => finding,
                Some(_) => finding.with_advice(
                    "mail.smtp names a user without a password: set mail.password_file or mail.token_file",
                ),
            });
        };
        let accepted = session.log_in(login).await;
        accepted.map_err(|failure| self.failed("login", &failure))?;
        Ok(Finding::fine("login", format!("accepted for {}", login.user)))
    }

    async fn delivery(&self, session: &mut Session, id: &str, message: &Message) -> Finding {
        let to = match address::mailbox(&message.to) {
            Ok(to) => to,
            Err(why) => return Finding::failed("mail", why, "name another recipient"),
        };
        let content = match letter::write(id, &self.from, &to, message) {
            Ok(content) => content,
            Err(why) => return Finding::failed("mail", why, "check mail.from"),
        };
        let wait = self.server.patience.reply;
        match session.deliver(&self.from.email, &to, &content, wait).await {
            Ok(()) => Finding::fine(
                "mail",
                format!("accepted for {to}. Look for it there, also in the spam folder"),
            ),
            Err(failure) => self.failed("mail", &failure),
        }
    }

    fn failed(&self, step: &'static str, failure: &Failure) -> Finding {
        let text = match failure.cause {
            Cause::Reply(_) => format!("the server answered {failure}"),
            _ => failure.to_string(),
        };
        Finding::failed(step, text, self.remedy(failure))
    }

    fn remedy(&self, failure: &Failure) -> String {
        let text = failure.text.to_lowercase();
        let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let server = &self.server;
        let remedy = match failure.step {
            Step::Connect | Step::StartTls if has(&["unknownissuer"]) => {
                "no authority that this system trusts has issued the server's certificate. Install the package ca-certificates; \
                 for a private authority, set mail.ca"
            }
            Step::Connect | Step::StartTls if has(&["certificate"]) => {
                "the server's certificate is not valid for the name in mail.smtp: use a name that it contains"
            }
            Step::Connect if failure.code().is_some() => {
                return format!(
                    "the server refuses this machine, or the name {} with which it introduces itself: set mail.hello_name to a host \
                     name of yours",
                    server.hello_name
                );
            }
            Step::Connect if server.address.encryption == Encryption::Immediate => {
                "smtps:// is for port 465. For ports 587, 25 and 2525 use smtp://user@host:587?tls=required"
            }
            Step::Connect => "the server does not greet: check the port in mail.smtp (465 needs smtps://)",
            Step::StartTls => {
                "the server offers no encryption at this port: use smtps:// and port 465, or add ?tls=none in a network that you trust"
            }
            Step::Login if has(&["basic authentication", "smtpclientauthentication"]) => {
                "this provider accepts no passwords: use an access token (mail.token_file, docs/operators/email.md)"
            }
            Step::Login if has(&["application-specific"]) => {
                "create an app password in the account's security settings, and use it instead of the normal one"
            }
            Step::Login if failure.cause == Cause::Impossible => {
                "if the server accepts logins only with encryption, add ?tls=required to mail.smtp"
            }
            Step::Login => {
                "check the user in mail.smtp and the password. Many providers have a user and a password of their own for SMTP"
            }
            _ if matches!(failure.code(), Some(530 | 535 | 538)) => {
                "the server wants a login: put the user into mail.smtp and set mail.password_file"
            }
            Step::Sender => "the account may not send as mail.from: verify the address or its domain at the provider",
            Step::Recipient | Step::Content => {
                "if the reply is not about the recipient: verify the domain of mail.from at the provider, and check the account's \
                 limits and whether it may send to everybody"
            }
        };
        remedy.to_owned()
    }
}
