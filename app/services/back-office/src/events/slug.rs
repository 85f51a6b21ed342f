//! Choice of an event's slug, and the settings that keep an unlisted event's id secret.

use api_types::problem::{FieldCause, Problem};
use base::Context;
use base::input::id_of_key;
use base::spelling::plain_words;
use catalogue::backend::read_catalogue;
use catalogue::slugs::{SLUG_BYTES_MAX, SLUGS_PER_EVENT_MAX, is_slug};
use catalogue::{EventDetails, EventRecord, ProductionId, text};
use ledger::EventId;
use locale::format::LocalTime;
use unicode_normalization::UnicodeNormalization;

/// Leaves room for a date and a time.
const NAME_BYTES_MAX: usize = SLUG_BYTES_MAX - 20;

/// Sets the slug of a new event: the `requested` one, or else the default.
pub(super) fn assign(context: &Context, requested: Option<&str>, record: &mut EventRecord) -> Result<(), Problem> {
    let (event, house, details) = (record.plan.event, record.organizer, &mut record.details);
    if !details.is_listed() && details.production.is_none() {
        // Listed dates of the production show its id, which would otherwise be the event's.
        let id = id_of_key("usher production 1", event.0, "");
        details.production = Some(ProductionId(id));
    }
    let requested = requested.unwrap_or_default();
    change(context, event, house, &record.name, requested, details)
}

/// Makes `requested` the event's slug; former ones stay. An empty text stands for the default. That of an unlisted
/// event is no slug at all, because a slug can be guessed.
pub(super) fn change(
    context: &Context,
    event: EventId,
    house: u128,
    name: &str,
    requested: &str,
    details: &mut EventDetails,
) -> Result<(), Problem> {
    let is_available =
        |slug: &str| read_catalogue(&*context.live().backend, |it| it.is_slug_available(slug, event, house));
    let slug = match requested {
        "" if !details.is_listed() => {
            details.slugs.clear();
            return Ok(());
        }
        "" => {
            let mut defaults = defaults(event, name, details).into_iter();
            match defaults.find(|slug| is_slug(slug) && is_available(slug)) {
                Some(slug) => slug,
                None => return Ok(()),
            }
        }
        slug if !is_slug(slug) => {
            let max = SLUG_BYTES_MAX;
            return Err(Problem::invalid("slug", FieldCause::SlugInvalid { max }));
        }
        slug if !is_available(slug) => return Err(Problem::invalid("slug", FieldCause::SlugTaken)),
        slug => slug.to_owned(),
    };
    details.slugs.retain(|known| *known != slug);
    if details.slugs.len() >= SLUGS_PER_EVENT_MAX {
        let max = SLUGS_PER_EVENT_MAX;
        return Err(Problem::invalid("slug", FieldCause::SlugsUsedUp { max }));
    }
    details.slugs.push(slug);
    Ok(())
}

/// The last of the default slugs, for which no concurrent request competes. Empty if the event has no default.
pub(super) fn unique_default(record: &EventRecord) -> Vec<String> {
    let last = defaults(record.plan.event, &record.name, &record.details).pop();
    Vec::from_iter(last.filter(|slug| is_slug(slug)))
}

/// The name, then with the day, with the day and the time, and with the end of the id. Empty for a name without Latin
/// letters or digits.
fn defaults(event: EventId, name: &str, details: &EventDetails) -> Vec<String> {
    let name = words(name);
    if name.is_empty() {
        return Vec::new();
    }
    let mut slugs = vec![name.clone()];
    if let Some(at) = details.starts_at {
        let start = LocalTime::new(at, &details.time_zone);
        let (day, minutes) = (start.civil_date(), start.clock_ms() / 60_000 % (24 * 60));
        slugs.push(format!("{name}-{day}"));
        slugs.push(format!("{name}-{day}-{:02}{:02}", minutes / 60, minutes % 60));
    }
    slugs.push(format!("{name}-{}", &text::id(event.0)[28..]));
    slugs
}

/// The first words of a name, in lower case and without accents, joined by hyphens.
pub fn words(name: &str) -> String {
    let plain = plain_words(&String::from_iter(name.nfkc())).join(" ");
    let latin = plain.split(|letter: char| !letter.is_ascii_alphanumeric());
    let mut slug = Vec::from_iter(latin.filter(|word| !word.is_empty())).join("-");
    if slug.len() > NAME_BYTES_MAX {
        let last_hyphen = slug[..=NAME_BYTES_MAX].rfind('-');
        slug.truncate(last_hyphen.unwrap_or(NAME_BYTES_MAX));
    }
    slug
}
