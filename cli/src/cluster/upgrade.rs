//! `usher cluster upgrade`: shows and completes a rolling upgrade.

use std::fmt::Write as _;
use std::process::ExitCode;

use crate::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::version::Survey;

/// Shows the release of each node; with --finish, completes a rolling upgrade.
///
/// Upgrade one node after the other: stop it, install the new release, start it, and wait until `usher
/// cluster members` exits with 0. Until the upgrade is finished, each node can go back to the previous
/// release. --finish raises the cluster's version, which enables the features of the new release. After that
/// no node can go back.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Raise the version. Refused if a node does not support it or does not answer.
    #[arg(long)]
    finish: bool,
    /// Only check whether the version can be raised.
    #[arg(long, requires = "finish")]
    dry_run: bool,
    /// Admin listener of any core node.
    #[arg(long, default_value = "127.0.0.1:8091", value_name = "HOST:PORT")]
    admin: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Exit code 1 while the upgrade can be finished or something prevents it.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let survey: Survey = match (args.finish, args.dry_run) {
        (false, _) => client.get_json("/admin/version").await?,
        (true, true) => client.parse(&client.post("/admin/version?dry_run=true", "").await?)?,
        (true, false) => client.parse(&client.post("/admin/version", "").await?)?,
    };
    if args.json {
        print_line(&serde_json::to_string(&survey).expect("plain data under plain keys"));
    } else {
        print_line(&table(&survey));
    }
    let unfinished = survey.common > survey.version || !survey.missing.is_empty();
    Ok(if unfinished && !args.dry_run {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

pub fn table(survey: &Survey) -> String {
    let mut text = String::from("node  release      supports version\n");
    for node in &survey.nodes {
        let release = node.release.as_deref().unwrap_or("no answer");
        let _ = writeln!(text, "{:>4}  {release:<11}  {}", node.id, node.supports);
    }
    let _ = write!(text, "the cluster is at version {}", survey.version);
    for missing in &survey.missing {
        let _ = write!(text, "\n{missing}");
    }
    if survey.missing.is_empty() && survey.common > survey.version {
        let _ = write!(
            text,
            "\nevery node supports version {}. To complete the upgrade, run `usher cluster upgrade --finish`; no node can go back \
             after that",
            survey.common
        );
    }
    text
}
