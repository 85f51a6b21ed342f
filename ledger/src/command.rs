//! The commands that change a ledger. Nothing else does.

use crate::credit::{Account, Credit};
use crate::events::{EventPlan, EventRules};
pub use crate::exchanges::{CarriedMoney, CarryLoss, ExchangeTickets};
use crate::ids::*;
use crate::mail::MailResult;
use crate::messages::Message;
pub use crate::office::{OfficeRefund, PayOut, RefundScope};
pub use crate::order_types::{CloseReason, HoldLeg, LegWant, OfficeOrder, OpenOrder, Pass, Want};
use crate::outcome::HeldLeg;
pub use crate::part::RestoreEvent;
use crate::payments::{PaymentResult, PaymentStep};
pub use crate::payments::{RecordDispute, RecordSuspension, RefundCall};
use crate::quotas::Claimant;
pub use crate::repair_step::RepairStep;
use crate::reports::SourceVisits;
pub use crate::scan::{ImportedTicket, RecordScans, Scan};
pub use crate::seats::{Resale, TicketOffer};
pub use crate::vouchers::VoucherCode;

/// Time and randomness of a log entry, chosen by the leader that proposed it. All commands of one entry share
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stamp {
    /// The leader's clock.
    pub at: Timestamp,
    pub entropy: [u8; 32],
}

