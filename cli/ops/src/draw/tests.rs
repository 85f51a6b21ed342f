//! Goal: a correct draw is accepted, and a file or proof in which anything was changed is refused with the reason.
//! Method: a draw by the ledger's own waiting room, and one change at a time.

use api_types::queue::{DrawView, GroupProof, ProofAnswer};
use catalogue::text;
use ledger::events::{DrawRules, EventPlan, Layout, QueueRules, Sale};
use ledger::queue::beacon::{Beacon, test_value};
use ledger::queue::{Exemption, GroupTag, Mailbox, WaitingRoom, draw, pseudonym};
use ledger::{BuyerId, Command, EventId, Ledger, Money, ShardId, Stamp, Timestamp, examples};
use sale::queue::draw_file::lines;
use sale::queue::published::DrawFileHead;

use super::*;

const KEY: [u8; 32] = [8; 32];
const OPENS: Timestamp = Timestamp(1_800_000_000_250);

fn plan() -> EventPlan {
    let section = examples::section(ShardId(1), Layout::Standing { capacity: 9 }, Money(1));
    let mut plan = examples::event(EventId(5), vec![section]);
    plan.rules.sale = Sale::Scheduled;
    plan.rules.opens_at = OPENS;
    plan.rules.queue = Some(QueueRules {
        admit_per_minute: 60,
        verify_at_turn: false,
        draw: DrawRules::Public {
            beacon: Beacon::Test,
            pseudonym_key: KEY,
        },
    });
    plan
}

/// A waiting room with this number of people after its draw.
fn drawn(people: u64) -> WaitingRoom {
    let plan = plan();
    let mut room = WaitingRoom::new(&plan);
    let buyers: Vec<BuyerId> = (0..people).map(|n| BuyerId(n.into())).collect();
    for buyers in buyers.chunks(10_000) {
        room.join(&plan.rules, buyers, &[], Timestamp(0))
            .expect("the lobby is open");
    }
    room.step(&plan.rules, ledger::version::NEWEST, OPENS);
    let round = Beacon::Test.deciding_round(OPENS);
    let at = Beacon::Test.published_at(round);
    room.draw_with(&plan.rules, round, &test_value(round), at)
        .expect("the beacon's value");
    room
}

fn published(room: &WaitingRoom) -> DrawView {
    DrawView::of(room.view(), &plan().rules).expect("the roster is closed")
}

fn file(draw: DrawView, roster: &[BuyerId]) -> Vec<u8> {
    let head = DrawFileHead {
        format: draw::format(false).to_owned(),
        event_id: text::id(5),
        draw,
        exempt: None,
    };
    let mut file = serde_json::to_string(&head).expect("plain data");
    for buyer in roster {
        file.push_str(&format!("\n{:032x}", pseudonym(&KEY, *buyer)));
    }
    file.into_bytes()
}

fn proof(room: &WaitingRoom, index: u64) -> ProofAnswer {
    let proof = room.proof(index).expect("in the draw");
    ProofAnswer {
        event_id: text::id(5),
        draw: published(room),
        pseudonym: format!("{:032x}", pseudonym(&KEY, room.roster()[index as usize])),
        index,
        path: proof.path.iter().map(|hash| text::hex(hash)).collect(),
        position: proof.position,
        groups: room.terms_hash().map(|terms| GroupProof {
            tag: text::hex(&room.group_of(index).0.to_be_bytes()),
            terms: text::hex(&terms),
        }),
    }
}

