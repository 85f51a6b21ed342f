//! Goal: money that has left the bank account is in the journal of its orders exactly once, and never goes to the buyer
//! again.

use std::sync::atomic::Ordering;

use ledger::Money;
use ledger::journal::{OrderMoney, Totals};
use serde_json::{Value, json};

use crate::after_sale::event;
use crate::bank_columns::rewrite_records;
use crate::bank_statements::{OWN, Office, PAYER, TODAY, camt, table};
use crate::box_office::ORDERS;

/// A debit that the bank marks as a reversal.
pub fn reversal(bank_id: &str, amount: &str, text: &str) -> String {
    let party = format!(
        "<NtryDtls><TxDtls><RltdPties><DbtrAcct><Id><IBAN>{PAYER}</IBAN></Id></DbtrAcct></RltdPties></TxDtls></NtryDtls>"
    );
    let marks = format!("DBIT</CdtDbtInd><RvslInd>true</RvslInd>{party}");
    camt(OWN, bank_id, amount, text).replace("CRDT</CdtDbtInd>", &marks)
}

impl Office {
    pub fn money(&self, order: &str) -> OrderMoney {
        let id = catalogue::text::parse_order(order).expect("an id");
        self.server.backend.read_ledger(id.home(), |ledger| {
            Totals::of(ledger.postings(ledger.order(id).expect("the order")).iter()).money()
        })
    }

    pub async fn is_suspended(&self, order: &str) -> bool {
        let path = format!("/api/v1/orders/{order}");
        let shown = self.server.get(&path, &self.olga).await.expect(200);
        shown["suspensions"][0]["cause"] == "bank_debit"
    }

    pub async fn decide(&self, reason: &str, request: Value) {
        let answer = self.resolve(reason, request).await;
        assert_eq!(answer.status, 204, "{}", String::from_utf8_lossy(&answer.bytes));
    }

    /// Decides about the first transfer of the list, which has to be that of `order`, by the id in `field`.
    async fn decide_transfer(&self, order: &str, field: &str, name: &str) {
        let held = self.bank().await["transfers"][0].take();
        assert_eq!(held["order_id"], order);
        let id = held[field].as_str().expect("an id");
        let path = format!("/api/v1/organizer/bank/entries/{id}");
        assert_eq!(self.server.post(&path, &self.olga, action(name)).await.status, 204);
    }

    /// Removes the first transfer of the list from its file, and confirms that it is unpaid.
    pub async fn dismiss_transfer(&self, order: &str) {
        self.decide_transfer(order, "entry_id", "dismiss").await;
        self.decide_transfer(order, "hold_id", "dismiss").await;
    }

    /// A reservation that a statement has paid.
    pub async fn paid(&self, seat: u8) -> (String, String) {
        let order = self.reserve(seat).await;
        assert_eq!(self.import(&table(&[("50", &order.1)])).await, [1, 0, 0, 0]);
        order
    }

    /// An order and the unsent file with its refund, which a debit of 20.00 holds.
    async fn held_refund(&self) -> ((String, String), Value) {
        let order = self.paid(1).await;
        self.refund(&order.0).await;
        let file = self.create_file().await.expect(201);
        self.import(&table(&[("-20", &order.1)])).await;
        (order, file)
    }

    #[track_caller]
    fn assert_paid_out(&self, order: &str) {
        let money = self.money(order);
        assert_eq!((money.paid_out, money.owed), (Money(5_000), Money::ZERO));
    }
}

pub fn action(name: &str) -> Value {
    json!({ "action": name })
}

