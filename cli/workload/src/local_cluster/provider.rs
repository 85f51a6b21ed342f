//! The process of the sandbox payment provider.

use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use serde::Deserialize;

use super::node::{Node, log_tail, open_log};
use super::{Error, Plan, call};
use crate::sandbox::Faults;

const SET_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub struct ProviderProcess {
    pub address: SocketAddr,
    /// The file in which the provider records its payments.
    pub ledger: PathBuf,
    pub(super) child: Child,
}

impl ProviderProcess {
    pub(super) fn start(
        program: &Path,
        plan: &Plan,
        nodes: &[Node],
        webhook_secret: &str,
    ) -> Result<Self, Error> {
        /// The line that the provider prints once it accepts connections.
        #[derive(Deserialize)]
        struct Started {
            listening: SocketAddr,
        }
        let ledger = plan.dir.join("provider.jsonl");
        let log = plan.dir.join("provider.log");
        let mut command = Command::new(program);
        command
            .args(["sandbox-provider", "--exit-with-parent"])
            .args(["--listen", "127.0.0.1:0"])
            .args(["--secret", webhook_secret])
            .arg("--ledger")
            .arg(&ledger);
        for node in nodes {
            let url = format!("http://{}/webhooks/payments/sandbox", node.http);
            command.args(["--webhook", &url]);
        }
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(open_log(&log)?);
        let what = || "the payment provider".to_owned();
        let failed = |source| Error::Spawn {
            what: what(),
            source,
        };
        let mut child = command.spawn().map_err(failed)?;
        let mut line = String::new();
        if let Some(stdout) = child.stdout.take() {
            BufReader::new(stdout)
                .read_line(&mut line)
                .map_err(failed)?;
        }
        let Ok(started) = serde_json::from_str::<Started>(&line) else {
            let _ = child.kill();
            let status = child.wait().map_err(failed)?.to_string();
            return Err(Error::Exited {
                what: what(),
                status,
                tail: log_tail(&log),
                log,
            });
        };
        Ok(Self {
            address: started.listening,
            ledger,
            child,
        })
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
