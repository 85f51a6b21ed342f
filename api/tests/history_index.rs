//! Goal: an order's history keeps its lines when the audit log and the feed no longer have them, and shows new ones at
//! once. Method: an index in memory that follows the feeds only when the test says so.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use base::read_model::{History, HistoryError, IndexedChanges, Listing, OrderLine, PageRequest, subject_of};
use catalogue::backend::{Backend, SYSTEM};
use catalogue::feed::FeedLine;
use catalogue::{AUDIT_RECORDS_MAX, Actor, AuditEntry, AuditRecord, CatalogueCommand, text};
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId, ShardId, TicketId};
use serde_json::json;
use test_server::TestServer;
use test_server::order_id;

/// A read model without lists. It has the facts of each group from number 1 on.
#[derive(Default)]
pub struct Index(Mutex<BTreeMap<ShardId, Vec<FeedLine>>>);

impl Index {
    pub fn install(server: &TestServer) -> Arc<Self> {
        let index = Arc::new(Self::default());
        assert!(server.state.history.set(index.clone()).is_ok());
        index
    }

    pub async fn catch_up(&self, server: &TestServer, group: ShardId) {
        let lines = server.backend.read_feed(group, 1, usize::MAX).await;
        let mut groups = self.0.lock().expect("no panic");
        groups.insert(group, lines.expect("nothing has expired"));
    }

    fn lines(&self, group: ShardId) -> Vec<FeedLine> {
        let groups = self.0.lock().expect("no panic");
        groups.get(&group).cloned().unwrap_or_default()
    }
}

impl History for Index {
    fn orders_of(&self, _: BuyerId, _: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn tickets_of(&self, _: BuyerId, _: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn changes(&self, shard: ShardId, subjects: &[u128]) -> Result<IndexedChanges, HistoryError> {
        let mut lines = self.lines(shard);
        let next = lines.len() as u64 + 1;
        lines.retain(|line| {
            line.change()
                .and_then(subject_of)
                .is_some_and(|id| subjects.contains(&id))
        });
        Ok(IndexedChanges {
            lines,
            next,
            has_gaps: false,
        })
    }

    fn audit_records(&self, id: u128, action: Option<&str>) -> Result<Vec<AuditRecord>, HistoryError> {
        let (lines, id) = (self.lines(SYSTEM), text::id(id));
        let records = lines.iter().filter_map(|line| Some(&line.audit()?.record));
        let wanted = records.filter(|record| {
            record.entry.about.contains(&id) && action.is_none_or(|action| record.entry.action == action)
        });
        Ok(wanted.cloned().collect())
    }
}

/// Pushes all records out of the audit log.
pub async fn fill_audit_log(server: &TestServer) {
    for id in 0..AUDIT_RECORDS_MAX as u128 {
        let entry = AuditEntry {
            id,
            actor: Actor::CommandLine,
            request: String::new(),
            action: "gate.setup".to_owned(),
            about: String::new(),
        };
        let (command, deadline) = (CatalogueCommand::AddAuditEntry, Duration::from_secs(1));
        let added = server.backend.propose_catalogue(entry, command, deadline).await;
        assert!(added.is_ok_and(|added| added.outcome.is_ok()));
    }
}

#[tokio::test]
async fn an_order_keeps_its_history_when_other_work_fills_the_audit_log_and_the_feed() {
    let server = TestServer::start().await;
    let index = Index::install(&server);
    let event = server.event(|_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let (id, ticket) = (&*order_id(&order), tickets[0].as_str());
    let renew = format!("/api/v1/tickets/{ticket}/renew");
    server.post(&renew, &ann, json!({"revision": 0})).await.expect(200);
    let refund = format!("/api/v1/orders/{id}/refund");
    assert!(
        server
            .post(&refund, &olga, json!({"ticket_ids": [ticket]}))
            .await
            .status
            .is_success()
    );

    let path = format!("/api/v1/organizer/orders/{id}/history");
    let expect_lines = async |when: &str| {
        let shown = server.get(&path, &olga).await.expect(200);
        let entries = shown["history"].as_array().expect("a list");
        for kind in ["ticket_renewed", "refund_asked"] {
            let count = entries.iter().filter(|entry| entry["type"] == kind).count();
            assert_eq!(count, 1, "{kind} {when}: {shown}");
        }
    };
    expect_lines("before it is indexed").await;
    assert!(server.get(&path, &olga).await.expect(200)["incomplete"].is_null());
    let shard = text::parse_ticket(ticket).expect("an id").shard();
    index.catch_up(&server, SYSTEM).await;
    index.catch_up(&server, shard).await;
    expect_lines("in both sources").await;
    fill_audit_log(&server).await;
    server.backend.expire_facts(shard, server.backend.feed_range(shard).end);
    assert!(server.backend.audit_records(id).is_empty());
    expect_lines("only in the index").await;
}