#[tokio::test]
async fn a_marked_reversal_charges_back_every_order_of_its_payment_until_it_is_paid_again() {
    let office = Office::open().await;
    let (one, two) = (office.reserve(1).await, office.reserve(2).await);
    office.import(&table(&[("107", "Two nights")])).await;
    office
        .decide("unknown", json!({"action": "book", "order": one.0}))
        .await;
    office.decide("excess", json!({"action": "book", "order": two.0})).await;
    let file = reversal("1", "107", "Two nights");
    office.server.backend.loses_next_proposal.store(true, Ordering::SeqCst);
    assert!(office.send(&file, "").await.status.is_server_error());
    tokio::join!(office.import(&file), office.import(&file));
    // The rest of the payment has left the list with it.
    assert_eq!(office.listed().await, ["reversal 10700"]);
    assert_eq!(office.bank().await["entries"][0]["posted"], true);
    office.decide("reversal", action("dismiss")).await;
    for (order, _) in [&one, &two] {
        assert_eq!(office.money(order).charged_back, Money(5_000));
        assert!(!office.is_suspended(order).await);
        office.refund(order).await;
    }
    office.create_file().await.refused(409, "NOTHING_OWED");
    let takings = office.server.get("/api/v1/organizer/takings", &office.olga).await;
    let till = &takings.expect(200)["takings"][0];
    assert!(till["taken"] == 10_000 && till["returned"] == 0, "{till}");
    let path = format!("/api/v1/organizer/statement?month={}", &TODAY[..7]);
    let statement = office.server.get(&path, &office.olga).await.expect(200);
    let till = &statement["currencies"][0]["tills"][0];
    assert!(till["credit"] == 10_000 && till["closing"] == 0, "{till}");

    let again = table(&[("50", &one.1), ("50", &one.1)]);
    assert_eq!(office.import(&again).await, [0, 2, 0, 0]);
    office.decide("reversed", action("book")).await;
    office
        .resolve("reversed", action("book"))
        .await
        .refused(409, "ORDER_IN_PAYMENT");
    assert_eq!(office.money(&one.0).charged_back, Money::ZERO);
    assert_eq!(office.create_file().await.expect(201)["total"]["amount"], 5_000);
}

#[tokio::test]
async fn a_reversal_of_refunded_money_overdraws_the_other_order_of_its_transfer() {
    let office = Office::open().await;
    let (one, two) = (office.reserve(1).await, office.reserve(2).await);
    office.import(&table(&[("100", "Two nights")])).await;
    for (reason, order) in [("unknown", &one), ("excess", &two)] {
        let book = json!({"action": "book", "order": order.0});
        office.decide(reason, book).await;
    }
    office.refund(&one.0).await;
    let (payout, all) = (
        format!("{ORDERS}/{}/payout", one.0),
        json!({"amount": {"amount": 5_000}}),
    );
    let paid_out = office.server.post(&payout, &office.olga, all).await;
    paid_out.expect(200);
    office.import(&reversal("1", "100", "Two nights")).await;
    let history = format!("{ORDERS}/{}/history", two.0);
    let history = office.server.get(&history, &office.olga).await.expect(200);
    assert_eq!(history["disputed_origin"], one.0);
}

#[tokio::test]
async fn a_reversal_takes_listed_money_before_that_of_an_order() {
    let office = Office::open().await;
    let twice = office.reserve(1).await;
    office.import(&table(&[("50", &twice.1), ("50", &twice.1)])).await;
    office.import(&reversal("1", "50", &twice.1)).await;
    assert_eq!(office.listed().await, ["reversal 5000"]);
    assert_eq!(office.money(&twice.0).charged_back, Money::ZERO);
    office.import(&reversal("2", "50", &twice.1)).await;
    assert_eq!(office.money(&twice.0).charged_back, Money(5_000));

    // The reversal is imported before its payment, and the buyer pays again.
    let early = office.reserve(2).await;
    office.import(&reversal("3", "50", &early.1)).await;
    office.import(&camt(OWN, "4", "50", &early.1)).await;
    assert_eq!(office.status(&early.0).await, "pending");
    assert_eq!(office.import(&camt(OWN, "5", "50", &early.1)).await, [1, 0, 0, 0]);

    // The listed payment is the one that a clerk has recorded by hand.
    let by_hand = office.reserve(3).await;
    let pay = format!("{ORDERS}/{}/pay", by_hand.0);
    office
        .server
        .post(&pay, &office.olga, json!({"method": "transfer"}))
        .await
        .expect(200);
    office.import(&table(&[("50", &by_hand.1)])).await;
    office.import(&reversal("6", "50", &by_hand.1)).await;
    assert_eq!(office.money(&by_hand.0).charged_back, Money(5_000));
    assert_eq!(office.listed().await, ["reversal 5000"; 4]);
    assert_eq!(office.money(&early.0).charged_back, Money::ZERO);
}

#[tokio::test]
async fn a_clerk_names_the_order_of_an_ambiguous_reversal() {
    let office = Office::open().await;
    let (one, two) = (office.paid(1).await, office.paid(2).await);
    office.import(&reversal("1", "50", "Returned")).await;
    assert!(office.is_suspended(&one.0).await && office.is_suspended(&two.0).await);
    office
        .resolve("reversal", action("dismiss"))
        .await
        .refused(409, "PAYMENT_DISPUTED");
    office
        .resolve("reversal", action("reverse"))
        .await
        .refused(422, "FIELD_INVALID");
    office
        .decide("reversal", json!({"action": "reverse", "order": two.0}))
        .await;
    assert_eq!(
        [&one, &two].map(|it| office.money(&it.0).charged_back),
        [0, 5_000].map(Money)
    );
    assert!(!office.is_suspended(&one.0).await && office.listed().await.is_empty());
    office.refund(&one.0).await;
    assert_eq!(office.create_file().await.expect(201)["total"]["amount"], 5_000);
}

