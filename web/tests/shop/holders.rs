//! Names and questions for each ticket: the organizer writes them down, buyers answer before they pay, and nothing
//! typed is lost.

use test_server::TestServer;

use crate::browser::Browser;
use crate::{shop, signed_in, theatre};

#[tokio::test]
async fn a_buyer_names_the_people_who_come() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut organizer = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    organizer.cookies.insert("usher_organizer".to_owned(), token);
    let page = organizer.open(&format!("/organizer/events/{event}/questions")).await;
    let more = [
        ("names", "needed"),
        ("text_0", "Which meal?"),
        ("options_0", "Fish\r\nNuts"),
        ("optional_0", "1"),
    ];
    let page = organizer.press(&page, "Add question", &more).await;
    assert_eq!(page.values("text_0"), ["Which meal?"]);
    // A consent without a text is no question, and one that is there twice is refused.
    let twice = [("text_1", "Which meal?"), ("kind_1", "consent")];
    let refused = organizer.press(&page, "Save", &twice).await;
    assert_eq!(refused.status, 422);
    refused.has("This question is a duplicate.");
    let consent = [("text_1", "I may be in photographs."), ("optional_1", "1")];
    let page = organizer.press(&refused, "Add question", &consent).await;
    let once = [("text_2", "Phone"), ("per_order_2", "1")];
    let saved = organizer.press(&page, "Save", &once).await;
    assert_eq!(saved.path, format!("/organizer/events/{event}/questions?done=saved"));
    let page = organizer.open(&format!("/organizer/events/{event}/questions")).await;
    page.has("Fish Nuts");

    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    checkout.has("Attendee details");
    checkout.has("You can transfer tickets to other people. Tickets cannot be returned online.");
    let name = |at: usize| {
        let fields = checkout.html.split("name=\"a.").skip(1);
        let mut fields = fields.filter_map(|rest| Some(format!("a.{}", rest.split_once('"')?.0)));
        fields
            .find(|field| field.starts_with(&format!("a.{at}.")))
            .expect("a field")
    };
    let (first, second) = (name(0), name(1));
    assert_eq!(checkout.text().matches("Phone").count(), 1);
    let phone = format!("o.{}", checkout.values("per_order")[0]);
    // Browsers without the check of the form send it anyway.
    let one = [(&*first, "Ann <Ost>"), (&*phone, "555 <1>")];
    let missing = ann.press(&checkout, "Pay €136", &one).await;
    missing.has("Some details are missing. Your tickets are still reserved.");
    assert_eq!(missing.values(&first), ["Ann <Ost>"]);
    let tickets = ann.press(&missing, "Pay €136", &[(&second, "Ben")]).await;
    tickets.has("Your tickets are confirmed");
    tickets.has("Ann <Ost>");
    tickets.has("Ben");
    let transfer = ann.click(&tickets, "Transfer tickets").await;
    transfer.has("Ann <Ost>");
    transfer.has("Ben");
    let in_office = tickets.path.replace("/o/", "/organizer/orders/");
    organizer.open(&in_office).await.has("Phone – 555 <1>");

    let form = organizer.open(&format!("{in_office}/answers")).await;
    let answers = ann.click(&tickets, "Edit attendee details").await;
    let changed = ann.press(&answers, "Save", &[(&second, "Cleo")]).await;
    changed.has("Saved.");
    let refused = ann.press(&changed, "Save", &[(&second, "")]).await;
    refused.has("Some details are missing.");
    ann.click(&refused, "Back to your tickets").await.has("Cleo");

    // The clerk's form is older than the buyer's change.
    let form = organizer.press(&form, "Save", &[(&phone, "556")]).await;
    assert_eq!(form.values(&second), ["Cleo"]);
    let long = "x".repeat(201);
    let form = organizer.press(&form, "Save", &[(&second, &long)]).await;
    form.has("Enter one line of up to 200 characters.");
    let form = organizer.press(&form, "Save", &[(&second, "")]).await;
    form.has("Saved. Some required answers are still missing.");
    let order = organizer.click(&form, "Back to the order").await;
    order.has("Phone – 556");
    order.has("Answers changed.");
}
