//! The cluster version that each command needs (ADR 0015).
//!
//! A command needs the newest version among its kind and the fields that it sets. Each kind has one arm and each field
//! one row, so their order does not matter.

use cluster::members::NodeRole;
use ledger::events::{EventPlan, EventRules, Layout, Sale};
use people::newest_version;

use crate::archive_command::ArchiveCommand;
use crate::subscriptions::Settings;
use crate::{CatalogueCommand, ChangeDetails, CorrectEvent, DocumentFormat, EventDetails, House, version};

impl CatalogueCommand {
    /// The lowest cluster version at which every node can decode this command.
    pub fn min_version(&self) -> u16 {
        match self {
            Self::RaiseVersion { to } => *to,
            Self::CreateEvent(record) => record.details.min_version().max(plan_version(&record.plan)),
            Self::ChangeDetails(change) => change.min_version(),
            Self::CorrectEvent(correction) => correction.min_version(),
            Self::ChangeRules { rules, .. } => changed_rules_version(rules),
            Self::SaveHouse { content, .. } => content.min_version(),
            Self::CreateSubscription(new) => new.settings.min_version(),
            Self::ChangeSubscription { settings, .. } => settings.min_version(),
            Self::Archive(command) => {
                let has_overview =
                    matches!(command, ArchiveCommand::Record { contents, .. } if contents.overview.is_some());
                let has_test_orders =
                    matches!(command, ArchiveCommand::Record { contents, .. } if contents.has_test_orders);
                newest_version(
                    version::ARCHIVE,
                    [
                        (has_overview, version::ARCHIVE_OVERVIEW),
                        (has_test_orders, version::TEST_PAYMENTS),
                    ],
                )
            }
            Self::RegisterDocument { file, .. } => {
                let is_access_list = file.format == DocumentFormat::AccessList;
                newest_version(version::DOCUMENT_FILES, [(is_access_list, version::TOURS)])
            }
            Self::AddNode { record, .. } => {
                newest_version(version::OLDEST, [(record.role == NodeRole::Shard, version::ROLES)])
            }
            Self::CreateKey { record, .. } => newest_version(
                version::AUDIT_LOG,
                [
                    (record.set_up_by.is_some(), version::SCANNERS),
                    (record.house.is_some(), version::HOUSE_KEYS),
                    (record.set_up_by_key.is_some(), version::KEY_SETUPS),
                    (record.replaces.is_some(), version::KEY_SETUPS),
                ],
            ),
            Self::StoreInboxItem(_) | Self::RemoveInboxItem { .. } => version::PAYMENT_INBOX,
            Self::ReportSettings { report, .. } => {
                let has_mode = report.accounts.iter().any(|it| it.mode.is_stated());
                newest_version(version::SHARED_SETTINGS, [(has_mode, version::TEST_PAYMENTS)])
            }
            Self::RecordAccountPayment { .. } => version::SHARED_SETTINGS,
            Self::SaveExpectation { .. } => version::EXPECTATIONS,
            Self::ReportAlarms { .. } | Self::RecordAlarmsMailed { .. } => version::ALARMS,
            Self::RecordResaleWatch { .. } => version::RESALE_WATCH,
            Self::SetSettlementRecipients { .. } | Self::RecordSettlementMailed { .. } => version::SETTLEMENT_MAILS,
            Self::ClaimNode { .. } | Self::SetNodeAddress { .. } => version::NODES_REPLACED,
            Self::AddShards { .. } | Self::FinishNewShards { .. } | Self::ReleaseReplica { .. } => version::ROLES,
            Self::RecordScannerContact { .. } => version::SCANNERS,
            Self::RevokeKey { .. } | Self::AddAuditEntry => version::AUDIT_LOG,
            Self::RecordRestore(_) | Self::EndReconciliation => version::RESTORES,
            Self::HoldReturns { .. } => version::RETURNS_HELD,
            Self::BeginRepair { .. } | Self::RecordFindings { .. } | Self::EndRepair => version::REPAIRS,
            Self::DeleteSubscription { .. }
            | Self::RotateSecret { .. }
            | Self::ReplayFeed { .. }
            | Self::QueueMessage { .. }
            | Self::RecordDeliveries { .. } => version::WEBHOOKS,
            Self::RecordWebhookReported { .. } => version::WEBHOOKS_REPORTED,
            Self::MoveDocument { .. } => version::DOCUMENT_FILES,
            Self::ReleaseDocument { .. } => version::DOCUMENTS_SHARED,
            Self::BindIdempotencyKey(_) | Self::ReleaseIdempotencyKey(_) => version::IDEMPOTENCY_KEYS,
            Self::DeleteEvent { .. } => version::EVENTS_DELETED,
            Self::SaveDraft { .. } | Self::DeleteDraft { .. } => version::DRAFTS,
            Self::CloseTill { .. } => version::TILLS_CLOSED,
            Self::StorePiece(_) | Self::DeleteDocument { .. } => version::EVENT_DETAILS,
            _ => version::OLDEST,
        }
    }
}

