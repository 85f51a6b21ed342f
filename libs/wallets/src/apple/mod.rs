//! Tickets for Apple Wallet: `.pkpass` files, as Apple's "Wallet Passes" describes them.
//!
//! A file is a ZIP archive with the ticket in `pass.json`, pictures, translations, a list of all files with their
//! hashes, and a signature of this list by the certificate of the pass type.

mod archive;
mod certificate;
mod fields;
mod icon;
mod labels;
mod pass;
mod signature;

pub use archive::{BUNDLE_PASSES_MAX, PASS_TYPE, PASSES_TYPE, bundle};
pub use certificate::{CertificateError, File, PassCertificate};
pub use icon::Pictures;
pub use labels::Labels;
pub use pass::UpdateService;

use crate::Ticket;

/// Everything that goes into a file beside the ticket.
pub struct Design<'a> {
    /// In the language of the ticket's texts.
    pub labels: &'a Labels,
    /// Labels in every language, by its BCP 47 code. The language of the ticket's texts has to be among them.
    pub translations: &'a [(&'static str, &'a Labels)],
    pub pictures: &'a Pictures,
    /// Where phones ask for changes.
    pub updates: Option<UpdateService<'a>>,
}

impl PassCertificate {
    /// A signed file for a ticket. `now_s`: time of the signature, in seconds since the Unix epoch.
    pub fn pass(&self, ticket: &Ticket, design: &Design<'_>, now_s: u64) -> Vec<u8> {
        let pass = pass::ApplePass::new(self, ticket, design);
        let texts = pass.values();
        let mut files = vec![(
            "pass.json".to_owned(),
            serde_json::to_vec(&pass).expect("texts and numbers are JSON"),
        )];
        for (code, labels) in design.translations {
            let translation = labels::strings(design.labels, labels, &texts);
            files.push((format!("{code}.lproj/pass.strings"), translation));
        }
        let pictures = design.pictures.files();
        files.extend(pictures.map(|(name, picture)| (name.to_owned(), picture.to_owned())));
        let manifest = archive::manifest(&files);
        let signature = self.sign(&manifest, now_s);
        files.push(("manifest.json".to_owned(), manifest));
        files.push(("signature".to_owned(), signature));
        archive::zip(&files)
    }
}
