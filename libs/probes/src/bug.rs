//! Bugs that a simulator run can plant to prove that the checkers detect them. `cargo xtask sim planted`
//! plants each bug and runs seeds until a checker reports a violation. A bug that is never reported reveals a
//! missing check.
//!
//! The list has the one or two bugs per property that are hardest to catch. `planted!` marks each in the code. In
//! production its condition is the constant `false`, so a released program contains none of them.

macro_rules! bugs {
    ($($area:literal { $($(#[doc = $doc:literal])+ $name:ident,)+ })+) => {
        /// A planted bug. Its documentation states in one sentence what the code does wrong.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Bug {
            $($($(#[doc = $doc])+ $name,)+)+
        }

        impl Bug {
            pub const ALL: &[Self] = &[$($(Self::$name,)+)+];

            /// The name that `sim run --bug` accepts. Regression files contain it.
            pub const fn name(self) -> &'static str {
                match self { $($(Self::$name => stringify!($name),)+)+ }
            }

            /// The group of guarantees that the bug violates.
            pub const fn area(self) -> &'static str {
                match self { $($(Self::$name => $area,)+)+ }
            }

            /// What the code does wrong, in one sentence. Starts with a space.
            pub const fn description(self) -> &'static str {
                match self { $($(Self::$name => concat!($($doc),+),)+)+ }
            }

            pub fn find(name: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|bug| bug.name() == name)
            }
        }
    };
}

bugs! {
    "durability" {
        /// A log record with a wrong checksum is accepted.
        ChecksumIgnored,
        /// The remains of a torn write stay in the log behind the last complete record.
        TornTailKept,
        /// A snapshot can become durable before an earlier truncation of the log.
        SnapshotBeforeTruncation,
    }
    "snapshots" {
        /// A snapshot does not contain who has held seats without paying.
        SnapshotForgetsUnpaidOrders,
        /// A snapshot restores a pinned leg as a held one.
        SnapshotForgetsPins,
    }
    "consensus" {
        /// A leader answers linearizable reads without confirming its leadership with a quorum.
        ReadWithoutQuorum,
        /// The outcomes of commands in the same log entry are returned to the wrong callers.
        AnswersSwapped,
    }
    "members" {
        /// A change of voters is planned when only half of the voters are ready, not a majority.
        PlanCountsHalfAsQuorum,
        /// A placement that was computed from an outdated version is accepted.
        OldPlacementAccepted,
    }
    "roles" {
        /// A replica that was closed is opened again without its vote and its log.
        ReplicaReopenedEmpty,
        /// An added shard is initialized by its founders, and again by its desired voters.
        GroupInitializedTwice,
        /// A front states the age that a view had on its arrival, however long ago that was.
        ViewUnderstatesAge,
    }
    "same request, same answer" {
        /// An order that was refused because its seats were taken is opened when the request is repeated later.
        RefusalOfOrderForgotten,
        /// Releasing an order is reported as successful although the outcome is unknown.
        GiveBackToldWhenUnknown,
    }
    "determinism" {
        /// Each replica chooses at random in which section it looks for the best seats.
        NodeChanceInBest,
    }
    "seats" {
        /// A hold takes a seat that another order already holds.
        HoldTakesHeldSeat,
        /// A sold seat becomes available again.
        SoldSeatOnSale,
        /// A released seat is counted as two available seats.
        FreedSeatCountsTwice,
        /// A refused order keeps the legs that were held before the refusal.
        RefusedOrderKeepsLegs,
        /// A late command holds a leg again that has already been released.
        ReleasedLegHeldAgain,
        /// A leg that was refused is held when another node requests it later.
        RefusalForgotten,
        /// A shard ends the hold of another shard's order at the deadline by its own clock, without leaving
        /// the home shard time to decide.
        LegEndsByItself,
        /// A seat that was taken out of the sale while somebody had it is for sale when it becomes free.
        BlockedSeatOnSale,
        /// An order can be released although its payment is in progress or complete.
        PaidOrderGivenBack,
    }
    "time" {
        /// An expired hold can be paid until it is swept.
        ExpiredHoldPaid,
        /// Entries are stamped with the wall clock even when it jumps.
        StampsFollowLeaps,
        /// A leader stamps the time of its own clock, although most voters contradict it.
        LeaderTrustsOwnClock,
    }
    "limits" {
        /// The orders of one person get different home shards, each of which counts its own allowance.
        HomeByRequest,
        /// A voucher that is used up gives its discount again.
        VoucherUsedTooOften,
        /// Seats that are free for the people on a standby list are sold to others.
        StandbyPassedOver,
    }
    "messages" {
        /// The outbox relay skips a message and continues with the next number.
        RelaySkipsMessage,
        /// The outbox relay repeats a delivery that is larger than a command may be, instead of splitting it.
        LargeDeliveryRepeated,
        /// An acknowledgement deletes one message more than the receiver has applied.
        AcknowledgeForgetsOneMore,
        /// A shard confirms a pin for a leg that it no longer holds.
        PinRefusalSwallowed,
        /// The answer to an abandoned pin counts for the newest one.
        OldPinCounts,
    }
    "payment" {
        /// The buyer is charged the order's present price, although they expected another one.
        AnyPriceCharged,
        /// A payment with an unknown outcome is treated as declined.
        UnknownIsDeclined,
        /// A payment that the buyer has to confirm, or that the provider decides later, is treated as authorized.
        WaitingIsAuthorized,
        /// The money is captured together with the authorization, before the sale is committed.
        CaptureBeforeCommit,
        /// A capture with an unknown outcome is repeated as a new payment.
        CapturedAsNewPayment,
        /// A second payment of one attempt counts as a repeated report of the first one.
        SecondPaymentKept,
        /// An authorization with an unknown outcome is repeated at the account that takes over.
        ChargedAfterTakeover,
        /// A refund goes to the account that takes over, if there is one.
        RefundAtWrongAccount,
        /// An order counts as paid before all its legs are sold.
        PaidBeforeSold,
    }
    "invoices" {
        /// Some numbers of invoices are left out.
        InvoiceNumberSkipped,
        /// After a restore from a snapshot, the numbers of invoices begin at 1 again.
        InvoicesCountedAnew,
    }
    "journal" {
        /// A change of an order replaces its earlier postings.
        PostingsRewritten,
        /// A change of an order gives its earlier corrections another date.
        DocumentsRewritten,
        /// A refund in the provider's dashboard is not posted.
        ProviderRefundNotPosted,
        /// A refund of cash counts as paid out, although no clerk has paid it.
        DebtBookedAsPaid,
    }
    "feed" {
        /// A snapshot is saved although the feed is not durable up to it.
        SnapshotBeforeFeed,
        /// A replica does not fetch the facts that an installed snapshot has skipped.
        FeedNotFetched,
        /// The cursor of a full page passes the facts that were read ahead.
        CursorPassesReadAhead,
        /// The cursor of a webhook passes a fact before it is delivered.
        CursorBeforeDelivery,
    }
    "tickets after the sale" {
        /// The code of the earlier holder still admits after a ticket was passed on.
        PassedOnCodeAdmits,
        /// The ticket of a seat that somebody else has bought stays valid.
        ResoldTicketAdmits,
        /// Credit stays in its balance after it has paid for an order.
        CreditSpentTwice,
        /// A later claim replaces the home shard of a buyer or a card.
        SecondClaimWins,
        /// The shard that counts a promo code adds each report of another shard to the one before.
        CodeCountedTwice,
        /// An order is committed without asking the shard in which its seat is listed for resale.
        ResoldInBothShards,
    }
    "box office" {
        /// Seats that were split off a reservation still count for its buyer.
        SplitKeepsAllowance,
        /// What the box office takes for better seats is not recorded.
        BetterSeatsUnpaid,
        /// The money of exchanged tickets pays for the new ones, and is refunded as well.
        ExchangedMoneyRefunded,
    }
    "order lines" {
        /// A change of a reservation gives the tickets that it keeps the ordinary ticket type.
        ChangeLosesTicketType,
        /// A change of a reservation gives the lines that it keeps the present prices instead of the agreed ones.
        ChangeLosesPrice,
        /// A change of a reservation's tickets drops its extras.
        ChangeLosesExtras,
        /// A ticket that is listed for resale no longer counts towards the share of a phase.
        ListingFreesShare,
    }
    "waiting room" {
        /// People who join between the closing of the roster and the draw take part in it.
        RosterChangedAfterClosing,
        /// The draw is decided by a value that was public before the roster was closed.
        RandomnessTakenEarly,
        /// The admission cursor occasionally moves backwards.
        CursorMovesBack,
        /// The API accepts a queue token without a valid signature.
        TokenUnsigned,
        /// After a change of leader, the budget for unpaid orders is full again.
        BudgetRefillsOnFailover,
        /// Passes say that nobody waits, so turns never end.
        TurnsNeverEnd,
        /// A pass is not recorded as spent in the log.
        PassNotSpent,
        /// The token of an unverified join counts as a pass.
        UnverifiedTokenAdmits,
        /// Verifying an address that has joined twice verifies two of its positions.
        TwoPositionsVerified,
        /// The pass of a phase that has ended opens an order in the next one.
        EndedPhaseAdmits,
        /// A phase sells more than its share.
        ShareExceeded,
        /// The seats of an order no longer count against their admission after a change of buyer.
        BuyerChangeFreesAdmission,
        /// A buyer gets another home shard at another night of a tour, and with it a second purchase limit.
        SecondAllowance,
        /// A single code admits a second buyer to the waiting room.
        CodeJoinsTwice,
        /// A pass for several days does not count towards the capacity of its first day.
        PassMissesADay,
        /// A price tier sells after its end.
        EndedTierSells,
        /// An order with an extra is not checked against the purchase limit.
        ExtraLiftsLimit,
        /// Each shard compares only its own seats with the limit of unpaid bank transfers.
        TransferLimitPerShard,
    }
    "people" {
        /// Wrong codes do not count, so that a code can be found by trying.
        WrongCodesNotCounted,
        /// A mail that was sent counts for a later one about the same.
        EarlierMailCounts,
        /// An email that the mail server refuses makes all other emails pause.
        RefusalClosesGate,
    }
    "outflows" {
        /// A refund is sent without a look at the payment.
        RefundWithoutCheck,
        /// A refund in the dashboard does not cover a claim that waits to be sent.
        UnsentClaimNotCovered,
        /// A refund that has replaced another one does not cover its claim when that one fails.
        ReplacementNotMatched,
        /// A refund in the dashboard still counts after it has failed.
        FailedRefundCounts,
        /// A refund voids tickets although it has covered other money, such as credit.
        PartialRefundVoids,
        /// Credit stays with the buyer after its money was refunded in the dashboard.
        CreditOutlivesRefund,
    }
    "doors" {
        /// A ticket that was used admits again.
        TicketAdmitsAgain,
    }
    "operators" {
        /// An operator's accepted change is missing from the audit log.
        TrailForgets,
    }
    "backups" {
        /// A backup omits the newest entries of a group's log.
        BackupWithoutLastSegment,
        /// A backup ends each group's log at a different moment instead of at a consistent cut.
        BackupCutNotClosed,
    }
    "corruption" {
        /// A replica compares its digest with those of other checkpoints.
        DigestsOfAnyIndex,
        /// A leader does not accept that its state differs.
        LeaderNeverDiffers,
        /// A restart ends a quarantine.
        QuarantineForgotten,
        /// A rebuilt replica keeps the facts of its wrong state.
        WrongFactsKept,
    }
    "repairs" {
        /// A repaired shard sells before it was compared with the other shards.
        RepairedShardSellsAtOnce,
        /// A repair takes a leg that its copy lacks for one that has ended.
        LostLegForgotten,
        /// A repair does not compare the shard with the payment provider.
        LostPaymentKept,
    }
    "records outside a repaired shard" {
        /// A payment from a bank statement that a repair has lost is neither booked again nor listed.
        BookingForgotten,
        /// The queue token of a roster entry that a repair has lost stays valid.
        LostEntryAdmits,
    }
    "archive" {
        /// A late report about an archived order is refunded as an unclaimed payment.
        ArchivedOrderRefunded,
        /// A sealed event accepts a change, which its archive file does not have.
        SealedEventChanges,
        /// The slice of an event omits scans, new codes and transfers of tickets.
        SliceForgetsTicketRecords,
    }
    "upgrades" {
        /// The cluster version is raised to what the newest node supports instead of the oldest.
        VersionOfTheNewest,
        /// A new cluster is formed at the oldest version if a founder does not answer.
        InitWithoutAllFounders,
    }
}
