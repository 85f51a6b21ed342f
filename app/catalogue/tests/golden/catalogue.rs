//! Examples of everything that the catalogue stores. All values differ, so that swapped fields are detected.

use bytes::Bytes;
use catalogue::codec::{decode_audited, decode_outcome, encode_audited, encode_outcome, restore, save};
use catalogue::{
    Actor, AuditEntry, Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection,
    ChangeDetails, ClosedSum, Closing, CorrectEvent, DocumentId, DoorRules, Draft, DraftId, EventDetails, EventRecord,
    Fee, House, InvoiceFacts, KeyBinding, KeyId, KeyRecord, KeyRole, Piece, Question, QuestionKind, ReturnDeadline,
    ReviewRules, ReviewSign, ReviewWeight, Seller, Tax, TaxRate, TicketType,
};
use cluster::members::{GroupPlacement, NodeRecord, NodeRole, NodeState};
use ledger::events::{AfterSale, EventPlan, EventRules, Grid, Layout, Sale, SectionPlan};
use ledger::{BuyerId, EventId, Money, SeatNo, ShardId, Timestamp};
use people::HouseId;

/// The cluster version with which the first examples were written.
const VERSION: u16 = 4;

use super::{Lines, archive, document_files, lines, roles, subscriptions};
use crate::{expectations, resale_watch};

const EVENT: EventId = EventId(0x1112_1314_1516_4718_9910_2122_2324_2526);
const START: u64 = 1_800_000_000_000;
const PICTURE: Bytes = Bytes::from_static(b"a picture");
const KEY: KeyId = KeyId(0x0102_0304_0506_0708);

fn rules(sale: Sale) -> EventRules {
    EventRules {
        tour: None,
        bank_transfer: None,
        sale,
        opens_at: Timestamp(START + 1),
        hold_ms: 600_000,
        order_seats_max: 8,
        buyer_seats_max: 12,
        currency: *b"CHF",
        queue: None,
        waiting_room_shard: ShardId(2),
        notice: 5,
        release_window_ms: 20_000,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        claimed_homes: false,
        counts_mailboxes: false,
    }
}

fn details() -> EventDetails {
    let ticket_type = |name: &str, is_companion| TicketType {
        name: name.to_owned(),
        is_companion,
        ..TicketType::default()
    };
    EventDetails {
        access: None,
        delays_general_sale: false,
        chart: None,
        picture: Some(DocumentId::of(&PICTURE)),
        starts_at: Some(Timestamp(START + 2)),
        previous_starts_at: None,
        previous_name: String::new(),
        previous_place: String::new(),
        previous_doors_at: None,
        doors_at: Some(Timestamp(START + 3)),
        ends_at: None,
        sale_ends_at: None,
        time_zone: "Europe/Zurich".to_owned(),
        town: "Bern".to_owned(),
        address: "Square 1".to_owned(),
        description: "A concert".to_owned(),
        translations: Vec::new(),
        seller: "Music Ltd".to_owned(),
        age_min: 16,
        refund_rules: "Until a week before".to_owned(),
        ticket_types: vec![ticket_type("Adults", false), ticket_type("Companions", true)],
        re_entry: false,
        no_single_seats: false,
        changing_codes: false,
        doors: Vec::new(),
        questions: Vec::new(),
        tax: None,
        invoiced_before: Vec::new(),
        shop_name: String::new(),
        after_sale: AfterSale::default(),
        returns_end_at: None,
        returns_end_with_doors: false,
        earlier_deadlines: Vec::new(),
        production: None,
        is_unlisted: false,
        slugs: Vec::new(),
        changed: vec!["town".to_owned()],
        change_reason: String::new(),
        earlier_facts: Vec::new(),
        has_reminder: false,
        cancel_reason: String::new(),
        has_resale_protection: false,
        areas: Vec::new(),
        days: Vec::new(),
        blocks: Vec::new(),
        imported: Vec::new(),
        room_message: None,
    }
}

pub fn record(event: EventId, sale: Sale) -> EventRecord {
    let seated = Layout::Seated(Grid {
        rows: 10,
        seats_per_row: 30,
        blocked: vec![SeatNo(0), SeatNo(299)],
        accessible: vec![SeatNo(7)],
        absent: vec![SeatNo(8), SeatNo(9)],
        ..Grid::default()
    });
    let section = |layout, price| SectionPlan {
        shard: ShardId(2),
        layout,
        price,
        tier: 1,
        type_prices: vec![Money(price.0 / 2)],
        area: None,
    };
    EventRecord {
        plan: EventPlan {
            event,
            version: 1,
            rules: rules(sale),
            sections: vec![
                section(seated, Money(12_344)),
                section(Layout::Standing { capacity: 5_000 }, Money(6_788)),
            ],
        },
        name: "Concert".to_owned(),
        venue: "Hall".to_owned(),
        section_names: vec!["A".to_owned(), "Floor".to_owned()],
        organizer: 0xa1 << 100,
        created_at: Timestamp(START + 4),
        details: details(),
        request_hash: Some(0xa2 << 90),
    }
}

