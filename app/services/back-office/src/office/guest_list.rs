//! Guest lists: complimentary tickets, reserved and issued order by order as at the counter.
//!
//! A guest with an email address gets an order of their own. Consecutive guests without one share an order, which is
//! printed.
//!
//! The key of each order is derived from the caller, the list's key and the order's part of the list. A repeated
//! request therefore finds the orders of the first one, and finishes those that are only reserved.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use api_types::batches::{
    GUESTS_MAX, GuestListAnswer, GuestListRequest, GuestOrderResult, GuestRequest, TICKETS_PER_GUEST_MAX,
};
use api_types::imports::{GuestListPreview, ImportQuery};
use api_types::office::{OfficePayRequest, OfficeRequest};
use api_types::orders::{OrderState, OrderView};
use api_types::problem::{Code, Problem};
use api_types::reserve::{BestAvailable, StandingWant};
use base::Context;
use base::auth::{AuditContext, Task};
use base::clients::Client;
use base::events::parse_event_id;
use base::halls::Places;
use base::idempotency::{self, RequestKey};
use base::identity::Caller;
use base::input::{at_most, id_of_key};
use base::text_fields::is_line;
use bytes::Bytes;
use catalogue::{EventRecord, KeyBinding, text};
use ledger::SectionNo;
use ledger::events::Layout;
use ledger::limits::{SEATS_PER_LEG_MAX, SECTIONS_PER_EVENT_MAX};
use sale::checkout::pay::PayOutcome;
use sale::events::browse::counts_by_section;
use sale::orders::find_visible;
use sale::orders::view::order_view;
use sale::reserve::named_seat;
use sale::reserve::tiers::office_places;
use serde_json::json;

use super::customer::NAME_CHARS_MAX;
use super::{counter, pay};
use crate::batch::{TimeBudget, check_key, check_length};
use crate::list_import::{Choices, ListKind, guests};

/// 200 guests and the names of 2,000 sections, in any script.
pub const REQUEST_BYTES_MAX: usize = 1 << 20;

/// The event for which the caller may issue complimentary tickets.
pub async fn authorize(context: &Context, caller: &Caller, event_id: &str) -> Result<Arc<EventRecord>, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(caller, Task::Orders, &record)?;
    Ok(record)
}

/// Reads the guests of a file, after [`authorize`]. Those under an open question are left out.
pub async fn preview(
    context: &Context,
    client: Client,
    query: &ImportQuery,
    file: Bytes,
) -> Result<GuestListPreview, Problem> {
    let choices = Choices::parse(ListKind::Guests, query)?;
    let permit = context.admit_upload(client.0).await?;
    let (listed, preview) = permit.read(move || guests::read(&file, &choices)).await?;
    let (doubtful, clear): (Vec<_>, Vec<_>) = listed.into_iter().partition(|it| it.is_doubtful);
    Ok(GuestListPreview {
        guests: clear.into_iter().map(|it| it.guest).collect(),
        doubtful: doubtful.len() as u64,
        preview,
    })
}

/// Issues complimentary tickets to each guest. `key` is the request's `Idempotency-Key`.
pub async fn issue(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    key: Option<String>,
    request: GuestListRequest,
) -> Result<GuestListAnswer, Problem> {
    let record = authorize(context, &caller, event_id).await?;
    validate_guests(context, &request.guests)?;
    validate_seats(&record, &request)?;
    check_key(request.batch_key.as_deref())?;
    let key = request.batch_key.clone().or(key);
    let list = GuestList {
        context,
        caller,
        audit,
        record: &record,
        key: key.unwrap_or_else(|| text::id(context.random_id())),
        sections: sections(&record, &request.sections)?,
        request,
    };
    let (budget, mut orders) = (TimeBudget::start(), Vec::new());
    // One after the other, so that the best available seats are side by side.
    for group in groups(&list.request.guests) {
        let result = budget.attempt(list.issue(group.clone())).await;
        orders.push(GuestOrderResult {
            first_guest: group.start,
            guest_count: group.len(),
            status: result.status,
            order: result.value,
            refusal: result.refusal,
        });
    }
    Ok(GuestListAnswer { orders })
}

