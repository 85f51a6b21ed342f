//! A mail server whose replies a test can choose.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// Answers nothing, and leaves the connection open.
pub const SILENCE: &str = "silence";
/// Closes the connection.
pub const HANG_UP: &str = "hang up";

#[derive(Default)]
pub struct Records {
    /// By the word with which a command begins. Without one, everything is accepted.
    replies: BTreeMap<&'static str, &'static str>,
    /// The same for one command only.
    pub next_replies: BTreeMap<&'static str, &'static str>,
    /// The replies above to `RCPT` and later commands are only for these recipients; `None` for all.
    pub chosen_recipients: Option<BTreeSet<String>>,
    /// Every line of the clients but those of mails.
    pub commands: Vec<String>,
    pub mails: Vec<String>,
    pub connections: usize,
}

#[derive(Clone)]
pub struct Server {
    pub address: SocketAddr,
    records: Arc<Mutex<Records>>,
}

impl Server {
    pub async fn start(replies: &[(&'static str, &'static str)]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let server = Self {
            address: listener.local_addr().expect("it is bound"),
            records: Arc::default(),
        };
        server.reply(replies);
        let accepting = server.clone();
        // Ends with the test's runtime.
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                accepting.look(|records| records.connections += 1);
                let server = accepting.clone();
                tokio::spawn(async move { server.serve(stream).await });
            }
        });
        server
    }

    /// Replaces the chosen replies.
    pub fn reply(&self, replies: &[(&'static str, &'static str)]) {
        self.look(|records| records.replies = replies.iter().copied().collect());
    }

    pub fn look<T>(&self, look: impl FnOnce(&mut Records) -> T) -> T {
        look(&mut self.records.lock().expect("no test panics here"))
    }

    /// How often a command was received.
    pub fn count(&self, word: &str) -> usize {
        let is_it = |line: &&String| line.starts_with(word);
        self.look(|records| records.commands.iter().filter(is_it).count())
    }

    async fn serve(&self, stream: TcpStream) -> Option<()> {
        let mut stream = BufReader::new(stream);
        self.answer(&mut stream, "CONNECT", "220 mail.example.org ESMTP")
            .await?;
        let mut is_chosen = true;
        loop {
            let line = read_line(&mut stream).await?;
            let word = line.split([' ', ':']).next().unwrap_or_default().to_uppercase();
            if word == "RCPT" {
                let to = line.split(['<', '>']).nth(1)?;
                is_chosen = self.look(|records| records.chosen_recipients.as_ref().is_none_or(|all| all.contains(to)));
            }
            self.look(|records| records.commands.push(line));
            let usual = match word.as_str() {
                "EHLO" => "250-mail.example.org\r\n250-8BITMIME\r\n250 AUTH PLAIN LOGIN",
                "AUTH" => "235 2.7.0 welcome",
                "DATA" => "354 go on",
                "QUIT" => "221 2.0.0 bye",
                _ => "250 2.0.0 fine",
            };
            let key = match word.as_str() {
                "RCPT" | "DATA" if !is_chosen => "",
                word => word,
            };
            if self.answer(&mut stream, key, usual).await? && word == "DATA" {
                let mut mail = String::new();
                loop {
                    match read_line(&mut stream).await? {
                        line if line == "." => break,
                        line => mail.push_str(&format!("{line}\n")),
                    }
                }
                let key = if is_chosen { "END" } else { "" };
                if self.answer(&mut stream, key, "250 2.0.0 accepted").await? {
                    self.look(|records| records.mails.push(mail));
                }
            }
        }
    }

    /// Returns whether the command was accepted. `None` ends the connection.
    async fn answer(&self, stream: &mut BufReader<TcpStream>, word: &str, usual: &str) -> Option<bool> {
        let chosen = self.look(|records| {
            let next = records.next_replies.remove(word);
            next.or_else(|| records.replies.get(word).copied())
        });
        match chosen {
            Some(SILENCE) => std::future::pending().await,
            Some(HANG_UP) => return None,
            _ => {}
        }
        let reply = format!("{}\r\n", chosen.unwrap_or(usual));
        stream.write_all(reply.as_bytes()).await.ok()?;
        Some(!reply.starts_with(['4', '5']))
    }
}

async fn read_line(stream: &mut BufReader<TcpStream>) -> Option<String> {
    let mut line = String::new();
    let count = stream.read_line(&mut line).await.ok()?;
    (count > 0).then(|| line.trim_end_matches(['\r', '\n']).to_owned())
}
