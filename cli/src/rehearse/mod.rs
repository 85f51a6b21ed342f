//! `usher rehearse`: a simulated sale in a temporary copy of an event (ADR 0161).
//!
//! Only [`real_shop`] has the address and the credentials of the real shop, and it only reads.

mod directory;
mod entrance;
mod machine;
mod real_shop;

use std::convert::Infallible;
use std::net::IpAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use server::admin::Original;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::oneshot;
use workload::bench::rehearsal::{self, MailServer, Plan, Report, Trouble};
use workload::one_thread::on_one_thread;

use self::entrance::Entrance;
use self::real_shop::RealShop;
use crate::backup::resources::lower_priority;
use crate::demo::announce_debug_build;
use crate::{CliError, failed, interrupted, print_line};

/// A waiting room takes no more unverified addresses.
const PEOPLE_MAX: u32 = 8_000_000;
const LOBBY_S: u64 = 30;
/// Without HTTPS, a browser waits a minute instead of solving each of two challenges.
const PHONE_LOBBY_S: u64 = 240;

/// Rehearses a sale: copies an event or a tour into a temporary shop, and sends a simulated crowd through its pages.
///
/// The real shop is only read. No payment, email or webhook leaves the copy, and its tickets are not valid. The command
/// refuses to run while people wait in a queue of the real shop.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Slug or id of an event, or of any night of a tour. The slug follows /e/ in the event's address.
    #[arg(value_name = "EVENT")]
    event: String,
    /// Number of people who come to the sale.
    #[arg(long, value_name = "N")]
    people: u32,
    /// A fault that begins during the sale, and lasts up to five minutes.
    #[arg(long)]
    trouble: Option<Trouble>,
    /// Lets other devices reach the copy with a secret link. IP is this machine's address in the link. Default: its
    /// first one.
    #[arg(long, value_name = "IP", num_args = 0..=1, require_equals = true)]
    phone: Option<Option<IpAddr>>,
    /// Port of the copy. Default: a free one.
    #[arg(long, default_value_t = 0, hide_default_value = true)]
    port: u16,
    /// The least time before the sale opens. Default: 30, or 240 with --phone.
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(..=3_600))]
    lobby: Option<u64>,
    /// The shop's directory. Default: usher-shop if it exists, else that of the service.
    #[arg(long, value_name = "DIR", conflicts_with = "admin")]
    dir: Option<PathBuf>,
    /// Admin listener of any core node, as HOST:PORT. Default: that of the shop's directory, else 127.0.0.1:8091.
    #[arg(long)]
    admin: Option<String>,
    /// For tests: people choose and pay at once, and the priority stays.
    #[arg(long, hide = true)]
    hurry: bool,
}

impl Args {
    /// Call it before any thread starts, because threads and processes inherit the priority.
    pub(crate) fn yield_to_the_shop(&self) -> std::io::Result<()> {
        if self.hurry { Ok(()) } else { lower_priority() }
    }
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let mut hangup = signal(SignalKind::hangup()).map_err(failed)?;
    let stopped = "the rehearsal was stopped, and its copy is deleted";
    tokio::select! {
        biased;
        () = interrupted() => Err(CliError::Failed(stopped.to_owned())),
        _ = hangup.recv() => Err(CliError::Failed(stopped.to_owned())),
        result = Box::pin(rehearse(&args)) => result,
    }
}

/// Dropping the future ends the copy's processes, and then deletes its directory.
async fn rehearse(args: &Args) -> Result<ExitCode, CliError> {
    if args.people == 0 {
        return Err(CliError::Invalid("--people must be at least 1".to_owned()));
    }
    let shop = RealShop::find(args.admin.as_deref(), args.dir.as_deref())?;
    let original = shop.original(&args.event).await?;
    shop.check_is_quiet().await?;
    directory::remove_abandoned()?;
    machine::check_fits(args.people, Trouble::nodes(args.trouble))?;
    if args.people > PEOPLE_MAX {
        let reason = format!("--people is limited to {PEOPLE_MAX}");
        return Err(CliError::Invalid(reason));
    }
    let entrance = Entrance::bind(args.phone, args.port).await?;
    announce_debug_build("rehearse");
    let (_lock, dir) = directory::create().map_err(failed)?;
    let mail = Arc::new(MailServer::start().await.map_err(failed)?);
    let ready_page = ready_page(&original, args.people);
    let lobby_s = args.phone.map_or(LOBBY_S, |_| PHONE_LOBBY_S);
    let plan = Plan {
        original,
        people: args.people,
        trouble: args.trouble,
        lobby: Duration::from_secs(args.lobby.unwrap_or(lobby_s)),
        is_hurried: args.hurry,
        url: entrance.url.clone(),
        dir: dir.path().to_owned(),
    };
    let (announce, access) = oneshot::channel();
    let sink = mail.clone();
    // The access is not needed if the command has ended.
    let announce = move |access| drop(announce.send(access));
    let sale = on_one_thread(move || rehearsal::run(plan, sink, announce));
    let serving = async {
        // Without an access, the rehearsal has failed and returns its error.
        let _listener = access.await.map(|access| entrance.serve(access, mail));
        std::future::pending::<Infallible>().await
    };
    let report = tokio::select! {
        biased;
        report = sale => report.map_err(failed)?,
        error = shop.watch() => return Err(ended(&error)),
        error = machine::watch() => return Err(ended(&error)),
        never = serving => match never {},
    };
    Ok(print_report(&report, &ready_page))
}

fn ended(reason: &CliError) -> CliError {
    CliError::Failed(format!("{reason}. The rehearsal was stopped, and its copy is deleted"))
}

fn ready_page(original: &Original, people: u32) -> String {
    let shop = original.shop_url.as_deref().unwrap_or_default();
    let event = &original.event_id;
    format!("{shop}/organizer/events/{event}/ready?people={people}")
}

fn print_report(report: &Report, ready_page: &str) -> ExitCode {
    print_line(&format!("\n{report}\n"));
    match report.capacity {
        Some((arrivals, purchases)) => print_line(&format!(
            "To use the capacity on your Ready page, open\n{ready_page}&arrivals_per_minute={arrivals}&purchases_per_minute={purchases}"
        )),
        None => print_line(&format!(
            "To measure the capacity, rehearse without trouble and with at least 100 buyers. Your Ready page:\n{ready_page}"
        )),
    }
    if report.is_verified {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