#[tokio::test]
async fn a_refund_by_hand_suspends_its_order_and_is_recorded_once() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (owed, recorded, valid) = (office.paid(1).await, office.paid(2).await, office.paid(3).await);
    office.refund(&owed.0).await;
    office.refund(&recorded.0).await;
    let payout = |order: &str| format!("{ORDERS}/{order}/payout");
    let all = json!({"amount": {"amount": 5_000}});
    server.post(&payout(&recorded.0), olga, all.clone()).await.expect(200);
    let debits = [
        ("-50", &*owed.1),
        ("-50", &*recorded.1),
        ("-10", &*valid.1),
        ("-5", &*valid.1),
    ];
    assert_eq!(office.import(&table(&debits)).await, [0, 4, 0, 0]);
    server
        .post(&payout(&owed.0), olga, all)
        .await
        .refused(409, "PAYMENT_SUSPENDED");
    for _ in debits {
        assert!(office.is_suspended(&valid.0).await || office.money(&valid.0).paid_out == Money(1_500));
        office.decide("reversal", action("refund")).await;
    }
    for (order, paid_out) in [(&owed, 5_000), (&recorded, 5_000), (&valid, 1_500)] {
        assert_eq!(office.money(&order.0).paid_out, Money(paid_out));
        assert!(!office.is_suspended(&order.0).await);
    }
    office.refund(&valid.0).await;
    assert_eq!(office.create_file().await.expect(201)["total"]["amount"], 3_500);

    // Nothing is left that a further debit could refund.
    office.import(&table(&[("-20", &owed.1)])).await;
    office
        .resolve("reversal", action("refund"))
        .await
        .refused(409, "PRICE_CHANGED");
    office.decide("reversal", action("dismiss")).await;
    assert!(!office.is_suspended(&owed.0).await);
}

#[tokio::test]
async fn a_fee_does_not_hide_the_payment_of_a_reversal() {
    let office = Office::open().await;
    let (one, two, twice) = (office.reserve(1).await, office.reserve(2).await, office.paid(3).await);
    office.import(&table(&[("100", &one.1)])).await;
    office.decide("excess", action("book")).await;
    office.decide("excess", json!({"action": "book", "order": two.0})).await;
    office.import(&table(&[("50", &twice.1), ("50", &twice.1)])).await;
    office.import(&reversal("1", "103", &one.1)).await;
    office.import(&reversal("2", "53", &twice.1)).await;
    assert_eq!(office.listed().await, ["reversal 300"; 2]);
    assert!(!office.is_suspended(&twice.0).await);
    for _ in 0..2 {
        office.decide("reversal", action("dismiss")).await;
    }
    let charged = [&one, &two, &twice].map(|it| office.money(&it.0).charged_back);
    assert_eq!(charged, [5_000, 5_000, 0].map(Money));
}

#[tokio::test]
async fn a_debit_reaches_an_order_whatever_a_clerk_has_done_first() {
    let office = Office::open().await;
    let late = office.reserve(1).await;
    office.import(&table(&[("50", &late.1), ("-50", &late.1)])).await;
    let pay = format!("{ORDERS}/{}/pay", late.0);
    office
        .server
        .post(&pay, &office.olga, json!({"method": "transfer"}))
        .await
        .expect(200);
    assert!(office.is_suspended(&late.0).await);
    office.decide("reversal", action("reverse")).await;
    assert_eq!(office.money(&late.0).charged_back, Money(5_000));

    let dismissed = office.paid(2).await;
    office.import(&table(&[("-50", &dismissed.1)])).await;
    office.decide("reversal", action("dismiss")).await;
    assert_eq!(office.import(&reversal("1", "50", &dismissed.1)).await, [0, 1, 0, 0]);
    assert_eq!(office.money(&dismissed.0).charged_back, Money(5_000));
}

