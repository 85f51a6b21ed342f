//! Statuses in an access list, so that a cancelled member in a club's export gets no access.
//!
//! They are detected and decided as in a ticket list. An unknown status is a question, and its rows are left out
//! meanwhile.

use api_types::imports::{ColumnMeaning, FindingCode, ListPreview};

use super::choices::{Choices, ListKind};
use super::columns::Columns;
use super::findings::{Fault, NAMED_MAX, listing, on_line};
use super::layout::Layout;
use super::validity::{self, Verdict};

/// The verdict of each row. The columns of `preview` that have no meaning yet can become statuses.
pub fn judge(layout: &Layout<'_>, choices: &Choices, preview: &mut ListPreview) -> Result<Vec<Verdict>, Fault> {
    let mut choices = choices.clone();
    choices.kind = ListKind::Tickets;
    let columns = Columns::detect(layout, preview.columns.len(), &choices);
    for ((_, column), view) in columns.iter().zip(&mut preview.columns) {
        // Dates, such as the start of a membership, do not divide an access list.
        let is_status =
            column.meaning.decides_validity() && !column.lists_events() && !column.has_several_events(false);
        if is_status && view.meaning == ColumnMeaning::Ignore {
            view.meaning = column.meaning;
        }
    }
    let rows = &layout.rows;
    let verdicts = validity::judge(&mut preview.columns, &columns, rows, &choices, false)?;
    let (mut void, mut asked) = (Vec::new(), Vec::new());
    for (row, verdict) in rows.iter().zip(&verdicts) {
        match verdict {
            Verdict::Void => void.push(row.line),
            Verdict::Undecided(it) if asked.len() < NAMED_MAX && !asked.contains(it) => {
                asked.push(*it);
                let question = on_line(row.line, *it.fault(&preview.columns));
                preview.questions.push(question);
            }
            _ => {}
        }
    }
    let void = listing(FindingCode::EntriesVoid, void);
    preview.notes.extend(void);
    Ok(verdicts)
}
