//! The state machine of one payment attempt, driven by the answers of the payment provider.
//!
//! Answers arrive in any order and any number of times (a reply, a webhook, the same webhook again). The
//! attempt's state decides about each of them; an answer without any effect or meaning is *stale*. The
//! attempt does not change its order: it returns an [`OrderEffect`].

use probes::planted;

use super::kind::PaymentKind;
use super::rare_fields::RareFields;
use super::reference::PaymentRef;
use super::till::{OfficeWay, Till, exchanged_method};
use super::{PaymentResult, PaymentStep};
use crate::Money;
use crate::ids::{OrderId, Timestamp};
use crate::orders::OpenedAt;
use crate::version;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AttemptKey {
    pub order: OrderId,
    /// Number of the attempt in its order; see [`Attempt::number`].
    pub attempt: u8,
}

impl AttemptKey {
    pub fn kind(self) -> PaymentKind {
        PaymentKind::of(self.attempt)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    /// Number of the attempt in its order, from 1. It also encodes the [`PaymentKind`].
    pub number: u8,
    /// The amount of the payment. It shrinks when a part is split off: a refund of 30 from a payment of 100 leaves 70
    /// here.
    pub amount: Money,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
    pub rare: RareFields,
    /// The provider's id of the payment; empty until it is known.
    pub reference: PaymentRef,
    pub state: AttemptState,
    /// Whether an earlier try of the pending call to the provider had an unknown outcome, for example after a time-out.
    pub unknown: bool,
    /// Whether the provider ever confirmed a capture.
    pub captured: bool,
    /// When the attempt entered its present state. Pending calls to the payment provider are sorted by this time, and
    /// the oldest is made first.
    pub since: Timestamp,
    pub opened_s: OpenedAt,
}

/// The state of a payment attempt. Some states require the payment worker to make a call to the provider. The comments
/// of those variants name that call after the word "Pending".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AttemptState {
    /// The provider has to authorize the payment. Pending: authorize.
    Authorizing,
    /// The authorization certainly failed.
    Declined,
    /// The authorization has to be released. Pending: cancel.
    Cancelling,
    Cancelled,
    /// The order is committed, and the provider has to take the authorized money. Pending: capture.
    Capturing,
    Captured,
    /// The money has to be returned to the buyer, and the refund call to the payment provider is pending.
    Refunding,
    Refunded,
    /// The provider has refused both to cancel and to refund the payment, so there is no money to return.
    Settled,
    /// The buyer has to act before the payment is authorized, for example confirm it with their bank.
    AwaitingBuyer,
    /// The authorization continues after the buyer was asked to confirm the payment. The worker has to call authorize
    /// again, with the data that the buyer's browser brought back from the bank. That data is stored in
    /// [`RareFields::method`].
    Resuming,
    /// The provider has accepted the refund and carries it out later. The worker asks for its outcome after a pause.
    RefundAccepted,
    /// The refund has failed. It begins again after a pause, or when the organizer asks for it.
    RefundFailed,
    /// The money has left the order without a refund by the provider. For example, the organizer has paid it out after
    /// a failed refund, or an exchange has used it to pay for another order.
    ReturnedOtherwise,
    /// Money of returned tickets that the organizer retains, as a fee or in exchange for credit. It is not refunded.
    /// Example: a ticket of 50 is returned with a fee of 5, so a part of 5 has this state.
    Kept,
    /// The money is owed to the buyer until a clerk pays it out. It was paid at the box office, or the provider cannot
    /// refund it.
    Owed,
    /// The buyer's bank has taken this part of the payment back, so it cannot be refunded.
    ChargedBack,
    /// The refund waits while the order is suspended, for example until the provider has repeated a failed capture. No
    /// call to the provider is pending.
    RefundSuspended,
}

impl AttemptState {
    /// The states in which money is due to the buyer, but the provider is not currently refunding it. If the buyer gets
    /// money through a chargeback or a refund in the provider's dashboard, that amount first settles the money in these
    /// states.
    ///
    /// Example: an order has a failed refund of 30, and then a chargeback of 50. The chargeback settles the 30, and
    /// only the other 20 are taken from the order's remaining payment.
    pub(super) const UNPAID: [Self; 3] = [Self::Owed, Self::RefundFailed, Self::RefundSuspended];
}

