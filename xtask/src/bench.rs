//! `cargo xtask bench`: compares the instructions and allocations of the busiest requests, an arrival and a purchase
//! with recorded figures.

use serde_json::Value;

use crate::revision::BUILD;
use crate::run::{cargo, check, root, said, target};

/// The output of `usher bench counts --json` for a `release` build on x86-64.
const RECORDED: &str = "xtask/bench-counts.json";
/// Two runs of one program differ by less than this.
const TOLERANCE: f64 = 0.05;

#[derive(clap::Args)]
pub struct Args {
    /// Replace the recorded figures, after an intended change or with another compiler.
    #[arg(long)]
    record: bool,
    /// Also time the ledger, and reservations over HTTP with the released build profile.
    #[arg(long)]
    timings: bool,
}

pub fn run(args: &Args) -> Result<(), String> {
    check(cargo(&BUILD))?;
    let mut counts = std::process::Command::new(target().join("release/usher"));
    let measured = parse(&said(counts.args(["bench", "counts", "--json"]))?)?;
    let path = root().join(RECORDED);
    let in_file = |error| format!("{RECORDED}: {error}");
    if args.record {
        std::fs::write(&path, format!("{measured:#}\n")).map_err(in_file)?;
    }
    let recorded = parse(&std::fs::read_to_string(&path).map_err(in_file)?)?;
    compare(&recorded, &measured)?;
    if args.timings {
        check(cargo(&["bench", "--package", "ledger"]))?;
        let mut local = cargo(&["run", "--profile", "dist", "--package", "usher"]);
        local.args(["--", "bench", "local"]);
        check(local)?;
    }
    Ok(())
}

fn parse(json: &str) -> Result<Value, String> {
    serde_json::from_str(json).map_err(|error| format!("the counts are no JSON: {error}"))
}

/// Prints every figure beside the recorded one.
///
/// # Errors
/// The figures that have grown by more than [`TOLERANCE`].
fn compare(recorded: &Value, measured: &Value) -> Result<(), String> {
    let mut grown = Vec::new();
    println!("| | recorded | now | change |\n|---|--:|--:|--:|");
    for request in ["join", "poll", "reservation", "arrival", "purchase"] {
        for unit in ["instructions", "allocations"] {
            let name = format!("{unit} per {request}");
            let figure = |counts: &Value| {
                let figure = counts[request][unit].as_f64();
                figure.ok_or_else(|| format!("the {name} are missing"))
            };
            let (before, now) = (figure(recorded)?, figure(measured)?);
            let change = now / before - 1.0;
            println!("| {name} | {before} | {now} | {:+.1} % |", change * 100.0);
            if change > TOLERANCE {
                grown.push(name);
            }
        }
    }
    if grown.is_empty() {
        Ok(())
    } else {
        Err(format!(
            "more {} than recorded; if that is intended, use --record",
            grown.join(", ")
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_that_has_grown_beyond_the_tolerance_or_is_missing_fails() {
        let recorded = parse(include_str!("../bench-counts.json")).expect("JSON");
        let scaled = |factor: f64| {
            let mut measured = recorded.clone();
            let figure = &mut measured["poll"]["allocations"];
            *figure = (figure.as_f64().expect("a number") * factor).into();
            compare(&recorded, &measured)
        };
        assert_eq!((scaled(0.5), scaled(1.04)), (Ok(()), Ok(())));
        let failure = scaled(1.06).expect_err("too many");
        assert!(failure.starts_with("more allocations per poll than"), "{failure}");
        assert!(compare(&recorded, &Value::Null).is_err());
    }
}
