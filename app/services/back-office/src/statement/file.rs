//! The statement for spreadsheets: one table, whose first column names the section of each line.

use api_types::orders::currency;
use api_types::statement::{AccountBalance, StatementView, TaxSum};
use catalogue::TaxRate;
use ledger::journal::Account;
use locale::Language;
use locale::format::decimals;
use sale::receipts::percent;
use sale::tickets::words::order_name;
use spreadsheets::{Cell, Column, Kind, WorkbookError, Writer};

use super::reader::Debt;

/// Names and widths.
const COLUMNS: [(&str, usize); 12] = [
    ("section", 8),
    ("name", 18),
    ("detail", 30),
    ("order", 8),
    ("currency", 4),
    ("opening", 13),
    ("debit", 13),
    ("credit", 13),
    ("closing", 13),
    ("net", 13),
    ("tax", 13),
    ("gross", 13),
];

/// Indexes of the first amount in the lines of accounts, payment accounts, debts and tax.
const OPENING: usize = 5;
const DEBIT: usize = 6;
const CLOSING: usize = 8;
const NET: usize = 9;

/// # Errors
/// A workbook has too few lines for the debts.
pub fn write(format: Kind, view: &StatementView, mut debts: Vec<Debt>) -> Result<Vec<u8>, WorkbookError> {
    let columns = COLUMNS.map(|(name, letters)| Column {
        name: name.to_owned(),
        letters,
    });
    let title = format!("{}, {}", view.month, view.time_zone);
    let mut writer = Writer::new(format, &title, &columns)?;
    for books in &view.currencies {
        let currency = books.currency.as_str();
        for account in &books.accounts {
            writer.line(&account_line("account", account, currency))?;
        }
        for sum in &books.payment_accounts {
            let provider = Account::Provider.name();
            let texts = ["payment_account", provider, &sum.name, "", currency];
            writer.line(&line(texts, DEBIT, &[sum.debit, sum.credit]))?;
        }
        for sum in &books.tax {
            let texts = ["tax", &rate_name(sum), "", "", currency];
            writer.line(&line(texts, NET, &[sum.net, sum.tax, sum.gross]))?;
        }
        for till in &books.tills {
            writer.line(&account_line("till", till, currency))?;
        }
    }
    debts.sort_by_key(|debt| (debt.record.details.starts_at, debt.record.plan.event, debt.order));
    for debt in &debts {
        let (order, currency) = (format!("#{}", order_name(debt.order)), currency(&debt.record));
        let texts = ["debt", Account::Owed.name(), &debt.record.name, &order, &currency];
        writer.line(&line(texts, CLOSING, &[debt.balance]))?;
    }
    writer.finish()
}

fn account_line(section: &str, sums: &AccountBalance, currency: &str) -> Vec<Cell> {
    let clerk = sums.clerk.as_deref().or(sums.clerk_id.as_deref());
    let texts = [section, &sums.account, clerk.unwrap_or_default(), "", currency];
    let amounts = [sums.opening, sums.debit, sums.credit, sums.closing];
    line(texts, OPENING, &amounts)
}

fn rate_name(sum: &TaxSum) -> String {
    match sum.rate {
        Some(basis_points) => {
            let rate = TaxRate {
                basis_points,
                ..TaxRate::default()
            };
            percent(Language::EN, &rate)
        }
        None if sum.without_documents => "without_documents".to_owned(),
        None => "not_stated".to_owned(),
    }
}

/// `texts` end with the currency, and `amounts` begin in the column `first`.
fn line(texts: [&str; OPENING], first: usize, amounts: &[i64]) -> Vec<Cell> {
    let [.., currency] = texts;
    let decimals = decimals(currency) as u8;
    let mut cells = texts.map(Cell::from).to_vec();
    cells.resize(first, Cell::from(""));
    cells.extend(amounts.iter().map(|amount| Cell::Amount(*amount, decimals)));
    cells.resize(COLUMNS.len(), Cell::from(""));
    cells
}
