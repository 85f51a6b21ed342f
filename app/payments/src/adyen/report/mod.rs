//! Listing of payments from Adyen's settlement details reports, because Adyen has no API that lists payments.
//!
//! Adyen issues one report per payout, and numbers the reports without gaps. One payment can appear in several reports,
//! so every listing reads all reports.

mod balances;
mod chargebacks;
mod sums;
#[cfg(all(test, not(madsim)))]
mod tests;

use std::collections::BTreeMap;

use catalogue::text;
use ledger::Timestamp;
use ledger::payments::PaymentStep;
use serde::Deserialize;

use self::sums::Sums;
use super::merchant_reference::MerchantReference;
use super::{Adyen, AdyenRequest};
use crate::PaymentPage;

/// The maximum number of settlement reports that are read. It is enough for ten years of daily payouts.
const REPORTS_MAX: u32 = 4_000;
/// The number of report lines that are parsed before the task yields to other tasks.
const LINES_PER_TURN: usize = 2_000;

/// One line of a settlement report, with the standard columns that Usher reads. Amounts are decimal numbers, and gross
/// amounts are in the payment's currency.
#[derive(Deserialize)]
struct Line<'a> {
    #[serde(rename = "Merchant Account")]
    merchant_account: &'a str,
    #[serde(rename = "Psp Reference")]
    payment: &'a str,
    #[serde(rename = "Merchant Reference")]
    merchant_reference: &'a str,
    #[serde(rename = "Creation Date")]
    date: &'a str,
    #[serde(rename = "Type")]
    kind: &'a str,
    #[serde(rename = "Modification Reference", default)]
    modification: &'a str,
    #[serde(rename = "Gross Currency")]
    currency: &'a str,
    #[serde(rename = "Gross Debit (GC)")]
    debit: &'a str,
    #[serde(rename = "Gross Credit (GC)")]
    credit: &'a str,
    #[serde(rename = "Net Currency")]
    net_currency: &'a str,
    #[serde(rename = "Commission (NC)", default)]
    commission: &'a str,
    #[serde(rename = "Markup (NC)", default)]
    markup: &'a str,
    #[serde(rename = "Scheme Fees (NC)", default)]
    scheme_fees: &'a str,
    #[serde(rename = "Interchange (NC)", default)]
    interchange: &'a str,
}

impl<'a> Line<'a> {
    /// The id of the capture, the refund or the dispute; empty if the report lacks it.
    fn own_id(&self) -> &'a str {
        if self.modification == self.payment {
            ""
        } else {
            self.modification
        }
    }
}

impl Adyen {
    /// Downloads the settlement report with this number. Returns `None` if Adyen has no such report.
    pub(super) async fn report(&self, number: u32) -> Result<Option<Vec<u8>>, String> {
        let path = format!(
            "/reports/download/MerchantAccount/{}/settlement_detail_report_batch_{number}.csv",
            self.merchant_account
        );
        let request = AdyenRequest {
            is_report: true,
            method: "GET",
            path: &path,
            headers: &[("X-API-Key", &self.report_key)],
            body: &[],
        };
        match self.server.send(request).await {
            Some((200, file)) => Ok(Some(file)),
            Some((404, _)) => Ok(None),
            Some((status, _)) if crate::check::is_outage(status) => Err(format!(
                "settlement report {number}: status {status}. Adyen has an outage or is busy"
            )),
            Some((status, _)) => Err(format!(
                "settlement report {number}: status {status}. See payments.report_key_file"
            )),
            None => Err(format!("settlement report {number}: no answer")),
        }
    }

    pub(super) async fn read_reports(&self, since: Timestamp) -> Result<PaymentPage, String> {
        let (mut payments, mut newest) = (BTreeMap::new(), Timestamp(0));
        for number in self.first_report..self.first_report.saturating_add(REPORTS_MAX) {
            let Some(file) = self.report(number).await? else {
                let delay_ms = self.report_delay.as_secs() * 1_000;
                let until = Timestamp(newest.0.saturating_sub(delay_ms));
                let listed = payments.into_iter();
                let listed = listed.filter_map(|(id, sums): (String, Sums)| sums.listed(id.into(), until));
                return Ok(PaymentPage {
                    payments: listed.filter(|it| it.created_at >= since).collect(),
                    next: None,
                    complete_until: Some(until),
                });
            };
            let last = self.add_report(&file, &mut payments).await;
            newest = newest.max(last.map_err(|why| format!("settlement report {number}: {why}"))?);
        }
        Err(format!(
            "there are more than {REPORTS_MAX} settlement reports. Raise payments.first_report"
        ))
    }

    /// Adds the lines of a settlement report to the totals in `payments`, and returns the time of the newest line.
    ///
    /// The report states times in the time zone of the Adyen account, but they are read as UTC. The resulting error of
    /// some hours is harmless, because Usher already allows a longer delay for a payment to appear in the reports.
    async fn add_report(&self, file: &[u8], payments: &mut BTreeMap<String, Sums>) -> Result<Timestamp, String> {
        let mut reader = csv::Reader::from_reader(file);
        let header = reader.headers().map_err(|error| error.to_string())?.clone();
        let mut newest = Timestamp(0);
        for (index, record) in reader.records().enumerate() {
            let record = record.map_err(|error| error.to_string())?;
            let line = record.deserialize::<Line<'_>>(Some(&header));
            let line = line.map_err(|error| error.to_string())?;
            let wrong = |what: &str| format!("line {}: {what} is not understood", index + 2);
            let at = text::parse_time(&format!("{}Z", line.date));
            let at = at.ok_or_else(|| wrong("the date"))?;
            newest = newest.max(at);
            // Fees of invoices, and the payout itself, belong to no payment.
            if !line.payment.is_empty() && line.merchant_account == self.merchant_account {
                let sums = payments.entry(line.payment.to_owned()).or_default();
                if sums.call.is_none() {
                    let call = MerchantReference::read(&self.cluster, line.merchant_reference);
                    sums.call = call.filter(|it| it.step == PaymentStep::Authorize);
                }
                let added = balances::add(&mut sums.settlement.balances, &line);
                added.and(sums.add(&line, at)).ok_or_else(|| wrong("an amount"))?;
            }
            if index % LINES_PER_TURN == LINES_PER_TURN - 1 {
                tokio::task::yield_now().await;
            }
        }
        Ok(newest)
    }
}
