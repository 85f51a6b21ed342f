use ledger::command::*;
use ledger::credit::{Account, Credit};
use ledger::exchanges::{CarriedLoss, TicketValue};
use ledger::mail::{MailReason, MailResult};
use ledger::office::OfficeWay;
use ledger::payments::{Claim, ClaimTry, Purpose, RefundError, RefundStatus, ReportedRefund};
use ledger::payments::{DisputeStatus, SuspensionCause};
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::reports::SourceVisits;
use ledger::scan::{Period, ScanAction};

use crate::{messages, numbers, oneof, patterns};

oneof! { Want = want::Kind in Want {
    Seats { section, seats },
    Standing { section, count },
    Best { sections, count, accessible },
}}

messages! {
    LegWant = LegWant { shard, want }
    QueuePass = Pass { index, until: until_ms, nobody_waits }
    OpenOrder = OpenOrder { order, event, buyer, pass, legs, instead_of, voucher, office, source }
    SourceVisits = SourceVisits { name, is_link, has_orders, visits, report }
    OfficeOrder = OfficeOrder { until: until_ms, types, complimentary }
    HoldLeg = HoldLeg { leg, event, buyer, want, until: until_ms, phase }
    MailResult = MailResult { order, reason, number, is_sent }
    RecordScans = RecordScans { event, door, re_entry, scans }
    Scan = Scan { id, ticket, revision, action, at: at_ms, is_offline, period }
    Period = Period { from: from_ms, until: until_ms }
    ImportedTicket = ImportedTicket { id, details, is_void }
    MoveTickets = MoveTickets { order, tickets, legs, price, types }
    ExchangeTickets = ExchangeTickets { from, tickets, value, order, event, legs, types, prices, clerk, way, pay_out, complimentary }
    TicketValue = TicketValue { event, buyer, currency, money, way, credit, is_test }
    TicketOffer = TicketOffer { to, until: until_ms }
    Resale = Resale { until: until_ms, kept_share }
    Credit = Credit { issuer, amount }
    Account = CreditAccount { buyer, issuer, currency }
    SplitOrder = SplitOrder { order, seats, places, part, buyer }
    ChangeBuyer = ChangeBuyer { order, from, new_order, to }
    OfficeRefund = OfficeRefund { order, clerk, request, scope, pay_out, frozen }
    PayOut = PayOut { order, clerk, request, amount, way }
    RecordDispute = RecordDispute { order, attempt, opened_s, id, status, amount, reason, earlier_reports, carried, transfer_clerk }
    RecordSuspension = RecordSuspension { order, id, cause, is_open, amount, reason, reported_at: reported_at_ms }
    RecordRefunds = RecordRefunds { order, payment, refunds, is_complete, may_void, carried }
    ReportedRefund = ReportedRefund { id, amount, status, repetitions, call, request, claim, failure, is_counted, at: at_ms }
    ClaimTry = ClaimTry { attempt, failures }
    Claim = RefundClaim { purpose, places, fee }
    RefundError = RefundError { reason, is_final }
    RefundCall = RefundCall { id, attempt, failures, paid }
    CarriedMoney = CarriedMoney { order, owed, held, credited, withdrawn, has_advance }
    CarriedLoss = CarriedLoss { charged_back, failed, refunded, voids_tickets, cancelled }
    CarryLoss = CarryLoss { order, earlier, loss, reason, carried }
}

patterns! {
    (ledger::BuyerId, u64): (buyer, code) = CodeJoin { buyer, code }
}

numbers! {
    PaymentStep { Authorize = 1, Capture = 2, Cancel = 3, Refund = 4 }
    MailReason { Tickets = 1, Change = 2, Refund = 3, Again = 4, RefundAndChange = 5, Resold = 6, BankTransfer = 7, Move = 8, RefundAndMove = 9 }
    OfficeWay { Cash = 1, Card = 2, Transfer = 3 }
    DisputeStatus { ChargedBack = 1, Won = 2, Bounced = 3 }
    SuspensionCause { CaptureFailed = 1, RefundFailed = 2, BankDebit = 3, Restore = 4, Exchange = 5 }
    RefundStatus { Unknown = 1, Pending = 2, Succeeded = 3, Failed = 4 }
    Purpose { Unstated = 1, Tickets = 2, Cancellation = 3, Goodwill = 4, Credit = 5, Fee = 6 }
}