#[tokio::test]
async fn a_refund_by_hand_is_told_from_other_money_of_its_payer() {
    let office = Office::open().await;
    let (one, two) = (office.paid(1).await, office.paid(2).await);
    // A duplicate that is returned by hand is no refund of the order.
    office.import(&table(&[("50", &one.1), ("50", &one.1)])).await;
    office.decide("repeated", action("dismiss")).await;
    office.import(&table(&[("-50", &one.1)])).await;
    office.decide("reversal", action("refund")).await;
    assert_eq!(office.money(&one.0).returned, Money::ZERO);

    office.import(&table(&[("-50", "Refund")])).await;
    office
        .resolve("reversal", action("refund"))
        .await
        .refused(422, "FIELD_INVALID");
    office
        .decide("reversal", json!({"action": "refund", "order": two.0}))
        .await;
    assert_eq!(
        [&one, &two].map(|it| office.money(&it.0).paid_out),
        [0, 5_000].map(Money)
    );

    // The payout of a file does not account for a further debit.
    office.refund(&one.0).await;
    office.create_file().await.expect(201);
    office.import(&table(&[("-20", &one.1)])).await;
    office
        .resolve("reversal", action("refund"))
        .await
        .refused(409, "PRICE_CHANGED");
}

#[tokio::test]
async fn both_instalments_of_an_order_can_be_reversed() {
    let office = Office::open().await;
    for (seat, first, second) in [(1, 30, 20), (2, 20, 30)] {
        let order = office.reserve(seat).await;
        office.import(&table(&[("30", &order.1), ("20", &order.1)])).await;
        let entries = office.bank().await["entries"].take();
        let mut entries = entries.as_array().expect("a list").iter();
        let larger = entries
            .find(|it| it["amount"]["amount"] == 3_000)
            .expect("it is listed");
        let path = format!(
            "/api/v1/organizer/bank/entries/{}",
            larger["entry_id"].as_str().expect("an id")
        );
        let book = json!({"action": "book", "accept_shortfall": true});
        assert_eq!(office.server.post(&path, &office.olga, book).await.status, 204);
        assert_eq!(office.money(&order.0).paid, Money(5_000));
        assert_eq!(office.listed().await, [""; 0]);
        office.import(&reversal("1", &first.to_string(), &order.1)).await;
        assert_eq!(office.money(&order.0).charged_back, Money(first * 100));
        office.decide("reversal", action("dismiss")).await;
        office.import(&reversal("2", &second.to_string(), &order.1)).await;
        assert_eq!(office.money(&order.0).charged_back, Money(5_000));
        office.decide("reversal", action("dismiss")).await;
    }
}

#[tokio::test]
async fn instalments_of_two_payers_are_not_returned_to_one_of_them() {
    let office = Office::open().await;
    let (order, reference) = office.reserve(1).await;
    let lines = table(&[("36", &reference), ("14", &reference)]);
    let lines = lines.replacen(PAYER, "DE75512108001245126199", 1);
    office.import(&lines).await;
    let backend = &office.server.backend;
    backend.loses_next_proposal.store(true, Ordering::SeqCst);
    let book = json!({"action": "book", "accept_shortfall": true});
    assert!(!office.resolve("short", book.clone()).await.status.is_success());
    let path = format!("{ORDERS}/{order}");
    let cancelled = office.server.delete(&path, &office.olga).await;
    assert!(cancelled.status.is_success());
    assert!(!office.resolve("unfinished", book).await.status.is_success());
    assert_eq!(office.listed().await, ["late 5000"]);
    let refused = office.resolve("late", action("return")).await;
    refused.refused(422, "FIELD_INVALID");
}

#[tokio::test]
async fn an_underpaid_order_costs_and_refunds_what_has_arrived() {
    let office = Office::open().await;
    let book = json!({"action": "book", "accept_shortfall": true});
    let (order, reference) = office.reserve(1).await;
    office.import(&table(&[("30", &reference)])).await;
    office.decide("short", book.clone()).await;
    let path = format!("/api/v1/orders/{order}");
    let shown = office.server.get(&path, &office.olga).await.expect(200);
    assert_eq!(shown["status"], "paid");
    assert_eq!(shown["price"]["amount"], 3_000);
    assert_eq!(office.money(&order).paid, Money(3_000));
    office.refund(&order).await;
    assert_eq!(office.create_file().await.expect(201)["total"]["amount"], 3_000);

    // Each seat gets its share of the discount, and the last one the rounded cent.
    let want = json!({"event_id": office.event, "seat_ids": ["A-2-1", "A-2-2", "A-2-3"], "email": "ann@example.org"});
    let reserved = office.server.post(ORDERS, &office.olga, want).await.expect(201);
    let id = reserved["order_id"]
        .as_str()
        .and_then(catalogue::text::parse_order)
        .expect("an id");
    let read = || {
        office
            .server
            .backend
            .read_ledger(id.home(), |it| it.order(id).cloned().expect("the order"))
    };
    let reference = sale::bank_transfer::reference(&read()).grouped();
    office.import(&table(&[("140", &reference)])).await;
    office.decide("short", book.clone()).await;
    let prices = Vec::from_iter(read().lines().iter().map(|it| (it.price.price.0, it.price.discount.0)));
    assert_eq!(prices, [(4_667, 333), (4_667, 333), (4_666, 334)]);

    // A part of a reversed payment does not end the chargeback of all of it.
    let (order, reference) = office.paid(2).await;
    office.import(&reversal("1", "50", &reference)).await;
    office.decide("reversal", action("dismiss")).await;
    office.import(&table(&[("40", &reference)])).await;
    let reason = office.bank().await["entries"][0]["reason"].take();
    let booked = office.resolve(reason.as_str().expect("a reason"), book).await;
    booked.refused(409, "PAYMENT_SHORT");
    assert_eq!(office.money(&order).charged_back, Money(5_000));
}

