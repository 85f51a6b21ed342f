//! Paid orders that are applied to a stopped cluster's state, without requests and without a log.

use ledger::command::{LegWant, OpenOrder, Want};
use ledger::mail::MailResult;
use ledger::payment::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::{BuyerId, Command, EventId, OrderId, SeatNo, SectionKey, ShardId};
use ops::backup::cluster_state::ClusterState;
use raft_node::Stamp;
use raft_node::backup::{LogEntry, LogPosition};

use super::{ROWS, SEATS_PER_ROW};

/// Each event is small enough to have one shard.
pub(super) fn has_installed(state: &ClusterState, events: usize) -> bool {
    let ledgers = state.replicas.ledgers.values();
    let installed = ledgers.map(|ledger| ledger.read(|ledger, _, _| ledger.events().count()));
    installed.sum::<usize>() == events
}

/// Adds orders of two seats each.
pub(super) fn add(state: &mut ClusterState, count: u32) -> Result<(), String> {
    let mut sections: Vec<(ShardId, SectionKey)> = Vec::new();
    for (shard, ledger) in state.replicas.ledgers.iter() {
        ledger.read(|ledger, _, _| {
            let events: Vec<EventId> = ledger.seats().event_ids();
            let own = events
                .into_iter()
                .flat_map(|it| ledger.seats().sections(it));
            sections.extend(own.map(|section| (shard, section.key())));
        });
    }
    let firsts = (0..(ROWS * SEATS_PER_ROW) as u16).step_by(2);
    let pairs = sections
        .into_iter()
        .flat_map(|section| firsts.clone().map(move |first| (section, first)));
    for (number, ((shard, section), first)) in (0..count).zip(pairs) {
        buy(state, shard, section, first, number)?;
    }
    Ok(())
}

fn buy(
    state: &mut ClusterState,
    shard: ShardId,
    key: SectionKey,
    first: u16,
    number: u32,
) -> Result<(), String> {
    // Spread over all bits, as real ids are.
    let id = (u128::from(number) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    let (order, buyer, section) = (OrderId::new(shard, id), BuyerId(id), key.section);
    let seats = SeatList::new(&[SeatNo(first), SeatNo(first + 1)]).expect("two seats fit");
    let want = Want::Seats { section, seats };
    let open = Command::OpenOrder(Box::new(OpenOrder {
        order,
        event: key.event,
        buyer,
        pass: None,
        legs: vec![LegWant { shard, want }],
        instead_of: None,
        voucher: None,
        office: None,
    }));
    let pay = Command::StartPayment {
        order,
        buyer,
        method: "pm_ok".to_owned(),
        instrument: None,
        price: None,
    };
    let done = |step| Command::RecordPayment {
        order,
        step,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done {
            reference: format!("pi_{:024x}", id >> 32),
        },
    };
    for command in [
        open,
        pay,
        done(PaymentStep::Authorize),
        done(PaymentStep::Capture),
    ] {
        apply(state, shard, &command)?;
    }
    let (is_paid, results) = state
        .replicas
        .ledgers
        .get(shard)
        .expect("a core node has every shard")
        .read(|ledger, _, _| {
            let sent = ledger.mails_due().map(|(order, reason)| MailResult {
                order: order.id,
                reason,
                number: order.mail_number,
                is_sent: true,
            });
            (
                ledger.order(order).is_some_and(|it| it.is_paid()),
                sent.collect(),
            )
        });
    match is_paid {
        true => apply(state, shard, &Command::RecordMails { results }),
        false => Err(format!("order {number} was refused")),
    }
}

fn apply(state: &mut ClusterState, shard: ShardId, command: &Command) -> Result<(), String> {
    let group = state.group(shard.0.into());
    let last = group.last().ok_or("a shard has no entries")?;
    let stamp = Stamp {
        at_ms: group.stamped_ms(),
        draw: [0; 32],
    };
    let index = last.index + 1;
    let entry = LogEntry::with_command(
        LogPosition { index, ..last },
        stamp,
        proto::encode_command(command),
    );
    let applied = state.apply(shard.0.into(), &entry);
    applied.map_err(|error| error.to_string())
}
