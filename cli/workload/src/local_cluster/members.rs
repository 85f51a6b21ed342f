//! Changes of a running cluster's members, and the operators' requests for them.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use serde_json::json;
use server::admin::MembersView;
use server::config::Role;

use super::ports::free_address;
use super::{Cluster, Error, Node, START_TIMEOUT, call, config_files};
use ops::verify::online::fetch;

/// How long a node may take to finish its requests after it was asked to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(30);
/// How long one change of the members may take.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(120);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Numbers of nodes beside the core nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    pub shard_nodes: u64,
    pub fronts: u64,
}

impl Roles {
    pub fn count(self) -> u64 {
        self.shard_nodes + self.fronts
    }
}

impl Cluster {
    /// Starts another node, which joins the cluster unless it is a front. Returns its index once it is ready.
    pub fn add_node<'a>(&'a mut self, role: Role) -> BoxFuture<'a, Result<usize, Error>> {
        self.add_node_adapted(role, |_| {})
    }

    fn add_node_adapted<'a>(
        &'a mut self,
        role: Role,
        adapt: impl Fn(&mut Node) + Send + 'a,
    ) -> BoxFuture<'a, Result<usize, Error>> {
        Box::pin(async move {
            let id = self.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1;
            let free = || free_address().ok_or(Error::NoPort);
            let mut node = Node {
                role,
                ..Node::new(&self.dir, id, free()?, free()?, free()?)
            };
            adapt(&mut node);
            let itself = (role != Role::Front).then_some(&node);
            config_files::write(self, &node, self.with_role(Role::Core).chain(itself))?;
            let index = self.nodes.len();
            self.nodes.push(node);
            let join = (role == Role::Core).then(|| "--join".to_owned());
            self.start_node_with(index, join.as_slice())?;
            self.await_probe(index, "/readyz", "ready", START_TIMEOUT).await?;
            Ok(index)
        })
    }

    /// Adds shard nodes, gives them the votes in the shards, and adds fronts.
    pub fn add_roles<'a>(&'a mut self, roles: Roles) -> BoxFuture<'a, Result<(), Error>> {
        self.add_roles_adapted(roles, |_| {})
    }

    /// The same after `adapt` has changed each new node.
    pub fn add_roles_adapted<'a>(
        &'a mut self,
        roles: Roles,
        adapt: impl Fn(&mut Node) + Copy + Send + 'a,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            for _ in 0..roles.shard_nodes {
                self.add_node_adapted(Role::Shard, adapt).await?;
            }
            if roles.shard_nodes > 0 {
                self.rebalance().await?;
            }
            for _ in 0..roles.fronts {
                self.add_node_adapted(Role::Front, adapt).await?;
            }
            Ok(())
        })
    }

    /// Spreads voters and leaders over the members, and waits until that is done.
    pub async fn rebalance(&self) -> Result<(), Error> {
        self.await_members("joining", |_| true).await?;
        self.admin_request("POST", "/admin/rebalance", &json!({})).await?;
        let has_leaders = |members: &MembersView| members.groups.iter().all(|it| it.wanted_leader.is_some());
        self.await_members("rebalancing", has_leaders).await
    }

    /// Adds shards until there are `to`, and waits until events can use them.
    pub async fn add_shards(&mut self, to: u16) -> Result<(), Error> {
        self.admin_request("POST", "/admin/shards", &json!({ "to": to }))
            .await?;
        self.await_members("adding shards", |members| members.shards == to)
            .await?;
        self.shards = to;
        Ok(())
    }

    /// Removes a member from the cluster, waits until it has left all groups, and stops it.
    pub async fn remove_member(&mut self, index: usize) -> Result<(), Error> {
        let id = self.nodes[index].id;
        self.admin_request("DELETE", &format!("/admin/members/{id}"), &json!({}))
            .await?;
        self.await_members("the removal", |members| members.gone.contains(&id))
            .await?;
        self.nodes[index].removed = true;
        self.stop_node(index).await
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

    /// Sends an operator's request to the newest core node, because tests remove older ones.
    pub async fn admin_request(&self, method: &str, path: &str, body: &serde_json::Value) -> Result<(), Error> {
        admin_request(self.newest().admin, method, path, body).await
    }

    /// Waits until no change of the members is in progress and `condition` holds.
    pub async fn await_members(&self, change: &str, condition: impl Fn(&MembersView) -> bool) -> Result<(), Error> {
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

    /// The newest core node.
    pub fn newest(&self) -> &Node {
        let newest = self.with_role(Role::Core).last();
        newest.expect("a cluster has core nodes")
    }
}

/// Sends an operator's request to the node with this admin address.
///
/// # Errors
/// [`Error::Refused`] if the status is not 2xx or there is no answer.
pub async fn admin_request(admin: SocketAddr, method: &str, path: &str, body: &serde_json::Value) -> Result<(), Error> {
    let answered = call(admin, method, path, &body.to_string(), REQUEST_TIMEOUT).await;
    answered.map_err(|answer| Error::Refused {
        request: format!("{method} {path}"),
        answer,
    })
}
