//! Loading of archived events into the cache. One file is loaded at a time, so the archive takes at most one core from a sale.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::{EventFile, read_record};
use catalogue::blobs::BlobKey;

use super::open::OpenArchive;
use super::{calculate, in_file, in_path, unreadable};
use crate::Context;

impl Context {
    /// # Errors
    /// `OVERLOADED` if too many requests wait for files; `NOT_READY` if no reachable node has this one.
    pub(super) async fn open_archive(
        &self,
        archived: &ArchivedEvent,
    ) -> Result<Arc<OpenArchive>, Problem> {
        let (archives, id) = (&self.archives, archived.contents.file);
        if let Some(open) = archives.get(id) {
            return Ok(open);
        }
        let busy = |_| Problem::new(Code::OVERLOADED, "many requests wait for the archive");
        let _place = archives.waiting.try_acquire().map_err(busy)?;
        let turn = archives.loading.clone().lock_owned().await;
        if let Some(open) = archives.get(id) {
            return Ok(open);
        }
        let bytes = self.backend.blobs().read(BlobKey::archive(id)).await;
        let bytes = bytes.map_err(|error| in_file(archived, &Problem::from(error)))?;
        let estimated_bytes = (128 << 10) + 2 * bytes.len() as u64 + 32 * archived.seats;
        // The turn lasts to the end of the calculation, also if its request is dropped.
        let decode = move || Ok((EventFile::decode(bytes).map_err(unreadable)?, turn));
        let decoded = calculate(decode).await;
        let (file, _turn) = decoded.map_err(|problem| in_file(archived, &problem))?;
        let documents = self.load_documents(&file.record).await;
        let documents = documents.map_err(|problem| {
            let plan = file.record.details.chart.map_or(0, |chart| chart.0);
            in_path(archived, &format!("documents/{plan:032x}"), &problem)
        })?;
        let open = Arc::new(OpenArchive {
            _documents: documents,
            record: Arc::new(file.record.clone()),
            file,
            id,
            estimated_bytes,
        });
        drop(archives.insert(open.clone()));
        Ok(open)
    }

    /// The whole record of an archived event, without loading its orders or its hall plan.
    pub async fn archived_record(
        &self,
        archived: &ArchivedEvent,
    ) -> Result<Arc<EventRecord>, Problem> {
        let id = archived.contents.file;
        if let Some(open) = self.archives.get(id) {
            return Ok(open.record.clone());
        }
        let record = read_record(self.backend.blobs(), id).await;
        record
            .map(Arc::new)
            .map_err(|error| in_file(archived, &unreadable(error)))
    }
}
