//! Goal: a node that gets damaged commands or snapshots from another one refuses them, and goes on. Method: valid ones with random
//! changes.

use bytes::Bytes;
use catalogue::codec;
use catalogue::version::NEWEST;
use catalogue::{
    Catalogue, CatalogueCommand, Draft, DraftId, House, KeyId, KeyRecord, KeyRole, Piece,
};
use ledger::{BuyerId, Ledger, ShardId, Timestamp};
use people::{HouseId, HouseRole, Invitation, People, PeopleCommand, Roles, SignInId, StaffRole};
use test_changes::try_changed;

fn catalogue_commands() -> Vec<CatalogueCommand> {
    let record = KeyRecord {
        role: KeyRole::Gate,
        name: "door".to_owned(),
        event: None,
        hash: [7; 32],
        created_at: Timestamp(1),
        expires_at: None,
        revoked_at: None,
        set_up_by: None,
    };
    let mut commands = vec![
        CatalogueCommand::FixShards { shards: 3 },
        CatalogueCommand::CreateKey {
            key: KeyId(7),
            record: Box::new(record),
        },
        CatalogueCommand::SaveDraft {
            draft: DraftId(7),
            content: Box::new(Draft {
                organizer: 1,
                revision: 1,
                changed_at: Timestamp(1),
                body: Bytes::from_static(b"{}"),
            }),
        },
        CatalogueCommand::SaveHouse {
            house: HouseId(7),
            content: Box::new(House {
                revision: 1,
                name: "Old Theatre".to_owned(),
                ..House::default()
            }),
        },
    ];
    let document = Bytes::from_static(b"a picture");
    commands.extend(Piece::all(&document, Some(1)).map(CatalogueCommand::StorePiece));
    commands
}

fn people_commands() -> Vec<PeopleCommand> {
    let (person, profile) = (BuyerId(1), Bytes::from_static(b"profile"));
    vec![
        PeopleCommand::RequestCode {
            sign_in: SignInId(1),
            person,
            profile: profile.clone(),
            mail: Bytes::from_static(b"mail"),
            network: 9,
            digits: 10,
        },
        PeopleCommand::SetRoles {
            person,
            roles: Roles::default().with(StaffRole::Gate),
            profile,
        },
        PeopleCommand::Invite(Box::new(Invitation {
            house: HouseId(1),
            founder: person,
            founder_contact: Bytes::new(),
            person: BuyerId(2),
            revision: 0,
            role: HouseRole::Gate,
            contact: Bytes::new(),
            mail: Bytes::new(),
        })),
    ]
}

#[test]
fn changed_commands_are_refused_or_applied() {
    let catalogue = catalogue_commands();
    let catalogue = catalogue.iter().map(codec::encode_command);
    let people = people_commands();
    let people = people
        .iter()
        .map(|command| codec::encode_people_command(None, command));
    let valid: Vec<Vec<u8>> = catalogue.chain(people).map(Vec::from).collect();
    for bytes in &valid {
        codec::decode_system_command(bytes).expect("it was not changed");
    }
    try_changed("commands", &valid, |bytes| {
        if let Ok((_, command)) = codec::decode_system_command(&bytes) {
            match command {
                codec::SystemCommand::Catalogue(command) => {
                    let _ = Catalogue::default().at_version(NEWEST).apply(&command);
                }
                codec::SystemCommand::People(command) => {
                    let _ = People::default().apply(Timestamp(1), NEWEST, &command);
                }
            }
        }
    });
}

#[test]
fn changed_snapshots_are_refused_or_restored() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    for command in catalogue_commands() {
        catalogue.apply(&command).expect("valid");
    }
    let mut people = People::default();
    for command in people_commands() {
        people.apply(Timestamp(1), NEWEST, &command).expect("valid");
    }
    let parts = [codec::save(&catalogue), people::codec::save(&people)].concat();
    let parts = parts
        .into_iter()
        .chain(proto::snapshot::save(&Ledger::new(ShardId(1))));
    let valid: Vec<Vec<u8>> = parts.map(Vec::from).collect();
    try_changed("snapshots", &valid, |bytes| {
        let parts = [Bytes::from(bytes)];
        let _ = codec::restore(&parts);
        let _ = people::codec::restore(&parts);
        let _ = proto::snapshot::restore(ShardId(1), &parts);
    });
}
