//! Refunds, by Usher and in the dashboard (<https://docs.stripe.com/refunds>).

use serde_json::{Map, Value, json};

use crate::Account;
use crate::endpoints::Request;
use crate::intents::{page, unexpected_state};
use crate::methods::Behaviour;
use crate::refusal::Refusal;

#[derive(Clone, Debug, PartialEq)]
pub struct Refund {
    pub id: String,
    pub payment_intent: String,
    pub amount: u64,
    /// `succeeded`, `pending` or `failed`.
    pub status: &'static str,
    pub metadata: Map<String, Value>,
    charge: String,
    created: u64,
}

impl Account {
    /// All refunds, the oldest first.
    pub fn refunds(&self) -> &[Refund] {
        &self.refunds
    }

    pub(crate) fn create_refund(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let form = request.form;
        let payment = match (form.get("payment_intent"), form.get("charge")) {
            (Some(payment), None) => payment.to_owned(),
            (None, Some(charge)) => {
                let found = self.object(charge);
                let found = found.ok_or_else(|| Refusal::missing("charge", "charge", charge))?;
                found["payment_intent"].as_str().unwrap_or_default().to_owned()
            }
            _ => {
                let why = "One of the following params should be provided for this request: payment_intent or charge.";
                return Err(Refusal::new(400, why).about("payment_intent"));
            }
        };
        let amount = form.get("amount").and_then(|amount| amount.parse().ok());
        self.refund(&payment, amount, form.map("metadata"))
    }

    fn refund(&mut self, payment: &str, amount: Option<u64>, metadata: Map<String, Value>) -> Result<Value, Refusal> {
        let at = self
            .position(payment)
            .map_err(|refusal| refusal.about("payment_intent"))?;
        let intent = &self.intents[at];
        let Some(charge) = intent.charge.as_ref().filter(|charge| charge.amount_captured > 0) else {
            let object = self.intent_json(intent);
            return Err(unexpected_state(intent, object, "refunded"));
        };
        // `disputed` stays set after a dispute is won, but the money can be refunded again.
        let is_taken = |it: &Value| it["charge"] == *charge.id && it["status"] != "won";
        if self.disputes.iter().any(is_taken) {
            let why = "The charge has been charged back and cannot be refunded.";
            return Err(Refusal::invalid("charge_disputed", why));
        }
        if charge.left() == 0 {
            let why = format!("Charge {} has already been refunded.", charge.id);
            return Err(Refusal::invalid("charge_already_refunded", why));
        }
        let amount = amount.unwrap_or(charge.left());
        if amount == 0 || amount > charge.left() {
            let why = format!(
                "Refund amount ({amount}) is greater than unrefunded amount ({}).",
                charge.left()
            );
            return Err(Refusal::new(400, why).about("amount"));
        }
        let behaviour = intent.method.as_ref().map(|method| method.behaviour);
        let refund = Refund {
            id: String::new(),
            payment_intent: intent.id.clone(),
            amount,
            status: match behaviour {
                Some(Behaviour::RefundsArePending) => "pending",
                _ => "succeeded",
            },
            metadata,
            charge: charge.id.clone(),
            created: self.now_s,
        };
        let id = self.new_id("re");
        let refund = Refund { id, ..refund };
        let charge = self.intents[at].charge.as_mut().expect("it is captured");
        charge.amount_refunded += amount;
        let object = refund_json(&refund, &self.intents[at].currency);
        self.refunds.push(refund);
        self.report("refund.created", object.clone());
        // Also if only a part is refunded.
        self.report_charge("charge.refunded", at);
        Ok(object)
    }

    /// Somebody refunds a payment in Stripe's dashboard. `None`: all that is left.
    ///
    /// # Errors
    /// Stripe refuses it.
    pub fn refund_in_dashboard(&mut self, payment: &str, amount: Option<u64>) -> Result<(), String> {
        let refunded = self.refund(payment, amount, Map::new());
        refunded.map(drop).map_err(|refusal| refusal.message)
    }

    /// Banks have answered: refunds of [`Behaviour::RefundsFail`] have failed, all others have succeeded.
    pub fn settle_refunds(&mut self) {
        for at in 0..self.refunds.len() {
            let paid = self.position(&self.refunds[at].payment_intent);
            let paid = paid.expect("payments are not deleted");
            let method = self.intents[paid].method.as_ref();
            let fails = method.is_some_and(|method| method.behaviour == Behaviour::RefundsFail);
            self.settle_refund(at, fails);
        }
    }

    /// A bank has answered about the refund at this position of [`Self::refunds`]. One that has failed stays failed.
    ///
    /// # Panics
    /// There is no such refund.
    pub fn settle_refund(&mut self, at: usize, fails: bool) {
        let refund = &self.refunds[at];
        let paid = self.position(&refund.payment_intent);
        let paid = paid.expect("payments are not deleted");
        let status = if fails { "failed" } else { "succeeded" };
        if refund.status == status || refund.status == "failed" {
            return;
        }
        let amount = refund.amount;
        self.refunds[at].status = status;
        if fails && !self.failed_refunds_count {
            let charge = self.intents[paid].charge.as_mut().expect("it is captured");
            charge.amount_refunded -= amount;
        }
        let object = refund_json(&self.refunds[at], &self.intents[paid].currency);
        if fails {
            self.report("refund.failed", object.clone());
        }
        self.report("refund.updated", object);
    }

    pub(crate) fn retrieve_refund(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let mut refunds = self.refunds.iter();
        let found = refunds.find(|refund| refund.id == request.id);
        let found = found.ok_or_else(|| Refusal::missing("refund", "refund", request.id))?;
        Ok(refund_json(found, &self.intent(&found.payment_intent)?.currency))
    }

    pub(crate) fn list_refunds(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let (payment, charge) = (request.form.get("payment_intent"), request.form.get("charge"));
        let refunds = self.refunds.iter().rev().filter(|refund| {
            payment.is_none_or(|id| refund.payment_intent == id) && charge.is_none_or(|id| refund.charge == id)
        });
        let refunds = refunds.map(|refund| {
            let currency = &self.intent(&refund.payment_intent)?.currency;
            Ok((refund.id.as_str(), refund.created, refund_json(refund, currency)))
        });
        page("refunds", refunds.collect::<Result<_, Refusal>>()?, request.form)
    }
}

fn refund_json(refund: &Refund, currency: &str) -> Value {
    let mut object = json!({
        "id": refund.id, "object": "refund", "amount": refund.amount, "balance_transaction": null,
        "charge": refund.charge, "created": refund.created, "currency": currency, "metadata": refund.metadata,
        "payment_intent": refund.payment_intent, "reason": null, "receipt_number": null, "status": refund.status,
    });
    if refund.status == "failed" {
        object["failure_reason"] = json!("expired_or_canceled_card");
    }
    object
}
