//! Proof of work for joining a waiting room.

use altcha::{Challenge, Payload, SolveChallengeOptions, solve_challenge};
use base::config::ChallengeMode;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::text;
use ledger::{BuyerId, EventId, Timestamp};
use sale::queue::{Challenges, Subject};
use serde_json::json;

const ANN: (EventId, BuyerId) = (EventId(1), BuyerId(2));
const NOW: Timestamp = Timestamp(1_800_000_000_000);
const ENTROPY: [u8; 36] = [7; 36];
const NONCE: u32 = 0x0707_0707;
const VALID_MS: u64 = 10 * 60_000;
const WAIT_MS: u64 = 60_000;
const FREE_PER_S: u32 = 200;

fn always() -> Challenges {
    Challenges::new(ChallengeMode::Always, true, &[1; 32])
}

fn issued(challenges: &Challenges) -> Challenge {
    let challenge = challenges.issue(&Subject::joining(ANN.0, ANN.1), 500, &ENTROPY, NOW);
    serde_json::from_value(challenge).expect("a challenge of the protocol")
}

fn solved(challenge: &Challenge) -> String {
    let solution = solve_challenge(SolveChallengeOptions::new(challenge));
    let solution = solution.expect("well-formed").expect("in time");
    let payload = Payload {
        challenge: challenge.clone(),
        solution,
    };
    STANDARD.encode(serde_json::to_vec(&payload).expect("plain data"))
}

/// The number of the solution, or the reason why it does not count.
fn verify(challenges: &Challenges, subjects: &[Subject], solution: &str, at: Timestamp) -> Result<u32, String> {
    let verified = challenges.demand(1, "", subjects, Some(solution), &[0; 36], at);
    verified.map_err(|problem| problem.detail().to_owned())
}

#[test]
fn a_solution_is_valid_for_one_person_and_event_and_for_ten_minutes() {
    let challenges = always();
    let solution = solved(&issued(&challenges));
    let shown = json!(issued(&challenges)).to_string();
    assert!(!shown.contains(&text::hex(&ANN.1.0.to_be_bytes())), "{shown}");
    let check =
        |(event, buyer), solution: &str, at| verify(&challenges, &[Subject::joining(event, buyer)], solution, at);
    assert_eq!(check(ANN, &solution, NOW), Ok(NONCE));
    assert_eq!(check(ANN, &solution, NOW.plus_ms(VALID_MS)), Ok(NONCE));
    let refused = |who, solution: &str, at, why: &'static str| {
        assert_eq!(check(who, solution, at), Err(why.to_owned()));
    };
    let late = NOW.plus_ms(VALID_MS + 1);
    refused(ANN, &solution, late, "the challenge has expired");
    let foreign = "the challenge was issued for another person or event";
    refused((EventId(1), BuyerId(3)), &solution, NOW, foreign);
    refused((EventId(9), BuyerId(2)), &solution, NOW, foreign);

    let other = Challenges::new(ChallengeMode::Always, true, &[2; 32]);
    let forged = solved(&issued(&other));
    refused(ANN, &forged, NOW, "the challenge was not issued here");
    let easier = {
        let mut challenge = issued(&challenges);
        challenge.parameters.key_prefix = String::new();
        solved(&challenge)
    };
    refused(ANN, &easier, NOW, "the challenge was not issued here");
    refused(ANN, "x", NOW, "the solution is not a JSON document in Base64");
}

#[test]
fn work_does_not_count_where_a_service_recognizes_people_and_waiting_does() {
    let challenges = Challenges::new(ChallengeMode::Always, false, &[1; 32]);
    let challenge = issued(&challenges);
    let waited = STANDARD.encode(json!({ "challenge": challenge }).to_string());
    let subject = [Subject::joining(ANN.0, ANN.1)];
    let later = NOW.plus_ms(WAIT_MS);
    let worked = verify(&challenges, &subject, &solved(&challenge), later);
    assert_eq!(worked, Err("a service has to recognize a person instead".to_owned()));
    assert_eq!(verify(&challenges, &subject, &waited, later), Ok(NONCE));
}

#[test]
fn whoever_cannot_compute_waits_a_minute() {
    let challenges = always();
    let waited = json!({ "challenge": issued(&challenges) }).to_string();
    let waited = STANDARD.encode(waited);
    let check = |at| {
        challenges
            .check(ANN.0, ANN.1, false, Some(&waited), &ENTROPY, at)
            .is_ok()
    };
    assert!(!check(NOW.plus_ms(WAIT_MS - 1)));
    assert!(check(NOW.plus_ms(WAIT_MS)));
    assert!(!check(NOW.plus_ms(VALID_MS + 1)));
}

#[test]
fn a_challenge_is_required_only_while_many_join() {
    let challenges = Challenges::new(ChallengeMode::Auto, true, &[1; 32]);
    let join = |at: u64| {
        challenges
            .check(ANN.0, ANN.1, false, None, &ENTROPY, NOW.plus_ms(at))
            .is_ok()
    };
    assert!((0..u64::from(FREE_PER_S)).all(|_| join(0)));
    assert!(!join(0));
    assert!(!join(1_000), "the last second was busy");
    assert!(join(2_000) && join(5_000));
    let unverified = challenges.check(ANN.0, ANN.1, true, None, &ENTROPY, NOW.plus_ms(9_000));
    assert!(unverified.is_err(), "it is always required of unverified addresses");
}