fn add_node(node: u64, supports: u16) -> CatalogueCommand {
    CatalogueCommand::AddNode {
        node,
        record: NodeRecord {
            peer: format!("node{node}:1"),
            zone: format!("zone{node}"),
            state: NodeState::Member,
            role: NodeRole::Core,
        },
        shards: 2,
        supports,
    }
}

fn create_key(key: u64, role: KeyRole) -> CatalogueCommand {
    CatalogueCommand::CreateKey {
        key: KeyId(key),
        record: Box::new(KeyRecord {
            role,
            name: format!("key {key}"),
            event: (role == KeyRole::Gate).then_some(EVENT),
            hash: [0x5e; 32],
            created_at: Timestamp(START + 5),
            expires_at: (role != KeyRole::Organizer).then_some(Timestamp(START + 6)),
            revoked_at: None,
            set_up_by: None,
            last_contact_at: None,
            house: None,
            set_up_by_key: None,
            replaces: None,
        }),
    }
}

fn place(group: u32, leader: Option<u64>) -> (u32, GroupPlacement) {
    let voters = [4, 5, 6].into();
    (group, GroupPlacement { voters, leader })
}

/// In an order in which a new catalogue accepts them.
fn commands() -> Vec<CatalogueCommand> {
    let old = EventId(7);
    let mut commands = vec![
        CatalogueCommand::FixShards { shards: 2 },
        CatalogueCommand::SetOriginCluster {
            origin_cluster_id: 0xa3 << 80,
        },
        add_node(3, 1),
        CatalogueCommand::RaiseVersion { to: VERSION },
    ];
    commands.extend(Piece::all(&PICTURE, Some(0xa4 << 70)).map(CatalogueCommand::StorePiece));
    commands.extend([
        CatalogueCommand::StorePiece(Piece {
            document: DocumentId(0xa5 << 60),
            size: 300,
            offset: 0,
            bytes: Bytes::from_static(b"the first part"),
            owner: None,
        }),
        CatalogueCommand::DeleteDocument {
            document: DocumentId(0xa6 << 50),
        },
        CatalogueCommand::CreateEvent(Box::new(record(EVENT, Sale::Open))),
        CatalogueCommand::CreateEvent(Box::new(EventRecord {
            details: EventDetails::default(),
            request_hash: None,
            ..record(old, Sale::Closed)
        })),
        CatalogueCommand::DeleteEvent {
            event: old,
            expected: 1,
        },
        CatalogueCommand::RecordInstalled {
            event: EVENT,
            shard: ShardId(2),
            version: 300,
        },
        CatalogueCommand::ChangeRules {
            event: EVENT,
            expected: 1,
            rules: Box::new(rules(Sale::Paused)),
        },
        CatalogueCommand::ChangeDetails(Box::new(ChangeDetails {
            event: EVENT,
            expected: 2,
            name: "Another concert".to_owned(),
            venue: "Another hall".to_owned(),
            details: EventDetails {
                previous_starts_at: Some(Timestamp(START - 1)),
                ..details()
            },
            is_announced: true,
        })),
        add_node(4, VERSION),
        add_node(5, VERSION),
        add_node(6, VERSION),
        add_node(7, VERSION),
        CatalogueCommand::SetPlacement {
            expected: 0,
            replication: 3,
            groups: vec![place(0, None), place(1, Some(5)), place(2, Some(6))],
        },
        CatalogueCommand::RemoveNode { node: 7 },
        CatalogueCommand::FinishNodeRemoval { node: 7 },
        CatalogueCommand::DrainNode { node: 3 },
        CatalogueCommand::UndrainNode { node: 4 },
        create_key(KEY.0, KeyRole::Organizer),
        create_key(2, KeyRole::Operator),
        create_key(3, KeyRole::Gate),
        create_key(4, KeyRole::ReadOnly),
        CatalogueCommand::RevokeKey {
            key: KEY,
            at: Timestamp(START + 7),
        },
        CatalogueCommand::AddAuditEntry,
    ]);
    commands
}

fn entry(number: usize) -> Option<AuditEntry> {
    let (name, role) = ("north gate".to_owned(), "gate".to_owned());
    let actor = match number % 6 {
        0 => return None,
        1 => Actor::Unproven,
        2 => Actor::Certificate { name, role },
        3 => Actor::Key { id: KEY, name, role },
        4 => Actor::Person { id: 0xa7 << 40, role },
        _ => Actor::CommandLine,
    };
    Some(AuditEntry {
        id: number as u128,
        actor,
        request: "r1".to_owned(),
        action: "node.drain".to_owned(),
        about: "node 4".to_owned(),
    })
}

