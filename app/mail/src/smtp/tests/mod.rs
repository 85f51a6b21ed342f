//! Mails through a server on loopback that answers as the tests want.

mod refusals;
mod server;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use catalogue::backend::BackendError;
use futures::FutureExt;
use futures::future::BoxFuture;

use self::server::{HANG_UP, SILENCE, Server};
use super::session::Secret;
use super::{Smtp, SmtpSettings};
use crate::{
    DueMails, Gate, Lane, MailAnswer, MailLimits, MailMetrics, MailSource, MailTransport, Message, NoMessage, Obstacle,
    serve_mails,
};

fn settings(url: &str) -> SmtpSettings<'_> {
    SmtpSettings {
        url,
        secret: None,
        from: "Old Theatre <tickets@example.org>",
        hello_name: None,
        ca: None,
    }
}

fn open(settings: SmtpSettings<'_>) -> Smtp {
    let opened = Smtp::new(settings);
    opened.unwrap_or_else(|(setting, why)| panic!("{setting}: {why}"))
}

fn message(to: &str) -> Message {
    Message {
        to: to.to_owned(),
        subject: "Your tickets".to_owned(),
        text: "Here they are.\n.\n.Enjoy\n".to_owned(),
        ..Message::default()
    }
}

#[test]
fn an_unsubscribe_link_is_a_header_on_one_line() {
    let written = |url: &str| {
        let message = Message {
            unsubscribe: Some(url.to_owned()),
            ..message("ann@example.org")
        };
        let from: lettre::message::Mailbox = "shop@example.org".parse().expect("a mailbox");
        let to: lettre::Address = message.to.parse().expect("an address");
        String::from_utf8(super::letter::write("id", &from, &to, &message).expect("a mail")).expect("ASCII")
    };
    let url = format!("https://shop.example/unsubscribe/{}", "x".repeat(64));
    let mail = written(&url);
    assert!(mail.contains(&format!("\r\nList-Unsubscribe: <{url}>\r\n")), "{mail}");
    assert!(mail.contains("\r\nList-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n"));
    for invalid in ["/unsubscribe/x", "https://shop.example/\r\nBcc: eve@example.org"] {
        assert!(!written(invalid).contains("List-Unsubscribe"), "{invalid}");
    }
}

fn exposed(metrics: &MailMetrics) -> String {
    let mut registry = prometheus_client::registry::Registry::default();
    metrics.register(&mut registry);
    let mut text = String::new();
    prometheus_client::encoding::text::encode(&mut text, &registry).expect("a string");
    text
}

/// Mails to `person0@example.org` and others, in memory.
#[derive(Clone, Default)]
struct Outbox {
    due: Arc<Mutex<BTreeSet<u32>>>,
    undeliverable: Arc<Mutex<BTreeSet<u32>>>,
    /// The number of commands with results. They are recorded only while this is not held.
    log: Arc<tokio::sync::Mutex<u128>>,
    retries_max: Option<usize>,
}

impl Outbox {
    fn due_count(&self) -> usize {
        self.due.lock().expect("no panic").len()
    }
}

impl MailSource for Outbox {
    type Id = u32;

    const LANE: Lane = Lane::Codes;

    fn group(&self) -> u16 {
        1
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&u32) -> bool) -> DueMails<u32> {
        let due = self.due.lock().expect("no panic");
        let wanted = due.iter().copied().filter(is_wanted);
        DueMails {
            ids: wanted.take(max).collect(),
            waiting: due.len(),
            applied: 0,
        }
    }

    fn is_due(&self, id: &u32) -> bool {
        self.due.lock().expect("no panic").contains(id)
    }

    fn retries_max(&self) -> usize {
        self.retries_max.unwrap_or(usize::MAX)
    }

    fn message(&self, id: u32) -> BoxFuture<'_, Result<Message, NoMessage>> {
        futures::future::ready(Ok(message(&format!("person{id}@example.org")))).boxed()
    }

    fn name(&self, id: &u32) -> String {
        id.to_string()
    }

    fn record(&self, finished: Vec<(u32, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        async move {
            *self.log.lock().await += 1;
            for (id, is_sent) in finished {
                self.due.lock().expect("no panic").remove(&id);
                if !is_sent {
                    self.undeliverable.lock().expect("no panic").insert(id);
                }
            }
            Ok(())
        }
        .boxed()
    }

    fn changed(&self, _: u64) -> BoxFuture<'_, ()> {
        futures::future::pending().boxed()
    }
}

