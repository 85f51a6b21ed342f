//! The version that a change expects.
//!
//! A service compares it with the state from which it builds its command, and the command names that state. So of two
//! changes that expect one version, only one is stored.

use api_types::problem::{Code, Problem};
use serde_json::Value;
use sha2::{Digest, Sha256};

/// Most attempts at a change while other requests change the same record.
const ATTEMPTS_MAX: usize = 8;

/// The version of values that have no counter: a hash of 48 bits, which every JSON parser keeps exact.
pub fn of_content(values: &Value) -> u64 {
    let hash = Sha256::digest(values.to_string());
    let bytes = hash[..6].iter();
    bytes.fold(0, |number, byte| (number << 8) | u64::from(*byte))
}

/// # Errors
/// `VERSION_CONFLICT` if the request expects another version.
pub fn require(expected: Option<u64>, present: u64) -> Result<(), Problem> {
    if expected.is_none_or(|it| it == present) {
        return Ok(());
    }
    let detail = "the values were changed since they were read; read them again";
    Err(Problem::new(Code::VERSION_CONFLICT, detail))
}

/// Repeats a change while it fails because of a concurrent one. `attempt` has to read the stored record each time.
pub async fn retry_on_conflict<T, F>(attempt: impl Fn() -> F) -> Result<T, Problem>
where
    F: Future<Output = Result<T, Problem>>,
{
    for _ in 1..ATTEMPTS_MAX {
        match attempt().await {
            Err(problem) if problem.code() == Code::VERSION_CONFLICT => {}
            result => return result,
        }
    }
    attempt().await
}
