//! Goal: a restored shop shows what it has lost, holds only the orders that need a decision, and returns lost payments
//! when it resumes.
//!
//! Method: the provider keeps its books while the shop goes back to a backup.

use std::collections::BTreeMap;

use ::after_sale::restore::{
    Decision, LossKind, Question, Refusal, Resume, Resumed, UnreadCause, awaits_payments, decide, decisions_of,
    follow_up, losses, resume,
};
use api_types::problem::Code;
use base::config::old_shop::OldShop;
use catalogue::{Actor, AuditEntry};
use futures::future::BoxFuture;
use ledger::events::Sale;
use ledger::{Money, OrderId, Timestamp};
use payments::GatewayAnswer;
use test_server::Backup;

use super::*;

/// A shop whose houses use the account `opera`.
struct Shop {
    server: TestServer,
    provider: Arc<ScriptedGateway>,
}

/// An old shop that was stopped before this time, and does not answer.
struct RestoredAt(Timestamp);

impl OldShop for RestoredAt {
    fn restored_at(&self) -> Option<Timestamp> {
        Some(self.0)
    }

    fn answers_at(&self) -> BoxFuture<'_, Option<String>> {
        Box::pin(async { None })
    }
}

impl Shop {
    async fn open() -> Self {
        let provider = ScriptedGateway::new();
        let opera = vec![named("opera", provider.clone(), &[None])];
        let server = start(LocalBackend::new(SHARDS), None, opera).await;
        Self { server, provider }
    }

    /// An order of two seats that the buyer of this row has paid.
    async fn buy(&self, event: &str, row: u32) -> String {
        let order = Order::reserve(&self.server, event, row).await;
        order.buy_at(None).await;
        order.id
    }

    fn order(&self, id: &str, operator: String) -> Order<'_> {
        Order {
            server: &self.server,
            id: id.to_owned(),
            path: format!("/api/v1/orders/{id}"),
            buyer: operator,
        }
    }

    async fn shown(&self, id: &str) -> Value {
        let operator = self.server.token("otto", "operator").await;
        self.order(id, operator).show().await
    }

    async fn tickets(&self, id: &str) -> Vec<Value> {
        let shown = self.shown(id).await;
        shown["ticket_ids"].as_array().cloned().unwrap_or_default()
    }

    async fn refund_first_ticket(&self, id: &str) {
        let request = json!({"ticket_ids": [self.tickets(id).await[0]]});
        self.order(id, String::new()).refund(request).await;
    }

    fn refunded(&self, id: &str) -> u64 {
        let refunds = self.provider.refunds_of(id).into_iter();
        let live = refunds.filter(|it| it.status != payments::model::RefundState::Failed);
        live.map(|it| it.amount).sum()
    }

    async fn await_refunded(&self, id: &str, amount: u64) {
        until("refunded", async || self.refunded(id) == amount).await;
    }

    /// The restore takes place `after_ms` after the time with which the provider lists its payments.
    async fn restore(mut self, backup: &Backup, after_ms: i64) -> Self {
        self.server.stop();
        let backend = self.server.backend.clone();
        backend.advance(5_000);
        let now = self.server.context.backend.now();
        *self.provider.lists_at.lock().unwrap() = Some(now);
        backend.restore_backup(backup);
        let opera = vec![named("opera", self.provider.clone(), &[None])];
        let restored_at = Timestamp(now.0.saturating_add_signed(after_ms));
        let server = TestServer::with_accounts(backend, None, opera, |config| {
            config.old_shop = Some(Arc::new(RestoredAt(restored_at)));
        });
        Self {
            server: server.await,
            provider: self.provider,
        }
    }

    async fn reconcile(&self) {
        let wait = &mut ReportWait::default();
        let pause = Box::pin(reconcile(&self.server.context, wait)).await;
        assert_eq!(pause.expect("the provider answers"), None);
    }

    async fn resume(&self, options: Resume) -> Resumed {
        let by = AuditEntry {
            id: self.server.context.random_id(),
            actor: Actor::CommandLine,
            request: String::new(),
            action: String::new(),
            about: String::new(),
        };
        let resumed = Box::pin(resume(&self.server.context, by, options)).await;
        resumed.expect("all groups answer")
    }

    fn questions(&self, id: &str) -> Vec<(Money, Question)> {
        let open = decisions_of(&self.server.context, parsed(id)).expect("a replica");
        open.into_iter().map(|it| (it.amount, it.question)).collect()
    }

    fn is_held(&self, id: &str) -> bool {
        let id = parsed(id);
        self.server.backend.read_ledger(id.home(), |it| it.is_suspended(id))
    }

    fn sale(&self, event: &str) -> Sale {
        let record = self.server.state.event(text::parse_event(event).expect("an id"));
        record.expect("an event").plan.rules.sale
    }
}

fn parsed(order: &str) -> OrderId {
    text::parse_order(order).expect("an id")
}

