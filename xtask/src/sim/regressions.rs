//! `cargo xtask sim regressions`: runs every plan that once violated a property. The file's `story` says what
//! happened. A plan with a `planted` bug has to violate its property (`breaks`) again, which proves that the
//! checker works. All other plans have to pass.

use std::collections::BTreeMap;

use serde_json::Value;

use super::process::{Report, on_all_cores, sim};
use crate::run::root;

pub fn run() -> Result<(), String> {
    let folder = root().join("sim-tests/regressions");
    let mut files: Vec<_> = std::fs::read_dir(&folder)
        .map_err(|error| format!("sim-tests/regressions/: {error}"))?
        .filter_map(|entry| Some(entry.ok()?.path()))
        .filter(|path| path.extension().is_some_and(|ending| ending == "json"))
        .collect();
    files.sort_unstable();
    let mut reports = BTreeMap::new();
    let replay = |number| {
        let mut command = sim(&["replay", "--plan"]);
        command.arg(&files[number as usize]);
        command
    };
    let add = |reports: &mut BTreeMap<u64, Report>, number, report| {
        reports.insert(number, report);
    };
    let count = files.len() as u64;
    on_all_cores(0, &mut reports, |number, _| number < count, replay, add)?;
    let mut wrong = Vec::new();
    for (file, report) in files.iter().zip(reports.values()) {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let text = std::fs::read_to_string(file).map_err(|error| format!("{name}: {error}"))?;
        let plan: Value = serde_json::from_str(&text).map_err(|error| format!("{name}: {error}"))?;
        let broken = report.broken();
        let as_it_should = if plan["planted"].is_string() {
            plan["breaks"]
                .as_str()
                .is_some_and(|property| broken.contains(&property))
        } else {
            broken.is_empty()
        };
        let came_to = if broken.is_empty() {
            "every promise held".to_owned()
        } else {
            format!("broken: {}", broken.join(", "))
        };
        println!("regression {name}: {came_to}");
        if !as_it_should {
            println!("{}", report.text);
            wrong.push(name.into_owned());
        }
    }
    println!(
        "sim-tests/regressions: {} of {} as they should be",
        files.len() - wrong.len(),
        files.len()
    );
    if wrong.is_empty() {
        Ok(())
    } else {
        Err(format!("not as they should be: {}", wrong.join(", ")))
    }
}
