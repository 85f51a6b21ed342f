//! A ticket as wallets show it: the same facts as on the printed one.

use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use base::houses::colour::Colour;
use base::legal::LegalPage;
use base::people::profile::Profile;
use catalogue::{EventDetails, EventRecord, text};
use ledger::Timestamp;
use ledger::events::Sale;
use locale::Language;
use locale::format::{LocalTime, chair_name, known, list};
use people::HouseId;
use sale::brand::{Brand, absolute_legal_links};
use sale::events::about::place_line;
use sale::mails::holder_rules;
use sale::orders::answers::stored::answers_of;
use sale::orders::type_label;
use sale::tickets::days::Schedule;
use sale::tickets::show::{FoundTicket, describe};
use sale::tickets::words::{Words, event_name, order_name, translated};
use wallets::{ChangingDigits, Colours, Event, Order, Place, Ticket};

use crate::texts::WalletTexts;

/// The longest interval that Apple Wallet accepts.
const INTERVAL_MS_MAX: u64 = 24 * 3_600_000;

/// Bounds the size of a pass for an event that lasts for months.
const INTERVALS_MAX: usize = 32;

/// A ticket in its buyer's language.
pub async fn content(context: &Context, found: &FoundTicket) -> Result<(Ticket, Language), Problem> {
    let view = describe(context, found, false).await?;
    let (ticket, record) = (&found.ticket, &found.record);
    // Buyers with a token of another issuer have no profile here.
    let profile = context.order_profile(ticket.buyer, ticket.order)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::EN));
    let answers = answers_of(context, ticket.buyer, ticket.order)?;
    let holder = answers.name(record, ticket.leg.into(), ticket.ordinal);
    let t = WalletTexts::of(profile.language);
    let shop = context.config.shop.url_of(record.organizer);
    let is_cancelled = record.plan.rules.sale == Sale::Cancelled;
    let language = profile.language;
    let label = |name: String| translated(record, language, &name).to_owned();
    let place = match view.place {
        None if view.area.is_some() => Place::default(),
        None => Place {
            section: label(view.section),
            ..Place::default()
        },
        Some(place) => Place {
            door: place.entrance,
            label: Some(chair_name(&place.row_label, &place.seat_label, [t.row, t.seat])),
            section: place.block,
            row: Some(place.row_label),
            seat: Some(place.seat_label),
        },
    };
    let schedule = Schedule::of(&record.details, &[ticket.section.section]);
    let mut terms = schedule.lines(profile.language);
    terms.push(rules(context, found, &profile)?);
    let mut event = event(context, record, profile.language, terms.join("\n"));
    if let Some((start, end)) = schedule.span() {
        let time = |at| Some(LocalTime::new(at, &record.details.time_zone).rfc3339());
        (event.starts_at, event.doors_at, event.ends_at) = (time(start), None, time(end));
    }
    event.intervals = intervals(&record.details, &schedule);
    let kind = if record.plan.is_extra(ticket.section.section) {
        Some(t.extra.to_owned())
    } else {
        type_label(language, view.ticket_type.map(label), view.complimentary)
    };
    let is_test = context.read(ticket.order.home(), |ledger, _| {
        ledger.order(ticket.order).is_some_and(|it| ledger.is_test_order(it))
    })?;
    let test = is_test.then(|| t.test_ticket.to_owned());
    let kind: Vec<String> = test.into_iter().chain(view.area.map(label)).chain(kind).collect();
    let days: Vec<String> = view.days.into_iter().map(|day| label(day.name)).collect();
    let content = Ticket {
        id: text::id(ticket.id.0),
        event,
        order: Order {
            name: order_name(ticket.order),
            page: shop.map(|url| format!("{url}/o/{}", text::id(ticket.order.0))),
        },
        place,
        kind: known(&kind.join(" – ")),
        days: known(&list(&days)),
        holder: holder.or(profile.name).unwrap_or(profile.email),
        code: view.code,
        short_code: view.short_code,
        changing: view.changing_code.map(|changing| ChangingDigits {
            secret: changing.secret,
            period_ms: changing.period_seconds * 1_000,
            length: changing.digits,
        }),
        is_void: view.status == "void" || is_cancelled,
    };
    Ok((content, profile.language))
}

