//! Loading of archived events into the cache. One file is loaded at a time, so the archive takes at most one core from
//! a sale.

use std::pin::pin;
use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::{EventFile, read_record};
use catalogue::blobs::BlobKey;
use people::HouseId;

use super::{calculate, in_file, in_path, unreadable};
use crate::Context;
use crate::caches::archives::OpenArchive;
use crate::pools::Tenant;

impl Context {
    /// The load counts for the event's house, in which visitors who have not signed in are one caller.
    ///
    /// # Errors
    /// `OVERLOADED` if too many requests of this caller or house wait for files; `NOT_READY` if no reachable node has
    /// this one.
    pub async fn open_archive(&self, archived: &ArchivedEvent) -> Result<Arc<OpenArchive>, Problem> {
        let (archives, id) = (&self.archives, archived.contents.file);
        let version = self.backend.version();
        if let Some(open) = archives.get(id, version) {
            return Ok(open);
        }
        let tenant = Tenant {
            house: Some(HouseId(archived.organizer)),
            ..self.tenant
        };
        let mut entering = pin!(self.pools.archives.enter(tenant, 1));
        // One load answers all that wait for the same file, which may be evicted again before their turn.
        let turn = loop {
            tokio::select! {
                biased;
                turn = &mut entering => break turn?,
                () = archives.loaded.notified() => {}
            }
            if let Some(open) = archives.get(id, version) {
                return Ok(open);
            }
        };
        if let Some(open) = archives.get(id, version) {
            return Ok(open);
        }
        let bytes = self.backend.blobs().read(BlobKey::archive(id)).await;
        let bytes = bytes.map_err(|error| in_file(archived, &Problem::from(error)))?;
        let estimated_bytes = (128 << 10) + 2 * bytes.len() as u64 + 32 * archived.seats;
        // The turn lasts to the end of the calculation, also if its request is dropped.
        let decode = move || Ok((EventFile::decode(bytes).map_err(unreadable)?, turn));
        let decoded = calculate(decode).await;
        let (mut file, _turn) = decoded.map_err(|problem| in_file(archived, &problem))?;
        let slices = file.slices.into_iter();
        file.slices = slices.map(|it| it.slice_at_version(version)).collect();
        let documents = self.load_documents(&file.record).await;
        let documents = documents.map_err(|problem| {
            let plan = file.record.details.chart.map_or(0, |chart| chart.0);
            in_path(archived, &format!("documents/{plan:032x}"), &problem)
        })?;
        let open = Arc::new(OpenArchive {
            _documents: documents,
            record: Arc::new(file.record.clone()),
            file,
            version,
            id,
            estimated_bytes,
        });
        let evicted = archives.insert(open.clone());
        archives.loaded.notify_waiters();
        drop(evicted);
        Ok(open)
    }

    /// The whole record of an archived event, without loading its orders or its hall plan.
    pub async fn archived_record(&self, archived: &ArchivedEvent) -> Result<Arc<EventRecord>, Problem> {
        let id = archived.contents.file;
        if let Some(open) = self.archives.get(id, self.backend.version()) {
            return Ok(open.record.clone());
        }
        let record = read_record(self.backend.blobs(), id).await;
        record
            .map(Arc::new)
            .map_err(|error| in_file(archived, &unreadable(error)))
    }
}
