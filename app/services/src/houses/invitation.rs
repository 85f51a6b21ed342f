//! The invitation email for a new member. It names the email address, because the invitation is bound to it.

use bytes::Bytes;
use catalogue::backend::read_people;
use ledger::BuyerId;
use locale::Language;
use locale::format::fill;
use mail::Message;
use people::HouseRole;
use people::address::Address;

use crate::Context;

locale::texts! {
    pub struct Texts {
        /// `{0}`: name of the house.
        subject { en: "You now work with {0}", de: "Sie arbeiten jetzt bei {0} mit" }
        /// `{0}`: name of the house, `{1}`: what the member may do.
        opening {
            en: "{0} has invited you to its events. You can {1}.",
            de: "{0} hat Sie zu seinen Veranstaltungen eingeladen. Sie können {1}.",
        }
        everything { en: "do everything there, also invite others", de: "dort alles tun und auch andere einladen" }
        sale { en: "create events, run their sales and refund tickets", de: "Veranstaltungen anlegen, verkaufen und Karten erstatten" }
        box_office { en: "find orders, send tickets again and refund them", de: "Bestellungen finden, Karten noch einmal schicken und erstatten" }
        gate { en: "check people in, and see who is expected", de: "Gäste einlassen und sehen, wer erwartet wird" }
        numbers { en: "see how the sales go", de: "sehen, wie der Verkauf läuft" }
        /// `{0}`: e-mail address.
        sign_in { en: "Sign in with this address, {0}:", de: "Melden Sie sich mit dieser Adresse an, {0}:" }
        /// `{0}`: e-mail address. Without the shop's address.
        sign_in_there {
            en: "Sign in with this address, {0}, on the page for organizers of the shop.",
            de: "Melden Sie sich mit dieser Adresse, {0}, auf der Seite für Veranstalter im Shop an.",
        }
        ending {
            en: "If you do not know who that is, you can ignore this mail.",
            de: "Wenn Sie nicht wissen, wer das ist, können Sie diese Mail ignorieren.",
        }
    }
}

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
        let t = Texts::of(self.language);
        let task = match self.role {
            HouseRole::Everything => t.everything,
            HouseRole::Sale => t.sale,
            HouseRole::BoxOffice => t.box_office,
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

impl Context {
    /// Empty if the cluster sends no mails.
    pub(super) fn invitation_mail(
        &self,
        person: BuyerId,
        address: &Address,
        house: &str,
        role: HouseRole,
        language: Language,
    ) -> Bytes {
        let shop = &self.config.shop;
        if !shop.sends_mail {
            return Bytes::new();
        }
        let known = read_people(&*self.backend, |people, _| people.person(person).cloned());
        let profile = known.and_then(|known| self.open_profile(&known.profile).ok());
        let mail = Invited {
            to: address.to_string(),
            language: profile.map_or(language, |profile| profile.language),
            house,
            role,
            shop: shop.public_url.as_deref(),
        };
        let secrets = &self.config.people;
        mail.message().seal(secrets, self.random_bytes())
    }
}
