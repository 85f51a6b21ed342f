//! Documents that events refer to: hall plans and pictures.
//!
//! A document never changes, and its id is the beginning of its SHA-256. From cluster version 5 on it is a file: see
//! `document_files`.
//!
//! Below that version its bytes are part of the state. It is larger than a log entry may be, so it is uploaded in
//! pieces, in order. Nothing can refer to it before it is complete and has the right hash. Unfinished uploads are few:
//! a new one replaces the oldest of the house that has the most.
//!
//! Every house that uploads a document owns it. It is deleted when the last owner releases it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::Bytes;
use people::HouseId;
use sha2::{Digest, Sha256};

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use crate::{DocumentFile, text, version};

/// Bytes of one document.
pub const DOCUMENT_BYTES_MAX: usize = 4 << 20;
/// Bytes of one piece. A log entry has at most 1 MiB.
pub const PIECE_BYTES_MAX: usize = 256 << 10;
const UPLOADS_MAX: usize = 8;

/// The first 16 bytes of a document's SHA-256.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DocumentId(pub u128);

impl DocumentId {
    pub fn of(document: &[u8]) -> Self {
        Self(text::id_of(Sha256::digest(document).into()))
    }
}

/// A part of a document that is being uploaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    pub document: DocumentId,
    /// Bytes of the whole document.
    pub size: u32,
    /// Where the piece begins.
    pub offset: u32,
    pub bytes: Bytes,
    /// The person who uploads it; `None` if that is not known.
    pub owner: Option<u128>,
}