fn audited() -> Vec<(Option<AuditEntry>, CatalogueCommand)> {
    let commands = commands().into_iter().enumerate();
    commands.map(|(number, command)| (entry(number), command)).collect()
}

/// An event with an end. It stands behind the others, so that their snapshot stays as it was.
fn ending() -> CatalogueCommand {
    CatalogueCommand::ChangeDetails(Box::new(ChangeDetails {
        event: EVENT,
        expected: 3,
        name: "Another concert".to_owned(),
        venue: "Another hall".to_owned(),
        details: EventDetails {
            ends_at: Some(Timestamp(START + 4)),
            sale_ends_at: Some(Timestamp(START + 1)),
            ..details()
        },
        is_announced: false,
    }))
}

/// An event with rules for its doors.
fn with_doors(from: Option<Timestamp>, until: Option<Timestamp>) -> CatalogueCommand {
    CatalogueCommand::ChangeDetails(Box::new(ChangeDetails {
        event: EVENT,
        expected: 4,
        name: "Another concert".to_owned(),
        venue: "Another hall".to_owned(),
        details: EventDetails {
            re_entry: true,
            doors: vec![DoorRules {
                name: "Door 2".to_owned(),
                sections: vec!["Stalls".to_owned()],
                from,
                until,
                is_exclusive: false,
            }],
            ..details()
        },
        is_announced: false,
    }))
}

/// An event whose best seats are not in the front row.
fn with_best_row() -> CatalogueCommand {
    let mut record = record(EventId(0x6e), Sale::Scheduled);
    if let Layout::Seated(grid) = &mut record.plan.sections[0].layout {
        (grid.best_row, grid.behind) = (4, 12);
    }
    CatalogueCommand::CreateEvent(Box::new(record))
}

/// An event at which no single seat is left.
fn without_single_seats() -> CatalogueCommand {
    change(EventDetails {
        no_single_seats: true,
        ..details()
    })
}

/// A date of a production whose ticket types have changed.
fn in_production() -> CatalogueCommand {
    let mut details = details();
    details.production = Some(catalogue::ProductionId(0x70));
    details.ticket_types[0].is_named_later = true;
    details.ticket_types[1].is_retired = true;
    change(details)
}

/// An event with an end of returns.
fn with_returns_end(earlier_deadlines: Vec<ReturnDeadline>) -> CatalogueCommand {
    change(EventDetails {
        returns_end_at: Some(Timestamp(5)),
        returns_end_with_doors: true,
        earlier_deadlines,
        ..details()
    })
}

/// An event whose tickets have codes that change.
fn with_changing_codes() -> CatalogueCommand {
    change(EventDetails {
        changing_codes: true,
        ..details()
    })
}

/// An event that asks the holders of its tickets.
fn with_questions(is_per_order: bool) -> CatalogueCommand {
    let question = |id, kind, is_optional| Question {
        id,
        kind,
        text: format!("Question {id}"),
        options: Vec::new(),
        is_optional,
        is_per_order: is_per_order && kind != QuestionKind::Name,
        areas: Vec::new(),
        ticket_types: Vec::new(),
    };
    change(EventDetails {
        questions: vec![
            question(1, QuestionKind::Name, false),
            Question {
                options: vec!["Fish".to_owned(), "Nuts".to_owned()],
                ..question(2, QuestionKind::Choice, true)
            },
            question(0xffff_fff1, QuestionKind::Consent, false),
            question(3, QuestionKind::Text, true),
        ],
        ..details()
    })
}

/// An event with tax, whose first invoices have other facts. The seller can have a phone number and an e-mail address.
fn with_tax([phone, email]: [&str; 2]) -> CatalogueCommand {
    let rate = |basis_points, exemption: &str| TaxRate {
        basis_points,
        exemption: exemption.to_owned(),
    };
    let tax = Tax {
        seller: Seller {
            name: "Music Ltd".to_owned(),
            address: "Square 2".to_owned(),
            postcode: "3001".to_owned(),
            town: "Bern".to_owned(),
            country: "CH".to_owned(),
            vat_id: "CHE-1".to_owned(),
            tax_number: "12/345".to_owned(),
            phone: phone.to_owned(),
            email: email.to_owned(),
        },
        rates: vec![rate(810, ""), rate(0, "Art. 21")],
        fee: Some(Fee {
            amount: Money(250),
            rate: rate(260, ""),
        }),
    };
    change(EventDetails {
        tax: Some(tax.clone()),
        invoiced_before: vec![InvoiceFacts {
            name: "The first concert".to_owned(),
            place: "The first hall, Bern".to_owned(),
            starts_at: Some(Timestamp(START - 3)),
            time_zone: "Europe/Zurich".to_owned(),
            seller: "Music Club".to_owned(),
            tax: Some(Tax { fee: None, ..tax }),
            areas: Vec::new(),
        }],
        ..details()
    })
}

