//! Causes of faults and of an import's notes: a code, its values, and the English text.
//!
//! In JSON a cause is `{"code": "count_invalid", "max": 2000}`. The API returns it, so the names of variants and fields
//! never change.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use spreadsheets::{GuessedEncoding, ReadError};

use crate::fault::{DETAIL_CHARS_MAX, shortened};

const NAME_SEATS: &str = "give each chair a name such as seat-A-12 in the drawing program, or write A12 on it, or add data-row and data-seat";
const NAME_STAGE: &str = "If that is wrong, name the side of the stage (--stage bottom, or ?stage=bottom)";

/// Each line has a variant and the arguments of `write!` for its text.
macro_rules! causes {
    ($($name:ident $({ $($field:ident: $kind:ty),* })? => $text:literal $(, $argument:expr)*;)*) => {
        /// What is wrong with a hall plan, or what its import guessed. It is displayed as an English sentence without a
        /// full stop.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(tag = "code", rename_all = "snake_case")]
        pub enum Cause {
            $($name $({ $($field: $kind),* })?,)*
            #[serde(untagged)]
            File(ReadError),
            /// Only in clients: a cause of a newer server, or null from an older one.
            #[serde(untagged)]
            Unknown(Value),
        }

        impl fmt::Display for Cause {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self {
                    $(Self::$name $({ $($field),* })? => write!(f, $text $(, $argument)*),)*
                    Self::File(error) => error.fmt(f),
                    Self::Unknown(cause) => cause.fmt(f),
                }
            }
        }

        impl Cause {
            /// Limits the length of the values, which can be quotations from a large file.
            pub(crate) fn shorten(&mut self) {
                match self {
                    $(Self::$name $({ $($field),* })? => { $($(shorten($field);)*)? })*
                    Self::File(ReadError::WorkbookInvalid { error } | ReadError::CsvInvalid { error }) => shorten(error),
                    Self::File(_) | Self::Unknown(_) => {}
                }
            }
        }
    };
}

