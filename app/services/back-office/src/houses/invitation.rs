//! The invitation email for a new member. It names the email address, because the invitation is bound to it.

use base::Context;
use bytes::Bytes;
use catalogue::backend::read_people;
use ledger::BuyerId;
use locale::Language;
use locale::format::fill;
use people::HouseRole;
use people::address::Address;
use sale::brand::Letterhead;
use sale::email::{Block, Button, Email};

use crate::texts::InvitationTexts;

struct Invited<'a> {
    to: String,
    language: Language,
    house: &'a str,
    role: HouseRole,
    /// Address of the shop, if it is configured.
    shop: Option<&'a str>,
}

impl Invited<'_> {
    fn email(&self) -> Email {
        let t = InvitationTexts::of(self.language);
        let task = match self.role {
            HouseRole::Everything => t.everything,
            HouseRole::Sale => t.sale,
            HouseRole::BoxOffice => t.box_office,
            HouseRole::Cashier => t.cashier,
            HouseRole::Gate => t.gate,
            HouseRole::Numbers => t.numbers,
        };
        let sign_in = fill(t.sign_in, &[&self.to]);
        let button = self.shop.map(|shop| Button {
            note: sign_in.trim_end_matches(':').to_owned(),
            ..Button::new(t.button, &sign_in, format!("{shop}/organizer"))
        });
        let without_link = || Block::Text(fill(t.sign_in_there, &[&self.to]));
        Email {
            subject: fill(t.subject, &[self.house]),
            headline: t.headline.to_owned(),
            lead: fill(t.opening, &[self.house, task]),
            details: Vec::from_iter(button.is_none().then(without_link)),
            button,
            reason: t.ending.to_owned(),
            ..Email::default()
        }
    }
}

/// Empty if the cluster sends no mails.
pub(super) fn invitation_mail(
    context: &Context,
    person: BuyerId,
    address: &Address,
    house: &str,
    role: HouseRole,
    language: Language,
) -> Bytes {
    let shop = &context.config.shop;
    if !shop.sends_mail {
        return Bytes::new();
    }
    let known = read_people(&*context.backend, |people, _| people.person(person).cloned());
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let mail = Invited {
        to: address.to_string(),
        language: profile.map_or(language, |profile| profile.language),
        house,
        role,
        shop: shop.public_url.as_deref(),
    };
    let secrets = &context.config.people;
    let email = mail.email();
    let message = Letterhead::new(context, None, mail.language).message(mail.to, &email);
    message.seal(secrets, context.random_bytes())
}
