//! The money on an order's page: debts with their payout, disputes, holds, and the limits for refunds of amounts and
//! credit.

use api_types::client::calls;
use api_types::debts::{HoldReason, PayoutRequest, RefundHoldView};
use api_types::office::OrderHistory;
use api_types::orders::{DisputeView, ExpectedPrice, OrderView, Price, RefundPart, RefundRequest, SuspensionView};
use api_types::problem::Code;
use locale::Message;
use locale::format::price;
use web::shop::texts::fill;
use web::shop::{Form, Language, PageResult, Visitor, redirect};

use crate::texts::RefundTexts;

/// Texts that do not apply are empty.
pub struct OrderMoney {
    pub disputes: Vec<String>,
    pub holds: Vec<HoldLine>,
    /// Whether a hold stops the payout that no clerk can override.
    pub is_held: bool,
    /// Whether the clerk has to confirm that the customer has not got the money back.
    pub needs_confirmation: bool,
    /// Minor units.
    pub owed: u64,
    pub owed_title: String,
    /// How to pay out what is owed.
    pub instruction: String,
    /// The limit for the refund of an amount, as a sentence.
    pub amount_max: String,
    /// The same for credit.
    pub credit_max: String,
    pub can_pay_out_credit: bool,
}

/// Why refunds or payouts wait, and what ends that.
pub struct HoldLine {
    pub words: &'static str,
    /// The text and the path of the page that ends it.
    pub link: Option<(&'static str, &'static str)>,
}

impl HoldLine {
    /// `None` for the order's own suspensions, which [`disputes`] states with their causes.
    fn of(m: &'static RefundTexts, order: &OrderView, hold: &RefundHoldView) -> Option<Self> {
        let restore = Some((m.open_restore, super::restored::PATH));
        let (words, link) = match hold.reason {
            HoldReason::Suspension if hold.order_id == order.order_id => return None,
            HoldReason::Suspension => (m.held_suspension, None),
            HoldReason::ShopClosed => (m.held_shop_closed, restore),
            HoldReason::RestoreDecision => (m.held_restore_decision, restore),
            HoldReason::Repair => (m.held_repair, None),
            HoldReason::Upgrade => (m.held_upgrade, None),
            HoldReason::SettlementReport => (m.held_settlement_report, None),
            HoldReason::PayoutFiles => (m.held_payout_files, Some((m.open_bank, super::bank::PATH))),
            HoldReason::CrossedRefund => (m.held_crossed_refund, None),
            HoldReason::UnknownRefund => (m.held_unknown_refund, None),
            HoldReason::UnsettledRefund => (m.held_unsettled_refund, None),
            HoldReason::Dispute => (m.held_dispute, None),
            HoldReason::Overdrawn => (m.held_overdrawn, None),
        };
        Some(Self { words, link })
    }
}

impl OrderMoney {
    pub fn of(language: Language, order: &OrderView, history: &OrderHistory) -> Self {
        let m = RefundTexts::of(language);
        let owed = owed(order);
        let limits = history.refund_limits.as_ref();
        let at_most = |max: Option<&Price>| {
            let max = max.filter(|max| max.amount > 0);
            max.map_or(String::new(), |max| say(language, m.at_most, max))
        };
        let holds = history.refund_holds.iter();
        let mut of_payout = holds.clone().filter(|it| it.stops_payout);
        Self {
            disputes: disputes(language, order),
            holds: holds.filter_map(|it| HoldLine::of(m, order, it)).collect(),
            is_held: of_payout.clone().any(|it| !it.reason.can_be_overridden()),
            needs_confirmation: of_payout.next().is_some(),
            owed,
            owed_title: fill(m.owed, &[&price(language, owed, &order.price.currency)]),
            instruction: instruction(language, &history.debts),
            amount_max: at_most(limits.map(|limits| &limits.amount)),
            credit_max: at_most(limits.map(|limits| &limits.withdraw_credit)),
            can_pay_out_credit: limits.is_some_and(|limits| limits.pay_out_credit.amount > 0),
        }
    }
}

