//! `usher doctor`: runs all checks of a node, and prints one line for each.
//!
//! The checks only read, and contact only what the settings name. They run side by side, each with a time limit.

mod backups;
mod certificates;
mod clock;
mod disk;
pub(crate) mod dns;
mod finding;
mod node;
mod problems;
mod providers;
mod sender;
mod target;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use futures::future::BoxFuture;
use server::config::{Config, Role};

use self::finding::{Finding, Level};
use self::target::Target;
use crate::{CliError, identity, print_line};

/// Longer than the deadlines of a check's own requests, whose errors say more.
const CHECK_TIME_MAX: Duration = Duration::from_secs(45);

/// Checks a shop or a node, and says what to do about each problem.
///
/// Prints the node's list of problems, and checks settings, node, cluster, DNS, certificates, clock, disk, backups,
/// payment provider and mail server. Run it on the node's machine. The node may be stopped. No settings or sales are
/// changed, and only what the settings name is contacted.
///
/// Exit codes: 0 no check has failed, though there may be warnings; 1 a check has failed.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The directory of `usher serve`. Default: ./usher-shop, or else that of the service, /var/lib/usher-shop.
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// The configuration file (TOML) of any node, as for `usher start`. Ignored with --dir.
    #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
    config: Option<PathBuf>,
    /// The node's admin listener, if its certificate has another name than the settings suggest.
    #[arg(long, value_name = "HOST:PORT")]
    admin: Option<String>,
    /// Also send a test email to this address.
    #[arg(long, value_name = "ADDRESS")]
    mail_to: Option<String>,
}

type Check = BoxFuture<'static, Vec<Finding>>;

pub async fn run(args: Args, identity: &identity::Args) -> Result<ExitCode, CliError> {
    let checks = match Target::open(&args).await {
        Ok(target) => {
            // Only now, because the `operator.env` of a moved directory names files that are gone.
            identity::set(identity)?;
            start_checks(&Arc::new(target), args.mail_to)
        }
        Err(finding) => vec![done(vec![finding])],
    };
    let mut printed = Vec::new();
    for check in checks {
        let mut findings = check.await;
        findings.retain(|finding| !problems::is_listed(finding, &printed));
        for finding in findings {
            print_line(&finding.to_string());
            printed.push(finding);
        }
    }
    let [failures, warnings, unchecked] = [Level::Failed, Level::Warning, Level::NotChecked]
        .map(|level| printed.iter().filter(|it| it.level == level).count());
    print_line(&format!(
        "failed: {failures}, warnings: {warnings}, not checked: {unchecked}"
    ));
    Ok(match failures {
        0 => ExitCode::SUCCESS,
        _ => ExitCode::FAILURE,
    })
}

/// Starts the checks that apply to the target. The result has the order of the output.
fn start_checks(target: &Arc<Target>, mail_to: Option<String>) -> Vec<Check> {
    let (role, is_set_up) = (target.config.role, target.is_set_up);
    // First and alone, because it also makes the process use the outgoing proxy.
    let mut checks = vec![done(if is_set_up {
        settings(&target.config)
    } else {
        vec![target.unfinished_setup()]
    })];
    checks.push(start("node", node::check(target.clone())));
    checks.push(start("dns", dns::check(target.clone())));
    checks.push(start("certificate", certificates::check(target.clone())));
    checks.push(start("clock", clock::check(target.clone())));
    if role != Role::Front {
        checks.push(start("disk", disk::check(target.clone())));
    }
    if is_set_up && role == Role::Core {
        checks.push(start("backups", backups::check(target.clone())));
    }
    if is_set_up && role != Role::Front {
        checks.push(start("payments", providers::payments(target.clone())));
        checks.push(start("mail", providers::mail(target.clone(), mail_to)));
        checks.push(start("sender", sender::check(target.clone())));
    }
    checks
}

fn done(findings: Vec<Finding>) -> Check {
    std::future::ready(findings).boxed()
}

/// Runs a check as a task, so that its time limit also holds if it blocks on a file system. The process ends a late
/// one.
fn start(subject: &'static str, check: impl Future<Output = Vec<Finding>> + Send + 'static) -> Check {
    let limited = tokio::time::timeout(CHECK_TIME_MAX, tokio::spawn(check));
    let findings = limited.map(move |result| match result {
        Ok(Ok(findings)) => findings,
        Ok(Err(error)) => {
            let remedy = "report this defect (docs/operators/report-a-problem.md)";
            vec![Finding::failed(subject, error, remedy)]
        }
        Err(_) => {
            let text = format!("no result within {} s", CHECK_TIME_MAX.as_secs());
            let remedy = "check the network, the firewall and the mounts of this machine";
            vec![Finding::failed(subject, text, remedy)]
        }
    });
    findings.boxed()
}

fn settings(config: &Config) -> Vec<Finding> {
    let mut findings = Vec::new();
    let warn = |text| findings.push(Finding::warning("settings", text, target::CORRECT_SETTINGS));
    let checked = match crate::config::check(config, warn) {
        Ok(what) => Finding::ok("settings", format!("valid ({what})")),
        Err(error) => Finding::failed("settings", error, target::CORRECT_SETTINGS),
    };
    findings.insert(0, checked);
    findings
}
