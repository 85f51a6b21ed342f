//! `usher bench rush --ring`: the share of a sale that one reseller gets with many email addresses.
//!
//! The [`crowd`] signs in once. Each draw is a [`sale`] of its own, and the sales run side by side. The [`report`]
//! averages them and compares them with the bounds. The node has no mail server, so no email is sent to the crowd's
//! real domains.
//!
//! The event has 300 general admission tickets at €50, a waiting room and a limit of four per person. All buyers join
//! before the opening, and have a card of their own. Honest buyers want two tickets each: 200 fans at four large
//! providers, a family of 6 with its own domain, 25 people of a company that is not exempt, and 20 students at a
//! subdomain of a listed university. Only the company loses entries, and keeps 6. The reseller has 200 addresses with
//! random names, and wants four tickets for each.
//!
//! Each draw is an event in a house of its own. There are `--draws` with a sign-in before joining, and as many with
//! verification at the turn, where everybody joins unverified if that is allowed. The command fails if the reseller's
//! share is above its bound (3 % with one mailbox, 17 % with one domain, 42 % with ten), if the family or the
//! university loses an entry, or if a sale without the reseller raises the fraud alert. The company alone is enough for
//! the alert about a large group, before every draw.

mod crowd;
mod report;
mod sale;

use std::iter::repeat_n;
use std::net::SocketAddr;
use std::path::Path;

use futures::future::{try_join, try_join_all};
use futures::{StreamExt, TryStreamExt, stream};

pub use self::crowd::Ring;
use self::crowd::{Account, Party};
use self::report::Report;
use self::sale::SoldOut;
use super::harness::{Error, Setup, print};
use crate::one_thread::on_one_thread;

/// The default number of draws, for which the bounds are chosen.
pub const DRAWS: u16 = 20;
/// Sales that run side by side: all of a default run.
const SALES_AT_ONCE: usize = 2 * DRAWS as usize;

/// # Errors
/// Also if a result is outside its bound. The results are printed first.
pub async fn run(ring: Ring, draws: u16, json: bool, dir: &Path) -> Result<(), Error> {
    // Shares do not depend on the number of nodes, and replicas would triple the work.
    let reports = Setup::new(dir, 1, 1).run(async |cluster| {
        let node = cluster.newest().http;
        on_one_thread(move || measure(node, ring, draws.into())).await
    });
    let mut failures = Vec::new();
    for report in reports.await? {
        print(json, &report);
        failures.extend(report.failures());
    }
    if failures.is_empty() {
        Ok(())
    } else {
        Err(Error::Failed(failures.join("; ")))
    }
}

/// Returns a report for sign-in before joining, and one for verification at the turn.
async fn measure(node: SocketAddr, ring: Ring, draws: usize) -> Result<Vec<Report>, Error> {
    const MODES: [bool; 2] = [false, true];
    let accounts = crowd::sign_in(node, ring).await?;
    let all: Vec<&Account> = accounts.iter().collect();
    let mut honest = all.clone();
    honest.retain(|account| account.party != Party::Reseller);
    // These come first, so that their reviews do not wait behind those of the draws.
    let alone = try_join_all(MODES.map(|mode| sale::sell(node, &honest, mode))).await?;
    let alone = try_join_all(alone.into_iter().map(SoldOut::outcome));
    let modes = MODES.into_iter().flat_map(|mode| repeat_n(mode, draws));
    let draw = async |mode| sale::sell(node, &all, mode).await?.outcome().await;
    let outcomes = stream::iter(modes).map(draw).buffered(SALES_AT_ONCE);
    let (alone, outcomes) = try_join(alone, outcomes.try_collect::<Vec<_>>()).await?;
    let by_mode = MODES.into_iter().zip(&alone).zip(outcomes.chunks(draws));
    let report = |((mode, alone), draws)| Report::new(ring, mode, alone, draws);
    Ok(by_mode.map(report).collect())
}