/// A draw with groups. Of every 20 people, one is in the group 1, one in the exempt group 2, and one in a group of
/// their own. The first three of group 1 are unverified.
fn drawn_with_groups(people: u64) -> WaitingRoom {
    let mut plan = plan();
    plan.rules.counts_mailboxes = true;
    plan.rules.queue.as_mut().expect("a room").verify_at_turn = true;
    let (event, version) = (plan.event, ledger::version::NEWEST);
    let mut ledger = Ledger::new(ShardId(1));
    let mut apply = |at, command: Command| {
        let entropy = [0; 32];
        let outcome = ledger.apply(Stamp { at, entropy }, &command);
        outcome.expect("it is accepted");
    };
    let mailbox = |buyer: &BuyerId| Mailbox {
        id: None,
        group: GroupTag(match buyer.0 % 20 {
            number @ (1 | 2) => number,
            3 => buyer.0,
            _ => 0,
        }),
    };
    let before = Timestamp(OPENS.0 - 1);
    apply(before, Command::SetVersion { version });
    apply(before, Command::InstallEvent(Box::new(plan)));
    let unverified = [1, 21, 41].map(BuyerId);
    let (joins, mailboxes) = unverified.iter().map(|it| ((*it, 1), mailbox(it))).unzip();
    apply(
        before,
        Command::JoinUnverified {
            event,
            joins,
            mailboxes,
        },
    );
    for first in (0..people).step_by(10_000) {
        let buyers = (first..people.min(first + 10_000)).map(|it| BuyerId(it.into()));
        let buyers = buyers.filter(|it| !unverified.contains(it));
        let (buyers, mailboxes) = buyers.map(|it| (it, mailbox(&it))).unzip();
        apply(
            before,
            Command::JoinQueue {
                event,
                buyers,
                mailboxes,
            },
        );
    }
    let (group, domain) = (GroupTag(2), "school.example".to_owned());
    let exemption = Exemption { group, domain };
    apply(
        before,
        Command::ExemptGroup {
            event,
            exemption,
            is_exempt: true,
        },
    );
    apply(OPENS, Command::Tick);
    let round = Beacon::Test.deciding_round(OPENS);
    let signature = test_value(round).to_vec();
    apply(
        Beacon::Test.published_at(round),
        Command::DrawQueue {
            event,
            round,
            signature,
        },
    );
    ledger.waiting_room(event).expect("installed").clone()
}

fn file_with_groups(room: &WaitingRoom) -> String {
    let exempt = room.exemptions().iter().map(|it| format!("{:032x}", it.group.0));
    let head = DrawFileHead {
        format: draw::format(true).to_owned(),
        event_id: text::id(5),
        draw: published(room),
        exempt: Some(exempt.collect()),
    };
    let details = room.details_in(0..room.joined());
    let lines = lines(&KEY, 0, room.roster(), Some(&details));
    let head = serde_json::to_string(&head).expect("plain data");
    format!("{head}\n{}", str::from_utf8(&lines).expect("ASCII"))
}

#[test]
fn a_draw_with_groups_is_repeated_and_every_change_of_a_group_is_found() {
    let room = drawn_with_groups(400);
    let file = file_with_groups(&room);
    let verified = DrawFile::verify(file.as_bytes()).expect("a correct draw");
    assert_eq!(verified.moved(), 14);
    let order = room.draw().expect("drawn");
    let person = |position| room.roster()[order.index(position).expect("drawn") as usize];
    assert!(verified.queue().eq((0..400).map(|it| pseudonym(&KEY, person(it)))));

    let [none, first, second] = [0, 1, 2].map(|tag| format!("{tag:032x}"));
    let flaw = |from: &str, to: &str| {
        let changed = file.replacen(from, to, 1);
        DrawFile::verify(changed.as_bytes()).err().expect(from)
    };
    for (from, to) in [
        (format!(" {first}\n"), format!(" {none}\n")),
        (format!(" {first}\n"), format!(" {first} unverified\n")),
        (" unverified".to_owned(), String::new()),
        (format!("\"{second}\""), format!("\"{first}\"")),
    ] {
        assert!(matches!(flaw(&from, &to), Flaw::Root { .. }), "{from}");
    }
    assert_eq!(flaw("draw 3", "draw 2"), Flaw::Line(2));
    assert_eq!(flaw(" unverified", " other"), Flaw::Line(2));
    assert_eq!(flaw("\"exempt\"", "\"other\""), Flaw::Field("exempt"));

    let mut proof = proof(&room, 0);
    assert_eq!(verify_proof(&proof).map(|it| it.entrant), Ok(None));
    proof.groups.as_mut().expect("groups").tag = none;
    assert_eq!(verify_proof(&proof).err(), Some(Flaw::NotInRoster));
}