/// A request to change the ledger; [`crate::Ledger::apply`] answers it with an [`crate::Outcome`].
///
/// Every command may be repeated. The same content gets the same acceptance; other content under the same id is
/// rejected.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Installs an event in this shard. Sent by the system group.
    InstallEvent(Box<EventPlan>),
    /// Replaces an event's rules if `version` is higher than the installed one.
    SetRules {
        event: EventId,
        version: u64,
        rules: Box<EventRules>,
    },
    /// Removes an event of which this shard has no orders, tickets or held seats. Sent by the system group after the
    /// event was deleted from the catalogue.
    RemoveEvent { event: EventId },
    /// Adds verified buyers to the event's waiting room. A buyer who has joined before keeps the same entry.
    JoinQueue {
        event: EventId,
        /// In order of arrival.
        buyers: Vec<BuyerId>,
    },
    /// Adds email addresses that their owners verify later, with [`Command::JoinQueue`]. From cluster version 6 on.
    JoinUnverified {
        event: EventId,
        /// In order of arrival. Each has the id of its attempt, which is not 0 and is the same in a repetition.
        joins: Vec<(BuyerId, u32)>,
    },
    /// As [`Command::JoinQueue`], and binds a single code to each new buyer. A buyer whose code is bound to another one does not join,
    /// and gets [`CODE_USED`](crate::queue::CODE_USED). From cluster version 6 on, as the next one.
    JoinWithCodes {
        event: EventId,
        /// In order of arrival. Each has the number of a code that the API server has verified, which is not 0.
        joins: Vec<(BuyerId, u64)>,
    },
    /// Records the positions of a ballot whose emails with the result were sent, or cannot be delivered.
    RecordBallotMails {
        event: EventId,
        won: Vec<u32>,
        lost: Vec<u32>,
    },
    /// Opens an order at its home shard: spends the pass, reduces the allowance and records the legs. If the
    /// home shard owns all legs, the same entry holds the seats.
    OpenOrder(Box<OpenOrder>),
    /// Holds the seats of one leg, all or nothing, in the shard that owns them.
    HoldLeg(Box<HoldLeg>),
    /// Reports to the home shard that legs hold their seats.
    RecordHeld { order: OrderId, legs: Vec<HeldLeg> },
    /// Ends an unpaid order and returns its seats and its part of the allowance.
    CloseOrder {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        why: CloseReason,
    },
    /// Starts the payment of a held order.
    StartPayment {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// The provider's opaque token for a card, wallet, ...
        method: String,
        /// `None` if the provider does not tell cards apart.
        instrument: Option<Instrument>,
        /// What the buyer expects to pay, in minor units. The payment does not begin if the order has another price.
        price: Option<u64>,
    },
    /// Continues a payment that waits for its buyer, because the buyer has acted. Otherwise it has no effect.
    ResumePayment {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// What the buyer's browser brought back from the bank; opaque, and empty with most providers.
        proof: String,
    },
    /// Cancels a payment that waits for its buyer, who can then pay in another way. Otherwise it has no effect.
    AbandonPayment {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
    },
    /// Records the payment provider's answer to a call.
    RecordPayment {
        order: OrderId,
        step: PaymentStep,
        /// Number of the payment attempt, from 1.
        attempt: u8,
        /// [`PaymentDue::opened_s`](crate::payments::PaymentDue::opened_s) of the attempt; `None` if the answer does not
        /// state it.
        opened_s: Option<u32>,
        result: PaymentResult,
    },
    /// Refunds a paid order and frees its seats.
    StartRefund { order: OrderId },
    /// Refunds single tickets of a paid order and frees their seats. Tickets that were refunded before are skipped.
    RefundTickets {
        order: OrderId,
        tickets: Vec<TicketId>,
    },
    /// Records how much of a payment the provider has returned so far. What Usher has not returned was returned by people in
    /// the provider's dashboard.
    RecordReturned {
        order: OrderId,
        /// Number of the payment attempt, from 1.
        attempt: u8,
        /// As in [`Command::RecordPayment`].
        opened_s: Option<u32>,
        /// In minor units, the refunds of Usher included. From cluster version 5 on, without those that have failed.
        total: u64,
        /// [`Ledger::refund_failures`](crate::Ledger::refund_failures) before the provider has stated `total`; 0 below cluster
        /// version 5. If it has changed, the command is rejected with `OrderInPayment`, and the provider has to be asked again.
        failures: u32,
        /// As [`RecordDispute::carried`].
        carried: Vec<CarriedMoney>,
        /// Unless it is 0: `total` is the amount of one refund by people, and this is its
        /// [`RefundReport`](crate::payments::RefundReport). From cluster version 6 on.
        report: u64,
    },
    /// Records the payment provider's answer about a refund. It was refused if the buyer's bank has sent the money back, even if it
    /// had succeeded before.
    RecordRefund {
        order: OrderId,
        attempt: u8,
        /// [`PaymentDue::opened_s`](crate::payments::PaymentDue::opened_s) of the attempt.
        opened_s: u32,
        /// [`PaymentDue::failures`](crate::payments::PaymentDue::failures) of this refund. Answers about earlier ones are stale.
        failures: u8,
        result: PaymentResult,
    },
    /// Ends the failed refunds and the debts of an order, because the organizer has returned the money in another way.
    SettleRefunds { order: OrderId },
    /// Applies messages from another shard's outbox.
    Deliver {
        from: ShardId,
        /// Number of the first message; the others follow without gaps.
        first: u64,
        messages: Vec<Message>,
    },
    /// Removes messages from the outbox to shard `to`, which has applied them up to number `through`.
    Acknowledge { to: ShardId, through: u64 },
    /// Handles deadlines that have passed.
    Tick,
    /// Extends holds by the length of an outage. The first command of every new leader.
    ExtendHolds,
    /// Sets the clock back to the stamp of this entry, and with it the deadlines that were derived from the clock. An
    /// operator's repair after a jump; without effect unless the stamp is behind the clock.
    ResetClock,
    /// Decides by the rules of this cluster version from now on (see [`crate::version`]). An older version has no
    /// effect.
    SetVersion { version: u16 },
    /// Sets the ticket type of each seat of a held order, and with it the price.
    SetTicketTypes {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// One for each seat, in the order of the legs.
        types: Vec<u8>,
    },
    /// Sends the tickets of a paid order to its buyer again.
    SendTickets { order: OrderId },
    /// Records which mails about orders were sent.
    RecordMails { results: Vec<MailResult> },
    /// Draws the queue positions of an event. Anyone may submit the value, because there is only one.
    DrawQueue {
        event: EventId,
        /// The beacon's round; must be that of the closed roster.
        round: u64,
        /// The beacon's signature of the round.
        signature: Vec<u8>,
    },
    /// Records what a door has scanned.
    RecordScans(Box<RecordScans>),
    /// Gives a ticket a new code. Earlier codes no longer admit.
    RenewTicket {
        ticket: TicketId,
        /// The revision to replace. The command has no effect if the ticket has another one.
        from: u16,
    },
    /// Uses a voucher for a held order, in place of any other, or none. The price follows.
    UseVoucher {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// Verified by the API server.
        code: Option<VoucherCode>,
    },
    /// Adds tickets that another system has sold, or replaces what is known of them. Their scans stay.
    ImportTickets {
        event: EventId,
        tickets: Vec<ImportedTicket>,
    },
    /// Gives tickets of a paid order other seats.
    MoveTickets(Box<MoveTickets>),
    /// Replaces tickets of a paid order with a new, paid order for another event. Sent to the home shard of the new order.
    ExchangeTickets(Box<ExchangeTickets>),
    /// Offers a ticket to another person, or withdraws the offer.
    OfferTicket {
        ticket: TicketId,
        /// Must be the ticket's holder.
        holder: BuyerId,
        offer: Option<TicketOffer>,
    },
    /// Makes a person the holder of a ticket that is offered to them. Earlier codes no longer admit.
    AcceptTicket { ticket: TicketId, buyer: BuyerId },
    /// Sells a ticket on, or takes it off the sale again.
    ResellTicket {
        ticket: TicketId,
        /// Must be the ticket's holder, and the buyer of its order, whose payment gets the money.
        holder: BuyerId,
        /// With the part of the price that the organizer keeps, as the holder has seen it.
        resale: Option<Resale>,
    },
    /// Returns tickets of a paid order by the event's rules.
    ReturnTickets {
        order: OrderId,
        tickets: Vec<TicketId>,
        /// What the buyer expects to get, in minor units. Nothing is returned if it is another amount.
        refund: u64,
        /// The same for credit, with the event's organizer.
        credit: Option<Credit>,
        /// The holder who returns them. Tickets that were transferred meanwhile stay valid.
        holder: Option<BuyerId>,
    },
    /// Pays as much as possible of a held order with the credit that this shard has of its buyer. The price follows.
    UseCredit {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// The event's organizer, verified by the API server. `None`: the order uses no credit any more.
        issuer: Option<IssuerId>,
    },
    /// Sends the balance of an account to the shard in which it is to be spent.
    SendCredit { account: Account, to: ShardId },
    /// Makes some seats of a reservation of the box office an order of their own.
    SplitOrder(SplitOrder),
    /// The box office makes another person the holder of tickets, all or none. Earlier codes no longer admit.
    GiveTickets {
        tickets: Vec<TicketId>,
        /// Must be their holder.
        from: BuyerId,
        to: BuyerId,
    },
    /// As [`Command::AcceptTicket`] for several tickets, all or none. The buyer's home shard checks their limit.
    AcceptTickets {
        tickets: Vec<TicketId>,
        buyer: BuyerId,
    },
    /// Gives the seats of a held order to another buyer, as a new order.
    ChangeBuyer(ChangeBuyer),
    /// Keeps the seats of a box office reservation at least until this time. From cluster version 5 on.
    ExtendOrder { order: OrderId, until: Timestamp },
    /// Keeps them at most until this time, because their event ends earlier. From cluster version 6 on, as the next two.
    ShortenOrder { order: OrderId, until: Timestamp },
    /// Ends a held or expired reservation in favour of an order at another event. It is refused if anything else has ended the
    /// reservation, so only one successor is ever accepted.
    HandOverOrder { order: OrderId, successor: OrderId },
    /// Keeps the seats of a held order until a bank transfer has arrived. From cluster version 6 on.
    ChooseBankTransfer {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// What the buyer expects to pay, in minor units.
        price: u64,
        /// The new deadline. A repetition does not move it.
        until: Timestamp,
    },
    /// Reports in the feed that personal data of an order has changed.
    ReportCorrection { order: OrderId },
    /// A clerk refunds tickets, an amount or credit.
    OfficeRefund(Box<OfficeRefund>),
    /// A clerk has paid out the debts of an order.
    PayOut(Box<PayOut>),
    /// As a refused [`Command::RecordRefund`] that is not tried again: the amount becomes a debt.
    AbandonRefund {
        order: OrderId,
        attempt: u8,
        opened_s: u32,
        failures: u8,
        /// In the provider's words.
        reason: String,
    },
    /// Records a chargeback, its reversal, or a payment that has failed after the sale.
    RecordDispute(Box<RecordDispute>),
    /// Cancels what is left of an order's invoices, and issues it again for another recipient.
    ReissueInvoices {
        order: OrderId,
        /// One more than [`Invoice::recipient`](crate::invoices::Invoice::recipient). A lower one is a repetition.
        recipient: u8,
    },

    /// Stops all changes of an event without unfinished work, so that it can be archived (see [`crate::archive`]).
    SealEvent {
        event: EventId,
        /// Number of this attempt, above that of all earlier ones.
        seal: u64,
        /// The cluster sends no emails, so due ones are no obstacle.
        ignores_mail: bool,
    },
    /// Ends an attempt to archive an event. Late commands of it and of earlier ones are refused.
    UnsealEvent { event: EventId, seal: u64 },
    /// Removes an event that is sealed with this seal, and whose slice is stored elsewhere.
    DropEvent { event: EventId, seal: u64 },
    /// Brings one piece of a dropped event back. The event returns with the last one.
    RestoreEvent(Box<RestoreEvent>),
    /// As [`Command::RecordPayment`], from a proposer who has found the order in no archive.
    RecordLatePayment {
        order: OrderId,
        step: PaymentStep,
        attempt: u8,
        opened_s: Option<u32>,
        result: PaymentResult,
        /// [`Ledger::drops`](crate::Ledger::drops) before the proposer has searched the archive.
        drops: u64,
    },
    /// Gives each buyer or card the wanted home shard, unless this shard knows another one.
    ClaimHomes {
        event: EventId,
        claims: Vec<(Claimant, ShardId)>,
    },
    /// One step of the repair of a lost shard (see [`crate::repair`]). From cluster version 6 on.
    Repair(Box<RepairStep>),
    /// Records in the new order of an exchange what the old one has lost of the carried money. From cluster version 6 on.
    CarryLoss(Box<CarryLoss>),
    /// Adds the visits that one node has counted. A repetition is recognized until other reports have changed all of its rows. From
    /// cluster version 6 on.
    CountVisits {
        event: EventId,
        sources: Vec<SourceVisits>,
    },
    /// Begins or ends the suspension of an order's payment. From cluster version 7 on.
    RecordSuspension(Box<RecordSuspension>),
    /// Stores the provider's id of a refund of Usher. From cluster version 7 on.
    RecordRefundCall { order: OrderId, call: RefundCall },
}

