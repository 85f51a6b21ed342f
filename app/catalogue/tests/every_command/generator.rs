//! Generator of catalogue commands. Ids come from small sets and versions from the present state, so that commands meet
//! each other; some values are stale, invalid or extreme.

use bytes::Bytes;
use catalogue::alarms::{Alarm, AlarmKind, CAUSE_BYTES_MAX};
use catalogue::blocks::NamedBlock;
use catalogue::imported::ImportedPlaces;
use catalogue::repairs::{FINDING_BYTES_MAX, Finding, ShardGeneration};
use catalogue::{
    CLOSING_BYTES_MAX, Catalogue, CatalogueCommand as Command, ChangeDetails, ClosedSum, Closing, CorrectEvent,
    DRAFT_BYTES_MAX, DocumentFile, DocumentFormat, DocumentId, Draft, DraftId, EventDetails, EventRecord,
    HOUSE_BYTES_MAX, House, KEY_BOUND_MS, KeyBinding, KeyId, KeyRecord, KeyRole, Piece, Question, QuestionKind,
};
use cluster::members::{GroupPlacement, NodeRecord, NodeRole, NodeState};
use ledger::events::{EventRules, Layout, Sale};
use ledger::outcome::LegSeats;
use ledger::repair::Measure;
use ledger::seat_list::SeatList;
use ledger::{BuyerId, EventId, Money, SeatNo, SectionNo, ShardId, Timestamp, examples};
use people::HouseId;

/// Declares [`Kind`]. A command that is missing in the list does not compile, and neither does a kind that is not
/// generated.
macro_rules! kinds {
    ($($kind:ident),* $(,)?) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Kind { $($kind),* }

        impl Kind {
            pub const ALL: &[Self] = &[$(Self::$kind),*];

            pub fn of(command: &Command) -> Self {
                match command { $(Command::$kind { .. } => Self::$kind),* }
            }
        }
    };
}

kinds! {
    FixShards, CreateEvent, ChangeRules, ChangeDetails, CorrectEvent, RecordInstalled, DeleteEvent, Archive,
    StorePiece, RegisterDocument, MoveDocument, DeleteDocument, ReleaseDocument,
    SaveDraft, DeleteDraft, SaveHouse, CloseTill,
    CreateSubscription, ChangeSubscription, DeleteSubscription, RotateSecret, ReplayFeed, QueueMessage, RecordDeliveries,
    RecordWebhookReported, StoreInboxItem, RemoveInboxItem, ReportSettings, RecordAccountPayment,
    ReportAlarms, RecordAlarmsMailed, RecordResaleWatch,
    BindIdempotencyKey, ReleaseIdempotencyKey, SaveExpectation,
    SetSettlementRecipients, RecordSettlementMailed,
    AddNode, DrainNode, UndrainNode, RemoveNode, FinishNodeRemoval, SetPlacement, AddShards, FinishNewShards, ReleaseReplica,
    ClaimNode, SetNodeAddress, SetOriginCluster, RecordRestore,
    EndReconciliation, HoldReturns, BeginRepair, RecordFindings, EndRepair, RaiseVersion,
    CreateKey, RevokeKey, RecordScannerContact, AddAuditEntry,
}

pub struct Generator {
    state: u64,
    now: u64,
    /// The latest binding, which a release can name.
    binding: Option<KeyBinding>,
    pub files: super::archive::Files,
}

impl Generator {
    pub fn new(seed: u64) -> Self {
        Self {
            state: seed,
            now: 1_800_000_000_000,
            binding: None,
            files: super::archive::Files::new(),
        }
    }

