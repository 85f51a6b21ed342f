//! Commands for developers: `cargo xtask` lists them.

#![expect(clippy::print_stdout, reason = "the commands report to the terminal")]

mod bench;
mod chart;
mod check;
mod deb;
mod dependencies;
mod dist;
mod files;
mod fuzz;
mod hosts;
mod mail_lists;
mod pgo;
mod real;
mod record;
mod release;
mod revision;
mod run;
mod runner;
mod seasons;
mod shared_build;
mod sim;
mod test;
mod upgrade;

use std::process::ExitCode;

use clap::Parser;

/// Tests that every change has to pass, and tools for a closer look.
#[derive(Parser)]
#[command(name = "xtask")]
enum Command {
    /// Builds and starts `usher`, with little optimization. The tests use the same build.
    Run(shared_build::Args),
    /// Before each commit: formatting, clippy, and the first tier of the tests.
    Test(test::Args),
    /// The narrow loop: builds, lints and runs the tests of one package.
    Check(check::Args),
    /// Runs one test for nextest, and records its CPU time.
    #[command(hide = true)]
    CpuTime(runner::cpu_time::Args),
    /// The simulator: one seed, many seeds, or the proof that a seed determines its run.
    Sim(sim::Args),
    /// Tests with real node processes that are killed during a sale.
    Real(real::Args),
    /// Faults of a production cluster on separate hosts, behind nginx and Caddy. Needs root.
    Hosts(hosts::Args),
    /// Random seasons over HTTP, whose reports about money are compared with a model.
    Seasons(seasons::Args),
    /// Parsers with input that is changed at random.
    Fuzz(fuzz::Args),
    /// A rolling upgrade from the previous release during a sale.
    Upgrade(upgrade::Args),
    /// Records a release, so that the tests compare all later ones with it.
    Record(record::Args),
    /// Compares the instructions and allocations of a reservation, a join and a poll with recorded figures. Needs
    /// valgrind.
    Bench(bench::Args),
    /// Checks the dependencies for known vulnerabilities.
    Advisories,
    /// Refreshes the list of universities from its sources, and checks that no listed email provider is disposable.
    MailDomains(mail_lists::Args),
    /// Builds the released program and separates its symbols.
    Dist(dist::Args),
    /// Builds a Debian package and checks it.
    Deb(deb::Args),
    /// Builds the archives, the Debian package and the Helm chart of a release, with checksums.
    Release(deb::Args),
    /// Tests the Helm chart. Needs root, helm, kubectl, kube-apiserver, kube-controller-manager and etcd.
    Chart(chart::Args),
}

/// Runs the command that was typed.
pub fn main() -> ExitCode {
    let done = match Command::parse() {
        Command::Run(args) => shared_build::run(&args),
        Command::Test(args) => test::run(&args),
        Command::Check(args) => check::run(&args),
        Command::CpuTime(args) => runner::cpu_time::run(&args),
        Command::Sim(args) => sim::run(&args),
        Command::Real(args) => real::run(&args),
        Command::Hosts(args) => hosts::run(&args),
        Command::Seasons(args) => seasons::run(&args),
        Command::Fuzz(args) => fuzz::run(&args),
        Command::Upgrade(args) => upgrade::run(&args),
        Command::Record(args) => record::run(&args),
        Command::Bench(args) => bench::run(&args),
        Command::Advisories => dependencies::check_advisories(),
        Command::MailDomains(args) => mail_lists::run(&args),
        Command::Dist(args) => dist::run(&args),
        Command::Deb(args) => deb::run(&args),
        Command::Release(args) => release::run(&args),
        Command::Chart(args) => chart::run(&args),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(failed) => {
            eprintln!("xtask: {failed}");
            ExitCode::FAILURE
        }
    }
}
