//! Notes, questions and faults of a list, with their English sentences.

use api_types::batches::TICKETS_PER_GUEST_MAX;
use api_types::imports::{FindingCode, ListFinding};
use charts::Cause;
use spreadsheets::ReadError;

use super::content::shortened;

/// Lines and columns that a sentence names, and faults that are reported.
pub const NAMED_MAX: usize = 10;
const VALUE_CHARS_MAX: usize = 500;

pub type Fault = Box<ListFinding>;

pub fn finding(code: FindingCode, value: impl ToString) -> ListFinding {
    let value = shortened(&value.to_string(), VALUE_CHARS_MAX);
    ListFinding {
        code,
        line: None,
        detail: sentence(code)
            .replace("{max}", &TICKETS_PER_GUEST_MAX.to_string())
            .replace("{}", &value),
        value,
        cause: None,
    }
}

pub fn fault(code: FindingCode, value: impl ToString) -> Fault {
    Box::new(finding(code, value))
}

pub fn on_line(line: u64, finding: ListFinding) -> ListFinding {
    ListFinding {
        line: Some(line),
        detail: format!("line {line}: {}", finding.detail),
        ..finding
    }
}

pub fn of_file(cause: Cause) -> ListFinding {
    let finding = finding(FindingCode::File, &cause);
    ListFinding {
        cause: Some(cause),
        ..finding
    }
}

pub fn unreadable(error: ReadError) -> Fault {
    Box::new(of_file(Cause::File(error)))
}

/// A note that names the first items; `None` without any.
pub fn listing(code: FindingCode, items: impl IntoIterator<Item = impl ToString>) -> Option<ListFinding> {
    let mut items = items.into_iter();
    let first = items.by_ref().take(NAMED_MAX);
    let mut first: Vec<String> = first.map(|item| item.to_string()).collect();
    let more = items.count();
    first.extend((more > 0).then(|| format!("… (+{more})")));
    (!first.is_empty()).then(|| finding(code, first.join(", ")))
}

