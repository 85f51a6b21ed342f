//! The published data of a waiting room's draw, with which anyone can recompute the result. `usher verify-draw` reads
//! this data, so its fields must stay compatible (docs/internals/draw-algorithm.md).

use api_types::queue::{BeaconDraw, DrawDocument, DrawView, SecretDraw};
use catalogue::text;
use ledger::events::{DrawRules, EventRules};
use ledger::queue::RoomView;
use ledger::queue::draw::commitment;
use serde::{Deserialize, Serialize};

/// The published data with which anyone can verify a waiting room's draw. `None` if the event has no waiting room. If
/// the draw uses a public randomness beacon, the result is also `None` until the roster is closed.
pub(crate) fn draw_document(room: RoomView<'_>, rules: &EventRules) -> Option<DrawDocument> {
    let draw = room.draw();
    let seed = draw.map(|draw| text::hex(&draw.seed));
    let DrawRules::Secret { secret, public_value } = &rules.queue.as_ref()?.draw else {
        return Some(DrawDocument::Beacon(BeaconDraw {
            draw: DrawView::of(room, rules)?,
            seed,
            commitment: None,
            secret: None,
        }));
    };
    let value = String::from_utf8_lossy(public_value).into_owned();
    Some(DrawDocument::Secret(SecretDraw {
        commitment: text::hex(&commitment(secret)),
        n: draw.map(|draw| draw.people),
        root: draw.map(|draw| text::hex(&draw.root)),
        seed,
        // The secret is published only after the draw, because it would reveal the result in advance.
        secret: draw.map(|_| text::hex(secret)),
        beacon: (!value.is_empty()).then_some(value),
    }))
}

/// The first line of the draw file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawFileHead {
    /// See [`ledger::queue::draw::format`].
    pub format: String,
    pub event_id: String,
    #[serde(flatten)]
    pub draw: DrawView,
    /// The tags of the exempt groups, in ascending order. Absent in a draw without groups.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exempt: Option<Vec<String>>,
}

/// The third word on the line of an entry that a limited group ranks behind its verified ones.
pub const UNVERIFIED: &str = "unverified";