/// An event that had another name, another place and other doors.
fn moved() -> CatalogueCommand {
    let mut command = change(EventDetails {
        previous_name: "The first concert".to_owned(),
        previous_place: "The first hall, Bern".to_owned(),
        previous_doors_at: Some(Timestamp(START - 2)),
        ..details()
    });
    if let CatalogueCommand::ChangeDetails(change) = &mut command {
        change.is_announced = true;
    }
    command
}

/// An event that is not published yet.
fn save_draft() -> CatalogueCommand {
    CatalogueCommand::SaveDraft {
        draft: DraftId(0xa8 << 30),
        content: Box::new(Draft {
            organizer: 0xa9 << 20,
            revision: 1,
            changed_at: Timestamp(START + 8),
            body: Bytes::from_static(b"{\"name\":\"Antigone\"}"),
        }),
    }
}

/// Other prices, and one seat more that is not for sale.
fn corrected() -> CatalogueCommand {
    let EventRecord { plan, .. } = record(EVENT, Sale::Open);
    let CatalogueCommand::ChangeDetails(change) = moved() else {
        unreachable!("a change of the details")
    };
    let mut sections = plan.sections;
    sections[0].price += Money(1);
    CatalogueCommand::CorrectEvent(Box::new(CorrectEvent {
        change: *change,
        rules: plan.rules,
        sections,
    }))
}

/// What a house says about itself.
fn save_house() -> CatalogueCommand {
    CatalogueCommand::SaveHouse {
        house: HouseId(0xaa << 10),
        content: Box::new(House {
            revision: 1,
            name: "Old Theatre".to_owned(),
            logo: Some(DocumentId::of(&PICTURE)),
            colour: "#1b5e7a".to_owned(),
            imprint: "https://theatre.example/imprint".to_owned(),
            privacy: "We keep nothing.".to_owned(),
            terms: "Our terms".to_owned(),
            contact: "ask@theatre.example".to_owned(),
            translations: Vec::new(),
            sender: "The box office".to_owned(),
            reply_to: "office@theatre.example".to_owned(),
            bank_details: String::new(),
            review: None,
            refuses_old_codes: false,
            tax: None,
            declines_tax: false,
            earlier_logos: Vec::new(),
            bank_account: None,
            tracking_links: Vec::new(),
            email_text: String::new(),
            logo_colour: String::new(),
        }),
    }
}

/// How a house reviews its orders.
fn save_review_rules() -> CatalogueCommand {
    let weight = |sign, points| ReviewWeight { sign, points };
    let rules = ReviewRules {
        threshold: 46,
        weights: vec![weight(ReviewSign::SharedCard, 47), weight(ReviewSign::Regular, 48)],
    };
    CatalogueCommand::SaveHouse {
        house: HouseId(0xac << 10),
        content: Box::new(House {
            revision: 1,
            review: Some(rules),
            ..House::default()
        }),
    }
}

/// A scanner that a member has set up, and a house that refuses old typed codes.
fn of_scanners() -> [CatalogueCommand; 2] {
    let mut scanner = create_key(9, KeyRole::Gate);
    if let CatalogueCommand::CreateKey { record, .. } = &mut scanner {
        record.set_up_by = Some(BuyerId(331));
    }
    let house = CatalogueCommand::SaveHouse {
        house: HouseId(0xad << 10),
        content: Box::new(House {
            revision: 1,
            refuses_old_codes: true,
            ..House::default()
        }),
    };
    [scanner, house]
}

/// An event with the shop's name, and a house with earlier logos.
fn for_issued_documents() -> [CatalogueCommand; 2] {
    let event = change(EventDetails {
        shop_name: "Tickets".to_owned(),
        ..details()
    });
    let earlier = |(until, logo)| catalogue::EarlierLogo {
        until: Timestamp(until),
        logo,
    };
    let house = CatalogueCommand::SaveHouse {
        house: HouseId(0xaf << 10),
        content: Box::new(House {
            revision: 3,
            earlier_logos: [(5, None), (6, Some(DocumentId(7)))].map(earlier).into(),
            ..House::default()
        }),
    };
    [event, house]
}

