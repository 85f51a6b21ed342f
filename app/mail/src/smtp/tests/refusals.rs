//! Refusals of some recipients, and of all mails.

use std::sync::Arc;
use std::time::Duration;

use super::server::{HANG_UP, SILENCE, Server};
use super::{Outbox, Smtp, exposed, message, open, settings};
use crate::{Gate, MailAnswer, MailLimits, MailMetrics, MailTransport, serve_mails};

/// Starts a worker for `count` mails, which ends with the test's runtime.
fn start_worker(server: &Server, count: u32) -> (Outbox, Arc<Gate>, MailMetrics) {
    let transport = open(settings(&format!("smtp://{}", server.address)));
    start_worker_with(transport, Outbox::default(), count)
}

fn start_worker_with(transport: Smtp, outbox: Outbox, count: u32) -> (Outbox, Arc<Gate>, MailMetrics) {
    let (transport, metrics) = (Arc::new(transport), MailMetrics::default());
    outbox.due.lock().expect("no panic").extend(0..count);
    let gate = Arc::new(Gate::new(MailLimits::default()));
    let origin = "test".to_owned();
    tokio::spawn(serve_mails(
        outbox.clone(),
        transport,
        gate.clone(),
        origin,
        metrics.clone(),
    ));
    (outbox, gate, metrics)
}

/// Waits until `holds`. The gate must never close meanwhile.
async fn until(gate: &Gate, holds: impl Fn() -> bool) {
    while !holds() {
        assert_eq!(gate.obstacle(), None);
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

fn is_blocked(metrics: &MailMetrics, cause: &str, count: u32) -> bool {
    let line = format!("mails_blocked{{group=\"1\",cause=\"{cause}\"}} {count}\n");
    exposed(metrics).contains(&line)
}

/// Ten sign-in codes for addresses that Amazon SES refuses paused all mails. They were then tried first, and kept the
/// gate closed until they expired.
#[tokio::test]
async fn refused_recipients_hold_up_no_other_mail_whatever_the_step_and_the_reply() {
    for refusal in [
        ("END", "554 Transaction failed: Domain contains illegal character"),
        ("END", "454 4.7.0 try again later"),
        ("END", HANG_UP),
        ("DATA", "554 5.5.1 no valid recipients"),
        ("RCPT", "501 cannot parse the address"),
        ("RCPT", "451 4.3.0 Temporary lookup failure"),
        ("RCPT", "421 4.7.0 too many errors"),
        ("RCPT", "530 5.7.0 not for this recipient"),
        ("RCPT", "553 5.1.8 sender not allowed for this recipient"),
        ("RCPT", HANG_UP),
    ] {
        let server = Server::start(&[refusal]).await;
        let bad = (0..40).map(|id| format!("person{id}@example.org"));
        server.look(|records| records.chosen_recipients = Some(bad.collect()));
        let (outbox, gate, _) = start_worker(&server, 41);
        until(&gate, || outbox.due_count() == 40).await;
        assert!(!outbox.due.lock().expect("no panic").contains(&40));
        assert_eq!(server.look(|records| records.mails.len()), 1, "{refusal:?}");
    }
}

#[tokio::test]
async fn a_server_that_refuses_everything_raises_its_alert_and_no_mail_is_lost() {
    for (reply, cause) in [
        ("554 Message rejected: Email address is not verified.", "refused"),
        ("454 Throttling failure: Daily message quota exceeded.", "connection"),
    ] {
        let server = Server::start(&[("END", reply)]).await;
        let (outbox, gate, metrics) = start_worker(&server, 40);
        until(&gate, || is_blocked(&metrics, cause, 40)).await;
        assert_eq!(outbox.due_count(), 40);
        assert!(gate.is_refusing());
        until(&gate, || exposed(&metrics).contains("mails_refused_in_a_row 40\n")).await;
        let connections = server.look(|records| records.connections);
        assert!(connections <= 14, "a refusal does not end its session");

        server.reply(&[]);
        until(&gate, || outbox.due_count() == 0).await;
        assert_eq!(server.look(|records| records.mails.len()), 40);
        assert!(outbox.undeliverable.lock().expect("no panic").is_empty());
    }
}

/// Thirty addresses on which the server stalled held all connections, and delayed a sign-in code by a minute.
#[tokio::test]
async fn recipients_on_which_the_server_stalls_hold_up_no_other_mail() {
    let server = Server::start(&[("RCPT", SILENCE)]).await;
    let bad = (0..30).map(|id| format!("person{id}@example.org"));
    server.look(|records| records.chosen_recipients = Some(bad.collect()));
    let mut transport = open(settings(&format!("smtp://{}", server.address)));
    let patience = &mut transport.server.patience;
    patience.first_recipient = Duration::from_millis(300);
    patience.reply = Duration::from_hours(1);
    let (outbox, gate, _) = start_worker_with(transport, Outbox::default(), 31);
    until(&gate, || outbox.due_count() == 30).await;
    assert!(!outbox.due.lock().expect("no panic").contains(&30));
    assert!(outbox.undeliverable.lock().expect("no panic").is_empty());
}

/// Refused sign-in codes counted as a queue, so that 121 of them stopped every sign-in while the server was idle.
#[tokio::test]
async fn refused_mails_beyond_the_limit_of_their_source_are_given_up() {
    let server = Server::start(&[("RCPT", "450 4.1.2 Domain not found")]).await;
    let bad = (0..40).map(|id| format!("person{id}@example.org"));
    server.look(|records| records.chosen_recipients = Some(bad.collect()));
    let transport = open(settings(&format!("smtp://{}", server.address)));
    let outbox = Outbox {
        retries_max: Some(10),
        ..Outbox::default()
    };
    let (outbox, gate, _) = start_worker_with(transport, outbox, 41);
    until(&gate, || outbox.due_count() == 10).await;
    assert_eq!(outbox.undeliverable.lock().expect("no panic").len(), 30);
    assert_eq!(server.look(|records| records.mails.len()), 1);
}

/// The cause `connection` pages an operator.
#[tokio::test]
async fn a_single_refusal_is_not_reported_as_a_failure_of_the_server() {
    let server = Server::start(&[("RCPT", "451 4.3.0 Temporary lookup failure")]).await;
    let (_, gate, metrics) = start_worker(&server, 1);
    until(&gate, || is_blocked(&metrics, "refused", 1)).await;
    assert!(is_blocked(&metrics, "connection", 0));
}

#[tokio::test]
async fn a_refused_parameter_that_only_this_recipient_needs_is_not_a_refused_sender() {
    let server = Server::start(&[
        ("EHLO", "250-mail.example.org\r\n250-8BITMIME\r\n250 SMTPUTF8"),
        ("MAIL", "555 5.5.4 unsupported option"),
    ])
    .await;
    let transport = open(settings(&format!("smtp://{}", server.address)));
    let answer = transport.send("1", &message("jürgen@example.org")).await;
    assert!(matches!(answer, MailAnswer::Refused { .. }), "{answer:?}");
    let answer = transport.send("2", &message("ann@example.org")).await;
    assert!(matches!(answer, MailAnswer::Later { .. }), "{answer:?}");
}
