//! `usher bench door`: a simulated evening of a real cluster, with copied tickets and doors that lose their connection.
//!
//! People come over two hours of simulated time, which passes as fast as the cluster answers. Some tickets were copied, and both
//! people come. Some doors have no connection for half an hour: they decide as phones do, with the list that they have loaded, and
//! report afterwards. The same evening is then repeated with a relay, which decides for all doors. At the end, the doors can scan beside
//! a sale.

mod beside_sale;
mod evening;
mod sale;

use std::time::Duration;

use api_types::client::calls;
use ops::gate_relay::Book;
use serde_json::Value;

pub use self::beside_sale::BesideSale;
use self::evening::{Evening, Visit};
pub use self::sale::{Sold, sell};
use crate::client::{ClusterClient, open_event};
use crate::local_cluster::Cluster;
use crate::progress::Progress;

#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub people: usize,
    /// Tickets with which two people come.
    pub copies: usize,
    pub doors: usize,
    /// Doors without a connection in the middle of the evening.
    pub offline: usize,
    /// Whether scans are also measured beside a sale.
    pub beside_sale: bool,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error("no node answered {path}")]
    Unanswered { path: String },
    #[error("{path} was answered with status {status}: {body}")]
    Refused {
        path: String,
        status: u16,
        body: String,
    },
    #[error("the answer of {path} lacks {what}")]
    Incomplete { path: String, what: &'static str },
    #[error(transparent)]
    Sale(#[from] crate::load::Error),
}

/// Whether a door has a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Link {
    Online,
    Offline,
}

/// What happened at some doors.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct Outcome {
    /// People who came, with copies too.
    pub came: usize,
    pub admitted: usize,
    pub refused: usize,
    /// Tickets with which two people came in. If one of them used a door without a connection, they count there.
    pub doubles: usize,
    /// People without a copied ticket who were refused.
    pub wronged: usize,
}

#[derive(Clone, Debug, serde::Serialize)]
pub struct Measured {
    pub online: Outcome,
    pub offline: Outcome,
    /// The same people, if a relay decides for all doors.
    pub with_relay: Outcome,
    /// Doubles that the organizer sees.
    pub reported: usize,
    /// From the return of the connection until all of them were reported.
    pub reported_after_ms: u64,
    pub scans_per_s: f64,
    pub scan_median_ms: f64,
    pub scan_p99_ms: f64,
    /// Size and duration of a phone's first load.
    pub list_bytes: usize,
    pub list_ms: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub beside_sale: Option<BesideSale>,
}

pub async fn run(cluster: &Cluster, plan: &Plan, progress: &Progress) -> Result<Measured, Error> {
    let addresses = cluster.http_addresses();
    let client = ClusterClient::new(&addresses, 64);
    progress.print(&format!("selling {} tickets", plan.people));
    let sold = sale::sell(&addresses, &client, plan.people).await?;
    progress.print("the doors open");
    let visits = evening::visits(plan);
    let evening = Evening::open(&client, plan, &sold).await?;
    let with_relay = relay(&evening, &visits, plan)?;
    let mut measured = evening.run(&visits, with_relay).await?;
    if plan.beside_sale {
        progress.print("the doors scan beside a sale");
        measured.beside_sale = Some(beside_sale::measure(&evening, &addresses).await?);
    }
    Ok(measured)
}

/// One book for all doors, without any connection.
fn relay(evening: &Evening<'_>, visits: &[Visit], plan: &Plan) -> Result<Outcome, Error> {
    let mut book = evening.book(&evening.list)?;
    let mut outcome = Outcome::default();
    let mut inside = vec![None; plan.people];
    for visit in visits {
        let answer = book.scan(
            &evening::door_name(visit.door),
            &evening.request(visit, false),
            None,
        );
        let doubles = outcome.count(
            visit,
            is_admitted(&answer),
            &mut inside[visit.ticket],
            Link::Online,
        );
        outcome.doubles += usize::from(doubles.is_some());
    }
    Ok(outcome)
}

/// Reads a decision of a [`Book`].
fn is_admitted(answer: &Value) -> bool {
    answer["result"] == "admitted"
}

impl Outcome {
    /// `inside`: at which kind of door somebody came in with the ticket before. Returns it if another person is admitted now.
    fn count(
        &mut self,
        visit: &Visit,
        is_admitted: bool,
        inside: &mut Option<Link>,
        door: Link,
    ) -> Option<Link> {
        self.came += 1;
        if is_admitted {
            self.admitted += 1;
            inside.replace(door)
        } else {
            self.refused += 1;
            self.wronged += usize::from(!visit.is_copied);
            None
        }
    }
}

/// For a phone that waits at a door.
const DEADLINE: Duration = Duration::from_secs(30);

impl Evening<'_> {
    fn book(&self, list: &Value) -> Result<Book, Error> {
        let incomplete = |_| Error::Incomplete {
            path: calls::gate_tickets().target().to_owned(),
            what: "a valid list",
        };
        let mut book = Book::new(self.event.clone()).map_err(incomplete)?;
        book.load(list).map_err(incomplete)?;
        Ok(book)
    }
}
