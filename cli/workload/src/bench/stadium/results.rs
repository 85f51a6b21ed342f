//! The results of `usher bench stadium`, as Markdown and as JSON.

use std::fmt;

use serde::Serialize;

use crate::bench::harness::{Cell, number, table, text};
use crate::bench::scale_out::Work;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Results {
    pub commands: Vec<Spread>,
    pub shard_nodes: Vec<ShardNodes>,
    pub promo_code: Option<PromoCode>,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Spread {
    /// Number of shards of the event.
    pub spread: u16,
    /// Well below the planned rate if the cluster did not keep up.
    pub orders_per_s: f64,
    /// All commands of all shards. A command counts once, although every replica applies it.
    pub commands_per_order: f64,
    /// Relative to the first row.
    pub ratio: f64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct ShardNodes {
    pub shard_nodes: u64,
    pub orders_per_s: f64,
    /// The highest value of any shard node, for each figure.
    pub busiest: Work,
    /// Relative to the row before; `None` in the first.
    pub ratio: Option<Work>,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct PromoCode {
    pub people: u32,
    /// The code's limit.
    pub tickets: u32,
    /// People who bought a ticket with the discount.
    pub discounted: u32,
    /// Uses that the organizer sees.
    pub counted: u32,
    /// Reservations that were sent again after status 503 or 504.
    pub retries: u32,
}

impl Results {
    pub(super) fn add_spread(&mut self, spread: u16, orders_per_s: f64, commands_per_order: f64) {
        let first = self.commands.first();
        let ratio = first.map_or(1.0, |first| commands_per_order / first.commands_per_order);
        self.commands.push(Spread {
            spread,
            orders_per_s,
            commands_per_order,
            ratio,
        });
    }

    pub(super) fn add_shard_nodes(&mut self, shard_nodes: u64, orders_per_s: f64, busiest: Work) {
        let ratio = self.shard_nodes.last().map(|before| Work {
            commands: busiest.commands / before.busiest.commands,
            log_bytes: busiest.log_bytes / before.busiest.log_bytes,
            replication_bytes: busiest.replication_bytes / before.busiest.replication_bytes,
        });
        self.shard_nodes.push(ShardNodes {
            shard_nodes,
            orders_per_s,
            busiest,
            ratio,
        });
    }
}

impl fmt::Display for Results {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            table(&self.commands, spread),
            table(&self.shard_nodes, shard_nodes),
            self.promo_code.as_ref().map(PromoCode::text),
        ];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        f.write_str(&parts.join("\n\n"))
    }
}

fn spread(it: &Spread) -> Vec<Cell> {
    vec![
        text("shards of the event", it.spread),
        number("orders/s", 0, it.orders_per_s),
        number("commands per paid order", 2, it.commands_per_order),
        number("ratio to one shard", 2, it.ratio),
    ]
}

fn shard_nodes(it: &ShardNodes) -> Vec<Cell> {
    let ratio = |of: fn(Work) -> f64| it.ratio.map_or(String::new(), |it| format!("{:.2}", of(it)));
    vec![
        text("shard nodes", it.shard_nodes),
        number("orders/s", 0, it.orders_per_s),
        number("busiest: commands", 0, it.busiest.commands),
        number("log kB", 0, it.busiest.log_bytes / 1e3),
        number("sent kB", 0, it.busiest.replication_bytes / 1e3),
        text("ratio to the row before: commands", ratio(|it| it.commands)),
        text("log", ratio(|it| it.log_bytes)),
        text("sent", ratio(|it| it.replication_bytes)),
    ]
}

impl PromoCode {
    fn text(&self) -> String {
        format!(
            "{} people used a promo code for {} tickets at once: {} got the discount, and the organizer's count is {}. \
             {} requests were retried.",
            self.people, self.tickets, self.discounted, self.counted, self.retries
        )
    }
}