fn save_tracking_links() -> CatalogueCommand {
    CatalogueCommand::SaveHouse {
        house: HouseId(0xaf << 10),
        content: Box::new(House {
            revision: 1,
            tracking_links: vec!["news/email".to_owned(), "poster".to_owned()],
            ..House::default()
        }),
    }
}

fn save_bank_account() -> CatalogueCommand {
    let account = catalogue::BankAccount {
        holder: "Club".to_owned(),
        iban: "DE89370400440532013000".to_owned(),
        bic: "COBADEFFXXX".to_owned(),
    };
    CatalogueCommand::SaveHouse {
        house: HouseId(0xaf << 10),
        content: Box::new(House {
            revision: 4,
            bank_account: Some(account),
            ..House::default()
        }),
    }
}

fn save_brand() -> CatalogueCommand {
    CatalogueCommand::SaveHouse {
        house: HouseId(0xaf << 10),
        content: Box::new(House {
            revision: 5,
            email_text: "See you **soon**".to_owned(),
            logo_colour: "#ffffff".to_owned(),
            ..House::default()
        }),
    }
}

/// A house with a seller and a tax rate.
fn save_house_tax() -> CatalogueCommand {
    let tax = Tax {
        seller: Seller {
            name: "Club".to_owned(),
            ..Seller::default()
        },
        rates: vec![TaxRate {
            basis_points: 700,
            exemption: String::new(),
        }],
        fee: None,
    };
    CatalogueCommand::SaveHouse {
        house: HouseId(0xae << 10),
        content: Box::new(House {
            revision: 1,
            tax: Some(tax),
            ..House::default()
        }),
    }
}

/// What somebody has counted in a till.
fn close_till() -> CatalogueCommand {
    let sum = |way, counted| ClosedSum {
        way,
        taken: Money(322),
        returned: Money(323),
        payments: 324,
        counted,
    };
    CatalogueCommand::CloseTill {
        house: HouseId(0xab << 10),
        after: 0,
        closing: Box::new(Closing {
            id: 325,
            clerk: BuyerId(326),
            at: Timestamp(START + 9),
            currency: "CHF".to_owned(),
            opening: Money(327),
            sums: vec![sum(1, Some(Money::ZERO)), sum(3, None)],
            content: Bytes::from_static(b"till and remark"),
        }),
    }
}

fn change(details: EventDetails) -> CatalogueCommand {
    CatalogueCommand::ChangeDetails(Box::new(ChangeDetails {
        event: EVENT,
        expected: 5,
        name: "Another concert".to_owned(),
        venue: "Another hall".to_owned(),
        details,
        is_announced: false,
    }))
}

const HOLD_RETURNS: CatalogueCommand = CatalogueCommand::HoldReturns { are_held: true };

const BINDING: KeyBinding = KeyBinding {
    caller: 0xb3 << 70,
    key: 0xb4 << 80,
    request: 0xb5 << 90,
    at: Timestamp(START + 60),
};

/// Parts of cluster version 5: a second owner of a document, a house's deletions, an idempotency key.
fn parts_of_version_5() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(5);
    let event = EventId(8);
    let created = EventRecord {
        details: EventDetails::default(),
        ..record(event, Sale::Closed)
    };
    let commands = [
        CatalogueCommand::FixShards { shards: 2 },
        CatalogueCommand::CreateEvent(Box::new(created)),
        CatalogueCommand::DeleteEvent { event, expected: 1 },
        CatalogueCommand::BindIdempotencyKey(BINDING),
    ];
    let plan = Bytes::from_static(b"a plan");
    let pieces = Piece::all(&plan, Some(0xb6)).chain(Piece::all(&plan, Some(0xb7)));
    for command in pieces.map(CatalogueCommand::StorePiece).chain(commands) {
        catalogue.apply(&command).expect("a valid command");
    }
    let parts = save(&catalogue);
    assert!(restore(&parts) == Ok(catalogue));
    parts
}

/// The parts that a restore adds, after those for the shards and the version.
fn parts_of_a_restore() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(5);
    let restored = CatalogueCommand::RecordRestore(catalogue::Restore {
        mark: 7,
        cuts_s: vec![1, 2],
        code_series: Vec::new(),
    });
    catalogue.apply(&restored).expect("a valid command");
    save(&catalogue).split_off(2)
}

