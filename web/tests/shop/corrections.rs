//! The organizer corrects prices after the publication, and sees old and new side by side before anything changes.

use test_server::TestServer;

use crate::browser::Browser;
use crate::{shop, theatre};

#[tokio::test]
async fn a_wrong_price_is_corrected_in_two_steps() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let page = olga.open(&format!("/organizer/events/{event}")).await;
    let form = olga.tab(&page, &["Prices"]).await;
    assert_eq!(form.values("price-0-0"), ["68"]);
    let same = olga.press(&form, "Review changes", &[]).await;
    same.has("No changes yet.");
    let wrong = [("price-0-0", "cheap"), ("places-2", "")];
    let refused = olga.press(&form, "Review changes", &wrong).await;
    assert_eq!(refused.status, 422);
    assert_eq!(refused.values("price-0-0"), ["cheap"]);
    let right = [("price-0-0", "70,50"), ("places-2", "30"), ("order_limit", "4")];
    let shown = olga.press(&refused, "Review changes", &right).await;
    shown.has("Stalls: €70.50 instead of €68");
    shown.has("Floor, Capacity: 30 instead of 20");
    shown.has("Per order: 4 instead of 8");
    // Somebody else is faster.
    let other = [("price-1-0", "43")];
    let theirs = olga.press(&form, "Review changes", &other).await;
    let done = olga.press(&theirs, "Apply changes", &[]).await;
    assert_eq!(done.path, format!("/organizer/events/{event}/live?done=saved"));
    let done = olga.press(&shown, "Apply changes", &[]).await;
    done.has("€70.50");
    done.has("€43");
}
