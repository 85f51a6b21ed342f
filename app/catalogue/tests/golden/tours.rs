//! Examples of phases with each kind of access.

use catalogue::{AccessFile, CatalogueCommand, DocumentFormat, DocumentId, ListKind, MemberCheck, PhaseAccess};
use ledger::events::{NEVER, Phase, Sale, Tour};
use ledger::{EventId, ShardId, Timestamp};

#[test]
fn tours_wait_for_nodes_that_store_them() {
    for mut command in commands() {
        assert_eq!(command.min_version(), catalogue::version::TOURS);
        if let CatalogueCommand::CreateEvent(record) = &mut command {
            record.plan.rules.tour = None;
            assert_eq!(command.min_version(), catalogue::version::TOURS);
        }
    }
}

#[rustfmt::skip] // one value a line
pub fn commands() -> impl Iterator<Item = CatalogueCommand> {
    let file = AccessFile { document: DocumentId(1), entries: 2, uploaded_at: Timestamp(3), check: None };
    let lists = [ListKind::Codes, ListKind::MemberNumbers, ListKind::Emails].map(|kind| PhaseAccess::List { kind, key: [4; 16], files: vec![file] });
    let codes = [PhaseAccess::SharedCode("FANS".to_owned()), PhaseAccess::GeneratedCodes { key: [5; 16], count: 6 }];
    let phases = codes.into_iter().chain(lists).map(|access| {
        let mut record = super::catalogue::record(EventId(7), Sale::Scheduled);
        let phase = Some(Phase { number: 8, ends_at: Timestamp(9), share_percent: None, ceiling_percent: 10, ballot: None });
        record.plan.rules.tour = Some(Tour { id: EventId(11), registrars: vec![ShardId(2)], phases_until: Timestamp(0), sale_ends_at: NEVER, phase });
        (record.plan.sections, record.section_names) = (Vec::new(), Vec::new());
        record.details = catalogue::EventDetails { access: Some(access), ..Default::default() };
        CatalogueCommand::CreateEvent(Box::new(record))
    });
    phases.chain([super::document_files::register(12, DocumentFormat::AccessList, 13)])
}

/// A phase that was closed early, and one with each check of member numbers.
#[rustfmt::skip] // one value a line
pub fn of_version_8() -> impl Iterator<Item = CatalogueCommand> {
    let checks = [None, Some(MemberCheck::Email), Some(MemberCheck::Surname), Some(MemberCheck::Postcode)];
    commands().zip(checks).map(|(mut command, check)| {
        if let CatalogueCommand::CreateEvent(record) = &mut command {
            let files = vec![AccessFile { document: DocumentId(1), entries: 2, uploaded_at: Timestamp(3), check }];
            record.details.access = Some(PhaseAccess::List { kind: ListKind::MemberNumbers, key: [4; 16], files });
            record.details.delays_general_sale = check.is_none();
        }
        assert_eq!(command.min_version(), 8);
        command
    })
}
