//! Rare branches that a long sweep of the simulator has to take. A mark that no seed reaches shows that the
//! generated workload or faults are too narrow (compare Antithesis' *sometimes* assertions and FoundationDB's
//! code probes).

macro_rules! marks {
    ($($(#[doc = $doc:literal])+ $name:ident,)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Mark {
            $($(#[doc = $doc])+ $name,)+
        }

        impl Mark {
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }
        }
    };
}

marks! {
    /// A repeated command was answered from the stored result of the first one.
    RepeatedCommand,
    /// A repeated reservation was answered from the existing order.
    OrderOpenedAgain,
    /// A reservation was repeated after its order had been closed.
    ClosedOrderOpenedAgain,
    /// A reservation was repeated after it had been refused because of taken seats.
    RefusedOrderOpenedAgain,
    /// An order took the place of an earlier one.
    OrderExchanged,
    /// An order that would have taken the place of an earlier one was refused.
    ExchangeRefused,
    /// Tickets of a paid order got other seats.
    TicketsMoved,
    /// Tickets of a paid order were exchanged for those of another event.
    TicketsExchanged,
    /// Somebody accepted a ticket that was offered to them.
    TicketPassedOn,
    /// A holder put a ticket on sale.
    TicketOnSale,
    /// Somebody bought the seat of a ticket that was on sale.
    TicketResold,
    /// A command was decided together with steps in other shards.
    TransactionCommitted,
    /// Somebody came in with a ticket that was on sale.
    UsedWhileOnSale,
    /// Somebody paid for a seat whose ticket was used meanwhile.
    BoughtSeatUsed,
    /// A buyer returned tickets by the rules of the event.
    TicketsReturned,
    /// A buyer got credit for tickets.
    CreditGranted,
    /// A clerk paid out a debt.
    DebtPaidOut,
    /// A clerk refunded an amount without tickets.
    AmountRefunded,
    /// A chargeback, its reversal or a failed payment was recorded.
    DisputeRecorded,
    /// The new order of an exchange has recorded a loss of the old one.
    LossCarried,
    /// Credit was sent to another shard.
    CreditSent,
    /// Credit paid for an order, or for a part of it.
    CreditSpent,
    /// The box office split a reservation.
    OrderSplit,
    /// The box office gave a ticket to another person.
    TicketGiven,
    /// A voucher was refused because all its tickets were bought or reserved.
    VoucherUsedUp,
    /// Somebody bought with a voucher before the sale had opened.
    BoughtEarly,
    /// The prices or the seats of a published event were corrected.
    EventCorrected,
    /// A seat was taken out of the sale when it became free.
    FreedSeatBlocked,
    /// An idempotency key was reused for a different request.
    KeyReused,
    /// A leg of an order that is decided in one entry was refused, and the legs held before it were released.
    LegsUndone,
    /// A reservation was refused because it exceeded the buyer's allowance.
    AllowanceRefused,
    /// A pass was used for a second order of the same session.
    PassUsedAgain,
    /// A buyer's turn had ended, and began again because nobody waited.
    SessionBeganAgain,
    /// The API server stopped working on an opening order, and the outbox relay took it over.
    OrderDriven,
    /// A leg that the outbox relay requested was refused, and the home shard closed the order.
    RelayRefused,
    /// An order was still waiting for pins when its hold expired.
    ExpiredWhilePinning,
    /// An order waited too long for pins and returned to held.
    PinningGivenUp,
    /// A hold was extended by the duration of an outage.
    HoldExtended,
    /// A payment was refused because the hold had expired but was not swept yet.
    PaidTooLate,
    /// A pin was confirmed after the home shard had stopped waiting for it.
    LatePin,
    /// A leg's hold had expired before it could be pinned, and the order was closed.
    LegLost,
    /// The last permitted payment attempt was declined, and the order was closed.
    DeclinedForGood,
    /// A payment attempt was declined, and the order stayed held.
    DeclinedAndHeld,
    /// It was unknown whether the provider had authorized a payment.
    InDoubt,
    /// A payment result arrived for an unknown attempt.
    AnswerOfNoAttempt,
    /// The provider reported money that no payment attempt accounts for, and it was returned.
    UnclaimedPayment,
    /// A payment in doubt turned out to be authorized.
    DoubtThenCommitted,
    /// An authorization arrived for an attempt that was over, and it was cancelled.
    LateAuthorizationUndone,
    /// An authorization was reported a second time.
    AuthorizedAgain,
    /// The outcome of a provider call was unknown.
    AnswerUnknown,
    /// The provider accepted a call and reported its outcome later.
    AnswerAccepted,
    /// A buyer had to confirm a payment with their bank.
    BuyerMustAct,
    /// A buyer did not confirm a payment in time, and it was cancelled.
    BuyerDidNotAct,
    /// The payment provider reported a refund that Usher had not requested.
    RefundedByProvider,
    /// People returned a part of a payment at the provider that fits no ticket.
    PartReturnedByPeople,
    /// A report has changed the stored refunds of an order.
    RefundsRecorded,
    /// The provider accepted a refund and carried it out later.
    RefundAccepted,
    /// A refund failed.
    RefundFailed,
    /// The organizer returned the money of a failed refund in another way.
    RefundSettled,
    /// A payment was refused because the order's price had changed since the buyer saw it.
    PriceChanged,
    /// A person did not confirm a payment for the first time, which is free.
    FirstUnconfirmedPayment,
    /// A refund was requested twice.
    RefundedAgain,
    /// Single tickets of a paid order were refunded.
    TicketsRefunded,
    /// A paid order was refunded.
    Refunded,
    /// A message was delivered twice and applied once.
    DeliveredAgain,
    /// A hold for a leg arrived after its order had ended, and it was refused.
    LateHoldRefused,
    /// A leg was released that was not held, or no longer held.
    ReleasedBeforeHeld,
    /// A leg's shard ended a hold whose order has its home in another shard.
    LegExpired,
    /// A person tried to join a waiting room that was closed or sold out.
    WaitingRoomClosed,
    /// A person who had not paid several orders had to pause.
    PausedAfterUnpaidOrders,
    /// A payment was refused because its card had paid for too many seats.
    InstrumentRefused,
    /// The seats of an ended order became available at a random time after its end.
    ReleasedLater,
    /// A person joined the waiting room after the draw.
    JoinedAfterDraw,
    /// Admission passed over an unverified position.
    PassedOver,
    /// A position was verified after admission had passed over it.
    VerifiedLate,
    /// A person joined the waiting room twice and kept their position.
    JoinedAgain,
    /// Admission paused because the remaining seats were needed for people already admitted.
    AdmissionWaitsForStock,
    /// A torn write behind the last complete log record was truncated at start.
    TornTailCut,
    /// A follower removed entries that conflicted with those of a new leader.
    LogTruncated,
    /// Log entries covered by a snapshot were deleted.
    LogPurged,
    /// A follower needed purged entries and received a snapshot instead.
    SnapshotInstalled,
    /// A replica fetched facts of the feed from a peer.
    FeedFetched,
    /// A node started from a snapshot.
    StartedFromSnapshot,
    /// A leader's address refused connections, and its followers ended its lease without waiting.
    DeadLeaderReplaced,
    /// A shard node closed a replica that had moved away.
    ReplicaClosed,
    /// Shards that were added to a running cluster became usable.
    ShardsAdded,
    /// A queued command was rejected because its node lost the leadership.
    RejectedOnLeaderLoss,
    /// The deadline of a command passed while it waited to be proposed.
    ExpiredInQueue,
    /// A leader lost its leadership while an entry was being replicated.
    OverruledInFlight,
    /// The answer to a forwarded command was lost.
    ForwardLost,
    /// A command was withdrawn from the queue before it was proposed.
    Withdrawn,
    /// A leader without a quorum refused a linearizable read.
    ReadRefused,
    /// The agreed time differs from a leader's timestamps, which follow it slowly.
    StampBounded,
    /// A leg that the API server requested was refused, and the held legs were released.
    OrderCompensated,
    /// A buyer chose to pay by bank transfer.
    BankTransferChosen,
    /// A bank transfer was refused because too many seats were unpaid.
    BankTransferLimitReached,
    /// The API server did not learn whether a leg was held.
    HalfHeld,
    /// A replica had to catch up before it could find an order.
    OrderCaughtUp,
    /// The provider answered, but the result was not committed to the log.
    AnswerNotRecorded,
    /// The provider did not know a payment that was in doubt.
    PaymentUnknownToProvider,
    /// A payment in doubt was looked up at the provider and resolved.
    LookedUp,
    /// The messages for another shard did not fit into one command and were delivered in parts.
    DeliverySplit,
    /// The acknowledgement of a delivery was lost.
    AcknowledgementLost,
    /// A door without a connection has admitted somebody with a ticket that was used.
    TicketUsedTwice,
    /// (From the log) a group changed its leader while seats were pinned.
    LeaderChangedWhilePinned,
    /// (From the log) a reservation was repeated under a later leader than the first.
    RepeatedAfterFailover,
    /// (From the log) in one entry a hold expired and then another order was sold.
    ExpiryThenSale,
    /// (From the log) a refunded seat was sold again.
    SeatSoldAfterRefund,
    /// (From the log) a seat whose hold had expired was held again.
    SeatHeldAfterExpiry,
    /// (From the log) the draw took place in a later term than the first join.
    DrawAfterFailover,
}
