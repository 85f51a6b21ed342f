//! A group of visitors who all take a step before any takes the next, so that each step has a cost of its own.

use futures::{StreamExt, TryStreamExt, stream};

use super::sale::Sale;
use super::visitor::{Step, Visitor};
use crate::bench::harness::Error;

/// Measured visitors for each one who fills the nodes' caches before them.
const MEASURED_PER_EARLY: u32 = 30;

pub struct Sample<'a> {
    sale: &'a Sale<'a>,
    clients: usize,
    /// The early visitors, and then the measured ones.
    visitors: Vec<Visitor<'a>>,
    early: usize,
}

impl<'a> Sample<'a> {
    /// `clients` of the `people` are active at once.
    pub fn new(sale: &'a Sale<'a>, people: u32, clients: usize) -> Self {
        let early = people.div_ceil(MEASURED_PER_EARLY);
        let visitors = (0..early + people).map(|number| Visitor::new(sale, number));
        Self {
            sale,
            clients,
            visitors: visitors.collect(),
            early: early as usize,
        }
    }

    /// Lets the early visitors take these steps, and waits until the cluster is idle.
    pub async fn warm_up(&mut self, steps: &[Step]) -> Result<(), Error> {
        take(&mut self.visitors[..self.early], steps, self.clients).await?;
        self.sale.settle().await
    }

    /// Lets the measured visitors take these steps, and waits for their emails.
    pub async fn take(&mut self, steps: &[Step]) -> Result<(), Error> {
        take(&mut self.visitors[self.early..], steps, self.clients).await?;
        self.sale.await_tickets().await
    }

    /// Opens the sale, after a wait in which the access tokens have expired.
    pub async fn admit(&mut self) -> Result<(), Error> {
        for visitor in &mut self.visitors {
            let mut resumed = Visitor::resume(self.sale, &visitor.waiting()?);
            resumed.browser.cache = std::mem::take(&mut visitor.browser.cache);
            resumed.intent = self.sale.habits.begin_turn(visitor.number, 0);
            *visitor = resumed;
        }
        self.sale.draw().await?;
        self.sale.start_admission().await
    }
}

async fn take(visitors: &mut [Visitor<'_>], steps: &[Step], clients: usize) -> Result<(), Error> {
    let each = stream::iter(visitors).map(Ok);
    let taken = each.try_for_each_concurrent(clients, async |visitor| {
        visitor.take(steps).await?;
        if visitor.has_left {
            Err(Error::Failed("the hall is too small for --sample".to_owned()))
        } else {
            Ok(())
        }
    });
    taken.await
}
