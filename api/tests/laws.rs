//! Goal: an event that follows the law of a place cannot get rules which that law forbids.

use serde_json::json;
use test_server::TestServer;

use crate::after_sale::event;

#[tokio::test]
async fn rules_that_the_chosen_law_forbids_are_refused_by_field() {
    let server = TestServer::start().await;
    let path = format!("/api/v1/events/{}", event(&server, |_| {}).await);
    let olga = server.token("olga", "organizer").await;
    let change = async |about| server.patch(&path, &olga, json!({ "about": about })).await;
    for (rules, field) in [
        (json!({"law": "US", "pass_on": false}), "pass_on"),
        (json!({"law": "US", "ends_at": "2998-01-01T00:00:00Z"}), "ends_at"),
        (json!({"law": "CA-QC", "resale": {"kept": 1}}), "resale.kept"),
        (json!({"resale": {"kept": 0, "as_credit": true}}), "resale.as_credit"),
    ] {
        let refused = change(json!({ "after_sale": rules })).await;
        let refused = refused.refused(422, "FIELD_INVALID");
        assert_eq!(refused["field"], format!("about.after_sale.{field}"));
    }
    for rules in [
        json!({"law": "GB", "pass_on": false, "resale": {"kept": 500}}),
        json!({"law": "CA-QC", "resale": {"kept": 0}}),
        json!({"law": "US"}),
    ] {
        change(json!({ "after_sale": rules })).await.expect(200);
        let shown = server.get(&path, "").await.expect(200);
        assert_eq!(shown["about"]["after_sale"]["law"], rules["law"]);
    }
    let later = change(json!({"changing_codes": true})).await;
    assert_eq!(later.refused(422, "FIELD_INVALID")["field"], "about.changing_codes");
}