impl Piece {
    /// The pieces of a document, in order.
    pub fn all(document: &Bytes, owner: Option<u128>) -> impl Iterator<Item = Self> + '_ {
        let id = DocumentId::of(document);
        (0..document.len()).step_by(PIECE_BYTES_MAX).map(move |offset| {
            let end = document.len().min(offset + PIECE_BYTES_MAX);
            Self {
                document: id,
                size: document.len() as u32,
                offset: offset as u32,
                bytes: document.slice(offset..end),
                owner,
            }
        })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Documents {
    /// The documents whose bytes are part of the state.
    pub(super) complete: BTreeMap<DocumentId, Arc<[u8]>>,
    /// All others.
    pub(super) files: BTreeMap<DocumentId, DocumentFile>,
    /// The documents that no archived event uses. Derived, so that no command has to walk the others.
    pub(super) unarchived: BTreeSet<DocumentId>,
    /// The houses that own each document, at least one. No entry: they are not known.
    owners: BTreeMap<DocumentId, BTreeSet<u128>>,
    /// In the order in which they were begun.
    uploads: Vec<Upload>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Upload {
    document: DocumentId,
    size: u32,
    received: Vec<u8>,
    owner: Option<u128>,
}

impl Documents {
    pub fn contains(&self, document: DocumentId) -> bool {
        self.size(document).is_some()
    }

    /// The bytes of a document that is not a file.
    pub fn get(&self, document: DocumentId) -> Option<&Arc<[u8]>> {
        self.complete.get(&document)
    }

    /// The description of a document that is a file.
    pub fn file(&self, document: DocumentId) -> Option<&DocumentFile> {
        self.files.get(&document)
    }

    /// The documents that are files, by id. They grow with the cluster's history.
    pub fn files(&self) -> impl Iterator<Item = (DocumentId, &DocumentFile)> {
        self.files.iter().map(|(id, file)| (*id, file))
    }

    pub(super) fn size(&self, document: DocumentId) -> Option<usize> {
        let of_file = self.file(document).map(|file| file.size as usize);
        of_file.or_else(|| Some(self.get(document)?.len()))
    }

    /// The houses that own a document, by id; none if they are not known.
    pub fn owners(&self, document: DocumentId) -> impl Iterator<Item = u128> {
        self.owners.get(&document).into_iter().flatten().copied()
    }

    /// The documents with known owners.
    pub(super) fn owned(&self) -> impl Iterator<Item = DocumentId> {
        self.owners.keys().copied()
    }

    /// The documents that are not files, by id.
    pub fn iter(&self) -> impl Iterator<Item = (DocumentId, &Arc<[u8]>)> {
        self.complete.iter().map(|(id, bytes)| (*id, bytes))
    }

    /// Unfinished uploads as single pieces, for snapshots.
    pub(crate) fn unfinished(&self) -> impl Iterator<Item = Piece> + '_ {
        self.uploads.iter().map(|upload| Piece {
            document: upload.document,
            size: upload.size,
            offset: 0,
            bytes: Bytes::copy_from_slice(&upload.received),
            owner: upload.owner,
        })
    }

    fn upload_of(&self, piece: &Piece) -> Option<usize> {
        let mut uploads = self.uploads.iter();
        uploads.position(|upload| upload.document == piece.document && upload.size == piece.size)
    }

    /// Whether the piece completes a document that has another hash than its id.
    fn completes_with_wrong_hash(&self, piece: &Piece) -> bool {
        let upload = self.upload_of(piece).and_then(|at| self.uploads.get(at));
        let received = upload.map_or(&[][..], |upload| &upload.received[..]);
        let completes =
            piece.offset as usize == received.len() && received.len() + piece.bytes.len() == piece.size as usize;
        completes && DocumentId::of(&[received, &piece.bytes[..]].concat()) != piece.document
    }

    /// The position of the oldest upload of the house that has the most.
    fn oldest_of_busiest_house(&self) -> usize {
        let count = |owner| self.uploads.iter().filter(|upload| upload.owner == owner).count();
        let uploads = self.uploads.iter().enumerate();
        let oldest = uploads.min_by_key(|(_, upload)| Reverse(count(upload.owner)));
        oldest.map_or(0, |(at, _)| at)
    }

    /// Adds a piece from a snapshot. An empty one names a further owner of a complete document.
    pub(crate) fn restore(&mut self, piece: &Piece) -> CatalogueOutcome {
        if piece.bytes.is_empty() && self.complete.contains_key(&piece.document) {
            self.add_owner(piece.document, piece.owner);
            return stored(piece.size as usize);
        }
        self.receive(piece, 0)
    }

    /// A document without known owners stays that of all houses.
    pub(super) fn add_owner(&mut self, document: DocumentId, owner: Option<u128>) {
        if let Some(owners) = self.owners.get_mut(&document) {
            owners.extend(owner);
        }
    }

    /// Adds a document that is a file. `owners` is empty if they are not known.
    pub(super) fn add_file(&mut self, document: DocumentId, file: DocumentFile, owners: BTreeSet<u128>) {
        self.files.insert(document, file);
        self.unarchived.insert(document);
        if !owners.is_empty() {
            self.owners.insert(document, owners);
        }
    }

    /// Uploads in pieces end with the upgrade; those that were interrupted would stay for ever.
    pub(super) fn drop_uploads(&mut self) {
        self.uploads.clear();
    }

    /// Adds a piece for which there is room. If there are too many uploads, the one at position `replaced` is dropped.
    fn receive(&mut self, piece: &Piece, replaced: usize) -> CatalogueOutcome {
        let (id, size) = (piece.document, piece.size as usize);
        let end = (piece.offset as usize).saturating_add(piece.bytes.len());
        if piece.bytes.is_empty() || size > DOCUMENT_BYTES_MAX || end > size {
            return Err(CatalogueRejection::DocumentInvalid);
        }
        let at = match self.upload_of(piece) {
            Some(at) => at,
            // The upload was replaced, so its sender begins again.
            None if piece.offset > 0 => return stored(0),
            None => {
                if self.uploads.len() >= UPLOADS_MAX {
                    self.uploads.remove(replaced);
                }
                self.uploads.push(Upload {
                    document: id,
                    size: piece.size,
                    received: Vec::new(),
                    owner: piece.owner,
                });
                self.uploads.len() - 1
            }
        };
        let upload = &mut self.uploads[at];
        // The sender goes on from the end of what was received.
        if piece.offset as usize == upload.received.len() {
            upload.received.extend_from_slice(&piece.bytes);
        }
        if upload.received.len() < size {
            return stored(upload.received.len());
        }
        let Upload {
            received: document,
            owner,
            ..
        } = self.uploads.remove(at);
        if DocumentId::of(&document) != id {
            return Err(CatalogueRejection::DocumentInvalid);
        }
        self.owners.extend(owner.map(|owner| (id, BTreeSet::from([owner]))));
        self.complete.insert(id, document.into());
        self.unarchived.insert(id);
        stored(size)
    }
}

pub(super) fn stored(through: usize) -> CatalogueOutcome {
    Ok(CatalogueAcceptance::PieceStored {
        through: through as u32,
    })
}

impl Catalogue {
    pub fn documents(&self) -> &Documents {
        &self.documents
    }