impl ChangeDetails {
    fn min_version(&self) -> u16 {
        let details = &self.details;
        // These fields describe the event before a change, so a new event is not checked for them.
        let has_previous = details.previous_starts_at.is_some()
            || details.previous_doors_at.is_some()
            || !details.previous_name.is_empty()
            || !details.previous_place.is_empty();
        newest_version(version::EVENT_DETAILS, [(has_previous, version::PREVIOUS_DETAILS)]).max(details.min_version())
    }
}

impl CorrectEvent {
    fn min_version(&self) -> u16 {
        let has_areas = self.sections.iter().any(|section| section.area.is_some());
        newest_version(version::CORRECTIONS, [(has_areas, version::AREAS)])
            .max(self.change.min_version())
            .max(changed_rules_version(&self.rules))
    }
}

impl EventDetails {
    fn min_version(&self) -> u16 {
        let has_end = self.ends_at.is_some() || self.sale_ends_at.is_some();
        let has_tax = self.tax.is_some() || !self.invoiced_before.is_empty();
        let has_door_rules = self.re_entry || !self.doors.is_empty();
        let has_exclusive_doors = self.exclusive_doors().next().is_some();
        let has_returns_end =
            self.returns_end_at.is_some() || self.returns_end_with_doors || !self.earlier_deadlines.is_empty();
        let fields = [
            (*self != Self::default(), version::EVENT_DETAILS),
            (has_end, version::EVENTS_END),
            (has_tax, version::INVOICES),
            (!self.questions.is_empty(), version::QUESTIONS),
            (self.changing_codes, version::CHANGING_CODES),
            (self.no_single_seats, version::SINGLE_SEATS),
            (has_door_rules, version::DOOR_RULES),
            (self.has_order_questions(), version::ORDER_QUESTIONS),
            (self.has_type_questions(), version::TYPE_QUESTIONS),
            (has_returns_end, version::RETURNS_END),
            (self.has_production_fields(), version::PRODUCTIONS),
            (!self.shop_name.is_empty(), version::DOCUMENTS_FIXED),
            (has_exclusive_doors, version::EXCLUSIVE_DOORS),
            (self.access.is_some(), version::TOURS),
            (self.delays_general_sale, version::PHASE_ENDS_KEPT),
            (!self.member_checks().is_empty(), version::MEMBERS_CHECKED),
            (self.has_area_fields(), version::AREAS),
            (!self.translations.is_empty(), version::TRANSLATIONS),
            (!self.blocks.is_empty(), version::NAMED_BLOCKS),
            (!self.imported.is_empty(), version::IMPORTED_PLACES),
            (self.has_link_fields(), version::SLUGS),
            (!self.change_reason.is_empty(), version::POSTPONEMENTS),
            (!self.earlier_facts.is_empty(), version::EARLIER_FACTS),
            (self.has_reminder, version::EVENT_REMINDERS),
            (!self.cancel_reason.is_empty(), version::CANCEL_REASONS),
            (self.has_resale_protection, version::RESALE_PROTECTION),
            (self.room_message.is_some(), version::ROOM_MESSAGES),
        ];
        newest_version(version::OLDEST, fields)
    }
}

impl House {
    fn min_version(&self) -> u16 {
        let fields = [
            (self.refuses_old_codes, version::CODES_KEYED),
            (!self.bank_details.is_empty(), ledger::version::RESERVATIONS),
            (self.tax.is_some(), version::HOUSE_TAX),
            (self.declines_tax, version::TAX_DECLINED),
            (!self.earlier_logos.is_empty(), version::DOCUMENTS_FIXED),
            (!self.translations.is_empty(), version::TRANSLATIONS),
            (self.bank_account.is_some(), ledger::version::BANK_TRANSFERS),
            (self.has_brand_fields(), version::BRANDS),
            (!self.tracking_links.is_empty(), ledger::version::SOURCES),
        ];
        newest_version(version::HOUSES, fields)
    }
}

impl Settings {
    fn min_version(&self) -> u16 {
        newest_version(
            version::WEBHOOKS,
            [
                (self.has_admin_fields(), version::WEBHOOK_ADMINS),
                (self.key.is_some(), version::KEY_SETUPS),
            ],
        )
    }
}

/// The version that the plan of a new event needs.
fn plan_version(plan: &EventPlan) -> u16 {
    let has_best_rows = plan.sections.iter().any(|section| match &section.layout {
        Layout::Seated(grid) => (grid.best_row, grid.behind) != (0, 0),
        Layout::Standing { .. } => false,
    });
    let fields = [(has_best_rows, version::BEST_ROWS), (plan.has_areas(), version::AREAS)];
    newest_version(rules_version(&plan.rules), fields)
}

/// The version that an event's rules need, both in a new event and in a change.
fn rules_version(rules: &EventRules) -> u16 {
    let fields = [
        (rules.tour.is_some(), version::TOURS),
        (rules.bank_transfer.is_some(), ledger::version::BANK_TRANSFERS),
    ];
    newest_version(version::OLDEST, fields)
}

/// The version that a change of an event's rules needs. A new event is not checked for the fields that are listed here.
fn changed_rules_version(rules: &EventRules) -> u16 {
    let fields = [
        (rules.sale == Sale::Cancelled, version::EVENTS_CANCELLED),
        (!rules.standby_sections.is_empty(), version::STANDBY),
        (!rules.vouchers.is_empty(), version::VOUCHERS),
    ];
    newest_version(rules_version(rules), fields)
}