fn sentence(code: FindingCode) -> &'static str {
    use FindingCode::*;
    match code {
        File => "{}",
        Empty => "the list has no tickets",
        TooManyTickets => "more than {} tickets",
        SheetUnknown => "the file has no sheet {}",
        SheetAmbiguous => "several sheets have a list ({}); choose one with `sheet`",
        HeaderUnknown => "line {} is empty, so it cannot be the header",
        ColumnUnknown => "the list has no column {}",
        MeaningRepeated => "only one of these columns can have that meaning: {}",
        CodeMissing => {
            "no column is called `code` or `barcode`; rename it, or choose it with `columns` (the first line is: {})"
        }
        CodeAmbiguous => {
            "each of these columns can have the ticket codes: {}; call one `code`, or choose it with `columns`"
        }
        CodeShortened => {
            "a spreadsheet has shortened the code to {}; export the list again, and format the column as text"
        }
        CodeTooLong => "the code has more than {} characters",
        CodeRepeated => "the code is the same as in line {}, but can admit only one person",
        CellsShifted => "there are more cells than headings; put texts that contain the separator in quotation marks",
        StatusUnknown => "the status `{}` is not known; list it in `valid` or `void`",
        StatusEmpty => "the column `{}` is empty; list its number and a colon in `valid` or `void`",
        TooManyStatuses => "the column `{}` has too many different values for a status",
        SeveralDates => {
            "the column `{}` has several dates or events; list each in `valid` or `void`, or ignore the column"
        }
        SubheadingUnclear => "the lines below `{}` may be void; list it in `valid` or `void`",
        GuestUnclear => "`{}` may be a title and not a guest; list it in `valid` or `void`",
        StruckThrough => "the column `{}` is struck through; list `struck` in `valid` or `void`",
        HeaderUnclear => {
            "these lines above the headings look like rows of the list: {}; choose the headings with `header_line`"
        }
        LineUnclear => "the line with `{}` is unlike the others, and may be no ticket; list it in `valid` or `void`",
        ColumnUnclear => {
            "the unused column `{}` divides the lines into groups, which may be dates or cancellations; set it to `status` or `ignore` with `columns`"
        }
        CodeUnclear => "another column than `{}` may have the ticket codes; choose one with `columns`",
        CodeEmpty => {
            "lines with a ticket but no code: {}; add the codes, or list the column's number and a colon in `void`"
        }
        TypeUnclear => "`{}` may be a ticket for another date; list it in `valid` or `void`",
        SeatsInGroups => {
            "the same seats occur under different values of the column `{}`; list each in `valid` or `void`, or set the column to `section`"
        }
        SeatRepeated => {
            "the ticket {} has the same seat as another; list `line` and its number, or `repeated` for all, in `valid` or `void`"
        }
        GuestRepeated => {
            "`{}` is on several lines; list `line` and its number, or `repeated` for all, in `valid` or `void`"
        }
        NameEmpty => "lines without a name: {}; add the names, or list the column's number and a colon in `void`",
        QuantityUnclear => {
            "the column `{}` may count people; set it to `quantity`, `ignore` or, in a guest list, `companions` with `columns`"
        }
        PartyUnclear => "`{}` may be several people; give their number in `tickets`",
        NameMissing => "no column has names or email addresses; choose one with `columns`",
        NameInvalid => "this name is too long or cannot be printed: {}",
        EmailInvalid => "this is not one valid email address: {}",
        QuantityInvalid => "`{}` is not a number of tickets from 0 to {max}",
        SheetsSkipped => "sheets that were left out: {}",
        ColumnsSkipped => "columns that were left out: {}",
        LinesSkipped => "lines with titles, totals or remarks, which were left out: {}",
        LinesWithoutCode => "lines without a code, which were left out: {}",
        LinesRepeated => "lines that repeat an earlier one: {}",
        CodeAssumed => "the column `{}` was taken for the codes; scan a ticket to confirm it",
        NameAssumed => "the column `{}` was taken for the names",
        AllValid => "no column says which tickets were cancelled, so all are valid",
        EmptyIsValid => "an empty status counts as valid in these columns: {}",
        VoidStatuses => "statuses that count as void: {}",
        ZerosLost => {
            "codes that are shorter than the others: {}; if spreadsheets have removed zeros before them, import them as text"
        }
        CodesGrouped => "codes to which a spreadsheet may have added thousands separators: {}",
        SeveralPerCode => "lines with a quantity above 1, whose code admits only one person: {}",
        GuestsSkipped => "lines that get no ticket because of their status or quantity: {}",
        SeatsUnmatched => {
            "tickets whose seat was not found, so that it would stay on sale: {}; name their section in `sections`, or set `accept_seats`"
        }
        SeatsTaken => {
            "seats or places that orders or other imported tickets have too: {}; free them, or set `accept_seats`"
        }
        SeatsBlocked => "seats that the import blocks: {}",
        PlacesRemoved => "places that the import takes from the capacity: {}",
        TicketsMissing => {
            "valid tickets of an earlier import that this list lacks: {}; set `void_missing` to `true` or `false`"
        }
        EntriesVoid => "lines that are left out because of their status: {}",
        VoidEntriesListed => {
            "lines with a void status whose entry admits through an earlier file: {}; remove that file, or list `earlier` in `valid`"
        }
        NoEntries => "the list has no entries",
        EntriesMissing => "it is not clear which column has the entries; choose it with `columns`",
        CheckMissing => {
            "the member numbers can be guessed, so a second column is needed; choose `email`, `last_name` or `postcode` with `columns`"
        }
        CheckEmpty => "the second column is empty; fill it in, or remove the line",
        EntryEmpty => "the entry is empty; fill it in, or remove the line",
        EntryUnclear => "`{}` is unlike the other entries; remove the line",
        EntryRepeated => "the entry is the same as in line {}; list `repeated` in `valid` to accept such entries",
        EntryListed => {
            "the entry is in an earlier file of this phase; list `repeated` in `valid` to accept such entries"
        }
        CodeTooShort => "the code has fewer than {} characters, so it could be guessed",
        TooManyEntries => "a file is limited to {} entries; split the list into several files",
        TooManyFiles => "a phase is limited to {} files; remove some, and upload them as one",
        ListFull => "the list of this phase can take only {} more entries",
    }
}
