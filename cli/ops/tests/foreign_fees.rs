//! Goal: the accounts balance in every currency, also if the payment provider takes its fee in another one than the price's.

use std::collections::BTreeMap;

use ledger::Timestamp;
use ops::payments::Books;
use ops::payments::journal::{Selection, journal, totals};
use server::admin::{AttemptId, AttemptView, ForeignFee, ProviderPaymentView};

#[test]
fn a_fee_in_another_currency_is_booked_in_that_currency() {
    let id = AttemptId {
        order: "018f0000-0000-7000-8000-000000000001".to_owned(),
        number: 1,
        opened_s: 7,
    };
    let books = Books {
        events: Default::default(),
        provider: vec![ProviderPaymentView {
            reference: "pi_1".to_owned(),
            attempt: Some(id.clone()),
            state: "captured".to_owned(),
            amount: 10_000,
            currency: "EUR".to_owned(),
            captured: 10_000,
            refunded: 0,
            fee: None,
            foreign_fee: Some(ForeignFee {
                amount: 175,
                currency: "GBP".to_owned(),
            }),
            created_ms: 1_000,
        }],
        ledger: vec![AttemptView {
            id,
            event: None,
            amount: 10_000,
            currency: "EUR".to_owned(),
            state: "captured".to_owned(),
            since_ms: 1_000,
            reference: "pi_1".to_owned(),
        }],
    };
    let lines = journal(
        &books,
        &Selection {
            event: None,
            from: Timestamp(0),
            to: Timestamp(u64::MAX),
            tax_rate: 0,
        },
    );
    let account = |currency: &str, name| (currency.to_owned(), name);
    let expected = BTreeMap::from([
        (account("EUR", "provider"), (10_000, 0)),
        (account("EUR", "sales"), (0, 10_000)),
        (account("GBP", "provider"), (0, 175)),
        (account("GBP", "provider_fees"), (175, 0)),
    ]);
    assert_eq!(totals(&lines), expected);
}
