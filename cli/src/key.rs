//! `usher key`: API keys for programs.

use std::process::ExitCode;

use base::identity::key::ApiKey;
use catalogue::KeyId;
use serde_json::json;

use super::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::admin::{KeyView, RevocationView, SetupView};

/// Creates, lists and revokes API keys.
///
/// A program sends its key in place of a token: `Authorization: Bearer usher_...`. Roles:
///
///   organizer   creates events and manages them, in a house of its own;
///               with --event only that event; with --house the events of that house
///   operator    manages all events, and the cluster (admin listener)
///   gate        scans tickets, and reads them without their codes;
///               with --event only those of that event
///   read-only   reads orders, feeds and the state of the cluster
///
/// The cluster stores only a hash, so a lost key cannot be shown again: create a new key with
/// --replaces, and revoke the lost one. The webhooks and scanners that a key has set up end with it.
/// Each node refuses a revoked key as soon as it has applied the revocation; the metric
/// `usher_raft_age_seconds` of group 0 shows its delay.
#[derive(Debug, clap::Subcommand)]
#[command(verbatim_doc_comment)]
pub enum Args {
    /// Creates a key and prints it. It cannot be shown again.
    Create(Create),
    /// Lists all keys, without their secrets.
    List(List),
    /// Revokes a key for good, with the webhooks and scanners that it has set up. Lists these, and the members that
    /// stay in its house.
    Revoke(Revoke),
}

#[derive(Debug, clap::Args)]
pub struct Create {
    /// What the key permits; see `usher key --help`.
    #[arg(long, value_parser = ["organizer", "operator", "gate", "read-only"], required_unless_present = "replaces")]
    pub role: Option<String>,
    /// A name for the list of keys and the audit log: "North gate".
    #[arg(long, required_unless_present = "replaces")]
    pub name: Option<String>,
    /// Rotate this key: the new one gets its role, name, event, house and lifetime. Unless the old key is revoked
    /// already, the new one also takes over its webhooks and scanners.
    #[arg(long, value_name = "ID")]
    pub replaces: Option<String>,
    /// Restrict the key to this event.
    #[arg(long, value_name = "ID")]
    pub event: Option<String>,
    /// Let an organizer's key act for this existing house, whose back office then shows its events. See
    /// `usher house list`.
    #[arg(long, value_name = "ID", conflicts_with = "event")]
    pub house: Option<String>,
    /// Time until the key expires: 90s, 45m, 12h, 30d. Default: never, or the lifetime of the key that it replaces.
    #[arg(long, value_name = "TIME", value_parser = parse_duration_s)]
    pub expires: Option<u64>,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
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

#[derive(Debug, clap::Args)]
pub struct Revoke {
    /// Id of the key, from `usher key list`.
    pub id: String,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Create(args) => create(args).await,
        Args::List(args) => list(args).await,
        Args::Revoke(args) => revoke(args).await,
    }
}

async fn create(args: Create) -> Result<ExitCode, CliError> {
    let key = generate()?;
    let id = key.id.to_string();
    let client = AdminClient::new(&args.admin)?;
    let old = match &args.replaces {
        Some(old) => Some(find(&client, old).await?),
        None => None,
    };
    let old = old.as_ref();
    let role = args.role.or_else(|| Some(old?.role.clone())).unwrap_or_default();
    let name = args.name.or_else(|| Some(old?.name.clone())).unwrap_or_default();
    let mut request = json!({
        "id": id,
        "hash": catalogue::text::hex(&key.hash()),
        "role": role,
        "name": name,
        "event": args.event.or_else(|| old?.event.clone()),
        "expires_in_s": args.expires,
        "house": args.house.or_else(|| old?.house.clone()),
    });
    if let Some(old) = old {
        request["replaces"] = old.id.as_str().into();
    }
    client.post("/admin/keys", &request.to_string()).await?;
    if args.json {
        let answer = json!({ "id": id, "key": key.text(), "role": role, "name": name });
        print_line(&answer.to_string());
    } else {
        print_line(&key.text());
        print_line(&format!(
            "(role {role}, name {name:?}. Store the key now: it cannot be shown again. To revoke it: usher key revoke {id})"
        ));
        if let Some(old) = old.filter(|old| old.state == "good") {
            print_line(&format!(
                "(The old key works until you revoke it: usher key revoke {}. The new one has taken over its webhooks and scanners; if it has leaked, check these. Those that the old key sets up from now on end with it.)",
                old.id
            ));
        }
    }
    Ok(ExitCode::SUCCESS)
}

