//! Classification of SMTP failures into permanent and temporary ones.
//!
//! Only a refusal that is certainly about the recipient ends a mail. Everything else can be removed by somebody (a
//! wrong password, an unverified sender, a used-up quota, a filter), so the mail stays due. The step decides whether
//! other mails have to wait: no reply does, because providers use the same codes for a bad address and for a quota.
//!
//! The codes are those of RFC 5321 §4.2.3, RFC 3463 with IANA's registry, and RFC 4954 §6. The replies in the tests are
//! documented by the providers.

use super::session::{Cause, Failure, Step};
use crate::{MailAnswer, Obstacle};

/// Enhanced codes of a permanent refusal that are only about the recipient's address: no such mailbox, no such domain,
/// invalid syntax, moved, a domain without mail. Others of the same group have second meanings at large providers:
/// 5.1.90 is a quota, 5.2.1 also a rate, 5.2.252 a wrong sender.
const NO_SUCH_RECIPIENT: [&str; 5] = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10"];

/// Texts of mail servers without enhanced codes, whose 550 alone can also mean that the sender has not logged in.
const NO_SUCH_RECIPIENT_TEXTS: [&str; 6] = [
    "no such user",
    "user unknown",
    "unknown user",
    "no such mailbox",
    "mailbox not found",
    "unrouteable address",
];

/// What becomes of a mail to `recipient` after this failure.
pub(super) fn verdict(failure: &Failure, recipient: &str) -> MailAnswer {
    let reason = without_addresses(failure, recipient);
    let obstacle = obstacle(failure);
    if !failure.is_about_mail() {
        MailAnswer::Later { obstacle, reason }
    } else if is_no_such_recipient(failure) {
        MailAnswer::Undeliverable { reason }
    } else {
        MailAnswer::Refused { obstacle, reason }
    }
}

fn is_no_such_recipient(failure: &Failure) -> bool {
    if failure.code().is_none_or(|code| code < 500) {
        return false;
    }
    match failure.enhanced() {
        Some(code) => NO_SUCH_RECIPIENT.contains(&code),
        None => {
            let text = failure.text.to_lowercase();
            let mut known = NO_SUCH_RECIPIENT_TEXTS.iter();
            failure.code() == Some(550)
                && failure.step == Step::Recipient
                // Some servers verify the sender's address only now, with the same words.
                && !text.contains("sender")
                && known.any(|known| text.contains(known))
        }
    }
}

fn obstacle(failure: &Failure) -> Obstacle {
    let subject = failure.enhanced().and_then(|code| code.split_once('.'));
    let subject = subject.map_or("", |(_, subject)| subject);
    match (failure.step, failure.cause) {
        (Step::Login, _) | (_, Cause::Reply(530 | 535 | 538)) => Obstacle::Login,
        (Step::Connect | Step::StartTls, _) | (_, Cause::Connection) => Obstacle::Connection,
        (_, Cause::Reply(code)) if is_too_fast(code, subject) => Obstacle::Connection,
        (Step::Sender, _) => Obstacle::Sender,
        // Some servers judge the sender only when they know the recipient.
        _ if matches!(subject, "1.7" | "1.8") => Obstacle::Sender,
        (Step::Recipient, Cause::Impossible) => Obstacle::Recipient,
        // 450 is a mailbox that is busy, or a server that accepts unknown senders at the second try.
        (Step::Recipient, Cause::Reply(450)) if subject.is_empty() => Obstacle::Recipient,
        (Step::Recipient, _) if is_about_mailbox(subject) => Obstacle::Recipient,
        _ => Obstacle::Refused,
    }
}

/// Whether the server has no time, or limits connections or mails per second.
fn is_too_fast(code: u16, subject: &str) -> bool {
    matches!(code, 421 | 432 | 454) || (code < 500 && (subject.starts_with("3.") || subject.starts_with("4.")))
}

fn is_about_mailbox(subject: &str) -> bool {
    subject.starts_with("2.") || matches!(subject, "1.1" | "1.2" | "1.3" | "1.4" | "1.6" | "1.10")
}

