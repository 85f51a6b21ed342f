//! `usher bench rush --attackers`: what attackers gain, and what they cost the others.

use std::path::Path;

use super::{Error, start_with};
use crate::print_line;
use workload::attackers::{self, Plan};
use workload::local_cluster::RequestLimits;

/// 800 people want about 2,000 seats, of which there are 1,200. As in a large sale, selling them takes much longer than a hold.
const SALE: Plan = Plan {
    people: 800,
    attackers: 0,
    seats: 1_200,
    admit_per_minute: 480,
    hold_s: 5,
};

/// Sells the event twice: among honest people, and with this percentage of attackers.
pub(super) async fn measure(percent: u8, json: bool, dir: &Path) -> Result<(), Error> {
    let cluster = start_with(dir, 3, 8, RequestLimits::PEOPLE).await?;
    let mut outcomes = Vec::new();
    for attackers in [0, percent] {
        let plan = Plan { attackers, ..SALE };
        let outcome = attackers::run(&cluster, &plan).await;
        if let Ok(outcome) = &outcome {
            print_line(&match json {
                true => serde_json::to_string(outcome).expect("plain data under plain keys"),
                false => outcome.to_string(),
            });
        }
        outcomes.push(outcome);
    }
    cluster.stop().await;
    let [honest, attacked] = <[_; 2]>::try_from(outcomes).expect("two runs");
    let ratio = attacked?.sold_out_s / honest?.sold_out_s;
    if !json {
        print_line(&format!(
            "the attack made the sale {ratio:.2} times as long"
        ));
    }
    Ok(())
}