#[test]
fn a_draw_is_repeated_from_its_file_and_every_change_is_found() {
    let room = drawn(100);
    let (draw, roster) = (published(&room), room.roster().to_vec());
    let verified = DrawFile::verify(&*file(draw.clone(), &roster)).expect("a correct draw");
    for index in [0, 50, 99] {
        let name = format!("{:032x}", pseudonym(&KEY, roster[index as usize]));
        let position = room.position(index).expect("drawn");
        assert_eq!(verified.person(&name), Some(Entrant { index, position }));
        let in_queue = verified.queue().nth(position as usize);
        assert_eq!(in_queue.map(|it| format!("{it:032x}")), Some(name));
    }
    assert_eq!(verified.person("x"), None);
    assert_eq!(verified.person(&"0".repeat(32)), None);

    let flaw = |draw: &DrawView, roster: &[BuyerId]| {
        let verified = DrawFile::verify(&*file(draw.clone(), roster));
        verified.err().expect("it was changed")
    };
    let roster_with = |change: fn(&mut Vec<BuyerId>)| {
        let mut roster = roster.clone();
        change(&mut roster);
        roster
    };
    let root = |flaw: Flaw| matches!(flaw, Flaw::Root { .. });
    assert!(root(flaw(&draw, &roster_with(|all| all[7] = BuyerId(999)))));
    assert!(root(flaw(&draw, &roster_with(|all| all.swap(3, 4)))));
    let people = |expected, found| Flaw::People { expected, found };
    let added = roster_with(|all| all.push(BuyerId(999)));
    assert_eq!(flaw(&draw, &added), people(100, 101));
    let removed = roster_with(|all| all.truncate(99));
    assert_eq!(flaw(&draw, &removed), people(100, 99));

    let with = |change: fn(&mut DrawView)| {
        let mut draw = draw.clone();
        change(&mut draw);
        flaw(&draw, &roster)
    };
    assert!(matches!(with(|draw| draw.round += 1), Flaw::Round { .. }));
    let forged = with(|draw| draw.signature = Some(text::hex(&test_value(9))));
    assert_eq!(forged, Flaw::Signature);
    assert_eq!(with(|draw| draw.signature = Some(String::new())), Flaw::Signature);
    assert!(matches!(with(|draw| draw.signature = None), Flaw::NotDrawn(_)));
    // The roster was closed when the value was known.
    let late = with(|draw| draw.closed_at = "2027-01-15T08:00:03Z".to_owned());
    assert!(matches!(late, Flaw::Round { .. }), "{late}");
    assert_eq!(with(|draw| draw.beacon = "mine".to_owned()), Flaw::Field("beacon"));

    let mut broken = file(draw, &roster);
    broken.truncate(broken.len() - 5);
    assert_eq!(DrawFile::verify(&*broken).err(), Some(Flaw::Line(101)));
    assert!(matches!(DrawFile::verify(&b""[..]).err(), Some(Flaw::Head(_))));
}

#[test]
fn nobody_can_take_part_twice() {
    let mut roster: Vec<BuyerId> = (0..10).map(BuyerId).collect();
    roster[6] = roster[2];
    let mut tree = ledger::queue::merkle::Merkle::default();
    for buyer in &roster {
        tree.push(ledger::queue::merkle::leaf(pseudonym(&KEY, *buyer), None));
    }
    let mut draw = published(&drawn(10));
    draw.root = text::hex(&tree.root());
    let verified = DrawFile::verify(&*file(draw, &roster));
    assert_eq!(verified.err(), Some(Flaw::Twice { first: 4, line: 8 }));
}

