//! Cache of the reduced copies of pictures (ADR 0100).
//!
//! A node makes a copy at its first request and keeps it in memory, so pictures of earlier releases have copies too,
//! and nothing is replicated. It makes one copy at a time, on the pool that reads uploads, because a decoded picture
//! can take over 100 MB. The copy counts there for the house that owns the picture, so houses take turns (ADR 0126).

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::halls::PictureSize;
use api_types::problem::{Code, Problem};
use base::Context;
use base::halls::find::{parse_document, unknown};
use base::halls::without_metadata;
use base::pools::{Calculations, Tenant};
use bytes::Bytes;
use catalogue::DocumentId;
use catalogue::backend::read_catalogue;
use people::HouseId;

use super::reduce::reduce;

/// Enough for all sizes of about 400 photographs.
const CACHE_BYTES_MAX: usize = 48 << 20;
/// What an entry counts besides its file.
const ENTRY_BYTES: usize = 1 << 10;

type Key = (DocumentId, PictureSize);
/// The media type and the bytes of a picture.
type File = (&'static str, Bytes);
type Turn = Arc<tokio::sync::Mutex<()>>;

#[derive(Default)]
pub struct PictureCopies {
    cache: Mutex<Cache>,
    /// Each is held while a copy of a house's picture is made, so a house has one original in memory and one place in
    /// the pool. Its other requests wait here, because the pool would refuse those of a long list of events.
    turns: Mutex<BTreeMap<Option<HouseId>, Turn>>,
}

#[derive(Default)]
struct Cache {
    /// With the value of `uses` at their last use.
    files: BTreeMap<Key, (u64, File)>,
    uses: u64,
    bytes: usize,
}

/// The copy of the picture `id` in the size with the name `size`. A picture that cannot be decoded is returned in its
/// original size.
///
/// # Errors
/// `NOT_FOUND` for an unknown size; `DOCUMENT_UNKNOWN`; `NOT_READY` if no reachable node has the file; `OVERLOADED`.
pub async fn read(context: &Context, copies: &Arc<PictureCopies>, id: &str, size: &str) -> Result<File, Problem> {
    // A deleted picture can still be in the cache.
    let picture = context.picture(id).ok_or_else(unknown)?;
    let no_size = || Problem::new(Code::NOT_FOUND, "the sizes are small, medium, large and logo");
    let size = PictureSize::parse(size).ok_or_else(no_size)?;
    let key = (parse_document(id)?, size);
    if let Some(file) = copies.get(key) {
        return Ok(file);
    }
    // A picture of an early release has no owner.
    let house = read_catalogue(&*context.backend, |catalogue| {
        catalogue.documents().owners(key.0).next().map(HouseId)
    });
    let turn = copies.turn_of(house).lock_owned().await;
    if let Some(file) = copies.get(key) {
        return Ok(file);
    }
    let original = context.load_document(key.0).await?;
    let original = original.ok_or_else(unknown)?.bytes();
    let copies = copies.clone();
    // The thread stores the copy and ends the turn, so that a cancelled request does not waste the work.
    let make = move || {
        let _turn = turn;
        let file = reduce(&original, &picture, size).unwrap_or_else(|error| {
            tracing::warn!(%error, "a picture cannot be reduced, and is served in its original size");
            (picture.kind, without_metadata(original.clone()).to_vec())
        });
        let file = (file.0, Bytes::from(file.1.into_boxed_slice()));
        copies.lock().insert(key, file.clone());
        file
    };
    let owner = Tenant {
        house,
        ..Tenant::default()
    };
    let imports = Calculations::new(&context.pools.imports, owner);
    imports.run(None, make).await
}

impl PictureCopies {
    fn turn_of(&self, house: Option<HouseId>) -> Turn {
        let mut turns = self.turns.lock().unwrap_or_else(PoisonError::into_inner);
        turns.entry(house).or_default().clone()
    }

    fn get(&self, key: Key) -> Option<File> {
        let cache = &mut *self.lock();
        let (used, file) = cache.files.get_mut(&key)?;
        cache.uses += 1;
        *used = cache.uses;
        Some(file.clone())
    }

    fn lock(&self) -> MutexGuard<'_, Cache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Cache {
    /// Adds a file, and evicts the least recently used ones until the rest fits.
    fn insert(&mut self, key: Key, file: File) {
        self.uses += 1;
        self.bytes += ENTRY_BYTES + file.1.len();
        // A copy can be made twice if the picture's owners change meanwhile.
        if let Some((_, (_, replaced))) = self.files.insert(key, (self.uses, file)) {
            self.bytes -= ENTRY_BYTES + replaced.len();
        }
        while self.bytes > CACHE_BYTES_MAX {
            let oldest = self.files.iter().min_by_key(|(_, (used, _))| *used);
            let oldest = oldest.map(|(key, _)| *key);
            let Some((_, (_, bytes))) = oldest.and_then(|key| self.files.remove(&key)) else {
                break;
            };
            self.bytes -= ENTRY_BYTES + bytes.len();
        }
    }
}
