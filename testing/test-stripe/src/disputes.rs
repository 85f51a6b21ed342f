//! Disputes (<https://docs.stripe.com/disputes/how-disputes-work>).

use serde_json::{Value, json};

use crate::endpoints::Request;
use crate::intents::page;
use crate::refusal::Refusal;
use crate::{Account, LIVE_MODE};

fn transaction(amount: i64, currency: &str) -> Value {
    json!({"object": "balance_transaction", "amount": amount, "currency": currency, "exchange_rate": null})
}

impl Account {
    /// All disputes as the API shows them, the oldest first.
    pub fn disputes(&self) -> &[Value] {
        &self.disputes
    }

    /// The buyer's bank takes a payment back, for a reason such as `fraudulent`.
    ///
    /// # Errors
    /// The money was not taken.
    pub fn dispute(&mut self, payment: &str, reason: &str) -> Result<(), String> {
        let at = self.position(payment).map_err(|refusal| refusal.message)?;
        let id = self.new_id("du");
        let intent = &mut self.intents[at];
        let charge = intent.charge.as_mut().filter(|charge| charge.amount_captured > 0);
        let charge = charge.ok_or("the payment was not captured")?;
        charge.is_disputed = true;
        let dispute = json!({
            "id": id, "object": "dispute", "amount": charge.amount_captured, "charge": charge.id, "created": self.now_s,
            "currency": intent.currency, "is_charge_refundable": false, "livemode": LIVE_MODE, "metadata": {},
            "payment_intent": intent.id, "reason": reason, "status": "needs_response",
            "balance_transactions": [transaction(-(charge.amount_captured as i64), &intent.currency)],
        });
        self.disputes.push(dispute.clone());
        self.report("charge.dispute.created", dispute.clone());
        self.report("charge.dispute.funds_withdrawn", dispute);
        Ok(())
    }

    /// The bank decides the latest dispute of a payment for the account.
    ///
    /// # Errors
    /// The payment has no dispute.
    pub fn win_dispute(&mut self, payment: &str) -> Result<(), String> {
        let dispute = self.disputes.iter_mut().rfind(|it| it["payment_intent"] == payment);
        let dispute = dispute.ok_or("the payment has no dispute")?;
        dispute["status"] = json!("won");
        let reinstated = transaction(
            dispute["amount"].as_i64().unwrap_or_default(),
            dispute["currency"].as_str().unwrap_or_default(),
        );
        let withdrawn = dispute["balance_transactions"][0].take();
        dispute["balance_transactions"] = json!([withdrawn, reinstated]);
        let dispute = dispute.clone();
        self.report("charge.dispute.closed", dispute.clone());
        self.report("charge.dispute.funds_reinstated", dispute);
        Ok(())
    }

    pub(crate) fn list_disputes(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let payment = request.form.get("payment_intent");
        let disputes = self.disputes.iter().rev();
        let disputes = disputes.filter(|it| payment.is_none_or(|id| it["payment_intent"] == id));
        let disputes = disputes.map(|it| {
            let id = it["id"].as_str().unwrap_or_default();
            (id, it["created"].as_u64().unwrap_or_default(), it.clone())
        });
        page("disputes", disputes.collect(), request.form)
    }
}
