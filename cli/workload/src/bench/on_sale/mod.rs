//! `usher bench on-sale`: people with empty caches go through the shop's pages, from the event page to the email with
//! their tickets.
//!
//! One cluster sells two events. At the first, a [`sample`] takes one step at a time, which gives the cost of each
//! step. At the second, the [`crowd`] arrives and buys as fast as it can, which gives the rates.
//!
//! An arrival is the event page and its files, a sign-in with an emailed code, a challenge, and the queue page. A
//! purchase is the seats page and its map, two seats that the shop finds, the checkout, the payment, the tickets with
//! their offline copies, and the email with the PDF. With `--verify-at-turn`, people join with their address alone, and
//! the sign-in belongs to the purchase.
//!
//! Both tables count until emails, captures and the read model are finished. Before the sample, a few people fill the
//! nodes' caches, and the work of the idle cluster for the same time is subtracted from its steps. Nothing is
//! subtracted from the rates.
//!
//! The event has a description, a photograph and a house with a logo. Browsers load what `link`, `script` and `img`
//! elements name, and choose pictures as a phone of 390 px with three device pixels does. Challenges need one attempt.
//! The mail server takes 0.1 s per email.
//!
//! People who leave never read their position, and those with a false address request a code and never enter it. On a
//! processor without SHA instructions, half of the time of the joins by API is spent on their challenges. The benchmark
//! keeps about 140 bytes for each person who stays, most of which is their queue token.
//!
//! It fails unless the draw can be repeated from its file, `usher verify` finds nothing, exactly the paid seats are
//! sold, and every buyer has their email. It also fails if buyers find no seats while more than about 5 % are
//! available.

mod brand;
mod browser;
mod costs;
pub(super) mod crowd;
mod forms;
mod mail_server;
mod pictures;
pub(super) mod proxy;
mod purchase;
mod report;
pub(super) mod room;
mod sale;
mod sample;
mod verify;
pub(super) mod visitor;

use std::path::Path;

use charts::halls::Example;
use server::config::Role;

use self::costs::{Cost, Used};
use self::crowd::{Crowd, Manner};
pub use self::mail_server::MailServer;
use self::report::Report;
pub use self::sale::{Sale, Terms};
pub use self::sample::Sample;
pub use self::visitor::Step;
use super::harness::process::memory_peak_mib;
use super::harness::{CORE_NODES, Error, Program, SETTLE_TIME, Setup, print, settled};
use crate::local_cluster::{Cluster, Node, RequestLimits};
use crate::one_thread::on_one_thread;
use crate::progress::Progress;

const SHARDS: u16 = 3;

/// People with empty caches join a waiting room, and each buys two seats. A mail server takes 0.1 s per email. Each
/// measurement lasts until emails, captures and the read model are finished, and the sale is verified at the end.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of people who join the waiting room.
    #[arg(long, default_value_t = 3_000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    people: u32,
    /// Verify email addresses when the turn is near, instead of signing in before joining.
    #[arg(long)]
    verify_at_turn: bool,
    /// Number of people who join through the pages. The others join by API, and use the pages at their turn. Default:
    /// all.
    #[arg(long, requires = "verify_at_turn", value_name = "PEOPLE", value_parser = clap::value_parser!(u32).range(1..))]
    through_pages: Option<u32>,
    /// Share of the people who have left when their turn comes.
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u8).range(..=99))]
    left_percent: u8,
    /// Share of the addresses whose code is never read.
    #[arg(long, default_value_t = 0, requires = "verify_at_turn", value_parser = clap::value_parser!(u8).range(..=99))]
    false_percent: u8,
    /// The example hall of the event.
    #[arg(long, default_value = "stadium", value_parser = ["theatre", "stadium"])]
    hall: String,
    /// Width of the event's photograph, which has 418 kB by default. The organizer's logo is half as wide.
    #[arg(long, default_value_t = pictures::USUAL_WIDTH, value_name = "PIXELS", value_parser = clap::value_parser!(u32).range(16..=4_000))]
    picture_width: u32,
    /// The sale ends when this number of seats is sold, no seat is found, or the queue is empty.
    #[arg(long, default_value_t = 70_000, value_parser = clap::value_parser!(u32).range(1..))]
    seats: u32,
    /// The waiting room's rate. Turns expire after 30 minutes, so a long sale needs a rate that the cluster can serve.
    #[arg(long, default_value_t = 60_000, value_name = "PEOPLE", value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    admit_per_minute: u32,
    /// Number of people with whom the cost of each step is measured, at another event. 0 leaves that out.
    #[arg(long, default_value_t = 500, value_name = "PEOPLE", value_parser = clap::value_parser!(u32).range(..=2_000))]
    sample: u32,
    /// Number of people who arrive, verify their address or buy at the same time.
    #[arg(long, default_value_t = 128, value_parser = clap::value_parser!(u16).range(1..=4_096))]
    clients: u16,
    /// Number of core nodes.
    #[arg(long, default_value_t = CORE_NODES, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Number of fronts. With 0, people use the core nodes.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(..=16))]
    fronts: u64,
    /// The nodes' setting `mail.connections_max`. Default: theirs.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..))]
    mail_connections: Option<u16>,
    #[command(flatten)]
    program: Program,
    /// Print JSON instead of tables.
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    // It does not share the people's thread, which would delay its replies.
    let mail = MailServer::start().await?;
    let setup = Setup::new(dir, options.nodes, SHARDS).roles(0, options.fronts);
    let setup = shop(setup.program(&options.program), &mail, options.mail_connections);
    let json = options.json;
    let report = on_one_thread(move || setup.run(async move |cluster| measure(cluster, &mail, &options).await));
    print(json, &report.await?);
    Ok(())
}