/// The effect of a provider's answer on the order of the payment attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OrderEffect {
    None,
    Authorized,
    Declined,
    /// The outcome of the authorization is unknown.
    InDoubt,
    /// The payment is authorized only after the buyer has acted.
    BuyerMustAct,
    /// The provider has received the request to authorize the payment, and will report later whether it has succeeded.
    Accepted,
    Cancelled,
    /// The authorization could not be cancelled, so it may have succeeded.
    CancelRefused,
    Captured,
    CaptureRefused,
    Refunded,
}

impl Attempt {
    pub fn kind(&self) -> PaymentKind {
        PaymentKind::of(self.number)
    }

    /// The box office's till that has taken the money. `None` if the provider has taken it, or if it came from an
    /// exchange of tickets.
    pub fn till(&self) -> Option<Till> {
        Till::parse(&self.reference)
    }

    /// Whether the payment provider has taken the money for this order.
    pub fn is_online(&self) -> bool {
        self.till().is_none() && exchanged_method(&self.reference).is_none()
    }

    /// The payment method with which the box office took the money, also if an exchange has since moved that money to
    /// this order. `None` for online payments.
    pub(crate) fn office_way(&self) -> Option<OfficeWay> {
        match exchanged_method(&self.reference) {
            Some(name) => OfficeWay::parse(name),
            None => self.till().map(|till| till.way),
        }
    }

    /// The state in which a refund of this payment begins.
    ///
    /// The provider cannot refund a payment that was not made online, such as cash at a till. From cluster version 5
    /// on, such a refund begins as `Owed`, so a clerk has to pay the money out. Every other refund begins in the state
    /// `online`, which the caller gets from [`Ledger::new_refund_call`](crate::Ledger::new_refund_call).
    pub(crate) fn refund_state(&self, version: u16, online: AttemptState) -> AttemptState {
        if version >= version::JOURNAL && !self.is_online() && !planted!(DebtBookedAsPaid) {
            AttemptState::Owed
        } else {
            online
        }
    }

    /// Whether the refund of this money has begun, or is complete.
    pub(crate) fn is_returned(&self) -> bool {
        match self.state {
            AttemptState::Refunding
            | AttemptState::Refunded
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::RefundSuspended
            | AttemptState::ReturnedOtherwise
            | AttemptState::Owed => true,
            AttemptState::Authorizing
            | AttemptState::Declined
            | AttemptState::Cancelling
            | AttemptState::Cancelled
            | AttemptState::Capturing
            | AttemptState::Captured
            | AttemptState::Settled
            | AttemptState::AwaitingBuyer
            | AttemptState::Resuming
            | AttemptState::Kept
            | AttemptState::ChargedBack => false,
        }
    }

    /// Whether the refund has failed, and the buyer has not received the money since.
    pub(crate) fn is_stuck(&self) -> bool {
        let is_over = matches!(self.state, AttemptState::Refunded | AttemptState::ReturnedOtherwise);
        self.is_returned() && !is_over && self.refund_failures() > 0
    }

    /// The call to the provider that is pending.
    pub(crate) fn pending_step(&self) -> Option<PaymentStep> {
        match self.state {
            AttemptState::Authorizing | AttemptState::Resuming => Some(PaymentStep::Authorize),
            AttemptState::Cancelling => Some(PaymentStep::Cancel),
            AttemptState::Capturing => Some(PaymentStep::Capture),
            AttemptState::Refunding => Some(PaymentStep::Refund),
            AttemptState::Declined
            | AttemptState::Cancelled
            | AttemptState::Captured
            | AttemptState::Refunded
            | AttemptState::Settled
            | AttemptState::AwaitingBuyer
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::RefundSuspended
            | AttemptState::ReturnedOtherwise
            | AttemptState::Kept
            | AttemptState::Owed
            | AttemptState::ChargedBack => None,
        }
    }

    /// Whether the provider may still authorize this payment: no successful authorization is recorded, and the attempt
    /// has not ended.
    pub(super) fn awaits_authorization(&self) -> bool {
        use AttemptState::{Authorizing, AwaitingBuyer, Cancelling, Resuming};
        matches!(self.state, Authorizing | AwaitingBuyer | Resuming)
            || self.state == Cancelling && !self.reference.has_payment_id()
    }

    /// Whether the refund is paused: the provider has accepted it for later, or it has failed. No call is pending
    /// meanwhile.
    pub(super) fn is_paused(&self) -> bool {
        matches!(self.state, AttemptState::RefundAccepted | AttemptState::RefundFailed)
    }

    /// How often the refund has failed.
    pub(crate) fn refund_failures(&self) -> u8 {
        self.rare.refund().map_or(0, |refund| refund.failures)
    }

    pub(super) fn is_being_refunded(&self) -> bool {
        self.state == AttemptState::Refunding
    }

