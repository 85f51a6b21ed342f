//! The results of `usher bench stadium`, as Markdown and as JSON.

use serde::Serialize;

use crate::scale_out::results::{Work, table};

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

    pub fn text(&self) -> String {
        let mut parts = Vec::new();
        if !self.commands.is_empty() {
            parts.push(table(
                "| shards of the event | orders/s | commands per paid order | ratio to one shard |",
                self.commands.iter().map(Spread::line),
            ));
        }
        if !self.shard_nodes.is_empty() {
            parts.push(table(
                "| shard nodes | orders/s | busiest: commands | log kB | sent kB | ratio to the row before: commands | log | sent |",
                self.shard_nodes.iter().map(ShardNodes::line),
            ));
        }
        parts.extend(self.promo_code.iter().map(PromoCode::text));
        parts.join("\n\n")
    }
}

impl Spread {
    fn line(&self) -> String {
        format!(
            "| {} | {:.0} | {:.2} | {:.2} |",
            self.spread, self.orders_per_s, self.commands_per_order, self.ratio
        )
    }
}

impl ShardNodes {
    fn line(&self) -> String {
        let ratios = match self.ratio {
            Some(it) => format!(
                "{:.2} | {:.2} | {:.2}",
                it.commands, it.log_bytes, it.replication_bytes
            ),
            None => "| |".to_owned(),
        };
        format!(
            "| {} | {:.0} | {} | {ratios} |",
            self.shard_nodes,
            self.orders_per_s,
            self.busiest.cells()
        )
    }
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