causes! {
    // Limits and syntax of all formats.
    JsonInvalid { error: String } => "{error}";
    TooMany { what: Counted, max: usize } => "a chart has at most {max} {what}";
    TextTooLong { what: TextField, max: usize } => "{what} has more than {max} characters";
    PointTooFar { what: PointKind, max: i32 } => "{what} is more than {max} cm from the drawing's corner";

    // The plan as a whole.
    VersionUnknown { version: u32 } => "usher_chart is {version}, and this release reads 1";
    NameInvalid { max: usize } => "name: 1 to {max} printable characters are needed";
    SizeInvalid { max: i32 } => "size: each side must be 1 to {max} cm";
    CountOutOfRange { what: Counted, count: usize, max: usize } => "{what}: 1 to {max} are needed, and the chart has {count}";
    CategoryKeyInvalid { key: String } => "category {key:?}: the key needs 1 to 8 letters or digits";
    CategoryKeyRepeated { key: String } => "two categories have the key {key:?}";
    CategoryNameInvalid { key: String, max: usize } => "category {key:?}: 1 to {max} printable characters are needed";
    CategoryAmbiguous { key: String, name: String, other_key: String } => "{key:?} is the key of the category {name:?} and the name of the one with the key {other_key:?}; a price could mean both";
    CategoryUnknown { key: String } => "the chart has no category {key:?}";
    TooManyMarks { max: usize } => "marks: at most {max}";
    MarkLabelInvalid { mark: usize, max: usize } => "marks[{mark}]: 1 to {max} printable characters are needed";
    MarkIncomplete { mark: usize } => "marks[{mark}]: needs at and label";
    MarkOutlineInvalid { mark: usize, min: usize, max: usize } => "marks[{mark}]: outline needs {min} to {max} points";
    NoPlaces => "the chart has no places";
    TooManyPlaces { count: u64, max: u64 } => "{count} places; a chart has at most {max}";

    // Blocks.
    BlockNameInvalid { max: usize } => "1 to {max} printable characters are needed";
    BlockNameCharacters => "a block's name consists of letters, digits, spaces, _, . and -";
    BlockNameRepeated => "two blocks have this name";
    SectionNameRepeated { name: String } => "another block's section is called {name:?} as well";
    EntranceUnknown { entrance: String } => "the entrance {entrance:?} is not among the chart's doors";
    RowsAndCapacity => "either rows, or capacity";
    OutlineMissing => "a standing area needs an outline";
    CapacityInvalid { max: u64 } => "capacity must be 1 to {max}";
    CategoryOnSeatedBlock => "the category of a block with rows belongs to the rows";
    BlockEmpty => "a block needs rows, or a capacity";
    BestRowUnknown { label: String } => "best_row: the block has no row {label:?}";
    BlockTooLarge => "too many chairs for one block; divide it";

    // Rows and seats.
    LabelInvalid { what: TextField, label: String, max: usize } => "{what} {label:?} needs 1 to {max} letters or digits";
    RowTooLong { max: usize } => "a row has at most {max} chairs";
    RowShapeInvalid => "a row needs either line, arc or at, with at least one chair";
    CountBesidePositions => "count and gaps_after belong to line and arc, not to at";
    CountMissing => "count is missing beside line or arc";
    CountInvalid { max: u32 } => "count must be 1 to {max}";
    GapOutsideRow => "gaps_after must lie between two chairs of the row";
    ArcInvalid => "an arc needs a radius of 1 cm to 1 km and angles from -720 to 720 degrees";
    NumbersMismatch { seats: usize, numbers: usize } => "{seats} chairs have {numbers} numbers";
    NumberStepZero => "the step between two numbers must not be 0";
    NumberRepeated => "two chairs of the row have this number";
    CategoriesMismatch { covered: u64, seats: usize } => "the categories cover {covered} chairs and the row has {seats}";
    SeatUnknown => "the row has no such chair";
    SeatOutsideHall => "the chair is outside the hall's size";
    SeatsTooClose { distance: i32, other: String, min: i32 } => "stands {distance} cm from {other}; at least {min} are needed";
    TooManyFlags { max: usize } => "a chair has at most {max} flags and companions";
    CompanionNotMutual { companion: String } => "names {companion} as its companion, which does not name it";
    SeatNoteInvalid { max: usize } => "a note has 1 to {max} printable characters";

    // All imports.
    NoSeats => "the plan has no chairs";
    PositionMissing => "the chair has no position";
    FeatureUnknown { name: String, known: String } => "{name:?} is no feature; known are {known}";
    StageSideInvalid => "the side of the stage is top, bottom, left or right";
    PretixInvalid { error: String } => "no seating plan of pretix: {error}";

    // Tables.
    NoSeatList => "the workbook has no list of seats";
    HeaderMissing => "no line names the columns; write row and number (and if you like block, category, x, y) above them";
    HeaderRepeated => "the line repeats the names of the columns";
    ColumnRepeated { name: String } => "the first line names a column twice: {name}";
    NumberMissing => "the number of the seat is missing";
    RowMissing => "the row is missing";
    RowColumnMissing => "the row is missing; give it a column of its own, or write seats as A12";
    CategoryMissing { above: String } => "the category is missing; the line above has {above:?}";
    Placeholder { text: String } => "{text:?} stands where a value is missing";
    ExtraCell { text: String } => "{text:?} is beyond the last column; a text with a separator needs quotation marks";
    LabelConverted { label: String, to: CellType } => "{label:?} looks like {to} that a spreadsheet made of another label; format the column as text and type it again";
    UnlabelledTotal => "this is the number of the seats above; remove the line, or write the row";
    CoordinateInvalid { column: String, text: String } => "{column} is {text:?} and must be a number";
    CoordinateAmbiguous { column: String, text: String } => "{column} is {text:?}: write positions without a sign between thousands and hundreds";
    SeatCountInvalid { max: u32 } => "a row has 1 to {max} seats, written as a whole number";

    // Drawings.
    SvgInvalid { error: String } => "no SVG drawing: {error}";
    SvgClosedTwice => "no SVG drawing: an element is closed twice";
    SvgTooDeep { max: usize } => "no SVG drawing: more than {max} elements are inside each other";
    TransformUnsupported { transform: String } => "the transformation {transform:?} is not supported";
    LengthInvalid { attribute: String, text: String } => "{attribute} is {text:?}, which is no length";
    ShapeUnsupported => "has no position; draw it as a circle, an ellipse or a rect";
    DataRowMissing => "the chair has no data-row, and others have one";
    NoRows => "no chair has a row; write data-row on the chairs, or on a group round each row";
    ShapesWithoutText { count: usize } => "the drawing has about {count} equal shapes and no text that numbers them; export it with text as text and not as curves, or use a list of seats";
    NoSeatElements => "no element of the drawing has the attribute data-seat, and none is called a seat; {NAME_SEATS}";
    FewShapesLabelled { labelled: usize, count: usize } => "only {labelled} of {count} equal shapes tell their row and their number; {NAME_SEATS}";
    RowLabelMissing { number: String } => "the row of a chair with the number {number} is not written at the end of its row; {NAME_SEATS}";

    // Notes: what an import guessed or left out.
    EncodingGuessed { encoding: String } => "{}", GuessedEncoding(encoding);
    TitleSkipped { count: usize } => "lines above the names of the columns that were left out: {count}";
    ColumnsGuessed { columns: String } => "the table does not name its columns, which were read as {columns}";
    ColumnsSkipped { columns: Vec<String>, more: bool } => "columns that were left out: {}", list(columns, *more);
    TotalsSkipped { lines: Vec<u64>, more: bool } => "lines with totals were left out: {}", list(lines, *more);
    RemarksSkipped { lines: Vec<u64>, more: bool } => "lines without a seat that were left out: {}", list(lines, *more);
    RangesExpanded { lines: Vec<u64>, more: bool } => "lines that stand for several seats, as 1-20 does: {}", list(lines, *more);
    CellsFilled { count: u64 } => "{count} empty cells have the value above them, as merged cells do";
    PricesSkipped { count: usize } => "there are {count} prices, which are too many to be categories, and were left out";
    LinesReadAsRows => "each line was read as a row with so many seats, which have the numbers from 1 on";
    CategoryAdded { count: usize, name: String } => "{count} chairs have no category; they are called {name:?} and need a price of their own";
    BlockRenamed { from: String, to: String } => "block {from:?} is called {to:?}";
    ScaleGuessed => "the positions are not in centimetres, so the scale was calculated: neighbours stand 50 cm apart";
    PositionsGuessed => "the file has no positions, so rows stand behind each other, and missing numbers are aisles; the columns x and y (in centimetres) give each seat its place";
    StageContradicted { side: String, first_rows: String } => "the stage is taken to be at the {side}, but the first rows are at the {first_rows}. {NAME_STAGE}";
    StageGuessed { side: String, taken: String } => "nothing in the plan is called stage; {taken} at the {side} is taken for it. {NAME_STAGE}, or write Stage there";
    MarksSkipped => "the plan has many shapes beside its chairs; only some of them are drawn";
    ShapesSkipped { count: usize } => "shapes of the size of a chair that have no number and were left out: {count}";
    SeatsFoundByText { count: usize } => "{count} chairs were found by the texts on them";
    SeatsFoundByName { count: usize } => "{count} chairs were found by their names in the drawing program";
}

