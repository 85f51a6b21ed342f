//! The provider's list of payments.

use ledger::Timestamp;
use ledger::payments::DisputeStatus;
use payments::{ListedPayment, PaymentPage, ProviderState};

use super::{Payment, Provider};

const PAGE: usize = 40;

impl Payment {
    /// In minor units. A bounce is not a refund.
    pub(super) fn refunded(&self) -> u64 {
        match self.state == ProviderState::Refunded && !self.has_bounced() {
            true => self.price,
            false => self.price - self.amount,
        }
    }

    fn has_bounced(&self) -> bool {
        let status = self.dispute.map(|it| it.status);
        status == Some(DisputeStatus::Bounced)
    }

    fn listed(&self, reference: &str) -> ListedPayment {
        let dispute = self.dispute.map(|it| match it.status {
            DisputeStatus::Bounced => payments::Dispute::bounce(reference, ""),
            status => payments::Dispute {
                id: "dp_1".to_owned(),
                status,
                amount: it.amount,
                reason: String::new(),
            },
        });
        let is_captured = self.state == ProviderState::Captured && !self.has_bounced();
        ListedPayment {
            key: self.key.clone(),
            order: self.order.clone(),
            reference: reference.to_owned(),
            state: self.state,
            amount: self.price,
            currency: "EUR".to_owned(),
            captured: if is_captured { self.amount } else { 0 },
            refunded: self.refunded(),
            disputed: if is_captured { self.disputed() } else { 0 },
            disputes: Vec::from_iter(dispute),
            fee: None,
            created_at: Timestamp(0),
        }
    }
}

impl Provider {
    /// The payments behind the reference `after`, of any age: a run is shorter than the periods that are asked for.
    pub(super) fn page(&self, after: Option<&str>) -> PaymentPage {
        let all = self.payments();
        let rest = all.iter().filter(|(it, _)| Some(it.as_str()) > after);
        let listed = rest.map(|(reference, payment)| payment.listed(reference));
        let payments: Vec<_> = listed.take(PAGE).collect();
        let next = payments.get(PAGE - 1).map(|last| last.reference.clone());
        PaymentPage { payments, next }
    }
}
