//! Listing, creation and changes of vouchers by the organizer.

use api_types::problem::{Code, Problem};
use api_types::vouchers::{VoucherChange, VoucherList, VoucherRequest, VoucherView};
use base::Context;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::halls::Places;
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::at_most;
use base::text_fields::is_line;
use catalogue::{EventRecord, seat_ids, text};
use ledger::events::Layout;
use ledger::limits::{SECTIONS_PER_EVENT_MAX, SINGLE_CODES_MAX, VOUCHER_SEATS_MAX, VOUCHERS_PER_EVENT_MAX};
use ledger::quotas::Counter;
use ledger::vouchers::{Discount, KeptSeats, Voucher, VoucherCodes};
use ledger::{SectionNo, Timestamp};
use sale::vouchers::offer::unlocked_areas;
use sale::vouchers::text::letters;

use super::change::change_vouchers;
use super::view::voucher_view;

const NAME_CHARS_MAX: usize = 64;

const CODE_LETTERS_MIN: usize = 4;

const CODE_CHARS_MAX: usize = 32;

/// The vouchers of an event, with the number of tickets that were bought with each.
pub async fn list(context: &Context, caller: Caller, event_id: &str) -> Result<VoucherList, Problem> {
    let record = context.event(parse_event_id(event_id)?)?;
    context.require(&caller, Task::Sale, &record)?;
    let vouchers = record.plan.rules.vouchers.iter();
    let vouchers = vouchers.map(|voucher| view(context, &record, voucher));
    let vouchers = vouchers.collect::<Result<_, _>>()?;
    Ok(VoucherList { vouchers })
}

fn view(context: &Context, record: &EventRecord, voucher: &Voucher) -> Result<VoucherView, Problem> {
    let (event, number) = (record.plan.event, voucher.number);
    let used = context.read(record.plan.first_shard(), |ledger, _| {
        ledger.count(event, Counter::Voucher(number))
    })?;
    Ok(voucher_view(&Places::of(context, record)?, voucher, used))
}

/// Creates a voucher: one shared promo code, or many single-use codes.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    key: RequestKey,
    request: VoucherRequest,
) -> Result<VoucherView, Problem> {
    let event = parse_event_id(event_id)?;
    let about = format!("{} {:?}", text::id(event.0), request.name);
    let entry = audit.entry(context, "voucher.create", about);
    // A repeated request finds the voucher that it has made.
    let secret_of = |key: &str| context.config.people.voucher_key(event, key);
    let random = context.random_bytes();
    let make = |record: &EventRecord, vouchers: &mut Vec<Voucher>| {
        let key = key.across_upgrade(|key| {
            let secret = secret_of(key);
            vouchers
                .iter()
                .any(|it| matches!(it.codes, VoucherCodes::Single { key, .. } if key == secret))
        });
        let secret = key.map_or(random, secret_of);
        let number = vouchers.last().map_or(1, |last| last.number + 1);
        let places = Places::of(context, record)?;
        let voucher = new_voucher(&request, &places, number, secret, context.backend.now())?;
        let is_known = |known: &&Voucher| {
            let number = known.number;
            let codes = known.codes == voucher.codes && known.name == voucher.name;
            codes
                && **known
                    == Voucher {
                        number,
                        ..voucher.clone()
                    }
        };
        if let Some(known) = vouchers.iter().find(is_known) {
            return Ok(known.number);
        }
        check_code(vouchers, &voucher)?;
        append(vouchers, voucher)?;
        Ok(number)
    };
    let (record, number) = change_vouchers(context, &caller, event, &entry, make).await?;
    let voucher = find(&record, number)?;
    let view = view(context, &record, voucher)?;
    Ok(view)
}

/// Adds a voucher to those of an event, within their limits.
pub(crate) fn append(vouchers: &mut Vec<Voucher>, voucher: Voucher) -> Result<(), Problem> {
    if vouchers.len() >= VOUCHERS_PER_EVENT_MAX {
        let detail = format!("an event has at most {VOUCHERS_PER_EVENT_MAX} vouchers");
        return Err(Problem::new(Code::VOUCHERS_MAX, detail));
    }
    let kept = vouchers.iter().chain([&voucher]).flat_map(|it| &it.seats);
    if kept.map(|kept| kept.seats.len()).sum::<usize>() > VOUCHER_SEATS_MAX {
        let detail = format!("at most {VOUCHER_SEATS_MAX} seats in all vouchers");
        return Err(Problem::field("seats", detail));
    }
    vouchers.push(voucher);
    Ok(())
}