    /// Whether a clerk has paid this claim from a till or by bank transfer.
    pub(super) fn is_paid_by_hand(&self) -> bool {
        let payer = self.rare.refund().and_then(|it| it.paid_by);
        payer.is_some_and(|it| it.till().is_some())
    }

    pub fn has_refund_failed(&self) -> bool {
        self.state == AttemptState::RefundFailed
    }

    /// The time at which the provider is next called about this refund: to retry it if it has failed, or to ask for its
    /// outcome if it was accepted for later. `None` in all other states.
    pub(crate) fn refund_due(&self) -> Option<Timestamp> {
        let details = self.rare.refund().filter(|_| self.is_paused());
        details.map(|details| details.next)
    }

    /// Whether `result` is a successful authorization or capture that this attempt has already recorded. It is `false`
    /// for all other answers, such as refusals, and late authorizations of an order that has ended.
    pub(super) fn is_recorded(&self, step: PaymentStep, result: &PaymentResult) -> bool {
        let PaymentResult::Done { reference } = result else {
            return false;
        };
        match step {
            // Only a recorded authorization leads to these two states.
            PaymentStep::Authorize => {
                *reference == self.reference && matches!(self.state, AttemptState::Capturing | AttemptState::Captured)
            }
            PaymentStep::Capture => self.captured && self.may_have(reference),
            PaymentStep::Cancel | PaymentStep::Refund => false,
        }
    }

    pub(crate) fn enter(&mut self, state: AttemptState, now: Timestamp) {
        self.state = state;
        self.unknown = false;
        self.since = now;
    }

    /// Applies the provider's answer to this attempt, and returns its effect on the order; `None` if the answer is
    /// stale and changed nothing. `live` is `true` if the order is not closed and awaits this attempt.
    pub(super) fn apply_answer(
        &mut self,
        step: PaymentStep,
        result: &PaymentResult,
        live: bool,
        now: Timestamp,
    ) -> Option<OrderEffect> {
        let effect = match result {
            PaymentResult::Done { .. } => self.apply_done(step, live, now)?,
            PaymentResult::Refused { .. } => self.apply_refused(step, live, now)?,
            PaymentResult::BuyerMustAct { .. } => self.apply_buyer_must_act(step, now)?,
            PaymentResult::Accepted { .. } => self.apply_accepted(step, now)?,
            PaymentResult::Unknown if step == PaymentStep::Authorize && planted!(UnknownIsDeclined) => {
                self.apply_refused(step, live, now)?
            }
            PaymentResult::Unknown => self.apply_unknown(step)?,
        };
        // No provider has stated a provisional id below cluster version 6.
        if let Some(reference) = result.reference()
            && (self.reference.is_empty() || !self.reference.has_payment_id() && reference.has_payment_id())
        {
            self.reference = reference.clone();
        }
        if self.captured {
            self.rare.set_method("");
        }
        Some(effect)
    }

    fn apply_done(&mut self, step: PaymentStep, live: bool, now: Timestamp) -> Option<OrderEffect> {
        use AttemptState as State;
        match (step, self.state) {
            (PaymentStep::Authorize, State::Authorizing | State::Resuming | State::AwaitingBuyer) => {
                self.enter(State::Capturing, now);
                Some(OrderEffect::Authorized)
            }
            // A cancellation is in progress. Only its answer shows which of the two came first.
            (PaymentStep::Authorize, State::Cancelling) => Some(OrderEffect::None),
            // A late success for an ended order is cancelled.
            (PaymentStep::Authorize, State::Declined | State::Cancelled | State::Settled) => {
                probes::reached(probes::Mark::LateAuthorizationUndone);
                self.enter(State::Cancelling, now);
                Some(OrderEffect::None)
            }
            (PaymentStep::Authorize, _) => {
                probes::reached(probes::Mark::AuthorizedAgain);
                Some(OrderEffect::None)
            }

            (PaymentStep::Capture, State::Capturing) => {
                self.captured = true;
                self.enter(State::Captured, now);
                Some(OrderEffect::Captured)
            }
            // Captured although the capture was refused first, or although the order has ended: refund.
            (PaymentStep::Capture, State::Declined | State::Cancelling | State::Cancelled | State::Settled)
                if !live =>
            {
                self.captured = true;
                self.enter(State::Refunding, now);
                Some(OrderEffect::None)
            }
            (
                PaymentStep::Capture,
                State::Captured
                | State::Refunding
                | State::Refunded
                | State::RefundAccepted
                | State::RefundFailed
                | State::RefundSuspended
                | State::ReturnedOtherwise,
            ) => {
                self.captured = true;
                Some(OrderEffect::None)
            }

            (PaymentStep::Cancel, State::Cancelling) => {
                self.enter(State::Cancelled, now);
                Some(if live {
                    OrderEffect::Cancelled
                } else {
                    OrderEffect::None
                })
            }
            (PaymentStep::Cancel, State::Cancelled) => Some(OrderEffect::None),
            // The provider gave up waiting for the buyer.
            (PaymentStep::Cancel, State::AwaitingBuyer | State::Resuming) => {
                self.enter(State::Declined, now);
                Some(OrderEffect::Declined)
            }

            (PaymentStep::Refund, State::Refunding | State::RefundAccepted) => {
                self.enter(State::Refunded, now);
                Some(OrderEffect::Refunded)
            }
            (PaymentStep::Refund, State::Refunded) => Some(OrderEffect::None),
            (PaymentStep::Capture | PaymentStep::Cancel | PaymentStep::Refund, _) => None,
        }
    }

