//! Proof-of-work challenges (ALTCHA's protocol v2, <https://altcha.org>). A client has to solve one to join a waiting
//! room under high load, or to request unusually many sign-in codes.
//!
//! Proof of work makes it expensive to use thousands of accounts or email addresses while the node is busy. It does not
//! prove that the client is human.
//!
//! Each solution is valid for one [`Subject`], such as one buyer joining one event. Sending a solution again gains
//! nothing: a person can join an event only once, and an unverified email address only once per challenge. So no node
//! has to remember solutions.
//!
//! A client whose browser runs no scripts can wait instead: a challenge is accepted without a solution some time after
//! it was issued.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use altcha::{
    Challenge, ChallengeParameters, HmacAlgorithm, Payload, Solution, SolveChallengeOptions, VerifySolutionOptions,
    sign_challenge, solve_challenge, verify_solution,
};
use api_types::problem::{Code, Problem};
use base::config::ChallengeMode;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::text;
use ledger::{BuyerId, EventId, Timestamp};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// The header in which a client sends its solution: a JSON document `{"challenge": ..., "solution": ...}` in Base64.
pub const HEADER: &str = "altcha";

const ALGORITHM: &str = "PBKDF2/SHA-256";

/// PBKDF2 iterations of one proof-of-work attempt: about 15 µs in native code, and 40 µs in a browser.
const ITERATIONS: u32 = 100;

const KEY_BYTES: usize = 32;

const VALID_MS: u64 = 10 * 60_000;

/// How long a client has to wait, in milliseconds, until its proof-of-work challenge is accepted without a solution.
/// Waiting is the alternative for browsers that run no scripts.
const WAIT_MS: u64 = 60_000;

/// The number of waiting room joins per second at one node up to which no proof of work is required.
const FREE_PER_S: u32 = 200;

/// The difficulty of the easiest proof-of-work challenge: the most attempts that a client needs to solve it. Under
/// higher load, the difficulty is a multiple of this number.
const ATTEMPTS: u32 = 2_048;

const ATTEMPTS_MAX: u32 = 16_384;

/// A client's response to an earlier challenge. Both fields are `None` in its first request.
#[derive(Clone, Copy)]
pub struct ChallengeResponse<'a> {
    /// The proof of work: the value of [`HEADER`].
    pub solution: Option<&'a str>,
    /// The answer of a CAPTCHA widget: the value of [`super::human_check::HEADER`].
    pub captcha: Option<&'a str>,
}

/// The action for which a proof-of-work solution is valid, such as one buyer joining one waiting room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subject(Vec<u8>);

impl Subject {
    /// The subject for which a proof-of-work challenge is issued when `buyer` joins the waiting room of `event`. The
    /// solution is valid only for this buyer and event.
    pub fn joining(event: EventId, buyer: BuyerId) -> Self {
        Self([event.0.to_be_bytes(), buyer.0.to_be_bytes()].concat())
    }

    /// Builds the value that ties a proof-of-work challenge to one request for a sign-in code. `sent` is the number of
    /// codes that this person was sent recently.
    pub fn code(person: BuyerId, sent: usize) -> Self {
        let mut bytes = b"code".to_vec();
        bytes.extend(person.0.to_be_bytes());
        bytes.extend((sent as u64).to_be_bytes());
        Self(bytes)
    }

    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}

/// Issues and verifies the proof-of-work challenges for joining a waiting room and for requesting sign-in codes.
pub struct Challenges {
    mode: ChallengeMode,
    /// Whether a solved proof-of-work challenge is accepted. If this is `false`, a client has to solve a CAPTCHA or
    /// wait for a minute instead.
    accepts_work: bool,
    /// The secret that signs challenges. All nodes share it, so each accepts the challenges of the others.
    secret: String,
    joins: Mutex<JoinRate>,
}

/// The numbers of waiting room joins at this node in the current second and in the previous one.
#[derive(Clone, Copy, Debug, Default)]
struct JoinRate {
    second: u64,
    now: u32,
    before: u32,
}