fn validate_guests(context: &Context, guests: &[GuestRequest]) -> Result<(), Problem> {
    check_length("guests", guests.len(), GUESTS_MAX)?;
    for (number, guest) in guests.iter().enumerate() {
        let field = |name: &str| format!("guests[{number}].{name}");
        if !is_line(&guest.name, NAME_CHARS_MAX) {
            let detail = format!("1 to {NAME_CHARS_MAX} printable characters");
            return Err(Problem::field(field("name"), detail));
        }
        if let Some(Err(why)) = guest.email.as_deref().map(|email| context.recipient(email)) {
            return Err(Problem::field(field("email"), why.to_string()));
        }
        if !(1..=TICKETS_PER_GUEST_MAX).contains(&guest.tickets()) {
            return Err(Problem::field(
                field("quantity"),
                format!("1 to {TICKETS_PER_GUEST_MAX}"),
            ));
        }
    }
    if holders(guests).count() > GUESTS_MAX {
        return Err(Problem::field("guests", format!("at most {GUESTS_MAX} tickets")));
    }
    Ok(())
}

/// The guest of each ticket.
fn holders(guests: &[GuestRequest]) -> impl Iterator<Item = &GuestRequest> {
    guests
        .iter()
        .flat_map(|guest| std::iter::repeat_n(guest, guest.tickets()))
}

fn validate_seats(record: &EventRecord, request: &GuestListRequest) -> Result<(), Problem> {
    if request.seat_ids.is_empty() {
        return Ok(());
    }
    if !request.sections.is_empty() {
        return Err(Problem::field("sections", "either seat_ids or sections"));
    }
    if request.seat_ids.len() != holders(&request.guests).count() {
        return Err(Problem::field("seat_ids", "one seat for each ticket"));
    }
    let mut listed = BTreeSet::new();
    for (number, id) in request.seat_ids.iter().enumerate() {
        let field = || format!("seat_ids[{number}]");
        let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field());
        if !listed.insert(named_seat(record, id).ok_or_else(unknown)?) {
            return Err(Problem::field(field(), "this seat is listed twice"));
        }
    }
    Ok(())
}

/// The sections in which the best available seats are searched. Both lists are empty for all sections.
#[derive(Default)]
struct Sections {
    seated: Vec<String>,
    standing: Vec<SectionNo>,
}

fn sections(record: &EventRecord, names: &[String]) -> Result<Sections, Problem> {
    at_most("sections", names.len(), SECTIONS_PER_EVENT_MAX)?;
    let mut sections = Sections::default();
    for (number, name) in names.iter().enumerate() {
        let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at(format!("sections[{number}]"));
        let section = record.section_no(name).ok_or_else(unknown)?;
        match record.plan.section(section).ok_or_else(unknown)?.layout {
            Layout::Seated(_) => sections.seated.push(name.clone()),
            Layout::Standing { .. } => sections.standing.push(section),
        }
    }
    Ok(sections)
}

/// The guests of each order, by their indexes in the list.
#[doc(hidden)]
pub fn groups(guests: &[GuestRequest]) -> Vec<Range<usize>> {
    let mut groups: Vec<Range<usize>> = Vec::new();
    for at in 0..guests.len() {
        let has_room = |group: &&mut Range<usize>| {
            let joined = &guests[group.start..=at];
            joined.iter().all(|guest| guest.email.is_none()) && holders(joined).count() <= SEATS_PER_LEG_MAX
        };
        match groups.last_mut().filter(has_room) {
            Some(group) => group.end += 1,
            None => groups.push(at..at + 1),
        }
    }
    groups
}

struct GuestList<'a> {
    context: &'a Context,
    caller: Caller,
    audit: AuditContext,
    record: &'a EventRecord,
    key: String,
    sections: Sections,
    request: GuestListRequest,
}