/// Nodes as in production, behind a proxy and with a mail server. Every join needs a challenge, which is an easy one.
pub fn shop(setup: Setup, mail: &MailServer, mail_connections: Option<u16>) -> Setup {
    let smtp = format!("smtp://{}", mail.address);
    let mut mail = toml::toml! {
        smtp = smtp
        from = "Shop <shop@example.org>"
    };
    mail.extend(mail_connections.map(|count| ("connections_max".to_owned(), i64::from(count).into())));
    let limits = RequestLimits {
        is_behind_proxy: true,
        ..RequestLimits::JOINING
    };
    // With a host name, emails have links and the sign-in page offers passkeys.
    setup.limits(limits).settings(toml::toml! {
        public_url = "http://localhost"
        mail = mail
    })
}

async fn measure(cluster: &Cluster, mail: &MailServer, options: &Options) -> Result<Report, Error> {
    let hall = Example::parse(&options.hall).expect("the option lists examples");
    let (terms, progress) = (
        Terms {
            picture_width: options.picture_width,
            ..Terms::of_sample(hall, options.verify_at_turn)
        },
        Progress::plain_lines(),
    );
    let mut steps = Vec::new();
    if options.sample > 0 {
        steps = measure_steps(&Sale::create(cluster, mail, terms).await?, options).await?;
        progress.print("the steps are measured");
    }
    let terms = Terms {
        admit_per_minute: options.admit_per_minute,
        seats: options.seats,
        ..terms
    };
    let sale = Sale::create(cluster, mail, terms).await?;
    *mail.mailboxes() = Default::default();
    let manner = Manner {
        clients: options.clients.into(),
        left_percent: options.left_percent,
        false_percent: options.false_percent,
        progress: Some(&progress),
    };
    let crowd = Crowd::new(&sale, manner);
    let parts = measure_parts(&sale, &crowd, options).await?;
    let memory = |role| {
        cluster
            .with_role(role)
            .filter_map(Node::pid)
            .map(memory_peak_mib)
            .collect()
    };
    let positions_passed = sale.document(0).await?.admitted;
    let (codes_sent, ticket_emails) = {
        let mailboxes = mail.mailboxes();
        (mailboxes.codes, mailboxes.tickets)
    };
    let report = Report {
        steps,
        parts,
        seats_sold: sale.paid.get(),
        codes_sent,
        ticket_emails,
        positions_passed,
        admitted_per_minute: crowd.admitted_per_minute(),
        core_memory_mib: memory(Role::Core),
        front_memory_mib: memory(Role::Front),
        generator_memory_mib: memory_peak_mib(std::process::id()),
    };
    progress.print("verifying the ledger");
    let print_figures = |_: &Error| progress.print(&serde_json::json!(report).to_string());
    verify::ledger(&sale).await.inspect_err(print_figures)?;
    Ok(report)
}

async fn measure_steps(sale: &Sale<'_>, options: &Options) -> Result<Vec<Cost>, Error> {
    let mut sample = Sample::new(sale, options.sample, options.clients.into());
    let mut steps = Step::arrival(options.verify_at_turn);
    steps.extend(options.verify_at_turn.then_some(Step::Verification));
    steps.extend(Step::PURCHASE);
    let mut used = Vec::new();
    for step in steps {
        sample.warm_up(&[step]).await?;
        used.push((step, Used::by(sale, sample.take(&[step])).await?));
        if step == Step::Join {
            sample.admit().await?;
        }
    }
    let idle = Used::by(sale, settled(SETTLE_TIME, async { Ok(()) })).await?;
    let cost = |(step, used): (Step, Used)| used.per_person(step.name(), options.sample, Some(&idle));
    Ok(used.into_iter().map(cost).collect())
}

async fn measure_parts(sale: &Sale<'_>, crowd: &Crowd<'_>, options: &Options) -> Result<Vec<Cost>, Error> {
    let people = options.people;
    let visitors = options.through_pages.unwrap_or(people).min(people);
    let arrivals = Used::by(sale, crowd.arrive(0..visitors)).await?;
    let mut parts = vec![arrivals.per_person("arrival", visitors, None)];
    if visitors < people {
        let joins = Used::by(sale, crowd.join_by_api(visitors..people)).await?;
        parts.push(joins.per_person("join by API", people - visitors, None));
    }
    sale.draw().await?;
    let polls = Used::by(sale, crowd.read_positions()).await?;
    let queue = crowd.waiting.take();
    parts.push(polls.per_person("poll for the position", queue.len() as u32, None));
    verify::draw(sale, people, &queue).await?;
    let turns = async {
        sale.start_admission().await?;
        crowd.take_turns(queue).await.map(drop)
    };
    let turns = Used::by(sale, turns).await?;
    parts.push(turns.per_person("purchase", sale.buyers.get(), None));
    Ok(parts)
}
