//! The queues of emails with sign-in codes, one for each priority (ADR 0134). This module estimates their sending rate
//! and waiting time, and supplies the queued emails to the mail worker.

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::{BackendError, SYSTEM, read_people};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use mail::{DueMails, Lane, MailSource, Message, NoMessage, finish_mails, has_passed};
use people::CodePriority;
use people::limits::{CODE_DELIVERY_MS, CODE_MS};

use super::code_mail;

/// The longest acceptable wait, in seconds, for the email with a sign-in code. A request for a code is refused if the
/// estimated wait is longer.
///
/// The estimate assumes that sign-in emails get the whole sending capacity. Under full load they get only 4/9 of it,
/// because other emails are sent too. The limit is therefore 4/9 of the nine minutes within which a code has to be
/// sent.
const WAIT_S_MAX: u32 = ((CODE_MS - CODE_DELIVERY_MS) / 1_000 * 4 / 9) as u32;

/// Limits how much of a busy queue of sign-in emails one client may fill. Once the queue is half full, a client may
/// request at most 1/20 of the emails that fit into the other half.
///
/// The share is kept small because the limit is not exact. Each core node counts a client's requests separately, and a
/// node's counters can be reset.
const CLIENT_SHARES: f64 = 20.0;

/// Limits how many sign-in emails of one priority may wait for a retry after the mail server has refused them. The
/// limit is the number of emails that can be sent in this many seconds.
///
/// Emails that wait for a retry count towards the estimated wait for a new code. Without this limit, many refused
/// emails would make the queue look full and block all sign-ins.
const REFUSED_WAIT_S_MAX: u32 = WAIT_S_MAX / 4;

/// How many sign-in codes per second the cluster can send while it sends no other email. The rate follows from the
/// settings and the measured time per email. Without a mail server, the default settings are used.
pub fn codes_per_second(context: &Context) -> f64 {
    let mail_ms = read_people(&*context.backend, |people, _| people.mail_time_ms());
    let limits = context.config.mail_limits.unwrap_or_default();
    limits.codes_per_second(mail_ms)
}

/// The estimated time in seconds until the email with a new sign-in code is sent; 0 without a mail server.
pub fn wait_s(context: &Context, priority: CodePriority) -> u32 {
    if context.config.mail_limits.is_none() {
        return 0;
    }
    let ahead = read_people(&*context.backend, |people, _| {
        let ordinary = people.codes_waiting(CodePriority::Ordinary);
        match priority {
            CodePriority::Ordinary => ordinary,
            CodePriority::Last => ordinary + people.codes_waiting(priority),
        }
    });
    (ahead as f64 / codes_per_second(context)) as u32
}

/// Refuses a request for a sign-in code if too many emails with such codes are waiting to be sent.
///
/// # Errors
/// `OVERLOADED` if the expected wait is too long. The error's field `email_wait_s` states the wait in seconds.
pub(super) fn check_wait(wait_s: u32) -> Result<(), Problem> {
    if wait_s <= WAIT_S_MAX {
        return Ok(());
    }
    let detail = "too many sign-in codes are waiting to be sent; try again in a minute";
    let problem = Problem::new(Code::OVERLOADED, detail).retry_after_s(60);
    Err(problem.with("email_wait_s", wait_s))
}

/// The number of sign-in codes that one client may request within ten minutes while the queue of sign-in emails is more
/// than half full. Returns `None` if the queue is at most half full, because this limit does not apply then.
pub(super) fn client_share(context: &Context, wait_s: u32) -> Option<u32> {
    let half_s = WAIT_S_MAX / 2;
    (wait_s > half_s).then(|| (codes_per_second(context) * f64::from(half_s) / CLIENT_SHARES).ceil() as u32)
}

/// The queued emails with sign-in codes of one priority, oldest first. An email's text is only generated when the email
/// is sent.
pub struct CodeMails<const IS_LAST: bool> {
    pub context: Context,
}

impl<const IS_LAST: bool> CodeMails<IS_LAST> {
    const PRIORITY: CodePriority = if IS_LAST {
        CodePriority::Last
    } else {
        CodePriority::Ordinary
    };

    async fn write(&self, number: u64) -> Result<Message, NoMessage> {
        let backend = &*self.context.backend;
        let mail = read_people(backend, |people, _| people.mail(number).cloned());
        let late = || NoMessage::Never("its code would expire before it is entered".to_owned());
        let (message, sign_in) = code_mail::queued(&self.context, &mail.ok_or_else(late)?)?;
        // The code has been used, so an earlier attempt to send it has succeeded.
        if sign_in.session.is_some() {
            return Err(NoMessage::NotWanted);
        }
        let deadline = Timestamp(sign_in.until().0.saturating_sub(CODE_DELIVERY_MS));
        if has_passed(backend, deadline).await? {
            Err(late())
        } else {
            Ok(message)
        }
    }
}

impl<const IS_LAST: bool> MailSource for CodeMails<IS_LAST> {
    type Id = u64;

    const LANE: Lane = if IS_LAST { Lane::LastCodes } else { Lane::Codes };

    fn group(&self) -> u16 {
        SYSTEM.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&u64) -> bool) -> DueMails<u64> {
        read_people(&*self.context.backend, |people, freshness| DueMails {
            ids: people.codes(Self::PRIORITY).filter(is_wanted).take(max).collect(),
            waiting: people.codes_waiting(Self::PRIORITY),
            applied: freshness.index,
        })
    }

    fn is_due(&self, number: &u64) -> bool {
        read_people(&*self.context.backend, |people, _| people.mail(*number).is_some())
    }

    fn retries_max(&self) -> usize {
        (codes_per_second(&self.context) * f64::from(REFUSED_WAIT_S_MAX)).ceil() as usize
    }

    fn note_postponed(&self, mails: usize) {
        if Self::PRIORITY == CodePriority::Ordinary {
            let now = self.context.backend.now();
            self.context.incidents.note_postponed_codes(mails as u64, now);
        }
    }

    fn message(&self, number: u64) -> BoxFuture<'_, Result<Message, NoMessage>> {
        self.write(number).boxed()
    }

    fn name(&self, number: &u64) -> String {
        number.to_string()
    }

    fn record(&self, finished: Vec<(u64, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        finish_mails(&*self.context.backend, finished)
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(SYSTEM, applied)
    }
}
