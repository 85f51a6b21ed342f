//! Examples of documents that are files.

use bytes::Bytes;
use catalogue::codec::{restore, save};
use catalogue::{Catalogue, CatalogueCommand, DocumentFile, DocumentFormat, DocumentId, version};

fn file(format: DocumentFormat) -> DocumentFile {
    DocumentFile {
        size: 601,
        format,
        name: "Barn".to_owned(),
        width: 602,
        height: 603,
    }
}

pub fn register(document: u128, format: DocumentFormat, owner: u128) -> CatalogueCommand {
    let (document, file) = (DocumentId(document), file(format));
    CatalogueCommand::RegisterDocument { document, file, owner }
}

pub fn commands() -> [CatalogueCommand; 5] {
    let (document, file) = (DocumentId(604), file(DocumentFormat::Unknown));
    [
        register(605, DocumentFormat::HallPlan, 606),
        register(607, DocumentFormat::Jpeg, 608),
        register(609, DocumentFormat::Png, 610),
        register(611, DocumentFormat::Webp, 612),
        CatalogueCommand::MoveDocument { document, file },
    ]
}

/// The part of a document with two owners, after those for the shards and the version.
pub fn parts() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(version::DOCUMENT_FILES);
    for owner in [613, 614] {
        let command = register(615, DocumentFormat::Png, owner);
        catalogue.apply(&command).expect("a valid command");
    }
    let mut parts = save(&catalogue);
    assert!(restore(&parts) == Ok(catalogue));
    parts.split_off(2)
}
