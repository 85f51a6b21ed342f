//! `usher gate-setup`: codes with which phones become the scanners of doors.

use std::process::ExitCode;

use catalogue::text;
use locale::Language;
use locale::format::LocalTime;
use ops::admin_client::AdminClient;
use server::admin::{GateSetupRequest, GateSetupView};

use super::{CliError, print_line};

/// Prints QR codes that make phones the scanners of doors.
///
/// The steward scans the code with the phone's camera. Each code works for one phone, and ends with the evening.
/// Without --event, the codes are for the next event.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Names of the doors: "Door 1" "Door 2". Repeat a name for more phones at that door.
    #[arg(required = true, value_name = "DOOR")]
    pub door: Vec<String>,
    /// Id of the event, or words of its name for the next one with such a name. Default: the next event.
    #[arg(long, value_name = "EVENT")]
    pub event: Option<String>,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Print JSON: an object for each code, one a line.
    #[arg(long)]
    pub json: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let mut event = args.event;
    let mut is_first = true;
    for door in args.door {
        let request = GateSetupRequest { event, door };
        let request = serde_json::to_string(&request).expect("texts are JSON");
        let answer = client.post("/admin/gate/setups", &request).await?;
        let setup: GateSetupView = client.parse(&answer)?;
        if args.json {
            print_line(&answer);
        } else {
            if is_first {
                print_line(&describe(&setup));
            }
            print_setup(&setup)?;
        }
        is_first = false;
        // All codes are for the same event, also if it ends meanwhile.
        event = Some(setup.event_id);
    }
    Ok(ExitCode::SUCCESS)
}

/// The event, so that somebody notices the wrong one.
fn describe(setup: &GateSetupView) -> String {
    let starts_at = setup.starts_at.as_deref().and_then(text::parse_time);
    match starts_at {
        None => setup.name.clone(),
        Some(at) => {
            let time = LocalTime::new(at, &setup.time_zone).date_and_clock(Language::EN);
            format!("{}, {time}", setup.name)
        }
    }
}

fn print_setup(setup: &GateSetupView) -> Result<(), CliError> {
    let content = setup.url.as_ref().unwrap_or(&setup.setup_code);
    print_code(&setup.door, content)?;
    if setup.url.is_none() {
        print_line("Open /gate at the shop's address and scan it there: `public_url` is not set.");
    }
    if !setup.doors.is_empty() && !setup.doors.contains(&setup.door) {
        let doors = setup.doors.join(", ");
        print_line(&format!(
            "The event has rules for other doors ({doors}), and none for this name."
        ));
    }
    Ok(())
}

/// Prints what a phone scans to become the scanner of a door.
pub(super) fn print_code(door: &str, content: &str) -> Result<(), CliError> {
    print_line(&format!("\n{door}: scan this code with the steward's phone\n"));
    print_line(&ticket_files::code_text(content).map_err(CliError::Failed)?);
    print_line(content);
    Ok(())
}
