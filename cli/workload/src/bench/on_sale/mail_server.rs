//! An SMTP server that stands for a mail provider and for the people's mailboxes. It keeps only what a person waits
//! for.

use std::collections::{HashMap, HashSet, VecDeque};
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::room::TIMEOUT;
use crate::bench::harness::Error;

/// Time from the end of an email until it is accepted.
const DELAY: Duration = Duration::from_millis(100);
const UNREAD_CODES_MAX: usize = 20;

/// Stops when it is dropped.
pub struct MailServer {
    pub address: SocketAddr,
    mailboxes: Arc<Mutex<Mailboxes>>,
    listener: JoinSet<()>,
}

#[derive(Default)]
pub struct Mailboxes {
    /// By address: the people who wait for a sign-in code.
    awaiting_code: HashMap<String, (oneshot::Sender<String>, Instant)>,
    /// How long each of them has waited.
    pub code_waits_s: Vec<f32>,
    /// The latest codes for which no simulated person has waited, with their addresses; the newest first.
    pub unread_codes: VecDeque<(String, String)>,
    /// The provider needs this much longer for each email.
    pub slowness: Duration,
    /// Addresses of the buyers whose tickets have not arrived.
    pub awaiting_tickets: HashSet<String>,
    /// Accepted emails with a code, including those that are never read.
    pub codes: u64,
    /// Accepted emails with a PDF file.
    pub tickets: u64,
}

impl MailServer {
    pub async fn start() -> io::Result<Self> {
        let socket = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let mut server = Self {
            address: socket.local_addr()?,
            mailboxes: Arc::default(),
            listener: JoinSet::new(),
        };
        let mailboxes = server.mailboxes.clone();
        server.listener.spawn(async move {
            let error = loop {
                match socket.accept().await {
                    // A session ends with its connection, and the node repeats an email whose session has failed.
                    Ok((stream, _)) => drop(tokio::spawn(serve(stream, mailboxes.clone()))),
                    Err(error) => break error,
                }
            };
            tracing::error!(%error, "the mail server accepts no more connections");
        });
        Ok(server)
    }

    /// The next sign-in code for this address. Call it before the code is requested.
    pub fn next_code(&self, address: &str) -> impl Future<Output = Result<String, Error>> + use<> {
        let (sender, code) = oneshot::channel();
        self.mailboxes()
            .awaiting_code
            .insert(address.to_owned(), (sender, Instant::now()));
        async {
            let code = tokio::time::timeout(TIMEOUT, code).await.ok().and_then(Result::ok);
            code.ok_or_else(|| Error::missing("a sign-in code"))
        }
    }

    pub fn mailboxes(&self) -> MutexGuard<'_, Mailboxes> {
        lock(&self.mailboxes)
    }
}

fn lock(mailboxes: &Mutex<Mailboxes>) -> MutexGuard<'_, Mailboxes> {
    mailboxes.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn serve(stream: TcpStream, mailboxes: Arc<Mutex<Mailboxes>>) -> io::Result<()> {
    let mut stream = BufReader::new(stream);
    stream.write_all(b"220 localhost\r\n").await?;
    let mut recipient = String::new();
    loop {
        let command = read_through(&mut stream, "\r\n").await?;
        match command.get(..4) {
            Some("QUIT") => return stream.write_all(b"221 Bye\r\n").await,
            Some("RCPT") => recipient = command.split(['<', '>']).nth(1).unwrap_or("").into(),
            Some("DATA") => {
                stream.write_all(b"354 Continue\r\n").await?;
                let email = read_through(&mut stream, "\r\n.\r\n").await?;
                let slowness = lock(&mailboxes).slowness;
                tokio::time::sleep(DELAY + slowness).await;
                lock(&mailboxes).deliver(&recipient, &email);
            }
            _ => {}
        }
        stream.write_all(b"250 OK\r\n").await?;
    }
}

async fn read_through(stream: &mut BufReader<TcpStream>, end: &str) -> io::Result<String> {
    let mut text = String::new();
    while !text.ends_with(end) {
        if stream.read_line(&mut text).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    }
    Ok(text)
}

impl Mailboxes {
    fn deliver(&mut self, recipient: &str, email: &str) {
        // The subject begins with the code.
        let subject = email.lines().find_map(|it| it.strip_prefix("Subject: "));
        let code = subject.and_then(|subject| subject.split(' ').next());
        if let Some(code) = code.filter(|word| word.parse::<u64>().is_ok()) {
            self.codes += 1;
            if let Some((person, since)) = self.awaiting_code.remove(recipient) {
                self.code_waits_s.push(since.elapsed().as_secs_f32());
                // This fails if the person has left.
                let _ = person.send(code.to_owned());
            } else {
                let unread = (recipient.to_owned(), code.to_owned());
                self.unread_codes.push_front(unread);
                self.unread_codes.truncate(UNREAD_CODES_MAX);
            }
        } else {
            // The confirmation of a protected event has no tickets yet.
            self.tickets += u64::from(email.contains("Content-Type: application/pdf"));
            self.awaiting_tickets.remove(recipient);
        }
    }
}