/// Changes how often a voucher can be used and until when.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event: &str,
    number: &str,
    request: VoucherChange,
) -> Result<VoucherView, Problem> {
    let event = parse_event_id(event)?;
    let number: u16 = number.parse().map_err(|_| unknown())?;
    let about = format!("{} {number}", text::id(event.0));
    let entry = audit.entry(context, "voucher.change", about);
    let edit = |_: &EventRecord, vouchers: &mut Vec<Voucher>| {
        let mut known = vouchers.iter_mut();
        let known = known.find(|voucher| voucher.number == number);
        apply_change(&request, known.ok_or_else(unknown)?)
    };
    let (record, ()) = change_vouchers(context, &caller, event, &entry, edit).await?;
    let voucher = find(&record, number)?;
    view(context, &record, voucher)
}

pub(crate) fn unknown() -> Problem {
    Problem::new(Code::VOUCHER_UNKNOWN, "the event has no such voucher")
}

pub(crate) fn find(record: &EventRecord, number: u16) -> Result<&Voucher, Problem> {
    record.plan.rules.voucher(number).ok_or_else(unknown)
}

fn check_code(known: &[Voucher], voucher: &Voucher) -> Result<(), Problem> {
    let VoucherCodes::Common(code) = &voucher.codes else {
        // Single codes follow from the request's key, and no two vouchers may share them.
        return if known.iter().any(|known| known.codes == voucher.codes) {
            Err(base::idempotency::reused())
        } else {
            Ok(())
        };
    };
    let wanted = letters(code);
    let is_same = |known: &Voucher| match &known.codes {
        VoucherCodes::Common(code) => letters(code) == wanted,
        VoucherCodes::Single { .. } => false,
    };
    if known.iter().any(is_same) {
        Err(Problem::field("code", "another voucher has this code"))
    } else {
        Ok(())
    }
}

fn check_name(name: &str) -> Result<String, Problem> {
    let name = name.trim();
    if !name.is_empty() && is_line(name, NAME_CHARS_MAX) {
        Ok(name.to_owned())
    } else {
        let detail = format!("1 to {NAME_CHARS_MAX} printable characters");
        Err(Problem::field("name", detail))
    }
}

fn read_time(field: &str, time: Option<&String>) -> Result<Option<Timestamp>, Problem> {
    let read =
        |time: &String| text::parse_time(time).ok_or_else(|| Problem::field(field, "an RFC 3339 time since 1970"));
    time.map(read).transpose()
}

pub(crate) fn apply_change(voucher_change: &VoucherChange, voucher: &mut Voucher) -> Result<(), Problem> {
    if let Some(name) = &voucher_change.name {
        voucher.name = check_name(name)?;
    }
    if voucher_change.tickets == Some(0) {
        return Err(Problem::field("tickets", "at least 1; `ends_at` ends a voucher"));
    }
    if voucher_change.tickets_each == Some(0) {
        return Err(Problem::field("tickets_each", "at least 1"));
    }
    voucher.tickets_max = voucher_change.tickets.unwrap_or(voucher.tickets_max);
    voucher.tickets_each_max = voucher_change.tickets_each.unwrap_or(voucher.tickets_each_max);
    if let Some(end) = read_time("ends_at", voucher_change.ends_at.as_ref())? {
        voucher.ends_at = Some(end);
    }
    Ok(())
}

