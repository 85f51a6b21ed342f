//! Sends mails through a mail server (SMTP).

mod address;
mod check;
mod letter;
mod session;
#[cfg(test)]
mod tests;
mod verdict;

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use lettre::Address;
use lettre::message::Mailbox;
use lettre::transport::smtp::client::{Certificate, TlsParameters};
use tokio::time::Instant;

pub use self::address::{Encryption, ServerAddress};
pub use self::check::Finding;
pub use self::session::Secret;

use self::session::{Cause, Failure, Login, Patience, Server, Session, Step};
use crate::{MailAnswer, MailTransport, Message, Obstacle, Refusal};

/// Sessions without a mail are ended after this time.
const IDLE_MAX: Duration = Duration::from_secs(15);

/// How to reach the mail server. Without `Debug`, because it contains a password.
pub struct SmtpSettings<'a> {
    /// See [`ServerAddress::parse`].
    pub url: &'a str,
    /// Proves who the user in `url` is. `None`: the password in `url`, or no login.
    pub secret: Option<Secret>,
    /// The sender: `Theatre <tickets@example.org>`.
    pub from: &'a str,
    /// The name with which this node introduces itself to the server. `None`: the domain of `from`.
    pub hello_name: Option<&'a str>,
    /// A certificate authority in PEM format that is trusted in addition to the system's.
    pub ca: Option<Vec<u8>>,
}

/// Opens a session for each concurrent mail. The [`Gate`](crate::Gate) limits their number.
pub struct Smtp {
    server: Server,
    from: Mailbox,
    idle: Arc<Idle>,
}

/// Open sessions without a mail. A session takes several round trips to open, and a rush has thousands of mails.
#[derive(Default)]
struct Idle(Mutex<IdleSessions>);

#[derive(Default)]
struct IdleSessions {
    /// The oldest first.
    sessions: Vec<(Instant, Session)>,
    /// A task ends them when they are old.
    is_watched: bool,
}

impl Idle {
    fn lock(&self) -> std::sync::MutexGuard<'_, IdleSessions> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self) -> Option<Session> {
        self.lock().sessions.pop().map(|(_, session)| session)
    }

    fn keep(self: &Arc<Self>, session: Session) {
        let mut idle = self.lock();
        idle.sessions.push((Instant::now(), session));
        if !idle.is_watched {
            idle.is_watched = true;
            tokio::spawn(self.clone().end_old_ones());
        }
    }

    /// Removes the old ones, and says whether others are left.
    fn take_old_ones(&self) -> (Vec<Session>, bool) {
        let mut idle = self.lock();
        let is_old = |(since, _): &&(Instant, Session)| since.elapsed() >= IDLE_MAX;
        let count = idle.sessions.iter().take_while(is_old).count();
        let old = idle.sessions.drain(..count).map(|(_, session)| session);
        let old = old.collect();
        idle.is_watched = !idle.sessions.is_empty();
        (old, idle.is_watched)
    }

    async fn end_old_ones(self: Arc<Self>) {
        let mut are_left = true;
        while are_left {
            tokio::time::sleep(IDLE_MAX).await;
            let old;
            (old, are_left) = self.take_old_ones();
            for session in old {
                session.end().await;
            }
        }
    }
}

impl Smtp {
    /// # Errors
    /// The name of the setting that cannot be used, and the reason.
    pub fn new(settings: SmtpSettings<'_>) -> Result<Self, (&'static str, String)> {
        let from = address::sender(settings.from).map_err(|why| ("mail.from", why))?;
        let address = ServerAddress::parse(settings.url).map_err(|why| ("mail.smtp", why))?;
        let secret = match (settings.secret, address.password.clone()) {
            (Some(_), Some(_)) => {
                let why = "contains a password, and a file with another one is configured";
                return Err(("mail.smtp", why.to_owned()));
            }
            (secret, password) => secret.or(password.map(Secret::Password)),
        };
        let login = address.user.clone().zip(secret);
        let login = login.map(|(user, secret)| Login { user, secret });
        let hello_name = settings.hello_name.map(str::to_owned);
        let hello_name = hello_name.or_else(|| address.hello_name.clone());
        let hello_name = hello_name.unwrap_or_else(|| from.email.domain().to_owned());
        let is_plain = |byte: u8| byte.is_ascii_graphic();
        if hello_name.is_empty() || !hello_name.bytes().all(is_plain) {
            let why = "must be a host name, as in tickets.example.org";
            return Err(("mail.hello_name", why.to_owned()));
        }
        let mut tls = TlsParameters::builder(address.host.clone());
        if let Some(ca) = &settings.ca {
            if !String::from_utf8_lossy(ca).contains("BEGIN CERTIFICATE") {
                return Err(("mail.ca", "the file contains no certificate".to_owned()));
            }
            let ca = Certificate::from_pem(ca).map_err(|error| ("mail.ca", error.to_string()))?;
            tls = tls.add_root_certificate(ca);
        }
        let tls = tls.build().map_err(|error| ("mail.ca", error.to_string()))?;
        let server = Server {
            address,
            login,
            hello_name,
            tls,
            patience: Patience::default(),
        };
        Ok(Self {
            server,
            from,
            idle: Arc::default(),
        })
    }

