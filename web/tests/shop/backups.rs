//! Only the shop's own admins see and change the place of its backups, and the keys of a bucket are not shown again.

use std::sync::{Arc, Mutex};

use api_types::backup_place::{BackupPlace, NewBackupPlace};
use api_types::problem::Problem;
use base::config::backup_places::BackupPlaces;
use futures::future::BoxFuture;
use serde_json::json;
use test_server::TestServer;

use crate::organizer::organizer;
use crate::theatre;

const PAGE: &str = "/organizer/backups";
const API: &str = "/api/v1/organizer/backup-place";

/// Has the name of the bucket, once one was chosen. Only `good` and its prefixes pass the test.
#[derive(Default)]
pub struct Places(Mutex<Option<String>>);

impl BackupPlaces for Places {
    fn present(&self) -> BoxFuture<'_, BackupPlace> {
        let bucket = self.0.lock().expect("no panics").clone();
        Box::pin(async move {
            BackupPlace {
                is_on_same_disk: Some(bucket.is_none()),
                to: bucket.map_or("/shop/backups".to_owned(), |it| format!("s3://{it}")),
                endpoint: None,
                region: None,
            }
        })
    }

    fn test<'a>(&'a self, place: &'a NewBackupPlace) -> BoxFuture<'a, Result<String, Problem>> {
        Box::pin(async move {
            let failed = Problem::field("bucket", "it fails").with("reason", "failed");
            match &*place.bucket {
                bucket if bucket.starts_with("good") => Ok(format!("s3://{bucket}")),
                _ => Err(failed.with("failure", "NoSuchBucket")),
            }
        })
    }

    fn move_to(&self, place: NewBackupPlace) -> BoxFuture<'_, Result<(), Problem>> {
        *self.0.lock().expect("no panics") = Some(place.bucket);
        Box::pin(async { Ok(()) })
    }
}

#[tokio::test(start_paused = true)]
async fn only_an_admin_of_the_shop_moves_the_backups() {
    let server = TestServer::start().await;
    theatre(&server).await;
    let mut olga = organizer(&server, "olga").await;
    olga.open(PAGE).await.has("backup.to");

    let places: Arc<dyn BackupPlaces> = Arc::new(Places::default());
    server.context.backup_places.get_or_init(|| places);
    assert_eq!(organizer(&server, "otto").await.open(PAGE).await.status, 403);
    let otto = server.token("otto", "organizer").await;
    let change = json!({ "kind": "bucket", "bucket": "good" });
    let refused = server.post(API, &otto, change).await;
    refused.refused(403, "ROLE_MISSING");

    let page = olga.open(PAGE).await;
    page.has("on the same disk");
    let form = |bucket| [("kind", "bucket"), ("bucket", bucket), ("secret_key", "s3cr3t")];
    let failed = olga.press(&page, "Test and save", &form("bad")).await;
    failed.has("delete a file there: NoSuchBucket");
    failed.has("/shop/backups");
    let moved = olga.press(&failed, "Test and save", &form("good")).await;
    moved.has("Encrypted backups go to: s3://good");
    moved.has_not("on the same disk");
    assert!(!failed.html.contains("s3cr3t") && !moved.html.contains("s3cr3t"));
    let records = server.context.backend.audit_records("s3://good");
    let actions = Vec::from_iter(records.iter().map(|it| &*it.entry.action));
    assert_eq!(actions, ["backup.move"]);
}

#[tokio::test(start_paused = true)]
async fn two_moves_conflict_and_the_secret_key_is_not_shown() {
    let server = TestServer::start().await;
    theatre(&server).await;
    let places: Arc<dyn BackupPlaces> = Arc::new(Places::default());
    server.context.backup_places.get_or_init(|| places);
    let mut olga = organizer(&server, "olga").await;
    let token = server.token("olga", "organizer").await;
    let page = olga.open(PAGE).await;
    let version = &server.get(API, &token).await.expect(200)["version"];
    let (path, change) = (
        format!("{API}?expected_version={version}"),
        json!({ "kind": "bucket", "bucket": "good/a" }),
    );
    assert_eq!(server.post(&path, &token, change.clone()).await.status, 204);
    let outdated = server.post(&path, &token, change).await;
    outdated.refused(409, "VERSION_CONFLICT");

    let own = [("kind", "bucket"), ("bucket", "good/b"), ("secret_key", "s3cr3t")];
    let told = olga.press(&page, "Test and save", &own).await;
    told.has("Your value good/b Their value good/a");
    assert!(!told.html.contains("s3cr3t"));
    olga.open(PAGE).await.has("go to: s3://good/a");
}
