//! Planning of sale phases, and their figures.

use serde::{Deserialize, Serialize};

use crate::imports::ListPreview;
use crate::queue::LostDrawState;
use crate::schema::ToSchema;
use crate::tours::{Access, BallotTerms, NightCount, NightView, PhaseView};

/// Entries of all files of one phase.
pub const LIST_ENTRIES_MAX: u32 = 2_000_000;
/// Their hashes fit into one document.
pub const FILE_ENTRIES_MAX: u32 = 500_000;
/// A join searches each file.
pub const LIST_FILES_MAX: usize = 20;
/// Letters and digits of a listed code, and digits in a list whose codes are numbers. Either allows about 40 bits.
pub const LISTED_CODE_CHARS_MIN: usize = 8;
pub const LISTED_CODE_DIGITS_MIN: usize = 12;
pub const GENERATED_CODES_MAX: u32 = 1_000_000;

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PhaseRequest {
    /// 1 to 100 characters, for example "Fan presale".
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// When admission begins, RFC 3339. People can join from the phase's creation on.
    #[schema(format = "date-time")]
    pub opens_at: String,
    /// Without it, the phase lasts as long as the nights sell.
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// The part of each section of each night that the phase sells, in addition to what earlier phases have left.
    /// Without it, the phase sells all seats.
    #[schema(minimum = 1, maximum = 100)]
    pub share_percent: Option<u8>,
    /// Buyers admitted per minute.
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: u32,
    /// Only for a phase that everybody can join and that is no ballot.
    #[serde(default)]
    pub verify_at_turn: bool,
    /// Never changes.
    #[serde(default)]
    pub access: Access,
    /// For `shared_code`: at least 4 letters or digits. Case, spaces and hyphens do not matter.
    #[schema(max_length = 64)]
    pub code: Option<String>,
    /// For `generated_codes`: their number.
    #[schema(minimum = 1, maximum = 1000000)]
    pub codes: Option<u32>,
    /// Makes the phase a ballot, which never changes.
    pub ballot: Option<BallotTerms>,
}

/// Fields that are left out stay. They have the meanings of those that create a phase. Times that have passed cannot be
/// changed, except while a ballot's `lost_draw` is `undecided`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct PhaseChange {
    /// The phase's `version` that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u64>,
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    #[schema(format = "date-time")]
    pub opens_at: Option<String>,
    /// An empty text removes the end.
    pub ends_at: Option<String>,
    /// 0 lets the phase sell all seats.
    #[schema(minimum = 0, maximum = 100)]
    pub share_percent: Option<u8>,
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: Option<u32>,
    pub verify_at_turn: Option<bool>,
    /// People who have joined with the earlier code keep their positions.
    #[schema(max_length = 64)]
    pub code: Option<String>,
    /// It can only grow. The earlier codes stay valid.
    #[schema(minimum = 1, maximum = 1000000)]
    pub codes: Option<u32>,
    /// When the registration of a ballot closes.
    #[schema(format = "date-time")]
    pub closes_at: Option<String>,
    /// After the registration has closed it can only grow, which admits further people in the drawn order.
    #[schema(minimum = 1, maximum = 10000000)]
    pub winners: Option<u32>,
    /// `pause`, `resume`, or `close`, which ends the phase for good. The nights' own sale still waits for the planned
    /// end of a closed phase. `start_sale` closes the phase too, and ends that wait.
    #[schema(pattern = "^(pause|resume|close|start_sale)$")]
    pub action: Option<String>,
}

/// The organizer's decision about a ballot whose draw a restore or a repair may have lost.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LostDrawDecision {
    /// `repeat` repeats the published draw. `redraw` orders a new draw with a future round, which makes earlier results
    /// void.
    #[schema(pattern = "^(repeat|redraw)$")]
    pub decision: String,
    /// For `repeat`: the published fingerprint of the roster, 64 hexadecimal digits.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub root: Option<String>,
    /// For `repeat`: the published round of the beacon.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round: Option<u64>,
}

/// The timeline of a tour.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PhaseList {
    pub tour_id: String,
    /// Maximum number of seats per buyer over all nights.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// Those that are not archived, the earliest first.
    pub nights: Vec<NightView>,
    /// In the order in which they open.
    pub phases: Vec<PhaseDetails>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PhaseDetails {
    #[serde(flatten)]
    pub phase: PhaseView,
    /// For `expected_version` of a change.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default)]
    pub version: u64,
    /// Null if it sells all seats.
    #[schema(minimum = 1, maximum = 100)]
    pub share_percent: Option<u8>,
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: u32,
    /// The shared code. Null without the right `sale`.
    pub code: Option<String>,
    /// The number of generated codes, or of the entries of all files.
    #[schema(minimum = 0, maximum = 2000000)]
    pub entries: Option<u32>,
    pub files: Vec<ListFile>,
    /// People who have joined or registered.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub registered: u64,
    /// Of a ballot, only winners wait.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub waiting: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub admitted: u64,
    /// The valid tickets that were bought with its passes, in the order of `nights`.
    pub sold: Vec<NightCount>,
    /// Emails with the result of a ballot that are not sent yet.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub emails_due: u64,
    /// Absent unless a restore or a repair may have lost a draw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_draw: Option<LostDrawState>,
    /// The phase was closed early, and the nights' own sale waits for its `ends_at`, or without one for the action
    /// `start_sale`.
    #[serde(default)]
    pub delays_general_sale: bool,
    /// None after the phase has ended.
    pub warnings: Vec<PhaseWarning>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ListFile {
    pub file_id: String,
    #[schema(minimum = 0, maximum = 2000000)]
    pub entries: u32,
    pub uploaded_at: String,
}

/// A file that was added to a list, or that can be added.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ListAnswer {
    /// The same for all files of a phase that have the same entries.
    pub file_id: String,
    #[schema(minimum = 1, maximum = 500000)]
    pub entries: u32,
    /// The phase had this file before, so nothing has changed.
    pub is_known: bool,
    pub preview: ListPreview,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "code", rename_all = "snake_case")]
pub enum PhaseWarning {
    /// It runs at the same time as the phase with this number. The one that opens later can sell the other one's share.
    Overlaps {
        #[schema(minimum = 1, maximum = 8)]
        number: u8,
    },
    /// No seat is left within its share, or earlier phases can sell all seats.
    NoSeats,
    /// No list is uploaded, so nobody can join.
    NoList,
    /// It is the last phase, ends after the nights' own sale was to open, and is not for everybody. That sale waits for
    /// its end.
    DelaysGeneralSale,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TourSaleRequest {
    pub action: TourSaleAction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TourSaleAction {
    Pause,
    Resume,
}