/// The reply without the recipient's address, because reasons are logged.
fn without_addresses(failure: &Failure, recipient: &str) -> String {
    const LETTERS_MAX: usize = 300;
    let text = failure.to_string();
    if !failure.is_about_mail() {
        return text.chars().take(LETTERS_MAX).collect();
    }
    let local = recipient.split('@').next().unwrap_or_default();
    let is_personal = |word: &str| {
        let word = word.trim_matches(|letter: char| !letter.is_alphanumeric());
        word.contains('@') || word.eq_ignore_ascii_case(local)
    };
    let words = text.split_whitespace();
    let words = words.map(|word| if is_personal(word) { "..." } else { word });
    let text = words.collect::<Vec<_>>().join(" ");
    text.chars().take(LETTERS_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(step: Step, code: u16, text: &str) -> MailAnswer {
        let failure = Failure {
            step,
            cause: Cause::Reply(code),
            text: text.to_owned(),
        };
        verdict(&failure, "ann@example.org")
    }

    #[test]
    fn only_a_refusal_that_is_certainly_about_the_recipient_ends_a_mail() {
        for (step, code, text) in [
            (
                Step::Recipient,
                550,
                "5.1.1 The email account that you tried to reach does not exist",
            ),
            (
                Step::Recipient,
                553,
                "5.1.2 We weren't able to find the recipient domain",
            ),
            (
                Step::Recipient,
                553,
                "5.1.3 The recipient address is not a valid RFC 5321 address",
            ),
            (
                Step::Recipient,
                550,
                "5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found",
            ),
            (Step::Recipient, 550, "No such user here"),
            (Step::Recipient, 550, "Unrouteable address"),
            (Step::Content, 550, "5.1.1 <ann@example.org>: user unknown"),
        ] {
            let answer = after(step, code, text);
            assert!(matches!(answer, MailAnswer::Undeliverable { .. }), "{text}: {answer:?}");
        }
    }

    #[test]
    fn everything_about_login_sender_policy_quota_and_rate_keeps_a_mail_due() {
        use Obstacle::{Connection, Login, Recipient, Refused, Sender};
        for (step, code, text, expected) in [
            // Google.
            (
                Step::Connect,
                421,
                "4.7.0 Try again later, closing connection. (EHLO)",
                Connection,
            ),
            (
                Step::Connect,
                501,
                "5.5.4 HELO/EHLO argument invalid, closing connection.",
                Connection,
            ),
            (Step::Login, 535, "5.7.8 Username and Password not accepted.", Login),
            (Step::Login, 534, "5.7.9 Application-specific password required.", Login),
            (
                Step::Login,
                454,
                "4.7.0 Cannot authenticate due to temporary system problem.",
                Login,
            ),
            (Step::Sender, 530, "5.7.0 Must issue a STARTTLS command first.", Login),
            (
                Step::Sender,
                553,
                "5.1.7 The sender address is not a valid RFC 5321 address.",
                Sender,
            ),
            (
                Step::Recipient,
                550,
                "5.4.5 Daily user sending limit exceeded.",
                Refused,
            ),
            (Step::Recipient, 550, "5.7.0 Mail relay denied.", Refused),
            (
                Step::Recipient,
                450,
                "4.2.1 The user is receiving mail too quickly.",
                Recipient,
            ),
            (
                Step::Recipient,
                550,
                "5.2.1 The user is receiving mail at a rate that prevents more",
                Recipient,
            ),
            (
                Step::Content,
                552,
                "5.2.3 Your message exceeded Google's message size limits.",
                Refused,
            ),
            (
                Step::Content,
                421,
                "4.7.0 Our system has detected an unusual rate of mail",
                Connection,
            ),
            // Microsoft 365.
            (
                Step::Login,
                550,
                "5.7.30 Basic authentication is not supported for Client Submission.",
                Login,
            ),
            (
                Step::Login,
                535,
                "5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled",
                Login,
            ),
            (
                Step::Sender,
                530,
                "5.7.57 Client not authenticated to send mail.",
                Login,
            ),
            (
                Step::Recipient,
                550,
                "5.1.90 Your message can't be sent because you've reached your daily limit",
                Refused,
            ),
            (Step::Recipient, 550, "5.1.8 Access denied, bad outbound sender", Sender),
            (
                Step::Content,
                554,
                "5.2.252 SendAsDenied; user not allowed to send as tickets",
                Refused,
            ),
            (
                Step::Content,
                432,
                "4.3.2 Concurrent connections limit exceeded.",
                Connection,
            ),
            // Amazon SES.
            (Step::Login, 535, "Authentication Credentials Invalid", Login),
            (
                Step::Content,
                454,
                "Throttling failure: Maximum sending rate exceeded.",
                Connection,
            ),
            (
                Step::Content,
                554,
                "Message rejected: Email address is not verified.",
                Refused,
            ),
            // The reply is the same for an invalid address of the sender.
            (
                Step::Content,
                554,
                "Transaction failed: Domain contains illegal character",
                Refused,
            ),
            // Mailgun.
            (
                Step::Content,
                421,
                "Domain example.org is not allowed to send",
                Connection,
            ),
            // Sendgrid.
            (
                Step::Content,
                550,
                "The from address does not match a verified Sender Identity.",
                Refused,
            ),
            (
                Step::Login,
                451,
                "Authentication failed: Maximum credits exceeded",
                Login,
            ),
            // Postfix and Exim.
            (
                Step::Recipient,
                554,
                "5.7.1 <ann@example.org>: Relay access denied",
                Refused,
            ),
            (Step::Recipient, 550, "relay not permitted", Refused),
            (
                Step::Recipient,
                550,
                "Verification failed for <a@b.example> Unrouteable address Sender verify failed",
                Refused,
            ),
            (
                Step::Recipient,
                450,
                "4.1.2 Recipient address rejected: Domain not found",
                Recipient,
            ),
            (Step::Recipient, 452, "4.2.2 Mailbox full", Recipient),
            (Step::Recipient, 450, "Greylisted, please come back later", Recipient),
        ] {
            let knows_recipient = matches!(step, Step::Recipient | Step::Content);
            match (after(step, code, text), knows_recipient) {
                (MailAnswer::Later { obstacle, .. }, false) | (MailAnswer::Refused { obstacle, .. }, true) => {
                    assert_eq!(obstacle, expected, "{text}");
                }
                (answer, _) => panic!("{text}: {answer:?}"),
            }
        }
    }

    #[test]
    fn reasons_do_not_contain_the_recipients_address() {
        let reply = "5.1.1 <ann@example.org>: user Ann unknown to mail.example.org";
        let MailAnswer::Undeliverable { reason } = after(Step::Recipient, 550, reply) else {
            panic!("it is about the recipient");
        };
        assert_eq!(reason, "550 5.1.1 ... user ... unknown to mail.example.org");
    }
}
