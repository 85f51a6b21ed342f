//! The email to a person whose wait has ended without an offer.

use base::Context;
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::BuyerId;
use ledger::events::Sale;
use locale::Language;
use locale::format::fill;
use mail::Message;
use sale::mails::outbox::seal_text;
use sale::tickets::words::{dated_name, event_name};

use crate::texts::WaitingListEndTexts;

pub fn message(language: Language, [event, dated]: [&str; 2], is_cancelled: bool) -> Message {
    let t = WaitingListEndTexts::of(language);
    let text = match is_cancelled {
        true => t.cancelled,
        false => t.closed,
    };
    Message {
        subject: fill(t.subject, &[dated]),
        text: format!("{}\n", fill(text, &[event])),
        ..Message::default()
    }
}

/// The mail, encrypted. Empty if the person has no address here.
pub(crate) fn sealed(context: &Context, record: &EventRecord, person: BuyerId) -> Bytes {
    let known = read_people(&*context.backend, |people, _| {
        people.person(person).cloned()
    });
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let Some(profile) = profile.filter(|_| context.config.shop.sends_mail) else {
        return Bytes::new();
    };
    let is_cancelled = record.plan.rules.sale == Sale::Cancelled;
    let dated = dated_name(record, profile.language);
    let message = Message {
        to: profile.email,
        ..message(
            profile.language,
            [event_name(record, profile.language), &dated],
            is_cancelled,
        )
    };
    seal_text(context, record, profile.language, message)
}
