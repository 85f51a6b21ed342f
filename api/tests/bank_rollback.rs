//! Goal: a repair or a restore forgets no money that a bank record proves, and no refund is paid twice.
//!
//! Method: the shards go back to a copy, and are repaired. The system group keeps its state.

use ::after_sale::restore::BankRecords;
use back_office::bank_statements::Comparison;
use back_office::office::corrected_address::finish_moves;
use ledger::command::RepairStep;
use ledger::{Ledger, Money};
use serde_json::{Value, json};
use test_server::server::Answer;

use crate::bank_reversals::{action, reversal};
use crate::bank_statements::{Office, TODAY, table};
use crate::bank_transfer::{choose, offering};
use crate::box_office::ORDERS;

impl Office {
    fn copy(&self) -> Vec<Ledger> {
        while self.server.backend.deliver() {}
        self.server.backend.copy().0
    }

    /// Repairs all shards from `copy`, and returns the findings about bank records. A second comparison must change
    /// nothing.
    async fn repair_from(&self, copy: &[Ledger]) -> Vec<String> {
        self.server.repair_from(copy).await;
        let comparison = Comparison(self.server.context.clone());
        let (listed, findings) = (self.bank().await, self.findings());
        comparison.compare().await.expect("all groups answer");
        assert_eq!((self.bank().await, self.findings()), (listed, findings));
        self.findings()
    }

    fn findings(&self) -> Vec<String> {
        let mut findings = self.server.backend.copy().1.repairs().findings.clone();
        findings.retain(|it| it.starts_with("bank:"));
        findings
    }

    /// Kind and order of each notice.
    async fn notices(&self) -> Value {
        let bank = self.bank().await;
        let notices = bank["notices"].as_array().into_iter().flatten();
        notices.map(|it| json!([it["kind"], it["order_id"]])).collect()
    }

    async fn dismiss_notice(&self) {
        let bank = self.bank().await;
        let id = bank["notices"][0]["entry_id"].as_str().expect("a notice");
        let path = format!("/api/v1/organizer/bank/entries/{id}");
        let send = |name| self.server.post(&path, &self.olga, action(name));
        send("book").await.refused(422, "FIELD_INVALID");
        assert_eq!(send("dismiss").await.status, 204);
    }

    async fn pay_at_counter(&self, order: &str) -> Answer {
        let (path, all) = (format!("{ORDERS}/{order}/payout"), json!({"amount": {"amount": 5_000}}));
        self.server.post(&path, &self.olga, all).await
    }
}

#[tokio::test]
async fn a_lost_booking_pays_its_order_again_or_is_listed() {
    let office = Office::open().await;
    let (kept, unpaid) = (office.reserve(1).await, office.reserve(2).await);
    let copy = office.copy();
    let lost = office.reserve(3).await;
    let file = table(&[("50", &kept.1), ("50", &lost.1)]);
    assert_eq!(office.import(&file).await, [2, 0, 0, 0]);

    let findings = office.repair_from(&copy).await;
    let is_named = |order: &str| findings.iter().any(|it| it.contains(order));
    assert!(is_named(&kept.0) && is_named(&lost.0) && !is_named(&unpaid.0));
    assert_eq!(office.status(&kept.0).await, "paid");
    assert_eq!(office.import(&file).await, [0, 0, 2, 0]);
    assert_eq!(office.listed().await, ["late 5000"]);
    let entry = office.bank().await["entries"][0].take();
    assert!(entry["relisted"] == true && entry["order_id"] == lost.0.as_str());
    office.decide("late", action("return")).await;
    let returned = office.create_file().await.expect(201);
    assert_eq!(returned["total"]["amount"], 5_000);
}

#[tokio::test]
async fn a_repeated_booking_gives_the_tickets_to_the_corrected_address() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (order, reference) = office.reserve(1).await;
    let (path, address) = (format!("{ORDERS}/{order}/mail-address"), "rita@example.org");
    server.patch(&path, olga, json!({ "email": address })).await.expect(200);
    let copy = office.copy();
    assert_eq!(office.import(&table(&[("50", &reference)])).await, [1, 0, 0, 0]);

    assert_eq!(office.repair_from(&copy).await.len(), 1);
    finish_moves(&server.context).await;
    let shown = server.get(&format!("/api/v1/orders/{order}"), olga).await.expect(200);
    let path = format!("/api/v1/tickets/{}", shown["ticket_ids"][0].as_str().expect("an id"));
    let rita = server.sign_in(address).await;
    assert_eq!(server.get(&path, &rita).await.expect(200)["status"], "valid");
}

