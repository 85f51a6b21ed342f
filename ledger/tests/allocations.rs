//! Goal: no single command copies everything that a shard remembers. A shard with 230,000 closed orders once
//! needed tens of milliseconds for the next one, on every replica at the same log entry, because a growing
//! hash table copied all of them.
//!
//! Method: an allocator that counts. A growing collection first allocates the memory that it copies into, so
//! the largest allocation of a command bounds what it can copy.

use ledger::command::{CloseReason, LegWant, OpenOrder, Want};
use ledger::events::Layout;
use ledger::*;
use peak_alloc::PeakAlloc;
use test_ledger::names::{EVENT, spread};

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const HERE: ShardId = ShardId(1);
const ORDERS: u64 = 300_000;
/// Enough for an index with 8 bytes per cell and a list with 16 bytes per order, but not for the orders
/// themselves.
const BYTES_PER_COMMAND_MAX: usize = 12 << 20;

fn apply(ledger: &mut Ledger, at: u64, command: Command) {
    let stamp = Stamp {
        at: Timestamp(at),
        entropy: [0; 32],
    };
    ledger.apply(stamp, &command).unwrap();
}

#[test]
fn no_command_copies_all_closed_orders() {
    let mut ledger = Ledger::new(HERE);
    let layout = Layout::Standing { capacity: 1_000 };
    let plan = examples::event(EVENT, vec![examples::section(HERE, layout, Money(4_500))]);
    apply(&mut ledger, 1_000_000, Command::InstallEvent(Box::new(plan)));
    let mut most = 0;
    for n in 0..ORDERS {
        let (order, buyer) = (OrderId::new(HERE, spread(n)), BuyerId(spread(n)));
        let leg = LegWant {
            shard: HERE,
            want: Want::Standing {
                section: SectionNo(0),
                count: 2,
            },
        };
        let open = Command::OpenOrder(Box::new(OpenOrder {
            order,
            event: EVENT,
            buyer,
            pass: None,
            legs: vec![leg],
            instead_of: None,
            voucher: None,
            office: None,
            source: SourceId::NONE,
        }));
        let close = Command::CloseOrder {
            order,
            buyer,
            why: CloseReason::Cancelled,
        };
        for command in [open, close] {
            let before = HEAP.current_usage();
            HEAP.reset_peak_usage();
            apply(&mut ledger, 1_000_001 + n / 1_000, command);
            most = most.max(HEAP.peak_usage().saturating_sub(before));
        }
    }
    assert!(most <= BYTES_PER_COMMAND_MAX, "{most} bytes for one command");
}
