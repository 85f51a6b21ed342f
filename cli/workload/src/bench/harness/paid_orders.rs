//! The commands that the API and the workers propose for a paid order of two seats, for benchmarks that need millions
//! of orders.

use ledger::command::{LegWant, OpenOrder, Want};
use ledger::mail::MailResult;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::{BuyerId, Command, EventId, Ledger, OrderId, SeatNo, SectionKey, ShardId};

/// The steps that the payment provider completes, in their order.
pub const STEPS: [PaymentStep; 2] = [PaymentStep::Authorize, PaymentStep::Capture];

/// Spread over all bits, as real ids are.
pub fn id(shard: ShardId, seed: u128) -> OrderId {
    let bits = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    OrderId::new(shard, bits)
}

/// Holds seat `first` and the next one. Each order has another buyer.
pub fn open(order: OrderId, key: SectionKey, first: u16) -> Command {
    let seats = SeatList::new(&[SeatNo(first), SeatNo(first + 1)]).expect("two seats fit");
    let (shard, section) = (order.home(), key.section);
    let want = Want::Seats { section, seats };
    Command::OpenOrder(Box::new(OpenOrder {
        order,
        event: key.event,
        buyer: BuyerId(order.0),
        pass: None,
        legs: vec![LegWant { shard, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: ledger::SourceId::NONE,
    }))
}

pub fn start_payment(order: OrderId) -> Command {
    Command::StartPayment {
        order,
        buyer: BuyerId(order.0),
        method: "pm_ok".to_owned(),
        instrument: None,
        price: None,
    }
}

pub fn record(order: OrderId, step: PaymentStep) -> Command {
    let reference = format!("pi_{:024x}", order.0 >> 32).into();
    Command::RecordPayment {
        order,
        step,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done { reference },
    }
}

/// Records the event's due emails as sent.
pub fn record_mails(ledger: &Ledger, event: EventId) -> Command {
    let due = ledger.mails_due().filter(|(order, _)| order.event == event);
    let sent = due.map(|(order, reason)| MailResult {
        order: order.id,
        reason,
        number: order.mail_number,
        is_sent: true,
    });
    let results = sent.collect();
    Command::RecordMails { results }
}

pub fn is_paid(ledger: &Ledger, order: OrderId) -> bool {
    ledger.order(order).is_some_and(|it| it.is_paid())
}
