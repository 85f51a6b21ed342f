//! The fields of a list's preview. A detected option has an empty value, so that the form sends only corrections.

use api_types::batches::TICKETS_PER_GUEST_MAX;
use api_types::imports::{
    ColumnMeaning, FindingCode, ImportQuery, ListPreview, PreviewColumn, PreviewParty, PreviewStatus,
};
use locale::format::{fill, number};
use web::shop::Language;

use crate::texts::ImportTexts;

/// Lines that are offered as the header, beside the detected one.
const HEADER_LINES: u64 = 50;

pub struct Mapping {
    pub sheet: usize,
    pub header_line: u64,
    /// The sheet, the header, and the questions about the event's seats and earlier imports.
    pub source: Vec<Select>,
    /// Columns whose meaning the visitor has to choose.
    pub unclear: Vec<Select>,
    /// Numbers of tickets for names that may be several people.
    pub parties: Vec<Select>,
    pub used: Vec<Select>,
    pub unused: Vec<Select>,
    /// Whether the visitor has to pick one of `unused`.
    pub lacks_column: bool,
    pub statuses: Vec<Select>,
}

pub struct Select {
    pub name: String,
    pub label: String,
    pub hint: String,
    pub options: Vec<SelectOption>,
    /// The visitor has to decide.
    pub is_open: bool,
}

pub struct SelectOption {
    pub value: String,
    pub label: String,
    pub is_selected: bool,
}

impl Select {
    /// `options` are value, label, and whether it is the present one.
    fn new(
        name: String,
        label: String,
        is_chosen: bool,
        options: impl IntoIterator<Item = (String, String, bool)>,
    ) -> Self {
        let option = |(value, label, is_selected): (String, String, bool)| SelectOption {
            value: if is_selected && !is_chosen {
                String::new()
            } else {
                value
            },
            label,
            is_selected,
        };
        let options: Vec<_> = options.into_iter().map(option).collect();
        let is_open = !options.iter().any(|option| option.is_selected);
        Self {
            name,
            label,
            hint: String::new(),
            options,
            is_open,
        }
    }
}

impl Mapping {
    /// `None` if the file could not be opened.
    pub fn of(
        language: Language,
        meanings: &[ColumnMeaning],
        query: &ImportQuery,
        preview: &ListPreview,
    ) -> Option<Self> {
        use FindingCode::{CheckMissing, CodeAmbiguous, CodeMissing, EntriesMissing, NameMissing};
        let i = ImportTexts::of(language);
        let mut faults = preview.faults.iter();
        let mut mapping = Self {
            sheet: Some(preview.sheet).filter(|sheet| *sheet > 0)?,
            header_line: preview.header_line,
            source: sheet(i, query, preview)
                .into_iter()
                .chain([header(i, query, preview)])
                .collect(),
            unclear: Vec::new(),
            parties: preview
                .parties
                .iter()
                .enumerate()
                .map(|(at, it)| party(at, it))
                .collect(),
            used: Vec::new(),
            unused: Vec::new(),
            lacks_column: faults.any(|it| {
                matches!(
                    it.code,
                    CodeMissing | CodeAmbiguous | NameMissing | EntriesMissing | CheckMissing
                )
            }),
            statuses: Vec::new(),
        };
        mapping.source.extend(about_event(i, query, preview));
        for (at, of_list) in (1..).zip(&preview.columns) {
            let select = column(i, meanings, at, of_list);
            for (index, value) in of_list.statuses.iter().enumerate() {
                mapping.statuses.push(status(language, &select.label, at, index, value));
            }
            if of_list.is_unclear {
                mapping.unclear.push(select);
            } else if of_list.meaning != ColumnMeaning::Ignore || of_list.is_chosen {
                mapping.used.push(select);
            } else if !of_list.examples.is_empty() {
                mapping.unused.push(select);
            }
        }
        Some(mapping)
    }
}

fn asks(preview: &ListPreview, code: FindingCode) -> bool {
    let mut findings = preview.faults.iter().chain(&preview.questions);
    findings.any(|it| it.code == code)
}

/// The answers to the questions that the event raises about a ticket list.
fn about_event(i: &ImportTexts, query: &ImportQuery, preview: &ListPreview) -> Vec<Select> {
    let mentions = |code| asks(preview, code) || preview.notes.iter().any(|it| it.code == code);
    let mut selects = Vec::new();
    for (at, listed) in preview.sections.iter().enumerate() {
        let none = (String::new(), i.no_section.into(), listed.section.is_none());
        let options = preview.event_sections.iter().map(|name| {
            let value = format!("sections:{}:{}", listed.value, name.replace(',', " "));
            (value, name.clone(), listed.section.as_ref() == Some(name))
        });
        let label = match &*listed.text {
            "" => i.without_section.to_owned(),
            text => fill(i.which_section, &[text]),
        };
        let options = std::iter::once(none).chain(options);
        selects.push(Select::new(format!("section-{at}"), label, true, options));
    }
    if mentions(FindingCode::SeatsUnmatched) || mentions(FindingCode::SeatsTaken) {
        let option = ("true".into(), i.accept_seats.into(), query.accept_seats);
        let (name, label) = ("accept_seats".into(), i.other_seats.into());
        selects.push(Select::new(name, label, true, [option]));
    }
    if mentions(FindingCode::TicketsMissing) {
        let options = [(false, i.valid), (true, i.void)].map(|(is_void, label)| {
            let is_selected = query.void_missing == Some(is_void);
            (is_void.to_string(), label.to_owned(), is_selected)
        });
        let (name, label) = ("void_missing".into(), i.missing.into());
        selects.push(Select::new(name, label, true, options));
    }
    selects
}

