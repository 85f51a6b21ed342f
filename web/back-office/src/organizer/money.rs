//! `/organizer/money`: the house's statement for a month, and its open debts.

use api_types::client::calls;
use api_types::debts::{DebtList, DebtView};
use api_types::statement::{AccountBalance, CurrencyStatement, StatementQuery, TaxSum};
use askama::Template;
use catalogue::text;
use jiff::ToSpan;
use jiff::civil::Date;
use locale::format::{LocalTime, fill, month, price};
use serde::Deserialize;
use web::shop::render::private_file;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Failure, Frame, Language, PageResult, Params, Visitor, private_html};

use super::closing_page::signed;
use super::houses;
use crate::texts::{MoneyTexts, OrganizerTexts};

/// The chooser offers so many months before the shown one, and as many after it up to the present one.
const MONTHS_AROUND: i32 = 24;

#[derive(Template)]
#[template(path = "organizer/money.html")]
struct MoneyPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    m: &'static MoneyTexts,
    more: String,
    /// As in `2027-03`.
    month: String,
    /// Newest first.
    months: Vec<MonthOption>,
    tables: Vec<Table>,
    debts: Debts,
}

struct MonthOption {
    value: String,
    label: String,
    is_shown: bool,
}

/// A table with names in its first column, and amounts in the others.
struct Table {
    title: String,
    more: &'static str,
    columns: Vec<&'static str>,
    lines: Vec<Vec<String>>,
    /// Empty if the table has no total.
    total: Vec<String>,
}

struct Debts {
    lines: Vec<DebtLine>,
    totals: Vec<String>,
    has_more: bool,
}

struct DebtLine {
    order_id: String,
    order: String,
    customer: String,
    event: String,
    since: String,
    amount: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    month: Option<String>,
    format: Option<String>,
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let (caller, language) = (visitor.person()?, visitor.language);
    let call = calls::show_statement().query(&StatementQuery {
        month: query.month,
        format: None,
    });
    let statement = caller.send(call).await?;
    let zone = &statement.time_zone;
    let house = houses::own(caller).await?;
    // Without the header, the list has the debts of all houses of the member.
    let member = caller.clone().with_header(HOUSE_HEADER, &house.house_id);
    let list = member.send(calls::list_debts()).await?;
    let debts = Debts::new(language, zone, list);
    let shown = format!("{}-01", statement.month).parse::<Date>();
    let shown = shown.map_err(|_| Failure::Internal)?;
    let today = LocalTime::new(visitor.shop.now(), zone).civil_date();
    let (o, m) = (OrganizerTexts::of(language), MoneyTexts::of(language));
    let has_several = statement.currencies.len() > 1;
    let currencies = statement.currencies.iter();
    let tables = currencies.flat_map(|books| tables(language, books, has_several));
    Ok(private_html(&MoneyPage {
        frame: visitor.frame(o.money),
        o,
        m,
        more: fill(m.more, &[zone]),
        month: statement.month.clone(),
        months: month_options(language, shown, today),
        tables: tables.collect(),
        debts,
    }))
}

/// The statement for spreadsheets, for browsers, which have a cookie instead of a token.
pub async fn file(visitor: &Visitor, Params(PageQuery { month, format }): Params<PageQuery>) -> PageResult {
    let call = calls::show_statement().query(&StatementQuery { month, format });
    let file = visitor.person()?.open(call.request()).await?;
    Ok(private_file(file))
}

/// `shown` is the first day of its month.
fn month_options(language: Language, shown: Date, today: Date) -> Vec<MonthOption> {
    let offsets = (-MONTHS_AROUND..=MONTHS_AROUND).rev();
    let days = offsets.map(|offset| shown.saturating_add(offset.months()));
    let option = |day: Date| MonthOption {
        value: day.strftime("%Y-%m").to_string(),
        label: format!("{} {}", month(language, day.month()), day.year()),
        is_shown: day == shown,
    };
    let days = days.filter(|day| *day <= today.max(shown));
    days.map(option).collect()
}