impl JoinRate {
    /// Counts one waiting room join, and returns the current rate of joins per second. The rate is the count of the
    /// previous second or of the current second, whichever is higher.
    fn count(&mut self, now: Timestamp) -> u32 {
        let second = now.0 / 1_000;
        if second != self.second {
            let is_next = second == self.second + 1;
            self.before = if is_next { self.now } else { 0 };
            (self.second, self.now) = (second, 0);
        }
        self.now = self.now.saturating_add(1);
        self.now.max(self.before)
    }
}

impl Challenges {
    pub fn new(mode: ChallengeMode, accepts_work: bool, key: &[u8; 32]) -> Self {
        Self {
            mode,
            accepts_work,
            secret: text::hex(key),
            joins: Mutex::default(),
        }
    }

    /// Checks the proof of work of a person who joins a waiting room. `solution` is the value of [`HEADER`]. A solution
    /// is needed while many people are joining, and always if `is_required` is set. Returns a number that identifies
    /// the solved challenge.
    ///
    /// # Errors
    /// `CHALLENGE_REQUIRED` or `CHALLENGE_INVALID`, with a new challenge in the error's field `challenge`.
    pub fn check(
        &self,
        event: EventId,
        buyer: BuyerId,
        is_required: bool,
        solution: Option<&str>,
        entropy: &[u8; 36],
        now: Timestamp,
    ) -> Result<u32, Problem> {
        let joins = self.joins.lock().unwrap_or_else(PoisonError::into_inner).count(now);
        let excess = match self.mode {
            ChallengeMode::Always | ChallengeMode::Trivial => 1,
            ChallengeMode::Off | ChallengeMode::Auto => joins / FREE_PER_S * u32::from(joins > FREE_PER_S),
        };
        let (excess, detail) = if is_required {
            (excess.max(1), "solve the challenge, or wait a minute")
        } else {
            (excess, "many people are joining; solve the challenge, or wait a minute")
        };
        let subjects = [Subject::joining(event, buyer)];
        self.demand(excess, detail, &subjects, solution, entropy, now)
    }

    /// Checks that the client has solved a proof-of-work challenge for one of the actions in `subjects`. Returns a
    /// number that identifies the solved challenge. `excess` multiplies the difficulty; if it is 0, no proof of work is
    /// required.
    ///
    /// # Errors
    /// `CHALLENGE_REQUIRED` with the text `detail`, or `CHALLENGE_INVALID`. Both contain a new challenge for the first
    /// subject.
    pub fn demand(
        &self,
        excess: u32,
        detail: &'static str,
        subjects: &[Subject],
        solution: Option<&str>,
        entropy: &[u8; 36],
        now: Timestamp,
    ) -> Result<u32, Problem> {
        let attempts = match self.mode {
            _ if excess == 0 => return Ok(first_number(entropy)),
            ChallengeMode::Off => return Ok(first_number(entropy)),
            ChallengeMode::Trivial => 1,
            ChallengeMode::Always | ChallengeMode::Auto => ATTEMPTS.saturating_mul(excess).min(ATTEMPTS_MAX),
        };
        let problem = match solution.map(|solution| self.verify(subjects, solution, now)) {
            Some(Ok(number)) => return Ok(number),
            Some(Err(why)) => Problem::new(Code::CHALLENGE_INVALID, why),
            None => Problem::new(Code::CHALLENGE_REQUIRED, detail),
        };
        let challenge = self.issue(&subjects[0], attempts, entropy, now);
        Err(problem
            .with("challenge", challenge)
            .with("wait_until", text::time(now.plus_ms(WAIT_MS))))
    }

    /// A keyed hash of `subject`, the action that a proof-of-work challenge permits. The challenge contains this hash
    /// instead of the action, because the action includes a buyer's id. Anyone can request a challenge for any email
    /// address, and must not learn the id that belongs to it.
    fn name(&self, subject: &Subject) -> String {
        let hash = Sha256::new().chain_update(&self.secret);
        text::hex(&hash.chain_update(&subject.0).finalize()[..16])
    }

