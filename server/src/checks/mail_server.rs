//! The problem of a mail server that refuses the shop's emails.

use std::sync::{Arc, Weak};
use std::time::Duration;

use base::alarms::{Alarm, AlarmKind, Alarms};
use mail::{Gate, MailTransport, Obstacle, Refusal};
use raft_node::Node;
use raft_node::health::Service;
use tokio::time::sleep;

/// Time between logins that are accepted.
const LOGIN_INTERVAL: Duration = Duration::from_hours(1);
/// Time before the first login, and after any other result. Providers block accounts after many refused logins.
const DOUBT_INTERVAL: Duration = Duration::from_mins(15);

/// Finds a revoked password before a buyer does. Runs until it is dropped.
pub(crate) async fn watch_login(transport: Arc<dyn MailTransport>, gate: Arc<Gate>) {
    let mut pause = DOUBT_INTERVAL;
    loop {
        sleep(pause).await;
        let result = transport.try_login().await;
        pause = match result {
            Some(Ok(())) => LOGIN_INTERVAL,
            _ => DOUBT_INTERVAL,
        };
        if let Some(result) = result {
            gate.report_login(result);
        }
    }
}

pub(crate) fn add(alarms: &Alarms, gate: Arc<Gate>, node: Weak<Node>) {
    alarms.add_check(move || {
        // A server that cannot be reached is a problem of another kind.
        let is_reached = node.upgrade().is_some_and(|it| it.health().reaches(Service::Mail));
        Vec::from_iter(gate.refusal().filter(|_| is_reached).map(alarm))
    });
}

fn alarm(Refusal { obstacle, reply }: Refusal) -> Alarm {
    let what = match obstacle {
        Obstacle::Login => "refuses the login",
        Obstacle::Sender => "refuses the sender",
        Obstacle::Connection | Obstacle::Refused | Obstacle::Recipient | Obstacle::Unwritten => "accepts no emails",
    };
    let cause = format!("the mail server {what}; its last reply: {reply}");
    Alarm::new(AlarmKind::MailRefused, cause)
}