/// Accounts, payment accounts, tax and tills of one currency, without the lines and tables that have no amounts.
fn tables(language: Language, books: &CurrencyStatement, has_several: bool) -> Vec<Table> {
    let (m, currency) = (MoneyTexts::of(language), &books.currency);
    let line = |name: String, amounts: &[i64]| -> Vec<String> {
        let amounts = amounts.iter().map(|it| signed(language, *it, currency));
        std::iter::once(name).chain(amounts).collect()
    };
    let title = |title: &str| {
        if has_several {
            format!("{title} ({currency})")
        } else {
            title.to_owned()
        }
    };
    let balances = |name: &str, more, first, accounts: &[AccountBalance]| {
        let lines = accounts.iter().filter_map(|it| {
            let amounts = [it.opening, it.debit, it.credit, it.closing];
            (amounts != [0; 4]).then(|| line(account_name(m, it), &amounts))
        });
        Table {
            title: title(name),
            more,
            columns: vec![first, m.opening, m.debit, m.credit, m.closing],
            lines: lines.collect(),
            total: Vec::new(),
        }
    };
    let of_rate = |sum: &TaxSum| line(rate_name(language, sum), &[sum.net, sum.tax, sum.gross]);
    let total = books.tax.iter().fold([0; 3], |[net, tax, gross], sum| {
        [net + sum.net, tax + sum.tax, gross + sum.gross]
    });
    let tax = Table {
        title: title(m.tax),
        more: m.tax_more,
        columns: vec![m.rate, m.net, m.tax, m.gross],
        lines: books.tax.iter().map(of_rate).collect(),
        total: line(m.total.to_owned(), &total),
    };
    let sums = books.payment_accounts.iter();
    let sums = sums.map(|sum| line(sum.name.clone(), &[sum.debit, sum.credit]));
    let payment_accounts = Table {
        title: title(m.payment_accounts),
        more: m.payment_accounts_more,
        columns: vec![m.account, m.debit, m.credit],
        lines: sums.collect(),
        total: Vec::new(),
    };
    let accounts = balances(m.accounts, m.accounts_more, m.account, &books.accounts);
    let tills = balances(m.tills, m.tills_more, m.till, &books.tills);
    let all = [accounts, payment_accounts, tax, tills].into_iter();
    all.filter(|table| !table.lines.is_empty()).collect()
}

fn account_name(m: &MoneyTexts, balance: &AccountBalance) -> String {
    let account = match &*balance.account {
        "provider" => m.provider,
        "cash" => m.cash,
        "card" => m.card,
        "transfer" => m.transfer,
        "paid_otherwise" => m.paid_otherwise,
        "pending_refunds" => m.pending_refunds,
        "owed" => m.owed,
        "credit" => m.store_credit,
        "sales" => m.sales,
        "fees" => m.fees,
        "chargebacks" => m.chargebacks,
        "exchanges" => m.exchanges,
        other => other,
    };
    match (&balance.clerk, &balance.clerk_id) {
        (Some(clerk), _) => format!("{account}: {clerk}"),
        (None, Some(id)) => format!("{account}: {}", fill(m.unnamed_clerk, &[&short_id(id)])),
        (None, None) => account.to_owned(),
    }
}

fn rate_name(language: Language, sum: &TaxSum) -> String {
    let m = MoneyTexts::of(language);
    match sum.rate {
        Some(rate) => sale::receipts::percent(
            language,
            &catalogue::TaxRate {
                basis_points: rate,
                ..Default::default()
            },
        ),
        None if sum.without_documents => m.without_documents.to_owned(),
        None => m.not_stated.to_owned(),
    }
}

/// The last six characters of an id, as in the names of orders.
pub fn short_id(id: &str) -> String {
    let end = id.get(id.len().saturating_sub(6)..);
    end.unwrap_or(id).to_uppercase()
}

impl Debts {
    fn new(language: Language, zone: &str, list: DebtList) -> Self {
        let line = |debt: DebtView| {
            let since = text::parse_time(&debt.since);
            let since = since.map(|since| LocalTime::new(since, zone).date(language));
            DebtLine {
                order: format!("#{}", short_id(&debt.order_id)),
                order_id: debt.order_id,
                customer: debt.customer.unwrap_or_default(),
                event: debt.event,
                since: since.unwrap_or_default(),
                amount: price(language, debt.amount.amount, &debt.amount.currency),
            }
        };
        let totals = list.totals.iter();
        let totals = totals.map(|total| price(language, total.amount, &total.currency));
        Self {
            totals: totals.collect(),
            lines: list.debts.into_iter().map(line).collect(),
            has_more: list.more,
        }
    }
}
