//! The waiting room: joining, a buyer's status, the draw and its proofs.

use std::borrow::Cow;

use catalogue::{RoomMessage, text};
use ledger::events::EventRules;
use ledger::queue::{ClosedRoster, GroupTag, LostDraw, RoomView};
use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct QueueDocument {
    pub event_id: String,
    /// `lobby`, `drawing`, `open`, `paused`, `sold_out` or `closed`.
    pub state: Cow<'static, str>,
    /// Number of people who have joined.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub joined: u64,
    /// Number of positions that have been admitted, or were passed over because they were unverified.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub admitted: u64,
    /// Buyers admitted per minute.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: u32,
    /// Available seats, as last reported to the waiting room. A buyer's chance is calculated from them.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub available: u64,
    /// Number of positions that are asked to verify their email address. It is 0 until an unverified address has
    /// joined.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub called: u64,
    /// Number of people who verified their address after admission had passed over them, and wait. They are ahead of
    /// all others.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub late: u64,
    /// The estimated share of the waiting people who verify their address. Only they count in a buyer's wait and
    /// chance.
    #[schema(minimum = 0, maximum = 100)]
    pub verified_percent: u8,
    /// The beacon whose value decides the draw: `drand quicknet`, or `test` in demonstrations. Null for events that
    /// were created below cluster version 3.
    pub beacon: Option<Cow<'static, str>>,
    /// Null until the roster is closed, if a beacon decides.
    pub draw: Option<DrawDocument>,
    /// Of a ballot: the drawn positions from 1 to this number are admitted. Absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10000000)]
    pub winners: Option<u32>,
    /// Absent unless a restore or a repair may have lost a draw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_draw: Option<LostDrawState>,
    #[serde(default)]
    pub sale: QueueSale,
}

/// What everyone in a waiting room is told about the sale.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QueueSale {
    /// Whether the sale is paused, or every night of a phase. Nobody can reserve, and no turn or position expires.
    pub is_paused: bool,
    /// Whether tickets are certainly available to the people in the waiting room.
    pub has_tickets: bool,
    /// The planned opening of the sale, RFC 3339. Null if there is none.
    pub opens_at: Option<String>,
    pub message: Option<QueueMessage>,
}

/// The organizer's message to the people in a waiting room.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QueueMessage {
    /// Plain text. Escape it in a page.
    pub text: String,
    /// RFC 3339.
    pub posted_at: String,
}

impl From<&RoomMessage> for QueueMessage {
    fn from(message: &RoomMessage) -> Self {
        Self {
            text: message.text.clone(),
            posted_at: text::time(message.posted_at),
        }
    }
}

pub const MESSAGE_CHARS_MAX: usize = 200;

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QueueMessageRequest {
    /// Plain text, in which line breaks become spaces. An empty text removes the message.
    #[schema(max_length = 200)]
    pub text: String,
    /// Whether it applies to the waiting rooms of all nights and phases of the event's tour.
    #[serde(default)]
    pub whole_tour: bool,
}

/// The state of a draw that a restore or a repair may have lost. `undecided`: the ballot waits for its organizer.
/// `repeated`: the organizer has entered the published fingerprint and round, so the earlier positions apply.
/// `redrawn`: a later round decides, and earlier positions are void. `possible`: the closing was still to come, and the
/// draw takes place as planned; it replaces a lost one only if the closing had been brought forward in the lost time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LostDrawState {
    Undecided,
    Repeated,
    Redrawn,
    Possible,
}

