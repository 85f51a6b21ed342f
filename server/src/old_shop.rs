//! How a restored node notices that the shop from which its backup came is still running.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use axum::http::Uri;
use base::config::old_shop::OldShop;
use futures::future::BoxFuture;
use ledger::Timestamp;
use raft_node::storage::ORIGIN_FILE;
use service_client::{Client, Limits, Request, system_trust};

use crate::config::Config;
use crate::routes::{CLUSTER_PROBE, cluster_mark};

const LIMITS: Limits = Limits::with_deadline(Duration::from_secs(3));

struct Probe {
    origin_file: PathBuf,
    public_url: Option<String>,
    /// This cluster's [`cluster_mark`].
    mark: String,
}

/// `None` if the cluster was not restored or recovered.
pub fn probe(config: &Config) -> Option<Arc<dyn OldShop>> {
    let (origin, present) = (config.origin_cluster_id(), config.cluster_id);
    let probe = Probe {
        origin_file: config.data_dir.join(ORIGIN_FILE),
        public_url: config.public_url.clone(),
        mark: cluster_mark(&origin.to_string(), &present.to_string()),
    };
    (origin != present).then(|| Arc::new(probe) as _)
}

impl Probe {
    async fn mark_at(url: &str) -> Result<String, String> {
        let url: Uri = url.parse().map_err(|_| "not a URL")?;
        let client = Client::new(&url, &system_trust(None)?, LIMITS)?;
        let answer = client.call(&Request::get(CLUSTER_PROBE)).await;
        let answer = answer.map_err(|error| error.to_string())?;
        Ok(String::from_utf8_lossy(&answer.body).into_owned())
    }

    fn is_of_old_shop(&self, mark: &str) -> bool {
        // Releases before 0.7.0 do not name their cluster.
        mark == "ok\n" || mark != self.mark && mark.split('.').next() == self.mark.split('.').next()
    }
}

impl OldShop for Probe {
    /// The restored state is equal on all nodes, so it cannot contain the time.
    fn restored_at(&self) -> Option<Timestamp> {
        let written = std::fs::metadata(&self.origin_file).and_then(|it| it.modified());
        let since = written.ok()?.duration_since(UNIX_EPOCH).ok()?;
        u64::try_from(since.as_millis()).ok().map(Timestamp)
    }

    fn answers_at(&self) -> BoxFuture<'_, Option<String>> {
        Box::pin(async move {
            let url = self.public_url.as_ref()?;
            match Self::mark_at(url).await {
                Ok(mark) => self.is_of_old_shop(&mark).then(|| url.clone()),
                Err(why) => {
                    tracing::debug!(url, why, "no shop answers at the public address");
                    None
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shop_that_does_not_name_its_cluster_counts_as_the_old_one() {
        let probe = Probe {
            origin_file: PathBuf::new(),
            public_url: None,
            mark: cluster_mark("origin", "copy"),
        };
        assert!(probe.is_of_old_shop("ok\n"));
        assert!(probe.is_of_old_shop(&cluster_mark("origin", "origin")));
        assert!(!probe.is_of_old_shop(&cluster_mark("origin", "copy")));
        assert!(!probe.is_of_old_shop(&cluster_mark("other", "other")));
    }
}
