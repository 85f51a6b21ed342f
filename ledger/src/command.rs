//! The commands that change a ledger. Nothing else does.

use crate::credit::{Account, Credit};
use crate::events::{EventPlan, EventRules};
pub use crate::exchanges::{CarriedMoney, CarryLoss, ExchangeTickets};
use crate::ids::*;
use crate::mail::MailResult;
use crate::messages::Message;
pub use crate::office::{OfficeRefund, PayOut, RefundScope};
pub use crate::order_types::{CloseReason, HoldLeg, LegWant, OfficeOrder, OpenOrder, QueuePass, Want};
use crate::outcome::HeldLeg;
pub use crate::part::RestoreEvent;
use crate::payments::{PaymentResult, PaymentStep};
pub use crate::payments::{RecordDispute, RecordRefunds, RecordSuspension, RefundCall};
use crate::queue::{Exemption, Mailbox, PublishedDraw};
use crate::quotas::Claimant;
pub use crate::repair_step::RepairStep;
use crate::reports::SourceVisits;
pub use crate::scan::{ImportedTicket, RecordScans, Scan};
pub use crate::seats::{Resale, TicketOffer};
pub use crate::vouchers::VoucherCode;
use crate::{Money, PlaceMask};

/// Time and randomness of a log entry, chosen by the leader that proposed it. All commands of one entry share
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stamp {
    /// The time on the leader's clock when the leader proposed the log entry.
    pub at: Timestamp,
    pub entropy: [u8; 32],
}