#[tokio::test]
async fn a_repair_repeats_the_lost_move_of_paid_tickets_to_the_corrected_address() {
    let (rita, mistyped) = ("rita@example.org", "riat@example.org");
    for (kept, lost) in [(None, rita), (Some(mistyped), rita), (Some(mistyped), "")] {
        let office = Office::open().await;
        let (server, olga) = (&office.server, &office.olga);
        let (order, _) = office.reserve(1).await;
        let (path, cash) = (format!("{ORDERS}/{order}/pay"), json!({"method": "cash"}));
        server.post(&path, olga, cash).await.expect(200);
        let path = format!("{ORDERS}/{order}/mail-address");
        if let Some(address) = kept {
            server.patch(&path, olga, json!({ "email": address })).await.expect(200);
        }
        let copy = office.copy();
        server.patch(&path, olga, json!({ "email": lost })).await.expect(200);
        let shown = server.get(&format!("/api/v1/orders/{order}"), olga).await.expect(200);
        let id = catalogue::text::parse_ticket(shown["ticket_ids"][0].as_str().expect("a ticket")).expect("an id");
        let holder_and_revision = || {
            server.backend.read_ledger(id.shard(), |it| {
                (it.tickets().get(id).expect("a ticket").buyer, it.tickets().revision(id))
            })
        };
        let (customer, _) = holder_and_revision();

        assert!(office.repair_from(&copy).await.is_empty());
        assert_ne!(holder_and_revision().0, customer);
        finish_moves(&server.context).await;
        let moved = holder_and_revision();
        assert_eq!(moved.0, customer, "from {kept:?} to {lost:?}");
        finish_moves(&server.context).await;
        assert_eq!(holder_and_revision(), moved, "a second pass");
        if lost == rita {
            let path = format!("/api/v1/tickets/{}", catalogue::text::id(id.0));
            let rita = server.sign_in(rita).await;
            assert_eq!(server.get(&path, &rita).await.expect(200)["status"], "valid");
        }
    }
}

#[tokio::test]
async fn the_payout_of_a_dismissed_transfer_is_cancelled_again() {
    let office = Office::open().await;
    let order = office.paid(1).await;
    office.refund(&order.0).await;
    office.create_file().await.expect(201);
    office.import(&table(&[("-20", &order.1)])).await;
    let copy = office.copy();
    office.dismiss_transfer(&order.0).await;
    office.repair_from(&copy).await;
    let money = office.money(&order.0);
    assert_eq!((money.paid_out, money.owed), (Money::ZERO, Money(5_000)));
}

#[tokio::test]
async fn a_debt_in_a_payout_file_is_not_paid_again() {
    let office = Office::open().await;
    let (owed, valid) = (office.paid(1).await, office.paid(2).await);
    let unpaid = office.reserve(3).await;
    office.refund(&owed.0).await;
    let copy = office.copy();
    office.import(&table(&[("50", &unpaid.1)])).await;
    office.refund(&valid.0).await;
    office.refund(&unpaid.0).await;
    let file = office.create_file().await.expect(201);
    assert_eq!(file["count"], 3);

    assert_eq!(office.repair_from(&copy).await.len(), 3);
    assert_eq!(
        office.notices().await,
        json!([["refund_lost", valid.0], ["payment_returned", unpaid.0]])
    );
    // The clerk voids the tickets whose refund was lost.
    office.refund(&valid.0).await;
    for (order, _) in [&owed, &valid] {
        let money = office.money(order);
        assert_eq!((money.paid_out, money.owed), (Money(5_000), Money::ZERO));
        let again = office.pay_at_counter(order).await;
        again.refused(409, "NOTHING_OWED");
    }
    assert_eq!(office.status(&unpaid.0).await, "pending");
    assert!(office.listed().await.is_empty());
    office.create_file().await.refused(409, "NOTHING_OWED");
    assert_eq!(office.bank().await["files"], json!([file]));

    // The next payment for this id does not inherit the refund of the lost one.
    let again = table(&[("50", &unpaid.1), ("50", &unpaid.1)]);
    assert_eq!(office.import(&again).await, [1, 0, 1, 0]);
    let comparison = Comparison(office.server.context.clone());
    comparison.compare().await.expect("all groups answer");
    assert_eq!(office.money(&unpaid.0).paid_out, Money::ZERO);
}

#[tokio::test]
async fn reversals_and_decisions_about_debits_are_recorded_again() {
    let office = Office::open().await;
    let [reversed, by_hand, undecided, dismissed] = [
        office.paid(1).await,
        office.paid(2).await,
        office.paid(3).await,
        office.paid(4).await,
    ];
    office.import(&table(&[("-7", &dismissed.1)])).await;
    assert!(office.is_suspended(&dismissed.0).await);
    let copy = office.copy();
    office.decide("reversal", action("dismiss")).await;
    office.import(&table(&[("-20", &by_hand.1)])).await;
    office.decide("reversal", action("refund")).await;
    office.import(&reversal("1", "50", &reversed.1)).await;
    office.decide("reversal", action("dismiss")).await;
    office.import(&table(&[("-9", &undecided.1)])).await;

    assert_eq!(office.repair_from(&copy).await.len(), 2);
    assert_eq!(office.money(&reversed.0).charged_back, Money(5_000));
    assert_eq!(office.money(&by_hand.0).paid_out, Money(2_000));
    assert!(office.is_suspended(&undecided.0).await);
    for (order, _) in [&reversed, &by_hand, &dismissed] {
        assert!(!office.is_suspended(order).await);
    }
    assert_eq!(office.listed().await, ["reversal 900"]);
}