#[tokio::test]
async fn a_refund_by_hand_voids_tickets_only_with_all_their_money() {
    let office = Office::open().await;
    let (order, reference) = office.paid(1).await;
    for (amount, status) in [("-20", "paid"), ("-30", "refunded")] {
        office.import(&table(&[(amount, &reference)])).await;
        office.decide("reversal", action("refund")).await;
        assert_eq!(office.status(&order).await, status);
    }
    let money = office.money(&order);
    assert_eq!((money.paid_out, money.owed), (Money(5_000), Money::ZERO));
}

#[tokio::test]
async fn debits_follow_an_exchange() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let other_date = event(server, |_| ()).await;
    for (seat, decision, charged_back, paid_out) in [(2, "reverse", 5_000, 0), (3, "refund", 0, 5_000)] {
        let old = office.paid(seat).await;
        let shown = server.get(&format!("/api/v1/orders/{}", old.0), olga).await.expect(200);
        let ticket = json!({"ticket_id": shown["ticket_ids"][0], "seat_id": format!("A-1-{seat}")});
        let request = json!({"event_id": other_date, "tickets": [ticket], "price": {"amount": 5_000}});
        let moved = server
            .post(&format!("{ORDERS}/{}/move", old.0), olga, request)
            .await
            .expect(200);
        let new = moved["order_id"].as_str().expect("an id");
        office.refund(new).await;
        office.import(&table(&[("-50", &old.1)])).await;
        let all = json!({"amount": {"amount": 5_000}});
        server
            .post(&format!("{ORDERS}/{new}/payout"), olga, all)
            .await
            .refused(409, "PAYMENT_SUSPENDED");
        office.decide("reversal", action(decision)).await;
        let money = office.money(new);
        assert_eq!((money.owed, money.paid_out), (Money::ZERO, Money(paid_out)));
        assert_eq!(office.money(&old.0).charged_back, Money(charged_back));
        assert!(!office.is_suspended(new).await);
    }
}

#[tokio::test]
async fn a_clerk_charges_a_debit_to_an_order_that_was_paid_otherwise() {
    let office = Office::open().await;
    for (seat, decision) in [(1, "reverse"), (2, "refund")] {
        let order = office.reserve(seat).await;
        let pay = format!("{ORDERS}/{}/pay", order.0);
        office
            .server
            .post(&pay, &office.olga, json!({"method": "cash"}))
            .await
            .expect(200);
        office.import(&table(&[("-30", &order.1)])).await;
        office
            .decide("reversal", json!({"action": decision, "order": order.0}))
            .await;
        office.refund(&order.0).await;
        let money = office.money(&order.0);
        assert_eq!((money.charged_back, money.owed), (Money(3_000), Money(2_000)));
    }
}

#[tokio::test]
async fn a_debit_takes_a_payment_whose_booking_was_not_finished() {
    for decision in ["refund", "reverse"] {
        let office = Office::open().await;
        let (server, order) = (&office.server, office.reserve(1).await);
        let backend = &server.backend;
        backend.loses_next_proposal.store(true, Ordering::SeqCst);
        office.import(&table(&[("50", &order.1)])).await;
        let pay = format!("{ORDERS}/{}/pay", order.0);
        let paid = server.post(&pay, &office.olga, json!({"method": "cash"}));
        paid.await.expect(200);
        office.import(&table(&[("-50", &order.1)])).await;
        assert_eq!(office.listed().await, ["reversal 5000", "unfinished 5000"]);
        office.decide("reversal", action(decision)).await;
        assert_eq!(office.money(&order.0).charged_back, Money::ZERO);
        assert_eq!(office.listed().await, [""; 0], "no money is left to return");
    }
}

