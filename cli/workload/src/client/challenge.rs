//! Solves the challenge that a waiting room asks for while many people join.

use altcha::{Challenge, Payload, SolveChallengeOptions, solve_challenge};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;

#[derive(Deserialize)]
struct Refusal {
    challenge: Challenge,
}

/// The header line with the solution; `None` if `refusal` is no answer with a challenge.
pub fn solve(refusal: &[u8]) -> Option<String> {
    let Refusal { challenge } = serde_json::from_slice(refusal).ok()?;
    Some(format!("altcha: {}\r\n", solution(challenge)?))
}

/// The value of the header or form field `altcha`; `None` if the challenge is malformed.
pub fn solution(challenge: Challenge) -> Option<String> {
    let solution = solve_challenge(SolveChallengeOptions::new(&challenge)).ok()??;
    let payload = Payload { challenge, solution };
    Some(STANDARD.encode(serde_json::to_vec(&payload).ok()?))
}