/// A request to change the ledger; [`crate::Ledger::apply`] answers it with an [`crate::Outcome`].
///
/// Every command is safe to retry: a repeated command gets the same result as the original. A command that reuses an
/// id, such as an order id, with different content is rejected.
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
        /// The joining buyers, in order of arrival.
        buyers: Vec<BuyerId>,
        /// In the order of the joins. The list can be shorter; the remaining buyers have no +tag and no group.
        mailboxes: Vec<Mailbox>,
    },
    /// Adds buyers to the waiting room who verify their email address later, with [`Command::JoinQueue`]. From cluster
    /// version 6 on.
    JoinUnverified {
        event: EventId,
        /// The joining buyers in order of arrival, each with an id of the join request. The id is never 0, and stays
        /// the same when the request is retried.
        joins: Vec<(BuyerId, u32)>,
        /// As in [`Command::JoinQueue`].
        mailboxes: Vec<Mailbox>,
    },
    /// Adds buyers to the waiting room like [`Command::JoinQueue`], where each buyer presents a single-use access code.
    /// The code is then bound to that buyer. If the code is already bound to someone else, the buyer does not join and
    /// gets [`JoinRefusal::CodeUsed`](crate::queue::JoinRefusal::CodeUsed). From cluster version 6 on.
    JoinWithCodes {
        event: EventId,
        /// The joining buyers in order of arrival, each with the number of the buyer's single-use access code. The API
        /// server has verified the code. The number is never 0.
        joins: Vec<(BuyerId, u64)>,
        /// As in [`Command::JoinQueue`].
        mailboxes: Vec<Mailbox>,
    },
    /// Records that the emails with a ticket ballot's result were sent to some participants, or cannot be delivered to
    /// them. These participants are identified by their queue positions, and are not emailed the result again.
    /// Available from cluster version 6 on.
    RecordBallotMails {
        event: EventId,
        won: Vec<u32>,
        lost: Vec<u32>,
    },
    /// Records the organizer's decision about a ballot whose draw may have been lost in a restore or a repair. The
    /// published draw is either repeated, or a new draw is made. The ballot is on hold until this decision. From
    /// cluster version 7 on.
    DecideLostDraw {
        event: EventId,
        /// The ballot's draw as it was published before a restore or repair lost it. That draw is repeated. `None`
        /// requests a new draw, which uses a future value of the public randomness beacon.
        published: Option<PublishedDraw>,
    },
    /// Records that a restore or a recovery has lost the shard's most recent log entries. It is appended once to each
    /// shard's log, before the new cluster starts. From cluster version 7 on.
    RecordRollback {
        /// A number that distinguishes this rollback from others. It is a hash of the id of the cluster that starts
        /// after the restore or recovery.
        mark: u32,
    },
    /// Opens an order at its home shard: uses the buyer's waiting room pass, counts the seats towards their purchase
    /// limit and records the legs. If the home shard owns all legs, the same log entry holds the seats.
    OpenOrder(Box<OpenOrder>),
    /// Holds the seats of one leg, all or nothing, in the shard that owns them.
    HoldLeg(Box<HoldLeg>),
    /// Tells an order's home shard that the seats of the listed `legs` are now held in the shards that own them.
    RecordHeld { order: OrderId, legs: Vec<HeldLeg> },
    /// Ends an unpaid order. Its seats are released, and stop counting towards the buyer's purchase limit.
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
        /// The payment provider's opaque token for the buyer's payment method, such as a card or a wallet.
        method: String,
        /// The card or other means of payment that the buyer uses. It is needed to enforce the limit on tickets per
        /// card. `None` if the payment provider does not identify it.
        instrument: Option<Instrument>,
        /// What the buyer expects to pay. The payment does not begin if the order has another price.
        price: Option<Money>,
    },
    /// Continues a payment after the buyer has completed a required action, such as a confirmation with their bank. It
    /// has no effect if the payment is not waiting for the buyer.
    ResumePayment {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// The data that the buyer's browser received when it returned from confirming the payment at the bank. The
        /// ledger does not interpret it. It is empty with most payment providers.
        proof: String,
    },
    /// Cancels a payment that is waiting for an action of the buyer, such as a confirmation with their bank. The buyer
    /// can then choose another payment method. The command has no effect on a payment in any other state.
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
        /// The time at which the order was opened, in seconds. The ledger compares it with the payment attempt's own
        /// value, to check that the provider's answer is about that attempt.
        ///
        /// The time is taken from the payment's idempotency key
        /// ([`PaymentDue::opened_s`](crate::payments::PaymentDue::opened_s)). `None` if the provider's answer does not
        /// include it.
        opened_s: Option<u32>,
        result: PaymentResult,
    },
    /// Refunds a paid order and frees its seats.
    StartRefund { order: OrderId },
    /// Refunds single tickets of a paid order and frees their seats. Tickets that were refunded before are skipped.
    RefundTickets { order: OrderId, tickets: Vec<TicketId> },
    /// Records how much of a payment has been refunded in total, according to the payment provider. Any amount beyond
    /// the refunds that Usher has requested was refunded by hand in the provider's dashboard.
    RecordReturned {
        order: OrderId,
        /// Number of the payment attempt, from 1.
        attempt: u8,
        /// The time at which the order was opened, in seconds since the Unix epoch, as the payment provider's report
        /// states it; see [`Command::RecordPayment`].
        opened_s: Option<u32>,
        /// The total amount that the provider has refunded of this payment, including the refunds that Usher has
        /// requested. From cluster version 5 on, failed refunds are not included.
        total: Money,
        /// The order's number of failed refunds ([`Ledger::refund_failures`](crate::Ledger::refund_failures)) at the
        /// time when the caller asked the provider for the refunded `total`. If another refund has failed since,
        /// `total` may be outdated. The command is then rejected with `OrderInPayment`, and the caller must ask the
        /// provider again. Always 0 below cluster version 5.
        failures: u32,
        /// One entry for each new order that was created by exchanging tickets of this order. An entry states what the
        /// money that moved to the new order is used for now, such as valid tickets or store credit; see
        /// [`RecordDispute::carried`].
        carried: Vec<CarriedMoney>,
        /// Tells which of two meanings the field `total` has. If `report` is 0, `total` is the sum of all refunds of
        /// the payment. Otherwise `total` is the amount of a single refund in the provider's dashboard, and `report`
        /// identifies that refund; see [`RefundReport`](crate::payments::RefundReport). Supported from cluster version
        /// 6 on.
        report: u64,
    },
    /// Records the payment provider's answer about a refund. A refund that the buyer's bank has sent back counts as
    /// refused, even if it had succeeded before.
    RecordRefund {
        order: OrderId,
        attempt: u8,
        /// The time at which the order was opened, in seconds since the Unix epoch. It is the value that was used in
        /// the idempotency key of the call to the provider; see
        /// [`PaymentDue::opened_s`](crate::payments::PaymentDue::opened_s).
        opened_s: u32,
        /// How often this refund had already failed when the call to the provider was made; see
        /// [`PaymentDue::failures`](crate::payments::PaymentDue::failures). If the refund has failed again since, this
        /// answer belongs to an earlier try and is stale.
        failures: u8,
        result: PaymentResult,
    },
    /// Marks an order's failed refunds and debts as settled, because the organizer has paid the buyer in another way.
    SettleRefunds { order: OrderId },
    /// Applies messages from another shard's outbox.
    Deliver {
        from: ShardId,
        /// The sequence number of the first message in `messages`. The following messages have consecutive numbers.
        first: u64,
        messages: Vec<Message>,
    },
    /// Confirms that shard `to` has applied this shard's messages up to number `through`. Those messages are removed
    /// from the outbox.
    Acknowledge { to: ShardId, through: u64 },
    /// Handles deadlines that have passed.
    Tick,
    /// Extends holds by the length of an outage, so that buyers do not lose their seats because of it. Every newly
    /// elected leader of a shard proposes this command first.
    ExtendHolds,
    /// Sets the ledger's clock back to the time of this log entry, and adjusts the deadlines that were derived from the
    /// clock. An operator sends it after the clock has wrongly jumped ahead. It has no effect unless the entry's time
    /// is earlier than the clock.
    ResetClock,
    /// Raises the cluster version whose rules this shard follows (see [`crate::version`]). A version below the current
    /// one has no effect.
    SetVersion { version: u16 },
    /// Sets the ticket type of each seat of a held order, and with it the price.
    SetTicketTypes {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// The ticket type of each seat, in the order of the legs.
        types: Vec<u8>,
    },
    /// Sends the tickets of a paid order to its buyer again.
    SendTickets { order: OrderId },
    /// Records which emails about orders were sent.
    RecordMails { results: Vec<MailResult> },
    /// Draws an event's queue positions from the random value of a public randomness beacon. Any caller may submit the
    /// value: it is the beacon's signature of a given round, and only one signature is valid.
    DrawQueue {
        event: EventId,
        /// The number of the randomness beacon's round. It must be the round that was chosen when the waiting room's
        /// roster was closed.
        round: u64,
        /// The signature that the public randomness beacon has published for `round`. It is the random input for
        /// drawing the queue positions.
        signature: Vec<u8>,
    },
    /// Records what a door has scanned.
    RecordScans(Box<RecordScans>),
    /// Gives a ticket a new code. Earlier codes no longer admit.
    RenewTicket {
        ticket: TicketId,
        /// The revision of the ticket code that is to be replaced. The command has no effect if the ticket's current
        /// revision is different.
        from: u16,
    },
    /// Applies a promo code to a held order in place of any other, or removes it, and prices the order again.
    UseVoucher {
        order: OrderId,
        /// Must be the order's buyer.
        buyer: BuyerId,
        /// The promo code, which the API server has verified; `None` removes the present one.
        code: Option<VoucherCode>,
    },
    /// Adds tickets that another system has sold. A ticket that was imported before is updated, and keeps its recorded
    /// scans.
    ImportTickets {
        event: EventId,
        tickets: Vec<ImportedTicket>,
    },
    /// Gives tickets of a paid order other seats.
    MoveTickets(Box<MoveTickets>),
    /// Replaces tickets of a paid order with a new, paid order for another event. Sent to the home shard of the new
    /// order.
    ExchangeTickets(Box<ExchangeTickets>),
    /// Offers a ticket to another person, or withdraws the offer.
    OfferTicket {
        ticket: TicketId,
        /// The person who makes or withdraws the offer. This must be the ticket's current holder.
        holder: BuyerId,
        offer: Option<TicketOffer>,
    },
    /// Makes a person the holder of a ticket that is offered to them. Earlier codes no longer admit.
    AcceptTicket { ticket: TicketId, buyer: BuyerId },
    /// Lists a ticket for resale, or removes the listing. From cluster version 7 on, it also changes the end of an
    /// existing listing.
    ResellTicket {
        ticket: TicketId,
        /// The seller, who must be both the ticket's holder and the buyer of its order. The proceeds are refunded to
        /// that order's payment.
        holder: BuyerId,
        /// The terms of the resale listing; `None` removes the listing. The terms include the organizer's fee that was
        /// shown to the seller.
        resale: Option<Resale>,
    },
    /// Returns tickets of a paid order by the event's rules.
    ReturnTickets {
        order: OrderId,
        tickets: Vec<TicketId>,
        /// The refund that the buyer expects. If the actual refund would differ, the command is rejected and no ticket
        /// is returned.
        refund: Money,
        /// The credit that the buyer expects to get, and the organizer who issues it; `None` for a return without
        /// credit.
        credit: Option<Credit>,
        /// The person who returns the tickets. A ticket that this person has transferred to someone else in the
        /// meantime stays valid.
        holder: Option<BuyerId>,
    },
    /// Pays as much as possible of a held order with its buyer's store credit in this shard. Example: for tickets of 50
    /// and a balance of 20, 30 remain to be paid.
    UseCredit {
        order: OrderId,
        /// The buyer whose store credit is spent. This must be the order's buyer.
        buyer: BuyerId,
        /// The organizer whose store credit is to be spent. The API server has verified that this is the event's
        /// organizer. `None` removes the credit from the order.
        issuer: Option<IssuerId>,
        /// The part of the balance that must not be spent: the sum of
        /// [`Ledger::frozen_credit`](crate::Ledger::frozen_credit) over the account's orders in all shards and in the
        /// archive. From cluster version 8 on.
        frozen: Money,
    },
    /// Sends the balance of a buyer's store credit account to the shard `to`, so that the buyer can spend it on an
    /// order in that shard.
    SendCredit { account: Account, to: ShardId },
    /// Moves some seats of a box office reservation into a new, separate order.
    SplitOrder(SplitOrder),
    /// The box office makes another person the holder of tickets, all or none. Earlier codes no longer admit.
    GiveTickets {
        tickets: Vec<TicketId>,
        /// Must be the present holder of all these tickets.
        from: BuyerId,
        to: BuyerId,
    },
    /// Accepts several offered tickets like [`Command::AcceptTicket`], all or none. The buyer's home shard checks their
    /// purchase limit.
    AcceptTickets { tickets: Vec<TicketId>, buyer: BuyerId },
    /// Gives the seats of a held order to another buyer, as a new order.
    ChangeBuyer(ChangeBuyer),
    /// Extends a box office reservation, so that its seats are held at least until `until`. From cluster version 5 on.
    ExtendOrder { order: OrderId, until: Timestamp },
    /// Shortens a reservation so that it expires at `until` at the latest. It is used when the event is changed to end
    /// before the reservation would expire. From cluster version 6 on.
    ShortenOrder { order: OrderId, until: Timestamp },
    /// Ends a held or expired reservation because an order at another event (`successor`) replaces it. The command is
    /// refused if the reservation was already closed for another reason or another successor, so a reservation has at
    /// most one successor. From cluster version 6 on.
    HandOverOrder { order: OrderId, successor: OrderId },
    /// Keeps the seats of a held order until a bank transfer has arrived. From cluster version 6 on.
    ChooseBankTransfer {
        order: OrderId,
        /// The buyer who chooses to pay by bank transfer. The command is rejected if the order belongs to another
        /// person.
        buyer: BuyerId,
        /// The total price of the order that the buyer expects to pay by bank transfer.
        price: Money,
        /// The new deadline of the hold. Repeating the command does not change the deadline again.
        until: Timestamp,
    },
    /// Reports in the feed that personal data of an order has changed. From cluster version 6 on.
    ReportCorrection { order: OrderId },
    /// A clerk at the box office makes a refund: of whole tickets, of an amount of money, or of store credit.
    OfficeRefund(Box<OfficeRefund>),
    /// Records that a clerk has paid the buyer all refunds that were still owed for an order.
    PayOut(Box<PayOut>),
    /// Reverses the payout with the id `request`, because its bank transfer was never sent. Its amount is owed again,
    /// unless a dispute covers it. A repetition has no effect. From cluster version 8 on.
    CancelPayout { order: OrderId, request: u64 },
    /// Records that a refund has failed permanently. The refund is not retried, and its amount becomes a debt that a
    /// clerk has to pay out. In contrast, a refund that [`Command::RecordRefund`] reports as refused is retried.
    AbandonRefund {
        order: OrderId,
        attempt: u8,
        opened_s: u32,
        failures: u8,
        /// Why the refund has failed, in the provider's words.
        reason: String,
    },
    /// Records a chargeback, its reversal, or a payment that has failed after the sale.
    RecordDispute(Box<RecordDispute>),
    /// Reissues an order's invoices to another recipient. The amount that has not been refunded is cancelled and
    /// invoiced again. Example: after a refund of 30 on an invoice of 100, the new recipient is invoiced for 70.
    ReissueInvoices {
        order: OrderId,
        /// The number of the new recipient, which must be one more than the current
        /// [`Invoice::recipient`](crate::invoices::Invoice::recipient). A command with a lower number is treated as a
        /// repetition of an earlier command.
        recipient: u8,
    },

    /// Stops all changes of an event without unfinished work, so that it can be archived (see [`crate::archive`]).
    SealEvent {
        event: EventId,
        /// Number of this attempt to archive the event, above that of all earlier ones.
        seal: u64,
        /// `true` if the cluster is configured to send no emails. Unsent emails then do not prevent the event from
        /// being sealed for archiving.
        ignores_mail: bool,
    },
    /// Ends an attempt to archive an event. Commands of this or an earlier attempt that arrive afterwards are refused.
    UnsealEvent { event: EventId, seal: u64 },
    /// Removes an event's data from the shard after it was stored in the archive. The event must be sealed with the
    /// number `seal`.
    DropEvent { event: EventId, seal: u64 },
    /// Brings one piece of an archived event back into the shard. The event is restored when its last piece has
    /// arrived.
    RestoreEvent(Box<RestoreEvent>),
    /// Records a provider's answer about a payment, like [`Command::RecordPayment`]. The sender uses this variant after
    /// it has searched the archive for the order and has not found it.
    RecordLatePayment {
        order: OrderId,
        step: PaymentStep,
        attempt: u8,
        opened_s: Option<u32>,
        result: PaymentResult,
        /// How many events the shard had archived ([`Ledger::drops`](crate::Ledger::drops)) before the sender searched
        /// the archive for the order. If the shard has archived more events since, the search may have missed the
        /// order.
        drops: u64,
    },
    /// Records the requested home shard for each listed buyer or payment card. A buyer or card for which this shard has
    /// already recorded a home keeps that home.
    ClaimHomes {
        event: EventId,
        claims: Vec<(Claimant, ShardId)>,
    },
    /// One step of the repair of a lost shard (see [`crate::repair`]). From cluster version 6 on.
    Repair(Box<RepairStep>),
    /// Passes a loss, such as a chargeback, from the old order of a ticket exchange on to the new order, which was paid
    /// with the old order's money. A refund in the provider's dashboard is also such a loss. From cluster version 6 on.
    ///
    /// Example: a ticket of €50 was exchanged, and its payment is then charged back. The new order records a loss of
    /// €50.
    CarryLoss(Box<CarryLoss>),
    /// Adds the page visits that one node has counted to an event's totals. The totals remember the ids of the reports
    /// that last changed them, so that a report which is sent again is ignored. From cluster version 6 on.
    CountVisits { event: EventId, sources: Vec<SourceVisits> },
    /// Suspends or resumes refunds and other payouts to an order's buyer. They are suspended while the outcome of a
    /// transaction at the payment provider is unknown. From cluster version 7 on.
    RecordSuspension(Box<RecordSuspension>),
    /// Stores the id that the payment provider has given to a refund which Usher requested. From cluster version 7 on.
    RecordRefundCall { order: OrderId, call: RefundCall },
    /// Reserves part of the store credit with which an order was paid, so that a refund does not give that part back to
    /// the buyer. The reserved credit covers a loss, such as a chargeback, in another order that is linked to this
    /// order by ticket exchanges. The amount replaces any amount that was reserved earlier. From cluster version 7 on.
    ///
    /// Example: tickets were paid with €50 of credit, and €30 are reserved. A refund of the tickets then gives back €20
    /// of credit.
    ClaimCredit { order: OrderId, amount: Money },
    /// Stores refunds of an order's payment as the provider reports them, and makes the order agree with them. From
    /// cluster version 8 on, where it replaces [`Command::RecordReturned`] and [`Command::RecordRefundCall`].
    RecordRefunds(Box<RecordRefunds>),
    /// Lowers the price of a held order by a discount, because a clerk accepts a smaller payment. From cluster version
    /// 8 on.
    LowerPrice {
        order: OrderId,
        /// The price that the clerk has seen. The command is rejected if the order has neither this price nor `to`.
        from: Money,
        /// The new price, which must be positive and less than `from`.
        to: Money,
    },
    /// Answers [`Doubt::Refund`](crate::payments::Doubt::Refund): the tickets at `places` become void, and no further
    /// money goes back. From cluster version 8 on.
    DecideRefund { order: OrderId, places: PlaceMask },
    /// Answers [`Doubt::Debt`](crate::payments::Doubt::Debt): the debts are closed if they were paid, and are refunded
    /// again if not. From cluster version 8 on.
    DecideDebt { order: OrderId, is_paid: bool },
    /// Refunds money that an exchange has carried away to the order's online payment. [`Command::CarryLoss`] then
    /// records it in the new order. From cluster version 8 on.
    RefundExchange {
        order: OrderId,
        /// The order that the exchange has opened.
        new: OrderId,
        /// Less is refunded if the exchange has less money left.
        amount: Money,
        /// Id of the request, chosen by the caller and not 0. A repetition with the same id has no effect.
        request: u64,
    },
    /// Lets a group of a waiting room keep all of its entries in the draw, or takes that back. From cluster version 8
    /// on.
    ExemptGroup {
        event: EventId,
        exemption: Exemption,
        is_exempt: bool,
    },
    /// Records that `account` is the address of `mailbox` with a +tag, so that both share the limits that this shard
    /// keeps. From cluster version 8 on.
    LinkMailbox {
        event: EventId,
        account: BuyerId,
        mailbox: BuyerId,
    },
}

