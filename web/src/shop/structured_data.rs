//! Metadata of an event for search engines and messengers: schema.org as JSON-LD, and Open Graph.

use api_types::events::{EventView, SalePeriod, SaleState, SectionView};
use api_types::halls::PictureSize;
use catalogue::text;
use locale::format::{LocalTime, decimal};
use serde_json::{Map, Value, json};

use super::Shop;
use super::areas::{is_to_come, period, product_name, public_admissions, public_tiers};
use super::categories::categories;
use super::image::address;
use super::link_preview::LinkPicture;
use super::markdown::Text;
use super::texts::Language;
use crate::texts::PageTexts;

pub struct StructuredData {
    /// Address of the event's page; a path if the shop's address is not configured.
    pub url: String,
    pub picture: LinkPicture,
    /// One line.
    pub description: String,
    /// Safe between `<script>` tags. `None` if the event has no date, which search engines require.
    pub json_ld: Option<String>,
}

const DESCRIPTION_CHARS_MAX: usize = 200;

impl StructuredData {
    /// `when` and `prices` are in the visitor's language.
    pub fn of(shop: &Shop, language: Language, event: &EventView, when: &str, prices: &str) -> Self {
        let site = shop.address();
        let about = &event.about;
        let url = format!("{site}{}", event.public_path());
        let picture = LinkPicture::of(shop, event);
        let image = match &about.picture {
            // Search engines know more formats than messengers.
            Some(picture) => format!("{site}{}", address(picture, PictureSize::Large)),
            None => picture.url.clone(),
        };
        let text = about.description.as_deref().map(|it| Text::of(it, 2));
        let words = text.as_ref().map(|it| it.words.as_str());
        let json_ld = json_ld(event, words, &url, &image);
        Self {
            json_ld: json_ld.map(|data| data.to_string().replace('<', "\\u003c")),
            description: description(language, event, words, when, prices),
            url,
            picture,
        }
    }
}

/// The most urgent notice, the date and the venue, and as much of the event's description as there is room for.
fn description(language: Language, event: &EventView, words: Option<&str>, when: &str, prices: &str) -> String {
    let t = PageTexts::of(language);
    let (first, prices) = match event.sale() {
        SaleState::Cancelled => (t.event_cancelled, ""),
        SaleState::SoldOut => (t.sold_out, ""),
        SaleState::Closed => (t.closed, ""),
        SaleState::Scheduled | SaleState::Open | SaleState::Paused => ("", prices),
    };
    let place = match &event.about.town {
        Some(town) => format!("{}, {town}", event.venue),
        None => event.venue.clone(),
    };
    let line = words.unwrap_or_default().lines().next().unwrap_or_default();
    let parts = [first, when, &place, prices, line];
    let parts = parts.into_iter().filter(|part| !part.is_empty());
    let text = parts.collect::<Vec<_>>().join(". ");
    match text.char_indices().nth(DESCRIPTION_CHARS_MAX) {
        None => text,
        Some((end, _)) => {
            let whole_words = text[..end].rsplit_once(' ');
            format!("{}…", whole_words.map_or(&text[..end], |(words, _)| words))
        }
    }
}

