//! The events, orders, legs and tickets that a command or a message can change.

use crate::command::Command;
use crate::ids::*;
use crate::messages::Message;
use crate::state::Ledger;
use crate::step::Step;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Subject {
    Event(EventId),
    Order(OrderId),
    /// The command or message can change this leg, and the order to which the leg belongs.
    Leg(LegKey),
    Ticket(TicketId),
}

impl Subject {
    /// The events, orders, legs and tickets that a command can change. The `match` has no default arm, so that the
    /// compiler reports a new command that is missing here.
    pub(crate) fn of_command(command: &Command) -> Vec<Self> {
        match command {
            Command::InstallEvent(plan) => vec![Self::Event(plan.event)],
            Command::SetRules { event, .. }
            | Command::RemoveEvent { event }
            | Command::JoinQueue { event, .. }
            | Command::JoinUnverified { event, .. }
            | Command::JoinWithCodes { event, .. }
            | Command::RecordBallotMails { event, .. }
            | Command::DecideLostDraw { event, .. }
            | Command::ExemptGroup { event, .. }
            | Command::ClaimHomes { event, .. }
            | Command::LinkMailbox { event, .. }
            | Command::CountVisits { event, .. }
            | Command::DrawQueue { event, .. }
            | Command::ImportTickets { event, .. } => vec![Self::Event(*event)],
            Command::RecordScans(scans) => vec![Self::Event(scans.event)],
            Command::OpenOrder(open) => {
                let earlier = open.instead_of.map(Self::Order);
                std::iter::once(Self::Event(open.event)).chain(earlier).collect()
            }
            Command::HoldLeg(hold) => vec![Self::Event(hold.event), Self::Leg(hold.leg)],

            Command::RecordHeld { order, .. }
            | Command::CloseOrder { order, .. }
            | Command::SetTicketTypes { order, .. }
            | Command::UseVoucher { order, .. }
            | Command::UseCredit { order, .. }
            | Command::SendTickets { order }
            | Command::StartPayment { order, .. }
            | Command::ResumePayment { order, .. }
            | Command::AbandonPayment { order, .. }
            | Command::RecordPayment { order, .. }
            | Command::RecordLatePayment { order, .. }
            | Command::StartRefund { order }
            | Command::RefundTickets { order, .. }
            | Command::ReturnTickets { order, .. }
            | Command::RecordReturned { order, .. }
            | Command::RecordRefund { order, .. }
            | Command::RecordRefundCall { order, .. }
            | Command::ClaimCredit { order, .. }
            | Command::LowerPrice { order, .. }
            | Command::CancelPayout { order, .. }
            | Command::RefundExchange { order, .. }
            | Command::AbandonRefund { order, .. }
            | Command::DecideRefund { order, .. }
            | Command::DecideDebt { order, .. }
            | Command::SettleRefunds { order }
            | Command::ReissueInvoices { order, .. } => vec![Self::Order(*order)],
            Command::SplitOrder(split) => vec![Self::Order(split.order)],
            Command::ChangeBuyer(change) => vec![Self::Order(change.order)],
            Command::ExtendOrder { order, .. }
            | Command::ShortenOrder { order, .. }
            | Command::ChooseBankTransfer { order, .. }
            | Command::HandOverOrder { order, .. }
            | Command::ReportCorrection { order } => vec![Self::Order(*order)],
            Command::MoveTickets(moved) => vec![Self::Order(moved.order)],
Command::ExchangeTickets(exchange) => {
let tickets = exchange.tickets.iter().copied().map(Self::Ticket);
tickets.chain([Self::Order(exchange.from), Self::Event(exchange.event)]).collect() }
            Command::OfficeRefund(refund) => vec![Self::Order(refund.order)],
            Command::PayOut(payout) => vec![Self::Order(payout.order)],
            Command::RecordRefunds(report) => vec![Self::Order(report.order)],
            Command::RecordDispute(report) => vec![Self::Order(report.order)],
            Command::RecordSuspension(report) => vec![Self::Order(report.order)],
            Command::CarryLoss(report) => vec![Self::Order(report.order)],

            Command::RenewTicket { ticket, .. }
            | Command::OfferTicket { ticket, .. }
            | Command::AcceptTicket { ticket, .. }
            | Command::ResellTicket { ticket, .. } => vec![Self::Ticket(*ticket)],
            Command::AcceptTickets { tickets, .. } | Command::GiveTickets { tickets, .. } => {
                tickets.iter().copied().map(Self::Ticket).collect()
            }

            // These skip sealed events themselves, so that other events do not wait.
            Command::RecordMails { .. }
            | Command::ResetClock
            | Command::RecordRollback { .. }
            // Sealed events have no entries in the due index, no holds and no paused refunds.
            | Command::Tick
            | Command::ExtendHolds
            // Each message or step breaks the seal of its own subject.
            | Command::Deliver { .. }
            | Command::Repair(_)
            // These change no slice. Raising the version leaves sealed events as they are.
            | Command::Acknowledge { .. }
            | Command::SendCredit { .. }
            | Command::SetVersion { .. }
            // These are decided by the event's mark.
            | Command::SealEvent { .. }
            | Command::UnsealEvent { .. }
            | Command::DropEvent { .. }
            | Command::RestoreEvent(_) => Vec::new(),
        }
    }

