//! One simulated run in this process: its plan, its result, and the hash of its trace. Exit code 0 if all
//! promises held, 1 if one was violated, 2 for invalid arguments.
#![allow(clippy::print_stdout, reason = "a report is this program's output")]

use std::process::ExitCode;

#[cfg(madsim)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(not(madsim))]
fn main() -> ExitCode {
    println!("the simulator needs --cfg madsim: cargo xtask sim --seed N");
    ExitCode::from(2)
}

#[cfg(madsim)]
fn main() -> ExitCode {
    match simulated::main() {
        Ok(code) => code,
        Err(why) => {
            println!("{why}");
            ExitCode::from(2)
        }
    }
}

#[cfg(madsim)]
mod simulated {
    use std::path::PathBuf;
    use std::process::ExitCode;

    use clap::{Args, Parser};
    use probes::Bug;
    use sim_tests::plan::Plan;
    use sim_tests::run::{Verdict, run};
    use sim_tests::scenario::Scenario;
    use test_log::Log;

    /// One simulated run. `cargo xtask sim` runs many.
    #[derive(Parser)]
    #[command(name = "sim")]
    enum Command {
        /// Runs the plan of a seed.
        Run(Seeded),
        /// Runs a plan in which every order spans several shards and a crash hits one of its steps.
        Steps(Seeded),
        /// Runs a plan from a file.
        Replay {
            /// The file, as printed by `sim plan`.
            #[arg(long)]
            plan: PathBuf,
            #[command(flatten)]
            options: Options,
        },
        /// Prints the plan of a seed.
        Plan {
            /// The seed.
            #[arg(long)]
            seed: u64,
        },
        /// Prints all bugs that can be planted.
        Bugs,
        /// Prints the names of all properties that are checked at the end of a run.
        Properties,
    }

    #[derive(Args)]
    struct Seeded {
        /// The seed.
        #[arg(long)]
        seed: u64,
        #[command(flatten)]
        options: Options,
    }

    #[derive(Args)]
    struct Options {
        /// Uses another entropy than the plan's own.
        #[arg(long)]
        entropy: Option<u64>,
        /// Name of a bug to plant.
        #[arg(long)]
        bug: Option<String>,
    }

    pub fn main() -> Result<ExitCode, String> {
        let (mut plan, options, again) = match Command::parse() {
            Command::Run(Seeded { seed, options }) => {
                let again = format!("--seed {seed}");
                (Plan::new(Scenario::new(seed)), options, again)
            }
            Command::Steps(Seeded { seed, options }) => {
                let again = format!("steps --seed {seed}");
                (Plan::new(Scenario::steps(seed)), options, again)
            }
            Command::Replay { plan: path, options } => {
                let text = std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
                let again = format!("replay {}", path.display());
                (Plan::parse(&text)?, options, again)
            }
            Command::Plan { seed } => {
                println!("{}", Plan::new(Scenario::new(seed)).text());
                return Ok(ExitCode::SUCCESS);
            }
            Command::Bugs => {
                for bug in Bug::ALL {
                    println!("{} {}", bug.name(), bug.description().trim());
                }
                return Ok(ExitCode::SUCCESS);
            }
            Command::Properties => {
                sim_tests::checker::properties().for_each(|name| println!("{name}"));
                return Ok(ExitCode::SUCCESS);
            }
        };
        if let Some(entropy) = options.entropy {
            plan.scenario.entropy = entropy;
        }
        if let Some(name) = options.bug.as_ref().or(plan.planted.as_ref()) {
            probes::plant(Bug::find(name).ok_or(format!("no bug is called {name}"))?);
        }
        println!("{:#?}", plan.scenario);
        let log = std::env::var_os("RUST_LOG").map(|_| Log::begin());
        let entropy = plan.scenario.entropy;
        let config = madsim::Config::default();
        let runtime = madsim::runtime::Runtime::with_seed_and_config(entropy, config);
        let verdict = runtime.block_on(run(plan));
        drop(log);
        report(&verdict);
        if let Some(seconds) = cpu_seconds() {
            println!("cpu {seconds:.2} s");
        }
        if verdict.violations.is_empty() {
            println!("every promise held");
            return Ok(ExitCode::SUCCESS);
        }
        println!("repeat with: cargo xtask sim {again}");
        Ok(ExitCode::FAILURE)
    }

    /// CPU time of this process, which is not part of the run.
    fn cpu_seconds() -> Option<f64> {
        let stat = std::fs::read_to_string("/proc/self/stat").ok()?;
        // Fields after the process name, which can contain any character. The state is field 3.
        let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
        let ticks = |field: usize| fields.get(field - 3)?.parse::<f64>().ok();
        // USER_HZ is 100 on Linux.
        Some((ticks(14)? + ticks(15)?) / 100.0)
    }

    fn report(verdict: &Verdict) {
        println!(
            "simulated {:.1} s, {} events, {} yes, {} orders paid",
            verdict.simulated.as_secs_f64(),
            verdict.events,
            verdict.successes,
            verdict.paid
        );
        for (row, count) in &verdict.faults {
            println!("fault {count} {row}");
        }
        for (route, count) in &verdict.routes {
            println!("route {count} {route}");
        }
        for ((route, status), count) in &verdict.refusals {
            println!("refusal {count} {route} {status}");
        }
        for (mark, count) in probes::marks() {
            println!("mark {count} {}", mark.name());
        }
        println!("bug-hits {}", probes::bug_hits());
        println!("crashes {}", verdict.crashes);
        for ((step, side, moment), count) in &verdict.crash_counts {
            println!("crash {step} {side:?} {moment:?} {count}");
        }
        for (fate, count) in &verdict.ended {
            println!("ended {fate} {count}");
        }
        println!("trace {}", verdict.trace);
        for line in &verdict.timelines {
            println!("{line}");
        }
        if verdict.violations.is_empty() {
            return;
        }
        for line in &verdict.tail {
            println!("{line}");
        }
        for violation in &verdict.violations {
            println!("BROKEN {}: {}", violation.property, violation.found);
        }
    }
}
