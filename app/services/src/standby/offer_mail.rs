//! The email about an offer. Its subject has everything that matters.

use api_types::problem::Problem;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::{BuyerId, OrderId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill};
use mail::Message;
use people::StandbyEntry;

use crate::Context;
use crate::accounts::Profile;
use crate::halls::Places;
use crate::mails::Words;
use crate::orders::unknown_order;

locale::texts! {
    pub struct Texts {
        one { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number of tickets.
        several { en: "{0} tickets", de: "{0} Tickets" }
        /// `{0}`: as above, `{1}`: name of the event, `{2}`: a time.
        subject { en: "{0} for {1}, until {2}", de: "{0} für {1}, bis {2}" }
        /// `{0}`: name of the event, `{1}`: as above, `{2}`: a time.
        opening {
            en: "Seats for {0} have become free, and you are next on the standby list. We keep {1} for you until {2}.",
            de: "Für {0} sind Plätze frei geworden, und Sie sind auf der Nachrückliste an der Reihe. Wir halten {1} für Sie bis {2} fest.",
        }
        free { en: "Free of charge", de: "Kostenlos" }
        pay {
            en: "See your seats and pay for them:",
            de: "Ihre Plätze ansehen und bezahlen:",
        }
        /// Without the shop's address.
        pay_there {
            en: "You find them in the shop at \"My tickets\", where you pay for them.",
            de: "Sie finden sie im Shop unter „Meine Tickets“ und bezahlen sie dort.",
        }
        ending {
            en: "You do not need them any more? Give them back there, and the next person can have them. After this time, they get them in any case.",
            de: "Sie brauchen sie nicht mehr? Geben Sie sie dort zurück, dann bekommt sie der Nächste gleich. Nach dieser Zeit bekommt er sie in jedem Fall.",
        }
    }
}

struct Offered<'a> {
    to: String,
    language: Language,
    count: u8,
    event: &'a str,
    until: String,
    /// Date, place, seats and price, one in each line.
    facts: Vec<String>,
    /// Address of the order, if that of the shop is configured.
    link: Option<String>,
}

impl Offered<'_> {
    fn message(self) -> Message {
        let t = Texts::of(self.language);
        let tickets = match self.count {
            1 => t.one.to_owned(),
            count => fill(t.several, &[&count.to_string()]),
        };
        let opening = fill(t.opening, &[self.event, &tickets, &self.until]);
        let way = match self.link {
            Some(link) => format!("{}\n{link}", t.pay),
            None => t.pay_there.to_owned(),
        };
        Message {
            to: self.to,
            subject: fill(t.subject, &[&tickets, self.event, &self.until]),
            text: format!(
                "{opening}\n\n{}\n\n{way}\n\n{}\n",
                self.facts.join("\n"),
                t.ending
            ),
            ..Message::default()
        }
    }
}

/// When and where the event is, the seats of the order, and what they cost.
fn facts(
    context: &Context,
    record: &EventRecord,
    profile: &Profile,
    order: OrderId,
) -> Result<Vec<String>, Problem> {
    let found = context.read(order.home(), |ledger, _| ledger.order(order).cloned())?;
    let order = found.ok_or_else(unknown_order)?;
    let words = Words {
        places: &Places::of(context, record)?,
        order: &order,
        holder: order.buyer,
        for_house: false,
        profile,
        page: None,
    };
    let price = match order.amount() {
        0 => Texts::of(profile.language).free.to_owned(),
        amount => words.amount(amount),
    };
    let facts = [words.when(), words.place(), words.seats(), price];
    Ok(facts.into_iter().filter(|fact| !fact.is_empty()).collect())
}

/// The mail, encrypted. Empty if the person has no address here, or has left the list.
pub(crate) fn sealed(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    entry: &StandbyEntry,
) -> Result<Bytes, Problem> {
    let shop = &context.config.shop;
    let known = read_people(&*context.backend, |people, _| {
        people.person(person).cloned()
    });
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let (Some(profile), Some(offer), true) = (profile, entry.offer, shop.sends_mail) else {
        return Ok(Bytes::new());
    };
    let facts = facts(context, record, &profile, offer.order)?;
    let order = text::id(offer.order.0);
    let mail = Offered {
        facts,
        to: profile.email,
        language: profile.language,
        count: entry.wish.count,
        event: &record.name,
        until: clock(context, record, offer.until, profile.language),
        link: shop
            .public_url
            .as_ref()
            .map(|url| format!("{url}/o/{order}")),
    };
    let (sender, reply_to) = context.mail_sender(record);
    let message = Message {
        sender,
        reply_to,
        ..mail.message()
    };
    Ok(message.seal(&context.config.people, context.random_bytes()))
}

/// A time at the place of the event, without the day if it is today.
fn clock(context: &Context, record: &EventRecord, at: Timestamp, language: Language) -> String {
    let zone = &record.details.time_zone;
    let (now, at) = (
        LocalTime::new(context.backend.now(), zone),
        LocalTime::new(at, zone),
    );
    match now.civil_date() == at.civil_date() {
        true => at.clock(language),
        false => at.short(language, now.civil_date().year()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_subject_says_what_there_is_for_whom_and_until_when() {
        let mail = |language, count| {
            let offered = Offered {
                to: "ann@example.org".to_owned(),
                language,
                count,
                event: "The Night {1} Ferry",
                until: "18:40".to_owned(),
                facts: Vec::new(),
                link: None,
            };
            offered.message().subject
        };
        let english = "2 tickets for The Night {1} Ferry, until 18:40";
        assert_eq!(mail(Language::En, 2), english);
        let german = "1 Ticket für The Night {1} Ferry, bis 18:40";
        assert_eq!(mail(Language::De, 1), german);
    }
}