/// The content of [`Command::ChangeBuyer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ChangeBuyer {
    pub order: OrderId,
    /// The order's current buyer. The command is rejected if the order belongs to another person.
    pub from: BuyerId,
    /// The id of the new buyer's order, chosen by the caller. Its home must be this shard.
    pub new_order: OrderId,
    pub to: BuyerId,
}

/// The content of [`Command::SplitOrder`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SplitOrder {
    pub order: OrderId,
    /// The order's number of seats as the clerk has seen it. Nothing is split if it has changed.
    pub seats: u16,
    /// The seats that move to the new order, as a bit mask in which bit 0 is the first seat of the first leg. At least
    /// one seat must stay in the original order.
    pub places: PlaceMask,
    /// The id of the new order that receives the split-off seats, chosen by the caller. The new order's home must be
    /// this shard.
    pub part: OrderId,
    pub buyer: BuyerId,
}

/// The content of [`Command::MoveTickets`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MoveTickets {
    pub order: OrderId,
    /// The tickets to move. They must be valid, and not scanned for entry.
    pub tickets: Vec<TicketId>,
    /// The seats to which the tickets move: one explicitly chosen seat for each ticket, in the order of `tickets`.
    /// Below cluster version 5, the list may have only one leg for each section.
    pub legs: Vec<LegWant>,
    pub price: MovedPrice,
    /// The new type of each ticket; empty if all keep theirs. From cluster version 5 on.
    pub types: Vec<u8>,
}

/// The rule for the price of tickets after a move to other seats.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MovedPrice {
    /// The tickets keep the price that was paid for them, whatever their new seats cost.
    Kept,
    /// The tickets get the present price of their new seats.
    New {
        /// The price that the caller expects the whole order to have after the move. If the actual price would differ,
        /// nothing is moved.
        expected: Money,
        /// The box office till that settles the price difference; see [`Till::parse`](crate::office::Till::parse). If
        /// the new seats cost more, this till collects the difference. If they cost less, this till pays out the
        /// difference, but only money that the buyer originally paid at a till.
        ///
        /// Example: a ticket that was bought for €50 in cash moves to a €40 seat, so the clerk pays out €10. If
        /// `method` is empty, the €10 are recorded as a debt to the buyer.
        method: String,
    },
}