#[tokio::test]
async fn a_reversal_blocks_an_unsent_file_until_its_transfer_is_removed() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (reversed, other) = (office.paid(1).await, office.paid(2).await);
    office.refund(&reversed.0).await;
    office.refund(&other.0).await;
    let file = office.create_file().await.expect(201);
    let path = format!(
        "/api/v1/organizer/bank/files/{}",
        file["file_id"].as_str().expect("an id")
    );
    office.import(&reversal("1", "50", &reversed.1)).await;
    office.decide("reversal", action("dismiss")).await;
    let refusal = server
        .get(&path, olga)
        .await
        .refused(409, "PAYMENT_SUSPENDED")
        .to_string();
    assert!(
        refusal.contains(&reversed.0) && !refusal.contains(&other.0),
        "{refusal}"
    );
    office.create_file().await.refused(409, "NOTHING_OWED");

    office.dismiss_transfer(&reversed.0).await;
    let xml = server.get(&path, olga).await.bytes;
    let xml = String::from_utf8_lossy(&xml);
    assert_eq!(xml.matches("<InstdAmt").count(), 1, "{xml}");
    assert!(xml.replace(' ', "").contains(&other.1.replace(' ', "")), "{xml}");

    // The reversal has replaced the refund, until the buyer pays again.
    let money = office.money(&reversed.0);
    assert_eq!((money.paid_out, money.owed), (Money::ZERO, Money::ZERO));
    office.import(&table(&[("50", &reversed.1), ("50", &reversed.1)])).await;
    office.decide("reversed", action("book")).await;
    assert_eq!(office.money(&reversed.0).owed, Money(5_000));
}

#[tokio::test]
async fn a_refund_by_hand_replaces_its_transfer_in_an_unsent_file() {
    let office = Office::open().await;
    let (by_hand, other) = (office.paid(1).await, office.paid(2).await);
    office.refund(&by_hand.0).await;
    office.refund(&other.0).await;
    office.create_file().await.expect(201);
    office.import(&table(&[("-50", &by_hand.1)])).await;
    let refund = json!({"action": "refund", "order": by_hand.0});
    office.decide("reversal", refund).await;
    assert_eq!(office.bank().await["files"][0]["count"], 1);
    office.assert_paid_out(&by_hand.0);
}

#[tokio::test]
async fn a_dismissed_transfer_is_owed_again_less_a_partial_reversal() {
    let office = Office::open().await;
    let (order, _) = office.held_refund().await;
    office.decide("reversal", action("reverse")).await;
    office.dismiss_transfer(&order.0).await;
    let money = office.money(&order.0);
    assert_eq!((money.paid_out, money.owed), (Money::ZERO, Money(3_000)));
    // The payout stays in the till's sums, so later ones count in full after a closing.
    let closings = office.server.get("/api/v1/organizer/closings", &office.olga).await;
    let sums = json!([{"method": "transfer", "taken": 10_000, "returned": 5_000, "payments": 1}]);
    assert_eq!(closings.expect(200)["open"][0]["sums"], sums);
}

#[tokio::test]
async fn a_transfer_that_is_removed_from_its_file_is_not_payable_again() {
    let office = Office::open().await;
    let (order, _) = office.held_refund().await;
    for _ in 0..2 {
        office.decide_transfer(&order.0, "entry_id", "dismiss").await;
    }
    office.decide("reversal", action("dismiss")).await;
    office.create_file().await.refused(409, "NOTHING_OWED");
    let bank = office.bank().await;
    assert_eq!(bank["transfers"][0]["held_reason"], "removed");
    assert_eq!(bank["files"], json!([]));

    // The bank had the file.
    office.decide_transfer(&order.0, "entry_id", "refund").await;
    assert_eq!(office.bank().await["transfers"], json!([]));
    office.assert_paid_out(&order.0);
}

