//! The invitation email for a new member. It names the email address, because the invitation is bound to it.

use base::Context;
use bytes::Bytes;
use catalogue::backend::read_people;
use ledger::BuyerId;
use locale::Language;
use locale::format::fill;
use mail::Message;
use people::HouseRole;
use people::address::Address;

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
    fn message(self) -> Message {
        let t = InvitationTexts::of(self.language);
        let task = match self.role {
            HouseRole::Everything => t.everything,
            HouseRole::Sale => t.sale,
            HouseRole::BoxOffice => t.box_office,
            HouseRole::Cashier => t.cashier,
            HouseRole::Gate => t.gate,
            HouseRole::Numbers => t.numbers,
        };
        let way = match self.shop {
            Some(shop) => format!("{}\n{shop}/organizer", fill(t.sign_in, &[&self.to])),
            None => fill(t.sign_in_there, &[&self.to]),
        };
        let opening = fill(t.opening, &[self.house, task]);
        Message {
            to: self.to,
            subject: fill(t.subject, &[self.house]),
            text: format!("{opening}\n\n{way}\n\n{}\n", t.ending),
            ..Message::default()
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
    let known = read_people(&*context.backend, |people, _| {
        people.person(person).cloned()
    });
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let mail = Invited {
        to: address.to_string(),
        language: profile.map_or(language, |profile| profile.language),
        house,
        role,
        shop: shop.public_url.as_deref(),
    };
    let secrets = &context.config.people;
    mail.message().seal(secrets, context.random_bytes())
}
