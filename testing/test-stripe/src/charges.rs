//! Charges, which are attempts to take money, and what Stripe keeps of them.

use serde_json::{Value, json};

use crate::endpoints::Request;
use crate::refusal::Refusal;
use crate::{Account, Intent, LIVE_MODE};

/// Stripe's fee: 1.5 % and 25 cents, in the currency of the account.
const FEE_PER_MILLE: u64 = 15;
const FEE_FIXED: u64 = 25;
/// What the account gets for one unit of another currency.
const EXCHANGE_RATE: (u64, u64) = (9, 10);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charge {
    pub id: String,
    /// `succeeded`, `pending` or `failed`.
    pub status: &'static str,
    pub amount_captured: u64,
    pub amount_refunded: u64,
    pub is_disputed: bool,
    pub(crate) created: u64,
}

impl Charge {
    pub(crate) fn new(id: String, status: &'static str, created: u64) -> Self {
        Self {
            id,
            status,
            amount_captured: 0,
            amount_refunded: 0,
            is_disputed: false,
            created,
        }
    }

    /// What can still be refunded.
    pub(crate) fn left(&self) -> u64 {
        self.amount_captured.saturating_sub(self.amount_refunded)
    }
}

/// The id of the charge's balance transaction, which exists when the money has been taken.
fn transaction_of(charge: &Charge) -> Option<String> {
    (charge.amount_captured > 0).then(|| charge.id.replace("ch_", "txn_"))
}

impl Account {
    pub(crate) fn charge_json(&self, intent: &Intent, charge: &Charge) -> Value {
        let is_captured = charge.amount_captured > 0;
        let method = intent.method.as_ref();
        json!({
            "id": charge.id, "object": "charge", "amount": intent.amount, "amount_captured": charge.amount_captured,
            "amount_refunded": charge.amount_refunded, "balance_transaction": transaction_of(charge),
            "captured": is_captured, "created": charge.created, "currency": intent.currency,
            "disputed": charge.is_disputed, "livemode": LIVE_MODE, "metadata": intent.metadata,
            "paid": charge.status == "succeeded", "payment_intent": intent.id,
            "payment_method": method.map(|method| &method.id),
            "payment_method_details": method.map(|method| json!({ "type": method.kind, method.kind: {} })),
            "status": charge.status,
            "refunded": is_captured && charge.left() == 0,
        })
    }

    fn transaction_json(&self, intent: &Intent, charge: &Charge) -> Value {
        let is_foreign = intent.currency != self.settlement_currency;
        let (times, by) = if is_foreign { EXCHANGE_RATE } else { (1, 1) };
        let amount = charge.amount_captured * times / by;
        let fee = amount * FEE_PER_MILLE / 1_000 + FEE_FIXED;
        let currency = &self.settlement_currency;
        json!({
            "id": transaction_of(charge), "object": "balance_transaction", "amount": amount, "currency": currency,
            "created": charge.created, "available_on": charge.created + 604_800, "description": null,
            "exchange_rate": is_foreign.then_some(0.9), "fee": fee, "net": i128::from(amount) - i128::from(fee),
            "fee_details": [{ "amount": fee, "application": null, "currency": currency, "type": "stripe_fee",
                              "description": "Stripe processing fees" }],
            "reporting_category": "charge", "source": charge.id, "status": "pending", "type": "charge",
        })
    }

    pub(crate) fn retrieve_charge(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let found = self.object(request.id);
        found.ok_or_else(|| Refusal::missing("charge", "charge", request.id))
    }

    /// The object with this id, if other objects can contain it.
    pub(crate) fn object(&self, id: &str) -> Option<Value> {
        if let Ok(intent) = self.intent(id) {
            return Some(self.intent_json(intent));
        }
        let mut charges = self.intents.iter();
        charges.find_map(|intent| {
            let charge = intent.charge.as_ref()?;
            match id {
                id if id == charge.id => Some(self.charge_json(intent, charge)),
                id if Some(id) == transaction_of(charge).as_deref() => Some(self.transaction_json(intent, charge)),
                _ => None,
            }
        })
    }
}