impl From<LostDraw> for LostDrawState {
    fn from(lost: LostDraw) -> Self {
        match lost {
            LostDraw::Undecided { .. } => Self::Undecided,
            LostDraw::Repeated => Self::Repeated,
            LostDraw::Redrawn => Self::Redrawn,
            LostDraw::Possible => Self::Possible,
        }
    }
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct JoinQuery {
    /// The id of an event, or of a sale phase.
    pub event_id: String,
    /// The code or member number, if the phase needs one. The phase's `member_checks` can require a space and the
    /// surname or the postcode after the number. A buyer who has joined before needs none.
    #[param(max_length = 256)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnverifiedJoin {
    pub event_id: String,
    /// The address with which the buyer will sign in. Only its keyed hash is stored.
    #[schema(max_length = 1000)]
    pub email: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct JoinAnswer {
    /// Identifies the buyer's position. Polls and reservations need it.
    pub queue_token: String,
    /// Counts from 1; null before the draw.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub queue_position: Option<u64>,
    /// At the present rate; null before the draw and while admission is stopped.
    pub estimated_wait_minutes: Option<f64>,
    /// The tag of the buyer's group in the draw file: 32 hexadecimal digits. The queue token signs it. Absent without a
    /// group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
}

/// A group's tag as the API shows it; `None` without a group.
pub fn tag_text(tag: GroupTag) -> Option<String> {
    (tag != GroupTag::NONE).then(|| text::hex(&tag.0.to_be_bytes()))
}

/// The people in a draw whose addresses have the same private domain as the caller's.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GroupAnswer {
    /// The group's tag in the draw file. Null if the caller has no group; the counts are then 0.
    pub group: Option<String>,
    /// Number of the group's entries in the draw.
    #[schema(minimum = 0, maximum = 10000000)]
    pub entries: u64,
    /// Number of them that stay in the ordinary order. The others follow everybody else in the draw.
    #[schema(minimum = 0, maximum = 10000000)]
    pub kept: u64,
    /// A group of up to this many entries keeps all of them.
    #[schema(minimum = 0, maximum = 10000000)]
    pub kept_min: u64,
    /// Whether the organizer lets the group keep all entries.
    pub is_exempt: bool,
    /// False for the token of an unverified join. A group keeps its verified entries first.
    pub is_verified: bool,
    /// Whether the caller's entry was moved behind the others. Null before the draw.
    pub is_moved: Option<bool>,
}

/// The closed roster of an event, and the inputs of its draw. Hashes and the signature are hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DrawView {
    /// Where the random value comes from: `drand quicknet`, or `test` in demonstrations.
    pub beacon: String,
    /// When the roster was closed, RFC 3339.
    pub closed_at: String,
    /// Number of people in the roster, who take part in the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub n: u64,
    /// The roster's fingerprint.
    pub root: String,
    /// The beacon's round that decides the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub round: u64,
    /// When the beacon publishes the value of the round, RFC 3339.
    pub decided_at: String,
    /// The beacon's value. Null before the draw, and empty if fewer than two people took part.
    pub signature: Option<String>,
}

impl DrawView {
    /// `None` until the roster is closed, and for events that were created below cluster version 3.
    pub fn of(room: RoomView<'_>, rules: &EventRules) -> Option<Self> {
        let (beacon, _) = rules.public_draw()?;
        let ClosedRoster {
            at,
            people,
            root,
            round,
        } = *room.closed_roster()?;
        Some(Self {
            beacon: beacon.name().to_owned(),
            closed_at: text::time(at),
            n: people,
            root: text::hex(&root),
            round,
            decided_at: text::time(beacon.published_at(round)),
            signature: room.draw().map(|draw| text::hex(&draw.public_value)),
        })
    }
}

/// The inputs of an event's draw.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum DrawDocument {
    Beacon(BeaconDraw),
    Secret(SecretDraw),
}

/// A draw that a public beacon decides.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BeaconDraw {
    #[serde(flatten)]
    pub draw: DrawView,
    /// The seed from which the positions are derived; null before the draw.
    pub seed: Option<String>,
    /// Always null: there is no secret.
    pub commitment: Option<String>,
    /// Always null: there is no secret.
    pub secret: Option<String>,
}

/// A draw with a secret of the organizer, of an event that was created below cluster version 3. All but `commitment` is
/// null before the draw.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SecretDraw {
    /// SHA-256 of the secret, published when the event is created.
    pub commitment: String,
    /// Number of people who take part in the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub n: Option<u64>,
    /// Root of the roster's Merkle tree.
    pub root: Option<String>,
    /// The seed from which the positions are derived.
    pub seed: Option<String>,
    pub secret: Option<String>,
    /// The public value that was mixed with the secret; null if there is none.
    pub beacon: Option<String>,
}

/// Answer of `GET /api/v1/queue/proof`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum ProofDocument {
    Beacon(BeaconProof),
    Secret(SecretProof),
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BeaconProof {
    #[serde(flatten)]
    pub proof: ProofAnswer,
    /// The same as `pseudonym`.
    pub buyer: String,
    /// The seed from which the positions are derived.
    pub seed: String,
}

/// One participant's proof in a draw with a secret of the organizer.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SecretProof {
    pub event_id: String,
    /// Identifies the person in the roster: 32 hexadecimal digits.
    pub buyer: String,
    /// The person's index in the roster, from 0.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub index: u64,
    /// Number of people who took part in the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub n: u64,
    /// Root of the roster's Merkle tree.
    pub root: String,
    /// Sibling hashes from the person's leaf up to the root.
    pub path: Vec<String>,
    /// The seed from which the positions are derived.
    pub seed: String,
    /// The drawn position, from 0.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub position: u64,
}

