//! The work of `usher rehearse`: the crowd of [`super::on_sale`] buys in a copy of a real event (ADR 0161).
//!
//! | module | contents |
//! |---|---|
//! | `copy` | the temporary cluster, and the events in it |
//! | `fans` | the habits of the crowd |
//! | `opening` | the time at which a sale opens |
//! | `sales` | the phases and the nights' own sales, one after the other |
//! | `trouble` | the fault that begins during the sale |
//! | `watch`, `meter` | progress and the live page's alerts; CPU time and memory |
//! | `report` | the results |
//!
//! Nothing here can reach the real shop: all that it gets is an [`Original`].

mod copy;
mod fans;
mod meter;
mod opening;
mod report;
mod sales;
mod trouble;
mod watch;

use std::cell::{Cell, RefCell};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Stdio;
use std::rc::Rc;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::try_join;
use server::admin::Original;

use self::copy::ShopCopy;
use self::fans::Fans;
use self::meter::Meter;
pub use self::report::Report;
pub use self::trouble::Trouble;
use self::watch::Alert;
use super::Error;
pub use super::on_sale::MailServer;
use super::on_sale::room::{PAUSE, TIMEOUT};
use crate::bench::harness::Wait;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

pub struct Plan {
    pub original: Original,
    pub people: u32,
    pub trouble: Option<Trouble>,
    /// The least time for which the first waiting room is open before its draw.
    pub lobby: Duration,
    /// Whether people choose and pay at once.
    pub is_hurried: bool,
    /// The address at which the team reaches the copy.
    pub url: String,
    pub dir: PathBuf,
}

/// The way into the copy, for the team.
pub struct Access {
    pub node: SocketAddr,
    /// The organizer's access token.
    pub token: String,
    pub live_path: String,
    pub event_path: String,
    /// The id of the real event, from which its poster is drawn.
    pub original_id: String,
}

/// The state that the parts of a rehearsal share.
struct Rehearsal<'a> {
    plan: &'a Plan,
    copy: ShopCopy,
    mail: &'a MailServer,
    fans: Rc<Fans>,
    meter: Meter,
    progress: Progress,
    /// The opening of the first sale.
    opened_at: Cell<Option<Instant>>,
    is_over: Cell<bool>,
    alerts: RefCell<Vec<Alert>>,
}

/// Calls `announce` when the copy answers. Dropping the future kills the copy's processes.
pub async fn run(plan: Plan, mail: Arc<MailServer>, announce: impl FnOnce(Access)) -> Result<Report, Error> {
    let mut cluster = copy::start_cluster(&plan, &mail).await?;
    let copy = ShopCopy::create(&cluster, &plan).await?;
    announce(copy.access(&plan));
    let rehearsal = Rehearsal {
        fans: Rc::new(Fans::new(&plan)),
        meter: Meter::new(cluster.node_pids()),
        progress: Progress::plain_lines(),
        plan: &plan,
        copy,
        mail: &mail,
        opened_at: Cell::new(None),
        is_over: Cell::new(false),
        alerts: RefCell::default(),
    };
    let selling = async {
        let sold = sales::run(&rehearsal).await;
        rehearsal.is_over.set(true);
        sold
    };
    let work = async {
        let (sales, ()) = try_join(selling, trouble::run(&rehearsal, &mut cluster)).await?;
        Ok::<_, Error>(sales)
    };
    let sales = tokio::select! {
        biased;
        error = watch::run(&rehearsal) => Err(error),
        sales = Box::pin(work) => sales,
    };
    // A node's last words explain the error better than the request that has failed.
    cluster.check_running()?;
    let sales = sales?;
    let left = rehearsal.copy.counts().await?;
    rehearsal.progress.print("Verifying the copy");
    let verification = verify(&cluster).await?;
    Ok(Report::new(&rehearsal, sales, left, verification))
}

impl Rehearsal<'_> {
    /// Waits while emails with tickets arrive. The report states those that are missing.
    async fn await_ticket_emails(&self) {
        let missing = || self.mail.mailboxes().awaiting_tickets.len();
        while let before @ 1.. = missing() {
            let wait = Wait::new(TIMEOUT / 5, PAUSE);
            while missing() == before {
                if wait.pause("emails").await.is_err() {
                    return;
                }
            }
        }
    }
}

/// Whether `usher verify` has succeeded, and its output. It is another process, because this one has the real shop's
/// credentials.
async fn verify(cluster: &Cluster) -> Result<(bool, String), Error> {
    let mut command = tokio::process::Command::new(std::env::current_exe()?);
    command
        .args(["verify", "--patience", "120", "--provider"])
        .arg(cluster.provider.address.to_string())
        .args(cluster.admin_addresses().iter().map(ToString::to_string))
        .env_clear()
        .stdin(Stdio::null())
        .kill_on_drop(true);
    let output = command.output().await?;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    Ok((output.status.success(), text))
}
