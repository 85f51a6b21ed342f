//! Goal: a buyer pays by bank transfer within the event's terms, and the order ends correctly whatever happens before
//! the money arrives.

use back_office::office::ReminderMails;
use bank::Reference;
use catalogue::{BankAccount, CatalogueCommand, House, text};
use futures::future::join_all;
use ledger::Timestamp;
use mail::MailSource;
use people::HouseId;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{becomes, event, mail_to};
use crate::box_office::ORDERS;
use crate::finding_orders::found;
use crate::issued_documents::tax;

const DAY_MS: u64 = 86_400_000;
const IBAN: &str = "DE89370400440532013000";

/// A new one each time, because tokens expire.
async fn clerk(server: &TestServer) -> String {
    server.token("olga", "organizer").await
}

fn in_days(server: &TestServer, days: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + days * DAY_MS))
}

pub async fn set_account(server: &TestServer, account: Value) -> Answer {
    let olga = clerk(server).await;
    let revision = server.get("/api/v1/house", &olga).await.expect(200)["revision"].take();
    let change = json!({"revision": revision, "face": {"bank_account": account}});
    server.patch("/api/v1/house", &olga, change).await
}

async fn set_terms(server: &TestServer, event: &str, seats: u32) -> Answer {
    let terms = json!({"days_to_pay": 7, "ends_days_before": 10, "unpaid_seats_max": seats});
    let path = format!("/api/v1/events/{event}/bank-transfer");
    server.post(&path, &clerk(server).await, terms).await
}

/// An event in 30 days that offers bank transfer for so many seats.
pub async fn offering(server: &TestServer, seats: u32, change: impl FnOnce(&mut Value)) -> String {
    let about = json!({"starts_at": in_days(server, 30), "tax": tax()});
    let event = event(server, |event| {
        event["about"] = about;
        change(event);
    });
    let event = event.await;
    let account = json!({"holder": "Old Theatre", "iban": "de89 3704 0044 0532 0130 00", "bic": "cobadeffxxx"});
    set_account(server, account).await.expect(200);
    set_terms(server, &event, seats).await.expect(200);
    event
}

fn path_of(order: &Value) -> String {
    let id = order["order_id"].as_str().expect("an id");
    format!("/api/v1/orders/{id}")
}

pub async fn choose(server: &TestServer, order: &str, buyer: &str) -> Answer {
    let path = format!("{order}/bank-transfer");
    server.post(&path, buyer, json!({})).await
}

async fn refusal(server: &TestServer, order: &str, buyer: &str) -> Value {
    let refused = choose(server, order, buyer).await;
    let reason = refused.refused(409, "BANK_TRANSFER_UNAVAILABLE")["reason"].take();
    let shown = server.get(order, buyer).await.expect(200);
    assert_eq!(shown.get("bank_transfer_until"), None, "{reason}");
    reason
}

async fn at_office(server: &TestServer, order: &str, route: &str, request: Value) -> Value {
    let path = format!("{}/{route}", order.replace("/api/v1/orders", ORDERS));
    let answer = server.post(&path, &clerk(server).await, request).await;
    answer.expect(200)
}

async fn file(server: &TestServer, path: &str, token: &str) -> String {
    let answer = server.get(path, token).await;
    assert_eq!(answer.status, 200, "{answer:?}");
    String::from_utf8_lossy(&answer.bytes).into_owned()
}

