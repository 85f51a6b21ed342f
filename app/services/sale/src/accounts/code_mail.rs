//! The email with a sign-in code.

use std::sync::Arc;

use base::Context;
use base::config::domains::Domain;
use base::origin::Origin;
use base::people::profile::Profile;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::text;
use locale::format::fill;
use mail::{Message, NoMessage};
use people::secrets::Purpose;
use people::{HouseId, Mail, SignIn, SignInId};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::code_link::seal_link;
use crate::brand::{Brand, Letterhead, house_at};
use crate::email::{Block, Button, Code, Email};
use crate::texts::{CodeMailTexts, OrderMailTexts};

/// Writes the email with a sign-in code to the address in `profile`. The email's link signs the recipient in, and then
/// opens the path `return_to`.
///
/// The email names the domain at which the code is valid. This protects against phishing: a house's website could
/// otherwise trick the recipient into entering a code that is valid at the operator's domain.
fn message(
    context: &Context,
    domain: Option<&Domain>,
    sign_in: SignInId,
    digits: u8,
    profile: &Profile,
    return_to: Option<&str>,
) -> Message {
    let (shop, t) = (&context.config.shop, CodeMailTexts::of(profile.language));
    let (code, site) = (
        context
            .config
            .people
            .code_at(domain.map(|it| it.house), sign_in, digits),
        domain.map(|it| it.url.as_str()).or(shop.public_url.as_deref()),
    );
    let button = site.map(|url| {
        let (id, who) = (
            text::id(sign_in.0),
            seal_link(&context.config.people, context.random_bytes(), sign_in, &profile.email),
        );
        let to = return_to.map_or(String::new(), |path| {
            format!("&to={}", utf8_percent_encode(path, NON_ALPHANUMERIC))
        });
        let link = format!("{url}/signin/link?id={id}&code={code}&who={who}{to}");
        Button::new(t.button, t.or_link, link)
    });
    let brand = match domain {
        Some(domain) => Some(Brand::at_domain(context, &Arc::new(domain.clone()))),
        // A code for all houses must not look like one for a house's domain.
        None => house_at(context, return_to.unwrap_or_default())
            .filter(|house| shop.domains.of_house(*house).is_none())
            .and_then(|house| Brand::shared(context, house)),
    };
    let letterhead = Letterhead::new(context, brand, profile.language);
    let opening = fill(t.opening, &[&code]);
    // The HTML shows the code in large digits, instead of a paragraph that only announces it.
    let (summary, lead) = match opening.split_once("\n\n") {
        Some((first, rest)) if first.ends_with(code.as_str()) => (first, rest),
        _ => ("", opening.as_str()),
    };
    let mut rows = vec![[t.valid_for, t.duration].map(str::to_owned)];
    let labelled = OrderMailTexts::of(profile.language).labelled;
    let mut plain = fill(labelled, &[t.valid_for, t.duration]);
    if let Some(origin) = site.and_then(Origin::parse) {
        let host = origin.host().to_owned();
        plain = format!("{plain}\n\n{}", fill(t.valid_at, &[&host]));
        rows.push([t.valid_only_at.to_owned(), host]);
    }
    let email = Email {
        subject: fill(t.subject, &[&code, &letterhead.name]),
        headline: t.headline.to_owned(),
        summary: summary.to_owned(),
        lead: lead.to_owned(),
        code: Some(Code {
            digits: code,
            or: t.or.to_owned(),
        }),
        button,
        details: vec![Block::Facts { rows, plain }, Block::Text(t.never_share.to_owned())],
        reason: t.ending.to_owned(),
        ..Email::default()
    };
    letterhead.message(profile.email.clone(), &email)
}

/// Encrypts the data that is stored with a queued sign-in email ([`Mail::code`]).
///
/// The data is `return_to`, the path to open after the sign-in. If the code is for a house's own domain, the house's id
/// and the domain's URL precede the path. The URL is stored because the node that sends the email may have different
/// settings.
pub(super) fn content(context: &Context, domain: Option<&Domain>, return_to: Option<&str>) -> Bytes {
    let path = return_to.unwrap_or_default();
    let plain = match domain {
        Some(domain) => format!("{} {} {path}", text::id(domain.house.0), domain.url),
        None if path.is_empty() => return Bytes::new(),
        None => path.to_owned(),
    };
    let secrets = &context.config.people;
    secrets.seal(Purpose::Mail, context.random_bytes(), plain.as_bytes())
}

/// Decrypts the data that [`content`] has stored with a queued sign-in email: the house's domain, if any, and the path
/// to open after the sign-in. Returns `None` if the data is unreadable.
fn read_content(context: &Context, content: &[u8]) -> Option<(Option<Domain>, String)> {
    if content.is_empty() {
        return Some((None, String::new()));
    }
    let plain = String::from_utf8(context.config.people.open(Purpose::Mail, content)?).ok()?;
    let Some((house, rest)) = plain.split_once(' ') else {
        return Some((None, plain));
    };
    let (url, path) = rest.split_once(' ')?;
    let domain = Domain::new(HouseId(text::parse_id(house)?), url)?;
    Some((Some(domain), path.to_owned()))
}

/// Writes the email for an outbox entry that has a [`Mail::code`]. Also returns the sign-in to which the code belongs.
pub(crate) fn queued(context: &Context, mail: &Mail) -> Result<(Message, SignIn), NoMessage> {
    let found = read_people(&*context.backend, |people, _| {
        let id = mail.code?.sign_in;
        Some((id, people.sign_in(id)?.clone()))
    });
    let (id, sign_in) = found.ok_or_else(|| NoMessage::Never("it has expired".to_owned()))?;
    let unreadable = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
    let profile = context.open_profile(&sign_in.profile).map_err(|_| unreadable())?;
    let (domain, return_to) = read_content(context, &mail.content).ok_or_else(unreadable)?;
    let message = message(
        context,
        domain.as_ref(),
        id,
        sign_in.digits(),
        &profile,
        Some(return_to.as_str()).filter(|path| !path.is_empty()),
    );
    Ok((message, sign_in))
}
