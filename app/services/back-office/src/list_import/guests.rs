//! Guests from the rows of a table, or from lines such as `Noor Haddad +1, noor@example.org`.

use api_types::batches::{GUESTS_MAX, GuestRequest, TICKETS_PER_GUEST_MAX};
use api_types::imports::{ColumnMeaning, FindingCode, ListPreview, PreviewParty};
use base::text_fields::is_line;
use people::address::Address;

use super::choices::Choices;
use super::columns::EXAMPLE_CHARS_MAX;
use super::content::{count, shortened, tidy};
use super::findings::{Fault, NAMED_MAX, fault, on_line};
use super::guest_line::Line;
use super::parties::{Habits, may_be_party};
use super::shape::is_full_name;
use super::status_words::{exact_key, status_key, yes_or_no};
use super::table::{self, Table};
use super::terms::Term;
use super::validity::{Record, STATUSES_MAX};

const NAME_CHARS_MAX: usize = 200;

pub struct ListedGuest {
    pub guest: GuestRequest,
    /// Whether an open question concerns the guest's line.
    pub is_doubtful: bool,
}

pub fn read(file: &[u8], choices: &Choices) -> (Vec<ListedGuest>, ListPreview) {
    table::read(file, choices, guests)
}

fn guests(table: &mut Table<'_>, records: &[Record<'_>]) -> Result<Vec<ListedGuest>, Fault> {
    let (mut guests, mut tickets) = (Vec::<ListedGuest>::new(), 0);
    let (mut skipped, mut repeated) = (Vec::new(), Vec::new());
    // A cell that cannot be read is reported with its row.
    let names = records.iter().filter_map(|(row, _)| table.name(*row).ok());
    let habits = Habits::of(&names.collect::<Vec<_>>());
    for &(row, verdict) in records {
        match guest(table, (row, verdict), &habits) {
            Err(fault) => table.refuse(row, *fault),
            Ok(None) => skipped.push(row.line),
            Ok(Some(guest)) => {
                let is_repeated = guests.iter().any(|it| it.guest == guest);
                repeated.extend(is_repeated.then_some(row.line));
                tickets += guest.tickets();
                let is_doubtful = table.doubtful.contains(&row.line);
                guests.push(ListedGuest { guest, is_doubtful });
            }
        }
        if tickets > GUESTS_MAX {
            return Err(fault(FindingCode::TooManyTickets, GUESTS_MAX));
        }
    }
    table.note(FindingCode::GuestsSkipped, skipped);
    table.note(FindingCode::LinesRepeated, repeated);
    Ok(guests)
}

/// `None` if the row gets no ticket.
fn guest(table: &mut Table<'_>, record: Record<'_>, habits: &Habits) -> Result<Option<GuestRequest>, Fault> {
    let (row, _) = record;
    let (name, email) = (table.name(row)?, table.cell(row, ColumnMeaning::Email)?);
    if !table.is_valid(record)? {
        return Ok(None);
    }
    let mut line = Line::parse(&name);
    let is_counted = [ColumnMeaning::Quantity, ColumnMeaning::Companions]
        .into_iter()
        .any(|it| table.cell(row, it).is_ok_and(|cell| !cell.is_empty()));
    // As in `+1`.
    let has_note = table
        .notes
        .iter()
        .any(|at| Line::parse(&tidy(row.text(*at))).tickets.is_some());
    let is_blocking = has_note || may_be_party(&line.name);
    if !is_counted && !table.is_json && line.tickets.is_none() && (is_blocking || habits.suggest_party(&line.name)) {
        match count_party(table, &mut line, habits) {
            Err(unclear) if is_blocking => return Err(unclear),
            Err(unclear) if table.preview.questions.len() < NAMED_MAX => {
                table.preview.questions.push(on_line(row.line, *unclear))
            }
            _ => {}
        }
    }
    let quantity = match quantity(table, record, &line)? {
        0 => return Ok(None),
        quantity => Some(quantity).filter(|count| *count > 1),
    };
    let (written, addresses) = if email.is_empty() {
        (&name, line.emails)
    } else {
        (&email, Line::parse(&email).emails)
    };
    let invalid = || fault(FindingCode::EmailInvalid, written);
    let email = match addresses[..] {
        [] if email.is_empty() => None,
        [typed] => {
            let address = Address::typed(typed).map_err(|_| invalid())?;
            address.check_deliverable().map_err(|_| invalid())?;
            Some(address.to_string())
        }
        _ => return Err(invalid()),
    };
    let printed = Some(line.name).filter(|name| !name.is_empty()).or(email.clone());
    match printed.filter(|name| is_line(name, NAME_CHARS_MAX)) {
        Some(name) => Ok(Some(GuestRequest { name, email, quantity })),
        None => Err(fault(FindingCode::NameInvalid, &name)),
    }
}

