//! The effects of a replayed command. A deferred command appears where it was decided, so checkers need no case for
//! transactions.

use ledger::messages::Message;
use ledger::{Acceptance, Change, Command, Ledger, Outcome, Rejection, Stamp};

use super::run_record::AppliedCommand;

/// `ledger` has just applied the command.
pub(super) fn of(ledger: &mut Ledger, command: Command, outcome: Outcome) -> AppliedCommand {
    let changes: Vec<Change> = ledger.take_changes().collect();
    let generation = |change: &Change| match change {
        Change::SeatsHeld(moved) => Some((moved.leg, ledger.seats().leg(moved.leg)?.generation)),
        _ => None,
    };
    let mut pins = Vec::new();
    if let (Command::Deliver { messages, .. }, true) = (&command, outcome.is_ok()) {
        for message in messages {
            if let Message::Pin { leg, generation } = message {
                pins.push((*leg, *generation));
            }
        }
    }
    let outcome = match outcome {
        Ok(Acceptance::Deferred { .. }) => Err(Rejection::Busy),
        outcome => outcome,
    };
    AppliedCommand {
        holds: changes.iter().filter_map(generation).collect(),
        pins,
        command,
        outcome,
        changes,
    }
}

/// The effects of each message of a delivery about transactions, found on a copy of the ledger before it. `after` sees
/// the state after each. `None` for other commands.
pub(super) fn by_message(
    before: &Ledger,
    stamp: Stamp,
    command: &Command,
    mut after: impl FnMut(&Ledger, &AppliedCommand),
) -> Option<Vec<AppliedCommand>> {
    let Command::Deliver { from, first, messages } = command else {
        return None;
    };
    messages.iter().find(|it| {
        matches!(
            it,
            Message::Prepare { .. } | Message::Prepared { .. } | Message::Finish { .. }
        )
    })?;
    let mut ledger = before.clone();
    let each = (*first..).zip(messages).map(|(first, message)| {
        let pending = ledger
            .pending_transactions()
            .find(|it| matches!(message, Message::Prepared { transaction, .. } if *transaction == it.number))
            .cloned();
        let single = Command::Deliver {
            from: *from,
            first,
            messages: vec![message.clone()],
        };
        let delivered = probes::without_counting(|| ledger.apply(stamp, &single));
        let decided = pending.and_then(|it| Some((it.command, ledger.outcome_of(it.number)?.outcome.clone())));
        let (command, outcome) = decided.unwrap_or((single, delivered));
        let applied = of(&mut ledger, command, outcome);
        after(&ledger, &applied);
        applied
    });
    Some(each.collect())
}
