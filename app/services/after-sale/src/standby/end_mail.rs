//! The email to a person whose wait has ended without an offer.

use base::Context;
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::BuyerId;
use ledger::events::Sale;
use locale::Language;
use locale::format::fill;
use sale::email::Email;
use sale::mails::outbox::seal_email;
use sale::tickets::words::{dated_name, event_name};

use crate::texts::WaitingListEndTexts;

pub fn message(language: Language, [event, dated]: [&str; 2], is_cancelled: bool) -> Email {
    let t = WaitingListEndTexts::of(language);
    let text = if is_cancelled { t.cancelled } else { t.closed };
    Email {
        subject: fill(t.subject, &[dated]),
        headline: t.headline.to_owned(),
        lead: fill(text, &[event]),
        ..Email::default()
    }
}

/// The mail, encrypted. Empty if the person has no address here.
pub(crate) fn sealed(context: &Context, record: &EventRecord, person: BuyerId) -> Bytes {
    let known = read_people(&*context.backend, |people, _| people.person(person).cloned());
    let profile = known.and_then(|known| context.open_profile(&known.profile).ok());
    let Some(profile) = profile.filter(|_| context.config.shop.sends_mail) else {
        return Bytes::new();
    };
    let is_cancelled = record.plan.rules.sale == Sale::Cancelled;
    let dated = dated_name(record, profile.language);
    let names = [event_name(record, profile.language), &dated];
    let email = message(profile.language, names, is_cancelled);
    seal_email(context, record, profile.language, profile.email, &email)
}
