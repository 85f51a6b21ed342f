//! `usher event`: archiving and restoring of events.

use std::process::ExitCode;

use api_types::events::{ArchiveState, ArchiveView};
use catalogue::text;
use ops::admin_client::AdminClient;

use super::{CliError, print_line};

#[derive(Clone, Debug, clap::Subcommand)]
pub enum Args {
    /// Archives a finished event. It stays readable, and no longer takes memory.
    Archive(EventArgs),
    /// Restores an archived event.
    Restore(EventArgs),
}

#[derive(Clone, Debug, clap::Args)]
pub struct EventArgs {
    /// Id of the event.
    #[arg(value_name = "EVENT")]
    pub event: String,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let (action, args) = match args {
        Args::Archive(args) => ("archive", args),
        Args::Restore(args) => ("restore", args),
    };
    let invalid = || CliError::Invalid(format!("{:?} is not the id of an event", args.event));
    let event = text::id(text::parse_event(&args.event).ok_or_else(invalid)?.0);
    let client = AdminClient::new(&args.admin)?;
    let path = format!("/admin/events/{event}/{action}");
    let answer = client.post(&path, "{}").await?;
    let view: ArchiveView = client.parse(&answer)?;
    let state = match view.status {
        ArchiveState::Live => "live",
        ArchiveState::Archived => "archived",
        ArchiveState::Archiving => "being archived; repeat the command to see the result",
        ArchiveState::Restoring => "being restored; repeat the command to see the result",
    };
    if args.json {
        print_line(&answer);
    } else {
        print_line(&format!("Event {event} is {state}."));
    }
    Ok(ExitCode::SUCCESS)
}
