//! The sums of a month in one currency.

use std::collections::BTreeMap;

use api_types::statement::{AccountBalance, CurrencyStatement, PaymentAccountSum, TaxSum};
use catalogue::archive::AccountSum;
use catalogue::text;
use ledger::journal::{Account, Posting, Totals};
use ledger::office::{OfficeWay, Till};
use ledger::payments::DEFAULT_ACCOUNT;
use ledger::{BuyerId, Timestamp};
use sale::receipts::content::Content;

use crate::lists::documents::{self, Amounts};
use crate::lists::money::whole;

#[derive(Default)]
pub struct Books {
    accounts: BTreeMap<Account, Turnover>,
    /// The month's part of `provider`, by name. It has no opening balances, because summaries of archived events lack
    /// the names.
    payment_accounts: BTreeMap<String, Turnover>,
    /// The postings of the month.
    posted: Totals,
    /// The documents of the month, by basis points; `None` for those that state no tax.
    documents: BTreeMap<Option<u16>, Amounts>,
}

/// Minor units.
#[derive(Clone, Copy, Default)]
struct Turnover {
    /// Debits less credits before the month.
    opening: i128,
    debit: i128,
    credit: i128,
}

impl Turnover {
    fn add(&mut self, other: Self) {
        self.opening += other.opening;
        self.debit += other.debit;
        self.credit += other.credit;
    }
}

impl Books {
    /// Adds a posting of the month that begins at `start`, or an earlier one. `payment_account` is that of its order.
    pub fn add_posting(&mut self, posting: &Posting, payment_account: &str, start: Timestamp) {
        let amount = posting.amount.signed();
        if posting.at < start {
            self.accounts.entry(posting.debit).or_default().opening += amount;
            self.accounts.entry(posting.credit).or_default().opening -= amount;
        } else {
            self.accounts.entry(posting.debit).or_default().debit += amount;
            self.accounts.entry(posting.credit).or_default().credit += amount;
            self.posted.add(posting);
            if posting.is_at_provider() {
                let sum = self.payment_accounts.entry(payment_account.to_owned());
                match posting.debit {
                    Account::Provider => sum.or_default().debit += amount,
                    _ => sum.or_default().credit += amount,
                }
            }
        }
    }

    /// Adds postings from before the month.
    pub fn add_earlier(&mut self, sum: &AccountSum) {
        let balance = sum.debit.signed() - sum.credit.signed();
        self.accounts.entry(sum.account).or_default().opening += balance;
    }

    pub fn merge(&mut self, other: Self) {
        for (account, turnover) in other.accounts {
            self.accounts.entry(account).or_default().add(turnover);
        }
        for (name, turnover) in other.payment_accounts {
            self.payment_accounts.entry(name).or_default().add(turnover);
        }
        self.posted.merge(&other.posted);
        for (rate, amounts) in other.documents {
            self.add_amounts(rate, amounts);
        }
    }

    fn add_amounts(&mut self, rate: Option<u16>, amounts: Amounts) {
        *self.documents.entry(rate).or_default() += amounts;
    }

    pub fn add_document(&mut self, document: &Content) {
        for (rate, amounts) in documents::by_rate(document) {
            self.add_amounts(rate.map(|rate| rate.basis_points), amounts);
        }
    }

    /// `clerk` gives the name of a clerk.
    pub fn view(&self, currency: String, clerk: impl Fn(BuyerId) -> Option<String>) -> CurrencyStatement {
        let account = |name: &str| self.balance(name, |account| account.name() == name);
        let till = |till: Till| AccountBalance {
            clerk_id: Some(text::id(till.clerk.0)),
            clerk: clerk(till.clerk),
            ..self.balance(till.way.name(), |account| account.till() == Some(till))
        };
        let tills = self.accounts.keys().filter_map(|account| account.till());
        CurrencyStatement {
            currency,
            accounts: account_names().map(account).collect(),
            payment_accounts: self.payment_accounts(),
            tills: tills.map(till).collect(),
            tax: self.tax(),
        }
    }

    /// Empty unless a named account has postings in the month.
    fn payment_accounts(&self) -> Vec<PaymentAccountSum> {
        if self.payment_accounts.keys().all(|it| it == DEFAULT_ACCOUNT) {
            return Vec::new();
        }
        let sum = |(name, turnover): (&String, &Turnover)| PaymentAccountSum {
            name: name.clone(),
            debit: whole(turnover.debit),
            credit: whole(turnover.credit),
        };
        self.payment_accounts.iter().map(sum).collect()
    }

    /// The sum of the wanted accounts.
    fn balance(&self, name: &str, is_wanted: impl Fn(Account) -> bool) -> AccountBalance {
        let mut sum = Turnover::default();
        for (_, turnover) in self.accounts.iter().filter(|(it, _)| is_wanted(**it)) {
            sum.add(*turnover);
        }
        AccountBalance {
            account: name.to_owned(),
            clerk_id: None,
            clerk: None,
            opening: whole(sum.opening),
            debit: whole(sum.debit),
            credit: whole(sum.credit),
            closing: whole(sum.opening + sum.debit - sum.credit),
        }
    }

    /// The gross amounts add up to [`Totals::invoiced`] of the month's postings.
    fn tax(&self) -> Vec<TaxSum> {
        let sum = |rate, Amounts { net, tax, gross }, without_documents| TaxSum {
            rate,
            without_documents,
            net,
            tax,
            gross,
        };
        let stated = self.documents.iter().rev();
        let stated = stated.map(|(rate, amounts)| sum(*rate, *amounts, false));
        let mut sums: Vec<TaxSum> = stated.collect();
        let gross: i64 = sums.iter().map(|sum| sum.gross).sum();
        let rest = whole(self.posted.invoiced()) - gross;
        let untaxed = Amounts {
            net: rest,
            tax: 0,
            gross: rest,
        };
        sums.extend((rest != 0).then(|| sum(None, untaxed, true)));
        sums
    }
}

/// All accounts, with the tills of a payment method as one.
fn account_names() -> impl Iterator<Item = &'static str> {
    let others = [
        Account::PaidOtherwise,
        Account::PendingRefunds,
        Account::Owed,
        Account::Credit,
        Account::Sales,
        Account::Fees,
        Account::Chargebacks,
        Account::Exchanges,
    ];
    std::iter::once(Account::Provider.name())
        .chain(OfficeWay::ALL.map(OfficeWay::name))
        .chain(others.map(Account::name))
}
