//! The shop's own admin sees its problems on the home page, with a link to each remedy. Other houses see none.

use base::alarms::AlarmKind;
use test_server::TestServer;

use crate::organizer::organizer;
use crate::theatre;

const API: &str = "/api/v1/organizer/problems";
const TITLE: &str = "A certificate needs renewal";

#[tokio::test]
async fn problem_is_shown_to_the_shops_admin_until_it_is_solved() {
    let server = TestServer::start().await;
    let (alarms, kind) = (&server.context.alarms, AlarmKind::Certificate);
    alarms.report(kind, "shop.example", Some("<b> has failed".to_owned()));
    let mut olga = organizer(&server, "olga").await;
    // A shop without events has problems too.
    olga.open("/organizer").await.has(TITLE);
    theatre(&server).await;
    let home = olga.open("/organizer").await;
    assert!(home.html.contains("href=\"/organizer/problems#certificate\""));
    let page = olga.open("/organizer/problems").await;
    page.has("port 80 is open");
    assert!(page.html.contains(" has failed") && !page.html.contains("<b> has failed"));
    let token = server.token("olga", "organizer").await;
    let german = server.get(&format!("{API}?language=de"), &token).await;
    let title = &german.expect(200)["problems"][0]["title"];
    assert_eq!(title, "Ein Zertifikat muss erneuert werden");

    let mut otto = organizer(&server, "otto").await;
    otto.open("/organizer").await.has_not(TITLE);
    assert_eq!(otto.open("/organizer/problems").await.status, 403);

    // A check that cannot run ends no problem, and is one itself.
    alarms.report_unchecked(kind, "shop.example", "no answer");
    let home = olga.open("/organizer").await;
    home.has(TITLE);
    home.has("A check could not run");
    alarms.report(kind, "shop.example", None);
    olga.open("/organizer").await.has("Nothing needs attention");
}
