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
        subject { en: "No tickets for {0}", de: "Keine Karten für {0}" }
        closed {
            en: "No tickets that suit you have become free for {0}, and the standby list is closed now. You need not wait any more.",
            de: "Für {0} sind keine Karten frei geworden, die zu Ihnen passen, und die Nachrückliste ist jetzt geschlossen. Sie müssen nicht weiter warten.",
        }
        cancelled {
            en: "{0} is cancelled, so your place on the standby list has ended.",
            de: "{0} ist abgesagt, damit endet Ihr Platz auf der Nachrückliste.",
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
        assert!(closed.text.contains("the standby list is closed"));
        let cancelled = message(Language::De, "Gala", true);
        assert!(cancelled.text.starts_with("Gala ist abgesagt"));
    }
}