in_both_placements!(a_late_transfer_pays_its_order_under_the_reference_that_was_sent);
async fn a_late_transfer_pays_its_order_under_the_reference_that_was_sent(placement: Placement) {
    let server = &placement.server().await;
    let event = offering(server, 10, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let order = server.reserve(&event, &ann, ["A-1-2", "B-1-2"]).await;
    let (route, dearer) = (format!("{order}/bank-transfer"), json!({"price": {"amount": 1}}));
    let refused = server.post(&route, &ann, dearer).await;
    refused.refused(409, "PRICE_CHANGED");
    let offered = server.get(&order, &ann).await.expect(200)["bank_transfer_until"].take();
    let stranger = choose(server, &order, &server.token("ben", "buyer").await).await;
    stranger.refused(404, "ORDER_UNKNOWN");

    let chosen = choose(server, &order, &ann).await.expect(200);
    assert_eq!(
        (&chosen["status"], &chosen["held_until"]),
        (&json!("pending"), &offered)
    );
    let transfer = &chosen["bank_transfer"];
    assert_eq!(
        choose(server, &order, &ann).await.expect(200)["bank_transfer"],
        *transfer
    );
    let reference = Reference::parse(transfer["reference"].as_str().expect("a text"));
    let reference = reference.expect("check digits");
    let code = format!("BCD\n002\n1\nSCT\nCOBADEFFXXX\nOld Theatre\n{IBAN}\nEUR80.00\n\n{reference}");
    assert_eq!(transfer["qr_text"], code);
    let details = [&*reference.grouped(), "DE89 3704 0044 0532 0130 00", "€80"].map(str::to_owned);
    let mail = mail_to(server, "ann@example.org", "Please transfer").await;
    assert!(details.iter().all(|it| mail.contains(it)), "{mail}");
    let other = json!({"event_id": event, "seat_ids": ["A-1-2"], "replaces": chosen["order_id"]});
    let refused = server.post("/api/v1/seats/reserve", &ann, other).await;
    refused.refused(409, "ORDER_AWAITS_TRANSFER");

    server.backend.advance(6 * DAY_MS + DAY_MS / 2);
    let context = server.context.clone();
    let reminders = ReminderMails { context };
    let due = reminders.due(10, &|_| true).ids;
    assert_eq!(due.len(), 1);
    let mail = reminders.message(due[0]).await.expect("a reminder");
    assert!(details.iter().all(|it| mail.text.contains(it)), "{}", mail.text);
    assert!(mail.attachments[0].content.starts_with(b"\x89PNG"));

    server.backend.advance(2 * DAY_MS);
    becomes(server, &order, &clerk(server).await, "expired").await;
    let id = text::parse_event(&event).expect("an id");
    let house = server.context.event(id).expect("the event").organizer;
    let matches = |house| {
        let wanted = [reference.clone()];
        let all = sale::bank_transfer::orders_of(&server.context, HouseId(house), &wanted);
        let all = all.expect("replicas").into_values().flatten();
        Vec::from_iter(all.map(|it| (it.is_expired, it.order.is_paid())))
    };
    assert_eq!((matches(house), matches(house + 1)), (vec![(true, false)], vec![]));
    assert_eq!(found(server, &clerk(server).await, reference.as_str()).await, [&*order]);

    let renewal = json!({"until": in_days(server, 1)});
    let renewed = path_of(&at_office(server, &order, "reservation", renewal).await);
    let shown = server.get(&renewed, &clerk(server).await).await.expect(200);
    assert_eq!(shown["bank_transfer"], *transfer);
    let paid = at_office(server, &renewed, "pay", json!({"method": "transfer"})).await;
    assert_eq!(paid["status"], "paid");
    assert_eq!(matches(house), [(false, true)]);
    mail_to(server, "ann@example.org", "Your 2 tickets").await;
}

in_both_placements!(concurrent_buyers_stay_within_the_limit_of_unpaid_seats);
async fn concurrent_buyers_stay_within_the_limit_of_unpaid_seats(placement: Placement) {
    let server = &placement.server().await;
    let event = offering(server, 3, |_| ()).await;
    let mut orders = Vec::new();
    for seat in ["A-1-2", "A-1-3", "A-1-4", "A-1-5", "B-1-2", "B-1-3", "B-1-4", "B-1-5"] {
        let buyer = server.token(seat, "buyer").await;
        orders.push((server.reserve(&event, &buyer, [seat]).await, buyer));
    }
    let answers = join_all(orders.iter().map(|(order, buyer)| choose(server, order, buyer))).await;
    let answered = |status: u16| {
        let all = orders.iter().zip(&answers);
        Vec::from_iter(all.filter(|(_, it)| it.status == status).map(|(order, _)| order))
    };
    let (waiting, refused) = (answered(200), answered(409));
    assert_eq!((waiting.len(), refused.len()), (3, 5));
    assert_eq!(refusal(server, &refused[0].0, &refused[0].1).await, "limit");
    let (path, olga) = (format!("/api/v1/events/{event}"), clerk(server).await);
    let listed = server.get(&format!("{path}/reservations"), &olga).await.expect(200);
    assert_eq!(listed["reservations"].as_array().map(Vec::len), Some(3));

    // They end in three ways, after the offer has ended.
    let terms = format!("{path}/bank-transfer");
    let ended = server.delete(&terms, &olga).await.expect(200);
    assert_eq!((ended.get("terms"), &ended["unpaid_seats"]), (None, &json!(3)));
    assert_eq!(refusal(server, &refused[0].0, &refused[0].1).await, "off");
    let [(cancelled, first), (online, second), (booked, _)] = waiting[..] else {
        unreachable!("counted above");
    };
    server.delete(&format!("{cancelled}/hold"), first).await.expect(200);
    server.pay(online, second).await.expect(200);
    at_office(server, booked, "pay", json!({"method": "transfer"})).await;
    let unpaid = async || server.get(&terms, &olga).await.expect(200)["unpaid_seats"].take();
    // Other shards report their counts by message.
    for _ in 0..1_000 {
        if unpaid().await == 0 {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    assert_eq!(unpaid().await, 0);
}

#[tokio::test]
async fn bank_transfer_is_not_offered_where_it_would_harm_others_or_come_too_late() {
    let server = &TestServer::start().await;
    let bare = event(server, |_| ()).await;
    let refused = set_terms(server, &bare, 5).await;
    assert_eq!(
        refused.refused(409, "BANK_TRANSFER_UNAVAILABLE")["reason"],
        "no_account"
    );
    for (field, holder, iban) in [
        ("iban", "T", "DE89370400440532013001"),
        // The check digits miss that a digit was dropped.
        ("iban", "T", "DE1712030000001234567"),
        ("holder", " ", IBAN),
    ] {
        let refused = set_account(server, json!({"holder": holder, "iban": iban})).await;
        assert_eq!(refused.json()["field"], format!("bank_account.{field}"));
    }
    assert_eq!(set_terms(server, &bare, 0).await.json()["field"], "unpaid_seats_max");

    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.token("ben", "buyer").await,
    );
    let soon = offering(server, 5, |it| it["about"]["starts_at"] = json!(in_days(server, 9))).await;
    let order = server.reserve(&soon, &ann, ["A-1-2"]).await;
    assert_eq!(refusal(server, &order, &ann).await, "too_late");

    let resale = json!({"resale": {"kept": 0}});
    let resold = offering(server, 5, |it| it["about"]["after_sale"] = resale).await;
    let (_, tickets) = server.buy(&resold, &ann, ["A-1-2"]).await;
    let listing = json!({"ticket_ids": tickets, "refund": {"amount": 5000}});
    assert!(server.post("/api/v1/resales", &ann, listing).await.status.is_success());
    let order = server.reserve(&resold, &ben, ["A-1-2"]).await;
    assert_eq!(refusal(server, &order, &ben).await, "order");

    let crowded = offering(server, 5, |event| {
        event["queue"] = json!({"admit_per_minute": 6000});
        event["currency"] = json!("CHF");
    });
    let crowded = crowded.await;
    let pass = server.admitted(&crowded, &ann).await;
    let mut orders = Vec::new();
    for seat in ["A-1-2", "A-1-3"] {
        let want = json!({"event_id": crowded, "seat_ids": [seat], "queue_token": pass});
        orders.push(path_of(
            &server.post("/api/v1/seats/reserve", &ann, want).await.expect(201),
        ));
    }
    let transfer = choose(server, &orders[0], &ann).await.expect(200)["bank_transfer"].take();
    assert_eq!(
        (&transfer["account"]["iban"], transfer.get("qr_text")),
        (&json!(IBAN), None)
    );
    server.admit_nobody(&crowded).await;
    let join = format!("/api/v1/queue/join?event_id={crowded}");
    server.post(&join, &ben, json!({})).await.expect(200);
    assert_eq!(refusal(server, &orders[1], &ann).await, "people_wait");

    // An earlier date shortens the deadline, and its notice repeats how to pay.
    let (path, olga) = (format!("/api/v1/events/{crowded}"), clerk(server).await);
    let end = in_days(server, 3);
    let earlier = json!({"about": {"starts_at": in_days(server, 2), "ends_at": end}});
    server.patch(&path, &olga, earlier).await.expect(200);
    assert_eq!(server.get(&orders[0], &ann).await.expect(200)["held_until"], end);
    let notice = mail_to(server, "ann@example.org", "stays valid").await;
    assert!(notice.contains("DE89 3704"), "{notice}");
}

#[tokio::test]
async fn cancelling_on_the_last_day_does_not_keep_seats_for_months() {
    let server = &TestServer::start().await;
    let event = offering(server, 5, |_| ()).await;
    for _ in 0..2 {
        let ann = server.token("ann", "buyer").await;
        let order = server.reserve(&event, &ann, ["A-1-2"]).await;
        choose(server, &order, &ann).await.expect(200);
        server.backend.advance(6 * DAY_MS);
        let (path, ann) = (format!("{order}/hold"), server.token("ann", "buyer").await);
        server.delete(&path, &ann).await.expect(200);
    }
    let ann = server.token("ann", "buyer").await;
    let order = server.reserve(&event, &ann, ["A-1-3"]).await;
    assert_eq!(refusal(server, &order, &ann).await, "budget");
    let (path, card) = (format!("{order}/pay"), json!({"payment_method": "pm_ok"}));
    server.post(&path, &ann, card).await.expect(200);
}

#[tokio::test]
async fn one_buyer_neither_keeps_all_extras_nor_fills_the_limit_with_them() {
    let server = &TestServer::start().await;
    let event = offering(server, 5, |event| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(2), json!(2));
        event["areas"] = json!([
            {"name": "Day", "capacity": 50, "tiers": [{"price": 5000}]},
            {"name": "Parking", "kind": "extra", "capacity": 20, "max_per_order": 4, "tiers": [{"price": 500}]},
        ]);
    });
    let event = event.await;
    let reserve = async |buyer: &str, places: &[(&str, u8)]| {
        let places = places
            .iter()
            .map(|(section, count)| json!({"section": section, "count": count}));
        let want = json!({"event_id": event, "general_admission": places.collect::<Value>()});
        let order = server.post("/api/v1/seats/reserve", buyer, want).await;
        path_of(&order.expect(201))
    };
    let (ann, ben) = (server.token("ann", "buyer").await, server.token("ben", "buyer").await);
    for _ in 0..2 {
        let order = reserve(&ann, &[("Parking", 1)]).await;
        choose(server, &order, &ann).await.expect(200);
    }
    let third = reserve(&ann, &[("Parking", 1)]).await;
    assert_eq!(refusal(server, &third, &ann).await, "budget");

    // One complete order is always possible.
    let first = reserve(&ben, &[("Day", 1), ("Parking", 4)]).await;
    choose(server, &first, &ben).await.expect(200);
    let second = reserve(&ben, &[("Day", 1), ("Parking", 4)]).await;
    assert_eq!(refusal(server, &second, &ben).await, "budget");
}

