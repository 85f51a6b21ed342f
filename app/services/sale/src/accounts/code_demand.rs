//! Proof of work or a CAPTCHA for sign-in codes, required only while unusually many are requested.
//!
//! A fixed limit would let an attacker lock others out, by using up the codes of an email address or of a shared
//! network.

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_people;
use ledger::BuyerId;
use people::CodePriority;
use people::limits::CODES_PER_PERSON_MAX;

use crate::queue::{ChallengeResponse, Challenges, Subject, human_check};

/// Sign-in codes that one client may request within ten minutes without a challenge. It is enough for a school class on
/// one network.
const FREE_PER_CLIENT: u32 = 40;

/// The number of queued emails with sign-in codes that counts as normal. From this queue length on, a request for a
/// code has to solve a challenge (proof of work or CAPTCHA).
const FREE_WAITING: usize = 300;

/// Limits the reuse of a solved challenge (proof of work or CAPTCHA). The solution becomes invalid once more than this
/// many further sign-in codes have been sent to the same email address.
const SENT_MEANWHILE_MAX: usize = 3;

/// Checks whether a request for a sign-in code needs a challenge, and verifies its solution. `by_client` is the number
/// of the client's codes within ten minutes.
///
/// # Errors
/// `CHALLENGE_REQUIRED` or `CHALLENGE_INVALID`, with a new challenge.
pub(super) async fn check(
    context: &Context,
    challenges: &Challenges,
    person: BuyerId,
    network: u64,
    by_client: u32,
    response: ChallengeResponse<'_>,
) -> Result<(), Problem> {
    let (own, sent, waiting) = read_people(&*context.backend, |people, _| {
        let own = people.codes_requested_from(network, person);
        let waiting = people.mails_waiting() - people.codes_waiting(CodePriority::Last);
        (own, people.codes_requested(person), waiting)
    });
    if own >= CODES_PER_PERSON_MAX {
        // The people's store refuses this request in any case.
        return Ok(());
    }
    let excess = sent / CODES_PER_PERSON_MAX + waiting / FREE_WAITING;
    let excess = excess as u32 + by_client / FREE_PER_CLIENT;
    let sent = (0..=SENT_MEANWHILE_MAX).filter_map(|meanwhile| sent.checked_sub(meanwhile));
    let subjects: Vec<Subject> = sent.map(|sent| Subject::code(person, sent)).collect();
    let detail = "many codes are being requested; solve the challenge, or wait a minute";
    let checked = challenges.demand(
        excess,
        detail,
        &subjects,
        response.solution,
        &context.random_bytes(),
        context.backend.now(),
    );
    match (checked, &context.config.human_check) {
        (Err(refusal), Some(service)) => human_check::verify(&**service, &subjects[0], response.captcha, refusal).await,
        (checked, _) => checked.map(drop),
    }
}