/// Takes the number of tickets from the end of the name, or from the caller.
fn count_party(table: &mut Table<'_>, line: &mut Line<'_>, habits: &Habits) -> Result<(), Fault> {
    let numbered = habits.split(&line.name).map(|(name, count)| (name.to_owned(), count));
    let mut tickets = numbered
        .as_ref()
        .map(|(_, count)| *count)
        .filter(|_| habits.ends_in_quantity);
    if tickets.is_none() {
        let (value, parties) = (exact_key(&line.name), &mut table.preview.parties);
        tickets = table.choices.tickets.get(&value).copied();
        if parties.len() < STATUSES_MAX && parties.iter().all(|it| it.value != value) {
            let text = shortened(&line.name, EXAMPLE_CHARS_MAX);
            parties.push(PreviewParty { value, text, tickets });
        }
    }
    let tickets = tickets.ok_or_else(|| fault(FindingCode::PartyUnclear, &line.name))?;
    if let Some((name, _)) = numbered.filter(|(_, count)| *count == tickets) {
        line.name = name;
    }
    line.tickets = Some(tickets.into());
    Ok(())
}

/// A quantity includes the companions, unless it counts only adults.
fn quantity(table: &Table<'_>, (row, _): Record<'_>, line: &Line<'_>) -> Result<u8, Fault> {
    let invalid = |text: &str| fault(FindingCode::QuantityInvalid, text);
    let total = table.cell(row, ColumnMeaning::Quantity)?;
    let companions = table.cell(row, ColumnMeaning::Companions)?;
    let further = || companion_count(&companions).ok_or_else(|| invalid(&companions));
    let tickets = if !total.is_empty() {
        let count = ticket_count(&total).ok_or_else(|| invalid(&total))?;
        if table.terms(ColumnMeaning::Quantity).has(Term::Adult) && !companions.is_empty() {
            count.saturating_add(further()?)
        } else {
            count
        }
    } else if !companions.is_empty() {
        further()?.saturating_add(1)
    } else {
        line.tickets.unwrap_or(1)
    };
    let allowed = u8::try_from(tickets)
        .ok()
        .filter(|count| usize::from(*count) <= TICKETS_PER_GUEST_MAX);
    allowed.ok_or_else(|| invalid(&tickets.to_string()))
}

/// Reads `2`, `+1` and `1+1` as two.
fn ticket_count(cell: &str) -> Option<u32> {
    match cell.split_once('+') {
        Some(("", further)) => count(further)?.checked_add(1),
        Some((own, further)) => {
            count(cell).or_else(|| count(own).filter(|_| !own.ends_with('E'))?.checked_add(count(further)?))
        }
        None => count(cell),
    }
}

/// Reads a number, a yes or no, or full names.
fn companion_count(cell: &str) -> Option<u32> {
    let names = || {
        let names = cell
            .split([',', ';', '&'])
            .flat_map(|it| it.split(" and "))
            .flat_map(|it| it.split(" und "));
        names
            .map(|name| is_full_name(name.trim()).then_some(1))
            .sum::<Option<u32>>()
    };
    count(cell)
        .or_else(|| yes_or_no(&status_key(cell)).map(u32::from))
        .or_else(names)
}
