//! Validation of a subscription's settings, and the filter that they describe.

use api_types::feed::FactType;
use api_types::problem::{Code, Problem};
use api_types::subscriptions::{DEFAULT_TYPES, SubscriptionChange};
use base::Context;
use base::identity::Caller;
use base::input::at_most;
use catalogue::subscriptions::{DESCRIPTION_CHARS_MAX, Settings, State, TYPES_MAX, URL_BYTES_MAX};
use catalogue::text;
use ledger::EventId;
use people::HouseId;

use super::receiver;

/// Checks the given fields and writes them into `settings`.
///
/// # Errors
/// The first field that is not valid.
pub(super) fn apply_change(
    context: &Context,
    caller: &Caller,
    house: HouseId,
    change: SubscriptionChange,
    settings: &mut Settings,
) -> Result<(), Problem> {
    if let Some(url) = change.url {
        if url.len() > URL_BYTES_MAX {
            return Err(Problem::field("url", format!("at most {URL_BYTES_MAX} characters")));
        }
        let checked = context.config.webhook_destinations.check_url(&url);
        checked.map_err(|detail| Problem::field("url", detail))?;
        // Forms send the URL with every change, and an unchanged one stays with its admin.
        if !receiver::url(context, settings).is_ok_and(|known| known == url) {
            receiver::set_url(context, settings, &url);
            receiver::set_admin(context, settings, caller);
        }
    }
    if let Some(description) = change.description {
        if description.chars().count() > DESCRIPTION_CHARS_MAX || description.contains(char::is_control) {
            let detail = format!("at most {DESCRIPTION_CHARS_MAX} printable characters in one line");
            return Err(Problem::field("description", detail));
        }
        settings.description = description;
    }
    if let Some(mut types) = change.types {
        at_most("types", types.len(), TYPES_MAX)?;
        if let Some(index) = types.iter().position(|name| FactType::named(name).is_none()) {
            return Err(Problem::field(format!("types[{index}]"), "no such type of fact"));
        }
        types.sort();
        types.dedup();
        settings.types = types;
    }
    if let Some(id) = change.event_id {
        // The filter may still name an event that was deleted.
        let is_own = |event: &EventId| {
            let known = context.any_event(*event);
            settings.event == Some(*event) || known.is_some_and(|known| known.organizer() == house.0)
        };
        let event = text::parse_event(&id).filter(is_own);
        if event.is_none() && !id.is_empty() {
            return Err(Problem::new(Code::EVENT_UNKNOWN, "the house has no such event").at("event_id"));
        }
        settings.event = event;
    }
    match change.enabled {
        Some(true) => settings.state = State::Enabled,
        Some(false) if settings.state == State::Enabled => settings.state = State::DisabledByMember,
        _ => {}
    }
    Ok(())
}

/// Whether a fact of the subscription's house passes its filter.
pub(super) fn accepts(settings: &Settings, kind: &str, event: EventId) -> bool {
    let has_type = if settings.types.is_empty() {
        DEFAULT_TYPES.contains(&kind)
    } else {
        settings.types.iter().any(|name| name == kind)
    };
    has_type && settings.event.is_none_or(|only| only == event)
}
