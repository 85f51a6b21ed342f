//! `usher setup-link`, and the link that a start prints. The link is a secret, so it goes to standard output and never
//! into a log.

use std::path::PathBuf;
use std::process::ExitCode;

use super::cluster_tls::shell_word;
use super::directory::ShopDir;
use super::draft::Draft;
use super::setup;
use crate::{CliError, print_line};

/// Prints a new link to the setup of a shop, and voids the previous one.
///
/// Run it on the shop's machine, as the user of `usher serve` or as root. The answers so far are kept.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The shop's directory. Default: usher-shop if it exists, else that of the service.
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
}

pub fn run(args: &Args) -> Result<ExitCode, CliError> {
    let dir = ShopDir::find(args.dir.as_deref())?;
    dir.act_as_owner()?;
    let Some(draft) = Draft::load(&dir)? else {
        let shown = dir.root().display();
        return Err(CliError::Failed(if dir.is_open() {
            format!(
                "the setup of {shown} is finished, so it has no link. Sign in at /organizer with the email address of its admin"
            )
        } else {
            format!("{shown} has no shop. Start one with `usher serve DOMAIN`, or name its directory with --dir")
        }));
    };
    print_link(&setup::new_link(&draft)?);
    Ok(ExitCode::SUCCESS)
}

pub(super) fn print_at_start(draft: &Draft) -> Result<(), CliError> {
    let command = format!("usher setup-link --dir {}", shell_word(draft.dir.root()));
    if is_output_the_journal() {
        print_line(&format!(
            "The shop is waiting for its setup. For the link, run: sudo {command}"
        ));
        return Ok(());
    }
    match setup::link_at_start(draft)? {
        Some(link) => print_link(&link),
        None => print_line("The setup continues in the browser in which it began."),
    }
    print_line(&format!("For a new link, run: {command}"));
    Ok(())
}

fn print_link(link: &str) {
    print_line(&format!(
        "Open this link within an hour to set up the shop. It works in one browser only:\n\n  {link}\n"
    ));
}

/// The terminals of some desktops inherit the variable, so it is compared with the stream, as systemd.exec(5)
/// recommends.
fn is_output_the_journal() -> bool {
    let journal = std::env::var("JOURNAL_STREAM").ok();
    let output = rustix::fs::fstat(std::io::stdout()).ok();
    let output = output.map(|stat| format!("{}:{}", stat.st_dev, stat.st_ino));
    journal.is_some() && journal == output
}
