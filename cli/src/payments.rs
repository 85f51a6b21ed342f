//! `usher payments`: compares the payment provider's books with the ledger, and exports them for accounting.

use std::process::ExitCode;
use std::time::Duration;

use catalogue::text;
use ledger::Timestamp;
use locale::format::decimal;
use ops::admin_client::AdminClient;
use ops::payments::Books;
use ops::payments::compare::{Comparison, compare};
use ops::payments::journal::{HEADER, Selection, journal, table, totals};
use server::admin::DecisionRequest;
use spreadsheets::Kind;

use super::audit_log::since_ms;
use super::{CliError, print_line, print_table};

/// A difference that a sale causes for a moment is gone after this time.
const CONFIRMED_AFTER: Duration = Duration::from_secs(5);

#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Asks the provider whether a sale would work: keys, rights, webhook, currencies, payment methods. Exit code 1 if
    /// not.
    ///
    /// Nothing is charged. At Adyen, it opens a hosted page that expires unused.
    Check(super::payments_check::Args),
    /// Connects a shop of `usher serve` with Stripe: tests the keys, creates the webhook and changes the settings.
    /// Restart the shop then.
    ///
    /// It reads two lines from standard input: the publishable key, then the secret key.
    Connect(super::serve::connect::Args),
    /// Compares every payment at the provider with the postings of its order, and names each difference. Exit code 1 if
    /// there are any.
    ///
    /// The cluster may be selling. Payments that are in progress are counted and not judged. Orders that wait for the
    /// provider or a clerk are named, and are no differences. The exit code is also 1 if an account has payments and no
    /// settlement report.
    Reconcile {
        /// Only payments since this time: 2026-11-22T18:00:00Z, or how long ago: 15m, 12h, 30d. Default: all.
        #[arg(long, value_name = "TIME")]
        since: Option<String>,
        /// Admin listener of a node with replicas of all groups, as HOST:PORT.
        #[arg(long, default_value = "127.0.0.1:8091")]
        admin: String,
    },
    /// Ends the suspension of an order whose capture or refund no webhook and no settlement report decides.
    ///
    /// Look up the outcome at the provider first. A failed capture voids the tickets, and a failed refund becomes a
    /// debt.
    Decide {
        /// The order's id.
        order: String,
        /// The provider's id of the refund, or of the payment for its capture. The alarm's log line names it.
        id: String,
        /// What the provider shows for the capture or refund.
        #[arg(long, value_parser = ["succeeded", "failed"])]
        outcome: String,
        /// Admin listener of a node with replicas of all groups, as HOST:PORT.
        #[arg(long, default_value = "127.0.0.1:8091")]
        admin: String,
    },
    /// Prints an accounting journal (CSV, double entry): all postings, the tax of the receipts, and the provider's
    /// fees.
    Export {
        /// Only this event.
        #[arg(long, value_name = "ID")]
        event: Option<String>,
        /// The first moment of the period: 2026-11-01T00:00:00Z, or how long ago: 30d. Default: all.
        #[arg(long, value_name = "TIME")]
        from: Option<String>,
        /// The first moment after the period. Default: now.
        #[arg(long, value_name = "TIME")]
        to: Option<String>,
        /// Writes for people, with decimal amounts and names of events: a workbook (xlsx), or CSV for English (en) or
        /// German (de) spreadsheets.
        #[arg(long, value_name = "KIND", value_parser = Kind::NAMES)]
        spreadsheet: Option<String>,
        /// Admin listener of a node with replicas of all groups, as HOST:PORT.
        #[arg(long, default_value = "127.0.0.1:8091")]
        admin: String,
    },
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let time = |text: &Option<String>| text.as_deref().map(since_ms).transpose();
    match args {
        Args::Check(args) => super::payments_check::run(args).await,
        Args::Connect(args) => super::serve::connect::run(args).await,
        Args::Reconcile { since, admin } => {
            let since = time(&since)?.unwrap_or_default();
            reconcile(&AdminClient::new(&admin)?, since).await
        }
        Args::Decide {
            order,
            id,
            outcome,
            admin,
        } => {
            let request = DecisionRequest {
                order,
                id,
                has_succeeded: outcome == "succeeded",
            };
            let (client, body) = (AdminClient::new(&admin)?, serde_json::json!(request));
            client.post("/admin/payments/decide", &body.to_string()).await?;
            print_line(&format!("{} is recorded as {outcome}", request.id));
            Ok(ExitCode::SUCCESS)
        }
        Args::Export {
            event,
            from,
            to,
            spreadsheet,
            admin,
        } => {
            let event = event.map(|event| {
                let parsed = text::parse_event(&event);
                let id = parsed.map(|event| text::id(event.0));
                id.ok_or_else(|| CliError::Invalid(format!("--event {event}: not an id")))
            });
            let selection = Selection {
                event: event.transpose()?,
                from: Timestamp(time(&from)?.unwrap_or_default()),
                to: Timestamp(time(&to)?.unwrap_or(u64::MAX)),
            };
            let books = Books::fetch_with_tax(&AdminClient::new(&admin)?).await?;
            let lines = journal(&books, &selection);
            for name in books.removed_accounts() {
                eprintln!("account {name} is not in the settings, so its fees are missing");
            }
            match spreadsheet.as_deref().and_then(Kind::parse) {
                Some(kind) => print_table(&table(&books, &lines), kind)?,
                None => {
                    print_line(HEADER);
                    lines.iter().for_each(|line| print_line(&line.to_csv()));
                }
            }
            for ((currency, account), (debit, credit)) in totals(&lines) {
                let (debit, credit) = (decimal(debit, currency), decimal(credit, currency));
                // Beside the journal, so that a file contains only bookings.
                eprintln!("{account:<15} {currency}  debit {debit:>12}  credit {credit:>12}");
            }
            Ok(ExitCode::SUCCESS)
        }
    }
}

async fn reconcile(node: &AdminClient, since_ms: u64) -> Result<ExitCode, CliError> {
    let books = Books::fetch(node, since_ms).await?;
    for name in books.removed_accounts() {
        print_line(&format!(
            "account {name} is not in the settings, so its orders are not compared"
        ));
    }
    let mut found = compare(&books);
    drop(books);
    if !found.differences.is_empty() {
        tokio::time::sleep(CONFIRMED_AFTER).await;
        let again = compare(&Books::fetch(node, since_ms).await?);
        let lasting = again.differences.intersection(&found.differences);
        let differences = lasting.cloned().collect();
        found = Comparison { differences, ..again };
    }
    for name in &found.unread_accounts {
        print_line(&format!(
            "account {name} has payments, but no settlement report was found, so they are not compared. See payments.first_report"
        ));
    }
    for difference in found.waiting.values().chain(&found.differences) {
        print_line(&difference.to_string());
    }
    print_line(&format!(
        "{} payments of this cluster and {} of others at the provider: {} in progress, {} differences",
        found.own,
        found.foreign,
        found.in_progress,
        found.differences.len()
    ));
    if found.unreported > 0 {
        let count = found.unreported;
        print_line(&format!("{count} payments are not in a settlement report yet"));
    }
    if !found.waiting.is_empty() {
        let count = found.waiting.len();
        print_line(&format!(
            "{count} orders are waiting for the outcome of a movement of money"
        ));
    }
    Ok(if found.differences.is_empty() && found.unread_accounts.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}
