//! What everyone needs to repeat a draw: the head of the draw file, and one person's proof. `usher verify-draw` reads
//! both, so their fields are a format (docs/fair-draw.md).

use ledger::event::{DrawRules, EventRules};
use ledger::queue::draw::commitment;
use ledger::queue::{ClosedRoster, WaitingRoom};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use catalogue::text;

/// The closed roster of an event and what its draw follows from. Hashes and the signature are hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DrawView {
    /// Where the random value comes from: `drand quicknet`, or `test` in demonstrations.
    pub beacon: String,
    /// When the roster was closed, RFC 3339.
    pub closed_at: String,
    /// Number of people in the roster, who take part in the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub n: u64,
    /// Root of the roster's Merkle tree.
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
    pub fn of(room: &WaitingRoom, rules: &EventRules) -> Option<Self> {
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

/// What decides an event's draw.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub enum DrawDocument {
    Beacon(BeaconDraw),
    Secret(SecretDraw),
}

/// A draw that a public beacon decides.
#[derive(Serialize, ToSchema)]
pub struct BeaconDraw {
    #[serde(flatten)]
    pub draw: DrawView,
    /// What the positions follow from; null before the draw.
    pub seed: Option<String>,
    /// Always null: there is no secret.
    pub commitment: Option<String>,
    /// Always null: there is no secret.
    pub secret: Option<String>,
}

/// A draw with a secret of the organizer, of an event that was created below cluster version 3. All but `commitment` is null
/// before the draw.
#[derive(Serialize, ToSchema)]
pub struct SecretDraw {
    /// SHA-256 of the secret, published when the event is created.
    pub commitment: String,
    /// Number of people who take part in the draw.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub n: Option<u64>,
    /// Root of the roster's Merkle tree.
    pub root: Option<String>,
    /// What the positions follow from.
    pub seed: Option<String>,
    pub secret: Option<String>,
    /// The public value that was mixed with the secret; null if there is none.
    pub beacon: Option<String>,
}

impl DrawDocument {
    /// `None` until the roster is closed, if a beacon decides.
    pub fn of(room: &WaitingRoom, rules: &EventRules) -> Option<Self> {
        let draw = room.draw();
        let seed = draw.map(|draw| text::hex(&draw.seed));
        let DrawRules::Secret {
            secret,
            public_value,
        } = &rules.queue.as_ref()?.draw
        else {
            return Some(Self::Beacon(BeaconDraw {
                draw: DrawView::of(room, rules)?,
                seed,
                commitment: None,
                secret: None,
            }));
        };
        let value = String::from_utf8_lossy(public_value).into_owned();
        Some(Self::Secret(SecretDraw {
            commitment: text::hex(&commitment(secret)),
            n: draw.map(|draw| draw.people),
            root: draw.map(|draw| text::hex(&draw.root)),
            seed,
            // It is the draw's result in advance until then.
            secret: draw.map(|_| text::hex(secret)),
            beacon: (!value.is_empty()).then_some(value),
        }))
    }
}

/// Answer of `GET /api/v1/queue/proof`.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub enum ProofDocument {
    Beacon(BeaconProof),
    Secret(SecretProof),
}

#[derive(Serialize, ToSchema)]
pub struct BeaconProof {
    #[serde(flatten)]
    pub proof: ProofAnswer,
    /// The same as `pseudonym`.
    pub buyer: String,
    /// What the positions follow from.
    pub seed: String,
}

/// One person's part in a draw with a secret of the organizer.
#[derive(Serialize, ToSchema)]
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
    /// What the positions follow from.
    pub seed: String,
    /// The drawn position, from 0.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub position: u64,
}

/// One person's part in a draw. Less than 2 KB for rosters of any size.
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
    /// The drawn position, from 0.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub position: u64,
}

/// The first line of the draw file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawFileHead {
    pub format: String,
    pub event_id: String,
    #[serde(flatten)]
    pub draw: DrawView,
}

/// The `format` of draw files that this release writes and reads.
pub const DRAW_FILE_FORMAT: &str = "usher draw 2";
