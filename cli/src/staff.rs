//! `usher staff`: people who may sign in with a role.

use std::process::ExitCode;

use ops::admin_client::AdminClient;
use serde_json::json;
use server::admin::StaffView;

use super::{CliError, print_line};

/// Gives staff roles to people, lists them, and takes roles away.
///
/// A person signs in with a code that is sent to their e-mail address, and then has the role. Roles:
///
///   organizer   creates events, and manages those that they have created
///   operator    manages all events
///   gate        checks tickets at the entrance
#[derive(Debug, clap::Subcommand)]
#[command(verbatim_doc_comment)]
pub enum Args {
    /// Gives a person a role.
    Add(Change),
    /// Takes a role away, and ends the person's sessions with it.
    Remove(Change),
    /// Lists all people with a role.
    List(List),
}

#[derive(Debug, clap::Args)]
pub struct Change {
    /// The person's e-mail address.
    pub email: String,
    #[arg(long, value_parser = ["organizer", "operator", "gate"])]
    pub role: String,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
}

#[derive(Debug, clap::Args)]
pub struct List {
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Add(args) => change(args, false).await?,
        Args::Remove(args) => change(args, true).await?,
        Args::List(args) => list(args).await?,
    }
    Ok(ExitCode::SUCCESS)
}

async fn change(args: Change, remove: bool) -> Result<(), CliError> {
    let request = json!({ "email": args.email, "role": args.role, "remove": remove });
    let client = AdminClient::new(&args.admin)?;
    client.post("/admin/staff", &request.to_string()).await?;
    let (email, role) = (args.email, args.role);
    print_line(&if remove {
        format!("{email} does not have the role {role} any more")
    } else {
        format!("{email} can now sign in as {role}")
    });
    Ok(())
}

async fn list(args: List) -> Result<(), CliError> {
    let client = AdminClient::new(&args.admin)?;
    let staff: Vec<StaffView> = client.get_json("/admin/staff").await?;
    if args.json {
        print_line(&serde_json::to_string(&staff).expect("staff is plain data"));
        return Ok(());
    }
    for person in staff {
        let name = person.name.map_or(String::new(), |name| format!("  ({name})"));
        print_line(&format!("{:<28}  {}{name}", person.roles.join(", "), person.email));
    }
    Ok(())
}