#[tokio::test]
async fn a_school_gets_an_e_invoice_before_it_pays() {
    let server = &TestServer::start().await;
    // With these and the school's reference, the tax invoice is an XRechnung.
    let event = offering(server, 5, |event| {
        let seller = &mut event["about"]["tax"]["seller"];
        (seller["phone"], seller["email"]) = (json!("+49 30 1234567"), json!("office@example.org"));
    });
    let event = event.await;
    let ann = server.sign_in("ann@example.org").await;
    let order = server.reserve(&event, &ann, ["A-1-2", "B-1-2"]).await;
    let [address, receipts, xml] = ["invoice-address", "receipts", "pro-forma.xml"].map(|it| format!("{order}/{it}"));
    let mut school = json!({"company": "Hill & Dale School", "address": "Mill Lane 1", "postcode": "54321", "town": "Lindhaven", "country": "DE", "reference": "04011000-12345-03"});
    server.patch(&address, &ann, school.clone()).await.expect(200);
    server.get(&xml, &ann).await.refused(404, "NOT_FOUND");

    let reference = choose(server, &order, &ann).await.expect(200)["bank_transfer"]["reference"].take();
    let first = file(server, &xml, &ann).await;
    for part in [
        "<ram:TypeCode>325<",
        "<ram:ID>urn:cen.eu:en16931:2017<",
        "<ram:DuePayableAmount>80.00<",
        &format!("<ram:IBANID>{IBAN}<"),
        &format!("<ram:PaymentReference>{}<", reference.as_str().expect("a text")),
    ] {
        assert!(first.contains(part), "{part}: {first}");
    }
    crate::receipts::check("pro-forma", first.as_bytes());
    assert!(
        file(server, &format!("{order}/pro-forma.pdf"), &ann)
            .await
            .starts_with("%PDF")
    );
    let stranger = server.get(&xml, &server.token("ben", "buyer").await).await;
    stranger.refused(404, "ORDER_UNKNOWN");

    // Repetitions and later changes of the event leave it as it is. Another recipient gets a replacement.
    let (path, olga) = (format!("/api/v1/events/{event}"), clerk(server).await);
    server.patch(&path, &olga, json!({"name": "Ball"})).await.expect(200);
    choose(server, &order, &ann).await.expect(200);
    server.patch(&address, &ann, school.clone()).await.expect(200);
    assert_eq!(file(server, &xml, &ann).await, first);
    let number = server.get(&receipts, &ann).await.expect(200)["pro_forma"]["number"].take();
    school["company"] = json!("Town of Lindhaven");
    server.patch(&address, &ann, school).await.expect(200);
    let replaces = format!("<ram:IssuerAssignedID>{}<", number.as_str().expect("a number"));
    assert!(file(server, &xml, &ann).await.contains(&replaces));

    at_office(server, &order, "pay", json!({"method": "transfer"})).await;
    let documents = server.get(&receipts, &ann).await.expect(200);
    assert_eq!(documents.get("pro_forma"), None);
    let invoice = file(server, &format!("{order}/receipt.xml"), &ann).await;
    assert!(invoice.contains("Town of Lindhaven") && invoice.contains("<ram:DuePayableAmount>0.00<"));
}

