//! The people on a waiting list, for the house.

use api_types::problem::{Code, Problem};
use api_types::standby::StandbyPerson;
use base::Context;
use base::halls::Places;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::BuyerId;
use sale::orders::contact::contact;

const PAGE_PEOPLE: usize = 100;

/// The people from position `from` on, and the first position of the next page.
pub(super) fn page(
    context: &Context,
    record: &EventRecord,
    from: usize,
) -> Result<(Vec<StandbyPerson>, Option<usize>), Problem> {
    let invalid = || Problem::new(Code::QUERY_INVALID, "a position from 1").at("list_from");
    let skipped = from.checked_sub(1).ok_or_else(invalid)?;
    let mut line: Vec<(u64, BuyerId)> = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(record.plan.event);
        let entries = list.into_iter().flat_map(|list| list.entries());
        let staying = entries.filter(|(_, entry)| !entry.is_leaving);
        staying.map(|(id, entry)| (entry.number, id)).collect()
    });
    line.sort_unstable();
    let places = Places::of(context, record)?;
    let page = line.iter().enumerate().skip(skipped).take(PAGE_PEOPLE);
    let page = page.filter_map(|(at, (_, person))| view(context, &places, at + 1, *person));
    let next = from.saturating_add(PAGE_PEOPLE);
    Ok((page.collect(), (next <= line.len()).then_some(next)))
}

/// `None` if the person has just left the list.
fn view(context: &Context, places: &Places<'_>, position: usize, person: BuyerId) -> Option<StandbyPerson> {
    let entry = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(places.record().plan.event)?;
        list.entry(person).cloned()
    })?;
    let (name, email) = contact(context, person).map_or((None, None), |it| (it.name, Some(it.email)));
    let offer = entry.offer.filter(|offer| offer.is_announced);
    Some(StandbyPerson {
        position,
        name,
        email,
        count: entry.wish.count,
        together: entry.wish.is_together,
        accessible: entry.wish.is_accessible,
        categories: places.categories(entry.wish.sections.iter().copied()),
        joined_at: text::time(entry.joined_at),
        offered_until: offer.map(|offer| text::time(offer.until)),
    })
}