impl Default for Cause {
    fn default() -> Self {
        Self::Unknown(Value::Null)
    }
}

/// Shortens a value if it is a text.
fn shorten(value: &mut dyn std::any::Any) {
    if let Some(text) = value.downcast_mut::<String>() {
        *text = shortened(&**text, DETAIL_CHARS_MAX);
    }
}

fn list(items: &[impl fmt::Debug], more: bool) -> String {
    let items: Vec<String> = items.iter().map(|item| format!("{item:?}")).collect();
    items.join(", ") + if more { " and more" } else { "" }
}

/// Enums of the nouns that are values of a cause, with their English texts.
macro_rules! nouns {
    ($(#[doc = $doc:literal] $name:ident { $($variant:ident => $text:literal,)* })*) => {$(
        #[doc = $doc]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum $name {
            $($variant,)*
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(match self {
                    $(Self::$variant => $text,)*
                })
            }
        }
    )*};
}

nouns! {
    /// Something of which a plan has a limited number.
    Counted {
        Bytes => "bytes",
        JsonParts => "objects and lists",
        Categories => "categories",
        Blocks => "blocks",
        Rows => "rows",
        Seats => "chairs",
        Shapes => "shapes",
        StageCorners => "corners of stages",
        OutlineCorners => "corners of outlines",
    }
    /// A text of a plan whose length is limited.
    TextField {
        BlockName => "the block's name",
        FloorName => "the floor's name",
        RowLabel => "the row's label",
        SeatNumber => "the number",
        CategoryName => "the category's name",
        PretixZone => "a zone's name",
        PretixNumber => "a number",
        PretixLabel => "a label",
        DataBlock => "data-block",
        DataRow => "data-row",
        DataCategory => "data-category",
        DataFlags => "data-flags",
    }
    /// A point that may lie outside of the drawing.
    PointKind {
        Focus => "the focus",
        Mark => "a point of a mark",
        BlockCorner => "a corner",
    }
    /// The type to which a spreadsheet has converted a label.
    CellType {
        Number => "a number",
        Date => "a date",
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Fault;

    #[test]
    fn clients_read_known_causes_and_tolerate_others() {
        let read = |cause: &Value| Cause::deserialize(cause).expect("any cause is read");
        for (cause, json) in [
            (Cause::RowMissing, json!({"code": "row_missing"})),
            (
                Cause::TooMany {
                    what: Counted::Rows,
                    max: 5,
                },
                json!({"code": "too_many", "what": "rows", "max": 5}),
            ),
            (
                Cause::File(ReadError::EncodingMixed { line: 3 }),
                json!({"code": "encoding_mixed", "line": 3}),
            ),
        ] {
            assert_eq!(json!(cause), json);
            assert_eq!(read(&json), cause);
        }
        for json in [
            json!({"code": "newer", "max": 5}),
            json!({"code": "too_many", "what": "newer", "max": 5}),
        ] {
            assert_eq!(read(&json), Cause::Unknown(json));
        }
    }

    #[test]
    fn a_fault_quotes_only_the_beginning_of_a_long_text() {
        let fault = Fault::new(Cause::ExtraCell {
            text: "x".repeat(100_000),
        });
        assert_eq!(fault.detail, format!("\"{}…", "x".repeat(499)));
        assert_eq!(
            *fault.cause,
            Cause::ExtraCell {
                text: "x".repeat(500) + "…"
            }
        );
    }
}
