//! The benchmark's handle of a child process that runs [`pollers`](super::pollers).

use std::io;
use std::path::Path;
use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use super::pollers::{Assignment, Report};
use crate::bench::harness::Error;

/// Dropping it kills the process.
pub(super) struct ClientProcess {
    child: Child,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

impl ClientProcess {
    /// Returns when all its connections are open.
    pub(super) async fn start(assignment: &Assignment, dir: &Path) -> Result<Self, Error> {
        let mut child = Command::new(std::env::current_exe()?)
            .args(["bench", "scale-out", "--client"])
            .env("TOKIO_WORKER_THREADS", "1")
            // A killed process cannot delete its temporary directory.
            .env("TMPDIR", dir)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()?;
        let mut process = Self {
            input: child.stdin.take().expect("it is piped"),
            output: BufReader::new(child.stdout.take().expect("it is piped")).lines(),
            child,
        };
        let line = serde_json::to_string(assignment).map_err(io::Error::other)?;
        process.exchange(line).await?;
        Ok(process)
    }

    pub(super) async fn report(&mut self) -> Result<Report, Error> {
        self.exchange(String::new()).await
    }

    async fn exchange(&mut self, line: String) -> Result<Report, Error> {
        let written = self.input.write_all((line + "\n").as_bytes()).await;
        // The exit status explains more than a broken pipe.
        let Some(report) = self.output.next_line().await? else {
            let status = self.child.wait().await?;
            return Err(Error::Failed(format!("a client process exited ({status})")));
        };
        written?;
        Ok(serde_json::from_str(&report).map_err(io::Error::other)?)
    }
}
