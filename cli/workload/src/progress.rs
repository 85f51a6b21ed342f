//! Progress display of long runs: a progress bar and a table of nodes in a terminal, a plain line every two
//! seconds elsewhere. It is written to standard error, because standard output is reserved for results.

use std::io::{IsTerminal as _, Write as _};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};
use server::config::Role;

const LINE_INTERVAL: Duration = Duration::from_secs(2);

/// The state of a sale.
#[derive(Clone, Debug, Default)]
pub struct SaleStatus {
    /// State of the event's waiting room, as the API names it.
    pub phase: String,
    /// Seats for sale, without blocked ones.
    pub total: u64,
    pub sold: u64,
    /// Seats that are held, including those whose payment is in progress.
    pub held: u64,
    pub available: u64,
    /// Buyers who joined the waiting room so far.
    pub joined: u64,
    /// Reservations granted in the last second.
    pub reserves_per_s: u64,
    /// Sorted by node id.
    pub nodes: Vec<NodeStatus>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeStatus {
    pub id: u64,
    pub role: Role,
    pub url: String,
    /// Whether the process runs.
    pub up: bool,
    /// Number of Raft groups that the node led when it was last polled.
    pub leads: usize,
}

pub struct Progress {
    /// `None` if standard error is not a terminal.
    terminal: Option<Terminal>,
    last_line: Mutex<Option<Instant>>,
    start: Instant,
}

struct Terminal {
    all: MultiProgress,
    sold: ProgressBar,
    facts: ProgressBar,
    nodes: Vec<ProgressBar>,
}

impl Progress {
    /// Shows a progress bar and a row for each node in a terminal, plain lines elsewhere.
    pub fn new(nodes: usize) -> Self {
        let terminal = std::io::stderr().is_terminal().then(|| Terminal::new(nodes));
        Self {
            terminal,
            ..Self::plain_lines()
        }
    }

    /// Prints plain lines, also in a terminal. For runs without a sale to show.
    pub fn plain_lines() -> Self {
        Self {
            terminal: None,
            last_line: Mutex::new(None),
            start: Instant::now(),
        }
    }

    /// Prints a line with the elapsed time, which stays above the progress bar.
    pub fn print(&self, line: &str) {
        let line = format!("{:>6.1} s  {line}", self.start.elapsed().as_secs_f64());
        match &self.terminal {
            // Both fail if standard error was closed. The run continues without output.
            Some(terminal) => drop(terminal.all.println(&line)),
            None => drop(writeln!(std::io::stderr(), "{line}")),
        }
    }

    /// Updates the display. Plain lines are limited to one every two seconds, whatever the rate of calls.
    pub fn show(&self, sale: &SaleStatus) {
        match &self.terminal {
            Some(terminal) => terminal.show(sale),
            None => {
                let mut last = self.last_line.lock().unwrap_or_else(PoisonError::into_inner);
                if last.is_none_or(|last| last.elapsed() >= LINE_INTERVAL) {
                    *last = Some(Instant::now());
                    drop(last);
                    self.print(&plain_line(sale));
                }
            }
        }
    }

    /// Removes the progress bar and the table from the terminal.
    pub fn finish(&self) {
        if let Some(terminal) = &self.terminal {
            // This fails if standard error was closed, and then there is nothing to remove.
            let _ = terminal.all.clear();
        }
    }
}

impl Terminal {
    fn new(nodes: usize) -> Self {
        let all = MultiProgress::new();
        let style =
            |template: &str| ProgressStyle::with_template(template).expect("the templates here are well-formed");
        let sold = all.add(ProgressBar::new(0));
        sold.set_style(style("{msg:<18} [{bar:40.green}] {pos}/{len} sold {percent}%"));
        let line = |_| {
            let line = all.add(ProgressBar::new_spinner());
            line.set_style(style("{msg}"));
            line
        };
        let facts = line(0);
        let nodes = (0..nodes).map(line).collect();
        Self {
            all,
            sold,
            facts,
            nodes,
        }
    }

    fn show(&self, sale: &SaleStatus) {
        self.sold.set_length(sale.total);
        self.sold.set_position(sale.sold);
        self.sold.set_message(sale.phase.clone());
        self.facts.set_message(facts(sale));
        for (bar, node) in self.nodes.iter().zip(&sale.nodes) {
            bar.set_message(format!(
                "  node {}  {:<5}  {}  {}  leads {}",
                node.id,
                node.role.name(),
                node.url,
                if node.up { "up  " } else { "DOWN" },
                node.leads
            ));
        }
    }
}

fn facts(sale: &SaleStatus) -> String {
    let SaleStatus {
        held,
        available,
        joined,
        reserves_per_s,
        ..
    } = sale;
    format!("  {available} free, {held} held, {joined} joined, {reserves_per_s} reserves/s")
}

fn plain_line(sale: &SaleStatus) -> String {
    let nodes: Vec<String> = sale
        .nodes
        .iter()
        .map(|node| match (node.up, node.role) {
            (true, Role::Front) => format!("{}:front", node.id),
            (true, _) => format!("{}:leads {}", node.id, node.leads),
            (false, _) => format!("{}:DOWN", node.id),
        })
        .collect();
    let SaleStatus { phase, sold, total, .. } = sale;
    format!(
        "{phase}: {sold}/{total} sold,{}, nodes {}",
        facts(sale),
        nodes.join(" ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plain_line_contains_the_sale_and_each_node() {
        let node = |id, up| NodeStatus {
            id,
            up,
            leads: 3,
            ..NodeStatus::default()
        };
        let sale = SaleStatus {
            phase: "selling".to_owned(),
            total: 100,
            sold: 40,
            nodes: vec![node(1, true), node(2, false)],
            ..SaleStatus::default()
        };
        let line = plain_line(&sale);
        assert!(
            line.contains("40/100 sold") && line.contains("1:leads 3 2:DOWN"),
            "{line}"
        );
    }
}