    /// The event, order, leg or ticket that a message can change; `None` if the message concerns no event.
    pub(crate) fn of_message(message: &Message) -> Option<Self> {
        Some(match message {
            Message::Hold(hold) => Self::Event(hold.event),
            Message::Stock { event, .. } | Message::ReportStock { event } | Message::Count { event, .. } => {
                Self::Event(*event)
            }
            Message::EndListing { ticket } => Self::Ticket(*ticket),
            Message::Prepare { step, .. } => return Self::of_step(step),
            Message::LegHeld { order, held } => Self::Leg(LegKey {
                order: *order,
                leg: held.leg,
            }),
            Message::LegRefused { leg, .. }
            | Message::Pin { leg, .. }
            | Message::LegPinned { leg }
            | Message::LegListed { leg }
            | Message::PinRefused { leg }
            | Message::Unpin { leg, .. }
            | Message::Sell { leg }
            | Message::LegSold { leg, .. }
            | Message::Release { leg }
            | Message::Extend { leg, .. }
            | Message::ReturnSeats { leg, .. } => Self::Leg(*leg),
            // These two have an effect only in a shard with an open transaction, which cannot be sealed.
            Message::Prepared { .. } | Message::Finish { .. } => return None,
            Message::Credit { .. } => return None,
        })
    }

    pub(super) fn of_step(step: &Step) -> Option<Self> {
        Some(match step {
            Step::Hold { hold, .. } | Step::Sell { hold, .. } => Self::Event(hold.event),
            Step::Regroup { to, .. } => Self::Event(to.first()?.event),
            Step::Quota { event, .. } => Self::Event(*event),
            Step::Tickets { tickets, .. } => Self::Ticket(*tickets.first()?),
            Step::BuyListed { leg } => Self::Leg(*leg),
            Step::List { order, .. } => Self::Order(*order),
            Step::TradeIn(exchange) => Self::Order(exchange.from),
            Step::Refund { refunds } => Self::Order(refunds.first()?.order),
        })
    }
}

impl Ledger {
    /// The event to which an order, leg or ticket belongs, and with which it is archived.
    pub(crate) fn event_of(&self, subject: Subject) -> Option<EventId> {
        let of_order = |id| self.order(id).map(|order| order.event);
        match subject {
            Subject::Event(event) => Some(event),
            Subject::Order(id) => of_order(id),
            Subject::Leg(leg) => of_order(leg.order).or_else(|| Some(self.seats.leg(leg)?.event)),
            Subject::Ticket(id) => Some(self.tickets().get(id)?.section.event),
        }
    }

    /// The event of an order, also of a closed one.
    pub(super) fn event_of_any_order(&self, id: OrderId) -> Option<EventId> {
        let open = self.order(id).map(|order| order.event);
        open.or_else(|| Some(self.closed.get(id)?.event))
    }
}
