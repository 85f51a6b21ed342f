//! The effect of scans and a sale in the same cluster on each other.
//!
//! Rounds of each alone and of both together follow each other, so that a change of the machine's speed meets all
//! alike.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use futures::future::{join, try_join_all};

use super::evening::Evening;
use crate::bench::harness::Error;
use crate::bench::load::{self, Plan, Workload};
use crate::statistics::percentiles;

const ROUNDS: usize = 3;
const ROUND: Duration = Duration::from_secs(10);
const CLIENTS: usize = 16;

/// Medians of the rounds.
#[derive(Clone, Debug, serde::Serialize)]
pub struct BesideSale {
    /// Purchases of four seats.
    pub purchases_per_s: f64,
    pub purchases_per_s_with_scans: f64,
    pub scans_per_s: f64,
    pub scans_per_s_with_sale: f64,
}

pub async fn measure(evening: &Evening<'_>, addresses: &[SocketAddr]) -> Result<BesideSale, Error> {
    let plan = Plan {
        workload: Workload::Flow,
        ..Plan::holds(addresses.to_vec(), CLIENTS, ROUND)
    };
    let sale = || load::run(plan.clone());
    let mut rounds: [Vec<f64>; 4] = Default::default();
    for _ in 0..ROUNDS {
        let alone = sale().await?.granted_per_s;
        let is_over = AtomicBool::new(false);
        let stop = async {
            tokio::time::sleep(ROUND).await;
            is_over.store(true, Ordering::Relaxed);
        };
        let (scans_alone, ()) = join(scans_per_s(evening, &is_over), stop).await;
        let is_over = AtomicBool::new(false);
        let both = async {
            let sold = sale().await;
            is_over.store(true, Ordering::Relaxed);
            sold
        };
        let (scans, sold) = join(scans_per_s(evening, &is_over), both).await;
        let measured = [alone, sold?.granted_per_s, scans_alone?, scans?];
        for (rounds, measured) in rounds.iter_mut().zip(measured) {
            rounds.push(measured);
        }
    }
    let medians = rounds.map(|values| percentiles(values, [50])[0]);
    Ok(BesideSale {
        purchases_per_s: medians[0],
        purchases_per_s_with_scans: medians[1],
        scans_per_s: medians[2],
        scans_per_s_with_sale: medians[3],
    })
}

/// Every door scans one ticket after the other.
async fn scans_per_s(evening: &Evening<'_>, is_over: &AtomicBool) -> Result<f64, Error> {
    let started = Instant::now();
    let doors = (0..evening.doors()).map(|door| async move {
        let mut scans = 0;
        while !is_over.load(Ordering::Relaxed) {
            evening.scan_again(door, scans).await?;
            scans += 1;
        }
        Ok::<usize, Error>(scans)
    });
    let scans: usize = try_join_all(doors).await?.into_iter().sum();
    Ok(scans as f64 / started.elapsed().as_secs_f64())
}
