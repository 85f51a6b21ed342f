//! Commands of the scripts for mails about orders.

use super::*;

impl Story {
    /// What the mail worker does.
    pub(super) fn mail(&mut self, word: &str, rest: &[&str]) -> Option<String> {
        Some(match word {
            "send-tickets" => self.apply_at_home(rest[0], Command::SendTickets { order: order(rest[0]) }),
            // `mailed o1 tickets yes`: the mail server has accepted the mail. `mailed o1 change yes 2`: it was the
            // second one.
            "mailed" => {
                let home = self.world.shard(order(rest[0]).home());
                let latest = home.order(order(rest[0])).map(|order| order.mail_number);
                let number = rest.get(3).map(|number| MailNumber(number.parse().unwrap()));
                let result = MailResult {
                    order: order(rest[0]),
                    number: number.or(latest).unwrap_or_default(),
                    reason: match rest[1] {
                        "tickets" => MailReason::Tickets,
                        "change" => MailReason::Change,
                        "again" => MailReason::Again,
                        _ => MailReason::Refund,
                    },
                    is_sent: rest[2] == "yes",
                };
                let results = vec![result];
                self.apply_at_home(rest[0], Command::RecordMails { results })
            }
            "mails" => {
                let shards = self.world.shards.iter();
                let due = shards.flat_map(|shard| shard.mails_due());
                let due: Vec<String> = due.map(|(_, reason)| format!("{reason:?}")).collect();
                if due.is_empty() {
                    "none due".into()
                } else {
                    due.join(", ")
                }
            }
            _ => return None,
        })
    }
}
