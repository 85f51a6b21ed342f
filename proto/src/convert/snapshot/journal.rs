use ledger::after_sale::EarlierTerms;
use ledger::journal::{Account, Posting, PostingKind, VoidTime};
use ledger::office::Till;
use ledger::payments::{Dispute, Refund, RefundCall, RefundReport, Suspension};
use ledger::reports::SourceVisits;
use ledger::{EventId, OrderId};

use crate::{messages, numbers, oneof, patterns};

numbers! {
    PostingKind {
        Payment = 1,
        CreditSpent = 2,
        Refund = 3,
        ProviderRefund = 4,
        Fee = 5,
        CreditGranted = 6,
        FailedPayment = 7,
        Chargeback = 8,
        Debt = 9,
        Offset = 10,
        Payout = 11,
    }
}

oneof! { Account = saved_account::Kind in SavedAccount {
    Provider {},
    Till(0),
    PaidOtherwise {},
    PendingRefunds {},
    Owed {},
    Credit {},
    Sales {},
    Fees {},
    Chargebacks {},
    Exchanges {},
}}

messages! {
    Till = SavedTill { way, clerk }
    Posting = SavedPosting { at: at_ms, kind, is_reversal, debit, credit, amount, seats, by, request }
    Dispute = SavedDispute { id, status, amount, reason, at: at_ms, reports, transfer_clerk }
    Refund = SavedProviderRefund { id, amount, status, repetitions, claim, at: at_ms }
    Suspension = SavedSuspension { id, cause, is_open, amount, reason, reported_at: reported_at_ms, since: since_ms }
}

patterns! {
    (OrderId, Posting): (order, posting) = SavedOrderPosting { order, posting }
    (OrderId, Dispute): (order, dispute) = SavedOrderDispute { order, dispute }
    (OrderId, RefundReport): (order, RefundReport(report)) = SavedRefundReport { order, report }
    (OrderId, Suspension): (order, suspension) = SavedOrderSuspension { order, suspension }
    (OrderId, Refund): (order, refund) = SavedOrderRefund { order, refund }
    (OrderId, RefundCall): (order, call) = SavedRefundCall { order, call }
    (OrderId, VoidTime): (order, VoidTime { seats, at: at_ms }) = SavedVoidTime { order, seats, at_ms }
    (EventId, SourceVisits): (event, source) = SavedSourceVisits { event, source }
    (EventId, EarlierTerms): (event, EarlierTerms { until: until_ms, returns }) = SavedEarlierTerms {
        event, until_ms, returns,
    }
}
