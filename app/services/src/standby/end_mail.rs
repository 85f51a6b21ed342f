//! The email to a person whose wait has ended without an offer.

use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::BuyerId;
use ledger::event::Sale;
use locale::Language;
use locale::format::fill;
use mail::Message;

use crate::Context;

locale::texts! {
    pub struct Texts {
        /// `{0}`: name of the event, as in the next ones.
        subject { en: "No tickets for {0}", de: "Keine Tickets für {0}" }
        closed {
            en: "Unfortunately, no tickets matching your request became available for {0}. The waiting list is now closed.",
            de: "Für {0} sind leider keine passenden Tickets frei geworden. Die Warteliste ist jetzt geschlossen.",
        }
        cancelled {
            en: "{0} is cancelled, so the waiting list is closed.",
            de: "{0} ist abgesagt. Die Warteliste ist daher geschlossen.",
        }
    }
}

fn message(language: Language, event: &str, is_cancelled: bool) -> Message {
    let t = Texts::of(language);
    let text = match is_cancelled {
        true => t.cancelled,
        false => t.closed,
    };
    Message {
        subject: fill(t.subject, &[event]),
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
    let (sender, reply_to) = context.mail_sender(record);
    let message = Message {
        sender,
        reply_to,
        to: profile.email,
        ..message(profile.language, &record.name, is_cancelled)
    };
    message.seal(&context.config.people, context.random_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mail_says_why_nobody_has_to_wait() {
        let closed = message(Language::En, "Gala", false);
        assert_eq!(closed.subject, "No tickets for Gala");
        assert!(closed.text.contains("The waiting list is now closed"));
        let cancelled = message(Language::De, "Gala", true);
        assert!(cancelled.text.starts_with("Gala ist abgesagt"));
    }
}
