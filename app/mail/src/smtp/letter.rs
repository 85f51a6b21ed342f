//! Mails as they are transmitted (RFC 5322, MIME).

use lettre::Address;
use lettre::message::header::{ContentType, Header, HeaderName, HeaderValue, MessageId};
use lettre::message::{Mailbox, MultiPart, SinglePart};

use super::address;
use crate::{Attachment, Message};

/// The whole mail, in ASCII unless an address has other letters before the `@`.
///
/// # Errors
/// Why it cannot be written.
pub(super) fn write(id: &str, from: &Mailbox, to: &Address, message: &Message) -> Result<Vec<u8>, String> {
    let id = format!("<{id}@{}>", from.email.domain());
    if !id.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err("its id has letters that a Message-ID must not have".to_owned());
    }
    // On one line, although it is long: some filters take a folded Message-ID for a missing one.
    let id = HeaderValue::dangerous_new_pre_encoded(MessageId::name(), id.clone(), id);
    // Holiday notices and other programs do not answer such mails (RFC 3834 §5).
    let automatic = HeaderName::new_from_ascii_str("Auto-Submitted");
    let name = message.sender.clone().or_else(|| from.name.clone());
    let sender = Mailbox::new(name, from.email.clone());
    // Tickets have to arrive, also if nobody can answer.
    let reply_to = message.reply_to.as_deref();
    let reply_to = reply_to.and_then(|address| address::mailbox(address).ok());
    let builder = lettre::Message::builder().from(sender);
    let mut builder = match reply_to {
        Some(address) => builder.reply_to(Mailbox::new(None, address)),
        None => builder,
    };
    // Only an absolute URL in ASCII is valid there. The text has the link in any case.
    let is_url = |url: &&str| url.starts_with("http") && url.bytes().all(|byte| byte.is_ascii_graphic());
    if let Some(url) = message.unsubscribe.as_deref().filter(is_url) {
        for (name, value) in [
            ("List-Unsubscribe", format!("<{url}>")),
            ("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".to_owned()),
        ] {
            // Mail programs read neither a folded nor an encoded URL.
            let name = HeaderName::new_from_ascii_str(name);
            builder = builder.raw_header(HeaderValue::dangerous_new_pre_encoded(name, value.clone(), value));
        }
    }
    let built = builder
        .to(Mailbox::new(None, to.clone()))
        .subject(&message.subject)
        .raw_header(id)
        .raw_header(HeaderValue::new(automatic, "auto-generated".to_owned()))
        .multipart(parts(message));
    let built = built.map_err(|error| error.to_string())?;
    Ok(built.formatted())
}

/// The text, the page with its pictures, and the files.
fn parts(message: &Message) -> MultiPart {
    let part = |attachment: &Attachment| {
        let kind = attachment.content_type.parse();
        let kind = kind.unwrap_or(ContentType::parse("application/octet-stream").expect("it is a type"));
        let content = attachment.content.clone();
        match &attachment.content_id {
            Some(id) => lettre::message::Attachment::new_inline(id.clone()).body(content, kind),
            None => lettre::message::Attachment::new(attachment.name.clone()).body(content, kind),
        }
    };
    let text = SinglePart::plain(message.text.clone());
    let Some(html) = &message.html else {
        return MultiPart::mixed().singlepart(text);
    };
    let (pictures, files): (Vec<_>, Vec<_>) = message
        .attachments
        .iter()
        .partition(|attachment| attachment.content_id.is_some());
    let page = MultiPart::related().singlepart(SinglePart::html(html.clone()));
    let page = pictures
        .into_iter()
        .fold(page, |page, picture| page.singlepart(part(picture)));
    let readable = MultiPart::alternative().singlepart(text).multipart(page);
    let whole = MultiPart::mixed().multipart(readable);
    files
        .into_iter()
        .fold(whole, |whole, file| whole.singlepart(part(file)))
}
