//! The order in which a list is searched for what its status columns do not say (ADR 0114).
//!
//! Each step looks at the rows that the earlier ones have left, so that no cancelled ticket and no other date raises a
//! question.

use api_types::imports::{FindingCode, PreviewStatus};
use spreadsheets::{Row, Sheet};

use super::choices::ListKind;
use super::columns::Columns;
use super::content::tidy;
use super::doubts::{Doubt, Inquiry};
use super::findings::{Fault, listing};
use super::layout::Layout;
use super::odd_guests::GuestPattern;
use super::odd_tickets::TicketPattern;
use super::outline::Outline;
use super::status_words::status_key;
use super::subheadings::Subheadings;
use super::validity::{Record, of_value};
use super::{repeats, unclear_columns};

/// The status of all struck-through cells.
const STRUCK: &str = "struck";

/// `keyless` are the rows with a ticket's or a guest's details, but without a code or a name.
pub fn ask(
    inquiry: &mut Inquiry<'_>,
    sheet: &Sheet,
    layout: &Layout<'_>,
    columns: &Columns,
    outline: &Outline<'_>,
    records: &mut [Record<'_>],
    keyless: &[Row<'_>],
) -> Result<(), Fault> {
    let (Some(key), kind) = (columns.key(), inquiry.choices.kind) else {
        return Ok(());
    };
    let odd: Vec<(u64, Doubt)> = match kind {
        ListKind::Tickets => TicketPattern::of(layout, key).odd_lines(),
        ListKind::Guests => GuestPattern::of(layout, columns, key).odd_lines(),
    };
    let declined = odd.iter().filter(|(_, doubt)| inquiry.answer(doubt) == Some(false));
    let titles: Vec<u64> = declined.map(|(line, _)| *line).collect();
    let subheadings = Subheadings::find(sheet, layout, columns, &titles, keyless);
    let remark_columns = columns.with_remarks();
    inquiry.ask(records, |(row, _)| {
        let mut doubts = subheadings.blocking(row);
        let struck = row.struck_column();
        doubts.extend(struck.map(|at| Doubt::new(FindingCode::StruckThrough, at, STRUCK)));
        let at = odd.binary_search_by_key(&row.line, |(line, _)| *line);
        doubts.extend(at.ok().map(|at| odd[at].1.clone()));
        for &(at, is_remark) in remark_columns.iter().filter(|(at, _)| !row.text(*at).is_empty()) {
            let text = tidy(row.text(at));
            if is_remark(&text) {
                let remark = Doubt::new(FindingCode::StatusUnknown, at, &text);
                doubts.retain(|other| at != key || other.value != remark.value);
                doubts.push(remark);
            }
        }
        doubts
    })?;
    match kind {
        ListKind::Tickets => repeats::ask_about_seats(inquiry, columns, outline, &subheadings, records)?,
        ListKind::Guests => {
            inquiry.ask(records, |(row, _)| subheadings.group(row).cloned())?;
            repeats::ask_about_guests(inquiry, columns, records)?;
        }
    }
    unclear_columns::ask(inquiry, columns, records)?;
    ask_about_keyless(inquiry, columns, key, keyless);
    Ok(())
}

/// Such rows cannot be imported, so the only answer is that they are void. Their status is the empty cell of the key's
/// column.
fn ask_about_keyless(inquiry: &mut Inquiry<'_>, columns: &Columns, key: usize, rows: &[Row<'_>]) {
    let is_void = |row: &Row<'_>| {
        let mut statuses = columns.iter().filter(|(_, it)| it.meaning.decides_validity());
        statuses.any(|(at, column)| {
            let value = status_key(row.text(at));
            let chosen = inquiry.choices.validity(at, &value);
            chosen.or_else(|| of_value(column.meaning, &value)) == Some(false)
        })
    };
    let lines: Vec<u64> = rows.iter().filter(|row| !is_void(row)).map(|row| row.line).collect();
    let code = match inquiry.choices.kind {
        ListKind::Tickets => FindingCode::CodeEmpty,
        ListKind::Guests => FindingCode::NameEmpty,
    };
    let Some(finding) = listing(code, &lines) else {
        return;
    };
    let answer = inquiry.choices.validity(key, "");
    // A ticket without a code is not valid for entry in the other system either, but a guest would be lost.
    let is_assumed = answer.is_none() && code == FindingCode::CodeEmpty;
    inquiry.preview.columns[key].statuses.push(PreviewStatus {
        value: String::new(),
        text: String::new(),
        rows: lines.len() as u64,
        is_valid: answer.or(is_assumed.then_some(false)),
        is_chosen: answer.is_some(),
        is_assumed,
    });
    match answer {
        Some(false) => {}
        None if is_assumed => inquiry.preview.questions.push(finding),
        _ => inquiry.preview.faults.push(finding),
    }
}
