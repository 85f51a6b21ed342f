//! Cache of CAPTCHA results.
//!
//! The service accepts an answer once. When its verdict was lost, or the person's request failed later, the answer is
//! sent again, and the service only says that it knows it already. Turnstile repeats its first verdict; for the others
//! this node remembers it.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use base::config::human_check::Attempt;
use tokio::time::Instant;

/// Turnstile's answers are valid for five minutes, those of hCaptcha and reCAPTCHA for two.
const LIFETIME: Duration = Duration::from_secs(300);
const ANSWERS_MAX: usize = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The service may have judged the answer, and this node does not know how.
    Unknown,
    Recognized,
}

#[derive(Default)]
pub struct SentAnswers {
    hasher: RandomState,
    /// By hash of the answer: who sent it first, when, and what became of it.
    answers: Mutex<HashMap<u64, (Attempt, Instant, Fate)>>,
}

impl SentAnswers {
    /// `None` if this attempt has not sent the answer, or another one did so earlier.
    pub fn fate(&self, answer: &str, attempt: Attempt) -> Option<Fate> {
        let hash = self.hasher.hash_one(answer);
        let answers = self.lock();
        let (by, at, fate) = answers.get(&hash)?;
        (*by == attempt && at.elapsed() < LIFETIME).then_some(*fate)
    }

    pub fn record(&self, answer: &str, attempt: Attempt, fate: Fate) {
        let hash = self.hasher.hash_one(answer);
        let mut answers = self.lock();
        if answers.len() >= ANSWERS_MAX {
            answers.retain(|_, (_, at, _)| at.elapsed() < LIFETIME);
            if answers.len() >= ANSWERS_MAX {
                return;
            }
        }
        let (by, _, known) = answers.entry(hash).or_insert((attempt, Instant::now(), fate));
        if *by == attempt {
            *known = fate;
        }
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<u64, (Attempt, Instant, Fate)>> {
        self.answers.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