    /// Adds a piece. A piece that was added before changes nothing.
    pub(super) fn store_piece(&mut self, piece: &Piece) -> CatalogueOutcome {
        let is_shared = self.version() >= version::DOCUMENTS_SHARED;
        let outcome = if self.documents.contains(piece.document) {
            stored(piece.size as usize)
        } else if !self.has_room_for(piece.owner, piece.size as usize, true) {
            Err(CatalogueRejection::DocumentsMax)
        } else if !is_shared {
            self.documents.receive(piece, 0)
        } else if self.documents.completes_with_wrong_hash(piece) {
            Err(CatalogueRejection::DocumentInvalid)
        } else {
            let replaced = self.documents.oldest_of_busiest_house();
            self.documents.receive(piece, replaced)
        };
        if is_shared && outcome.is_ok() {
            self.documents.add_owner(piece.document, piece.owner);
        }
        outcome
    }

    /// The houses that use a document for an event, archived ones included, or as their present or an earlier logo.
    fn users_of(&self, document: DocumentId) -> BTreeSet<u128> {
        let events = self.events();
        let events = events.filter(|event| event.details.documents().any(|used| used == document));
        let houses = self.houses.iter();
        let houses = houses.filter(|(_, house)| house.logos().any(|logo| logo == document));
        let organizers = events.map(|event| event.organizer);
        let organizers = organizers.chain(self.archive.users_of(document));
        organizers.chain(houses.map(|(house, _)| house.0)).collect()
    }

    pub(super) fn delete_document(&mut self, document: DocumentId) -> CatalogueOutcome {
        if !self.users_of(document).is_empty() {
            return Err(CatalogueRejection::DocumentInUse);
        }
        self.documents.complete.remove(&document);
        self.documents.files.remove(&document);
        self.documents.unarchived.remove(&document);
        self.documents.owners.remove(&document);
        Ok(CatalogueAcceptance::DocumentDeleted)
    }

    /// Houses that use the document become its owners, so that it counts towards their shares and they can delete it.
    pub(super) fn release_document(&mut self, document: DocumentId, house: HouseId) -> CatalogueOutcome {
        let users = self.users_of(document);
        match self.documents.owners.get_mut(&document) {
            None => self.delete_document(document),
            Some(_) if users.contains(&house.0) => Err(CatalogueRejection::DocumentInUse),
            Some(owners) => {
                if owners.remove(&house.0) {
                    owners.extend(users);
                }
                if owners.is_empty() {
                    self.delete_document(document)
                } else {
                    Ok(CatalogueAcceptance::DocumentDeleted)
                }
            }
        }
    }

    /// Whether all documents exist that an event refers to.
    pub(super) fn has_documents(&self, details: &super::EventDetails) -> bool {
        details.documents().all(|document| self.documents.contains(document))
    }
}