/// See [`Event::intervals`].
fn intervals(details: &EventDetails, schedule: &Schedule<'_>) -> Option<Vec<[String; 2]>> {
    let (start, end) = schedule.span().or(details.starts_at.zip(details.ends_at))?;
    if end <= start.plus_ms(INTERVAL_MS_MAX) {
        return None;
    }
    let days = match schedule.days() {
        [] => vec![(start, end)],
        days => days.to_vec(),
    };
    let time = |ms| LocalTime::new(Timestamp(ms), &details.time_zone).rfc3339();
    let parts = days.into_iter().flat_map(|(start, end)| {
        let starts = (start.0..end.0).step_by(INTERVAL_MS_MAX as usize);
        starts.map(move |from| [from, end.0.min(from + INTERVAL_MS_MAX)].map(time))
    });
    let parts: Vec<_> = parts.take(INTERVALS_MAX + 1).collect();
    Some(if parts.len() > INTERVALS_MAX { Vec::new() } else { parts })
}

/// The holder's options for transfer, return and resale. Without the order, only the organizer's own policy is known.
fn rules(context: &Context, found: &FoundTicket, profile: &Profile) -> Result<String, Problem> {
    let id = found.ticket.order;
    let Some(order) = context.read(id.home(), |ledger, _| ledger.order(id).cloned())? else {
        let record = &found.record;
        return Ok(translated(record, profile.language, &record.details.refund_rules).to_owned());
    };
    let words = Words {
        places: &Places::of(context, &found.record)?,
        order: &order,
        holder: found.ticket.buyer,
        for_buyer: found.ticket.buyer == found.bought_by,
        for_house: false,
        profile,
        page: None,
    };
    holder_rules::text(context, &words)
}

fn event(context: &Context, record: &EventRecord, language: Language, rules: String) -> Event {
    let details = &record.details;
    let time = |at| LocalTime::new(at, &details.time_zone).rfc3339();
    let brand = Brand::of_house(context, HouseId(record.organizer));
    let shop = &context.config.shop;
    let site = shop.url_of(record.organizer).unwrap_or_default();
    let links = absolute_legal_links(context, brand.as_ref(), language);
    let link = |page: LegalPage| {
        let link = links.iter().find(|(title, _)| *title == page.title(language));
        link.map(|(_, address)| address.trim_start_matches("mailto:").to_owned())
    };
    let terms: Vec<String> = [Some(rules), link(LegalPage::Terms)].into_iter().flatten().collect();
    Event {
        id: text::id(record.plan.event.0),
        name: event_name(record, language).to_owned(),
        seller: context.seller(record),
        venue: record.venue.clone(),
        address: place_line([Some(&details.address), Some(&details.town), None]),
        starts_at: details.starts_at.map(time),
        doors_at: details.doors_at.map(time),
        ends_at: details.ends_at.map(time),
        intervals: None,
        terms: terms.join("\n"),
        terms_continued: match site {
            "" => WalletTexts::of(language).terms_in_shop.to_owned(),
            site => {
                let event = text::id(record.plan.event.0);
                format!("{} {site}/e/{event}", WalletTexts::of(language).terms_in_shop)
            }
        },
        contact: link(LegalPage::Contact).unwrap_or_default(),
        colours: colours(brand.as_ref()),
    }
}

/// A logo cannot have a backing in a wallet, so the whole pass takes that colour.
fn colours(brand: Option<&Brand>) -> Colours {
    let ground = brand.and_then(Brand::colour).unwrap_or(Colour::DARK);
    let ground = brand.and_then(|it| it.logo_backing(ground)).unwrap_or(ground);
    Colours {
        ground: ground.0,
        text: ground.text().0,
    }
}