/// The content of [`Command::ChangeBuyer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ChangeBuyer {
    pub order: OrderId,
    /// Must be the order's buyer.
    pub from: BuyerId,
    /// Chosen by the caller. Its home must be this shard.
    pub new_order: OrderId,
    pub to: BuyerId,
}

/// The content of [`Command::SplitOrder`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SplitOrder {
    pub order: OrderId,
    /// The number of its seats that the clerk has seen. Nothing is split if it has another one.
    pub seats: u16,
    /// The seats of the new order, not all: bit 0 is the first seat of the first leg.
    pub places: u64,
    /// The new order, chosen by the caller. Its home must be this shard.
    pub part: OrderId,
    pub buyer: BuyerId,
}

/// The content of [`Command::MoveTickets`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MoveTickets {
    pub order: OrderId,
    /// Valid ones that were not scanned for entry.
    pub tickets: Vec<TicketId>,
    /// As many named seats as tickets, in the same sequence. Below cluster version 5, at most one leg per section.
    pub legs: Vec<LegWant>,
    pub price: MovedPrice,
    /// The new type of each ticket; empty if all keep theirs. From cluster version 5 on.
    pub types: Vec<u8>,
}

/// What tickets cost after a move.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MovedPrice {
    /// What they have cost before.
    Kept,
    /// What the new seats cost now.
    New {
        /// Price of the whole order afterwards, in minor units. Nothing is moved if it is another one.
        expected: u64,
        /// How the box office takes a higher price, and who does; see [`Till::parse`](crate::office::Till::parse). That clerk also pays out
        /// what tills have taken of the difference to a lower price. If it is empty, that money is owed.
        method: String,
    },
}
