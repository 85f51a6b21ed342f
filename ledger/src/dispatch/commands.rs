//! The handler of each [`Command`].

use crate::command::Command;
use crate::ids::{OrderId, Timestamp};
use crate::outcome::{Outcome, Rejection};
use crate::payments::AttemptKey;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Passes a command to its handler. The command is refused first if the shard is being repaired, if its event is
    /// sealed for archiving, or if a transaction has locked its data. `stamped` is the time of the log entry, and
    /// `before` is the ledger's clock before that entry.
    #[rustfmt::skip] // one command a line
    pub(crate) fn decide(&mut self, command: &Command, stamped: Timestamp, before: Timestamp, now: Timestamp) -> Outcome {
        let key = |order: &OrderId, attempt: &u8| AttemptKey { order: *order, attempt: *attempt };
        self.check_open(command)?;
        self.check_seals(command)?;
        self.check_locks(command)?;
        match command {
            Command::InstallEvent(plan) => self.install_event(plan, now),
            Command::SetRules { event, version, rules } => self.set_rules(*event, *version, rules, now),
            Command::RemoveEvent { event } => self.remove_event(*event),
            Command::SealEvent { event, seal, ignores_mail } => self.seal_event(*event, *seal, *ignores_mail),
            Command::UnsealEvent { event, seal } => self.unseal_event(*event, *seal),
            Command::DropEvent { event, seal } => self.drop_event(*event, *seal),
            Command::RestoreEvent(piece) => self.restore_piece(piece),

            Command::JoinQueue { event, buyers, mailboxes } => self.join_queue(*event, buyers, mailboxes, now),
            Command::JoinUnverified { event, joins, mailboxes } => self.join_unverified(*event, joins, mailboxes, now),
            Command::JoinWithCodes { event, joins, mailboxes } => self.join_with_codes(*event, joins, mailboxes, now),
            Command::ExemptGroup { event, exemption, is_exempt } => self.exempt_group(*event, exemption, *is_exempt, now),
            Command::RecordBallotMails { event, won, lost } => self.record_ballot_mails(*event, won, lost),
            Command::DecideLostDraw { event, published } => self.decide_lost_draw(*event, *published, now),
            Command::RecordRollback { mark } => self.record_rollback(*mark, now),
            Command::DrawQueue { event, round, signature } => self.draw_queue(*event, *round, signature, now),

            Command::ClaimHomes { event, claims } => self.claim_homes(*event, claims),
            Command::LinkMailbox { event, account, mailbox } => self.link_mailbox(*event, *account, *mailbox),
            Command::OpenOrder(open) => self.open_order(open, now),
            Command::HoldLeg(hold) => self.hold_leg(hold, now),
            Command::RecordHeld { order, legs } => self.record_held(*order, legs, now),
            Command::CloseOrder { order, buyer, why } => self.close_order(*order, *buyer, *why, now),
            Command::SetTicketTypes { order, buyer, types } => self.set_ticket_types(*order, *buyer, types),
            Command::UseVoucher { order, buyer, code } => self.use_voucher(*order, *buyer, *code, now),
            Command::UseCredit { order, buyer, issuer, frozen } => self.use_credit(*order, *buyer, *issuer, *frozen),
            Command::LowerPrice { order, from, to } => self.lower_price(*order, *from, *to),
            Command::SendCredit { account, to } => self.send_credit(*account, *to),
            Command::SplitOrder(split) => self.split_order(split, now),
            Command::ChangeBuyer(change) => self.change_buyer(change, now),
            Command::ExtendOrder { order, until } => self.extend_reservation(*order, *until, now),
            Command::ShortenOrder { order, until } => self.shorten_reservation(*order, *until, now),
            Command::HandOverOrder { order, successor } => self.hand_over_reservation(*order, *successor, now),
            Command::ChooseBankTransfer { order, buyer, price, until } => self.choose_bank_transfer(*order, *buyer, *price, *until, now),
            Command::ReportCorrection { order } => self.report_correction(*order),
            Command::SendTickets { order } => self.send_tickets(*order),
            Command::RecordMails { results } => self.record_mails(results),

            Command::StartPayment { order, buyer, method, instrument, price } => self.start_payment(*order, *buyer, method, *instrument, *price, now),
            Command::ResumePayment { order, buyer, proof } => self.resume_payment(*order, *buyer, proof, now),
            Command::AbandonPayment { order, buyer } => self.abandon_payment(*order, *buyer, now),
            Command::RecordPayment { order, step, attempt, opened_s, result } => self.record_payment(key(order, attempt), *opened_s, *step, result, 0, now),
            Command::RecordLatePayment { .. } if self.version < version::ARCHIVE => Err(Rejection::VersionOld),
            Command::RecordLatePayment { order, step, attempt, opened_s, result, drops } => self.record_payment(key(order, attempt), *opened_s, *step, result, *drops, now),

            Command::StartRefund { order } => self.start_refund(*order, now),
            Command::RefundTickets { order, tickets } => self.refund_tickets(*order, tickets, now),
            Command::RecordReturned { order, attempt, opened_s, total, failures, carried, report: 0 } => self.record_returned(key(order, attempt), *opened_s, *total, *failures, carried, now),
            Command::RecordReturned { order, attempt, opened_s, total, failures, carried, report } => self.record_single_refund(key(order, attempt), *opened_s, crate::payments::RefundReport(*report), *total, *failures, carried),
            Command::RecordRefund { order, attempt, opened_s, failures, result } => self.record_refund(key(order, attempt), *opened_s, *failures, result, now),
            Command::SettleRefunds { order } => self.settle_refunds(*order, now),
            Command::AbandonRefund { order, attempt, opened_s, failures, reason } => self.abandon_refund(key(order, attempt), *opened_s, *failures, reason, now),
            Command::OfficeRefund(refund) => self.office_refund(refund),
            Command::PayOut(payout) => self.pay_out(payout, now),
            Command::CancelPayout { order, request } => self.cancel_payout(*order, *request, now),
            Command::RecordDispute(report) => self.record_dispute(report, now),
            Command::RecordSuspension(report) => self.record_suspension(report),
            Command::RecordRefunds(report) => self.record_refunds(report),
            Command::RecordRefundCall { order, call } => self.record_refund_call(*order, call),
            Command::ClaimCredit { order, amount } => self.claim_credit(*order, *amount),
            Command::RefundExchange { order, new, amount, request } => self.refund_exchange(*order, *new, *amount, *request),
            Command::DecideRefund { order, places } => self.decide_refund(*order, *places),
            Command::DecideDebt { order, is_paid } => self.decide_debt(*order, *is_paid, now),
            Command::CarryLoss(report) => self.carry_loss(report),
            Command::ReissueInvoices { order, recipient } => self.reissue_invoices(*order, *recipient),

            Command::RecordScans(scans) => self.record_scans(scans),
            Command::RenewTicket { ticket, from } => self.renew_ticket(*ticket, *from),
            Command::ImportTickets { event, tickets } => self.import_tickets(*event, tickets),
            Command::OfferTicket { ticket, holder, offer } => self.offer_ticket(*ticket, *holder, *offer, now),
            Command::AcceptTicket { ticket, buyer } => self.accept_ticket(*ticket, *buyer),
            Command::AcceptTickets { tickets, buyer } => self.accept_tickets(tickets, *buyer),
            Command::GiveTickets { tickets, from, to } => self.give_tickets(tickets, *from, *to),
            Command::ResellTicket { ticket, holder, resale } => self.resell_ticket(*ticket, *holder, *resale, now),
            Command::MoveTickets(moved) => self.move_tickets(moved, now),
            Command::ExchangeTickets(exchange) => self.exchange_tickets(exchange, now),
            Command::ReturnTickets { order, tickets, refund, credit, holder } => self.return_tickets(*order, tickets, *refund, *credit, *holder, now),
            Command::CountVisits { event, sources } => self.count_visits(*event, sources),

            Command::Deliver { from, first, messages } => self.deliver(*from, *first, messages, now),
            Command::Acknowledge { to, through } => self.outboxes.acknowledge(*to, *through),
            Command::Tick => self.tick(now),
            Command::ExtendHolds => self.extend_holds(before, now),
            Command::ResetClock => self.reset_clock(stamped),
            Command::SetVersion { version } => Ok(self.set_version(*version)),
            Command::Repair(step) => self.repair(step, now),
        }
    }
}
