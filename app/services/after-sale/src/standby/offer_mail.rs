//! The email about an offer. Its subject has everything that matters.

use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use base::people::profile::Profile;
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::{BuyerId, Money, OrderId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill};
use people::StandbyEntry;
use sale::email::{Block, Button, Email};
use sale::mails::outbox::seal_email;
use sale::orders::unknown_order;
use sale::tickets::words::{Words, event_name};

use crate::texts::WaitingListOfferTexts;

pub struct Offered<'a> {
    pub language: Language,
    pub count: u8,
    pub event: &'a str,
    /// The event's name with its date.
    pub dated: &'a str,
    pub until: String,
    pub is_free: bool,
    /// The event, the seats and their price.
    pub facts: Vec<Block>,
    /// Address of the order, if that of the shop is configured.
    pub link: Option<String>,
}

impl Offered<'_> {
    pub fn message(self) -> Email {
        let t = WaitingListOfferTexts::of(self.language);
        let tickets = fill(t.several, &[&self.count.to_string()]);
        let opening = fill(t.opening, &[self.event, &tickets, &self.until]);
        let (with_link, without_link) = if self.is_free {
            (t.confirm, t.confirm_there)
        } else {
            (t.pay, t.pay_there)
        };
        let mut details = self.facts;
        if self.link.is_none() {
            details.push(Block::Text(without_link.to_owned()));
        }
        details.push(Block::Text(t.ending.to_owned()));
        Email {
            subject: fill(t.subject, &[&tickets, self.dated, &self.until]),
            headline: t.headline.to_owned(),
            lead: opening,
            emphasis: self.until,
            button: self.link.map(|url| Button::introduced_by(with_link, url)),
            details,
            ..Email::default()
        }
    }
}

/// The event's name with its date; then when and where it is, the seats of the order, and what they cost; then
/// whether they are free.
fn facts(
    context: &Context,
    record: &EventRecord,
    profile: &Profile,
    order: OrderId,
) -> Result<(String, Vec<Block>, bool), Problem> {
    let found = context.read(order.home(), |ledger, _| ledger.order(order).cloned())?;
    let order = found.ok_or_else(unknown_order)?;
    let words = Words {
        places: &Places::of(context, record)?,
        order: &order,
        holder: order.buyer,
        for_buyer: true,
        for_house: false,
        profile,
        page: None,
    };
    let price = match order.amount() {
        Money::ZERO => WaitingListOfferTexts::of(profile.language).free.to_owned(),
        amount => words.amount(amount),
    };
    let event = Block::Event {
        name: words.name(),
        when: words.when(),
        place: words.place(),
    };
    let seats = Block::Prices {
        plain: format!("{}\n{price}", words.seats()),
        rows: vec![[words.seats(), price]],
    };
    Ok((words.dated_name(), vec![event, seats], order.amount().is_zero()))
}

/// The mail, encrypted. Empty if the person has no address here, or has left the list.
pub(crate) fn sealed(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    entry: &StandbyEntry,
) -> Result<Bytes, Problem> {
    let shop = &context.config.shop;
    let known = read_people(&*context.backend, |people, _| people.person(person).cloned());
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let (Some(profile), Some(offer), true) = (profile, entry.offer, shop.sends_mail) else {
        return Ok(Bytes::new());
    };
    let (dated, facts, is_free) = facts(context, record, &profile, offer.order)?;
    let order = text::id(offer.order.0);
    let mail = Offered {
        facts,
        is_free,
        language: profile.language,
        count: entry.wish.count,
        event: event_name(record, profile.language),
        dated: &dated,
        until: clock(context, record, offer.until, profile.language),
        link: shop.url_of(record.organizer).map(|url| format!("{url}/o/{order}")),
    };
    let email = mail.message();
    Ok(seal_email(context, record, profile.language, profile.email, &email))
}

/// A deadline in venue time with its zone, without the day if it is today.
fn clock(context: &Context, record: &EventRecord, at: Timestamp, language: Language) -> String {
    let zone = &record.details.time_zone;
    let (now, at) = (LocalTime::new(context.backend.now(), zone), LocalTime::new(at, zone));
    at.with_zone(if now.civil_date() == at.civil_date() {
        at.clock(language)
    } else {
        at.short(language, now.civil_date().year())
    })
}