#[tokio::test]
async fn a_stored_iban_that_does_not_fit_its_country_stays_until_it_is_changed() {
    const SHORT: &str = "DE1712030000001234567";
    let server = &TestServer::start().await;
    let content = Box::new(House {
        revision: 1,
        bank_account: Some(BankAccount {
            holder: "Old".to_owned(),
            iban: SHORT.to_owned(),
            bic: String::new(),
        }),
        ..House::default()
    });
    let olga = clerk(server).await;
    let own = server.get("/api/v1/house", &olga).await.expect(200);
    let house = own["house_id"].as_str().and_then(text::parse_id);
    let house = HouseId(house.expect("an id"));
    crate::access::commit(server, 1, CatalogueCommand::SaveHouse { house, content }).await;
    let save = async |iban: &str| set_account(server, json!({"holder": "New", "iban": iban})).await;

    let other = save("DE981203000000123456789").await;
    assert_eq!(other.json()["field"], "bank_account.iban");
    let saved = save(&bank::grouped(SHORT)).await.expect(200);
    let account = &saved["face"]["bank_account"];
    assert_eq!([&account["holder"], &account["iban"]], ["New", SHORT]);
    save(IBAN).await.expect(200);
    assert_eq!(save(SHORT).await.json()["field"], "bank_account.iban");
}

#[tokio::test]
async fn the_history_of_an_unpaid_order_names_the_email_with_the_bank_details() {
    let server = TestServer::start().await;
    let event = offering(&server, 10, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = path_of(&server.try_reserve(&event, &ann, want).await.expect(201));
    choose(&server, &order, &ann).await.expect(200);
    let id = order.rsplit('/').next().expect("an id");
    let home = text::parse_order(id).expect("an id").home();
    let mails = sale::mails::OrderMails::new(server.context.clone(), home);
    let due = mails.due(10, &|_| true).ids;
    let sent = due.into_iter().map(|id| (id, true)).collect();
    mails.record(sent).await.expect("recorded");
    let (path, olga) = (format!("{ORDERS}/{id}/history"), clerk(&server).await);
    let history = server.get(&path, &olga).await.expect(200);
    let mut entries = history["history"].as_array().expect("a list").iter();
    let latest = entries.find(|it| it["type"] == "mail_sent");
    assert_eq!(latest.expect("an email")["email"], "bank_transfer");
}
