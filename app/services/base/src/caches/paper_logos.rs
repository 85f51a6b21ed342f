//! Logos of houses as printed tickets and receipts need them, prepared once for each house.

use std::sync::Arc;

use bounded_cache::Cache;
use bytes::Bytes;
use catalogue::DocumentId;
use image::ImageError;
use ticket_files::Logo;

/// They take up to 400 kB each.
const LOGOS_MAX: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Paper {
    Ticket,
    Receipt,
}

/// `None` for a picture that cannot be read.
pub struct PaperLogos(Cache<(DocumentId, Paper), Option<Arc<Logo>>>);

impl Default for PaperLogos {
    fn default() -> Self {
        Self(Cache::new(LOGOS_MAX))
    }
}

impl PaperLogos {
    pub(crate) fn get(
        &self,
        id: DocumentId,
        paper: Paper,
        read: impl FnOnce() -> Option<Bytes>,
        prepare: fn(&[u8], Paper) -> Result<Logo, ImageError>,
    ) -> Option<Arc<Logo>> {
        if let Some(known) = self.0.get(&(id, paper)) {
            return known;
        }
        // It may not have been replicated to this node yet.
        let picture = read()?;
        let logo = prepare(&picture, paper).map(Arc::new);
        let logo = logo.inspect_err(|error| tracing::warn!(%error, "tickets have no logo"));
        let logo = logo.ok();
        self.0.insert((id, paper), logo.clone());
        logo
    }
}
