//! The commands that change the members of a cluster.

use std::process::ExitCode;
use std::time::Duration;

use ops::admin_client::{AdminClient, AdminError};
use serde_json::json;
use server::admin::{AddRequest, AddShardsRequest, ChangeView, RebalanceRequest};
use server::config::Role;

use super::members::{self, print_blocked, print_steps};
use super::watch::await_completion;
use crate::{CliError, print_line};

/// Options of all changes.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Show the steps, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Return when all steps are done.
    #[arg(long, conflicts_with = "dry_run")]
    pub wait: bool,
    /// Give up waiting after this time, in seconds. The change continues.
    #[arg(long, default_value_t = 600, requires = "wait")]
    pub timeout: u64,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, clap::Args)]
pub struct Add {
    /// Id of the new node. It must never have been used in this cluster.
    pub id: u64,
    /// Address at which the other nodes reach it, as HOST:PORT.
    #[arg(long)]
    pub peer: String,
    /// Failure domain of the node: its rack, building or availability zone.
    #[arg(long, default_value = "")]
    pub zone: String,
    /// The node will be started with role = "shard".
    #[arg(long)]
    pub shard_node: bool,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct Node {
    /// Id of the node.
    pub id: u64,
    /// Record the change although it is impossible now, for example because a required node is down and will
    /// be back.
    #[arg(long)]
    anyway: bool,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct Remove {
    #[command(flatten)]
    node: Node,
    /// Finish a removal that waits for files. Archives, hall plans and pictures that only this node has are lost.
    #[arg(long)]
    abandon_files: bool,
}

#[derive(Debug, clap::Args)]
pub struct Replace {
    /// Id of the node to remove.
    pub id: u64,
    /// Id of the node that replaces it. It has joined (`usher start --join`) and has no votes yet.
    #[arg(long)]
    pub with: u64,
    /// Record the change although it is impossible now.
    #[arg(long)]
    anyway: bool,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct SetAddress {
    /// Id of the node.
    pub id: u64,
    /// Address at which the other nodes reach it from now on, as HOST:PORT.
    pub peer: String,
    /// Change it although the node is running.
    #[arg(long)]
    pub anyway: bool,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct Rebalance {
    /// New number of voters of each group: odd, and at most the number of core nodes. 3 voters tolerate one
    /// failure, 5 tolerate two. Default: unchanged.
    #[arg(long)]
    pub replicas: Option<u8>,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct AddShards {
    /// Number of shards afterwards. One command adds at most 64, and they cannot be removed.
    #[arg(long)]
    pub to: u16,
    #[command(flatten)]
    options: Options,
}

#[derive(Debug, clap::Args)]
pub struct MoveLeader {
    /// Number of the group: 0 is the system group, shards are from 1 on.
    #[arg(long)]
    pub group: u32,
    /// Id of the new leader. It must be a voter of the group and up to date.
    #[arg(long)]
    pub to: u64,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Show whether it is possible, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub async fn add(args: Add) -> Result<ExitCode, CliError> {
    let request = AddRequest {
        id: args.id,
        peer: args.peer,
        zone: args.zone,
        role: if args.shard_node { Role::Shard } else { Role::Core },
    };
    let body = serde_json::to_string(&request).expect("a request is plain data");
    post("/admin/members", &body, false, args.options).await
}

pub async fn drain(args: Node) -> Result<ExitCode, CliError> {
    let path = format!("/admin/members/{}/drain", args.id);
    post(&path, "{}", args.anyway, args.options).await
}

pub async fn undrain(args: Node) -> Result<ExitCode, CliError> {
    let path = format!("/admin/members/{}/undrain", args.id);
    post(&path, "{}", args.anyway, args.options).await
}

pub async fn remove(
    Remove {
        node: args,
        abandon_files,
    }: Remove,
) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.options.admin)?;
    let path = format!("/admin/members/{}", args.id);
    let mut path = with_query(&path, args.anyway, &args.options);
    if abandon_files {
        path.push_str("&abandon_files=true");
    }
    let answer = client.delete(&path).await?;
    finish(&client, &answer, Some(args.id), &args.options).await
}

pub async fn replace(args: Replace) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.options.admin)?;
    let members = members::fetch(&client).await?;
    let replacement = members.nodes.iter().find(|node| node.id == args.with);
    let role_of = |id| Some(members.nodes.iter().find(|node| node.id == id)?.role);
    let reason = match replacement.filter(|node| node.state == "member") {
        None => Some(format!(
            "node {} has not joined. Start it with `usher start --join`, and wait until `usher cluster members` shows it",
            args.with
        )),
        Some(node) if node.votes > 0 && args.id != args.with => Some(format!(
            "node {} has votes already, so it cannot replace another node. Use `usher cluster remove {}`",
            args.with, args.id
        )),
        Some(node) if role_of(args.id).is_some_and(|role| role != node.role) => Some(format!(
            "node {} is a {} node, so it cannot replace node {}",
            args.with,
            node.role.name(),
            args.id
        )),
        Some(_) => None,
    };
    if let Some(reason) = reason {
        let node = args.options.admin;
        return Err(AdminError::Refused { node, reason }.into());
    }
    let node = Node {
        id: args.id,
        anyway: args.anyway,
        options: args.options,
    };
    let abandon_files = false;
    remove(Remove { node, abandon_files }).await
}

pub async fn set_address(args: SetAddress) -> Result<ExitCode, CliError> {
    let path = format!("/admin/members/{}/address", args.id);
    post(
        &path,
        &json!({ "peer": args.peer }).to_string(),
        args.anyway,
        args.options,
    )
    .await
}

pub async fn rebalance(args: Rebalance) -> Result<ExitCode, CliError> {
    let request = RebalanceRequest {
        replicas: args.replicas,
    };
    let body = serde_json::to_string(&request).expect("a request is plain data");
    post("/admin/rebalance", &body, false, args.options).await
}

pub async fn add_shards(args: AddShards) -> Result<ExitCode, CliError> {
    let request = AddShardsRequest { to: args.to };
    let body = serde_json::to_string(&request).expect("a request is plain data");
    post("/admin/shards", &body, false, args.options).await
}

pub async fn move_leader(args: MoveLeader) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let body = json!({ "group": args.group, "to": args.to }).to_string();
    let path = if args.dry_run {
        "/admin/move-leader?dry_run=true"
    } else {
        "/admin/move-leader"
    };
    let answer = client.post(path, &body).await?;
    match (args.json, args.dry_run) {
        (true, _) => print_line(&answer),
        (false, true) => print_line(&format!("node {} can lead group {}", args.to, args.group)),
        (false, false) => print_line(&format!(
            "the leadership is being transferred to node {} (group {})",
            args.to, args.group
        )),
    }
    Ok(ExitCode::SUCCESS)
}

async fn post(path: &str, body: &str, anyway: bool, options: Options) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&options.admin)?;
    let path = with_query(path, anyway, &options);
    let answer = client.post(&path, body).await?;
    finish(&client, &answer, None, &options).await
}

fn with_query(path: &str, anyway: bool, options: &Options) -> String {
    format!("{path}?dry_run={}&anyway={anyway}", options.dry_run)
}

/// Prints the steps of a change, and waits for them with --wait. `removed`: the node that the change removes.
async fn finish(
    client: &AdminClient,
    answer: &str,
    removed: Option<u64>,
    options: &Options,
) -> Result<ExitCode, CliError> {
    let change: ChangeView = client.parse(answer)?;
    if options.json {
        print_line(answer);
    } else {
        match (change.done, change.steps.len()) {
            (true, 0) => print_line("recorded; no steps are necessary"),
            (false, 0) => print_line("no steps are necessary"),
            (true, count) => print_line(&format!("{count} steps:")),
            (false, count) => print_line(&format!("{count} steps would be necessary:")),
        }
        print_steps(&change.steps);
        print_blocked(&change.blocked);
    }
    if options.wait {
        let timeout = Duration::from_secs(options.timeout);
        await_completion(client, timeout, removed, options.json).await?;
        if !options.json {
            print_line("done");
        }
    }
    Ok(ExitCode::SUCCESS)
}
