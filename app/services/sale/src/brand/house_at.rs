//! Lookup of the house whose branding applies to a URL at the operator's domain.

use std::borrow::Cow;
use std::convert::Infallible;
use std::sync::Arc;

use api_types::problem::Problem;
use base::SaleContext;
use catalogue::backend::read_catalogue;
use catalogue::text;
use ledger::{EventId, OrderId};
use people::HouseId;
use percent_encoding::percent_decode_str;

use crate::events::organizer_name::public_name;

/// The most nested URLs that are examined to find the house whose branding applies to a page. A URL can contain another
/// as its return path: `/signin?return_to=` can contain `/resume?to=`, which contains `/e/{id}/seats`.
const NESTED_PATHS_MAX: usize = 3;

/// Finds the house whose branding applies to a URL. The first of these rules that applies decides:
///
/// 1. If the path names an event or an order, the result is the house of that event or order.
/// 2. If the query has the parameter `organizer`, the result is the house that it names.
/// 3. If the query has a return path, such as the page to open after a sign-in, the rules are applied to that path.
///
/// Only local state is read, so a front node finds only the houses of the events that it sells.
pub fn house_at(context: &SaleContext, path_and_query: &str) -> Option<HouseId> {
    let mut target = Cow::Borrowed(path_and_query);
    for _ in 0..NESTED_PATHS_MAX {
        let (path, query) = target.split_once('?').unwrap_or((&*target, ""));
        let mut segments = path.split('/').skip(1);
        match (segments.next(), segments.next()) {
            (Some("e"), Some(name)) => {
                let of_slug = || {
                    let slug = name.to_ascii_lowercase();
                    read_catalogue(&*context.backend, |it| it.event_of_slug(&slug))
                };
                return context.organizer_of(text::parse_event(name).or_else(of_slug)?);
            }
            (Some("o"), Some(id)) => {
                // Without the replica, or for an archived order, the page takes the brand from the event that it has
                // loaded.
                let Ok(Some(event)) = event_of(context, text::parse_order(id)?) else {
                    return None;
                };
                return context.organizer_of(event);
            }
            _ => {}
        }
        if let Some(name) = organizer_in(query) {
            return house_named(context, name);
        }
        let next = parameter(query, "return_to").or_else(|| parameter(query, "to"))?;
        target = Cow::Owned(percent_decode_str(next).decode_utf8_lossy().into_owned());
    }
    None
}

/// The value of the parameter `organizer` in a URL's query string, which is the public name of a house.
pub fn organizer_in(query: &str) -> Option<&str> {
    parameter(query, "organizer")
}

/// The house with this public name, if it has a profile on this node.
pub fn house_named(context: &SaleContext, name: &str) -> Option<HouseId> {
    let backend = &*context.backend;
    let count = read_catalogue(backend, |it| it.house_ids().len());
    let index = || {
        let ids = read_catalogue(backend, |it| Vec::from_iter(it.house_ids()));
        let named = ids.into_iter().map(|id| (public_name(id.0), id));
        Ok::<_, Infallible>(Arc::new(named.collect()))
    };
    let Ok(houses) = context.houses_by_name.get(count, backend.now(), index);
    houses.get(name).copied()
}

/// The value of a query parameter, still percent-encoded; `None` if it is missing or empty.
fn parameter<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let (_, value) = pairs.find(|(known, _)| *known == name)?;
    (!value.is_empty()).then_some(value)
}

fn event_of(context: &SaleContext, order: OrderId) -> Result<Option<EventId>, Problem> {
    context.read(order.home(), |ledger, _| match ledger.order(order) {
        Some(open) => Some(open.event),
        None => ledger.closed_order(order).map(|closed| closed.event),
    })
}
