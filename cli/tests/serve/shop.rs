//! A shop's directory, and the commands that its operator runs.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::wait_for;
use crate::sign_in::Process;
use crate::support::USHER;

pub struct Shop {
    pub dir: PathBuf,
    /// With the port.
    pub domain: String,
}

/// A running `usher serve`. Dropping it kills the process.
pub struct Serving {
    pub process: Process,
    output: PathBuf,
}

/// The resolver sends no query with this option, so the test's domains stay on this machine.
pub const NO_DNS: (&str, &str) = ("RES_OPTIONS", "attempts:0");

impl Shop {
    pub fn url(&self) -> String {
        format!("https://{}", self.domain)
    }

    pub fn serve(&self, flags: &[&str], variables: &[(&str, &str)]) -> Serving {
        let output = self.dir.with_extension("log");
        let log = File::create(&output).expect("a file");
        let mut usher = Command::new(USHER);
        usher.args(["serve", &self.domain, "--dir"]).arg(&self.dir);
        usher.args(flags).envs([NO_DNS]).envs(variables.iter().copied());
        // With it, the command would take its output for systemd's log.
        usher.env_remove("JOURNAL_STREAM").stdin(Stdio::null());
        usher.stdout(log.try_clone().expect("a file")).stderr(log);
        let process = Process(usher.spawn().expect("usher starts"));
        Serving { process, output }
    }

    /// Runs `usher` with the arguments in `line`, beside the directory. Returns its exit code and all output.
    pub fn run(&self, line: &str) -> (i32, String) {
        self.run_after("[ ! -e \"$1/operator.env\" ] || . \"$1/operator.env\"", line)
    }

    /// As [`Self::run`], in a shell that has not read `operator.env`.
    pub fn run_without_variables(&self, line: &str) -> (i32, String) {
        self.run_after("true", line)
    }

    fn run_after(&self, first: &str, line: &str) -> (i32, String) {
        let script = format!("{first}; \"$0\" {line} 2>&1");
        let mut shell = Command::new("sh");
        shell.args(["-c", &script, USHER]).arg(&self.dir).envs([NO_DNS]);
        let output = shell.current_dir(self.dir.parent().expect("a parent")).output();
        let output = output.expect("there is a shell");
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        eprintln!("$ usher {line}\n{text}");
        (output.status.code().expect("an exit code"), text)
    }

    pub fn succeed(&self, line: &str) -> String {
        let (code, text) = self.run(line);
        assert_eq!(code, 0, "usher {line}");
        text
    }

    pub fn settings(&self) -> String {
        fs::read_to_string(self.dir.join("node.toml")).expect("the shop has settings")
    }
}

impl Serving {
    pub fn output(&self) -> String {
        fs::read_to_string(&self.output).expect("text")
    }

    /// Waits for this text in the output, and returns the rest of its line too.
    pub fn await_output(&mut self, text: &str) -> String {
        wait_for(|| {
            let output = self.output();
            let line = output.find(text).and_then(|at| output[at..].split_once('\n'));
            let has_ended = self.process.0.try_wait().expect("a child").is_some();
            assert!(line.is_some() || !has_ended, "usher serve has ended");
            line.map(|(line, _)| line.to_owned())
                .ok_or_else(|| format!("usher serve has not printed {text:?}"))
        })
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        eprintln!("$ usher serve\n{}", self.output());
    }
}