oneof! { RefundScope = office_refund::Scope {
    Tickets { tickets, fee },
    Amount(amount),
    Credit(amount),
    WithdrawCredit(amount),
}}

oneof! { ScanAction = scan::Action {
    Entry {},
    Exit {},
    Undo(0),
}}

oneof! { MovedPrice = move_tickets::Price {
    Kept {},
    New { expected, method },
}}

oneof! { PaymentResult = payment_result::Kind in PaymentResult {
    Done(reference),
    Refused(reason),
    Unknown {},
    BuyerMustAct { reference, action },
    Accepted(reference),
}}

oneof! { Command = command::Kind in Command {
    InstallEvent(0),
    SetRules { event, version, rules },
    RemoveEvent(event),
    JoinQueue { event, buyers, mailboxes },
    JoinUnverified { event, joins, mailboxes },
    JoinWithCodes { event, joins, mailboxes },
    RecordBallotMails { event, won, lost },
    DecideLostDraw { event, published },
    RecordRollback { mark },
    OpenOrder(0),
    HoldLeg(0),
    RecordHeld { order, legs },
    CloseOrder { order, buyer, why },
    StartPayment { order, buyer, method, instrument, price },
    ResumePayment { order, buyer, proof },
    AbandonPayment { order, buyer },
    RecordPayment { order, step, attempt, opened_s, result },
    StartRefund { order },
    RefundTickets { order, tickets },
    RecordReturned { order, attempt, opened_s, total, failures, carried, report },
    RecordRefund { order, attempt, opened_s, failures, result },
    SettleRefunds(order),
    Deliver { from, first, messages },
    Acknowledge { to, through },
    Tick {},
    ExtendHolds {},
    ResetClock {},
    SetVersion(version),
    SetTicketTypes { order, buyer, types },
    SendTickets(order),
    RecordMails { results },
    DrawQueue { event, round, signature },
    RecordScans(0),
    RenewTicket { ticket, from },
    ImportTickets { event, tickets },
    UseVoucher { order, buyer, code },
    MoveTickets(0),
    ExchangeTickets(0),
    CarryLoss(0),
    OfferTicket { ticket, holder, offer },
    AcceptTicket { ticket, buyer },
    ReturnTickets { order, tickets, refund, credit, holder },
    ResellTicket { ticket, holder, resale },
    UseCredit { order, buyer, issuer, frozen },
    LowerPrice { order, from, to },
    DecideRefund { order, places },
    DecideDebt { order, is_paid },
    RefundExchange { order, new: new_order, amount, request },
    SendCredit { account, to },
    SplitOrder(0),
    GiveTickets { tickets, from, to },
    AcceptTickets { tickets, buyer },
    ChangeBuyer(0),
    ExtendOrder { order, until: until_ms },
    ShortenOrder { order, until: until_ms },
    HandOverOrder { order, successor },
    ChooseBankTransfer { order, buyer, price, until: until_ms },
    ReportCorrection(order),
    OfficeRefund(0),
    PayOut(0),
    CancelPayout { order, request },
    AbandonRefund { order, attempt, opened_s, failures, reason },
    RecordDispute(0),
    RecordSuspension(0),
    RecordRefunds(0),
    RecordRefundCall { order, call },
    ClaimCredit { order, amount },
    ReissueInvoices { order, recipient },
    SealEvent { event, seal, ignores_mail },
    UnsealEvent { event, seal },
    DropEvent { event, seal },
    RestoreEvent(0),
    RecordLatePayment { order, step, attempt, opened_s, result, drops },
    ClaimHomes { event, claims },
    CountVisits { event, sources },
    ExemptGroup { event, exemption, is_exempt },
    LinkMailbox { event, account, mailbox },
    Repair(0),
}}

oneof! { RepairStep = repair_step::Kind in RepairStep {
    Fence { peer, epoch, received },
    Deliver { from, number, message },
    Handle { from, received, message },
    Free { leg, generation },
    Reinstate { hold, generation },
    Resume { order, attempt, reference },
    ReturnPayment { order, opened_s, reference },
    EndOrder { order, is_sold },
    Refund { order, tickets, keeps_money },
    ClaimHomes { event, claims },
    Open(generation),
}}
