//! The emails to a house's admins about suspicious orders, and about a large group in a waiting room.

use base::Context;
use catalogue::{EventRecord, text};
use ledger::queue::GroupStatus;
use locale::Language;
use locale::format::{LocalTime, fill, number};
use sale::email::{Block, Button, Email};
use sale::events::tour::Members;

use crate::texts::ResaleMailTexts;

pub(super) fn review(context: &Context, record: &EventRecord, tickets: u32, language: Language) -> Email {
    let t = ResaleMailTexts::of(language);
    // The nights of a tour have the same name.
    let name = match record.details.starts_at {
        Some(at) => {
            let start = LocalTime::new(at, &record.details.time_zone);
            format!("{} ({})", record.name, start.date_and_clock(language))
        }
        None => record.name.clone(),
    };
    let tickets = number(language, tickets.into());
    Email {
        subject: fill(t.review_subject, &[&name]),
        headline: t.review_headline.to_owned(),
        lead: fill(t.review_lead, &[&name, &tickets]),
        button: url(context, record, "review").map(|it| Button::introduced_by(t.open_review, it)),
        details: vec![Block::Text(t.review_advice.to_owned())],
        reason: t.why.to_owned(),
        ..Email::default()
    }
}

/// `record` is the event or sale phase that has the waiting room.
pub(super) fn group(
    context: &Context,
    record: &EventRecord,
    group: &GroupStatus,
    domain: Option<&str>,
    language: Language,
) -> Email {
    let t = ResaleMailTexts::of(language);
    let nights = Members::of(context, record).nights;
    let (name, page) = match nights.first().filter(|_| record.plan.is_phase()) {
        Some(night) => {
            let page = format!("tour?phase={}", text::id(record.plan.event.0));
            let name = format!("{} ({})", night.name, record.name);
            (name, url(context, night, &page))
        }
        None => (record.name.clone(), url(context, record, "live")),
    };
    let [entries, kept] = [group.entries, group.kept].map(|it| number(language, it));
    let domain = domain.unwrap_or(t.one_domain);
    Email {
        subject: fill(t.group_subject, &[&name]),
        headline: t.group_headline.to_owned(),
        lead: format!(
            "{} {}",
            fill(t.group_lead, &[domain, &entries, &name]),
            fill(t.group_effect, &[&kept])
        ),
        button: page.map(|it| Button::introduced_by(t.open_live, it)),
        details: vec![Block::Text(t.group_advice.to_owned())],
        reason: t.why.to_owned(),
        ..Email::default()
    }
}

/// A page of an event in the back office; `None` if the shop's URL is not configured.
fn url(context: &Context, event: &EventRecord, page: &str) -> Option<String> {
    let shop = context.config.shop.public_url.as_ref()?;
    let id = text::id(event.plan.event.0);
    Some(format!("{shop}/organizer/events/{id}/{page}"))
}