fn sheet(i: &ImportTexts, query: &ImportQuery, preview: &ListPreview) -> Option<Select> {
    let is_open = asks(preview, FindingCode::SheetAmbiguous);
    let option = |(at, name): (usize, &String)| (at.to_string(), name.clone(), at == preview.sheet && !is_open);
    let options = (1..).zip(&preview.sheets).map(option);
    (preview.sheets.len() > 1).then(|| Select::new("sheet".into(), i.sheet.into(), query.sheet.is_some(), options))
}

fn header(i: &ImportTexts, query: &ImportQuery, preview: &ListPreview) -> Select {
    let present = query.header_line.map_or(preview.header_line, u64::from);
    let lines = (0..=HEADER_LINES).chain((present > HEADER_LINES).then_some(present));
    let is_open = asks(preview, FindingCode::HeaderUnclear);
    let options = lines.map(|line| {
        let label = match line {
            0 => i.no_header.to_owned(),
            _ => fill(i.line, &[&line.to_string()]),
        };
        (line.to_string(), label, line == present && !is_open)
    });
    Select::new(
        "header_line".into(),
        i.header.into(),
        query.header_line.is_some(),
        options,
    )
}

fn column(i: &ImportTexts, meanings: &[ColumnMeaning], at: usize, column: &PreviewColumn) -> Select {
    let label = match &*column.heading {
        "" => fill(i.column, &[&at.to_string()]),
        heading => heading.to_owned(),
    };
    let options = meanings.iter().map(|meaning| {
        let value = format!("column:{at}:{}", meaning.name());
        (
            value,
            meaning_name(i, *meaning).to_owned(),
            *meaning == column.meaning && !column.is_unclear,
        )
    });
    Select {
        hint: column.examples.join(" · "),
        ..Select::new(format!("column-{at}"), label, column.is_chosen, options)
    }
}

fn status(language: Language, heading: &str, column: usize, index: usize, status: &PreviewStatus) -> Select {
    let i = ImportTexts::of(language);
    // The API puts these words before a value, unless they are part of the cell.
    let after = |word| {
        status
            .value
            .strip_prefix(word)
            .filter(|_| !status.text.to_lowercase().starts_with(word))
    };
    let (line, below) = (after("line "), fill(i.below, &[&status.text]));
    let text = match &*status.value {
        _ if after("below ").is_some() => &*below,
        "" => i.empty_cell,
        "date" => i.any_date,
        "amount" => i.any_amount,
        "struck" => i.struck_cell,
        _ => &status.text,
    };
    let options = [("valid", i.valid, true), ("void", i.void, false)].map(|(list, label, is_valid)| {
        let value = format!("{list}:{column}:{}", status.value);
        (
            value,
            label.to_owned(),
            status.is_valid == Some(is_valid) && !status.is_assumed,
        )
    });
    let (name, label) = (format!("status-{column}-{index}"), format!("{heading}: {text}"));
    Select {
        hint: match line {
            Some(line) => fill(i.line, &[line]),
            None => fill(i.lines, &[&number(language, status.rows)]),
        },
        ..Select::new(name, label, status.is_chosen, options)
    }
}

fn party(index: usize, party: &PreviewParty) -> Select {
    let options = (0..=TICKETS_PER_GUEST_MAX).map(|count| {
        let value = format!("tickets:{count}:{}", party.value);
        (value, count.to_string(), party.tickets.map(usize::from) == Some(count))
    });
    Select::new(format!("party-{index}"), party.text.clone(), true, options)
}

fn meaning_name(i: &ImportTexts, meaning: ColumnMeaning) -> &'static str {
    match meaning {
        ColumnMeaning::Ignore => i.ignore,
        ColumnMeaning::Code => i.code,
        ColumnMeaning::Name => i.name,
        ColumnMeaning::FirstName => i.first_name,
        ColumnMeaning::MiddleName => i.middle_name,
        ColumnMeaning::LastName => i.last_name,
        ColumnMeaning::Email => i.email,
        ColumnMeaning::Postcode => i.postcode,
        ColumnMeaning::Quantity => i.quantity,
        ColumnMeaning::Companions => i.companions,
        ColumnMeaning::Section => i.section,
        ColumnMeaning::Row => i.row,
        ColumnMeaning::Seat => i.seat,
        ColumnMeaning::TicketType => i.ticket_type,
        ColumnMeaning::Status => i.status,
        ColumnMeaning::VoidIf => i.void_if,
        ColumnMeaning::ValidIf => i.valid_if,
    }
}