#[tokio::test]
async fn a_removed_transfer_that_a_statement_shows_cannot_be_confirmed_as_unpaid() {
    let office = Office::open().await;
    let (order, _) = office.held_refund().await;
    office.decide_transfer(&order.0, "entry_id", "dismiss").await;
    office.decide("reversal", action("dismiss")).await;
    let removed = office.bank().await["transfers"][0].take();
    let id = catalogue::text::parse_id(removed["entry_id"].as_str().expect("an id")).expect("an id");

    let text = format!("Refund {} {}", order.1, bank::transfer_mark(id));
    assert_eq!(office.import(&table(&[("-50", &text)])).await, [0, 0, 0, 1]);
    assert_eq!(office.bank().await["transfers"], json!([]));
    let hold = removed["hold_id"].as_str().expect("an id");
    let path = format!("/api/v1/organizer/bank/entries/{hold}");
    let answer = office.server.post(&path, &office.olga, action("dismiss")).await;
    assert_eq!(answer.status, 404);
    office.assert_paid_out(&order.0);
}

/// The return of a payment is rewritten as a refund that a new file has stored, but not yet paid out.
#[tokio::test]
async fn a_transfer_whose_payout_can_still_be_recorded_is_not_dismissed() {
    let office = Office::open().await;
    let order = office.paid(1).await;
    office.import(&table(&[("50", &order.1), ("50", &order.1)])).await;
    office.decide("repeated", action("return")).await;
    office.refund(&order.0).await;
    let as_refund = |content: &mut Value| {
        if content["is_debt"] == false {
            content["is_debt"] = json!(true);
        }
    };
    assert_eq!(rewrite_records(&office.server, as_refund).await, 1);
    let stored = office.bank().await["transfers"][0].take();
    let id = stored["entry_id"].as_str().expect("an id");
    let path = format!("/api/v1/organizer/bank/entries/{id}");
    let answer = office.server.post(&path, &office.olga, action("dismiss")).await;
    answer.refused(409, "BANK_ENTRY_CHANGED");
}

#[tokio::test]
async fn a_transfer_stays_in_its_file_if_the_debit_that_has_held_it_was_unrelated() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (order, file) = office.held_refund().await;
    let id = file["file_id"].as_str().expect("an id");
    let path = format!("/api/v1/organizer/bank/files/{id}");
    server.get(&path, olga).await.refused(409, "PAYMENT_SUSPENDED");
    let held = office.bank().await["transfers"][0].take();
    assert_eq!(held["order_id"], order.0);

    office.decide("reversal", action("dismiss")).await;
    assert_eq!(office.bank().await["transfers"], json!([]));
    let xml = server.get(&path, olga).await.bytes;
    assert_eq!(String::from_utf8_lossy(&xml).matches("<InstdAmt").count(), 1);
}