#[tokio::test]
async fn a_lost_refund_returns_with_its_ticket_and_one_without_a_ticket_needs_a_decision() {
    let shop = Shop::open().await;
    let event = shop.server.event(|_| ()).await;
    let mut orders = Vec::new();
    for row in 1..=4 {
        orders.push(shop.buy(&event, row).await);
    }
    let [named, partial, goodwill, failing] = &orders[..] else {
        panic!("four orders")
    };
    let backup = shop.server.backend.back_up();
    shop.refund_first_ticket(named).await;
    shop.await_refunded(named, 5_000).await;
    shop.provider.refund_in_dashboard(partial, 4_500);
    shop.provider.refund_in_dashboard(goodwill, 1_000);
    let fails = shop.provider.refund_in_dashboard(failing, 5_000);
    let shop = shop.restore(&backup, 0).await;
    let context = &shop.server.context;
    shop.reconcile().await;
    assert_eq!(Box::pin(losses(context)).await.unwrap().decisions.len(), 3);
    assert_eq!(shop.tickets(named).await.len(), 1);
    assert!(!shop.is_held(named) && shop.is_held(partial));

    let [(Money(4_500), Question::WhichTickets { paid, tickets })] = &shop.questions(partial)[..] else {
        panic!("{:?}", shop.questions(partial))
    };
    let names = Vec::from_iter(tickets.iter().map(|it| it.name.as_str()));
    assert_eq!((*paid, names), (Money(10_000), vec!["B-left 2 1", "B-left 2 2"]));
    let answer = async |order: &str, places: &[u8]| {
        let decided = decide(context, parsed(order), Decision::RefundedTickets(places.into()));
        decided.await.map_err(|problem| problem.code())
    };
    let kept = shop.tickets(partial).await[0].clone();
    for unknown in [2, 200] {
        assert!(answer(partial, &[unknown]).await.is_err() && shop.is_held(partial));
    }
    assert_eq!(answer(partial, &[1]).await, Ok(()));
    assert_eq!(answer(partial, &[0]).await, Err(Code::TRANSITION_ILLEGAL));
    assert_eq!(shop.tickets(partial).await, [kept]);

    // Open decisions do not delay the shop, and can be made afterwards.
    assert_eq!(shop.resume(Resume::default()).await.refusal, None);
    assert_eq!(answer(goodwill, &[]).await, Ok(()));
    shop.provider.fail_refund(failing, &fails, "expired_or_canceled_card");
    sale::payment_notices::read_payment(context, parsed(failing))
        .await
        .unwrap();
    Box::pin(follow_up(context)).await.unwrap();
    // A repeated reconciliation asks nothing again.
    shop.resume(Resume::default()).await;
    assert!(orders.iter().all(|it| !shop.is_held(it)));
    assert_eq!(shop.tickets(goodwill).await.len(), 2);
    assert_eq!(shop.tickets(failing).await.len(), 2);
    // The rest of the first ticket's price may have been a fee, so it is listed and not sent.
    assert_eq!(shop.order(partial, String::new()).money("owed").await, 500);
    shop.refund_first_ticket(partial).await;
    shop.await_refunded(partial, 9_500).await;
}

#[tokio::test]
async fn a_refund_that_was_open_at_the_backup_is_sent_only_if_a_person_says_that_it_is_owed() {
    let shop = Shop::open().await;
    let event = shop.server.event(|_| ()).await;
    let (paid_out, owed) = (shop.buy(&event, 1).await, shop.buy(&event, 2).await);
    *shop.provider.refunds.lock().unwrap() = vec![GatewayAnswer::Unknown; 1_000];
    shop.refund_first_ticket(&paid_out).await;
    shop.refund_first_ticket(&owed).await;
    let backup = shop.server.backend.back_up();
    let shop = shop.restore(&backup, 0).await;
    shop.provider.refunds.lock().unwrap().clear();
    assert_eq!(shop.resume(Resume::default()).await.refusal, None);
    shop.reconcile().await;
    for (order, decision) in [(&paid_out, Decision::PaidOut), (&owed, Decision::StillOwed)] {
        assert_eq!(shop.questions(order), [(Money(5_000), Question::PaidOtherwise)]);
        assert_eq!(shop.refunded(order), 0);
        decide(&shop.server.context, parsed(order), decision).await.unwrap();
        assert!(!shop.is_held(order));
    }
    shop.await_refunded(&owed, 5_000).await;
    assert_eq!(shop.refunded(&paid_out), 0);
    assert_eq!(shop.order(&paid_out, String::new()).money("owed").await, 0);
}