fn new_voucher(
    request: &VoucherRequest,
    places: &Places<'_>,
    number: u16,
    key: [u8; 16],
    now: Timestamp,
) -> Result<Voucher, Problem> {
    let record = places.record();
    at_most("categories", request.categories.len(), SECTIONS_PER_EVENT_MAX)?;
    at_most("seats", request.seats.len(), VOUCHER_SEATS_MAX)?;
    let name = check_name(&request.name)?;
    let codes = requested_codes(request, key)?;
    let discount = request
        .discount
        .read()
        .map_err(|(field, detail)| Problem::field(format!("discount.{field}"), detail))?;
    let sections = requested_sections(request, places)?;
    let seats = kept_seats(record, &request.seats)?;
    let opens_at = read_time("opens_at", request.opens_at.as_ref())?;
    let ends_at = read_time("ends_at", request.ends_at.as_ref())?;
    if ends_at.is_some_and(|end| end <= now.max(opens_at.unwrap_or_default())) {
        let detail = "later than now, and than `opens_at`";
        return Err(Problem::field("ends_at", detail));
    }
    if opens_at.is_some_and(|from| from >= record.plan.rules.opens_at) {
        let detail = "before the sale opens for everybody";
        return Err(Problem::field("opens_at", detail));
    }
    let unlocks = !seats.is_empty() || !unlocked_areas(record, &sections).is_empty();
    if discount == Discount::Nothing && !unlocks && opens_at.is_none() {
        let detail = "a voucher needs a discount, seats, a hidden area, or an early begin";
        return Err(Problem::field("discount", detail));
    }
    let (each, all) = match &codes {
        VoucherCodes::Common(_) => (u16::MAX, u32::MAX),
        VoucherCodes::Single { count, .. } => {
            let each = request.tickets_each.unwrap_or(1);
            (1, count.saturating_mul(each.into()))
        }
    };
    if request.tickets == Some(0) || request.tickets_each == Some(0) {
        return Err(Problem::field("tickets", "at least 1"));
    }
    Ok(Voucher {
        number,
        name,
        codes,
        discount,
        sections,
        seats,
        tickets_max: request.tickets.unwrap_or(all),
        tickets_each_max: request.tickets_each.unwrap_or(each),
        opens_at,
        ends_at,
    })
}

fn requested_codes(request: &VoucherRequest, key: [u8; 16]) -> Result<VoucherCodes, Problem> {
    match (&request.code, request.single_codes) {
        (Some(code), None) => {
            let code = code.trim();
            let enough = letters(code).chars().count() >= CODE_LETTERS_MIN;
            if enough && is_line(code, CODE_CHARS_MAX) {
                Ok(VoucherCodes::Common(code.to_uppercase()))
            } else {
                let detail = format!(
                    "{CODE_LETTERS_MIN} to {CODE_CHARS_MAX} characters, {CODE_LETTERS_MIN} of them letters or digits"
                );
                Err(Problem::field("code", detail))
            }
        }
        (None, Some(count)) if (1..=SINGLE_CODES_MAX).contains(&count) => Ok(VoucherCodes::Single { key, count }),
        (None, Some(_)) => {
            let detail = format!("1 to {SINGLE_CODES_MAX}");
            Err(Problem::field("single_codes", detail))
        }
        _ => Err(Problem::field("code", "either code or single_codes")),
    }
}

fn requested_sections(request: &VoucherRequest, places: &Places<'_>) -> Result<Vec<SectionNo>, Problem> {
    let sections = places.sections_called(&request.categories);
    sections.map_err(|at| {
        let detail = "no such category, or named twice";
        Problem::field(format!("categories[{at}]"), detail)
    })
}

fn kept_seats(record: &EventRecord, ids: &[String]) -> Result<Vec<KeptSeats>, Problem> {
    let mut kept: Vec<KeptSeats> = Vec::new();
    for (at, id) in ids.iter().enumerate() {
        let field = || format!("seats[{at}]");
        let unknown = || Problem::field(field(), "no such seat");
        let (name, row, seat) = seat_ids::parse_seat_id(id).ok_or_else(unknown)?;
        let section = record.section_no(name).ok_or_else(unknown)?;
        let plan = record.plan.section(section).ok_or_else(unknown)?;
        let Layout::Seated(grid) = &plan.layout else {
            return Err(unknown());
        };
        let seat = seat_ids::seat_no(grid.rows, grid.seats_per_row, row, seat);
        let seat = seat.filter(|seat| grid.has_seat(*seat)).ok_or_else(unknown)?;
        if grid.blocked.binary_search(&seat).is_err() {
            let detail = "everybody can buy this seat; hold it back first";
            return Err(Problem::field(field(), detail));
        }
        match kept.iter_mut().find(|known| known.section == section) {
            Some(known) => known.seats.push(seat),
            None => kept.push(KeptSeats {
                section,
                seats: vec![seat],
            }),
        }
    }
    for section in &mut kept {
        section.seats.sort_unstable();
        section.seats.dedup();
    }
    Ok(kept)
}