    #[doc(hidden)]
    pub fn issue(&self, subject: &Subject, attempts: u32, entropy: &[u8; 36], now: Timestamp) -> Value {
        let (nonce, salt) = entropy[4..].split_at(16);
        let mut parameters = ChallengeParameters {
            algorithm: ALGORITHM.to_owned(),
            cost: ITERATIONS,
            data: Some(BTreeMap::from([
                ("for".to_owned(), json!(self.name(subject))),
                ("issued_ms".to_owned(), json!(now.0)),
            ])),
            // The crate would compare it with the system's clock, which the simulator replaces.
            expires_at: None,
            key_length: KEY_BYTES,
            key_prefix: String::new(),
            key_signature: None,
            memory_cost: None,
            nonce: text::hex(nonce),
            parallelism: None,
            salt: text::hex(salt),
        };
        // The first attempt of a challenge without a prefix succeeds. Its key is the one that the client has to find.
        let counter = first_number(entropy) % attempts;
        let unsigned = Challenge {
            parameters: parameters.clone(),
            signature: None,
        };
        let solved = solve_challenge(SolveChallengeOptions {
            counter_start: counter,
            timeout_ms: 0,
            ..SolveChallengeOptions::new(&unsigned)
        });
        let key = solved.ok().flatten().map(|solution| solution.derived_key);
        let key = key.expect("every key begins with an empty prefix");
        parameters.key_prefix = key[..KEY_BYTES].to_owned();
        let key = text::parse_hex(&key).expect("the crate writes hexadecimal digits");
        let signed = sign_challenge(
            &HmacAlgorithm::Sha256,
            &mut parameters,
            Some(&key),
            &self.secret,
            Some(&self.secret),
        );
        json!(signed.expect("HMAC takes keys of any length"))
    }

    /// Verifies the solution of a proof-of-work challenge. Returns the first four bytes of the challenge's nonce as an
    /// id, or the reason why the solution is refused.
    fn verify(&self, subjects: &[Subject], solution: &str, now: Timestamp) -> Result<u32, &'static str> {
        let unreadable = "the solution is not a JSON document in Base64";
        let bytes = STANDARD.decode(solution).map_err(|_| unreadable)?;
        let payload: Payload = match serde_json::from_slice(&bytes) {
            Ok(payload) => payload,
            Err(_) => Payload {
                challenge: serde_json::from_slice::<Waited>(&bytes)
                    .map_err(|_| unreadable)?
                    .challenge,
                solution: Solution {
                    counter: 0,
                    derived_key: String::new(),
                    time: None,
                },
            },
        };
        let Payload { challenge, solution } = payload;
        let mut options = VerifySolutionOptions::new(&challenge, &solution, &self.secret);
        options.hmac_key_signature_secret = Some(self.secret.clone());
        let result = verify_solution(options).map_err(|_| "the challenge is malformed")?;
        if result.invalid_signature != Some(false) {
            return Err("the challenge was not issued here");
        }
        let data = challenge.parameters.data.unwrap_or_default();
        let issued_for = data.get("for").and_then(Value::as_str).unwrap_or_default();
        let is_for = |subject: &Subject| self.name(subject) == issued_for;
        if !subjects.iter().any(is_for) {
            return Err("the challenge was issued for another person or event");
        }
        let issued = data.get("issued_ms").and_then(Value::as_u64);
        let age_ms = now.since_ms(Timestamp(issued.unwrap_or_default()));
        let nonce = text::parse_hex(&challenge.parameters.nonce).unwrap_or_default();
        let has_waited = solution.derived_key.is_empty();
        match (has_waited, result.verified) {
            _ if age_ms > VALID_MS => Err("the challenge has expired"),
            (true, _) if age_ms >= WAIT_MS => Ok(first_number(&nonce)),
            (true, _) => Err("the minute is not over"),
            _ if !self.accepts_work => Err("a service has to recognize a person instead"),
            (false, true) => Ok(first_number(&nonce)),
            (false, false) => Err("the solution is wrong"),
        }
    }
}

fn first_number(bytes: &[u8]) -> u32 {
    bytes.first_chunk().map_or(0, |it| u32::from_be_bytes(*it))
}

/// The response to a proof-of-work challenge from a client that has waited instead of solving it.
#[derive(serde::Deserialize)]
struct Waited {
    challenge: Challenge,
}