pub fn command_lines() -> Lines {
    let encode = |(entry, command): &(_, _)| encode_audited(Option::as_ref(entry), command);
    let mut commands = audited();
    commands.push((None, ending()));
    commands.push((None, with_doors(None, None)));
    commands.push((None, with_best_row()));
    let [from, until] = [5, 6].map(|later| Some(Timestamp(START + later)));
    commands.push((None, with_doors(from, until)));
    commands.push((None, without_single_seats()));
    commands.push((None, moved()));
    commands.push((None, save_draft()));
    let delete_draft = CatalogueCommand::DeleteDraft {
        draft: DraftId(0xa8 << 30),
        revision: 317,
    };
    commands.push((None, delete_draft));
    commands.push((None, with_questions(false)));
    commands.push((None, corrected()));
    commands.push((None, save_house()));
    commands.push((None, with_tax(["", ""])));
    commands.push((None, close_till()));
    commands.push((None, save_review_rules()));
    commands.push((None, with_changing_codes()));
    commands.push((None, with_tax(["+41 31 9", "till@music.example"])));
    commands.push((None, with_returns_end(Vec::new())));
    commands.extend(of_scanners().map(|command| (None, command)));
    let release = CatalogueCommand::ReleaseDocument {
        document: DocumentId(0xb1 << 50),
        house: HouseId(0xb2 << 60),
    };
    commands.push((None, release));
    commands.push((None, CatalogueCommand::BindIdempotencyKey(BINDING)));
    commands.push((None, CatalogueCommand::ReleaseIdempotencyKey(BINDING)));
    commands.push((None, save_house_tax()));
    let restored = catalogue::Restore {
        mark: 7,
        cuts_s: vec![1, 2],
        code_series: Vec::new(),
    };
    commands.push((None, CatalogueCommand::RecordRestore(restored)));
    commands.push((None, CatalogueCommand::EndReconciliation));
    let deadline = ReturnDeadline {
        until: Timestamp(6),
        allows_returns: true,
        end: Some(Timestamp(7)),
    };
    commands.push((None, with_returns_end(vec![deadline])));
    commands.extend(subscriptions::commands().map(|command| (None, command)));
    commands.extend(archive::commands().map(|command| (None, command)));
    commands.extend(document_files::commands().map(|command| (None, command)));
    commands.extend(roles::commands().map(|command| (None, command)));
    commands.push((None, with_questions(true)));
    commands.extend(roles::replacements().map(|command| (None, command)));
    let (key, at) = (KeyId(9), Timestamp(START + 332));
    commands.push((None, CatalogueCommand::RecordScannerContact { key, at }));
    commands.push((None, in_production()));
    commands.extend(super::repairs::commands().map(|command| (None, command)));
    commands.extend(for_issued_documents().map(|command| (None, command)));
    commands.push((None, subscriptions::with_admin()));
    commands.extend(super::tours::commands().map(|command| (None, command)));
    commands.extend(super::areas::commands().map(|command| (None, command)));
    commands.push((None, save_bank_account()));
    commands.push((None, save_brand()));
    commands.extend(super::translations::commands().map(|command| (None, command)));
    commands.push((None, save_tracking_links()));
    commands.extend(super::slugs::commands().map(|command| (None, command)));
    commands.push((None, subscriptions::reported()));
    commands.push((None, super::blocks::command()));
    commands.extend(super::inbox::commands().map(|command| (None, command)));
    let postponed = change(EventDetails {
        change_reason: "Roadworks".to_owned(),
        ..details()
    });
    assert_eq!(postponed.min_version(), catalogue::version::POSTPONEMENTS);
    commands.push((None, postponed));
    commands.extend(super::settings::commands().map(|command| (None, command)));
    commands.push((None, HOLD_RETURNS));
    let mut of_house = create_key(10, KeyRole::Organizer);
    if let CatalogueCommand::CreateKey { record, .. } = &mut of_house {
        record.house = Some(HouseId(0xad << 10));
    }
    commands.push((None, of_house));
    let mut of_keys = create_key(11, KeyRole::Gate);
    if let CatalogueCommand::CreateKey { record, .. } = &mut of_keys {
        (record.set_up_by_key, record.replaces) = (Some(KeyId(454)), Some(KeyId(455)));
    }
    for command in [of_keys, super::subscriptions::with_key()] {
        assert_eq!(command.min_version(), catalogue::version::KEY_SETUPS);
        commands.push((None, command));
    }
    commands.extend(super::tours::of_version_8().map(|command| (None, command)));
    let content = Box::new(House {
        revision: 6,
        declines_tax: true,
        ..House::default()
    });
    let without_tax = CatalogueCommand::SaveHouse {
        house: HouseId(0xaf << 10),
        content,
    };
    assert_eq!(without_tax.min_version(), catalogue::version::TAX_DECLINED);
    commands.push((None, without_tax));
    commands.push((None, super::blocks::with_imported_places()));
    commands.extend(super::alarms::commands().map(|command| (None, command)));
    let earlier = catalogue::EarlierFacts {
        until: Timestamp(START - 3),
        name: "The first concert".to_owned(),
        place: "The first hall, Bern".to_owned(),
        starts_at: Some(Timestamp(START + 5)),
        doors_at: Some(Timestamp(START + 4)),
        time_zone: "Europe/Vienna".to_owned(),
        days: vec![catalogue::Day {
            name: "Friday".to_owned(),
            starts_at: Timestamp(START + 5),
            ends_at: Timestamp(START + 6),
            capacity: None,
        }],
    };
    let changed = change(EventDetails {
        earlier_facts: vec![earlier],
        ..details()
    });
    assert_eq!(changed.min_version(), catalogue::version::EARLIER_FACTS);
    let reminded = change(EventDetails {
        has_reminder: true,
        ..details()
    });
    assert_eq!(reminded.min_version(), catalogue::version::EVENT_REMINDERS);
    commands.extend([(None, changed), (None, reminded)]);
    let protected = change(EventDetails {
        has_resale_protection: true,
        ..details()
    });
    let version = catalogue::version::RESALE_PROTECTION;
    assert_eq!(protected.min_version(), version);
    commands.push((None, protected));
    commands.push((None, resale_watch::record(resale_watch::MAILED)));
    commands.push((None, expectations::save()));
    let message = catalogue::RoomMessage {
        text: "We continue at 10:20.".to_owned(),
        posted_at: Timestamp(START + 7),
    };
    let posted = change(EventDetails {
        room_message: Some(message),
        ..details()
    });
    assert_eq!(posted.min_version(), catalogue::version::ROOM_MESSAGES);
    commands.push((None, posted));
    commands.push((None, crate::settlement_mails::set(&[1], &[2, 3], 4)));
    commands.push((None, crate::settlement_mails::mailed(2, 5, true)));
    let restored = catalogue::Restore {
        mark: 7,
        cuts_s: vec![1, 2],
        code_series: vec![0, 3],
    };
    commands.push((None, CatalogueCommand::RecordRestore(restored)));
    lines("catalogue_commands", commands, encode, decode_audited)
}

