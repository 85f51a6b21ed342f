//! Settlement details reports in CSV, with the standard columns. The account's time zone is UTC.

use crate::Account;
use crate::account::timestamp;

const HEADER: &str = "Company Account,Merchant Account,Psp Reference,Merchant Reference,Payment Method,Creation Date,TimeZone,Type,\
    Modification Reference,Gross Currency,Gross Debit (GC),Gross Credit (GC),Exchange Rate,Net Currency,Net Debit (NC),\
    Net Credit (NC),Commission (NC),Markup (NC),Scheme Fees (NC),Interchange (NC),Payment Method Variant,\
    Modification Merchant Reference,Batch Number";
const CREDITS: [&str; 5] = [
    "Settled",
    "RefundFailed",
    "RefundedReversed",
    "RefundNotCleared",
    "ChargebackReversed",
];

/// A line without its batch number.
#[derive(Clone, Debug)]
pub(crate) struct Movement {
    at_ms: u64,
    line: String,
}

fn date(ms: u64) -> String {
    timestamp(ms).strftime("%Y-%m-%d %H:%M:%S").to_string()
}

/// Minor units as a decimal number, by Adyen's table of currencies.
fn decimal(value: u64, currency: &str) -> String {
    match currency {
        "CVE" | "IDR" | "JPY" | "KRW" => format!("{value}.00"),
        "BHD" | "KWD" => format!("{}.{:03}", value / 1_000, value % 1_000),
        _ => format!("{}.{:02}", value / 100, value % 100),
    }
}

impl Account {
    /// Adds a line about the payment at `at`. Adyen's commission is 1 % of what is settled.
    pub(crate) fn book(&mut self, at: usize, kind: &str, modification: &str, modification_reference: &str, value: u64) {
        let payment = &self.payments[at];
        let (currency, method) = (&payment.currency, &payment.method);
        let commission = if kind == "Settled" { value / 100 } else { 0 };
        let debit_and_credit = |value| {
            if CREDITS.contains(&kind) {
                format!(",{}", decimal(value, currency))
            } else {
                format!("{},", decimal(value, currency))
            }
        };
        let line = format!(
            "Company,{},{},{},{method},{},UTC,{kind},{modification},{currency},{},1,{currency},{},{},,,,{method},{modification_reference}",
            self.merchant_account,
            payment.reference,
            payment.merchant_reference,
            date(self.now_ms),
            debit_and_credit(value),
            debit_and_credit(value - commission),
            decimal(commission, currency),
        );
        let at_ms = self.now_ms;
        self.movements.push(Movement { at_ms, line });
    }

    /// Adyen credits a refund that the acquirer has not cleared for 30 days, and sends no webhook. The refund remains
    /// in force.
    pub fn leave_refund_uncleared(&mut self, refund: &str) -> Result<(), String> {
        self.book_refund(refund, "RefundNotCleared")
    }

    /// Adyen debits a refund again after [`Self::leave_refund_uncleared`].
    pub fn clear_refund(&mut self, refund: &str) -> Result<(), String> {
        self.book_refund(refund, "Refunded")
    }

    fn book_refund(&mut self, refund: &str, kind: &str) -> Result<(), String> {
        let (at, known) = self.refund_mut(refund)?;
        let (merchant_reference, value) = (known.merchant_reference.clone(), known.value);
        self.book(at, kind, refund, &merchant_reference, value);
        Ok(())
    }

    /// Adyen debits a capture whose money has not arrived for 30 days, and sends no webhook. The capture remains in
    /// force.
    pub fn reverse_settlement(&mut self, payment: &str) -> Result<(), String> {
        self.book_capture(payment, "SettledReversed")
    }

    /// The money arrives after [`Self::reverse_settlement`].
    pub fn settle_again(&mut self, payment: &str) -> Result<(), String> {
        self.book_capture(payment, "Settled")
    }

    fn book_capture(&mut self, payment: &str, kind: &str) -> Result<(), String> {
        let at = self.position(payment)?;
        let (capture, value) = (self.payments[at].capture.clone(), self.payments[at].value);
        self.book(at, kind, &capture.0, &capture.1, value);
        Ok(())
    }

    /// Closes the next report with the movements that are old enough. Returns its number; the first one is 1.
    pub fn pay_out(&mut self) -> u32 {
        let number = self.reports.len() as u32 + 1;
        let is_settled = |it: &mut Movement| it.at_ms + self.settlement_delay_ms <= self.now_ms;
        let settled = self.movements.extract_if(.., is_settled);
        let mut lines = vec![HEADER.to_owned()];
        lines.extend(settled.map(|it| format!("{},{number}", it.line)));
        let (account, now) = (&self.merchant_account, date(self.now_ms));
        lines.push(format!(
            "Company,{account},,,,{now},UTC,Fee,Transaction Fees,EUR,,,,EUR,1.46,,,,,,,,{number}"
        ));
        lines.push(format!(
            "Company,{account},,,,{now},UTC,MerchantPayout,\"TX{number}XT batch {number}, {account}\",EUR,,,,EUR,3.42,,,,,,,,{number}\n"
        ));
        self.reports.push(lines.join("\n"));
        number
    }

    pub(crate) fn report_at(&self, path: &str) -> Option<&String> {
        let name = path.strip_prefix("/reports/download/MerchantAccount/")?;
        let name = name.strip_prefix(&self.merchant_account)?;
        let number = name.strip_prefix("/settlement_detail_report_batch_")?;
        let number: usize = number.strip_suffix(".csv")?.parse().ok()?;
        self.reports.get(number.checked_sub(1)?)
    }
}
