//! Golden values with the mailboxes, groups and pauses of cluster version 8.

use ledger::buyers::MailboxLink;
use ledger::queue::{EntryDetails, Exemption, GroupTag, Mailbox, Pause, TurnClock};
use ledger::snapshot::Part;
use ledger::{BuyerId, Command, Timestamp};

use super::commands::{BUYER, EVENT, plan};
use super::tours::parts_with_phase;

const GROUP: GroupTag = GroupTag(0xb1 << 100 | 2);
const ACCOUNT: BuyerId = BuyerId(0xb3 << 100 | 4);

fn exemption() -> Exemption {
    Exemption {
        group: GROUP,
        domain: "school.example".to_owned(),
    }
}

#[rustfmt::skip] // one value a line
pub fn commands() -> [(&'static str, Command); 6] {
    let mut plan = Box::new(plan());
    plan.rules.counts_mailboxes = true;
    let mailboxes = || vec![Mailbox::default(), Mailbox { id: Some(BuyerId(5)), group: GROUP }];
    [
        ("install_event_with_mailboxes", Command::InstallEvent(plan)),
        ("join_queue_with_mailboxes", Command::JoinQueue { event: EVENT, buyers: vec![BUYER, ACCOUNT], mailboxes: mailboxes() }),
        ("join_unverified_with_mailboxes", Command::JoinUnverified { event: EVENT, joins: vec![(BUYER, 6), (ACCOUNT, 7)], mailboxes: mailboxes() }),
        ("join_with_codes_and_mailboxes", Command::JoinWithCodes { event: EVENT, joins: vec![(BUYER, 8), (ACCOUNT, 9)], mailboxes: mailboxes() }),
        ("exempt_group", Command::ExemptGroup { event: EVENT, exemption: exemption(), is_exempt: true }),
        ("link_mailbox", Command::LinkMailbox { event: EVENT, account: ACCOUNT, mailbox: BUYER }),
    ]
}

#[rustfmt::skip] // one value a line
pub fn parts_with_mailboxes() -> Vec<Part> {
    let mut parts = parts_with_phase();
    parts.truncate(4);
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 8,
            Part::Event(event) => event.plan.rules.counts_mailboxes = true,
            Part::WaitingRoom(room) => room.exemptions = vec![exemption()],
            Part::Roster(roster) => roster.details = vec![EntryDetails { index: 1, group: GROUP, account: Some(ACCOUNT), was_unverified: true }],
            _ => {}
        }
    }
    let mut links = [(ACCOUNT, BUYER), (BUYER, ACCOUNT)].map(|(from, to)| (EVENT, MailboxLink { from, to }));
    links.sort_unstable();
    parts.push(Part::MailboxLinks(links.into()));
    parts
}

pub fn parts_with_pause() -> Vec<Part> {
    let pause = Pause { since: Timestamp(10) };
    let mut parts = parts_with_mailboxes();
    for part in &mut parts {
        if let Part::WaitingRoom(room) = part {
            room.clock = TurnClock {
                paused_ms: 11,
                pause: Some(pause),
            };
        }
    }
    parts.push(Part::Pauses(vec![(EVENT, pause)]));
    parts
}