    /// `wait` is the longest wait for the server's reply about the recipient.
    async fn send_now(&self, id: &str, message: &Message, wait: Duration) -> MailAnswer {
        let to = match address::mailbox(&message.to) {
            Ok(to) => to,
            Err(why) => {
                let reason = format!("the recipient's address {why}");
                return MailAnswer::Undeliverable { reason };
            }
        };
        let content = match letter::write(id, &self.from, &to, message) {
            Ok(content) => content,
            Err(reason) => {
                let obstacle = Obstacle::Unwritten;
                return MailAnswer::Later { obstacle, reason };
            }
        };
        let Err(failure) = self.deliver(&to, &content, wait).await else {
            return MailAnswer::Sent;
        };
        // An address of the mail with other than ASCII letters adds parameters to `MAIL FROM`, which the server may
        // refuse.
        let is_ascii = |address: &Address| AsRef::<str>::as_ref(address).is_ascii();
        let is_plain = is_ascii(&to) && content.is_ascii();
        let adds_parameters = !is_plain && is_ascii(&self.from.email);
        match verdict::verdict(&failure, &message.to) {
            MailAnswer::Later { obstacle, reason } if failure.step == Step::Sender && adds_parameters => {
                MailAnswer::Refused { obstacle, reason }
            }
            answer => answer,
        }
    }

    /// Uses an idle session if there is one. Servers end sessions that were idle or have had their share of mails, with
    /// any reply or none, so a failure of its first command is repeated in a new session. The server has seen nothing
    /// of the mail by then, so it cannot arrive twice.
    async fn deliver(&self, to: &Address, content: &[u8], wait: Duration) -> Result<(), Failure> {
        if let Some(session) = self.idle.take() {
            match self.deliver_in(session, to, content, wait).await {
                Err(failure) if failure.step == Step::Sender => {
                    tracing::debug!(%failure, "the mail server has ended a session");
                }
                delivered => return delivered,
            }
        }
        let session = self.server.open().await?;
        self.deliver_in(session, to, content, wait).await
    }

    /// The session is kept after a refused mail too. Otherwise each bad address would cost a login, and providers limit
    /// logins.
    async fn deliver_in(
        &self,
        mut session: Session,
        to: &Address,
        content: &[u8],
        wait: Duration,
    ) -> Result<(), Failure> {
        let delivered = session.deliver(&self.from.email, to, content, wait).await;
        match &delivered {
            Ok(()) => self.idle.keep(session),
            Err(failure) if failure.cause == Cause::Connection => {}
            Err(failure) if failure.is_about_mail() => {
                if session.reset().await {
                    self.idle.keep(session);
                }
            }
            Err(_) => session.end().await,
        }
        delivered
    }
}

impl MailTransport for Smtp {
    fn send<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        let wait = self.server.patience.reply;
        self.send_now(id, message, wait).boxed()
    }

    fn send_first<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        let wait = self.server.patience.first_recipient;
        self.send_now(id, message, wait).boxed()
    }

    fn try_login(&self) -> BoxFuture<'_, Option<Result<(), Refusal>>> {
        Box::pin(async move {
            let failure = match self.server.open().await {
                Ok(session) => {
                    session.end().await;
                    return Some(Ok(()));
                }
                Err(failure) => failure,
            };
            let is_permanent = failure.code().is_some_and(|code| code >= 500);
            match verdict::verdict(&failure, self.from.email.as_ref()) {
                MailAnswer::Later {
                    obstacle,
                    reason: reply,
                } if is_permanent || obstacle != Obstacle::Connection => Some(Err(Refusal { obstacle, reply })),
                _ => None,
            }
        })
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(async move {
            match self.server.connect().await {
                Ok(session) => session.end().await,
                // A server that refuses a further session can be reached.
                Err(failure) if failure.code().is_some() => {}
                Err(failure) => return Err(failure.text),
            }
            Ok(())
        })
    }
}
