use std::collections::BTreeMap;

use ledger::Timestamp;
use server::admin::{
    AttemptId, AttemptView, ForeignFee, PostedOrderView, PostedSuspensionView, PostingView, ProviderPaymentView,
    SettlementView, StatedTaxView,
};

use super::Books;
use super::compare::compare;
use super::journal::{Selection, journal, totals};

/// Kind, debit, credit and amount.
type Step = (&'static str, &'static str, &'static str, u64);

const PAID: Step = ("payment", "provider", "sales", 100);

/// An order with one posting each millisecond.
fn order(name: &str, steps: &[Step]) -> PostedOrderView {
    let posting = |(at_ms, &(kind, debit, credit, amount)): (u64, &Step)| PostingView {
        at_ms,
        kind: kind.to_owned(),
        is_reversal: false,
        debit: debit.to_owned(),
        credit: credit.to_owned(),
        amount,
        is_invoiced: matches!(kind, "payment" | "refund"),
    };
    PostedOrderView {
        order: name.to_owned(),
        event: "event".to_owned(),
        currency: "EUR".to_owned(),
        reference: format!("pay_{name}").into(),
        opened_s: 7,
        postings: (0..).zip(steps).map(posting).collect(),
        suspensions: Vec::new(),
        tax: Vec::new(),
    }
}

fn attempt_id(order: &str) -> AttemptId {
    AttemptId {
        order: order.to_owned(),
        number: 1,
        opened_s: 7,
    }
}

fn payment(order: &str, state: &str, captured: u64) -> ProviderPaymentView {
    ProviderPaymentView {
        reference: format!("pay_{order}").into(),
        attempt: Some(attempt_id(order)),
        state: state.to_owned(),
        amount: 100,
        currency: "EUR".to_owned(),
        captured,
        refunded: 0,
        disputed: 0,
        fee: None,
        foreign_fee: None,
        created_ms: 0,
        settlement: None,
    }
}

fn everything() -> Selection {
    Selection {
        event: None,
        from: Timestamp(0),
        to: Timestamp(1_000),
    }
}

#[test]
fn equal_books_have_no_difference_and_every_kind_of_difference_is_named() {
    let refund = ("refund", "sales", "pending_refunds", 40);
    let books = Books {
        provider: vec![
            payment("paid", "captured", 100),
            payment("partly", "captured", 60),
            payment("declined", "declined", 0),
            payment("credit", "captured", 100),
            payment("surcharge", "captured", 100),
            payment("waits", "awaiting_buyer", 0),
            ProviderPaymentView {
                disputed: 30,
                ..payment("disputed", "captured", 100)
            },
        ],
        orders: vec![
            order("paid", &[PAID]),
            order("partly", &[PAID, refund, ("payout", "pending_refunds", "provider", 40)]),
            order(
                "credit",
                &[
                    PAID,
                    ("fee", "sales", "fees", 10),
                    ("credit_granted", "sales", "credit", 90),
                ],
            ),
            order("surcharge", &[PAID, ("payment", "card", "sales", 20)]),
            order("cash", &[("payment", "cash", "sales", 100)]),
            order("disputed", &[PAID, ("chargeback", "chargebacks", "provider", 30)]),
        ],
        ledger: vec![AttemptView {
            id: attempt_id("waits"),
            event: None,
            amount: 100,
            currency: "EUR".to_owned(),
            state: "awaitingbuyer".to_owned(),
            since_ms: 0,
            reference: "".into(),
        }],
        ..Books::default()
    };
    let found = compare(&books);
    assert_eq!((found.own, found.in_progress), (7, 1));
    assert!(found.differences.is_empty(), "{found:?}");

    type Change = fn(&mut Books);
    let changes: [(Change, &str); 7] = [
        (|books| drop(books.provider.remove(0)), "does not contain"),
        (|books| drop(books.orders.remove(0)), "for no order"),
        (|books| books.provider[0].captured = 99, "keeps €0.99"),
        (|books| books.provider[0].disputed = 100, "keeps €0;"),
        (|books| books.provider[0].currency = "USD".to_owned(), "keeps $1;"),
        (|books| books.provider[1].captured = 100, "worth €0.60"),
        (|books| books.provider[2].state = "authorized".to_owned(), "authorized"),
    ];
    for (change, expected) in changes {
        let mut changed = books.clone();
        change(&mut changed);
        let found = Vec::from_iter(compare(&changed).differences);
        assert!(found.len() == 1 && found[0].what.contains(expected), "{found:?}");
    }

    let recent = Books {
        provider: Vec::new(),
        since_ms: 8_000,
        ..books
    };
    assert!(compare(&recent).differences.is_empty());
}

/// A payment of 100 whose lines have this balance. Its other sums claim that the provider keeps all of it.
fn settled(balance: i64, change: fn(&mut SettlementView)) -> ProviderPaymentView {
    let mut lines = SettlementView {
        balances: [("EUR".to_owned(), balance)].into(),
        ..SettlementView::default()
    };
    change(&mut lines);
    ProviderPaymentView {
        settlement: Some(lines),
        ..payment("o", "captured", 100)
    }
}

/// The texts of the differences, and of the waiting orders.
fn judge(order: PostedOrderView, provider: Vec<ProviderPaymentView>) -> [String; 2] {
    let found = compare(&Books {
        provider,
        orders: vec![order],
        ..Books::default()
    });
    [
        found.differences.iter().map(|it| &*it.what).collect(),
        found.waiting.values().map(|it| &*it.what).collect(),
    ]
}

#[test]
fn the_raw_balance_counts_and_only_open_movements_explain_a_difference() {
    let paid = || order("o", &[PAID]);
    let suspended = |cause: &str, is_open, amount| PostedOrderView {
        suspensions: vec![PostedSuspensionView {
            cause: cause.to_owned(),
            is_open,
            amount,
            at_ms: 0,
        }],
        ..paid()
    };
    let plain = |balance| settled(balance, |_| ());
    let installment = |balance| ProviderPaymentView {
        amount: 25,
        ..settled(balance, |it| it.has_installments = true)
    };
    let in_dollars = settled(100, |it| it.balances.extend([("USD".to_owned(), -108)]));
    #[rustfmt::skip] // it is a table
    let cases = [
        (paid(), plain(100), "", ""),
        (paid(), plain(0), "keeps €0;", ""),
        (paid(), plain(-100), "keeps -€1;", ""),
        (paid(), in_dollars, "and -$1.08", ""),
        (paid(), settled(0, |it| it.uncleared = -100), "", "not cleared"),
        (paid(), settled(-30, |it| it.uncleared = -100), "keeps -€0.30", ""),
        (paid(), installment(25), "", "installments"),
        (paid(), installment(15), "keeps €0.15", ""),
        (suspended("capture_failed", true, 100), plain(100), "", "failed capture"),
        (suspended("capture_failed", true, 100), plain(0), "", "keeps €0;"),
        (suspended("capture_failed", false, 100), plain(0), "keeps €0;", ""),
        (suspended("refund_failed", true, 40), plain(0), "keeps €0;", "failed refund"),
        (suspended("bank_debit", true, 100), plain(0), "keeps €0;", "a clerk"),
    ];
    for (order, payment, difference, waiting) in cases {
        let found = judge(order, vec![payment]);
        for (text, words) in found.iter().zip([difference, waiting]) {
            let fits = text.contains(words) && text.is_empty() == words.is_empty();
            assert!(fits, "{found:?} is not {difference:?}, {waiting:?}");
        }
    }
}

#[test]
fn a_reversed_bank_transfer_is_no_difference() {
    let steps = [
        ("payment", "transfer", "sales", 100),
        ("chargeback", "chargebacks", "transfer", 100),
    ];
    let reversed = PostedOrderView {
        reference: "".into(),
        ..order("o", &steps)
    };
    assert_eq!(judge(reversed, Vec::new()), ["", ""]);
}

#[test]
fn an_account_without_reports_is_named_if_it_has_payments() {
    let accounts = ["default", "reserve"].map(str::to_owned);
    let found = compare(&Books {
        orders: vec![order("o", &[PAID, ("fee", "sales", "fees", 10)])],
        complete_until_ms: accounts.clone().map(|it| (it, 0)).into(),
        without_reports: accounts.into(),
        ..Books::default()
    });
    assert_eq!(Vec::from_iter(found.unread_accounts), ["default"]);
    assert_eq!((found.unreported, found.differences.len()), (1, 0));
}

#[test]
fn each_payment_account_has_its_own_balance_and_fees_under_the_ids_of_its_provider() {
    // Two providers can use the same id.
    let references = ["pay_1", "account:eu:pay_1"];
    let refund = ("provider_refund", "sales", "provider", 40);
    let mut books = Books::default();
    for (fee, reference) in (1..).zip(references) {
        books.orders.push(PostedOrderView {
            reference: reference.into(),
            ..order("o", &[PAID, refund])
        });
        books.provider.push(ProviderPaymentView {
            reference: reference.into(),
            fee: Some(fee),
            ..payment("o", "captured", 60)
        });
    }
    books.provider.push(ProviderPaymentView {
        reference: "account:us:pay_1".into(),
        refunded: 100,
        fee: Some(3),
        ..payment("unsold", "refunded", 0)
    });
    let lines = journal(&books, &everything());
    assert!(lines.iter().all(|it| it.payment == "pay_1"), "{lines:?}");
    let expected = BTreeMap::from([
        (("EUR", "provider"), (99, 40)),
        (("EUR", "provider:eu"), (98, 40)),
        (("EUR", "provider:us"), (0, 3)),
        (("EUR", "provider_fees"), (1, 0)),
        (("EUR", "provider_fees:eu"), (2, 0)),
        (("EUR", "provider_fees:us"), (3, 0)),
        (("EUR", "sales"), (80, 200)),
    ]);
    assert_eq!(totals(&lines), expected);
}

#[test]
fn fees_come_from_the_provider_in_their_currency_and_tax_from_the_documents() {
    let paid = ProviderPaymentView {
        foreign_fee: Some(ForeignFee {
            amount: 3,
            currency: "GBP".to_owned(),
        }),
        settlement: Some(SettlementView {
            further_fees: vec![ForeignFee {
                amount: 4,
                currency: "USD".to_owned(),
            }],
            ..SettlementView::default()
        }),
        ..payment("o", "captured", 100)
    };
    let unsold = ProviderPaymentView {
        refunded: 100,
        fee: Some(2),
        ..payment("unsold", "refunded", 0)
    };
    let steps = [PAID, ("credit_granted", "sales", "credit", 50)];
    let tax = [(0, 20), (1, -10)].map(|(at_ms, amount)| StatedTaxView { at_ms, amount });
    let books = Books {
        provider: vec![paid, unsold],
        orders: vec![PostedOrderView {
            tax: tax.into(),
            ..order("o", &steps)
        }],
        ..Books::default()
    };
    let lines = journal(&books, &everything());
    let expected = BTreeMap::from([
        (("EUR", "credit"), (0, 50)),
        (("EUR", "provider"), (100, 2)),
        (("EUR", "provider_fees"), (2, 0)),
        (("EUR", "sales"), (70, 110)),
        (("EUR", "tax"), (10, 20)),
        (("GBP", "provider"), (0, 3)),
        (("GBP", "provider_fees"), (3, 0)),
        (("USD", "provider"), (0, 4)),
        (("USD", "provider_fees"), (4, 0)),
    ]);
    assert_eq!(totals(&lines), expected);
}
