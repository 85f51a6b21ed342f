//! Bank transfer: the choice at the checkout, and the page of an order that waits for its money.

use api_types::bank_transfer::BankTransferRequest;
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{BankTransferView, ExpectedPrice, OrderView};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, decimal, decimal_separator, fill};

use super::order::{SeatLine, held_until, lines, shown_by_the_order};
use super::order_query::{OrderQuery, Reason};
use super::receipts::{self, ReceiptLine};
use crate::shop::areas::is_only_donation;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::price;
use crate::shop::{Caller, Form, Frame, Language, PageResult, Visitor, private_html, redirect};
use crate::texts::{BankTransferTexts, DonationTexts, ReceiptTexts};

/// The part of the checkout.
pub struct TransferChoice {
    pub b: &'static BankTransferTexts,
    /// The terms below the button; `None` if bank transfer is not offered.
    pub terms: Option<String>,
    /// The buyer has pressed the button, and the offer had ended.
    pub was_refused: bool,
    /// The order waits for a transfer, and is being paid online instead.
    pub is_awaited: bool,
}

impl TransferChoice {
    pub fn of(language: Language, order: &OrderView, event: &EventView, query: &OrderQuery) -> Self {
        let b = BankTransferTexts::of(language);
        let until = order.bank_transfer_until.as_deref();
        let until = until.and_then(text::parse_time);
        let terms = if is_only_donation(order) {
            DonationTexts::of(language).transfer_terms
        } else {
            b.terms
        };
        Self {
            b,
            terms: until.map(|until| fill(terms, &[&deadline(language, event, until)])),
            was_refused: query.has(Reason::NoTransfer),
            is_awaited: order.bank_transfer.is_some(),
        }
    }
}

#[derive(Template)]
#[template(path = "shop/bank_transfer.html")]
struct TransferPage {
    frame: Frame,
    b: &'static BankTransferTexts,
    r: &'static ReceiptTexts,
    event: EventFacts,
    path: String,
    lead: String,
    afterwards: &'static str,
    details: Vec<BankDetail>,
    /// SVG.
    code: Option<String>,
    lines: Vec<SeatLine>,
    /// The pro forma invoice.
    receipts: Vec<ReceiptLine>,
    has_invoices: bool,
    can_pay_online: bool,
    was_declined: bool,
    was_changed: bool,
}

fn deadline(language: Language, event: &EventView, until: Timestamp) -> String {
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    LocalTime::new(until, zone).deadline(language)
}

/// A value for a field of a bank's form.
pub struct BankDetail {
    pub b: &'static BankTransferTexts,
    pub label: &'static str,
    pub shown: String,
    /// The value without the spaces and symbols that some forms refuse.
    pub copied: String,
}

/// Empty unless the order waits for a transfer.
pub fn details(language: Language, order: &OrderView) -> Vec<BankDetail> {
    let Some(transfer) = &order.bank_transfer else {
        return Vec::new();
    };
    let (b, mut details) = (BankTransferTexts::of(language), Vec::new());
    let mut add = |label: &'static str, shown: String, copied: &str| {
        details.push(BankDetail {
            b,
            label,
            shown,
            copied: copied.to_owned(),
        });
    };
    if let Some(account) = &transfer.account {
        add(b.holder, account.holder.clone(), &account.holder);
        add("IBAN", bank::grouped(&account.iban), &account.iban);
        if let Some(bic) = &account.bic {
            add("BIC", bic.clone(), bic);
        }
    }
    let (amount, currency) = (order.price.amount, &order.price.currency);
    let digits = decimal(amount, currency).replace('.', decimal_separator(language));
    add(b.amount, price(language, amount, currency), &digits);
    let reference = &transfer.reference;
    add(b.reference, bank::grouped(reference), reference);
    details
}

/// Advice for an order that has ended while its money may be on the way.
pub fn after_end(language: Language, order: &OrderView) -> Option<String> {
    let reference = bank::grouped(&order.bank_transfer.as_ref()?.reference);
    Some(fill(BankTransferTexts::of(language).ended, &[&reference]))
}

pub async fn page(
    visitor: &Visitor,
    order: &OrderView,
    transfer: &BankTransferView,
    event: &EventView,
    query: &OrderQuery,
) -> PageResult {
    let (language, path) = (visitor.language, format!("/o/{}", order.order_id));
    let (b, zone) = (BankTransferTexts::of(language), event.about.time_zone.as_deref());
    let receipts = receipts::lines(visitor.person()?, language, zone, &order.order_id, &path);
    let qr_text = transfer.qr_text.as_deref();
    let receipts = receipts.await?;
    let d = DonationTexts::of(language);
    let (lead, afterwards) = if is_only_donation(order) {
        (d.transfer_terms, d.transfer_afterwards)
    } else {
        (b.lead, b.afterwards)
    };
    let frame = visitor.frame(b.title).of_event(&visitor.shop, event);
    Ok(private_html(&TransferPage {
        receipts,
        frame: frame.with_script("copy.js"),
        b,
        r: ReceiptTexts::of(language),
        event: EventFacts::of(language, event),
        afterwards,
        lead: match transfer.account {
            Some(_) => fill(lead, &[&deadline(language, event, held_until(order))]),
            None => b.no_account.to_owned(),
        },
        details: details(language, order),
        // The text is shorter than any limit of a QR code.
        code: qr_text.and_then(|text| ticket_files::code_svg(text).ok()),
        lines: lines(language, order, event),
        has_invoices: event.invoices,
        can_pay_online: order.attempts_left > 0 && visitor.shop.takes_online_payments(event),
        was_declined: query.has(Reason::Online),
        was_changed: query.has(Reason::Changed),
        path,
    }))
}

/// The button at the checkout.
pub async fn choose(caller: &Caller, id: &str, form: &Form) -> PageResult {
    let request = BankTransferRequest {
        price: Some(ExpectedPrice {
            amount: form.parse("amount")?,
            currency: None,
        }),
    };
    let query = match caller.send(calls::order_bank_transfer(id, &request)).await {
        Ok(_) => "",
        Err(refusal) => match refusal.code() {
            Some(Code::BANK_TRANSFER_UNAVAILABLE) => "?no_transfer=true#payment",
            Some(Code::ANSWERS_MISSING) => "?unanswered=true#holders",
            Some(Code::ADULT_NEEDED) => "?adult_needed=true",
            Some(Code::PRICE_CHANGED) => "?new_price=true",
            _ => shown_by_the_order(refusal).map(|()| "")?,
        },
    };
    Ok(redirect(&format!("/o/{id}{query}")))
}