/// With one connection, the mails finish one after the other, and each could have a log entry of its own.
#[tokio::test]
async fn the_results_of_consecutive_mails_share_commands() {
    let server = Server::start(&[]).await;
    let transport = open(settings(&format!("smtp://{}", server.address)));
    let outbox = Outbox::default();
    outbox.due.lock().expect("no panic").extend(0..24);
    let limits = MailLimits {
        connections: 1,
        per_minute: None,
    };
    let started = tokio::time::Instant::now();
    tokio::spawn(serve_mails(
        outbox.clone(),
        Arc::new(transport),
        Arc::new(Gate::new(limits)),
        "test".to_owned(),
        MailMetrics::default(),
    ));
    while outbox.due_count() > 0 {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(server.look(|records| records.mails.len()), 24);
    // The first result, one full command, and four a second, however slow the machine is.
    let commands_max = 2 + started.elapsed().as_millis() / 250;
    let commands = *outbox.log.lock().await;
    assert!(commands <= commands_max, "{commands} commands");
}

#[tokio::test]
async fn a_stop_leaves_no_sent_mail_for_the_next_leader() {
    let server = Server::start(&[]).await;
    let transport = open(settings(&format!("smtp://{}", server.address)));
    let outbox = Outbox::default();
    outbox.due.lock().expect("no panic").extend(0..200);
    let gate = Arc::new(Gate::new(MailLimits {
        connections: 1,
        per_minute: None,
    }));
    tokio::spawn(serve_mails(
        outbox.clone(),
        Arc::new(transport),
        gate.clone(),
        "test".to_owned(),
        MailMetrics::default(),
    ));
    while server.look(|records| records.mails.len()) < 3 {
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    gate.stop().await;
    let sent = server.look(|records| records.mails.len());
    assert_eq!(outbox.due_count(), 200 - sent);
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert_eq!(server.look(|records| records.mails.len()), sent);
}

/// One wrong password made every due mail undeliverable, without an alarm.
#[tokio::test]
async fn mails_wait_while_the_password_is_wrong_and_leave_when_it_is_corrected() {
    let server = Server::start(&[("AUTH", "535 5.7.8 Username and Password not accepted.")]).await;
    let url = format!("smtp://tickets@{}", server.address);
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), "wrong\n").expect("it can be written");
    let secret = Some(Secret::PasswordFile(file.path().to_owned()));
    let transport = open(SmtpSettings {
        secret,
        ..settings(&url)
    });
    let outbox = Outbox::default();
    outbox.due.lock().expect("no panic").extend(0..40);
    let metrics = MailMetrics::default();
    let (gate, origin) = (Arc::new(Gate::new(MailLimits::default())), "test".to_owned());
    let worker = serve_mails(outbox.clone(), Arc::new(transport), gate, origin, metrics.clone());
    let worker = tokio::spawn(worker);
    while server.count("AUTH") < 2 {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(outbox.due_count(), 40, "no mail is given up");
    let text = exposed(&metrics);
    assert!(
        text.contains("mails_blocked{group=\"1\",cause=\"login\"} 40\n"),
        "{text}"
    );
    assert_eq!(server.count("AUTH"), 2, "only one mail at a time is tried");

    std::fs::write(file.path(), "right\n").expect("it can be written");
    // Sending goes on while the first results are not recorded.
    let slow_log = outbox.log.lock().await;
    server.reply(&[]);
    while server.look(|records| records.mails.len()) < 40 {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    drop(slow_log);
    assert!(server.look(|records| records.connections) <= 2 + 14);
    while outbox.due_count() > 0 {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(server.look(|records| records.mails.len()), 40);
    assert!(outbox.undeliverable.lock().expect("no panic").is_empty());
    // "\0tickets\0right" in Base64.
    assert_eq!(
        server.count("AUTH PLAIN AHRpY2tldHMAcmlnaHQ="),
        server.count("AUTH") - 2
    );
    worker.abort();
    let _ = worker.await;
    let text = exposed(&metrics);
    assert!(!text.contains("mails_blocked{"), "another node leads: {text}");
}

#[tokio::test]
async fn a_mail_is_given_up_only_if_its_recipient_does_not_exist() {
    let server = Server::start(&[]).await;
    let url = format!("smtp://{}", server.address);
    let mut transport = open(settings(&url));
    let patience = &mut transport.server.patience;
    patience.greet = Duration::from_secs(2);
    patience.reply = Duration::from_secs(2);
    patience.accept = Duration::from_secs(2);
    let cases = [
        (
            "CONNECT",
            "554 5.7.1 no service for this address",
            Some(Obstacle::Connection),
        ),
        ("CONNECT", SILENCE, Some(Obstacle::Connection)),
        (
            "EHLO",
            "421 4.7.0 Try again later, closing connection. (EHLO)",
            Some(Obstacle::Connection),
        ),
        (
            "MAIL",
            "550 5.7.60 not permitted to send as this sender",
            Some(Obstacle::Sender),
        ),
        ("MAIL", HANG_UP, Some(Obstacle::Connection)),
        ("RCPT", "554 5.7.1 Relay access denied", Some(Obstacle::Refused)),
        ("RCPT", "452 4.2.2 mailbox full", Some(Obstacle::Recipient)),
        ("RCPT", SILENCE, Some(Obstacle::Connection)),
        ("RCPT", "550 5.1.1 no such mailbox", None),
        (
            "END",
            "554 Message rejected: Email address is not verified.",
            Some(Obstacle::Refused),
        ),
        ("END", SILENCE, Some(Obstacle::Connection)),
    ];
    for (command, reply, expected) in cases {
        server.reply(&[(command, reply)]);
        let answer = transport.send("1", &message("ann@example.org")).await;
        let obstacle = match &answer {
            MailAnswer::Later { obstacle, .. } | MailAnswer::Refused { obstacle, .. } => Some(*obstacle),
            MailAnswer::Undeliverable { .. } => None,
            MailAnswer::Sent => panic!("{command} {reply}: not accepted"),
        };
        assert_eq!(obstacle, expected, "{command} {reply}: {answer:?}");
    }
    server.reply(&[]);
    assert_eq!(transport.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
}

#[tokio::test]
async fn user_and_password_are_decoded_and_the_greeting_is_a_host_name() {
    let server = Server::start(&[]).await;
    let url = format!("smtp://user%40example.org:p%40ss@{}", server.address);
    let transport = open(settings(&url));
    assert_eq!(transport.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
    // "\0user@example.org\0p@ss" in Base64.
    assert_eq!(server.count("AUTH PLAIN AHVzZXJAZXhhbXBsZS5vcmcAcEBzcw=="), 1);
    assert_eq!(server.count("EHLO example.org"), 1);

    let named = open(SmtpSettings {
        hello_name: Some("shop.example.org"),
        ..settings(&url)
    });
    assert_eq!(named.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
    assert_eq!(server.count("EHLO shop.example.org"), 1);
    // The first releases took the name from the path.
    let url = format!("smtp://{}/box.example.org", server.address);
    let named = open(settings(&url));
    assert_eq!(named.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
    assert_eq!(server.count("EHLO box.example.org"), 1);
}

#[tokio::test]
async fn a_session_is_used_for_several_mails_until_the_server_ends_it() {
    let server = Server::start(&[]).await;
    let url = format!("smtp://{}", server.address);
    let transport = open(settings(&url));
    for _ in 0..3 {
        assert_eq!(transport.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
    }
    assert_eq!(server.look(|records| records.connections), 1);
    let mail = server.look(|records| records.mails[0].clone());
    assert!(mail.contains("are.\n..\n..Enjoy\n"), "dots are doubled: {mail}");
    // A mail that finds its session ended is sent in a new one.
    for (number, reply) in [
        (2, "421 4.7.0 too many mails in this session"),
        (3, HANG_UP),
        // Amazon SES, after ten idle seconds.
        (4, "451 4.4.2 Timeout waiting for data from client."),
        (5, "554 too many mails in this session"),
    ] {
        server.look(|records| records.next_replies.insert("MAIL", reply));
        assert_eq!(transport.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
        assert_eq!(server.look(|records| records.connections), number);
    }
    assert_eq!(server.count("DATA"), 7, "no mail is sent twice");
    // The server may have accepted a mail whose last reply is missing, so that is left to the worker.
    server.look(|records| records.next_replies.insert("END", HANG_UP));
    let answer = transport.send("1", &message("ann@example.org")).await;
    assert!(matches!(answer, MailAnswer::Refused { .. }), "{answer:?}");
    assert_eq!(server.count("DATA"), 8);
}

#[tokio::test]
async fn an_access_token_replaces_the_password() {
    let server = Server::start(&[("EHLO", "250-mail.example.org\r\n250 AUTH LOGIN XOAUTH2")]).await;
    let url = format!("smtp://tickets@{}", server.address);
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), "token\n").expect("it can be written");
    let secret = Some(Secret::TokenFile(file.path().to_owned()));
    let transport = open(SmtpSettings {
        secret,
        ..settings(&url)
    });
    assert_eq!(transport.send("1", &message("ann@example.org")).await, MailAnswer::Sent);
    // "user=tickets\x01auth=Bearer token\x01\x01" in Base64.
    assert_eq!(
        server.count("AUTH XOAUTH2 dXNlcj10aWNrZXRzAWF1dGg9QmVhcmVyIHRva2VuAQE="),
        1
    );
}
