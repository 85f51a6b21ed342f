//! Chargebacks and bounces in settlement reports that the ledger lacks.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::payments::{Dispute as RecordedDispute, DisputeStatus};
use payments::{Dispute, DisputeNotice, PaymentOrigin, match_disputes};
use sale::orders::origin::{Loss, carried_money};
use sale::payment_notices::{current_dispute, recorded_dispute};

use super::{Returned, record};

impl Returned {
    /// The listed disputes with the ledger's ids, and without a bounce that is not final or is posted already.
    pub(super) async fn disputes(&self, context: &Context) -> Result<Vec<Dispute>, Problem> {
        let (payment, home) = (&self.payment, self.order.home());
        if payment.disputes.is_empty() {
            return Ok(Vec::new());
        }
        context.backend.catch_up(home, context.config.limits.deadline).await?;
        let now = context.backend.now();
        context.read(home, |ledger, _| {
            let mut recorded = ledger.disputes_of(self.order).to_vec();
            recorded.retain(|it| it.transfer_clerk.is_none());
            let mut disputes = match_disputes(&payment.reference, &payment.disputes, &recorded);
            if self.skips_bounce(ledger, now) {
                disputes.retain(|it| it.status != DisputeStatus::Bounced);
            }
            disputes
        })
    }

    async fn current_dispute(
        &self,
        context: &Context,
        listed: &Dispute,
        known: &RecordedDispute,
    ) -> Result<Dispute, Problem> {
        let notice = DisputeNotice {
            reference: self.listed_as.clone(),
            origin: Some(PaymentOrigin {
                order: self.payment.order.clone(),
                key: self.payment.key.clone(),
            }),
            dispute: listed.clone(),
        };
        let current = current_dispute(context, &notice, Some(known)).await;
        let current =
            current.map_err(|why| Problem::new(Code::NOT_READY, format!("a dispute cannot be read: {why}")))?;
        // The id of a bounce contains the account's name.
        let id = listed.id.clone();
        Ok(Dispute { id, ..current })
    }

    pub(super) async fn record_disputes(&self, context: &Context, disputes: &[&Dispute]) -> Result<(), Problem> {
        for &listed in disputes {
            let known = recorded_dispute(context, self.order, &listed.id).await?;
            if known.as_ref().is_some_and(|it| listed.is_recorded_as(it)) {
                continue;
            }
            // A notice of the provider may have recorded a newer status since the list was read.
            let (dispute, reports) = match known {
                Some(known) => (self.current_dispute(context, listed, &known).await?, known.reports),
                None => (listed.clone(), 0),
            };
            let opened_s = Some(self.attempt.opened_s);
            let carried = carried_money(context, self.order, Loss::Dispute).await?;
            let command = dispute.command(self.order, self.attempt.number, opened_s, reports, carried);
            record(context, self.order, command).await?;
        }
        Ok(())
    }
}
