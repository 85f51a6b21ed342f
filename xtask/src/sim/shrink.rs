//! `cargo xtask sim shrink`: reduces a failing plan while the *same* property fails (delta debugging: Zeller,
//! Hildebrandt, TSE 2002), and writes it to `sim-tests/regressions/`.
//!
//! A plan is reduced as JSON, so new kinds of faults and tasks need no change here. What a plan does not
//! determine follows from its entropy. A smaller plan is accepted if it fails with any of a few entropies,
//! because the original one leads to a different interleaving.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::process::{Report, sim};
use crate::run::{root, target};

/// Entropies tried for each candidate, including the plan's own.
const ENTROPIES: u64 = 4;
/// Scenario settings and their values without faults, the most informative ones first.
const WITHOUT_FAULTS: [(&str, Neutral); 49] = [
    ("nodes", Neutral::Number(3)),
    ("shards", Neutral::Number(1)),
    ("fronts", Neutral::Number(0)),
    ("shard_nodes", Neutral::Number(0)),
    ("added_shards", Neutral::Number(0)),
    ("scales_out_early", Neutral::False),
    ("move_crash_percent", Neutral::Number(0)),
    ("transaction_crash_percent", Neutral::Number(0)),
    ("tour", Neutral::False),
    ("phases", Neutral::False),
    ("festival", Neutral::False),
    ("bank_transfers", Neutral::False),
    ("step_crash_percent", Neutral::Number(0)),
    ("frame_fault_percent", Neutral::Number(0)),
    ("lost_reply_percent", Neutral::Number(0)),
    ("lost_answer_percent", Neutral::Number(0)),
    ("stored_error_percent", Neutral::Number(0)),
    ("refund_fault_percent", Neutral::Number(0)),
    ("returned_by_people_percent", Neutral::Number(0)),
    ("dispute_percent", Neutral::Number(0)),
    ("late_effect_percent", Neutral::Number(0)),
    ("webhook_fault_percent", Neutral::Number(0)),
    ("decline_percent", Neutral::Number(0)),
    ("queue", Neutral::False),
    ("scarce", Neutral::False),
    ("skew_ms", Neutral::Nothing),
    ("drift_ppm", Neutral::Nothing),
    ("snapshot_every", Neutral::Number(20_000)),
    ("log_kib_max", Neutral::Number(64 << 10)),
    ("keep_entries", Neutral::Number(5_000)),
    ("batch_max", Neutral::Number(1_024)),
    ("queue_max", Neutral::Number(8_192)),
    ("command_bytes_max", Neutral::Number(1 << 20)),
    ("in_flight", Neutral::Number(1)),
    ("entry_spacing_ms", Neutral::Number(0)),
    ("segments_before_rewrite", Neutral::Number(16)),
    ("backups", Neutral::Number(0)),
    ("founder_silent_ms", Neutral::Number(0)),
    ("upgrades_ms", Neutral::Nothing),
    ("trials_ms", Neutral::Nothing),
    ("operator_actions", Neutral::Number(0)),
    ("sign_ins", Neutral::Number(0)),
    ("refused_addresses", Neutral::Number(0)),
    ("feed_segment_kib", Neutral::Number(2_048)),
    ("feed_page_max", Neutral::Number(0)),
    ("webhook_actions", Neutral::Number(0)),
    ("archive_rounds", Neutral::Number(0)),
    ("spread", Neutral::False),
    ("clock_lead_max_ms", Neutral::Number(0)),
];

#[derive(Clone, Copy)]
enum Neutral {
    Number(u64),
    False,
    Nothing,
}

#[derive(clap::Args)]
pub struct Args {
    /// The plan's file, or a seed.
    what: String,
    /// Plants this bug. The regression then proves that the bug is caught.
    #[arg(long)]
    bug: Option<String>,
    /// The property that has to keep failing. Default: the first one that fails.
    #[arg(long)]
    property: Option<String>,
    /// Name of the file in `sim-tests/regressions/`. Default: the property's name.
    #[arg(long)]
    name: Option<String>,
    /// One sentence about what happened, for readers of the file.
    #[arg(long, default_value = "")]
    story: String,
    /// Maximum number of runs.
    #[arg(long, default_value_t = 400)]
    runs: u64,
}

/// The reduction's state.
struct Search {
    property: String,
    file: PathBuf,
    runs_left: u64,
}

