//! An organizer checks a sale, follows a remedy, and keeps what a rehearsal has measured.

use serde_json::json;
use test_server::TestServer;

use crate::organizer::organizer;

#[tokio::test]
async fn an_organizer_prepares_a_sale() {
    let server = TestServer::with_config(|it| it.mail_limits = Some(Default::default())).await;
    let event = server.event(|it| it["queue"] = json!({"admit_per_minute": 100}));
    let event = event.await;
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    let page = olga.click(&live, "Ready for the sale?").await;
    page.has("Ready for the sale? Yes");

    let few = olga.press(&page, "Check", &[("people", "40")]).await;
    few.has("Not expected to sell out");
    few.has("Everyone can get tickets");
    for (typed, why) in [
        ("", "Enter a whole number"),
        ("many", "Enter a whole number"),
        ("10000001", "At most 10,000,000."),
    ] {
        let refused = olga.press(&few, "Check", &[("people", typed)]).await;
        assert_eq!(refused.status, 422, "{typed}");
        assert_eq!(refused.values("people"), [typed]);
        refused.has(why);
    }
    let half = olga.press(&few, "Check", &[("people", "950")]).await;
    half.has("1 in 2 people will get tickets");
    let large = olga.press(&few, "Check", &[("people", "300,000")]).await;
    large.has("Ready for the sale? 1 thing to fix");
    large.has("About 6 minutes to sell out");
    large.has("36 minutes for 300,000 sign-in codes It sends 8,400 emails a minute (assumed).");
    large.has("--people 300000");
    let changed = olga.press(&large, "Verify just before admission", &[]);
    let changed = changed.await;
    changed.has("Ready for the sale? Yes");
    changed.has("People join with their email address");

    let query = "people=2000&arrivals_per_minute=900&purchases_per_minute=45";
    let linked = olga.open(&format!("{}?{query}", page.path)).await;
    let measured = "900 arrivals (measured) and 45 purchases (measured)";
    linked.has(measured);
    linked.has("These figures are not saved yet. Press Check to keep them.");
    let unchanged = olga.open(&page.path).await;
    assert_eq!(unchanged.values("people"), ["300,000"]);
    unchanged.has_not("(measured)");
    olga.press(&linked, "Check", &[]).await;
    let kept = olga.open(&page.path).await;
    kept.has(measured);
    kept.has("About 12 minutes to sell out 1 in 4 people will get tickets");
    let back = olga.press(&kept, "Verify on joining", &[]).await;
    back.has("Sign-in codes arrive in time");

    let mut otto = organizer(&server, "otto").await;
    assert_eq!(otto.open(&page.path).await.status, 404);
}
