//! A session with a mail server, step by step, so that it is known in which step a mail was refused. Replies mean
//! different things in different steps: after `AUTH` a 5xx is about the login, after `RCPT TO` often about the
//! recipient.

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Auth, Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use tokio::time::timeout;

use super::address::{Encryption, ServerAddress};

/// Longest wait for a reply on which no mail depends.
const CLEAN_UP_MAX: Duration = Duration::from_secs(5);

/// Longest waits. RFC 5321 §4.5.3.2 asks for five minutes for each reply and ten for the last one, which is too long
/// for a code that somebody waits for. The last wait is the longest, because a mail whose last reply is lost is sent
/// twice.
#[derive(Clone, Copy, Debug)]
pub(super) struct Patience {
    /// For each of the server's IP addresses.
    pub connect: Duration,
    /// For TLS and the greetings together.
    pub greet: Duration,
    pub reply: Duration,
    pub accept: Duration,
    /// For the reply to `RCPT TO` in a mail's first try. A server can stall on it while it looks up the recipient's
    /// domain.
    pub first_recipient: Duration,
}

impl Default for Patience {
    fn default() -> Self {
        Self {
            connect: Duration::from_secs(15),
            greet: Duration::from_secs(60),
            reply: Duration::from_secs(60),
            accept: Duration::from_secs(300),
            first_recipient: Duration::from_secs(3),
        }
    }
}

/// A part of the session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// The connection, TLS from the start, the server's greeting and `EHLO`.
    Connect,
    StartTls,
    Login,
    /// `MAIL FROM`.
    Sender,
    /// `RCPT TO`.
    Recipient,
    /// `DATA` and the mail itself.
    Content,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// The server's reply has this code.
    Reply(u16),
    /// No connection, no valid certificate, no reply in time.
    Connection,
    /// The server does not offer what the next step needs, or a file cannot be read.
    Impossible,
}

/// Why a step failed.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub step: Step,
    pub cause: Cause,
    /// The text of the reply, or the reason why there is none.
    pub text: String,
}

impl Failure {
    fn new(step: Step, error: &Error) -> Self {
        // The innermost error is the text of the reply, or the reason without the library's own words.
        let mut innermost: &dyn std::error::Error = error;
        while let Some(source) = innermost.source() {
            innermost = source;
        }
        let text = innermost.to_string();
        let cause = match error.status() {
            Some(code) => Cause::Reply(code.into()),
            None if error.is_client() => Cause::Impossible,
            None => Cause::Connection,
        };
        Self { step, cause, text }
    }

    fn impossible(step: Step, text: impl Into<String>) -> Self {
        let (cause, text) = (Cause::Impossible, text.into());
        Self { step, cause, text }
    }

    /// Whether the recipient or the content can have caused it.
    pub(super) fn is_about_mail(&self) -> bool {
        matches!(self.step, Step::Recipient | Step::Content)
    }

    /// The code of the server's reply.
    pub(super) fn code(&self) -> Option<u16> {
        match self.cause {
            Cause::Reply(code) => Some(code),
            _ => None,
        }
    }