pub fn outcome_lines() -> Lines {
    let outcomes: Vec<CatalogueOutcome> = vec![
        Ok(CatalogueAcceptance::ShardsFixed { shards: 300 }),
        Ok(CatalogueAcceptance::EventSaved { version: 301 }),
        Ok(CatalogueAcceptance::InstallRecorded),
        Ok(CatalogueAcceptance::EventDeleted),
        Ok(CatalogueAcceptance::PieceStored { through: 302 }),
        Ok(CatalogueAcceptance::DocumentDeleted),
        Ok(CatalogueAcceptance::NodeUpdated { node: 303 }),
        Ok(CatalogueAcceptance::PlacementSet { version: 304 }),
        Ok(CatalogueAcceptance::OriginClusterSet),
        Ok(CatalogueAcceptance::VersionRaised { version: 305 }),
        Ok(CatalogueAcceptance::KeyUpdated { key: KEY }),
        Ok(CatalogueAcceptance::AuditEntryAdded),
        Err(CatalogueRejection::Malformed),
        Err(CatalogueRejection::ShardsAreFixed { shards: 306 }),
        Err(CatalogueRejection::NoShards),
        Err(CatalogueRejection::EventExistsWithDifferentContent),
        Err(CatalogueRejection::EventInvalid),
        Err(CatalogueRejection::EventUnknown),
        Err(CatalogueRejection::VersionConflict { version: 307 }),
        Err(CatalogueRejection::EventsMax),
        Err(CatalogueRejection::EventWasDeleted),
        Err(CatalogueRejection::EventOnSale),
        Err(CatalogueRejection::EventSeatsMax { max: 308 }),
        Err(CatalogueRejection::OrganizerSeatsMax { max: 309 }),
        Err(CatalogueRejection::ClusterSeatsMax { max: 310 }),
        Err(CatalogueRejection::ClusterSectionsMax { max: 311 }),
        Err(CatalogueRejection::DocumentInvalid),
        Err(CatalogueRejection::DocumentsMax),
        Err(CatalogueRejection::DocumentInUse),
        Err(CatalogueRejection::DocumentUnknown),
        Err(CatalogueRejection::OriginClusterIsFixed),
        Err(CatalogueRejection::NodeInvalid),
        Err(CatalogueRejection::NodeIdTaken),
        Err(CatalogueRejection::NodeWasRemoved),
        Err(CatalogueRejection::AddressTaken { node: 312 }),
        Err(CatalogueRejection::NodesMax),
        Err(CatalogueRejection::NodeUnknown),
        Err(CatalogueRejection::NotPlaced),
        Err(CatalogueRejection::TooFewNodes { replication: 313 }),
        Err(CatalogueRejection::NodeIsLeaving),
        Err(CatalogueRejection::NotDrained),
        Err(CatalogueRejection::PlacementConflict { version: 314 }),
        Err(CatalogueRejection::KeyInvalid),
        Err(CatalogueRejection::KeyIdTaken),
        Err(CatalogueRejection::KeysMax),
        Err(CatalogueRejection::KeyUnknown),
        Err(CatalogueRejection::PlacementInvalid),
        Err(CatalogueRejection::VersionTooLow { required: 315 }),
        Err(CatalogueRejection::NodeTooOld { version: 316 }),
        Ok(CatalogueAcceptance::DraftSaved { revision: 318 }),
        Ok(CatalogueAcceptance::DraftDeleted),
        Err(CatalogueRejection::DraftUnknown),
        Err(CatalogueRejection::DraftConflict { revision: 319 }),
        Err(CatalogueRejection::DraftTooLarge),
        Err(CatalogueRejection::DraftsMax),
        Ok(CatalogueAcceptance::HouseSaved { revision: 320 }),
        Err(CatalogueRejection::HouseConflict { revision: 321 }),
        Err(CatalogueRejection::HouseTooLarge),
        Err(CatalogueRejection::HousesMax),
        Ok(CatalogueAcceptance::TillClosed { number: 328 }),
        Err(CatalogueRejection::ClosingConflict),
        Err(CatalogueRejection::ClosingsMax),
        Err(CatalogueRejection::ClosingTooLarge),
        Ok(CatalogueAcceptance::IdempotencyKeyBound { is_new: true }),
        Ok(CatalogueAcceptance::IdempotencyKeyReleased),
        Err(CatalogueRejection::HouseShareMax),
        Err(CatalogueRejection::IdempotencyKeyReused),
        Ok(CatalogueAcceptance::SubscriptionUpdated),
        Err(CatalogueRejection::SubscriptionUnknown),
        Err(CatalogueRejection::SubscriptionInvalid),
        Err(CatalogueRejection::SubscriptionConflict),
        Err(CatalogueRejection::SubscriptionsMax),
        Err(CatalogueRejection::QueuedMessagesMax),
        Ok(CatalogueAcceptance::ArchiveUpdated { seal: 500 }),
        Err(CatalogueRejection::EventArchived),
        Err(CatalogueRejection::EventInTransit),
        Err(CatalogueRejection::EventNotInstalled),
        Err(CatalogueRejection::SealStale),
        Err(CatalogueRejection::RoleDiffers),
        Err(CatalogueRejection::ShardsBeingAdded),
        Err(CatalogueRejection::SlugTaken),
        Err(CatalogueRejection::TranslationsMax),
        Ok(CatalogueAcceptance::InboxUpdated),
        Err(CatalogueRejection::InboxMax),
        Ok(CatalogueAcceptance::SettingsRecorded),
        Err(CatalogueRejection::SettingsInvalid),
    ];
    lines("catalogue_outcomes", outcomes, encode_outcome, decode_outcome)
}