    fn apply_refused(&mut self, step: PaymentStep, live: bool, now: Timestamp) -> Option<OrderEffect> {
        use AttemptState as State;
        match (step, self.state) {
            (PaymentStep::Authorize, State::Authorizing | State::Resuming | State::AwaitingBuyer) => {
                self.enter(State::Declined, now);
                Some(OrderEffect::Declined)
            }
            // There is nothing to cancel, unless a success was recorded before.
            (PaymentStep::Authorize, State::Cancelling) if live && self.reference.is_empty() => {
                self.enter(State::Declined, now);
                Some(OrderEffect::Cancelled)
            }
            (PaymentStep::Authorize, State::Declined) => Some(OrderEffect::None),

            (PaymentStep::Capture, State::Capturing) => {
                // The authorization may still exist, so it is cancelled.
                self.enter(State::Cancelling, now);
                Some(OrderEffect::CaptureRefused)
            }

            (PaymentStep::Cancel, State::Cancelling) if live => {
                // The authorization may have succeeded, so its outcome is looked up again.
                self.enter(State::Authorizing, now);
                self.unknown = true;
                Some(OrderEffect::CancelRefused)
            }
            (PaymentStep::Cancel, State::Cancelling) => {
                self.enter(State::Refunding, now);
                Some(OrderEffect::None)
            }

            // A captured payment stays due for a refund, whatever the provider answers now.
            (PaymentStep::Refund, State::Refunding) if self.captured => {
                self.unknown = true;
                Some(OrderEffect::None)
            }
            (PaymentStep::Refund, State::Refunding) => {
                self.enter(State::Settled, now);
                Some(OrderEffect::None)
            }
            (_, _) => None,
        }
    }

    fn apply_buyer_must_act(&mut self, step: PaymentStep, now: Timestamp) -> Option<OrderEffect> {
        use AttemptState as State;
        match (step, self.state) {
            (PaymentStep::Authorize, State::Authorizing | State::Resuming) => {
                self.enter(State::AwaitingBuyer, now);
                Some(OrderEffect::BuyerMustAct)
            }
            (PaymentStep::Authorize, State::AwaitingBuyer | State::Cancelling) => Some(OrderEffect::None),
            // The buyer could still confirm a payment whose order has ended.
            (PaymentStep::Authorize, State::Cancelled | State::Settled) => {
                self.enter(State::Cancelling, now);
                Some(OrderEffect::None)
            }
            (_, _) => None,
        }
    }

    fn apply_accepted(&mut self, step: PaymentStep, now: Timestamp) -> Option<OrderEffect> {
        if step == PaymentStep::Authorize && self.state == AttemptState::AwaitingBuyer {
            self.enter(AttemptState::Authorizing, now);
        }
        if self.pending_step() != Some(step) {
            return None;
        }
        probes::reached(probes::Mark::AnswerAccepted);
        self.unknown = true;
        Some(match step {
            PaymentStep::Authorize => OrderEffect::Accepted,
            PaymentStep::Capture | PaymentStep::Cancel | PaymentStep::Refund => OrderEffect::None,
        })
    }

    fn apply_unknown(&mut self, step: PaymentStep) -> Option<OrderEffect> {
        if self.pending_step() != Some(step) {
            return None;
        }
        probes::reached(probes::Mark::AnswerUnknown);
        self.unknown = true;
        Some(if step == PaymentStep::Authorize {
            OrderEffect::InDoubt
        } else {
            OrderEffect::None
        })
    }
}