    /// SplitMix64.
    pub fn below(&mut self, end: u64) -> u64 {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.state ^ (self.state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % end
    }

    pub fn pick<T: Clone>(&mut self, values: &[T]) -> T {
        values[self.below(values.len() as u64) as usize].clone()
    }

    fn rarely(&mut self) -> bool {
        self.below(12) == 0
    }

    /// `usual`, or rarely one of `others`.
    pub fn mostly<T: Clone>(&mut self, usual: T, others: &[T]) -> T {
        if self.rarely() { self.pick(others) } else { usual }
    }

    /// A version or revision: mostly the right one, else a neighbour or an extreme.
    pub fn near(&mut self, right: u64) -> u64 {
        match self.below(5) {
            0 => self.pick(&[right.wrapping_sub(1), right.wrapping_add(1), 0, u64::MAX]),
            _ => right,
        }
    }

    pub fn time(&mut self) -> Timestamp {
        self.now += self.below(KEY_BOUND_MS / 50);
        Timestamp(self.mostly(self.now, &[1, u64::MAX]))
    }

    /// House 1 is the busiest.
    pub fn house(&mut self) -> u128 {
        self.pick(&[1, 1, 1, 2, 3])
    }

    fn node(&mut self) -> u64 {
        self.below(5)
    }

    pub fn command(&mut self, kind: Kind, catalogue: &Catalogue, raise_to: u16) -> Command {
        match kind {
            Kind::FixShards => Command::FixShards {
                shards: self.mostly(2, &[0, 1, u16::MAX]),
            },
            Kind::CreateEvent => Command::CreateEvent(Box::new(self.new_event(catalogue))),
            Kind::ChangeRules => {
                let known = self.event(catalogue);
                Command::ChangeRules {
                    event: known.plan.event,
                    expected: self.near(known.plan.version),
                    rules: Box::new(self.rules()),
                }
            }
            Kind::ChangeDetails => {
                let known = self.event(catalogue);
                Command::ChangeDetails(Box::new(self.change(&known, catalogue)))
            }
            Kind::CorrectEvent => Command::CorrectEvent(Box::new(self.correction(catalogue))),
            Kind::RecordInstalled => {
                let known = self.event(catalogue);
                Command::RecordInstalled {
                    event: known.plan.event,
                    shard: ShardId(self.below(4) as u16),
                    version: self.near(known.plan.version),
                }
            }
            Kind::Archive => Command::Archive(super::archive::command(self, catalogue)),
            Kind::DeleteEvent => {
                let known = self.event(catalogue);
                Command::DeleteEvent {
                    event: known.plan.event,
                    expected: self.near(known.plan.version),
                }
            }
            Kind::StorePiece => Command::StorePiece(self.piece()),
            Kind::RegisterDocument => {
                let (document, owner) = (DocumentId::of(&self.content()), self.house());
                let file = self.file(catalogue, document);
                Command::RegisterDocument { document, file, owner }
            }
            Kind::MoveDocument => {
                let document = self.document(catalogue).unwrap_or(DocumentId(0));
                let file = self.file(catalogue, document);
                Command::MoveDocument { document, file }
            }
            Kind::DeleteDocument => Command::DeleteDocument {
                document: DocumentId::of(&self.content()),
            },
            Kind::ReleaseDocument => Command::ReleaseDocument {
                document: DocumentId::of(&self.content()),
                house: HouseId(self.house()),
            },
            Kind::SaveDraft => self.save_draft(catalogue),
            Kind::DeleteDraft => Command::DeleteDraft {
                draft: DraftId(self.below(6).into()),
                revision: self.near(1),
            },
            Kind::SaveHouse => self.save_house(catalogue),
            Kind::CloseTill => self.close_till(),
            Kind::CreateSubscription
            | Kind::ChangeSubscription
            | Kind::DeleteSubscription
            | Kind::RotateSecret
            | Kind::ReplayFeed
            | Kind::QueueMessage
            | Kind::RecordWebhookReported
            | Kind::RecordDeliveries => super::subscriptions::command(self, kind, catalogue),
            Kind::BindIdempotencyKey => Command::BindIdempotencyKey(self.new_binding()),
            Kind::ReleaseIdempotencyKey => {
                let latest = self.binding;
                let other = self.new_binding();
                Command::ReleaseIdempotencyKey(self.mostly(latest.unwrap_or(other), &[other]))
            }
            Kind::AddNode => {
                let node = self.node();
                let (address, shards) = (self.mostly(node, &[1, 2]), self.mostly(2, &[0, 3]));
                let mut command = add_node(node, address, shards, self.mostly(u16::MAX, &[1, 4]));
                if let Command::AddNode { record, .. } = &mut command {
                    record.role = self.pick(&[NodeRole::Core, NodeRole::Shard]);
                }
                command
            }
            Kind::ClaimNode => Command::ClaimNode {
                node: self.node() + self.pick(&[0, 1_000]),
                record: NodeRecord {
                    peer: self.address(),
                    role: self.mostly(NodeRole::Core, &[NodeRole::Shard]),
                    ..NodeRecord::default()
                },
                shards: self.mostly(2, &[0, 3]),
                supports: self.mostly(u16::MAX, &[1, 4]),
            },
            Kind::SetNodeAddress => Command::SetNodeAddress {
                node: self.node(),
                peer: self.address(),
            },
            Kind::DrainNode => Command::DrainNode { node: self.node() },
            Kind::UndrainNode => Command::UndrainNode { node: self.node() },
            Kind::RemoveNode => Command::RemoveNode { node: self.node() },
            Kind::FinishNodeRemoval => {
                let mut nodes = catalogue.registry().nodes();
                let leaving = nodes.find(|(_, record)| record.state == NodeState::Leaving);
                let node = leaving.map_or_else(|| self.node(), |(node, _)| node);
                Command::FinishNodeRemoval { node }
            }
            Kind::SetPlacement => {
                let (expected, replication, groups) = self.placement(catalogue, 0);
                Command::SetPlacement {
                    expected,
                    replication,
                    groups,
                }
            }
            Kind::AddShards => {
                let (expected, replication, groups) = self.placement(catalogue, 1);
                Command::AddShards {
                    expected,
                    replication,
                    groups,
                }
            }
            Kind::FinishNewShards => {
                let last = catalogue.registry().placement().last_group() as u16;
                let shards = self.mostly(last, &[0, 1, u16::MAX]);
                Command::FinishNewShards { shards }
            }
            Kind::ReleaseReplica => Command::ReleaseReplica {
                expected: self.near(catalogue.registry().placement().version),
                group: self.below(4) as u32,
                node: self.node(),
            },
            Kind::SetOriginCluster => Command::SetOriginCluster {
                origin_cluster_id: self.below(8).into(),
            },
            Kind::RecordRestore => Command::RecordRestore(catalogue::Restore {
                mark: 7,
                cuts_s: vec![self.below(8) as u32],
                code_series: vec![2],
            }),
            Kind::EndReconciliation => Command::EndReconciliation,
            Kind::HoldReturns => Command::HoldReturns {
                are_held: self.below(2) == 0,
            },
            Kind::BeginRepair => {
                let founder = self.node();
                let generation = ShardGeneration {
                    shard: ShardId(self.below(4) as u16),
                    number: self.mostly(1, &[0, 2, 63, 64]),
                    founder,
                    voters: vec![(self.mostly(founder, &[0]), "peer:1".to_owned())],
                };
                let (mark, cuts_s) = (8, vec![u32::MAX, 5]);
                let restore = catalogue::Restore {
                    mark,
                    cuts_s,
                    code_series: Vec::new(),
                };
                Command::BeginRepair {
                    generation,
                    restore,
                    may_lack_tickets: self.below(2) == 0,
                    at: Timestamp(self.below(2) * 5_000),
                }
            }
            Kind::RecordFindings => {
                let event = catalogue.events().next().map_or(EventId(0), |it| it.plan.event);
                let section = SectionNo(self.below(3) as u16);
                let numbered = SeatList::new(&[SeatNo(self.below(9) as u16)]).expect("one seat");
                let block = |seats| Some(Measure::Block { event, section, seats });
                let others = [
                    None,
                    block(LegSeats::Standing(200)),
                    block(LegSeats::Numbered(numbered)),
                ];
                let measure = [others[self.below(3) as usize], Some(Measure::Pause { event })][self.below(2) as usize];
                let text = "x".repeat(self.mostly(3, &[1, 2, FINDING_BYTES_MAX + 1]));
                let findings = vec![Finding { text, measure }];
                Command::RecordFindings { findings }
            }
            Kind::EndRepair => Command::EndRepair,
            Kind::StoreInboxItem => Command::StoreInboxItem(catalogue::InboxItem {
                account: self.pick(&["default", "eu"]).to_owned(),
                id: self.below(5).into(),
                received_at: self.time(),
                content: vec![0; self.mostly(9, &[0, catalogue::INBOX_ITEM_BYTES_MAX])].into(),
            }),
            Kind::RemoveInboxItem => Command::RemoveInboxItem {
                account: self.pick(&["default", "eu"]).to_owned(),
                id: self.below(5).into(),
            },
            Kind::ReportSettings => {
                let node = self.node();
                super::settings::report(self, catalogue, node)
            }
            Kind::RecordAccountPayment => Command::RecordAccountPayment {
                account: self.pick(&super::settings::NAMES).to_owned(),
            },
            Kind::ReportAlarms => {
                let (node, count, at) = (self.node(), self.below(7), self.time());
                let alarms = (0..count).map(|_| {
                    let cause = "ü".repeat(self.mostly(3, &[0, CAUSE_BYTES_MAX]));
                    Alarm::new(self.pick(&AlarmKind::ALL[..3]), cause)
                });
                let alarms = alarms.collect();
                Command::ReportAlarms { node, alarms, at }
            }
            Kind::RecordAlarmsMailed => Command::RecordAlarmsMailed {
                kinds: vec![self.pick(AlarmKind::ALL), self.pick(&AlarmKind::ALL[..3])],
                at: self.time(),
            },
            Kind::SaveExpectation => Command::SaveExpectation {
                event: self.event(catalogue).plan.event,
                expectation: catalogue::Expectation {
                    people: self.pick(&[0, 300_000, u32::MAX]),
                    arrivals_per_minute: self.pick(&[0, 20_000]),
                    purchases_per_minute: self.pick(&[0, 1_500]),
                },
            },
            Kind::SetSettlementRecipients | Kind::RecordSettlementMailed => {
                use catalogue::settlement_mails::{Recipient, SettlementScope};
                let scope = SettlementScope {
                    event: self.event(catalogue).plan.event,
                    is_tour: self.pick(&[false, true]),
                };
                let (person, at) = (ledger::BuyerId(self.pick(&[1, 2])), self.time());
                let known = catalogue.settlement_recipients(scope).iter();
                let recipient = Recipient {
                    person,
                    mailbox: person,
                    contact: bytes::Bytes::from_static(b"sealed"),
                    mailed_until: at,
                };
                match kind {
                    Kind::SetSettlementRecipients => Command::SetSettlementRecipients {
                        scope,
                        replaces: known.map(|it| it.person).collect(),
                        recipients: vec![recipient; self.pick(&[0, 1, 1, 2])],
                    },
                    _ => Command::RecordSettlementMailed {
                        scope,
                        person,
                        morning: self.pick(&[at, at, at, catalogue::settlement_mails::UNSUBSCRIBED]),
                        is_last: self.rarely(),
                    },
                }
            }
            Kind::RecordResaleWatch => Command::RecordResaleWatch {
                event: self.event(catalogue).plan.event,
                watch: catalogue::ResaleWatch {
                    milestone: self.pick(&[0, 32, u32::MAX]),
                    sold_out_orders: self.pick(&[0, 40]),
                    suspicious_tickets: self.pick(&[0, 96]),
                    is_review_mailed: self.rarely(),
                    is_group_mailed: self.rarely(),
                },
            },
            Kind::RaiseVersion => Command::RaiseVersion {
                to: self.mostly(raise_to, &[1, 3]),
            },
            Kind::CreateKey => Command::CreateKey {
                key: KeyId(self.below(8)),
                record: Box::new(self.key(catalogue)),
            },
            Kind::RevokeKey => Command::RevokeKey {
                key: KeyId(self.pick(&[0, 1_000]) + self.below(8)),
                at: self.time(),
            },
            Kind::RecordScannerContact => Command::RecordScannerContact {
                key: KeyId(self.below(8)),
                at: self.time(),
            },
            Kind::AddAuditEntry => Command::AddAuditEntry,
        }
    }

    fn rules(&mut self) -> EventRules {
        EventRules {
            sale: self.pick(&[Sale::Scheduled, Sale::Open, Sale::Closed, Sale::Cancelled]),
            notice: self.mostly(0, &[u32::MAX]),
            ..examples::rules()
        }
    }

    fn new_event(&mut self, catalogue: &Catalogue) -> EventRecord {
        let count = self.pick(&[0, 1, 1, 1, 2, 2, 3, 6]);
        let sections = (0..count).map(|_| {
            let layout = match self.below(20) {
                0 => examples::seated(u16::MAX, u16::MAX),
                1 => examples::seated(0, 0),
                2..6 => Layout::Standing { capacity: u32::MAX },
                _ => examples::seated(2, 3),
            };
            examples::section(ShardId(self.mostly(1, &[0, 2, 2, 3])), layout, Money(100))
        });
        let sections = sections.collect();
        let mut plan = examples::event(EventId(self.below(16).into()), sections);
        plan.rules = self.rules();
        plan.version = self.mostly(1, &[0, u64::MAX - 1, u64::MAX]);
        let names = self.mostly(count, &[1, 4]);
        EventRecord {
            plan,
            name: "Show".to_owned(),
            venue: "Hall".to_owned(),
            section_names: (0..names).map(|name: u8| name.to_string()).collect(),
            organizer: self.house(),
            created_at: self.time(),
            details: EventDetails {
                chart: self.document(catalogue),
                picture: self.document(catalogue),
                translations: Vec::from_iter(self.rarely().then(catalogue::TranslatedText::default)),
                questions: Vec::from_iter(self.rarely().then(|| Question {
                    id: 1,
                    kind: QuestionKind::Text,
                    text: "Phone".to_owned(),
                    options: Vec::new(),
                    is_optional: true,
                    is_per_order: self.pick(&[false, true]),
                    areas: Vec::new(),
                    ticket_types: Vec::from_iter(self.rarely().then(|| "Child".to_owned())),
                })),
                ..EventDetails::default()
            },
            request_hash: self.pick(&[None, Some(1), Some(2)]),
        }
    }

    /// Mostly an event of the catalogue.
    fn event(&mut self, catalogue: &Catalogue) -> EventRecord {
        let known: Vec<_> = catalogue.events().map(|event| &**event).collect();
        if known.is_empty() || self.rarely() {
            self.new_event(catalogue)
        } else {
            self.pick(&known).clone()
        }
    }

    fn change(&mut self, known: &EventRecord, catalogue: &Catalogue) -> ChangeDetails {
        let mut details = known.details.clone();
        match self.below(8) {
            0 => details.chart = self.document(catalogue),
            1 | 2 => details.picture = self.document(catalogue),
            3 => {
                details.starts_at = Some(self.time());
                details.shop_name = " ".repeat(usize::from(self.rarely()));
            }
            4 => details.invoiced_before = vec![Default::default(); self.mostly(1, &[256])],
            5 => {
                let before = details.return_deadline(self.time());
                details.returns_end_at = Some(self.time());
                details.keep_return_deadline(before);
            }
            6 => {
                details.production = Some(catalogue::ProductionId(self.pick(&[0, 1, u128::MAX])));
                if let Some(last) = details.ticket_types.last_mut() {
                    last.is_retired = !last.is_retired;
                }
            }
            7 if known.plan.version.is_multiple_of(4) => {
                details.has_reminder = !details.has_reminder;
                details.has_resale_protection = !details.has_resale_protection;
                details.room_message = details.has_reminder.then(|| catalogue::RoomMessage {
                    text: "Soon".to_owned(),
                    posted_at: known.created_at,
                });
                details.keep_earlier_facts(catalogue::EarlierFacts::default());
            }
            _ => {}
        }
        ChangeDetails {
            event: known.plan.event,
            expected: self.near(known.plan.version),
            name: self.mostly("Show", &["Gala"]).to_owned(),
            venue: known.venue.clone(),
            details,
            is_announced: self.pick(&[false, true]),
        }
    }

    fn correction(&mut self, catalogue: &Catalogue) -> CorrectEvent {
        let known = self.event(catalogue);
        let mut sections = known.plan.sections.clone();
        for section in &mut sections {
            section.price = self.pick(&[Money(100), Money(200), Money::MAX]);
        }
        if self.rarely() {
            sections = self.new_event(catalogue).plan.sections;
        }
        let mut change = self.change(&known, catalogue);
        if self.below(4) == 0 {
            let types = &mut change.details.ticket_types;
            let count = self.mostly(types.len().max(1) + 1, &[1, 9]);
            types.resize(count, Default::default());
            for section in &mut sections {
                section.type_prices.resize(count - 1, Money(50));
            }
        }
        if self.below(4) == 0 {
            let seat = SeatNo(self.below(3) as u16);
            if let Some(Layout::Seated(grid)) = sections.first_mut().map(|it| &mut it.layout) {
                grid.blocked = vec![self.mostly(seat, &[SeatNo(0)])];
            }
            let mut block = NamedBlock {
                name: self.mostly("Press", &[""]).to_owned(),
                ..NamedBlock::default()
            };
            block.add_seats(&[(SectionNo(0), seat)].into());
            change.details.blocks = vec![block; self.mostly(1, &[0, 2])];
        }
        if self.below(8) == 0 {
            let mut imported = ImportedPlaces {
                section: SectionNo(self.below(2) as u16),
                count: self.pick(&[1, u32::MAX]),
                ..ImportedPlaces::default()
            };
            imported.deduct_from(&mut sections);
            change.details.imported = vec![imported];
        }
        // Another correction has come first.
        change.expected = change.expected.wrapping_sub(self.pick(&[0, 0, 1]));
        CorrectEvent {
            change,
            rules: EventRules {
                tour: known.plan.rules.tour,
                ..self.rules()
            },
            sections,
        }
    }

    /// One of twelve small documents.
    fn content(&mut self) -> Bytes {
        let number = self.below(12) as u8;
        vec![number; 2 + 2 * usize::from(number)].into()
    }

    /// No document, a stored one, or rarely any.
    fn document(&mut self, catalogue: &Catalogue) -> Option<DocumentId> {
        let stored = catalogue.documents().iter().map(|(id, _)| Some(id));
        let stored = stored.chain(catalogue.documents().files().map(|(id, _)| Some(id)));
        let choices: Vec<_> = stored.chain([None; 3]).collect();
        let (usual, any) = (self.pick(&choices), DocumentId::of(&self.content()));
        self.mostly(usual, &[Some(any)])
    }

    fn file(&mut self, catalogue: &Catalogue, document: DocumentId) -> DocumentFile {
        let known = catalogue.documents().get(document).map(|bytes| bytes.len());
        let size = known.unwrap_or_else(|| self.content().len()) as u32;
        DocumentFile {
            size: self.mostly(size, &[0, size + 1, u32::MAX]),
            format: self.pick(&[DocumentFormat::HallPlan, DocumentFormat::Png]),
            name: "n".repeat(self.mostly(4, &[1_025])),
            width: self.pick(&[1, u32::MAX]),
            height: 1,
        }
    }

    fn piece(&mut self) -> Piece {
        let content = self.content();
        let (size, half) = (content.len(), content.len() / 2);
        let (start, end) = self.pick(&[(0, size), (0, size), (0, half), (half, size)]);
        let other = self.content();
        let owner = Some(self.house());
        Piece {
            document: self.mostly(DocumentId::of(&content), &[DocumentId::of(&other)]),
            size: self.mostly(size as u32, &[0, size as u32 + 1, u32::MAX]),
            offset: self.mostly(start as u32, &[1, u32::MAX]),
            bytes: self.mostly(content.slice(start..end), &[Bytes::new(), other]),
            owner: self.mostly(owner, &[None]),
        }
    }

    fn save_draft(&mut self, catalogue: &Catalogue) -> Command {
        let draft = DraftId(self.below(6).into());
        let known = catalogue.drafts().get(&draft);
        let organizer = known.map_or_else(|| self.house(), |known| known.organizer);
        let bytes = self.below(25) as usize;
        let content = Box::new(Draft {
            organizer: self.mostly(organizer, &[1, 2]),
            revision: self.near(known.map_or(1, |known| known.revision + 1)),
            changed_at: self.time(),
            body: vec![b' '; self.mostly(bytes, &[DRAFT_BYTES_MAX + 1])].into(),
        });
        Command::SaveDraft { draft, content }
    }

    fn save_house(&mut self, catalogue: &Catalogue) -> Command {
        let house = HouseId(self.house());
        let revision = catalogue.house(house).map_or(1, |known| known.revision + 1);
        let bytes = self.below(25) as usize;
        let content = Box::new(House {
            revision: self.near(revision),
            logo: self.document(catalogue),
            terms: " ".repeat(self.mostly(bytes, &[HOUSE_BYTES_MAX + 1])),
            translations: Vec::from_iter(self.rarely().then(catalogue::TranslatedText::default)),
            refuses_old_codes: self.rarely(),
            tracking_links: vec!["a".to_owned(); usize::from(bytes == 7)],
            bank_details: " ".repeat(usize::from(self.rarely())),
            email_text: " ".repeat(usize::from(self.rarely())),
            tax: self.rarely().then(catalogue::Tax::default),
            declines_tax: bytes == 8,
            earlier_logos: Vec::from_iter(self.rarely().then(|| catalogue::EarlierLogo {
                until: self.time(),
                logo: self.document(catalogue),
            })),
            ..House::default()
        });
        Command::SaveHouse { house, content }
    }

    fn close_till(&mut self) -> Command {
        let sum = ClosedSum {
            way: 1,
            taken: self.mostly(Money(500), &[Money::MAX]),
            ..ClosedSum::default()
        };
        Command::CloseTill {
            house: HouseId(self.house()),
            after: self.pick(&[0, 0, 1, 2, 3, u32::MAX]),
            closing: Box::new(Closing {
                id: self.below(20).into(),
                clerk: BuyerId(self.below(2).into()),
                at: self.time(),
                currency: self.mostly("EUR", &["CHF", "EURO"]).to_owned(),
                opening: Money(self.near(0)),
                sums: vec![sum; self.mostly(1, &[0, 9])],
                content: vec![0; self.mostly(1, &[CLOSING_BYTES_MAX + 1])].into(),
            }),
        }
    }

    fn new_binding(&mut self) -> KeyBinding {
        let binding = KeyBinding {
            caller: self.house(),
            key: self.pick(&[0, 1, u128::MAX]),
            request: self.below(2).into(),
            at: self.time(),
        };
        *self.binding.insert(binding)
    }

    /// The expected version, the replication and the groups of a placement with so many `added` shards.
    fn placement(&mut self, catalogue: &Catalogue, added: u32) -> (u64, u8, Vec<(u32, GroupPlacement)>) {
        let registry = catalogue.registry();
        let replication: u8 = self.mostly(1, &[0, 2, 2, 3, u8::MAX]);
        let count = registry.placement().last_group().max(2) + 1 + added;
        let (extra, leader) = (self.rarely().then(|| self.node()), self.mostly(0, &[1, 2]));
        let numbers = 0..self.mostly(count, &[0, count - 1, count + 1]);
        let groups = numbers.map(|number| {
            let mut voters: Vec<u64> = registry.candidates(number).into_iter().chain(extra).collect();
            let first = self.below(voters.len().max(1) as u64);
            voters.rotate_left(first as usize);
            let group = GroupPlacement {
                leader: [voters.first().copied(), None, Some(9)][leader],
                voters: voters.into_iter().take(replication.into()).collect(),
            };
            (number, group)
        });
        let groups = groups.collect();
        (self.near(registry.placement().version), replication, groups)
    }

    pub fn valid_key(&mut self) -> KeyRecord {
        KeyRecord {
            role: KeyRole::Organizer,
            name: "Office".to_owned(),
            event: None,
            hash: [self.below(2) as u8; 32],
            created_at: Timestamp(self.now),
            expires_at: None,
            revoked_at: None,
            set_up_by: None,
            last_contact_at: None,
            house: None,
            set_up_by_key: None,
            replaces: None,
        }
    }

    pub fn scanner(&mut self, event: EventId) -> KeyRecord {
        KeyRecord {
            role: KeyRole::Gate,
            event: Some(event),
            expires_at: Some(Timestamp(self.now + KEY_BOUND_MS)),
            ..self.valid_key()
        }
    }

    fn key(&mut self, catalogue: &Catalogue) -> KeyRecord {
        let event = self.event(catalogue).plan.event;
        let soon = Timestamp(self.now + KEY_BOUND_MS / 10);
        if self.below(3) == 0 {
            return KeyRecord {
                created_at: self.time(),
                set_up_by: self.pick(&[None, None, Some(BuyerId(1))]),
                set_up_by_key: self.mostly(None, &[Some(KeyId(0)), Some(KeyId(1))]),
                ..self.scanner(event)
            };
        }
        KeyRecord {
            role: self.pick(&KeyRole::ALL),
            name: self.mostly("Office", &["", "a\nb"]).to_owned(),
            event: self.pick(&[None, None, Some(event)]),
            created_at: self.time(),
            expires_at: self.pick(&[None, Some(soon)]),
            revoked_at: self.mostly(None, &[Some(soon)]),
            house: self.mostly(None, &[Some(HouseId(1))]),
            replaces: self.mostly(None, &[Some(KeyId(0)), Some(KeyId(1))]),
            ..self.valid_key()
        }
    }

    fn address(&mut self) -> String {
        format!("node-{}:{}", self.node(), self.mostly(7_000, &[0, 7_001]))
    }
}

pub fn add_node(node: u64, address: u64, shards: u16, supports: u16) -> Command {
    Command::AddNode {
        node,
        record: NodeRecord {
            peer: format!("node-{address}:7000"),
            ..NodeRecord::default()
        },
        shards,
        supports,
    }
}
