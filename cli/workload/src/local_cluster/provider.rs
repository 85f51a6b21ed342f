//! The process of a sandbox payment provider.

use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use ledger::payments::DEFAULT_ACCOUNT;
use serde::Deserialize;

use super::node::{Node, log_tail, open_log};
use super::ports::free_address;
use super::{Error, Plan, call};
use crate::sandbox::Faults;

const SET_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub struct ProviderProcess {
    /// The name of its account in the nodes' settings.
    pub account: &'static str,
    pub address: SocketAddr,
    /// The file in which the provider records its payments.
    pub ledger: PathBuf,
    command: Command,
    log: PathBuf,
    child: Child,
}

impl ProviderProcess {
    pub(super) fn start(
        program: &Path,
        plan: &Plan,
        nodes: &[Node],
        account: &'static str,
        webhook_secret: &str,
    ) -> Result<Self, Error> {
        let (file, webhook) = match account {
            DEFAULT_ACCOUNT => ("provider".to_owned(), "sandbox"),
            name => (format!("provider-{name}"), name),
        };
        let ledger = plan.dir.join(format!("{file}.jsonl"));
        let log = plan.dir.join(format!("{file}.log"));
        // A provider that another one stands in for is restarted at its address.
        let listen = if plan.has_second_provider {
            free_address().ok_or(Error::NoPort)?.to_string()
        } else {
            "127.0.0.1:0".to_owned()
        };
        let mut command = Command::new(program);
        command
            .args(["sandbox-provider", "--exit-with-parent"])
            .args(["--listen", &listen])
            .args(["--secret", webhook_secret])
            .arg("--ledger")
            .arg(&ledger);
        for node in nodes {
            let url = format!("http://{}/webhooks/payments/{webhook}", node.http);
            command.args(["--webhook", &url]);
        }
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(open_log(&log)?);
        let (child, address) = spawn(&mut command, &log)?;
        Ok(Self {
            account,
            address,
            ledger,
            command,
            log,
            child,
        })
    }

    /// Kills it with SIGKILL and waits until it has exited.
    pub fn kill(&mut self) {
        // This fails if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// Starts a provider that was killed, with its payments and without faults.
    pub fn restart(&mut self) -> Result<(), Error> {
        (self.child, self.address) = spawn(&mut self.command, &self.log)?;
        Ok(())
    }

    /// Changes the faults that the provider simulates.
    pub async fn set_faults(&self, faults: Faults) -> Result<(), Error> {
        let body = serde_json::json!(faults).to_string();
        let set = call(self.address, "PUT", "/v1/faults", &body, SET_TIMEOUT);
        set.await.map_err(|answer| Error::Refused {
            request: "setting the payment provider's faults".to_owned(),
            answer,
        })
    }

    pub fn pid(&self) -> u32 {
        self.child.id()
    }
}

/// Returns when the provider accepts connections.
fn spawn(command: &mut Command, log: &Path) -> Result<(Child, SocketAddr), Error> {
    /// The line that the provider prints then.
    #[derive(Deserialize)]
    struct Started {
        listening: SocketAddr,
    }
    let what = || "the payment provider".to_owned();
    let failed = |source| Error::Spawn { what: what(), source };
    let mut child = command.spawn().map_err(failed)?;
    let mut line = String::new();
    if let Some(stdout) = child.stdout.take() {
        BufReader::new(stdout).read_line(&mut line).map_err(failed)?;
    }
    let Ok(started) = serde_json::from_str::<Started>(&line) else {
        let _ = child.kill();
        let status = child.wait().map_err(failed)?.to_string();
        return Err(Error::Exited {
            what: what(),
            status,
            tail: log_tail(log),
            log: log.to_owned(),
        });
    };
    Ok((child, started.listening))
}
