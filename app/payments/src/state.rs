//! The states that a payment can have at the payment provider. This module also translates a state into the result of a
//! requested step, such as an authorization or a capture. No other module interprets these states.

use ledger::payments::AttemptState;
use ledger::payments::{ActionUrl, PaymentRef, PaymentResult, PaymentStep};
use serde::{Deserialize, Serialize};

use crate::GatewayAnswer;
use crate::refund_failure::PAYMENT_BOUNCED;

/// State of a payment at the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProviderState {
    /// The money is reserved.
    Authorized,
    /// The money has been taken.
    Captured,
    /// The authorization was released before a capture.
    Cancelled,
    /// Captured money was returned, or the payment has bounced.
    Refunded,
    /// The authorization was refused.
    Declined,
    /// The buyer has to confirm the payment before the money is reserved.
    AwaitingBuyer,
    /// The provider has not decided yet.
    Processing,
}

impl ProviderState {
    pub const ALL: [Self; 7] = [
        Self::Authorized,
        Self::Captured,
        Self::Cancelled,
        Self::Refunded,
        Self::Declined,
        Self::AwaitingBuyer,
        Self::Processing,
    ];

    /// The state's name in the provider's documents and webhooks.
    pub fn name(self) -> &'static str {
        match self {
            Self::Authorized => "authorized",
            Self::Captured => "captured",
            Self::Cancelled => "cancelled",
            Self::Refunded => "refunded",
            Self::Declined => "declined",
            Self::AwaitingBuyer => "awaiting_buyer",
            Self::Processing => "processing",
        }
    }

    /// The state with this name, as [`Self::name`] writes it; `None` for an unknown name.
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.name() == name)
    }
}

/// A payment as the provider describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProviderPayment {
    /// The provider's payment id.
    pub reference: PaymentRef,
    pub state: ProviderState,
    /// Where the buyer has to confirm the payment; only in the state [`ProviderState::AwaitingBuyer`].
    pub action: Option<ActionUrl>,
    /// The provider's reason for a bounce, which is a payment that failed after it had been accepted, such as a
    /// returned direct debit. It is set only in the state [`ProviderState::Refunded`].
    pub bounce: Option<String>,
}

impl ProviderPayment {
    pub fn new(reference: impl Into<PaymentRef>, state: ProviderState) -> Self {
        Self {
            reference: reference.into(),
            state,
            action: None,
            bounce: None,
        }
    }

    /// Returns the step that has led to the payment's state, and its result: for example, a successful capture for a
    /// captured payment. `None` while the payment is not decided.
    pub fn cause(&self) -> Option<(PaymentStep, PaymentResult)> {
        let done = || PaymentResult::Done {
            reference: self.reference.clone(),
        };
        Some(match self.state {
            ProviderState::Authorized => (PaymentStep::Authorize, done()),
            ProviderState::Captured => (PaymentStep::Capture, done()),
            ProviderState::Cancelled => (PaymentStep::Cancel, done()),
            ProviderState::Refunded => (PaymentStep::Refund, done()),
            ProviderState::Declined => (
                PaymentStep::Authorize,
                PaymentResult::Refused {
                    reason: "declined".to_owned(),
                },
            ),
            ProviderState::AwaitingBuyer | ProviderState::Processing => return None,
        })
    }

    /// Returns the payment step and result that the ledger should record for this payment's state, like
    /// [`Self::cause`]. `known` is the state of the payment attempt in the ledger.
    ///
    /// Some payment methods capture the money at once, while the ledger still waits for the authorization. This method
    /// then returns the authorization instead of the capture, because the ledger has to record the authorization first.
    pub fn cause_for(&self, known: Option<AttemptState>) -> Option<(PaymentStep, PaymentResult)> {
        use AttemptState::{Authorizing, AwaitingBuyer, Resuming};
        let (step, result) = self.cause()?;
        let is_early = step == PaymentStep::Capture && matches!(known, Some(Authorizing | AwaitingBuyer | Resuming));
        if is_early {
            Some((PaymentStep::Authorize, result))
        } else {
            Some((step, result))
        }
    }

    /// Derives the result of a payment step, such as a capture, from the payment's state at the provider. The provider
    /// must already have received the call for `step`. If the state does not show the step's result yet, the answer is
    /// `GatewayAnswer::Unknown`.
    pub(crate) fn answer_to(&self, step: PaymentStep) -> GatewayAnswer {
        self.result_of(step).unwrap_or(GatewayAnswer::Unknown)
    }

    /// Derives the result of the operation `step` (authorize, capture, cancel or refund) from the payment's state at
    /// the provider. Returns `None` if the operation has not been carried out yet and is still possible.
    pub fn result_of(&self, step: PaymentStep) -> Option<GatewayAnswer> {
        use ProviderState as State;
        let reference = self.reference.clone();
        let refused = |reason: &str| {
            Some(GatewayAnswer::Refused {
                reason: reason.to_owned(),
            })
        };
        match (step, self.state) {
            (PaymentStep::Refund, State::Refunded) if self.bounce.is_some() => refused(PAYMENT_BOUNCED),
            (PaymentStep::Authorize, State::Authorized | State::Captured)
            | (PaymentStep::Capture, State::Captured | State::Refunded)
            | (PaymentStep::Cancel, State::Cancelled | State::Declined | State::Refunded)
            | (PaymentStep::Refund, State::Refunded) => Some(GatewayAnswer::Done { reference }),
            (PaymentStep::Authorize, State::Declined) => refused("declined"),
            (PaymentStep::Authorize, State::Cancelled | State::Refunded) => refused("undone"),
            (PaymentStep::Authorize, State::Processing) => Some(GatewayAnswer::Accepted { reference }),
            (PaymentStep::Authorize, State::AwaitingBuyer) => Some(match &self.action {
                Some(url) => GatewayAnswer::BuyerMustAct {
                    reference,
                    url: url.clone(),
                },
                // Without a URL the buyer cannot confirm the payment, so it will be cancelled.
                None => GatewayAnswer::Unknown,
            }),
            (PaymentStep::Capture, State::Cancelled | State::Declined) => refused("not_capturable"),
            (PaymentStep::Cancel, State::Captured) => refused("captured"),
            (PaymentStep::Refund, State::Cancelled | State::Declined) => refused("not_captured"),
            // The provider was told to capture or refund only what it had reported as authorized or captured.
            (PaymentStep::Capture | PaymentStep::Refund, State::AwaitingBuyer | State::Processing) => {
                Some(GatewayAnswer::Unknown)
            }
            (PaymentStep::Capture | PaymentStep::Cancel | PaymentStep::Refund, State::Authorized)
            | (PaymentStep::Cancel, State::AwaitingBuyer | State::Processing)
            | (PaymentStep::Refund, State::Captured) => None,
        }
    }
}
