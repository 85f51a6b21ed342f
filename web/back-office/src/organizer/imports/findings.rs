//! Notes, questions and faults of a list in the visitor's language.

use api_types::imports::{FindingCode, ListFinding, ListPreview};
use locale::format::fill;
use web::shop::Language;

use crate::organizer::causes::plan_note;
use crate::texts::ImportTexts;

/// The faults and the questions. The API imports the clear rows of a list with open questions, but the pages do not.
pub fn obstacles(language: Language, preview: &ListPreview) -> Vec<String> {
    [&preview.faults, &preview.questions]
        .map(|it| sentences(language, it))
        .concat()
}

pub fn sentences(language: Language, findings: &[ListFinding]) -> Vec<String> {
    let with_line = |finding: &ListFinding| {
        let line = finding
            .line
            .map(|line| fill(ImportTexts::of(language).line, &[&line.to_string()]) + ": ");
        line.unwrap_or_default() + &sentence(language, finding)
    };
    findings.iter().map(with_line).collect()
}

fn sentence(language: Language, finding: &ListFinding) -> String {
    use FindingCode::*;
    let i = ImportTexts::of(language);
    let message = match finding.code {
        File => return of_file(language, finding),
        Empty => return i.empty.to_owned(),
        TooManyTickets => i.too_many_tickets,
        SheetUnknown => i.sheet_unknown,
        SheetAmbiguous => i.sheet_ambiguous,
        HeaderUnknown => i.header_unknown,
        ColumnUnknown => i.column_unknown,
        MeaningRepeated => i.meaning_repeated,
        CodeMissing => return i.code_missing.to_owned(),
        CodeAmbiguous => i.code_ambiguous,
        CodeShortened => i.code_shortened,
        CodeTooLong => i.code_too_long,
        CodeRepeated => i.code_repeated,
        CellsShifted => return i.cells_shifted.to_owned(),
        StatusUnknown => i.status_unknown,
        StatusEmpty => i.status_empty,
        TooManyStatuses => i.too_many_statuses,
        SeveralDates => i.several_dates,
        SubheadingUnclear => i.subheading_unclear,
        GuestUnclear => i.guest_unclear,
        StruckThrough => i.struck_through,
        HeaderUnclear => i.header_unclear,
        LineUnclear => i.line_unclear,
        ColumnUnclear => i.column_unclear,
        CodeUnclear => i.code_unclear,
        CodeEmpty => i.code_empty,
        TypeUnclear => i.type_unclear,
        SeatsInGroups => i.seats_in_groups,
        SeatRepeated => i.seat_repeated,
        GuestRepeated => i.guest_repeated,
        NameEmpty => i.name_empty,
        QuantityUnclear => i.quantity_unclear,
        PartyUnclear => i.party_unclear,
        NameMissing => return i.name_missing.to_owned(),
        NameInvalid => i.name_invalid,
        EmailInvalid => i.email_invalid,
        QuantityInvalid => i.quantity_invalid,
        SheetsSkipped => i.sheets_skipped,
        ColumnsSkipped => i.columns_skipped,
        LinesSkipped => i.lines_skipped,
        LinesWithoutCode => i.lines_without_code,
        LinesRepeated => i.lines_repeated,
        CodeAssumed => i.code_assumed,
        NameAssumed => i.name_assumed,
        AllValid => return i.all_valid.to_owned(),
        EmptyIsValid => i.empty_is_valid,
        VoidStatuses => i.void_statuses,
        CodesGrouped => i.codes_grouped,
        ZerosLost => i.zeros_lost,
        SeveralPerCode => i.several_per_code,
        GuestsSkipped => i.guests_skipped,
        SeatsUnmatched => i.seats_unmatched,
        SeatsTaken => i.seats_taken,
        SeatsBlocked => i.seats_blocked,
        PlacesRemoved => i.places_removed,
        TicketsMissing => i.tickets_missing,
        EntriesVoid => i.entries_void,
        VoidEntriesListed => i.void_entries_listed,
        NoEntries => return i.no_entries.to_owned(),
        EntriesMissing => return i.entries_missing.to_owned(),
        CheckMissing => return i.check_missing.to_owned(),
        CheckEmpty => return i.check_empty.to_owned(),
        EntryEmpty => return i.entry_empty.to_owned(),
        EntryUnclear => i.entry_unclear,
        EntryRepeated => i.entry_repeated,
        EntryListed => return i.entry_listed.to_owned(),
        CodeTooShort => i.code_too_short,
        TooManyEntries => i.too_many_entries,
        TooManyFiles => i.too_many_files,
        ListFull => i.list_full,
    };
    fill(message, &[&finding.value])
}

fn of_file(language: Language, finding: &ListFinding) -> String {
    let mut text = match &finding.cause {
        Some(cause) => plan_note(language, &finding.value, cause).text,
        None => finding.value.clone(),
    };
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text + "."
}