pub fn run(args: &Args) -> Result<(), String> {
    let mut plan = read(&args.what)?;
    if let Some(bug) = &args.bug {
        plan["planted"] = json!(bug);
    }
    let folder = target().join("shrink");
    std::fs::create_dir_all(&folder).map_err(|error| error.to_string())?;
    let mut search = Search {
        property: String::new(),
        file: folder.join(format!("{}.json", std::process::id())),
        runs_left: args.runs,
    };
    let first = search.broken(&plan)?;
    let wanted = args.property.clone().or(first.first().cloned());
    search.property = wanted.ok_or("this plan breaks no promise: there is nothing to shrink")?;
    if !first.contains(&search.property) {
        return Err(format!("{} does not fail, but {}", search.property, first.join(", ")));
    }
    println!("shrinking while {} fails", search.property);
    loop {
        let before = size(&plan);
        search.list(&mut plan, "/faults")?;
        search.list(&mut plan, "/people")?;
        for person in 0..length(&plan, "/people") {
            search.list(&mut plan, &format!("/people/{person}/tasks"))?;
        }
        search.settings(&mut plan)?;
        println!("{} now, {} runs left", words(&plan), search.runs_left);
        if size(&plan) == before || search.runs_left == 0 {
            break;
        }
    }
    let _ = std::fs::remove_file(&search.file);
    plan["breaks"] = json!(search.property);
    plan["story"] = json!(args.story);
    let after = args.bug.as_deref().unwrap_or(&search.property).to_owned();
    let name = args.name.clone().unwrap_or(after);
    let path = root().join("sim-tests/regressions").join(format!("{name}.json"));
    write(&path, &plan)?;
    println!("kept as sim-tests/regressions/{name}.json: {}", words(&plan));
    println!("repeat with: cargo xtask sim replay sim-tests/regressions/{name}.json");
    Ok(())
}

/// The plan in a file, or the plan of a seed.
fn read(what: &str) -> Result<Value, String> {
    let text = match what.parse::<u64>() {
        Ok(seed) => Report::of(sim(&["plan", "--seed", &seed.to_string()]))?.text,
        Err(_) => std::fs::read_to_string(what).map_err(|error| format!("{what}: {error}"))?,
    };
    serde_json::from_str(&text).map_err(|error| format!("{what} is not a plan: {error}"))
}

fn write(path: &Path, plan: &Value) -> Result<(), String> {
    let text = serde_json::to_string_pretty(plan).expect("a value is plain data");
    let folder = path.parent().expect("a file in a folder");
    std::fs::create_dir_all(folder)
        .and_then(|()| std::fs::write(path, text + "\n"))
        .map_err(|error| format!("{}: {error}", path.display()))
}

fn length(plan: &Value, list: &str) -> usize {
    plan.pointer(list).and_then(Value::as_array).map_or(0, Vec::len)
}

fn size(plan: &Value) -> usize {
    plan.to_string().len()
}

fn words(plan: &Value) -> String {
    format!("{} faults, {} people", length(plan, "/faults"), length(plan, "/people"))
}

impl Search {
    /// The properties that this plan violates under its own entropy.
    fn broken(&mut self, plan: &Value) -> Result<Vec<String>, String> {
        self.runs_left = self.runs_left.saturating_sub(1);
        write(&self.file, plan)?;
        let mut command = sim(&["replay", "--plan"]);
        command.arg(&self.file);
        let report = Report::of(command)?;
        Ok(report.broken().into_iter().map(str::to_owned).collect())
    }

    /// The plan with an entropy under which the property fails; `None` if it holds under all of them.
    fn fails(&mut self, mut plan: Value) -> Result<Option<Value>, String> {
        let own = plan["scenario"]["entropy"].as_u64().unwrap_or(0);
        for more in 0..ENTROPIES {
            if self.runs_left == 0 {
                return Ok(None);
            }
            plan["scenario"]["entropy"] = json!(own.wrapping_add(more));
            if self.broken(&plan)?.contains(&self.property) {
                return Ok(Some(plan));
            }
        }
        Ok(None)
    }

    /// Removes as many elements of a list as possible: first halves, then quarters, down to single elements.
    fn list(&mut self, plan: &mut Value, list: &str) -> Result<(), String> {
        let mut chunk = length(plan, list).next_power_of_two();
        while chunk > 0 {
            let mut at = 0;
            while at < length(plan, list) && self.runs_left > 0 {
                let mut smaller = plan.clone();
                let items = smaller.pointer_mut(list).and_then(Value::as_array_mut);
                let items = items.expect("it has a length");
                items.drain(at..(at + chunk).min(items.len()));
                match self.fails(smaller)? {
                    Some(smaller) => *plan = smaller,
                    None => at += chunk,
                }
            }
            chunk /= 2;
        }
        Ok(())
    }

    /// Sets as many scenario settings as possible to their values without faults.
    fn settings(&mut self, plan: &mut Value) -> Result<(), String> {
        for (setting, neutral) in WITHOUT_FAULTS {
            let value = match neutral {
                Neutral::Number(number) => json!(number),
                Neutral::False => json!(false),
                Neutral::Nothing => json!([]),
            };
            let known = plan["scenario"].get(setting);
            if known.is_none_or(|now| *now == value) || self.runs_left == 0 {
                continue;
            }
            let mut simpler = plan.clone();
            simpler["scenario"][setting] = value;
            if let Some(simpler) = self.fails(simpler)? {
                *plan = simpler;
            }
        }
        Ok(())
    }
}