/// One participant's proof in a draw. Less than 2 KB for rosters of any size.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProofAnswer {
    pub event_id: String,
    #[serde(flatten)]
    pub draw: DrawView,
    /// Identifies the person in the draw file: 32 hexadecimal digits.
    pub pseudonym: String,
    /// The person's index in the roster, from 0.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub index: u64,
    /// Sibling hashes from the person's leaf up to the root.
    pub path: Vec<String>,
    /// The drawn position, from 0. In a draw with groups, only the draw file proves it.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub position: u64,
    /// Absent in a draw without groups.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub groups: Option<GroupProof>,
}

/// The further inputs of a proof in a draw with groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GroupProof {
    /// The tag of the person's group: 32 hexadecimal digits, all 0 without a group.
    pub tag: String,
    /// The hash of the exemptions and the unverified entries, which `root` covers.
    pub terms: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct QueueStatusAnswer {
    /// `waiting`, `admitted`, `sold_out`, `expired` or `closed`. After an unverified join also `lapsed`: the position
    /// was not verified in time. In a ballot also `not_selected`, which changes if the organizer admits further people.
    pub status: Cow<'static, str>,
    /// Counts from 1; null before the draw.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub queue_position: Option<u64>,
    /// Null before the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub people_ahead: Option<u64>,
    /// At the present rate. Null before the draw, while admission is stopped, and if the position will only be admitted
    /// when seats become available.
    pub estimated_wait_minutes: Option<f64>,
    /// When the turn ends. Null until the position is admitted, and for a turn that was renewed because the queue is
    /// empty: that ends when other buyers wait. A pause postpones it by its length, as it does `verify_until`.
    pub admitted_until: Option<String>,
    /// The chance that seats are left: `good`, `fair` or `poor`; null before the draw.
    pub odds: Option<Cow<'static, str>>,
    /// The same chance in twentieths: 17 means that 17 of 20 buyers in this position get tickets. Null before the draw.
    #[schema(minimum = 1, maximum = 19)]
    pub chance_in_20: Option<u8>,
    /// While the draw is pending: the root of the closed roster's Merkle tree. A buyer who keeps it can prove later
    /// that the roster was not changed after the random value was known.
    pub roster_root: Option<String>,
    /// While the draw is pending: when the random value is published, RFC 3339.
    pub draw_at: Option<String>,
    /// While an unverified position waits: `later`, or `due` when the buyer should sign in and join again, which
    /// verifies it.
    pub verification: Option<Cow<'static, str>>,
    /// When an unverified position lapses, RFC 3339. Null until admission has passed over it.
    pub verify_until: Option<String>,
    /// The tag of the buyer's group in the draw file: 32 hexadecimal digits. The queue token signs it. Absent without a
    /// group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(default)]
    pub sale: QueueSale,
    /// When to poll again.
    #[schema(minimum = 0, maximum = 30000)]
    pub poll_after_ms: u64,
}

/// A beacon's value, in the format of drand.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BeaconValue {
    /// The round that the closed roster names.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub round: u64,
    /// 96 hexadecimal digits.
    #[schema(pattern = "^[0-9a-f]{96}$")]
    pub signature: String,
    /// 64 hexadecimal digits: the signature's hash, which most servers add. It is not needed.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub randomness: Option<String>,
}

/// The values of `status` of a buyer in the waiting room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueState {
    Waiting,
    Admitted,
    SoldOut,
    Expired,
    Lapsed,
    NotSelected,
    Closed,
}

impl QueueState {
    /// Reads the API's name of a value. A name from a later release counts as `closed`.
    pub fn of(name: &str) -> Self {
        match name {
            "waiting" => Self::Waiting,
            "admitted" => Self::Admitted,
            "sold_out" => Self::SoldOut,
            "expired" => Self::Expired,
            "lapsed" => Self::Lapsed,
            "not_selected" => Self::NotSelected,
            _ => Self::Closed,
        }
    }
}

/// The values of `odds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Odds {
    Good,
    Fair,
    Poor,
}

impl Odds {
    /// Reads the API's name of a value. A name from a later release counts as `fair`.
    pub fn of(name: &str) -> Self {
        match name {
            "good" => Self::Good,
            "poor" => Self::Poor,
            _ => Self::Fair,
        }
    }
}

impl QueueStatusAnswer {
    pub fn state(&self) -> QueueState {
        QueueState::of(&self.status)
    }

    pub fn odds(&self) -> Option<Odds> {
        self.odds.as_deref().map(Odds::of)
    }
}
