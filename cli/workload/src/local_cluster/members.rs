//! Changes of a running cluster's members, and the operators' requests for them.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use server::admin::MembersView;

use super::ports::free_address;
use super::{Cluster, Error, Node, START_TIMEOUT, call, config_files};
use ops::verify::online::fetch;

/// How long a node may take to finish its requests after it was asked to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(30);
/// How long one change of the members may take.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(120);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

impl Cluster {
    /// Starts another node, which joins the cluster. Returns its index once it is ready to serve reads.
    pub fn add_node<'a>(&'a mut self) -> BoxFuture<'a, Result<usize, Error>> {
        Box::pin(async move {
            let id = self.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1;
            let free = || free_address().ok_or(Error::NoPort);
            let node = Node::new(&self.dir, id, (free()?, free()?, free()?));
            config_files::write(self, &node, self.members().chain([&node]))?;
            let index = self.nodes.len();
            self.nodes.push(node);
            self.start_node_with(index, &["--join".to_owned()])?;
            self.await_probe(index, "/readyz", "ready", START_TIMEOUT)
                .await?;
            Ok(index)
        })
    }

    /// Stops a node gracefully.
    ///
    /// # Errors
    /// [`Error::Exited`] if its exit status is not 0; [`Error::Timeout`] if it had to be killed.
    pub fn stop_node<'a>(&'a mut self, index: usize) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            let node = &mut self.nodes[index];
            let Some(mut child) = node.child.take() else {
                return Ok(());
            };
            drop(child.stdin.take());
            let start = Instant::now();
            loop {
                match child.try_wait() {
                    Ok(Some(status)) if status.success() => return Ok(()),
                    Ok(Some(status)) => return Err(node.exited(status)),
                    _ if start.elapsed() > STOP_TIMEOUT => {
                        // `kill` fails if the process has exited meanwhile.
                        let _ = child.kill();
                        let _ = child.wait();
                        return Err(Error::Timeout {
                            what: node.name(),
                            wanted: "stopped",
                            seconds: STOP_TIMEOUT.as_secs(),
                            last: "it was still running".to_owned(),
                        });
                    }
                    _ => tokio::time::sleep(Duration::from_millis(50)).await,
                }
            }
        })
    }

    /// Sends an operator's request to the newest node, because tests remove older ones.
    pub async fn admin_request(
        &self,
        method: &str,
        path: &str,
        body: &serde_json::Value,
    ) -> Result<(), Error> {
        admin_request(self.newest().admin, method, path, body).await
    }

    /// Waits until no change of the members is in progress and `condition` holds.
    pub async fn await_members(
        &self,
        change: &str,
        condition: impl Fn(&MembersView) -> bool,
    ) -> Result<(), Error> {
        let start = Instant::now();
        let mut last = "no answer".to_owned();
        while start.elapsed() < CHANGE_TIMEOUT {
            let members: Result<MembersView, _> =
                fetch::json(self.newest().admin, "/admin/members", REQUEST_TIMEOUT).await;
            match members {
                Ok(members) if members.settled && condition(&members) => return Ok(()),
                Ok(members) => {
                    let blocked = members.blocked.iter().map(|blocked| &blocked.reason);
                    let remaining: Vec<_> = members.steps.iter().chain(blocked).cloned().collect();
                    last = remaining.join("; ");
                }
                Err(error) => last = error.to_string(),
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        Err(Error::Timeout {
            what: change.to_owned(),
            wanted: "finished",
            seconds: CHANGE_TIMEOUT.as_secs(),
            last,
        })
    }

    pub fn newest(&self) -> &Node {
        self.nodes.last().expect("a cluster has nodes")
    }
}

/// Sends an operator's request to the node with this admin address.
///
/// # Errors
/// [`Error::Refused`] if the status is not 2xx or there is no answer.
pub async fn admin_request(
    admin: SocketAddr,
    method: &str,
    path: &str,
    body: &serde_json::Value,
) -> Result<(), Error> {
    let answered = call(admin, method, path, &body.to_string(), REQUEST_TIMEOUT).await;
    answered.map_err(|answer| Error::Refused {
        request: format!("{method} {path}"),
        answer,
    })
}
