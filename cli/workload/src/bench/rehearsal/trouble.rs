//! The fault that a rehearsal begins during its sale, and ends within five minutes so that the sale can finish.

use std::time::{Duration, Instant};

use futures::{StreamExt, stream};
use tokio::time::sleep;

use super::Rehearsal;
use crate::bench::harness::Error;
use crate::bench::on_sale::room::{Kind, PAUSE, Room, TIMEOUT};
use crate::bench::on_sale::visitor::{Step, Visitor};
use crate::local_cluster::Cluster;
use crate::sandbox::Faults;

/// It begins this long after the opening, or when one in [`BEGINS_AT_ONE_IN`] people has had their turn.
const BEGINS_AFTER: Duration = Duration::from_secs(30);
const BEGINS_AT_ONE_IN: u32 = 10;
const DURATION: Duration = Duration::from_secs(300);
const SLOW_EMAIL: Duration = Duration::from_secs(20);
/// While emails are slow, late visitors ask for this many times the codes that the mail server can send.
const LATE_DEMAND: u32 = 3;
/// The crowd does not use it.
const FAILING_NODE: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Trouble {
    /// The payment provider declines every payment.
    DeclinedPayments,
    /// The mail server takes 20 seconds for each email, while late visitors sign in.
    SlowEmails,
    /// The copy has three nodes, and one of them is killed.
    FailedNode,
    /// A quarter of the accounts belong to a reseller, who buys at once.
    Reseller,
}

impl Trouble {
    /// The number of the copy's nodes.
    pub fn nodes(trouble: Option<Self>) -> u64 {
        if trouble == Some(Self::FailedNode) { 3 } else { 1 }
    }

    /// The same as that of the alert that the live page should raise.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::DeclinedPayments => "declined payments",
            Self::SlowEmails => "slow emails",
            Self::FailedNode => "failed node",
            Self::Reseller => "reseller",
        }
    }
}

pub(super) async fn run(rehearsal: &Rehearsal<'_>, cluster: &mut Cluster) -> Result<(), Error> {
    let (Some(trouble), fans) = (rehearsal.plan.trouble, &rehearsal.fans) else {
        return Ok(());
    };
    let turns_min = (rehearsal.plan.people / BEGINS_AT_ONE_IN).max(1) as usize;
    let is_due = |opened: Instant| {
        let turns = fans.turns.borrow().len();
        turns >= turns_min || turns > 0 && opened.elapsed() > BEGINS_AFTER
    };
    while !rehearsal.opened_at.get().is_some_and(is_due) && !rehearsal.is_over.get() {
        sleep(PAUSE).await;
    }
    let (start, name) = (Instant::now(), trouble.name());
    fans.trouble_since.set(Some(start));
    rehearsal.progress.print(&format!("The trouble begins: {name}"));
    // A short sale is followed by the time that the live page needs.
    let lasts = async {
        let is_named = || rehearsal.alerts.borrow().iter().any(|it| it.name == name);
        while start.elapsed() < DURATION && !(rehearsal.is_over.get() && is_named()) {
            sleep(PAUSE).await;
        }
    };
    match trouble {
        Trouble::DeclinedPayments => {
            let declining = Faults {
                decline_percent: 100,
                ..Faults::NONE
            };
            cluster.provider.set_faults(declining).await?;
            lasts.await;
            cluster.provider.set_faults(Faults::NONE).await?;
        }
        Trouble::SlowEmails => {
            rehearsal.mail.mailboxes().slowness = SLOW_EMAIL;
            tokio::select! {
                biased;
                () = lasts => {}
                () = sign_in_late(rehearsal) => {}
            }
            rehearsal.mail.mailboxes().slowness = Duration::ZERO;
        }
        Trouble::FailedNode => {
            cluster.kill_node(FAILING_NODE);
            lasts.await;
            cluster.restart_node(FAILING_NODE, TIMEOUT).await?;
            rehearsal.meter.add(cluster.node_pids());
        }
        Trouble::Reseller => {
            lasts.await;
            // The reseller's accounts keep buying until the end of the sale.
            return Ok(());
        }
    }
    rehearsal.progress.print("The trouble is over");
    Ok(())
}

/// A crowd that has signed in before the opening needs no code, so further people do. They do not buy.
async fn sign_in_late(rehearsal: &Rehearsal<'_>) {
    let (copy, plan) = (&rehearsal.copy, rehearsal.plan);
    let room = Room {
        kind: Kind::WithoutQueue,
        ..Room::new(
            rehearsal.mail,
            copy.proxy.clone(),
            rehearsal.fans.clone(),
            &copy.nights[0],
        )
    };
    let connections = plan.original.mail_connections;
    let connections = connections.unwrap_or(mail::MailLimits::default().connections);
    let interval = SLOW_EMAIL / (LATE_DEMAND * connections as u32);
    let late = stream::iter(plan.people..).then(async |number| {
        sleep(interval).await;
        number
    });
    let signed_in = late.for_each_concurrent(None, async |number| {
        if let Err(error) = Visitor::new(&room, number).take(&[Step::SignIn]).await {
            rehearsal.fans.note_error(&error);
        }
    });
    signed_in.await;
}