#[tokio::test]
async fn a_reversal_of_a_lost_payment_by_hand_is_listed_again() {
    let office = Office::open().await;
    let (order, reference) = office.reserve(1).await;
    let copy = office.copy();
    let path = format!("{ORDERS}/{order}/pay");
    let pay = || {
        let request = json!({"method": "transfer"});
        office.server.post(&path, &office.olga, request)
    };
    pay().await.expect(200);
    office.import(&reversal("1", "50", &reference)).await;
    office.decide("reversal", action("dismiss")).await;

    office.repair_from(&copy).await;
    assert_eq!(office.listed().await, ["reversal 5000"]);
    pay().await.expect(200);
    assert!(office.is_suspended(&order).await);
}

#[tokio::test]
async fn waiting_transfers_that_a_repair_lacks_or_ends_get_a_notice() {
    let office = Office::open().await;
    let server = &office.server;
    let event = offering(server, 10, |_| ()).await;
    let wait = async |name: &str, seat: &str| {
        let buyer = server.sign_in(&format!("{name}@example.org")).await;
        let order = server.reserve(&event, &buyer, [seat]).await;
        choose(server, &order, &buyer).await.expect(200)
    };
    let kept = wait("ann", "A-1-2").await;
    let copy = office.copy();
    let lost = wait("ben", "B-1-2").await;

    let findings = office.repair_from(&copy).await;
    let reference = lost["bank_transfer"]["reference"].as_str().expect("a text");
    let is_named = findings[0].contains(&reference.replace(' ', ""));
    assert!(findings.len() == 1 && is_named, "{findings:?}");
    let notice = |order: &Value| json!([["reservation_lost", order["order_id"]]]);
    assert_eq!(office.notices().await, notice(&lost));
    office.dismiss_notice().await;

    let order = kept["order_id"].as_str().expect("an id");
    let order = catalogue::text::parse_order(order).expect("an id");
    let is_sold = false;
    let steps = [(order.home(), RepairStep::EndOrder { order, is_sold })];
    let comparison = Comparison(server.context.clone());
    let listed = comparison.before_steps(&steps).await;
    listed.expect("all groups answer");
    assert_eq!(office.notices().await, notice(&kept));
}

#[tokio::test]
async fn after_a_restore_waiting_refunds_are_held_even_without_a_statement() {
    let office = Office::open().await;
    let (order, _) = office.paid(1).await;
    office.refund(&order).await;
    office.server.backend.record_restore();
    office.create_file().await.refused(409, "BANK_CHECK_NEEDED");
    office.dismiss_notice().await;
    office.create_file().await.refused(409, "NOTHING_OWED");
    let held = office.bank().await["transfers"][0].take();
    assert_eq!(
        json!([held["order_id"], held["held_reason"]]),
        json!([order, "restore"])
    );
}

#[tokio::test]
async fn after_a_restore_no_file_is_created_until_a_clerk_has_checked_the_bank() {
    let office = Office::open().await;
    let (order, _) = office.paid(1).await;
    office.refund(&order).await;
    let (in_lost_file, _) = office.paid(2).await;
    office.refund(&in_lost_file).await;
    office.server.backend.record_restore();

    // The bank has booked a lost file as one debit. No request has stored the notice yet.
    let debit = table(&[("-100", "2 transfers")]);
    assert_eq!(office.import(&debit).await, [0, 1, 0, 0]);
    let before_backup = table(&[("-80", "Rent")]).replace(TODAY, "2027-01-12");
    assert_eq!(office.import(&before_backup).await, [0, 0, 0, 1]);
    office.create_file().await.refused(409, "BANK_CHECK_NEEDED");
    let by_hand = office.pay_at_counter(&order).await;
    by_hand.refused(409, "BANK_CHECK_NEEDED");
    assert_eq!(office.notices().await, json!([["restored", null]]));
    office.decide("reversal", action("dismiss")).await;
    let second = table(&[("-100", "2 transfers"), ("-70", "3 transfers")]);
    assert_eq!(office.import(&second).await, [0, 1, 1, 0]);
    office.decide("reversal", action("dismiss")).await;
    office.dismiss_notice().await;
    let rent = table(&[("-80", "Rent")]);
    assert_eq!(office.import(&rent).await, [0, 0, 0, 1]);
    // A new leader compares again.
    let comparison = Comparison(office.server.context.clone());
    comparison.compare().await.expect("all groups answer");

    // The dismissed debits may have paid both refunds.
    office.create_file().await.refused(409, "NOTHING_OWED");
    assert!(office.pay_at_counter(&in_lost_file).await.status.is_success());
    let held = office.bank().await["transfers"][0].take();
    assert_eq!(
        json!([held["order_id"], held["held_reason"]]),
        json!([order, "restore"])
    );
    let id = held["hold_id"].as_str().expect("an id");
    let path = format!("/api/v1/organizer/bank/entries/{id}");
    let confirmed = office.server.post(&path, &office.olga, action("dismiss"));
    assert_eq!(confirmed.await.status, 204);
    assert_eq!(office.create_file().await.expect(201)["count"], 1);
}