/// A catalogue after all commands, with parts of every kind.
pub fn snapshot_lines() -> Lines {
    let mut catalogue = Catalogue::default();
    for (entry, command) in audited() {
        let outcome = catalogue.apply_audited(Timestamp(START), entry.as_ref(), &command);
        assert!(outcome.is_ok(), "{command:?}: {outcome:?}");
    }
    catalogue.apply(&save_draft()).expect("a valid draft");
    catalogue.apply(&save_house()).expect("a valid house");
    catalogue.apply(&close_till()).expect("a valid closing");
    let mut parts = save(&catalogue);
    assert!(restore(&parts) == Ok(catalogue));
    parts.extend(parts_of_version_5());
    parts.extend(parts_of_a_restore());
    parts.extend(subscriptions::parts());
    parts.extend(archive::parts());
    parts.extend([archive::file(), archive::keys()]);
    parts.extend(document_files::parts());
    parts.extend(roles::parts());
    parts.extend(super::repairs::parts());
    parts.extend(super::slugs::parts());
    parts.extend(subscriptions::reported_parts());
    parts.extend(super::inbox::parts());
    parts.extend(super::settings::parts());
    let mut held = Catalogue::default().at_version(catalogue::version::RETURNS_HELD);
    held.apply(&HOLD_RETURNS).expect("its version");
    parts.extend(save(&held).split_off(2));
    parts.extend(super::slugs::retired_parts());
    parts.extend(super::alarms::parts());
    parts.extend(save(&resale_watch::after(resale_watch::MAILED)).pop());
    parts.extend(save(&expectations::saved()).pop());
    parts.extend(save(&crate::settlement_mails::with_two_recipients()).pop());
    lines("catalogue_snapshot", parts, Bytes::clone, |bytes| {
        Ok(Bytes::copy_from_slice(bytes))
    })
}