async fn find(client: &AdminClient, id: &str) -> Result<KeyView, CliError> {
    let keys: Vec<KeyView> = client.get_json("/admin/keys").await?;
    let found = keys.into_iter().find(|key| key.id == id);
    found.ok_or_else(|| CliError::Invalid(format!("no key has the id {id:?}, see usher key list")))
}

/// Generates the key on this machine, so that the secret is never sent: the cluster receives only its hash.
fn generate() -> Result<ApiKey, CliError> {
    let mut random = [0; 40];
    getrandom::fill(&mut random).map_err(|error| CliError::Failed(format!("no random bytes: {error}")))?;
    Ok(ApiKey::from_random(&random))
}

async fn list(args: List) -> Result<ExitCode, CliError> {
    let keys: Vec<KeyView> = AdminClient::new(&args.admin)?.get_json("/admin/keys").await?;
    if args.json {
        print_line(&serde_json::to_string(&keys).expect("keys are plain data"));
        return Ok(ExitCode::SUCCESS);
    }
    print_line("id                role       state    expires or revoked        name");
    for key in keys {
        let end = key.revoked_at.or(key.expires_at);
        let event = key.event.map_or(String::new(), |event| format!(" (event {event})"));
        let house = key.house.map_or(String::new(), |house| format!(" (house {house})"));
        print_line(&format!(
            "{}  {:<9}  {:<7}  {:<24}  {}{event}{house}",
            key.id,
            key.role,
            key.state,
            end.unwrap_or_else(|| "never".to_owned()),
            key.name,
        ));
    }
    Ok(ExitCode::SUCCESS)
}

async fn revoke(args: Revoke) -> Result<ExitCode, CliError> {
    // The id becomes part of a URL, so it must not contain a path.
    if KeyId::parse(&args.id).is_none() {
        return Err(CliError::Invalid(format!(
            "{:?} is not the id of a key: it has 16 hex digits, see usher key list",
            args.id
        )));
    }
    let client = AdminClient::new(&args.admin)?;
    let answer = client.delete(&format!("/admin/keys/{}", args.id)).await?;
    print_line(&format!("key {} is revoked", args.id));
    let view = serde_json::from_str(&answer)
        .map_err(|error| CliError::Failed(format!("the node's answer is not valid: {error}")))?;
    print_consequences(&view);
    Ok(ExitCode::SUCCESS)
}

/// Names and addresses are quoted, because users have typed them.
fn print_consequences(view: &RevocationView) {
    let print = |what: &str, setups: &[SetupView]| {
        for SetupView { id, name } in setups {
            print_line(&format!("{what} {id} {name:?}"));
        }
    };
    print("ended: scanner", &view.ended_scanners);
    print("ended: webhook", &view.ended_webhooks);
    print("stays: scanner", &view.remaining_scanners);
    if !view.remaining_scanners.is_empty() {
        print_line(
            "(The scanners that stay name no key, so this one may have set them up. To end one: usher key revoke ID)",
        );
    }
    for member in &view.remaining_members {
        let email = member.email.as_deref().unwrap_or_default();
        print_line(&format!(
            "stays: member {} {email:?} ({}) of house {}",
            member.member_id, member.role, member.house_id
        ));
    }
    if !view.remaining_members.is_empty() {
        print_line(
            "(If the key has leaked, remove the members that you do not know: on the team's page of the back office, or with an operator's \
             key, the header `Usher-House: HOUSE` and DELETE /api/v1/house/members/MEMBER)",
        );
    }
}

/// Parses a duration such as `30d` into seconds.
pub fn parse_duration_s(text: &str) -> Result<u64, String> {
    let wrong = || "expected a number followed by s, m, h or d, for example 30d".to_owned();
    let unit = text.chars().last().ok_or_else(wrong)?;
    let seconds = match unit {
        's' => 1,
        'm' => 60,
        'h' => 3_600,
        'd' => 86_400,
        _ => return Err(wrong()),
    };
    let number: u64 = text[..text.len() - 1].parse().map_err(|_| wrong())?;
    let whole = number.checked_mul(seconds).filter(|&whole| whole > 0);
    whole.ok_or_else(wrong)
}