impl GuestList<'_> {
    async fn issue(&self, group: Range<usize>) -> Result<OrderView, Problem> {
        let (context, caller) = (self.context, self.caller);
        let order = self.reserve(group).await?;
        if order.state() == OrderState::Paid {
            return Ok(order);
        }
        let free = OfficePayRequest {
            method: "free".to_owned(),
            price: None,
            received: None,
        };
        let id = &order.order_id;
        let PayOutcome::Paid { .. } = pay::record(context, caller, self.audit.clone(), id, free).await? else {
            return Err(Problem::new(Code::OUTCOME_UNKNOWN, "the tickets are being issued"));
        };
        let (paid, _) = find_visible(context, id, &caller, Task::Orders, false).await?;
        Ok(order_view(&Places::of(context, self.record)?, &paid, false))
    }

    /// A `batch_key` allows an edited list, so each order's position is bound to its guests. Other guests at that
    /// position are refused: some of them may have tickets already.
    async fn reserve(&self, group: Range<usize>) -> Result<OrderView, Problem> {
        let (context, caller) = (self.context, self.caller);
        let (key, request) = (self.order_key(&group), self.reservation(group.clone())?);
        let hash = |part: &[u8]| idempotency::hash(&context.config.idempotency_key, &[part]);
        let position = json!(["guest list", text::id(self.record.plan.event.0), self.key, group.start]);
        let binding = KeyBinding {
            caller: hash(&caller.person.0.to_be_bytes()),
            key: hash(position.to_string().as_bytes()),
            request: hash(key.as_bytes()),
            at: context.backend.now(),
        };
        let is_bound = self.request.batch_key.is_some();
        let is_first = is_bound && idempotency::bind(context, binding).await?;
        let key = RequestKey::unbound(Some(key));
        let order = counter::reserve(context, caller, self.audit.clone(), key, request).await;
        let is_refused = order
            .as_ref()
            .is_err_and(|problem| problem.code().status.is_client_error());
        if is_first && is_refused {
            idempotency::release(context, binding).await;
        }
        order
    }

    /// It covers the content, because an order must not be reported for other guests.
    fn order_key(&self, group: &Range<usize>) -> String {
        let request = &self.request;
        let (guests, seats) = (&request.guests[group.clone()], self.seats(group));
        let guests: Vec<_> = holders(guests).map(|guest| (&guest.name, &guest.email)).collect();
        let content = json!([self.key, group.start, guests, seats, request.sections]);
        let id = id_of_key("usher guests 1", self.caller.person.0, &content.to_string());
        text::id(id)
    }

    /// `None` if the list names no seats.
    fn seats(&self, group: &Range<usize>) -> Option<&[String]> {
        let before = |guest: usize| holders(&self.request.guests[..guest]).count();
        self.request.seat_ids.get(before(group.start)..before(group.end))
    }

    fn reservation(&self, group: Range<usize>) -> Result<OfficeRequest, Problem> {
        let guests = &self.request.guests[group.clone()];
        let customer = guests.first().filter(|guest| guest.email.is_some());
        let count = holders(guests).count() as u8;
        let mut request = OfficeRequest {
            replaces: None,
            event_id: text::id(self.record.plan.event.0),
            seat_ids: Vec::new(),
            general_admission: Vec::new(),
            best_available: None,
            email: customer.and_then(|guest| guest.email.clone()),
            name: customer.map(|guest| guest.name.clone()),
            names: holders(guests).map(|guest| guest.name.clone()).collect(),
            language: self.request.language,
            until: None,
        };
        if let Some(seats) = self.seats(&group) {
            request.seat_ids = seats.to_vec();
        } else if let Some(section) = self.standing_section(count)? {
            let section = self.record.section_name(section).to_owned();
            request.general_admission = vec![StandingWant { section, count }];
        } else {
            request.best_available = Some(BestAvailable {
                count,
                sections: self.sections.seated.clone(),
                max_price: None,
                accessible: false,
                except: Vec::new(),
            });
        }
        Ok(request)
    }

    /// The first standing section with room, or else the first one, which the ledger refuses. `None` if seats are
    /// searched instead.
    fn standing_section(&self, count: u8) -> Result<Option<SectionNo>, Problem> {
        let Sections { seated, standing } = &self.sections;
        if !seated.is_empty() || standing.is_empty() {
            return Ok(None);
        }
        let counts = counts_by_section(self.context, self.record)?;
        let has_room = |section: &&SectionNo| {
            let places = match self.record.details.area_of(**section) {
                Some(area) => office_places(area, &counts),
                None => counts.get(usize::from(section.0)).map_or(0, |it| it.available),
            };
            places >= count.into()
        };
        Ok(standing.iter().find(has_room).or(standing.first()).copied())
    }
}