#[tokio::test]
async fn lost_payments_go_back_once_and_only_when_the_old_shop_has_stopped() {
    let shop = Shop::open().await;
    let event = shop.server.event(|_| ()).await;
    let kept = shop.buy(&event, 1).await;
    let backup = shop.server.backend.back_up();
    let (whole, part) = (shop.buy(&event, 2).await, shop.buy(&event, 3).await);
    shop.provider.refund_in_dashboard(&part, 3_000);
    let shop = shop.restore(&backup, -1_000).await;
    let listed = Box::pin(losses(&shop.server.context)).await.unwrap();
    let lost = listed.lost_payments().map(|it| (it.order, it.amount));
    let expected = [(parsed(&whole), Money(10_000)), (parsed(&part), Money(7_000))];
    assert_eq!(BTreeMap::from_iter(lost), BTreeMap::from(expected));
    assert!(
        listed
            .items
            .iter()
            .all(|it| it.kind == LossKind::LostPayment { email: None })
    );

    let forced = |seen| Resume {
        force: true,
        seen: Some(seen),
        ..Resume::default()
    };
    let refusal = async |options| shop.resume(options).await.refusal;
    assert_eq!(refusal(Resume::default()).await, Some(Refusal::OldShopSells));
    assert_eq!(refusal(forced(0)).await, Some(Refusal::ListChanged));
    assert!(shop.provider.refund_calls.lock().unwrap().is_empty());
    assert_eq!(refusal(forced(listed.fingerprint())).await, None);
    assert_eq!(shop.resume(Resume::default()).await.losses.items, []);
    shop.reconcile().await;
    shop.await_refunded(&whole, 10_000).await;
    shop.await_refunded(&part, 10_000).await;
    assert_eq!(shop.refunded(&kept), 0);
}

#[tokio::test(start_paused = true)]
async fn sales_wait_for_an_unreachable_provider_and_a_cancelled_event_stays_paused() {
    let shop = Shop::open().await;
    let (event, cancelled) = (shop.server.event(|_| ()).await, shop.server.event(|_| ()).await);
    let refunded = shop.buy(&cancelled, 1).await;
    let backup = shop.server.backend.back_up();
    let lost = shop.buy(&event, 2).await;
    let operator = shop.server.token("otto", "operator").await;
    let (path, cancel) = (format!("/api/v1/events/{cancelled}/sale"), json!({"action": "cancel"}));
    shop.server.patch(&path, &operator, cancel).await.expect(200);
    shop.order(&refunded, String::new()).refund(json!({})).await;
    shop.await_refunded(&refunded, 10_000).await;
    let shop = shop.restore(&backup, 0).await;
    let context = &shop.server.context;

    *shop.provider.down.lock().unwrap() = true;
    let Resumed { losses, refusal } = shop.resume(Resume::default()).await;
    assert_eq!(refusal, Some(Refusal::ProviderUnreachable));
    assert!(matches!(losses.unread_accounts[0].cause, UnreadCause::Unreachable(_)));
    let anyway = Resume {
        accepts_unread: true,
        ..Resume::default()
    };
    assert_eq!(shop.resume(anyway).await.refusal, None);
    Box::pin(follow_up(context)).await.unwrap();
    assert!(awaits_payments(context) && shop.sale(&event) == Sale::Paused);

    *shop.provider.down.lock().unwrap() = false;
    shop.reconcile().await;
    Box::pin(follow_up(context)).await.unwrap();
    assert!(!awaits_payments(context));
    assert_eq!((shop.sale(&event), shop.sale(&cancelled)), (Sale::Open, Sale::Paused));
    shop.await_refunded(&lost, 10_000).await;
}

#[tokio::test(start_paused = true)]
async fn a_forced_resume_covers_no_payment_that_the_old_shop_begins_afterwards() {
    let shop = Shop::open().await;
    let event = shop.server.event(|_| ()).await;
    shop.buy(&event, 1).await;
    let backup = shop.server.backend.back_up();
    let lost = shop.buy(&event, 2).await;
    let shop = shop.restore(&backup, -1_000).await;
    let context = &shop.server.context;
    *shop.provider.down.lock().unwrap() = true;
    let forced = Resume {
        force: true,
        accepts_unread: true,
        seen: None,
    };
    assert_eq!(shop.resume(forced).await.refusal, None);
    *shop.provider.down.lock().unwrap() = false;
    shop.reconcile().await;

    let later = context.backend.now().plus_ms(5_000);
    let earlier = shop.provider.lists_at.lock().unwrap().replace(later);
    Box::pin(follow_up(context)).await.unwrap();
    assert!(awaits_payments(context) && shop.refunded(&lost) == 0);
    *shop.provider.lists_at.lock().unwrap() = earlier;
    Box::pin(follow_up(context)).await.unwrap();
    shop.await_refunded(&lost, 10_000).await;
}

#[tokio::test(start_paused = true)]
async fn goodwill_waits_for_the_provider_and_is_paid_on_top_of_an_unreported_refund() {
    let shop = Shop::open().await;
    let event = shop.server.event(|_| ()).await;
    let order = shop.buy(&event, 1).await;
    shop.provider.refund_in_dashboard(&order, 2_000);
    let operator = shop.server.token("otto", "operator").await;
    let path = format!("/api/v1/orders/{order}/refund");
    let grant = async || {
        let (key, body) = ("goodwill-of-ten-euros", json!({"amount": {"amount": 1_000}}));
        shop.server.keyed(&path, &operator, key, body).await
    };
    *shop.provider.down.lock().unwrap() = true;
    grant().await.refused(503, "PAYMENT_PROVIDER_UNAVAILABLE");
    *shop.provider.down.lock().unwrap() = false;
    assert!(grant().await.status.is_success());
    shop.await_refunded(&order, 3_000).await;
}
