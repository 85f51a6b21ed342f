//! The outbox of a development node. Without a mail server, emails stay there until they expire.

use api_types::accounts::{MailList, MailView};
use base::Context;
use catalogue::backend::read_people;
use mail::{Message, Queued};

use super::outbox::with_letterhead;
use super::passed_on::message as holder_message;
use crate::accounts::code_mail;

/// The maximum number of unsent emails that a development node lists from each source of emails, such as the outbox.
pub const MAILS_MAX: usize = 200;

/// Lists the emails in a development node's outbox, newest first, followed by the emails in `others`.
pub fn list(context: &Context, others: Vec<Message>) -> MailList {
    let now = context.backend.now();
    let sealed = read_people(&*context.backend, |people, _| {
        let mails = people.mails().filter(|(_, mail)| mail.until > now);
        let newest = mails.rev().take(MAILS_MAX);
        newest.map(|(_, mail)| mail.clone()).collect::<Vec<_>>()
    });
    let secrets = &context.config.people;
    let mails = sealed.iter().filter_map(|mail| {
        if mail.code.is_some() {
            return Some(code_mail::queued(context, mail).ok()?.0);
        }
        match Queued::open(secrets, &mail.content)? {
            Queued::Message(message) => Some(*message),
            Queued::Text(text) => Some(with_letterhead(context, *text)),
            Queued::Tickets { order, reason } => holder_message(context, order, mail.person, reason).ok(),
        }
    });
    let mails = mails.chain(others);
    let view = |message: Message| MailView {
        files: message.attachments.into_iter().map(|file| file.name).collect(),
        to: message.to,
        subject: message.subject,
        text: message.text,
        html: message.html,
    };
    let mails = mails.map(view);
    MailList { mails: mails.collect() }
}