#[test]
fn a_persons_proof_is_small_and_every_change_is_found() {
    let room = drawn(200_000);
    let genuine = proof(&room, 123_456);
    let Proven { event, entrant, .. } = verify_proof(&genuine).expect("a correct proof");
    assert_eq!(event, EventId(5));
    assert_eq!(entrant.map(|it| it.position), room.position(123_456));
    // Two million people need four hashes more.
    let bytes = serde_json::to_vec(&genuine).expect("plain data").len();
    assert!(bytes + 4 * 67 <= 2_048, "{bytes}");

    let flaw = |change: fn(&mut ProofAnswer)| {
        let mut changed = genuine.clone();
        change(&mut changed);
        verify_proof(&changed).expect_err("it was changed")
    };
    assert_eq!(flaw(|proof| proof.index += 1), Flaw::NotInRoster);
    assert_eq!(flaw(|proof| proof.path.swap(0, 1)), Flaw::NotInRoster);
    assert_eq!(flaw(|proof| drop(proof.path.pop())), Flaw::NotInRoster);
    let foreign = flaw(|proof| proof.pseudonym = "0".repeat(32));
    assert_eq!(foreign, Flaw::NotInRoster);
    let better = flaw(|proof| proof.position = 0);
    assert!(matches!(better, Flaw::Position { found: 0, .. }));
    assert_eq!(flaw(|proof| proof.path[0].clear()), Flaw::Field("path"));
}

/// Prints the figures of docs/internals/benchmarks.md:
/// `cargo test --profile dist -p ops --lib two_million -- --nocapture`.
#[test]
#[allow(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "the duration is printed, not judged"
)]
fn the_draw_of_two_million_people_is_repeated() {
    let people = if cfg!(debug_assertions) { 20_000 } else { 2_000_000 };
    let room = drawn_with_groups(people);
    let file = file_with_groups(&room);
    let began = std::time::Instant::now();
    let verified = DrawFile::verify(file.as_bytes()).expect("a correct draw");
    let took = began.elapsed();
    let bytes = serde_json::to_vec(&proof(&room, people - 1)).expect("plain data");
    println!(
        "{people} people: {} MB repeated in {took:.2?} on one core, a proof of {} bytes",
        file.len() / 1_000_000,
        bytes.len()
    );
    assert_eq!(verified.draw.people, people);
    assert!(bytes.len() <= 2_048);
}

/// Goal: a reader who has only Python can repeat a draw. Method: the program is taken from the documentation.
#[test]
fn the_documented_program_repeats_a_draw() {
    let Some(python) = test_programs::debian("python3", "python3") else {
        return;
    };
    let document = include_str!("../../../../docs/internals/draw-algorithm.md");
    let program = document.split("```python\n").nth(1).expect("the program");
    let program = program.split("```").next().expect("its end");
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("draw.txt");
    let repeat = |room: &WaitingRoom, file: &[u8]| {
        std::fs::write(&path, file).expect("it can be written");
        let mut command = std::process::Command::new(&python);
        let output = command.arg("-c").arg(program).arg(&path).output();
        let output = output.expect("python starts");
        let draw = room.draw().expect("drawn");
        let line = |position| {
            let person = room.roster()[draw.index(position).expect("drawn") as usize];
            format!("{} {:032x}\n", position + 1, pseudonym(&KEY, person))
        };
        assert_eq!(
            String::from_utf8_lossy(&output.stdout),
            String::from_iter((0..draw.people).map(line)),
            "{}",
            String::from_utf8_lossy(&output.stderr)
        );
    };
    for room in [2, 5, 64, 1_000].map(drawn) {
        repeat(&room, &file(published(&room), room.roster()));
    }
    for room in [100, 1_000].map(drawn_with_groups) {
        repeat(&room, file_with_groups(&room).as_bytes());
    }
}
