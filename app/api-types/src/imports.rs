//! Previews of uploaded ticket lists and guest lists, and the corrections that a caller can make (ADR 0114).

use serde::{Deserialize, Serialize};

use crate::batches::GuestRequest;
use crate::schema::{IntoParams, ToSchema};

pub const GUEST_FILE_BYTES_MAX: usize = 2 << 20;

/// The query of a route that reads a list. Whatever it leaves out is detected.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
pub struct ImportQuery {
    /// Dry run: only reads the list. Always the case for a guest list.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub check: bool,
    /// A guest list was typed into a form. Unless it has a header or tabs, commas do not separate columns.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub typed: bool,
    /// The sheet to read, from 1.
    #[param(minimum = 0, maximum = 65535)]
    pub sheet: Option<u16>,
    /// The line with the headings; 0 if there is none.
    #[param(minimum = 0, maximum = 4294967295i64)]
    pub header_line: Option<u32>,
    /// Meanings of columns, such as `3:code,5:ignore`.
    pub columns: Option<String>,
    /// Valid statuses, each with or without the number of its column: `closed,7:ended`.
    pub valid: Option<String>,
    /// Void statuses, written as in `valid`.
    pub void: Option<String>,
    /// Numbers of tickets for the guests in the preview's `parties`, such as `2:ada and ben quill`.
    pub tickets: Option<String>,
    /// Ticket lists only: the event's sections for those in the preview's `sections`, such as `parkett:stalls`.
    pub sections: Option<String>,
    /// Ticket lists only: accepts the tickets whose seats the event lacks or has sold, so that they raise no further
    /// question.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub accept_seats: bool,
    /// Ticket lists only: whether the valid tickets of earlier imports become void if this list lacks them.
    pub void_missing: Option<bool>,
}

/// The content of a column. `status` has words such as "paid". A yes or a date in `void_if` makes a row void, and so
/// does a no in `valid_if`. `companions` counts tickets beside the guest's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ColumnMeaning {
    Ignore,
    Code,
    Name,
    FirstName,
    MiddleName,
    LastName,
    Email,
    Postcode,
    Quantity,
    Companions,
    Section,
    Row,
    Seat,
    TicketType,
    Status,
    VoidIf,
    ValidIf,
}

impl ColumnMeaning {
    pub const OF_TICKETS: &[Self] = &[
        Self::Ignore,
        Self::Code,
        Self::Name,
        Self::FirstName,
        Self::MiddleName,
        Self::LastName,
        Self::Section,
        Self::Row,
        Self::Seat,
        Self::TicketType,
        Self::Quantity,
        Self::Status,
        Self::VoidIf,
        Self::ValidIf,
    ];
    pub const OF_GUESTS: &[Self] = &[
        Self::Ignore,
        Self::Name,
        Self::FirstName,
        Self::MiddleName,
        Self::LastName,
        Self::Email,
        Self::Quantity,
        Self::Companions,
        Self::Status,
        Self::VoidIf,
        Self::ValidIf,
    ];
    pub const OF_MEMBERS: &[Self] = &[
        Self::Ignore,
        Self::Status,
        Self::VoidIf,
        Self::ValidIf,
        Self::Code,
        Self::Email,
        Self::LastName,
        Self::Postcode,
    ];
    /// Of an access list with codes.
    pub const OF_CODES: &[Self] = &[Self::Ignore, Self::Status, Self::VoidIf, Self::ValidIf, Self::Code];
    pub const OF_ADDRESSES: &[Self] = &[Self::Ignore, Self::Status, Self::VoidIf, Self::ValidIf, Self::Email];

    /// As in JSON and in the query.
    pub fn name(self) -> String {
        let name = serde_json::json!(self);
        name.as_str().unwrap_or_default().to_owned()
    }

    /// A list can have several such columns, but only one of each other meaning.
    pub fn decides_validity(self) -> bool {
        matches!(self, Self::Status | Self::VoidIf | Self::ValidIf)
    }
}

