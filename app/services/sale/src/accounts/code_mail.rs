//! The email with a sign-in code. Plain text without pictures: mail servers deliver it fastest.

use base::Context;
use base::people::profile::Profile;
use catalogue::backend::read_people;
use catalogue::text;
use locale::format::fill;
use mail::{Message, NoMessage};
use people::secrets::Purpose;
use people::{Mail, SignIn, SignInId};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::code_link::seal_link;
use crate::texts::CodeMailTexts;

/// The email to the address of `profile`. Its link opens a page that signs in, and then leads to `return_to`.
pub(super) fn message(
    context: &Context,
    (sign_in, digits): (SignInId, u8),
    profile: &Profile,
    return_to: Option<&str>,
) -> Message {
    let (shop, t) = (&context.config.shop, CodeMailTexts::of(profile.language));
    let (code, site) = (
        context.config.people.code(sign_in, digits),
        shop.public_url.as_deref(),
    );
    let link = site.map_or(String::new(), |url| {
        let (id, who) = (
            text::id(sign_in.0),
            seal_link(context, sign_in, &profile.email),
        );
        let to = return_to.map_or(String::new(), |path| {
            format!("&to={}", utf8_percent_encode(path, NON_ALPHANUMERIC))
        });
        format!(
            "{}\n{url}/signin/link?id={id}&code={code}&who={who}{to}\n\n",
            t.or_link
        )
    });
    let legal = shop.legal.mail_links(profile.language, site).into_iter();
    let legal: String = legal
        .map(|(title, address)| format!("\n{title}: {address}\n"))
        .collect();
    Message {
        to: profile.email.clone(),
        subject: fill(t.subject, &[&code, &shop.name]),
        text: format!(
            "{}\n\n{link}{}\n{legal}",
            fill(t.opening, &[&code]),
            t.ending
        ),
        ..Message::default()
    }
}

/// The email for a mail of the outbox that has a [`Mail::code`], with its sign-in. The mail's content is `return_to`, or empty.
pub(crate) fn queued(context: &Context, mail: &Mail) -> Result<(Message, SignIn), NoMessage> {
    let found = read_people(&*context.backend, |people, _| {
        let id = mail.code?.sign_in;
        Some((id, people.sign_in(id)?.clone()))
    });
    let (id, sign_in) = found.ok_or_else(|| NoMessage::Never("it has expired".to_owned()))?;
    let unreadable = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
    let profile = context
        .open_profile(&sign_in.profile)
        .map_err(|_| unreadable())?;
    let return_to = (!mail.content.is_empty()).then(|| {
        let plain = context.config.people.open(Purpose::Mail, &mail.content);
        plain
            .and_then(|it| String::from_utf8(it).ok())
            .ok_or_else(unreadable)
    });
    let return_to = return_to.transpose()?;
    let message = message(
        context,
        (id, sign_in.digits()),
        &profile,
        return_to.as_deref(),
    );
    Ok((message, sign_in))
}
