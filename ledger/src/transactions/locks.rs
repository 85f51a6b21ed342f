//! Lock checks for cross-shard transactions. While a prepared step has locked an order, a leg or a ticket, other
//! commands on that object are refused, so that the step can still be carried out.

use super::Lock;
use crate::archive::Subject;
use crate::command::Command;
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    pub(crate) fn check_locks(&self, command: &Command) -> Result<(), Rejection> {
        if self.transactions.locks.is_empty() {
            return Ok(());
        }
        if let Command::RecordScans(command) = command {
            // An offline scanner reports what has happened already.
            let online = command.scans.iter().filter(|scan| !scan.is_offline);
            return self.check_unlocked(online.map(|scan| Lock::Ticket(scan.ticket)));
        }
        let subjects = Subject::of_command(command).into_iter();
        self.check_unlocked(subjects.filter_map(|subject| match subject {
            Subject::Event(_) => None,
            Subject::Order(order) => Some(Lock::Order(order)),
            Subject::Leg(leg) => Some(Lock::Leg(leg)),
            Subject::Ticket(ticket) => Some(Lock::Ticket(ticket)),
        }))
    }

    pub(crate) fn check_unlocked(&self, locks: impl IntoIterator<Item = Lock>) -> Result<(), Rejection> {
        if locks.into_iter().any(|it| self.transactions.is_locked(it)) {
            Err(Rejection::Busy)
        } else {
            Ok(())
        }
    }
}
