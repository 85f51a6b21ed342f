//! Goal: hall plans and pictures are files, those in the state of an earlier release become files, and a node that
//! lacks the plan of an event refuses to name its seats.
//!
//! Method: a second server on the same backend stands for another node, whose memory has no documents.

use std::sync::atomic::Ordering;
use std::time::Duration;

use back_office::halls::files::move_to_files;
use catalogue::backend::{Backend, read_catalogue};
use catalogue::version::{DOCUMENT_FILES, PREVIOUS};
use catalogue::{CatalogueCommand, Piece, text};
use futures::FutureExt;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::backend::LocalBackend;
use test_server::server::SHARDS;

use super::{CHARTS, event_in, plan, upload};

const PICTURE: &[u8] = include_bytes!("../../../sim-tests/src/workload/dot.png");
const PICTURES: &str = "/api/v1/pictures";

fn id(answer: &Value, field: &str) -> String {
    answer[field].as_str().expect("an id").to_owned()
}

/// Returns the ids of the plan and the picture.
async fn upload_both(server: &TestServer) -> (String, String) {
    let olga = server.token("olga", "organizer").await;
    let chart = server.post(CHARTS, &olga, plan()).await.expect(201);
    let picture = upload(server, PICTURES, &olga, PICTURE.to_vec()).await;
    (id(&chart, "chart_id"), id(&picture.expect(201), "picture_id"))
}

/// The numbers of documents in the state and in files.
fn counts(server: &TestServer) -> (usize, usize) {
    read_catalogue(&*server.backend, |catalogue| {
        let documents = catalogue.documents();
        (documents.iter().count(), documents.files().count())
    })
}

async fn another_node(server: &TestServer) -> TestServer {
    TestServer::with_backend(server.backend.clone(), |_| ()).await
}

#[tokio::test]
async fn a_node_without_the_plan_refuses_the_event_and_lists_plans_without_reading_files() {
    let server = TestServer::start().await;
    let (chart, picture) = upload_both(&server).await;
    assert_eq!(counts(&server), (0, 2));
    let event = server.event(|event| *event = event_in(&json!(chart))).await;
    let path = format!("/api/v1/events/{event}");
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(shown["sections"][0]["category_name"], "All");

    let (other, blobs) = (another_node(&server).await, &server.backend.blobs);
    let olga = other.token("olga", "organizer").await;
    let listed = other.get(CHARTS, &olga).await.expect(200);
    assert_eq!(listed["charts"], json!([{"chart_id": chart, "name": "Barn"}]));
    assert_eq!(other.state.picture(&picture).map(|it| it.kind), Some("image/png"));
    assert_eq!(blobs.reads.load(Ordering::SeqCst), 0);

    blobs.is_down.store(true, Ordering::SeqCst);
    let picture = format!("{PICTURES}/{picture}");
    for path in [&path, &picture, &format!("{CHARTS}/{chart}")] {
        other.get(path, "").await.refused(503, "NOT_READY");
    }
    let mut second = plan();
    second["name"] = json!("Stable");
    other.post(CHARTS, &olga, second).await.refused(503, "NOT_READY");
    assert_eq!(counts(&server), (0, 2));

    blobs.is_down.store(false, Ordering::SeqCst);
    let record = other.state.event(text::parse_event(&event).expect("an id"));
    let record = record.expect("it exists");
    let _pins = other.context.load_documents(&record).await.expect("its file");
    assert_eq!(other.get(&path, "").await.expect(200)["sections"], shown["sections"]);
    assert_eq!(other.get(&picture, "").await.status, 200);
}

