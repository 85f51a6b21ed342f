//! Confirmation of a review: a form applies only what its page has shown.
//!
//! The page keeps a digest of its review in a hidden field (`fields::shown`). The handler builds the review again from
//! the submitted input and the present state. If the digests differ, it shows the new review instead of applying it.

use catalogue::text;
use serde::Serialize;
use sha2::{Digest, Sha256};

use super::form_state::FormState;

const FIELD: &str = "shown";

/// Puts the digest of `review` into the form, and returns whether the visitor has seen another review, or none.
pub fn has_changed(input: &mut FormState, review: &impl Serialize) -> bool {
    let json = serde_json::to_vec(review).expect("reviews are JSON");
    let digest = text::hex(&Sha256::digest(json)[..16]);
    let has_changed = !input.is(FIELD, &digest);
    input.set(FIELD, digest);
    has_changed
}

/// Whether the form was sent from a page with a review.
pub fn was_shown(input: &FormState) -> bool {
    !input.get(FIELD).is_empty()
}
