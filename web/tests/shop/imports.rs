//! An organizer corrects the preview of another system's ticket list, and imports it.

use std::convert::Infallible;
use std::task::Poll;

use axum::body::Body;
use futures::stream;
use http::Request;
use test_server::TestServer;

use crate::browser::Browser;
use crate::shop;

#[tokio::test]
async fn a_ticket_list_is_imported_only_as_it_was_previewed() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let token = server.token("olga", "organizer").await;
    let attendance = format!("/api/v1/events/{event}/attendance");
    let valid = async || server.get(&attendance, &token).await.expect(200)["tickets"].clone();
    let mut olga = Browser::new(shop(&server, None));
    olga.cookies.insert("usher_organizer".to_owned(), token.clone());
    let page = olga.open(&format!("/organizer/events/{event}/import")).await;
    olga.press(&page, "Show preview", &[]).await.has("Choose a file.");
    let damaged = olga.upload(&page, &[], ("old.xlsx", b"PK\x03\x04")).await;
    damaged.has("The workbook cannot be read");

    let accept = ("accept_seats", "true");
    let films = b"Barcode,Film\nF-1,Metropolis\nF-2,Metropolis\nF-3,Nosferatu\n";
    let asked = olga.upload(&page, &[], ("films.csv", films)).await;
    asked.has("The column “Film” divides the lines into groups.");
    asked.has_not("Import tickets");
    let seatless = olga
        .press(&asked, "Update preview", &[("column-2", "column:2:ignore")])
        .await;
    seatless.has("The seats of these tickets were not found");
    seatless.has_not("Import tickets");
    let standing = [("section-0", "sections::Floor")];
    let placed = olga.press(&seatless, "Update preview", &standing).await;
    placed.has("3 valid, 0 void");
    placed.has("from the capacity: Floor: 3");
    let asked = olga
        .press(&asked, "Update preview", &[("column-2", "column:2:status")])
        .await;
    let answers = [("status-2-0", "valid:2:metropolis"), ("status-2-1", "void:2:nosferatu")];
    let asked = olga.press(&asked, "Update preview", &answers).await;
    olga.press(&asked, "Update preview", &[accept])
        .await
        .has("2 valid, 1 void");

    let list = b"Voucher Code,Name,Status\nV-1,<b>Ada,paid\nV-2,Ben,closed\nV-3,Cy,refunded\n";
    let page = olga.upload(&page, &[], ("old.csv", list)).await;
    page.has("Choose “Ticket code” for the column");
    let page = olga
        .press(&page, "Update preview", &[("column-1", "column:1:code")])
        .await;
    page.has("Line 3: Choose whether lines with “closed” are valid.");
    page.has_not("Import tickets");
    let page = olga
        .press(&page, "Update preview", &[("status-3-1", "void:3:closed")])
        .await;
    let page = olga.press(&page, "Update preview", &[accept]).await;
    page.has("1 valid, 2 void");
    page.has("Valid V-1 <b>Ada");
    let page = olga
        .press(&page, "Import tickets", &[("status-3-1", "valid:3:closed")])
        .await;
    page.has("confirm again");
    assert_eq!(valid().await, 0);
    let page = olga.press(&page, "Import tickets", &[]).await;
    page.has("Imported: 2 valid, 1 void.");
    server.backend.advance(10_000);
    assert_eq!(valid().await, 2);
    let newer = olga.upload(&page, &[], ("new.csv", b"Barcode\nV-1\n")).await;
    newer.has("This list lacks tickets of an earlier import: V-2.");
    let newer = olga.press(&newer, "Update preview", &[("void_missing", "true")]).await;
    let page = olga.press(&newer, "Import tickets", &[]).await;
    server.backend.advance(10_000);
    assert_eq!(valid().await, 1);
    olga.press(&page, "Delete imported tickets", &[])
        .await
        .has("were deleted");
    server.backend.advance(10_000);
    assert_eq!(valid().await, 0);
}

#[tokio::test]
async fn a_form_with_a_file_is_not_read_without_the_right() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let mut browser = Browser::new(shop(&server, None));
    let of_event = format!("/organizer/events/{event}/guests");
    let stranger = server.token("oskar", "organizer").await;
    let buyer = server.token("ann", "buyer").await;
    for (path, token, status) in [
        ("/organizer/halls/plan", "forged", 303),
        ("/organizer/halls/plan", &*buyer, 403),
        ("/organizer/halls/check", &*buyer, 403),
        (&*of_event, &*stranger, 404),
    ] {
        let unread = stream::poll_fn(|_| -> Poll<Option<Result<Vec<u8>, Infallible>>> { panic!("the body is read") });
        let request = Request::post(path)
            .header("sec-fetch-site", "same-origin")
            .header("cookie", format!("usher_organizer={token}"))
            .header("content-type", "multipart/form-data; boundary=limit")
            .header("content-length", 1 << 20)
            .body(Body::from_stream(unread));
        let page = browser.send(path, request.expect("a request")).await;
        assert_eq!(page.status, status, "{path}");
    }
}