/// How a list was read.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct ListPreview {
    /// Names of the sheets with content. A text file has one sheet, with an empty name.
    pub sheets: Vec<String>,
    /// The position in `sheets` of the one that was read, from 1; 0 if the file cannot be read.
    #[schema(minimum = 0, maximum = 65535)]
    pub sheet: usize,
    /// 0 without a header.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub header_line: u64,
    /// The query numbers them from 1. Columns of a workbook that are entirely empty are left out.
    pub columns: Vec<PreviewColumn>,
    /// Assumptions and omissions.
    pub notes: Vec<ListFinding>,
    /// The first reasons why the list cannot be used.
    pub faults: Vec<ListFinding>,
    /// Ambiguities that do not stop the import of the clear rows. Each disappears once the query resolves it.
    #[serde(default)]
    pub questions: Vec<ListFinding>,
    /// Names in a guest list that may stand for several people.
    #[serde(default)]
    pub parties: Vec<PreviewParty>,
    /// Sections of a ticket list that the event lacks under that name.
    #[serde(default)]
    pub sections: Vec<PreviewSection>,
    /// Names of the event's sections, if `sections` has any.
    #[serde(default)]
    pub event_sections: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PreviewSection {
    /// For `sections` in the query. Empty for the tickets without a section.
    pub value: String,
    pub text: String,
    /// The event's section; null until the query has set it.
    pub section: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PreviewColumn {
    /// Empty without a header.
    pub heading: String,
    /// The first three values, shortened.
    pub examples: Vec<String>,
    pub meaning: ColumnMeaning,
    /// Whether the query has set `meaning`.
    pub is_chosen: bool,
    /// Whether a fault or a question asks for `meaning`.
    #[serde(default)]
    pub is_unclear: bool,
    /// The distinct values of a column that decides validity, and in any column the remarks and subheadings that need a
    /// decision.
    pub statuses: Vec<PreviewStatus>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PreviewStatus {
    /// For `valid` and `void` in the query. All dates share the value `date`, all amounts above zero `amount`, and all
    /// struck-through cells `struck`. A single row is `line 7`.
    pub value: String,
    /// The first such cell, shortened.
    pub text: String,
    #[schema(minimum = 1, maximum = 1048576)]
    pub rows: u64,
    /// Null if the caller has to decide.
    pub is_valid: Option<bool>,
    /// Whether the query has set `is_valid`.
    pub is_chosen: bool,
    /// Whether a question asks for `is_valid`.
    #[serde(default)]
    pub is_assumed: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PreviewParty {
    /// For `tickets` in the query.
    pub value: String,
    /// The name, shortened.
    pub text: String,
    /// Null until the query has set it.
    #[schema(minimum = 0, maximum = 16)]
    pub tickets: Option<u8>,
}

/// A note, a question or a fault.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ListFinding {
    pub code: FindingCode,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub line: Option<u64>,
    /// The cell, columns, lines or limit concerned, for translations of `detail`.
    pub value: String,
    /// An English sentence.
    pub detail: String,
    /// With the code `file`: the cause, as for hall plans.
    #[schema(value_type = Option<Object>)]
    pub cause: Option<charts::Cause>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum FindingCode {
    File,
    Empty,
    TooManyTickets,
    SheetUnknown,
    SheetAmbiguous,
    HeaderUnknown,
    ColumnUnknown,
    MeaningRepeated,
    CodeMissing,
    CodeAmbiguous,
    CodeShortened,
    CodeTooLong,
    CodeRepeated,
    CellsShifted,
    StatusUnknown,
    StatusEmpty,
    TooManyStatuses,
    SeveralDates,
    SubheadingUnclear,
    GuestUnclear,
    StruckThrough,
    HeaderUnclear,
    LineUnclear,
    ColumnUnclear,
    CodeUnclear,
    CodeEmpty,
    TypeUnclear,
    SeatsInGroups,
    SeatRepeated,
    GuestRepeated,
    NameEmpty,
    QuantityUnclear,
    PartyUnclear,
    NameMissing,
    NameInvalid,
    EmailInvalid,
    QuantityInvalid,
    SheetsSkipped,
    ColumnsSkipped,
    LinesSkipped,
    LinesWithoutCode,
    LinesRepeated,
    CodeAssumed,
    NameAssumed,
    AllValid,
    EmptyIsValid,
    VoidStatuses,
    ZerosLost,
    CodesGrouped,
    SeveralPerCode,
    GuestsSkipped,
    SeatsUnmatched,
    SeatsTaken,
    SeatsBlocked,
    PlacesRemoved,
    TicketsMissing,
    EntriesVoid,
    VoidEntriesListed,
    NoEntries,
    EntriesMissing,
    CheckMissing,
    CheckEmpty,
    EntryEmpty,
    EntryUnclear,
    EntryRepeated,
    EntryListed,
    CodeTooShort,
    TooManyEntries,
    TooManyFiles,
    ListFull,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GuestListPreview {
    /// For the request that issues the tickets. Empty if `preview` has faults.
    pub guests: Vec<GuestRequest>,
    /// Number of guests that are left out until the query answers the `questions` of `preview`.
    #[serde(default)]
    pub doubtful: u64,
    pub preview: ListPreview,
}
