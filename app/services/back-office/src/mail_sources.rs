//! The sources of emails besides the outbox. The leader sends the emails of these lists, and a development node shows
//! them.

use api_types::accounts::MailList;
use api_types::problem::Problem;
use base::Context;
use ledger::ShardId;
use mail::AnySource;
use sale::mails::OrderMails;
use sale::mails::dev_mails::{MAILS_MAX, list};

use crate::event_settlement::SettlementMails;
use crate::letters::{EventReminderMails, LetterMails};
use crate::office::ReminderMails;
use crate::phases::BallotMails;

const KINDS_PER_SHARD: usize = 2;

pub fn of_system_group(context: &Context) -> [Box<dyn AnySource>; 4] {
    let context = || context.clone();
    [
        Box::new(LetterMails { context: context() }),
        Box::new(ReminderMails { context: context() }),
        Box::new(EventReminderMails::new(context())),
        Box::new(SettlementMails::new(context())),
    ]
}

pub fn of_shard(context: &Context, shard: ShardId) -> [Box<dyn AnySource>; KINDS_PER_SHARD] {
    let context = || context.clone();
    [
        Box::new(OrderMails::new(context(), shard)),
        Box::new(BallotMails {
            context: context(),
            shard,
        }),
    ]
}

/// The emails that a node with a mail server would send now, at most [`MAILS_MAX`] of each kind.
pub async fn development_mailbox(context: &Context) -> Result<MailList, Problem> {
    let shards: Vec<ShardId> = context.router()?.shards().collect();
    let (mut messages, mut left) = (Vec::new(), [MAILS_MAX; KINDS_PER_SHARD]);
    for shard in shards {
        for (kind, source) in of_shard(context, shard).into_iter().enumerate() {
            let due = source.due_messages(left[kind]).await;
            left[kind] -= due.len();
            messages.extend(due);
        }
    }
    for source in of_system_group(context) {
        messages.extend(source.due_messages(MAILS_MAX).await);
    }
    Ok(list(context, messages))
}