/// Minor units.
fn owed(order: &OrderView) -> u64 {
    let owed = order.money.as_ref().and_then(|money| money.owed.as_ref());
    owed.map_or(0, |owed| owed.amount)
}

fn say(language: Language, words: Message<1>, amount: &Price) -> String {
    fill(words, &[&price(language, amount.amount, &amount.currency)])
}

/// Tells the clerk how to pay out these parts; empty without any.
pub fn instruction<'a>(language: Language, parts: impl IntoIterator<Item = &'a RefundPart>) -> String {
    let m = RefundTexts::of(language);
    let sentences = parts.into_iter().map(|part| {
        let words = match &*part.method {
            "cash" => m.pay_out_cash,
            "card" => m.pay_out_card,
            "transfer" => m.pay_out_transfer,
            _ => m.pay_out_online,
        };
        say(language, words, &part.amount)
    });
    sentences.collect::<Vec<_>>().join(" ")
}

/// A text for each chargeback, failed payment and suspension of an order.
pub fn disputes(language: Language, order: &OrderView) -> Vec<String> {
    let m = RefundTexts::of(language);
    let with_reason = |words, amount: &Price, reason: &str| match reason {
        "" => say(language, words, amount),
        _ => format!("{} {}", say(language, words, amount), fill(m.reason, &[reason])),
    };
    let dispute = |dispute: &DisputeView| {
        let words = match &*dispute.status {
            "won" => m.won,
            "bounced" => m.bounced,
            _ => m.charged_back,
        };
        with_reason(words, &dispute.amount, &dispute.reason)
    };
    let suspension = |open: &SuspensionView| {
        let words = match &*open.cause {
            "capture_failed" => m.capture_repeated,
            "refund_failed" => m.refund_repeated,
            "exchange" => m.exchange_refund,
            "bank_debit" => m.debit_undecided,
            // The order's holds explain a decision after a restore, and the other causes last only a moment.
            _ => return None,
        };
        let words = with_reason(words, &open.amount, &open.reason);
        Some(format!("{words} {}", m.suspended))
    };
    let disputes = order.disputes.iter().map(dispute);
    disputes
        .chain(order.suspensions.iter().filter_map(suspension))
        .collect()
}

/// Records the payout of the debts that the page has shown.
pub async fn pay_out(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let request = PayoutRequest {
        amount: ExpectedPrice {
            amount: form.parse("owed")?,
            currency: None,
        },
        method: Some(form.get("method").to_owned()).filter(|method| !method.is_empty()),
        despite_dispute: form.get("despite_dispute") == "1",
    };
    let call = calls::order_payout(id, &request).key(form.get("key"));
    let done = match visitor.person()?.send(call).await {
        Ok(_) => "payout",
        Err(refusal) if refusal.is(Code::PRICE_CHANGED) => "debt_changed",
        // The order's page states the hold.
        Err(refusal) if refusal.text("hold").is_some() => "payout_held",
        Err(refusal) => return Err(refusal.into()),
    };
    Ok(redirect(&format!("/organizer/orders/{id}?done={done}")))
}

/// Ends the debts that the page has shown without a payout, because the customer has the money already.
pub async fn close_debt(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let (caller, own) = (visitor.person()?, format!("/organizer/orders/{id}"));
    let shown: u64 = form.parse("owed")?;
    // Nothing is owed after a second click.
    if ![0, shown].contains(&owed(&caller.send(calls::order_show(id)).await?)) {
        return Ok(redirect(&format!("{own}?done=debt_changed")));
    }
    let request = RefundRequest {
        paid_otherwise: true,
        despite_dispute: true,
        ..RefundRequest::default()
    };
    let done = match caller.send(calls::order_refund(id, &request)).await {
        Ok(_) => "debt_closed",
        Err(refusal) if refusal.is(Code::PRICE_CHANGED) => "debt_changed",
        Err(refusal) => return Err(refusal.into()),
    };
    Ok(redirect(&format!("{own}?done={done}")))
}