    /// The enhanced code with which the text begins (RFC 3463), as in `5.1.1`.
    pub(super) fn enhanced(&self) -> Option<&str> {
        let word = self.text.split_whitespace().next()?;
        let is_number = |part: &str| (1..=3).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_digit());
        let parts: Vec<&str> = word.split('.').collect();
        (self.code().is_some() && parts.len() == 3 && parts.iter().all(|part| is_number(part))).then_some(word)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.code() {
            Some(code) => write!(f, "{code} {}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

/// Proves who the sender is. The files are read for each login, so a corrected password needs no restart.
#[derive(Clone)]
pub enum Secret {
    Password(String),
    PasswordFile(PathBuf),
    /// An OAuth 2 access token, which another program renews.
    TokenFile(PathBuf),
}

#[derive(Clone)]
pub(super) struct Login {
    pub user: String,
    pub secret: Secret,
}

impl Login {
    fn credentials(&self) -> Result<(Credentials, &'static [Mechanism]), Failure> {
        let read = |path: &PathBuf| {
            let text = std::fs::read_to_string(path);
            let text = text.map(|text| text.trim().to_owned());
            text.map_err(|error| Failure::impossible(Step::Login, format!("{}: {error}", path.display())))
        };
        let (secret, mechanisms): (String, &[Mechanism]) = match &self.secret {
            Secret::Password(password) => (password.clone(), &[Mechanism::Plain, Mechanism::Login]),
            Secret::PasswordFile(path) => (read(path)?, &[Mechanism::Plain, Mechanism::Login]),
            Secret::TokenFile(path) => (read(path)?, &[Mechanism::Xoauth2]),
        };
        Ok((Credentials::new(self.user.clone(), secret), mechanisms))
    }
}

/// Opens sessions.
pub(super) struct Server {
    pub address: ServerAddress,
    pub login: Option<Login>,
    /// The name with which this node introduces itself.
    pub hello_name: String,
    pub tls: TlsParameters,
    pub patience: Patience,
}

pub(super) struct Session {
    connection: AsyncSmtpConnection,
    patience: Patience,
}

impl Server {
    /// Connects and encrypts.
    pub(super) async fn connect(&self) -> Result<Session, Failure> {
        let ServerAddress {
            host, port, encryption, ..
        } = &self.address;
        let hello = ClientId::Domain(self.hello_name.clone());
        let tls = (*encryption == Encryption::Immediate).then(|| self.tls.clone());
        let patience = self.patience;
        let connecting =
            AsyncSmtpConnection::connect_tokio1((host.as_str(), *port), Some(patience.connect), &hello, tls, None);
        let connection = within(patience.greet, Step::Connect, connecting).await?;
        let mut session = Session { connection, patience };
        let needs_tls = match encryption {
            Encryption::Immediate => false,
            Encryption::Required => true,
            Encryption::Offered => session.connection.can_starttls(),
            Encryption::ForLogin => {
                self.login.is_some()
                    && session.connection.can_starttls()
                    && !session.offers(&[Mechanism::Plain, Mechanism::Login, Mechanism::Xoauth2])
            }
        };
        if needs_tls {
            let starting = session.connection.starttls(self.tls.clone(), &hello);
            within(patience.greet, Step::StartTls, starting).await?;
        }
        Ok(session)
    }

    /// Connects, encrypts and logs in.
    pub(super) async fn open(&self) -> Result<Session, Failure> {
        let mut session = self.connect().await?;
        if let Some(login) = &self.login {
            session.log_in(login).await?;
        }
        Ok(session)
    }
}

impl Session {
    fn offers(&self, mechanisms: &[Mechanism]) -> bool {
        let server = self.connection.server_info();
        server.get_auth_mechanism(mechanisms).is_some()
    }

    pub(super) fn is_encrypted(&self) -> bool {
        self.connection.is_encrypted()
    }

    pub(super) async fn log_in(&mut self, login: &Login) -> Result<(), Failure> {
        let (credentials, mechanisms) = login.credentials()?;
        if !self.offers(mechanisms) {
            let names = mechanisms.iter().map(ToString::to_string);
            let names: Vec<String> = names.collect();
            let text = format!("the mail server does not offer {}", names.join(" or "));
            return Err(Failure::impossible(Step::Login, text));
        }
        let reply = self.patience.reply;
        if mechanisms != [Mechanism::Xoauth2] {
            let login = self.connection.auth(mechanisms, &credentials);
            return within(reply, Step::Login, login).await.map(drop);
        }
        let command = Auth::new(Mechanism::Xoauth2, credentials, None);
        let command = command.map_err(|error| Failure::new(Step::Login, &error))?;
        let answer = self.command(Step::Login, command).await?;
        if answer.has_code(334) {
            // The token was refused. The reply with the reason follows an empty line.
            self.command(Step::Login, "\r\n").await?;
        }
        Ok(())
    }

    async fn command(&mut self, step: Step, command: impl fmt::Display) -> Result<Response, Failure> {
        let answer = self.connection.command(command);
        within(self.patience.reply, step, answer).await
    }

    /// Sends a mail to one recipient, and waits at most `recipient_wait` for the reply about it. After an error, the
    /// session can only be reset or ended.
    pub(super) async fn deliver(
        &mut self,
        from: &Address,
        to: &Address,
        content: &[u8],
        recipient_wait: Duration,
    ) -> Result<(), Failure> {
        let mut parameters = Vec::new();
        let is_ascii = |address: &Address| AsRef::<str>::as_ref(address).is_ascii();
        if !is_ascii(from) || !is_ascii(to) {
            let server = self.connection.server_info();
            if !server.supports_feature(Extension::SmtpUtfEight) {
                let text = "the mail server does not support letters such as ü before the @ (SMTPUTF8)";
                let step = if is_ascii(from) { Step::Recipient } else { Step::Sender };
                return Err(Failure::impossible(step, text));
            }
            parameters.push(MailParameter::SmtpUtfEight);
        }
        if !content.is_ascii() {
            // Every server with SMTPUTF8 supports it (RFC 6531 §3.1).
            parameters.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }
        let sender = Mail::new(Some(from.clone()), parameters);
        self.command(Step::Sender, sender).await?;
        let recipient = self.connection.command(Rcpt::new(to.clone(), Vec::new()));
        within(recipient_wait, Step::Recipient, recipient).await?;
        self.command(Step::Content, Data).await?;
        let accepted = self.connection.message(content);
        within(self.patience.accept, Step::Content, accepted).await.map(drop)
    }

    /// Abandons a mail that was refused. Returns whether the session can be used for the next one.
    pub(super) async fn reset(&mut self) -> bool {
        let reset = timeout(CLEAN_UP_MAX, self.connection.command(Rset)).await;
        reset.is_ok_and(|reply| reply.is_ok())
    }

    /// Says goodbye. Mail servers log clients that simply disappear.
    pub(super) async fn end(mut self) {
        let _ = timeout(CLEAN_UP_MAX, self.connection.quit()).await;
    }
}

async fn within<T>(
    patience: Duration,
    step: Step,
    exchange: impl Future<Output = Result<T, Error>>,
) -> Result<T, Failure> {
    match timeout(patience, exchange).await {
        Ok(result) => result.map_err(|error| Failure::new(step, &error)),
        Err(_) => {
            let text = format!("no answer within {} s", patience.as_secs_f32());
            let cause = Cause::Connection;
            Err(Failure { step, cause, text })
        }
    }
}