#[tokio::test]
async fn a_reversal_withdraws_the_credit_of_its_payment_which_is_owed_when_it_is_paid_again() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let with_credit = event(server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let mut orders = Vec::new();
    for seat in ["A-2-1", "A-2-2"] {
        let order = office.reserve_at(olga, &with_credit, seat).await;
        office.import(&table(&[("50", &order.1)])).await;
        let shown = server
            .get(&format!("/api/v1/orders/{}", order.0), olga)
            .await
            .expect(200);
        let given =
            json!({"ticket_ids": shown["ticket_ids"], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
        server.post("/api/v1/returns", &ann, given).await.expect(202);
        orders.push(order);
    }
    // The credit of the other order stays, also after a repetition.
    let order = &orders[0];
    for _ in 0..2 {
        office.import(&reversal("1", "50", &order.1)).await;
        let credit = server.get("/api/v1/credit", &ann).await.expect(200);
        assert_eq!(credit["credit"][0]["balance"]["amount"], 5_000, "{credit}");
    }
    let money = office.money(&order.0);
    assert_eq!(
        (money.charged_back, money.fees, money.owed),
        (Money(5_000), Money(5_000), Money::ZERO)
    );

    office.decide("reversal", action("dismiss")).await;
    office.import(&table(&[("50", &order.1), ("50", &order.1)])).await;
    office.decide("reversed", action("book")).await;
    let money = office.money(&order.0);
    assert_eq!(
        (money.charged_back, money.fees, money.owed),
        (Money::ZERO, Money::ZERO, Money(5_000))
    );
}

/// Of three tickets, the first and the last become credit, some of them after an exchange. The other one is refunded.
#[tokio::test]
async fn a_reversal_that_has_withdrawn_the_credit_of_an_exchange_is_not_deducted_again() {
    for exchanges in [vec![vec![0]], vec![vec![0, 2]], vec![vec![0], vec![2]]] {
        let office = Office::open().await;
        let (server, olga) = (&office.server, &office.olga);
        let for_credit = |event: &mut Value| {
            event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
        };
        let (first, second) = (event(server, for_credit).await, event(server, for_credit).await);
        let ann = server.sign_in("ann@example.org").await;
        let seats = ["A-2-1", "A-2-2", "A-2-3"];
        let want = json!({"event_id": first, "seat_ids": seats, "email": "ann@example.org"});
        let reserved = server.post(ORDERS, olga, want).await.expect(201);
        let order = reserved["order_id"].as_str().expect("an id");
        let id = catalogue::text::parse_order(order).expect("an id");
        let reference = server.backend.read_ledger(id.home(), |ledger| {
            sale::bank_transfer::reference(ledger.order(id).expect("the order")).grouped()
        });
        assert_eq!(office.import(&table(&[("150", &reference)])).await, [1, 0, 0, 0]);
        let tickets_of = async |order: &str| {
            let path = format!("/api/v1/orders/{order}");
            server.get(&path, olga).await.expect(200)["ticket_ids"].take()
        };
        let mut tickets = tickets_of(order).await;
        for places in exchanges {
            let seat = |at: &usize| json!({"ticket_id": tickets[*at], "seat_id": seats[*at]});
            let request = json!({"event_id": second, "tickets": Vec::from_iter(places.iter().map(seat))});
            let path = format!("{ORDERS}/{order}/move");
            let moved = server.post(&path, olga, request).await.expect(200);
            let new = tickets_of(moved["order_id"].as_str().expect("an id")).await;
            for (index, at) in places.into_iter().enumerate() {
                tickets[at] = new[index].clone();
            }
        }
        for ticket in [&tickets[0], &tickets[2]] {
            let back = json!({"ticket_ids": [ticket], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
            server.post("/api/v1/returns", &ann, back).await.expect(202);
        }
        office.refund(order).await;
        office.create_file().await.expect(201);
        office.import(&table(&[("-20", &reference)])).await;
        office.decide("reversal", action("reverse")).await;
        office.dismiss_transfer(order).await;

        let credit = server.get("/api/v1/credit", &ann).await.expect(200);
        assert_eq!(credit["credit"][0]["balance"]["amount"], 8_000, "{credit}");
        let (payout, all) = (format!("{ORDERS}/{order}/payout"), json!({"amount": {"amount": 5_000}}));
        server.post(&payout, olga, all).await.expect(200);
    }
}

/// Release 0.5 recorded a debit only in the bank's side of the order. After a clerk has dismissed its entry, nothing
/// else shows it.
#[tokio::test]
async fn a_debit_of_release_0_5_keeps_its_order_out_of_payout_files() {
    let office = Office::open().await;
    let debited = office.paid(1).await;
    let debit = |content: &mut Value| {
        if content["is_taken"] == true {
            *content = json!({"is_taken": true, "is_short": false, "has_debit": true});
        }
    };
    assert_eq!(rewrite_records(&office.server, debit).await, 1);
    assert!(!office.is_suspended(&debited.0).await && office.listed().await.is_empty());
    office.refund(&debited.0).await;
    office.create_file().await.refused(409, "NOTHING_OWED");
    let held = office.bank().await["transfers"][0].take();
    assert_eq!(held["order_id"], debited.0);
    assert_eq!(held["held_reason"], "reversal");

    // Another order of the same payer is refunded.
    let other = office.paid(2).await;
    office.refund(&other.0).await;
    assert_eq!(office.create_file().await.expect(201)["count"], 1);
    assert_eq!(
        [&debited, &other].map(|it| office.money(&it.0).owed),
        [5_000, 0].map(Money)
    );
}

#[tokio::test]
async fn the_erasure_of_any_buyer_reaches_a_payment_for_several_orders() {
    for erased in ["ann@example.org", "bob@example.org"] {
        let office = Office::open().await;
        let ann = office.reserve(1).await;
        let bob = office
            .reserve_for(&office.olga, &office.event, "A-1-2", "bob@example.org")
            .await;
        office.import(&table(&[("100", &format!("{} {}", ann.1, bob.1))])).await;
        assert!(office.bank().await.to_string().contains(PAYER));
        let buyer = office.server.sign_in(erased).await;
        assert_eq!(office.server.delete("/api/v1/me", &buyer).await.status, 204);
        assert_eq!(office.listed().await, ["several 10000"]);
        assert!(!office.bank().await.to_string().contains(PAYER));
        // The export reads the stored records, and the entry belongs to one of the two.
        let other = if erased == "ann@example.org" {
            "bob@example.org"
        } else {
            "ann@example.org"
        };
        let other = office.server.sign_in(other).await;
        let data = office.server.get("/api/v1/me/data", &other).await.expect(200);
        assert!(!data.to_string().contains(PAYER), "{data}");
    }
}
