//! The pictures on tickets in Apple Wallet, prepared once for all tickets of a house.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use catalogue::DocumentId;
use wallets::Colours;
use wallets::apple::Pictures;

/// With a logo they take about 100 kB.
const HOUSES_MAX: usize = 100;

/// By logo and ground.
type PicturesByDesign = HashMap<(Option<DocumentId>, [u8; 3]), Arc<Pictures>>;

#[derive(Default)]
pub struct WalletPictures(Mutex<PicturesByDesign>);

impl WalletPictures {
    /// The pictures for the tickets of a house. The first time they take some 10 ms.
    pub fn get(
        &self,
        colours: Colours,
        logo: Option<DocumentId>,
        read: impl FnOnce(DocumentId) -> Option<Bytes>,
    ) -> Arc<Pictures> {
        let key = (logo, colours.ground);
        if let Some(known) = self.lock().get(&key) {
            return known.clone();
        }
        let picture = logo.and_then(read);
        if logo.is_some() && picture.is_none() {
            // Not kept, because this node may receive the logo in a moment.
            return Arc::new(Pictures::drawn(colours));
        }
        let with_logo = picture.and_then(|logo| {
            let pictures = Pictures::with_logo(colours, &logo);
            pictures
                .inspect_err(|error| tracing::warn!(%error, "tickets have no logo"))
                .ok()
        });
        let pictures = Arc::new(with_logo.unwrap_or_else(|| Pictures::drawn(colours)));
        let mut known = self.lock();
        if known.len() >= HOUSES_MAX {
            known.clear();
        }
        known.insert(key, pictures.clone());
        pictures
    }

    fn lock(&self) -> MutexGuard<'_, PicturesByDesign> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