/// The event as <https://schema.org/Event>, with the properties that Google documents for events. What is not known is
/// left out.
fn json_ld(event: &EventView, words: Option<&str>, url: &str, image: &str) -> Option<Value> {
    let about = &event.about;
    let zone = about.time_zone.as_deref().unwrap_or_default();
    // With the venue's offset. In UTC, an evening in America would be on the next day.
    let time = |time: &Option<String>| {
        let at = text::parse_time(time.as_deref()?)?;
        Some(LocalTime::new(at, zone).rfc3339())
    };
    let starts_at = time(&about.starts_at)?;
    let previous = time(&event.previous_starts_at);
    let status = match event.sale() {
        SaleState::Cancelled => "EventCancelled",
        _ if previous.is_some() => "EventRescheduled",
        _ => "EventScheduled",
    };
    let address = match (&about.address, &about.town) {
        // The venue's name is all that people know of the place.
        (None, None) => json!(event.venue),
        (street, town) => known([
            ("@type", Some("PostalAddress".into())),
            ("streetAddress", street.clone().map(Value::from)),
            ("addressLocality", town.clone().map(Value::from)),
        ]),
    };
    let prices = public_admissions(event).flat_map(|it| it.type_prices.iter().chain([&it.price]));
    let is_free = prices.max() == Some(&0);
    let organizer = event.seller();
    let organizer = organizer.map(|name| json!({ "@type": "Organization", "name": name }));
    let data = known([
        ("@context", Some("https://schema.org".into())),
        ("@type", Some("Event".into())),
        ("name", Some(event.name.clone().into())),
        ("url", Some(url.into())),
        ("image", Some(image.into())),
        ("startDate", Some(starts_at.into())),
        // Only a rescheduled event may have it.
        (
            "previousStartDate",
            previous.filter(|_| status == "EventRescheduled").map(Value::from),
        ),
        ("endDate", time(&about.ends_at).map(Value::from)),
        ("doorTime", time(&about.doors_at).map(Value::from)),
        ("eventStatus", Some(schema(status))),
        ("description", words.map(Value::from)),
        (
            "location",
            Some(json!({ "@type": "Place", "name": event.venue, "address": address })),
        ),
        ("organizer", organizer),
        ("typicalAgeRange", about.age_min.map(|age| format!("{age}-").into())),
        ("isAccessibleForFree", is_free.then_some(true.into())),
        (
            "offers",
            // A phase can open before the event's own sale, and put that off.
            Some(offers(
                event,
                url,
                time(&(!event.sells_in_phases()).then(|| event.opens_at.clone())),
            )),
        ),
    ]);
    Some(data)
}

/// An offer for each price category and each public ticket area. An `AggregateOffer` is for offers of several sellers.
fn offers(event: &EventView, url: &str, valid_from: Option<String>) -> Value {
    let offer = |name: &str, sections: &[&SectionView]| {
        let first = sections[0];
        let has_tickets = sections.iter().any(|it| is_to_come(it));
        let opens_at = event.area_of(first).and_then(|it| it.opens_at.clone());
        let opens_at = opens_at.filter(|_| period(first) == SalePeriod::Scheduled);
        let availability = match event.sale() {
            SaleState::Scheduled => "PreOrder",
            SaleState::Open if has_tickets && (event.sells_in_phases() || opens_at.is_some()) => "PreOrder",
            SaleState::Open | SaleState::Paused if has_tickets => "InStock",
            // Tickets can no longer be bought. Google knows no other value for that.
            _ => "SoldOut",
        };
        known([
            ("@type", Some("Offer".into())),
            ("name", Some(event.label(name).into())),
            ("url", Some(url.into())),
            ("price", Some(decimal(first.price, &event.currency).into())),
            ("priceCurrency", Some(event.currency.clone().into())),
            ("availability", Some(schema(availability))),
            ("validFrom", opens_at.or(valid_from.clone()).map(Value::from)),
        ])
    };
    let in_hall = categories(event).into_iter().filter(|it| it.first().area.is_none());
    let in_hall = in_hall.map(|it| offer(it.name.unwrap_or(&it.first().name), &it.sections));
    let areas = public_tiers(event).map(|it| offer(product_name(event, &it.name), &[it]));
    let mut offers: Vec<Value> = in_hall.chain(areas).collect();
    match offers.len() {
        1 => offers.remove(0),
        _ => offers.into(),
    }
}

/// A member of one of schema.org's enumerations.
fn schema(name: &str) -> Value {
    format!("https://schema.org/{name}").into()
}

/// An object with the properties that have a value.
fn known<const N: usize>(properties: [(&str, Option<Value>); N]) -> Value {
    let known = properties.into_iter();
    let known = known.filter_map(|(name, value)| Some((name.to_owned(), value?)));
    Value::Object(known.collect::<Map<_, _>>())
}