#[tokio::test]
async fn documents_of_an_earlier_version_become_files_once_they_are_stored() {
    let source = TestServer::start().await;
    let (chart, picture) = upload_both(&source).await;
    source.event(|_| ()).await;
    let owner = Some(source.backend.events()[0].organizer);
    let documents = source.backend.blobs.files().clone();
    // That release has kept metadata.
    let located = bytes::Bytes::from([PICTURE, b"53,32.7411N"].concat());
    let backend = LocalBackend::at_version(SHARDS, DOCUMENT_FILES - 1);
    for piece in documents
        .values()
        .chain([&located])
        .flat_map(|it| Piece::all(it, owner))
    {
        let store = CatalogueCommand::StorePiece(piece);
        let stored = backend.propose_own_change(store, Duration::ZERO);
        stored.await.expect("committed").outcome.expect("accepted");
    }
    backend.upgrade(PREVIOUS);
    let server = TestServer::with_backend(backend.clone(), |_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let paths = [
        CHARTS.to_owned(),
        format!("{CHARTS}/{chart}"),
        format!("{PICTURES}/{picture}"),
    ];
    let mut before = Vec::new();
    for path in &paths {
        before.push(server.get(path, &olga).await.bytes);
    }
    let described = server.state.picture(&picture);
    let located = text::id(catalogue::DocumentId::of(&located).0);
    let public = server.get(&format!("{PICTURES}/{located}"), "").await;
    assert_eq!(public.bytes, PICTURE);

    backend.blobs.is_down.store(true, Ordering::SeqCst);
    assert!(move_to_files(&server.context).await.is_err());
    assert_eq!(counts(&server), (3, 0));
    backend.blobs.is_down.store(false, Ordering::SeqCst);
    assert_eq!(move_to_files(&server.context).await.ok(), Some(3));
    assert_eq!(counts(&server), (0, 3));

    let other = another_node(&server).await;
    for (path, before) in paths.iter().zip(before) {
        let answer = other.get(path, &olga).await;
        assert!(answer.status == 200 && answer.bytes == before, "{path}");
    }
    assert_eq!(other.state.picture(&picture), described);
}

#[tokio::test]
async fn a_copy_does_not_wait_for_all_copies_of_another_house() {
    let server = TestServer::start().await;
    let mut pictures = Vec::new();
    // Equal pictures would be one document, whose copies count for one house.
    for (name, red) in [("olga", 1), ("otto", 2)] {
        let token = server.token(name, "organizer").await;
        let mut file = std::io::Cursor::new(Vec::new());
        image::RgbImage::from_pixel(1, 1, image::Rgb([red, 0, 0]))
            .write_to(&mut file, image::ImageFormat::Png)
            .expect("written");
        let stored = upload(&server, PICTURES, &token, file.into_inner()).await;
        pictures.push(id(&stored.expect(201), "picture_id"));
    }
    let context = server.state.core().expect("a core node");
    let copies = Default::default();
    let read = |(at, size): (usize, &'static str)| {
        let copy = back_office::halls::copies::read(context, &copies, &pictures[at], size);
        Box::pin(copy)
    };
    let busy = context.pools.imports.enter(Default::default(), 1).await;
    let mut requests = [(0, "small"), (0, "large"), (1, "small")].map(read);
    for request in &mut requests {
        assert!(request.now_or_never().is_none());
    }
    drop(busy);

    // Olga's second request is never polled again, so a request that waits behind it never ends.
    let [first, _second, other] = requests;
    let both = futures::future::try_join(first, other);
    let both = tokio::time::timeout(Duration::from_secs(60), both).await;
    both.expect("Otto's turn comes").expect("copies");
}

#[tokio::test]
async fn copies_of_a_stored_picture_are_made_once_and_end_with_it() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let mut original = std::io::Cursor::new(Vec::new());
    let image = image::RgbImage::from_pixel(1_000, 50, image::Rgb([200, 30, 30]));
    image.write_to(&mut original, image::ImageFormat::Png).expect("written");
    let original = original.into_inner();
    let stored = upload(&server, PICTURES, &olga, original.clone()).await.expect(201);
    let id = stored["picture_id"].as_str().expect("an id");

    // This node has not seen the upload.
    let other = another_node(&server).await;
    let (context, copies) = (other.state.core().expect("a core node"), Default::default());
    let read = |size| back_office::halls::copies::read(context, &copies, id, size);
    let small = futures::future::try_join_all(["small"; 20].map(read))
        .await
        .expect("copies");
    assert!(small.iter().all(|(_, file)| file.as_ptr() == small[0].1.as_ptr()));
    let size = base::halls::image::recognise(&small[0].1).map(|it| (it.width, it.height));
    assert_eq!(size, Ok((320, 16)));
    let pixels = |file: &[u8]| image::load_from_memory(file).expect("a picture").into_rgb8();
    let large = read("large").await.expect("a copy").1;
    assert_eq!(pixels(&large), pixels(&original));
    let released = sale::events::pictures::read(context, id).await;
    assert_eq!(released.expect("the picture").1, original);

    let path = format!("{PICTURES}/{id}");
    server.get(&format!("{path}/321"), "").await.refused(404, "NOT_FOUND");
    assert_eq!(server.get(&format!("{path}/small"), "").await.status, 200);
    assert_eq!(server.delete(&format!("{CHARTS}/{id}"), &olga).await.status, 204);
    server
        .get(&format!("{path}/small"), "")
        .await
        .refused(404, "DOCUMENT_UNKNOWN");
}
