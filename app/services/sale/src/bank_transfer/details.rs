//! Bank account, payment reference and QR code for paying an order by bank transfer. The house's current account is
//! used.

use api_types::bank_account::BankAccount;
use api_types::orders::{BankTransferView, currency};
use bank::{Iban, epc};
use base::Context;
use catalogue::EventRecord;
use ledger::orders::Order;
use locale::Language;
use locale::format::fill;

use super::reference;
use crate::texts::{BankTransferTexts, OrderMailTexts};

/// The details with which the buyer pays an order by bank transfer: the house's account, the payment reference and the
/// QR code's text.
pub fn details(context: &Context, record: &EventRecord, order: &Order) -> BankTransferView {
    let (house, reference) = (context.house_of(record), reference(order));
    let account = house.as_ref().and_then(|it| it.bank_account.as_ref());
    let qr_text = account.and_then(|account| {
        let payment = epc::Payment {
            holder: &account.holder,
            iban: &Iban::parse(&account.iban)?,
            bic: &account.bic,
            currency: &currency(record),
            amount: order.amount().0,
            reference: &reference,
        };
        payment.qr_text()
    });
    BankTransferView {
        reference: reference.to_string(),
        account: account.map(BankAccount::of),
        qr_text,
    }
}

/// Holder, IBAN and BIC, each after its label.
pub fn account_rows(account: &BankAccount, language: Language) -> Vec<[String; 2]> {
    let holder = BankTransferTexts::of(language).holder;
    let mut rows = vec![
        [holder.to_owned(), account.holder.clone()],
        ["IBAN".to_owned(), bank::grouped(&account.iban)],
    ];
    rows.extend(account.bic.clone().map(|bic| ["BIC".to_owned(), bic]));
    rows
}

/// Holder, IBAN and BIC for documents, one in each line.
pub fn account_lines(account: &BankAccount, language: Language) -> String {
    let labelled = OrderMailTexts::of(language).labelled;
    let rows = account_rows(account, language).into_iter();
    Vec::from_iter(rows.map(|[label, value]| fill(labelled, &[&label, &value]))).join("\n")
}
