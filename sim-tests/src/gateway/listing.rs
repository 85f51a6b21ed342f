//! The provider's lists of payments and of failed refunds.

use ledger::payments::DisputeStatus;
use ledger::{Money, Timestamp};
use payments::model::RefundState;
use payments::{FailurePage, ListedPayment, PaymentPage, PaymentReading};

use super::{Entry, Provider};

const PAGE: usize = 40;

impl Entry {
    pub(super) fn reading(&self) -> PaymentReading {
        PaymentReading {
            disputes: self.listed().disputes,
            ..self.payment.reading()
        }
    }

    fn listed(&self) -> ListedPayment {
        let payment = &self.payment;
        let dispute = self.dispute().map(|it| match it.status {
            DisputeStatus::Bounced => payments::Dispute::bounce(&payment.id, ""),
            status => payments::Dispute {
                id: "dp_1".to_owned(),
                status,
                amount: Money(it.amount),
                reason: String::new(),
            },
        });
        let (captured, disputed) = match dispute.as_ref().map(|it| it.status) {
            Some(DisputeStatus::Bounced) => (0, 0),
            _ => (payment.unrefunded(), payment.disputed_amount),
        };
        ListedPayment {
            key: payment.key.clone(),
            order: payment.order.clone(),
            buyer: None,
            reference: payment.id.as_str().into(),
            state: payment.status,
            amount: Money(payment.amount),
            currency: "EUR".to_owned(),
            captured: Money(captured),
            refunded: Money(payment.refunded_amount),
            disputed: Money(disputed),
            disputes: Vec::from_iter(dispute),
            settlement: None,
            fee: None,
            created_at: Timestamp(0),
        }
    }
}

impl Provider {
    pub(super) fn failures(&self) -> FailurePage {
        let all = self.entries();
        let failed = all.iter().filter(|(_, entry)| {
            let mut refunds = entry.payment.refunds.iter();
            refunds.any(|it| it.status == RefundState::Failed)
        });
        FailurePage {
            payments: failed.map(|(id, _)| id.as_str().into()).collect(),
            next: None,
        }
    }

    /// The payments behind the reference `after`, of any age: a run is shorter than the periods that are asked for.
    pub(super) fn page(&self, after: Option<&str>) -> PaymentPage {
        let all = self.entries();
        let rest = all.iter().filter(|(it, _)| Some(it.as_str()) > after);
        let listed = rest.map(|(_, entry)| entry.listed());
        let payments: Vec<_> = listed.take(PAGE).collect();
        let next = payments.get(PAGE - 1).map(|last| last.reference.to_string());
        PaymentPage {
            payments,
            next,
            complete_until: None,
        }
    }
}
